// Goes on from saved corrections: those that the browser has kept, or a file that the user opens.

const LACKS_APPLIED = DATA.pack.corrections.length > 0 && !DATA.follows.length; // a corrected result without its file

// After a reload, or a save in another tab. The last file is taken only if it has all the work that the page has.
async function resumeLastSave() {
  const file = await rememberedFile();
  const isLater = file && DATA.follows.every((time) => file.follows.includes(time));
  if (isLater && !isUnsaved()) resume(file);
  else showEarlierFiles();
  document.body.ariaBusy = false;
}

async function openFile(chosen) {
  const file = await new Response(chosen).json().catch(() => null);
  if (file?.sha256 !== DATA.pack.source.sha256) showNotice(`${chosen.name} has no corrections for this paper.`);
  else if (file.result !== DATA.result) {
    showNotice(`${chosen.name} was saved when the paper was parsed otherwise. Give it to “review” as its corrections.`);
  } else if (mayDropChanges()) resume(file);
}

function mayDropChanges() {
  return !isUnsaved() || confirm("Drop the changes that are not saved?");
}

// The file is from a page of the same result, so its paths hold.
function resume(file) {
  dropChanges();
  DATA.follows = [...file.follows, file.saved];
  DATA.settled = file.changes.slice(0, file.settled);
  restoreChanges(file.changes.slice(file.settled).flatMap(pageChanges));
  file.withdrawn?.forEach(restoreWithdrawn);
  redraw();
  const message = `This page goes on from the corrections that you saved on ${formatMoment(file.saved)}.`;
  showEarlierFiles(message, actionButton("Start again", startAgain));
}

// A saved change as `restoreChanges` takes it. Those that a deleted record keeps are made before it is deleted.
function pageChanges({ action, path, value, kept = [] }) {
  return [...kept.flatMap(pageChanges), { action, steps: parsePath(path), value }];
}

// The next file still follows the earlier ones, and so takes their changes back.
function startAgain() {
  if (!mayDropChanges()) return;
  dropChanges();
  redraw();
  showEarlierFiles();
}

function dropChanges() {
  for (const key of CLICKS.keys()) delete DATA.blocks[key];
  CLICKS.clear();
  DATA.settled = [];
  undoAll();
  forgetClick();
  if (selected && valueAt(selected) === undefined) selected = null;
  document.getElementById("quote").hidden = !selected;
}

// Says so if there are corrections that the page's next file would lack. Otherwise it shows the given notice, if any.
function showEarlierFiles(...otherwise) {
  const last = earlierFiles().at(-1);
  const advice = "Keep all the files in one folder, and give that folder as the corrections, to “review” too.";
  if (LACKS_APPLIED)
    showNotice(`This result is already corrected, and a file saved here has only the new changes. ${advice}`);
  else if (last) showNotice(`The corrections that you saved on ${formatMoment(last)} are not on this page. ${advice}`);
  else showNotice(...otherwise);
}

function showNotice(...parts) {
  const notice = document.getElementById("earlier");
  notice.hidden = !parts.length;
  notice.replaceChildren(...parts);
}

function formatMoment(time) {
  return new Date(time).toLocaleString("en-GB", { dateStyle: "long", timeStyle: "short" });
}

addEventListener("storage", ({ key }) => key === COPY_KEY && resumeLastSave());
document.getElementById("open").addEventListener("click", () => document.getElementById("file").click());
document.getElementById("file").addEventListener("change", async ({ target }) => {
  await openFile(target.files[0]);
  target.value = ""; // so that the same file can be chosen again
});
