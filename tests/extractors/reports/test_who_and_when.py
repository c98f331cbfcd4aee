"""The council, author, title and date of a report, where another line could be taken for them."""

import datetime as dt
from dataclasses import replace

import pytest

import agendaparse
from agendaparse.document import Style
from agendaparse.extractors.reports.label import label_report
from agendaparse.extractors.reports.records.build import report_title
from agendaparse.pipeline.checks.completeness.values import check_bodies
from agendaparse.split import Paper
from tests.extractors.reports import build
from tests.support.limits import known_limit

BODY = "## 1. Summary\n\nThe roof has leaked since the winter.\n\n## 2. Recommendations\n\n"
FIELDS = ("Report to: Cabinet", "Title: Bandstand Repairs")


def report(*lines, advice="That the roof be mended."):
    (found,) = agendaparse.parse_text("\n\n".join([*lines, BODY + advice])).reports
    return found


@pytest.mark.parametrize(
    ("lines", "council"),
    [
        (("# Ambry Town Council", *FIELDS), "Ambry Town Council"),
        (("# London Borough of Ambry - Decision Report", *FIELDS), "London Borough of Ambry"),
        (("Report to: Ambry Parish Council", "Title: Bandstand Repairs"), "Ambry Parish Council"),
        (("Council: Ambry Town Council", *FIELDS), "Ambry Town Council"),
        (("Report to: Cabinet", "Title: Grant to Ambry Parish Council"), None),
    ],
)
def test_council(lines, council):
    assert report(*lines).council == council


@pytest.mark.parametrize(
    ("line", "author"),
    [
        ("Authorised by: Jo Fir, Director of Parks", "Jo Fir, Director of Parks"),
        ("Report approved by: Jo Fir, Chief Executive", "Jo Fir, Chief Executive"),
        ("Accountable Director: Jo Fir", "Jo Fir"),
        ("Director responsible: Jo Fir", "Jo Fir"),
        ("Lead officer: Jo Fir, Director of Parks", "Jo Fir, Director of Parks"),
        ("Contact officer: Jo Fir, Director of Parks", None),
        ("Directorate: Open Spaces", None),
        ("Lead Director: Jo Fir\n\nFrom: Town Clerk", "Town Clerk"),
    ],
)
def test_the_responsible_director_is_the_author(line, author):
    assert report(*FIELDS, line).author == author


@pytest.mark.parametrize(
    ("above", "line", "author"),
    [
        ("DECISION TO BE MADE", "BY THE CHIEF EXECUTIVE", None),
        ("NOTICE OF A DECISION TAKEN IN PRIVATE", "BY THE EXECUTIVE MEMBER", None),
        ("NOTICE OF SPENDING", "BY AN EXECUTIVE AGENCY", None),
        ("SPRING UPDATE", "BY THE CHIEF EXECUTIVE", "CHIEF EXECUTIVE"),
    ],
)
def test_by_in_a_heading(above, line, author):
    assert report(above, line, *FIELDS).author == author


@pytest.mark.parametrize(
    ("line", "author"),
    [
        ("Report of the Treasurer: Bandstand Repairs", "Treasurer"),
        ("Report by the Head of Parks – Bandstand Repairs", "Head of Parks"),
        ("Report of the Finance Director: Bandstand Repairs", "Finance Director"),
        ("Bandstand Repairs\nReport of the Director: Open Spaces", "Director: Open Spaces"),
    ],
)
def test_author_and_title_on_one_line(line, author):
    (found,) = agendaparse.parse_text(f"{line}\n\nThe roof leaks badly.\n\nRecommendation: That it be mended.").reports
    assert (found.title, found.author) == ("Bandstand Repairs", author)


