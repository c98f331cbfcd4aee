"""A search gives every hit, and makes a snippet only for one that is read."""

import pickle
import shutil
from dataclasses import replace
from unittest.mock import Mock

import pytest

import agendaparse
from agendaparse.archive.query.search import SearchResults, hit_fields
from agendaparse.display.view import MAX_ROWS

ITEMS = MAX_ROWS + 20
MINUTES = "Harnwell Town Council\nMinutes of the meeting held on 7 May 2030\nPresent: Cllrs Ash and Elm\n" + "".join(
    f"\n{number}. Berth {number}\n\nThe dredger will clear berth {number} in the spring.\n"
    for number in range(1, ITEMS + 1)
)


@pytest.fixture(scope="module")
def pack():
    return agendaparse.parse_text(MINUTES)


@pytest.fixture
def find_snippet(monkeypatch):
    counted = Mock(wraps=hit_fields.find_snippet)
    monkeypatch.setattr(hit_fields, "find_snippet", counted)
    return counted


def test_only_a_hit_whose_snippet_is_read_gets_one(pack, find_snippet):
    hits = pack.search("dredger")
    assert len(hits.by_item) == len({hit.number for hit in hits}) == ITEMS
    assert find_snippet.call_count == 0
    assert (hits[5].snippet, hits[5].highlights) == (hits[5].text, ((4, 11),))
    assert hits[5].citation.lines
    assert find_snippet.call_count == 1


def test_the_view_reads_only_the_hits_that_it_shows(pack, find_snippet):
    assert "20 more" in str(pack.search("dredger"))
    assert find_snippet.call_count == MAX_ROWS


def test_chosen_hits_make_results_that_are_grouped_and_shown(pack):
    chosen = SearchResults(pack.search("dredger")[:3])
    assert (len(chosen.by_item), chosen.more) == (3, 0)
    assert "berth" in str(chosen)


def test_an_unread_hit_is_compared_copied_and_pickled_like_any_other(pack):
    hit = replace(pack.search("dredger")[0])
    assert pack.search("dredger")[0] == hit
    assert pickle.loads(pickle.dumps(pack.search("dredger")))[0] == hit
    assert not hasattr(pack.search("dredger")[0], "snipet")


@pytest.mark.extended
def test_hits_can_be_read_after_their_archive_has_gone(pack, tmp_path):
    (tmp_path / "minutes.txt").write_text(MINUTES)
    agendaparse.run_batch([tmp_path / "minutes.txt"], tmp_path / "archive", workers=1)
    with agendaparse.open_archive(tmp_path / "archive") as archive:
        hits = archive.search("dredger")
    shutil.rmtree(tmp_path / "archive")
    expected = [(hit.number, hit.snippet, hit.citation.lines) for hit in pack.search("dredger")]
    assert [(hit.number, hit.snippet, hit.citation.lines) for hit in hits] == expected
