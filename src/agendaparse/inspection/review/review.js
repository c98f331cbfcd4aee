// Links the two panes: selecting a fact highlights its source, and clicking a page shows the facts extracted there.

const MAX_LINKED_FACTS = 8; // listed for one click
const MAX_AREA_SHARE = 0.3; // of a page; a click outside all text ignores facts that cover more
const RECORDS = []; // { path, record, texts } for every record; filled on first use

function records() {
  if (!RECORDS.length) collectRecords(DATA.pack, []);
  return RECORDS;
}

function collectRecords(value, path) {
  if (value === null || typeof value !== "object" || READ_ONLY.has(path[0])) return;
  if (value.post_nominals) return; // a person is listed under the record that contains it
  if (value.where && path.length) RECORDS.push(indexed(value, path));
  for (const [name, child] of Object.entries(value)) {
    if (name !== "where" && name !== "source")
      collectRecords(child, [...path, Array.isArray(value) ? Number(name) : name]);
  }
}

function indexed(record, path) {
  return { path, record, texts: ownTexts(record).map((wording) => ({ wording, key: comparable(wording) })) };
}

// The texts and names of a record, also those in its lists, without nested records or a table's headings.
function ownTexts(record) {
  const skipped = record?.colours ? TABLE_FIELDS : ["basis"];
  const values = Object.entries(record || {}).flatMap(([name, value]) => (skipped.includes(name) ? [] : value));
  return values.flatMap((value) => (typeof value === "string" ? value : value?.post_nominals ? personName(value) : []));
}

let selected = null; // the path of the selected fact

function select(path, keepScroll = false) {
  selected = path;
  document.getElementById("quote").hidden = false;
  for (const old of document.querySelectorAll(".selected")) old.classList.remove("selected");
  elementAt(path)?.classList.add("selected");
  // So that the URL can be bookmarked. In a notebook the page has none.
  if (location.protocol !== "about:") history.replaceState(null, "", `#${formatPath(path)}`);
  mark(path, keepScroll);
}

// Opens and selects a fact, and returns its element. With `keepScroll`, the pages do not move.
function showFact(path, keepScroll = false) {
  const element = reveal(path);
  select(path, keepScroll);
  (element?.querySelector("summary") ?? element)?.scrollIntoView({ block: "center", inline: "center" });
  return element;
}

function goTo(path, keepScroll = false) {
  closeFind();
  return showFact(path, keepScroll);
}

function onPageClick(pageView, event) {
  const { page } = pageView;
  const frame = pageView.getBoundingClientRect();
  const x = ((event.clientX - frame.left) / frame.width) * page.width;
  const y = ((event.clientY - frame.top) / frame.height) * page.height;
  const block = page.width
    ? page.blocks
        .filter(([box]) => box && containsPoint(box, x, y))
        .sort((one, other) => area(one[0]) - area(other[0]))[0]
    : event.target.block;
  const [bbox, text, state, number, lines] = block || [];
  closeFind();
  forgetClick();
  const paths = page.width ? factsAt(page, x, y, block ? 1 : MAX_AREA_SHARE) : factsFrom(number);
  if (block) rememberClick({ page: page.number, label: page.label, bbox, lines, block: text, number }, paths, event.clientY);
  showClickedBlock(block, paths);
  if (paths.length) {
    const element = showFact(fieldMatching(paths[0], block), true);
    // Delete acts on the record in focus. Shaded text and margins lie inside a record, but do not stand for it.
    if (editing && state === "claimed" && element?.matches(".record")) focusFact(element);
  } else if (bbox) markBlock(page, bbox);
  else clearMarks();
}

// The path of the record's cell or field that matches a block, or else of the record.
function fieldMatching(path, block) {
  const printed = block && isTable(path) && printedCells(path, block[1]).find((one) => one.block === block);
  if (printed) return printed.cell;
  const query = comparable(block?.[1] || "");
  const fields = Object.entries(valueAt(path)).filter(
    ([, value]) => typeof value === "string" && value.length >= MIN_MATCH_CHARS,
  );
  const wording = fields.filter(([, value]) =>
    textsOverlap(query, comparable(isDate(value) ? formatDate(value) : value)),
  );
  const most = wording.sort(([, one], [, other]) => other.length - one.length)[0];
  return most && typeof path.at(-1) !== "number" ? [...path, most[0]] : path;
}

function factsAt(page, x, y, widest) {
  const most = widest * page.width * page.height;
  const found = records().flatMap(({ path, record }) =>
    record.where
      .filter(
        (place) =>
          place.page === page.number && place.bbox && containsPoint(place.bbox, x, y) && area(place.bbox) <= most,
      )
      .map((place) => ({ path, size: area(place.bbox) })),
  );
  return likeliestFirst(found);
}

