// What follows from the user's changes when the paper is parsed with them. Nothing here touches the page.
// The rules are those of `corrections/motions.py` and `matching/derived/`. Where these need the parser's grammar, the
// value is only marked as open.

const MIN_SHARE_OF_MOTION = 0.75; // of the words of the longer of a motion and the decision that records it
const STEM_LETTERS = 5; // "approve" and "approval" are one word
const SMALL_WORDS = new Set(["that", "the", "and", "for", "with", "this", "was", "were", "agreed", "resolved"]);
const READ_FOR_DEFERRAL = ["title", "paragraphs", "motions", "resolutions", "applications"];

const CONSEQUENCES = new Map(); // formatted path → { path, note }, with a `value`, `isGone` or `isOpen`
const RECORDED = new Map(); // formatted path of a motion that now decides → { path, text, isNew } of its decision

// A value as the result will have it. Of a record, only its own fields are renewed.
function shownValue(path) {
  const value = valueAt(path);
  const consequence = CONSEQUENCES.get(formatPath(path));
  if (consequence && "value" in consequence) return consequence.value;
  if (!value?.where) return value;
  const own = ["text", "motion_index"].filter((name) => name in value);
  return { ...value, ...Object.fromEntries(own.map((name) => [name, shownValue([...path, name])])) };
}

function follow(path, value, note) {
  if (value !== shownValue(path)) CONSEQUENCES.set(formatPath(path), { path, value, note });
}

function drop(path, note) {
  CONSEQUENCES.set(formatPath(path), { path, isGone: true, note });
}

function leaveOpen(path, note) {
  CONSEQUENCES.set(formatPath(path), { ...CONSEQUENCES.get(formatPath(path)), path, isOpen: true, note });
}

// The paths of the records of a list that the result will have.
function keptPaths(list) {
  const paths = valueAt(list).map((_, at) => [...list, at]);
  return paths.filter((own) => actionAt(own) !== "strike" && !CONSEQUENCES.get(formatPath(own))?.isGone);
}

// Whether the user added a record, or corrected one of its own fields.
function isWritten(path) {
  return !originalValue(path) || Object.keys(valueAt(path)).some((name) => actionAt([...path, name]));
}

function findConsequences() {
  CONSEQUENCES.clear();
  RECORDED.clear();
  for (const path of changedRecords("reports", "recommendations")) followWording(path);
  for (const minute of changedRecords("minutes", "items")) {
    const motions = keptPaths([...minute, "motions"]);
    if (originalValue(minute)) {
      unlinkFailedMotions(minute);
      for (const motion of motions) recordMotion(motion);
    }
    const decisions = keptPaths([...minute, "resolutions"]);
    decisions.forEach(followWording);
    motions.forEach(followSource);
    decisions.forEach(followMotion);
    openDeferral(minute);
  }
  for (const { action, path } of savedChanges()) if (action === "correct") openRunningText(path);
}

// The paths of the minutes or recommendations that are new, or have a change in them.
function changedRecords(papers, name) {
  const changed = new Set(savedChanges().map(({ path }) => formatPath(path.slice(0, 4))));
  const paths = keptPaths([papers]).flatMap((paper) => keptPaths([...paper, name]));
  return paths.filter((path) => changed.has(formatPath(path)) || !originalValue(path));
}

// The path of the motion that a decision records, or null.
function motionOf(decision) {
  const index = shownValue([...decision, "motion_index"]);
  return index === null ? null : [...decision.slice(0, -2), "motions", index];
}

function unlinkFailedMotions(minute) {
  for (const decision of keptPaths([...minute, "resolutions"]).filter(motionOf)) {
    const motion = motionOf(decision);
    const hasFailed = originalValue(motion)?.outcome === "carried" && valueAt(motion).outcome !== "carried";
    if (valueAt(motion) && actionAt(motion) !== "strike" && !hasFailed) continue;
    const reason = hasFailed ? "its motion is not carried" : "its motion is deleted";
    if (valueAt(decision).basis === "motion" && !isWritten(decision)) drop(decision, `Goes, because ${reason}.`);
    else follow([...decision, "motion_index"], null, `Emptied, because ${reason}.`);
  }
}

function decides(motion) {
  return motion?.outcome === "carried" && !["amendment", "procedural"].includes(motion.kind);
}

