"""Membership lists as people type them, and what is printed beside the names."""

import pytest

import agendaparse
from agendaparse.document import Block
from tests.extractors.front_sheets import context, printed, read_membership
from tests.extractors.membership.sheets import THREE, front_sheet, members


def described(found):
    return [(member.person.name, member.ward, member.party) for member in found]


@pytest.mark.parametrize(
    "text",
    [
        "Members\n- Ann Ash (Chair)\n- Bo Elm\n- Cy Oak",
        "Members\nAnn Ash, Chair\nBo Elm\nCy Oak",
        "Members\nAnn Ash: Chair\nBo Elm: Member\nCy Oak: Member",
        "Membership\nChair\nAnn Ash\nMembers\nBo Elm\nCy Oak",
        "Members\nAnn Ash\nChair\nBo Elm\nCy Oak",
        "--- Member list ---\nAnn Ash - Chair\nBo Elm\nCy Oak",
        "Board Members\nIndependent Chair: Ann Ash\nEmployer representatives: Bo Elm\nTenant members: Cy Oak",
        "The members of the committee are Ann Ash (Chair), Bo Elm and Cy Oak.",
        "Committee Membership 2031/32\nAnn Ash - Chair\nBo Elm\nCy Oak",
        "Members\nAnn  Ash (Chair)\nBo  Elm\nCy  Oak",
        "Committee: Cllr Ann Ash (Chair), Cllr Bo Elm, Cllr Cy Oak",
        "Panel: Councillors Ann Ash (Chair), Bo Elm and Cy Oak",
        "Members Ann Ash (Chair), Bo Elm, Cy Oak",
        "Members\n-Ann Ash (Chair)\n-Bo Elm\n-Cy Oak",
        "Members\na) Ann Ash (Chair)\nb) Bo Elm\nc) Cy Oak",
        "Members\nAnn Ash | Chair\nBo Elm | Green | Castle\nCy Oak",
        "Members\nAnn Ash (Chair)\nBo Elm (Committee Chair)\nCy Oak",
        "Members\nTitle\tName\tPosition\nCllr\tAnn Ash\tChair\nCllr\tBo Elm\t\nCllr\tCy Oak\t\nMs\tDi Yew\tClerk",
        "Members: Ann Ash (Chair), Bo Elm and Cy\nOak",
        "Members\nCllr Ann Ash, Chair\nCllr Bo Elm, Labour\nCllr Cy Oak",
        "Members\nCllr Ann Ash (Chair)\n- Clean Air\nCllr Bo Elm\nCllr Cy Oak",
    ],
)
def test_a_typed_list(text):
    assert [(member.person.name, member.role) for member in members(text)] == THREE


@pytest.mark.parametrize(
    ("lines", "names"),
    [
        (["Cllr Ash (Chair), Cllr Elm"], ["Ash", "Elm"]),
        (["Ann Ash - Chair", "Bo Elm"], ["Ann Ash", "Bo Elm"]),
        (["Cllr Ann Ash (Chair)"], ["Ann Ash"]),
        (["- Ann Ash", "- Bo Elm"], ["Ann Ash", "Bo Elm"]),
        (["Hazel Moor", "Alder Holt"], []),
    ],
)
def test_a_list_alone_needs_no_heading(lines, names):
    sheet = printed(f"72 {70 + 14 * row} {line}" for row, line in enumerate(lines))
    assert [member.person.name for member in read_membership([sheet], context())] == names


def test_headings_decide_what_the_cells_are():
    table = "| Ward | Councillor | Group |\n|-|-|-|\n| Lady Moor | Ann Ash | Our Town |\n| Alder Holt | Bo Elm | |"
    assert described(members(table)) == [("Ann Ash", "Lady Moor", "Our Town"), ("Bo Elm", "Alder Holt", None)]


def test_wrapped_cells_and_repeated_headings():
    diagram = """#Membership
Name        Ward             Name        Ward
Ann Ash     Upper Alder      Cy Oak      Birch Green
            Holt
Bo Elm      Cedar Park       Di Yew      Quay
"""
    wards = [member.ward for member in read_membership([front_sheet(diagram)], context())]
    assert wards == ["Upper Alder Holt", "Cedar Park", "Birch Green", "Quay"]


