"""`paper_needs_review` tells the papers of one pack apart."""

import pytest

import agendaparse
from agendaparse import Quality
from tests.archive.linking.editions import add, rows_of
from tests.matching.papers import agenda, minutes, report

MINUTES = minutes({"Hall": "the hall be let"}, day=1).replace(
    "None.", "Councillor Ash declared an interest as a tenant."
)
PACK = agenda("Minutes", "Pier", "Lido") + MINUTES + report("Pier", "it be sold") + report("Lido", "it be let")
FLAGGED = Quality(needs_review=True, reasons=["unclaimed-text"])


@pytest.mark.parametrize("flagged", [1, 3])
def test_only_the_rows_of_the_flagged_paper_are_flagged(tmp_path, flagged):
    pack = agendaparse.parse(PACK.encode())
    sections = [
        section.model_copy(update={"quality": FLAGGED if index == flagged else Quality(needs_review=False)})
        for index, section in enumerate(pack.sections)
    ]
    add(tmp_path, {"/pack.md": pack.model_copy(update={"sections": tuple(sections), "quality": FLAGGED})})
    assert rows_of(tmp_path, "select title, needs_review, paper_needs_review from recommendation_outcomes") == [
        ("Lido", True, flagged == 3),
        ("Pier", True, False),
    ]
    for view in ("decisions", "interests"):
        assert rows_of(tmp_path, f"select paper_needs_review from {view}") == [flagged == 1]


@pytest.mark.parametrize(("quality", "flag"), [(FLAGGED, None), (Quality(needs_review=False), False)])
def test_a_row_whose_paper_is_not_known(tmp_path, quality, flag):
    add(
        tmp_path, {"/pack.md": agendaparse.parse(PACK.encode()).model_copy(update={"sections": (), "quality": quality})}
    )
    assert rows_of(tmp_path, "select paper_needs_review from decisions") == [flag]


def test_editions_that_conflict_are_flagged(tmp_path):
    add(tmp_path, {"/a.md": report("Lido", "the fee be £4"), "/b.md": report("Lido", "the fee be £5")})
    assert rows_of(tmp_path, "select paper_needs_review from recommendation_outcomes") == [True, True]
