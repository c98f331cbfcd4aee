// Goes on from saved corrections: those that the browser has kept, or a file that the user opens.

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
  restoreChanges(file.changes.slice(file.settled).map((change) => ({ ...change, steps: parsePath(change.path) })));
  redraw();
  const message = `This page goes on from the corrections that you saved on ${formatMoment(file.saved)}.`;
  showEarlierFiles(message, actionButton("Start again", startAgain));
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

// Says so if this browser has saved corrections that the page lacks. Otherwise it shows the given notice, if any.
function showEarlierFiles(...otherwise) {
  const last = earlierFiles().at(-1);
  if (!last) return showNotice(...otherwise);
  showNotice(
    `The corrections that you saved on ${formatMoment(last)} are not on this page. ` +
      "Keep all the files in one folder, and give that folder as the corrections, to “review” too.",
  );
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
