"""Each form feed starts one page, in every text format."""

import pytest

from agendaparse import parse_text
from agendaparse.readers.source import identify_text


@pytest.mark.parametrize(
    "text",
    [
        "# Locks\n\n## Gates\n\nThey leak.\n\fThe weir holds.\n\n\f\n\nTolls rise.\n\f",
        "# Locks\n\n## Gates\n\nThey leak.\fThe weir holds.\f## Tolls",
        "<html><p>They leak.</p>\f<p>The weir holds.\fTolls rise.</p>",
        "<html><pre>They leak.\fThe weir holds.\fTolls rise.</pre>",
    ],
)
def test_the_last_block_is_on_the_third_page(text):
    last = parse_text(text).sections[-1].blocks[-1]
    assert last.text.startswith("Tolls")
    assert last.where[0].page == 3


@pytest.mark.parametrize("header", ["#     Lock", "# | Lock | Due", "#\tLock\tDue", "#  Lock      Due"])
def test_a_column_headed_with_a_hash_is_not_a_markdown_heading(header):
    assert identify_text(f"{header}\n\n{header}\n") == "text/plain"
