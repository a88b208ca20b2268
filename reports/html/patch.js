"use strict";
// Updates of a page that keep the focus.
//
// A section makes all its elements anew, and patch() copies only the differences into the page. An
// element that stays keeps its first listeners, so a listener may depend only on the element's key.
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
