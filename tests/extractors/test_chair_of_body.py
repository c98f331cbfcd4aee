"""The chair of a named body chairs a meeting only if that body meets."""

import pytest

from tests.extractors.short_papers import minutes, parse, sheet


def attendance(present, title="Minutes of the Council held on"):
    paper = minutes(present=present).replace("Minutes of the Cabinet held on", title)
    return {one.person.name: one.role for one in parse(paper).minutes[0].attendance}


@pytest.mark.parametrize(
    ("body", "post", "role"),
    [
        ("Planning Committee", "Chair, Planning Committee", "chair"),
        ("Planning and Highways Committee", "Chair, Planning Committee", "chair"),
        ("Extraordinary Planning Committee", "Vice-Chair - Planning", "vice_chair"),
        ("Planning Sub-Committee", "Chair, Planning Committee", None),
        ("Health Scrutiny Committee", "Chair, Scrutiny Committee", "chair"),
        ("Health Scrutiny Committee", "Chair, Housing Scrutiny Committee", None),
        ("Planning Committee", "Chair, Harnwell District Council", None),
        ("Council", "Chair, Harnwell District Council", "chair"),
        ("Council", "Chair, Ambry Parish Council", None),
        ("Council", "Vice Chair / Planning", "vice_chair"),
    ],
)
def test_a_post_is_compared_with_the_body_that_meets(body, post, role):
    people = f"Councillors Bo Elm ({post}), Cy Oak and Di Yew"
    agenda = sheet(f"Membership: {people}").replace("## Planning Committee", f"## Meeting of the {body}")
    assert parse(agenda).membership[0].role == (role or "member")
    assert attendance(f"Present: {people}", f"Minutes of the {body},")["Bo Elm"] == role


@pytest.mark.parametrize("line", ["Committee Clerk: Al Fir", "A resident asked about the notice board."])
@pytest.mark.parametrize("post", ["Chairman of the Council", "Mayor"])
def test_other_words_of_the_preamble_do_not_name_the_body(line, post):
    assert attendance(f"{line}\nPresent: Cllr Bo Elm ({post}), Cllr Cy Oak")["Bo Elm"] == "chair"


def test_a_visitor_with_the_same_post_is_not_the_chair():
    present = "Present: Cllr Bo Elm {0}, Cllr Cy Oak\nIn attendance: County Cllr Al Fir {0}"
    assert attendance(present.format("(Chair of the Council)")) == {"Bo Elm": "chair", "Cy Oak": None, "Al Fir": None}


@pytest.mark.parametrize(
    "present", ["Chair: Cllr Bo Elm (Chair of the Council)", "Present: Cllr Bo Elm (Chair of the Council) presiding"]
)
def test_the_chair_of_the_council_may_be_said_to_chair_a_committee(present):
    people = f"{present}\nMembers: Cllr Cy Oak, Cllr Di Yew"
    assert attendance(people, "Minutes of the Cabinet,")["Bo Elm"] == "chair"
    assert parse(sheet("Membership\n" + people.removeprefix("Present: "))).membership[0].role == "chair"


@pytest.mark.parametrize("rest", ["Ambry South (Cabinet Member)", "Historic England (Adviser)"])
def test_a_ward_or_agency_with_a_post_is_no_person(rest):
    found = attendance(f"Present: Cllr Bo Elm (Chair), Cllr Cy Oak\nIn attendance: County Cllr Al Fir, {rest}")
    assert list(found) == ["Bo Elm", "Cy Oak", "Al Fir"]


def test_a_visiting_chair_does_not_displace_the_chair_of_the_council():
    present = "Present: Cllr Bo Elm (Chair of the Council), Cllr Cy Oak\nIn attendance: Mr Al Fir (Chair)"
    assert attendance(present) == {"Bo Elm": "chair", "Cy Oak": None, "Mr Al Fir": None}
