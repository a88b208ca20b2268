"use strict";
// Functions that make elements, and that format numbers and times.

// element("td", {class: "number"}, "42"): attributes that are functions listen to events.
function element(name, attributes = {}, ...children) {
  const made = document.createElement(name);
  for (const [key, value] of Object.entries(attributes)) {
    if (typeof value === "function") made.addEventListener(key, value);
    else if (value !== undefined && value !== false) made.setAttribute(key, value);
  }
  made.append(...children.flat().filter((child) => child !== undefined && child !== ""));
  return made;
}

const HOUR = 3600e9;
const DAY = 24 * HOUR;

const byId = (id) => document.getElementById(id);

// 4118 as "4,118".
const grouped = (number) => String(Math.round(number)).replace(/\B(?=(\d{3})+(?!\d))/g, ",");

// The time in the trace at which the faults phase starts. All shown times count from there.
let timeZero = 0;

// A time of the trace, which is in nanoseconds, as milliseconds such as "2192.880".
const moment = (time) => (Math.floor((time - timeZero) / 1000) / 1000).toFixed(3);

// Nanoseconds as "28 ms", "1.4 s", "300 µs", "12 h".
function lasting(time) {
  if (time >= 2 * DAY) return `${grouped(Math.floor(time / DAY))} days`;
  if (time >= 2 * HOUR) return `${Math.floor(time / HOUR)} h`;
  const [size, unit] = time >= 1e9 ? [1e9, "s"] : time >= 1e6 ? [1e6, "ms"] : [1e3, "µs"];
  const value = time / size;
  return `${value >= 10 ? Math.round(value) : value.toFixed(1).replace(/\.0$/, "")} ${unit}`;
}

const withArrows = (text) => text.replaceAll("->", "→");

// The colours of style.css, for canvases.
function color(name) {
  return getComputedStyle(document.documentElement).getPropertyValue(`--${name}`).trim();
}

function chooseTheme(redraw) {
  const root = document.documentElement;
  const dark = matchMedia("(prefers-color-scheme: dark)");
  const set = (theme) => { root.dataset.theme = theme; redraw(); };
  set(dark.matches ? "dark" : "light");
  dark.addEventListener("change", () => set(dark.matches ? "dark" : "light"));
  byId("theme").addEventListener("click", () =>
    set(root.dataset.theme === "dark" ? "light" : "dark"));
}

function addCopyButtons(part) {
  for (const code of part.querySelectorAll(".command code")) {
    code.after(copyButton(code.textContent));
  }
}

function copyButton(text) {
  const button = element("button", {type: "button", click: async () => {
    await copyText(text);
    button.textContent = "copied";
    setTimeout(() => { button.textContent = "copy"; }, 1200);
  }}, "copy");
  return button;
}

// Some browsers have no clipboard API for pages from file://.
async function copyText(text) {
  if (navigator.clipboard) {
    try { return await navigator.clipboard.writeText(text); } catch (refused) { /* as below */ }
  }
  const area = element("textarea", {style: "position:fixed;opacity:0"});
  area.value = text;
  document.body.append(area);
  area.select();
  document.execCommand("copy");
  area.remove();
}

// Each piece of advice has its changes, the result of its test, and the options that apply it.
const adviceParagraphs = (advice) => advice.map(([change, result, options]) =>
  element("p", {}, `${change} ${result} `, options ? element("code", {}, options) : ""));
