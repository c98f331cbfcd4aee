// Gives an added record the words and the citation of the text that was clicked before Add.

const MAX_NAME_WORDS = 5; // a longer text that was clicked is not taken as a person's name
const MIN_SHARE_OF_CLICK = 0.5; // of the words of the shorter of a record and the text that it cites
const CLICKS = new Map(); // formatted path of an added record → the click that it started from
let lastClick = null; // the text and location that the next added record gets

function startFromClick(path, record) {
  CLICKS.delete(formatPath(path));
  if (!lastClick) return;
  CLICKS.set(formatPath(path), lastClick);
  const { block } = lastClick;
  const textField = ["text", "title", "interest"].find((name) => record[name] === "" || record[name] === null);
  if (textField) record[textField] = block;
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

function forgetClick() {
  lastClick = null;
  document.getElementById("here").hidden = true;
}
