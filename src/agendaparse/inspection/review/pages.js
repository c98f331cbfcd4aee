// The left pane: pages, drawn as they scroll into view, with highlights.

const PAGE_VIEWS = new Map(); // PDF page (null for a format without pages) → its element
const MIN_MATCH_CHARS = 4; // shorter texts are not searched for on a page

function comparable(text) {
  return text.toLowerCase().replace(/[^\p{L}\p{N}]+/gu, "");
}

function showPages() {
  const container = document.getElementById("pages");
  const observer = new IntersectionObserver(
    (entries) => {
      for (const entry of entries) entry.isIntersecting ? draw(entry.target) : clear(entry.target);
    },
    { root: container, rootMargin: "100% 0px" },
  );
  for (const page of DATA.pages) {
    const pageView = make("div", { className: "page", page });
    PAGE_VIEWS.set(page.number, pageView);
    if (page.number) pageView.dataset.page = page.number;
    pageView.addEventListener("click", (event) => onPageClick(pageView, event));
    container.append(pageView);
    if (page.width) {
      pageView.style.aspectRatio = `${page.width} / ${page.height}`;
      observer.observe(pageView);
    } else showText(pageView);
  }
}

function draw(pageView) {
  if (pageView.drawn) return;
  pageView.drawn = true;
  const { page } = pageView;
  const picture = document.getElementById(`picture-${page.number}`);
  const name = page.label ? `Printed page ${page.label}` : `PDF page ${page.number}`;
  if (picture) pageView.prepend(make("img", { src: picture.textContent, alt: name, draggable: false }));
  else pageView.prepend(linesAsSvg(page));
  pageView.append(
    ...page.blocks
      .filter(([box, , state]) => box && state === "unclaimed")
      .map(([box]) => boxElement(page, box, "unclaimed")),
  );
}

function clear(pageView) {
  if (!pageView.drawn) return;
  pageView.drawn = false;
  for (const child of [...pageView.children]) if (!child.classList.contains("mark")) child.remove();
}

// Draws a page that has no image from its lines, each at its printed width.
function linesAsSvg(page) {
  const svg = (tag, properties, ...children) => {
    const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
    for (const [name, value] of Object.entries(properties)) element.setAttribute(name, value);
    element.append(...children);
    return element;
  };
  const lines = page.blocks
    .filter(([box]) => box)
    .map(([[x0, top, x1, bottom], text]) =>
      svg(
        "text",
        {
          x: x0,
          y: bottom - 0.2 * (bottom - top),
          "font-size": 0.85 * (bottom - top),
          textLength: x1 - x0,
          lengthAdjust: "spacingAndGlyphs",
        },
        text,
      ),
    );
  return svg("svg", { viewBox: `0 0 ${page.width} ${page.height}` }, ...lines);
}

function boxElement(page, [x0, top, x1, bottom], kind) {
  const element = make("div", { className: bottom - top > page.height / 3 ? `${kind} tall` : kind });
  const across = (points) => `${(100 * points) / page.width}%`;
  const down = (points) => `${(100 * points) / page.height}%`;
  Object.assign(element.style, {
    left: across(x0 - 2),
    top: down(top - 2),
    width: across(x1 - x0 + 4),
    height: down(bottom - top + 4),
  });
  return element;
}

// Highlights a fact. A single value is looked up in the blocks, so that not all of its record is highlighted.
function mark(path, keepScroll) {
  clearMarks();
  const cell = printedCell(path);
  const marks = cell ? [markBlock(cell.page, cell.block[0], cell.block[3])] : markRecord(path);
  if (marks.length && !keepScroll) bringIntoView(marks[0]);
}

function markRecord(path) {
  const value = fieldOfCell(path) ? null : valueAt(path); // other cells may have the same text
  const marks = locationsOf(path).flatMap(({ page, bbox }) => {
    const view = PAGE_VIEWS.get(page);
    if (!view || !bbox) return [];
    return view.appendChild(boxElement(view.page, narrowedBox(view.page, bbox, value), "mark"));
  });
  return [...marks, ...markBlocks(path)];
}

// Highlights one block alone, by its box or else its number.
function markBlock(page, box, number) {
  clearMarks();
  const element = box
    ? PAGE_VIEWS.get(page.number).appendChild(boxElement(page, box, "mark"))
    : TEXT_BLOCKS.get(number).element;
  element.classList.add("mark");
  return element;
}

function bringIntoView(element) {
  const visibleHeight = document.getElementById("pages").clientHeight;
  element.scrollIntoView({ block: element.clientHeight > 0.8 * visibleHeight ? "start" : "center" });
}

function clearMarks() {
  for (const old of document.querySelectorAll(".page > div.mark")) old.remove();
  for (const old of document.querySelectorAll("p.mark")) old.classList.remove("mark");
}

function textsOverlap(block, text) {
  return block.includes(text) || (block.length >= MIN_MATCH_CHARS && text.includes(block));
}

// A single value as it can be found inside the citation of its record; "" if it is too short or is not text.
function printedForm(value) {
  const query = typeof value === "string" ? comparable(isDate(value) ? formatDate(value) : value) : "";
  return query.length < MIN_MATCH_CHARS ? "" : query;
}

function narrowedBox(page, box, value) {
  const query = printedForm(value);
  if (!query) return box;
  const matches = page.blocks.filter(([own, text]) => own && overlaps(own, box) && comparable(text).includes(query));
  return matches.sort((one, other) => one[1].length - other[1].length)[0]?.[0] ?? box;
}

function overlaps(one, other) {
  return one[0] < other[2] && other[0] < one[2] && one[1] < other[3] && other[1] < one[3];
}

function containsPoint([x0, top, x1, bottom], x, y) {
  return x0 - 2 <= x && x <= x1 + 2 && top - 2 <= y && y <= bottom + 2;
}

function area([x0, top, x1, bottom]) {
  return (x1 - x0) * (bottom - top);
}
