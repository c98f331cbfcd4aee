"""Characters of a fallback font that are drawn after the rest of their line."""

import pytest

from tests.readers.pdf.build import segments_of


@pytest.mark.parametrize(
    ("line", "x", "fallback", "expected"),
    [
        ("(Yes ) -778 ( No )", 20.01, "(O) -1834 (X)", "Yes O No X"),
        ("(Glynd) -778 (r Road)", 26.12, "(w)", "Glyndwr Road"),
    ],
)
def test_characters_fill_the_holes_of_their_line(line, x, fallback, expected):
    assert segments_of(f"BT /F1 10 Tf 100 700 Td [{line}] TJ /B 10 Tf {x} 0 Td [{fallback}] TJ ET") == [expected]


def test_text_that_is_printed_over_a_line_does_not_cut_it():
    found = segments_of("BT /F1 10 Tf 100 700 Td (Harbour dredging) Tj /B 10 Tf 12 0 Td (COPY) Tj ET")
    assert "Harbour dredging" in " ".join(found)
