"use strict";
// The lag of consumer groups behind the high watermarks of their partitions.

// Returns rows of [seconds, lag, lag ...] in records: for each group those that it has not committed,
// and those that it has not processed.
function groupLagRows(events, describer, most = 4000) {
  const ofGroups = groupPositions(events);
  const moves = [...ofGroups, ...ofGroups.length ? highWatermarks(events, describer) : []]
    .sort((a, b) => a.index - b.index);
  const positions = new Map();  // By name, then by partition.
  const ends = new Map();       // High watermarks, by partition.
  for (const {name, partition, offset, first} of moves) {
    if (name === undefined) continue;
    if (!positions.has(name)) positions.set(name, new Map());
    // Records before its first position do not count: the group never reads them.
    const known = positions.get(name);
    if (!known.has(partition)) known.set(partition, first ?? offset);
  }
  const lagOf = (name) => {
    let lag = 0;
    for (const [partition, offset] of positions.get(name)) {
      lag += Math.max(0, (ends.get(partition) ?? 0) - offset);
    }
    return lag;
  };
  const names = [...positions.keys()].sort();
  const step = Math.ceil(moves.length / most);
  const rows = [];
  moves.forEach(({index, name, partition, offset}, i) => {
    if (name === undefined) ends.set(partition, offset);
    else positions.get(name).set(partition, offset);
    if (i % step && i !== moves.length - 1) return;
    rows.push([seconds(events.time[index]), ...names.map(lagOf)]);
  });
  return {names, rows: names.length ? rows : []};
}

// A repeated record sets the position of processing back.
function groupPositions(events) {
  const of = (index) => ({index, partition: events.field(index, "partition")});
  return [
    ...transactionalCommits(events),
    ...events.ofKind("offset_committed").map((index) => ({...of(index),
      name: `${events.field(index, "group")}: not committed`,
      offset: events.field(index, "offset")})),
    ...processings(events).map((index) => ({...of(index),
      name: `${events.field(index, "group")}: not processed`,
      offset: events.field(index, "offset") + 1, first: events.field(index, "offset")})),
  ];
}

// A pipeline processes a record when it makes another of it.
const processings = (events) =>
  [...events.ofKind("record_processed"), ...events.ofKind("record_transformed")];

// Offsets that a transaction commits are in force when the marker comes.
function transactionalCommits(events) {
  const pending = new Map();  // By group and producer.
  const moves = [];
  for (const index of [...events.ofKind("offset_pending"),
                       ...events.ofKind("pending_offsets_decided")].sort((a, b) => a - b)) {
    const group = events.field(index, "group");
    const key = `${group} ${events.field(index, "producer_id")}`;
    if (events.kind(index) === "offset_pending") {
      if (!pending.has(key)) pending.set(key, new Map());
      pending.get(key).set(events.field(index, "partition"), events.field(index, "offset"));
      continue;
    }
    if (events.field(index, "commit")) {
      for (const [partition, offset] of pending.get(key) ?? []) {
        moves.push({index, partition, offset, name: `${group}: not committed`});
      }
    }
    pending.delete(key);
  }
  return moves;
}

function highWatermarks(events, describer) {
  return events.ofKind("high_watermark_moved")
    .filter((index) => events.field(index, "reason") === "leader")
    .map((index) => ({index, partition: describer.partition(index),
                      offset: events.field(index, "to")}));
}
