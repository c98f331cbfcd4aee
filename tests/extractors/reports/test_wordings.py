"""The ways in which councils word title blocks, recommendations and contacts."""

import datetime as dt

import pytest

from agendaparse.extractors.reports.outline import numbered_main_headings
from tests.extractors.reports.build import items, report
from tests.support.limits import known_limit

BODY = "\n# 1. Purpose\n1.1 To agree the routes."
HEAD = "Report to: Cabinet\nSubject: Salt Bins\n"
MAY_4 = dt.date(2031, 5, 4)


@pytest.mark.parametrize(
    "line",
    [
        "PAPER NO. 31-142",
        "MUNICIPAL YEAR 2031/32",
        "Matter for Decision",
        "Decision details",
        "Environment and Place Directorate",
        "Executive Director: Communities",
        "London Borough of Ambry & Fenham",
        "AMBRY COUNTY COUNCIL – RECORD OF DECISION",
        "DATA LABEL: PUBLIC",
        "Decision Report - Executive Decision",
        "This paper relates to item 4",
        "Exemption applied: None",
    ],
)
def test_the_title_is_the_subject(line):
    assert (
        report(f"# {line}\n# Cabinet\n# 4 May 2031\n# Replacing the Salt Bins{BODY}").title == "Replacing the Salt Bins"
    )


@pytest.mark.parametrize(
    "title",
    [
        "Annual Report of the Audit Committee",
        "Review of the Health and Wellbeing Board",
        "Financial Implications of the Pay Award",
        "Treasury Outturn to 31 March 2031",
    ],
)
def test_a_title_may_mention_a_body_a_date_or_implications(title):
    found = report(f"# {title}\n# Cabinet\n4 May 2031\nReport of: Head of Streets{BODY}")
    assert (found.title, found.committee, found.date) == (title, "Cabinet", MAY_4)


@pytest.mark.parametrize(
    ("lines", "committee"),
    [
        ("# To the Chair and Members of the Audit Committee\nDate: 4 May 2031", "Audit Committee"),
        ("# Audit Committee\nMeeting to be held on Sunday, 4 May 2031", "Audit Committee"),
        ("# Audit Committee\n# 10.00am, Sunday, 4 May 2031", "Audit Committee"),
        ("Committee(s): Audit Committee – For decision\nDated: 04/05/2031", "Audit Committee"),
        ("| Meeting / Date | Audit Committee / 4 May 2031 |\n| Wards | All |", "Audit Committee"),
        ("| Council/Committee | Audit Committee |\n| Date of Meeting | 4 May 2031 |", "Audit Committee"),
        ("| REPORT: | CABINET |\n| DATE OF DECISION | 4 May 2031 |", "CABINET"),
        ("Report to: Audit Committee Date: 4 May 2031", "Audit Committee"),
        ("# Cabinet Member for Roads\n# 4 May 2031", "Cabinet Member for Roads"),
        ("# Cabinet\n# 4 May 2031\nFinal Decision-Maker: Council", "Cabinet"),
        ("# Committee\n# 4 May 2031", None),
        ("To: Ada Brook\nDate: 4 May 2031", None),
    ],
)
def test_committee_and_date(lines, committee):
    found = report(f"{lines}\nTitle: Salt Bins{BODY}")
    assert (found.committee, found.date) == (committee, MAY_4)


@pytest.mark.parametrize(
    "lines",
    [
        "# Planning and Regeneration\n# Audit Committee\n# 4 May 2031\n# Salt Bin Renewal",
        "# Audit Committee\n# LEGAL AND REGULATORY SUPPORT\n# 4 May 2031\n# Salt Bin Renewal",
        "# Housing, Health and Communities\nReport to: Audit Committee\n# 4 May 2031\n# Salt Bin Renewal",
        "# Place Directorate\nAudit Committee\n4 May 2031\nSalt Bin Renewal",
        "# Audit Committee Report\nDate: 4 May 2031\nTo: Chair and Members\n# Salt Bin Renewal",
        "# Audit Committee\nCabinet Portfolio: Streets\nDate: 4 May 2031\n# Salt Bin Renewal\n" + "Ice forms. " * 8,
        "# Audit Committee\n4 May 2031\nBy the Head of Streets\n# Decision Required\nNot Exempt\n# Salt Bin Renewal",
        "# Item 7 Salt Bin Renewal\n# 1. Summary\n1.1 Ice.\n| Report to: | Audit Committee |\n| Date: | 4 May 2031 |",
        "# Audit Committee\n# 4 May 2031\n# Salt Bin Renewal\n# 1. Summary\nIce forms.\nDate: 10 April 2031",
    ],
    ids=[
        "department above the committee",
        "department above the date",
        "department above a label",
        "department above a plain title",
        "committee in the name of the form",
        "title directly above the text",
        "status like a heading",
        "meeting at the end",
        "date of writing after the summary",
    ],
)
def test_other_lines_do_not_displace_the_title_committee_or_date(lines):
    found = report(f"{lines}{BODY}")
    assert (found.title, found.committee, found.date) == ("Salt Bin Renewal", "Audit Committee", MAY_4)


