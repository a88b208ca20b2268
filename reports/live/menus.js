"use strict";
// The menus of nodes, links, partitions, topics and groups. An item is [text, function]. A menu
// does not change while it is open, so that no item moves away under the pointer.

const faultItem = (text, fault) => [text, () => command(() => beginFault(fault, say))];
const formItem = (text, name, values) => [`${text}…`, () => openActionForm(name, values)];
const cutItem = (text, from, to) => faultItem(text, {cut: {from, to}});
const activeFaults = () => live.faults.filter((fault) => fault.state === "active");

const endFaults = (faults) => command(async () => {
  for (const {id} of faults) await ask("DELETE", `faults/${id}`);
});

// Returns items that end the active faults whose resolved targets pass the test.
function healItems(test) {
  const faults = activeFaults().filter((fault) => test(fault.sides));
  const each = faults.slice(0, 5).map((fault) => [`Heal: ${fault.what}`, () => endFaults([fault])]);
  if (faults.length < 2) return each;
  return [[`Heal all ${faults.length} faults here`, () => endFaults(faults)], ...each];
}

const healItemsOf = (names) =>
  healItems((sides) => sides.flat().some((name) => names.includes(name)));

const stopItems = (target, object = "") => [
  faultItem(`Crash${object}`, {crash: target}), faultItem(`Pause${object}`, {pause: target}),
  faultItem(`Unplug${object} (power loss)`, {power_loss: target})];

// `target` is a node, a client, a rack or a whole tier.
function processMenu(target) {
  const {nodes, clients} = live.cluster;
  const inRack = namesOf(nodes.filter((node) => `rack(${node.rack})` === target));
  const names = inRack.length ? inRack : processesOf(target);
  const isNode = nodes.some((node) => names.includes(node.name));
  const others = (all) => namesOf(all).filter((name) => !names.includes(name));
  const hasOwnRole = (node) => node.roles[0] === nodes.find((one) => one.name === target)?.roles[0];
  const peers = others(nodes.filter(hasOwnRole));
  const everything = isNode ? [...others(nodes), ...clients.length ? ["clients"] : []] : ["nodes"];
  return [clientLabel(target), healItemsOf(names),
    // The processes of real clients are not ours to stop.
    names.includes("outside") ? [] : stopItems(target),
    [cutItem("Cut from everything", target, everything),
     peers.length > 0 && cutItem(`Cut from ${firstOf(peers, 2)}`, target, peers),
     formItem("Cut from", "cut", {from: target})],
    isNode ? [faultItem("Shut down in order", {shut_down: target}),
              faultItem("Crash and wipe the disk", {wipe: target})] : []];
}

function linkMenu(name, side) {
  const peers = processesOf(side);
  const separates = (sides) => sides.some((one) => one.includes(name) &&
    sides.some((other) => other !== one && other.some((peer) => peers.includes(peer))));
  const oneWay = (from, to) =>
    faultItem(`Cut only ${from} → ${to}`, {cut: {from, to, one_way: true}});
  const between = {from: name, to: side};
  const bothWays = {...between, both_ways: true};
  return [`${name} ↔ ${side}`, healItems(separates),
    [faultItem("Cut", {cut: between}), oneWay(name, side), oneWay(side, name)],
    [faultItem("Pause (messages wait)", {stall: bothWays}),
     faultItem("Reset the connections", {reset: between}),
     formItem("Slow down", "slow_link", {...bothWays, by: "200ms"})]];
}

