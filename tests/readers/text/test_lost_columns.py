"""Columns that the text of a PDF has mixed, and typed lines that only resemble them. "|" stands for a line break."""

import pytest

import agendaparse
from agendaparse.readers.text.agenda_columns import without_later_headers
from agendaparse.readers.text.early_labels import with_early_numbers_moved
from agendaparse.readers.text.headings import heading_rows, with_lists_closed
from agendaparse.readers.text.lone_labels import with_first_labels_apart
from agendaparse.readers.text.member_tables import separate_substitutes
from agendaparse.readers.text.rewriting import rewritten
from agendaparse.readers.text.side_labels import join_wrapped_label
from agendaparse.readers.text.title_grids import (
    join_answer,
    pair_fields_side_by_side,
    pair_stacked_fields,
    split_row_of_fields,
)
from tests.support.limits import known_limit

SHEET = "Pier Committee|Tuesday 4 June 2030|7.00 pm|Guildhall, Ambry|"
MINUTES = "Ambry Town Council|Minutes of the Cabinet held on 7 May 2030|Present: Councillors Ann Ash and Bo Elm|"
FIELDS = "Report to: Cabinet|Date: 4 June 2030|"
REPORT = (
    "|1. Recommendation|That the charges for all the moorings in the inner harbour stay the same for another year.|"
)
PROSE = "The Clerk described the position at the end of the winter, and members asked about the cost."
SUBJECT = "Charges for the Moorings in the Inner and Outer"


def parse(text):
    return agendaparse.parse_text(text.replace("|", "\n"))


def repaired(text, repair):
    return "|".join(filter(None, rewritten(text.replace("|", "\n"), [repair]).split("\n")))


def cited(text, record):
    lines = text.split("|")
    return " ".join(line for where in record.where for line in lines[where.lines[0] - 1 : where.lines[1]])


@pytest.mark.parametrize(
    "lists",
    [
        "Membership Reserves|Councillor Ann Ash (Chair) Councillor Ed Fir|Councillor Bo Elm",
        "Members Substitutes|Cllr Ann Ash Vacancy|Cllr Bo Elm Cllr Ed Fir",
        "Members: Substitutes:|Cllr Mrs Ann Ash Cllr Ed Fir|Cllr Bo Elm",
        "Committee Members Substitute Members|Mrs Ann Ash Mr Ed Fir|Mr Bo Elm",
        "Membership||Reserves||Councillor Ann Ash|Councillor Bo Elm||Councillor Ed Fir|",
        "MEMBERS |SUBSTITUTES | |Cllr Ann Ash |Cllr Bo Elm | |Cllr Ed Fir | ",
        known_limit(
            "Membership Reserves|Ann Ash (Chair) Ed Fir|Bo Elm",
            reason="Two columns of names without titles are all taken for members.",
        ),
        known_limit(
            "Membership Reserves|Councillor Ann Ash (Chair)|Councillor Bo Elm|Councillor Ed Fir",
            reason="A name that is alone on its line is taken for a member.",
        ),
    ],
)
def test_members_beside_substitutes(lists):
    text = f"{SHEET}{lists}|AGENDA|1. APOLOGIES|2. MINUTES"
    members = parse(text).membership
    roles = [(member.person.name.split()[-1], member.role == "substitute") for member in members]
    assert roles == [("Ash", False), ("Elm", False), ("Fir", True)]
    assert all(member.person.name in cited(text, member) for member in members)