@pytest.mark.parametrize("title", ["Economic Growth", "Audit Committee Report"])
def test_the_only_subject_is_the_title_even_if_it_could_be_a_department_or_a_form(title):
    found = report(f"# {title}\n# Cabinet\n# 4 May 2031{BODY}")
    assert (found.title, found.committee) == (title, "Cabinet")


def test_the_subject_may_follow_the_author():
    found = report(f"# Cabinet – 4 May 2031\n# Report by the Director of Place on new salt bins{BODY}")
    assert (found.title, found.author) == ("new salt bins", "Director of Place")


def test_the_bookmark_chooses_between_headings():
    found = report(f"# Safer Winter Streets\n# Replacing the Salt Bins\n# Cabinet{BODY}", title="Replacing salt bins")
    assert found.title == "Replacing the Salt Bins"


def test_the_date_of_a_decision_may_be_at_the_end():
    found = report(f"{HEAD}# Purpose:\nTo buy bins.\nPublication date: 06/05/2031\nDate of decision: 04/05/2031")
    assert found.date == MAY_4


@pytest.mark.parametrize(
    ("lines", "key"),
    [
        ("Is Key decision?: No", False),
        ("Will this be a Key Decision? Yes", True),
        ("Report for Key/Non Key Decision: Non Key Decision", False),
        ("Key Decision Number: KD 5712", True),
        ("Key Decision Number: N/A", None),
        ("Is this decision key? Yes", True),
        ("| Is this a key decision and is it in the plan? | No, but it is in the plan |\n| Wards: | All |", False),
        ("# Decision type\nNon-key", False),
        ("Key Decision: X Non-Key Decision", None),
        ("| Decision type: | Key |\n| Wards: | All |", True),
        ("| Decision Type: | Non-Urgent | Executive | Non-Key |\n| Wards: | All |", False),
        ("| Is this a Key Decision? If Yes, give the reason:- | Yes ☐ | No ☒ |\n| Wards: | All |", False),
        (f"{BODY}\n1.2 This report does not involve a key decision.", False),
        (f"{BODY}\n# History\n| Sent | 4 May |\n| First drafted | 1 May |\n| Key decision report | Yes |", True),
    ],
)
def test_key_decision(lines, key):
    assert report(f"{HEAD}{lines}{BODY}").key_decision is key


CLAUSES = "(a) approve the routes; and\n(b) let the contract."


@pytest.mark.parametrize(
    "opening",
    [
        "# Action required by the Committee",
        "# Matters for Consideration and Recommendations",
        "# What are the Recommendations?",
        "# Suggested Action",
        "B. RECOMMENDATION",
        "# Recommendations\nThe Committee is\nRECOMMENDED",
        "# R E C O M M E N D A T I O N S",
        "# The Decision Sought",
        "# Y Penderfyniad a Geisir",
        "# Recommendations\nThe Committee is asked to approve the following recommendation(s):-",
        "# Recommendations\nThe Scrutiny & Overview Committee is asked to: -",
        "# Recommendations\nFor the reasons set out in the report, the Mayor in Cabinet is recommended:",
        "# Recommendations\nHaving had regard to the impact assessment it is recommended that:",
        "# Recommendations\nThat Cabinet, having considered the assessment in Appendix 2:",
        "# Recommendations\nThat Members of the Scrutiny Commission",
        "# Summary and Recommendations\nThe bins are worn and few are left.\nThe Committee is recommended to:",
    ],
)
def test_headings_and_lead_ins(opening):
    found = report(f"{HEAD}{opening}\n{CLAUSES}\n# Background\nThe bins are old.")
    assert [one.text for one in found.recommendations] == [CLAUSES.replace("\n", " ")]


