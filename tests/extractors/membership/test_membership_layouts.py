"""Membership lists as text diagrams of a front sheet. The cases are in membership_layouts.txt."""

from pathlib import Path

import pytest

from tests.extractors.front_sheets import context, printed, read_membership
from tests.extractors.membership.sheets import front_sheet
from tests.extractors.minutes.attendance.build import expected

TEXT = Path(__file__).with_name("membership_layouts.txt").read_text(encoding="utf-8")
CASES = dict(case.split("\n", 1) for case in TEXT.split("=== ")[1:])


@pytest.mark.parametrize("name", CASES)
def test_members_and_their_roles(name):
    diagram, people = CASES[name].split("--> ")
    found = [(member.role, member.person.name) for member in read_membership([front_sheet(diagram)], context())]
    assert sorted(found) == sorted((role, one) for role, names in expected(people).items() for one in names)


@pytest.mark.parametrize(
    ("diagram", "names"),
    [
        (
            "Members:   Mayor Ann Ash (Chair)\n           Cr Bo Elm\n           Cr Cy Fir\n",
            ["Ann Ash", "Bo Elm", "Cy Fir"],
        ),
        ("#Members\nHazel Museums, annual grant 4\nAlder Point, coastal works 6\n", []),
    ],
)
def test_only_lists_of_people_are_members(diagram, names):
    assert [member.person.name for member in read_membership([front_sheet(diagram)], context())] == names


@pytest.mark.parametrize(("page", "names"), [(0, ["Di Fir", "Ed Yew"]), (1, [])])
def test_a_list_resumes_only_on_its_own_page(page, names):
    first = ["72 70 **Parks Committee", "72 100 **Members:", "72 114 Councillor Ann Ash", "72 128 Councillor Bo Elm"]
    first += ["72 142 Councillor Cy Oak", "72 180 The quorum for this meeting is three, and it is open to the public."]
    pages = [first, ["72 70 Papers are published five days before the meeting, and may be read at the library."]]
    pages[page] += ["72 300 **Substitutes:", "72 314 Councillor Di Fir", "72 328 Councillor Ed Yew"]
    found = read_membership([printed(*pages)], context())
    assert [member.person.name for member in found] == ["Ann Ash", "Bo Elm", "Cy Oak", *names]
