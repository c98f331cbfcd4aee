// Quotes a fact with its meeting, item and page.

function quoteOf(path) {
  const value = shownValue(path) ?? "";
  const printed = typeof value === "string" ? value : value.text || value.interest || (!value.cells && value.title);
  const words = isDate(printed)
    ? formatDate(printed)
    : printed
      ? `“${printed}”`
      : headline(path).join(", ");
  const paper = [valueAt(path.slice(0, 2)), DATA.pack.meeting].find((one) => one?.committee || one?.council);
  const item = path.map((_, end) => valueAt(path.slice(0, end + 1))).findLast((one) => one?.number);
  const source = [
    paper?.committee || paper?.council,
    paper?.date && `${path[0] === "minutes" ? "minutes of " : ""}${formatDate(paper.date)}`,
    item && `item ${item.number}`,
    citationOf(locationsOf(path)[0] ?? {}),
  ];
  return `${words} (${source.filter(Boolean).join(", ")})`;
}

// The words are made in `citations.py`, so that they are those of every other output.
function citationOf({ file, page, label, lines }) {
  return DATA.citations[[file, page, label, lines?.[0], lines?.[1]].join("|")] ?? DATA.pack.source.name;
}

document.getElementById("quote").addEventListener("click", (event) => {
  const field = make("textarea", { value: quoteOf(selected) });
  document.body.append(field);
  field.select();
  document.execCommand("copy"); // unlike navigator.clipboard, this works on file: URLs
  field.remove();
  event.target.textContent = "Copied";
  setTimeout(() => {
    event.target.textContent = "Copy quote";
  }, 1500);
});
