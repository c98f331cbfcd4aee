// Says so if corrections of this paper were saved in this browser and the page does not have them, as after a reload.
// The browser keeps only the times of saving, because a correction may quote an exempt paper.

const STORAGE_KEY = `agendaparse-saved-${DATA.pack.source.sha256}`;

// The times of the files that this page does not continue from.
function earlierFiles() {
  const times = JSON.parse(storage()?.getItem(STORAGE_KEY) ?? "[]");
  return times.filter((time) => !DATA.follows.includes(time));
}

function rememberFile(time) {
  storage()?.setItem(STORAGE_KEY, JSON.stringify([...earlierFiles(), time]));
}

// A notebook's frame has no storage.
function storage() {
  try {
    return localStorage;
  } catch {
    return null;
  }
}

function showEarlierFiles() {
  const last = earlierFiles().at(-1);
  if (!last) return;
  const when = new Date(last).toLocaleString("en-GB", { dateStyle: "long", timeStyle: "short" });
  const notice = document.getElementById("earlier");
  notice.hidden = false;
  notice.textContent =
    `The corrections that you saved on ${when} are not on this page, and will not be in its next file. ` +
    "Keep both files in one folder, and give that folder as the corrections.";
}
