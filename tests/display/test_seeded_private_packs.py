"""Meetings in random styles, with a made-up word in each kind of private place. No page or request may have it."""

import io
import random
from xml.sax.saxutils import escape

import pytest
from pikepdf import Name

import agendaparse
from agendaparse.pipeline.merge.packs import merge_packs
from tests.archive.query.text_archive import archive_of
from tests.display.private_papers import AGENDA, COUNCIL, MARK, PUBLIC, SECRET
from tests.display.results import page_of, results_from
from tests.model_reader.samples import Scripted
from tests.readers.pdf.build import text, with_annotations
from tests.readers.word import build as word
from tests.readers.word.shapes import watermark

platypus = pytest.importorskip("reportlab.platypus")
styles = pytest.importorskip("reportlab.lib.styles")

NEW_PAGE = None
TITLE_BLOCKS = [
    [f"#{COUNCIL}", "Report to: Cabinet", "Date: {date}", "{number}", "Title: {title}", "Report of: Director of Place"],
    ["{number}", "#{title}", "Cabinet - {date}", "Report of: Director of Place", "Key Decision: No"],
    ["#Report to Cabinet", "Subject: {title}", "Date of meeting: {date}", "Author: Jo Ash", "{number}"],
]
NUMBERS = ["", "Agenda item: {}", "Item No: {}"]
NOTICE = "The bids are in Appendix 2, which is exempt."
MARKS = {
    "heading": {"heading": "Exempt Appendix 2"},
    "notice": {"notice": NOTICE},
    "label after the title": {"notice": NOTICE, "heading": "Bids received - Appendix 2"},
    "label in words": {"notice": NOTICE, "heading": "Appendix Two"},
    "top of the report": {"top": MARK},
    "second part": {"top": "#PART 2 REPORT"},
    "note on the agenda": {"note": "To be considered in private under paragraph 3 of Schedule 12A."},
    "stamp": {"stamp": "CONFIDENTIAL"},
}
"""The first four close only the appendix of a report."""


def business(name):
    """A heading, a paragraph, a sum, a table and RAG rows."""
    return [
        f"#The {name} offer",
        f"Two firms made a bid. {name} Marine asked for £91,000.",
        [["Bidder", "Price £", "Fee £"], [f"{name} Marine", "91,000", "1,000"], ["Ash Marine", "95,000", "3,000"]],
        "#Indicators",
        [
            ["Ref", "Indicator", "Target", "Actual", "RAG"],
            ["K1", f"{name} bids", "80%", "60%", "Red"],
            ["K2", f"{name} claims", "80%", "90%", "Green"],
        ],
    ]


def as_markdown(lines, stamp):
    def printed(line):
        if isinstance(line, str):
            return line.replace("#", "# ")
        header, *rows = (f"| {' | '.join(row)} |" for row in line)
        return "\n".join([header, "|---" * len(line[0]) + "|", *rows])

    return "\n\n".join(map(printed, filter(None, [stamp, *lines]))).encode()


def as_word(lines, stamp):
    def printed(line):
        if line is NEW_PAGE:
            return word.p('<w:r><w:br w:type="page"/></w:r>')
        if isinstance(line, str):
            return word.p(escape(line.lstrip("#")), "", '<w:b/><w:sz w:val="28"/>' if line[0] == "#" else "")
        return word.table(*(word.row(*row) for row in line))

    section = '<w:sectPr><w:headerReference w:type="default" r:id="header"/></w:sectPr>'
    return word.docx("".join(map(printed, lines)) + section, {"header": word.p(watermark(stamp))})


def as_pdf(lines, stamp):
    plain = styles.ParagraphStyle("plain", fontSize=11, leading=14, spaceAfter=9)
    bold = styles.ParagraphStyle("bold", plain, fontName="Helvetica-Bold", fontSize=14, leading=17, spaceBefore=8)

    def printed(line):
        if line is NEW_PAGE:
            return platypus.PageBreak()
        if isinstance(line, str):
            return platypus.Paragraph(line.lstrip("#"), bold if line[0] == "#" else plain)
        return platypus.Table(line, style=[("GRID", (0, 0), (-1, -1), 0.5, "black")])

    platypus.SimpleDocTemplate(file := io.BytesIO()).build(list(map(printed, lines)))
    annotation = {"Subtype": Name.Stamp, "Rect": [380, 790, 550, 820], "AP": text(stamp, 5, 10)}
    return with_annotations(file.getvalue(), annotation) if stamp else file.getvalue()


