"""Weight and slope from the name of a font."""

import pytest

from agendaparse.readers.pdf.fonts import is_bold, is_italic


@pytest.mark.parametrize(
    ("name", "bold", "italic"),
    [
        ("Arial-BoldMT", True, False),
        ("Calibri,BoldItalic", True, True),
        ("CMR12", False, False),
        ("CMBX12", True, False),
        ("SFBX1200", True, False),
        ("CMTI10", False, True),
        ("CMBXTI10", True, True),
        ("CMSSBX10", True, False),
        ("SFRM1000", False, False),
    ],
)
def test_weight_and_slope(name: str, bold: bool, italic: bool) -> None:
    assert (is_bold(name), is_italic(name)) == (bold, italic)
