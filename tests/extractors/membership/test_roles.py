"""Each member has their own role, and nothing else below the list is a member."""

import pytest

import agendaparse
from tests.extractors.short_papers import sheet

LIST = "Councillors Ann Ash (Chair), Bo Elm and Cy Oak"


def members(lines, heading_mark="# "):
    text = sheet("## Membership\n{}").replace("\n", "\n\n").replace("##", "#").replace("# ", heading_mark)
    return [f"{member.person.name} {member.role}" for member in agendaparse.parse_text(text.format(lines)).membership]


@pytest.mark.parametrize(
    ("more", "expected"),
    [
        (", plus the Town Mayor (ex officio)", []),
        (" and the Mayor and Deputy Mayor (ex-officio)", []),
        ("\nCllrs Di Yew and Ed Fir (both ex officio)", ["Di Yew ex_officio", "Ed Fir ex_officio"]),
        ("\nCllrs Di Yew and Ed Fir are ex officio members.", ["Di Yew ex_officio", "Ed Fir ex_officio"]),
        ("\nCllrs Di Yew and Ed Fir (ex officio)", ["Di Yew member", "Ed Fir ex_officio"]),
        ("\nCllr Di Yew (Chair of Council - ex officio)", ["Di Yew ex_officio"]),
        ("; Mrs Di Yew and Mr Ed Fir (co-opted members)", ["Mrs Di Yew co_opted", "Mr Ed Fir co_opted"]),
        ("\nCllr Di Yew (in place of Cllr Ed Fir)", ["Di Yew substitute"]),
        ("\nCllr Di Yew (Vice-Chair) (Substitute: Cllr Ed Fir)", ["Di Yew vice_chair", "Ed Fir substitute"]),
        ("\nCllr Di Yew (replacing Cllr Ed Fir)", ["Di Yew member"]),
        ("\nCllr Di Yew (Vice-Chair) (replacing Cllr Ed Fir)", ["Di Yew vice_chair"]),
        ("\nCllr Di Yew (replacing Cllr Ed Fir for this meeting)", ["Di Yew substitute"]),
        ("\nCllr Di Yew (replaced by Cllr Ed Fir)", []),
        (" and two vacancies (co-opted members)", []),
        (", Mayor and Deputy Mayor (both ex officio)", []),
        ("\nCllr Di Yew. Cllr Ed Fir is an ex officio member.", ["Di Yew member", "Ed Fir ex_officio"]),
        ("\nCllr Yew; Cllr Fir and Cllr Box (reserves)", ["Yew member", "Fir substitute", "Box substitute"]),
        ("\n\n4 May Fir", ["May Fir member"]),
        ("\nCllrs Yew, Mary\nFir and Box", ["Yew member", "Mary Fir member", "Box member"]),
        ("\nCommittee Vice-Chair: Alderman Di Yew", ["Di Yew vice_chair"]),
        ("\n\nFriday, 24 May 2030\n\nEd Fir, Director of Law", []),
        ("\n\nYours sincerely\n\nEd Fir", []),
        ("\n\nEd Fir\n\nDemocratic Services Manager", []),
    ],
)
def test_words_after_the_list(more, expected):
    assert members(LIST + more) == ["Ann Ash chair", "Bo Elm member", "Cy Oak member", *expected]


@pytest.mark.parametrize("heading_mark", ["# ", ""])
def test_a_label_directly_below_a_full_line(heading_mark):
    found = members(f"{LIST} (2 Vacancies)\nCo-opted Members (Voting):\nMrs Di Yew", heading_mark)
    assert found[2:] == ["Cy Oak member", "Mrs Di Yew co_opted"]


def test_a_signature_below_two_columns():
    found = members("Councillors\n\nAnn Ash\tBo Elm\nCy Oak\tDi Yew\n\nEd Fir, Director of Law")
    assert sorted(found) == ["Ann Ash member", "Bo Elm member", "Cy Oak member", "Di Yew member"]


@pytest.mark.parametrize(("words", "count"), [("co-opted members", 1), ("all co-opted members", 5)])
def test_a_role_after_a_long_list_without_titles(words, count):
    found = members(f"Ann Ash, Bo Elm, Cy Oak, Di Yew and Ed Fir ({words})")
    assert sum(member.endswith("co_opted") for member in found) == count
