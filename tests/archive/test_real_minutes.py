"""The documented answers for three years of one parish's minutes.

The expected values were read by a model from the printed pages. Members are given by the start of a hash of their name.
"""

from __future__ import annotations

import hashlib
import re

import pytest

import agendaparse
from agendaparse.batch import run_batch
from tests.conftest import ROOT
from tests.folders import REAL_PAPERS

PAPERS = REAL_PAPERS / "archives" / "steep"
RECIPE = re.compile(r'^##+ ([^\n]+)\n(?:(?!^#).)*?^\$ agendaparse query [\w-]+ "(.*?)"', re.M | re.S)
RECIPES = dict(RECIPE.findall((ROOT / "docs/queries.md").read_text("utf8")))

pytestmark = [pytest.mark.slow, pytest.mark.real_papers]


def test_the_answers_are_those_of_the_printed_pages(tmp_path):
    run_batch([PAPERS], tmp_path, workers=1, ocr=False)
    with agendaparse.open_archive(tmp_path) as archive:
        rates = {
            hashlib.sha256(name.encode()).hexdigest()[:8]: (name, *rest)
            for name, *rest in archive.sql(RECIPES["Attendance rates"]).fetchall()
        }
        for member, attended, percent in (("cd670a8e", 25, 83), ("2e464d27", 27, 90)):
            name, *counts = rates[member]
            assert counts[:4] == [attended, 30, percent, 0]
            assert str(archive.person(name)[0].attendance) == f"attended {attended} of 30 meetings"

        # Every meeting from October 2016 to December 2017 mentions it, eight of them under this heading.
        story = archive.timeline('"map board"')
        items = [event for event in story.events if event.kind == "item"]
        months = [f"{event.date:%y-%m}" for event in items]
        assert months == sorted(months)
        assert set(months) == {"16-10", "16-11", "16-12", *(f"17-{month:02}" for month in range(1, 13))} - {"17-08"}
        headed = [event.matter_id for event in items if event.text == "MAP BOARD"]
        assert headed == [headed[0]] * 8
        assert headed[0] in story.matter_numbers

        # The sum of the twelve totals that are printed in the minutes of eleven meetings.
        years = {year: rest for year, *rest in archive.sql(RECIPES["A year's payments"]).fetchall()}
        assert years[2017] == [18_155.69, 11, 0, 0]

        # The annual meetings of 2016 and 2018 are not in the folder.
        findings = [one for paper in agendaparse.check(archive).papers for one in paper.findings]
        missing = [one.message.split()[3] for one in findings if one.code == "minutes-missing"]
        assert sorted(missing) == ["2016-05-24", "2018-05-21"]
