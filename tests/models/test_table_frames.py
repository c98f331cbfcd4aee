"""Printed tables as data frames."""

import pytest

from agendaparse.models import Table

pytest.importorskip("pandas")


@pytest.mark.parametrize(("cell", "dtype"), [("n/a", "f"), ("N/A", "f"), ("tbc", "f"), ("£ -", "f"), ("Free", "O")])
def test_a_word_for_a_missing_value_leaves_a_column_numeric(cell, dtype):
    table = Table(columns=("Service", "Change"), rows=(("Harbour", "4.5%"), ("Ferries", cell)))
    assert table.to_frame()["Change"].dtype.kind == dtype


def test_totals_can_be_left_out():
    rows = [("Piers", "2.0"), ("Ferries", "3.0"), ("Harbour total", "5.0"), ("Parks", "1.5"), ("Total", "6.5")]
    table = Table(columns=("Service", "Budget £m"), rows=rows)
    frame = table.to_frame(totals=False)
    assert frame["Budget £m"].to_dict() == {0: 2.0, 1: 3.0, 3: 1.5}
    assert frame.attrs["units"] == {"Budget £m": "£m"}
    assert len(table.to_frame()) == 5
