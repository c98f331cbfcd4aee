"""`AgendaPack.search` gives the hits of an archive without making one."""

import copy
import math
import pickle
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor

import pytest

import agendaparse
from agendaparse.archive.storage.folder import open_store
from agendaparse.archive.storage.manifest import new_chunk
from agendaparse.archive.writing.writer import write_chunk
from tests.archive.papers import report
from tests.archive.small import store_pack

TEXT = """# Pier Committee

A meeting will be held in the Town Hall on 4 June 2031 at 7 pm.

# Agenda

1. Minutes
2. Kiosks

# Minutes of a meeting of the Pier Committee held on 7 May 2031

Present: Councillors Ash and Elm

## 1. Kiosks

The surveyor had inspected the roofs.

RESOLVED that the north kiosk be let for £5,000.

| Tenant | Rent |
| --- | --- |
| Quay Stores | £900 |
"""


@pytest.fixture(scope="module")
def pack():
    return agendaparse.parse(TEXT.encode(), name="pier.md")


def test_a_hit_cites_its_lines(pack):
    (hit,) = pack.search("inspect roof")
    assert (hit.title, str(hit.date), str(hit.citation)) == ("Kiosks", "2031-05-07", "pier.md, line 16")
    assert agendaparse.show_evidence(TEXT.encode(), hit).width > 0


def test_a_hit_in_a_merged_pack_cites_its_own_file():
    files = [TEXT.encode(), report("Kiosks", "The awning is torn.", date="4 June 2031", to="Pier Committee").encode()]
    (hit,) = agendaparse.parse(files, name=["pier.md", "kiosks.md"]).search("awning")
    assert str(hit.citation).startswith("kiosks.md, line")
    assert agendaparse.show_evidence(files, hit).width > 0


def test_hits_are_those_of_an_archive(pack, tmp_path):
    store = open_store(tmp_path, create=True)
    write_chunk(store, new_chunk(), [store_pack(store, pack, "/pier.md")])
    with agendaparse.open_archive(tmp_path) as archive:
        for words in ("kiosk", "£5k", "quay OR roof", "kiosk -north", '"town hall"'):
            assert list(pack.search(words)) == list(archive.search(words)) != []


def test_kind_and_limit(pack):
    assert [hit.kind for hit in pack.search("kiosk", kind="resolution")] == ["resolution"]
    assert pack.search("kiosk", limit=1).more == len(pack.search("kiosk", limit=math.inf)) - 1 > 0


def test_items_of_two_meetings_stay_apart_although_they_share_a_title(pack):
    dates = [{str(hit.date) for hit in item.hits} for item in pack.search("kiosk").by_item]
    assert dates == [{"2031-05-07"}, {"2031-06-04"}]


def test_an_empty_answer_says_what_was_searched(pack):
    hits = pack.search("surveyer")
    assert (len(hits), hits.suggestion, len(hits.near), hits.searched.papers) == (0, "surveyor", 1, 1)


def test_the_index_is_not_copied_or_stored(pack):
    assert pack.search("roofs")
    assert pickle.loads(pickle.dumps(pack)) == copy.deepcopy(pack) == pack
    assert not pack.model_copy(update={"minutes": (), "sections": ()}).search("roofs")


def test_threads_can_share_a_pack(pack):
    with ThreadPoolExecutor(4) as pool:
        assert list(map(len, pool.map(pack.model_copy().search, ["roofs"] * 8))) == [1] * 8


@pytest.mark.parametrize(("words", "kind"), [("", None), (5, None), ("kiosk", "decisions")])
def test_bad_arguments_are_refused(pack, words, kind):
    with pytest.raises(agendaparse.UsageError):
        pack.search(words, kind=kind)


def test_a_pack_without_its_text_is_refused():
    with pytest.raises(agendaparse.UsageError, match="without its full text"):
        agendaparse.parse_text(TEXT, parts=["agenda"]).search("roofs")


def test_the_first_search_does_not_import_the_slow_libraries():
    code = f"import sys, agendaparse; agendaparse.parse_text({TEXT!r}).search('kiosk'); print(*sys.modules)"
    modules = subprocess.check_output([sys.executable, "-c", code], text=True).split()
    assert not {"pandas", "duckdb", "pyarrow.dataset"}.intersection(modules)
