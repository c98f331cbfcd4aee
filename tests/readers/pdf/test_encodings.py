"""Characters that are decoded wrongly because a font's Unicode map is wrong or missing."""

import pytest
from pikepdf import Dictionary, Name, Pdf

from agendaparse.document import Box, Page, Run, Style
from agendaparse.readers.pdf.encodings import repair_characters


def repaired(*texts: str, **font: object) -> list[str]:
    """Texts in one font after `repair_characters`. `font` overrides entries of the font dictionary."""
    pdf = Pdf.new()
    symbolic = Dictionary(Type=Name.FontDescriptor, Flags=4)
    entries = {"Subtype": Name.TrueType, "BaseFont": Name("/ABCDEF+Arial"), "FontDescriptor": symbolic} | font
    pdf.add_blank_page().Resources = Dictionary(Font=Dictionary(F1=Dictionary(Type=Name.Font, **entries)))
    style = Style("Arial", 11.0, False, False, 0)
    page = Page(1, 600, 800, [Run(text, Box(0, 0, 50, 12), 10, style) for text in texts])
    repair_characters([page], pdf)
    return [run.text for run in page.runs]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Childrenís Services ñ ìnotedî", "Children’s Services – “noted”"),
        ("Siân agreed", "Siân agreed"),  # no evidence of misread punctuation
        ("O昀케cers le昀琀 the 昀氀ood o昀昀ice", "Officers left the flood office"),
        ("昀明 最", "昀明 最"),  # Chinese
    ],
)
def test_misdecoded_characters_are_repaired(text: str, expected: str) -> None:
    assert repaired(text) == [expected]


@pytest.mark.parametrize(
    "font", [{"Encoding": Name.MacRomanEncoding}, {"ToUnicode": Name.Map}, {"Subtype": Name.Type1}]
)
def test_a_font_with_an_encoding_is_trusted(font: dict[str, object]) -> None:
    assert repaired("Zoë and Aoífe", **font) == ["Zoë and Aoífe"]


def test_a_soft_hyphen_is_a_hyphen_where_its_font_has_no_other() -> None:
    assert repaired("E\xadmails", "self\xad ") == ["E-mails", "self- "]
    assert repaired("the commit\xad", "tee") == ["the commit\xad", "tee"]
