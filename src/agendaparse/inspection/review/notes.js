// Shows the consequences of the changes, and the warnings about them, at the facts that they concern.

// Works both out again, and returns the paths of the facts at which they differ from before.
function renewNotes() {
  const current = () => new Set([...CONSEQUENCES.values(), ...WARNINGS.values()].map((note) => JSON.stringify(note)));
  const before = current();
  renewCitations();
  findConsequences();
  findWarnings();
  const after = current();
  return [...before, ...after].filter((note) => !(before.has(note) && after.has(note))).map((note) => JSON.parse(note).path);
}

// Draws a field again with the value that follows, unless the user is in it.
function showConsequence(path) {
  const element = elementAt(path);
  if (element?.matches(".field") && !element.matches(":focus-within, .refused")) {
    element.replaceWith(fieldView(path, nodeAt(path)));
  }
  showHeadings(path);
}

function showNotes(element, path) {
  const holder = element.matches("details") ? element.firstChild : element;
  const consequence = CONSEQUENCES.get(formatPath(path));
  const warning = WARNINGS.get(formatPath(path));
  element.classList.toggle("goes", Boolean(consequence?.isGone));
  for (const old of holder.querySelectorAll(":scope > .note")) old.remove();
  if (consequence) holder.append(make("span", { className: "note" }, consequence.note));
  if (warning) holder.append(make("span", { className: "note doubt", role: "status" }, warning.note));
}

// The decisions that a list gains from motions. To change one, the user changes its motion.
function newDecisionsView(list) {
  const views = newDecisions(list).map((text) =>
    make("p", {}, text, make("span", { className: "note" }, "Added, because its motion is carried.")),
  );
  return make("div", { className: "gained" }, ...views);
}

function showNewDecisions(minute) {
  const list = [...minute, "resolutions"];
  elementAt(list)?.querySelector(".gained")?.replaceWith(newDecisionsView(list));
  showHeadings(list);
}

// The rows below the list of changes.
function noteRows() {
  const gained = [...RECORDED.values()].filter(({ isNew }) => isNew);
  const certain = [...CONSEQUENCES.values()].filter((one) => "value" in one || one.isGone);
  const row = (className) => (one) =>
    make("li", {}, make("span", {}, placeView(one.path), make("span", { className }, one.note)));
  return [
    ...[...WARNINGS.values()].map(row("note doubt")),
    ...gained.map(({ path }) => ({ path, note: "Gets a decision, because it is carried." })).map(row("note")),
    ...certain.map(row("note")),
  ];
}

function showWarningCount() {
  const button = document.getElementById("warnings");
  const count = new Set([...WARNINGS.values()].map(({ note }) => note)).size;
  button.hidden = !count;
  button.textContent = counted(count, "warning");
}

document.getElementById("warnings").addEventListener("click", () => focusFact(goTo([...WARNINGS.values()][0].path)));
