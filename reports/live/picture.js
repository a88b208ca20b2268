"use strict";
// The picture of the cluster: clients, brokers in their racks, controllers or ZooKeeper servers,
// and the links between them.

const LINKED_BROKERS_MOST = 5;   // With more, the lines cannot be told apart.
const SHOWN_REPLICAS_MOST = 6;   // In one broker. With more, it shows their numbers.
const SHOWN_CLIENTS_MOST = 12;
const LINK_PITCH = 26;           // Pixels between two lines, each with a button.
const STATE_WORDS = {up: "● up", starting: "◐ starting", stopping: "◐ stopping", paused: "‖ paused",
                     down: "✕ down", without_power: "✕ no power"};
const LINK_STATES = {cut: ["✂", "cut from"], stalled: ["‖", "stalled to"], slow: ["≈", "slow to"]};

const isBroker = (node) => node.roles.includes("broker");
const namesOf = (processes) => processes.map((each) => each.name);
const clientLabel = (name) => name === "outside" ? "real clients" : name;
const brokerName = (id) =>
  live.cluster.nodes.find((node) => node.id === id)?.name ?? `broker ${id}`;

// Returns the names of the processes in a side of a link: a name, or a target for a whole tier.
function processesOf(side) {
  const {nodes, clients} = live.cluster;
  if (side === "clients") return namesOf(clients);
  if (side !== "controllers" && side !== "zookeepers") return [side];
  return namesOf(nodes.filter((node) => node.roles.includes(side.slice(0, -1))));
}

// Returns the slow directions of links, in the form of `blocked_links`.
function slowLinks() {
  return activeFaults().filter(({fault}) => fault.slow_link).flatMap(({fault, sides: [one, other]}) => {
    const between = (senders, receivers) =>
      senders.flatMap((from) => receivers.map((to) => ({from, to, state: "slow"})));
    return [...between(one, other), ...(fault.slow_link.both_ways ? between(other, one) : [])];
  });
}

// Returns the worst of some states of links.
const worstOf = (states) => Object.keys(LINK_STATES).find((state) => states.includes(state));

// Returns, by the name of a process, a Map from each peer to the blocked directions of their link.
function blockedPeers() {
  const peers = new Map();
  for (const link of [...live.cluster.blocked_links, ...slowLinks()]) {
    for (const [name, peer] of [[link.from, link.to], [link.to, link.from]]) {
      if (!peers.has(name)) peers.set(name, new Map());
      addTo(peers.get(name), peer, link.state);
    }
  }
  return peers;
}

function showPicture(partitions) {
  const {nodes, clients} = live.cluster;
  const blocked = blockedPeers();
  const brokers = nodes.filter(isBroker);
  const quorum = nodes.filter((node) => !isBroker(node));
  const quorumSide = quorum[0]?.roles.includes("zookeeper") ? "zookeepers" : "controllers";
  const hosted = new Map();
  for (const each of partitions) for (const id of each.replicas) addTo(hosted, id, each);
  const listsReplicas = brokers.length <= LINKED_BROKERS_MOST &&
    [...hosted.values()].every((all) => all.length <= SHOWN_REPLICAS_MOST);
  const racks = new Map(brokers.map((broker) => broker.rack).sort().map((rack) => [rack, []]));
  for (const broker of brokers) {
    addTo(racks, broker.rack,
          tile(broker, blocked, replicasIn(broker, hosted.get(broker.id) ?? [], listsReplicas)));
  }
  const [shownClients, pager] = paged("clients", clients, SHOWN_CLIENTS_MOST);
  patch(byId("nodes"),
    tier("clients", "Clients", shownClients.map((client) => tile(client, blocked)), pager),
    element("div", {class: brokers.length > LINKED_BROKERS_MOST ? "brokers many" : "brokers"},
      [...racks].flatMap(([rack, tiles]) => rack === null ? tiles :
        element("div", {class: "rack", "data-key": rack, style: `flex-grow:${tiles.length}`},
          menuButton(["process", `rack(${rack})`], {class: "label"}, `rack ${rack}`), tiles))),
    quorum.length ? tier(quorumSide, quorumSide === "zookeepers" ? "ZooKeeper" : "Controllers",
                         quorum.map((node) => tile(node, blocked))) : "");
  showLinks(blocked, quorum.length ? quorumSide : null);
}

function tier(side, title, tiles, pager = "") {
  return element("div", {class: "tier", "data-key": side},
    menuButton(["process", side], {class: "label"}, title), tiles, pager);
}

function tile(process, blocked, replicas = "") {
  // The state of real clients is not known.
  const state = process.name === "outside" ? "outside" : process.state;
  const marks = [STATE_WORDS[state] ?? state, state === "up" && process.fenced && "fenced",
                 process.active_controller && (isBroker(process) ? "★ controller" : "★ active"),
                 process.zookeeper_leader && "★ leader", process.acks && `acks=${process.acks}`,
                 process.rack && !isBroker(process) && `rack ${process.rack}`].filter(Boolean);
  const peers = [...blocked.get(process.name) ?? []];
  const worst = worstOf(peers.flatMap(([, states]) => states));
  const names = peers.filter(([, states]) => states.includes(worst)).map(([peer]) => clientLabel(peer));
  const leads = process.active_controller || process.zookeeper_leader;
  return element("div", {class: `tile ${state}${leads ? " leads" : ""}`,
                         "data-key": process.name},
    menuButton(["process", process.name], {title: process.address ?? undefined},
      element("b", {}, clientLabel(process.name)), " ",
      element("span", {class: "state"}, marks.join(" · ")), " ",
      element("span", {class: "blocked", title: names.join(", ")},
        worst ? [...LINK_STATES[worst], names.length > 1 ? `${names.length} hosts` : names[0]].join(" ")
              : "")),
    replicas);
}

