"""Linking many downloads of one paper takes work in proportion to their number."""

import cProfile
import pstats

import pytest

from agendaparse.archive.linking.links import update_links
from agendaparse.archive.storage.folder import open_store
from agendaparse.archive.storage.manifest import new_chunk
from agendaparse.archive.writing.writer import write_chunk
from tests.archive import small
from tests.archive.linking.linked_archive import parsed
from tests.matching.files import LETTER
from tests.matching.papers import agenda, minutes, unnamed

PAPERS = {
    "agenda": unnamed(agenda("Pier", note="Members: Councillors Ann Ash, Bo Elm, Cy Oak")),
    "minutes": unnamed(minutes({"Pier": "it be let"})).replace("Ann Ash", "Ann Ash, Cy Oak"),
    "letter": LETTER,
}


def calls_to_link(folder, text, copies):
    """How often each function of the library is called to link some copies."""
    store, pack = open_store(folder, create=True), parsed(text)
    sources = (pack.source.model_copy(update={"name": "a.md", "sha256": f"{at:02}" * 32}) for at in range(copies))
    packs = (pack.model_copy(update={"source": source}) for source in sources)
    write_chunk(store, new_chunk(), [small.store_pack(store, copy, f"/{at}/a.md") for at, copy in enumerate(packs)])
    profile = cProfile.Profile()
    profile.runcall(update_links, store)
    return {place: calls for place, (_, calls, *_) in pstats.Stats(profile).stats.items() if "agendaparse" in place[0]}


@pytest.mark.parametrize("kind", PAPERS)
def test_no_step_compares_each_copy_with_all_others(tmp_path, kind):
    few, many = (calls_to_link(tmp_path / str(copies), PAPERS[kind], copies) for copies in (15, 45))
    assert [place for place, calls in few.items() if many.get(place, 0) > 5 * max(calls, 45)] == []
