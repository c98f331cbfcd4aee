// Checks values by the schema of the data model, so that the page saves only what `parse` reads in the same way.

const FIRST_YEAR = 1800;
const LAST_YEAR = 2099;

// The first thing that is wrong in a value, as { path, message }; null if nothing is.
function problemIn(value, node, path) {
  if (value === null && node.anyOf) return null;
  const kind = shape(node);
  const message = messageFor(value, kind, path);
  if (message) return { path, message };
  if (kind.kind === "value") return null;
  for (const [name, part] of Object.entries(value)) {
    const partNode = kind.of ?? kind.fields[name];
    const partPath = [...path, kind.kind === "list" ? Number(name) : name];
    if (!partNode || actionAt(partPath) === "strike" || partNode === kind.fields?.where) continue;
    const problem = problemIn(part, partNode, partPath);
    if (problem) return problem;
  }
  return null;
}

// What to enter instead of a value, whatever its parts are; "" if it is valid.
function messageFor(value, kind, path) {
  if (kind.enum) return kind.enum.includes(value) ? "" : `Choose one of: ${kind.enum.map(spaced).join(", ")}.`;
  if (kind.type === "integer") return messageForNumber(value, kind.minimum ?? 0, path);
  if (kind.format === "date") return messageForDate(value);
  if (kind.pattern) return new RegExp(kind.pattern).test(value) ? "" : "Enter a complete time, such as 19:30 or 7.30 pm.";
  if (kind.name === "PageRange") return value?.first <= value?.last ? "" : "Enter a page, or a range such as 5-12.";
  const isRequiredText = kind.type === "string" && !("default" in kind) && !isCell(path);
  return value === null || (value === "" && isRequiredText) ? "This cannot be empty." : "";
}

function messageForNumber(value, least, path) {
  if (!Number.isSafeInteger(value) || value < least) return `Enter a whole number, ${least} or more.`;
  if (path.at(-1) !== "motion_index") return "";
  const motion = valueAt([...path.slice(0, -3), "motions", value]);
  return motion?.outcome === "carried" ? "" : "Enter the position of a carried motion in this minute, from 0.";
}

function messageForDate(text) {
  const exists = isDate(text) && new Date(text).toJSON()?.startsWith(text);
  if (!exists) return "Enter a date that exists, with the day first and four digits in its year.";
  const year = Number(text.slice(0, 4));
  return FIRST_YEAR <= year && year <= LAST_YEAR ? "" : `Enter a year from ${FIRST_YEAR} to ${LAST_YEAR}.`;
}

function isCell(path) {
  return shapeAt(path.slice(0, -1)).kind !== "record";
}

// The first problem in what would be saved, such as a new record without its name.
function firstProblem() {
  const written = savedChanges().filter(({ action }) => action !== "strike");
  return written.map(({ path }) => problemIn(valueAt(path), nodeAt(path), path)).find(Boolean);
}