@pytest.mark.parametrize(
    ("repair", "text", "expected"),
    [
        (join_wrapped_label, "OTHER MEMBERS Cllr Ash|PRESENT: Cllr Elm", "OTHER MEMBERS PRESENT:|Cllr Ash|Cllr Elm"),
        (join_wrapped_label, "OFFICER|Ann Ash, Town Clerk|SUPPORT:", "OFFICER SUPPORT:|Ann Ash, Town Clerk"),
        (
            split_row_of_fields,
            "Meeting: Date:|Cabinet Tuesday 4 June 2030",
            "Meeting: Cabinet|Date: Tuesday 4 June 2030",
        ),
        (split_row_of_fields, "Date: Meeting:|4/6/30 Cabinet|Pier Fees", "Date: 4/6/30|Meeting: Cabinet|Pier Fees"),
        (
            split_row_of_fields,
            "Meeting: Classification:|Open Spaces Committee Exempt",
            "Meeting: Open Spaces Committee|Classification: Exempt",
        ),
        (split_row_of_fields, "Item No. Meeting:|7 Pier|Committee", "Item No. 7|Meeting: Pier Committee"),
        (
            split_row_of_fields,
            "Decision maker: Decision no:|Cabinet Member for Sea|30/041|Defences|For publication",
            "Decision maker: Cabinet Member for Sea Defences|Decision no: 30/041|For publication",
        ),
        (
            split_row_of_fields,
            "Date: Decision maker:|May 2030 Cabinet Member for Piers|RECOMMENDATION",
            "Date: May 2030|Decision maker: Cabinet Member for Piers|RECOMMENDATION",
        ),
        (pair_fields_side_by_side, "Meeting:||Date:||Cabinet||4 June 2030", "Meeting:|Cabinet|Date:|4 June 2030"),
        (pair_stacked_fields, "Title:|Wards:||Pier Fees|2031|All", "Title:|Pier Fees|2031|Wards:|All"),
        (join_answer, "Key decision?||No", "Key decision? No"),
    ],
)
def test_labels_get_their_own_values(repair, text, expected):
    assert repaired(text, repair) == expected


@pytest.mark.parametrize(
    ("repair", "text"),
    [
        (separate_substitutes, "Members and Substitutes|Cllr Ash Cllr Elm"),
        (separate_substitutes, "Members Present|Cllr Ash Cllr Elm"),
        (separate_substitutes, "Members|Substitutes|Cllr Ash for Cllr Elm"),
        (separate_substitutes, "Members Substitutes|Cllr Ash Cllr Elm Cllr Oak"),
        (separate_substitutes, "Members|Substitutes: None||Cllr Ash||Cllr Elm"),
        (join_wrapped_label, "PRESENT Cllr Ash|ALSO PRESENT: Cllr Elm"),
        (join_wrapped_label, "MEMBERS Cllr Ash|ABSENT: Cllr Elm"),
        (join_wrapped_label, "MEMBERS Cllr Ash|ALSO PRESENT: Cllr Elm"),
        (join_wrapped_label, "COUNCILLORS Cllr Ash|IN ATTENDANCE: Mr Elm"),
        (join_wrapped_label, "OFFICERS gave their reports|PRESENT: Cllr Elm"),
        (split_row_of_fields, "Meeting: Title:|Cabinet Pier Fees"),
        (split_row_of_fields, "Meeting: Date:|Subject: Pier Fees"),
        (split_row_of_fields, "Meeting: Date:|Report title Pier Fees"),
        (pair_fields_side_by_side, "Meeting:||Date:||To be fixed||1. Purpose"),
        (pair_fields_side_by_side, "Meeting:||Date:||4 June 2030||5 June 2030 if wet"),
        (pair_stacked_fields, "Wards:|Title:||Pier Fees"),
        (pair_stacked_fields, "Wards:|Title:||Pier Fees|Author: Ann Ash"),
        (pair_stacked_fields, "Author:|Title:||Ann Ash|Town Clerk|Pier Fees"),
        (join_answer, "Key decision?|Yes|No"),
        (join_answer, "Key decision?||Wards"),
        (join_answer, "Any questions?||No"),
    ],
)
def test_lines_that_were_not_columns(repair, text):
    assert repair(text.split("|")) is None


def test_a_row_of_labels_gives_the_committee():
    (report,) = parse(f"Decision maker: Decision number:|Cabinet 30/00041|Report title: Fees{REPORT}").reports
    assert report.committee == "Cabinet"


def test_only_the_text_of_a_pdf_has_stacked_fields():
    assert parse(f"{FIELDS}|Title:|Wards:||Pier Fees|All|{REPORT}\f").reports[0].title == "Pier Fees"
    assert not parse(f"{FIELDS}|Wards:|Title:||Pier Fees|Second Draft|{REPORT}").reports[0].wards


def test_a_subject_continues_as_far_as_the_next_field():
    (report,) = parse(f"{FIELDS}Subject: {SUBJECT}|Harbour Programme 2030-35|Wards: All{REPORT}").reports
    assert report.title == f"{SUBJECT} Harbour Programme 2030-35"


