"use strict";
// The form for any action. Its fields come from the JSON Schema in /api/actions, and the server
// validates the values, so a new action or key needs no change here.

// The keys of a [[fault]] beside its action.
const TIMING_KEYS = {
  for: {type: "string", description: "the duration, such as 5s; default: until it is ended"},
  when: {type: "object", description: "the event at which it begins; default: now", properties: {
    event: {type: "string", description: "the type of the event: see assize list events"},
    by: {type: "string", description: "the process of the event"},
    partition: {type: "string", description: "the partition of the event"},
    nth: {type: "integer", description: "the nth matching event"}}},
};
const FOR_FUTURE_TOPICS = ["message", "grant", "revoke"];  // Their topic need not exist yet.
const SUGGESTIONS_MOST = 200;

const choicesOf = (schema) => schema.anyOf?.flatMap(choicesOf) ?? [schema];
const choiceOf = (schema, type) =>
  choicesOf(schema).find((each) => [each.type].flat().includes(type));
const itemsOf = (schema) => choiceOf(schema, "array")?.items;

// Returns the JSON value of a field's text. Commas separate the items of a list, and semicolons
// the lists in a list. A text that fits no type is sent as it is, and the server says why not.
function valueOf(text, schema) {
  const items = itemsOf(schema);
  if (items) {
    const parts = text.split(itemsOf(items) ? ";" : /,(?![^(]*\))/);
    return parts.map((part) => valueOf(part.trim(), items));
  }
  const isNumber = /^-?\d{1,15}(\.\d+)?$/.test(text);
  if (isNumber && (choiceOf(schema, "integer") || choiceOf(schema, "number"))) return Number(text);
  return /^(true|false)$/.test(text) && choiceOf(schema, "boolean") ? text === "true" : text;
}

function suggestionsFor(key) {
  const {nodes, clients, topics, groups, transactions} = live.cluster;
  const partitions = namesOf(filteredPartitions());
  const ofKey = {topic: namesOf(topics), partition: partitions, group: namesOf(groups),
                 transactional_id: transactions.map((each) => each.transactional_id),
                 client_id: groups.flatMap((group) => group.members.map((each) => each.client_id))};
  if (!["target", "from", "to", "nodes"].includes(key)) return ofKey[key] ?? [];
  return ["brokers", "clients", "controller", ...namesOf(nodes), ...namesOf(clients),
          ...partitions.flatMap((name) => [`leader(${name})`, `followers(${name})`])];
}

const optionsOf = (values) => values.map((value) => element("option", {value}, value));
const suggestionList = (id, values) =>
  element("datalist", {id}, optionsOf(values.slice(0, SUGGESTIONS_MOST)));

// A control is {parts, read}: its elements, and a function that returns its value or undefined.
function textControl(attributes, schema, key, value) {
  const words = schema.enum ?? (schema.type === "boolean" ? ["true", "false"] : null);
  const list = `${attributes.id}-list`;
  const input = words ? element("select", attributes, optionsOf(["", ...words]))
    : element("input", {...attributes, list, autocomplete: "off", spellcheck: "false"});
  input.value = [value ?? []].flat().join(", ");
  return {parts: [input, words ? "" : suggestionList(list, suggestionsFor(key))],
          read: () => input.value.trim() ? valueOf(input.value.trim(), schema) : undefined};
}

// A table such as `config` is rows of a key and a value. The last row is always empty.
function pairsControl(attributes, schema, key) {
  const known = schema.properties ?? {};
  const list = `${attributes.id}-list`;
  const box = element("div", {class: "pairs"});
  const rows = [];
  const addRow = () => {
    const hint = element("small", {class: "quiet"});
    const name = element("input", {...rows.length ? {} : attributes, list, placeholder: "key",
      "aria-label": `${key}: key`, autocomplete: "off", input: () => {
        hint.textContent = known[name.value]?.description ?? "";
        if (rows.at(-1)[0] === name) addRow();
      }});
    const value = element("input", {placeholder: "value", "aria-label": `${key}: value`});
    rows.push([name, value]);
    box.append(name, value, hint);
  };
  addRow();
  return {parts: [box, suggestionList(list, Object.keys(known))], read: () => {
    const pairs = rows.map((row) => row.map((input) => input.value.trim()))
      .filter(([name]) => name);
    if (!pairs.length) return undefined;
    return Object.fromEntries(pairs.map(([name, text]) =>
      [name, valueOf(text, known[name] ?? {})]));
  }};
}

// Returns the fields for some keys, and a function that reads them as an object.
// The name of an input is the `field` of an error about it.
function fieldsOf(prefix, properties, required, values) {
  const fields = Object.entries(properties).map(([key, schema]) => {
    const id = `field-${prefix}${key}`;
    const attributes = {id, name: prefix + key, required: required.includes(key),
                        "aria-describedby": `${id}-hint`};
    const make = schema.type === "object" ? pairsControl : textControl;
    const {parts, read} = make(attributes, schema, key, values[key]);
    const items = itemsOf(schema);
    const syntax = !items ? "" : itemsOf(items) ? " (1, 2; 3, 4)" : " (commas between several)";
    return {key, read, row: element("div", {class: "field"},
      element("label", {for: id, class: "mono"}, key, attributes.required ? " *" : ""), parts,
      element("small", {id: `${id}-hint`, class: "quiet"}, schema.description ?? "", syntax))};
  });
  return {rows: fields.map((field) => field.row),
          read: () => Object.fromEntries(fields.map(({key, read}) => [key, read()]))};
}

