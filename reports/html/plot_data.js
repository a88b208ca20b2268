"use strict";
// The data of the plots. Units: seconds since the run began.

// Returns the number of sends that began, were acknowledged and failed in each second.
function rateRows(events) {
  const end = events.time[events.size - 1] || 1;
  const width = Math.max(end / 120, 50e6);
  const bins = Math.ceil(end / width) + 1;
  const counts = {send_invoked: new Float64Array(bins), ok: new Float64Array(bins),
                  failed: new Float64Array(bins)};
  const add = (into, index) => { into[Math.floor(events.time[index] / width)] += 1; };
  for (const index of events.ofKind("send_invoked")) add(counts.send_invoked, index);
  for (const index of events.ofKind("send_ended")) {
    add(events.field(index, "outcome") === "ok" ? counts.ok : counts.failed, index);
  }
  const scale = 1e9 / width;
  return Array.from({length: bins}, (_, bin) => [seconds(bin * width),
    counts.send_invoked[bin] * scale, counts.ok[bin] * scale, counts.failed[bin] * scale]);
}

// Returns the latency of each send in milliseconds, by its outcome: [end, ok, failed, unknown].
function latencyRows(events) {
  const begun = new Map();
  const key = (index) => `${events.process(index)}/${events.field(index, "send")}`;
  for (const index of events.ofKind("send_invoked")) begun.set(key(index), events.time[index]);
  const columns = {ok: 1, fail: 2, info: 3};
  return events.ofKind("send_ended").flatMap((index) => {
    const from = begun.get(key(index));
    const column = columns[events.field(index, "outcome")];
    if (from === undefined || !column) return [];
    const row = [seconds(events.time[index]), null, null, null];
    row[column] = Math.max((events.time[index] - from) / 1e6, 0.001);
    return [row];
  });
}

// Reduces the number of points. Keeps all failed sends, and the slowest of several others.
function fewerPoints(rows, most = 8000) {
  const step = Math.ceil(rows.length / most);
  if (step <= 1) return rows;
  let slowest = null;
  let seen = 0;
  return rows.filter((row, i) => row[1] === null || i === rows.length - 1)
    .concat(rows.flatMap((row) => {
      if (row[1] === null) return [];
      if (!slowest || row[1] > slowest[1]) slowest = row;
      if (++seen % step) return [];
      const kept = slowest;
      slowest = null;
      return [kept];
    })).sort((a, b) => a[0] - b[0]);
}

// Returns rows for a plot of steps. `changes` are [time, column, value].
function stepRows(changes, columns, initial) {
  const now = new Array(columns).fill(initial);
  return changes.sort((a, b) => a[0] - b[0]).map(([time, column, value]) => {
    now[column] = value;
    return [seconds(time), ...now];
  });
}

// Returns the size of the smallest ISR of each topic. A topic can have more partitions than a legend
// has colors.
function isrRows(events) {
  const names = [];
  const sizes = [];  // By topic, and then by partition.
  const changes = events.ofKind("partition_changed").map((index) => {
    const name = events.field(index, "topic");
    if (!names.includes(name)) names.push(name);
    const line = names.indexOf(name);
    sizes[line] ??= new Map();
    sizes[line].set(events.field(index, "partition"), events.field(index, "isr").length);
    return [events.time[index], line, Math.min(...sizes[line].values())];
  });
  if (changes.length) changes.push([events.time[events.size - 1], ...changes.at(-1).slice(1)]);
  return {names, rows: stepRows(changes, names.length, null)};
}

// Returns the number of acknowledged records that each consumer has not read yet. Members of groups do
// not always read the same partitions: group_lag.js has the lag of their groups.
function lagRows(events, describer) {
  const members = new Set(events.ofKind("partition_assigned").map((i) => events.process(i)));
  const delivered = events.ofKind("record_delivered").filter((index) =>
    !events.process(index).startsWith("reader") && !members.has(events.process(index)));
  const names = [...new Set(delivered.map((index) => events.process(index)))].sort();
  const ends = new Map();       // By partition: after the last that was acknowledged.
  const positions = new Map();  // By consumer and partition: after the last that was delivered.
  const lagOf = (name) => {
    let lag = 0;
    for (const [partition, end] of ends) {
      lag += Math.max(0, end - (positions.get(`${name} ${partition}`) ?? end));
    }
    return lag;
  };
  const raise = (map, key, to) => map.set(key, Math.max(map.get(key) ?? 0, to));
  const rows = [];
  const others = ["send_ended", "became_leader", "log_truncated"]
    .flatMap((kind) => events.ofKind(kind));
  for (const index of [...delivered, ...others].sort((a, b) => a - b)) {
    // Nobody can read the acknowledged records that are lost.
    const logEnd = {became_leader: "start_offset", log_truncated: "to"}[events.kind(index)];
    if (logEnd) {
      const name = describer.partition(index);
      if (ends.has(name)) ends.set(name, Math.min(ends.get(name), events.field(index, logEnd)));
      continue;
    }
    const partition = events.field(index, "partition");
    const offset = events.field(index, "offset");
    if (offset === null) continue;
    if (events.kind(index) === "send_ended") raise(ends, partition, offset + 1);
    else positions.set(`${events.process(index)} ${partition}`, offset + 1);
    rows.push([seconds(events.time[index]), ...names.map(lagOf)]);
  }
  return {names, rows: thinned(rows)};
}

// Returns a plot of a long run, from the lines of its outline (reports/trace/run_outline.h). `order` has
// the names of lines whose colours are fixed.
function outlineRows(outline, plot, order = null) {
  const lines = outline.plots[plot] ?? {};
  const names = order ?? Object.keys(lines);
  const valueAt = (name, step) => {
    const value = lines[name]?.[step] ?? -1;
    if (value < 0) return null;
    if (plot === "sends" || plot === "reads") return value / seconds(outline.step_ns);
    return plot === "latency" || plot === "end_to_end" ? Math.max(value / 1e6, 0.001) : value;
  };
  const rows = (Object.values(lines)[0] ?? []).map((_, step) =>
    [seconds(step * outline.step_ns), ...names.map((name) => valueAt(name, step))]);
  const hasValues = rows.some((row) => row.slice(1).some((value) => value !== null));
  return {names, rows: hasValues ? rows : []};
}

// Reduces the number of rows.
function thinned(rows, most = 4000) {
  const step = Math.ceil(rows.length / most);
  return step <= 1 ? rows : rows.filter((_, i) => i % step === 0 || i === rows.length - 1);
}
