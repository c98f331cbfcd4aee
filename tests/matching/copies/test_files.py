"""Whether one whole file repeats another. Each condition has a case that needs it."""

import datetime as dt

import pytest

from agendaparse import models
from agendaparse.corrections import Change, correct
from agendaparse.matching.copies.files import (
    find_revision,
    have_same_marks,
    identity_of,
    is_conversion,
    is_dated,
    main_edition,
    print_hash,
    text_hash,
)
from tests.matching.files import (
    LETTER,
    LIST,
    PLAN,
    coloured_tracker,
    file_of,
    pack_of,
    paper,
    result_of,
)
from tests.matching.papers import agenda, minutes, report, tracker

PIER = paper()
ROADS = tracker("Roads")
MINUTES = minutes({"Pier": "it be let"})
FIRST_ROW = {"ref": "A1", "title": "Dredge the inner channel"}
MAP = "Crown copyright"


def changed(text, **fields):
    return result_of(text).model_copy(update=fields)


def with_first(text, kind, **fields):
    """A result in which the first record of a kind has other values."""
    first, *others = getattr(result_of(text), kind)
    return changed(text, **{kind: (first.model_copy(update=fields), *others)})


def cases(table):
    return pytest.mark.parametrize("case", table.values(), ids=list(table))


@cases({
    "long": (LETTER, True),
    "sum": (LIST, True),
    "agenda": (agenda("Pier"), True),
    "minutes": (MINUTES, True),
    "tracker": (ROADS, True),
    "plan": (PLAN, True),
    "recommendation": (report("Pier", "it be let"), True),
    "decision": (changed(MAP, reports=(models.Report(decision="That it be let."),)), True),
    "map": (MAP, False),
    "map read as a report": (changed(MAP, reports=(models.Report(title="Map"),)), False),
    "stored without text": (changed(MINUTES, sections=()), False),
})  # fmt: skip
def test_whether_its_text_identifies_a_file(case):
    text, expected = case
    assert (text_hash(file_of(text).pack) is not None) == expected


def noted(code):
    note = models.Diagnostic(code=code, severity="warning", message="", where=(models.Where(page=2),))
    return changed(PIER, diagnostics=(note,))


RERATED = correct(
    result_of(ROADS),
    [Change(action="correct", path="rag_tables[0].rows[0].status", read="green", value="red", record=FIRST_ROW)],
)


@cases({
    "watermark": (PIER, with_first(PIER, "sections", watermark="DRAFT"), False),
    "scanned page": (PIER, noted("no-text-layer"), False),
    "colour": (*(changed(coloured_tracker(colour), rag_tables=()) for colour in ("#00b050", "#ff0000")), False),
    "rating": (ROADS, tracker("Roads", "Red"), False),
    "corrected rating": (ROADS, RERATED, True),
    "another warning": (PIER, noted("page-incomplete"), True),
    "more sections and plain tables": (PIER, pack_of(f"{PIER}\n{LIST}"), True),
})  # fmt: skip
def test_marks_that_are_not_text(case):
    first, second, expected = case
    assert have_same_marks(file_of(first).pack, file_of(second).pack) == expected


def test_the_hash_of_a_print_needs_text_and_covers_other_marks():
    assert print_hash(changed(MINUTES, sections=())) is None
    green, red = (print_hash(file_of(coloured_tracker(colour)).pack) for colour in ("#00b050", "#ff0000"))
    assert green != red


def test_a_file_with_an_unread_page_has_no_hash_of_its_print():
    assert print_hash(noted("text-undecodable"))
    assert print_hash(noted("no-text-layer")) is None


@cases({
    "running head": (PIER, f"{PIER}\nPrinted copy", True),
    "misread word": (PIER, PIER.replace("options", "optlons"), True),
    "split word": (paper("Towpath"), paper("Tow path"), True),
    "split name": (MINUTES.replace("Elm\n", "Elmer\n"), MINUTES.replace("Elm\n", "El Mer\n"), True),
    "name in another order": (MINUTES, MINUTES.replace("Bo Elm", "Elm Bo"), True),
    "page numbers": (PIER, PIER.replace("who live", "who 17 18 live"), True),
    "no title": (PIER, with_first(PIER, "reports", title=None), True),
    "date not read": (PIER, paper(date=""), True),
    "date not read in the PDF": (with_first(MINUTES, "minutes", date=None), MINUTES, True),
    "other words": (LETTER, f"{LETTER}\n\nalpha beta gamma delta kappa lambda", False),
    "title": (PIER, paper("Ferry"), False),
    "sentence": (PIER, PIER.replace("options.", "options. The tenant objects."), False),
    "sum": (LETTER, f"{LETTER}\n\n£70", False),
    "person": (MINUTES, MINUTES.replace("Bo Elm", "Cy Oak"), False),
    "ward": (paper(field="Ward: Quay"), paper(field="Ward: Elm"), False),
    "next year": (PIER, paper(date="3 June 2031"), False),
    "next quarter": (ROADS, tracker("Roads", period="Quarter 2 2030/31"), False),
    "status": (ROADS, tracker("Roads", "Amber"), False),
})  # fmt: skip
def test_whether_a_text_is_the_conversion_of_a_pdf(case):
    pdf, text, expected = case
    assert is_conversion(file_of(text), file_of(pdf, "a.pdf")) == expected


