"use strict";
// The state of the interactive diagram: its rows, the part that is in sight, and the selected event.

class Timeline {
  constructor(run, events, describer) {
    Object.assign(this, {run, events, describer});
    this.lanes = new Lanes(run, events);
    this.faults = faultsOf(events, this.lanes);
    this.layers = new Layers(run, events, describer);
    this.steps = new Map(run.story.flatMap((step, i) =>
      step.index === undefined ? [] : [[step.index, i + 1]]));
    this.pairMessages();
    this.canvas = byId("canvas");
    this.painter = new Painter(this);
    this.overview = new Overview(this);
    this.layout = layoutOf(this);
    this.pitch = this.layout.pitch;  // The height of a row.
    this.top = 0;                    // The row at the upper edge, with a fraction.
    this.left = 0;                   // The pixels of lanes that are out of sight on the left.
    this.selected = -1;
    this.hovered = -1;
    new ResizeObserver(() => this.resize()).observe(byId("view"));
  }

  // Finds the other end of each message.
  pairMessages() {
    const {events} = this;
    const ends = new Map();
    this.otherEnd = new Map();
    for (let i = 0; i < events.messageAt.length; ++i) {
      const index = events.messageAt[i];
      if (!/^message_/.test(events.kind(index))) continue;
      const id = events.messageId[i];
      if (ends.has(id)) {
        this.otherEnd.set(ends.get(id), index);
        this.otherEnd.set(index, ends.get(id));
      } else {
        ends.set(id, index);
      }
    }
  }

  // --- The rows.

  // Shows only the events that selectEvents() has found for a view.
  restrict(view, selection) {
    Object.assign(this, {view, selection, top: 0, left: 0, pitch: this.layout.pitch});
    this.lanes.followPartition(selection.partitions[0] ?? this.run.partition);
    this.layers.restrict(selection.indexes, view.about);
    this.deselect();
    this.onRows();
    byId("search").value = [...view.about, ...view.words].join(" ");
  }

  setLayer(key) { this.keepingPlace(() => { this.layers.current = key; }); }
  toggle(group) {
    const {hidden} = this.layers;
    this.keepingPlace(() => { if (!hidden.delete(group)) hidden.add(group); });
  }

  keepingPlace(change) {
    const at = this.selected >= 0 ? this.selected : this.layers.upTo[Math.floor(this.top)] ?? 0;
    const offset = this.layers.rowOf(at) - this.top;
    change();
    this.layers.apply();
    this.onRows();
    this.scrollTo(this.layers.rowOf(at) - offset);
  }

  onRows() {
    this.lanes.showOnlyThoseOf(this.layers.shows);
    showControls(this);
    this.resize();
  }

  // --- The visible part.

  get height() { return this.canvas.clientHeight - this.layout.head; }
  get rowsInSight() { return this.height / this.pitch; }
  get rows() { return this.layers.shows.length; }
  yOf(row) { return this.layout.head + (row - this.top) * this.pitch; }
  rowAt(y) { return y < this.layout.head ? -1 : Math.floor((y - this.yOf(0)) / this.pitch); }

  scrollTo(row) {
    this.top = Math.max(0, Math.min(row, this.rows - this.rowsInSight + 0.3));
    this.draw();
  }

  panTo(left) {
    this.left = byId("pan").value = Math.max(0, Math.min(left, this.layout.overflow));
    this.draw();
  }

  // Keeps the row at `y` in its place.
  zoomTo(pitch, y = this.layout.head + this.height / 2) {
    const row = (y - this.yOf(0)) / this.pitch;
    const least = Math.min(this.layout.pitch, this.height / Math.max(this.rows, 1));
    this.pitch = Math.max(least, Math.min(pitch, 2 * this.layout.pitch));
    this.scrollTo(row - (y - this.layout.head) / this.pitch);
  }

  // Moves the page to the diagram, and gives it the focus.
  enter() {
    byId("timeline").open = true;
    this.resize();
    byId("stage").scrollIntoView({behavior: "instant"});
    byId("view").focus({preventScroll: true});
  }

  // --- The selected event.

  // Requires: the event is among the selected ones.
  select(index) {
    this.selected = index;
    if (this.layers.shows[this.layers.rowOf(index)] !== index) {
      this.layers.reveal(index);
      this.onRows();
    }
    showDetails(this, index);
    this.enter();
    if (this.pitch < this.layout.readable) this.pitch = this.layout.pitch;
    const row = this.layers.rowOf(index);
    if (row < this.top || row + 1 > this.top + this.rowsInSight) {
      this.scrollTo(row + 0.5 - this.rowsInSight / 2);
    }
    const {laneWidth, lanesWidth} = this.layout;
    const x = this.lanes.columnOf(this.lanes.laneOf(index)) * laneWidth;
    if (x >= 0) this.panTo(Math.max(Math.min(this.left, x), x + laneWidth - lanesWidth));
    history.replaceState(null, "", hashOf({...this.view, place: `e${this.events.id(index)}`}));
    this.draw();
  }

  deselect() {
    this.selected = -1;
    byId("details").hidden = true;
    this.draw();
  }

  // Selects the step of the story after or before the selected event.
  goStep(direction) {
    const indices = [...this.steps.keys()].sort((a, b) => a - b);
    const next = direction > 0 ? indices.find((index) => index > this.selected)
      : indices.findLast((index) => index < this.selected);
    if (next === undefined) return;
    if (this.layers.contains("everything", next)) this.select(next);
    else changeView({...NO_SELECTION, place: `e${this.events.id(next)}`});
  }

  goRow(direction) {
    let row = this.selected < 0 ? Math.ceil(this.top) : this.layers.rowOf(this.selected) + direction;
    while (this.layers.shows[row] === -1) row += direction;
    this.selectRow(row);
  }

  selectRow(row) {
    if (row >= 0 && row < this.rows) this.select(this.layers.shows[row]);
  }

  hover(row) {
    const index = this.layers.shows[row] ?? -1;
    if (index === this.hovered) return;
    this.hovered = index;
    this.canvas.title = index < 0 ? "" : this.describer.line(index);
    this.draw();
  }

  // --- Drawing.

  // Called after a change of the size, the lanes or the colours.
  resize() {
    if (!byId("timeline").open) return;
    const before = this.layout;
    this.layout = layoutOf(this);
    if (this.layout.pitch !== before.pitch) this.pitch = this.layout.pitch;
    byId("panning").hidden = this.layout.overflow === 0;
    byId("pan").max = this.layout.overflow;
    for (const each of [this.canvas, this.overview.canvas]) {
      each.width = Math.round(each.clientWidth * devicePixelRatio);
      each.height = Math.round(each.clientHeight * devicePixelRatio);
    }
    this.painter.learnColors();
    this.overview.render();
    this.panTo(this.left);
    this.scrollTo(this.top);
  }

  // At most once a frame.
  draw() {
    byId("view").dataset.pitch = this.pitch.toFixed(2);
    if (this.drawing || !byId("timeline").open) return;
    this.drawing = requestAnimationFrame(() => {
      this.drawing = 0;
      this.painter.draw();
      this.overview.draw();
    });
  }
}
