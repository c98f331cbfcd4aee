// The right pane: the records of the pack, in groups. Collapsed content is built when it is first opened.

const DATA = JSON.parse(document.getElementById("data").textContent);
const GROUP_ORDER = [
  "meeting",
  "agenda",
  "minutes",
  "reports",
  "rag_tables",
  "work_plans",
  "membership",
  "diagnostics",
  "corrections",
  "sections",
];
const LABELS = {
  rag_tables: "RAG tables",
  resolutions: "Decisions",
  blocks: "Coloured tables",
};
const BASES = { narrative: "in narrative", motion: "by a carried motion" };
const SECONDARY_FIELDS = new Set([
  "paragraphs",
  "content",
  "tables",
  "implications",
  "equality",
  "signatories",
  "notices",
  "rows",
  "colours",
  "cells",
  "header",
]);
const HEADLINE_FIELDS = [
  "label",
  "number",
  "ref",
  "title",
  "name",
  "heading",
  "question",
  "kind",
  "to",
  "body",
  "text",
  "date",
];

// The summary line of each type of record. Other types use HEADLINE_FIELDS.
const HEADLINES = {
  Attendance: (one) => [personName(one.person), one.role && spaced(one.role), spaced(one.status), one.position],
  Member: (one) => [personName(one.person), spaced(one.role), one.position, one.party, one.ward],
  Declaration: (one) => [personName(one.person) || one.who, interestDetails(one), one.interest],
  Motion: (one) => [spaced(one.kind), one.outcome, one.text],
  Recommendation: (one) => [one.lead_in || one.to, one.text],
  ResolutionClause: (one) => [one.label, one.text],
  Resolution: (one) => [spaced(one.kind) + (one.to ? ` to ${one.to}` : ""), BASES[one.basis], one.text],
  Action: (one) => [one.owner, BASES[one.basis], one.text],
  Vote: (one) => [
    Object.entries(SIDES)
      .filter(([side]) => Number.isInteger(one[side]?.count))
      .map(([side, word]) => `${one[side].count} ${word}`)
      .join(", "),
    one.unanimous && "unanimous",
  ],
  VoteSide: (one, path) => [
    String(one.count ?? "not counted"),
    keptRecords([...path, "people"]).map(personName).join(", "),
  ],
  Minutes: (one) => [one.committee || one.council, one.date],
  Meeting: (one) => [one.committee || one.council, one.date],
  MinuteItem: (one) => [one.number, one.title || "(no heading)"],
  Diagnostic: (one) => [one.code, one.message],
  Section: (one) => [
    spaced(one.kind),
    one.title,
    one.quality?.needs_review && "needs review",
    one.model?.parts.length && `model chose ${one.model.parts.join(", ")}`,
  ],
  Table: (one) => [one.title || one.columns.filter(Boolean).join(", ") || "(no title)"],
  SectionBlock: (one) => [one.table.title || "(no title)"],
  Quality: (one) => [one.needs_review ? "needs review" : "no warnings", one.reasons.join(", ")],
  RagRow: (one) => [
    one.ref,
    one.title,
    one.status
      ? spaced(one.status)
      : Object.entries(one.ratings || {}).map(([name, rating]) => `${name}: ${spaced(rating)}`).join("; "),
  ],
  RagPeriod: (one) => [one.period, one.actual, one.status && spaced(one.status)],
  Application: (one) => [one.reference, one.site, one.outcome],
  WorkPlanEntry: (one) => [one.date || one.date_raw, one.items.join("; ")],
  Person: (one) => [personName(one)],
};

function make(tag, properties, ...children) {
  const element = Object.assign(document.createElement(tag), properties);
  // A browser would write the text of a field to its session files, in clear, so that it can restore the tab.
  if (element.matches("input, textarea, select")) element.setAttribute("autocomplete", "off");
  element.append(...children.filter((child) => child !== null && child !== ""));
  return element;
}

function spaced(name) {
  return (name ?? "").replaceAll("_", " ");
}

function counted(count, noun) {
  return `${count} ${noun}${count === 1 ? "" : "s"}`;
}

function label(name) {
  const text = LABELS[name] || spaced(name);
  return text[0].toUpperCase() + text.slice(1);
}

function personName(person) {
  return person && [person.office, person.name, ...person.post_nominals].filter(Boolean).join(" ");
}

// "non-pecuniary; items 5, 7; withdrew"
function interestDetails({ kind, items, withdrew }) {
  const numbers = items.length && `item${items.length > 1 ? "s" : ""} ${items.join(", ")}`;
  const presence = withdrew !== null && (withdrew ? "withdrew" : "stayed");
  return [kind?.replace("_", "-"), numbers, presence].filter(Boolean).join("; ");
}

