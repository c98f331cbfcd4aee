"""A page that is sent to others has no word of an exempt paper. Each secret here is a wombat."""

from io import BytesIO

import pytest
from pikepdf import Pdf
from reportlab.lib.styles import getSampleStyleSheet
from reportlab.platypus import PageBreak, Paragraph, SimpleDocTemplate, Table

import agendaparse
from tests.archive.query.text_archive import archive_of
from tests.cli.commands import run
from tests.display.briefing_papers import AGENDA, COUNCIL, PAPERS, minutes, report
from tests.readers.pdf.build import pdf_of
from tests.readers.pdf.build import text as drawn_text

CLOSED_AGENDA = f"{AGENDA}\n## Exempt Items\n\n6. Sale of the Depot\n"
RATED = (
    "| Ref | Indicator | Target | Actual | RAG |\n|---|---|---|---|---|\n"
    "| W1 | Wombat bids | 80% | 60% | Red |\n| W2 | Wombat claims | 80% | 90% | Green |\n"
)
SECRETS = f"## Financial Implications\n\nThe wombat costs £91,000.\n\n## Indicators\n\n{RATED}"
MARK = "Not for publication by virtue of paragraph 3 of Schedule 12A"
EXCLUSION = "## 30. Exclusion of Press and Public\n\nRESOLVED: That the press and public be excluded from the rest of the meeting.\n\n## 31."  # noqa: E501


def secret_report(title, mark=""):
    return report(title, "accept the wombat bid", more=SECRETS).replace("Key Decision", f"{mark}\n\nKey Decision")


def appendix(mark):
    return f"# Appendix 2 - Wombat Bids\n\n{mark}\n\nSubject: Harbour Pier Repairs\n\nTwo were made.\n\n{RATED}"


EXEMPT = {
    "exempt item": {"Agenda.md": CLOSED_AGENDA, "Sale of the Depot.md": secret_report("Sale of the Depot")},
    "marked report": {"Allotment Rents.md": secret_report("Allotment Rents", MARK)},
    "second part": {"Item 2 wombat.md": secret_report("Harbour Pier Repairs", "Classification: Exempt")},
    "unlisted report": {"Wombat Claim.md": secret_report("Wombat Claim", MARK)},
    "marked appendix": {"Item 2 Appendix 2.md": appendix(MARK)},
    "named appendix": {"Item 2 Exempt Appendix 2.md": appendix("")},
    "appendix of a marked report": {
        "Allotment Rents.md": secret_report("Allotment Rents", MARK),
        "Item 4 Appendix 2.md": appendix("").replace("Harbour Pier Repairs", "Allotment Rents"),
    },
}


def written(folder, papers):
    for name, text in papers.items():
        (folder / name).write_text(text, "utf-8")
    return [folder / name for name in papers]


def assert_withheld(result, *public):
    page = result.to_html()
    assert "wombat" in result.to_html(with_exempt=True).lower()
    assert "wombat" not in page.lower()
    assert "91,000" not in page
    assert [words for words in public if words not in page] == []


@pytest.mark.parametrize("case", EXEMPT)
def test_an_exempt_paper_is_left_out_of_a_pack_and_of_a_meeting(tmp_path, case):
    papers = PAPERS | EXEMPT[case]
    public = ("the new decking", "£275,000", "Bins emptied", "Allotment Rents", "Left out of this page as exempt")
    assert_withheld(agendaparse.parse(written(tmp_path, papers)), *public)
    archive = archive_of(tmp_path, {f"/next/{name}": text for name, text in papers.items()}, COUNCIL)
    assert_withheld(archive.meeting(), *public)


def test_a_paper_or_an_item_alone_is_left_out_too(tmp_path):
    files = written(tmp_path, PAPERS | EXEMPT["marked report"])
    pack = agendaparse.parse(files)
    for result in (pack.papers_for(4), pack.reports, pack.papers_for(4).reports[0], agendaparse.parse(files[-1])):
        assert_withheld(result, "Left out of this page")
    assert "the new decking" in pack.papers_for(2).to_html()
    assert "wombat" in str(pack)
    assert "wombat" not in run("parse", *files, "--merge", "--format", "html").stdout


