"""Rows as CSV."""

import datetime as dt
import io

import pytest

from agendaparse.tabular.cells import write_rows


@pytest.mark.parametrize(
    ("row", "line"),
    [
        (["a;b", 'the "pier"', "one\ntwo"], '"a;b","the ""pier""","one\ntwo"'),
        ([None, "", 3, 2.5, True], ',"",3,2.5,"true"'),
        ([dt.date(2030, 6, 4), ["ŷ"]], '"2030-06-04","[""ŷ""]"'),
        (["=1+1", "-2.3"], '"\'=1+1","-2.3"'),
        ([None], ""),
        ([""], '""'),
    ],
)
def test_text_is_quoted_and_a_null_is_not(row, line):
    file = io.StringIO(newline="")
    write_rows(file, [row])
    assert file.getvalue() == line + "\r\n"