@pytest.mark.parametrize(
    ("others", "remark", "ward", "party"),
    [
        (" (Labour)", " (Our Town)", None, "Our Town"),
        ("", " (Our Town)", None, None),
        (" (Labour)", " (Tarn Parish Council)", None, None),
        ("", ", Labour, Mill Ward", "Mill Ward", "Labour"),
        ("", " (Our Town, Mill Ward)", "Mill Ward", None),
        ("", " (Tarn, Holm and Mill Ward)", "Tarn, Holm and Mill Ward", None),
        (" (Labour)", " (Deputy Leader)", None, None),
        (" (Labour)", " (Mill Ward)", "Mill Ward", None),
        ("", " - Member for Mill Division", "Mill Division", None),
    ],
)
def test_a_remark_after_a_name(others, remark, ward, party):
    found = members(f"Members:\n\nCllr Ann Ash{others}\nCllr Bo Elm{remark}\nCllr Cy Oak{others}")
    assert described(found)[1] == ("Bo Elm", ward, party)


@pytest.mark.parametrize(
    ("post", "committee", "role"),
    [
        ("Harbour Board", "Joint Harbour Board", "chair"),
        ("P&R Committee", "Policy and Resources Committee", "chair"),
        ("Planning Committee", "Planning Policy Committee", "member"),
    ],
)
def test_a_chair_of_this_body_by_a_short_name(post, committee, role):
    assert members(f"Members:\n\nCllr Ann Ash (Chair, {post})\nCllr Bo Elm\nCllr Cy Oak", committee)[0].role == role


def test_a_short_name_does_not_displace_the_stated_chair():
    text = "Members:\n\nCllr Ann Ash (Chair)\nCllr Bo Elm (Chair, Scrutiny Committee)"
    assert [member.role for member in members(text, "Health Scrutiny Committee")] == ["chair", "member"]


@pytest.mark.parametrize(
    ("body", "role"), [("Full Governing Body", "chair"), ("Board of Governors", "chair"), ("Schools Forum", "member")]
)
def test_the_chair_of_governors_chairs_only_the_governors(body, role):
    assert members("Members:\n\nAnn Ash (Chair of Governors)\nBo Elm\nCy Oak", body)[0].role == role


@pytest.mark.parametrize("separator", [" | ", "\t", ", ", "  ", "    "])
def test_a_table_typed_with_a_separator(separator):
    rows = [("Name", "Ward", "Party"), ("Annabel Ash", "Alder Holt", "Our Town"), ("Bo Elm", "Quay", "Green")]
    table = "\n".join(map(separator.join, rows))
    found = members(f"Members\n{table}\nSubstitutes: Cy Oak, Di Yew")
    assert described(found) == [*rows[1:], ("Cy Oak", None, None), ("Di Yew", None, None)]


@pytest.mark.parametrize("separator", [" | ", "\t", ", ", "    "])
def test_a_party_beside_a_name_does_not_head_the_next_name(separator):
    rows = [("Ann Ash", "Labour"), ("Bob Elm", "Green"), ("Cat Oak", "Independent")]
    found = members("Members\n" + "\n".join(map(separator.join, rows)))
    assert [(member.person.name, member.party) for member in found] == rows


def test_a_placeholder_or_a_count_of_seats_is_no_part_of_a_party_or_ward():
    found = members("Members\nName | Ward | Party\nAnn Ash | Quay | Labour (3)\nBo Elm | N/A | None")
    assert described(found) == [("Ann Ash", "Quay", "Labour"), ("Bo Elm", None, None)]


def test_the_substitutes_of_one_group():
    last = members("Members:\nAnn Ash (Chair)\nBo Elm\nLabour substitute members: Cy Oak")[-1]
    assert (last.person.name, last.role, last.party) == ("Cy Oak", "substitute", "Labour")


