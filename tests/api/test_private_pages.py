"""`pages` reads each page once and none after the last requested one. Earlier pages still close the requested ones."""

import pytest

import agendaparse
from agendaparse.document import Page
from agendaparse.readers import pdf as pdf_reader
from agendaparse.readers.scan.availability import ocr_missing
from fixtures.render.damage import image_only
from tests.api.paged_papers import FRONT, MINUTES, MORE, PACK, pdf, report_page
from tests.display.private_papers import PUBLIC, SECRET, report
from tests.model_reader.samples import Scripted
from tests.pipeline.printing import raw
from tests.readers.pdf.build import text

BIDS = f"Appendix 1|Bids|The best bid was from {SECRET}."
MARKED = ["Not for publication|" + report_page(2, "Kiosk", "the tenant"), f"The rent is paid by {SECRET} each year."]
CLOSED_APPENDIX = [report_page(2, "Kiosk", PUBLIC) + "|Appendix 1 is exempt from publication.", BIDS]
EXCLUSION_ON_PAGE = [
    MINUTES[0].partition("|2. Exclusion")[0],
    f"2. Exclusion of the Public|RESOLVED that the public be excluded.|{MINUTES[1]}",
]


def as_text(*pages):
    return "\f".join(page.replace("|", "\n\n") + "\n" for page in pages).encode()


def words_on_saved_page(pack):
    page = "".join(section.to_html() for section in pack.sections)
    return {word for word in (PUBLIC, SECRET) if word in page}


@pytest.fixture
def pages_read(monkeypatch):
    numbers = []
    read_pages = pdf_reader.read_pages
    monkeypatch.setattr(pdf_reader, "read_pages", lambda file, some: numbers.extend(some) or read_pages(file, some))
    return numbers


@pytest.mark.parametrize("save", [pdf, as_text])
@pytest.mark.parametrize(
    ("content", "pages", "expected"),
    [
        (PACK, "2", {PUBLIC}),
        (PACK, "3", set()),
        (PACK, "2-3", {PUBLIC}),
        ([FRONT, PACK[1], *MORE, PACK[2]], "2,9", {PUBLIC}),
        ([PACK[1], *MINUTES], "1,3", set()),
        (MINUTES, "1", {PUBLIC}),
        (MINUTES, "2", set()),
        (EXCLUSION_ON_PAGE, "2", set()),
        (MARKED, "2", set()),
        (CLOSED_APPENDIX, "1", {PUBLIC}),
        (CLOSED_APPENDIX, "2", set()),
    ],
)
def test_earlier_pages_close_the_requested_ones(save, content, pages, expected):
    assert words_on_saved_page(agendaparse.parse(save(*content), pages=pages, ocr=False)) == expected


@pytest.mark.parametrize("pages", ["3", "1,3", "1-2"])
@pytest.mark.parametrize("y", [791, 30])
def test_a_running_mark_counts_although_the_requested_pages_print_it_once(y, pages):
    first, *later = report_page(2, "Kiosk", "the tenant"), f"{SECRET} pays the rent.", f"It is also owed by {SECRET}."
    paper = pdf(first, *later, later_margins=text("Ambry Cabinet - Confidential", y=y))
    assert words_on_saved_page(agendaparse.parse(paper, pages=pages, ocr=False)) == set()


def test_an_earlier_page_of_a_reprint_closes_a_page():
    paragraphs = "".join(f"**{year}** The rent of {SECRET} was raised, and was paid in full.\n\n" for year in range(60))
    pack = agendaparse.parse(raw(f"# Not for publication\n\n{report('Kiosk', 'the tenant')}\n\n{paragraphs}"), pages=2)
    assert "read-as-text" in {note.code for note in pack.diagnostics}
    assert SECRET in pack.to_markdown()
    assert words_on_saved_page(pack) == set()


def test_an_earlier_page_of_a_printed_meeting_page_closes_a_page():
    first = (
        "Agenda and minutes|Pier Committee - Tuesday, 4th June, 2030 7.00 pm|Agenda frontsheet PDF 90 KB|Items|"
        f"1.|Kiosk Rents PDF 120 KB|Minutes:|RESOLVED that {PUBLIC} be let.|"
        "2.|Exclusion of the Public|Minutes:|RESOLVED that the public be excluded."
    )
    pack = agendaparse.parse(pdf(first, f"3.|Staffing PDF 64 KB|Minutes:|RESOLVED that {SECRET} be paid."), pages=2)
    assert SECRET in pack.to_markdown()
    assert words_on_saved_page(pack) == set()


def test_earlier_pages_that_are_damaged_close_nothing(monkeypatch):
    read_pages = pdf_reader.read_pages
    damaged = Page(1, 595, 842, problem="It is damaged.")
    monkeypatch.setattr(pdf_reader, "read_pages", lambda file, some: [damaged] if 1 in some else read_pages(file, some))
    assert words_on_saved_page(agendaparse.parse(pdf(*PACK), pages=2, ocr=False)) == {PUBLIC}


def test_earlier_pages_that_are_empty_close_nothing():
    html = f'<html><body><br style="page-break-before: always"><p>{PUBLIC} pays the rent.</p></body></html>'
    pack = agendaparse.parse_text(html, pages=2)
    assert "pages-skipped" in {note.code for note in pack.diagnostics}
    assert words_on_saved_page(pack) == {PUBLIC}


@pytest.mark.parametrize(("pages", "last"), [("1", 1), ("1-2", 2), ("3", 3), ("2,5", 5), ("4-end", 9)])
def test_each_page_up_to_the_last_requested_one_is_read_once(pages_read, pages, last):
    agendaparse.parse(pdf(*PACK, *MORE), pages=pages, ocr=False)
    assert sorted(pages_read) == list(range(1, last + 1))


@pytest.mark.parametrize(("send_exempt", "last"), [(False, 9), (True, 2)])
def test_later_pages_are_read_only_to_withhold_text_from_a_model(pages_read, tmp_path, send_exempt, last):
    model = agendaparse.ModelSettings(Scripted("{}"), send_exempt=send_exempt)
    agendaparse.parse(pdf(*PACK, *MORE), pages="2", ocr=False, model=model, answers=tmp_path)
    assert sorted(pages_read) == list(range(1, last + 1))


def test_only_the_pictures_of_requested_pages_are_judged(monkeypatch):
    numbers = []
    monkeypatch.setattr(pdf_reader, "find_text_pictures", lambda _, pages: numbers.extend(pages) or [])
    agendaparse.parse(pdf(*PACK), pages="2")
    assert [page.number for page in numbers] == [2]


@pytest.mark.extended
@pytest.mark.skipif(ocr_missing() is not None, reason="OCR is not installed")
def test_an_earlier_scan_closes_a_page_and_none_is_recognised_twice(monkeypatch):
    from agendaparse.readers.scan import runner

    recognised = []
    read_page = runner.read_page
    monkeypatch.setattr(runner, "read_page", lambda *given: recognised.append(given[0]) or read_page(*given))
    pack = agendaparse.parse(image_only(pdf(*MINUTES, MORE[0]), dpi=144), pages="2")
    assert SECRET in pack.to_markdown()
    assert [section.exempt for section in pack.sections] == [True]
    assert sorted(recognised) == [1, 2]
