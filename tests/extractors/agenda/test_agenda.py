"""The agenda items of invented house styles, of short texts that test one rule each, and of the fixtures."""

import json
from pathlib import Path

import pytest

import agendaparse
from agendaparse.document import Block, Box, Cell, Line, RoleName, Run, Segment, Style, Table
from agendaparse.extractors.agenda.entries import entries_of
from agendaparse.grammar.numbers.heading_numbers import parse_lone_number
from agendaparse.layout.block_builder import make_block
from agendaparse.layout.lines import lines_of
from agendaparse.models import AgendaItem
from agendaparse.models.agenda import full_numbers
from tests.extractors.front_sheets import (
    context,
    fixture_cases,
    item_line,
    paper_of,
    printed,
    read_agenda,
    read_sheet,
    sheet_names,
    without_styles,
)
from tests.layout.build import run
from tests.support.corpus import parsed

FIXTURES = fixture_cases()


def items(text: str) -> tuple[AgendaItem, ...]:
    return read_agenda([paper_of(f"# AGENDA\n{text}")], context())


@pytest.mark.parametrize("name", sheet_names())
def test_house_styles(name: str) -> None:
    sheet = read_sheet(name)
    found = [item_line(item) for item in read_agenda([sheet.paper], context())]
    assert found == sheet.expected["agenda"]


@pytest.mark.sample(every=7)
@pytest.mark.extended
@pytest.mark.parametrize(("path", "facts"), FIXTURES, ids=[f"{path.parent.name}/{path.name}" for path, _ in FIXTURES])
def test_fixtures(path: Path, facts: Path) -> None:
    expected = json.loads(facts.read_text("utf8")).get("agenda", [])
    found = parsed(path).model_dump(mode="json")["agenda"]
    assert [(item["number"], item["title"]) for item in found] == [(e["number"], e["title"]) for e in expected]
    for item, wanted in zip(found, expected, strict=True):
        contacts = wanted.pop("contacts")
        assert [(c["name"], c["telephone"]) for c in item["contacts"]] == [
            (c["name"], c["telephone"]) for c in contacts
        ]
        assert {name: item[name] for name in wanted} == wanted


@pytest.mark.extended
@pytest.mark.parametrize(
    ("path", "facts"),
    [
        (path, facts)
        for path, facts in FIXTURES
        if "untagged" in path.name and json.loads(facts.read_text("utf8"))["agenda"]
    ],
    ids=lambda path: path.parent.name,
)
def test_fixtures_without_styles(path: Path, facts: Path) -> None:
    expected = json.loads(facts.read_text("utf8"))["agenda"]
    paper = without_styles(path)
    assert paper is not None
    found = read_agenda([paper], context())
    assert [(item.number, item.title) for item in found] == [(item["number"], item["title"]) for item in expected]


@pytest.mark.parametrize(
    ("raw", "number"),
    [
        ("5.", "5"),
        ("5", "5"),
        ("(5)", "5"),
        ("5a", "5a"),
        ("Item 5", "5"),
        ("5.1", "5.1"),
        ("5(a)", "5(a)"),
        ("A1", "A1"),
        ("24/056", "24/056"),
        ("F/193/26", "F/193/26"),
        ("•", None),
        ("Pages", None),
    ],
)
def test_numbers(raw: str, number: str | None) -> None:
    read = parse_lone_number(raw)
    assert (read.value if read else None) == number


def test_a_year_or_a_count_at_the_start_of_a_line_is_not_an_item() -> None:
    found = items("1. Apologies\n2. Bylaws\n1972 Act, section 100A\n12 Members must be present\n3. Close")
    assert [item.number for item in found] == ["1", "2", "3"]


def test_a_missing_number_is_reported_and_no_item_is_invented() -> None:
    ctx = context()
    found = read_agenda([paper_of("# AGENDA\n1. Apologies\n2. Minutes\n4. Budget\n5. Close")], ctx)
    assert [item.number for item in found] == ["1", "2", "4", "5"]
    assert [note.code for note in ctx.diagnostics] == ["agenda-number-gap"]
    assert "no item 3" in ctx.diagnostics[0].message


def test_numbers_missing_from_a_supplement_are_not_reported() -> None:
    ctx = context()
    found = read_agenda([paper_of("# AGENDA SUPPLEMENT\n# AGENDA\n4. Budget (Pages 9 - 12)\n9. Close")], ctx)
    assert [item.number for item in found] == ["4", "9"]
    assert not ctx.diagnostics


