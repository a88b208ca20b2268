"use strict";
// Paints the visible part of the diagram, except for the texts of its rows (row_texts.js).

class Painter {
  constructor(timeline) {
    this.timeline = timeline;
    this.context = timeline.canvas.getContext("2d");
    this.looks = timeline.describer.looksOfKinds();
  }

  learnColors() {
    this.colors = {};
    for (const name of ["back", "card", "line", "ink", "quiet", "faint", "good", "bad", "unsure",
                        "blue", "leader", "in-sync", "out-of-sync", "band", "band-edge",
                        "selected", "group", "group-text"]) {
      this.colors[name] = color(name);
    }
  }

  draw() {
    const {timeline, context} = this;
    const ratio = window.devicePixelRatio || 1;
    context.setTransform(ratio, 0, 0, ratio, 0, 0);
    this.width = timeline.canvas.clientWidth;
    this.height = timeline.canvas.clientHeight;
    this.layout = timeline.layout;
    this.firstRow = Math.max(0, Math.floor(timeline.top) - 1);
    this.lastRow = Math.min(timeline.rows - 1, Math.ceil(timeline.top + timeline.rowsInSight) + 1);
    context.clearRect(0, 0, this.width, this.height);
    context.textBaseline = "middle";
    this.drawHighlights();
    this.withinLanes(() => {
      drawPeriods(this);
      this.drawBands();
      this.drawLanes();
      this.drawMarks();
    });
    drawRowTexts(this);
    this.drawHead();
  }

  laneX(lane) {
    const {ruler, laneWidth} = this.layout;
    return ruler + (this.timeline.lanes.columnOf(lane) + 0.5) * laneWidth - this.timeline.left;
  }

  // Returns the height at which a row has its sign.
  middle(row) {
    const {pitch} = this.timeline;
    return this.timeline.yOf(row) + (this.layout.isNarrow ? Math.min(pitch, 22) : pitch) / 2;
  }

  // An event without a row is drawn between the rows before and after it.
  yOfEvent(index) {
    const {layers} = this.timeline;
    const row = layers.rowOf(index);
    return layers.shows[row] === index ? this.middle(row) : this.timeline.yOf(row);
  }

  // Lanes that are moved out of sight must not cover the times or the texts.
  withinLanes(paint) {
    const {context, layout, timeline} = this;
    context.save();
    context.beginPath();
    context.rect(layout.ruler, 0, layout.lanesWidth, Math.min(timeline.yOf(timeline.rows), this.height));
    context.clip();
    paint();
    context.restore();
  }

  // --- Behind the lanes.

  drawBands() {
    const {timeline, context} = this;
    for (const fault of timeline.faults) {
      const from = this.yOfEvent(fault.from);
      const to = fault.ended ? this.yOfEvent(fault.to) : this.height;
      if (to < this.layout.head || from > this.height) continue;
      for (const lane of timeline.lanes.shown) {
        if (fault.lanes.length && !fault.lanes.includes(lane)) continue;
        const x = this.laneX(lane) - this.layout.laneWidth / 2;
        context.fillStyle = this.colors.band;
        context.fillRect(x, from, this.layout.laneWidth, Math.max(to - from, 2));
        context.fillStyle = this.colors["band-edge"];
        context.fillRect(x, from - 0.5, this.layout.laneWidth, 1);
        if (fault.ended) context.fillRect(x, to - 0.5, this.layout.laneWidth, 1);
      }
    }
  }

  drawHighlights() {
    const {timeline, context} = this;
    const {shows} = timeline.layers;
    const stripe = (row, hue) => {
      context.fillStyle = hue;
      context.fillRect(0, timeline.yOf(row), this.width, Math.max(timeline.pitch, 2));
    };
    if (timeline.hovered >= 0) {
      const row = timeline.layers.rowOf(timeline.hovered);
      if (shows[row] === timeline.hovered) stripe(row, this.colors.card);
    }
    if (timeline.selected >= 0) {
      const row = timeline.layers.rowOf(timeline.selected);
      if (shows[row] === timeline.selected) stripe(row, this.colors.selected);
    }
  }

  // --- Lanes: the width and the dashes of a line show the state of the process.

  drawLanes() {
    const {timeline} = this;
    const {lanes, layers} = timeline;
    const first = layers.upTo[this.firstRow] ?? 0;
    lanes.shown.forEach((lane) => {
      const {at, state} = lanes.states[lane];
      let place = Math.max(lowerBound(at, first + 1) - 1, 0);
      let from = timeline.yOf(this.firstRow);
      for (;;) {
        const next = at[place + 1];
        const row = next === undefined ? this.lastRow + 1 : layers.rowOf(next);
        const to = Math.min(next === undefined ? timeline.yOf(row) : this.yOfEvent(next), this.height);
        this.drawLane(lane, state[place], from, to);
        if (next === undefined || row > this.lastRow) break;
        from = to;
        place += 1;
      }
    });
  }

  drawLane(lane, state, from, to) {
    const {hue, width, dashes} = LANE_STYLES[state];
    if (to < this.layout.head) return;
    const {context} = this;
    context.strokeStyle = this.colors[hue];
    context.lineWidth = width;
    context.setLineDash(dashes);
    context.beginPath();
    context.moveTo(this.laneX(lane), Math.max(from, this.layout.head - 4));
    context.lineTo(this.laneX(lane), to);
    context.stroke();
    context.setLineDash([]);
  }

  // --- Signs and arrows.

