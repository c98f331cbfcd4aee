"""The forms of planning reports: what makes one, where its details are, and what it is called."""

import datetime as dt

import pytest

import agendaparse
from agendaparse.extractors.applications.reports import label_report_applications
from agendaparse.models import AgendaPack, Application, Recommendation, Report, Section, SectionBlock
from agendaparse.pipeline.checks.completeness.applications import check_applications, check_forms
from agendaparse.pipeline.checks.completeness.reports import check_report
from tests.extractors.reports.build import items, report
from tests.support.limits import known_limit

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
        (f"{NUMBER}{DETAILS}Applicant: Ms Roe\n# Site Visit\n2 April 2031{GRANT}", 1),
        (f"{NUMBER}{DETAILS}Applicant: Ms Roe\nTitle: Appeal decision", 0),
        (f"# Appeal decision\n{NUMBER}{DETAILS}Applicant: Ms Roe", 0),
        (f"# {SITE}\nRef: 31/0412/ZZ\nApplicant: Ms Roe\n# Planning History\nNone.", 1),
        (f"# {SITE}\nRef: 31/0412/ZZ\nApplicant: Ms Roe\n# Accounts\nNone.", 0),
        (f"# {SITE}\nRef: 31/0412/ZZ\nAgent: Reed Ltd\n# Recommendation\nThat the sale be approved.", 0),
        (f"Ref: W 31 / 0412\n{DETAILS}", 0),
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
        ("Application No: W 31 / 0412", ["W 31 / 0412"]),
        ("Application No: see page 412", [None]),
        ("Reference: 2031/32", [None]),
        ("Case No: 31/0412/FUL / W12345/02", ["31/0412/FUL"]),
        ("Reference: 5.2", [None]),
        ("Decision\nApplication Nos. 31/0412/FUL", ["31/0412/FUL"]),
        ("| Overton | 561234 157890 | 31/0412/FUL |", ["31/0412/FUL"]),
        (f"Title: Cases\nOVERTON - 310412 - {PORCH} at 4 Mill Lane", ["310412"]),
        ("Title: Cases\nErection of a barn at 4 Mill Lane (plot 310412)", [None]),
        ("Title: Cases\nTelephone - 310412 - weekdays", [None]),
        ("Title: Cases\nErection of 12000 panels at 4 Mill Lane", [None]),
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
        (f"{NUMBER}Address: Fernlea\nProposal Description: Stables", "Fernlea", "Stables"),
        (f"{NUMBER}{SITE}\nProposal Stables", SITE, "Stables"),
        (f"{NUMBER}Ward Street, Overton\nDevelopment {PORCH}", "Ward Street, Overton", PORCH),
        (f"{NUMBER}# Stables and a yard\n# {SITE}", SITE, "Stables and a yard"),
        (f"{NUMBER}# Called in by a member\nWard: Quay\n{SITE}", SITE, None),
        (f"{NUMBER}{PORCH} at 4\nMill Lane, Overton", "4 Mill Lane, Overton", PORCH),
        (f"{NUMBER}Applicant: Ms Roe\nAddress: 9 Ash Road\nProposal: {PORCH} at {SITE}", SITE, PORCH),
        (f"{NUMBER}Applicant: Ms Roe\nAddress: {SITE}\nProposal: {PORCH}", SITE, PORCH),
        (f"{NUMBER}Applicant: Ms Roe\nSite: {SITE}\nProposal: Porch at Hill Farm", SITE, "Porch at Hill Farm"),
        (f"{NUMBER}Address: {SITE}\nProposal: Porch at Hill Farm", SITE, "Porch at Hill Farm"),
        (f"{NUMBER}Site: Elms\nAgent: Reed\nAddress: {SITE}\nProposal: Porch at Mill", "Elms", "Porch at Mill"),
        (f"{NUMBER}Title: Cases\nMs Roe, 9 Ash Road\n{PORCH} at Quay Ltd, Mill Lane", "Quay Ltd, Mill Lane", PORCH),
        (f"{NUMBER}Title: Cases\nQuay Ltd, Mill Lane\n{PORCH}", "Quay Ltd, Mill Lane", PORCH),
        (f"{NUMBER}Title: Cases\n{SITE}\n{PORCH} at Hill Farm", SITE, PORCH),
        (f"{NUMBER}Visit at 10\nSite: Fernlea", "Fernlea", None),
        (f"{NUMBER}Called in by a member\n{SITE}", SITE, None),
        (f"{NUMBER}# 14 DWELLINGS WITH PARKING\n{SITE}", SITE, "14 DWELLINGS WITH PARKING"),
        (f"{NUMBER}# 4 Erection of flats\n{SITE}", SITE, "Erection of flats"),
        (f"{NUMBER}Proposal: HAY STORE AT 4 MILL LANE", "4 MILL LANE", "HAY STORE"),
        (f"{NUMBER}Site: {SITE}\nProposed hours:\nThe proposed use is quiet.", SITE, None),
        (f"{NUMBER}Applicant\nApplication\nAddress\nPurpose of Report\nMs Roe\n{PORCH}\n{SITE}", SITE, PORCH),
        (f"{NUMBER}# Summary\nPermission is sought by Ms Roe for a porch at {SITE}.", SITE, "a porch"),
        (f"{NUMBER}{SITE}\n# Summary\nThe application for a porch at 9 Ash Road was refused.", SITE, None),
        (f"{NUMBER}{SITE}\n# Summary\nThe application is for members to decide.", SITE, None),
        (f"{NUMBER}Fernlea HN1 4AB", "Fernlea HN1 4AB", None),
        (f"{NUMBER}Roe, Lee\n9 Ash Road", "9 Ash Road", None),
        (f"{NUMBER}{SITE}\nStables and a yard", SITE, "Stables and a yard"),
        (f"{NUMBER}{SITE}\nWard: Quay\nCalled in by a member", SITE, None),
        (f"{NUMBER}{SITE}\nQuay Estates Limited", SITE, None),
        (f"{NUMBER}{SITE}\nin the parish of Overton", SITE, None),
        (f"{NUMBER}{SITE}\nReferral: by a member", SITE, None),
        (f"{NUMBER}{SITE}\nItem for decision", SITE, None),
        known_limit(
            f"{NUMBER}Proposal: {PORCH}\nNorthern Gateway",
            "Northern Gateway",
            PORCH,
            reason="An unlabelled site that is only a name is missing, with a warning, unless it follows the number.",
        ),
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
        ("Applicant: Reed Ltd on behalf of Ms Roe", "Ms Roe"),
        ("Applicant/Agent: Reed Ltd\nOn behalf of: Ms Roe", "Ms Roe"),
        ("| Applicant: | Agent: |\n| Ms Roe | Reed Ltd |\n| 9 Ash Road | 3 Bank Street |", "Ms Roe"),
        ("| Ward | Agent |\n| Quay | Reed Ltd |\n| Applicant: | Ms Roe |", "Ms Roe"),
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
        (f"# Site Address {SITE}", SITE),
        ("# Addendum Report", "Addendum Report"),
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
        (f"| Planning Committee on | 9 July 2031 |\n| Item No | 3 |\n| Ward | Quay |\n{DETAILS}", True),
        (f"| Overton | 9 July 2031 | 31/0412/FUL |\n{DETAILS}", False),
        (f"| Planning Committee | 9 July 2031 | 31/0412/FUL |\n{DETAILS}", True),
        (f"| Received on | 9 July 2031 |\n| Item No | 3 |\n| Ward | Quay |\n{DETAILS}", False),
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