def test_full_numbers_of_sub_items() -> None:
    found = items("1. Apologies\n5. Applications\n(a) 30/0418/OUT - Priory Farm\n(b) 30/0502/FUL - Quay Hill\n6. Close")
    assert [item.number for item in found] == ["1", "5", "a", "b", "6"]
    assert full_numbers(found) == ["1", "5", "5a", "5b", "6"]


def test_a_page_without_a_series_has_no_items() -> None:
    letter = paper_of("The Council met last year.\n1. A single point in a letter to members", "supplement_letter")
    assert read_agenda([letter], context()) == ()


def test_reports_and_minutes_are_not_read() -> None:
    text = "# Report\n1. Introduction\n2. Background\n3. Conclusion"
    assert read_agenda([paper_of(text, "report"), paper_of(text, "minutes")], context()) == ()


@pytest.mark.parametrize(
    ("title", "pages", "rest"),
    [
        ("Minutes (Pages 1 - 4)", (1, 4), "Minutes"),
        ("Minutes (Page 7)", (7, 7), "Minutes"),
        ("Budget [Pages 461 - 610]", (461, 610), "Budget"),
        ("Cofnodion (Tudalennau 3 - 8)", (3, 8), "Cofnodion"),
        ("Appeals decided (oral report)", None, "Appeals decided (oral report)"),
        ("Budget 2025 - 2026", None, "Budget 2025 - 2026"),
    ],
)
def test_page_ranges_in_titles(title: str, pages: tuple[int, int] | None, rest: str) -> None:
    item = items(f"1. {title}\n2. Close")[0]
    assert (item.title, item.pages and (item.pages.first, item.pages.last)) == (rest, pages)


def test_a_report_author_under_the_last_item_is_its_description() -> None:
    found = items(
        "1. Apologies\n2. Budget\nReport of the Treasurer\n3. Licence\nReport of the Licensing Manager\nTown Clerk"
    )
    assert [item.description for item in found] == [None, "Report of the Treasurer", "Report of the Licensing Manager"]


def test_points_that_complete_a_sentence_are_clauses() -> None:
    found = items("1. Interests\nMembers must declare\n(a) any interest; and\n(b) any gift.\n2. Close")
    assert [item.number for item in found] == ["1", "2"]
    assert found[0].description == "Members must declare (a) any interest; and (b) any gift."


def test_lettered_titles_are_sub_items() -> None:
    found = items("1. Reports\n(a) Allotments\n(b) Burial ground\n2. Close")
    assert [(item.number, item.level) for item in found] == [("1", 0), ("a", 1), ("b", 1), ("2", 0)]


def test_the_first_point_may_share_the_line_of_the_number() -> None:
    found = items("1. Apologies\n2. a) Grants\nTo the brass band\nb) Trees\n3. Close")
    assert [(item.number, item.title) for item in found[1:4]] == [("2", ""), ("a", "Grants"), ("b", "Trees")]


def test_titles_in_the_style_of_the_standing_items_are_items_too() -> None:
    found = items("# APOLOGIES\n# HARVEST SUPPER\nTickets from the clerk\n# MINUTES\n# DECLARATIONS")
    assert [item.title for item in found] == ["APOLOGIES", "HARVEST SUPPER", "MINUTES", "DECLARATIONS"]


def test_an_unnumbered_list_includes_all_lines_in_the_same_style() -> None:
    found = items("Apologies\nDeclarations\nMinutes\nPlayground repairs\nDate of next meeting\nJ Fern, Clerk")
    assert [item.title for item in found][3:] == ["Playground repairs", "Date of next meeting"]


def test_a_name_like_title_is_an_item_unless_it_is_last() -> None:
    titles = ("APOLOGIES", "DECLARATIONS OF INTEREST", "MINUTES", "PLAYGROUND REPAIRS", "GRASS CUTTING", "ANN ASH")
    text = "\n".join(f"# {title}\nTo consider the matter." for title in titles[:-1])
    assert [item.title for item in items(f"# AGENDA\n{text}\n# {titles[-1]}")] == list(titles[:-1])


