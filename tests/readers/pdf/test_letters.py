"""Pages that draw each letter as a text object of its own, as Google Docs and Chromium do."""

import io

import pytest
from pikepdf import Pdf
from reportlab.pdfbase.pdfmetrics import stringWidth

from agendaparse.readers import read
from agendaparse.readers.pdf.text_objects import TextReader
from tests.readers.pdf.build import page_of, pdf_of, text

ENGINES = pytest.mark.parametrize("engine", ["pdfium", "pdfplumber"])


def width(words):
    return stringWidth(words, "Helvetica", 10)


def letters(words, x=100, y=700, more="", *, tracking=0.0, spaces=True):
    """A content stream with a text object for each letter."""
    drawn = []
    for letter in words:
        if spaces or letter != " ":
            drawn.append(text(letter, x, y, more))
        x += width(letter) + tracking
    return "".join(drawn)


def line(*pieces):
    """Letters in a row. Each piece is its words, and the operators that apply to them alone."""
    content = ""
    x = 100
    for words, operators in pieces:
        content += f"q {operators} {letters(words, x)} Q\n"
        x += width(words)
    return content


def shown(content, engine="pdfium", **options):
    (page,) = read(pdf_of(content, **options), engine=engine, ocr=False).pages
    return [run.text.strip() for run in page.runs if not run.hidden]


@ENGINES
@pytest.mark.parametrize("spaces", [True, False])
def test_a_line_of_letters_is_the_run_that_one_object_gives(engine, spaces):
    words = "That the pier be let, for 15 years."
    (page,) = read(pdf_of(letters(words, spaces=spaces)), engine=engine).pages
    (run,), (expected,) = page.runs, page_of(text(words)).runs
    assert (run.text, run.baseline, run.style) == (expected.text, expected.baseline, expected.style)
    assert run.box == pytest.approx(expected.box, abs=1.5)


def test_the_letters_of_a_line_are_not_read_one_by_one(monkeypatch):
    monkeypatch.delattr(TextReader, "_read_object")
    assert shown(letters("That the pier be let") + letters("for a year", y=688)) == [
        "That the pier be let",
        "for a year",
    ]


@ENGINES
@pytest.mark.parametrize(
    "second",
    [
        f"1 0 0 rg {letters('master', 100 + width('Harbour'))}",
        letters("master", 100 + width("Harbour"), more="/B 10 Tf"),
        letters("master", 100 + width("Harbour"), more="/F1 9 Tf"),
        letters("master", 100 + width("Harbour"), y=701),
        f"/P <</MCID 1>> BDC {letters('master', 100 + width('Harbour'))} EMC",
        letters("master", 100 + width("Harbour") + 9),
        letters(" ", 100 + width("Harbour")) + letters("master", 100 + width("Harbour") + 9),
        letters("master", 100 + width("Harbour") - 12),
    ],
    ids=["colour", "font", "size", "baseline", "tag", "gap", "gap after a space", "step back"],
)
def test_letters_that_differ_are_separate_runs(second, engine):
    assert shown(letters("Harbour") + second, engine) == ["Harbour", "master"]


@pytest.mark.parametrize("upright", ["The ", "The"])
def test_slanted_letters_are_a_run_of_their_own(upright):
    x = 100 + width(upright)
    slanted = "".join(f"BT /F1 10 Tf 1 0 0.25 1 {x + width('e' * at)} 700 Tm (e) Tj ET " for at in range(4))
    runs = page_of(letters(upright) + slanted).runs
    assert [(run.text.strip(), run.style.italic) for run in runs] == [("The", False), ("eeee", True)]


def test_letters_in_a_form_are_separate_from_those_of_the_page():
    assert shown(letters("Harbour") + "/X Do", form=letters("master", 100 + width("Harbour"))) == ["Harbour", "master"]


def test_a_rule_through_a_space_divides_the_letters():
    x = 100 + width("1,200") + width(" ") / 2
    assert shown(letters("1,200 3,400 in all") + f"{x} 690 m {x} 715 l S") == ["1,200", "3,400 in all"]


@pytest.mark.parametrize(
    "hiding",
    ["3 Tr", "1 g", "0 0 50 50 re W n"],
    ids=["invisible mode", "white", "clipped"],
)
def test_hidden_letters_inside_a_word_are_left_out(hiding):
    page = page_of(line(("Tenant[", ""), ("Quillfeather", hiding), ("]pays", "")))
    assert [run.text.strip() for run in page.runs if not run.hidden] == ["Tenant[", "]pays"]


def test_the_end_of_a_line_that_is_clipped_off_is_left_out():
    content = f"0 0 {100 + width('The tenant is')} 800 re W n {letters('The tenant is Quillfeather')}"
    assert shown(content) == ["The tenant is"]


def test_letters_under_a_bar_are_left_out_and_their_neighbours_stay():
    bar = f"{99 + width('The tenant ')} 696 {width('Quillfeather') + 2} 13 re f"
    page = page_of(letters("The tenant Quillfeather pays rent") + bar)
    assert " ".join(run.text for run in page.runs).split() == ["The", "tenant", "pays", "rent"]
    assert [run.text.strip() for run in page.invisible] == ["Quillfeather"]


