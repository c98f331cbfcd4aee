"""Files that were saved without knowing of each other all apply, unless they disagree. Then there is a warning."""

import pytest

import agendaparse
from agendaparse import models as m
from agendaparse.corrections import Corrections, correct, with_corrections
from tests.corrections.changes import change, codes
from tests.corrections.decided_item import ITEM, POND, pack

TABLE = f"{ITEM}.tables[0]"
COLUMNS = ["", "Fee", "Deposit"]
ROWS = [["North", "412", "50"], ["South", "365", "50"]]
PARSED = pack(tables=[m.Table(columns=COLUMNS, rows=ROWS)])


def cell(row, column, text):
    rows = [list(cells) for cells in ROWS]
    rows[row][column] = text
    return change("correct", f"{TABLE}.rows", record={"columns": COLUMNS}, read=ROWS, value=rows)


def title(text):
    return change("correct", f"{ITEM}.title", record=POND, read="Pond", value=text)


def listed(corrected):
    return [(correction.path, correction.read) for correction in corrected.corrections]


@pytest.mark.parametrize(
    ("changes", "fees", "warnings"),
    [
        ([cell(0, 1, "472"), cell(1, 1, "385")], ["472", "385"], []),
        ([cell(0, 1, "472"), cell(1, 1, "385"), cell(0, 1, "472")], ["472", "385"], []),
        ([cell(0, 1, "442"), cell(1, 1, "385"), cell(0, 1, "472")], ["472", "385"], ["correction-conflict"]),
    ],
)
def test_cells_are_combined_and_listed_singly(changes, fees, warnings):
    corrected = correct(PARSED, changes)
    assert ([row[1] for row in corrected.minutes[0].items[1].tables[0].rows], codes(corrected)) == (fees, warnings)
    assert listed(corrected) == [(f"{TABLE}.rows[0][1]", "412"), (f"{TABLE}.rows[1][1]", "365")]


@pytest.mark.parametrize(("first", "warnings"), [("Duck pond", ["correction-conflict"]), ("Mill pond", [])])
def test_the_later_value_of_a_field_wins(first, warnings):
    corrected = correct(PARSED, [title(first), title("Mill pond")])
    assert (corrected.minutes[0].items[1].title, codes(corrected)) == ("Mill pond", warnings)
    assert listed(corrected) == [(f"{ITEM}.title", "Pond")]


def test_a_change_inside_a_deleted_record_is_not_listed():
    deleted = change("strike", ITEM, record=POND)
    table = change("strike", TABLE, record={"columns": COLUMNS})
    corrected = correct(PARSED, [deleted, table, cell(0, 1, "472"), deleted])
    assert ([correction.path for correction in corrected.corrections], codes(corrected)) == (
        [ITEM],
        ["correction-conflict"],
    )


def save(folder, saved, changes, *follows):
    corrections = Corrections(sha256="0" * 64, changes=changes, saved=saved, follows=follows)
    (folder / f"{saved}.json").write_text(corrections.model_dump_json())


def test_a_page_that_was_reloaded_before_0_25_takes_back_nothing(tmp_path):
    def attendee(name):
        return change("add", "minutes[0].attendance", read=[], value={"person": {"name": name}, "status": "present"})

    first = [title("Duck pond"), attendee("Bo Elm"), cell(0, 1, "472")]
    save(tmp_path, "1", first)
    save(tmp_path, "2", [title("Mill pond"), attendee("Jo Elms")], "1")
    save(tmp_path, "3", [*first, change("correct", "minutes[0].venue", value="The Quay")], "1")
    corrected = with_corrections(PARSED, tmp_path)
    (minutes,) = corrected.minutes
    assert (minutes.venue, minutes.items[1].title, codes(corrected)) == ("The Quay", "Mill pond", [])
    assert [entry.person.name for entry in minutes.attendance] == ["Jo Elms"]
    assert minutes.items[1].tables == PARSED.minutes[0].items[1].tables


def test_the_review_page_warns_of_a_conflict_and_keeps_the_winner(tmp_path):
    save(tmp_path, "1", [title("Duck pond")])
    save(tmp_path, "2", [title("Mill pond")])
    with pytest.warns(agendaparse.AgendaParseWarning, match="was given 'Duck pond'"):
        page = agendaparse.review(PARSED, corrections=tmp_path)
    assert ("Mill pond" in page, "Duck pond" in page) == (True, False)


@pytest.mark.parametrize(
    ("value", "columns", "warnings"),
    [(["Charge", "Deposit"], ("", "Charge", "Deposit"), []), (["Charge"], tuple(COLUMNS), ["correction-unplaced"])],
)
def test_headings_that_were_saved_without_the_blank_one_shift_no_cell(value, columns, warnings):
    headings = change("correct", f"{TABLE}.columns", record={"columns": COLUMNS}, read=COLUMNS, value=value)
    corrected = correct(PARSED, [headings])
    assert (corrected.minutes[0].items[1].tables[0].columns, codes(corrected)) == (columns, warnings)
