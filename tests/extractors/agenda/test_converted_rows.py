"""Agendas as a converter writes them, with tabs between the cells."""

import pytest

from agendaparse import parse
from agendaparse.grammar.meetings.agenda_words import is_column_heading

HEAD = "# Harbour Committee\n\n9 July 2030 at 7.00 pm\n\n## Agenda\n\n"
FIRST = "1. Minutes\t(Pages 1 - 2)\n2. Applications\t\n"


def items(text):
    return [(item.number, item.title) for item in parse((HEAD + text).encode()).agenda]


@pytest.mark.parametrize("row", ["{} <b>{}</b> A porch.\t(Pages 3 - 4)\n", "{} {}\t(Pages 3 - 4)\n"])
def test_a_lettered_number_is_read_before_a_reference_or_an_address(row):
    listed = [("2a", "30/0123/FUL - Mill Lane"), ("2b", "12 Quay Road")]
    assert items(FIRST + "".join(row.format(*item) for item in listed))[2:] == listed


@pytest.mark.parametrize(
    ("text", "count"),
    [
        ("a) Fees (Pages 3 - 4)\n\nTo set them.", 3),
        ("a) Fees\n\nTo set them.", 2),
        ("A report (Pages 3 - 4)\n\na) Fees", 2),
    ],
)
def test_a_single_lettered_point_with_its_own_pages_is_a_sub_item(text, count):
    assert len(items(f"1. Minutes\n\n2. Referrals\n\n{text}\n\n3. Close")) - 1 == count


def test_two_headers_in_one_cell_are_no_item():
    assert items("Item No Subject\tPage No\n" + FIRST)[0] == ("1", "Minutes")


@pytest.mark.parametrize(("row", "first"), [("Apologies for absence", None), ("Opening matters", "1")])
def test_a_first_row_with_one_cell_is_an_item_only_if_it_is_the_apologies(row, first):
    assert items(f"{row}\t\t\n" + FIRST.replace("\n", "\t\n"))[0][0] == first


def test_a_bold_label_is_not_part_of_the_title():
    assert items(FIRST + "3. <b>FEES</b> <b>Purpose of the report:</b> To set them.\t\n")[2] == ("3", "FEES")


def test_a_standing_title_above_decimal_numbers_heads_a_group():
    text = "## DECLARATIONS OF INTEREST\n\n1.1 Members to declare\n\n## GENERAL BUSINESS\n\n2.1 Fees\n\n2.2 Dues"
    assert [number for number, _ in items(text)] == ["1.1", "2.1", "2.2"]


def test_a_borough_in_capitals_above_the_minutes_is_the_council():
    minutes = "\n## LONDON BOROUGH OF ORLEMOOR\n\nMinutes of the meeting held on 4 June 2030\n\nPresent: Cllr Ash"
    assert parse((HEAD + FIRST + minutes).encode()).meeting.council.lower() == "london borough of orlemoor"


@pytest.mark.parametrize("text", ["Item not decided", "Site Report"])
def test_other_words_are_no_joined_headers(text):
    assert is_column_heading(text) is None


def test_a_label_such_as_chair_stays_in_the_last_description():
    text = "1. Minutes\n\nTo approve them.\n\n2. Pier Board\n\nVice-Chair: Cllr Ash"
    assert "Ash" in parse((HEAD + text).encode()).agenda[-1].description


@pytest.mark.parametrize("times", [("10.00", "10.15"), ("10am", "2pm"), ("10:00 - 10:15", "10:15 - 11:00")])
def test_the_time_before_an_item_number_is_neither_title_nor_description(times):
    rows = f"| {times[0]} | 1 | Apologies | 3 - 4 |\n| {times[1]} | 2 | Budget | 5 - 12 |\n"
    agenda = parse(f"{HEAD}| | | | |\n|---|---|---|---|\n{rows}".encode()).agenda
    assert [(item.title, item.description) for item in agenda] == [("Apologies", None), ("Budget", None)]