@pytest.mark.parametrize(
    "contacts",
    [
        "Lead Officer Ann Ash|Report Author Bob Elm",
        "Lead Officer Legal Services||Lead Officer Ann Ash|Report Author Bob Elm",
        "Lead Officer Ann Ash, Head of Harbours|Report Author Bob Elm, Project Manager",
        f"{PROSE[:-1]}|AUDIT TRAIL|Lead Officer Ann Ash, Head of Harbours|Report Author Bob Elm, Project Manager",
        "2. Contact details|Lead Officer Ann Ash, Head of Harbours|Report Author Bob Elm, Project Manager",
        "2. Contact details|Ann Ash Bob Elm|Head of Harbours Project Manager|aash@example.org belm@example.org",
        "2. Contact details|Ann Ash Bob Elm|Head of Harbours bob.elm@example.org|ann.ash@example.org",
    ],
)
def test_two_contact_officers(contacts):
    text = f"{FIELDS}Subject: Fees{REPORT}{contacts}"
    officers = parse(text).reports[0].contact_officers
    assert [officer.name for officer in officers] == ["Ann Ash", "Bob Elm"]
    assert all(officer.name in cited(text, officer) for officer in officers)


@pytest.mark.parametrize(
    ("row", "expected"),
    [("01632 960101 01632 960102", ["01632 960101", "01632 960102"]), ("01632 960101", [None, None])],
)
def test_telephones_need_a_full_row(row, expected):
    contacts = f"2. Contact details|Ann Ash Bob Elm|{row}|ann.ash@example.org bob.elm@example.org"
    officers = parse(f"{FIELDS}Subject: Fees{REPORT}{contacts}").reports[0].contact_officers
    assert [officer.telephone for officer in officers] == expected


@pytest.mark.parametrize("case", [str.upper, str])
@pytest.mark.parametrize("header", ["Item No. Title Page No.", "No. Item Pages"])
def test_a_page_range_beside_a_wrapped_title(header, case):
    items = case(f"1. Apologies|2. {SUBJECT} 1 - 18|Harbour|3. Budget 31-32|4. Lamps 19 - 20|5. Opening Hours 9 - 5")
    text = f"{SHEET}AGENDA|{header}|{items}"
    agenda = parse(text).agenda[1:]
    expected = {f"{SUBJECT} Harbour": 1, "Budget 31-32": None, "Lamps": 19, "Opening Hours 9 - 5": None}
    assert [item.title for item in agenda] == list(map(case, expected))
    assert [item.pages and item.pages.first for item in agenda] == list(expected.values())
    assert case("1 - 18 Harbour") in cited(text, agenda[0])


def test_a_later_header_between_a_number_and_its_title():
    first = "Item No.||Title||Page No.||1.||APOLOGIES|To receive them.||2.||MINUTES||1 - 4||"
    second = f"Item No.||3.||Title||Page No.||{SUBJECT.upper()}|HARBOUR||5 - 9||ANY OTHER BUSINESS||"
    agenda = parse(f"{SHEET}|AGENDA||{first}\f{second}\f").agenda
    found = [(item.title, item.pages and item.pages.first) for item in agenda[1:]]
    assert found == [("MINUTES", 1), (f"{SUBJECT.upper()} HARBOUR", 5), ("ANY OTHER BUSINESS", None)]


def test_only_pages_with_the_whole_header_have_a_column():
    pages = ["Item Title Page\n1. Lamps", "Title\nLamps\nPage", "No. Title\n1. Plan"]
    assert without_later_headers(pages) == (pages, {0})


@pytest.mark.parametrize("style", [str.upper, "{}|(Item 9)".format, "{}|(Agenda item 9)".format])
def test_a_number_above_the_end_of_the_item_before(style):
    lamps, kiosks, benches, railings = (
        f"{style(title)}||{PROSE}||" for title in ("Lamps", "Kiosks", "Benches", "Railings")
    )
    text = f"{MINUTES}|1.||{lamps}2.||{kiosks}3.||RESOLVED that they be let.||{benches}4.||{railings}\f"
    items = parse(text).minutes[0].items
    found = [(item.number, item.title.title(), len(item.resolutions)) for item in items]
    assert found == [("1", "Lamps", 0), ("2", "Kiosks", 1), ("3", "Benches", 0), ("4", "Railings", 0)]
    assert cited(text, items[1].resolutions[0]) == "RESOLVED that they be let."