FORMATS = {"md": as_markdown, "docx": as_word, "pdf": as_pdf}


def meeting(kind, suffix, date):
    """An agenda and the report of its item 4, by the names of their files. The word `PUBLIC` is in open text."""
    chance = random.Random(f"{kind} {suffix}")
    mark = MARKS[kind]
    is_report_open = "heading" in mark or "notice" in mark
    number = chance.choice(NUMBERS).format(4)
    title_block = [line.format(date=date, number=number, title="Ferry Lease") for line in chance.choice(TITLE_BLOCKS)]
    name = PUBLIC if is_report_open else SECRET
    lines = [
        *filter(None, (mark.get("top"), *title_block)),
        "#Recommendation",
        f"That the {name} offer be accepted.",
        "#Background",
        mark.get("notice", "The bids are in Appendix 2."),
        *business(name),
        NEW_PAGE,
        f"#{mark.get('heading', 'Appendix 2')}",
        *business(SECRET),
    ]
    agenda = AGENDA.replace("Tuesday 11 March 2031", date).replace("Allotment", PUBLIC)
    agenda = agenda.replace("Ferry Lease", f"Ferry Lease\n\n{mark.get('note', '')}")
    return {"Agenda.md": agenda.encode(), f"Ferry Lease.{suffix}": FORMATS[suffix](lines, mark.get("stamp", ""))}


CASES = [(kind, suffix) for kind in MARKS for suffix in FORMATS]


@pytest.fixture(scope="module")
def meetings(tmp_path_factory):
    """The files of each case, and the result of each file."""
    found = {}
    for day, case in enumerate(CASES, 1):
        folder = tmp_path_factory.mktemp("meeting")
        for name, content in meeting(*case, f"{day} March 2031").items():
            (folder / name).write_bytes(content)
        found[case] = {path: agendaparse.parse(path) for path in sorted(folder.iterdir())}
    return found


def leaks(results):
    return {repr(result)[:200] for result in results if SECRET.lower() in (page_of(result) or "")}


@pytest.mark.parametrize(("kind", "suffix"), CASES)
def test_no_page_of_a_pack_and_no_request_has_the_private_word(meetings, kind, suffix, tmp_path):
    files = meetings[kind, suffix]
    _, alone = files.values()
    pack = merge_packs(list(files.values()))
    roots = [pack, pack.papers_for(4), pack.search(f"{SECRET} OR offer")]
    assert leaks(results_from(roots if "note" in MARKS[kind] else [*roots, alone])) == set()
    assert SECRET in pack.to_html(with_exempt=True)
    assert PUBLIC in pack.to_html()

    model = Scripted("{}")
    agendaparse.parse(list(files), model=model, answers=tmp_path)
    prompts = "".join(request.prompt for request in model.requests)
    assert (SECRET in prompts, PUBLIC in prompts) == (False, True)


@pytest.mark.parametrize("suffix", FORMATS)
@pytest.mark.parametrize("kind", ["heading", "notice"])
def test_a_report_stays_open_beside_its_exempt_appendix(meetings, kind, suffix):
    _, pack = meetings[kind, suffix].values()
    assert [table.exempt for table in pack.reports[0].tables] == [False, True]
    assert f"{PUBLIC} Marine" in pack.reports[0].to_html()


def test_no_page_of_an_archive_has_the_private_word(meetings, tmp_path):
    packs = {path.as_posix(): pack for files in meetings.values() for path, pack in files.items()}
    archive = archive_of(tmp_path, packs, COUNCIL)
    listed = list(archive.meetings())
    assert len(listed) == len(CASES)
    search = archive.search(f"{SECRET} OR offer", limit=None)
    results = [
        *listed, *(own.papers_for(4) for own in listed), *archive.tables.values(), search, *archive.chunks(),
        archive.timeline("Ferry Lease"), archive.rag_history(title="bids"),
    ]  # fmt: skip
    assert leaks(results) == set()
    assert (PUBLIC in search.to_html(), SECRET in search.to_html(with_exempt=True)) == (True, True)
