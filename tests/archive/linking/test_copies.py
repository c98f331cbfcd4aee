"""Records that are published several times are included once."""

from collections.abc import Iterator
from pathlib import Path

import pytest

import agendaparse
from agendaparse import models as m
from agendaparse.archive.linking.links import update_links
from agendaparse.archive.reader import Archive
from agendaparse.archive.storage.folder import open_store
from agendaparse.archive.storage.manifest import load_catalogue
from tests.archive import small

SPRING, SUMMER = small.DAYS[:2]
HEARD = "The tender was heard."


def standalone(name: str, record: m.Minutes) -> m.AgendaPack:
    """A set of minutes published without an agenda."""
    full = small.pack(name, small.CABINET, SPRING, earlier_minutes=(record,))
    return full.model_copy(update={"meeting": None, "agenda": (), "sections": ()})


def minutes(text: str = HEARD, *, draft: bool = False, present: tuple[str, ...] = ("Teal", "Hill")) -> m.Minutes:
    record = small.minutes(small.CABINET, SPRING, list(present), text, mover="Teal")
    return record.model_copy(update={"draft": draft})


@pytest.fixture(scope="module")
def archive(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Archive]:
    """One meeting's minutes three times (draft, approved and in the next pack), and another meeting's once."""
    store = open_store(tmp_path_factory.mktemp("copies") / "archive", create=True)
    later = small.minutes(small.CABINET, SUMMER, ["Teal"], HEARD, mover="Teal")
    small.add(
        store, "c1", [standalone("draft.pdf", minutes("The tender was not heard.", draft=True, present=("Teal",)))]
    )
    small.add(store, "c2", [standalone("approved.pdf", minutes()), standalone("summer.pdf", later)])
    small.add(store, "c3", [small.pack("pack.pdf", small.CABINET, SUMMER, earlier_minutes=(minutes(),))])
    update_links(store)
    with agendaparse.open_archive(store.url) as opened:
        yield opened


@pytest.mark.parametrize(
    ("table", "once", "printed"),
    [("resolutions", 2, 4), ("motions", 2, 4), ("votes", 2, 4), ("minutes", 2, 4), ("attendance", 3, 6)],
)
def test_each_fact_counts_once(archive: Archive, table: str, once: int, printed: int) -> None:
    for name, count in ((table, once), (f"all_{table}", printed)):
        assert archive.sql(f"select count(*) from {name}").fetchall() == [(count,)]
        assert len(archive.tables[name]) == len(archive.tables[name].rows()) == count
    meeting = archive.meeting("Elmbury", "Cabinet", SPRING)
    assert meeting is not None
    assert len(meeting.tables[table]) == (2 if table == "attendance" else 1)
    assert len(meeting.documents) == 3


def test_a_draft_lists_its_differences(archive: Archive) -> None:
    rows = archive.sql("select files.name, differs from copies join files using (pack) order by files.name").fetchall()
    assert {name: differs for name, differs in rows if name == "draft.pdf"} == {
        "draft.pdf": ["12 White Oak Leisure Centre (PDF page 4): different wording", "Attendance: different wording"]
    }
    assert [differs for name, differs in rows if name != "draft.pdf"] == [[]]


def test_a_search_finds_the_words_of_a_meeting_once(archive: Archive) -> None:
    heard = archive.search('"was heard"', until=SPRING)
    assert [hit.text for hit in heard] == [HEARD]
    assert heard[0].citation.file != "draft.pdf"
    assert [hit.citation.file for hit in archive.search('"was not heard"')] == ["draft.pdf"]
    (resolved,) = archive.search("tender", until=SPRING, kind="resolution")
    assert resolved.citation.file != "draft.pdf"


def test_minutes_in_two_languages_count_once_and_are_found_in_both(tmp_path: Path) -> None:
    store = open_store(tmp_path / "archive", create=True)
    welsh = minutes("Roedd y tendr wedi ei drafod gan y Cabinet.")
    items = tuple(item.model_copy(update={"title": "Canolfan y Dderwen Wen"}) for item in welsh.items)
    translated = welsh.model_copy(update={"items": items})
    small.add(store, "c1", [standalone("english.pdf", minutes()), standalone("cymraeg.pdf", translated)])
    update_links(store)
    with agendaparse.open_archive(store.url) as opened:
        assert opened.sql("select count(*) from attendance").fetchall() == [(2,)]
        assert opened.sql("select differs from copies").fetchall() == [(["All: in the other language"],)]
        assert [len(opened.search(word, kind="minute")) for word in ("drafod", "heard")] == [1, 1]


def test_minutes_of_another_part_of_the_meeting_are_not_a_copy(tmp_path: Path) -> None:
    store = open_store(tmp_path / "archive", create=True)
    private = minutes()
    items = tuple(item.model_copy(update={"title": "Sale of Land"}) for item in private.items)
    private = private.model_copy(update={"items": items, "attendance": ()})
    small.add(store, "c1", [standalone("public.pdf", minutes()), standalone("private.pdf", private)])
    update_links(store)
    with agendaparse.open_archive(store.url) as opened:
        assert opened.sql("select count(*) from resolutions").fetchall() == [(2,)]


def test_an_approved_extract_does_not_replace_the_full_draft(tmp_path: Path) -> None:
    store = open_store(tmp_path / "archive", create=True)
    full = minutes(draft=True)
    more = tuple(full.items[0].model_copy(update={"title": f"Matter {n}", "number": str(n)}) for n in range(5))
    small.add(store, "c1", [standalone("draft.pdf", full.model_copy(update={"items": (*full.items, *more)}))])
    small.add(store, "c2", [standalone("extract.pdf", minutes())])
    update_links(store)
    with agendaparse.open_archive(store.url) as opened:
        assert opened.sql("select count(distinct title) from minutes").fetchall() == [(6,)]


def test_undated_minutes_are_copies_only_if_their_text_is_the_same(tmp_path: Path) -> None:
    store = open_store(tmp_path / "archive", create=True)
    papers = {"a.pdf": HEARD, "a.docx": HEARD, "b.pdf": "Another evening."}
    undated = {name: minutes(text).model_copy(update={"date": None}) for name, text in papers.items()}
    small.add(store, "c1", [standalone(name, record) for name, record in undated.items()])
    update_links(store)
    with agendaparse.open_archive(store.url) as opened:
        assert opened.sql("select count(*) from minutes").fetchall() == [(2,)]
        assert opened.sql("select count(*) from meetings").fetchall() == [(2,)]


def test_copies_are_rewritten_only_when_something_changed(tmp_path: Path) -> None:
    store = small.write(tmp_path / "archive")
    before = load_catalogue(store).chunks
    update_links(store)
    assert load_catalogue(store).chunks == before
    small.add(store, "c9", [standalone("again.pdf", minutes())])
    update_links(store)
    assert load_catalogue(store).rows("copies") > sum(one.tables.get("copies", 0) for one in before.values())
