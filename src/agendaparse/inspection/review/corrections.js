// Corrections: edit, add or delete facts in the page, and save the changes as a small file.
// Indices stay stable while the page is open: a deleted record stays in its list, and an added one goes at the end.

const CHANGES = new Map(); // formatted path → { action, path }
const READ_ONLY = new Set(["diagnostics", "sections", "corrections"]); // these describe the parse, not the paper
let editing = false;
let original = null; // a copy of the pack as parsed, made at the first change
let unsaved = false;
let lastClick = null; // the location that the next added record gets

function canEdit(path) {
  return editing && !READ_ONLY.has(path[0]);
}

// Whether a record is in a list, or is an optional part of another record, such as the vote on a motion.
function canDelete(path) {
  if (typeof path.at(-1) === "number") return true;
  return path.length > 1 && Boolean(shapeAt(path.slice(0, -1)).fields[path.at(-1)].anyOf);
}

function originalValue(path) {
  return original ? valueAt(path, original) : valueAt(path);
}

function setValue(path, value) {
  original ??= structuredClone(DATA.pack);
  valueAt(path.slice(0, -1))[path.at(-1)] = value;
  RECORDS.length = 0;
}

// Whether a field is part of a new record, and so is saved with that record.
function isInsideAddition(path) {
  return path.some((_, end) => {
    const action = CHANGES.get(formatPath(path.slice(0, end + 1)))?.action;
    return action === "add" || (action === "correct" && end + 1 < path.length);
  });
}

function correct(path, value) {
  setValue(path, value);
  if (isInsideAddition(path)) return;
  if (JSON.stringify(value) === JSON.stringify(originalValue(path))) CHANGES.delete(formatPath(path));
  else CHANGES.set(formatPath(path), { action: "correct", path });
  showCount();
}

function strike(path) {
  const key = formatPath(path);
  if (CHANGES.get(key)?.action === "strike") CHANGES.delete(key);
  else CHANGES.set(key, { action: "strike", path });
  showCount();
}

function add(path) {
  const list = valueAt(path);
  const made = [...path, list.length];
  const { block, number, ...place } = lastClick || {};
  const record = emptyRecord(shape(shapeAt(path).of));
  if (lastClick) record.where = [place];
  if (number) DATA.blocks[formatPath(made)] = [number];
  const textField = ["text", "title", "interest"].find((name) => record[name] === "" || record[name] === null);
  if (block && textField) record[textField] = block;
  else if (block && record.person) record.person.name = block;
  addRecord(made, record);
  return made;
}

// An empty record that is valid under the schema.
function emptyRecord({ fields }) {
  return Object.fromEntries(
    Object.entries(fields).map(([name, node]) => {
      if ("default" in node) return [name, structuredClone(node.default)];
      const kind = shape(node);
      const empty = {
        record: () => emptyRecord(kind),
        list: () => [],
        map: () => ({}),
        value: () => kind.enum?.[0] ?? "",
      };
      return [name, empty[kind.kind]()];
    }),
  );
}

// The changes, without those inside a record that is itself added or deleted.
function savedChanges() {
  const isChanged = (path) => CHANGES.has(formatPath(path));
  return [...CHANGES.values()].filter(({ path }) => !path.some((_, end) => isChanged(path.slice(0, end))));
}

// A value without the gaps that undone additions leave in its lists. In a row of colours, null is a value.
function savedValue(path) {
  const withoutGaps = function (_, value) {
    return Array.isArray(value) && !Array.isArray(this) ? value.filter((one) => one !== null) : value;
  };
  return JSON.parse(JSON.stringify(valueAt(path), withoutGaps));
}

// The corrections file. It has enough of each record to find it again in a later version's result.
function correctionsFile() {
  const changes = savedChanges().map(({ action, path }) => {
    if (action === "add") {
      const parent = path.slice(0, -2);
      return {
        action,
        path: formatPath(path.slice(0, -1)),
        value: savedValue(path),
        record: scalarFields(originalValue(parent)),
        where: locationsOf(parent),
        within: enclosingRecords(parent),
      };
    }
    const owner = path.slice(0, Math.max(1, path.findLastIndex((step) => typeof step === "number") + 1));
    const known = {
      action,
      path: formatPath(path),
      record: scalarFields(originalValue(owner)),
      where: locationsOf(owner),
      within: enclosingRecords(owner),
    };
    if (action === "strike" && typeof path.at(-1) === "number") return known;
    const value = action === "strike" ? null : savedValue(path); // a deleted field is saved as corrected to null
    return { ...known, action: "correct", read: originalValue(path), value };
  });
  const { sha256, name } = DATA.pack.source;
  return { sha256, name, agendaparse: DATA.version, changes: [...DATA.settled, ...changes], follows: DATA.follows };
}

