"""A header that is typed again in a table's body is left out, and a row of data that recurs is not."""

import pytest

from agendaparse.layout.tables.repeated_headers import without_repeated_headers
from tests.extractors.rag_tables.builders import table


@pytest.mark.parametrize(
    ("names", "expected"),
    [
        (["Lit", "Staffed"], ["Lido"]),
        (["£m", "£m"], ["Lido", "£m", "£m"]),
        (["Yes", "Yes"], ["Lido", "Yes", "Yes"]),
        (["£40", "£55"], ["Lido", "£40", "£55"]),
    ],
    ids=["names", "units", "one word", "sums"],
)
def test_only_different_names_are_taken_for_a_repeat(names, expected):
    header, *body = table(["Pier", *names], ["Hall", "No", "No"], ["Lido", *names]).rows
    *_, last = without_repeated_headers(body, [header])
    assert [cell.text for cell in last] == expected
