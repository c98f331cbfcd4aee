// Finds words in the parsed data, and pages by their number.

const MAX_MATCHES = 60; // shown for facts, and as many for unclaimed text

// Searches the facts and the text that is in no field.
function find(text) {
  const query = comparable(text);
  const found = document.getElementById("found");
  found.hidden = query.length < (/^\d+$/.test(query) ? 1 : 2);
  document.getElementById("groups").hidden = !found.hidden;
  if (found.hidden) return;
  document.getElementById("facts").scrollTop = 0;
  const facts = records().flatMap(({ path, texts }) => {
    const hit = texts.find(({ key }) => key.includes(query));
    return hit ? [{ path, wording: hit.wording }] : [];
  });
  const unclaimed = DATA.pages.flatMap((page) =>
    page.blocks
      .filter(([box, , state, number]) => (box || number) && state === "unclaimed")
      .filter(([, wording]) => comparable(wording).includes(query))
      .map((block) => ({ page, block })),
  );
  const shown = facts
    .slice(0, MAX_MATCHES)
    .map(({ path, wording }) =>
      factLink(
        path,
        snippet(wording, text),
        make("span", { className: "cited" }, `${breadcrumbs(path)} ${pageLabel(path)}`),
      ),
    );
  const rest = unclaimed.slice(0, MAX_MATCHES).map(({ page, block }) => {
    const button = make(
      "button",
      { type: "button" },
      snippet(block[1], text),
      make("span", { className: "cited" }, page.number ? `In no field, PDF page ${page.number}` : "In no field"),
    );
    button.addEventListener("click", () => {
      clearMarks();
      const [box, , , number] = block;
      const element = box
        ? PAGE_VIEWS.get(page.number).appendChild(boxElement(page, box, "mark"))
        : TEXT_BLOCKS.get(number).element;
      element.classList.add("mark");
      bringIntoView(element);
    });
    return button;
  });
  const count = facts.length + unclaimed.length;
  const pageButtons = DATA.pages
    .filter(({ number, label }) => number && [label, String(number)].includes(text.trim()))
    .map((page) => {
      const button = make(
        "button",
        { type: "button" },
        page.label === text.trim() ? `Printed page ${page.label}` : `PDF page ${page.number}`,
      );
      button.addEventListener("click", () => PAGE_VIEWS.get(page.number).scrollIntoView());
      return button;
    });
  found.replaceChildren(
    ...pageButtons,
    make("p", { className: "cited" }, count === 1 ? "1 match" : `${count} matches`),
    ...shown,
    ...rest,
  );
}

// The text around a match, with the match highlighted.
function snippet(wording, text) {
  const at = wording.toLowerCase().indexOf(text.trim().toLowerCase());
  if (at < 0) return make("span", { className: "headline" }, wording);
  const [from, end] = [Math.max(0, wording.lastIndexOf(" ", at - 50)), at + text.trim().length];
  return make(
    "span",
    { className: "headline" },
    (from ? "…" : "") + wording.slice(from, at),
    make("mark", {}, wording.slice(at, end)),
    wording.slice(end),
  );
}

document.getElementById("find").addEventListener("input", (event) => find(event.target.value));
