# ruff: noqa: E501  (one printed form a row)
"""Who declares which interest in a sentence or list."""

from types import SimpleNamespace

import pytest

from agendaparse.document import Block
from agendaparse.extractors.minutes.declarations import label_declarations
from agendaparse.grammar.names.parse import PersonText


def find_declarations(text, *, strict=False, names=()):
    found = label_declarations("Allotments" if strict else "Declarations of Interest", [Block(text=text).copy()], names)
    return [
        SimpleNamespace(person=one.person, who=one.who, interest=words)
        for one in found
        for words in one.interests or [None]
    ]


DECLARED = [
    ("Councillor Ash declared a personal interest in item 4a because his sister lives there.", ["Ash"],
     "a personal interest in item 4a because his sister lives there"),
    ("With regard to Agenda Item 5 (Minute 42) Cllr Ash declared that he was the Treasurer of the Society.", ["Ash"],
     "he was the Treasurer of the Society"),
    ("Councillor Ash stated that he had a non-pecuniary interest in the lease.", ["Ash"], "a non-pecuniary interest in the lease"),
    ("For transparency Cllrs Ash, Elm and Oak advised they were appointed to the Society.", ["Ash", "Elm", "Oak"],
     "they were appointed to the Society"),
    ("Councillor Ash declared a prejudicial interest, since he owns the car park, and left the meeting.", ["Ash"],
     "a prejudicial interest, since he owns the car park"),
    ("Datganodd y Cynghorydd Mair Onnen fuddiant yn eitem 4.", ["Mair Onnen"], "fuddiant yn eitem 4"),
    ("Fe wnaeth y Cyng. M. Onnen ddatgan diddordeb yn eitem 4 ac ni chymerodd ran yn y drafodaeth.", ["M. Onnen"],
     "diddordeb yn eitem 4"),
    ("Derbyniwyd datganiad o ddiddordeb gan y Cyng. M. Onnen yn eitem 4, fe wnaeth adael yr ystafell.", ["M. Onnen"], "yn eitem 4"),
    ("Cllr Ash declared an interest in the weir, left the room and did not vote.", ["Ash"], "an interest in the weir"),
    ("Cllr Ash withdrew because she had declared an interest in the weir.", ["Ash"], "an interest in the weir"),
    ("Y Cynghorydd M. Onnen ynghylch y neuadd", ["M. Onnen"], "y neuadd"),
    ("412 re the lean-to – Cllrs Ash & Elm.", ["Ash", "Elm"], "412 re the lean-to"),
    ("Councillor Ash - 31/0417/FUL The Barn", ["Ash"], "31/0417/FUL The Barn"),
    ("Cyng. M. Onnen – Cae'r Felin (tirfeddiannwr)", ["M. Onnen"], "Cae'r Felin (tirfeddiannwr)"),
]  # fmt: skip


@pytest.mark.parametrize(("text", "names", "interest"), DECLARED)
def test_declarations(text, names, interest):
    found = find_declarations(text)
    assert [d.person.name for d in found] == names
    assert {d.interest for d in found} == {interest}


def test_a_second_declaration_in_the_sentence():
    found = find_declarations("Cllrs Ash and Elm advised they were appointed to the Society, and Cllr Elm further advised that "
                              "she was a trustee of the Club.")  # fmt: skip
    assert [(d.person.name, d.interest) for d in found] == [
        ("Ash", "they were appointed to the Society"),
        ("Elm", "they were appointed to the Society"),
        ("Elm", "she was a trustee of the Club"),
    ]


@pytest.mark.parametrize("mark", [" –", ":"])
def test_several_declarations_in_one_list(mark):
    found = find_declarations(f"Cllr Ash{mark} item 7 (trustee); Cllr Elm{mark} item 9, friend of the applicant")
    assert [(d.person.name, d.interest) for d in found] == [
        ("Ash", "item 7 (trustee)"),
        ("Elm", "item 9, friend of the applicant"),
    ]


def test_a_name_with_re_and_a_subject():
    found = find_declarations("Cllr Ash re No 8 and Cllr Elm re No 9; Cllrs Fir & Oak re the Hall")
    assert [(d.person.name, d.interest) for d in found] == [
        ("Ash", "No 8"),
        ("Elm", "No 9"),
        ("Fir", "the Hall"),
        ("Oak", "the Hall"),
    ]


def test_a_collective_declaration_names_nobody():
    (found,) = find_declarations("Members who were school or college governors declared an interest.")
    assert found.person is None
    assert found.who == "Members who were school or college governors"


@pytest.mark.parametrize(
    "text",
    ["There were none.", "There were no declarations of interest.", "None declared.", "No interests were declared.",
     "Members were asked to declare any interests.", "No Member declared an interest.", "None were made."],
)  # fmt: skip
def test_a_nil_return_gives_no_declaration(text):
    assert find_declarations(text) == []


def test_outside_its_item_only_a_formal_declaration_counts():
    assert find_declarations("Cllr Ash said that he was a member of the club.", strict=True) == []
    (found,) = find_declarations("Cllr Ash declared an interest in the club.", strict=True)
    assert found.person.name == "Ash"


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Interests were declared by Cllr Ash (item 5) and Cllr Elm (item 6).", [("Ash", "item 5"), ("Elm", "item 6")]),
        ("A declaration of interest was received from Cllrs Ash and Elm in item 5.", [("Ash", "item 5"), ("Elm", "item 5")]),
    ],
)  # fmt: skip
def test_passive_declarations(text: str, expected: list[tuple[str, str]]) -> None:
    found = find_declarations(text, names=[PersonText("Fir", role="chair"), PersonText("Oak")])
    assert [(one.person and one.person.name, one.interest) for one in found] == expected


@pytest.mark.parametrize(
    ("text", "name"),
    [
        ("Cllr Ash led the discussion because the Mayor, Cllr Elm, would be declaring a personal interest.", "Elm"),
        ("Cllr Ash took the chair as Cllr Elm had a pecuniary interest in the lease.", "Elm"),
        ("Cllr Ash chaired this item since Cllr Elm had declared an interest.", "Elm"),
        ("Cllr Ash took over from Cllr Elm, who declared a personal interest.", "Elm"),
        ("Cllr Ash declared an interest as a friend of Cllr Elm, who has an interest in the firm.", "Ash"),
        ("Cllr Ash left the room as he had a pecuniary interest in the lease.", "Ash"),
        ("Cllr Ash declared a personal interest as Cllr Elm has an interest in the firm.", "Ash"),
    ],
)
def test_an_interest_that_explains_what_another_member_did(text, name):
    assert [found.person.name for found in find_declarations(text)] == [name]
