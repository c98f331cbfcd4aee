"""The forms of planning reports: what makes one, where its details are, and what it is called."""

import datetime as dt

import pytest

from agendaparse.checks.completeness.applications import check_applications
from agendaparse.checks.completeness.reports import check_report
from agendaparse.extractors.applications import label_report_applications
from agendaparse.models import Application, Recommendation, Report, SectionBlock
from tests.extractors.reports.build import items, report

SITE = "Fernlea, Pound Lane"
PORCH = "Erection of a porch"
NUMBER = "Application No: 31/0412/FUL\n"
DETAILS = f"Site: {SITE}\nProposal: {PORCH}\n"
GRANT = "\n# Recommendation\nThat planning permission be granted."
APPROVE = "\n# Recommendation\nThat the application be approved."


def values(text, field):
    return [getattr(application, field) for application in report(text).applications]


@pytest.mark.parametrize(
    ("text", "count"),
    [
        (f"# {SITE}\nRef: 31/0412/ZZ{GRANT}", 1),
        (f"# {PORCH}\nRef: 31/0412/ZZ\nCase Officer: Jo Reed", 1),
        (f"# {SITE}\nRef: 31/0412/ZZ\nAgent: Reed Ltd", 1),
        (f"Planning Committee\n# {SITE}\nRef: 31/0412/ZZ\nApplicant: Ms Roe", 1),
        (f"Planning Committee\n# {SITE}\nRef: 31/0412/ZZ{APPROVE}", 1),
        (f"# {SITE}\nRef: 31/0412/ZZ\nType: Premises licence", 1),
        (f"# {SITE}\nRef: 31/0412/ZZ\nRecommendation: Hear the application for a premises licence", 1),
        (f"Ref: 31/0412/ZZ\n{DETAILS}", 1),
        (f"Site: 4 Mill Lane\nProposal: {PORCH}{GRANT}", 1),
        (f"Subject: {PORCH}\nApplicant: Ms Roe{GRANT}", 1),
        ("Subject: Licensing Act 2003: The Ash, First Floor, 4 Mill Lane", 1),
        (f"Grant Applications Panel\n# {SITE}\nRef: 31/0412/ZZ\nApplicant: The Scouts{APPROVE}", 0),
        (f"Planning Committee\n# {SITE}\nRef: 31/0412/ZZ\n# Recommendation\nThat the brief be approved.", 0),
        (f"Planning Committee\n# {SITE}\nRef: 31/0412/ZZ\n# Recommendation\nThat the application be noted.", 0),
        (f"# {SITE}\nRef: 31/0412\n# Recommendation\nTo sell it after the grant of planning permission.", 0),
        (f"Ref: 31/0412/ZZ\nSite: {SITE}", 0),
        (f"Ref: 31/0412/ZZ\nProposal: {PORCH}", 0),
        (f"Ref: 31/0412/ENF\n{DETAILS}Case Officer: Jo Reed", 0),
        ("Subject: 4 Mill Lane\nCase Officer: Jo Reed", 0),
        (f"Subject: Licence for huts\nProposal: {PORCH}\nApplicant: Ms Roe", 0),
        ("Subject: Licence for huts\nSite: The beach", 0),
        (f"31/0412/FUL {PORCH}\n31/0500/FUL Erection of a shed", 2),
        (f"21/0412/FUL\n{PORCH} - withdrawn\n31/0500/FUL\nErection of a shed", 0),
        (f"Title: Planning application\nSite: 4 Mill Lane\nProposal: {PORCH}", 1),
        (f"Title: Capital bid\nSite: 4 Mill Lane\nProposal: {PORCH}", 0),
        (f"Title: Planning application\nSite: 4 Mill Lane\n{PORCH}", 0),
        (f"Site: 4 Mill Lane\nProposal: {PORCH}\n# Background\nIt is small.{GRANT}", 1),
        (f"Title: Appeal decision\n{NUMBER}{DETAILS}", 0),
        ("| Application | Address |\n| 31/0412/FUL | 4 Mill Lane |\n| 31/0500/FUL | 9 Ash Road |", 0),
    ],
)
def test_an_application_is_recognised_by_what_the_report_is(text, count):
    assert len(report(text).applications) == count


