"""People under a second label of presence are visitors if it names their post, their area or another authority."""

import pytest

from agendaparse import parse_text
from tests.extractors.minutes.attendance.build import minutes_from_diagram, summary

THREE = "Ann Ash (Chair), Bo Elm and Cy Oak"


@pytest.mark.parametrize(
    ("members", "label", "status"),
    [
        (THREE, "Lead Members present", "also_present"),
        (THREE, "Local Councillors present", "also_present"),
        (THREE, "Cabinet Members present", "also_present"),
        (THREE, "Divisional Members present", "also_present"),
        (THREE, "Group Leaders present", "also_present"),
        (THREE, "Responsible Authorities present", "also_present"),
        (THREE, "Co-opted Members present", "present"),
        (THREE, "Committee members from other authorities", "present"),
        (THREE, "Co-opted members of other organisations", "present"),
        (THREE, "Voting members from other councils present", "present"),
        (THREE, "Representatives of other agencies", "also_present"),
        (THREE, "Co-opted and other members", "also_present"),
        (THREE, "Local Authority Members present", "present"),
        (THREE, "Cabinet Members", "present"),
        ("Ann Ash (Chair) and Bo Elm", "Executive Members present", "present"),
        ("Ann Ash (Leader) and Bo Elm (Deputy Leader)", "Cabinet Members present", "present"),
    ],
)
def test_a_second_label(members, label, status):
    (minutes,) = parse_text(
        f"Minutes of the meeting held on 7 May 2030\n\nPresent: Councillors {members}\n\n"
        f"{label}: Councillors Gil Box and Hal Bay\n\n1. Pier\n\nRESOLVED that the report be noted."
    ).minutes
    assert [(entry.name, entry.status) for entry in minutes.attendance[-2:]] == [
        ("Gil Box", status),
        ("Hal Bay", status),
    ]


@pytest.mark.parametrize("noun", ["AUTHORITIES", "AGENCIES"])
def test_other_authorities_in_a_wrapped_label(noun):
    minutes = minutes_from_diagram(f"""\
#PRESENT:          Councillor Ann Ash (Chair)
                   Councillor Bo Elm

#OTHER             Gil Box, Harnwell Police Service
#{noun}
#PRESENT:

#OFFICER           Jo Fir, legal officer
#SUPPORT:
""")
    assert summary(minutes) == {"present": ["Ann Ash*", "Bo Elm"], "also_present": ["Gil Box"], "officer": ["Jo Fir"]}


def test_the_authorities_of_a_joint_committee_are_its_members():
    (minutes,) = parse_text(
        f"Minutes of the meeting held on 7 May 2030\n\nAuthorities present:\nCouncillors {THREE}\n\n"
        "1. Pier\n\nRESOLVED that the report be noted."
    ).minutes
    assert [entry.status for entry in minutes.attendance] == ["present"] * 3


@pytest.mark.parametrize("guest", ["Mr Jo Yew (Speaker)", "Mayor Jo Yew"])
@pytest.mark.parametrize(("office", "role"), [("", None), (" (Mayor)", "chair")])
def test_a_guest_speaker_or_an_executive_mayor_does_not_chair_the_council(guest, office, role):
    (minutes,) = parse_text(
        "Harnwell Town Council\nMinutes of the meeting of the Council held on 7 May 2030\n\n"
        f"Present: Cllr Ash{office}, Cllr Elm, {guest}\n\n1. Pier\n\nRESOLVED that the report be noted."
    ).minutes
    assert [entry.role for entry in minutes.attendance] == [role, None, None]


@pytest.mark.parametrize(
    ("council", "body", "label", "status"),
    [
        ("Borough", "Council", "Group Leaders", "present"),
        ("Borough", "Cabinet", "Cabinet Members", "present"),
        ("Borough", "Executive", "Portfolio Holders", "present"),
        ("Borough", "Cabinet", "Group Leaders", "also_present"),
        ("Borough", "Cabinet", "Deputy Cabinet Members", "also_present"),
        ("Borough", "Harbour Cabinet Committee", "Cabinet Members", "also_present"),
        ("Parish", "Council", "Local Members", "also_present"),
    ],
)
def test_a_post_with_a_seat_on_the_body_makes_no_visitor(council, body, label, status):
    (minutes,) = parse_text(
        f"Harnwell {council} Council\nMinutes of the meeting of the {body} held on 7 May 2030\n\n"
        f"Present: Councillors {THREE}\n\n{label} present: Councillors Gil Box and Hal Bay\n\n"
        "1. Pier\n\nRESOLVED that the report be noted."
    ).minutes
    assert [entry.status for entry in minutes.attendance[-2:]] == [status] * 2
