"use strict";
// Turns each name of a record, a partition, a group, a transactional id or a process into a link to
// its events. Only names that the run has become links.

const NAME = /offsets? (\d+)(?: to (\d+))?|transaction (\d+)|[\w/](?:[\w.:/@-]*\w)?/g;
// The words that announce a name that is an ordinary word, and the prefix of its tag.
const PREFIXES = [[/\b([Gg]roup|pipeline) $/, "group:"], [/\btopic $/, "topic:"],
                  [/\b(transactional id|transactions?( \d+)? of) $/, "transaction:"]];

// `index` is the event that the text describes, if there is one. It decides which record an offset
// stands for.
function linkNames(root, tags, index) {
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  const nodes = [];
  while (walker.nextNode()) nodes.push(walker.currentNode);
  for (const node of nodes) {
    if (node.parentElement.closest("a, button, code, pre, summary, svg, th")) continue;
    const parts = withLinks(node.data, tags, index);
    if (parts.length > 1) node.replaceWith(...parts);
  }
}

function withLinks(text, tags, index) {
  if (tags.parse(text)) return ["", aboutLink(text)];
  const matches = [...text.matchAll(NAME)];
  const partitions = new Set(matches.map(([word]) => word)
    .filter((word) => tags.indexes.has(`${word}@`)));
  const parts = [];
  let end = 0;
  for (const {0: word, 1: first, 2: last = first, 3: transaction, index: at} of matches) {
    const name = transaction ? nameOfTransaction(transaction, tags, index)
      : first ? nameOfOffsets(Number(first), Number(last), [...partitions], tags, index)
      : nameOfWord(word, text.slice(Math.max(at - 40, 0), at), tags);
    if (!name || !tags.parse(name)) continue;
    parts.push(text.slice(end, at), aboutLink(withOthers(name, tags), word));
    end = at + word.length;
  }
  return [...parts, text.slice(end)];
}

// If several records had an offset, the text may mean any of them, so its link selects them all.
function withOthers(name, tags) {
  if (!/^[^:]*@/.test(name)) return name;
  const named = [tags.parse(name)];
  return [name, ...tags.othersAt(named, tags.expand(named)).map((tag) => tags.textOf(tag))];
}

function nameOfWord(word, before, tags) {
  const prefix = PREFIXES.find(([words]) => words.test(before))?.[1];
  if (prefix) return prefix + word;
  // In "read producer-1/41 at orders-0@7", the offset stands for that send.
  const send = word.includes("@") && /(\S+\/\d+) (?:is acknowledged )?at $/.exec(before)?.[1];
  if (send) return send;
  return /[\d/]/.test(word) || tags.indexes.has(`process:${word}`) ? word : null;
}

// Each producer counts its own transactions, so the event must say which producer is meant.
function nameOfTransaction(number, tags, index) {
  const all = tags.transactionsNumbered(number);
  const own = index === undefined ? [] : tags.of(index).map(({name}) => tags.names[name] + number);
  return all.length === 1 ? all[0] : all.find((name) => own.includes(name));
}

function nameOfOffsets(first, last, partitions, tags, index) {
  const own = index === undefined ? [] : tags.of(index);
  const entries = own.find(({name, begin, end}) =>
    tags.names[name].endsWith("@") && begin <= first && last < end);
  const range = {begin: first, end: last + 1};
  if (entries) return tags.textOf(tags.bySend({...entries, ...range}, 1)[0]);
  const name = tags.indexes.get(`${partitions[0]}@`);
  return partitions.length === 1 ? tags.textOf({name, ...range}) : null;
}
