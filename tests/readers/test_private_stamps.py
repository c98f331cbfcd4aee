"""A mark counts however a file stores it: as an annotation, a watermark or a footer that is printed once."""

import pytest
from pikepdf import Name

import agendaparse
from tests.readers.pdf.build import pdf_of, text, with_annotations
from tests.readers.word.build import docx, p
from tests.readers.word.shapes import watermark

LINES = ["Harbour Lease", "The lease ends in June.", "The tenant has asked for a new one.", "The rent will rise."]
BODY = "".join(text(line, 60, 720 - 30 * row) for row, line in enumerate(LINES))
CORNER = [380, 750, 550, 780]


def read(paper):
    (section,) = agendaparse.parse(paper).sections
    return section.watermark, section.exempt


def letter_by_letter(word):
    return "".join(
        f"BT /B 10 Tf .9 .1 -.1 .9 {6 * at} {0.7 * at + 2} Tm ({letter}) Tj ET " for at, letter in enumerate(word)
    )


@pytest.mark.parametrize(
    ("entries", "expected"),
    [
        ({"AP": text("CONFIDENTIAL", 5, 10)}, ("CONFIDENTIAL", True)),
        ({"AP": text("CONFIDENTIAL", 5, 10), "Subtype": Name.Watermark}, ("CONFIDENTIAL", True)),
        ({"AP": text("NOT FOR", 5, 18) + text("PUBLICATION", 5, 4)}, ("NOT FOR PUBLICATION", True)),
        ({"AP": letter_by_letter("EXEMPT")}, ("EXEMPT", True)),
        ({"AP": text("APPROVED", 5, 10), "Name": Name.Confidential}, ("APPROVED", False)),
        ({"AP": text("CONFIDENTIAL", 5, 10), "F": 2}, (None, False)),
        ({"Name": Name.Confidential, "Rect": [700, 900, 800, 930]}, (None, False)),
        ({"AP": "0 0 9 9 re f", "Name": Name.SBNotForPublicRelease}, ("Not For Public Release", True)),
        ({"AP": "0 0 9 9 re f", "Subj": "Confidential"}, ("Confidential", True)),
        ({"AP": "0 0 9 9 re f", "Name": Name.Draft}, (None, False)),
    ],
)
def test_the_stamp_of_a_pdf_editor(entries, expected):
    stamp = {"Subtype": Name.Stamp, "Rect": CORNER} | entries
    assert read(with_annotations(pdf_of(BODY), stamp)) == expected


def test_a_slanted_watermark_need_not_cross_the_text():
    assert read(pdf_of(f"{BODY} BT /B 50 Tf .7 .7 -.7 .7 150 100 Tm (CONFIDENTIAL) Tj ET")) == ("CONFIDENTIAL", True)


def test_a_slanted_title_stays_in_the_text():
    (section,) = agendaparse.parse(pdf_of(f"{BODY} BT /B 50 Tf .97 .2 -.2 .97 90 300 Tm (Summer Fair) Tj ET")).sections
    assert section.watermark is None
    assert "Summer Fair" in [block.text for block in section.blocks]


@pytest.mark.parametrize(
    ("foot", "is_private"),
    [
        (text("Elmbury Council Confidential", 60, 30), True),
        (text("Not confidential", 60, 30), False),
        (text("Appendix 2 - Bids \\(Confidential\\)", 60, 30), False),
        (text("Elmbury Council Confidential", 60, 300), False),
        (text("The status of the bids is:", 90, 78) + text("Elmbury Confidential", 60, 55), False),
    ],
)
def test_the_footer_of_a_single_page(foot, is_private):
    assert read(pdf_of(BODY + foot))[1] is is_private


@pytest.mark.parametrize(
    ("part", "pages", "content", "expected"),
    [
        ("header", "default", watermark("CONFIDENTIAL"), ("CONFIDENTIAL", True)),
        ("header", "first", watermark("CONFIDENTIAL"), ("CONFIDENTIAL", True)),
        ("header", "default", watermark("DRAFT"), ("DRAFT", False)),
        ("header", "default", watermark("CONFIDENTIAL", "visibility:hidden"), (None, False)),
        ("footer", "first", "Not for publication", ("Not for publication", True)),
        ("header", "first", "Not for publication", (None, True)),
        ("footer", "first", "Town Hall", (None, False)),
    ],
)
def test_the_margins_of_a_word_file(part, pages, content, expected):
    section = f'<w:sectPr><w:{part}Reference w:type="{pages}" r:id="{part}"/><w:titlePg/></w:sectPr>'
    assert read(docx("".join(map(p, LINES)) + section, {part: p(content)})) == expected
