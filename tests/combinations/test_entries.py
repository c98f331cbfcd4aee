"""Attendance, membership and recorded votes read an entry alike."""

import pytest

import agendaparse
from agendaparse.models import Person
from agendaparse.pipeline.checks.completeness.front_sheet import check_front_sheet
from agendaparse.pipeline.checks.completeness.values import check_names
from tests.combinations.papers import AGENDA, BUSINESS, MINUTES, NO_APOLOGIES, NOTICE
from tests.combinations.printing import as_html

pytestmark = pytest.mark.extended

PEOPLE = [("Ann", "Ward", "Hazel Moor"), ("Bo", "Green", "Alder Holt"), ("Cy", "Fir", "Norley")]


def parse(*parts):
    return agendaparse.parse(as_html("\n".join(parts).splitlines()))


def members(text):
    return [one.person.name for one in parse(NOTICE, "*Membership:*", text, AGENDA).membership]


def attendees(text):
    return [one.person.name for one in parse(MINUTES, "*Present:*", text, BUSINESS).minutes[0].attendance]


def named_vote(text):
    present = "*Present:* Councillors Ann Ward, Bo Green, Cy Fir and Di Oak"
    motion = "# 2. Pier\nCouncillor Fir moved that the pier be let.\n*For:*"
    return parse(MINUTES, present, NO_APOLOGIES, motion, text, "*Against:* Councillor Oak")


def voters(text):
    return [one.name for one in named_vote(text).minutes[0].items[1].motions[0].vote.ayes.people]


@pytest.mark.parametrize("read", [members, attendees, voters])
@pytest.mark.parametrize("separator", ["\n", "; "])
@pytest.mark.parametrize(
    "form", ["Cllr {} {}, {}", "Cllr {} {} - {}", "{} {} ({})", "Cllr {} {} MBE JP", "Cllr {} {} (Labour, {})"]
)
def test_what_describes_a_person_is_no_name(read, separator, form):
    assert read(separator.join(form.format(*one) for one in PEOPLE)) == ["Ann Ward", "Bo Green", "Cy Fir"]


@pytest.mark.parametrize("read", [members, attendees, voters])
def test_a_column_of_surnames(read):
    assert read("Cllrs Ward\nGreen\nFir") == ["Ward", "Green", "Fir"]
    assert read("Ward, A.\nGreen, B.\nFir, C.") == ["Ward, A", "Green, B", "Fir, C"]


@pytest.mark.parametrize("read", [members, attendees, voters])
def test_an_entry_that_is_unlike_the_others(read):
    assert read("Councillors Ward, Green B and Green C") == ["Ward", "Green, B", "Green, C"]
    assert read("Cllr Ann Ward\nCllr Bo Green, Hazel Moor\nCllr Cy Fir") == ["Ann Ward", "Bo Green", "Cy Fir"]


def test_ward_is_a_surname_if_the_other_entries_lack_the_word():
    assert members("Cllr Ann Ash, Di Jo Ward\nCllr Bo Elm, Cy Fir") == ["Ann Ash", "Di Jo Ward", "Bo Elm", "Cy Fir"]


def test_the_officer_who_signs_below_the_members_is_not_one():
    assert members("Ann Ash\nBo Elm\nCy Fir\nIda Yew, Chief Executive") == ["Ann Ash", "Bo Elm", "Cy Fir"]


def test_a_member_who_is_left_out_gives_a_warning():
    pack = parse(NOTICE, "*Membership:*\nCllr Ash\nCllr Elm\nCllr Fir", AGENDA)
    assert not list(check_front_sheet(pack))
    (warning,) = check_front_sheet(pack.model_copy(update={"membership": pack.membership[:2]}))
    assert "Cllr Fir" in warning.message


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("*Also present:* Cllrs Mrs Oak, Di Box, Yew and Hal Moss", ["Mrs Oak", "Di Box", "Yew", "Hal Moss"]),
        ("*Also present:* Hazel Moor Trust - Mr H Box (Chairman)", ["Mr H Box"]),
        ("Apologies were received from the Chairman of the Council, Councillor Oak.", ["Oak"]),
        ("*Clerk*\nIda Yew", ["Ida Yew"]),
    ],
)
def test_neither_a_person_nor_a_chair_is_invented(text, expected):
    attendance = parse(MINUTES, "Councillors Ash, Elm and Fir", text, BUSINESS).minutes[0].attendance
    assert [(one.person.name, one.role) for one in attendance[3:]] == [(name, None) for name in expected]


@pytest.mark.parametrize("entry", ["Cllr Fir (did not vote)", "Cllr Fir - Absent", "Action: Councillor Fir"])
@pytest.mark.parametrize(
    "form", ["Cllr Ward\n{}\nCllr Green", "Cllr Ward\nCllr Green\n{}", "Cllr Ward; {}; Cllr Green"]
)
def test_who_casts_no_vote_is_not_a_voter(form, entry):
    assert voters(form.format(entry)) == ["Ward", "Green"]


def test_a_ward_after_an_untitled_voter():
    assert voters("Bo Green, Alder Ward\nCy Fir, Hazel Moor Ward") == ["Bo Green", "Cy Fir"]
    assert voters("Bo Green, Ann Ward") == ["Bo Green", "Ann Ward"]


@pytest.mark.parametrize("label", ["", "Councillors:\n"])
def test_attendees_with_the_forename_last(label):
    assert attendees(label + "Ashby, Ann (Chair)\nElm, Bo\nFir, Mary Jane") == [
        "Ashby, Ann",
        "Elm, Bo",
        "Fir, Mary Jane",
    ]


@pytest.mark.parametrize(
    ("entry", "warns"),
    [("Cllr Yew by video link", True), ("C. Fir by proxy", True), ("Cllr Fir", False), ("Cllr Fir (absent)", False)],
)
def test_a_name_that_gives_no_voter_gives_a_warning(entry, warns):
    diagnostics = named_vote(f"Cllr Ward\n{entry}\nCllr Green").diagnostics
    assert [one.code for one in diagnostics] == ["vote-unclaimed"] * warns


def test_a_post_after_a_surname_is_no_forename():
    assert attendees("Ash, Chair\nElm, Treasurer\nFir, Clerk") == ["Ash", "Elm", "Fir"]


@pytest.mark.parametrize(("name", "warnings"), [("Firth, Oakes", 1), ("Firth, O", 0)])
def test_a_name_that_may_be_two_surnames_has_a_warning(name, warnings):
    assert len(list(check_names([Person(name=name)]))) == warnings
