"""Planning and licensing applications in minutes."""

import pytest

from agendaparse.document import Block
from agendaparse.extractors.common.context import Context
from tests.extractors.minutes.build import minutes_of, paper_of, read_minutes, table

PLANNING = "# Elmbury Borough Council Planning Committee"
LICENSING = "# Elmbury Borough Council Licensing Sub-Committee"
PARISH = "# Wickmere Parish Council"
GRANTED = "RESOLVED that planning permission be granted."


def applications(title, *body, meeting=PLANNING):
    opening = f"{meeting}\nPresent: Councillors Roe and Lee\n**1. Apologies for absence**\nThere were none."
    minutes = minutes_of(opening, f"**2. {title}**", *body, "**3. Urgent business**\nNone.")
    return [one for item in minutes.items for one in item.applications]


def summary(*texts, **options):
    return [(one.reference, one.site, one.outcome) for one in applications(*texts, **options)]


HEADINGS = [
    ("31/00412/FUL - Fernlea, Overton", "31/00412/FUL", "Fernlea, Overton", None),
    ("Application P31L0412 – 30 Mill Road", "P31L0412", "30 Mill Road", None),
    ("Application No ELM/31/00412 - Land North of Mill Lane", "ELM/31/00412", "Land North of Mill Lane", None),
    ("Planning Application DC/31/0412/RM - Former School, Ash Road (Report No: DEV/EL/31/005)",
     "DC/31/0412/RM", "Former School, Ash Road", None),
    ("31/00412/FUL - 7-9 Ash Avenue, Overton-on-Sea (Castle Ward)", "31/00412/FUL",
     "7-9 Ash Avenue, Overton-on-Sea", None),
    ("OVERTON - 20310412 - Conversion of barns to a hotel; Former Dairy, Ash Street for Oak Homes",
     "20310412", "Former Dairy, Ash Street", "Conversion of barns to a hotel"),
    ("A ROE: ERECTION OF TWO LODGES: LAND WEST OF GLEN FARM, ARDLEY (REF: 31/00412/PP)",
     "31/00412/PP", "LAND WEST OF GLEN FARM, ARDLEY", "ERECTION OF TWO LODGES"),
    ("LA12/2031/0412/F – Retention of decking at 6 Ash Mews, Overton", "LA12/2031/0412/F", "6 Ash Mews, Overton",
     "Retention of decking"),
    ("LA12/2031/0412/O – Local Application – Proposed dwelling on lands north of 19 Ash Road", "LA12/2031/0412/O",
     "lands north of 19 Ash Road", "Proposed dwelling"),
    ("31C412B – Erection of a wind turbine on land at Tyn Llan, Bryn", "31C412B", "land at Tyn Llan, Bryn",
     "Erection of a wind turbine"),
    ("Application No C31/0412/17/LL Tyn Llan, Bryn, LL99 7AB", "C31/0412/17/LL", "Tyn Llan, Bryn, LL99 7AB", None),
    ("P0412.31 - 12 ASH CLOSE, OVERTON", "P0412.31", "12 ASH CLOSE, OVERTON", None),
    ("31/0412M 4 Mill Lane, Overton: Change of use to a cafe for Mr A Roe", "31/0412M", "4 Mill Lane, Overton",
     "Change of use to a cafe"),
    ("4 Mill Lane, London N99 1AB (P2031/0412/FUL)", "P2031/0412/FUL", "4 Mill Lane, London N99 1AB", None),
    ("Full application - Erection of 9 Dwellings at Mill Lane, Bryn (054412)", "054412", "Mill Lane, Bryn",
     "Erection of 9 Dwellings"),
    ("APPLICATION NO. 23/2031/0412 - LAND AT THE LODGE, BRYN", "23/2031/0412", "LAND AT THE LODGE, BRYN", None),
    ("11 Ash Road - 310412", "310412", "11 Ash Road", None),
    ("16 Ash Terrace - Formation of Driveway (P310412)", "P310412", "16 Ash Terrace", "Formation of Driveway"),
    ("Ash House, 4 Mill Lane, London SE99", None, "Ash House, 4 Mill Lane, London SE99", None),
]  # fmt: skip


