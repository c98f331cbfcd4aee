"""The view `interests`, and the same rows for a person and in a timeline."""

import pytest

import agendaparse
from agendaparse import models as m
from agendaparse.archive.export.rowsets import PackRows
from agendaparse.archive.linking.links import update_links
from agendaparse.archive.storage.folder import open_store
from tests.archive import small

LET, SELL, PAINT = "that the pier be let", "that the pier be sold", "New paint was approved."


def declared(name, *items, **fields):
    return m.Declaration(person=small.person(name), interest="as a friend", items=items, where=small.at(1), **fields)


def vote(aye, no):
    return m.Vote(ayes=m.VoteSide(people=(small.person(aye),)), noes=m.VoteSide(people=(small.person(no),)))


ITEMS = (
    m.MinuteItem(
        number="1",
        title="Declarations of Interest",
        declarations=(
            declared("Ann Ash", "2", kind="non_pecuniary", withdrew=False),
            declared("Bo Elm", "3", withdrew=True),
            m.Declaration(who="All Members"),
        ),
    ),
    m.MinuteItem(
        number="2",
        title="Pier Lease",
        motions=(
            m.Motion(text=SELL, outcome="lost", vote=vote("Ash", "Elm")),
            m.Motion(text=LET, outcome="carried", vote=vote("Elm", "Ash")),
        ),
        resolutions=(
            m.Resolution(text=LET, basis="motion", motion_index=1),
            m.Resolution(text=PAINT, basis="narrative"),
        ),
    ),
    m.MinuteItem(number="3", title="Harbour Lamps"),
)


@pytest.fixture(scope="module")
def archive(tmp_path_factory):
    """The minutes are published twice."""
    folder = tmp_path_factory.mktemp("interests")
    minutes = small.minutes(small.CABINET, small.DAYS[0], ["Ann Ash", "Bo Elm"], "").model_copy(update={"items": ITEMS})
    packs = [small.pack(name, small.CABINET, small.DAYS[1], earlier_minutes=(minutes,)) for name in ("a.pdf", "b.pdf")]
    store = open_store(folder, create=True)
    small.add(store, "c1", packs)
    update_links(store)
    with agendaparse.open_archive(folder) as opened:
        yield opened


def test_a_vote_is_beside_the_question_that_it_was_cast_on(archive):
    assert archive.sql("select name, withdrew, title, decision, motion_text, vote from interests").fetchall() == [
        ("Ann Ash", False, "Pier Lease", None, SELL, "aye"),
        ("Ann Ash", False, "Pier Lease", LET, LET, "no"),
        ("Ann Ash", False, "Pier Lease", PAINT, None, None),
        ("Bo Elm", True, "Harbour Lamps", None, None, None),
        ("All Members", None, None, None, None, None),
    ]
    assert archive.sql("select count(distinct id), count(item_id) from interests").fetchall() == [(5, 4)]


def test_a_person_has_their_interests(archive):
    (ash,) = archive.person("Ash")
    assert [(one.number, one.vote) for one in ash.interests] == [("2", "aye"), ("2", "no"), ("2", None)]
    assert str(ash.interests[0].citation) == "a.pdf, printed page 1 (PDF page 3)"
    assert all(text in str(ash) for text in ("Interests declared (1)", "non-pecuniary, stayed", "motion lost"))


def test_a_timeline_has_each_interest_and_decision_once(archive):
    events = archive.timeline("pier lease").events
    assert [(one.kind, one.text, one.outcome) for one in events if one.kind in ("interest", "decision")] == [
        ("interest", "Ann Ash: as a friend", "non-pecuniary, stayed"),
        ("decision", LET, "resolved"),
        ("decision", PAINT, "resolved"),
    ]


def test_a_carried_motion_is_one_hit(archive):
    assert [hit.kind for hit in archive.search('"pier be let"')] == ["resolution"]


@pytest.mark.parametrize(("page", "expected"), [(1, [PAINT, LET]), (3, [LET]), (5, [PAINT, LET])])
def test_a_declaration_between_decisions_concerns_the_later_ones(page, expected):
    item = m.MinuteItem(
        title="Harbour",
        declarations=(declared("Ann Ash").model_copy(update={"where": small.at(page)}),),
        resolutions=(m.Resolution(text=PAINT, where=small.at(2)), m.Resolution(text=LET, where=small.at(4))),
    )
    pack = small.pack("a.pdf", small.CABINET, small.DAYS[1], earlier_minutes=(m.Minutes(items=(item,)),))
    assert [row["decision"] for row in PackRows(pack).reader("interests").rows()] == expected
