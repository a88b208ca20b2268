"use strict";
// The address of the page holds what the reader has selected, so it can be shared, and Back works:
//   report.html#timeline&about=orders-0@41&about=broker-1&word=truncated&from=2.5&to=4
// The first part is the place, which is the id of a section, or "e38" for the event with the id 38.
// `from` and `to` are seconds on the clock of the page.

const NO_SELECTION = {about: [], words: [], from: null, to: null};

function viewOf(hash) {
  const parts = new URLSearchParams(hash.slice(1));
  const number = (key) => {
    const value = parseFloat(parts.get(key));
    return Number.isFinite(value) ? value : null;
  };
  const place = [...parts].find(([, value]) => value === "")?.[0];
  return {place: place ?? (parts.size ? "timeline" : ""), about: parts.getAll("about"),
          words: parts.getAll("word"), from: number("from"), to: number("to")};
}

function hashOf(view) {
  const {place, about, words, from, to} = {...NO_SELECTION, place: "timeline", ...view};
  const part = (key, value) => value === null ? []
    : `${key}=${encodeURIComponent(value).replace(/%2F|%3A|%40/g, decodeURIComponent)}`;
  return "#" + [place, about.map((each) => part("about", each)),
                words.map((each) => part("word", each)), part("from", from), part("to", to)]
    .flat().join("&");
}

const currentView = () => viewOf(location.hash);

// Changes parts of the view, as a new entry of the history. Unless `place` is among them, the page
// stays where it is.
function changeView(changes) {
  const place = /^(e\d+)?$/.test(currentView().place) ? "timeline" : currentView().place;
  const hash = hashOf({...currentView(), place, ...changes});
  if (hash !== location.hash) history.pushState(null, "", hash);
  dispatchEvent(new CustomEvent("view", {detail: {moves: "place" in changes}}));
}

// Calls `show` with the view, and with true if the page has to move to its place.
function listenToAddress(show) {
  addEventListener("view", ({detail}) => show(currentView(), detail.moves));
  // After Back, the browser scrolls to the link that the reader had followed, and it gets the focus.
  const links = () => [...document.querySelectorAll("section a")];
  addEventListener("popstate", async ({state}) => {
    await show(currentView(), !(state?.link >= 0));
    links()[state?.link]?.focus({preventScroll: true});
  });
  document.addEventListener("click", (event) => {
    const link = event.target.closest("a[href^='#']");
    if (!link || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    history.replaceState({link: links().indexOf(link)}, "");
    const view = viewOf(link.getAttribute("href"));
    changeView(link.closest("[data-keeps-selection]") && !view.about.length ? {place: view.place}
                                                                            : view);
  });
  return show(currentView(), true);
}

const eventLink = (id, ...text) =>
  element("a", {href: `#e${id}`}, ...(text.length ? text : [`#${id}`]));
// `names` is one name, or a list of them.
const aboutLink = (names, text = names) =>
  element("a", {href: hashOf({about: [names].flat()}), class: "about", title: `Follow ${names}`}, text);