// The paths of the facts at a click, given as { path, size }. The smallest is first, and of equals a decision or else
// the innermost. A paragraph only holds the words, so it comes after the other facts that were read from it.
function likeliestFirst(facts) {
  const isDecision = ({ path }) => ["resolutions", "recommendations"].includes(path.at(-2));
  const isParagraph = (path) => path.includes("paragraphs") || path.includes("content");
  facts.sort((one, two) => one.size - two.size || isDecision(two) - isDecision(one) || two.path.length - one.path.length);
  const paths = facts.map(({ path }) => path);
  const paragraphs = paths.filter(isParagraph);
  const holdsParagraph = (path) => paragraphs.some((own) => formatPath(own).startsWith(`${formatPath(path)}.`));
  const others = paths.filter((path) => !isParagraph(path));
  return [...others.filter((path) => !holdsParagraph(path)), ...paragraphs, ...others.filter(holdsParagraph)];
}

function showFirstPlace() {
  if (DATA.first) PAGE_VIEWS.get(DATA.first)?.scrollIntoView();
  if (DATA.lines) markLines(DATA.lines);
}

function showClickedBlock(block, paths) {
  const here = document.getElementById("here");
  here.hidden = !block && !paths.length;
  const state = !block
    ? ""
    : { unclaimed: "Text in no field", furniture: "Header or footer", claimed: "Extracted from here" }[block[2]];
  const facts = paths
    .slice(0, MAX_LINKED_FACTS)
    .map((path) => factLink(path, breadcrumbs(path), make("span", { className: "more" }, headline(path).join(" · "))));
  here.replaceChildren(...(block ? [make("strong", {}, state), make("p", {}, block[1])] : []), ...facts);
  if (block && editing) here.append(make("div", { className: "cited" }, "Add starts from this text while it is in view. Esc drops it."));
}

function breadcrumbs(path) {
  return path
    .filter((step) => typeof step === "string")
    .map(label)
    .join(" › ");
}

function factLink(path, ...parts) {
  const button = make("button", { type: "button" }, ...parts);
  button.addEventListener("click", () => focusFact(goTo(path)));
  return button;
}

// Redraws the facts. What was open stays open, and the selected fact, or else the first in view, stays in its place.
function redraw() {
  const lines = [...document.querySelectorAll("#groups [data-path]")].filter(isInView);
  lines.sort((one, other) => other.matches(".selected") - one.matches(".selected"));
  const anchors = lines.map((line) => ({ path: parsePath(line.dataset.path), top: line.getBoundingClientRect().top }));
  const folds = [...document.querySelectorAll("#groups details[open], #groups .list")];
  renewNotes();
  showGroups();
  for (const { open, dataset } of folds) {
    const element = elementAt(parsePath(dataset.path));
    if (open) element?.fill();
    if (element) element.open = open;
  }
  if (selected) elementAt(selected)?.classList.add("selected");
  showStatus();
  const anchor = anchors.find(({ path }) => elementAt(path));
  if (!anchor) return;
  document.getElementById("tree").scrollBy(0, elementAt(anchor.path).getBoundingClientRect().top - anchor.top);
}

function isInView(element) {
  const { top, bottom } = document.getElementById("tree").getBoundingClientRect();
  const own = element?.getBoundingClientRect().top;
  return Boolean(element?.checkVisibility()) && top - 1 <= own && own < bottom; // scrolling rounds to whole pixels
}

// Shows whether the result needs review. A click opens the diagnostic behind the main reason.
function showQuality() {
  const button = document.getElementById("quality");
  const reason = DATA.pack.quality?.reasons[0];
  const index = DATA.pack.diagnostics.findIndex(({ code, severity }) => code === reason && severity !== "info");
  button.textContent = DATA.quality;
  button.disabled = index < 0;
  button.classList.toggle("flagged", Boolean(reason));
  button.addEventListener("click", () => focusFact(goTo(["diagnostics", index])));
}

showQuality();
showPages();
restoreChanges(DATA.changes);
showGroups();
showStatus();
for (const group of [...document.querySelectorAll(".group")].slice(0, 2)) {
  group.open = true;
  if (DATA.pack[group.dataset.path]?.length === 1) reveal([group.dataset.path, 0]);
}
if (innerHeight) showFirstPlace();
else addEventListener("resize", showFirstPlace, { once: true }); // a notebook's frame may have no size yet
const linkedPath = parsePath(decodeURIComponent(location.hash));
if (linkedPath.length && valueAt(linkedPath) !== undefined) goTo(linkedPath);
resumeLastSave();
