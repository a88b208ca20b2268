"use strict";
// The faults, elections, rebalances and aborted transactions of the run, for the plots and a list.

const MILESTONE_KINDS = {
  election: {glyph: "★", hue: "leader", name: "election"},
  rebalance: {glyph: "⇄", hue: "group-text", name: "rebalance"},
  abort: {glyph: "⊘", hue: "ink", name: "aborted transaction"},
};
const MILESTONES_SHOWN = 60;

// Returns {kind, from, to, text} in the order of time. `from` and `to` are indexes of events, and
// `to` is undefined for a moment. It is events.size for a period that never ended.
function milestonesOf({run, events, describer, faults}) {
  const moment = (kind) => (from) =>
    ({kind, from, text: `${describer.who(from)}: ${describer.line(from)}`});
  const where = (kind, field, value) =>
    events.ofKind(kind).filter((index) => events.field(index, field) === value);
  const decided = where("transaction_state_changed", "to", "PrepareAbort");
  // Real nodes do not report the decisions of their coordinators.
  const aborts = events.kinds.includes("transaction_state_changed") ? decided
    : where("transaction_ended", "commit", false);
  const leaders = where("partition_changed", "leader_elected", true)
    .filter((index) => events.field(index, "leader_epoch") > 0);
  const zooKeepers = where("zab_state_changed", "phase", "broadcast")
    .filter((index) => events.field(index, "state") === "leading");
  return [
    ...faults.map(({from, to, ended, what}) =>
      ({kind: "fault", from, to: ended ? to : events.size, text: withArrows(what)})),
    ...electionsOf(leaders, events, describer),
    ...[events.ofKind("controller_activated"), zooKeepers].flatMap((all) => all.slice(1))
      .map(moment("election")),
    ...run.periods.filter(({kind}) => kind === "rebalance")
      .map(({lane, from, to}) => ({kind: "rebalance", from, to, text: `${lane} rebalances`})),
    ...aborts.map(moment("abort")),
  ].sort((a, b) => a.from - b.from);
}

// A broker that takes over many partitions at once has one entry.
function electionsOf(indexes, events, describer) {
  const leaderOf = (index) => describer.node(events.field(index, "leader")) +
    (events.field(index, "unclean") ? ", in an unclean election," : "");
  const together = Map.groupBy(indexes, (index) => onClock(events.time[index]) + leaderOf(index));
  return [...together.values()].map((all) => ({kind: "election", from: all[0],
    text: `${leaderOf(all[0])} is elected leader of ` +
      firstOf(all.map((index) => describer.partition(index)), 4)}));
}

// Lists the milestones that touch the period of the view.
function showMilestones(milestones, {events, run}, view) {
  const [begin, end] = indexesOfPeriod(view, events);
  const within = milestones.filter(({from, to = from}) => from < end && to >= begin);
  const counts = [...Map.groupBy(within, ({kind}) => MILESTONE_KINDS[kind]?.name ?? kind)]
    .map(([name, all]) => counted(all.length, name));
  const duration = ({from, to}) => to === undefined ? ""
    : to < events.size ? lasting(events.time[to] - events.time[from]) : "to the end";
  const rows = within.slice(0, MILESTONES_SHOWN).map((each) => {
    const {glyph, hue, name} = MILESTONE_KINDS[each.kind] ?? {name: each.kind};
    const text = element("td", {}, each.text);
    linkNames(text, events.tags, each.from);
    const transaction = events.tags.of(each.from).map((tag) => events.tags.textOf(tag))
      .find((tag) => /^transaction:.*\/\d+$/.test(tag));
    if (transaction) {
      text.append(element("span", {class: "only-on-screen"}, " (", aboutLink(transaction, "follow it"), ")"));
    }
    return element("tr", {},
      element("td", {class: "number"}, eventLink(events.id(each.from), onClock(events.time[each.from]))),
      element("td", {class: "number"}, duration(each)),
      element("td", {class: "kind"}, glyph ? signSample(glyph, hue) : areaSample("fault"), name), text);
  });
  const more = within.length - rows.length;
  byId("milestones").replaceChildren(element("h3", {}, counts.join(", ") ||
      "There is no fault, election, rebalance or aborted transaction"),
    rows.length ? element("div", {class: "scroll"}, element("table", {class: "narrow"},
      element("thead", {}, element("tr", {}, ["Start", "Duration"].map((head) =>
        element("th", {class: "number"}, head)), element("th", {colspan: 2}, "Event"))),
      element("tbody", {}, rows))) : "",
    more ? element("p", {class: "quiet"}, `Select a period to see the other ${grouped(more)}.`) : "",
    run.outline?.cut_kinds.length ? element("p", {class: "quiet"},
      "This run is long, so the list can miss events from its middle.") : "");
}
