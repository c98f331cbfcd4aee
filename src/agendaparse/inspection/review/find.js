// Finds words in the parsed data, and pages by their number.

const MAX_MATCHES = 120; // that are listed
let shownMatches = []; // { button, show }
let currentMatch = null; // the position of the one that Enter last showed

// Searches the facts, the diagnostics and the text that is in no field. Whole words come first.
function showMatches(text) {
  const query = comparable(text);
  const found = document.getElementById("found");
  found.hidden = query.length < (/^\d+$/.test(query) ? 1 : 2);
  shownMatches = [];
  currentMatch = null;
  if (found.hidden) return;
  forgetClick();
  const whole = wholeWords(text);
  const matches = [...factMatches(query, whole), ...cellMatches(query), ...unclaimedMatches(query)];
  const best = matches.sort((one, other) => whole.test(other.wording) - whole.test(one.wording)).slice(0, MAX_MATCHES);
  const listed = best.map((match) => listedMatch(match, snippet(match.wording, text, whole)));
  shownMatches = [...pageMatches(text.trim()), ...listed];
  const count = matches.length === 1 ? "1 match" : `${matches.length} matches`;
  const note = make("p", { className: "cited" }, best.length < matches.length ? `${best.length} of ${count}` : count);
  found.replaceChildren(note, ...shownMatches.map(({ button }) => button));
  found.scrollTop = 0;
}

// A pattern for the words of a text, where they are not parts of longer words.
function wholeWords(text) {
  const letter = "\\p{L}\\p{N}";
  const words = text.match(/[\p{L}\p{N}]+/gu);
  return new RegExp(`(?<![${letter}])${words.join(`[^${letter}]+`)}(?![${letter}])`, "iu");
}

function factMatches(query, whole) {
  const diagnostics = DATA.pack.diagnostics.map((record, at) => indexed(record, ["diagnostics", at]));
  return [...records(), ...diagnostics].flatMap(({ path, texts }) => {
    const hits = texts.filter(({ key }) => key.includes(query)).map(({ wording }) => wording);
    if (!hits.length) return [];
    const wording = hits.find((hit) => whole.test(hit)) ?? hits[0];
    return [{ wording, path, place: `${breadcrumbs(path)} ${pageLabel(path)}`, show: () => showFact(path) }];
  });
}

// The cells of tables, and those of a RAG row or title block that no other field has.
function cellMatches(query) {
  const isHit = (wording) => comparable(wording).includes(query);
  const match = (record, path, wording, name) => {
    const place = `${breadcrumbs(record)} ${pageLabel(record)} · ${name}`;
    return { wording, path, place, show: () => showFact(path) };
  };
  return records().flatMap(({ path, record, texts }) => {
    if (isTable(path)) {
      const cells = textCells(path).filter((cell) => isHit(valueAt(cell)));
      return cells.map((cell) => match(path, cell, valueAt(cell), cellName(cell)));
    }
    const field = ["cells", "header"].find((name) => record[name]);
    if (!field || texts.some(({ key }) => key.includes(query))) return [];
    const cells = Object.entries(record[field]).filter(([, wording]) => isHit(wording));
    return cells.map(([name, wording]) => match(path, [...path, field], wording, name));
  });
}

function unclaimedMatches(query) {
  return DATA.pages.flatMap((page) =>
    page.blocks
      .filter(([box, , state, number]) => (box || number) && state === "unclaimed")
      .filter(([, wording]) => comparable(wording).includes(query))
      .map(([box, wording, , number]) => ({
        wording,
        place: page.number ? `In no field, PDF page ${page.number}` : "In no field",
        show: () => bringIntoView(markBlock(page, box, number)),
      })),
  );
}

function pageMatches(text) {
  return DATA.pages
    .filter(({ number, label }) => number && [label, String(number)].includes(text))
    .map((page) =>
      listedMatch(
        { place: "", show: () => PAGE_VIEWS.get(page.number).scrollIntoView() },
        page.label === text ? `Printed page ${page.label}` : `PDF page ${page.number}`,
      ),
    );
}

// A click on a fact closes the list and opens the fact. Other matches are only shown in the paper.
function listedMatch({ path, place, show }, caption) {
  const parts = [caption, make("span", { className: "cited" }, place)];
  const button = path ? factLink(path, ...parts) : make("button", { type: "button", onclick: show }, ...parts);
  return { button, show };
}

// The text around a match, with the match highlighted.
function snippet(wording, text, whole) {
  const match = whole.exec(wording);
  const at = match?.index ?? wording.toLowerCase().indexOf(text.trim().toLowerCase());
  if (at < 0) return make("span", { className: "headline" }, wording);
  const [from, end] = [Math.max(0, wording.lastIndexOf(" ", at - 20)), at + (match?.[0] ?? text.trim()).length];
  return make(
    "span",
    { className: "headline" },
    (from ? "…" : "") + wording.slice(from, at),
    make("mark", {}, wording.slice(at, end)),
    wording.slice(end),
  );
}

// Shows the next or previous match, and leaves the focus in the box.
function stepThroughMatches(step) {
  if (!shownMatches.length) return;
  const from = currentMatch ?? (step > 0 ? -1 : 0);
  currentMatch = (from + step + shownMatches.length) % shownMatches.length;
  for (const [at, { button }] of shownMatches.entries()) button.ariaCurrent = at === currentMatch;
  shownMatches[currentMatch].button.scrollIntoView({ block: "nearest" });
  shownMatches[currentMatch].show();
}

function closeFind() {
  document.getElementById("find").value = "";
  showMatches("");
}

document.getElementById("find").addEventListener("input", (event) => showMatches(event.target.value));
