"""A paper with every type of field, and a user who corrects it on the review page."""

import json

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


class Reviewer:
    """Uses the page with real keys and clicks. A script only unfolds the way to a fact."""

    def __init__(self, browser, downloads, folder):
        self.browser, self.downloads, self.folder = browser, downloads, folder

    def open(self, paper=PACK, *, correcting=True, **options):
        self.paper = paper
        page = agendaparse.review(paper, **options).save(self.folder / "review.html")
        self.browser.get(page.as_uri())
        if correcting:
            self.find("#edit").click()

    def find(self, selector):
        return self.browser.find_element("css selector", selector)

    def find_all(self, selector):
        return self.browser.find_elements("css selector", selector)

    def fact(self, path):
        script = """const fact = reveal(parsePath(arguments[0]));
            (fact.querySelector("summary") ?? fact).scrollIntoView({ block: "center" });
            return fact;"""
        return self.browser.execute_script(script, path)

    def heading(self, path):
        return self.fact(path).find_element("css selector", "summary")

    def control(self, path):
        return self.fact(path).find_element("css selector", "input, textarea, select, [contenteditable]")

    def problem(self, path):
        return self.fact(path).find_element("css selector", ".problem").text

    @property
    def focused(self):
        return self.browser.switch_to.active_element

    @property
    def focused_path(self):
        return self.browser.execute_script("return document.activeElement.closest('[data-path]').dataset.path")

    def enter(self, path, text):
        """Type over a field, and stay in it. A date is given as day/month/year, and a time in 24 hours."""
        control = self.control(path)
        if control.tag_name == "select":
            control.find_element("css selector", f'[value="{text}"]').click()
        elif control.get_dom_attribute("type") in ("date", "time"):
            self.browser.execute_script("arguments[0].focus()", control)
            self.keys(self._in_order_of_locale(text))
        else:
            control.click()
            control.send_keys(CONTROL, "a")
            self.keys(text or BACKSPACE)

    def _in_order_of_locale(self, text):
        is_british = self.browser.execute_script("return new Intl.DateTimeFormat().resolvedOptions().locale") == "en-GB"
        if ":" in text:
            hour, minute = text.split(":")
            return hour + minute if is_british else f"{int(hour) % 12:02}{minute}{'AP'[int(hour) // 12]}"
        day, month, year = text.split("/")
        return day + month + year if is_british else month + day + year

    def keys(self, text):
        from selenium.webdriver import ActionChains

        ActionChains(self.browser).send_keys(text).perform()

    def press(self, path, caption):
        """Press a button of a list or record."""
        fact = self.fact(path)
        self.browser.execute_script("arguments[0].open = true", fact)
        fact.find_element("xpath", f"./div/button[. = '{caption}']").click()

    def save(self, press=None):
        """Press Save, and return the file that the browser wrote."""
        for old in self.downloads.iterdir():
            old.unlink()
        (press or self.find("#save").click)()
        wait_for(lambda: [file.suffix for file in self.downloads.iterdir() if file.stat().st_size] == [".json"])
        content = next(self.downloads.glob("*.json")).read_text("utf-8")
        file = self.folder / f"saved-{len(json.loads(content)['follows'])}.json"
        file.write_text(content, "utf-8")
        return file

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
