"""Which of the model's starts of the papers in a pack are taken."""

import pytest

from agendaparse import models as m
from agendaparse.model_reader.ground.paper import GroundedPart
from agendaparse.model_reader.ground.starts import Start
from agendaparse.model_reader.merge.starts import merge_starts, rejection_of

PRESENT = [m.Attendance(person=m.Person(name="Ann Ash"), status="present")]


def paper(kind="report", **records):
    return m.AgendaPack.model_construct(sections=[m.Section.model_construct(kind=kind)], **records)


def on_pages(record, *pages, **fields):
    return [record(where=[m.Where(page=page)], **fields) for page in pages]


@pytest.mark.parametrize(
    ("kinds", "answered", "missing", "expected"),
    [
        (["report"] * 6, 2, 0, None),
        (["report"] * 6, 1, 0, "it omits most of them"),
        (["report"] * 5 + ["blank"], 1, 0, None),
        (["report"], 0, 0, "it omits most of them"),
        (["report"], 2, 2, "its quotes are not on the pages that it names"),
    ],
)
def test_starts_are_rejected_if_they_are_too_few_or_not_printed(kinds, answered, missing, expected):
    starts = GroundedPart([Start(page, page, "report") for page in range(1, answered + 1)], answered, missing)
    assert rejection_of(starts, {page: paper(kind) for page, kind in enumerate(kinds, 1)}) == expected


def agenda(*pages):
    return {"agenda": on_pages(m.AgendaItem, *pages, title="Pier")}


def minutes(*pages, attendance=PRESENT):
    return {"minutes": [m.Minutes(attendance=attendance, items=on_pages(m.MinuteItem, *pages))]}


def report(*pages, title="Pier"):
    return {"reports": [m.Report(title=title, recommendations=on_pages(m.Recommendation, *pages, text="Let it."))]}


@pytest.mark.parametrize(
    ("records", "expected"),
    [
        (agenda(1, 2, 3), [1, 4]),
        (agenda(1, 3), [2, 3, 4]),
        (minutes(1, 2, 3), [1, 4]),
        (minutes(1, 3), [2, 3, 4]),
        (minutes(1, 2, 3, attendance=[]), [2, 3, 4]),
        (report(2, 4), [1, 3, 4]),
        (report(2, title=None), [2, 3, 4]),
    ],
)
def test_a_recognised_paper_is_not_cut_above_the_records_that_show_its_kind(records, expected):
    assert sorted(merge_starts(dict.fromkeys((2, 3, 4), "other"), {1: paper(**records)})) == expected