@pytest.mark.parametrize(("title", "reference", "site", "proposal"), HEADINGS)
def test_headings(title, reference, site, proposal):
    (found,) = applications(title, GRANTED)
    assert (found.reference, found.site, found.proposal, found.outcome) == (reference, site, proposal, "granted")


DETAILS = {
    "labels": "Application Number: 31/AP/0412\nLocation: 94 Mill Lane\nProposal: Erection of a porch",
    "a label above its value": "94 Mill Lane\nPlanning application reference 31/AP/0412\n"
    "PROPOSAL:\nErection of a porch",
    "a line each": "Application No. 31/AP/0412\n94 Mill Lane\nErection of a porch\nThe officer described the site.",
    "the number after the applicant": "Applicant: Ms A Roe (31/AP/0412) (PLS/027/31)\n"
    "Location: 94 Mill Lane (Ward 12)\nNature of Development: Erection of a porch.",
    "the site above the number": "**(1) 94 Mill Lane (Application 1/01)**\nReference: 31/AP/0412 – (Ms A Roe). "
    "Erection of a porch.",
    "a form": table(["Reference", "31/AP/0412"], ["Site", "94 Mill Lane"], ["Proposal", "Erection of a porch"],
                    ruled=False),
}  # fmt: skip


@pytest.mark.parametrize("details", DETAILS.values(), ids=DETAILS)
def test_details_under_a_general_heading(details):
    (found,) = applications("Planning applications", details, GRANTED)
    assert (found.reference, found.site, found.proposal) == ("31/AP/0412", "94 Mill Lane", "Erection of a porch")


OUTCOMES = [
    ("RESOLVED: That the Committee is minded to approve, subject to a legal agreement.", "granted"),
    ("RESOLVED:\n1. That permission be granted.\n2. That if no deed is signed, the Director may refuse it.", "granted"),
    ("RESOLVED that the Director be granted delegated authority to refuse the application.", "refused"),
    ("RESOLVED that, contrary to the officer's recommendation to approve, permission be refused.", "refused"),
    ("Resolved (4 votes to 3) to reject the officer recommendation to refuse the application.\n"
     "Resolved (4 votes to 3) to approve the application.", "granted"),
    ("RESOLVED to defer and delegate to the Director for approval.", "granted"),
    ("RESOLVED that permission not be granted.", "refused"),
    ("Decision: Delegated to the Planning Manager for:\nA) Approval subject to a deed.\nB) Refuse if it is late.",
     "granted"),
    ("DECISION: DEFERRED for a site visit.", "deferred"),
    ("It was resolved to undertake a site visit.", "deferred"),
    ("The Committee agreed to continue consideration to its next meeting.", "deferred"),
    ("The Committee granted approval to the application, subject to conditions.", "granted"),
    ("This application was withdrawn by the applicant.", "withdrawn"),
    ("Recommendation: Refuse\nRESOLVED that the officer's recommendation be approved.", "refused"),
    ("The application was recommended for approval.\nRESOLVED that the recommendation be agreed.", "granted"),
    ("It was moved that the application be refused. The motion was lost.\n"
     "It was moved that it be approved. The motion was carried.", "granted"),
    ("The Local Review Body agreed to uphold the officer's decision to refuse the application.", "refused"),
    ("The Local Review Body agreed to reverse the officer's decision to refuse and to approve it.", "granted"),
    ("PENDERFYNIAD: Gwrthod y cais.", "refused"),
    ("RESOLVED that the application be delegated to the Director for decision.", None),
    ("RESOLVED that the Council raises no objection to the neighbouring borough.", None),
    ("RESOLVED that the Committee would have refused the application.", None),
    ("An earlier application was refused in 2029. The objector asked that the application be refused.", None),
]  # fmt: skip


@pytest.mark.parametrize(("text", "outcome"), OUTCOMES)
def test_outcomes(text, outcome):
    assert summary("31/00412/FUL - 4 Mill Lane", text) == [("31/00412/FUL", "4 Mill Lane", outcome)]


def test_the_wording_is_kept():
    (found,) = applications(
        "31/00412/FUL - 4 Mill Lane", "RESOLVED: That members are minded to grant, subject to a deed."
    )
    assert found.outcome_raw == "members are minded to grant, subject to a deed"