HISTORY = "# Planning History\nNone.\n"


@pytest.mark.parametrize(
    ("advice", "outcome"),
    [
        ("Recommendation Approve", "granted"),
        (f"{HISTORY}# Recommendation\nPERMISSION", "granted"),
        (f"Recommendation: Defer\n{HISTORY}{GRANT}", "deferred"),
        ("Recommendation Recommend refusal", "refused"),
        ("Agent:\nWard:\nRecommendation:\nRefuse", "refused"),
        ("# Summary\nIt is small and is recommended for approval.", "granted"),
        (f"{HISTORY}# RECOMMENDATION A\nGrant permission.", "granted"),
        ("# RECOMMENDATION TO PERMIT\nThe map is not to scale.", "granted"),
        (f"{HISTORY}Recommendation Approve\nRecommendation Refuse", None),
        (f"{HISTORY}Recommendation of the Highway Authority: Refuse", None),
        (f"{HISTORY}Recommendation at the last meeting was to refuse permission.", None),
        (f"{HISTORY}Recommendation by the Parish Council\nRefuse", None),
        (f"# Summary\nOfficers recommend approval.\n{HISTORY}Recommendation Refuse", "granted"),
        (f"# Consultations\nThe parish wrote.\nRecommendation: Refuse\n# Design\nIt is good.{GRANT}", "granted"),
        (f"{HISTORY}# Recommendation\nRefuse", "refused"),
    ],
)
def test_the_officers_advice_is_found_under_any_heading(advice, outcome):
    assert values(f"{NUMBER}{DETAILS}{advice}", "outcome") == [outcome]


