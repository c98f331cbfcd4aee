"""Title blocks in the forms councils print them."""

import datetime as dt

import pytest

from agendaparse import parse_text
from agendaparse.grammar.reports.title_lines import without_presenter
from tests.extractors.reports import build

LABELLED = """
# Winter Gritting of Footways
Highways Committee - 4 November 2031
Report of: Head of Streets
Status: For Decision
Also considered by: Cabinet - 9 December 2031
Key Decision: No
# Introduction
1 The Council grits 40 km of footway.
"""
FROM_TO = """
| From: | Ada Brook, Cabinet Member for Streets |
| To: | Highways Committee - 4 November 2031 |
| Subject: | Winter Gritting of Footways |
| Decision no: | 31/00042 |
| Classification: | Unrestricted |
| Past Pathway of report: | Cabinet – 9 December 2031 |
| Key Decision: | No |
# 1. Introduction
1.1 The Council grits 40 km of footway.
"""
CAPITALS = """
REPORT TO: HIGHWAYS COMMITTEE
DATE: 4 NOVEMBER 2031
TITLE: Winter Gritting of Footways
WARD(S): ALL
REPORT OF: HEAD OF STREETS
KEY DECISION: NO
# 1. PURPOSE OF THE REPORT
1.1 To agree the routes.
"""
GRID = """
| Item No. | Classification: | Date: | Meeting Name: |
| 7 | Open | 4 November 2031 | Highways Committee |
| Report title: | Winter Gritting of Footways |
| Ward(s) or groups affected: | All |
| From: | Head of Streets |
# RECOMMENDATION
1. That the routes be agreed.
"""
ONE_LINE = """
# Winter Gritting of Footways
Report to: Highways Committee Report by: Head of Streets Date: 4 November 2031
# Introduction
The Council grits 40 km of footway.
"""
UNLABELLED = """
AGENDA ITEM NO. 7
# REPORT TO HIGHWAYS COMMITTEE
4 NOVEMBER 2031
REPORT OF THE HEAD OF STREETS
# WINTER GRITTING OF FOOTWAYS
# 1. PURPOSE OF REPORT
1.1 To agree the routes.
"""


@pytest.mark.parametrize("text", [LABELLED, FROM_TO, CAPITALS, GRID, ONE_LINE, UNLABELLED])
def test_every_style_gives_the_same_report(text: str) -> None:
    found = build.report(text)
    assert found.title is not None
    assert found.title.casefold() == "winter gritting of footways"
    assert found.committee is not None
    assert found.committee.casefold() == "highways committee"
    assert found.date == dt.date(2031, 11, 4)
    assert found.author is not None


def test_fields_of_labels() -> None:
    found = build.report(FROM_TO)
    assert found.reference == "31/00042"
    assert found.classification == "Unrestricted"
    assert found.key_decision is False
    assert [(c.body, c.date) for c in found.also_considered_by] == [("Cabinet", dt.date(2031, 12, 9))]
    assert list(found.header) == [
        "From", "To", "Subject", "Decision no", "Classification", "Past Pathway of report", "Key Decision",
    ]  # fmt: skip


def test_a_header_row_names_the_cells_below_it() -> None:
    found = build.report(GRID)
    assert found.header["Item No."] == "7"
    assert (found.agenda_item, found.classification, found.wards) == ("7", "Open", "All")


def test_an_unknown_label_stays_in_the_header() -> None:
    found = build.report(
        "| Report to: | Cabinet |\n| Date: | 4 May 2031 |\n| Lighthouse: | North |\n# Introduction\nText."
    )
    assert found.header["Lighthouse"] == "North"


def test_a_title_may_start_with_words_that_are_a_label_elsewhere() -> None:
    found = build.report("| Report Title: | Corporate Plan: Progress |\n| Report of: | Leader |\n# Introduction\nText.")
    assert found.title == "Corporate Plan: Progress"


def test_a_label_may_depend_on_the_previous_answer() -> None:
    found = build.report(
        "| Subject: | Trees |\n| Report of: | Head |\n| Are wards affected? | Yes |\n"
        "| If yes, name(s) of ward(s): | Sallow Hill |\n# Introduction\nText."
    )
    assert found.wards == "Sallow Hill"


def test_the_type_or_number_of_a_decision_shows_that_it_is_key() -> None:
    assert build.report("# Trees\nReport of: Head\nDecision Type: Non-key\n# Introduction\nText.").key_decision is False
    assert build.report("# Trees\nKey Decision No. NCC/07/24\nReport of: Head\n# Introduction\nText.").key_decision


