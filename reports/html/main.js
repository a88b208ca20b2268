"use strict";
// Builds the page: first the parts that need no events, then the others.

function longRunNotice(run, events) {
  const cut = run.outline.cut_kinds.join(", ");
  return element("p", {id: "long-run", class: "notice long-run"},
    `This run is long, so the page has only ${grouped(events.size)} of its ` +
    `${grouped(run.stats.events)} events: faults, the changes of processes, leaders, groups and ` +
    "transactions, the steps, and the events around the steps and the first faults. " +
    (cut ? `Of these kinds it has the first and the last events: ${cut}. ` : "") +
    "The plots are made from all events. Select a thing or a period to get the command that " +
    "writes a page with its events.");
}

// Returns the function that makes the page show a view (address.js).
function viewShower(timeline, plots, milestones) {
  const {events, describer} = timeline;
  let shown = null;
  return async (view, moves) => {
    const wanted = hashOf({...view, place: ""});
    if (wanted !== shown) {
      const selection = await selectEvents(view, events, describer);
      if (wanted !== hashOf({...currentView(), place: ""})) return;  // The reader has moved on.
      shown = wanted;
      timeline.restrict(view, selection);
      plots.showPeriod(view);
      showMilestones(milestones, timeline, view);
    }
    if (moves) moveTo(view.place, timeline);
  };
}

function moveTo(place, timeline) {
  const isEvent = /^e\d+$/.test(place);
  const index = isEvent ? timeline.events.find(Number(place.slice(1))) : -1;
  if (index >= 0 && timeline.layers.contains("everything", index)) {
    timeline.select(index);
  } else if (place === "timeline" || isEvent) {
    timeline.deselect();
    timeline.enter();
  } else if (byId(place)?.matches("section")) {
    byId(place).tabIndex = -1;
    byId(place).focus({preventScroll: true});
    byId(place).scrollIntoView();
  }
}

function linkAllNames(run, tags) {
  document.querySelectorAll(".steps li").forEach((item, step) =>
    linkNames(item, tags, run.story[step].index));
  for (const part of document.querySelectorAll("section:not(#plots, #configuration, #reproduction)")) {
    linkNames(part, tags);
  }
}

async function main() {
  const run = JSON.parse(byId("run").textContent);
  timeZero = run.origin_ns;
  let redraw = () => {};
  chooseTheme(() => redraw());
  if (byId("causes")) byId("timeline").append(byId("causes"));
  showHead(run);
  showStory(run);
  showAccount(run);
  byId("properties").append(numbers(run), propertiesTable(run), otherGuarantees(run));
  showAccounts(run);
  showConfiguration(run);
  showReproduction(run);

  const events = await unpackEvents(byId("events").textContent);
  if (events.size === 0) {
    byId("timeline").append(element("p", {class: "quiet"}, "The events of this run were not kept."));
    return;
  }
  if (run.outline) byId("timeline").firstElementChild.after(longRunNotice(run, events));
  const timeline = new Timeline(run, events, new Describer(run, events));
  const milestones = milestonesOf(timeline);
  const plots = new ReportPlots(timeline, milestones);
  redraw = () => {
    timeline.onRows();
    plots.draw();
  };
  for (const listen of [listenToControls, listenToKeys, listenToPointer]) listen(timeline);
  showFaultsInAccount(timeline);
  linkAllNames(run, events.tags);
  if (run.about.length && !location.hash) history.replaceState(null, "", hashOf({about: run.about}));
  await listenToAddress(viewShower(timeline, plots, milestones));
  document.body.dataset.ready = "yes";
}

main();
