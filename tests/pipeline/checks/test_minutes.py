"""Consistency checks of minutes: numbering, attendance and vote counts."""

import pytest

from agendaparse.models import Attendance, MinuteItem, Minutes, Motion, Person, Section, SectionBlock, Vote, VoteSide
from agendaparse.pipeline.checks.minutes import check_minutes


def numbered(*numbers):
    return Minutes(items=tuple(MinuteItem(number=number) for number in numbers))


def codes(minutes):
    return [d.code for d in check_minutes([minutes])]


def test_consecutive_numbers():
    assert codes(numbered("13", "14", "15")) == []
    assert codes(numbered(None, "283", "284")) == []
    assert codes(numbered("F/193/26", "F/194/26")) == []
    assert codes(numbered("99/31", "100/31", "101/31")) == []
    assert codes(numbered("1", "2.1", "3.1", "4")) == []
    assert codes(numbered("5", "5a", "6")) == []
    assert codes(numbered("7", "8", "1", "2")) == []


def test_gaps_and_misprints():
    (gap,) = check_minutes([numbered("OS/22", "OS/24")])
    assert gap.code == "minute-number-gap"
    assert "23" in gap.message
    assert codes(numbered("55", "6", "57")) != []
    assert codes(numbered("3", "3")) == ["minute-number-gap"]


@pytest.mark.parametrize(
    ("numbers", "printed", "severity"),
    [
        (("1", "3"), "The hall has 2 rooms.", "info"),
        (("1", "3"), "2. Finance", "warning"),
        (("1", "3"), "The minutes were signed. 2 FINANCE", "warning"),
        (("31/07", "31/09"), "31/08 Finance", "warning"),
        (("31/07", "31/09"), "31.08 Finance", "warning"),
        (("31/07", "31/09"), "May30.08 Mow the green", "info"),
        (("55", "6", "57"), "", "info"),
        ((None, None, None, "FIN-12", "FIN-14"), "FIN-13 Fees", "info"),
        ((None, None, None, "FIN-12", "FIN-12"), "", "warning"),
        (("1", "1", "3"), "", "info"),
        (("1", "2", "2", "3"), "", "warning"),
        (("7", "8", "2", "9"), "", "warning"),
        (tuple("1233456789"), "", "info"),
        (tuple("12334556789"), "", "warning"),
        (("1", "2", "3", "3", "4", "5", "6", "9"), "", "info"),
        (("1", "2", "3", "4", "5", "6a", "6b", "6b", "7"), "", "info"),
        (("1/31", "2/31", "3/31", "3/31", "4/31", "5/31", "6/31", "7/31"), "", "info"),
        (("7/31", "8/31", "10/31"), "9/31 Finance", "warning"),
        (("7/31", "8/31", "10/31"), "It was noted. 9/31 To approve", "warning"),
        (("1", "2", "4", "3", "5"), "3. Finance", "info"),
        (("1", "2", "5", "3", "6"), "4. Finance", "warning"),
    ],
)
def test_a_gap_is_a_warning_unless_the_paper_is_misnumbered(numbers, printed, severity):
    section = Section(kind="minutes", blocks=(SectionBlock(kind="paragraph", text=printed),))
    assert check_minutes([numbered(*numbers)], [section])[0].severity == severity


def test_namesakes_with_different_honorifics_do_not_conflict():
    present = Attendance(person=Person(name="Major Ash"), status="present")
    absent = Attendance(person=Person(name="Mrs D Ash"), status="apologies")
    assert codes(Minutes(attendance=(present, absent))) == []


def test_attendance_conflict():
    ash, elm = Person(name="B Ash", office="Cllr"), Person(name="Elm", office="Cllr")
    minutes = Minutes(
        attendance=(
            Attendance(person=ash, status="present"),
            Attendance(person=elm, status="present"),
            Attendance(person=Person(name="Ash", office="Cllr"), status="apologies"),
        )
    )
    (conflict,) = check_minutes([minutes])
    assert conflict.code == "attendance-conflict"
    assert "B Ash" in conflict.message


def test_vote_count_mismatch():
    side = VoteSide(count=3, people=(Person(name="Ash"), Person(name="Elm")))
    minutes = Minutes(items=(MinuteItem(number="1", motions=(Motion(vote=Vote(ayes=side, noes=VoteSide(count=4))),)),))
    assert codes(minutes) == ["vote-count-mismatch"]


@pytest.mark.parametrize(("kind", "severity"), [("heading", "info"), ("list_item", "warning")])
def test_a_number_out_of_order_is_a_slip_if_it_is_printed_as_a_heading(kind, severity):
    printed = [("heading", "7", "Planning"), (kind, "2", "The Maltings"), ("heading", "8", "Finance")]
    blocks = tuple(SectionBlock(kind=kind, label=number, text=title) for kind, number, title in printed)
    minutes = Minutes(items=tuple(MinuteItem(number=number, title=title) for _, number, title in printed))
    assert check_minutes([minutes], [Section(kind="minutes", blocks=blocks)])[0].severity == severity


@pytest.mark.parametrize(("absent", "severity"), [("Ash Yew Fir", "info"), ("Ash Elm Oak", "warning")])
def test_a_conflict_is_a_warning_only_for_most_of_a_list(absent, severity):
    lists = {"present": ["Ash", "Elm", "Oak"], "apologies": absent.split()}
    entries = (Attendance(person=Person(name=name), status=status) for status in lists for name in lists[status])
    assert {one.severity for one in check_minutes([Minutes(attendance=tuple(entries))])} == {severity}
