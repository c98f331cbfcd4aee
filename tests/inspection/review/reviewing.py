"""A paper with every type of field, and a user who corrects it on the review page."""

import json
from contextlib import contextmanager

import agendaparse
from agendaparse.corrections import with_corrections
from agendaparse.models import AgendaPack
from tests.support.waiting import wait_for

TAB, ENTER, SHIFT, CONTROL, ESCAPE, DOWN, BACKSPACE = (
    "\ue004",
    "\ue007",
    "\ue008",
    "\ue009",
    "\ue00c",
    "\ue015",
    "\ue003",
)
DELETE = "\ue017"

VOTE = {"ayes": {"count": 4, "people": [{"name": "Ash"}]}, "abstentions": {"count": 1, "people": [{"name": "Oak"}]}}
ITEM = {
    "number": "2",
    "title": "Pier",
    "motions": [{"text": "That the pier be let.", "proposer": {"name": "Ash", "raw": "Cllr Ash"}, "vote": VOTE}],
    "resolutions": [{"text": "That the pier be re-let."}],
    "tables": [{"title": "Works", "rows": [["Paint", "90"]], "colours": [[None, "red"]]}],
}
ROW = {
    "ref": "K1",
    "title": "Berths",
    "status": "red",
    "cells": {"Note": "Late"},
    "ratings": {"Cost": "red", "Time": "green"},
}
PACK = AgendaPack.model_validate(
    {
        "source": {"sha256": "0" * 64, "name": "paper.pdf"},
        "meeting": {"committee": "Harbour Committee", "date": "2031-03-04", "time": "19:00", "notices": ["No dogs"]},
        "membership": [{"person": {"name": "Ann Ash"}, "role": "chair"}],
        "agenda": [{"number": "1", "title": "Lamps", "pages": {"first": 3, "last": 4}}],
        "minutes": [{"items": [ITEM]}],
        "rag_tables": [{"title": "Plan", "rows": [ROW], "summary": {"red": 1, "green": 0}}],
    }
)
MOTION = "minutes[0].items[0].motions[0]"
COUNT = f"{MOTION}.vote.ayes.count"
REVEAL = """const fact = reveal(parsePath(arguments[0]));
(fact.querySelector("summary") ?? fact).scrollIntoView({ block: "center", inline: "center" });
"""


def html(lines):
    tags = (f"<h2>{line[2:]}</h2>" if line[0] == "#" else f"<p>{line}</p>" for line in lines)
    return f"<html><body>{''.join(tags)}</body></html>".encode()


