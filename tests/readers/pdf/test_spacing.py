"""Word spaces that are too narrow for PDFium to report."""

from tests.readers.pdf.build import segments_of

NARROW = "BT /F1 10 Tf 100 700 Td (Minutes) Tj /B 10 Tf ( ) Tj /F1 10 Tf [145 (approved)] TJ ET "
KERNED = "BT /F1 10 Tf 100 680 Td [(balance) -130 (sheet)] TJ ET "


def test_a_narrow_space_in_its_own_text_object_is_kept() -> None:
    assert segments_of(NARROW) == ["Minutes approved"]


def test_equally_narrow_gaps_on_that_page_are_spaces() -> None:
    assert segments_of(NARROW + KERNED) == ["Minutes approved", "balance sheet"]


def test_on_other_pages_they_are_kerning() -> None:
    assert segments_of(KERNED) == ["balancesheet"]


def test_the_narrow_ink_of_a_digit_leaves_no_space_before_a_hyphen() -> None:
    assert segments_of("BT /F1 12 Tf 100 700 Td (Berths 1) Tj [-40 (-)] TJ (7) Tj ET") == ["Berths 1-7"]
    assert segments_of("BT /F1 12 Tf 100 700 Td (Berth 1) Tj [-280 (-)] TJ (7) Tj ET") == ["Berth 1 -7"]
