"""A list of people finds somebody however each place spells the name."""

import copy
import pickle
from collections import Counter

import pytest

from agendaparse import UsageError
from agendaparse.models import Attendance, Declaration, Member, Minutes, Person, VoteSide, Where
from agendaparse.models.lists import RecordTuple
from tests.models import example

NAMES = ("Mr A B Ash", "Mr C Elm", "Mrs D E Oak", "Mr F Yew", "Gwen Yew", "Siân ap Rhys")
MINUTES = Minutes(attendance=[Attendance(person=Person(name=name), status="present") for name in NAMES])
LISTS = {
    "attendance": MINUTES.attendance,
    "membership": RecordTuple(Member(person=Person(name=name)) for name in NAMES),
    "voters": VoteSide(people=[Person(name=name) for name in NAMES]).people,
}


def names(entries):
    return [entry.name for entry in entries]


@pytest.mark.parametrize("kind", LISTS)
@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("Elm", ["Mr C Elm"]),
        ("elm", ["Mr C Elm"]),
        ("Cllr. Cy Elm", ["Mr C Elm"]),
        ("A Ash", ["Mr A B Ash"]),
        ("Sian ap Rhys", ["Siân ap Rhys"]),
        ("Yew", ["Mr F Yew", "Gwen Yew"]),
        ("G Yew", ["Gwen Yew"]),
        ("Glyn Yew", []),
        ("A C Ash", []),
        ("Mr Oak", []),
        ("Gwen", []),
        ("El", []),
        ("", []),
    ],
)
def test_find_gives_every_entry_that_fits_and_in_agrees(kind, name, expected):
    for who in (name, Person(name=name, where=(Where(page=4),))):
        assert names(LISTS[kind].find(who)) == expected
        assert (who in LISTS[kind]) == bool(expected)


ROUTES = {
    "JSON": lambda: Minutes.model_validate_json(MINUTES.model_dump_json()).attendance,
    "pickle": lambda: pickle.loads(pickle.dumps(MINUTES)).attendance,
    "pickle of the list": lambda: pickle.loads(pickle.dumps(MINUTES.attendance)),
    "deep copy": lambda: copy.deepcopy(MINUTES).attendance,
    "slice": lambda: MINUTES.attendance[1:3],
    "sum": lambda: MINUTES.attendance[:1] + MINUTES.attendance[1:],
    "group": lambda: MINUTES.attendance_by_status()["present"],
    "find": lambda: MINUTES.attendance.find("C Elm"),
    "copy with a tuple": lambda: Minutes().model_copy(update={"attendance": tuple(MINUTES.attendance)}).attendance,
    "copy with a list": lambda: Minutes().model_copy(update={"attendance": list(MINUTES.attendance)}).attendance,
    "slice of that": lambda: Minutes().model_copy(update={"attendance": list(MINUTES.attendance)}).attendance[1:],
}


@pytest.mark.parametrize("route", ROUTES)
def test_a_list_can_still_be_searched_after(route):
    attendance = ROUTES[route]()
    assert names(attendance.find("Elm")) == ["Mr C Elm"]
    assert "Elm" in attendance


def test_an_empty_list_has_nobody_and_keeps_its_type():
    for empty in (Minutes().attendance, Minutes().model_copy(update={"attendance": []}).attendance):
        assert "Elm" not in empty
        assert empty.find("Elm") == ()
        assert empty.find("Elm")._record_type is Attendance


def test_a_member_stands_for_their_person_in_another_kind_of_list():
    member = Member(person=Person(name="Cy Elm"))
    assert member in MINUTES.attendance
    assert member in LISTS["voters"]
    assert names(MINUTES.attendance.find(member)) == ["Mr C Elm"]
    assert Member(person=Person(name="Di Fir")) not in MINUTES.attendance


def test_an_entry_is_compared_exactly_with_its_own_kind():
    entry = MINUTES.attendance[1]
    assert entry in MINUTES.attendance
    assert entry.model_copy(update={"status": "apologies"}) not in MINUTES.attendance


def test_a_person_is_found_even_if_the_name_has_no_words():
    nameless = Person(name=".")
    assert VoteSide(people=[nameless]).people.find(nameless) == (nameless,)


