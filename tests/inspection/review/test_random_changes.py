"""After any changes, saves and reloads, `parse` gives what the page showed, and the page reopens as it was."""

import random
from pathlib import Path

import pytest

import agendaparse
from agendaparse.corrections.find import words_of
from tests.inspection.review.reviewing import DELETE, DOWN, TAB, html
from tests.split import joining
from tests.support.waiting import wait_for

pytestmark = pytest.mark.extended

STEPS = 20
READ_RECORDS = Path(__file__).with_name("shown.js").read_text("utf8")
KEPT_PATHS = """const isKept = (path) => !path.some((_, end) => actionAt(path.slice(0, end + 1)) === "strike");
    return records().map(({ path }) => path).filter(isKept).map(formatPath);"""
STRUCK_PATHS = """const paths = records().map(({ path }) => path);
    return paths.filter((path) => actionAt(path) === "strike").map(formatPath);"""
KEPT_CELLS = """const tables = keptPaths(["minutes", 0, "items"]).flatMap((item) => keptPaths([...item, "tables"]));
    const cells = tables.flatMap((table) => ["columns", "rows"].flatMap((name) => cellPaths([...table, name])));
    return cells.map(formatPath);"""
HEADINGS = """const all = [...document.querySelectorAll("#groups summary")];
    return Object.fromEntries(all.map((one) => [one.parentElement.dataset.path, one.textContent]));"""
LISTED = "return [...document.querySelectorAll('#changes li')].map((row) => row.textContent).sort()"

PAPER = [
    "# Orlemoor District Council", "# CABINET", "Minutes of the meeting held on 2 April 2035",
    "Present: Councillors Ash (Chair), Elm, Oak and Yew",
    "# 1. Pier", "Councillor Elm moved, seconded by Councillor Ash, that the pier be let.",
    "The motion was carried on a recorded vote.", "For: Councillors Ash and Elm", "Against: Councillor Yew",
    "# 2. Green", "It was agreed that a bench be bought.", "The Clerk will write to the school.",
    "ACTION: Clerk to order the bench.",
    "# 3. Fees", "RESOLVED that: (a) the fees rise; and (b) the dues be reviewed in May.",
    "# 4. Lamps", "Councillor Oak moved, seconded by Councillor Yew, that the lamps be painted.",
    "Councillor Elm moved an amendment, seconded by Councillor Ash, that the lamps be sold.",
    "The amendment was lost.", "The substantive motion was carried.",
]  # fmt: skip

# Wordings that are like those of the paper, and so could be taken for them.
TEXTS = [
    "that a plaque be bought for the bench", "that a bench be bought.", "that the pier be let.",
    "that the kiosk on the pier not be let.", "that the item be deferred.", "Clerk to write to the school.",
    "that: (a) the fees fall; and (b) the dues be reviewed in June.", "that the lamps be painted blue.",
]  # fmt: skip
NAMES = ["Ash", "Cllr. Elm", "Councillor Di Fir OBE", "Yew"]
# What may be typed in a record, by the name of its list. An added record gets the first field, and perhaps the second.
ENTRIES = {
    "minutes": {"date": ["10012035", "3 May 2035"]},
    "attendance": {"person": NAMES, "status": ["present", "apologies"]},
    "items": {"title": ["Pier", "Piers", "Fens", "Ramps", "Kiosk"], "number": ["2", "5"]},
    "motions": {
        "text": TEXTS,
        "outcome": ["carried", "carried", "lost"],
        "kind": ["original", "amendment", "substantive", "procedural"],
        "proposer": NAMES,
    },
    "people": {"name": NAMES},
    "resolutions": {"text": TEXTS, "kind": ["resolved", "recommended"], "basis": ["cue", "narrative", "motion"]},
    "clauses": {"text": ["the fees fall;", "the dues be waived."], "label": ["a", "c"]},
    "actions": {"text": TEXTS, "owner": ["Clerk", "Cllr Oak"]},
}
LISTS = {"minutes": ["attendance", "items"], "items": ["motions", "resolutions", "actions"], "resolutions": ["clauses"]}


