// Quotes a fact with its meeting, item and page.

function quoteOf(path) {
  const value = shownValue(path);
  const printed = typeof value === "string" ? value : value.text || value.interest || (!value.cells && value.title);
  const words = isDate(printed)
    ? formatDate(printed)
    : printed
      ? `“${printed}”`
      : headline(path).join(", ");
  const paper = [valueAt(path.slice(0, 2)), DATA.pack.meeting].find((one) => one?.committee || one?.council);
  const item = path.map((_, end) => valueAt(path.slice(0, end + 1))).findLast((one) => one?.number);
  const place = locationsOf(path)[0];
  const source = [
    paper?.committee || paper?.council,
    paper?.date && `${path[0] === "minutes" ? "minutes of " : ""}${formatDate(paper.date)}`,
    item && `item ${item.number}`,
    place?.label && `printed page ${place.label}`,
    !place?.file && DATA.pack.source.name && DATA.pack.source.name + (place?.page ? `, PDF page ${place.page}` : ""),
    place?.lines && `line ${place.lines[0]}${place.file ? ` of ${place.file}` : ""}`,
  ];
  return `${words} (${source.filter(Boolean).join(", ")})`;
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