@pytest.mark.parametrize(
    ("site", "below", "is_joined"),
    [
        ("Fernlea, Long", "Pound Lane, Overton", True),
        ("Fernlea HN1 4AB", "Pound Lane, Overton", False),
        ("4 Mill Lane", "Overton HN1 4AB", True),
        ("4 Mill Lane, Overton", "Town Hall, High Street", False),
        ("Fernlea", "9 Ash Road", False),
        ("Fernlea", "Extension To Barn, Yard", False),
        ("Fernlea", "Division: Castle Hill, Overton", False),
        ("Fernlea", "Ward: Castle Hill, Overton", False),
        ("Fernlea", "Ms Roe, Pound Lane", False),
        ("Fernlea", "Ward: Quay\nPound Lane, Overton", False),
    ],
)
def test_an_address_continues_on_the_next_line(site, below, is_joined):
    (found,) = label_report_applications(items(f"{NUMBER}Site: {site}\n{below}"), None, {}, [])
    assert found.site == (f"{site} {below}" if is_joined else site)


@pytest.mark.parametrize(
    ("below", "site"),
    [
        ("in the Borough of Harn", "North Bank"),
        ("Stage 2", None),
        ("Stage 2\nin the Borough of Harn", None),
    ],
)
def test_a_name_above_its_borough_is_the_site(below, site):
    (found,) = label_report_applications(items(f"North Bank\n{below}\n{NUMBER}{PORCH}"), "North Bank", {}, [])
    assert found.site == site


def test_the_next_label_is_not_the_value_of_an_empty_field():
    (found,) = label_report_applications(items(NUMBER + DETAILS), None, {"Applicant": "Address"}, [])
    assert found.applicant is None


@pytest.mark.parametrize(("top", "title"), [("# Deed of Release", "Deed of Release"), ("", SITE)])
def test_a_report_on_a_deed_keeps_any_title(top, title):
    text = f"{top}\n{NUMBER}Proposal: {PORCH} at {SITE}\n# Recommendation\nThat the deed be sealed."
    assert report(text).title == title


def test_a_form_without_colons_is_read_from_wrapped_text():
    works = (
        "Use of the yard for the storage of boats and trailers and for the\n"
        "repair of nets and pots on weekdays and on Saturday mornings in summer."
    )
    text = f"Application Nos. 31/0412/FUL\nSite Address {SITE}\nProposal {works}\nApplicant Quay Homes Ltd\nWard Elm\n"
    (found,) = agendaparse.parse(f"{text}\nRecommended No objection.".encode()).reports[0].applications
    assert (found.site, found.applicant, found.outcome_raw) == (SITE, "Quay Homes Ltd", "No objection")
    assert found.proposal.endswith("in summer")


@pytest.mark.parametrize(
    ("below", "reason"),
    [
        ("# Reasons\nIt is needed.", "It is needed."),
        ("Reason: To save time.", None),
        ("# Reason\nTo save time.\n2. Use brick.\n# Reason\nTo match.", None),
    ],
)
def test_one_heading_below_the_conditions_gives_the_reason_for_the_advice(below, reason):
    text = f"Title: Pier\n# Recommendation\nApprove subject to these conditions:\n1. Start soon.\n{below}"
    assert report(text).reason_for_recommendation == reason


@pytest.mark.parametrize(
    ("top", "committee"),
    [
        ("| Harbour Panel on | 9 July 2031 |\n| Item No | 3 |\n| Ward | Quay |", "Harbour Panel"),
        ("| Harbour Panel on | 9 July 2031 |\n| Item No | 3 |\n| Date | 1 August 2031 |", None),
        ("Meeting on\n9 July 2031\nHarbour Panel on\n9 July 2031", "Harbour Panel"),
        ("Harbour Panel on\n9 July 2031", "Harbour Panel"),
    ],
)
def test_a_committee_may_be_the_label_of_the_date(top, committee):
    assert report(f"{top}\n{NUMBER}{DETAILS}").committee == committee


