"""The rules that hide a whole file, each with a case that needs it. `test_repeated_files` tries them in an archive."""

from types import SimpleNamespace

import pytest

from agendaparse.archive.linking import repeated_files
from agendaparse.archive.linking.repeated_files import is_same_paper, replacements
from tests.archive.linking.saved_files import SavedFiles, row_of
from tests.matching.files import (
    LETTER,
    LIST,
    again,
    coloured_tracker,
    file_of,
    pack_of,
    paper,
    result_of,
    with_corrected_author,
)
from tests.matching.papers import agenda, minutes, report, tracker

OLD, NEW, NEWEST = (paper(pounds=pounds) for pounds in (400, 550, 600))
LET = report("Pier", "it be let")
TEXT = f"{OLD}\nPrinted copy"
UNDATED, UNDATED_NEW = paper(date=""), paper(pounds=550, date="")
QUAY, ELM = (paper(field=f"Wards affected: {ward}") for ward in ("Quay", "Elm"))
GREEN, RED = coloured_tracker("#00b050"), coloured_tracker("#ff0000")
ORLE, ASHBY = {"council": "Orle"}, {"council": "Ashby"}
JUNE, JULY = (ORLE | {"meeting": f"orle|cabinet|{month}"} for month in ("june", "july"))
NAMELESS = {"meeting": "0a|cabinet|june"}

