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
    if (page.number) {
      pageView.style.aspectRatio = `${page.width} / ${page.height}`;
      pageView.dataset.page = page.number;
    } else pageView.classList.add("text");
    pageView.addEventListener("click", (event) => onPageClick(pageView, event));
    container.append(pageView);
    observer.observe(pageView);
  }
}

function draw(pageView) {
  if (pageView.drawn) return;
  pageView.drawn = true;
  const { page } = pageView;
  if (!page.number) return pageView.append(...page.blocks.map(asParagraph));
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
  if (!pageView.page.number || !pageView.drawn) return;
  pageView.drawn = false;
  for (const child of [...pageView.children]) if (!child.classList.contains("mark")) child.remove();
}

function asParagraph(block) {
  const element = make("p", { className: block[2], block }, block[1]);
  block.element = element;
  return element;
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
  const marks = [];
  for (const place of locationsOf(path)) {
    const pageView = PAGE_VIEWS.get(place.page);
    if (pageView && place.bbox)
      marks.push(
        ...narrowedBoxes(pageView.page, place.bbox, valueAt(path)).map((box) =>
          pageView.appendChild(boxElement(pageView.page, box, "mark")),
        ),
      );
  }
  if (!marks.length && PAGE_VIEWS.has(null)) marks.push(...markText(valueAt(path)));
  if (marks.length && !keepScroll) bringIntoView(marks[0]);
}

function bringIntoView(element) {
  const visibleHeight = document.getElementById("pages").clientHeight;
  element.scrollIntoView({ block: element.clientHeight > 0.8 * visibleHeight ? "start" : "center" });
}

function clearMarks() {
  for (const old of document.querySelectorAll(".page > div.mark")) old.remove();
  for (const old of document.querySelectorAll("p.mark")) old.classList.remove("mark");
}

// For a format without positions, highlights the paragraphs whose text matches the fact.
function markText(value) {
  const wording = (typeof value === "string" ? [value] : ownTexts(value))
    .map(comparable)
    .filter((text) => text.length >= MIN_MATCH_CHARS);
  const all = [...PAGE_VIEWS.get(null).children];
  const best =
    wording
      .map((text) => all.filter((element) => textsOverlap(comparable(element.block[1]), text)))
      .find((found) => found.length) || [];
  for (const element of best) element.classList.add("mark");
  return best;
}

function textsOverlap(block, text) {
  return block.includes(text) || (block.length >= MIN_MATCH_CHARS && text.includes(block));
}

function narrowedBoxes(page, box, value) {
  const query = typeof value === "string" ? comparable(isDate(value) ? formatDate(value) : value) : "";
  if (query.length < MIN_MATCH_CHARS) return [box];
  const matches = page.blocks.filter(([own, text]) => own && overlaps(own, box) && comparable(text).includes(query));
  return matches.length ? [matches.sort((one, other) => one[1].length - other[1].length)[0][0]] : [box];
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
