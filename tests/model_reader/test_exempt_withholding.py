"""A paper that may be private is not sent, and `pages` opens nothing that the whole file closes."""

from io import BytesIO

import pytest
from pikepdf import Pdf

import agendaparse
from agendaparse import api
from agendaparse.readers.scan.availability import ocr_missing
from fixtures.render.damage import image_only
from tests.batch.samples import shared_engine
from tests.display.private_papers import AGENDA, EXCLUDED, PUBLIC, SECRET, minutes, report
from tests.model_reader.samples import Scripted
from tests.readers.pdf.build import pdf_of, text

OPEN_AGENDA = AGENDA.replace("## Exempt Items\n\n", "")
ITEMS = f"## 2. Harbour Pier Repairs\n\nNoted.\n\n## 4. Ferry Lease\n\n{EXCLUDED} for this item.\n\nIt was let.\n"
OPEN = {"Pier.md": report("Harbour Pier Repairs", PUBLIC)}
UNLISTED = {"Late.md": report("Kennel Contract", SECRET)}
FERRY = {"Ferry.md": report("Ferry Lease", SECRET)}
CASES = {
    "unlinked, beside a closed item": ({"Agenda.md": AGENDA} | UNLISTED, False),
    "unlinked, in an open meeting": ({"Agenda.md": OPEN_AGENDA} | UNLISTED, True),
    "closed by the minutes": ({"Agenda.md": OPEN_AGENDA, "Minutes.md": minutes(ITEMS)} | FERRY, False),
    "closed at an earlier meeting": (
        {"Agenda.md": OPEN_AGENDA, "Minutes.md": minutes(ITEMS, "14 January 2031")} | FERRY,
        True,
    ),
}


@pytest.mark.parametrize("is_batch", [False, pytest.param(True, marks=pytest.mark.extended)], ids=["parse", "batch"])
@pytest.mark.parametrize(("papers", "is_sent"), CASES.values(), ids=CASES)
def test_a_paper_that_may_be_of_a_closed_item_is_not_sent(tmp_path, papers, is_sent, is_batch):
    (folder := tmp_path / "papers").mkdir()
    for name, content in (papers | OPEN).items():
        (folder / name).write_text(content, "utf8")
    model = Scripted("{}")
    if is_batch:
        agendaparse.run_batch(folder, tmp_path / "archive", engine=shared_engine(), ocr=False, model=model)
    else:
        agendaparse.parse(sorted(folder.iterdir()), model=model, answers=tmp_path / "answers")
    sent = "".join(request.prompt for request in model.requests)
    assert (SECRET in sent, PUBLIC in sent) == (is_sent, True)


def pdf(*pages):
    """Each page is its lines, with "|" between them."""
    pack = Pdf.new()
    for page in pages:
        content = "".join(text(line, y=760 - 30 * row) for row, line in enumerate(page.split("|")))
        source = Pdf.open(BytesIO(pdf_of(content)))
        pack.pages.extend(source.pages)
    pack.save(file := BytesIO())
    return file.getvalue()


def report_page(item, title, word):
    return f"Agenda Item {item}|Report to: Cabinet|Subject: {title}|Report of: Clerk|Recommendation|That {word} pays."


FRONT = "Ambry District Council|Cabinet|6 May 2031 at 7 pm|AGENDA|1. Apologies|2. Kiosk|3. Pier Lease (Exempt)"
PACK = [FRONT, report_page(2, "Kiosk", PUBLIC), report_page(3, "Pier Lease", SECRET)]
MINUTES = [
    f"Ambry Town Council|Minutes of the meeting held on 6 May 2031|Present: Cllrs Ash and Elm|1. Pier|"
    f"RESOLVED that {PUBLIC} be let.|2. Exclusion of the Public|RESOLVED that the public be excluded.",
    f"3. Staffing|RESOLVED that {SECRET} be paid.",
]
MORE = [f"The rent was raised in year {number}, and again later." for number in "one two three four five six".split()]
MARKED_AT_END = [
    report_page(2, "Kiosk", SECRET),
    *MORE,
    "Not for publication|The rent is a tenth of the takings each year.",
]
BIDS = f"Appendix 1|Bids|The best bid was from {SECRET}."
PLANS = ["Appendix 2|Plans|The plans are drawn to scale.", *MORE]
CLOSING_REPORT = report_page(2, "Kiosk", "the tenant") + "|Appendix 1 is exempt from publication."
CLOSED_LATER = [FRONT, f"Agenda Item 2|{BIDS}", report_page(4, "Slipway", "the club"), *PLANS, CLOSING_REPORT]
CLOSED_LATER_WITHOUT_ITEMS = [BIDS, *PLANS, CLOSING_REPORT.removeprefix("Agenda Item 2|")]


@pytest.mark.parametrize(
    ("content", "pages", "expected"),
    [
        (PACK, "2-3", {PUBLIC}),
        (MINUTES, "1", {PUBLIC}),
        (MINUTES, "2", set()),
        (MARKED_AT_END, "1", set()),
        (CLOSED_LATER, "2", set()),
        ([PACK[2], *MORE, PACK[1], FRONT], "1", set()),
        (CLOSED_LATER_WITHOUT_ITEMS, "1", set()),
    ],
)
def test_some_pages_are_as_private_as_in_their_file(tmp_path, content, pages, expected):
    model = Scripted("{}")
    pack = agendaparse.parse(pdf(*content), pages=pages, ocr=False, model=model, answers=tmp_path)
    shown = "".join(section.to_html() for section in pack.sections)
    assert {word for word in (PUBLIC, SECRET) if word in shown} == expected
    assert not any(SECRET in request.prompt for request in model.requests)


@pytest.mark.parametrize("pages", ["1", "2"])
def test_the_papers_of_later_items_are_not_all_read(monkeypatch, pages):
    ends = []
    read = api.read
    monkeypatch.setattr(api, "read", lambda *given, **options: ends.append(options["pages"]) or read(*given, **options))
    agendaparse.parse(pdf(*PACK, *MORE), pages=pages, ocr=False)
    assert len(PACK) < max(ends[-1]) < len(PACK) + len(MORE)


@pytest.mark.extended
@pytest.mark.skipif(ocr_missing() is not None, reason="OCR is not installed")
def test_another_scanned_page_closes_a_page_and_none_is_recognised_twice(monkeypatch):
    from agendaparse.readers.scan import runner

    recognised = []
    read_page = runner.read_page
    monkeypatch.setattr(runner, "read_page", lambda *given: recognised.append(given[0]) or read_page(*given))
    pack = agendaparse.parse(image_only(pdf(*MINUTES), dpi=144), pages="2")
    assert SECRET in pack.to_markdown()
    assert [section.exempt for section in pack.sections] == [True]
    assert sorted(recognised) == [1, 2]