# Case → the files, and the `outcome` of `SavedFiles`.
CASES = {
    "downloaded over": (("a.md", OLD), ("a.md", again(OLD)), "0>1"),
    "downloaded as final": (("a.md", LIST), ("b final.md", again(LIST)), "0>1"),
    "no location": (("a.md", LIST, {"source": None}), ("b.md", again(LIST)), "1>0"),
    "another colour": (("a.html", GREEN), ("b.html", RED), ""),
    "maps": (("a.md", "Crown copyright"), ("b.md", again("Crown copyright")), ""),
    "list of next month": (("May.md", LIST), ("June.md", again(LIST)), ""),
    "lists of two months, and a copy": (("A.md", LIST), ("June.md", again(LIST)), ("May.md", LIST + "\n\n"), "1>0"),
    "dated, whatever the names": (("June.md", OLD), ("May.md", again(OLD)), "1>0"),
    "two councils": (("a.md", LIST, ORLE), ("b.md", again(LIST), ASHBY), ""),
    "two committees": (("a.md", LIST, {"committee": "Parks"}), ("b.md", again(LIST), {"committee": "Audit"}), ""),
    "two dates": (("2030-01-08/a.md", LIST), ("2030-02-05/a.md", again(LIST)), ""),
    "two meetings, and a copy": (("a.md", LIST, JUNE), ("b.md", again(LIST), JULY), ("c.md", LIST + "\n\n"), "2>0"),
    "one has a council": (("a.md", LIST), ("b.md", again(LIST), ORLE), "0>1"),
    "one has a meeting": (("a.md", LIST, ORLE), ("b.md", again(LIST), JUNE), "0>1"),
    "one has a date": (("1/a.md", LIST), ("2030-02-05/a.md", again(LIST)), "0>1"),
    "one meeting has a council": (("a.md", LIST, NAMELESS), ("b.md", again(LIST), JUNE), "0>1"),
    "corrected": (("a.md", OLD, NAMELESS), ("b.md", with_corrected_author(again(OLD)), {"meeting": "0b|"}), "0>1"),
    "converted": (("a.pdf", OLD), ("a.md", TEXT), "1>0"),
    "converted in a meeting": (("a.pdf", OLD, JUNE), ("a.md", TEXT, JUNE), "1>0"),
    "converted from the later PDF": (("a.pdf", OLD, JUNE), ("a.pdf", f"{OLD}\nEnd", JUNE), ("a.md", TEXT, JUNE), "2>1"),
    "converted and corrected": (("a.pdf", OLD), ("a.md", with_corrected_author(TEXT)), "0?1"),
    "text of another edition": (("a.pdf", OLD), ("a.md", NEW), "0?1"),
    "text of another council": (("a.pdf", OLD, ORLE), ("a.md", TEXT, ASHBY), ""),
    "text in another folder": (("a.pdf", OLD), ("x/a.md", TEXT), "0?1"),
    "Word file": (("a.pdf", OLD), ("a.docx", TEXT), "1>0"),
    "Word file in a meeting": (("a.pdf", OLD, JUNE), ("a.docx", TEXT, JUNE), ""),
    "revised": (("a.md", OLD), ("a.md", NEW), "0>1"),
    "revised twice": (("a.md", OLD), ("a.md", NEW), ("a.md", NEWEST), "0>2 1>2"),
    "revised pack": (("a.md", pack_of(OLD)), ("a.md", pack_of(NEW)), "0>1"),
    "revised beside": (("a.md", OLD), ("a (1).md", NEW), "0?1"),
    "revised under another name": (("a.md", OLD), ("b v2.md", NEW), "0?1"),
    "revised in another folder": (("a.md", OLD), ("x/a v2.md", NEW), "0>1"),
    "revised, with its council": (("a.md", OLD), ("a.md", NEW, ORLE), "0>1"),
    "revised, without its council": (("a.md", OLD, ORLE), ("a.md", NEW), "0?1"),
    "revised, without its meeting": (("a.md", OLD, NAMELESS), ("a.md", NEW), "0?1"),
    "revised, with its meeting": (("a.md", OLD), ("a.md", NEW, JUNE), "0>1"),
    "some council's, in another folder": (("a.md", OLD), ("x/a final.md", NEW, ORLE), "0?1"),
    "left to their meeting": (("a.md", OLD, JUNE), ("a.md", NEW, JUNE), ("a (1).md", LIST), ""),
    "revised over one of two copies": (("a.md", OLD), ("a (1).md", again(OLD)), ("a.md", NEW), "0>2 1>2"),
    "put back": (("a.md", OLD), ("a.md", NEW), ("a.md", again(OLD)), "0>2 1>2"),
    "put back, beside a final copy": (
        ("a.md", OLD), ("a.md", NEW), ("a.md", again(OLD)), ("b.md", OLD + "\n\n", ORLE), "0>3 1>3 2>3",
    ),
    "conflict settled": (("a.md", OLD), ("a (1).md", NEW), ("a.md", paper(pounds=600, top="Version 2")), "0>2 1>2"),
    "two rival revisions": (("a.md", OLD), ("a v2.md", NEW), ("a.md", NEWEST, ORLE), "0>1 1?2"),
    "renamed": (("a.md", UNDATED), ("a superseded.md", UNDATED), ("a.md", UNDATED_NEW), "0>2"),
    "two addresses of one script": (("get.aspx?id=1", UNDATED), ("get.aspx?id=2", UNDATED_NEW), ""),
    "another ward": (("a.md", QUAY), ("a.md", ELM), ""),
    "another recipient": (("a.md", paper(to="Elm Scouts")), ("a.md", paper(to="Quay Rowers")), "0?1"),
    "another recipient and file name": (("a.md", paper(to="Elm Scouts")), ("b.md", paper(to="Quay Rowers")), ""),
}  # fmt: skip


@pytest.mark.parametrize("case", CASES)
def test_which_files_are_hidden(case):
    *files, outcome = CASES[case]
    saved = SavedFiles(files)
    assert saved.outcome == outcome
    assert len(saved.loaded) == len(set(saved.loaded))


NOT_LOADED = {
    "standing paper": [("a.md", LIST, JUNE), ("b.md", again(LIST), JULY)],
    "texts of a meeting": [("a.md", OLD, JUNE), ("a.md", NEW, JUNE)],
    "texts of a meeting without a council": [("a.md", OLD, NAMELESS), ("a.md", NEW, NAMELESS)],
    "PDFs of a meeting": [("a.pdf", OLD, JUNE), ("a.pdf", NEW, JUNE)],
    "undated": [("a.md", UNDATED), ("b.md", UNDATED_NEW)],
    "untitled": [("a.md", OLD.replace("Subject: Pier", "")), ("b.md", NEW.replace("Subject: Pier", ""))],
}