def test_a_label_inside_a_cell_does_not_end_a_schedule():
    text = "| Reference | Site | Proposal | Recommendation |\n| 31/0412/FUL | Fernlea | Porch Ward: Quay | Refuse |"
    assert values(text, "outcome") == ["refused"]


@pytest.mark.parametrize("printed", ["01632 960111", "01632 960111 (204)"])
def test_the_officers_number_has_no_stray_bracket(printed):
    line = f"Tel: {printed}" if "(" in printed else f"Ext: 4410 (Tel: {printed})"
    assert report(f"Title: Pier{GRANT}\n# Contact\nJo Reed\n{line}").contact_officers[0].telephone == printed


def test_reasons_below_conditions_in_legal_advice_are_not_the_reports():
    text = f"Title: Pier{GRANT}\n# Legal Implications\n## Conditions\nKeep them clear.\n## Reasons\nGive them."
    assert report(text).reason_for_recommendation is None


def test_a_wrapped_proposal_may_cite_an_earlier_application():
    works = "Variation of condition 2 to allow longer opening hours at weekends, imposed on\nApplication 29/0100/FUL"
    pack = agendaparse.parse(f"{NUMBER}\nSite: {SITE}\n\nProposal: {works}\n{GRANT}".encode())
    assert [found.proposal for found in pack.reports[0].applications] == [works.replace("\n", " ")]


FORM = f"31/0500\n{SITE}\n{PORCH}\n"


@pytest.mark.parametrize(
    ("kind", "text", "known", "is_flagged"),
    [
        ("other", FORM, [], True),
        ("other", f"Ref: 31/0500\n{DETAILS}", [], True),
        ("other", FORM, ["31/0500"], False),
        ("other", f"31/0500\n{SITE}", [], False),
        ("other", f"31/0500\n{PORCH}", [], False),
        ("other", f"I am writing to you again about the hedge in {FORM}", [], False),
        ("report", f"Recommendation\n{FORM}Recommendation", ["31/0412"], True),
        ("report", f"Recommendation\n{FORM}Recommendation", [], False),
        ("minutes", f"Recommendation\n{FORM}Recommendation", ["31/0412"], False),
        ("report", f"{FORM}Recommendation", ["31/0412"], False),
        ("report", f"Recommendation\nSite History\n{FORM}Recommendation", ["31/0412"], False),
    ],
)
def test_a_form_that_gave_no_application_is_flagged(kind, text, known, is_flagged):
    paper = Section(kind=kind, blocks=[SectionBlock(kind="paragraph", text=line) for line in text.splitlines()])
    reports = [Report(applications=[Application(reference=number)]) for number in known]
    assert len(list(check_forms(AgendaPack.model_construct(sections=[paper], reports=reports)))) == is_flagged


def test_a_form_that_is_not_recognised_as_a_report_needs_review():
    assert agendaparse.parse(FORM.replace("31/0500", "HN/31/050").replace("\n", "\n\n").encode()).quality.needs_review


def test_a_row_without_a_colon_may_follow_an_empty_answer():
    rows = f"Extension of time agreed in writing with the applicant or with the agent N/a\nProposal {PORCH}"
    pack = agendaparse.parse(f"{NUMBER}\nSite: {SITE}\n\n{rows}\n{GRANT}".encode())
    assert pack.reports[0].applications[0].proposal == PORCH


@pytest.mark.parametrize(
    ("name", "works", "site", "proposal"),
    [
        ("The Red Lion", "Pergola at rear, Mill Lane frontage", "The Red Lion", "Pergola at rear, Mill Lane frontage"),
        ("Fernlea", f"{PORCH} on land behind 4 Mill Lane", "Fernlea", f"{PORCH} on land behind 4 Mill Lane"),
        ("Overton", f"{PORCH} at {SITE}", SITE, PORCH),
        ("Overton", f"{PORCH} at 4 Mill Lane HN1 4AB", "4 Mill Lane HN1 4AB", PORCH),
        ("Reed Ltd", f"{PORCH} at 4 Mill Lane", "4 Mill Lane", PORCH),
    ],
)
def test_only_a_full_address_in_the_proposal_replaces_the_name_beside_the_number(name, works, site, proposal):
    (found,) = report(f"# 31/0412/FUL - {name}\nProposal: {works}{GRANT}").applications
    assert (found.site, found.proposal) == (site, proposal)