@pytest.mark.parametrize(
    ("before", "covered", "after"),
    [("Ring 07700900", "123", " today"), ("Account 12", "345678", "90 is closed"), ("Flat ", "7", " is let")],
    ids=["end of a number", "middle of a number", "one figure"],
)
def test_a_bar_on_part_of_a_word_hides_only_the_letters_under_it(before, covered, after):
    bar = f"{100 + width(before)} 696 {width(covered)} 13 re f"
    assert " ".join(shown(letters(before + covered + after) + bar)).split() == [*before.split(), *after.split()]


@pytest.mark.parametrize("draw", [letters, text])
def test_white_words_that_run_off_their_panel_are_left_out(draw):
    panel = f"0 0 0.5 rg 95 695 {6 + width('The tenant of the kiosk is')} 15 re f 1 g "
    assert shown(panel + draw("The tenant of the kiosk is Quillfeather")) == ["The tenant of the kiosk is"]


def test_white_words_on_two_panels_stay():
    panels = "0 0 0.5 rg 95 695 100 15 re f 0.5 0 0 rg 195 695 100 15 re f 1 g "
    assert shown(panels + letters("The tenant of the kiosk pays rent")) == ["The tenant of the kiosk pays rent"]


def test_only_a_word_that_is_drawn_twice_is_bold():
    x = 100 + width("The fee is ")
    runs = page_of(letters("The fee is due") + letters("due", x + 0.3) + letters(" today", x + width("due"))).runs
    assert [(run.text.strip(), run.style.bold) for run in runs] == [
        ("The fee is", False),
        ("due", True),
        ("today", False),
    ]


def test_a_space_that_is_drawn_at_a_figure_does_not_make_it_bold():
    (run,) = page_of(text("413.0") + text(" ", 100.5)).runs
    assert not run.style.bold


def test_letter_spacing_is_closed():
    assert shown(letters("MINUTES", tracking=2.5)) == ["MINUTES"]


def test_initials_between_words_stay_apart():
    assert shown(letters("Cllr J R B Hale", spaces=False)) == ["Cllr J R B Hale"]


def test_letters_that_run_down_the_page_are_read():
    content = f"0 1 -1 0 800 0 cm {letters('Harbour dues', 100, 500)}"
    assert "".join(shown(content)).replace(" ", "") == "Harbourdues"
    assert {run.rotation for run in page_of(content).runs} == {270}
    assert len(page_of(content).runs) == len("Harbourdues")


@pytest.mark.parametrize("hiding", ["3 Tr", "1 g"], ids=["invisible mode", "white"])
def test_hidden_letters_that_right_to_left_order_puts_inside_a_run_are_left_out(hiding):
    hidden = f"q {hiding} {text('GHI', 100 + width('the name ABCDEF'), 700)} Q"
    pdf = Pdf.open(io.BytesIO(pdf_of(text("the name ABCDEF", 100, 700) + hidden)))
    capitals_as_hebrew = b"begincmap 1 beginbfrange <41> <5A> <05D0> endbfrange endcmap"
    pdf.pages[0].Resources.Font.F1.ToUnicode = pdf.make_stream(capitals_as_hebrew)
    pdf.save(file := io.BytesIO())
    (page,) = read(file.getvalue(), ocr=False).pages
    letters_shown = set("".join(run.text for run in page.runs if not run.hidden))
    assert letters_shown - set("the name") == set(map(chr, range(0x05D0, 0x05D6)))


@pytest.mark.parametrize("narrow", ["I", "l", "t"])
@pytest.mark.parametrize("colour", ["0 g", "1 g"], ids=["black", "white"])
def test_one_narrow_letter_under_a_bar_is_left_out(narrow, colour):
    bar = f"{colour} {100 + width('Flat ') - 0.5} 697 {width(narrow) + 1} 13 re f"
    assert shown(letters(f"Flat {narrow} Pier") + bar) == ["Flat", "Pier"]


def test_one_narrow_letter_inside_a_word_is_left_out_too():
    bar = f"0 g {100 + width('Flat ')} 697 {width('I')} 13 re f"
    assert "I" not in "".join(shown(letters("Flat IPier") + bar))


def test_one_narrow_white_letter_beyond_a_dark_panel_is_left_out():
    panel = f"0 g 90 690 {10 + width('Flat ')} 25 re f 1 g "
    assert shown(panel + letters("Flat I")) == ["Flat"]


def test_letters_stay_if_a_later_fill_only_touches_the_last_one():
    fill = f"0.8 g {100 + width('Harbour dues') - 1.5} 690 40 25 re f"
    assert shown(letters("Harbour dues") + fill) == ["Harbour dues"]


def test_letters_that_a_form_draws_again_beside_themselves_are_bold():
    runs = page_of(letters("Amber") + "/X Do", form=letters("Amber", 100.3)).runs
    assert [(run.text, run.style.bold) for run in runs] == [("Amber", True)]


def test_white_letters_that_a_form_draws_again_in_black_are_read():
    assert shown(f"1 g {letters('Smith')} 0 g /X Do", form=letters("Smith")) == ["Smith"]