@pytest.mark.parametrize(
    ("printed", "text"),
    [
        ("# 2. Recommendations\n# 2.1. Approve it\n# 2.2. Let it\n# 3. Detail", "2.1. Approve it 2.2. Let it"),
        ("# RECOMMENDATION\n# GRANT subject to conditions\n# Site description", "GRANT subject to conditions"),
        ("# Recommendations\n# 1. That we buy\n# 2. That we pay\n# Reasons", "1. That we buy 2. That we pay"),
        ("# Recommendations\n(a) Buy bins.\n# Capital\n(b) Borrow.\n# Background", "(a) Buy bins. Capital (b) Borrow."),
        ("# Recommendations\n(a) Buy bins.\n(b) Borrow.\nNote: This may be called in.", "(a) Buy bins. (b) Borrow."),
    ],
)  # fmt: skip
def test_recommendations_are_complete_and_exclude_what_follows(printed, text):
    assert [one.text for one in report(f"{HEAD}{printed}\nThe bins are old.").recommendations] == [text]


def test_numbered_clauses_may_be_rows_of_the_title_block():
    rows = "| Subject: | Bins |\n| Wards: | All |\n| Recommendation(s): | That Cabinet: |\n| 1) | Buys bins. |"
    found = report(f"{rows}\n| 2) | Borrows. |\n| Report Author: | Ada Brook |{BODY}")
    assert [clause.text for clause in found.recommendations[0].clauses] == ["Buys bins.", "Borrows."]


@pytest.mark.parametrize(
    "lines",
    [
        "Report Author: Ada Brook, Head of Streets\nLegal Implications Author: Ian Marsh\nEmail: ian@example.gov.uk",
        "Contact Officer: Ada Brook, 01632 960011\nReporting to: Tom Vale\nTel: 01632 960012",
        "# Officer contact\nName: Ada Brook Post: Head of Streets Email: ada@example.gov.uk",
        "# For any enquiries about this report please contact:\nAda Brook, Head of Streets",
        "# Report Author & Contributors\nAda Brook, Head of Streets",
        "# Contact officer\nAda Brook, Head of Streets\nSign Off:-",
        "# Contact officer\nAda Brook, Head of Streets\nVersion Final",
        "For a copy of the papers or more information about them, please telephone: Ada Brook, 01632 960011",
        "Report Author: Ada Brook\nEmail details: streets@example.gov.uk",
    ],
)
def test_contact_officers(lines):
    assert [one.name for one in report(f"{HEAD}{BODY}\n{lines}").contact_officers] == ["Ada Brook"]


@pytest.mark.parametrize(
    "none", ["None", "4.1 None.", "NIL.", "None within the Act.", "None other than those referred to in this report"]
)
def test_none_ends_the_background_papers(none):
    assert report(f"{HEAD}{BODY}\n# Background papers\n{none}\nTV/AB 21 April 2031").background_papers == ()


@pytest.mark.parametrize(
    ("lines", "author", "committee"),
    [
        ("# Report from County Councillor Ada Brook to Ambry Parish Council - 4 May 2031",
         "County Councillor Ada Brook", "Ambry Parish Council"),
        ("# Cllr Ada Brook's monthly report\n4 May 2031", "Cllr Ada Brook", None),
        ("# Ward Councillor's Report\nWard Councillor Ada Brook\n4 May 2031", "Ward Councillor Ada Brook", None),
    ],
)  # fmt: skip
def test_a_councillors_written_report(lines, author, committee):
    found = report(f"{lines}\nThe county has mended the potholes in Mill Lane and will come back for those in June.")
    assert found.title == lines.splitlines()[0].removeprefix("# ")
    assert (found.author, found.committee, found.date) == (author, committee, MAY_4)


def test_the_main_headings_are_those_with_a_number_of_one_level():
    text = "# 1. Summary\nText.\n# Bins\nText.\n# Salt\nText.\n# 2. Recommendations\nText.\n# 3. Background\nText."
    flow = items(text)
    main = numbered_main_headings(flow)
    assert [block.text for block in flow if id(block) in main] == ["Summary", "Recommendations", "Background"]


@pytest.mark.parametrize(
    "title",
    [
        "Winter Gritting",
        known_limit(
            "Housing and Regeneration",
            reason="A title that only names services is taken for the department, if it is above the date and "
            "another heading could be the title.",
        ),
    ],
)
def test_a_title_above_the_date(title):
    assert report(f"# {title}\n# Cabinet\n# 4 May 2031\n# Salt Bin Renewal{BODY}").title == title
