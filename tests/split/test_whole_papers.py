"""The papers of an unmarked pack are found, end where they end in print, and get the right agenda item."""

import pytest

import agendaparse
from agendaparse.split.pages.last_pages import closes_minutes
from agendaparse.split.paging import without_own_numbers
from tests.split.build import MINUTES, REPORT, TEXT, document, page, starts_paper
from tests.split.joining import flowed, front, markdown, pdf

PROSE = "Officers have looked at the matter and think that the work should be done before the winter."
MAY = [
    "# Minutes of the meeting of the Cabinet held on 7 May 2035",
    "Present: Councillors A Ash (Chair), B Birch and C Cole",
    "# 1. Bandstand",
    "RESOLVED that the roof be painted.",
]
AGENDA = front("Apologies", "Minutes", "Cemetery Wall")


def report(title, *middle):
    labels = ["Report to: Cabinet", "Date: 4 June 2035", f"Title: {title}", "Report of: Director of Finance"]
    body = ["# 1. Purpose", f"1.1 {title}: {PROSE}", *middle, "# 2. Recommendation", f"2.1 That {title} be agreed."]
    return ["# Orlemoor District Council", *labels, *body]


def kinds(source):
    return [section.kind for section in agendaparse.parse(source).sections]


def items_of_reports(source):
    return [found.agenda_item for found in agendaparse.parse(source).reports]


@pytest.mark.parametrize(
    ("sentence", "closes"),
    [
        ("Members regretted the closure of the lido.", False),
        ("The lane was closed at the ford.", False),
        ("The fair ended at 4.30 pm.", False),
        ("The meeting closed at 8.15 pm.", True),
        ("The session ended at 9 pm.", True),
        ("Ended at 9.10pm", True),
        ("The Chair closed at 9.10pm", True),
        ("No further business.", True),
        ("The Chair closed the public part of the meeting at 8.15 pm.", True),
    ],
)
def test_only_the_close_of_the_meeting_ends_minutes(sentence, closes):
    assert closes_minutes(page(1, *MINUTES, sentence)) == closes


def test_an_action_sheet_in_a_pack_is_not_part_of_the_last_minute():
    last = ["# 2. Lido", "The hours were noted.", "The meeting closed at 8.15 pm.", "CHAIR"]
    sheet = ["**ACTIONS FROM THE MEETING HELD ON 7 MAY 2035**", "Action\tTask\tOfficer\nACTION 1\tBuy paint\tJo Fern"]
    item = agendaparse.parse(markdown(AGENDA, MAY + last, sheet)).minutes[0].items[1]
    assert [paragraph.text for paragraph in item.paragraphs] == ["The hours were noted."]


def test_an_appendix_heading_does_not_end_a_numbered_series():
    heading = ["# Appendix 1 - Survey of the wall"]
    assert kinds(markdown(AGENDA, heading, ["# 4. Lido Hours", PROSE, "# 5. Urgent Business"])) == ["front_sheet"]
    assert kinds(markdown(report("Cemetery Wall", *heading, f"1.2 {PROSE}"))) == ["report"]


def test_a_list_headed_items_is_an_agenda_only_for_a_meeting():
    items = ["# Items", "1. Bench", "2. Mower"]
    assert kinds(markdown(["# Orlemoor Parish Council", "# Asset register"], items)) == ["other"]
    assert kinds(markdown(["# Orlemoor Parish Council", "4 June 2035"], items)) == ["front_sheet"]


def test_a_report_may_be_only_its_title_block_and_a_rag_table():
    table = "| Ref | Action | Status |\n|-|-|-|\n| 1 | Mend | Red |\n| 2 | Paint | Green |\n| 3 | Mow | Amber |"
    assert kinds(markdown(["Report to: Cabinet", "Date: 4 June 2035", "Subject: Risks", table])) == ["report"]
    assert kinds(markdown(["# Risks", table])) == ["other"]