// The schema of a value, with nulls and references resolved: { name, kind, fields or of, … }
function shape(node) {
  const found = node.anyOf ? node.anyOf.find((one) => one.type !== "null") : node;
  if (found.$ref) {
    const name = found.$ref.split("/").pop();
    return { name, kind: "record", fields: DATA.schema.$defs[name].properties };
  }
  if (found.type === "array") return { kind: "list", of: found.items || {} };
  if (found.type === "object") return { kind: "map", of: found.additionalProperties };
  return { ...node, ...found, kind: "value" };
}

function shapeAt(path) {
  return path.length ? shape(nodeAt(path)) : { kind: "record", fields: DATA.schema.properties };
}

function nodeAt(path) {
  const parent = shapeAt(path.slice(0, -1));
  return parent.of ?? parent.fields[path.at(-1)];
}

function valueAt(path, pack = DATA.pack) {
  return path.reduce((value, step) => value?.[step], pack);
}

// A path as in Python: ["minutes", 0, "date"] → "minutes[0].date"
function formatPath(path) {
  return path
    .map((step) => (typeof step === "number" ? `[${step}]` : `.${step}`))
    .join("")
    .slice(1);
}

function parsePath(text) {
  return (text.match(/\w+/g) || []).map((step) => (/^\d+$/.test(step) ? Number(step) : step));
}

function isEmpty(value) {
  return value === null || value === false || value === "" || (typeof value === "object" && !Object.keys(value).length);
}

function headline(path, record = shownValue(path)) {
  const type = shapeAt(path).name;
  if (record === null || typeof record !== "object" || Array.isArray(record)) return [String(record)];
  const parts = HEADLINES[type] ? HEADLINES[type](record, path) : HEADLINE_FIELDS.map((name) => record[name]);
  return parts
    .filter((part) => typeof part === "string" && part)
    .slice(0, 3)
    .map((part) => (isDate(part) ? formatDate(part) : part));
}

// The `where` of a record, or of the nearest enclosing record that has one.
function locationsOf(path) {
  for (let end = path.length; end >= 0; end--) {
    const places = valueAt(path.slice(0, end))?.where;
    if (places?.length) return places;
  }
  return [];
}

function pageLabel(path) {
  const place = (valueAt(path)?.where || [])[0];
  if (place?.lines) return `line ${place.lines[0]}`;
  return place?.label ? `p. ${place.label}` : place?.page ? `PDF p. ${place.page}` : "";
}

// A <details> element that is filled when it is first opened.
function lazyDetails(kind, path, fill) {
  const element = make("details", { className: kind }, make("summary", {}));
  element.dataset.path = formatPath(path);
  showSummary(element, path);
  element.fill = () => {
    element.append(make("div", { className: "body" }, ...fill()));
    element.fill = () => {};
  };
  element.addEventListener("toggle", () => element.open && element.fill());
  return element;
}

// Shows the name and count of a list, or the headline, page and status bar of a record.
function showSummary(element, path) {
  const value = valueAt(path);
  if (element.matches(".record")) {
    element.firstChild.replaceChildren(headlineView(path), make("span", { className: "cited" }, pageLabel(path)));
    element.dataset.rating = shapeAt(path).name === "RagRow" ? (value.status ?? "") : "";
  } else {
    const count = Array.isArray(value) ? String(keptPaths(path).length + newDecisions(path).length) : "";
    element.firstChild.replaceChildren(label(path.at(-1)), count && make("span", { className: "count" }, count));
  }
}

function headlineView(path) {
  const name = typeof path.at(-1) === "string" ? [label(path.at(-1))] : [];
  const parts = [...name, ...headline(path)].map((part, at) =>
    make("span", { className: at ? "more" : "first" }, part),
  );
  return make("span", { className: "headline" }, ...parts);
}

function recordView(path) {
  const record = valueAt(path);
  const element = lazyDetails("record", path, () => fieldViews(path));
  if (record.severity) element.classList.add(record.severity);
  showChange(element, path);
  element.firstChild.addEventListener("click", () => select(path));
  element.firstChild.addEventListener("focus", () => element.matches(".selected") || select(path));
  return element;
}

function fieldViews(path) {
  const record = shownValue(path);
  const editing = canEdit(path);
  const isWorthShowing = (name, node) => isStated(record[name], node) && !isRedundant(record, name);
  const isChanged = (name) => actionAt([...path, name]) || newDecisions([...path, name]).length;
  const isShown = (name, node) => {
    if (name === "colours") return editing && record.colours.length > 0;
    if (isTableField([...path, name])) return name === "rows"; // which shows the headings and colours too
    return name !== "where" && (editing || isChanged(name) || isWorthShowing(name, node));
  };
  const fields = Object.entries(shapeAt(path).fields).filter(([name, node]) => isShown(name, node));
  const views = fields.map(([name, node]) => [rank(name, record[name]), fieldView([...path, name], node)]);
  const shown = views.sort((one, other) => one[0] - other[0]).map(([, view]) => view);
  if (record.code)
    shown.push(...(DATA.codes[record.code] || []).map((text) => make("p", { className: "explanation" }, text)));
  return editing && canDelete(path) ? [...shown, strikeButton(path)] : shown;
}