def test_the_agendas_of_two_meetings_of_one_evening() -> None:
    found = items("1. Election of Chairman\n2. Seals\n# The monthly meeting follows\n1. Apologies\n2. Trees\n3. Close")
    assert [item.number for item in found] == ["1", "2", "1", "2", "3"]


def test_items_above_a_later_agenda_heading() -> None:
    first = "1. Apologies\n2. Declarations of interest\n3. Trees\nThe oak\n# Ashby Parish Council\n# Annual Meeting"
    found = read_agenda([paper_of(f"Ashby\n{first}\n# AGENDA\n1. Election of Chair\n2. Apologies\n3. Bank")], context())
    assert [item.number for item in found] == ["1", "2", "3", "1", "2", "3"]
    assert found[2].description == "The oak"  # without the masthead of the second agenda


def test_text_under_a_lettered_point_is_not_an_item() -> None:
    found = items("**1. Apologies**\n**2. Business**\na) Decisions\n**Grass cutting**\nb) Discussions\n**3. Bank**")
    assert [item.number for item in found] == ["1", "2", "a", "b", "3"]


def test_a_group_that_is_not_open_makes_its_items_exempt() -> None:
    note = "(For these items the meeting is expected NOT to be open to the public)"
    found = items(f"# UNRESTRICTED ITEMS\n1. Apologies\n# EXEMPT ITEMS\n{note}\n2. Land")
    assert [(item.group, item.exempt) for item in found] == [("UNRESTRICTED ITEMS", False), ("EXEMPT ITEMS", True)]


def test_an_exclusion_if_required_makes_no_item_exempt() -> None:
    found = items("1. Apologies\n2. To consider whether to exclude the public, if required\n3. Dates")
    assert not any(item.exempt for item in found)


@pytest.mark.parametrize(("rest", "exempt"), [("", False), (": to exclude the public for the following item", True)])
def test_a_possible_exclusion_applies_only_to_the_items_it_names(rest: str, exempt: bool) -> None:
    found = items(f"1. Apologies\n2. Possible exclusion of the public{rest}\n3. Land")
    assert found[2].exempt is exempt


@pytest.mark.parametrize(
    ("title", "exempt"),
    [
        ("Date of the next meeting", False),
        ("Next meeting: Tuesday 4 April 2028", False),
        ("To note the date of the next meeting of the Parks Committee on 4 April", False),
        ("Future meeting room lease", True),
        ("Next meetings of the Board: pay of staff", True),
    ],
)
def test_after_an_exclusion_only_the_date_of_the_next_meeting_is_open(title: str, exempt: bool) -> None:
    found = items(f"1. Apologies\n2. To resolve to exclude the press and public\n3. Land\n4. {title}")
    assert [item.exempt for item in found] == [False, False, True, exempt]


@pytest.mark.parametrize(
    ("text", "reported"),
    [
        ("# AGENDA\n1. Apologies\n2. Late items\n4. Close", True),
        ("Agenda Supplement\n2. Minutes\n4. Land\n5. Close", False),
    ],
)
def test_only_a_supplement_may_leave_numbers_out(text: str, reported: bool) -> None:
    ctx = context()
    read_agenda([paper_of(text)], ctx)
    assert [note.code for note in ctx.diagnostics] == (["agenda-number-gap"] if reported else [])


@pytest.mark.extended
def test_every_item_cites_its_source() -> None:
    for name in sheet_names():
        sheet = read_sheet(name)
        for item in read_agenda([sheet.paper], context()):
            assert item.where
            assert all((where.bbox is not None) == name.startswith("printed") for where in item.where)


def test_contact_details_above_the_first_item_are_not_items() -> None:
    text = (
        "# Contacts\nEmail: a.ash@hazelmoor.gov.example\nTel: 01632 960107\n1. Order of Business\n2. Minutes\n3. Close"
    )
    assert [item.number for item in items(text)] == ["1", "2", "3"]


def test_a_heading_alone_in_a_row_of_the_table_is_a_group() -> None:
    found = items(
        "| 1. | **Minutes** | 1 - 3 |\n|  | Decisions |  |\n| 2. | **Budget** | 4 - 9 |\n| 3. | **Close** |  |"
    )
    assert [item.group for item in found] == [None, None, None]  # not emphasised
    found = items("| 1. | Minutes | 1 - 3 |\n|  | **Decisions** |  |\n| 2. | Budget | 4 - 9 |\n| 3. | Close |  |")
    assert [item.group for item in found] == [None, "Decisions", "Decisions"]