def test_emails_in_an_appendix_are_not_reports():
    appendix = ["# Appendix A", "# Replies", "One resident wrote to the council about the wall."]
    email = ["From: Jo Fern", "Sent: 2 May 2035 10:02", "To: Parks Team", "Subject: Loose stones", PROSE]
    pack = agendaparse.parse(pdf(AGENDA, report("Cemetery Wall"), appendix, email, ["# Appendix B", PROSE]))
    assert [found.title for found in pack.reports] == ["Cemetery Wall"]
    assert pack.sections[-1].agenda_item == "3"


def test_a_sign_off_table_is_not_reported_as_another_paper():
    paragraphs = [f"1.{number} {PROSE}" for number in range(2, 70)]
    appendices = ["# Appendices", "| No. | Title |\n|---|---|\n| Appendix 1 | Survey |"]
    trail = [
        "# Audit trail",
        "| Lead Officer | Jo Fern |\n|---|---|\n| Report Author | Al Moss |\n| Key Decision? | No |",
    ]
    pack = agendaparse.parse(markdown(AGENDA, report("Cemetery Wall", *paragraphs), appendices, trail))
    assert len(pack.reports) == 1
    assert "section-uncertain" not in pack.quality.reasons


@pytest.mark.parametrize("titles", [("Lido Works Stage 1", "Lido Works Stage 2"), ("Parks Plan", "Parks Plan Review")])
def test_an_exact_title_wins_beside_a_similar_item(titles):
    assert items_of_reports(markdown(front("Apologies", "Minutes", *titles), *map(report, titles))) == ["3", "4"]


def test_a_report_may_follow_a_one_page_report_on_the_same_template():
    titles = ("Cemetery Wall", "Lido Hours")
    assert items_of_reports(pdf(front("Apologies", "Minutes", *titles), *map(report, titles))) == ["3", "4"]


def test_a_column_headed_with_a_hash_does_not_change_the_page_numbers():
    top = "Report to:   Cabinet\nDate:        4 June 2035\nTitle:       Parks\nReport of:   Director of Finance\n"
    tables = [f"#      {site}\n1      Cut the grass      May\n" for site in ("Lido", "Green", "Wood")]
    pages = [top, *tables, "RECOMMENDATION\n\nThat the work be ordered.\n"]
    pack = agendaparse.parse_text("".join(f"Public\n\n{text}\n\f" for text in pages))
    assert pack.reports[0].recommendations[0].where[0].page == 5


def test_minutes_may_share_a_page_with_an_agenda_of_named_items():
    top = ["# Orlemoor District Council", "# Cabinet", "4 June 2035", "# Agenda"]
    pack = agendaparse.parse(flowed([*top, "Item 1: Apologies", "Item 2: Minutes", "Item 3: Lido Hours"], MAY))
    assert len(pack.agenda) == 3
    assert [str(minutes.date) for minutes in pack.minutes] == ["2035-05-07"]


def test_minutes_resume_after_the_long_notes_of_a_working_group():
    notes = [
        "# 2. Lido",
        "# Lido Working Group meeting held on 23 April 2035",
        "Present: Councillors B Birch and C Cole",
    ]
    rest = ["# 3. Cemetery", "RESOLVED that the wall be mended."]
    assert kinds(markdown(MAY, notes, [PROSE] * 10, rest)) == ["minutes"]


def test_minutes_may_be_titled_only_by_their_running_head():
    cover = "Orlemoor District Council\nParks Committee\n\nA meeting will be held on 4 June 2035 at 6.00 pm\n"
    agenda = "Parks Committee\n4 June 2035\n\n1.   Apologies\n\n2.   Declarations of interest\n\n3.   Minutes\n"
    bodies = [
        "PRESENT:   Councillors A Ash (Chair) and B Birch\n\n1    LIDO\n\n     RESOLVED: That it open in June.",
        "\n2    BANDSTAND\n\n     RESOLVED: That the roof be painted.",
        "\n3    CEMETERY\n\n     RESOLVED: That the wall be mended.",
    ]
    gap = "\n" * 30
    pages = [f"PARKS COMMITTEE\n7 MAY 2035\n{body}{gap}{number:>40}\n" for number, body in enumerate(bodies, 3)]
    pack = agendaparse.parse_text("\f".join([cover, agenda, *pages, ""]))
    assert len(pack.agenda) == 3
    assert [len(minutes.items) for minutes in pack.minutes] == [3]