def test_a_member_is_the_portfolio_holder_by_the_post_after_the_name() -> None:
    found = build.report(
        "# Trees\nReport of: Head\nCouncillor Ada Brook, Cabinet Portfolio Holder for Parks\n# Introduction\nText."
    )
    assert [person.name for person in found.portfolio_holders] == ["Ada Brook"]


@pytest.mark.parametrize(
    ("value", "names"),
    [
        ("Cllr Ivo Marsh, Transport and Clean Air", ["Ivo Marsh"]),
        ("Cllrs Ivo Marsh and Ada Brook", ["Ivo Marsh", "Ada Brook"]),
        ("Cllr Ivo Marsh (Parks) and Cllr Ada Brook (Clean Air)", ["Ivo Marsh", "Ada Brook"]),
    ],
)
def test_a_portfolio_is_not_a_portfolio_holder(value: str, names: list[str]) -> None:
    found = build.report(f"# Trees\nReport of: Head\nPortfolio Holder: {value}\n# Introduction\nText.")
    assert [person.name for person in found.portfolio_holders] == names


def test_the_item_of_the_paper_overrides_a_printed_one() -> None:
    assert build.report(GRID, item="7a").agenda_item == "7a"


def test_the_bookmark_is_the_title_if_none_is_printed() -> None:
    assert (
        build.report("Report of: Head of Streets\n# 1. Introduction\n1.1 Text.", title="Gritting").title == "Gritting"
    )


@pytest.mark.parametrize(
    ("printed", "expected"),
    [
        ("Yes - it affects two wards", True),
        ("No", False),
        ("Non-key", False),
        ("Key decision over £500k", True),
        ("N/A", None),
    ],
)
def test_key_decision(printed: str, expected: bool | None) -> None:
    assert build.report(f"# Gritting\nKey Decision: {printed}\n# Introduction\nText.").key_decision is expected


def test_a_release_status_without_label_is_the_classification() -> None:
    assert build.report(
        "# Gritting\nReport of: Head\nFOR GENERAL RELEASE\n# 1. Introduction\nText."
    ).classification == ("FOR GENERAL RELEASE")


BODY = "# Gritting\nReport of: Head of Streets\n# 1. Introduction\n1.1 The Council grits 40 km of footway.\n"


@pytest.mark.parametrize(
    "end_matter",
    [
        "Wards affected: All",
        "# Background papers\nThe winter plan\nWards affected: All",
        "# Contact officer\nAda Brook, Head of Streets, ada.brook@example.gov.uk\nWards affected: All",
        "Wards affected: All\nContact officer: Ada Brook, Head of Streets, ada.brook@example.gov.uk",
    ],
)
def test_wards_are_read_at_the_end_too(end_matter: str) -> None:
    found = build.report(BODY + end_matter)
    assert found.wards == "All"
    assert list(found.header) == ["Report of"]
    assert "All" not in [paper.title for paper in found.background_papers]
    assert [contact.name for contact in found.contact_officers] == (["Ada Brook"] if "Ada" in end_matter else [])


@pytest.mark.parametrize(
    "end_matter",
    [
        "Ward: Abbey\nThe footbridge.\nWard: Canal\nThe towpath.",
        "Wards in the north wait longest.",
        "Local members: Councillor Ada Brook",
    ],
)
def test_wards_of_sites_and_ward_members_are_not_the_wards_of_the_report(end_matter: str) -> None:
    assert build.report(BODY + end_matter).wards is None


@pytest.mark.parametrize(
    ("line", "author", "committee", "date"),
    [
        (
            "Report of the Head of Streets to the Highways Committee, 4 November 2031",
            "Head of Streets",
            "Highways Committee",
            dt.date(2031, 11, 4),
        ),
        (
            "Joint report of the Head of Streets and the Treasurer to Cabinet – 4 November 2031",
            "Head of Streets and the Treasurer",
            "Cabinet",
            dt.date(2031, 11, 4),
        ),
        (
            "REPORT BY HEAD OF STREETS TO THE MEETING OF THE HIGHWAYS COMMITTEE ON 4 NOVEMBER 2031",
            "HEAD OF STREETS",
            "HIGHWAYS COMMITTEE",
            dt.date(2031, 11, 4),
        ),
        ("Report of the Head of Streets, 4 November 2031", "Head of Streets", None, dt.date(2031, 11, 4)),
        ("Report of: Head of Streets, Meeting: Highways Committee", "Head of Streets", "Highways Committee", None),
        ("Report of the Assistant to the Chief Executive", "Assistant to the Chief Executive", None, None),
    ],
)
def test_one_line_names_author_committee_and_date(
    line: str, author: str, committee: str | None, date: dt.date | None
) -> None:
    found = build.report(f"{line}\n# Winter Gritting of Footways\n# 1. Purpose\n1.1 To agree the routes.")
    assert (found.author, found.committee, found.date) == (author, committee, date)
    assert found.title == "Winter Gritting of Footways"