def test_the_date_under_the_item_for_the_next_meeting_is_its_description() -> None:
    found = items("1. Minutes\n2. Budget\n3. Date of next meeting\n13 March 2025\nChief Executive")
    assert (found[-1].title, found[-1].description) == ("Date of next meeting", "13 March 2025")


def test_the_header_of_a_table_inside_an_item_is_not_an_item() -> None:
    rows = "| **Ref** | **Address** | **Proposal** |\n| 25/00031/HHA | 9 Fore Street | A porch |"
    found = items(f"1. **Minutes**\n2. **Planning applications**\n{rows}\n3. **Close**")
    assert [item.number for item in found] == ["1", "2", "3"]


def test_a_roman_numeral_is_not_an_initial() -> None:
    found = items("I. Apologies\nII. Minutes\nIII. Planning\nIV. Finance\nV. Ash Lane")
    assert [(item.number, item.title) for item in found][::4] == [("I", "Apologies"), ("V", "Ash Lane")]


def test_an_unnumbered_closing_item_in_the_style_of_the_titles() -> None:
    found = items("**1. Apologies**\n**2. Planning**\n**Date of next meeting**")
    assert [item.title for item in found] == ["Apologies", "Planning", "Date of next meeting"]


def test_consecutive_numbers_on_lines_of_their_own() -> None:
    found = items("\n".join(f"{2708 + n}.\nItem {n} of the council" for n in range(1, 5)))
    assert [(item.number, item.title) for item in found][::3] == [
        ("2709", "Item 1 of the council"),
        ("2712", "Item 4 of the council"),
    ]


def test_letters_listed_after_an_agenda_are_not_items() -> None:
    agenda = [f"{number}. Item {number} of the council" for number in range(1, 5)]
    letters = [f"{number}. From Mr Ash {number} March" for number in range(1, 8)]
    found = items("\n".join([*agenda, "Correspondence", *letters]))
    assert [item.number for item in found] == ["1", "2", "3", "4"]


def test_a_list_inside_an_item_does_not_end_the_agenda() -> None:
    inner = "1. To note the exempt annex\n2. To consider the advice\n3. To pass the motion:"
    found = items(f"**1. Apologies**\n**2. Interests**\n**3. Exempt matters**\n{inner}\n**4. Minutes**\n**5. Tolls**")
    assert [item.number for item in found if not item.level] == ["1", "2", "3", "4", "5"]


def test_a_list_introduced_after_the_agenda_has_no_items() -> None:
    note = "Reports on this agenda were written with regard to any or all of:\n1. Statutes\n2. Circulars\n3. Policies"
    found = items(f"1. Apologies\n2. Minutes\n3. Interests\n# PART A\n**4. The ferry**\n**5. The quay**\n{note}")
    assert [item.number for item in found] == ["1", "2", "3", "4", "5"]


def test_numbered_members_above_the_agenda_are_not_items() -> None:
    members = "Reserve members:\n1. Ann Ash\n2. Tom Birch\n3. Olu Cedar"
    found = items(f"{members}\n# AGENDA - PART I\n1. Apologies\n2. Minutes\n3. The ferry")
    assert [item.title for item in found] == ["Apologies", "Minutes", "The ferry"]


def test_items_printed_twice_are_listed_once() -> None:
    contents, again = (
        "1. Apologies\n2. Minutes\n3. The ferry\n4. Close",
        "1. APOLOGIES\n2. MINUTES\nTo sign them.\n3. THE FERRY",
    )
    assert [item.number for item in items(f"{contents}\n{again}")] == ["1", "2", "3", "4"]


def test_explanatory_sentences_are_not_sub_items() -> None:
    sentence = "To invite members of the public to say whether they wish to speak on any matter today."
    motions = "(a) Bridge\nIt will be moved.\n(b) Buses\nIt will be moved."
    found = items(
        f"1. Apologies\n2. Questions\n(a) {sentence}\n(b) {sentence}\n3. Motions, as follows:\n{motions}\n4. Close"
    )
    assert [item.number for item in found] == ["1", "2", "3", "a", "b", "4"]