  drawMarks() {
    const {timeline} = this;
    // Several rows share a pixel: only one of them is drawn.
    const step = Math.max(1, Math.floor(0.25 / timeline.pitch));
    for (let row = this.firstRow; row <= this.lastRow; row += step) {
      const index = timeline.layers.shows[row];
      if (index < 0) continue;
      if (timeline.pitch >= 5) this.drawArrow(row, index);
      this.drawMark(row, index);
    }
  }

  drawMark(row, index) {
    const {timeline, context} = this;
    const look = this.looks[timeline.events.kindOf[index]];
    const lane = timeline.lanes.laneOf(index);
    const y = this.middle(row);
    if (lane < 0) {
      if (timeline.pitch < 3) return;
      context.fillStyle = this.colors[look.hue];
      context.globalAlpha = 0.6;
      context.fillRect(this.layout.ruler, y - 0.5, this.layout.lanesWidth, 1);
      context.globalAlpha = 1;
      return;
    }
    const x = this.laneX(lane);
    if (timeline.pitch < 9) {
      context.fillStyle = this.colors[look.hue];
      const size = Math.max(1.5, Math.min(4, timeline.pitch));
      return context.fillRect(x - size, y - size / 2, 2 * size, size);
    }
    this.drawGlyph(x, y, timeline.describer.look(index));
    if (!timeline.steps.has(index)) return;
    context.strokeStyle = this.colors.bad;
    context.lineWidth = 1.5;
    context.beginPath();
    context.arc(x, y, 10, 0, 2 * Math.PI);
    context.stroke();
  }

  drawGlyph(x, y, look) {
    const {context} = this;
    context.beginPath();
    context.arc(x, y, 7.5, 0, 2 * Math.PI);
    context.fillStyle = this.colors.back;
    context.fill();
    context.fillStyle = this.colors[look.hue];
    context.font = "13px 'DejaVu Sans', 'Segoe UI Symbol', sans-serif";
    context.textAlign = "center";
    context.fillText(look.glyph, x, y + 0.5);
  }

  // Draws an arrow from sender to receiver once, at the end that is visible first.
  drawArrow(row, index) {
    const {timeline} = this;
    const kind = timeline.events.kind(index);
    if (kind !== "message_sent" && kind !== "message_received") return;
    const other = timeline.otherEnd.get(index);
    const otherRow = other === undefined ? -1 : timeline.layers.rowOf(other);
    const isShown = other !== undefined && timeline.layers.shows[otherRow] === other;
    const peer = other !== undefined ? timeline.lanes.laneOf(other)
      : timeline.lanes.of.get(timeline.describer.host(timeline.events.field(index, "peer")));
    if (timeline.lanes.columnOf(peer) < 0) return;
    if (kind === "message_received") {
      if (isShown && otherRow < this.firstRow) {
        this.arrow(peer, this.middle(otherRow), timeline.lanes.laneOf(index), this.middle(row), true);
      } else if (!isShown) {
        this.arrow(peer, this.middle(row), timeline.lanes.laneOf(index), this.middle(row), true);
      }
      return;
    }
    const y = this.middle(isShown ? otherRow : row);
    // In a long run a message may arrive among the events that the page does not have.
    const arrived = other !== undefined ||
      timeline.run.outline?.lost_messages.includes(timeline.events.message(index)) === false;
    this.arrow(timeline.lanes.laneOf(index), this.middle(row), peer, y, arrived);
  }

  arrow(fromLane, fromY, toLane, toY, arrived) {
    const {context} = this;
    const side = toLane > fromLane ? 1 : -1;
    const from = this.laneX(fromLane) + side * 8;
    let to = this.laneX(toLane) - side * 9;
    // A lost message ends between two lanes.
    if (!arrived) to = this.laneX(fromLane) + side * this.layout.laneWidth / 2;
    context.strokeStyle = context.fillStyle = this.colors[arrived ? "quiet" : "bad"];
    context.lineWidth = 1;
    context.setLineDash(arrived ? [] : [4, 3]);
    context.beginPath();
    context.moveTo(from, fromY);
    context.lineTo(to, toY);
    context.stroke();
    context.setLineDash([]);
    if (!arrived) return this.drawGlyph(to, toY, {glyph: "✕", hue: "bad"});
    context.beginPath();
    context.moveTo(to + side * 4, toY);
    context.lineTo(to - side * 4, toY - 3.5);
    context.lineTo(to - side * 4, toY + 3.5);
    context.fill();
  }

  // --- The heads of the lanes do not scroll.

  drawHead() {
    const {timeline, context, layout} = this;
    const {lanes} = timeline;
    context.fillStyle = this.colors.back;
    context.fillRect(0, 0, this.width, layout.head);
    context.fillStyle = this.colors.line;
    context.fillRect(0, layout.head - 1, this.width, 1);
    const top = timeline.layers.upTo[Math.max(0, Math.ceil(timeline.top))] ?? 0;
    for (const lane of lanes.shown) {
      const x = this.laneX(lane);
      if (x < layout.ruler || x > layout.ruler + layout.lanesWidth) continue;
      const leads = ["leader", "active"].includes(lanes.stateAt(lane, top));
      context.save();
      context.fillStyle = this.colors[leads ? "ink" : "quiet"];
      context.font = `${leads ? "650 " : ""}${HEAD_FONT}`;
      context.textAlign = layout.isSlanted ? "left" : "center";
      context.translate(x, layout.head - (layout.isSlanted ? 7 : 15));
      if (layout.isSlanted) context.rotate(-HEAD_ANGLE);
      context.fillText(lanes.names[lane], 0, 0, NAME_WIDTH_MOST);
      context.restore();
    }
  }
}