@pytest.mark.parametrize(
    "lines",
    [
        ("# Members' Briefing", "Report to: Cabinet", "## Bandstand Repairs"),
        ("# Discussion Paper", "Report to: Cabinet", "## Bandstand Repairs"),
        ("# Information Note", "Report to: Cabinet", "## Bandstand Repairs"),
        ("# Equality Analysis", "Name of policy being assessed: Bandstand Repairs", "Author: Jo Fir"),
        ("# Equality Analysis", "Title of proposal: Bandstand Repairs", "Author: Jo Fir"),
    ],
)
def test_the_name_of_a_form_is_not_the_title(lines):
    assert report(*lines).title == "Bandstand Repairs"


def test_a_committee_on_two_lines():
    found = report("# PARKS AND TREES", "# SCRUTINY PANEL", "# 6 MAY 2031", "# BANDSTAND REPAIRS", "From: Town Clerk")
    assert (found.committee, found.title) == ("PARKS AND TREES SCRUTINY PANEL", "BANDSTAND REPAIRS")
    found = report("# BANDSTAND REPAIRS", "# SCRUTINY PANEL", "# 6 MAY 2031", "From: Town Clerk")
    assert (found.committee, found.title) == ("SCRUTINY PANEL", "BANDSTAND REPAIRS")


def test_the_first_of_two_meetings():
    rows = "| Meeting: | Parks Committee<br>Cabinet |\n|---|---|\n| Date: | 6 May 2031<br>3 June 2031 |"
    assert report(f"{rows}\n| Title: | Bandstand |").committee == "Parks Committee"


@pytest.mark.parametrize("labels", [("Date", "Date of meeting"), ("Report date", "Date"), ("Date", "Cabinet date")])
def test_the_date_is_that_of_the_meeting(labels):
    assert report(*FIELDS, f"{labels[0]}: 1 April 2031", f"{labels[1]}: 6 May 2031").date == dt.date(2031, 5, 6)


@pytest.mark.parametrize(
    ("line", "names"),
    [
        ("Contact officers: Jo Fir (Clerk) & Al Yew (Surveyor)", ["Jo Fir", "Al Yew"]),
        ("Contact: Jo Fir, Head of Parks and Trees and Al Yew, Estates Manager", ["Jo Fir", "Al Yew"]),
        ("Contact officers: Jo Fir, Al Yew and Bo Elm", ["Jo Fir", "Al Yew", "Bo Elm"]),
        ("Contact officer: Jo Fir, Head of Parks and Street Scene", ["Jo Fir"]),
    ],
)
def test_several_contacts_on_one_line(line, names):
    assert [contact.name for contact in report(*FIELDS, line).contact_officers] == names


@pytest.mark.parametrize(("first", "second"), [("(a)", "(b)"), ("2.1", "2.2")])
def test_recommendations_continue_after_a_titled_table(first, second):
    table = "**Hire charges**\n\n| Day | Now | New |\n|---|---|---|\n| Friday | £10 | £12 |\n| Sunday | £20 | £24 |"
    found = report(*FIELDS, advice=f"{first} That the fees be set.\n\n{table}\n\n{second} That the roof be mended.")
    assert [clause.text for clause in found.recommendations[0].clauses] == [
        "That the fees be set.",
        "That the roof be mended.",
    ]
    assert found.tables[0].title == "Hire charges"


@pytest.mark.parametrize("lead_in", ["The Committee is asked to:", "It is recommended that Cabinet:"])
def test_advice_after_a_repeated_request_is_no_recommendation(lead_in):
    legal = f"## 3. Legal comments\n\n3.1 {lead_in}\n\n- Mend the roof.\n\n3.2 The lease allows such work."
    found = report(*FIELDS, advice=f"That the roof be mended.\n\n{legal}")
    assert found.recommendations[0].text == "That the roof be mended."
    assert not any("lease" in recommendation.text for recommendation in found.recommendations)


TEXT = "# Background\nThe roof has leaked since the winter.\n"
SIGNED = "Ann Marsh\nTown Clerk\n4 May 2031"
MAY_4 = dt.date(2031, 5, 4)


