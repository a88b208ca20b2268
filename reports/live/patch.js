"use strict";
// Updates of the page that keep the focus, and the parts that all its sections use.
//
// A section makes all its elements anew, and patch() copies only the differences into the page. An
// element therefore has no listener: `data-act` or `data-menu` names a function and its arguments.
// Texts become text nodes or attribute values, and never markup.

const keyOf = (node) => node.dataset?.key ?? node.dataset?.menu ?? node.dataset?.act;

// Gives `parent` these children. If the focused element goes, its section gets the focus.
function patch(parent, ...children) {
  const hadFocus = parent.contains(document.activeElement);
  patchChildren(parent, element("div", {}, ...children));
  if (hadFocus && !parent.contains(document.activeElement)) {
    parent.closest("section")?.focus({preventScroll: true});
  }
}

function patchChildren(parent, model) {
  const identity = (node) => `${node.nodeName} ${keyOf(node) ?? ""}`;
  const unused = new Map();
  for (const node of parent.childNodes) addTo(unused, identity(node), node);
  const wanted = [...model.childNodes].map((fresh) => {
    const old = unused.get(identity(fresh))?.shift();
    if (old && !old.isEqualNode(fresh)) patchNode(old, fresh);
    return old ?? fresh;
  });
  // Removing first leaves the other nodes in place: a node that moves loses the focus.
  for (const node of [...unused.values()].flat()) node.remove();
  let next = parent.firstChild;
  for (const node of wanted) {
    if (node === next) next = next.nextSibling;
    else parent.insertBefore(node, next);
  }
}

function patchNode(old, fresh) {
  if (old.nodeType === Node.TEXT_NODE) {
    old.data = fresh.data;
    return;
  }
  for (const name of old.getAttributeNames()) {
    if (!fresh.hasAttribute(name)) old.removeAttribute(name);
  }
  for (const {name, value} of fresh.attributes) {
    if (old.getAttribute(name) !== value) old.setAttribute(name, value);
  }
  patchChildren(old, fresh);
}

// Appends a value to the list of its key in a Map.
function addTo(lists, key, value) {
  if (!lists.has(key)) lists.set(key, []);
  lists.get(key).push(value);
}

// Like element(), for SVG.
function shape(name, attributes, ...children) {
  const made = document.createElementNS("http://www.w3.org/2000/svg", name);
  for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, value);
  made.append(...children);
  return made;
}

// `call` is the name of a function in ACTS or MENUS, followed by its arguments.
const actButton = (call, attributes, ...children) => element("button",
  {type: "button", "data-act": JSON.stringify(call), ...attributes}, ...children);
const menuButton = (call, attributes, ...children) => element("button",
  {type: "button", "data-menu": JSON.stringify(call), "aria-haspopup": "menu", ...attributes},
  ...children);

const quiet = (text) => element("p", {class: "quiet"}, text);
const cell = (...children) => element("td", {}, ...children);
const numberCell = (value) =>
  element("td", {class: "number"}, value === null ? "–" : grouped(value));
const counted = (count, noun) => `${grouped(count)} ${noun}${count === 1 ? "" : "s"}`;
// All shown times count from the start of the faults phase.
const sinceZero = (time) => time - (live.clock?.time_zero_ns ?? 0);
const onClock = (time, digits) => inSeconds(sinceZero(time), digits);
const inSeconds = (time, digits = 1) => `${seconds(time).toFixed(digits)}\u00a0s`;

// Returns "a, b, c and 4 more".
const firstOf = (texts, most) => texts.slice(0, most).join(", ") +
  (texts.length > most ? ` and ${grouped(texts.length - most)} more` : "");

// A title that begins with "#" is that of a column of numbers.
function table(titles, rows) {
  const heads = titles.map((title) => element("th",
    {scope: "col", class: title.startsWith("#") && "number"}, title.replace("#", "")));
  return element("div", {class: "scroll"}, element("table", {},
    element("thead", {}, element("tr", {}, heads)), element("tbody", {}, rows)));
}

const pageNumbers = {};  // From 0, by the noun of the list.

// Returns the items of the current page, and the buttons that turn it.
function paged(noun, items, size) {
  const last = Math.max(Math.ceil(items.length / size) - 1, 0);
  const page = pageNumbers[noun] = Math.max(Math.min(pageNumbers[noun] ?? 0, last), 0);
  const shown = items.slice(page * size, (page + 1) * size);
  // A button with the attribute `disabled` would lose the focus.
  const turn = (by, text, isAtEnd) => actButton(["turn", noun, by],
    {"aria-label": `${text} ${noun}`, "aria-disabled": String(isAtEnd)}, text);
  return [shown, last === 0 ? "" : element("div", {class: "controls pager", "data-key": "pager"},
    turn(-1, "Previous", page === 0), turn(1, "Next", page === last),
    element("span", {class: "quiet"}, `${noun} ${grouped(page * size + 1)} to ` +
      `${grouped(page * size + shown.length)} of ${grouped(items.length)}`))];
}
