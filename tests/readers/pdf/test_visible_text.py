"""The text that a reader sees on a PDF page: its spaces, accents and ligatures, and nothing that is invisible."""

from io import BytesIO

import pytest
from pikepdf import Dictionary, Name, Pdf
from PIL import Image

import agendaparse
from agendaparse.readers import read
from tests.readers.pdf.build import page_of, pdf_of, segments_of, text
from tests.support.limits import known_limit


def shown(operators: str) -> str:
    return f"BT /F1 10 Tf 100 700 Td {operators} ET "


def spaced(word: str, by: int) -> str:
    return f" {-by} ".join(f"({letter})" for letter in word)


@pytest.mark.parametrize(
    ("operators", "expected"),
    [
        ("(March 201) Tj (1 was wet) Tj", "March 2011 was wet"),  # the ink of "1" is narrow
        ("(Rule 1) Tj /B 10 Tf (1 applies) Tj", "Rule 11 applies"),
        ("(Declarations of I) Tj 0.5 g [-40 (nterest)] TJ", "Declarations of Interest"),
        ("[(Town Cl) -140 (erk)] TJ", "Town Clerk"),
        (f"[{spaced('TOWN COUNCIL', 330)}] TJ", "TOWN COUNCIL"),
        (" ".join(f"[({letter}) -330] TJ" for letter in "AGENDA"), "AGENDA"),
        ("[(Miss J) -230 (ane Hale of the P) -170 (arish)] TJ", "Miss Jane Hale of the Parish"),  # a substituted font
        # Real spaces stay.
        ("[(the dates of the APM) -240 (and more)] TJ", "the dates of the APM and more"),
        ("[(moved by Cllr J) -240 (Hale)] TJ", "moved by Cllr J Hale"),
        ("[(the new PC) -250 (agreed) -250 (to a plan of work)] TJ", "the new PC agreed to a plan of work"),
        ("(A G E N D A) Tj", "A G E N D A"),
        ("[(no) -220 (spaces) -220 (in) -220 (a) -220 (file)] TJ", "no spaces in a file"),
        ("[(J) -280 (R) -280 (Hale)] TJ", "J R Hale"),
        (
            " ".join(f"[({glyph[0]}) {-280 * (len(glyph) - 1)}] TJ" for glyph in ["M", "r ", "J ", "R ", "O", "x"]),
            "Mr J R Ox",
        ),
        ("[(1) -400 (2) -400 (3) -400 (4)] TJ", "1 2 3 4"),
        ("[(10.) -140] TJ /B 10 Tf (Finance) Tj", "10. Finance"),
        ("(still) Tj -1.4 Tc ( ) Tj 0 Tc (in) Tj", "still in"),  # a narrow space that is an object of its own
    ],
)
def test_word_spaces(operators, expected):
    assert segments_of(shown(operators)) == [expected]


def test_a_tab_in_condensed_text_is_found():
    row = "70 Tz [(Richard Vane of Mill Lane in the chair ) -3600 (Terry Moss)] TJ"
    assert segments_of(shown(row)) == ["Richard Vane of Mill Lane in the chair", "Terry Moss"]


def test_a_page_without_a_character_map_is_reported():
    document = read(pdf_of(shown("/U 10 Tf (" + r"\336\337\336 " * 20 + ") Tj")), ocr=False)
    assert [note.code for note in document.notes] == ["no-text-layer"]


def test_a_column_one_space_from_the_next_is_split():
    rows = [("Ann Rowe", "Carl Witt"), ("Rosalind Myles", "Will Herrick"), ("Lee Amos", "Mary Oakes")]
    content = "".join(
        text(left, 100, 700 - 13 * i) + text(right, 170.8, 700 - 13 * i) for i, (left, right) in enumerate(rows)
    )
    assert segments_of(content) == [name for row in rows for name in row]


@pytest.mark.parametrize(
    ("operators", "expected"),
    [
        (r"[(Si) -111 (\303) 444 (an Venn)] TJ", "Siân Venn"),  # as TeX draws it
        (r"[(Rene) 444 (\302) -111 ( Ash)] TJ", "René Ash"),
        (r"(Zoe Ash) Tj 12.8 0 Td (\310) Tj", "Zoë Ash"),  # drawn afterwards
        (r"[(Cllr ) -111 (\302) 444 (Eric)] TJ", "Cllr Éric"),
        (r"[(Lo) 27 (\310) 306 (\365c)] TJ", "Loïc"),  # over a dotless i
        (r"(the Clerk\302s report) Tj", "the Clerk´s report"),
        ("(2^n or ~ten) Tj", "2^n or ~ten"),
    ],
)
def test_separately_drawn_accents_are_combined(operators, expected):
    assert segments_of(shown(operators)) == [expected]


