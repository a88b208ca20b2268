"use strict";
// The lanes of the timeline: their order, and their state at each moment for the partition of the story
// (leader, in sync, out of sync, up, paused, down). Each process has a lane. Consumer groups and
// transactional ids have one for the events of their coordinator, and partitions have one in a story
// about transactions.

const ROLES = [["producer", "p"], ["transaction ", "t "], ["partition ", ""], ["group ", "g "],
               ["consumer", "k"], ["controller", "c"], ["zookeeper", "z"], ["broker", "b"],
               ["reader", "r"], ["operator", "op"]];
const OTHERS = 4;  // The workers of a pipeline are beside the consumers.

class Lanes {
  constructor(run, events) {
    this.events = events;
    const rank = (name) => {
      const found = ROLES.findIndex(([role]) => name.startsWith(role));
      return found < 0 ? OTHERS : found;
    };
    const number = (name) => Number(/(\d+)$/.exec(name)?.[1] ?? 0);
    this.periods = periodsOf(run);
    const others = [...this.periods, ...run.lanes].map(({lane}) => lane)
      .filter((lane) => lane.includes(" "));
    this.names = [...events.processes, ...new Set(others)].sort((a, b) =>
      rank(a) - rank(b) || number(a) - number(b) || (a < b ? -1 : 1));
    this.of = new Map(this.names.map((name, lane) => [name, lane]));
    this.laneOfEvent = this.findLanes(run);
    this.states = this.names.map(() => ({at: [0], state: ["none"]}));
    this.follow(run);
    this.followGroups(run);
  }

  shortName(lane) {
    const name = this.names[lane];
    const role = ROLES.find(([word]) => name.startsWith(word));
    if (role?.[0].endsWith(" ")) return role[1] + name.slice(role[0].length);
    return role ? role[1] + name.slice(role[0].length).replace("-", "") : name.slice(0, 4);
  }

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

  follow({states}) {
    this.partition = states.partition;
    this.names.forEach((name, lane) => {
      // The partitions of a consumer are drawn as periods.
      for (const [index, state] of states.processes[name] ?? [])
        this.note(lane, index, state === "owner" ? "up" : state.replaceAll("_", "-"));
    });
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