def test_the_committee_above_the_title_overrides_the_one_addressed() -> None:
    text = "# Streets Scrutiny Panel - 4 November 2031\nReport of the Head of Streets to Cabinet\n# Gritting\n1 Text."
    found = build.report(text)
    assert (found.committee, found.author) == ("Streets Scrutiny Panel", "Head of Streets")


def test_the_meeting_date_under_labels_is_not_the_title() -> None:
    text = "# Cabinet – 4 November 2031\nWard(s) affected: Quay\n# Gritting\n# Key Decision: Yes – it costs £600,000"
    found = build.report(f"{text}\n# 1 Introduction\n1.1 Text.")
    assert (found.title, found.wards, found.key_decision) == ("Gritting", "Quay", True)


@pytest.mark.parametrize(
    "end",
    [
        "# 5. Key decision\nNo\n# 6. Wards affected\nQuay and Moor\n# 7. Exempt information\nAppendix 2",
        "# KEY DECISION\nThis is not a key one.\n# WARDS AFFECTED\nQuay and Moor\n# EXEMPT INFORMATION\nAppendix 2",
    ],
)
def test_key_decision_wards_and_exemption_under_headings_at_the_end(end: str) -> None:
    found = build.report(f"Report of: Head of Streets\n# Gritting\n# 1. Introduction\n1.1 Text.\n{end}")
    assert (found.key_decision, found.wards, found.classification) == (False, "Quay and Moor", "Appendix 2")


def test_a_list_of_other_decisions_does_not_make_a_report_key() -> None:
    rows = "|Pier lease|£900,000|\n|Key decision|Yes|\n|New rope|£400|\n|Key decision|No|\n|Paint|£20|\n|Lamps|£70|"
    assert build.report(f"{BODY}# 2. Urgent decisions\nTwo matters could not wait.\n{rows}").key_decision is None


def test_the_wards_of_each_site_are_not_those_of_the_report() -> None:
    end = "# Wards affected\nQuay\n# 2. Moor Lane\nText.\n# Wards affected\nMoor"
    assert build.report(f"Report of: Head of Streets\n# Gritting\n# 1. Quay Street\nText.\n{end}").wards is None


def test_an_application_report_without_a_title_is_named_by_its_site() -> None:
    block = "ITEM 1\nApplication reference: 31/0005/FUL\nSite: 12 Station Road\nProposal: Two dwellings\n"
    found = build.report(f"{block}# Site description\nA garden.\n# Planning considerations\nIt is acceptable.")
    assert (found.title, found.reference, found.implications) == ("12 Station Road", "31/0005/FUL", ())
    assert [part.heading for part in found.content] == ["Site description", "Planning considerations"]
    named = build.report(f"# Two dwellings at the station\n{block}# Site description\nA garden.")
    assert named.title == "Two dwellings at the station"


def test_other_headings_above_the_title_are_not_the_title() -> None:
    found = build.report(
        "# Item No. 4\n# CABINET\n# 6 February 2025\n# Report of the Director - Place\n# Renewal of Library Vans\n"
        "# 1. Key Decision\n1.1 This is not a key decision.\n# 2. Background\n2.1 Text."
    )
    assert (found.title, found.committee, found.author) == ("Renewal of Library Vans", "CABINET", "Director - Place")
    assert found.key_decision is False


def test_the_item_may_precede_the_title() -> None:
    found = build.report("# Agenda item 7: Skate park\nReport by: Ada Brook\n# Background\nText.")
    assert (found.agenda_item, found.title) == ("7", "Skate park")


def test_a_label_may_be_followed_by_when_it_applies() -> None:
    found = build.report(
        "| Meeting | Cabinet |\n| Date | 4 May 2031 |\n| Cabinet Member (if any) | Cllr Ada Brook |\n# Purpose\nText."
    )
    assert [person.name for person in found.portfolio_holders] == ["Ada Brook"]