// Applies the changes that were saved earlier, as if they had just been made.
function restoreChanges() {
  for (const { action, steps, value } of DATA.changes) {
    const deleted = action === "correct" && value === null && isShownAsRecord(shapeAt(steps));
    if (action === "strike" || deleted) strike(steps);
    else if (action === "correct") correct(steps, value);
    else addRecord([...steps, valueAt(steps).length], withDefaults(value, shapeAt([...steps, 0])));
  }
  unsaved = false;
}

// A saved value, with the fields that later versions added to its records.
function withDefaults(value, kind) {
  if (value && kind.kind === "list") return value.map((one) => withDefaults(one, shape(kind.of)));
  if (!value || kind.kind !== "record" || kind.name === "Where") return value;
  const record = { ...emptyRecord(kind), ...value };
  for (const [name, node] of Object.entries(kind.fields)) record[name] = withDefaults(record[name], shape(node));
  return record;
}

function addRecord(path, record) {
  setValue(path, record);
  CHANGES.set(formatPath(path), { action: "add", path });
  showCount();
}

// What identifies each record above another, from its paper inwards. Their indices may change with the parser.
function enclosingRecords(path) {
  return path.slice(0, -1).flatMap((step, at) => {
    if (typeof step !== "number") return [];
    const fields = Object.entries(originalValue(path.slice(0, at + 1)));
    const names = ["title", "number", "committee", "date"];
    return [Object.fromEntries(fields.filter(([name, value]) => value && names.includes(name)))];
  });
}

// The fields of a record, without lists of records.
function scalarFields(record) {
  const kept = Object.entries(record).filter(
    ([name, value]) =>
      name !== "where" &&
      !isEmpty(value) &&
      !(Array.isArray(value) && typeof value[0] === "object") &&
      name !== "source",
  );
  return Object.fromEntries(
    kept.map(([name, value]) => [
      name,
      typeof value === "object" && !Array.isArray(value) ? scalarFields(value) : value,
    ]),
  );
}

function save() {
  const now = new Date().toISOString();
  const file = new Blob([JSON.stringify({ saved: now, ...correctionsFile() }, null, 1)], { type: "application/json" });
  DATA.follows = [...DATA.follows, now]; // the next file supersedes this one
  const link = make("a", {
    href: URL.createObjectURL(file),
    download: `${(DATA.pack.source.name || "paper").replace(/\.\w+$/, "")}-corrections.json`,
  });
  link.click();
  URL.revokeObjectURL(link.href);
  unsaved = false;
}

function showCount() {
  const count = savedChanges().length;
  unsaved = count > 0;
  const button = document.getElementById("save");
  button.hidden = !count;
  button.textContent = count === 1 ? "Save 1 correction" : `Save ${count} corrections`;
}

// Shows a fact's change: its original value, or that it is deleted or added.
function showChange(element, path) {
  const change = CHANGES.get(formatPath(path));
  for (const kind of ["correct", "strike", "add"]) element.classList.toggle(`change-${kind}`, change?.action === kind);
  element.querySelector(":scope > .was")?.remove();
  if (change?.action === "correct") {
    element.append(make("span", { className: "was" }, describeOriginal(originalValue(path))));
  }
}

function describeOriginal(value) {
  if (typeof value === "boolean") return `was: ${value ? "yes" : "no"}`;
  if (isEmpty(value)) return "was empty";
  if (typeof value !== "object") return `was: ${value}`;
  return typeof value[0] === "string" ? `was: ${value.join(", ")}` : value.name || "changed";
}

// Returns an input for a value and a function that converts its text. Tables and maps use `editedGrid`.
function editorFor(path, kind) {
  const value = valueAt(path);
  const orNull = (text) => text.trim() || null;
  if (kind.name === "Person")
    return [
      textArea(value?.name),
      (text) => (text.trim() ? { ...(value || emptyRecord(kind)), name: text.trim(), raw: null } : null),
    ];
  if (kind.name === "PageRange") {
    return [
      textArea(value ? `${value.first}-${value.last}` : ""),
      (text) => {
        const [first, last] = text.match(/\d+/g) || [];
        return first ? { first: Number(first), last: Number(last || first) } : null;
      },
    ];
  }
  if (kind.kind === "list" && shape(kind.of).type === "string") {
    const isNumbers = shapeAt(path.slice(0, -1)).name === "Declaration"; // "5, 7a" is two items
    return [
      textArea(value.join("\n")),
      (text) =>
        text
          .split(isNumbers ? /[\n,;]/ : "\n")
          .map((line) => line.trim())
          .filter(Boolean),
    ];
  }
  if (kind.kind !== "value") return null;
  if (kind.type === "boolean")
    return [
      selectBox(["yes", "no"], value === null ? "" : value ? "yes" : "no"),
      (text) => (text ? text === "yes" : null),
    ];
  if (kind.enum) return [selectBox(kind.enum, value), orNull];
  if (kind.type === "integer")
    return [make("input", { type: "number", value: value ?? "" }), (text) => (text === "" ? null : Number(text))];
  if (kind.format === "date") return [make("input", { type: "date", value: value || "" }), orNull];
  if (kind.pattern?.includes(":")) return [make("input", { type: "time", value: value || "" }), orNull];
  return [textArea(value), orNull];
}