def lists(line, *values):
    return [f"# Payments\n\n{line.format(value)}\n\n{LIST}" for value in values]


@cases({
    "month": (*lists("{} 2030", "May", "June"), False),
    "week": (*lists("Week ending {} June 2030", 7, 21), False),
    "season": (*lists("{} 2030", "Spring", "Summer"), False),
    "title": (PIER, paper("Ferry"), False),
    "date of a plan": (PLAN, with_first(PLAN, "work_plans", as_at=dt.date(2030, 7, 1)), False),
    "date of a meeting": (agenda("Pier"), agenda("Pier", day=11), False),
    "date of issue": (*lists("Revised {} June 2030", 7, 21), True),
    "date in a paragraph": (*lists("We expect more bills in {} 2030" + " and later" * 9, "May", "June"), True),
    "date in a table": (LIST, LIST.replace("J Teal", "Rent for May 2030"), True),
    "another month in a dated paper": (PIER, paper(top="Written in May 2030"), True),
    "an undated plan": (ROADS, changed(ROADS, work_plans=(models.WorkPlan(),)), True),
    "first item": (agenda("Pier"), agenda("Pier").replace("Apologies", "Prayers"), True),
})  # fmt: skip
def test_what_the_editions_of_a_paper_share(case):
    first, second, expected = case
    assert (identity_of(file_of(first)) == identity_of(file_of(second))) == expected


@cases({
    "report": (PIER, True),
    "report to an undated meeting": (changed(PIER, meeting=models.Meeting()), True),
    "undated meeting": (changed(MAP, meeting=models.Meeting()), False),
    "agenda": (agenda("Pier"), True),
    "plan": (PLAN, True),
    "quarter": (ROADS, True),
    "quarter of no year": (tracker("Roads", period="Quarter 1"), False),
    "year": (tracker("Roads", period="2030/31"), False),
    "nothing": (tracker("Roads", period=""), False),
})  # fmt: skip
def test_whether_a_paper_is_dated(case):
    text, expected = case
    assert is_dated(file_of(text)) == expected


def verdict(old, new, **options):
    revision = find_revision(old, new, **options)
    if revision is None:
        return "distinct"
    return "replaced" if revision.is_certain else "doubtful"


def wards(*names):
    return [pack_of(paper(field=f"Ward: {name}")) for name in names]


@cases({
    "dated": (PIER, paper(pounds=550), "replaced", "replaced"),
    "undated": (paper(date=""), paper(pounds=550, date=""), "doubtful", "replaced"),
    "list": (changed(LIST, reports=()), changed(LIST.replace("180", "190"), reports=()), "doubtful", "replaced"),
    "letter": (LETTER, f"{LETTER}\n\nPlease cut it.", "doubtful", "doubtful"),
    "item dropped": (agenda("Pier", "Ferry"), agenda("Pier"), "doubtful", "replaced"),
    "report dropped": (pack_of(PIER), pack_of(), "doubtful", "doubtful"),
    "tracker dropped": (pack_of(ROADS), pack_of(), "doubtful", "doubtful"),
    "pack with another ward's report": (*wards("Quay", "Elm"), "doubtful", "doubtful"),
    "pack with another recipient": (pack_of(paper(to="Quay")), pack_of(paper(to="Elm")), "doubtful", "doubtful"),
    "one table in two papers": (f"{ROADS}\nThis is for Quay.", f"{ROADS}\nThis is for Elm.", "doubtful", "doubtful"),
    "extract": (
        minutes({title: f"the {title} be sold" for title in ("Pier", "Ferry", "Lido", "Mill", "Barn", "Hall")}),
        minutes({"Pier": "the Pier be sold"}), "distinct", "distinct",
    ),
})  # fmt: skip
def test_a_file_that_is_saved_over_another(case):
    first, second, alone, in_a_meeting = case
    old = file_of(first)
    new = file_of(second, over=old)
    assert (verdict(old, new), verdict(old, new, in_one_meeting=True)) == (alone, in_a_meeting)


@pytest.mark.parametrize(("old", "new"), [("a superseded.md", "a.md"), ("a.md", "a revised.md")])
def test_a_name_can_show_that_an_undated_paper_was_revised(old, new):
    assert verdict(file_of(paper(date=""), old), file_of(paper(pounds=550, date=""), new)) == "replaced"


def test_a_blank_first_page_does_not_say_which_paper_a_file_is():
    [section] = result_of(LETTER).sections
    pack = changed(LETTER, reports=(), sections=(section.model_copy(update={"blocks": ()}), section))
    assert main_edition(file_of(pack)).path == "sections/1"
