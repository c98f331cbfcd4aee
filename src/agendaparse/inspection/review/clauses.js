// Keeps a decision or recommendation and its clauses in one wording, by the rules of `matching/derived/clauses.py`.

// Gives the clauses the words of a corrected text, or else the text the words of its corrected clauses.
function followWording(path) {
  const earlier = originalValue(path);
  if (!earlier?.clauses.length) return;
  const text = shownValue([...path, "text"]);
  if (text === earlier.text) follow([...path, "text"], textForClauses(path, earlier), "Follows its clauses.");
  else followText(path, earlier, text);
}

// Makes a change. If it is to a clause, the words of added clauses join the whole text. Those of deleted ones leave it,
// unless the user has typed it. This is a correction of its own, which can be undone.
function changeWithText(path, change) {
  if (!path.slice(0, -1).includes("clauses")) return change();
  const record = path.slice(0, path.indexOf("clauses"));
  const text = [...record, "text"];
  const isFollowing = originalValue(record) && valueAt(text) === textOfAllClauses(record);
  const typed = withoutAddedClauses(record, valueAt(text));
  change();
  renewCitations(); // which give an added clause its place
  correct(text, isFollowing ? textOfAllClauses(record) : withAddedClauses(record, typed));
  showConsequence(text);
}

// The parsed text, without its deleted clauses and with the added ones.
function textOfAllClauses(path) {
  const earlier = originalValue(path);
  const kept = textOfKeptClauses(path);
  const shown = kept === earlier.text ? textForClauses(path, earlier) : kept;
  const whole = withAddedClauses(path, shown);
  return whole === shown ? kept : whole;
}

// The clauses that are not deleted, in printed order, as { label, text, isAdded }. An added one needs a label and words.
function clausesInOrder(path) {
  const paths = clauseOrder([...path, "clauses"]).map((at) => [...path, "clauses", at]);
  const kept = paths.filter((own) => actionAt(own) !== "strike");
  return kept.map((own) => ({ ...valueAt(own), isAdded: !originalValue(own) })).filter(({ label, text }) => label && text);
}

function addedClauses(path) {
  return clausesInOrder(path).filter(({ isAdded }) => isAdded);
}

// A text with each added clause that it lacks, before the clause that comes next or else at the end.
function withAddedClauses(path, text) {
  let whole = text;
  let next = text.length; // where the clause after this one starts, with its label
  for (const clause of clausesInOrder(path).reverse()) {
    const isMissing = clause.isAdded && !text.includes(clause.text);
    const at = whole.slice(0, next).lastIndexOf(clause.text);
    if (isMissing) {
      const before = whole.slice(0, next).trimEnd();
      whole = [before, printedClause(path, clause), whole.slice(next).trimStart()].filter(Boolean).join(" ");
      next = before.length;
    } else if (at >= 0) next = startWithLabel(whole, at, clause.label);
  }
  return whole;
}

function startWithLabel(text, position, label) {
  const start = wordBefore(text, position);
  return text.slice(start, position).includes(label) ? start : position;
}

function withoutAddedClauses(path, text) {
  const printed = addedClauses(path).map((clause) => printedClause(path, clause));
  const missing = printed.filter((words) => !originalValue(path)?.text.includes(words));
  return missing.reduce((rest, words) => `${rest} `.replace(`${words} `, "").trimEnd(), text);
}

// A clause after its label, which is punctuated like that of the last parsed clause: "c." after "b.".
function printedClause(path, { label, text }) {
  if (!/^[\p{L}\p{N}].*(?<![.)])$/u.test(label)) return `${label} ${text}`; // a bullet
  const earlier = originalValue(path);
  const span = earlier && spansOf(earlier).at(-1);
  const printed = span ? earlier.text.slice(wordBefore(earlier.text, span.start), span.start).trim() : "";
  const lastLabel = earlier?.clauses.at(-1)?.label;
  return `${printed.includes(lastLabel) ? printed.split(lastLabel).join(label) : `(${label})`} ${text}`;
}

