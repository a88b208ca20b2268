"use strict";
// The controls around the diagram. They show what is selected, and change the view (address.js).
// patch() keeps their elements, so a button keeps the focus.

const LEADERS_SHOWN = 6;

function showControls(timeline) {
  const {layers, events, view} = timeline;
  const button = (key, attributes, name, count) =>
    element("button", {type: "button", "data-key": key, ...attributes}, `${name} `,
            element("span", {class: "quiet"}, grouped(count)));
  patch(byId("layers"), Object.entries(layers.all).map(([key, layer]) =>
    button(key, {"aria-pressed": String(key === layers.current),
                 click: () => timeline.setLayer(key)}, layer.name, layer.events.length)));
  patch(byId("kinds"), layers.groups.map((name, group) => layers.counts[group] === 0 ? ""
    : button(name, {"aria-pressed": String(!layers.hidden.has(group)),
                    click: () => timeline.toggle(group)}, name, layers.counts[group])));
  patch(byId("processes"), timeline.lanes.names.filter((name) => events.processes.includes(name))
    .map((name) => element("button", {type: "button", "data-key": name,
      "aria-pressed": String(view.about.includes(name)), click: () => toggleProcess(name, events)},
      name)));
  patch(byId("selected"), selectedParts(view));
  patch(byId("about-selection"), selectionNotes(timeline));
  byId("left-out").textContent = leftOutText(timeline);
  showLegend(timeline);
}

// Processes are followed together, but in place of other things.
function toggleProcess(name, {processes}) {
  const about = currentView().about.filter((each) => processes.includes(each));
  changeView({about: about.includes(name) ? about.filter((each) => each !== name)
                                          : [...about, name]});
}

function selectedParts({about, words, from, to}) {
  const part = (text, without) => element("button", {type: "button", "data-key": text,
    title: "Remove from the selection", click: () => {
      changeView(without(currentView()));
      byId("view").focus({preventScroll: true});
    }}, `${text} ✕`);
  const parts = Object.entries({about, words}).flatMap(([key, texts]) => texts.map((text) =>
    part(text, (view) => ({[key]: view[key].filter((each) => each !== text)}))));
  if (from !== null || to !== null) {
    parts.push(part(`${from === null ? "start" : `${from} s`} to ${to === null ? "end" : `${to} s`}`,
                    () => ({from: null, to: null})));
  }
  return parts.length ? ["Only ", ...parts] : [];
}

function selectionNotes(timeline) {
  const {selection, events: {tags}, view, run} = timeline;
  const notes = [];
  const note = (...parts) => notes.push(element("p", {}, ...parts));
  if (selection.indexes?.length === 0) {
    const unknown = view.about.filter((name) => !tags.parse(name));
    note("No event of this report fits the selection. ",
      unknown.length ? `This report does not have ${unknown.join(" or ")}. ` : "",
      view.words.length ? "An event must contain each word that is no name of this run. " : "",
      "Names look like producer-1/41, orders-0@41, orders-0, broker-1, group:billing or " +
      "transaction:worker-1/9.");
  }
  const others = selection.others.flatMap((entries) => tags.bySend(entries, 1));
  if (others.length) {
    note("Other records had this offset too: ",
      ...others.flatMap((tag) => [aboutLink(tags.textOf(tag)), " "]));
  }
  if (selection.partitions.length === 1) note(...leadersOf(timeline));
  if (run.outline && selects(view)) {
    const options = [...view.about.map((name) => `--about ${forShell(name)}`),
      ...["from", "to"].filter((key) => view[key] !== null).map((key) => `--${key}=${view[key]}s`)];
    note("This run is long, so events can be missing here. ", options.length ? element("code", {},
      `assize timeline ${forShell(run.folder)} ${options.join(" ")} -o part.html`) : "");
  }
  return notes;
}

// Returns a sentence about the brokers that led the selected partition, nearest to the selection.
function leadersOf({lanes, events, selection}) {
  const terms = lanes.leaderships();
  const first = terms.findIndex(({to}) => to > (selection.indexes[0] ?? 0));
  const skipped = Math.max(Math.min(first, terms.length - LEADERS_SHOWN), 0);
  const texts = terms.slice(skipped).map(({name, from, to}) => `${name} from ` +
    onClock(events.time[from]) + (to < events.size ? ` to ${onClock(events.time[to])}` : ""));
  return ["Leaders of ", aboutLink(lanes.partition), ": ",
          skipped ? `${grouped(skipped)} earlier, ` : "", firstOf(texts, LEADERS_SHOWN) || "unknown"];
}

