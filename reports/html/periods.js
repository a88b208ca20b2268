"use strict";
// Periods of lanes, as bands behind them: generations of groups, partitions of consumers,
// transactions, and brokers that believe that they are the controller.

// The colour of transactions and its opacity, by the end that the lane knows.
const TRANSACTIONS = {open: ["in-sync", 0.3], committed: ["good", 0.3], committing: ["good", 0.7],
                      aborted: ["quiet", 0.35], aborting: ["quiet", 0.75]};

// The periods of transactions are columns of differences, by lane.
function periodsOf(run) {
  const transactions = run.transactions.flatMap(({lane, from, length, kind, number}) => {
    let begin = 0;
    let which = 0;
    return from.map((difference, i) => {
      begin += difference;
      which += number[i];
      return {lane, from: begin, to: begin + length[i], kind: kind[i],
              text: which ? `transaction ${which}` : kind[i]};
    });
  });
  return [...run.periods, ...transactions];
}

// Generations alternate, so that two can be distinguished.
function lookOfPeriod(period, which, partition) {
  const transaction = TRANSACTIONS[period.kind];
  if (transaction) return {hue: transaction[0], strength: transaction[1], narrow: true};
  if (period.kind === "controller") return {hue: "good", strength: 0.25, narrow: false};
  const look = (strength) => ({hue: "group", strength, narrow: false});
  if (period.kind === "generation") return look(which % 2 ? 0.22 : 0.12);
  if (period.kind === "rebalance") return look(0.6);
  if (period.kind === "partitions") return look(period.partitions.includes(partition) ? 0.42 : 0.14);
  return look(0);
}

// Draws periods behind the lanes, with their text along the band. Transactions cover the others.
function drawPeriods(painter) {
  const {lanes, layers, events} = painter.timeline;
  const first = layers.upTo[painter.firstRow] ?? 0;
  const last = layers.upTo[painter.lastRow] ?? events.size;
  const rowBefore = layers.upTo[painter.firstRow - 1] ?? 0;
  lanes.periods.forEach((period, which) => {
    if (lanes.columnOf(lanes.of.get(period.lane)) < 0) return;
    if (period.to < Math.min(first, rowBefore) || period.from > last) return;
    drawPeriod(painter, period, lookOfPeriod(period, which, lanes.partition));
  });
}

function drawPeriod(painter, period, {hue, strength, narrow}) {
  const {timeline, context, colors} = painter;
  const {lanes, events} = timeline;
  const from = Math.max(painter.yOfEvent(period.from), timeline.layout.head);
  const to = period.to >= events.size ? painter.height
    : Math.min(painter.yOfEvent(period.to), painter.height);
  if (!strength || to <= from) return;
  const x = painter.laneX(lanes.of.get(period.lane));
  const half = Math.min(timeline.layout.laneWidth / 2 - 2, 20) * (narrow ? 0.6 : 1);
  context.globalAlpha = strength;
  context.fillStyle = colors[hue];
  context.fillRect(x - half, from, 2 * half, Math.max(to - from, 1.5));
  context.globalAlpha = 1;
  if (timeline.layout.isNarrow) return;
  if (narrow) drawAlong(context, period.text, x + 7, from, to, colors.ink);
  else drawAlong(context, period.text, x - half + 6, from, to, colors["group-text"]);
}

// Draws text from the bottom to the top if it has room.
function drawAlong(context, text, x, from, to, hue) {
  context.font = "10px system-ui, 'DejaVu Sans', sans-serif";
  const length = context.measureText(text).width;
  if (length + 12 > to - from) return;
  context.save();
  context.translate(x, from + length + 8);
  context.rotate(-Math.PI / 2);
  context.fillStyle = hue;
  context.textAlign = "left";
  context.fillText(text, 0, 0);
  context.restore();
}
