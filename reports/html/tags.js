"use strict";
// What each event is about. Assize has made the tags and their links (reports/about/event_tagger.h),
// and this file only looks them up. A tag is {name, begin, end}, where `name` is an index in `names`.

class Tags {
  constructor({names, counts, events, links, written}) {
    this.names = names;
    this.indexes = new Map(names.map((name, index) => [name, index]));
    this.all = tagsOf(events);
    this.firstOf = new Uint32Array(counts.length + 1);  // An event's first place in `all`.
    counts.forEach((count, index) => { this.firstOf[index + 1] = this.firstOf[index] + count; });
    this.links = Map.groupBy(linksOf(links), ({from}) => from.name);
    this.written = linksOf(written);
  }

  of(index) { return this.all.slice(this.firstOf[index], this.firstOf[index + 1]); }

  // Returns the tag for a text such as "orders-0@41..43"; null if the run has no such name.
  parse(text) {
    const [, prefix, first, last = first] = /^(.+[/@])(\d+)(?:\.\.(\d+))?$/.exec(text) ?? [];
    if (this.indexes.has(prefix) && Number(first) <= Number(last)) {
      return {name: this.indexes.get(prefix), begin: Number(first), end: Number(last) + 1};
    }
    const isKnown = this.indexes.has(text) && (!hasNumbers(text) || /^(group|transaction):/.test(text));
    return isKnown ? {name: this.indexes.get(text), begin: 0, end: 1} : null;
  }

  textOf({name, begin, end}) {
    const text = this.names[name];
    if (!hasNumbers(text)) return text;
    return end === begin + 1 ? `${text}${begin}` : `${text}${begin}..${end - 1}`;
  }

  // Returns the tags together with all things that their links lead to.
  expand(tags) {
    const found = new TagSet();
    for (let added = found.add(tags); added.length;) {
      added = found.add(added.flatMap((name) => found.targets(this.links.get(name) ?? [])));
    }
    return found;
  }

  isIn(set, index) {
    for (let i = this.firstOf[index]; i < this.firstOf[index + 1]; ++i) {
      if (set.touches(this.all[i])) return true;
    }
    return false;
  }

  // Returns the partitions that the things of a set are, or belong to.
  partitionsIn(set) {
    const names = [...set.ranges.keys()].map((name) => this.names[name].split(/[:@]/)[0]);
    return [...new Set(names)].filter((name) => this.indexes.has(`${name}@`));
  }

  // Returns the name of the transaction with this number for each producer.
  transactionsNumbered(number) {
    return this.names.filter((name) => /^transaction:.*\/$/.test(name)).map((name) => name + number);
  }

  // Returns the other records that leaders have written at the offsets among `tags`.
  othersAt(tags, set) {
    const offsets = new TagSet();
    offsets.add(tags);
    return offsets.targets(this.written).filter((entry) => !set.touches(entry));
  }

  // Returns the sends of a few log entries, because readers know a record by its send. Returns any
  // other tag as it is.
  bySend(tag, most) {
    if (!/:.*@$/.test(this.names[tag.name]) || tag.end - tag.begin > most) return [tag];
    const entries = new TagSet();
    entries.add([tag]);
    const sends = entries.targets(this.links.get(tag.name) ?? []);
    const count = sends.reduce((sum, {begin, end}) => sum + end - begin, 0);
    return count === tag.end - tag.begin ? sends : [tag];
  }
}

const hasNumbers = (name) => /.[/@]$/.test(name);

function tagsOf([names, begins, lengths]) {
  const last = [];
  return names.map((name, i) => {
    const begin = last[name] = (last[name] ?? 0) + begins[i];
    return {name, begin, end: begin + lengths[i]};
  });
}

function linksOf(columns) {
  const tags = tagsOf(columns);
  return Array.from({length: tags.length / 2}, (_, i) => ({from: tags[2 * i], to: tags[2 * i + 1]}));
}

// A set of things. Each name has the sorted bounds of its ranges: [begin, end, begin, end ...].
class TagSet {
  ranges = new Map();

  // Returns the names that have gained a thing.
  add(tags) {
    const gained = [];
    for (const [name, added] of Map.groupBy(tags, (tag) => tag.name)) {
      const before = this.ranges.get(name) ?? [];
      for (let i = 0; i < before.length; i += 2) added.push({begin: before[i], end: before[i + 1]});
      const bounds = [];
      for (const {begin, end} of added.sort((a, b) => a.begin - b.begin)) {
        if (begin <= bounds.at(-1)) bounds.push(Math.max(bounds.pop(), end));
        else bounds.push(begin, end);
      }
      this.ranges.set(name, bounds);
      if (String(bounds) !== String(before)) gained.push(name);
    }
    return gained;
  }

  // Returns the parts of a tag that are in the set, as [begin, end].
  within({name, begin, end}) {
    const bounds = this.ranges.get(name);
    const parts = [];
    for (let i = lowerBound(bounds ?? [], begin + 1) & ~1; bounds?.[i] < end; i += 2) {
      parts.push([Math.max(bounds[i], begin), Math.min(bounds[i + 1], end)]);
    }
    return parts;
  }

  touches(tag) { return this.ranges.has(tag.name) && this.within(tag).length > 0; }

  // Returns the things that the links lead to from this set.
  targets(links) {
    return links.flatMap(({from, to}) => this.within(from).map(([begin, end]) =>
      from.end - from.begin !== to.end - to.begin ? to
        : {name: to.name, begin: to.begin + begin - from.begin, end: to.begin + end - from.begin}));
  }
}
