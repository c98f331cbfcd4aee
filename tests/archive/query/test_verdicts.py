"""The verdict on each clause of a recommendation, from the papers to the view."""

import datetime as dt
from pathlib import Path
from typing import NamedTuple

import pytest

from tests.archive.papers import archive_of, minutes, report

VERDICTS = {"A": "adopted", "M": "amended", "R": "rejected", "D": "deferred", "-": None}


class Case(NamedTuple):
    title: str
    lead_in: str
    marks: list[str]
    clauses: list[str]
    minute: str

    @property
    def name(self):
        return self.title.replace("/", "-")


def read_case(text):
    title, *lines = text.strip().splitlines()
    lead_in = lines.pop(0)[2:] if lines[0].startswith("> ") else ""
    count = next(index for index, line in enumerate(lines) if not line.startswith("["))
    marks, clauses = [line[1] for line in lines[:count]], [line[4:] for line in lines[:count]]
    return Case(title, lead_in, marks, clauses, "\n\n".join(lines[count:]))


CASES = list(map(read_case, Path(__file__).with_name("verdict_cases.txt").read_text("utf-8").split("\n== ")[1:]))


def papers_of(case, date="4 June 2030"):
    numbered = [f"({number}) {text}" for number, text in enumerate(case.clauses, 1)]
    asked = "\n\n".join((case.lead_in, *(numbered if len(numbered) > 1 else case.clauses)))
    return {
        f"{case.name}.md": report(case.title, date=date).replace("That the Cabinet support the scheme.", asked),
        f"{case.name} minutes.md": minutes((case.title, case.minute), date=date),
    }


def all_papers():
    days = (dt.date(2030, 1, 1) + dt.timedelta(days=2 * index) for index in range(len(CASES)))
    papers = (papers_of(case, f"{day.day} {day:%B %Y}") for case, day in zip(CASES, days, strict=True))
    return {name: text for own in papers for name, text in own.items()}


@pytest.fixture(scope="module")
def rows(tmp_path_factory):
    with archive_of(tmp_path_factory.mktemp("verdicts"), all_papers()) as archive:
        return archive.tables.recommendation_outcomes.rows()


@pytest.mark.parametrize("case", CASES, ids=lambda case: case.title)
def test_the_verdict_on_each_clause(rows, case):
    own = [row for row in rows if row["file"] == f"{case.name}.md"]
    for row, mark in zip(own, case.marks, strict=True):
        assert row["verdict"] == VERDICTS[mark.upper()] or (mark.islower() and row["verdict"] is None)
        assert bool(row["evidence"]) == bool(row["verdict"])
        assert all(line in " ".join(case.minute.split()) for line in (row["evidence"] or "").splitlines())
        assert row["decision_file"] == (row["verdict"] and f"{case.name} minutes.md")