@pytest.mark.parametrize("case", NOT_LOADED)
def test_files_that_need_no_comparison_are_not_loaded(case):
    assert SavedFiles(NOT_LOADED[case]).loaded == []


def test_a_damaged_result_hides_nothing():
    assert SavedFiles([("a.md", OLD), ("a.md", NEW)], damaged=[1]).outcome == ""


def test_a_copy_of_an_old_edition_differs_as_that_does():
    saved = SavedFiles([("a.md", text) for text in (OLD, again(OLD), NEW, NEWEST)])
    differs = [saved.found.repeats[pack.source.sha256].differs for pack in saved.packs[:2]]
    assert differs == [("£550 in one and £400 in the other",)] * 2


def test_many_files_are_not_all_compared_with_each_other(monkeypatch):
    editions = [("a.md", paper(pounds=pounds, date="")) for pounds in (400, 550, 600)]
    assert SavedFiles(editions).outcome == "0?1 0?2 1?2"
    monkeypatch.setattr(repeated_files, "MAX_EDITIONS", 1)
    assert SavedFiles(editions).outcome == "0?1 1?2"
    assert SavedFiles([("a.md", LIST), ("b final.md", again(LIST))]).outcome == "1>0"
    assert SavedFiles([("b final.md", LIST), ("a.md", again(LIST))]).outcome == "0>1"


def test_of_several_copies_the_last_to_be_saved_says_what_they_replace():
    files = {"last": SimpleNamespace(replaces=frozenset({"old"})), "first": SimpleNamespace(replaces=frozenset())}
    assert replacements(files, {"first": "last"}) == {"last": {"old"}}


def test_a_removal_leaves_the_same_print_of_another_meeting():
    assert not is_same_paper(file_of(LIST), file_of(again(LIST)), JUNE, JULY)


def without_sections(text):
    return result_of(text).model_copy(update={"sections": ()})


SAME_PAPER = {
    "second download": (LIST, again(LIST), True),
    "revised": (OLD, NEW, True),
    "agenda without an item": (agenda("Pier", "Ferry"), agenda("Pier"), True),
    "draft over its minutes": (minutes({"Pier": "it be let"}), minutes({"Pier": "it be sold"}, top="DRAFT"), True),
    "pack over its report": (LET, f"{agenda('Pier')}\n---\n\n{LET}", True),
    "pack over its report, without a meeting": (OLD, pack_of(OLD), False),
    "report over its agenda": (agenda("Pier"), LET, False),
    "another title": (LET, report("Ferry", "it be let"), False),
    "undated": (UNDATED, UNDATED_NEW, False),
    "another ward": (QUAY, ELM, False),
    "another colour": (GREEN, RED, False),
    "another council": (agenda("Pier"), agenda("Pier").replace("Elmbury", "Ashby"), False),
    "another date": (pack_of(), pack_of().replace("4 June", "11 June"), False),
    "another week": (*(tracker("Roads", period=f"Quarter 1 2030/31\n\nWeek {week}") for week in (1, 2)), False),
    "maps": ("Crown copyright", again("Crown copyright"), False),
    "no earlier text": (without_sections(LETTER), LETTER, False),
    "no later text": (LETTER, without_sections(LETTER), False),
}


@pytest.mark.parametrize("case", SAME_PAPER)
def test_what_a_removal_takes_for_an_earlier_version(case):
    *texts, expected = SAME_PAPER[case]
    files = [file_of(text) for text in texts]
    assert is_same_paper(*files, *(row_of(file.pack, "a.md") for file in files)) == expected


@pytest.mark.parametrize(("name", "outcome", "loaded"), [("0 redacted.md", "0>101", 2), ("web.md", "", 0)])
def test_only_a_name_leads_to_the_original_of_a_redacted_letter(name, outcome, loaded):
    letters = [(f"/all/{number}.md", f"Jo Teal of flat {number} has asked for a new door.") for number in range(101)]
    saved = SavedFiles([*letters, (f"/all/{name}", letters[0][1].replace("Teal", "[redacted]"))])
    assert (saved.outcome, len(saved.loaded)) == (outcome, loaded)
