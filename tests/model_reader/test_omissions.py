"""A weak answer does not cost what the rules read from firm evidence."""

from copy import deepcopy

import pytest

import agendaparse
from agendaparse import models as m
from agendaparse.corrections.find import steps_of, value_at
from agendaparse.model_reader.merge.omissions import (
    with_omitted,
    with_omitted_agenda,
    with_omitted_contacts,
    with_omitted_people,
)
from tests.extractors.short_papers import minutes as short_minutes
from tests.model_reader.samples import MINUTES, MINUTES_ANSWER, parse

pytestmark = pytest.mark.extended


def facts(pack):
    (minutes,) = pack.minutes
    return [(one.person.name, one.status) for one in minutes.attendance] + [
        (
            item.number,
            [(one.text, one.motion_index) for one in item.resolutions],
            [(one.proposer.name, one.seconder.name, one.vote.ayes.count) for one in item.motions],
        )
        for item in minutes.items
    ]


def assert_unharmed(answer, folder):
    pack = parse(MINUTES, answer, folder)
    assert {"attendance", "items"} <= set(pack.sections[0].model.parts)
    assert facts(pack) == facts(agendaparse.parse(MINUTES.encode()))
    return pack


@pytest.mark.parametrize(
    "path",
    [
        "attendance[0].people[1]",
        "attendance[1]",
        "items[0]",
        "items[1]",
        "items[2]",
        "items[1].motions[0]",
        "items[2].resolutions[0]",
    ],
)
def test_an_omitted_record_is_kept_in_its_place(tmp_path, path):
    answer, steps = deepcopy(MINUTES_ANSWER), steps_of(path)
    del value_at(answer, steps[:-1])[steps[-1]]
    assert any("were kept" in one.message for one in assert_unharmed(answer, tmp_path).diagnostics)


def test_a_title_without_a_number_below_an_omitted_minute_starts_its_own(tmp_path):
    paper = f"{MINUTES}\nSeafront - the Clerk said that the rail was loose.\n"
    items = [*MINUTES_ANSWER["items"][:2], {"title": "@Seafront"}]
    (minutes,) = parse(paper, MINUTES_ANSWER | {"items": items}, tmp_path).minutes
    assert [item.title for item in minutes.items[2:]] == ["The bandstand", "Seafront"]


def test_printed_cues_decide_who_moved(tmp_path):
    answer = deepcopy(MINUTES_ANSWER)
    motion = answer["items"][1]["motions"][0]
    motion["mover"], motion["seconder"] = motion["seconder"], motion["mover"]
    assert_unharmed(answer, tmp_path)


@pytest.mark.parametrize(
    "given",
    [
        {"narrative_decisions": ["@the rents had not ... @six years."]},
        {"resolutions": [{"cue": "@The Clerk said", "text": "@that the rents had ... @six years."}]},
    ],
)
def test_a_remark_is_not_a_decision(tmp_path, given):
    answer = deepcopy(MINUTES_ANSWER)
    answer["items"][1] |= given
    assert "model-contradicted" in assert_unharmed(answer, tmp_path).quality.reasons


def test_only_items_that_continue_the_agenda_are_kept():
    rules = [m.AgendaItem(number=n, title=title) for n, title in (("1", "Pier"), ("2", "Pond"), (None, "Fire drill"))]
    assert with_omitted_agenda(rules[:1], rules) == tuple(rules[:2])


def test_a_name_that_the_model_reads_as_a_post_is_not_kept():
    ash, post = (m.Attendance(person=m.Person(name=name), status="present") for name in ("Ann Ash", "Sea Scouts"))
    ours = (ash.model_copy(update={"position": "Sea Scouts"}),)
    assert with_omitted_people(ours, [ash, post]) == ours


def test_a_list_is_completed_only_if_it_is_the_same_list():
    assert with_omitted(["Elm"], ["A Ash", "B Elm", "C Oak"], str) == ("A Ash", "Elm", "C Oak")
    assert with_omitted(["Yew"], ["A Ash"], str) == ("Yew",)


def test_a_contact_without_a_name_is_kept_unless_the_answer_has_its_address():
    ash, desk = m.Contact(name="Ann Ash"), m.Contact(email="desk@harnwell.example")
    assert with_omitted_contacts([ash], [ash, desk]) == (ash, desk)
    named = desk.model_copy(update={"name": "Bo Elm"})
    assert with_omitted_contacts([ash, named], [ash, desk]) == (ash, named)