function leftOutText({layers, events, run}) {
  const left = layers.leftOut();
  const total = left.reduce((sum, [count]) => sum + count, 0);
  const all = layers.all.everything.events.length;
  const of = all < events.size ? "selected events" : "events";
  if (total === 0) return `All ${grouped(all)} ${of}${run.outline ? " of this report" : ""} are shown.`;
  return `Left out here: ${grouped(total)} of ${grouped(all)} ${of}: ` +
    `${firstOf(left.map(([count, what]) => `${grouped(count)} ${what}`), 6)}.`;
}

function listenToControls(timeline) {
  byId("in").addEventListener("click", () => timeline.zoomTo(timeline.pitch * 1.5));
  byId("out").addEventListener("click", () => timeline.zoomTo(timeline.pitch / 1.5));
  byId("pan").addEventListener("input", () => timeline.panTo(Number(byId("pan").value)));
  byId("find").addEventListener("submit", (event) => {
    event.preventDefault();
    changeView({...parseSearch(byId("search").value, timeline.events.tags), place: "timeline"});
  });
  byId("names").replaceChildren(...timeline.events.tags.names
    .filter((name) => !/[:@]|\/$/.test(name) || /^(group|transaction):.*[^/]$/.test(name))
    .slice(0, 500).map((value) => element("option", {value})));
}

function listenToKeys(timeline) {
  const zoom = (factor) => () => timeline.zoomTo(timeline.pitch * factor);
  const anywhere = {j: () => timeline.goStep(1), k: () => timeline.goStep(-1),
                    "+": zoom(1.5), "=": zoom(1.5), "-": zoom(1 / 1.5),
                    "/": () => byId("search").select()};
  // These keys scroll the page unless the diagram has the focus.
  const inDiagram = {
    ArrowDown: () => timeline.goRow(1), ArrowUp: () => timeline.goRow(-1),
    ArrowRight: () => timeline.panTo(timeline.left + 60),
    ArrowLeft: () => timeline.panTo(timeline.left - 60),
    PageDown: () => timeline.scrollTo(timeline.top + timeline.rowsInSight * 0.9),
    PageUp: () => timeline.scrollTo(timeline.top - timeline.rowsInSight * 0.9),
    Home: () => timeline.selectRow(0), End: () => timeline.selectRow(timeline.rows - 1),
    Escape: () => timeline.deselect(),
  };
  document.addEventListener("keydown", (event) => {
    if (event.ctrlKey || event.metaKey || event.altKey || !byId("timeline").open) return;
    if (event.target.matches("input")) return;
    const act = anywhere[event.key] ?? (event.target === byId("view") && inDiagram[event.key]);
    if (!act) return;
    event.preventDefault();
    act();
  });
}

// The wheel and a finger move the diagram. At its ends, they move the page.
function listenToPointer(timeline) {
  const {canvas} = timeline;
  const move = (x, y) => {
    const before = timeline.top;
    timeline.panTo(timeline.left + x);
    timeline.scrollTo(before + y / timeline.pitch);
    if (timeline.top === before) scrollBy({top: y, behavior: "instant"});
  };
  canvas.addEventListener("wheel", (event) => {
    event.preventDefault();
    if (event.ctrlKey) timeline.zoomTo(timeline.pitch * Math.exp(-event.deltaY / 200), event.offsetY);
    else move(event.deltaX, event.deltaY);
  }, {passive: false});
  let drag = null;
  canvas.addEventListener("pointerdown", (event) => {
    drag = {x: event.clientX, y: event.clientY, hasMoved: false};
    canvas.setPointerCapture(event.pointerId);
  });
  canvas.addEventListener("pointermove", (event) => {
    if (!drag) return timeline.hover(timeline.rowAt(event.offsetY));
    const [x, y] = [drag.x - event.clientX, drag.y - event.clientY];
    if (!drag.hasMoved && Math.hypot(x, y) < 5) return;
    drag = {x: event.clientX, y: event.clientY, hasMoved: true};
    move(x, y);
  });
  canvas.addEventListener("pointerup", (event) => {
    const index = timeline.layers.shows[timeline.rowAt(event.offsetY)];
    if (drag && !drag.hasMoved && index >= 0) timeline.select(index);
    drag = null;
  });
  canvas.addEventListener("pointerleave", () => timeline.hover(-1));
}