def html_with_table(lines):
    table = b"<table><tr><th>Berth<th>Fee<tr><td>North quay<td>412<tr><td>South quay<td>365</table>"
    return html(lines).replace(b"<h2>4.", table + b"<h2>4.")


def list_of(path):
    return path.rpartition("[")[0].rpartition(".")[2] if path.endswith("]") else None


class RandomReviewer:
    def __init__(self, user, seed):
        self.user, self.random = user, random.Random(seed)
        self.saves = 0

    def choose(self, lists):
        """A record of one of some lists. Each list is as likely, however long."""
        paths = [path for path in self.user.browser.execute_script(KEPT_PATHS) if list_of(path) in lists]
        name = self.random.choice(sorted(set(map(list_of, paths))))
        return self.random.choice([path for path in paths if list_of(path) == name])

    def enter(self, path, field):
        self.user.paste(f"{path}.{field}", self.random.choice(ENTRIES[list_of(path)][field]))

    def edit(self):
        path = self.choose(ENTRIES)
        self.enter(path, self.random.choice(list(ENTRIES[list_of(path)])))

    def add(self):
        parent = self.choose(LISTS)
        name = self.random.choice(LISTS[list_of(parent)])
        if self.random.random() < 0.5:
            self.user.click_text(self.random.choice(["that the pier", "a bench", "The Clerk", "Present"]))
        self.click(self.user.button(f"{parent}.{name}", "Add"))
        path = self.user.focused_path.rpartition(".")[0]
        for field in list(ENTRIES[name])[: 2 if name == "clauses" else self.random.randint(1, 2)]:
            self.enter(path, field)

    def delete(self):
        path = self.choose(ENTRIES.keys() - {"minutes"})
        before = self.struck()
        self.click(self.user.button(path, "Delete"))
        assert self.struck() - before == {path}

    def delete_by_key(self):
        """Select a record, move on, and press Delete. Only a record in focus may go."""
        heading = self.user.heading(self.choose(ENTRIES.keys() - {"minutes"}))
        heading.click()  # which also folds it
        self.user.keys(self.random.choice(["", TAB, DOWN]))
        if self.user.focused.tag_name in ("input", "textarea", "select"):
            return
        path = self.user.focused_path if self.user.focused.tag_name == "summary" else None
        before = self.struck()
        self.user.keys(DELETE * self.random.randint(1, 2))
        assert self.struck() - before <= {path}

    def struck(self):
        return set(self.user.browser.execute_script(STRUCK_PATHS))

    def restore(self):
        struck = self.struck()
        outermost = [path for path in sorted(struck) if not any(path.startswith(f"{other}.") for other in struck)]
        if outermost:
            self.click(self.user.button(self.random.choice(outermost), "Restore"))

    def edit_cell(self):
        if cells := self.user.browser.execute_script(KEPT_CELLS):
            self.user.paste(self.random.choice(cells), self.random.choice(["472", "365", "", "East quay"]))

    def save(self):
        self.saves += 1
        self.user.paste("minutes[0].venue", f"Room {self.saves}")  # so that there is something to save
        return self.user.save()

    def save_and_reload(self):
        self.save()
        listed = self.listed()
        self.edit()  # which is not saved
        self.user.reload()
        assert self.listed() == listed

    def delete_corrected_and_restore(self):
        path = self.choose({"items", "motions", "resolutions"})
        if not self.user.browser.execute_script("return Boolean(originalValue(parsePath(arguments[0])))", path):
            return  # an added record would come back at the end of its list
        self.enter(path, next(iter(ENTRIES[list_of(path)])))
        self.save()
        listed = self.listed()
        self.user.press(path, "Delete")
        self.user.save()
        self.user.reload()
        self.user.press(path, "Restore")
        assert self.listed() == listed

    def save_in_second_tab(self):
        self.save()
        with self.user.second_tab():
            self.edit()
            self.save()
            listed = self.listed()
        wait_for(lambda: self.listed() == listed)

    def listed(self):
        return self.user.browser.execute_script(LISTED)

    def click(self, button):
        if self.random.random() < 0.5:
            self.user.double_click(button)
        else:
            button.click()

    def undo(self):
        if self.user.find_all("#changes .act"):
            self.user.find("#status").click()
            self.click(self.random.choice(self.user.find_all("#changes .act")))
            self.user.browser.execute_script("document.getElementById('changes').hidePopover()")

    def work(self):
        weights = {
            self.edit: 5, self.edit_cell: 2, self.add: 4, self.delete: 2, self.delete_by_key: 2, self.restore: 1,
            self.undo: 2,
        }  # fmt: skip
        steps = self.random.choices(list(weights), list(weights.values()), k=STEPS)
        for step in (self.save_and_reload, self.delete_corrected_and_restore, self.save_in_second_tab):
            steps.insert(self.random.randrange(STEPS), step)
        for step in steps:
            step()
        return self.save()


