"""Full-text search: query syntax, ranking, filters and index maintenance."""

import datetime as dt
import json
from dataclasses import replace
from pathlib import Path

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

import agendaparse
from agendaparse import AgendaParseWarning, UsageError
from agendaparse import models as m
from agendaparse.archive.query.timeline import Timeline, TimelineEvent
from agendaparse.archive.reader import Archive
from agendaparse.archive.storage.folder import json_name, open_store
from agendaparse.archive.writing.writer import write_chunk
from tests.archive import small
from tests.cli.commands import run
from tests.exporters.full_text.papers import block, table_block


def test_words_match_in_any_inflection_and_cite_their_page(archive: Archive) -> None:
    hits = archive.search("white oak centre decisions")
    assert {hit.citation.file for hit in hits} == {"elmbury-06.pdf", "elmbury-09.pdf"}
    hit = hits[0]
    assert (hit.kind, hit.title, hit.number) == ("minute", "White Oak Leisure Centre", "12.1")
    assert hit.snippet == "The centres opened late; a decision on White Oak is due."
    assert str(hit.citation) == "elmbury-06.pdf, printed page 2 (PDF page 4)"
    assert hit.record is not None
    assert hit.record_table == "minutes"
    assert hit.record in {row["id"] for row in archive.tables.minutes.rows("id")}


def test_adjacent_words_rank_first(archive: Archive) -> None:
    texts = [hit.text for hit in archive.search("leisure centre", kind="minute")]
    assert texts[0] == "A leisure centre of white stone."
    assert [hit.score for hit in archive.search("white")] == sorted(
        (h.score for h in archive.search("white")), reverse=True
    )


@pytest.mark.parametrize(
    ("words", "options", "number"),
    [
        ('"white oak" lamps', {}, 4),
        ('"oak white"', {}, 0),
        ("lamp* -september", {"council": "elmbury", "kind": "rag"}, 2),
        ("opene*", {}, 2),  # longer than the stem
        ("CENTRÉS*", {}, 2),  # and not "centre", which has the same stem
        ("stone -centres*", {}, 1),
        ("stone -centre*", {}, 0),
        ("st* leisure", {}, 1),
        ("opening* कार्य* o'da*", {}, 0),
        ("lamps", {"council": "ash"}, 1),
        ("lamps", {"council": "shwick"}, 0),
        ("lamps", {"since": "2030-09-03", "until": dt.date(2030, 12, 2)}, 1),
        ("lamps", {"committee": "scrutiny"}, 0),
        ("lamps", {"limit": 2}, 2),
        ("hyperlink", {}, 4),
        ("AND OR NOT (", {}, 0),
    ],
)
def test_filters_and_operators(archive: Archive, words: str, options: dict[str, object], number: int) -> None:
    assert len(archive.search(words, **options)) == number


@pytest.mark.parametrize(
    ("council", "queries"),
    [
        ("Stow-on-the-Marsh District Council", ["Stow-on-the-Marsh", "stow on the marsh", "Marsh"]),
        ("Queen’s Ferry Town Council", ["Queen's Ferry", "queens ferry", "Queen’s", "queen"]),
        ("Cyngor Ynys F\u00f4r", ["Ynys Fôr", "ynys for", "YNYS FÔR", "Ynys Fo\u0302r"]),
        ("Cyngor Ynys Fo\u0302r", ["Ynys Fôr", "ynys for"]),
        ("O'Dell Parish Council", ["O'Dell", "Dell", "odell"]),
    ],
)
def test_a_council_is_found_by_its_name(tmp_path: Path, council: str, queries: list[str]) -> None:
    pack = small.pack("a.pdf", small.CABINET, small.DAYS[0], council=council)
    small.add(open_store(tmp_path / "archive", create=True), "c1", [pack])
    with agendaparse.open_archive(tmp_path / "archive") as archive:
        for name in queries:
            assert archive.search("item", council=name), name
            assert archive.meeting(name) is not None, name
        for name in ("arsh", "ynys fir", "ferr y x"):
            with pytest.warns(AgendaParseWarning, match="No council"):
                assert archive.search("item", council=name) == []
            with pytest.warns(AgendaParseWarning, match="No council"):
                assert archive.meeting(name) is None


@pytest.mark.parametrize("words", ["", "  ", '"', "-oak", "*", "--"])
def test_nothing_to_search_for(archive: Archive, words: str) -> None:
    with pytest.raises(UsageError, match="nothing to search for"):
        archive.search(words)


@settings(max_examples=40)
@given(words=st.text(alphabet="ab \"'*-+:^(){}NEAROT\u00e9ŵ,£1._|½\0", max_size=25))
def test_any_text_is_a_valid_query(archive: Archive, words: str) -> None:
    assert all(hit.highlights for hit in archive.search(f"oak {words}", limit=1))


