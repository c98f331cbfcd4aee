"""`RagRow.ratings`: the ratings that a row has besides its status."""

import pytest

import agendaparse
from agendaparse.corrections import Change, correct
from tests.extractors.rag_tables.builders import read_one, table

PROJECTS = "Project | Cost | Overall RAG\nMend the pier | Red | Amber\nDredge | Green | Green"


@pytest.mark.parametrize(
    ("headers", "first", "second", "expected"),
    [
        ("Overall,Cost,Time", "#A,#R,#G", "#G,#G,#G", {"Overall": "amber", "Cost": "red", "Time": "green"}),
        ("Time,Overall RAG", "Green,Amber", "Green,Red", {"Time": "green", "Overall RAG": "amber"}),
        ("Gross score,Net score", "#R 20,#A 9", "#R 16,#G 4", {"Gross score": "red", "Net score": "amber"}),
        ("Q1 RAG,Q2 RAG", "#R,#A", "#G,#G", {}),
        ("Previous RAG,RAG", "#R,#A", "#G,#G", {}),
        ("Target,Actual,RAG", "90%,#A 85%,#A", "70%,#G 75%,#G", {}),
        ("Status,RAG", "At risk,#A", "On track,#G", {}),
        ("Budget,RAG", "#g 40,#A", "#g 50,#G", {}),
    ],
)
def test_ratings_are_other_aspects_and_not_periods_or_repeats(headers, first, second, expected):
    lines = f"Project,{headers}", f"Mend the pier,{first}", f"Dredge the basin,{second}"
    row = read_one(table(*(line.split(",") for line in lines))).rows[0]
    assert (row.status, row.ratings) == ("amber", expected)


def test_ratings_reach_frames_tables_and_markdown():
    pack = agendaparse.parse_text(PROJECTS)
    for brief in (True, False):
        assert pack.to_frame("rag_rows", brief=brief).ratings[0] == "Cost: red; Overall RAG: amber"
    assert "| amber | Cost: red; Overall RAG: amber |" in pack.rag_tables[0].to_markdown()


def test_ratings_can_be_corrected():
    pack = agendaparse.parse_text(PROJECTS)
    row = pack.rag_tables[0].rows[0]
    ratings = {"Cost": "green", "Overall RAG": "amber"}
    change = Change(
        action="correct",
        path="rag_tables[0].rows[0].ratings",
        read=dict(row.ratings),
        value=ratings,
        record={"title": row.title},
        where=row.where,
    )
    assert correct(pack, [change]).rag_tables[0].rows[0].ratings == ratings
