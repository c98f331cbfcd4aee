"""The fixtures, read with the stored answers of a large language model (`fixtures/answers`)."""

import json

import pytest

import agendaparse
from tests.support.corpus import parsed
from tools.accuracy import facts
from tools.accuracy.papers import fixture_papers
from tools.folders import FIXTURES

pytestmark = pytest.mark.extended

PARTS = {
    "wickmere-parish/agenda.pdf": {"agenda"},
    "combe-fallow-minutes/minutes.pdf": {"attendance", "items"},
    "calderholt-report/report.pdf": {"recommendations", "contacts"},
    "marlbeck-committee/pack.pdf": {"start", "kind", "agenda", "recommendations"},
}


def errors(paper, pack):
    return [fact for fact in facts.count(paper.gold, json.loads(pack.to_json())) if fact[1] != "right"]


@pytest.mark.parametrize("name", PARTS)
def test_stored_answers_are_taken_and_right(name):
    (paper,) = (one for one in fixture_papers() if one.name == name)
    pack = agendaparse.parse(paper.path, answers=FIXTURES / "answers")
    assert {part for section in pack.sections if section.model for part in section.model.parts} >= PARTS[name]
    assert errors(paper, pack) == errors(paper, parsed(paper.path))
    records = [*pack.agenda, *(one for report in pack.reports for one in report.recommendations)]
    records += [one for minutes in pack.minutes for one in (*minutes.attendance, *minutes.items, *minutes.decisions())]
    assert all(record.where and record.where[0].bbox for record in records)