def test_a_bare_name_is_not_restored_among_contacts_with_details():
    ash, elm = m.Contact(name="Ann Ash", email="ash@harnwell.example"), m.Contact(name="Bo Elm", role="Clerk")
    rules = [m.Contact(name="Ann Ash"), elm, m.Contact(name="Site History")]
    assert with_omitted_contacts([ash], rules) == (ash, elm)
    assert with_omitted_contacts(rules[:1], rules) == tuple(rules)


def test_a_bare_name_before_the_answered_contacts_is_restored():
    author, ash = m.Contact(name="Bo Elm"), m.Contact(name="Ann Ash", email="ash@harnwell.example")
    assert with_omitted_contacts([ash], [author, ash]) == (author, ash)


def test_a_voter_is_not_restored_to_a_second_side(tmp_path):
    text = short_minutes(
        "Cllr Elm moved that it be let.\nFor: Cllrs A Ash and B Elm\nAgainst: Cllrs C Oak and D Yew\nCarried."
    )
    motion = {"mover": "@Cllr Elm", "ayes": {"names": ["@A Ash", "@C Oak"]}, "noes": {"names": ["@D Yew"]}}
    answer = {"kind": "minutes", "items": [{"title": "@Pier", "motions": [motion]}, {"title": "@Market"}]}
    vote = parse(text.replace("\n", "\n\n"), answer, tmp_path).minutes[0].items[0].motions[0].vote
    assert [[one.name for one in side.people] for side in (vote.ayes, vote.noes)] == [
        ["A Ash", "B Elm", "C Oak"],
        ["D Yew"],
    ]


def test_listed_applications_outlast_the_headings_that_the_model_changes():
    porch, garage = (m.Application(reference=reference) for reference in ("31/0412/F", "31/0500/F"))
    pier = m.AgendaItem(number="1", title="Pier")
    planning = m.AgendaItem(number="2", title="To consider plans", applications=(porch,))
    entry = m.AgendaItem(title="31/0500/F", level=1, applications=(garage,))
    merged = with_omitted_agenda([pier, m.AgendaItem(number="2", title="Plans")], [pier, planning, entry])
    assert [item.applications for item in merged] == [(), (porch, garage)]


@pytest.mark.parametrize(
    ("person", "fields", "is_kept"),
    [
        ({}, {"status": "present"}, True),
        ({}, {"status": "apologies"}, True),
        ({}, {"status": "officer"}, False),
        ({}, {"status": "officer", "position": "Clerk"}, True),
        ({"office": "Cllr"}, {"status": "also_present"}, True),
    ],
)
def test_a_name_from_a_list_that_the_answer_lacks_needs_a_title_or_a_post(person, fields, is_kept):
    ash = m.Attendance(person=m.Person(name="Ann Ash"), status="present")
    elm = m.Attendance(person=m.Person(name="Bo Elm", **person), **fields)
    assert (elm in with_omitted_people([ash], [ash, elm])) is is_kept


@pytest.mark.parametrize(
    ("omitted", "others", "is_kept"),
    [
        ({"number": "7", "title": "Pond"}, [], True),
        ({"number": "7", "title": "POND"}, [], False),
        ({"number": "7", "title": "Pond", "level": 1}, [], False),
        ({"number": "7", "title": "Pond"}, ["Lido"], False),
        ({"number": "2", "title": "POND"}, ["Lido"], True),
    ],
)
def test_an_item_out_of_sequence_is_kept_only_in_a_style_that_the_answer_confirms(omitted, others, is_kept):
    pier, pond = m.AgendaItem(number="1", title="Pier"), m.AgendaItem(**omitted)
    ours = [pier, *(m.AgendaItem(title=title) for title in others)]
    assert (pond in with_omitted_agenda(ours, [pier, pond])) is is_kept


@pytest.mark.parametrize(("shared", "is_kept"), [(9, True), (8, False)])
def test_the_rules_know_the_style_if_they_found_nine_headings_in_ten(shared, is_kept):
    ours = [m.AgendaItem(title=f"Kiosk {letter}") for letter in "BCDEFGHIJK"]
    pond = m.AgendaItem(title="Pond")
    assert (pond in with_omitted_agenda(ours, [*ours[:shared], pond])) is is_kept
