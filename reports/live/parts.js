"use strict";
// The parts that all sections of the live page use. A button has no listener: its `data-act` or
// `data-menu` names a function and its arguments.

// `call` is the name of a function in ACTS or MENUS, followed by its arguments.
const actButton = (call, attributes, ...children) => element("button",
  {type: "button", "data-act": JSON.stringify(call), ...attributes}, ...children);
const menuButton = (call, attributes, ...children) => element("button",
  {type: "button", "data-menu": JSON.stringify(call), "aria-haspopup": "menu", ...attributes},
  ...children);

const quiet = (text) => element("p", {class: "quiet"}, text);
const cell = (...children) => element("td", {}, ...children);
const numberCell = (value) => element("td", {class: "number"},
  value === null ? element("span", {class: "quiet"}, "unknown") : grouped(value));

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