def test_labels_composed_of_the_usual_words() -> None:
    text = """
    Report title: Winter gritting
    Report to: Highways Committee
    Report Reference No: HW/12/31
    Author/Lead Officer of Report: Ada Brook, Head of Streets, 01632 960123
    # Introduction
    Text.
    """
    found = build.report(text)
    assert found.reference == "HW/12/31"
    assert [entry.name for entry in found.contact_officers] == ["Ada Brook"]


def test_a_record_of_a_decision() -> None:
    text = """
    | DECISION TO BE TAKEN BY: Ada Brook, Cabinet Member for Streets | DECISION NUMBER: 31/00042 |
    For publication [Do not include exempt information]
    Key decision: YES
    Key decision criteria. The decision will:
    a) cost more than a million pounds
    Subject Matter / Title of Decision
    Winter gritting
    # Reasons for decision
    Ice.
    # Interests declared
    None.
    17/1/2031
    Signed
    """
    found = build.report(text)
    assert found.title == "Winter gritting"
    assert found.reference == "31/00042"
    assert found.key_decision
    assert found.date == dt.date(2031, 1, 17)


def test_a_letterhead_above_the_name_of_the_form() -> None:
    text = """
    # Township of Ambry
    # 45 Mill Street
    Telephone 01632 960123
    # REPORT TO COUNCIL
    Date: 5 January 2031
    From: Ada Brook, Clerk
    Re: Winter gritting
    # Background
    Text.
    """
    found = build.report(text)
    assert (found.title, found.author, found.date) == ("Winter gritting", "Ada Brook, Clerk", dt.date(2031, 1, 5))
    assert [part.heading for part in found.content if part.heading] == ["Background"]


def test_the_item_number_alone_may_precede_the_title() -> None:
    found = build.report("""
# STREETS COMMITTEE
4 May 2031
# 7. SALT BINS ON THE HILL
# 1. Purpose of the report
To ask for salt bins.
""")
    assert (found.title, found.agenda_item, found.committee) == ("SALT BINS ON THE HILL", "7", "STREETS COMMITTEE")


def test_tick_boxes_answer_the_question_beside_them() -> None:
    found = build.report("""
| Subject: | Salt Bins |
| Are wards affected? | ☒ Yes | ☐ No |
| If yes, names of wards: | Hill |
# 1. Introduction
Text.
""")
    assert (found.wards, found.header["Are wards affected?"]) == ("Hill", "☒ Yes ☐ No")


def test_a_number_after_the_label_item_is_not_the_title() -> None:
    found = build.report("""
| Committee and Date | Item |
| Streets Committee, 4 May 2031 | 7 Public |
# SALT BINS ON THE HILL
# 1. Summary
1.1 Forty bins are worn.""")
    assert (found.title, found.agenda_item, found.classification) == ("SALT BINS ON THE HILL", "7", "Public")


def test_labels_with_remarks_for_whoever_fills_in_the_form() -> None:
    found = build.report("""
Report of: Olive Tarn, Clerk of Works
# 1. Introduction
1.1 Forty bins are worn.
# List of Background Papers (This must be filled in for every report, however short it is)
Survey of salt bins, May 2030
# Cabinet Member (Portfolio Holder)
Rosa Birch
# 2. Relevant documents
2.1 Appendix A – Map of the bins""")
    assert [one.title for one in found.background_papers] == ["Survey of salt bins, May 2030"]
    assert [one.name for one in found.portfolio_holders] == ["Rosa Birch"]
    assert found.appendices == ("Appendix A – Map of the bins",)


def test_a_running_head_may_name_committee_and_date() -> None:
    found = build.items("# Salt Bins on the Hill\nReport by the Clerk of Works\n# 1. Introduction\n1.1 Forty are worn.")
    report = build.report_of(found, heads=["Streets Panel", "4 May 2031"])
    assert (report.committee, report.date) == ("Streets Panel", dt.date(2031, 5, 4))


def test_labels_in_two_languages_and_answers_that_are_ticked() -> None:
    text = "| DYDDIAD / DATE | 7 June 2031 |\n| PWNC / SUBJECT | School Meals |"
    text += "\n| Status | ☐ For information ☒ For decision |"
    found = build.report(f"{text}\n# Background\nText.")
    assert (found.title, str(found.date), found.status) == ("School Meals", "2031-06-07", "For decision")