let readActionForm = null;

function fillActionForm(values = {}) {
  const action = live.actions.find((each) => each.name === byId("action-name").value);
  const {properties, required = []} = choiceOf(action.schema, "object");
  const own = fieldsOf(`${action.name}.`, properties, required, values);
  const timing = fieldsOf("", action.at_once ? {when: TIMING_KEYS.when} : TIMING_KEYS, [], {});
  byId("action-fields").replaceChildren(element("p", {class: "meaning"}, action.meaning),
    quiet(["In a scenario: ", element("code", {}, action.example)]), ...own.rows,
    element("details", {}, element("summary", {}, "Timing"), timing.rows));
  patch(byId("action-error"));
  showWaiting(false);
  readActionForm = () => ({[action.name]: own.read(), ...timing.read()});
}

// Without a name, the form begins with the choice of the action.
function openActionForm(name, values) {
  const areas = new Map();
  for (const action of live.actions) addTo(areas, action.area, action.name);
  byId("action-name").replaceChildren(...[...areas].map(([label, names]) =>
    element("optgroup", {label}, optionsOf(names))));
  if (name) byId("action-name").value = name;
  fillActionForm(values);
  byId("action").showModal();
  if (!name) return;
  const inputs = [...byId("action-fields").querySelectorAll("[required]")];
  (inputs.find((input) => !input.value) ?? inputs.at(-1))?.focus();
}

// A button with the attribute `disabled` would lose the focus.
function showWaiting(isWaiting) {
  byId("apply").setAttribute("aria-disabled", isWaiting);
  patch(byId("apply"), isWaiting ? "Waiting for Kafka…" : "Apply");
}

// The form stays open until Kafka has responded. If the user has left it by then, an error is shown
// as a message.
async function submitActionForm(event) {
  event.preventDefault();
  if (byId("apply").getAttribute("aria-disabled") === "true") return;
  const read = readActionForm;
  const isCurrent = () => byId("action").open && read === readActionForm;
  const inputs = [...byId("action-fields").querySelectorAll("[name]")];
  for (const input of inputs) input.removeAttribute("aria-invalid");
  patch(byId("action-error"));
  say("");
  showWaiting(true);
  try {
    const fault = read();
    await requireTopic(fault);
    await beginFault(fault);
    if (isCurrent()) byId("action").close();
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    if (!isCurrent()) return say(`Not done: ${error.message}`, "bad");
    patch(byId("action-error"), error.message);
    const wrong = inputs.find((input) => `${error.field}.`.startsWith(`${input.name}.`));
    wrong?.setAttribute("aria-invalid", "true");
    wrong?.closest("details")?.setAttribute("open", "");
    wrong?.focus();
  } finally {
    if (isCurrent()) showWaiting(false);
    refreshNow();
  }
}

// Throws an ApiError if a fault that starts now names a topic or a partition that does not exist.
// Kafka's admin client would retry such a request until its timeout.
async function requireTopic({when, for: duration, ...fault}) {
  const [[action, {topic, partition}]] = Object.entries(fault);
  if (when || FOR_FUTURE_TOPICS.includes(action)) return;
  if (!topic && typeof partition !== "string") return;
  const {topics, metadata_from: source} = await ask("GET", "cluster");
  const partitions = topics.flatMap((each) =>
    each.partitions.map((one) => `${each.name}-${one.partition}`));
  for (const [key, name, known] of [["topic", topic, namesOf(topics)], ["partition", partition, partitions]]) {
    if (source === null || typeof name !== "string" || known.includes(name)) continue;
    throw new ApiError(400, `the ${key} ${name} does not exist`, `${action}.${key}`);
  }
}

// Returns when the fault has started and Kafka has responded to its request, if it has one. Throws an
// ApiError if Kafka rejects the request, or if the fault has no target. `tell` gets the progress.
async function beginFault(fault, tell = () => {}) {
  let status = await ask("POST", "faults", fault);
  if (status.state === "waiting" && !fault.when) {
    await ask("DELETE", `faults/${status.id}`);
    throw new ApiError(409, status.reason ?? "the fault has no target");
  }
  if (status.awaits_answer) tell(`Waiting for Kafka: ${status.what}`);
  while (status.awaits_answer && !status.error) {
    await new Promise((resume) => { setTimeout(resume, 150); });
    status = await ask("GET", `faults/${status.id}`);
  }
  tell("");
  if (status.error) throw new ApiError(409, `${status.what}: ${status.error}`);
  patch(byId("spoken"), `${status.what}: ${status.state}`);
}