@pytest.mark.parametrize(
    ("head", "end", "date"),
    [
        ("Board Meeting 4 May 2031 - Roof", "", MAY_4),
        ("Harbour Board, 4 May 2031", "Date: 2 January 2031", MAY_4),
        ("Cabinet, 4 May 2031", "", None),
        ("4 May 2031", "", None),
    ],
)
def test_a_running_head_dates_a_report_to_the_same_committee(head, end, date):
    items = build.items(f"Report to: Harbour Board\nTitle: Roof Repairs\n{TEXT}{end}")
    assert build.report_of(items, heads=[head]).date == date


def test_a_date_in_another_running_head_is_not_used():
    assert build.report_of(build.items(f"# Roof Repairs\n{TEXT}"), heads=["Printed 4 May 2031"]).date is None


@pytest.mark.parametrize(
    ("addressee", "end", "date"),
    [
        ("", SIGNED, MAY_4),
        ("Report to: Cabinet Member for Parks", SIGNED, None),
        (
            "",
            "# Audit Trail\n| Report Author | Jo Fir\n| Version | Final\n| Dated | 4 May 2031\n| Key Decision? | No",
            MAY_4,
        ),
        ("Report to: Cabinet", SIGNED, None),
    ],
)
def test_a_report_for_no_meeting_has_the_date_of_its_signature(addressee, end, date):
    assert build.report(f"Title: Roof Repairs\n{addressee}\n{TEXT}{end}").date == date


@pytest.mark.parametrize(
    ("lines", "date"),
    [
        ("A gale blew.\nSlates were lost.\nRain came in.\n4 May 2031\nA roofer came.", None),
        ("Please read this first.\nIt is short.\n4 May 2031", MAY_4),
        ("Please read this first.\nIt is short.\nKeep it safe.\nReport to: Cabinet\nCabinet - 4 May 2031", MAY_4),
    ],
)
def test_a_date_below_several_sentences_is_not_the_reports(lines, date):
    assert build.report(f"# History of the Roof\n{lines}\n{TEXT}").date == date


@pytest.mark.parametrize("committee", ["Audit Committee", "SACRE"])
def test_a_committee_with_a_month_is_not_the_title(committee):
    found = report(f"# {committee} - May 2031", "# Results of the Survey")
    assert (found.title, found.committee, found.date) == ("Results of the Survey", committee, None)
    assert not list(check_bodies(found.committee, None, found.where))


@pytest.mark.parametrize("end", ["Jo Fir\n4 May 2031", "4 May 2031."])
def test_a_report_without_headings_is_dated_below_its_last_sentence(end):
    assert build.report(f"# Clerk's Report\nA gale blew.\nSlates were lost.\nRain came in.\n{end}").date == MAY_4


@pytest.mark.parametrize(
    ("below", "committee"),
    [
        ("**Cabinet**\n\n4 June 2031", "Cabinet"),
        ("## Background\n\nIt met twice.", None),
        ("Spring round\n\n## Grants made", None),
    ],
)
def test_a_body_with_a_month_is_the_title_unless_one_follows(below, committee):
    found = report("# Grants Panel - May 2031", below)
    assert (found.title, found.committee) == ("Grants Panel - May 2031", committee)


@pytest.mark.parametrize(
    ("opening", "title"), [("", "Grants Panel - May 2031"), ("- Introduction", "The spring round")]
)
def test_a_heading_with_its_own_text_is_no_title_below_a_body_with_a_month(opening, title):
    text = "Twelve groups applied for a grant in the spring, and the panel met twice to consider their applications."
    assert report("# Grants Panel - May 2031", "## The spring round", opening, text).title == title


def test_several_dates_below_the_last_sentence_are_no_signature():
    entries = "4 May 2031\nRoofer called\n9 May 2031\nRoof mended"
    assert build.report(f"# Clerk's Report\nA gale blew.\nSlates were lost.\nRain came in.\n{entries}").date is None