@pytest.mark.parametrize(("report_pages", "printed"), [([2, 3], [None, None]), ([3], ["1", "2"])])
def test_the_page_numbers_of_a_later_report_are_not_those_of_the_pack(report_pages, printed):
    layout = document(page(1, *TEXT), page(2, *TEXT), page(3, *REPORT, stamp=1), page(4, *TEXT, stamp=2))
    assert [found.printed_number for found in without_own_numbers(layout, report_pages).pages[2:]] == printed


@pytest.mark.parametrize("heading", ["Minutes of the Cabinet - 2 April 2035", "Report of the Cabinet, 2 April 2035"])
def test_a_dated_heading_on_page_two_starts_no_paper(heading):
    second = page(2, *TEXT, heading=heading, own=2, running_head="Cabinet Minutes")
    assert not starts_paper(second, page(1, *MINUTES))


def test_a_page_with_only_the_running_text_starts_no_paper():
    line = "Report to Cabinet on the year that ended on 31 March 2035"
    last = page(1, *REPORT, "Background papers", own=1, running_head=line)
    assert not starts_paper(page(2, line, "2"), last)
    assert starts_paper(page(2, line, *TEXT), last)


def test_a_report_in_a_pack_may_list_those_present_at_a_visit():
    visit = ["# Site visit held on 21 May 2035", "Present: Councillors A Ash and B Birch", PROSE]
    assert kinds(pdf(AGENDA, report("Cemetery Wall", *visit))) == ["front_sheet", "report"]


def test_a_listed_title_may_have_the_shape_of_a_name():
    titles = ["Cemetery Wall", "Summer Bedding"]
    labels = ["Report to: Cabinet", "Date: 4 June 2035", "Report of: Director of Finance"]
    reports = [[f"**{title}**", *labels, *report(title)[5:]] for title in titles]
    pack = agendaparse.parse(markdown(front("Apologies", "Minutes", *titles), *reports))
    assert [found.title for found in pack.reports] == titles


@pytest.mark.parametrize("join", [pdf, flowed])
def test_a_short_report_may_follow_minutes(join):
    short = ["# Report: Cemetery Wall", "Author: Parks Manager", "Recommendation: That the wall be mended."]
    assert items_of_reports(join(AGENDA, MAY, short)) == ["3"]


@pytest.mark.parametrize(("others", "item"), [([], "3"), (["Lido Hours (report attached)"], None)])
def test_a_report_fills_a_gap_only_if_one_item_is_free(others, item):
    agenda = front("Apologies", "Minutes", "Cemetery Wall (report attached)", *others)
    paper = report("Stonework", "1.2 The cemetery has a wall that leans towards the road.")
    assert items_of_reports(markdown(agenda, MAY, paper)) == [item]


def test_a_gap_is_not_filled_with_an_item_that_a_later_report_has():
    agenda = front("Apologies", "Minutes", "Cemetery Wall (report attached)", "Lido Hours")
    late = report("Stonework", "1.2 The cemetery has a wall that leans towards the road.")
    papers = [MAY, late, report("Lido Hours"), report("Cemetery Wall")]
    assert items_of_reports(markdown(agenda, *papers)) == [None, "4", "3"]


def test_the_first_lines_of_a_report_match_only_an_item_that_is_free():
    late = report("Stonework")
    late.insert(5, "Portfolio: Cemetery Wall")
    assert items_of_reports(markdown(AGENDA, late)) == ["3"]
    assert items_of_reports(markdown(AGENDA, report("Cemetery Wall"), late)) == ["3", None]
