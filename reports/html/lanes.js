"use strict";
// The lanes of the diagram: their order, and their state at each moment for one partition (leader, in
// sync, out of sync, up, paused, down). Each process has a lane. Consumer groups and transactional
// ids have one for the events of their coordinator, and partitions have one in a story about
// transactions.

const ROLES = ["producer", "transaction ", "partition ", "group ", "consumer", "controller",
               "zookeeper", "broker", "reader", "operator"];
const OTHERS = 4;  // The workers of a pipeline are beside the consumers.

class Lanes {
  constructor(run, events) {
    Object.assign(this, {run, events});
    const rank = (name) => {
      const found = ROLES.findIndex((role) => name.startsWith(role));
      return found < 0 ? OTHERS : found;
    };
    this.periods = periodsOf(run);
    const others = [...this.periods, ...run.lanes].map(({lane}) => lane)
      .filter((lane) => lane.includes(" "));
    this.names = [...events.processes, ...new Set(others)].sort((a, b) =>
      rank(a) - rank(b) || a.localeCompare(b, "en", {numeric: true}));
    this.of = new Map(this.names.map((name, lane) => [name, lane]));
    this.laneOfEvent = this.findLanes(run);
    this.spans = new Map(run.states);
    this.showOnlyThoseOf([]);
  }

  // Shows the lanes that have one of these events.
  showOnlyThoseOf(indexes) {
    const isUsed = new Uint8Array(this.names.length);
    for (const index of indexes) isUsed[this.laneOfEvent[index]] = 1;
    this.shown = [...isUsed.keys()].filter((lane) => isUsed[lane]);
    this.columns = new Map(this.shown.map((lane, column) => [lane, column]));
  }

  // Returns the place of a lane from the left; -1 if it is not shown.
  columnOf(lane) { return this.columns.get(lane) ?? -1; }

  // Returns the lane of an event; -1 for events of the network or the whole trial.
  laneOf(index) { return this.laneOfEvent[index]; }

  // An event is on the lane of its process, except for the events in `run.lanes`.
  findLanes(run) {
    const ofProcess = this.events.processes.map((name) => this.of.get(name));
    const lanes = Int16Array.from(this.events.processOf, (process) => ofProcess[process] ?? -1);
    for (const {lane, events} of run.lanes) {
      let index = 0;
      for (const difference of events) lanes[index += difference] = this.of.get(lane);
    }
    return lanes;
  }

  stateAt(lane, index) {
    const {at, state} = this.states[lane];
    const place = lowerBound(at, index + 1) - 1;
    return state[Math.max(place, 0)];
  }

  // Makes the states show the roles for a partition, or for any topic's if the name is empty.
  followPartition(name) {
    this.partition = name || [...this.spans.keys()].find((each) => /^(?!__)./.test(each)) || "";
    this.states = this.names.map(() => ({at: [0], state: ["none"]}));
    const spans = {...this.spans.get(""), ...this.spans.get(this.partition)};
    for (const [process, own] of Object.entries(spans)) {
      if (!this.of.has(process)) continue;
      // The partitions of a consumer are drawn as periods.
      for (const [index, state] of own) {
        this.note(this.of.get(process), index, state === "owner" ? "up" : state.replaceAll("_", "-"));
      }
    }
    this.followGroups(this.run);
  }

  // Returns {name, from, to} for each period in which a running broker acted as the leader.
  leaderships() {
    return Object.entries(this.spans.get(this.partition) ?? {}).flatMap(([name, spans]) =>
      spans.flatMap(([from, state], i) => state !== "leader" || spans[i - 1]?.[1] === state ? []
        : {name, from, to: spans.slice(i).find((span) => span[1] !== state)?.[0] ?? Infinity}))
      .sort((a, b) => a.from - b.from);
  }

  followGroups(run) {
    for (const {lane, events} of run.lanes) {
      if (!lane.startsWith("group ")) this.note(this.of.get(lane), events[0], "up");
    }
    for (const period of run.periods) {
      if (period.kind === "partitions" || period.kind === "controller") continue;
      this.note(this.of.get(period.lane), period.from, period.kind === "gone" ? "down" : "up");
    }
  }

  note(lane, index, state) {
    const {at, state: all} = this.states[lane];
    if (all[all.length - 1] === state) return;
    at.push(index);
    all.push(state);
  }
}

// Returns the faults of the run: first and last event, lanes, and words.
function faultsOf(events, lanes) {
  const faults = [];
  const open = new Map();
  for (const index of events.ofKind("fault_began")) {
    const fault = {from: index, to: events.size - 1, ended: false,
      what: events.field(index, "what"), action: events.field(index, "action"),
      targets: events.field(index, "targets") ?? "", number: events.field(index, "fault")};
    fault.lanes = fault.targets.split(" ").map((name) => lanes.of.get(name))
      .filter((lane) => lane !== undefined);
    open.set(fault.number, fault);
    faults.push(fault);
  }
  for (const index of events.ofKind("fault_ended")) {
    const fault = open.get(events.field(index, "fault"));
    if (fault && !fault.ended) Object.assign(fault, {to: index, ended: true});
  }
  return faults;
}
