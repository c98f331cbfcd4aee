// The inputs of fields. An editor is { control, read }, where `read` gives the value as typed, valid or not.
// Its `correctOthers`, if it has one, corrects the other fields that were typed in the same input.

function editorFor(path, node) {
  const value = shownValue(path);
  const kind = shape(node);
  if (kind.name === "Person") return personEditor(path, kind);
  if (path.at(-1) === "name" && shapeAt(path.slice(0, -1)).name === "Person") return voterEditor(path);
  if (path.at(-1) === "label" && isClause(path.slice(0, -1))) return labelEditor(value);
  if (kind.name === "PageRange") return pagesEditor(value);
  if (kind.kind === "value") return valueEditor(value, node);
  if (kind.kind === "list" && shape(kind.of).type === "string") return linesEditor(path);
  return isEmpty(value) ? null : mapEditor(path, kind);
}

function valueEditor(value, node) {
  const control = controlFor(value, node);
  return { control, read: () => typedValue(control.value, node) };
}

function controlFor(value, node) {
  const kind = shape(node);
  if (kind.type === "boolean") return selectBox(["yes", "no"], value === null ? null : valueView(value, kind), node);
  if (kind.enum) return selectBox(kind.enum, value, node);
  // An input of type "number" drops the letters that are typed, so that "ten" would empty the field.
  if (kind.type === "integer") return make("input", { inputMode: "numeric", value: value ?? "" });
  if (kind.format === "date") return make("input", { placeholder: "day/month/year", value: inWords(value, kind) });
  if (kind.pattern) return make("input", { value: value ?? "" });
  return textArea(value);
}

// The value that a text stands for. A text that stands for none is returned as it is, and fails validation.
function typedValue(typed, node) {
  const text = typed.trim();
  const kind = shape(node);
  if (!text) return node.anyOf ? null : "";
  if (kind.type === "boolean") return text === "yes";
  if (kind.type === "integer") return /^\d+$/.test(text) ? Number(text) : text;
  if (kind.format === "date") return typedDate(text);
  if (kind.pattern) return typedTime(text);
  return kind.enum ? text.toLowerCase().replaceAll(" ", "_") : text;
}

// A valid date or time in words; "" for any other value.
function inWords(value, kind) {
  if (!value) return "";
  return kind.format === "date" ? formatDate(value) : kind.pattern ? formatTime(value) : "";
}

function textArea(text) {
  return make("textarea", { value: text || "", rows: Math.min(12, Math.ceil((text || "").length / 45) || 1) });
}

function selectBox(names, chosen, node) {
  const options = (node.anyOf || !names.includes(chosen) ? ["", ...names] : names).map((name) =>
    make("option", { value: name, selected: name === chosen }, spaced(name)),
  );
  return make("select", {}, ...options);
}

// The input has the office and the letters too, so that they can be removed.
function personEditor(path, kind) {
  const person = valueAt(path) ?? emptyRecord(kind);
  const control = textArea(personName(person));
  const read = () => {
    const parsed = originalValue(path);
    if (control.value.trim() === personName(parsed)) return parsed;
    const typed = typedName(control.value, parsed ?? person);
    return typed.name ? { ...person, office: null, post_nominals: [], ...typed, raw: null } : null;
  };
  return { control, read };
}

// A person in a list has a field for each part of the name.
function voterEditor(path) {
  const control = textArea(valueAt(path));
  let earlier = {}; // the parts that the entry has replaced
  const correctOthers = () => {
    const { name, ...typed } = typedName(control.value);
    const parts = Object.entries({ ...earlier, ...typed });
    const before = { ...valueAt(path.slice(0, -1)), ...earlier };
    earlier = Object.fromEntries(Object.keys(typed).map((part) => [part, before[part]]));
    for (const [part, value] of parts) {
      const own = [...path.slice(0, -1), part];
      correct(own, value);
      showConsequence(own);
    }
  };
  return { control, read: () => typedName(control.value).name, correctOthers };
}

function labelEditor(label) {
  const control = textArea(label);
  return { control, read: () => bareLabel(control.value) };
}

function pagesEditor(range) {
  const control = textArea(range && `${range.first}-${range.last}`);
  const read = () => {
    const text = control.value.trim();
    const [, first, last = first] = text.match(/^(\d{1,9})(?:\s*(?:-|–|to)\s*(\d{1,9}))?$/) ?? [];
    return first ? { first: Number(first), last: Number(last) } : text || null;
  };
  return { control, read };
}

function linesEditor(path) {
  const control = textArea(valueAt(path).join("\n"));
  const separator = shapeAt(path.slice(0, -1)).name === "Declaration" ? /[\n,;]/ : "\n"; // "5, 7a" is two items
  return { control, read: () => control.value.split(separator).flatMap((line) => line.trim() || []) };
}

// A map with editable values. An emptied rating is removed.
function mapEditor(path, kind) {
  const table = grid(Object.entries(valueAt(path)));
  for (const cell of table.querySelectorAll("td + td")) cell.contentEditable = "plaintext-only";
  const read = () => {
    const rows = [...table.rows].map((row) => [...row.cells].map((cell) => cell.textContent));
    const entries = rows.map(([name, text]) => [name, typedValue(text, kind.of)]);
    return Object.fromEntries(entries.filter(([, value]) => value || !shape(kind.of).enum));
  };
  return { control: make("div", { className: "value" }, table), read };
}

function editedField(path, node, editor) {
  const field = make(
    editor.control.matches("div") ? "div" : "label",
    { className: "field", title: node.description || "", tabIndex: -1 },
    make("span", { className: "label" }, label(path.at(-1))),
    editor.control,
    make("span", { className: "reading" }),
    make("span", { className: "problem", role: "status" }),
  );
  field.dataset.path = formatPath(path);
  field.addEventListener("focusin", () => field.matches(".selected") || select(path));
  followTyping(field, path, node, editor);
  if (actionAt(path) || isInsideAddition(path)) showProblem(field, problemIn(valueAt(path), node, path));
  showChange(field, path);
  return field;
}

// Makes the correction at each key, so that nothing is pending at a reload, and nothing moves under the next click.
// A wrong entry brings back the value that the field was last left with, and not one that was typed on the way.
function followTyping(field, path, node, { control, read, correctOthers }) {
  let kept = valueAt(path);
  const entry = () => JSON.stringify([read(), control.value]);
  let lastTyped = entry();
  const onEntry = () => {
    const value = read();
    if (entry() === lastTyped) return;
    lastTyped = entry();
    correctOthers?.();
    const problem = problemIn(value, node, path);
    changeWithText(path, () => correct(path, problem ? kept : value));
    field.classList.toggle("refused", Boolean(problem));
    field.querySelector(".reading").textContent = problem ? "" : inWords(value, shape(node));
    showProblem(field, problem);
    showEdit(path);
  };
  for (const type of ["input", "change", "focusout"]) field.addEventListener(type, onEntry);
  field.addEventListener("focusout", () => {
    kept = valueAt(path) ?? kept;
  });
}

function showProblem(field, problem) {
  const outcome = field.matches(".refused") ? " The value is not changed." : "";
  field.querySelector(".problem").textContent = problem ? problem.message + outcome : "";
  field.querySelector(".label + *").ariaInvalid = Boolean(problem);
}