def test_a_public_paper_on_an_exempt_subject_stays(tmp_path):
    text = report("Exempt Accommodation Review", "inspect the hostels").replace("Key D", "Status: Open\n\nKey D")
    page = agendaparse.parse(written(tmp_path, PAPERS | {"Exempt Accommodation Review.md": text})).to_html()
    assert ("inspect the hostels" in page, "Left out" in page) == (True, False)


@pytest.mark.parametrize("change", [("## 31.", EXCLUSION), ("# Cabinet", "# Cabinet\n\nCONFIDENTIAL MINUTES")])
def test_exempt_minutes_are_left_out_wherever_they_are_quoted(tmp_path, change):
    january = minutes("14 January 2031", "the wombat bid be refused").replace(*change)
    assert_withheld(agendaparse.parse(january.encode(), form="markdown"), "Left out of this page")
    papers = {f"/next/{name}": text for name, text in PAPERS.items()} | {"/january/Minutes.md": january}
    archive = archive_of(tmp_path, papers, COUNCIL)
    assert_withheld(archive.meeting(date="2031-01-14"), "Left out of this page")
    march = archive.meeting(date="2031-03-11")
    assert_withheld(march, "the new decking")
    assert_withheld(march.papers_for(2), "the new decking")


def test_a_verdict_does_not_quote_an_exempt_report(tmp_path):
    decided = minutes("11 March 2031", "the item be deferred").replace("Harbour Pier Repairs", "Allotment Rents")
    papers = PAPERS | EXEMPT["marked report"] | {"Minutes.md": decided}
    archive = archive_of(tmp_path, {f"/march/{name}": text for name, text in papers.items()}, COUNCIL)
    assert_withheld(archive.meeting(), "the item be deferred")


def test_an_appendix_that_is_marked_only_in_its_margin_is_left_out_with_its_coloured_table(tmp_path):
    def stamp(canvas, _):
        canvas.drawString(200, 815, "NOT FOR PUBLICATION")

    styles = getSampleStyleSheet()
    story = [Paragraph("Appendix 2 - Harbour Pier Repairs", styles["Heading1"])]
    for lot in ("piles", "decking", "rails"):
        rows = [["Bidder", "Price", "Score"], [f"Wombat {lot}", "£91,000", "7"], ["Ash Marine", "£95,000", "4"]]
        fills = [("BACKGROUND", (2, 1), (2, 1), "green"), ("BACKGROUND", (2, 2), (2, 2), "red")]
        text = Paragraph(f"The bids for the {lot} were opened in March and then compared. " * 4, styles["Normal"])
        story += [text, Table(rows, style=[("GRID", (0, 0), (-1, -1), 0.5, "black"), *fills]), PageBreak()]
    bids = tmp_path / "Item 2 Appendix 2.pdf"
    SimpleDocTemplate(str(bids)).build(story, onFirstPage=stamp, onLaterPages=stamp)
    assert_withheld(agendaparse.parse([*written(tmp_path, PAPERS), bids]), "the new decking")


def test_a_public_report_loses_the_tables_of_its_exempt_appendix():
    table = {"columns": ["Bidder", "Score"], "rows": [["Wombat", "7"]], "colours": [[None, "green"]]}
    blocks = [{"kind": "paragraph", "text": MARK}, {"kind": "table", "table": table}]
    pack = agendaparse.AgendaPack(
        source={"sha256": "0" * 64},
        agenda=[{"number": "1", "title": "Pier"}],
        reports=[{"agenda_item": "1", "recommendations": [{"text": "To mend it."}], "tables": [table]}],
        sections=[{"kind": "report", "agenda_item": "1"}, {"kind": "appendix", "agenda_item": "1", "blocks": blocks}],
    )
    assert_withheld(pack, "To mend it.")


@pytest.mark.parametrize("case", ["exempt item", "marked report"])
def test_an_exempt_paper_is_left_out_of_a_bound_pack(case):
    papers = {name: PAPERS[name] for name in ("Agenda.md", "Harbour Pier Repairs.md")} | EXEMPT[case]
    pack = agendaparse.parse("\n\n".join(papers.values()).encode(), form="markdown")
    assert_withheld(pack, "the new decking", "Left out of this page as exempt")


