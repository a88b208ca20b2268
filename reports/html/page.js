"use strict";
// The parts of all pages: elements, legends, the theme, printing, and commands to copy.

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

// Like element(), for SVG.
function shape(name, attributes, ...children) {
  const made = document.createElementNS("http://www.w3.org/2000/svg", name);
  for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, value);
  made.append(...children);
  return made;
}

const byId = (id) => document.getElementById(id);

const withArrows = (text) => text.replaceAll("<->", "↔").replaceAll("->", "→");

const forShell = (text) => /^[\w+./:=@,-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;

// The entries of legends. An area has a pattern of style.css, so that it needs no colour.
const legendItem = (sample, ...text) => element("li", {}, sample, ...text);
const areaSample = (pattern) => element("i", {class: `area ${pattern}`});
const signSample = (glyph, hue) => element("span", {class: "sign", style: `color:var(--${hue})`}, glyph);
const lineSample = (stroke, dashes, width = 2) =>
  shape("svg", {class: "sign", width: 30, height: 8, "aria-hidden": true},
    shape("path", {d: "M0 4H30", stroke, "stroke-width": width, "stroke-dasharray": dashes.join(" ")}));

// The colours of style.css, for canvases.
function color(name) {
  return getComputedStyle(document.documentElement).getPropertyValue(`--${name}`).trim();
}

// Calls `redraw` when the colours or the width for plots have changed.
function chooseTheme(redraw) {
  const root = document.documentElement;
  const dark = matchMedia("(prefers-color-scheme: dark)");
  const set = (theme) => { root.dataset.theme = theme; redraw(); };
  set(dark.matches ? "dark" : "light");
  dark.addEventListener("change", () => set(dark.matches ? "dark" : "light"));
  byId("theme").addEventListener("click", () =>
    set(root.dataset.theme === "dark" ? "light" : "dark"));
  addEventListener("beforeprint", () => {
    const {theme} = root.dataset;
    const undo = prepareForPaper(() => set("light"));
    addEventListener("afterprint", () => { undo(); set(theme); }, {once: true});
  });
  const header = document.querySelector("header");
  new ResizeObserver(() => root.style.setProperty("--header", `${header.offsetHeight}px`))
    .observe(header);
}

// Opens the collapsed sections, and fits the plots and the tables to the paper (see print.css).
// Returns the function that undoes this.
function prepareForPaper(redraw) {
  const closed = [...document.querySelectorAll("details.part:not([open], .only-on-screen)")];
  for (const each of closed) each.open = true;
  document.body.classList.add("printing");
  redraw();
  const tables = [...document.querySelectorAll(".scroll > table")];
  for (const table of tables) {
    table.style.zoom = Math.min(table.parentElement.clientWidth / table.offsetWidth || 1, 1);
  }
  return () => {
    document.body.classList.remove("printing");
    for (const table of tables) table.style.zoom = "";
    for (const each of closed) each.open = false;
  };
}

function addCopyButtons(part) {
  for (const code of part.querySelectorAll(".command code, td details code")) {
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