function replicasIn(broker, partitions, listsThem) {
  if (listsThem) {
    return element("div", {class: "replicas"}, partitions.map((partition) => {
      const {role, text} = replicaOf(partition, broker.id, partition.name);
      return menuButton(["partition", partition.name], {class: `replica ${role}`}, text);
    }));
  }
  const count = (test) => partitions.filter(test).length;
  const behind = count((each) => !each.isr.includes(broker.id));
  return element("div", {class: "replicas quiet"},
    `leads ${grouped(count((each) => each.leader === broker.id))} of ${grouped(partitions.length)}`,
    behind ? element("span", {class: "blocked"}, `${grouped(behind)} out of sync`) : "");
}

// Returns the class and the contents of the label of one replica.
function replicaOf(partition, id, name) {
  const [role, sign, words] = partition.leader === id ? ["leader", "★", "leader"]
    : partition.isr.includes(id) ? ["in-sync", "✓", "in sync"]
    : ["out-of-sync", "✕", "out of sync"];
  const end = partition.log_ends[partition.replicas.indexOf(id)];
  return {role, text: [
    element("span", {title: `${name}: ${words}`},
      element("span", {role: "img", "aria-label": words}, sign), ` ${name}`), " ",
    element("span", {class: "end", title: "log end offset"},
      end === null ? "@?" : `@${grouped(end)}`)]};
}

// Draws the links if the brokers are few and in one row. Otherwise the menu of a node offers them.
function showLinks(blocked, quorumSide) {
  const picture = byId("picture");
  const tiles = [...picture.querySelectorAll(".brokers .tile")];
  const distant = Math.max((tiles.length - 1) * (tiles.length - 2) / 2, 0);
  picture.style.setProperty("--below", `${(distant + 2) * LINK_PITCH}px`);
  const isLinked = tiles.length <= LINKED_BROKERS_MOST &&
    picture.clientWidth >= tiles.length * (picture.querySelector(".rack") ? 125 : 105);
  picture.style.setProperty("--gap", tiles.length > 3 ? "28px" : "clamp(26px, 3.5vw, 56px)");
  picture.classList.toggle("linked", isLinked);
  const links = isLinked ? linkRoutes(picture, tiles, quorumSide) : [];
  for (const link of links) link.state = linkState(blocked, link.sides);
  patch(byId("links"),
    shape("svg", {"aria-hidden": true}, ...links.map(({path, state}) =>
      shape("path", {d: path, class: state === "open" ? "" : "broken"}))),
    links.map(({sides, x, y, state}) => {
      const label = `Link between ${sides[0]} and ${sides[1]}: ${state}`;
      return menuButton(["link", ...sides],
        {class: state === "open" ? "link" : "link broken", style: `left:${x}px;top:${y}px`,
         "aria-label": label, title: label},
        LINK_STATES[state.replace("partly ", "")]?.[0] ?? "");
    }));
}

// Returns for each link its two sides, its SVG path and the place of its button.
function linkRoutes(picture, tiles, quorumSide) {
  const origin = picture.getBoundingClientRect();
  const boxOf = (part) => {
    const {x, y, width, height} = part.getBoundingClientRect();
    return Object.assign(new DOMRect(x - origin.x, y - origin.y, width, height),
                         {name: part.dataset.key, middle: x - origin.x + width / 2});
  };
  const [clients, quorum] = [...picture.querySelectorAll(".tier")].map(boxOf);
  const boxes = tiles.map(boxOf);
  const links = [];
  const add = (sides, path, x, y) => links.push({sides, path, x: Math.round(x), y: Math.round(y)});
  for (const {name, middle, top, bottom} of boxes) {
    add([name, "clients"], `M${middle} ${clients.bottom}V${top}`, middle, clients.bottom + 21);
    if (!quorum) continue;
    add([name, quorumSide], `M${middle} ${bottom}V${quorum.top}`, middle, quorum.top - 21);
  }
  let below = boxOf(picture.querySelector(".brokers")).bottom - 8;
  for (let apart = 1; apart < boxes.length; ++apart) {
    boxes.slice(apart).forEach((right, i) => {
      const left = boxes[i];
      const x = (left.right + boxes[i + 1].left) / 2;
      const y = apart === 1 ? left.top + 26 : below += LINK_PITCH;
      const inset = apart * left.width / 10;
      add([left.name, right.name], apart === 1 ? `M${left.right} ${y}H${right.left}` :
        `M${left.right - inset} ${left.bottom}V${y}H${right.left + inset}V${right.bottom}`, x, y);
    });
  }
  return links;
}

// Returns "open" or a key of LINK_STATES, with "partly" if a direction or a host is not affected.
function linkState(blocked, [name, side]) {
  const peers = processesOf(side).filter((peer) => peer !== name);
  const states = peers.flatMap((peer) => blocked.get(name)?.get(peer) ?? []);
  if (!states.length) return "open";
  const worst = worstOf(states);
  const isWhole = states.filter((state) => state === worst).length >= 2 * peers.length;
  return isWhole ? worst : `partly ${worst}`;
}
