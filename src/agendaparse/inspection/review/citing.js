// Gives an added record the words and the citation of the text that was clicked before Add.

const MAX_NAME_WORDS = 5; // a longer text that was clicked is not taken as a person's name
const MIN_SHARE_OF_CLICK = 0.5; // of the words of the shorter of a record and the text that it cites
const CLICKS = new Map(); // formatted path of an added record → the click that it started from
let lastClick = null; // the text and location that an added record gets

// `facts` are the paths of the records that were read from the text, and `y` is the height of the click on the screen.
function rememberClick(source, facts, y) {
  lastClick = { source, facts, depth: y + document.getElementById("pages").scrollTop };
}

// Whether the last click may be meant for a new record: it is in the same minute, or is recent and in view.
function isClickFor(path) {
  if (!lastClick) return false;
  const pane = document.getElementById("pages");
  const { top, bottom } = pane.getBoundingClientRect();
  const y = lastClick.depth - pane.scrollTop;
  const isInSameMinute = (fact) => path[2] === "items" && formatPath(fact.slice(0, 4)) === formatPath(path.slice(0, 4));
  return (!lastClick.isOld && top <= y && y <= bottom) || lastClick.facts.some(isInSameMinute);
}

function startFromClick(path, record) {
  CLICKS.delete(formatPath(path));
  if (!isClickFor(path)) return;
  CLICKS.set(formatPath(path), lastClick.source);
  const { block } = lastClick.source;
  const textField = ["text", "title", "interest"].find((name) => record[name] === "" || record[name] === null);
  if (isClause(path)) Object.assign(record, labelledClause(block));
  else if (textField) record[textField] = block;
  else if (record.person && block.split(" ").length <= MAX_NAME_WORDS) Object.assign(record.person, typedName(block));
}

// A record cites the click only while it has its words. The user may have clicked there just to move about.
function renewCitations() {
  for (const [key, { block, number, ...place }] of CLICKS) {
    const record = valueAt(parsePath(key));
    if (!record) continue;
    const isCited = isPrintedIn(record, block);
    record.where = isCited ? [place] : [];
    DATA.blocks[key] = isCited && number ? [number] : [];
  }
}

function isPrintedIn(record, block) {
  const name = record.person?.name ?? record.name;
  const wordsOf = (text) => text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
  if (name) return wordsOf(block).includes(wordsOf(name).at(-1));
  const printed = stemsOf(block);
  return ownTexts(record).some((text) => {
    const typed = stemsOf(text);
    const shared = typed.filter((stem) => printed.includes(stem)).length;
    return text === block || (shared > 0 && shared >= MIN_SHARE_OF_CLICK * Math.min(typed.length, printed.length));
  });
}

// After a change, the click may have been for that change or only to move about. Its panel stays, so that nothing moves.
function ageClick() {
  if (lastClick) lastClick.isOld = true;
  document.querySelector("#here > .cited")?.style.setProperty("visibility", "hidden");
}

function forgetClick() {
  lastClick = null;
  document.getElementById("here").hidden = true;
}
