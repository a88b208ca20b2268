"use strict";
// The rows of the diagram. A layer has some of the selected events: those of the story, the main
// ones, all that changed something, or all.

const LONG_GAP = 1e6;  // Nanoseconds.
const FEW_EVENTS = 100;  // A larger selection starts with its main events.

class Layers {
  constructor(run, events, describer) {
    Object.assign(this, {run, events, describer});
    this.evidence = new Set([...run.story.map(({index}) => index),
      ...run.properties.flatMap(({witness}) => witness).map((id) => events.find(id))]);
    this.groups = [...run.event_groups, "others"];
    this.groupOfKind = events.kinds.map((kind) =>
      this.groups.indexOf(run.words[kind]?.group ?? "others"));
  }

  // `indexes` has the selected events, or is null for all.
  restrict(indexes, about) {
    const occasions = ["always", ...about.map((name) => name.split(":")[0])];
    const isMain = (index) => this.evidence.has(index) || this.describer.isMain(index, occasions);
    const selected = Int32Array.from(indexes ?? this.events.kindOf.keys());
    this.all = {
      ...(!indexes && {slice: {name: "Story", events: Int32Array.from(this.run.slice)}}),
      main: {name: "Main events", events: selected.filter(isMain)},
      changes: {name: "State changes", events: selected.filter((index) => this.events.changed[index])},
      everything: {name: "Everything", events: selected},
    };
    this.current = indexes?.length <= FEW_EVENTS ? "everything"
      : Object.keys(this.all).find((key) => this.all[key].events.length) ?? "everything";
    this.hidden = new Set();
    this.apply();
  }

  contains(layer, index) {
    const {events} = this.all[layer];
    return events[lowerBound(events, index)] === index;
  }

  apply() {
    const {events} = this.all[this.current];
    this.counts = new Array(this.groups.length).fill(0);
    const shown = [];
    for (const index of events) {
      const group = this.groupOfKind[this.events.kindOf[index]];
      this.counts[group] += 1;
      if (!this.hidden.has(group)) shown.push(index);
    }
    this.setRows(shown);
  }

  // Each event has a row. In the story, a long gap has one, too: `shows` is -1 there. `upTo` is the last
  // event that is not after the row.
  setRows(shown) {
    const shows = [];
    const upTo = [];
    shown.forEach((index, i) => {
      const gap = i > 0 && index > shown[i - 1] + 1 &&
        this.events.time[index] - this.events.time[shown[i - 1]] >= LONG_GAP;
      if (gap && this.current === "slice") {
        shows.push(-1);
        upTo.push(index - 1);
      }
      shows.push(index);
      upTo.push(index);
    });
    this.shows = Int32Array.from(shows);
    this.upTo = Int32Array.from(upTo);
  }

  // Returns the first row that is not before an event.
  rowOf(index) { return lowerBound(this.upTo, index); }

  // Shows an event, with as few others as possible.
  reveal(index) {
    this.hidden.delete(this.groupOfKind[this.events.kindOf[index]]);
    if (!this.contains(this.current, index)) {
      this.current = ["main", "changes", "everything"].find((key) => this.contains(key, index));
    }
    this.apply();
  }

  // Returns the number of hidden events by kind, the most frequent first.
  leftOut() {
    const count = new Array(this.events.kinds.length).fill(0);
    for (const index of this.all.everything.events) count[this.events.kindOf[index]] += 1;
    for (const index of this.shows) if (index >= 0) count[this.events.kindOf[index]] -= 1;
    return count.map((number, kind) => [number, this.events.kinds[kind].replaceAll("_", " ")])
      .filter(([number]) => number > 0).sort((a, b) => b[0] - a[0]);
  }
}