@pytest.mark.parametrize(
    ("top", "references"),
    [
        ("App.No: 310412 (PPP)", ["310412"]),
        ("Application No: P/2031 /0412", ["P/2031 /0412"]),
        ("Report No: 31/0057/IC", ["31/0057/IC"]),
        (f"Title: 310412 - {SITE}", ["310412"]),
        (f"| Report No | PL/2031/45 |\n{NUMBER}", ["31/0412/FUL"]),
        (f"hearing report R&D/4120/02\n{NUMBER}", ["31/0412/FUL"]),
        (f"| Drawing numbers: | 31/1254/A |\n| Ward: | Quay |\n{NUMBER}", ["31/0412/FUL"]),
        (f"{NUMBER}File Reference: C/PL/KR1200/AB", ["31/0412/FUL"]),
        (f"{NUMBER}31/0412/FUL", ["31/0412/FUL"]),
        (f"{NUMBER}Related cases\n29/0100/FUL Garage", ["31/0412/FUL"]),
        (f"{NUMBER}29/0100/FUL was for a garage.", ["31/0412/FUL"]),
        (f"{NUMBER}Revised scheme (29/0100/FUL)", ["31/0412/FUL"]),
        ("Previous item: none\n# Overton\n31/0412/FUL", ["31/0412/FUL"]),
        ("Application for Planning Permission 31/0412/FUL", ["31/0412/FUL"]),
        ("PDU/0553/01\nplanning application no. 310412", ["310412"]),
        ("PDU/0553/01\nApplication No: 310412", ["310412"]),
        ("31/0412\nPDU/0553/01", ["31/0412"]),
        ("31/0412/FUL\nFile Ref: PDU/0553/01", ["31/0412/FUL"]),
        ("Application No: 31/0412\nFile Ref: PDU/0553/01", ["31/0412"]),
        ("Grid Reference: 412300", [None]),
    ],
)
def test_the_reference_is_the_applications_own_number(top, references):
    assert values(f"{top}\nSite: 4 Mill Lane\nProposal: {PORCH}{GRANT}", "reference") == references


@pytest.mark.parametrize(
    ("text", "site", "proposal"),
    [
        (f"{NUMBER}# LOCATION AND DESCRIPTION OF PROPOSAL\n{SITE}\n{PORCH}", SITE, PORCH),
        (f"{NUMBER}Property: {SITE}\nWorks: {PORCH}", SITE, PORCH),
        (f"{NUMBER}{PORCH}\nAT {SITE}", SITE, PORCH),
        (f"{NUMBER}Site {SITE}\nProposal {PORCH}", SITE, PORCH),
        (f"{NUMBER}Development Proposed: {PORCH} at {SITE}", SITE, PORCH),
        (f"{NUMBER}Site: {SITE}\nProposal: {PORCH} at Mill Barn", SITE, f"{PORCH} at Mill Barn"),
        (f"{NUMBER}Development: Minor\nFull planning permission\n{PORCH}. New gates", None, f"{PORCH}. New gates"),
        (f"{NUMBER}{PORCH} at Easter", None, f"{PORCH} at Easter"),
        (f"31/0412/FUL - Overton\n{PORCH} at {SITE}", SITE, PORCH),
        (f"31/0412/FUL - Quay Homes\n{PORCH}", None, PORCH),
        ("31/0412/FUL - Fernlea", "Fernlea", None),
        (f"{NUMBER}# Summary\n{DETAILS}", SITE, PORCH),
        (f"{NUMBER}{PORCH}\n# Planning History\nSite: {SITE}", None, PORCH),
        (f"{NUMBER}{SITE}\n{PORCH}\n# 1. Proposal\n1.1 It would be of brick.", SITE, PORCH),
        (f"{NUMBER}Applicant: Ms Roe\nAddress: 9 Ash Road\n{DETAILS}", SITE, PORCH),
        (f"{NUMBER}Agent: Reed Ltd\n9 Ash Road\nWard: Quay\n{SITE}", SITE, None),
        (f"{NUMBER}Agent: Reed Ltd\n# {SITE}", SITE, None),
        (f"Town Hall, Bank Street\nThis paper is public.\n31/0412/FUL\n{SITE}", SITE, None),
        (f"{PORCH}\n{SITE}\n{NUMBER}", SITE, PORCH),
        (f"{NUMBER}{PORCH}\nThese neighbours were told.\n9 Ash Road", None, PORCH),
        (f"{NUMBER}Site Visit\n9 July 2031\nCastle Hill\nLand at Overton", "Land at Overton", None),
        (f"{NUMBER}{SITE}\n# Background\nIt is old.\n# Proposal\nIt is small.", SITE, None),
        (f"{NUMBER}Background papers: none\n{SITE}", SITE, None),
        (f"{NUMBER}Ward: Site 9 Ash Road\n{PORCH}", None, PORCH),
        (f"{NUMBER}Proposal: {SITE}", SITE, SITE),
        (f"# 9 Ash Road\nRemoval of a wall\n31/0412/FUL - {PORCH} at {SITE}", SITE, PORCH),
        (
            f"{NUMBER}Land to be known as Quay\nExtension to be built",
            "Land to be known as Quay",
            "Extension to be built",
        ),
        (f"{NUMBER}{SITE}\nCopies at the library\n{PORCH}", SITE, PORCH),
        (f"{NUMBER}Fernlea HN1 4AB", "Fernlea HN1 4AB", None),
        (f"{NUMBER}Roe, Lee\n9 Ash Road", "9 Ash Road", None),
        (f"{NUMBER}{SITE}\nStables and a yard", SITE, "Stables and a yard"),
        (f"{NUMBER}{SITE}\nWard: Quay\nCalled in by a member", SITE, None),
        (f"{NUMBER}{SITE}\nQuay Estates Limited", SITE, None),
        (f"{NUMBER}{SITE}\nin the parish of Overton", SITE, None),
        (f"{NUMBER}{SITE}\nReferral: by a member", SITE, None),
        (f"{NUMBER}{SITE}\nItem for decision", SITE, None),
    ],
)
def test_details_are_read_by_their_label_or_else_their_shape(text, site, proposal):
    (application,) = report(f"{text}\nTitle: Planning report{GRANT}").applications
    assert (application.site, application.proposal) == (site, proposal)