function partitionMenu(name) {
  const {topic, partition, leader, replicas} = allPartitions().find((each) => each.name === name);
  // A target such as leader(orders-0) needs a controller, and can change while the menu is open.
  const target = brokerName(leader);
  const followers = replicas.filter((id) => id !== leader).map(brokerName);
  return [leader === null ? `${name}, without a leader` : `${name}, led by ${brokerName(leader)}`,
    healItemsOf(replicas.map(brokerName)),
    leader === null ? [] : [
      followers.length > 0 && cutItem("Cut the leader from its followers", target, followers),
      ...stopItems(target, " the leader")],
    [leader === null
       ? faultItem("Elect an unclean leader", {elect_leader: {partition: name, unclean: true}})
       : faultItem("Elect the preferred leader", {elect_leader: name}),
     formItem("Reassign", "reassign", {partition: name, replicas}),
     ["Show the last records", () => openRecords(topic.name, partition)]]];
}

function topicMenu(topic) {
  const count = live.cluster.topics.find((each) => each.name === topic).partitions.length + 1;
  return [topic, [formItem("Add partitions", "add_partitions", {topic, count}),
                  formItem("Change a setting", "alter_topic", {topic}),
                  formItem("Delete", "delete_topic", {topic})]];
}

function groupMenu(group) {
  const found = live.cluster.groups.find((each) => each.name === group);
  const coordinator = brokerName(found.coordinator);
  return [`${group}, ${isUnknown(found) ? "last " : ""}coordinated by ${coordinator}`,
    healItemsOf([coordinator]), isUnknown(found) ? [] : stopItems(coordinator, " the coordinator"),
    [formItem("Answer commits with an error", "message",
              {api: "OffsetCommit", group, fate: "error", error: "REBALANCE_IN_PROGRESS"})]];
}

const resetMenu = () => ["All records and faults will be gone",
  [["Reset to a new, empty cluster", () => command(() => ask("POST", "reset"))]]];

// Each returns a title, followed by lists of items. An item may be false.
const MENUS = {process: processMenu, link: linkMenu, partition: partitionMenu, topic: topicMenu,
               group: groupMenu, reset: resetMenu};

let menuOwner = null;  // The button of the open menu.

function openMenu(owner) {
  const [kind, ...subject] = JSON.parse(owner.dataset.menu);
  const [title, ...lists] = MENUS[kind](...subject);
  const menu = byId("menu");
  const itemOf = ([text, act]) => element("button",
    {type: "button", role: "menuitem", tabindex: -1, click: () => { closeMenu(); act(); }}, text);
  menu.replaceChildren(element("div", {id: "menu-title"}, title), ...lists
    .map((items) => items.filter(Boolean)).filter((items) => items.length)
    .map((items) => element("div", {role: "group"}, items.map(itemOf))));
  menu.hidden = false;
  menu.style.left = "0";
  const {left, bottom} = owner.getBoundingClientRect();
  const within = (at, size, room) => Math.max(Math.min(at, room - size - 8), 8);
  const {clientWidth, clientHeight} = document.documentElement;
  menu.style.left = `${scrollX + within(left, menu.offsetWidth, clientWidth)}px`;
  menu.style.top = `${scrollY + within(bottom + 4, menu.offsetHeight, clientHeight)}px`;
  menuOwner = owner;
  menu.querySelector("button").focus({preventScroll: true});
}

function closeMenu() {
  const hasFocus = byId("menu").contains(document.activeElement);
  byId("menu").hidden = true;
  if (hasFocus) (menuOwner.isConnected ? menuOwner : byId("cluster")).focus({preventScroll: true});
  menuOwner = null;
}

function onMenuKey(event) {
  const items = [...byId("menu").querySelectorAll("button")];
  const at = items.indexOf(document.activeElement);
  const byLetter = [...items.slice(at + 1), ...items].find((item) =>
    item.textContent[0].toLowerCase() === event.key);
  const next = {ArrowDown: items[(at + 1) % items.length], ArrowUp: items.at(Math.max(at, 0) - 1),
                Home: items[0], End: items.at(-1)}[event.key] ?? byLetter;
  if (event.key === "Escape" || event.key === "Tab") closeMenu();
  if (!next || event.ctrlKey || event.metaKey) return;
  event.preventDefault();
  next.focus();
}
