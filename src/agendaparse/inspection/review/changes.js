// The user's changes to the pack. Nothing here touches the page.
// Indices stay stable while the page is open: a deleted record stays in its list, and an added one goes at the end.

const CHANGES = new Map(); // formatted path → { action, path }
const WITHDRAWN = new Set(); // the formatted paths of added records that are deleted, and so are not saved
let original = null; // a copy of the pack as parsed, made at the first change

function originalValue(path) {
  return original ? valueAt(path, original) : valueAt(path);
}

function setValue(path, value) {
  original ??= structuredClone(DATA.pack);
  valueAt(path.slice(0, -1))[path.at(-1)] = value;
  RECORDS.length = 0;
}

function actionAt(path) {
  const key = formatPath(path);
  return WITHDRAWN.has(key) ? "strike" : CHANGES.get(key)?.action;
}

// Whether a field is part of a new record, and so is saved with that record.
function isInsideAddition(path) {
  return path.some((_, end) => ["add", "correct"].includes(CHANGES.get(formatPath(path.slice(0, end)))?.action));
}

function correct(path, value) {
  setValue(path, value);
  if (isInsideAddition(path)) return;
  if (JSON.stringify(value) === JSON.stringify(originalValue(path))) CHANGES.delete(formatPath(path));
  else CHANGES.set(formatPath(path), { action: "correct", path });
}

function strike(path) {
  if (originalValue(path)) CHANGES.set(formatPath(path), { action: "strike", path });
  else WITHDRAWN.add(formatPath(path));
}

function addRecord(path, record) {
  setValue(path, record);
  CHANGES.set(formatPath(path), { action: "add", path });
}

// Takes a change back. A restored record keeps the changes inside it, and an added one is only deleted.
function undo(path) {
  if (WITHDRAWN.delete(formatPath(path))) return;
  if (fieldOfCell(path)) return correctCell(path, originalValue(path));
  const isAdded = actionAt(path) === "add" || (!originalValue(path) && isShownAsRecord(shapeAt(path)));
  if (isAdded && canDelete(path)) return strike(path);
  if (actionAt(path) !== "strike") setValue(path, structuredClone(originalValue(path) ?? null));
  CHANGES.delete(formatPath(path));
  for (const [key, change] of CHANGES) if (valueAt(change.path) === undefined) CHANGES.delete(key);
}

function undoAll() {
  if (original) DATA.pack = structuredClone(original);
  CHANGES.clear();
  WITHDRAWN.clear();
  RECORDS.length = 0;
}

// The changes, without those inside a record that is itself added or deleted.
// Given a deleted record, they are those that it will have again if it is restored.
function savedChanges(deleted = []) {
  const ownerOf = (path) => path.slice(0, Math.max(0, path.findLastIndex((_, end) => actionAt(path.slice(0, end)))));
  const isSaved = (path) => !WITHDRAWN.has(formatPath(path)) && formatPath(ownerOf(path)) === formatPath(deleted);
  return [...CHANGES.values()].filter(({ path }) => isSaved(path));
}

// The records of a list, without deleted ones.
function keptRecords(path) {
  return valueAt(path).filter((_, at) => actionAt([...path, at]) !== "strike");
}

// The records of a list that come before an index in the saved file: the parsed ones, and the added ones that are kept.
function savedBefore(list, index) {
  return valueAt(list).filter((_, at) => at < index && !WITHDRAWN.has(formatPath([...list, at])));
}

// A record with the defaults of the schema. Its required texts are still to be filled in.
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
