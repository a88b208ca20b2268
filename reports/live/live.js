"use strict";
// Polls the API, and connects the controls of the page.

const POLL_MS = 1000;
const ANSWER_TIMEOUT_MS = 15000;
const SPEEDS = [0.1, 0.25, 0.5, 1, 2, 5, 10];

function showClock() {
  const {now_ns: now, paused, speed, scenario, seed} = live.clock;
  patch(byId("what"), `${scenario} · seed ${seed}`);
  patch(byId("now"), onClock(now, 1));
  patch(byId("pause"), paused ? "Resume" : "Pause");
  byId("pause").classList.toggle("primary", paused);
  const speeds = [...new Set([...SPEEDS, speed])].sort((a, b) => a - b);
  patch(byId("speed"), speeds.map((value) => element("option", {value}, `${value}×`)));
  // Setting the value would move the highlight of an open list.
  if (byId("speed").dataset.shown === String(speed)) return;
  byId("speed").value = byId("speed").dataset.shown = speed;
}

function showCluster() {
  if (!live.cluster) return;
  showPicture(allPartitions().filter(({topic}) => !topic.internal));
  showTopics(filteredPartitions());
  showGroups();
  showTransactions();
}

function showHistory() {
  if (!live.timeline) return;
  showLanes();
  showLivePlots();
}

// The requests follow each other, so that the page never occupies more than one thread.
async function refresh() {
  const get = (path) => ask("GET", path, undefined, AbortSignal.timeout(ANSWER_TIMEOUT_MS));
  const resets = live.clock?.resets;
  live.clock = await get("clock");
  timeZero = live.clock.time_zero_ns;
  if (live.clock.resets !== resets) {
    if (live.cluster) Object.assign(live.cluster, {topics: [], groups: [], transactions: []});
    delete live.timeline;
    keptEvents = [];
    removePlots();
  }
  live.verdict = await get("verdict?recent=1");
  showVerdict();
  live.actions ??= await get("actions");
  live.faults = await get("faults");
  live.timeline = await get(`timeline?after=${live.timeline?.next ?? 0}`);
  showEvents(live.timeline.events);
  live.cluster = withLastKnown(await get("cluster"), live.cluster);
  showClock();
  showFaultList();
  showCluster();
  showHistory();
  if (byId("last-records").open) await refreshRecords(get);
}

async function refreshOrReport() {
  try {
    await refresh();
    if (connection() === "ended") return;
    setConnection("open");
    if (!document.hidden) listen(onServerEvent);
  } catch (error) {
    if (connection() === "ended") return;
    if (!(error instanceof ApiError)) reportError(error);
    if (error.status === 401) setConnection("wrong_token");
    else if (error.status === 0) setConnection("lost");
    else setConnection("open", `The page is not up to date: ${error.message}`);
  }
}

// Times of performance.now(). Events cannot make a refresh earlier than `rested`, so that a large
// cluster with many events spends at most a fifth of the time on this page.
const polling = {due: 0, rested: 0, timer: 0, isBusy: false};

function refreshAt(time) {
  polling.due = Math.min(polling.due, time);
  if (polling.isBusy) return;
  clearTimeout(polling.timer);
  polling.timer = setTimeout(poll, Math.max(polling.due - performance.now(), 0));
}

const refreshNow = () => refreshAt(0);

async function poll() {
  if (!mayAsk()) return;
  const began = performance.now();
  Object.assign(polling, {due: Infinity, isBusy: true});
  await refreshOrReport();
  const ended = performance.now();
  polling.rested = ended + Math.min(Math.max(4 * (ended - began), POLL_MS / 4), 3 * POLL_MS);
  if (polling.due > 0) polling.due = Math.max(polling.due, polling.rested);
  polling.isBusy = false;
  refreshAt(Math.max(began + POLL_MS, polling.rested));
}

function onServerEvent(name) {
  if (name === "end") setConnection("ended");
  else refreshAt(name === "verdict" || name === "reset" ? 0 : Math.max(polling.rested, 1));
}

async function saveScenario() {
  const file = await (await respond("GET", "scenario")).blob().catch(noAnswer);
  const name = `${live.clock.scenario.replace(/[^\w.-]/g, "_")}_session.toml`;
  const href = URL.createObjectURL(file);
  element("a", {href, download: name}).click();
  setTimeout(() => URL.revokeObjectURL(href), 60000);
  say(`Your browser downloads the scenario. Run it with: assize run ${name}`);
}

async function checkAll() {
  live.verdict = await ask("GET", "verdict");
  showVerdict();
}

// The functions that `data-act` names.
const ACTS = {
  end: (id) => endFaults([{id}]),
  records: openRecords,
  dismiss: () => say(""),
  close: () => document.querySelector("dialog[open]").close(),
  turn: (noun, by) => {
    pageNumbers[noun] += by;
    showCluster();
    showFaultList();
    showHistory();
  },
};

function onClick({target}) {
  if (byId("menu").contains(target)) return;
  const button = target.closest("[data-menu], [data-act]");
  const wasOpen = menuOwner;
  if (wasOpen) closeMenu();
  if (button?.dataset.act) {
    const [name, ...values] = JSON.parse(button.dataset.act);
    ACTS[name](...values);
  } else if (button && button !== wasOpen) {
    openMenu(button);
  }
}

function onFilter() {
  pageNumbers.partitions = 0;
  showCluster();
}

function onLogin(event) {
  event.preventDefault();
  takeToken(byId("token").value);
  byId("token").value = "";
  refreshNow();
}

const setClock = (values) =>
  command(async () => { live.clock = await ask("POST", "clock", values); });

for (const [id, type, listener] of [
  ["pause", "click", () => setClock({paused: !live.clock.paused})],
  ["speed", "change", () => setClock({speed: Number(byId("speed").value)})],
  ["save", "click", () => command(saveScenario)],
  ["check", "click", () => command(checkAll)],
  ["heal-all", "click", () => command(() => ask("DELETE", "faults"))],
  ["any-action", "click", () => openActionForm()],
  ["create-topic", "click", () => openActionForm("create_topic")],
  ["action-name", "change", () => fillActionForm()],
  ["action-form", "submit", submitActionForm],
  ["login", "submit", onLogin],
  ["menu", "keydown", onMenuKey],
  ["filter", "input", onFilter],
  ["only-unhealthy", "change", onFilter],
  ["with-internal", "change", onFilter],
  ["window", "change", showHistory],
]) byId(id).addEventListener(type, listener);
byId("properties").parentElement.addEventListener("toggle", () => live.verdict && showVerdict());
document.addEventListener("click", onClick);
document.addEventListener("visibilitychange", () =>
  document.hidden ? eventStream?.abort() : refreshNow());
addEventListener("resize", showCluster);
new IntersectionObserver(showHistory).observe(byId("plots"));
addEventListener("hashchange", () => { takeToken(); refreshNow(); });
chooseTheme(() => { removePlots(); showHistory(); });
takeToken();
refreshNow();
