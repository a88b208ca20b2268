"use strict";
// Requests to the HTTP API (docs/reference/http-api.md), and the state of the connection.

// The latest answers, by route. A member is missing until its first answer.
const live = {};

// An answer other than 200. The status is 0 if there was no answer.
class ApiError extends Error {
  constructor(status, message, field = null) {
    super(message);
    Object.assign(this, {status, field});
  }
}

const CONNECTION_NOTICES = {
  no_token: "This page needs the token of the session. Open the whole address that assize serve " +
    "printed, which ends with #token=…, or enter the token here.",
  wrong_token: "The server refused the token, which may be that of an earlier session. Open the " +
    "address that assize serve printed, or enter the token here.",
  lost: "The server does not answer. The page shows the last known state, and keeps trying.",
  ended: "The session has ended. The page shows its last known state. The final verdict is on " +
    "the terminal, and in report.html in the folder of the run.",
};

const connection = () => document.body.dataset.connection;
const mayAsk = () => !document.hidden && ["new", "open", "lost"].includes(connection());

// `state` is "new", "open" or a key of CONNECTION_NOTICES.
function setConnection(state, notice = CONNECTION_NOTICES[state] ?? "") {
  document.body.dataset.connection = state;
  patch(byId("connection"), notice);
  byId("connection").hidden = !notice;
  byId("login").hidden = !state.endsWith("_token");
}

// Moves the token out of the address, which a projector would show. It stays with this tab.
function takeToken(token = /^#token=([!-~]+)$/.exec(location.hash)?.[1]) {
  if (token) {
    sessionStorage.setItem("token", token.replace(/[^!-~]/g, ""));
    history.replaceState(null, "", location.pathname);
    delete live.clock;  // It may be another session, whose timeline begins anew.
    setConnection("new");
  } else if (!sessionStorage.getItem("token")) {
    setConnection("no_token");
  }
}

// Returns the response, whose status is 200. Throws an ApiError.
async function respond(method, path, body, signal) {
  const headers = {Authorization: `Bearer ${sessionStorage.getItem("token")}`};
  if (body) headers["Content-Type"] = "application/json";
  const response = await fetch(`/api/${path}`,
    {method, headers, signal, body: JSON.stringify(body), cache: "no-store"}).catch(noAnswer);
  if (response.ok) return response;
  const {error, field} = await response.json().catch(() => ({}));
  throw new ApiError(response.status, error ?? `the status is ${response.status}`, field);
}

function noAnswer() {
  throw new ApiError(0, "the server does not answer");
}

const ask = async (...request) => (await respond(...request)).json().catch(noAnswer);

let eventStream = null;  // The AbortController of the open stream.

// Calls `listener` with the name of each server-sent event, unless a stream is open already.
// EventSource cannot send the token as a header.
async function listen(listener) {
  if (eventStream) return;
  eventStream = new AbortController();
  try {
    const response = await respond("GET", "events", undefined, eventStream.signal);
    const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
    let rest = "";
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      const lines = (rest + part.value).split("\n");
      rest = lines.pop();
      for (const line of lines) if (line.startsWith("event: ")) listener(line.slice(7));
    }
  } catch (broken) { /* The next poll reports a lost connection, or opens another stream. */ }
  eventStream = null;
}

let messageTimer = 0;

// Shows the result of a command. An error stays until it is dismissed.
function say(text, tone = "good") {
  clearTimeout(messageTimer);
  byId("message").className = tone;
  byId("message").replaceChildren(...text ? [element("span", {}, text),
                                             actButton(["dismiss"], {}, "Dismiss")] : []);
  if (text && tone === "good") messageTimer = setTimeout(() => say(""), 10000);
}

// Runs a function that makes requests, shows its error, and refreshes the page.
async function command(requests) {
  say("");
  try {
    await requests();
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    say(`Not done: ${error.message}`, "bad");
  }
  refreshNow();
}