def test_a_titled_member_keeps_a_surname_that_is_a_common_word():
    found = members("Members:\nCouncillor Ann Ash\nCouncillor Bo Urban (Chair)\nCouncillor Cy Oak")
    assert (found[1].person.name, found[1].role) == ("Bo Urban", "chair")


def test_two_aligned_columns():
    found = members("Members\nName       Ward\nAnn Ash    Alder Holt\nBo Elm     Quay")
    assert described(found) == [("Ann Ash", "Alder Holt", None), ("Bo Elm", "Quay", None)]


def test_wards_beside_titled_names_need_no_header():
    found = members("Members\nCllr Ann Ash    Alder Holt\nCllr Bo Elm     Tarn Holm\nCllr Cy Oak     Quay")
    assert [member.person.name for member in found] == ["Ann Ash", "Bo Elm", "Cy Oak"]


@pytest.mark.parametrize(
    "table",
    [
        "First name,Surname,Ward\nAnn,Ash,Mill\nBo,Elm,Quay",
        "Surname | Forename | Ward\nAsh | Ann | Mill\nElm | Bo | Quay",
        "Name | Surname | Ward\nAnn | Ash | Mill\nBo | Elm | Quay",
    ],
)
def test_a_name_in_two_columns(table):
    assert described(members(f"Members\n{table}")) == [("Ann Ash", "Mill", None), ("Bo Elm", "Quay", None)]


@pytest.mark.parametrize("label", ["Visiting members", "Also invited"])
def test_visitors_are_not_members(label):
    found = members(f"Members: Cllrs Ann Ash (Chair), Bo Elm, Cy Oak\n\n{label}: Cllr Di Yew")
    assert [(member.person.name, member.role) for member in found] == THREE


@pytest.mark.parametrize("name", ["Ash", "Ann Ash"])
def test_a_lone_member_has_a_party_and_a_ward(name):
    entry = f"Cllr {name} (Chair), Labour, Quay Ward"
    assert described(agendaparse.extract_membership(text=entry)) == [(name, "Quay Ward", "Labour")]
    assert described(members(f"Members:\n{entry}")) == [(name, "Quay Ward", "Labour")]


def test_a_member_may_be_called_ward():
    assert [one.person.name for one in members("Members: Cllr Ann Ash (Chair), Jo Ward")] == ["Ann Ash", "Jo Ward"]


def test_a_word_after_a_dash_is_not_part_of_a_surname():
    found = members("Members: Cllr A Ash - Ambry, Cllr B Elm, Cllr C Oak")
    assert [one.person.name for one in found] == ["A Ash", "B Elm", "C Oak"]


def test_a_member_on_a_wrapped_line_cites_that_line():
    found = members("Chairman: Cllr A Ash\nCouncillors: B Elm, C Oak,\nD Yew, E Fir,\nF Box and G Bay.")
    first, last = found[-1].where[0].lines
    assert found[-1].person.name == "G Bay"
    assert first <= 10 <= last


@pytest.mark.parametrize(
    "label", ["Officials", "Invited guests:", "Secretariat", "Also attending", "Officers present:"]
)
def test_members_end_where_officials_or_guests_begin(label):
    found = members(f"Membership\n\n- Ann Ash (Chair)\n- Bo Elm\n- Cy Oak\n\n{label}\n\n- Di Fir\n- Ed Yew")
    assert [(member.person.name, member.role) for member in found] == THREE


@pytest.mark.parametrize("label", ["Clerk", "Secretariat", "Committee Clerk"])
@pytest.mark.parametrize(
    "lines",
    [
        "{}: Di Fir\nCllr Bo Elm\nCllr Cy Oak",
        "Cllr Bo Elm\nCllr Cy Oak\n{}: Di Fir\nEd Yew",
        "Cllr Bo Elm\nCllr Cy Oak\n{}:\nCllr Di Fir",
        "Cllr Bo Elm\nCllr Cy Oak\n{}: Di Fir\n\nCouncillors are summoned to attend.\n\nEd Yew",
        "Cllr Bo Elm\nCllr Cy Oak\n{}:\nDi Fir\nCllr Ed Yew",
        "Cllr Bo Elm\n{}: to be confirmed\nCllr Cy Oak",
        "Cllr Bo Elm\nCllr Cy Oak\n\nThe public may attend.\n\nPapers are online.\n\n{}: Di Fir\nCllr Ed Yew",
    ],
)
def test_a_clerk_interrupts_the_list_only_if_councillors_follow_the_name(label, lines):
    found = members(f"Membership\nChair: Cllr Ann Ash\n{lines.format(label)}")
    assert [(member.person.name, member.role) for member in found] == THREE