@pytest.mark.parametrize(
    ("printed", "applicant"),
    [
        ("Applicant(s) Name: Ms Roe", "Ms Roe"),
        ("Applicant Ms Roe", "Ms Roe"),
        ("FOR Ms Roe", "Ms Roe"),
        ("Applicant: Ms Roe\nMill Cottage", "Ms Roe"),
        ("Agent / Applicant: Ms Roe", "Ms Roe"),
        ("Agent: Reed Ltd\nOn behalf of: Ms Roe", "Ms Roe"),
        ("Ward: Quay\nOn behalf of: Ms Roe", None),
        ("Agent: Reed Ltd\nWard: Quay", None),
        ("Agent / Applicant: Reed Ltd / Ms Roe", None),
        ("| Agent | Reed Ltd |\n| On behalf of | Ms Roe |", "Ms Roe"),
        ("For Decision", None),
    ],
)
def test_the_applicant_is_never_the_agent(printed, applicant):
    assert values(f"{NUMBER}{DETAILS}{printed}{GRANT}", "applicant") == [applicant]


@pytest.mark.parametrize(
    ("advice", "raw"),
    [
        ("# Summary\nIt is small. The officers recommend approval.", "The officers recommend approval"),
        ("# Recommendation\nApprove on these terms:\n1. Start soon.\n2. Use brick.", "Approve on these terms"),
        ("Recommendation: Grant with the following conditions 1. Use brick.", "Grant with the following conditions"),
        ("Recommendation: Approve without condition 2.", "Approve without condition 2"),
        ("Recommendation: PERMISSION subject to conditions", "PERMISSION subject to conditions"),
    ],
)
def test_the_printed_outcome_ends_before_the_next_clause(advice, raw):
    (application,) = report(f"{NUMBER}{DETAILS}{advice}").applications
    assert (application.outcome, application.outcome_raw) == ("granted", raw)


@pytest.mark.parametrize(
    ("advice", "outcomes"),
    [
        ("[A] Approve [B] Refuse", ["granted", "refused"]),
        ("That 31/0413/ADV be refused.", [None, "refused"]),
        ("That 31/0413/ADV be refused. That permission be granted.", ["granted", "refused"]),
        ("Grant one. Refuse the other.", [None, None]),
        ("Refuse, as it harms a listed building.", ["refused", "refused"]),
        ("That 31/0412/FUL as amended and 31/0413/ADV be refused.", ["refused", "refused"]),
    ],
)
def test_linked_applications_never_take_each_others_outcome(advice, outcomes):
    text = f"Ref: [A] 31/0412/FUL\nRef: [B] 31/0413/ADV\n{DETAILS}# Recommendation\n{advice}"
    assert values(text, "outcome") == outcomes


