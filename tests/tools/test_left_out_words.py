"""The check of left-out words lists those that can be read, and no others."""

import shutil

import pytest

from agendaparse.readers.pdf import read_pdf
from tests.readers.pdf.build import pdf_of, text
from tests.readers.pdf.covers import BOX, LINE
from tools import left_out_words

pytestmark = [
    pytest.mark.extended,
    pytest.mark.skipif(not shutil.which("pdftoppm") or not shutil.which("tesseract"), reason="needs both programs"),
]

SUMMARY = "Pages on which words are left out: {}. Pages on which some of those can be read: {}.\n"


@pytest.fixture
def check(tmp_path, capsys):
    """Check a folder with one file, and return the exit code and what was printed."""

    def checked(data):
        (tmp_path / "paper.pdf").write_bytes(data)
        return left_out_words.main([str(tmp_path), "--pictures", str(tmp_path / "seen")]), capsys.readouterr()

    return checked


@pytest.mark.parametrize(
    ("content", "pages"),
    [
        (LINE, 0),
        (f"{LINE} {BOX} f", 1),
        (LINE + text("Quigley", y=900, more="3 Tr"), 1),
        (LINE + text("tenant Quigley", 120, 701, more="3 Tr"), 1),
    ],
    ids=["nothing left out", "covered", "off the page", "hidden copy of words that are kept"],
)
def test_a_page_that_loses_no_visible_word_passes(content, pages, check):
    code, printed = check(pdf_of(content))
    assert (code, printed.out) == (0, SUMMARY.format(pages, 0))


@pytest.mark.parametrize(("background", "rotate"), [("", 0), ("", 90), ("0 0 600 800 re f 1 g ", 0)])
def test_visible_words_that_a_reader_loses_are_listed(background, rotate, check, monkeypatch, tmp_path):
    def losing_all(*arguments, **options):
        document = read_pdf(*arguments, **options)
        (page,) = document.pages
        page.invisible, page.runs = page.runs, []
        return document

    monkeypatch.setattr(left_out_words, "read_pdf", losing_all)
    code, printed = check(pdf_of(background + LINE, rotate=rotate))
    assert code == 1
    assert printed.out.endswith("paper.pdf, PDF page 1: has paid quigley rent tenant the\n" + SUMMARY.format(1, 1))
    assert (tmp_path / "seen" / "paper-1.png").exists()


def test_a_damaged_file_is_named_and_does_not_stop_the_check(check):
    code, printed = check(b"%PDF-1.4 and no more")
    assert (code, printed.out) == (0, SUMMARY.format(0, 0))
    assert "paper.pdf was not checked" in printed.err
