"""The business that a declaration concerns may be in a line above it, or in a table of any style."""

import pytest

from agendaparse import extract_minutes
from tests.extractors.minutes.build import minutes_of, table

TOP = "Minutes of the meeting held on 4 May 2031|Present: Councillors Ann Ash, Bo Elm and Cy Oak|31. Apologies|None."
HEADER = "Councillor|Minute Number|Nature of Interest"


def read(interests):
    text = f"{TOP}|32. Declarations of Interest|{interests}|33. Mooring Fees|RESOLVED that they rise."
    [minutes] = extract_minutes(text=text.replace("|", "\n\n"))
    declared = [(each.who, each.items) for item in minutes.items for each in item.declarations]
    return [item.number for item in minutes.items], declared


@pytest.mark.parametrize(
    "interests",
    [
        "Agenda item 5: Fees|Councillor Elm declared a pecuniary interest as a boat owner.",
        "## Agenda item 5: Fees|Councillor Elm declared a pecuniary interest as a boat owner.",
        "## Item 5 - Fees|Councillor Elm - personal interest as a boat owner",
        "## Agenda item 5: Fees|And Other Charges|Councillor Elm declared a pecuniary interest as a boat owner.",
    ],
)
def test_an_item_among_the_interests_is_no_minute(interests):
    assert read(interests) == (["31", "32", "33"], [("Councillor Elm", ("5",))])


def test_minutes_that_are_all_headed_as_items():
    minutes = minutes_of(
        "Present: Cllrs Ash and Elm\n**Item 1 Apologies**\nNone.\n**Item 2 Declarations of Interest**\nNone.\n"
        "**Item 3 Fees**\nCouncillor Elm declared a pecuniary interest as a boat owner."
    )
    assert [item.number for item in minutes.items] == ["1", "2", "3"]


@pytest.mark.parametrize(
    ("cells", "declared"),
    [
        pytest.param(f"{HEADER}|B. Elm|33 - Fees|He owns a boat.", [("B. Elm", ("33",))], id="one row"),
        pytest.param(f"{HEADER}|B. Elm|33 - Fees|A boat.|No more were made.", [("B. Elm", ("33",))], id="text below"),
        pytest.param(f"{HEADER}|B. Elm|A boat", [], id="next minute"),
        pytest.param("Member|Interest|B. Elm|A boat", [("B. Elm", ())], id="next title is no member"),
        pytest.param("Name|Ward|Party|B. Elm|Quay|Green", [], id="another table"),
    ],
)
def test_a_table_whose_cells_are_paragraphs(cells, declared):
    assert read(cells) == (["31", "32", "33"], declared)


def test_a_table_in_aligned_text():
    rows = [
        "Item    Member            Declaration",
        "5       Councillor Elm    A boat",
        "6       Councillor Oak    A hut",
    ]
    assert read("\n".join(rows))[1] == [("Councillor Elm", ("5",)), ("Councillor Oak", ("6",))]


def test_a_header_above_other_text():
    assert read(f"{HEADER}|There were none.|The Chair went on.|Nobody left.")[1] == []


def test_an_empty_cell_gives_no_member_the_interest_of_another():
    _, declared = read(f"{HEADER}|Councillor Elm|A boat|Councillor Oak|33 - Fees|A yacht")
    assert ("Councillor Elm", ("33",)) not in declared
    assert [who for who, _ in declared] == ["Councillor Elm", "Councillor Oak"]


def test_a_table_with_a_plain_header_is_linked():
    rows = table(["Member", "Minute No.", "Nature of Interest"], ["Councillor Elm", "33", "Owns a boat"])
    for cell in rows.rows[0]:
        cell.header = False
    top = "Present: Cllrs Ash and Elm\n**32. Declarations of Interest**"
    minutes = minutes_of(top, rows, "**33. Fees**\nRESOLVED that they rise.")
    assert [each.who for each in minutes.declarations_for(minutes.items[1])] == ["Councillor Elm"]
