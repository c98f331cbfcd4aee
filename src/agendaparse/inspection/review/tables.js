// A table as a grid. Each cell has a path, such as tables[0].rows[3][1] or tables[0].columns[1], and is corrected
// alone. The change itself is to the whole field, whose other cells show `parse` that it has the right table.

const TABLE_FIELDS = ["columns", "rows", "colours"];
const MAX_NARROW_CHARS = 20; // a longer text widens its column, so that its row is not tall

function isTable(path) {
  return shapeAt(path).name === "Table";
}

function isTableField(path) {
  return TABLE_FIELDS.includes(path.at(-1)) && isTable(path.slice(0, -1));
}

// The path of the field that a cell is in; null for any other path.
function fieldOfCell(path) {
  const field = path.slice(0, path.findLastIndex((step) => typeof step === "string") + 1);
  return field.length < path.length && isTableField(field) ? field : null;
}

function widthOf({ columns, rows }) {
  return rows.reduce((width, row) => Math.max(width, row.length), columns.length);
}

// The paths of the cells of a field, in printed order. A table without headings has an empty one for each column.
function cellPaths(field) {
  if (field.at(-1) !== "columns") return valueAt(field).flatMap((row, at) => row.map((_, column) => [...field, at, column]));
  return Array.from({ length: widthOf(valueAt(field.slice(0, -1))) }, (_, column) => [...field, column]);
}

// The paths of a table's headings and cells.
function textCells(table) {
  return [...cellPaths([...table, "columns"]), ...cellPaths([...table, "rows"])].filter((cell) => valueAt(cell));
}

function isCellChanged(cell) {
  return Boolean(actionAt(fieldOfCell(cell))) && (valueAt(cell) || "") !== (originalValue(cell) || "");
}

// The cells that a change to a field consists of. One that was written by hand may add or remove rows, and stays whole.
function changedCells(field) {
  const lengths = (rows) => String(rows.map((row) => row.length));
  const isReshaped = field.at(-1) !== "columns" && lengths(valueAt(field)) !== lengths(originalValue(field));
  const cells = isReshaped ? [] : cellPaths(field).filter(isCellChanged);
  return cells.length ? cells : [field];
}

function correctCell(cell, text) {
  const field = fieldOfCell(cell);
  if (field.at(-1) === "columns") {
    const columns = cellPaths(field).map((own) => (own.at(-1) === cell.at(-1) ? text : valueAt(own)) ?? "");
    return correct(field, columns.some(Boolean) || originalValue(field)?.length ? columns : []);
  }
  const [row, column] = cell.slice(-2);
  correct(field, valueAt(field).with(row, valueAt(field)[row].with(column, text)));
}

// The label of a cell's row and the heading of its column, or their numbers.
function cellName(cell) {
  const field = fieldOfCell(cell);
  const { columns, rows } = valueAt(field.slice(0, -1));
  const column = cell.at(-1);
  if (field.at(-1) === "columns") return `heading ${column + 1}`;
  const row = cell.at(-2);
  return `${(column > 0 && rows[row]?.[0]) || `row ${row + 1}`} · ${columns[column] || `column ${column + 1}`}`;
}

// The `rows` of a table under its headings, or its `colours` under those and beside the labels of its rows.
function tableView(path) {
  const table = path.slice(0, -1);
  const { columns, rows } = valueAt(table);
  const isColours = path.at(-1) === "colours";
  const fixedCell = (text) => make("th", {}, text ?? "");
  const heading = (cell) => (isColours ? fixedCell(valueAt(cell)) : cellView("th", cell));
  const headings = make("tr", {}, isColours ? fixedCell() : null, ...cellPaths([...table, "columns"]).map(heading));
  const body = valueAt(path).map((row, at) => {
    const cells = row.map((_, column) => cellView("td", [...path, at, column]));
    return make("tr", {}, isColours ? fixedCell(rows[at]?.[0]) : null, ...cells);
  });
  const head = make("thead", { hidden: !columns.length && !canEdit(path) }, headings);
  const field = make(
    "div",
    { className: "field grid", tabIndex: -1 },
    make("span", { className: "label" }, isColours ? "Colours" : "Cells"),
    make("div", { className: "value" }, make("table", {}, head, make("tbody", {}, ...body))),
  );
  field.dataset.path = formatPath(path);
  field.querySelectorAll("[data-path]").forEach(showCell);
  return field;
}

function cellView(tag, path) {
  const cell = make(tag, {}, valueAt(path) ?? "");
  cell.classList.toggle("wide", tag === "td" && cell.textContent.length > MAX_NARROW_CHARS);
  cell.dataset.path = formatPath(path);
  cell.addEventListener("focus", () => select(path));
  if (!canEdit(path)) return Object.assign(cell, { tabIndex: -1 });
  cell.contentEditable = "plaintext-only";
  for (const type of ["input", "focusout"]) cell.addEventListener(type, () => onCellEntry(cell, path));
  cell.typed = cell.textContent;
  return cell;
}

function onCellEntry(cell, path) {
  if (cell.textContent === cell.typed) return;
  cell.typed = cell.textContent;
  const text = cell.typed.trim();
  const field = fieldOfCell(path);
  correctCell(path, field.at(-1) === "colours" ? text.toLowerCase() || null : text);
  showCell(cell);
  if (field.at(-1) === "colours") showCell(elementAt(path.with(-3, "rows")) ?? cell);
  showEdit(field);
}

// Shows a cell's colour, and its parsed text if it is corrected. The style sheet names the colour of an empty cell.
function showCell(cell) {
  const path = parsePath(cell.dataset.path);
  if (cell.matches("td")) {
    cell.title = valueAt(path.with(-3, "colours")) ?? "";
    cell.style.background = DATA.fills[cell.title] ?? "";
  }
  if (isCellChanged(path)) cell.dataset.was = originalValue(path) || "empty";
  else delete cell.dataset.was;
}

// Moves the focus to the cell below or above.
function moveInColumn(cell, step) {
  cell.closest("table").rows[cell.parentElement.rowIndex + step]?.cells[cell.cellIndex]?.focus();
}

// Pairs the cells that have some text with the blocks that print it, as { cell, page, block }. The same figure may be
// in many cells, so they are paired in order, and only if there are as many of each.
function printedCells(table, text) {
  const numbers = blocksOf(table);
  const boxesOn = (page) => valueAt(table).where.filter((place) => place.page === page.number && place.bbox);
  const isInTable = (page, [box, , , number]) =>
    box ? boxesOn(page).some(({ bbox }) => overlaps(box, bbox)) : numbers.includes(number);
  const printed = DATA.pages.flatMap((page) =>
    page.blocks.filter((block) => block[1] === text && isInTable(page, block)).map((block) => ({ page, block })),
  );
  const cells = textCells(table).filter((cell) => originalValue(cell) === text);
  return cells.length === printed.length ? cells.map((cell, at) => ({ cell, ...printed[at] })) : [];
}

// The page and block that print a cell, if they are known.
function printedCell(path) {
  const table = fieldOfCell(path)?.slice(0, -1);
  return table && printedCells(table, originalValue(path)).find(({ cell }) => formatPath(cell) === formatPath(path));
}