def test_a_last_item_after_a_note() -> None:
    found = items(
        "**1. Apologies**\n**2. Planning**\n**Other matters**\nFor information only.\n**Date of next meetings**"
    )
    assert [item.title for item in found][2:] == ["Other matters", "Date of next meetings"]


def test_wards_beside_the_numbers_are_not_titles() -> None:
    head = "| Item No | Ward | Not Op en |  | Page No |"
    found = items(f"{head}\n| 1 |  |  | **Apologies** |  |\n| 2 | Quay |  | **The ferry** | 9 - 24 |")
    assert [(item.title, item.pages and item.pages.first) for item in found] == [("Apologies", None), ("The ferry", 9)]


def test_a_misprinted_number_keeps_its_item() -> None:
    found = items("1. Apologies\n2, Police report\n3. Roads\n4. Matters arising\n5. Finance")
    assert [item.number for item in found] == ["1", "2", "3", "4", "5"]


def test_a_number_without_a_space_before_its_title() -> None:
    found = items("1. Apologies\n2. Finance\n2.1.To approve payments\n2.2.To note the balance\n3. Close")
    assert [item.number for item in found] == ["1", "2", "2.1", "2.2", "3"]


def test_pages_in_the_margin_belong_to_the_title_beside_them() -> None:
    def block(text: str, left: float, top: float, label: str | None = None) -> Block:
        box = Box(left, top, left + 60, top + 11)
        segment = Segment(text, box, [Run(text, box, top + 9, Style("ArialMT", 11, False, False, 0))])
        return Block("paragraph", text, label=label, lines=[Line(1, [segment])], pages=(1,))

    roads, pages, about = block("Roads", 120, 100, "3"), block("7 - 24", 52, 112), block("Report", 150, 124)
    found = entries_of([roads, pages, about])
    assert [(entry.text, [one.text for one in entry.attached(RoleName.PAGES)]) for entry in found] == [
        ("Roads", ["7 - 24"]),
        ("Report", []),
    ]


def test_unnumbered_items_after_the_numbered_ones() -> None:
    found = items(
        """
        | 1. | **APOLOGIES** | |
        | 2. | **PLAY AREAS** | 1 - 8 |
        | | **ANY OTHER OPEN BUSINESS OF WHICH NOTICE WAS GIVEN BEFORE THE MEETING AND WHICH THE CHAIR ACCEPTS.** | |
        | | **EXCLUSION OF PRESS AND PUBLIC** | |
        | | That the public be excluded for the following items of business. | |
        | | **PART B - CLOSED BUSINESS** | |
        | | **ANY OTHER CLOSED BUSINESS** | |
        """.replace("        ", "")
    )
    assert [(item.number, item.title[:16], item.exempt) for item in found] == [
        ("1", "APOLOGIES", False),
        ("2", "PLAY AREAS", False),
        (None, "ANY OTHER OPEN B", False),
        (None, "EXCLUSION OF PRE", False),
        (None, "ANY OTHER CLOSED", True),
    ]


def parsed_agenda(business: str, opening: str = "") -> agendaparse.AgendaPack:
    opening = opening or "You are summoned to a meeting of the Cabinet on 4 May 2031 at 10.00 am.\n\n## AGENDA"
    return agendaparse.parse(f"# Cabinet\n\n{opening}\n\n{business}".encode(), form="markdown")


@pytest.mark.parametrize(
    ("business", "titles"),
    [
        ("1. Apologies\n\n2. Minutes 5 - 20\n\n3. Skate Park 21 - 40", ["Apologies", "Minutes", "Skate Park"]),
        ("1. Apologies\n\n2. Play 5 - 11\n\n3. Clubs 16 - 19", ["Apologies", "Play 5 - 11", "Clubs 16 - 19"]),
        (
            "| Item No K=Key Decision | Ward | | Page No |\n|---|---|---|---|\n| 1 | | **Apologies** | |\n"
            "| 2 | | **Minutes** | 1 - 8 |\n| 3 K | Quay | **Skate Park** | 9 - 30 |",
            ["Apologies", "Minutes", "Skate Park"],
        ),
    ],
    ids=["pages that follow each other", "ages", "key decision mark"],
)
def test_columns_that_are_not_part_of_the_title(business: str, titles: list[str]) -> None:
    assert [(item.number, item.title) for item in parsed_agenda(business).agenda] == list(
        zip("123", titles, strict=True)
    )


