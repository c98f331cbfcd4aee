// The controls for correcting: Correct, Save, and the buttons that add and delete records.

const READ_ONLY = new Set(["diagnostics", "sections", "corrections"]); // these describe the parse, not the paper
let editing = false;

function canEdit(path) {
  return editing && !READ_ONLY.has(path[0]);
}

// Whether a record is in a list, or is an optional part of another record, such as the vote on a motion.
function canDelete(path) {
  if (typeof path.at(-1) === "number") return true;
  return path.length > 1 && Boolean(shapeAt(path.slice(0, -1)).fields[path.at(-1)].anyOf);
}

// A table is made of printed cells, so a missed one cannot be entered.
function canAdd(list) {
  return canEdit(list) && !isTable([...list, 0]);
}

// Adds a record to a list. It starts from the text that was clicked, if any.
function add(path) {
  const made = [...path, valueAt(path).length];
  const record = emptyRecord(shapeAt(made));
  startFromClick(made, record);
  changeWithText(made, () => addRecord(made, record));
  forgetClick();
  return made;
}

function actionButton(caption, act) {
  const button = make("button", { className: "act", type: "button" }, caption);
  button.addEventListener("click", act);
  return button;
}

function addButton(path) {
  const button = actionButton("Add", () => {
    const made = add(path);
    const order = displayOrder(path);
    const next = order[order.indexOf(made.at(-1)) + 1];
    (next === undefined ? button : elementAt([...path, next])).before(recordView(made));
    openNewRecord(made);
  });
  return button;
}

// A button that creates a missing record, such as a vote, with empty fields.
function createButton(path, kind) {
  const button = actionButton(`Add ${spaced(path.at(-1))}`, () => {
    correct(path, emptyRecord(kind));
    button.replaceWith(path.length > 1 ? recordView(path) : groupView(path[0]));
    openNewRecord(path);
  });
  return button;
}

// Opens a record, and puts the focus on the first field that must be filled in, or that a click has filled in, or else
// on its first. The words of a click are selected, so that typing replaces them.
function openNewRecord(path) {
  showEdit(path);
  const element = reveal(path);
  element.open = true;
  const controls = [...element.querySelectorAll("input, textarea, select")];
  const filled = controls.find((control) => control.matches("textarea") && control.value);
  const first = controls.find((control) => control.ariaInvalid === "true") ?? filled ?? controls[0];
  first.focus();
  if (first === filled) first.select();
}

// A button that deletes or restores a record.
function strikeButton(path) {
  const name = typeof path.at(-1) === "string" ? ` ${spaced(path.at(-1))}` : "";
  const caption = () => (actionAt(path) === "strike" ? "Restore" : "Delete") + name;
  const button = actionButton(caption(), () => {
    changeWithText(path, () => (actionAt(path) === "strike" ? undo(path) : strike(path)));
    button.textContent = caption();
    showEdit(path);
    button.scrollIntoView({ block: "nearest" });
  });
  return button;
}

function setEditing(isOn) {
  editing = isOn;
  document.getElementById("edit").setAttribute("aria-pressed", editing);
  document.body.classList.toggle("editing", editing);
  forgetClick();
  redraw();
  if (selected && isInView(elementAt(selected))) focusFact(elementAt(selected));
}

// Saves the changes, unless one is incomplete. Then it goes to the field, which says what is missing.
function save() {
  const problem = firstProblem();
  if (problem) {
    if (!editing) setEditing(true);
    focusFact(goTo(problem.path));
  } else download();
  showStatus();
}

// A double click acts once. Its first click moves things, so the second would press whatever has come under the pointer.
let startedOnButton = false;

function ignoreSecondClick(event) {
  const isOnButton = Boolean(event.target.closest("button"));
  if (event.detail <= 1) startedOnButton = isOnButton;
  else if (startedOnButton || isOnButton) {
    event.preventDefault();
    event.stopPropagation();
  }
}

for (const type of ["mousedown", "click"]) document.addEventListener(type, ignoreSecondClick, { capture: true });

// The files of a merged pack are corrected separately.
document.getElementById("edit").hidden = DATA.pack.source.files.length > 0;
document.getElementById("edit").addEventListener("click", () => setEditing(!editing));
document.getElementById("save").addEventListener("click", save);
window.addEventListener("beforeunload", (event) => {
  if (isUnsaved() || document.querySelector(".refused")) event.preventDefault();
});
