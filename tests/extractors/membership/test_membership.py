"""The membership on front sheets: house styles, single rules and the rendered fixtures."""

import json
from pathlib import Path

import pytest

from agendaparse import parse
from tests.extractors.front_sheets import (
    context,
    fixture_cases,
    member_line,
    paper_of,
    printed,
    read_membership,
    read_sheet,
    sheet_names,
)
from tests.support.corpus import parsed

FIXTURES = fixture_cases()
ITEMS = "# AGENDA\n1. Apologies\n2. Minutes\n3. Close"


def members(text: str) -> list[str]:
    return [member_line(member) for member in read_membership([paper_of(f"{text}\n{ITEMS}")], context())]


@pytest.mark.parametrize("name", sheet_names())
def test_house_styles(name: str) -> None:
    sheet = read_sheet(name)
    found = [member_line(member) for member in read_membership([sheet.paper], context())]
    assert found == sheet.expected.get("membership", [])


@pytest.mark.parametrize(("path", "facts"), FIXTURES, ids=[f"{path.parent.name}/{path.name}" for path, _ in FIXTURES])
def test_fixtures(path: Path, facts: Path) -> None:
    expected = json.loads(facts.read_text("utf8")).get("membership", [])
    found = parsed(path).model_dump(mode="json")["membership"]
    actual = [(m["person"]["name"], m["person"]["office"], m["role"], m["party"]) for m in found]
    assert actual == [(m["person"]["name"], m["person"].get("office"), m["role"], m.get("party")) for m in expected]


def test_members_in_running_text() -> None:
    found = members(
        "# Membership:\nChairman, Cllr. Ash; Vice-Chairman, Cllr. Birch\nCllrs. Dr. Cole, Elm-Hurst and J. Fern"
    )
    assert found == [
        "Cllr. Ash | chair", "Cllr. Birch | vice_chair", "Cllr. Dr. Cole | member", "Cllr. Elm-Hurst | member",
        "Cllr. J. Fern | member",
    ]  # fmt: skip


def test_labels_give_the_role_of_their_section() -> None:
    found = members(
        "# Members\nCouncillor A Ash (Chair)\nCouncillor B Birch\nSubstitutes: Councillor C Cole\n"
        "Co-opted members:\nMrs D Elm"
    )
    assert found == [
        "Councillor A Ash | chair", "Councillor B Birch | member", "Councillor C Cole | substitute",
        "Mrs D Elm | co_opted",
    ]  # fmt: skip


def test_other_labels_of_substitutes_and_co_opted_members() -> None:
    found = members(
        "MEMBERSHIP (Quorum 4)\nChair: Councillor A Ash\nCouncillors:\nB Birch\nC Cole (VC)\n"
        "Representatives of Voluntary Aided Sector: Mr D Elm / Reverend E Fir\nStanding Deputies\n"
        "Councillors F Oak and G Yew"
    )
    assert found == [
        "Councillor A Ash | chair", "Councillor B Birch | member", "Councillor C Cole | vice_chair",
        "Mr D Elm | co_opted", "Reverend E Fir | co_opted", "Councillor F Oak | substitute",
        "Councillor G Yew | substitute",
    ]  # fmt: skip


def test_a_name_that_wraps_after_and() -> None:
    sheet = printed(
        [
            "72 60 Parks Committee",
            "72 90 Membership: (Quorum 3)",
            "72 120 Ann Ash (Chairman), Bo Elm and Ida",
            "72 133 Yew",
        ]
    )
    found = [member_line(member) for member in read_membership([sheet], context())]
    assert found == ["Ann Ash | chair", "Bo Elm | member", "Ida Yew | member"]


def test_deputies_in_a_column_of_their_own() -> None:
    sheet = printed(
        ["72 90 Members:", "320 90 Deputies (if any):", "72 106 Chair: Councillor A Ash", "72 120 Councillor B Birch",
         "320 120 Councillor C Cole", "72 134 Councillor D Elm", "72 200 AGENDA"]
    )  # fmt: skip
    found = [member_line(member) for member in read_membership([sheet], context())]
    assert found == [
        "Councillor A Ash | chair", "Councillor B Birch | member", "Councillor D Elm | member",
        "Councillor C Cole | substitute",
    ]  # fmt: skip


def test_a_role_that_wraps_inside_its_brackets() -> None:
    assert members("Members:\nAnn Ash (Chair)\nBo Elm (Deputy\nChairman)\nAlderman Ida Yew\nOlu Moss") == [
        "Ann Ash | chair", "Bo Elm | vice_chair", "Alderman Ida Yew | member", "Olu Moss | member"
    ]  # fmt: skip