def differences(shown, parsed):
    """What the page showed and the result lacks, and the reverse. An added record may be anywhere in its list."""
    if isinstance(shown, list) and isinstance(parsed, list):
        missing, others = [], list(parsed)
        for record in sorted(shown, key=lambda record: len(record["open"])):
            same = next((other for other in others if not differences(record, other)), None)
            others.remove(same) if same else missing.append(record)
        if len(missing) == len(others) == 1:
            return differences(missing[0], others[0])
        return {"shown": missing, "parsed": others} if missing or others else {}
    if isinstance(shown, dict) and isinstance(parsed, dict):
        names = {*shown, *parsed} - {"open", *shown.get("open", ())}
        return {name: found for name in names if (found := differences(shown.get(name), parsed.get(name)))}
    return {} if shown == parsed else {"shown": shown, "parsed": parsed}


def assert_nothing_else_changed(parsed, result):
    """The text loses only words that were corrected, and a corrected heading changes nothing below it."""
    corrected = {"minutes", "sections", "corrections", "diagnostics", "quality"}
    assert result.model_dump(exclude=corrected) == parsed.model_dump(exclude=corrected)
    read = [one.read for one in result.corrections if one.action == "correct" and not one.path.endswith(".title")]
    headings = {f"{item.number}. {item.title}" for item in parsed.minutes[0].items}
    for old, new in zip(parsed.sections[0].blocks, result.sections[0].blocks, strict=True):
        if old.full_text not in headings:
            assert set(words_of(old.full_text)) - set(words_of(new.full_text)) <= set(words_of(read))
    printed = " ".join(words_of([result.sections[0].text]))
    as_parsed = {paragraph.text for item in parsed.minutes[0].items for paragraph in item.paragraphs}
    for paragraph in (paragraph for item in result.minutes[0].items for paragraph in item.paragraphs):
        assert paragraph.text in as_parsed or " ".join(words_of(paragraph.text)) in printed


@pytest.mark.sample(every=5)
@pytest.mark.parametrize("seed", range(2))
@pytest.mark.parametrize("write", [joining.pdf, joining.word, html_with_table])
def test_the_result_and_the_reopened_page_are_what_was_shown(user, write, seed):
    run = user.browser.execute_script
    paper = write(PAPER)
    user.open(paper)
    file = RandomReviewer(user, f"{write.__name__} {seed}").work()
    listed, headings = run(LISTED), run(HEADINGS)
    user.find("#edit").click()  # which draws the facts afresh
    shown = run(READ_RECORDS)
    assert {
        path: (headings[path], text) for path, text in run(HEADINGS).items() if headings.get(path, text) != text
    } == {}
    result = user.corrected(file)
    assert user.corrected(user.folder) == result  # the folder has every save
    assert_nothing_else_changed(agendaparse.parse(paper), result)

    user.open(paper, corrections=file, correcting=False)
    assert run(LISTED) == listed
    assert differences(shown, run(READ_RECORDS)) == {}
    user.open(result, correcting=False)
    assert differences(shown, run(READ_RECORDS)) == {}