@pytest.mark.parametrize(
    ("printed", "expected"),
    [
        (r"The Commi\337ee's mee\336ng", "The Committee's meeting"),
        (r"Mar\336n and Ma\337hew: ques\336ons and ma\337ers", "Martin and Matthew: questions and matters"),
        (r"the dra\336 por\337olio", "the draft portfolio"),
        (r"Cllr Pa\337erby", "Cllr Pa\ufffderby"),
    ],
)
def test_unmapped_ligatures_are_restored(printed, expected):
    assert segments_of(shown(f"/U 10 Tf ({printed}) Tj")) == [expected]


def box(x: float, width: float, paint: str = "1 g") -> str:
    return f"q {paint} {x} 696 {width} 14 re f Q "


ITEM = text("Sale of the pound")


@pytest.mark.parametrize(
    ("content", "expected"),
    [
        ("1 g " + ITEM, []),
        ("/Clear gs " + ITEM, []),
        (box(90, 200, "0 g") + ITEM, []),
        (ITEM + box(90, 200), []),
        (ITEM + box(90, 200) + text("Withdrawn"), ["Withdrawn"]),
        (ITEM + box(149, 40, "0 g"), ["Sale of the"]),
        (box(90, 200, "0 0 0.5 rg") + "1 g " + ITEM, ["Sale of the pound"]),
        (box(90, 200, "0.9 g") + ITEM, ["Sale of the pound"]),
        (ITEM + box(90, 200, "/Half gs 1 1 0 rg"), ["Sale of the pound"]),
        (ITEM + box(90, 200, "/Multiply gs 1 1 0 rg"), ["Sale of the pound"]),
        (ITEM + box(90, 200, "0 0 10 10 re W n 1 g"), ["Sale of the pound"]),
        (ITEM + "1 g 80 680 240 40 re 90 690 220 25 re f*", ["Sale of the pound"]),
        ("12 w 90 703 m 300 703 l S 1 g " + ITEM, ["Sale of the pound"]),  # on a thick line
        (box(90, 200, "0 1 0 rg") + "0 1 0 rg " + text("Green"), ["Green"]),
    ],
)
def test_only_visible_text_is_read(content, expected):
    assert segments_of(content) == expected


@pytest.mark.parametrize("rotate", [0, 90, 180, 270])
def test_covered_text_on_a_rotated_page(rotate):
    page = page_of(ITEM + box(90, 200) + text("Kept", y=600), rotate=rotate)
    assert [run.text.strip() for run in page.runs] == ["Kept"]


@pytest.mark.parametrize("engine", ["auto", "pdfplumber"])
def test_invisible_text_is_reported_without_being_quoted(engine):
    document = read(pdf_of(text("Agenda", y=750) + ITEM + box(90, 200, "0 g")), engine=engine)
    (note,) = document.notes
    assert (note.code, note.page) == ("invisible-text-removed", 1)
    assert "pound" not in note.message
    assert [run.text.strip() for run in document.pages[0].runs] == ["Agenda"]


def test_a_body_that_is_tagged_as_an_artifact_is_read():
    title = text("Minutes of the meeting of the Harbour Committee held on 9 March 2027", y=720)
    body = text("Present: Councillors Orla Finch (Chair) and Piers Lamb", y=690)
    with Pdf.open(BytesIO(pdf_of(f"/P <</MCID 0>> BDC {title} EMC /Artifact BMC {body} EMC"))) as pdf:
        element = pdf.make_indirect(Dictionary(S=Name.P, Pg=pdf.pages[0].obj, K=0))
        pdf.Root.StructTreeRoot = Dictionary(Type=Name.StructTreeRoot, K=[element])
        pdf.save(tagged := BytesIO())
    assert read(tagged.getvalue()).tags
    assert len(agendaparse.parse(tagged.getvalue()).minutes[0].attendance) == 2


@pytest.mark.parametrize(
    "fill",
    [
        "q 600 0 0 800 0 0 cm /P Do Q",
        known_limit(box(90, 200, "0 0 1 rg"), reason="Letters that only clip a filled shape are left out."),
    ],
)
def test_letters_that_clip_a_fill_are_read(fill):
    content = text("Sale of the pound", more="7 Tr") + fill
    assert segments_of(content, picture=Image.new("RGB", (2, 2), "navy")) == ["Sale of the pound"]


def test_the_point_of_a_white_figure_is_hidden_with_its_digits():
    digits = text("0", 200, 700, "1 g /F1 10 Tf") + text("00", 209, 700, "1 g /F1 10 Tf")
    content = text("Harbour", 100, 700) + digits + text(".", 206, 700, "1 g /B 10 Tf")
    assert segments_of(content) == ["Harbour"]
