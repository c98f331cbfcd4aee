// The labels of clauses, and where an added clause belongs among the others.

const BULLET = "•";
const PRINTED_LABEL = /^(?:\(?(\d{1,2}(?:\.\d+)*|[a-z]|[ivx]+)[.)]|(\d{1,2}(?:\.\d+)+)|[•●▪◦·*–-])\s+/i;
const ROMAN_DIGITS = { i: 1, v: 5, x: 10 };

function isClause(path) {
  return path.at(-2) === "clauses";
}

// "(iv) Note the rise" → { label: "iv", text: "Note the rise" }
function labelledClause(printed) {
  const match = printed.match(PRINTED_LABEL);
  return match ? { label: match[1] ?? match[2] ?? BULLET, text: printed.slice(match[0].length) } : { text: printed };
}

// A label is kept without its punctuation: "(iv)" → "iv"
function bareLabel(typed) {
  return typed.trim().replace(/^\((?=.)|(?<=.)[.)]$/g, "");
}

// The indices of a list of clauses in printed order, with those that are deleted.
function clauseOrder(list) {
  const clauses = valueAt(list);
  const order = [];
  for (const [at, clause] of clauses.entries()) {
    const next = originalValue([...list, at]) ? -1 : positionOf(clause, list, order);
    order.splice(next < 0 ? order.length : next, 0, at);
  }
  return order;
}

// An added clause takes the place of a deleted one that it repeats. Otherwise it goes before the first that is printed
// below it, or has a later label. It is -1 if there is none.
function positionOf(added, list, order) {
  const paths = order.map((at) => [...list, at]);
  const isDeleted = (path) => actionAt(path) === "strike";
  const isRepeated = ({ label, text }) => text === added.text || (label === added.label && label !== BULLET);
  const deleted = paths.findIndex((path) => isDeleted(path) && originalValue(path) && isRepeated(valueAt(path)));
  if (deleted >= 0) return deleted;
  const isSaved = (path) => !WITHDRAWN.has(formatPath(path));
  const saved = paths.filter(isSaved).map((path) => valueAt(path));
  const isRoman = [added, ...saved].every(({ label }) => /^[ivx]*$/i.test(label));
  const isLater = (clause) => (printedOrder(clause, added) || labelRank(clause, isRoman) - labelRank(added, isRoman)) > 0;
  return paths.findIndex((path) => isSaved(path) && isLater(valueAt(path)));
}

// Positive if one record is printed wholly below another, negative if above, and 0 if that is not known.
function printedOrder({ where: [one] }, { where: [other] }) {
  if (!one || !other) return 0;
  if (one.page !== other.page) return one.page - other.page;
  const [own, others] = [one, other].map(({ bbox, lines }) => (bbox ? [bbox[1], bbox[3]] : lines));
  if (!own || !others) return 0;
  if (own[0] > others[1]) return 1;
  return own[1] < others[0] ? -1 : 0;
}

// The number that a label stands for; NaN for a bullet.
function labelRank({ label }, isRoman) {
  if (!label) return NaN;
  if (!isRoman) return /^[a-z]$/i.test(label) ? parseInt(label, 36) - 9 : Number(label.split(".").at(-1));
  const digits = [...label.toLowerCase()].map((digit) => ROMAN_DIGITS[digit]);
  return digits.reduce((sum, digit, at) => (digit < digits[at + 1] ? sum - digit : sum + digit), 0);
}
