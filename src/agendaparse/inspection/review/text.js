// The left pane for a format without boxes: its blocks and tables. `DATA.blocks` has their numbers for each record.

const MAX_SHORT_CHARS = 80; // a longer text keeps its column wide enough to read
const TEXT_BLOCKS = new Map(); // the number of a block → { element, text, state, lines, file }

function showText(pageView) {
  const { page } = pageView;
  pageView.classList.add("text");
  const name = page.number ? `Page ${page.label || page.number}` : page.file;
  if (name) pageView.append(make("h2", {}, name));
  let lastLine = null;
  for (const block of page.blocks) {
    const [, text, state, number, lines, look] = block;
    const element = make("p", { className: state, block }, text);
    for (const style of ["heading", "bold"]) element.classList.toggle(style, Boolean(look[style]));
    element.classList.toggle("prose", text.length > MAX_SHORT_CHARS);
    if (lines && lines[0] !== lastLine) element.dataset.line = lastLine = lines[0];
    if (number) TEXT_BLOCKS.set(number, { element, text, state, lines, file: page.file });
    (look.table ? cellFor(pageView, look) : pageView).append(element);
  }
}

// The cell for the next block of a table. Blocks come in order, so it is the last cell or a new one.
function cellFor(pageView, { table, area }) {
  if (pageView.lastChild?.table !== table) pageView.append(make("section", { className: "cells", table }));
  const grid = pageView.lastChild;
  if (grid.lastChild?.area !== area) grid.append(make("div", { area, style: `grid-area: ${area}` }));
  return grid.lastChild;
}

// The numbers of the blocks that a record was read from. One that was added by hand may have only its lines or text.
function blocksOf(path) {
  const traced = DATA.blocks[formatPath(path)];
  if (traced) return traced;
  const places = (valueAt(path)?.where || []).filter((place) => place.lines);
  if (!places.length && actionAt(path) === "add") return onlyBlockWithTextOf(valueAt(path));
  return places.flatMap((place) => [...TEXT_BLOCKS.keys()].filter((number) => isAt(TEXT_BLOCKS.get(number), place)));
}

// A record that is added by hand starts with the whole text of the block that was clicked.
function onlyBlockWithTextOf(record) {
  const texts = ownTexts(record);
  const isWhole = (text) => texts.includes(text) || texts.includes(labelledClause(text).text);
  const numbers = [...TEXT_BLOCKS.keys()].filter((number) => isWhole(TEXT_BLOCKS.get(number).text));
  return numbers.length === 1 ? numbers : [];
}

function isAt({ lines, file }, place) {
  const isSameFile = !file || !place.file || file === place.file;
  return lines && isSameFile && lines[0] <= place.lines[1] && place.lines[0] <= lines[1];
}

// Highlights the blocks of a fact's record, or the one among them that has the whole of a printed value.
function markBlocks(path) {
  let numbers = [];
  for (let end = path.length; end > 0 && !numbers.length; end--) numbers = blocksOf(path.slice(0, end));
  const cited = numbers.map((number) => TEXT_BLOCKS.get(number)).filter(Boolean);
  if (!cited.length) return [];
  const query = fieldOfCell(path) ? "" : printedForm(valueAt(path));
  const holding = query && !shapeAt(path).enum ? cited.filter(({ text }) => comparable(text).includes(query)) : [];
  holding.sort((block, other) => isFurniture(block) - isFurniture(other) || block.text.length - other.text.length);
  const elements = (holding.length ? holding.slice(0, 1) : cited).map(({ element }) => element);
  for (const element of elements) element.classList.add("mark");
  return elements;
}

// Highlights the blocks on some lines, and scrolls to the first.
function markLines(lines) {
  const elements = [...TEXT_BLOCKS.values()].filter((block) => isAt(block, { lines })).map(({ element }) => element);
  for (const element of elements) element.classList.add("mark");
  if (elements.length) bringIntoView(elements[0]);
}

function isFurniture({ state }) {
  return state === "furniture";
}

// The paths of the records that were read from a block.
function factsFrom(number) {
  const facts = records().filter(({ path }) => blocksOf(path).includes(number));
  return likeliestFirst(facts.map(({ path }) => ({ path, size: blocksOf(path).length })));
}