def test_a_report_on_a_committee_may_have_a_month_in_its_title():
    assert build.report(f"# Youth Forum - May 2031\nReport to: Cabinet\n{TEXT}").title == "Youth Forum - May 2031"


@pytest.mark.parametrize(
    ("above", "line", "is_title"),
    [
        ([], "Appendix B - Capital Schemes", True),
        ([], "Appendix B to the budget papers", False),
        ([], "APPENDIX B TO THE BUDGET PAPERS", False),
        ([], "Appendix B (as amended)", False),
        ([], "Appendix B - Revised", False),
        ([], "Appendix B - May 2031", False),
        (["Ambry Town Council", "For decision"], "Appendix B - Capital Schemes", False),
    ],
)
def test_the_heading_of_an_appendix_outranks_larger_type(above, line, is_title):
    sizes = {**dict.fromkeys(above, 9), line: 9, "Repairs to the parks": 14}
    headings = [
        replace(build.heading(text), style=Style(font="Arial", size=size, bold=True, italic=False, colour=None))
        for text, size in sizes.items()
    ]
    assert (build.report_of([*headings, *build.items("| Scheme | Cost\n| Roof | £900")]).title == line) is is_title


@pytest.mark.parametrize(
    ("above", "heading"), [("3.4 The sites were then scored.", "Second stage"), ("", "Case ref: AB1234")]
)
def test_a_subheading_or_a_reference_is_no_title(above, heading):
    text = f"{above}\n# {heading}\n3.5 The scores are below.\n| Site | Score\n| Quay | 4"
    items = build.items(text)
    paper = Paper("report", heading, None, [], items)
    assert report_title(label_report(items).title_block, paper) is None


@pytest.mark.parametrize("above", ["Please read this first.", "4. Reports"])
def test_the_first_heading_is_the_title_below_a_notice_or_an_item(above):
    paper = Paper("report", "Site scores", None, [], build.items(f"{above}\n# Site scores"))
    untitled = replace(label_report(paper.items).title_block, title=None)
    assert report_title(untitled, paper) == "Site scores"


@pytest.mark.parametrize(
    ("line", "committee"),
    [
        ("To: All Parish Clerks", None),
        ("To: All Schools", None),
        ("To: Headteachers", None),
        ("To: Parents", None),
        ("To: Town and Parish Councils", None),
        ("To: Corporate Parents", "Corporate Parents"),
        ("To: Harnshire Councils", "Harnshire Councils"),
        ("To: Leaders of district councils", None),
        ("To: Chief Finance Officers", None),
        ("To: All Age Carers Partnership", "All Age Carers Partnership"),
        ("To: Executive Councillors", "Executive Councillors"),
        ("To: Board of Directors", "Board of Directors"),
        ("To: All Saints Area Committee", "All Saints Area Committee"),
        ("To: Lead Member for Tenants", "Lead Member for Tenants"),
        ("Committee: Finance and Staff", "Finance and Staff"),
        known_limit(
            "To: District Councils", None, reason="Readers whose name could be a body's are taken for the committee."
        ),
    ],
)
def test_readers_are_no_committee(line, committee):
    head = f"{line}\nFrom: Jo Fir, Monitoring Officer\nDate: 4 June 2030\nSubject: Registers of interests"
    (report,) = agendaparse.parse_text(
        f"{head}\n\n1. Background\nThey are late.\n\nRecommendation\nThat they be sent."
    ).reports
    assert report.committee == committee


@pytest.mark.parametrize(("addressee", "is_flagged"), [("All Parish Clerks", False), ("tbc", True)])
def test_a_report_to_readers_lacks_no_committee(addressee, is_flagged):
    head = f"Report to: {addressee}\nFrom: Jo Fir, Clerk\nDate: 4 June 2030\nSubject: Registers"
    pack = agendaparse.parse_text(f"{head}\n\nRecommendation\n\nThat the forms be returned.")
    assert pack.reports[0].committee is None
    assert ("field-missing" in [diagnostic.code for diagnostic in pack.diagnostics]) is is_flagged
