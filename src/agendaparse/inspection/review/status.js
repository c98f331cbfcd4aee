// Shows the changes: at each fact, in the headings above it, and in a list that says whether they are saved.

// Updates everything that depends on a changed field or record.
function showEdit(path) {
  path.forEach((_, at) => {
    const own = path.slice(0, at + 1);
    const element = elementAt(own);
    if (element?.matches("details")) showSummary(element, own);
    if (element) showChange(element, own);
  });
  if (path.at(-1) === "colours") for (const field of elementAt(path).parentElement.children) showColours(field, path);
  showStatus();
}

// Shows a fact's change: its original value, or that it is deleted or added.
function showChange(element, path) {
  const action = actionAt(path);
  for (const kind of ["correct", "strike", "add"]) element.classList.toggle(`change-${kind}`, action === kind);
  element.querySelector(":scope > .was")?.remove();
  if (action === "correct" && element.matches(".field"))
    element.append(make("span", { className: "was" }, `was: ${describeValue(originalValue(path), shapeAt(path))}`));
}

function describeValue(value, kind) {
  if (value !== false && isEmpty(value)) return "empty";
  if (kind.kind === "map") return Object.values(value).join(", ");
  return kind.kind === "list" ? value.flat().join(", ") : valueView(value, kind);
}

function showStatus() {
  const count = correctionsFile().changes.length;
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
    ...savedChanges().map(({ path }) => changeRow(changeLink(path, describeChange(path)), () => undo(path))),
    ...DATA.settled.map(settledRow),
  ];
  document.getElementById("changes").replaceChildren(...rows);
  document.getElementById("quality").classList.toggle("outdated", CHANGES.size > 0);
  showTitle();
}

function describeChange(path) {
  const action = actionAt(path);
  const kind = shapeAt(path);
  if (action === "strike") return `Deleted: ${headline(path).join(" · ")}`;
  if (action === "add" || isShownAsRecord(kind)) return `Added: ${headline(path).join(" · ")}`;
  return `${describeValue(originalValue(path), kind)} → ${describeValue(valueAt(path), kind)}`;
}

function changeLink(path, description) {
  const owners = path.slice(0, -1).map((_, end) => valueAt(path.slice(0, end + 1)));
  const owner = owners.map((record) => record.title || record.person?.name).findLast(Boolean);
  const place = make("span", { className: "cited" }, [breadcrumbs(path), owner].filter(Boolean).join(" · "));
  const link = factLink(path, place, make("span", { className: "headline" }, description));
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
    const next = list.children[at] ?? list.lastChild;
    (next?.lastChild ?? document.getElementById("edit")).focus();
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