def test_surnames_under_a_plural_office() -> None:
    assert members("Chairman: Councillor Ash\nCouncillors: Birch, Cole,\nElm and Fir") == [
        "Councillor Ash | chair", "Councillor Birch | member", "Councillor Cole | member", "Councillor Elm | member",
        "Councillor Fir | member",
    ]  # fmt: skip


def test_parties_in_brackets() -> None:
    found = members("Membership\nCouncillor Jane Ash (Labour) - Chair\nCouncillor Bob Birch, MBE (Green)")
    assert found == ["Councillor Jane Ash | chair | Labour", "Councillor Bob Birch MBE | member | Green"]


@pytest.mark.parametrize(
    "text",
    [
        "# Membership\nAnn Ash\n\nBob Birch\n\nKay Cole",
        "The attendance of the following Councillors is requested at the meeting:\nAnn Ash, Bob Birch\nand Kay Cole.",
        "To: Councillors Ann Ash, Bob Birch and Kay Cole",
        "The Committee comprises: Ann Ash, Bob Birch and Kay Cole",
    ],
)
def test_headings_that_introduce_names(text: str) -> None:
    assert [line.removeprefix("Councillor ") for line in members(text)] == [
        "Ann Ash | member", "Bob Birch | member", "Kay Cole | member",
    ]  # fmt: skip


def test_names_beside_their_posts(tmp_path: Path) -> None:
    rows = ("Ann Ash", "Leader"), ("Bob<br>Birch", "Cabinet Member for Roads"), ("Kay Cole", "Cabinet Member for Parks")
    table = "".join(f"<tr><td>{name}</td><td>{post}</td></tr>" for name, post in rows)
    page = tmp_path / "agenda.html"
    page.write_text(
        f"<h1>Ashby County Council</h1><p>4 June 2024 at 2 pm</p><h3>Membership</h3><table>{table}</table>"
        "<h2>AGENDA</h2><p>1. Apologies</p><p>2. Minutes</p><p>3. Close</p>"
    )
    assert [member.person.name for member in parse(page).membership] == ["Ann Ash", "Bob Birch", "Kay Cole"]


def test_a_list_without_heading_needs_three_councillors() -> None:
    two = "Councillor Jane Ash\nCouncillor Bob Birch"
    assert members(two) == []
    assert len(members(f"{two}\nCouncillor Kay Cole")) == 3


@pytest.mark.parametrize(
    "text",
    ["To: All Members of the County Council", "Members of the public are welcome.", "Contact: Jane Ash, Clerk",
     "Membership: 12 members, quorum 4"],
)  # fmt: skip
def test_text_without_a_list_of_members_gives_none(text: str) -> None:
    assert members(text) == []


def test_a_forward_plan_names_its_committee() -> None:
    names = "Councillor Jane Ash (Chair)\nCouncillor Bob Birch\nCouncillor Kay Cole"
    plan = paper_of(f"Forward plan\n# Transport Committee\n{names}", "work_plan")
    assert len(read_membership([plan], context())) == 3


def test_members_of_another_meeting_are_ignored() -> None:
    other = paper_of("# AGENDA\nMembership: Councillors Jane Ash (Chair), Bob Birch and Kay Cole\n1. Apologies\n2. End")
    assert len(read_membership([other], context())) == 3
    papers = [paper_of("# AGENDA\n1. Apologies\n2. Minutes\n3. Close"), paper_of("A report.", "report"), other]
    assert read_membership(papers, context()) == ()


def test_the_chair_after_a_label() -> None:
    found = members(
        "# To: Members of Planning Committee:\nChair:\nCllr Ash\nVice Chair: Cllr Birch\nCllr Cole\nCllr Elm"
    )
    assert found == ["Cllr Ash | chair", "Cllr Birch | vice_chair", "Cllr Cole | member", "Cllr Elm | member"]


def test_a_table_under_the_names_of_parties_needs_no_heading(tmp_path: Path) -> None:
    table = "| Conservative (2) | Labour (1) |\n|---|---|\n| A Ash | C Fir |\n| B Elm (Chairman) | |"
    file = tmp_path / "agenda.md"
    file.write_text(f"# Parks Committee\n\n4 March 2031 at 7 pm\n\n{table}\n\n{ITEMS}\n", "utf8")
    found = [(one.person.name, one.role, one.party) for one in parse(file).membership]
    assert found == [
        ("A Ash", "member", "Conservative"),
        ("B Elm", "chair", "Conservative"),
        ("C Fir", "member", "Labour"),
    ]
