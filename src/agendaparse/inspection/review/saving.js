// The corrections file: writes the changes to it, and restores those of an earlier one.

let lastSaved = ""; // the changes in the last file, as JSON

function isUnsaved() {
  return JSON.stringify(correctionsFile().changes) !== lastSaved;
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
      const list = path.slice(0, -1);
      const read = keptRecords(list, original).map(mainWords);
      return { action, path: formatPath(list), read, value: savedValue(path), ...identityOf(list.slice(0, -1)) };
    }
    const owner = path.slice(0, Math.max(1, path.findLastIndex((step) => typeof step === "number") + 1));
    const known = { action, path: formatPath(path), ...identityOf(owner) };
    if (action === "strike" && typeof path.at(-1) === "number") return known;
    const value = action === "strike" ? null : savedValue(path); // a deleted field is saved as corrected to null
    return { ...known, action: "correct", read: originalValue(path), value };
  });
  const { sha256, name } = DATA.pack.source;
  return { sha256, name, agendaparse: DATA.version, changes: [...DATA.settled, ...changes], follows: DATA.follows };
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

function download() {
  const now = new Date().toISOString();
  const content = { saved: now, ...correctionsFile() };
  DATA.follows = [...DATA.follows, now]; // the next file supersedes this one
  const link = make("a", {
    href: URL.createObjectURL(new Blob([JSON.stringify(content, null, 1)], { type: "application/json" })),
    download: `${(DATA.pack.source.name || "paper").replace(/\.\w+$/, "")}-corrections.json`,
  });
  link.click();
  URL.revokeObjectURL(link.href);
  lastSaved = JSON.stringify(content.changes);
}

// Applies the changes that were saved earlier, as if they had just been made.
function restoreChanges() {
  for (const { action, steps, value } of DATA.changes) {
    const deleted = action === "correct" && value === null && isShownAsRecord(shapeAt(steps));
    if (action === "strike" || deleted) strike(steps);
    else if (action === "correct") correct(steps, withDefaults(value, shapeAt(steps)));
    else addRecord([...steps, valueAt(steps).length], withDefaults(value, shapeAt([...steps, 0])));
  }
  lastSaved = JSON.stringify(correctionsFile().changes);
}

// A saved value, with the fields that later versions added to its records.
function withDefaults(value, kind) {
  if (value && kind.kind === "list") return value.map((one) => withDefaults(one, shape(kind.of)));
  if (!value || kind.kind !== "record" || kind.name === "Where") return value;
  const record = { ...emptyRecord(kind), ...value };
  for (const [name, node] of Object.entries(kind.fields)) record[name] = withDefaults(record[name], shape(node));
  return record;
}