// Whether a field has a value. False is one if the field can also be null: "stayed" is not "not minuted".
function isStated(value, node) {
  return value === false ? Boolean(node.anyOf) : !isEmpty(value);
}

// Whether another field shows the same: `where` shows pages, and a value its `_raw` form.
function isRedundant(record, name) {
  if (["row_pages", "row_lines", "page_breaks"].includes(name)) return true;
  const usual = record[name.replace(/_raw$/, "")];
  return name.endsWith("_raw") && typeof usual === "string" && usual.toLowerCase() === record[name].toLowerCase();
}

function rank(name, value) {
  return SECONDARY_FIELDS.has(name) ? 2 : Array.isArray(value) ? 1 : 0;
}

// A person or a page range is shown as one value.
function isShownAsRecord(kind) {
  return kind.kind === "record" && kind.name !== "Person" && kind.name !== "PageRange";
}

function fieldView(path, node) {
  const name = path.at(-1);
  const value = shownValue(path);
  const kind = shape(node);
  if (isTableField(path)) return tableView(path);
  if (value && isShownAsRecord(kind)) return recordView(path);
  if (kind.kind === "list" && shape(kind.of).kind === "record") return listView(path);
  if (canEdit(path)) {
    if (isShownAsRecord(kind)) return createButton(path, kind);
    const editor = editorFor(path, node);
    if (editor) return editedField(path, node, editor);
  }
  const button = make(
    "button",
    { className: "field", type: "button", title: node.description || "" },
    make("span", { className: "label" }, label(name)),
    make("span", { className: "value" }, isStated(value, node) ? valueView(value, kind) : ""),
  );
  showChange(button, path);
  button.dataset.path = formatPath(path);
  button.addEventListener("click", () => select(path));
  return button;
}

function listView(path) {
  const value = valueAt(path);
  const name = path.at(-1);
  const element = lazyDetails("list", path, () => [
    ...displayOrder(path).map((at) => recordView([...path, at])),
    ...(name === "resolutions" ? [newDecisionsView(path)] : []),
    ...(canAdd(path) ? [addButton(path)] : []),
  ]);
  if (!SECONDARY_FIELDS.has(name) && path.length > 1 && (value.length || newDecisions(path).length)) {
    element.fill();
    element.open = true;
  }
  return element;
}

// The indices of a list's records: clauses as they are printed, and the most severe diagnostics first.
function displayOrder(list) {
  if (list.at(-1) === "clauses") return clauseOrder(list);
  const records = valueAt(list);
  const severities = ["error", "warning", "info"];
  const rank = (at) => severities.indexOf(records[at].severity);
  return [...records.keys()].sort((one, other) => rank(one) - rank(other));
}

function valueView(value, kind) {
  if (kind.name === "Person") return personName(value);
  if (kind.name === "PageRange")
    return value.first === value.last ? `${value.first}` : `${value.first} to ${value.last}`;
  if (typeof value === "boolean") return value ? "yes" : "no";
  if (kind.kind === "map") return grid(Object.entries(value));
  if (kind.kind === "list" && Array.isArray(value[0])) return grid(value);
  if (kind.kind === "list") return value.map((part) => valueView(part, shape(kind.of))).join("\n");
  if (kind.format === "date") return formatDate(value);
  return kind.enum ? spaced(value) : String(value);
}

function isDate(text) {
  return /^\d{4}-\d\d-\d\d$/.test(text);
}

function formatDate(date) {
  return new Date(`${date}T12:00`).toLocaleDateString("en-GB", { day: "numeric", month: "long", year: "numeric" });
}

function grid(rows) {
  return make("table", {}, ...rows.map((row) => make("tr", {}, ...row.map((cell) => make("td", {}, cell)))));
}

function showGroups() {
  const groups = GROUP_ORDER.filter((name) => !isEmpty(DATA.pack[name]) || canEdit([name]));
  document.getElementById("groups").replaceChildren(...groups.map(groupView));
}

function groupView(name) {
  const value = DATA.pack[name];
  if (value === null) return createButton([name], shapeAt([name]));
  const element = Array.isArray(value) ? listView([name]) : lazyDetails("list", [name], () => fieldViews([name]));
  element.classList.add("group");
  return element;
}

function elementAt(path) {
  return document.querySelector(`#groups [data-path="${formatPath(path)}"]`);
}

// Opens a fact and everything that contains it.
function reveal(path) {
  let found = null;
  for (let end = 1; end <= path.length; end++) {
    const element = elementAt(path.slice(0, end));
    if (!element) continue;
    found = element;
    if (element.tagName !== "DETAILS") continue;
    element.fill();
    if (end < path.length || typeof path.at(-1) === "number") element.open = true;
  }
  return found;
}