@pytest.mark.parametrize(
    ("text", "outcomes"),
    [
        ("{first}\n{mill}\nRecommendation: Approve\n{second}\n{ash}\nRecommendation: Refuse", ["granted", "refused"]),
        ("{mill}\n{first}\nRecommendation: Approve\n{ash}\n{second}\nRecommendation: Refuse", ["granted", "refused"]),
        ("{first}\n{mill}\nRecommendation: Approve\n{second}\n{ash}", ["granted", None]),
        ("{first}\n{mill}\n{second}\n{ash}\nRecommendation: Refuse", [None, "refused"]),
        ("Site: Overton\n{first}\n{mill}\n{second}\n{ash}\nRecommendation: Refuse", [None, "refused"]),
        ("{first}\n{mill}\n{second}\n{ash}\nRecommendation: Approve {first}. Refuse {second}.", ["granted", "refused"]),
    ],
)
def test_applications_on_different_sites_share_nothing(text, outcomes):
    text = text.format(first="31/0412/FUL", second="31/0500/FUL", mill="Site: 4 Mill Lane", ash="Site: 9 Ash Road")
    assert values(text, "site") == ["4 Mill Lane", "9 Ash Road"]
    assert values(text, "outcome") == outcomes


@pytest.mark.parametrize(
    ("top", "title"),
    [
        ("# SITE INFORMATION", SITE),
        ("# APPLICATION: 31/0412/FUL", SITE),
        ("Title: Called-in case", "Called-in case"),
        (f"# Application: 31/0412/FUL {SITE}", f"Application: 31/0412/FUL {SITE}"),
        ("# Works at Fernlea", "Works at Fernlea"),
        ("# Overton 31/0412/FUL", "Overton 31/0412/FUL"),
        (f"# {PORCH}", PORCH),
    ],
)
def test_a_report_without_a_title_is_named_after_its_site(top, title):
    assert report(f"{top}\n{NUMBER}{DETAILS}{GRANT}").title == title


def test_the_last_entry_of_an_index_takes_nothing_from_the_report_below():
    text = f"31/0412/FUL - 4 Mill Lane\n31/0500/FUL - 9 Ash Road\n{NUMBER}Proposal: {PORCH}{GRANT}"
    assert not any(case.outcome for case in report(text).applications if case.reference == "31/0500/FUL")


@pytest.mark.parametrize(
    ("number", "found"),
    [(NUMBER, ("31/0412/FUL", "Revised porch (29/0100/FUL)")), ("", ("29/0100/FUL", "Revised porch"))],
)
def test_a_number_in_the_proposal_is_the_reference_only_if_there_is_no_other(number, found):
    (application,) = report(f"Proposal: Revised porch (29/0100/FUL)\n{number}Site: {SITE}").applications
    assert (application.reference, application.proposal) == found


@pytest.mark.parametrize(
    ("in_title", "site"),
    [
        ("4 Mill Lane and Barn", "4 Mill Lane and Barn"),
        ("Update", "4 Mill Lane"),
        ("4 Mill Lane 31/0412/FUL Porch", "4 Mill Lane"),
    ],
)
def test_an_address_that_wraps_inside_the_title_is_whole(in_title, site):
    (found,) = label_report_applications(items(f"{NUMBER}Address: 4 Mill Lane"), f"Address: {in_title}", {}, [])
    assert found.site == site


def test_the_field_below_the_site_does_not_continue_the_title():
    blocks = [SectionBlock(kind="paragraph", text=text) for text in ("Location 4 Mill Lane", "Applicant Ms Roe")]
    warnings = check_report(Report(title="4 Mill Lane", applications=[Application(site="4 Mill Lane")]), blocks)
    assert "value-implausible" not in [warning.code for warning in warnings]


def test_a_listed_proposal_continues_after_a_line_break():
    text = f"31/0412/FUL\nErection of a mast of\n12.5 Metres\n31/0413/FUL\nRemoval of sign A and\nSite: {SITE}"
    assert values(text, "proposal") == ["Erection of a mast of 12.5 Metres", "Removal of sign A and"]