TWO = [("31/0412/F", "4 Mill Lane", "granted"), ("31/0500/F", "9 Ash Road", "refused")]
SEVERAL = {
    "a heading each": f"(a) 31/0412/F - 4 Mill Lane\n{GRANTED}\n(b) 31/0500/F - 9 Ash Road\n"
    "RESOLVED that it be refused.",
    "one resolution": "RESOLVED that:\n(a) 31/0412/F - 4 Mill Lane - Approved\n(b) 31/0500/F - 9 Ash Road - Refused",
    "sites before numbers": f"Site: 4 Mill Lane\nReference: 31/0412/F\n{GRANTED}\n"
    "Site: 9 Ash Road\nReference: 31/0500/F\nDecision: Refused",
    "a schedule": table(
        ["Location", "Application No.", "Proposal", "Decision"],
        ["4 Mill Lane", "31/0412/F", "Porch", "Approved"],
        ["9 Ash Road", "31/05 00/F", "Garage", "Refused"],
    ),
}  # fmt: skip


@pytest.mark.parametrize("body", SEVERAL.values(), ids=SEVERAL)
def test_several_applications_under_one_item_are_separate(body):
    assert summary("Planning applications", body) == TWO


def test_linked_applications_have_their_own_outcomes():
    decision = "RESOLVED that planning permission be granted and listed building consent be refused."
    assert summary("310412/FUL & 310413/LBC - 4 Mill Lane", decision) == [
        ("310412/FUL", "4 Mill Lane", "granted"),
        ("310413/LBC", "4 Mill Lane", "refused"),
    ]


def test_the_history_of_a_site_adds_no_application():
    body = f"Variation of condition 2 of 29/0100/F to add a window\n28/0007/F - a porch was refused.\n{GRANTED}"
    assert summary("31/0412/F - 4 Mill Lane", body) == TWO[:1]


def test_an_enforcement_case_is_neither_an_application_nor_part_of_one():
    body = "31/0412/F Fernlea\n31/0009/ENF The Old Mill, Ash Road\nThe Clerk will write."
    assert summary("Planning", body, meeting=PARISH) == [("31/0412/F", "Fernlea", None)]


LICENCES = [
    ("Licensing Act 2003: The Ash Tree, 4 Mill Lane, N99 1AB", "RESOLVED that the premises licence be granted.",
     "The Ash Tree, 4 Mill Lane, N99 1AB", "granted"),
    ("Application for a Street Trading Consent, Ash Layby, Mill Hill", "RESOLVED that the application be refused.",
     "Ash Layby, Mill Hill", "refused"),
    ("APPLICATION FOR THE GRANT OF A STREET CAFE LICENCE: ROE'S, 21 ASH STREET", "RESOLVED that it be granted.",
     "ROE'S, 21 ASH STREET", "granted"),
    ("Temporary Event Notice - Ash Hall, Mill Lane", "Resolved to serve a counter notice.",
     "Ash Hall, Mill Lane", "refused"),
    ("Review of a premises licence - 4 Mill Lane", "RESOLVED that the licence be revoked.", "4 Mill Lane", None),
    ("Driver A", "RESOLVED that the application for a driver's licence be refused.", None, "refused"),
]  # fmt: skip


@pytest.mark.parametrize(("title", "decision", "site", "outcome"), LICENCES)
def test_licences(title, decision, site, outcome):
    assert summary(title, decision, meeting=LICENSING) == [(None, site, outcome)]


COMMENTS = [
    ("31/0412/F 4 Mill Lane Single storey extension. No objection.", "No objection"),
    ("31/0412/F - 4 Mill Lane\nIt was agreed to recommend refusal.", "recommend refusal"),
    ("31/0412/F: 4 Mill Lane, erection of a porch: It was agreed to support this application.", "support"),
    ("31/0412/F 4 Mill Lane - Approved", "Approved"),
    (table(["31/0412/F", "4 Mill Lane", "Erection of a porch", "Objection"], ["", "", "", ""]), "Objection"),
]


@pytest.mark.parametrize(("text", "wording"), COMMENTS)
def test_a_parish_only_comments(text, wording):
    (found,) = applications("Planning", text, meeting=PARISH)
    assert (found.reference, found.site, found.outcome) == ("31/0412/F", "4 Mill Lane", None)
    assert wording in found.outcome_raw


