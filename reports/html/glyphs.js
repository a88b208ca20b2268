"use strict";
// The looks of the diagram. Colours are names from style.css. The mark of an event, and the group
// under which it is shown or hidden, come from the tables in reports/words.

// The sign, the colour and the meaning of each mark.
const MARKS = {
  phase: ["§", "quiet", "phase of the run"], fault: ["⚡", "bad", "fault"],
  repair: ["○", "good", "end of a fault"], network_fault: ["✕", "bad", "network fault"],
  disk_fault: ["⚠", "bad", "disk fault"], clock_fault: ["⚠", "bad", "clock fault"],
  crash: ["✖", "bad", "crash"], stop: ["■", "quiet", "stop"], restart: ["⟳", "good", "start"],
  pause: ["‖", "bad", "pause"], resume: ["▶", "good", "end of a pause"],
  leader: ["★", "leader", "new leader"], follower: ["☆", "leader", "new follower"],
  isr: ["◆", "leader", "change of the ISR"], election: ["✪", "blue", "election"],
  controller: ["◇", "quiet", "decision of a controller"], append: ["▮", "blue", "append"],
  high_watermark: ["▲", "good", "high watermark"], truncate: ["✂", "bad", "truncation"],
  log: ["▤", "quiet", "change of a log"], send: ["●", "ink", "send"],
  promise: ["✓", "good", "acknowledgement"], refusal: ["✗", "bad", "error"],
  unknown: ["?", "unsure", "unknown result"], delivery: ["▼", "good", "delivery"],
  processing: ["⚙", "ink", "processing"], commit: ["⚑", "group-text", "offset commit"],
  group: ["◎", "group-text", "change of a group"], rebalance: ["⇄", "group-text", "rebalance"],
  assignment: ["◈", "group-text", "assignment"], transaction: ["◐", "ink", "transaction"],
  marker: ["⚐", "ink", "end of a transaction"], other: ["•", "quiet", "other event"],
};

function lookOf(mark) {
  const [glyph, hue] = MARKS[mark] ?? MARKS.other;
  return {glyph, hue};
}

// The line of a lane shows the state of its process.
const LANE_STYLES = {
  leader: {hue: "leader", width: 5, dashes: [], meaning: "leader of PARTITION"},
  "in-sync": {hue: "in-sync", width: 2.5, dashes: [], meaning: "in sync"},
  "out-of-sync": {hue: "out-of-sync", width: 2, dashes: [2, 4], meaning: "out of sync"},
  active: {hue: "ink", width: 2.5, dashes: [], meaning: "active controller"},
  up: {hue: "faint", width: 1.2, dashes: [], meaning: "running"},
  paused: {hue: "band-edge", width: 2, dashes: [7, 5], meaning: "paused"},
  down: {hue: "bad", width: 0.8, dashes: [3, 6], meaning: "down"},
  none: {hue: "line", width: 0.8, dashes: [1, 6], meaning: "not started"},
};