@pytest.mark.parametrize(
    "end",
    [
        "4.||Footpaths||NORTH SHORE",
        "4.||To consider the accounts for the year and approve them||PAYMENTS",
        "4.||FINANCE:||PAYMENTS",
        "4.||PLANNING. There were two applications.||NORTH SHORE",
        "4.||Any other business.||NORTH SHORE",
        f"4.||{PROSE}||RESOLVED",
        f"4.||{PROSE}||\f|NORTH SHORE",
        f"4.||{PROSE}||NORTH SHORE||4.||RAILINGS",
        f"4.||{PROSE}||(a)||NORTH SHORE",
        f"7.||{PROSE}||NORTH SHORE",
    ],
)
def test_a_number_does_not_move_to_a_subheading(end):
    text = f"1.||LAMPS||2.||KIOSKS||3.||BENCHES||{end}".replace("|", "\n")
    assert with_early_numbers_moved(text) == text


@pytest.mark.parametrize(("first", "second"), [("1.", "2."), ("(a)", "(b)"), ("i.", "ii.")])
def test_the_label_of_a_first_clause_that_was_joined_to_a_colon(first, second):
    decision = f"The Cabinet AGREED:{first}||to let the kiosks; and||{second}||to review the rent."
    text = f"{MINUTES}|41.||LAMPS||{PROSE}||42.||KIOSKS||{decision}||43.||BENCHES||{PROSE}|\f"
    (resolution,) = parse(text).minutes[0].items[1].resolutions
    assert [clause.text for clause in resolution.clauses] == ["to let the kiosks; and", "to review the rent."]
    assert "to let the kiosks" in cited(text, resolution.clauses[0])


@pytest.mark.parametrize("line", ["a ratio of 3:1.", "Ward:1", "Ward:4.", "Time:1.30 pm", "For:5, Against:1."])
def test_a_value_stays_with_its_colon(line):
    text = f"{line}\n\nLamps"
    assert with_first_labels_apart(text) == text


def test_numbers_without_titles_need_review():
    items = f"1.|2.|3.|4.||Apologies|Minutes|Lamps|Kiosks|5. Benches|6. Finance|{PROSE}|{PROSE}||\f"
    pack = parse(f"{SHEET}AGENDA|{items}")
    assert pack.quality.reasons[0] == "titles-missing"
    assert "titles-missing" not in parse(f"{SHEET}AGENDA|1. Apologies|2.|3. Lamps").quality.reasons
    assert not parse(f"{SHEET}AGENDA|1. Apologies|2.|a) Lamps|b) Kiosks|3.|a) Plans|b) Trees|4. Close").quality.reasons


@pytest.mark.parametrize(
    ("text", "has_gap"),
    [
        ("Mr Ash, Mrs Elm\nAmendment lost.", True),
        ("Appendix 1 Plan of the pier\nBACKGROUND PAPERS", True),
        ("They are listed in the\nAPPENDICES", False),
        ("A WEEK OF LOCAL\nHISTORY", False),
    ],
)
def test_the_gap_after_a_list(text, has_gap):
    assert ("\n\n" in with_lists_closed(text)) == has_gap


@pytest.mark.parametrize(
    ("first", "second", "is_heading"),
    [
        (PROSE, "Two points were made:", False),
        ("Lamps", "RESOLVED Members to:", False),
        ("Lamps", "RESOLVED to ask the Clerk:", False),
        ("Lamps", "These cheques were signed:", True),
        (PROSE, "Grants were discussed", True),
        (PROSE, "Apologies were given:", True),
    ],
)
def test_a_numbered_sentence_above_bullets(first, second, is_heading):
    lines = [f"1. {first}", PROSE, f"2. {second}", "• Ann Ash"]
    assert (2 in heading_rows(lines, [90.0] * len(lines))) == is_heading


@pytest.mark.parametrize(
    ("lines", "is_item"),
    [
        (f"1. {PROSE}|2. {PROSE}|3. Cost of Timber", False),
        (f"1. {PROSE}|2. {PROSE}|3. COST OF TIMBER", True),
        (f"1. {PROSE}|2. {PROSE}|3. Declarations of Interest", True),
        (f"(81) {PROSE}|82. Cost of Timber", True),
        (f"(85) {PROSE}|86. Cost of Timber", True),
        (f"1. New planks|{PROSE}|2. Cost of Timber", True),
        ("1. Cost of Timber", True),
        ("89. Cost of Timber", True),
        ("85. Ferry Fares", True),
        (f"86. Slipway|{PROSE}|87. Cost of Timber", True),
    ],
)
def test_a_stray_number_between_two_minutes(lines, is_item):
    headings = ["81. Lamps", "82. Kiosks", lines, "83. Benches", "84. Railings", "85. Ferry"]
    items = "".join(f"{heading}|{PROSE}|RESOLVED that it be noted.|" for heading in headings)
    titles = [item.title for item in parse(MINUTES + items).minutes[0].items]
    assert (lines.split(". ")[-1] in titles) == is_item


