// The corrections file: writes the changes to it, and restores those of an earlier one.

let lastSaved = ""; // the changes in the last file, as JSON

function isUnsaved() {
  return JSON.stringify(correctionsFile().changes) !== lastSaved;
}

// A value as it is saved, without the records in it that are deleted.
function savedValue(path) {
  const value = valueAt(path);
  if (actionAt(path) === "strike") return null;
  if (path.at(-1) === "motion_index") return savedMotionIndex(path);
  if (value === null || typeof value !== "object") return value;
  if (!Array.isArray(value)) return savedFields(path);
  const order = path.at(-1) === "clauses" ? clauseOrder(path) : [...value.keys()];
  return order.filter((at) => actionAt([...path, at]) !== "strike").map((at) => savedValue([...path, at]));
}

function savedFields(path) {
  return Object.fromEntries(Object.keys(valueAt(path)).map((name) => [name, savedValue([...path, name])]));
}

// An added decision is saved with the link that the page gave it.
function savedMotionIndex(path) {
  const index = actionAt(path) ? valueAt(path) : shownValue(path);
  const motions = [...path.slice(0, -3), "motions"];
  return index === null || WITHDRAWN.has(formatPath([...motions, index])) ? null : savedIndex(motions, index);
}

// The corrections file. It has enough of each record to find it again in a later version's result.
// `result` and `settled`, the number of changes that this page does not apply, are for a page that goes on from it.
function correctionsFile() {
  const { sha256, name } = DATA.pack.source;
  const changes = [...DATA.settled, ...savedChanges().map(savedChange)];
  const { version, result, settled, follows } = DATA;
  return { sha256, name, agendaparse: version, result, settled: settled.length, changes, follows };
}

function savedChange({ action, path }) {
  const owner = path.slice(0, Math.max(1, path.findLastIndex((step) => typeof step === "number") + 1));
  if (action === "add") {
    const list = path.slice(0, -1);
    const earlier = [...originalValue(list), ...savedBefore(list, path.at(-1)).slice(originalValue(list).length)];
    const added = { read: earlier.map(mainWords), value: savedValue(path) };
    return { action, path: formatPath(list), ...added, ...identityOf(list.slice(0, -1)), ...shownBeside(owner) };
  }
  const kept = action === "strike" ? savedChanges(path).map(savedChange) : [];
  const known = { action, path: formatPath(path), ...identityOf(owner), ...(kept.length > 0 && { kept }) };
  if (action === "strike" && typeof path.at(-1) === "number") return known;
  const value = savedValue(path); // a deleted field is saved as corrected to null
  return { ...known, action: "correct", read: originalValue(path), value, ...shownBeside(owner) };
}

// What the page showed beside a motion, decision or action, so that `parse` neither merges nor links it otherwise.
function shownBeside(path) {
  if (!["motions", "resolutions", "actions"].includes(path.at(-2)) || path[0] !== "minutes") return {};
  const { resolutions, actions } = originalValue(path.slice(0, -2));
  return { seen: [...resolutions, ...actions].map(mainWords), decision: RECORDED.get(formatPath(path))?.text };
}

function identityOf(path) {
  return { record: scalarFields(originalValue(path) ?? {}), where: locationsOf(path), within: enclosingRecords(path) };
}

// By these `parse` knows which records the user saw beside an added one.
function mainWords({ person, name, title, text, reference }) {
  return person?.name || name || title || text || reference || "";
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
  const kept = Object.entries(record).flatMap(([name, value]) => {
    if (name === "where" || name === "source" || isEmpty(value)) return [];
    if (Array.isArray(value)) return typeof value[0] === "object" ? [] : [[name, value]];
    return [[name, typeof value === "object" ? scalarFields(value) : value]];
  });
  return Object.fromEntries(kept);
}

// The added records that are deleted, each with its list or field. No file has them, but they outlast a reload.
function withdrawnRecords() {
  const isInsideAnother = (path) => path.some((_, end) => WITHDRAWN.has(formatPath(path.slice(0, end))));
  const paths = [...WITHDRAWN].map(parsePath).filter((path) => valueAt(path) && !isInsideAnother(path));
  return paths.map((path) => {
    const place = typeof path.at(-1) === "number" ? path.slice(0, -1) : path;
    const steps = place.map((step, at) => (typeof step === "number" ? savedIndex(place.slice(0, at), step) : step));
    return { steps, value: savedFields(path) };
  });
}

// The index that a record has on a page which goes on from the file.
function savedIndex(list, index) {
  return savedBefore(list, index).length;
}

function download() {
  const now = new Date().toISOString();
  const content = { saved: now, ...correctionsFile() };
  DATA.follows = [...DATA.follows, now]; // the next file supersedes this one
  rememberFile({ ...content, withdrawn: withdrawnRecords() });
  const link = make("a", {
    href: URL.createObjectURL(new Blob([JSON.stringify(content, null, 1)], { type: "application/json" })),
    download: `${(DATA.pack.source.name || "paper").replace(/\.\w+$/, "")}-corrections.json`,
  });
  link.click();
  URL.revokeObjectURL(link.href);
  lastSaved = JSON.stringify(content.changes);
  showEarlierFiles();
}

// Applies the changes that were saved earlier, as if they had just been made.
function restoreChanges(changes) {
  for (const { action, steps, value } of changes) {
    const deleted = action === "correct" && value === null && isShownAsRecord(shapeAt(steps));
    if (action === "strike" || deleted) strike(steps);
    else if (action === "correct") correct(steps, withDefaults(value, shapeAt(steps)));
    else addRecord([...steps, valueAt(steps).length], withDefaults(value, shapeAt([...steps, 0])));
  }
  renewNotes();
  lastSaved = JSON.stringify(correctionsFile().changes);
}

function restoreWithdrawn({ steps, value }) {
  const path = shapeAt(steps).kind === "list" ? [...steps, valueAt(steps).length] : steps;
  if (path === steps) correct(path, value);
  else addRecord(path, value);
  strike(path);
}

// A saved value, with the fields that later versions added to its records.
function withDefaults(value, kind) {
  if (value && kind.kind === "list") return value.map((one) => withDefaults(one, shape(kind.of)));
  if (!value || kind.kind !== "record" || kind.name === "Where") return value;
  const record = { ...emptyRecord(kind), ...value };
  for (const [name, node] of Object.entries(kind.fields)) record[name] = withDefaults(record[name], shape(node));
  return record;
}