def test_a_notice_that_reads_like_minutes_keeps_its_items() -> None:
    pack = parsed_agenda(
        "**1 Apologies**\n\n**2 Minutes**\n\nThe accuracy of the Minutes of the meeting held on 6 April 2031 will be "
        "confirmed.\n\n**3 Skate Park**\n\nSubmit report by the Head of Parks (copy enclosed).",
        "A Meeting of the Cabinet of Ambry Council will be held in the Town Hall on 4 May 2031 at 10:00.",
    )
    assert (pack.meeting.council, pack.meeting.committee) == ("Ambry Council", "Cabinet")
    assert [item.title for item in pack.agenda] == ["Apologies", "Minutes", "Skate Park"]


@pytest.mark.parametrize(
    ("points", "count"), [(("Capital Programme", "Housing Finance"), 5), (("That fees rise.", "That rents fall."), 3)]
)
def test_points_that_a_councillor_moves_are_sub_items_only_if_they_are_titles(
    points: tuple[str, str], count: int
) -> None:
    moved = "Councillor Ash to move:\n\n(a) {}\n\n(b) {}".format(*points)
    assert len(items(f"1. Apologies\n\n2. Cabinet Reports\n\n{moved}\n\n3. Questions")) == count


def test_a_lettered_number_keeps_its_inner_full_stop() -> None:
    assert [number.value for number in filter(None, map(parse_lone_number, ("E.1", "E1.")))] == ["E.1", "E1"]


def test_a_number_may_have_an_asterisk_before_it() -> None:
    found = items("1. Apologies\n2. Minutes\n*3. Budget\n*4. Fees")
    assert [(item.number, item.title) for item in found][2:] == [("3", "Budget"), ("4", "Fees")]


def test_a_title_that_wraps_in_a_table_without_lines_is_joined() -> None:
    rows = [
        ("**Item**", "**Subject**", "**Lead**", "**Page**"),
        ("1", "Apologies for", "Chair", ""),
        ("", "Absence", "", ""),
        ("2", "Minutes", "Chair", "1 - 8"),
        ("3", "Renewal of Play", "Ann Ash", "9 - 20"),
        ("", "Areas", "", ""),
        ("4", "Fees", "Bo Elm", "21 - 30"),
    ]
    tops = (100, 124, 137, 161, 185, 198, 222)
    cells = (
        (x, top, text)
        for top, row in zip(tops, rows, strict=True)
        for x, text in zip((70, 160, 300, 420), row, strict=True)
    )
    found = read_agenda([printed([f"{x} {top} {text}" for x, top, text in cells if text])], context())
    assert [item.title for item in found] == ["Apologies for Absence", "Minutes", "Renewal of Play Areas", "Fees"]


def test_the_end_of_a_title_before_its_page_range_is_joined() -> None:
    found = items("1. Minutes\nof the last meeting\n2. Budget\nand Council Tax\n(Pages 5 - 9)\n3. Close")
    assert [item.title for item in found] == ["Minutes", "Budget and Council Tax", "Close"]


def test_the_motion_under_an_item_for_the_closed_session_is_its_description() -> None:
    motion = "To exclude the press and public from the remaining business."
    found = items(f"1. Apologies\n2. Confidential session\n{motion}\n3. Staffing")
    assert (found[1].description, found[2].exempt) == (motion, True)


@pytest.mark.parametrize(("line", "first_number"), [("{n}) {time} - 12.30 {title}", "1"), ("{time} {title}", None)])
def test_a_time_slot_is_neither_title_nor_number(line: str, first_number: str | None) -> None:
    slots = [("10.05", "Apologies"), ("10.10", "Minutes"), ("10.15", "Mill Pond")]
    found = items("\n".join(line.format(n=n, time=time, title=title) for n, (time, title) in enumerate(slots, 1)))
    assert [item.title for item in found] == ["Apologies", "Minutes", "Mill Pond"]
    assert (found[0].number, found[0].description[:5]) == (first_number, "10.05")


@pytest.mark.parametrize(("last", "title"), [("Ann Ash", "Budget"), ("Cy Oak", "Budget – Ann Ash")])
def test_presenters_leave_the_titles_if_names_recur(last: str, title: str) -> None:
    found = items(f"1. Apologies\n2. Budget – Ann Ash\n3. Fees – Chair, Ben Elm\n4. Trees ({last})\n5. Hall (Ben Elm)")
    assert found[1].title == title


