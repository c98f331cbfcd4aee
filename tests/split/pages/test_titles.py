"""The heading that names a paper."""

from dataclasses import replace

import pytest

from agendaparse.document import Box, Cell, Furniture, PageLayout, Style, Table
from agendaparse.split.pages.titles import main_heading
from tests.split.build import TEXT, block, page


def test_main_heading() -> None:
    assert main_heading([page(1), page(2, *TEXT, heading="Flood Relief")]) == "Flood Relief"
    assert main_heading([page(1, *TEXT)]) is None
    assert main_heading([]) is None


def test_a_label_with_its_value_is_not_a_title() -> None:
    headings = [
        block(text, heading=True) for text in ("Cabinet – 4 May 2032", "Ward(s) affected: Quay", "Flood Relief")
    ]
    assert main_heading([PageLayout(1, 595, 842, [*headings])], "report") == "Flood Relief"


def test_main_heading_of_a_report_and_of_minutes() -> None:
    headings = [block(text, heading=True) for text in ("Brackenshire District Council", "Report of:", "Flood Relief")]
    report = PageLayout(1, 595, 842, [*headings])
    assert main_heading([report], "report") == "Flood Relief"
    assert main_heading([report], "front_sheet") == "Brackenshire District Council"
    headings = [
        block(text, heading=True) for text in ("COUNCIL - 23 JULY 2031", "REPORT OF THE STEWARD", "The Old Mill")
    ]
    assert main_heading([PageLayout(1, 595, 842, [*headings])], "report") == "The Old Mill"
    assert main_heading([PageLayout(1, 595, 842, headings[:2])], "report") == "REPORT OF THE STEWARD"
    minutes = PageLayout(1, 595, 842, [block("Present: Cllr. Comfrey"), block("Apologies", heading=True)])
    assert main_heading([minutes], "minutes") is None


def test_title_in_a_form_a_layout_table_or_a_running_head() -> None:
    """None of these titles is a heading block."""

    def grid(*rows: tuple[str, ...], ruled: bool = True, size: float = 11.0) -> Table:
        cells = [
            Cell(r, c, [replace(block(text), style=Style("Arial", size, False, False, 0))], colspan=3 - len(row))
            for r, row in enumerate(rows)
            for c, text in enumerate(row)
        ]
        return Table(cells, "ruled", ruled)

    form = PageLayout(1, 595, 842, [grid(("Budget Amendment Form",), ("Proposer:", "Cllr Ash"))])
    assert main_heading([form], "other") == "Budget Amendment Form"
    assert main_heading([PageLayout(1, 595, 842, [grid(("Proposer:", "Cllr Ash"))])], "other") is None
    cover = PageLayout(1, 595, 842, [grid(("Forward plan",), ("20 May 2031",), ruled=False, size=24.0)])
    assert main_heading([cover], "work_plan") == "Forward plan"
    head = Furniture("running_head", "APPENDIX F: SAVINGS", 1, Box(0, 0, 1, 1))
    pages = [PageLayout(1, 842, 595, [grid(("Row", "2031"), ("1", "12"))], [head])]
    assert main_heading(pages, "appendix") == "APPENDIX F: SAVINGS"


def test_a_front_sheet_is_not_named_by_its_date() -> None:
    headings = [block("Thursday, 13 March 2031", heading=True), block("Summons to a Meeting", heading=True, level=2)]
    assert main_heading([PageLayout(1, 595, 842, [*headings])], "front_sheet") == "Summons to a Meeting"


@pytest.mark.parametrize(
    ("kind", "lines", "title"),
    [
        ("minutes", "#Ambry Town Council|Minutes of a meeting held on 6 May", "Minutes of a meeting held on 6 May"),
        ("minutes", "#Ambry Town Council|#6 May 2031", "Ambry Town Council"),
        ("minutes", "#Unconfirmed|#Parks Panel - 6 May 2031", "Parks Panel - 6 May 2031"),
        ("minutes", "#Draft minutes, subject to approval|#AMBRY|#TOWN COUNCIL", "AMBRY TOWN COUNCIL"),
        ("minutes", "#MINUTES OF THE|#MEETING AT|#THE HALL", "MINUTES OF THE MEETING AT THE HALL"),
        ("minutes", "#Minutes of the Parks and Trees|#Committee", "Minutes of the Parks and Trees Committee"),
        ("minutes", "#MEETING HELD AT ST. ANNE'S HALL", "MEETING HELD AT ST. ANNE'S HALL"),
        ("minutes", "Parks Panel|#Agenda", "Parks Panel"),
        ("front_sheet", "#Public Document Pack|#Clerk: Jo Fir, 01632 960123|#AGENDA", "AGENDA"),
        ("front_sheet", "#The public are welcome at the meeting|Parks Committee", "Parks Committee"),
        ("minutes", "Ambry Town Council|The minutes of the meeting held in May had been sent", "Ambry Town Council"),
        ("front_sheet", "#Parks Committee (Northern|#Area)", "Parks Committee (Northern Area)"),
        ("appendix", "#Annex B|#Ambry Town Council|#Tree Survey", "Annex B: Tree Survey"),
        ("appendix", "Appendix 2|Survey of trees|#Species", "Appendix 2: Survey of trees"),
        ("appendix", "#Appendix 2|#Introduction|#Method", "Appendix 2"),
        ("other", "#DRAFT|#AM1 2ZZ|#Tree Survey", "Tree Survey"),
        ("other", "#Jo Fir MP|Dear Leader|#Grants for trees", "Grants for trees"),
        ("other", "#Impact Form|Title of assessment|Tree Felling", "Tree Felling"),
    ],
)
def test_title_among_other_lines(kind, lines, title):
    """Bars separate the lines, and "#" marks a heading."""
    blocks = [block(line.lstrip("#"), heading=line.startswith("#")) for line in lines.split("|")]
    assert main_heading([PageLayout(1, 595, 842, blocks)], kind) == title


@pytest.mark.parametrize(
    ("letterhead", "subject"),
    [
        (["Licensing Team, PO Box 7, Ambry AM1 4QZ"], None),
        (["Licensing Team", "2 Pier Road", "Ambry AM1 4QZ"], None),
        (["Town Hall, Pier Road, Ambry"], "Kiosk Licence"),
        ([], "Land at 2 Pier Road, Ambry AM1 4QZ"),
    ],
)
def test_a_letterhead_is_not_the_subject_of_an_appendix(letterhead: list[str], subject: str | None) -> None:
    items = [block("Appendix A", heading=True), *map(block, letterhead)]
    items.append(block(subject, heading=True) if subject else block("The holder may trade on the pier."))
    title = main_heading([PageLayout(1, 595, 842, [*items])], "appendix")
    assert title == (f"Appendix A: {subject}" if subject else "Appendix A")


def test_a_sentence_in_bold_is_not_the_title_of_minutes() -> None:
    lines = [block("Minutes of the Annual Meeting"), block("There followed an ordinary meeting", heading=True)]
    assert main_heading([PageLayout(1, 595, 842, [*lines])], "minutes") == "Minutes of the Annual Meeting"


@pytest.mark.parametrize(
    "lines",
    [
        ["Draft minutes Page 1 of 6", "Minutes of the Annual Meeting"],
        ["Draft minutes Page 1 of 6 Minutes of the Annual Meeting"],
        ["Minutes of the Annual Meeting (page 1 of 6)"],
    ],
)
def test_a_running_head_is_the_last_choice_of_title(lines: list[str]) -> None:
    page = PageLayout(1, 595, 842, [*map(block, lines)])
    assert main_heading([page], "minutes") == "Minutes of the Annual Meeting"
