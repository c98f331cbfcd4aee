"""In a very large meeting, each paper is scored against a few items."""

from itertools import product
from unittest.mock import patch

import pytest

from agendaparse import limits
from agendaparse.matching.assign import assign_papers
from agendaparse.matching.evidence import Scorer
from agendaparse.matching.items import ItemList
from agendaparse.matching.papers import MeetingName, Paper
from agendaparse.models import AgendaItem, Report

RARE_WORDS = [f"{a}{b}ford {a}{b}wick" for a, b in product("bcdfghklmnp", repeat=2)]
COMMON_WORDS = [f"{a}ford {b}wick" for a, b in product("abcdefghijklmnopqrstu", repeat=2)]


@pytest.mark.parametrize("places", [RARE_WORDS, COMMON_WORDS], ids=["rare words", "rare combinations"])
def test_reports_with_inexact_titles_are_matched_in_linear_time(places):
    items = ItemList()
    items.add_agenda([AgendaItem(number=str(n), title=f"{place} lease review") for n, place in enumerate(places, 1)])
    papers = [Paper(titles=(f"Lease at {place}",), reports=(Report(),), is_bound=True) for place in places]
    with patch.object(Scorer, "own_clues", autospec=True, side_effect=Scorer.own_clues) as scored:
        matches = assign_papers(papers, items, MeetingName(None, None, None), {}, complete=True)
    assert [matches[paper].item for paper in papers] == items.items
    assert scored.call_count == len(papers)


@pytest.mark.parametrize(("limit", "expected", "pairs"), [(4, ["1", "2"], 4), (3, ["1"], 1)])
def test_beyond_the_limit_a_supporting_paper_must_name_its_item(limit, expected, pairs, monkeypatch):
    monkeypatch.setattr(limits, "MAX_SUPPORTING_PAIRS", limit)
    items = ItemList()
    items.add_agenda([AgendaItem(number="1", title="Pier Repairs"), AgendaItem(number="2", title="Lido Lease")])
    papers = [Paper(name="Item 1 Map.pdf"), Paper(titles=("Lido Lease",))]
    with patch.object(Scorer, "own_clues", autospec=True, side_effect=Scorer.own_clues) as scored:
        matches = assign_papers(papers, items, MeetingName(None, None, None), {}, complete=True)
    assert [match.item.number for match in matches.values()] == expected
    assert scored.call_count == pairs