def test_a_column_of_references_is_not_pages() -> None:
    rows = "\n".join(f"| {n} | {title} | {n + 18} |" for n, title in enumerate(["Minutes", *"WXYZ"], 1))
    assert [item.pages for item in items(f"| No | Title | Page |\n|-|-|-|\n{rows}")] == [None] * 5


def test_items_taken_together_are_one_item_and_leave_no_gap() -> None:
    ctx = context()
    found = read_agenda([paper_of("# AGENDA\n1. Apologies\n2. Minutes\n3-5. Fees\n6. Close")], ctx)
    assert [(item.number, item.title, item.level) for item in found][2:] == [("3-5", "Fees", 0), ("6", "Close", 0)]
    assert not ctx.diagnostics


@pytest.mark.parametrize(
    "cover",
    [
        "**1 Mill Lane, Hazelmoor**",
        "**Our Priorities**\n**1. Safe Streets**\n**2. Clean Rivers**\n**3. Good Homes**\n**4. More Jobs**",
        "**1. Access**\nThe hall has a ramp.\n**2. Fire Alarm**\nLeave by the door.\n**3. Phones**\nSwitch them off.",
    ],
)
@pytest.mark.parametrize("line", ["**{n}. {title}**", "{n}. {title}", "**{title}**"])
def test_a_cover_gives_no_items(cover: str, line: str) -> None:
    titles = ["Apologies", "Declarations of Interest", "Minutes", "Repairs to the Pier"]
    listed = "\n".join(line.format(n=n, title=title) for n, title in enumerate(titles, 1))
    assert [item.title for item in items(f"**Ordinary Meeting**\n**Council Chamber**\n{cover}\n{listed}")] == titles


def test_items_above_the_first_standing_title_are_not_a_cover() -> None:
    listed = "Members are summoned.\nPlease be early.\n1. Karakia\n2. Apologies\n3. Minutes\n4. Questions"
    assert [item.number for item in items(listed)] == list("1234")


def test_the_agenda_of_an_earlier_meeting_is_not_a_cover() -> None:
    first = "Annual Assembly\nAll are invited.\n**1. To elect a warden**\n**2. To hear electors**\n**3. To close**"
    assert len(items(f"{first}\n**Part 2**\n**1. Apologies**\n**2. Minutes**\n**3. Questions**")) == 6


def test_a_numbered_list_under_an_unnumbered_item_is_not_the_agenda() -> None:
    titles = ["Apologies", "Declarations of Interest", "Minutes", "Letters", "Any Other Business"]
    listed = [(110, f"{n}. {subject}") for n, subject in enumerate(["Bus times", "Grit bins", "Tree survey"], 1)]
    lines = [(72, f"**{title}**") for title in titles]
    lines[4:4] = listed
    page = ["260 70 **AGENDA**", *(f"{left} {110 + 30 * row} {text}" for row, (left, text) in enumerate(lines))]
    assert [item.title for item in read_agenda([printed(page)], context()) if not item.level] == titles


@pytest.mark.parametrize(("text", "severity"), [("To sign them.", "info"), ("To sign them 3 pier fees", "warning")])
def test_a_missing_number_is_a_warning_only_if_it_is_printed(text: str, severity: str) -> None:
    ctx = context()
    read_agenda([paper_of(f"# AGENDA\n1. Apologies\n2. Minutes\n{text}\n4. Budget\n5. Close")], ctx)
    assert [note.severity for note in ctx.diagnostics] == [severity]


def test_a_row_with_two_numbers_is_two_entries_and_a_labelled_line_ends_a_title() -> None:
    def block(left: float, top: float, *texts: str) -> Block:
        return make_block(lines_of([run(text, x=left, y=top + 13 * n) for n, text in enumerate(texts)], 1))

    numbers = Cell(0, 0, blocks=[block(60, 100, "(A)"), block(60, 150, "(B)")])
    titles = Cell(0, 1, blocks=[block(100, 100, "Pier Board", "Chair: Cllr Ash"), block(100, 150, "Ferry Board")])
    found = entries_of([Table([numbers, titles], method="source")])
    assert [entry.full_text for entry in found] == ["(A) Pier Board", "Chair: Cllr Ash", "(B) Ferry Board"]