// The text without its deleted clauses. It stays whole if all are deleted, which only says that it has no clauses.
function textOfKeptClauses(path) {
  const earlier = originalValue(path);
  const spans = spansOf(earlier);
  const isAddedAgain = ({ label, text }) => addedClauses(path).some((added) => added.label === label && added.text === text);
  const isKept = (own) => actionAt(own) !== "strike" || isAddedAgain(valueAt(own));
  const kept = [...spans.keys()].filter((at) => isKept([...path, "clauses", at]));
  if (!kept.length || kept.length === spans.length) return earlier.text;
  const opening = earlier.text.slice(0, wordBefore(earlier.text, spans[0].start));
  const parts = kept.map((at) => {
    const label = earlier.text.slice(at ? spans[at - 1].end : opening.length, spans[at].start);
    const own = at === kept[0] ? label.replace(/^[\s;,.]*((and|or)\s+)?/i, "") : label;
    return own + valueAt([...path, "clauses", at, "text"]);
  });
  return opening + parts.join("") + earlier.text.slice(spans.at(-1).end);
}

// Where the word before some position starts. Before a clause, that is its label.
function wordBefore(text, position) {
  return text.slice(0, Math.max(position - 1, 0)).lastIndexOf(" ") + 1;
}

function textForClauses(path, earlier) {
  return spansOf(earlier).reduceRight((text, { start, end }, at) => {
    const own = [...path, "clauses", at];
    const before = earlier.clauses[at].text;
    const words = actionAt(own) === "strike" ? before : valueAt(own).text;
    const wasCutShort = words.includes(before) && earlier.text.includes(words);
    const isCutOff = (added) => before.includes(added.text) && !words.includes(added.text);
    const isDivided = before.includes(words) && addedClauses(path).some(isCutOff);
    return wasCutShort || isDivided ? text : text.slice(0, start) + words + text.slice(end);
  }, earlier.text);
}

function followText(path, earlier, text) {
  const clauses = keptPaths([...path, "clauses"]);
  const texts = cutAtLabels(earlier, beforeAddedClauses(path, text));
  if (texts.length) {
    const untouched = clauses.filter((own) => originalValue(own) && !actionAt([...own, "text"]));
    for (const own of untouched) follow([...own, "text"], texts[own.at(-1)], "Follows the whole text.");
  } else if (!clauses.some(isWritten) && !clauses.every((own) => text.includes(valueAt(own).text))) {
    for (const own of clauses) drop(own, "Goes, because the text no longer has these clauses.");
  }
}

// A text up to the label of the first added clause, so that the clause before does not take its words.
function beforeAddedClauses(path, text) {
  const starts = addedClauses(path).flatMap(({ label, text: words }) => {
    const at = text.lastIndexOf(words);
    const start = wordBefore(text, at);
    return at > 0 && text.slice(start, at).includes(label) ? [start] : [];
  });
  return text.slice(0, Math.min(text.length, ...starts)).trimEnd();
}

// Where each clause is in the text. There are none if any is not in it.
function spansOf({ text, clauses }) {
  const spans = [];
  for (const clause of clauses) {
    const start = text.indexOf(clause.text, spans.at(-1)?.end ?? 0);
    if (start < 0) return [];
    spans.push({ start, end: start + clause.text.length });
  }
  return spans;
}

// The words of each clause in a new text. There are none unless it has the same labels and closing words.
function cutAtLabels(earlier, text) {
  const spans = spansOf(earlier);
  if (!spans.length) return [];
  const closing = earlier.text.slice(spans.at(-1).end);
  const first = wordBefore(earlier.text, spans[0].start);
  const labels = spans.map((span, at) => findAgain(earlier.text, at ? spans[at - 1].end : first, span.start, text));
  if (!text.endsWith(closing) || labels.includes(null)) return [];
  const texts = labels.map(({ end }, at) => text.slice(end, labels[at + 1]?.start ?? text.length - closing.length).trim());
  return texts.every(Boolean) ? texts : [];
}

// Where a new text has what stood before a clause of the old one, such as " and (b) ", if it has it as often.
function findAgain(old, start, end, text) {
  if (end === 0) return { start, end };
  const label = old.slice(start, end);
  if (!label.trim() || old.split(label).length !== text.split(label).length) return null;
  const found = text.split(label).slice(0, old.slice(0, start).split(label).length).join(label).length;
  return { start: found, end: found + label.length };
}
