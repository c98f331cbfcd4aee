// The keyboard: shortcuts, and moving the focus between facts.

// In a text of several lines the arrows move the caret. In a choice they would change the value.
const MOVES_ON = "#facts :is(summary, button, .field, select, input)";

document.addEventListener("keydown", (event) => {
  const { key, target } = event;
  const isTyping = target.isContentEditable || target.matches("input, textarea, select");
  const step = { ArrowDown: 1, ArrowUp: -1 }[key];
  if (key === "Escape") return onEscape(target);
  if (event.repeat && repeatsAction(event)) return event.preventDefault();
  if (key === "/" && !isTyping) document.getElementById("find").focus();
  else if (key === "s" && (event.ctrlKey || event.metaKey) && !document.getElementById("save").hidden) save();
  else if (key === "Enter" && target.id === "find") stepThroughMatches(event.shiftKey ? -1 : 1);
  else if (step > 0 && target.id === "find") shownMatches[currentMatch ?? 0]?.button.focus();
  else if (step && !event.altKey && target.matches(MOVES_ON)) moveFocus(target.closest(".field") ?? target, step);
  else if (target.matches(".grid :is(td, th)") && key === "Enter") moveInColumn(target, event.shiftKey ? -1 : 1);
  else if (key === "Enter" && target.matches(".field:not(button)")) focusFact(target);
  else if (key === "Delete" && target.matches(".record > summary")) deleteRecord(target.parentElement);
  else return;
  event.preventDefault();
});

// A key that is held down acts once, because the focus moves on to the next button.
function repeatsAction({ key, target, ctrlKey, metaKey }) {
  return (key === "Enter" && target.matches("button")) || (key === "s" && (ctrlKey || metaKey));
}

// Moves to the next or previous match, fact or button, and highlights a fact's source.
function moveFocus(from, step) {
  const stops = document.querySelectorAll("#facts :is(summary, .field, button:enabled)");
  const visible = [...stops].filter((stop) => stop.checkVisibility());
  const next = visible[visible.indexOf(from) + step];
  if (!next) return;
  next.focus();
  if (next.matches(".field, .record > summary")) select(parsePath(next.closest("[data-path]").dataset.path));
}

// Deletes a record of a list, as its button does, unless the user has scrolled away from it.
function deleteRecord(element) {
  const path = parsePath(element.dataset.path);
  if (typeof path.at(-1) !== "number" || !canEdit(path) || actionAt(path) === "strike" || !isInView(element)) return;
  reveal(path).querySelector(":scope > .body > .act:last-child").click();
}

// Puts the focus on the heading or the input of a fact, without scrolling.
function focusFact(element) {
  const control = element.querySelector("summary, input, textarea, select, [contenteditable]") ?? element;
  control.focus({ preventScroll: true });
}

// Leaves an input. Or closes Find, leaving the focus on the match that it showed, and drops the text that was clicked.
function onEscape(target) {
  if (target.matches(".field *")) return target.closest(".field").focus();
  if (target.closest("#find, #found")) {
    const element = currentMatch !== null && selected && elementAt(selected);
    closeFind();
    if (element) focusFact(element);
  }
  forgetClick();
}
