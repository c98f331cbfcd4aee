"""A page that is sent to others has no word of an exempt paper. Each secret here is a wombat."""

import pytest
from reportlab.lib.styles import getSampleStyleSheet
from reportlab.platypus import PageBreak, Paragraph, SimpleDocTemplate, Table

import agendaparse
from tests.archive.query.text_archive import archive_of
from tests.cli.commands import run
from tests.display.briefing_papers import AGENDA, COUNCIL, PAPERS, minutes, report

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