def test_an_unlabelled_site_names_a_report_with_no_other_line():
    assert report(f"{NUMBER}Proposal: {PORCH} at {SITE}").title == SITE


def test_advice_without_an_outcome_is_kept_as_printed():
    assert values(f"{NUMBER}{DETAILS}# Recommendation\nHear the parties.", "outcome_raw") == ["Hear the parties"]


def test_listed_building_consent_has_its_own_outcome():
    text = f"Ref: 31/0412/FUL and 31/0413/LBC\n{DETAILS}Recommendation: Refuse. Grant listed building consent."
    assert values(text, "outcome") == ["refused", "granted"]


def test_the_agendas_title_outranks_the_site():
    assert report(f"# Northern Gateway\n{NUMBER}{DETAILS}", title="Northern Gateway").title == "Northern Gateway"


def test_a_line_that_loses_to_the_site_stays_in_the_content():
    assert "Northern Gateway" in str(report(f"# Northern Gateway\n{NUMBER}{DETAILS}").model_dump()["content"])


def test_a_report_on_two_sites_keeps_its_title():
    text = f"# Late cases\n31/0412/FUL - {PORCH} at 4 Mill Lane\n31/0500/FUL - {PORCH} at 9 Ash Road"
    assert report(text).title == "Late cases"


@pytest.mark.parametrize(
    ("heading", "site", "item"),
    [("18 Mill Lane", "18 Mill Lane", None), ("5 Land at Mill Lane", "Land at Mill Lane", "5")],
)
def test_a_house_number_is_not_the_number_of_the_item(heading, site, item):
    found = report(f"{NUMBER}# {heading}\nApplicant: Ms Roe{GRANT}")
    assert (found.title, found.applications[0].site, found.agenda_item) == (site, site, item)


@pytest.mark.parametrize(
    ("text", "is_dated"),
    [
        (f"9 July 2031\n{NUMBER}{DETAILS}", True),
        (f"{NUMBER}# Planning Committee\n9 July 2031\n{DETAILS}", True),
        ("Ward: Quay\n# Mooring Fees\n9 July 2031\nReport of: Clerk", True),
        (f"{NUMBER}{DETAILS}Date: Plans Received: 9 July 2031", False),
        ("Title: Pier\nCommittee: Site Visit Panel - 9 July 2031", True),
        (f"{NUMBER}# Inspected\n9 July 2031\n{DETAILS}", False),
        (f"{NUMBER}{DETAILS}{GRANT}\n# Drawings\nAmended site plan\n9 July 2031", False),
    ],
)
def test_a_date_among_the_details_is_not_the_reports(text, is_dated):
    assert report(text).date == (dt.date(2031, 7, 9) if is_dated else None)


ON_SITE = {"applications": [Application(site="4 Mill Lane")]}


@pytest.mark.parametrize(
    ("fields", "lines", "lost"),
    [
        ({"recommendations": [Recommendation(text="Refuse planning permission")]}, [], "the application"),
        ({"committee": "Planning Committee", "header": {"Applicant": "Ms Roe"}}, [], "the application"),
        ({"title": "31/0412/FUL"}, [], "the application"),
        ({"applications": [Application(reference="31/0412/FUL")]}, [], "site"),
        (
            ON_SITE,
            ["Site: 4 Mill Lane", "Proposal: Porch", "Site\t9 Ash Road", "Proposal\tShed"],
            "another application",
        ),
        (ON_SITE, ["Site: 4 Mill Lane", "Proposal: Porch", "Proposal: Shed"], None),
        (ON_SITE, ["Site: 4 Mill Lane", "Proposal: Porch", "Address: 9 Ash Road"], None),
        ({"committee": "Grants Panel", "header": {"Applicant": "Ms Roe"}}, [], None),
        ({"committee": "Planning Committee", "header": {"Ward": "Quay"}, "reference": "31/0412"}, [], None),
        ({"title": "Appeal on 31/0412/FUL"}, [], None),
    ],
)
def test_a_lost_application_is_flagged(fields, lines, lost):
    warnings = check_applications(Report(**fields), lines)
    assert [warning.message.partition(": ")[2].partition(".")[0] for warning in warnings] == ([lost] if lost else [])