def test_page_numbers_in_a_text_without_empty_lines():
    things = enumerate(("pier", "kiosk", "hall"), 1)
    pages = (
        f"{PROSE}|" * 12 + f"Members went to see the {thing}|{page}|and let the {thing}.|" for page, thing in things
    )
    text = MINUTES + "41. Lettings|" + "".join(pages) + f"{PROSE}|" * 4
    assert "see the kiosk and let" in " ".join(parse(text).sections[0].text.split())


def test_item_numbers_in_a_text_without_empty_lines():
    titles = ["Lamps", "Kiosks", "Benches", "Railings"]
    items = (f"{number}|{title}|" + f"{PROSE}|" * 12 + "Action: Clerk|" for number, title in enumerate(titles, 1))
    assert [item.title for item in parse(MINUTES + "".join(items)).minutes[0].items] == titles


def test_a_typed_number_stays_where_it_is():
    titles = ["LAMPS", "KIOSKS", "BENCHES", "Cllr Ash's report"]
    items = "".join(f"|{number}.||{title}||{PROSE}|" for number, title in enumerate(titles, 1))
    (minutes,) = parse(f"{MINUTES}{items}|FOOTPATHS||{PROSE}").minutes
    assert [item.title for item in minutes.items if item.number] == titles


def test_a_spare_label_does_not_go_to_an_outcome():
    vote = "7) The votes were as follows:|Against (2)|Mr Ash, Mrs Elm|Amendment lost."
    pack = parse(f"{MINUTES}|41. Lamps||(1)||{PROSE}||(2)||(3)||{PROSE}||{vote}|\f")
    assert "Amendment lost." in pack.sections[0].text.splitlines()


@pytest.mark.parametrize(
    ("contacts", "expected"),
    [
        ("Ann Ash Town Clerk|ann.ash@example.org or townclerk@example.org", {"Ann Ash": "Town Clerk"}),
        ("Lead Officer Not Applicable|Report Author Bob Elm", {"Bob Elm": None}),
        (
            "Ann Ash Bob Elm|ann.ash@example.org bob.elm@example.org|Cy Oak, Treasurer, 01632 960101",
            {"Ann Ash": None, "Bob Elm": None, "Cy Oak": "Treasurer"},
        ),
        known_limit(
            "Ann Ash Bob Elm|clerk@example.org finance@example.org",
            {"Ann Ash": None, "Bob Elm": None},
            reason="Two officers on a line are one, unless their addresses have their names.",
        ),
        known_limit(
            "Ann Ash Bob Elm|Town Clerk Finance Officer|ann.ash@example.org bob.elm@example.org",
            {"Ann Ash": "Town Clerk", "Bob Elm": "Finance Officer"},
            reason="Officers who were side by side have no job titles.",
        ),
    ],
)
def test_no_contact_officer_is_lost_or_invented(contacts, expected):
    officers = parse(f"{FIELDS}Subject: Fees{REPORT}2. Contact details|{contacts}").reports[0].contact_officers
    assert {officer.name: officer.role for officer in officers if officer.name} == expected


def test_a_status_is_no_part_of_a_title():
    pack = parse(f"{SHEET}AGENDA|Item Title Page|1. APOLOGIES|2. {SUBJECT.upper()}|FOR DECISION|3. LAMPS 1 - 4")
    assert pack.agenda[1].title == SUBJECT.upper()


def test_a_date_that_ends_the_first_and_last_pages_is_no_running_foot():
    date = "||Date: 24 May 2030||"
    pages = [f"{SHEET}|{PROSE}{date}", f"AGENDA||1. Apologies||2. Minutes|{PROSE}||", f"3. Lamps|To mend them.{date}"]
    assert str(parse("\f".join(pages)).meeting.published) == "2030-05-24"


def test_a_moved_number_keeps_its_title_after_a_spare_label():
    lamps, kiosks, benches, ferry = (f"{title}||{PROSE}||" for title in ("LAMPS", "KIOSKS", "BENCHES", "FERRY"))
    text = f"{MINUTES}|1.||{lamps}2.||{kiosks}3.||(a)||(b)||{PROSE}||{benches}\f4.||{ferry}\f"
    assert ("3", "BENCHES") in [(item.number, item.title) for item in parse(text).minutes[0].items]
