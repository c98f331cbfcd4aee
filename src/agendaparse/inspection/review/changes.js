// The user's changes to the pack. Nothing here touches the page.
// Indices stay stable while the page is open: a deleted record stays in its list, and an added one goes at the end.

const CHANGES = new Map(); // formatted path → { action, path }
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
  return CHANGES.get(formatPath(path))?.action;
}

// Whether a field is part of a new record, and so is saved with that record.
function isInsideAddition(path) {
  return path.some((_, end) => ["add", "correct"].includes(actionAt(path.slice(0, end))));
}

function correct(path, value) {
  setValue(path, value);
  if (isInsideAddition(path)) return;
  if (JSON.stringify(value) === JSON.stringify(originalValue(path))) CHANGES.delete(formatPath(path));
  else CHANGES.set(formatPath(path), { action: "correct", path });
}

function strike(path) {
  CHANGES.set(formatPath(path), { action: "strike", path });
}

function addRecord(path, record) {
  setValue(path, record);
  CHANGES.set(formatPath(path), { action: "add", path });
}

// Takes a change back. A restored record keeps the changes inside it, and an added one leaves a gap in its list.
function undo(path) {
  if (actionAt(path) !== "strike") setValue(path, structuredClone(originalValue(path) ?? null));
  CHANGES.delete(formatPath(path));
  for (const [key, change] of CHANGES) if (valueAt(change.path) === undefined) CHANGES.delete(key);
}

// The changes, without those inside a record that is itself added or deleted.
function savedChanges() {
  return [...CHANGES.values()].filter(({ path }) => !path.some((_, end) => actionAt(path.slice(0, end))));
}

// The records of a list, without deleted ones.
function keptRecords(path) {
  return valueAt(path).filter((record, at) => record && actionAt([...path, at]) !== "strike");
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