def test_the_name_above_the_clerk_of_a_council_is_a_signatory():
    found = members("Membership\nChair: Cllr Ann Ash\nCllr Bo Elm\nCllr Cy Oak\n\nDi Fir\n\nClerk: Ambry Town Council")
    assert [(member.person.name, member.role) for member in found] == THREE


def test_the_member_above_a_named_clerk_is_no_signatory():
    members = agendaparse.extract_membership(text="Members\n- Ann Ash (Chair)\n- Bo Elm\n- Cy Oak\nClerk: Jo Fir")
    assert [member.person.name for member in members] == ["Ann Ash", "Bo Elm", "Cy Oak"]


@pytest.mark.parametrize(("line", "members", "items"), [("Substitutes: Cy Oak, Di Yew", 4, 2), ("Substitutes", 2, 3)])
def test_named_substitutes_above_the_items_are_no_item(line, members, items):
    pack = agendaparse.parse_text(
        f"Agenda\nDate: 4 June 2030\n\nMembers: Ann Ash, Bo Elm\n\n{line}\n\n1. Apologies\n2. Pier"
    )
    assert (len(pack.membership), len(pack.agenda)) == (members, items)


@pytest.mark.parametrize("separator", [",", ";"])
def test_a_role_before_a_dash_belongs_only_to_the_first_name_of_a_list(separator):
    found = members(f"Members\nChair - Cllr Ann Ash{separator} Cllr Bo Elm{separator} Cllr Cy Oak")
    assert [member.role for member in found] == ["chair", "member", "member"]


def test_a_table_of_contents_is_no_list_of_members():
    rows = "| Grace Park | Page 4 |\n| Victoria Hall | Page 7 |\n| Albert Square | Page 9 |"
    assert members(f"Members\n\n| | |\n|---|---|\n{rows}") == ()


@pytest.mark.parametrize(("above", "count"), [([], 0), (["Members: Cllr Jo Fir, Cllr Al Box", "Quorum: 2"], 6)])
def test_substitutes_continue_a_list_but_start_none_in_a_paper_without_pages(above, count):
    lines = ["The meeting may be filmed by anyone.", *above, "Substitutes: Ann Ash, Bo Elm, Cy Oak, Di Yew"]
    sheet = printed([])
    sheet.items += [Block(text=line) for line in lines]
    assert len(read_membership([sheet], context())) == count


@pytest.mark.parametrize("label", ["Issued by:", "Agenda prepared by", "Issuing Officer:", "Published on 3 May by:"])
def test_the_list_ends_at_whoever_issued_the_agenda(label):
    found = members(f"Councillors: Ann Ash (Chair), Bo Elm and Cy Oak\n\n{label} Jo Fir\n\nGuildhall, Harnwell")
    assert [(member.name, member.role) for member in found] == THREE


def test_the_list_goes_on_after_whoever_nominated_a_member():
    found = members("Members\nCllr Ann Ash (Chair)\nCllr Bo Elm\n\nNominated by the parishes:\nCllr Cy Oak")
    assert [(member.name, member.role) for member in found] == THREE


def test_after_a_missing_comma_the_party_is_only_the_second_persons():
    members = "Members: Councillors Cy Oak (Labour), Ann Ash Bo Elm (Green), Di Yew (Labour)"
    text = f"Harbour Committee, 4 June 2030\n{members}\n\nAgenda\n1. Apologies\n2. Question from Councillor Ann Ash"
    found = [(member.name, member.party) for member in agendaparse.extract_membership(text=text)]
    assert found[1:3] == [("Ann Ash", None), ("Bo Elm", "Green")]
