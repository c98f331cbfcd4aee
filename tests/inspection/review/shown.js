// Reads the records from the facts of a review page, as a user who unfolds them all would see them.
// A record is { name: text or record or list }. Its `open` names the fields that the page leaves to the parser.

function read(element) {
  if (element.matches(".grid")) return [...element.querySelectorAll("td, th")].map((cell) => cell.textContent).join("|");
  if (element.matches(".field")) return element.querySelector(".value").textContent;
  if (element.matches(".change-strike, .goes")) return null;
  element.fill();
  const parts = [...element.querySelectorAll(":scope > .body > [data-path]")];
  const name = (part) => parsePath(part.dataset.path).at(-1);
  if (Array.isArray(valueAt(parsePath(element.dataset.path)))) {
    const gained = [...element.querySelectorAll(":scope > .body > .gained > p")];
    const decisions = gained.map((one) => ({ text: one.firstChild.data, open: ["kind", "basis", "motion_index"] }));
    return [...parts.map(read).filter(Boolean), ...decisions];
  }
  const fields = parts.map((part) => [name(part), read(part)]).filter(([, value]) => value && value.length !== 0);
  const isOpen = (field) => CONSEQUENCES.get(`${element.dataset.path}.${field}`)?.isOpen;
  const record = { ...Object.fromEntries(fields), open: ["text", "deferred"].filter(isOpen) };
  const minute = element.dataset.path.replace(/\.resolutions.*/, "");
  if (record.motion_index) record.motion_index = read(reveal(parsePath(`${minute}.motions[${record.motion_index}]`)));
  return record;
}

const groups = document.querySelectorAll(".group:is([data-path=minutes], [data-path=reports], [data-path=membership])");
return Object.fromEntries([...groups].map((group) => [group.dataset.path, read(group)]).filter(([, rows]) => rows.length));