@pytest.mark.parametrize(
    ("title", "text", "meeting"),
    [
        ("Declarations of interest", "31/0412/F - 4 Mill Lane - Councillor Roe knows the applicant.", PLANNING),
        ("Planning appeals", "31/0412/F - 4 Mill Lane - Refused\nRESOLVED that the report be noted.", PLANNING),
        ("Public speaking on application 31/0412/F", "The agent spoke.", PLANNING),
        ("Local validation list", "RESOLVED that the list be approved.", PLANNING),
        ("31/00108 - Mill Lane Depot", "RESOLVED that the sale be approved.", "# Elmbury Borough Council Cabinet"),
        ("Grant applications", "RESOLVED that the application from the Scouts be approved.", PARISH),
    ],
)
def test_items_that_only_mention_applications_have_none(title, text, meeting):
    assert applications(title, text, meeting=meeting) == []


@pytest.mark.parametrize(
    "text",
    [
        "RESOLVED that permission be granted for the porch and be refused for the garage.",
        f"Councillor Roe moved that permission be refused. The motion was carried.\n{GRANTED}",
    ],
)
def test_opposite_outcomes_give_none_and_a_warning(text):
    ctx = Context()
    opening = f"{PLANNING}\nPresent: Councillors Roe and Lee\n**1. Apologies**\nNone."
    minutes = read_minutes(paper_of(opening, "**2. 31/00412/FUL - 4 Mill Lane**", text), ctx)
    assert [one.outcome for one in minutes.items[1].applications] == [None]
    assert "application-outcome-conflict" in [one.code for one in ctx.diagnostics]


def test_a_recommendation_accepted_in_the_narrative():
    text = "The scheme was recommended for refusal.\nMembers approved the recommendation."
    title = "31/00412/FUL - Goat shed and log store, 4 Mill Lane, Overton"
    assert summary(title, text) == [("31/00412/FUL", "4 Mill Lane, Overton", "refused")]


@pytest.mark.parametrize(
    ("rest", "comments"),
    [
        ("No objection. 2.2 31/0500/F Garage at 9 Ash Road. Support.", ["No objection", "Support"]),
        ("No objection. Decisions received: 31/0500/F, garage at 9 Ash Road. Refused.", ["No objection", "Refused"]),
        ("No objection. 29/0100/F was for a garage.", ["No objection"]),
        ("It was shown. A neighbour objected. Support.", ["Support"]),
        ("It was shown. No comments were made by the public. Support.", ["Support"]),
        ("It was shown. Residents and the council objected.", ["Residents and the council objected"]),
    ],
)
def test_each_application_has_the_councils_own_comment(rest, comments):
    found = applications("Planning", f"31/0412/F Porch at 4 Mill Lane. {rest}", meeting=PARISH)
    assert [application.outcome_raw for application in found] == comments


def test_each_application_has_its_own_applicant():
    body = ("**31/0412/F - 4 Mill Lane**", "Applicant: Ms A Roe", GRANTED, "**31/0500/F - 9 Ash Road**", GRANTED)
    assert [application.applicant for application in applications("Applications", *body)] == ["Ms A Roe", None]


@pytest.mark.parametrize(
    "title",
    [
        "Report on an Application for a Premises Licence under the Licensing Act 2003 for The Ash, Mill Lane N99 1AB",
        "The Ash, Mill Lane N99 1AB. Second Hearing",
    ],
)
def test_the_site_is_only_the_premises(title):
    found = summary(title, "RESOLVED that the licence be granted.", meeting=LICENSING)
    assert found == [(None, "The Ash, Mill Lane N99 1AB", "granted")]


def test_the_words_that_introduce_a_proposal_are_not_part_of_it():
    (found,) = applications("31/0412/F - 4 Mill Lane", "The proposal sought permission for a rear porch.", GRANTED)
    assert found.proposal == "a rear porch"


def test_a_reference_or_half_a_postcode_may_look_like_the_number_of_a_paragraph():
    paper = paper_of(PARISH, "**1. Apologies**", "**2. Planning**", "It was resolved that these comments be sent:")
    rows = [("Erection of a porch", "E/31412"), ("Fernlea", None), ("2AB", "HW12")]
    paper.items.extend(Block("paragraph", text, label) for text, label in rows)
    (found,) = read_minutes(paper, Context()).items[-1].applications
    assert (found.reference, found.site) == ("E/31412", "Fernlea HW12 2AB")