// Links a carried motion to a decision with its words, if the user has brought them together. A motion that the user
// has carried gets a decision of its own if there is none.
function recordMotion(path) {
  const { text } = valueAt(path);
  const decisions = keptPaths([...path.slice(0, -2), "resolutions"]);
  if (!text || !decides(valueAt(path)) || decisions.some((own) => motionOf(own)?.at(-1) === path.at(-1))) return;
  const isNew = !decides(originalValue(path));
  const free = decisions.filter((own) => !motionOf(own) && (isNew || !originalValue(own)));
  const same = free.find((own) => valueAt(own).text === text) ?? free.find((own) => restates(valueAt(own).text, text));
  if (same) follow([...same, "motion_index"], path.at(-1), "Linked to the motion that has the same words.");
  if (isNew) RECORDED.set(formatPath(path), { path, text: same ? valueAt(same).text : text, isNew: !same });
}

function restates(text, other) {
  const [fewer, more] = [stemsOf(text), stemsOf(other)].sort((one, two) => one.length - two.length);
  return more.length > 0 && fewer.filter((stem) => more.includes(stem)).length >= MIN_SHARE_OF_MOTION * more.length;
}

function stemsOf(text) {
  const words = text.toLowerCase().match(/\p{L}{3,}|\p{N}+/gu) ?? [];
  return [...new Set(words.filter((word) => !SMALL_WORDS.has(word)).map((word) => word.slice(0, STEM_LETTERS)))];
}

// The texts of the decisions that a list gains from motions.
function newDecisions(list) {
  const isInList = ({ path }) => formatPath([...path.slice(0, -2), "resolutions"]) === formatPath(list);
  return [...RECORDED.values()].filter((one) => one.isNew && isInList(one)).map(({ text }) => text);
}

// A substantive motion that is not printed again has the words of its original, or of its decision.
function followSource(motion) {
  const { kind, text } = valueAt(motion);
  const source = DATA.wordings[formatPath(motion)];
  const path = [...motion, "text"];
  if (kind !== "substantive" || actionAt(path) || (text && !source)) return;
  const record = source && [...motion.slice(0, -2), ...source];
  if (record) follow(path, actionAt(record) === "strike" ? null : shownValue([...record, "text"]));
  leaveOpen(path, "Parsing takes this again from the original motion or from the decision.");
}

// A decision that only repeats its motion has the motion's new words.
function followMotion(decision) {
  const motion = motionOf(decision);
  const { basis, text } = shownValue(decision);
  if (basis !== "motion" || !motion || !originalValue(motion) || text !== originalValue(decision)?.text) return;
  const moved = shownValue([...motion, "text"]);
  if (moved && moved !== originalValue(motion).text) {
    follow([...decision, "text"], moved, "Follows its motion.");
    followWording(decision);
  }
  if (CONSEQUENCES.get(formatPath([...motion, "text"]))?.isOpen) leaveOpen([...decision, "text"], "Follows its motion.");
}

// The paragraphs that a corrected fact was read from get its words, by the rules of `corrections/full_text/`.
function openRunningText(path) {
  if (shapeAt(path).enum) return;
  const read = isTableField(path) ? changedCells(path).map(rowAsRead) : [originalValue(path)];
  const texts = read.map((value) => value?.name ?? value).filter((text) => typeof text === "string" && comparable(text));
  const isCopy = (paragraph) => texts.some((text) => textsOverlap(comparable(originalValue(paragraph)), comparable(text)));
  for (const paragraph of runningTextAround(path).filter((own) => !actionAt(own) && isCopy(own))) {
    leaveOpen(paragraph, "If the words that you corrected were misread, parsing also corrects them here.");
  }
}

function rowAsRead(cell) {
  return originalValue(cell.slice(0, -1)).join?.(" ");
}

// The paths of the texts of the parsed paragraphs in a fact's minute or report.
function runningTextAround(path) {
  const parsedIn = (list) => keptPaths(list).filter((own) => originalValue(own));
  let paragraphs = [];
  if (path[0] === "minutes" && path[2] === "items") paragraphs = parsedIn([...path.slice(0, 4), "paragraphs"]);
  else if (path[0] === "reports") {
    const report = path.slice(0, 2);
    const inParts = parsedIn([...report, "content"]).flatMap((part) => parsedIn([...part, "paragraphs"]));
    paragraphs = [...inParts, ...parsedIn([...report, "implications"])];
  }
  return paragraphs.map((paragraph) => [...paragraph, "text"]);
}

function openDeferral(minute) {
  const path = [...minute, "deferred"];
  const isReadAgain = (change) =>
    formatPath(change.path.slice(0, 4)) === formatPath(minute) && READ_FOR_DEFERRAL.includes(change.path[4]);
  const isOpen = originalValue(minute) ? !actionAt(path) && savedChanges().some(isReadAgain) : valueAt(path) === null;
  if (isOpen) leaveOpen(path, "Parsing works this out again from the corrected minute.");
}
