"use strict";
// The search of the manual. It looks for each word as it is typed, because the usual full-text search
// splits options and settings at their dashes and dots. build_site.py writes SECTIONS.

const SITE = new URL(".", document.currentScript.src);
const LATER_FOLDERS = ["findings/", "internals/"];
const RESULTS_SHOWN = 20;

function sectionsWith(words) {
  const scoreOf = ({heading, text}) => words.map((word) => {
    const lines = text.toLowerCase().split("\n").filter((line) => line.includes(word));
    // A table defines the word that starts one of its rows.
    const isDefined = lines.some((line) => line.split("|")[1]?.includes(word));
    return 8 * heading.toLowerCase().includes(word) + 4 * isDefined + Math.min(lines.length, 4);
  });
  const rank = ({address}) => LATER_FOLDERS.findIndex((folder) => address.startsWith(folder));
  return SECTIONS.map((section) => ({...section, scores: scoreOf(section)}))
    .filter(({scores}) => scores.every(Boolean))
    .map((section) => ({...section, score: section.scores.reduce((sum, each) => sum + each)}))
    .sort((a, b) => rank(a) - rank(b) || b.score - a.score);
}

function make(name, properties, ...children) {
  const made = Object.assign(document.createElement(name), properties);
  made.append(...children);
  return made;
}

function resultOf({address, page, heading, text}, word) {
  const line = text.split("\n").find((each) => each.toLowerCase().includes(word)) ?? "";
  return make("a", {href: new URL(address, SITE)},
    make("b", {}, heading === page ? page : `${page}: ${heading}`), line.slice(0, 200));
}

const field = make("input", {type: "search", placeholder: "Search", ariaLabel: "Search the manual"});
const results = make("div", {id: "results", hidden: true, onclick: () => { results.hidden = true; }});
field.addEventListener("input", () => {
  const words = field.value.toLowerCase().split(/\s+/).filter(Boolean);
  const found = words.length ? sectionsWith(words).slice(0, RESULTS_SHOWN) : [];
  results.replaceChildren(...found.map((section) => resultOf(section, words[0])),
                          found.length ? "" : make("p", {}, "No section has all of these words."));
  results.hidden = !words.length;
});
document.querySelector("header nav").append(make("form", {id: "search", role: "search",
  onsubmit: (event) => { event.preventDefault(); results.querySelector("a")?.click(); }},
  field, results));