class Reviewer:
    """Uses the page with real keys and clicks. A script only presses Correct, and unfolds the way to a fact."""

    def __init__(self, browser, downloads, folder):
        self.browser, self.downloads, self.folder = browser, downloads, folder

    def open(self, paper=PACK, *, correcting=True, **options):
        self.paper = paper
        page = agendaparse.review(paper, **options).save(self.folder / "review.html")
        self.browser.get(page.as_uri())
        self._start(correcting=correcting)

    def reload(self):
        self.browser.refresh()
        self._start(correcting=True)

    @contextmanager
    def second_tab(self):
        """Work on the same page in another tab, and then go back."""
        first, address = self.browser.current_window_handle, self.browser.current_url
        self.browser.switch_to.new_window("tab")
        try:
            self.browser.get(address)
            self._start(correcting=True)
            yield
        finally:
            self.browser.close()
            self.browser.switch_to.window(first)

    def _start(self, *, correcting):
        """Wait for the page. A script presses Correct, because a click is slow and some tests make their own."""
        script = """const isReady = document.body.ariaBusy === "false";
            const button = document.getElementById("edit");
            if (isReady && arguments[0]) {
              button.focus();
              button.click();
            }
            return isReady;"""
        wait_for(lambda: self.browser.execute_script(script, correcting))

    def find(self, selector):
        return self.browser.find_element("css selector", selector)

    def find_all(self, selector):
        return self.browser.find_elements("css selector", selector)

    def fact(self, path):
        return self.browser.execute_script(REVEAL + "return fact;", path)

    def heading(self, path):
        return self.fact(path).find_element("css selector", "summary")

    def control(self, path):
        script = """if (fact.matches("td, th")) return fact;
            return fact.querySelector("input, textarea, select, [contenteditable]");"""
        return self.browser.execute_script(REVEAL + script, path)

    def problem(self, path):
        return self.fact(path).find_element("css selector", ".problem").text

    @property
    def focused(self):
        return self.browser.switch_to.active_element

    @property
    def focused_path(self):
        return self.browser.execute_script("return document.activeElement.closest('[data-path]').dataset.path")

    def enter(self, path, text):
        """Type over a field, and stay in it."""
        control = self.control(path)
        if control.tag_name == "select":
            control.find_element("css selector", f'[value="{text}"]').click()
        else:
            control.click()
            control.send_keys(CONTROL, "a")
            self.keys(text or BACKSPACE)

    def paste(self, path, text):
        """Replace a field's value in one step, which is much quicker than a key at a time."""
        script = """const fact = reveal(parsePath(arguments[0]));
            const control = fact.querySelector("input, textarea, select") ?? fact;
            control.focus();
            control[control.isContentEditable ? "textContent" : "value"] = arguments[1];
            control.dispatchEvent(new Event("input", { bubbles: true }));"""
        self.browser.execute_script(script, path, text)

    def keys(self, text):
        from selenium.webdriver import ActionChains

        ActionChains(self.browser).send_keys(text).perform()

    def double_click(self, element):
        """The clicks are numbered here. The driver goes by the clock, and gives two single ones on a busy machine."""
        script = """arguments[0].scrollIntoView({ block: "center" });
            const { x, y, width, height } = arguments[0].getBoundingClientRect();
            return { x: x + width / 2, y: y + height / 2 };"""
        middle = self.browser.execute_script(script, element)
        for count in (1, 2):
            for kind in ("mousePressed", "mouseReleased"):
                event = {"type": kind, "button": "left", "clickCount": count, **middle}
                self.browser.execute_cdp_cmd("Input.dispatchMouseEvent", event)

    @property
    def changes(self):
        """The kind and path of each change."""
        script = "return savedChanges().map(({ action, path }) => `${action} ${formatPath(path)}`)"
        return self.browser.execute_script(script)

    def click_text(self, words):
        """Click the first block of the paper that has some words. In a PDF, that is a part of a picture."""
        from selenium.webdriver.common.actions.action_builder import ActionBuilder

        script = """const view = [...document.querySelectorAll("#pages .page")]
              .find(({ page }) => page.blocks.some(([, text]) => text.includes(arguments[0])));
            const block = view.page.blocks.find(([, text]) => text.includes(arguments[0]));
            const printed = [...view.querySelectorAll("*")].find((one) => one.block === block);
            if (printed) printed.scrollIntoView({ block: "center" });
            else {
              view.scrollIntoView();
              view.parentElement.scrollBy(0, (block[0][1] / view.page.height) * view.offsetHeight - 300);
            }
            const { left, top, width } = (printed ?? view).getBoundingClientRect();
            const [x, y] = printed ? [0, 0] : block[0].map((points) => (points * width) / view.page.width);
            return [left + x + 6, top + y + 6].map(Math.round);"""
        actions = ActionBuilder(self.browser, duration=0)
        actions.pointer_action.move_to_location(*self.browser.execute_script(script, words)).click()
        actions.perform()

    @property
    def listed(self):
        """The place and description of each row in the list of changes."""
        script = """return [...document.querySelectorAll("#changes li > button:first-child")]
            .map((link) => [...link.children].map((part) => part.textContent));"""
        return [tuple(row) for row in self.browser.execute_script(script)]

    def button(self, path, caption):
        """A button of a list or record."""
        fact = self.fact(path)
        self.browser.execute_script("arguments[0].open = true", fact)
        return fact.find_element("xpath", f"./div/button[. = '{caption}']")

    def press(self, path, caption):
        self.button(path, caption).click()

    def save(self, press=None):
        """Press Save, and return the file that the browser wrote."""
        for old in self.downloads.iterdir():
            old.unlink()
        (press or self.find("#save").click)()
        wait_for(self._has_downloaded)
        content = next(self.downloads.glob("*.json")).read_text("utf-8")
        file = self.folder / f"saved-{len(json.loads(content)['follows'])}.json"
        file.write_text(content, "utf-8")
        return file

    def _has_downloaded(self):
        try:
            return [file.suffix for file in self.downloads.iterdir() if file.stat().st_size] == [".json"]
        except FileNotFoundError:  # the browser has just renamed its partial file
            return False

    def corrected(self, file=None):
        """Save, and return the result with the corrections, all of which must apply."""
        file = file or self.save()
        is_parsed = isinstance(self.paper, AgendaPack)
        pack = with_corrections(self.paper, file) if is_parsed else agendaparse.parse(self.paper, corrections=file)
        assert [note.message for note in pack.diagnostics if note.code.startswith("correction-")] == []
        return pack

    def is_warned_on_leaving(self):
        """The driver answers the prompt itself, so this asks the page whether it wants one."""
        return self.browser.execute_script("return !dispatchEvent(new Event('beforeunload', { cancelable: true }))")
