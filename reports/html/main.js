"use strict";
// Builds the page: first the parts that need no events, then the others.

function listenToKeys(timeline) {
  const acts = {
    j: () => timeline.goStep(1), k: () => timeline.goStep(-1),
    ArrowDown: () => timeline.goRow(1), ArrowUp: () => timeline.goRow(-1),
    n: () => timeline.goHit(1), N: () => timeline.goHit(-1),
    "+": () => timeline.zoomTo(timeline.pitch * 1.5), "=": () => timeline.zoomTo(timeline.pitch * 1.5),
    "-": () => timeline.zoomTo(timeline.pitch / 1.5),
    "/": () => byId("search").focus(),
    PageDown: () => timeline.scrollTo(timeline.top + timeline.rowsInSight * 0.9),
    PageUp: () => timeline.scrollTo(timeline.top - timeline.rowsInSight * 0.9),
    Home: () => timeline.scrollTo(0), End: () => timeline.scrollTo(timeline.rows),
  };
  // These keys scroll the page unless the timeline has the focus.
  const ofPage = ["ArrowDown", "ArrowUp", "PageDown", "PageUp", "Home", "End"];
  document.addEventListener("keydown", (event) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (/^(INPUT|TEXTAREA)$/.test(document.activeElement.tagName)) return;
    if (ofPage.includes(event.key) && document.activeElement !== byId("view")) return;
    const act = acts[event.key];
    if (!act || !byId("timeline").open) return;
    event.preventDefault();
    act();
  });
}

function longRunNotice(run, events) {
  const cut = run.outline.cut_kinds.join(", ");
  const command = (text) => element("code", {}, text.replace("RUN", () => run.folder));
  return element("p", {id: "long-run", class: "notice long-run"},
    `This run is long, so the page has only ${grouped(events.size)} of its ` +
    `${grouped(run.stats.events)} events: faults, the changes of processes, leaders, groups and ` +
    "transactions, the witness, and the events around the witness and the first faults. " +
    (cut ? `Of these kinds it has the first and the last events: ${cut}. ` : "") +
    "The plots are made from all events. To see the events that are left out, use ",
    command("assize log RUN --from 60s --to 61s"), ", or for a page with them ",
    command("assize timeline RUN --from 60s --to 61s -o part.html"), ".");
}

async function main() {
  const run = JSON.parse(byId("run").textContent);
  timeZero = run.origin_ns;
  let timeline = null;
  let plots = [];
  const drawPlots = () => {
    plots.forEach((plot) => plot.destroy());
    document.querySelectorAll(".plot").forEach((plot) => plot.remove());
    plots = showPlots(run, timeline.events, timeline.faults, timeline.describer);
  };
  chooseTheme(() => { if (timeline) { timeline.repaint(); drawPlots(); } });
  // A narrow window has no room for the causes beside the timeline: they follow it.
  if (byId("causes")) byId(innerWidth >= 1600 ? "overview" : "details").after(byId("causes"));
  showHead(run);
  const openTimeline = () => {
    byId("timeline").open = true;
    timeline?.resize();
    byId("timeline").scrollIntoView();
  };
  const goTo = (id) => { openTimeline(); timeline?.selectId(id); };
  showStory(run, (step) => { openTimeline(); timeline?.selectStep(step); });
  showAccount(run, goTo);
  byId("properties").append(numbers(run), propertiesTable(run, goTo));
  showAccounts(run, goTo);
  showConfiguration(run);
  showReproduction(run);

  const events = await unpackEvents(byId("events").textContent);
  if (events.size === 0) {
    byId("timeline").append(element("p", {class: "quiet"}, "The events of this run were not kept."));
    return;
  }
  if (run.outline) byId("timeline").firstElementChild.after(longRunNotice(run, events));
  timeline = new Timeline(run, events, new Describer(run, events));
  listenToKeys(timeline);
  showFaults(timeline);
  showFaultsInAccount(timeline);
  drawPlots();
  const goToHash = () => {
    const id = /^#e(\d+)$/.exec(location.hash)?.[1];
    if (id) goTo(Number(id));
    if (location.hash === "#timeline") openTimeline();
  };
  addEventListener("hashchange", goToHash);
  goToHash();
  document.body.dataset.ready = "yes";
}

main();