def test_equality_hashing_index_and_count_of_other_records_include_the_place():
    here, there = (Member(person=Person(name="Ash"), where=(Where(page=page),)) for page in (1, 2))
    assert len({here, there}) == 2
    assert RecordTuple([here, there]).index(there) == 1
    assert RecordTuple([here, there]).count(there) == 1


@pytest.mark.parametrize("value", [None, 3, ["Elm"], Declaration(person=Person(name="Elm"))])
def test_other_values_are_in_no_list_and_cannot_be_found(value):
    assert value not in MINUTES.attendance
    with pytest.raises(UsageError, match=r"'who' of find\(\)"):
        MINUTES.attendance.find(value)


def test_a_list_of_other_records_is_not_searched_by_name():
    pack = example.pack()
    contacts = pack.meeting.contacts
    assert contacts[0] in contacts
    assert contacts[0].name not in contacts
    with pytest.raises(UsageError, match="not a list of Contact"):
        contacts.find(contacts[0].name)


def test_mentions_of_one_name_are_equal():
    first, second = Person(name="Ash", where=[Where(page=1)]), Person(name="Ash", office="Cllr", where=[Where(page=2)])
    assert Counter([first, second, Person(name="A Ash")]) == {first: 2, Person(name="A Ash"): 1}
    assert first != "Ash"
    assert Member(person=first, where=first.where) != Member(person=second, where=second.where)


def test_the_label_of_a_list_is_not_the_content_of_its_first_name():
    elm = Person(name="Bo Elm", office="Councillor", raw="Bo Elm")
    assert elm.same_content(elm.model_copy(update={"raw": "Councillors Bo Elm"}))
    assert not elm.same_content(elm.model_copy(update={"post_nominals": ("OBE",)}))


@pytest.mark.parametrize(
    ("side", "is_true"),
    [({}, False), ({"count": 0}, False), ({"count": 2}, True), ({"people": [Person(name="Ash")]}, True)],
)
def test_a_side_is_true_if_somebody_is_on_it(side, is_true):
    assert bool(VoteSide(**side)) is is_true


def with_oaks(present, absent):
    """Minutes in which the Oak who is present also votes."""
    statuses = {present: "present", absent: "apologies"}
    attendance = [{"person": {"name": name}, "status": status} for name, status in statuses.items()]
    motion = {"vote": {"ayes": {"people": [{"name": present}]}}}
    return Minutes(attendance=attendance, items=[{"motions": [motion]}])


@pytest.mark.parametrize("restore", [lambda minutes: minutes, lambda minutes: pickle.loads(pickle.dumps(minutes))])
@pytest.mark.parametrize(
    ("present", "absent", "who", "is_found"),
    [
        ("T Oak", "T J Oak", "T J Oak", False),
        ("T Oak", "T J Oak", "Cllr Tom J Oak", False),
        ("T J Oak", "T Oak", "Tom Oak", False),
        ("Tom Oak", "Mr T J Oak", "T J Oak", False),
        ("T Oak", "T J Oak", "Tom Oak", True),
        ("T Oak", "T J Oak", "Oak", True),
        ("T Oak", "Tom Oak", "Tom Oak", False),
        ("T Oak", "Mrs T Oak", "Mrs T Oak", False),
        ("Oak", "T Oak", "T Oak", False),
        ("T Oak", "Oak", "Oak", True),
        ("T Oak", "Tom Oak", "Cllr Tom Oak", True),
        ("T Oak", "S Oak", "T J Oak", True),
        ("T Oak", "T J Elm", "T J Oak", True),
    ],
)
def test_namesakes_in_the_attendance_are_kept_apart(restore, present, absent, who, is_found):
    minutes = restore(with_oaks(present, absent))
    for people in (minutes.attendance_by_status()["present"], minutes.items[0].motions[0].vote.ayes.people):
        assert (who in people, bool(people.find(who))) == (is_found, is_found)


def test_namesakes_in_the_membership_are_kept_apart():
    members = [Member(person=Person(name=name)) for name in ("T Oak", "T J Oak")]
    pack = example.pack().model_copy(update={"membership": tuple(members)})
    attendance = with_oaks("T Oak", "Di Yew").attendance
    assert names(member for member in pack.membership if member not in attendance) == ["T J Oak"]
    assert names(pack.membership.find("T Oak")) == ["T Oak"]