def test_a_private_pack_has_only_its_agenda():
    text = "\n\n".join((AGENDA, secret_report("Harbour Pier Repairs")))
    pack = agendaparse.parse(text.encode(), form="markdown")
    source = pack.source.model_copy(update={"title": "(Private Pack)Agenda Document for Cabinet"})
    assert "wombat" in pack.to_html()
    assert_withheld(pack.model_copy(update={"source": source}), "Allotment Rents")


def pack_of_pages(*pages):
    """A PDF with a line of text for each part of a page."""
    pdf = Pdf.new()
    for page in pages:
        content = "".join(drawn_text(line, y=790 - 30 * row) for row, line in enumerate(page.split("|")))
        source = Pdf.open(BytesIO(pdf_of(content)))
        pdf.pages.extend(source.pages)
    pdf.save(file := BytesIO())
    return agendaparse.parse(file.getvalue(), ocr=False)


FRONT_PAGE = "Ambry District Council|Cabinet|6 May 2031 at 7 pm|AGENDA|1. Apologies|2. Minutes|3. Pier Lease"
REPORT_PAGE = "Report to: Cabinet|Date: 6 May 2031|Subject: Pier Lease|Report of: Clerk|Recommendation|That {} be paid."


def test_a_report_under_the_stamp_with_its_ground_is_left_out():
    stamp = "By virtue of paragraph(s) 3 of Part 1 of Schedule 12A."
    body = "|".join(["Background", *["The pier was let for ten years, and the tenant has kept it well."] * 6])
    pack = pack_of_pages(FRONT_PAGE, f"{stamp}|{REPORT_PAGE.format('the wombat')}|{body}")
    assert [section.kind for section in pack.sections] == ["front_sheet", "report"]
    assert pack.reports[0].exempt
    assert_withheld(pack, "Pier Lease")


@pytest.mark.parametrize("heading", ["Confidential Appendix A", "EXEMPT APPENDIX 2 - Bids", "Confidential Annex"])
def test_an_appendix_with_a_mark_before_its_name_is_left_out_alone(heading):
    appendix = f"{heading}|The wombat bid was the highest of the three that came.|The valuer expects less."
    pack = pack_of_pages(FRONT_PAGE, REPORT_PAGE.format("the rent"), appendix)
    assert [(section.kind, section.exempt) for section in pack.sections[1:]] == [("report", False), ("appendix", True)]
    assert ("the rent be paid" in pack.to_html(), "wombat" in pack.to_html()) == (True, False)


def test_a_report_is_left_out_for_a_mark_in_the_margin_of_a_late_page():
    def margin(canvas, document):
        if document.page > 2:
            canvas.drawString(200, 20, "Elmbury Borough Council - Confidential")

    style = getSampleStyleSheet()["Normal"]
    pages = (Paragraph(f"The wombat bid for lot {lot} was opened in March. " * 30, style) for lot in "ABCDEF")
    SimpleDocTemplate(file := BytesIO()).build([part for page in pages for part in (page, PageBreak())], margin, margin)
    assert all(section.exempt for section in agendaparse.parse(file.getvalue()).sections)


def test_the_attachment_of_an_exempt_report_is_left_out_whatever_its_kind():
    pack = agendaparse.AgendaPack(
        source={"sha256": "0" * 64},
        agenda=[{"number": "1", "title": "Pier"}],
        sections=[
            {"kind": "report", "agenda_item": "1", "watermark": "CONFIDENTIAL"},
            {"kind": "other", "agenda_item": "1", "title": "Letter from the wombat"},
        ],
    )
    assert_withheld(pack, "Pier")


def test_a_meeting_does_not_quote_an_exempt_edition_in_a_warning(tmp_path):
    open_text = minutes("11 March 2031", "the bid be refused")
    papers = {
        "/a/Minutes.md": open_text,
        "/a/Exempt minutes.md": open_text.replace("the bid", "the £91,000 wombat bid"),
    }
    meeting = archive_of(tmp_path, papers, COUNCIL).meeting()
    assert_withheld(meeting, "Left out of this page")