def test_the_index_adds_new_chunks_and_drops_replaced_ones(tmp_path: Path) -> None:
    store = small.write(tmp_path / "archive")
    with agendaparse.open_archive(store.url) as opened:
        assert len(opened.search("september")) == 1
        later = small.pack(
            "later.pdf", small.CABINET, dt.date(2031, 9, 2), rag_tables=(small.rag(dt.date(2031, 9, 2), "red"),)
        )
        small.add(store, "c9", [later])
        assert len(opened.refresh().search("september")) == 2
        sha = small.packs()[2].source.sha256
        row = {"id": "new", "pack": sha, "name": "x.pdf", "status": "parsed", "json": json_name(sha, "0")}
        write_chunk(store, "c10", [row], replaces=["c9"])
        assert {hit.date for hit in opened.refresh().search("september")} <= {small.DAYS[2], dt.date(2031, 9, 2)}
        assert all(hit.citation.pack for hit in opened.search("september"))


def test_a_damaged_index_is_rebuilt(tmp_path: Path) -> None:
    store = small.write(tmp_path / "archive")
    with agendaparse.open_archive(store.url) as opened:
        before = opened.search("oak")
    (index,) = (tmp_path / "archive" / "cache").glob("search-*.sqlite")
    index.write_bytes(b"no database" * 500)
    with agendaparse.open_archive(store.url) as opened:
        assert opened.search("oak") == before


def test_search_command(folder: str) -> None:
    found = run("search", folder, "white", "oak", "decision", "--council", "elmbury")
    assert found.exit_code == 0
    assert "Elmbury District Council · Cabinet" not in found.stdout
    assert "  elmbury-06.pdf, printed page 2 (PDF page 4)\n" in found.stdout
    data = json.loads(run("search", folder, "lamps", "-n", "3", "--format", "json").stdout)
    assert len(data) == 3
    assert data[0]["citation"]["text"].endswith("printed page 9 (PDF page 11)")
    nothing = run("search", folder, "zebra")
    assert (nothing.exit_code, nothing.stdout) == (0, "")


@pytest.fixture(scope="module")
def ferry_archive(tmp_path_factory: pytest.TempPathFactory) -> str:
    """One long resolution, and an appendix that names its subject in a table and in twelve short paragraphs."""
    decided = f"that the harbour ferry be kept, {'and that its fares be reviewed in the spring, ' * 3}as proposed."
    item = m.MinuteItem(number="4", title="Budget", resolutions=(m.Resolution(kind="resolved", text=decided),))
    minutes = m.Minutes(council=small.ELMBURY, committee=small.CABINET, date=small.DAYS[0], items=(item,))
    blocks = (
        table_block(("Harbour ferry",), (("12",),)),
        *(block(f"The harbour ferry carried {'very ' * count}few people.") for count in range(12)),
        *(block(f"Survey {count} of the quay found no damage to its walls or to its steps.") for count in range(30)),
    )
    appendix = m.AgendaPack(
        source=m.Source(name="appendix.pdf", sha256="a" * 64),
        sections=(m.Section(kind="appendix", title="Surveys", first_page=1, last_page=1, blocks=blocks),),
    )
    store = open_store(tmp_path_factory.mktemp("ferry"), create=True)
    small.add(store, "c1", [appendix, small.pack("pack.pdf", small.CABINET, small.DAYS[1], earlier_minutes=(minutes,))])
    return store.url


def test_the_decision_comes_first_and_the_other_hits_are_counted(ferry_archive: str) -> None:
    with agendaparse.open_archive(ferry_archive) as opened:
        hits, everything = opened.search("harbour ferry", limit=3), opened.search("harbour ferry")
    assert [hit.kind for hit in hits] == ["resolution", "appendix", "appendix"]
    assert [(len(item.hits), item.more) for item in hits.by_item] == [(1, 0), (2, 11)]
    assert (hits.more, len(everything), everything.more) == (11, 14, 0)
    assert hits == everything[:3]
    assert "11 more in this item" in hits._repr_html_()


def test_the_command_groups_hits_by_item(ferry_archive: str) -> None:
    found = run("search", ferry_archive, "harbour ferry", "--limit", "3")
    decision, appendix = found.stdout.strip().split("\n\n")
    assert "resolution" in decision.splitlines()[0]
    assert appendix.count("appendix.pdf") == 2
    assert appendix.endswith("\n  11 more in this item")
    assert "11 more not shown" in found.stderr


@pytest.mark.parametrize("words", ["lamps", "tender", "item", "white oak"])
def test_the_further_hits_are_those_that_a_higher_limit_gives(archive: Archive, words: str) -> None:
    first, everything = archive.search(words, limit=1), archive.search(words, limit=1000)
    assert 1 + first.more == len(everything) > 1
    assert first.by_item[0].more == len(everything.by_item[0].hits) - 1


def test_control_characters_are_escaped_in_a_notebook(archive: Archive) -> None:
    hit = archive.search("stone")[0]
    cited = replace(hit.citation, file="a\x00\uffff.pdf", url="https://elmbury.example/a\x1bb.pdf")
    event = TimelineEvent(None, "Cab\x0cinet", "1", "item", "Pier", None, cited)
    for result in (replace(hit, citation=cited), Timeline(None, None, "Pier\x07", (event,))):
        assert "a\\u001bb.pdf" in result._repr_html_()