@pytest.mark.parametrize(
    "form", ["# STAFF REPORT\n# ACTION REQUIRED", "# Information Report", "# MEMORANDUM", "# Index"]
)
def test_the_name_of_the_form_is_not_the_title(form: str) -> None:
    found = build.report(
        f"{form}\n# Pier repairs in 2031\n| Date: | May 6, 2031\n| To: | Harbour Committee\n| From: | Treasurer\n"
        "# RECOMMENDATIONS\nThat the pier be mended."
    )
    assert found.title == "Pier repairs in 2031"
    assert [one.text for one in found.recommendations] == ["That the pier be mended."]


@pytest.mark.parametrize("to", ["Honorable Mayor and Members of the", "Chair and Members,", "Mayor and Members"])
def test_the_committee_is_named_without_the_salutation(to: str) -> None:
    assert build.report(f"To: {to} Harbour Committee\nSubject: Pier\n# Summary\nRot.").committee == "Harbour Committee"


def test_the_action_that_a_cover_sheet_asks_for_is_no_recommendation() -> None:
    found = build.report("Subject: Pier\nAction required: Approve\n# Recommendation\nThat the pier be mended.")
    assert [one.text for one in found.recommendations] == ["That the pier be mended."]


@pytest.mark.parametrize(
    ("listed", "title"),
    [
        ("Pier repairs – Ann Ash, Head of Estates", "Pier repairs"),
        ("Pier – Capital Programme", "Pier – Capital Programme"),
    ],
)
def test_a_title_from_the_agenda_has_no_presenter(listed: str, title: str) -> None:
    assert without_presenter(listed) == title


@pytest.mark.parametrize(("first", "second"), [("•", "•"), ("1.", "2."), ("(a)", "(b)")])
@pytest.mark.parametrize(("label", "wards"), [("Wards affected:", "Quay; Mill End"), ("Depots served:", None)])
def test_a_list_of_values_does_not_end_the_title_block(first: str, second: str, label: str, wards: str | None) -> None:
    found = build.report(LABELLED.replace("Status:", f"{label}\n{first} Quay\n{second} Mill End\nStatus:"))
    assert (found.wards, found.status, len(found.also_considered_by)) == (wards, "For Decision", 1)


def test_the_answers_of_a_form_below_the_title_block_are_in_the_body() -> None:
    found = build.report("""
        | Subject | Pier lease |
        | Date | 4 May 2031 |
        # 1. Screening
        The lease was screened in April.
        | Directorate | Place |
        | Lead officer | Ann Ash |
        | Will anglers lose access? | no |
    """)
    assert "Will anglers lose access? no" in [one.text for part in found.content for one in part.paragraphs]


@pytest.mark.parametrize(("bullets", "title"), [(2, "Geography"), (12, "Examination Results")])
def test_a_subject_deep_in_the_body_is_not_the_title(bullets: int, title: str) -> None:
    text = "• More pupils passed this year.\n" * bullets
    assert build.report(f"# Examination Results\n{text}Subject: Geography\nMost pupils passed.").title == title


def test_a_date_in_a_closing_form_is_not_that_of_the_meeting() -> None:
    form = "| Directorate | Place |\n| Lead officer | Ann Ash |\n| Checked | 4 May 2031 |"
    assert build.report(f"Subject: Pier lease\n# 1. Screening\nThe lease was screened.\n{form}").date is None


@pytest.mark.parametrize(("line", "is_key"), [("Non-Key Decision", False), ("Executive Key Decision", True)])
def test_the_type_of_decision_needs_no_label(line, is_key):
    text = f"Report to: Cabinet\nTitle: Pier lease\nReport of: Clerk\n{line}\n# Recommendation\nThat it be let."
    assert build.report(text).key_decision is is_key


def test_a_number_that_starts_a_labelled_title_is_not_the_agenda_item():
    found = build.report("|Report to|Cabinet|\n|Title|20 Quay Street|\n# Recommendation\nThat it be let.")
    assert (found.title, found.agenda_item) == ("20 Quay Street", None)


@pytest.mark.parametrize("line", ["Subject Access Requests", "Title Deeds"])
def test_a_line_that_only_starts_with_the_word_of_a_label_does_not_extend_the_title_block(line):
    body = ["The pier was built in 1890, and has been let to the same firm ever since.", line, "The Clerk holds them."]
    top = ["# Harbour Plan", "Report to: Harbour Committee", "Date: 4 June 2030", "Report of: Town Clerk"]
    (found,) = parse_text("\n\n".join([*top, *body, "## Recommendation", "That it be let."])).reports
    assert [[paragraph.text for paragraph in part.paragraphs] for part in found.content] == [body]
