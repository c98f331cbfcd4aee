"""The lines that the title blocks of several papers share are text, and a running head above one is not."""

import pytest

import agendaparse
from agendaparse.layout.furniture import title_blocks
from agendaparse.layout.lines import lines_of
from agendaparse.pipeline.layout import lay_out_pack
from agendaparse.readers import read
from tests.layout.build import document, page, run, texts
from tests.readers.word.build import docx, p
from tools.builders import pdf

SUBJECTS = ("Pier", "Pond", "Park")
SHARED = ["Orle District Council", "Harbour Committee"]
OPENINGS = ["Report of the Harbour Master", "Subject: Repairs", "1. Introduction", "Present: Cllrs Ash and Elm"]


def first_page(subject, opening=OPENINGS[0]):
    return [*SHARED, f"{subject} Repairs", opening, f"The {subject} has been closed since the storm in January."]


def printed(pages, head_size=None):
    """Lay out pages of lines, with a running head of this size on each."""
    runs = [[run(line, y=66 + 24 * n) for n, line in enumerate(lines)] for lines in pages]
    runs = [[run("Public papers", y=30, size=head_size), *own] if head_size else own for own in runs]
    return lay_out_pack(document(*(page(own, number=n) for n, own in enumerate(runs, 1)))).pages


def reports(length, opening=OPENINGS[0]):
    """The pages of three reports, each of one page or of two."""
    pages = []
    for subject in SUBJECTS:
        pages.append(first_page(subject, opening))
        if length == 2:
            pages.append([f"The {subject} is old."])
    return pages


@pytest.mark.parametrize("length", [1, 2])
@pytest.mark.parametrize("opening", OPENINGS)
def test_in_print(opening, length):
    assert [texts(one)[:2] for one in printed(reports(length, opening))[::length]] == [SHARED] * 3


@pytest.mark.parametrize(("length", "size"), [(1, 9), (2, 9), (2, 12)])
def test_a_running_head_above_title_blocks(length, size):
    pages = printed(reports(length), size)
    assert len(pages) == len(SUBJECTS) * length
    for laid_out in pages:
        assert [head.text for head in laid_out.furniture] == ["Public papers"]


@pytest.mark.parametrize("form", ["markdown", "text"])
def test_after_page_stamps(form):
    text = "\n\n".join(line for n, one in enumerate(SUBJECTS, 1) for line in [*first_page(one), f"Page {n}"])
    found = [text for one in lay_out_pack(read(text.encode(), form=form)).pages for text in texts(one)]
    assert [text for text in found if text in SHARED] == SHARED * 3


def test_a_line_that_is_the_running_head_of_another_paper():
    minutes = ["Members heard that the clock had stopped and", SHARED[1], "could not be mended before the spring."]
    pages = lay_out_pack(read("\n\n".join([*minutes, *first_page("Pier")]).encode(), form="markdown")).pages
    assert [one.text for own in pages for one in own.furniture] == [SHARED[1]]
    assert texts(pages[-1])[1:3] == SHARED


def test_in_a_word_file_with_a_header():
    body = p('<w:r><w:br w:type="page"/></w:r>').join("".join(map(p, first_page(one))) for one in SUBJECTS)
    section = '<w:sectPr><w:headerReference w:type="default" r:id="header"/></w:sectPr>'
    pages = lay_out_pack(read(docx(body + section, {"header": p("Public papers")}))).pages
    assert [(one.furniture[0].text, texts(one)[:2]) for one in pages] == [("Public papers", SHARED)] * 3


def test_a_page_of_figures_that_repeat_is_laid_out_once_to_find_its_title_block(monkeypatch):
    laid_out = []
    monkeypatch.setattr(title_blocks, "lines_of", lambda runs, page: laid_out.append(page) or lines_of(runs, page))
    cells = [pdf.text(f"{row},{column}00", 50 + 60 * column, 780 - 14 * row) for row in range(6) for column in range(8)]
    agendaparse.parse(pdf.pdf_of("".join(cells)))
    assert laid_out == [1]
