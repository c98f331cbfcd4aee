// Shows the changes: at each fact, in the headings above it, and in a list that says whether they are saved.

const MAX_QUOTED_CHARS = 60; // of the motion that a change is in
const CONTEXT_WORDS = 3; // on each side of the words that were changed

// Updates everything that depends on a changed field or record.
function showEdit(path) {
  ageClick();
  renewNotes().forEach(showConsequence);
  showHeadings(path);
  if (path[0] === "minutes" && path[2] === "items" && valueAt(path.slice(0, 4))?.where) showNewDecisions(path.slice(0, 4));
  showStatus();
}

// Updates a fact and the headings above it.
function showHeadings(path) {
  path.forEach((_, at) => {
    const own = path.slice(0, at + 1);
    const element = elementAt(own);
    if (element?.matches("details")) showSummary(element, own);
    if (element) showChange(element, own);
  });
}

// Shows a fact's change: its original value, or that it is deleted or added.
function showChange(element, path) {
  const action = actionAt(path);
  for (const kind of ["correct", "strike", "add"]) element.classList.toggle(`change-${kind}`, action === kind);
  element.querySelector(":scope > .was")?.remove();
  if (action === "correct" && element.matches(".field:not(.grid)"))
    element.append(make("span", { className: "was" }, `was: ${describeValue(originalValue(path), shapeAt(path))}`));
  showNotes(element, path);
}

function describeValue(value, kind) {
  if (value === undefined || (value !== false && isEmpty(value))) return "empty";
  if (kind.kind === "map") return Object.values(value).join(", ");
  return kind.kind === "list" ? value.flat().join(", ") : valueView(value, kind);
}

function showStatus() {
  const changed = savedChanges().flatMap(({ path }) => (isTableField(path) ? changedCells(path) : [path]));
  const count = changed.length + DATA.settled.length;
  const refused = [...document.querySelectorAll(".refused")].map((field) => parsePath(field.dataset.path));
  const unsaved = isUnsaved();
  const save = document.getElementById("save");
  save.hidden = !count && !unsaved;
  save.textContent = count ? `Save ${counted(count, "correction")}` : "Save without corrections";
  const status = document.getElementById("status");
  status.hidden = !count && !unsaved && !refused.length && !DATA.follows.length;
  status.textContent = `${counted(count, "change")}, ${unsaved ? "not saved" : "saved"}`;
  if (refused.length) status.textContent += ` · ${refused.length} refused`;
  status.classList.toggle("unsaved", unsaved || refused.length > 0);
  const rows = [
    ...refused.map((path) => changeRow(changeLink(path, "Refused: the entry is not valid"))),
    ...changed.map((path) => changeRow(changeLink(path, describeChange(path)), () => changeWithText(path, () => undo(path)))),
    ...DATA.settled.map(settledRow),
    ...noteRows(),
  ];
  document.getElementById("changes").replaceChildren(...rows);
  document.getElementById("quality").classList.toggle("outdated", changed.length > 0);
  showWarningCount();
  showTitle();
}

function describeChange(path) {
  const action = actionAt(path);
  const kind = shapeAt(path);
  if (action === "strike") return `Deleted: ${headline(path, originalValue(path)).join(" · ")}`;
  if (action === "add" || isShownAsRecord(kind)) return `Added: ${headline(path).join(" · ")}`;
  return whereTheyDiffer(describeValue(originalValue(path), kind), describeValue(valueAt(path), kind)).join(" → ");
}

// Two wordings, without the words that both have far from the change. A row has room only for a few.
function whereTheyDiffer(...texts) {
  const [before, after] = texts.map((text) => text.split(" "));
  const shared = (one, other) => [...one, null].findIndex((word, at) => word !== other[at]);
  const start = shared(before, after);
  const end = shared(before.slice(start).reverse(), after.slice(start).reverse());
  const [head, tail] = [start, end].map((count) => Math.max(0, count - CONTEXT_WORDS));
  return [before, after].map((words) => (head ? "…" : "") + words.slice(head, words.length - tail).join(" ") + (tail ? "…" : ""));
}

// Where a fact is: its lists, the item or person that it belongs to and, in a debate, the motion.
function placeView(path) {
  const owners = path.slice(0, -1).map((_, end) => valueAt(path.slice(0, end + 1)));
  const owner = owners.map((record) => record.title || record.person?.name).findLast(Boolean);
  const valueOf = actionAt(path.slice(0, 6)) === "strike" ? originalValue : valueAt; // changes inside it do not apply
  const motion = path[4] === "motions" && path.length > 5 && valueOf(path.slice(0, 6));
  const words = motion?.text?.length > MAX_QUOTED_CHARS ? `${motion.text.slice(0, MAX_QUOTED_CHARS)}…` : motion?.text;
  const debate = motion && [`motion ${path[5] + 1}`, words].filter(Boolean).join(": ");
  return make("span", { className: "cited" }, [breadcrumbs(path), owner, debate, fieldOfCell(path) && cellName(path)].filter(Boolean).join(" · "));
}

function changeLink(path, description) {
  const link = factLink(path, placeView(path), make("span", { className: "headline" }, description));
  link.addEventListener("click", () => document.getElementById("changes").hidePopover());
  return link;
}

// A correction from an earlier review that changes nothing in this result. It is saved again unless it is undone.
function settledRow(change) {
  const place = make("span", { className: "cited" }, change.path);
  const note = make("span", {}, place, "Not applied: it is now parsed that way, or its record was not found");
  return changeRow(note, () => DATA.settled.splice(DATA.settled.indexOf(change), 1));
}

// A refused entry has nothing to take back, because redrawing drops it.
function changeRow(link, takeBack) {
  const button = actionButton("Undo", () => {
    const list = document.getElementById("changes");
    const at = [...list.children].indexOf(button.parentElement);
    takeBack?.();
    redraw();
    const buttons = [...list.querySelectorAll(".act")];
    (buttons[at] ?? buttons.at(-1) ?? document.getElementById("edit")).focus();
  });
  return make("li", {}, link, button);
}

// The committee, date and file name of the pack.
function showTitle() {
  const { council, committee, date } = DATA.pack.meeting ?? keptRecords(["minutes"])[0] ?? {};
  const title = [committee || council, date && formatDate(date), DATA.pack.source.name].filter(Boolean).join(" · ");
  document.getElementById("title").textContent = title || "A document";
  document.title = `${title || "A document"} · review`;
}