function textArea(text) {
  return make("textarea", { value: text || "", rows: Math.min(12, Math.ceil((text || "").length / 45) || 1) });
}

function selectBox(names, chosen) {
  const options = ["", ...names].map((name) =>
    make("option", { value: name, selected: name === (chosen || "") }, spaced(name)),
  );
  return make("select", {}, ...options);
}

function editedField(path, node, kind) {
  const [input, valueOf] = editorFor(path, kind);
  const field = make(
    "label",
    { className: "field", title: node.description || "" },
    make("span", { className: "label" }, label(path.at(-1))),
    input,
  );
  field.dataset.path = formatPath(path);
  input.addEventListener("focus", () => select(path));
  input.addEventListener("change", () => {
    correct(path, valueOf(input.value));
    showChange(field, path);
    const owner = path.slice(0, -1);
    elementAt(owner)?.querySelector(":scope > summary > .headline")?.replaceWith(headlineView(owner));
  });
  showChange(field, path);
  return field;
}

// The ratings of a RAG row as they are stored: "Not started" is `not_started`, and an emptied one is removed.
function typedRatings(rows) {
  const filled = rows.filter(([, text]) => text);
  return Object.fromEntries(filled.map(([name, text]) => [name, text.toLowerCase().replace(" ", "_")]));
}

// A table or map with editable cells.
function editedGrid(path, node, kind) {
  const value = valueAt(path);
  const table = grid(kind.kind === "map" ? Object.entries(value) : value);
  const field = make(
    "div",
    { className: "field", title: node.description || "" },
    make("span", { className: "label" }, label(path.at(-1))),
    make("div", { className: "value" }, table),
  );
  for (const cell of table.querySelectorAll(kind.kind === "map" ? "td + td" : "td"))
    cell.contentEditable = "plaintext-only";
  table.addEventListener("focusin", () => select(path));
  table.addEventListener("focusout", () => {
    const valueOf = path.at(-1) === "colours" ? (text) => text.toLowerCase() || null : (text) => text;
    const rows = [...table.rows].map((row) => [...row.cells].map((cell) => valueOf(cell.textContent.trim())));
    if (path.at(-1) === "ratings") correct(path, typedRatings(rows));
    else correct(path, kind.kind === "map" ? Object.fromEntries(rows) : rows);
    showChange(field, path);
    for (const one of field.parentElement.children) showColours(one, path);
  });
  showChange(field, path);
  showColours(field, path);
  field.dataset.path = formatPath(path);
  return field;
}

// A button that creates a missing record, such as a vote, with empty fields.
function createButton(path, kind) {
  const button = make("button", { className: "act", type: "button" }, `Add ${spaced(path.at(-1))}`);
  button.addEventListener("click", () => {
    correct(path, emptyRecord(kind));
    const made = path.length > 1 ? recordView(path) : groupView(path[0]);
    button.replaceWith(made);
    made.fill();
    made.open = true;
  });
  return button;
}

function strikeButton(path) {
  const key = formatPath(path);
  const name = typeof path.at(-1) === "string" ? ` ${spaced(path.at(-1))}` : "";
  const caption = () => (CHANGES.get(key)?.action === "strike" ? "Restore" : "Delete") + name;
  const button = make("button", { className: "act", type: "button" }, caption());
  if (!originalValue(path)) {
    button.textContent = "Undo";
    button.addEventListener("click", () => {
      setValue(path, null);
      for (const [inner, change] of CHANGES) if (valueAt(change.path) === undefined) CHANGES.delete(inner);
      CHANGES.delete(key);
      showCount();
      elementAt(path).replaceWith(...(name ? [createButton(path, shapeAt(path))] : []));
    });
    return button;
  }
  button.addEventListener("click", () => {
    strike(path);
    button.textContent = caption();
    showChange(elementAt(path), path);
  });
  return button;
}

function addButton(path) {
  const button = make("button", { className: "act", type: "button" }, "Add");
  button.addEventListener("click", () => {
    const made = add(path);
    button.before(recordView(made));
    elementAt(path).querySelector(".count").textContent = valueAt(path).filter(Boolean).length;
    reveal(made).scrollIntoView({ block: "nearest" });
  });
  return button;
}

document.getElementById("edit").hidden = DATA.pack.source.files.length > 0; // the files of a merged pack are corrected separately
document.getElementById("edit").addEventListener("click", (event) => {
  editing = !editing;
  event.target.setAttribute("aria-pressed", editing);
  document.body.classList.toggle("editing", editing);
  redraw();
  if (selected) goTo(selected, true);
});
document.getElementById("save").addEventListener("click", save);
window.addEventListener("beforeunload", (event) => unsaved && event.preventDefault());
