"""The item headings of principal councils: forms of number and title, and how they are set on the page."""

import pytest

from agendaparse.roles.minutes import label_minutes
from tests.extractors.minutes.build import minutes_of, table
from tests.layout.build import laid, lines, page, run, width_of

PRESENT = "**Present**\nCouncillors Ann Ash and Ben Elm\n"
TEXT = "The report was introduced by the officer and discussed."
TITLES = ["Apologies for Absence", "Declarations of Interest", "Library Hours", "Parking Charges"]


def headings(*parts):
    return [(item.number, item.title) for item in minutes_of(PRESENT, *parts).items]


@pytest.mark.parametrize("capitals", [False, True])
@pytest.mark.parametrize(
    ("printed", "value"),
    [
        ("{}.", "{}"),
        ("{}", "{}"),
        ("{} :", "{}"),
        ("({})", "{}"),
        ("No. {}", "{}"),
        ("Minute {}:", "{}"),
        ("C{}/31", "C{}/31"),
        ("SC/{}/2031", "SC/{}/2031"),
        ("{}/31", "{}/31"),
        ("E.{}/31", "E.{}/31"),
        ("31/{}/Plan", "31/{}/Plan"),
        ("OS {}", "OS {}"),
        ("71.{}", "71.{}"),
    ],
)
def test_number_forms(printed, value, capitals):
    titles = [title.upper() if capitals else title for title in TITLES]
    text = "\n".join(f"**{printed.format(number)} {title}**\n{TEXT}" for number, title in enumerate(titles, 11))
    assert headings(text) == [(value.format(number), title) for number, title in enumerate(titles, 11)]


def test_roman_numbers_without_a_stop_and_lettered_parts():
    text = f"**I INTERESTS**\n{TEXT}\n**II MINUTES**\n{TEXT}\n**III APPOINTMENTS**\n**(a) HARBOUR TRUST**\n{TEXT}"
    assert headings(text) == [("I", "INTERESTS"), ("II", "MINUTES"), ("III", "APPOINTMENTS")]


@pytest.mark.parametrize(
    ("printed", "title"),
    [
        ("To confirm that the items marked Part 1 will be considered in public", None),
        ("To approve the minutes of the last meeting held on 17 February 2031.", None),
        ("Notification of any items of business which the chair deems urgent", None),
        ("Public Question Time (15 Minutes)", None),
        ("Matters Arising (if any)", None),
        ("Recommendation from the Leisure Committee re: Free Parking", None),
        ("Agreed Syllabus", None),
        ("Key Decisions", None),
        ("Call-in", None),
        ("Convener's Remarks.", None),
        ("Lord Mayor's Special Business - Long Service Awards", None),
        ("Restricted Item - Bonfires (report to be tabled)", None),
        ("28 Market Place, Elmby", None),
        ("2031/32 First Quarter Performance", None),
        ("P1745.31 - 33 WILLOW CLOSE, ELMBY", None),
        ("310228/FUL & 310381/LBC - The Old Yard, Mill Lane", None),
        ("Housing Strategy (Pages 11 - 24)", "Housing Strategy"),
        ("HOUSING STRATEGY (Agenda Item 5) (Pages 11 to 24)", "HOUSING STRATEGY"),
    ],
)
def test_titles(printed, title):
    text = "\n".join(f"**{n}. {one}**\n{TEXT}" for n, one in enumerate([*TITLES[:2], printed, TITLES[3]], 41))
    assert headings(text)[2:] == [("43", title or printed), ("44", TITLES[3])]


@pytest.mark.parametrize(
    "inside",
    [
        f"42.1 {TEXT}\n**42.2 Next steps**\n42.2.1 {TEXT}\n**42.3 RESOLVED**\n**42.4 Reasons**\n42.5 {TEXT}",
        "**RESOLVED:**\n**1. That the plan be adopted**\n**2. That the report be noted**",
        f"42.1 {TEXT}\n**DECISION**\n**NOTED.**",
        f"E.42/31\n{TEXT}",
        f"{TEXT}\n**(1) MILL LANE (APPLICATION 1/01)**\n{TEXT}\n**(2) THE QUAY (APPLICATION 1/02)**\n{TEXT}",
    ],
)
def test_what_is_inside_an_item_is_not_an_item(inside):
    text = f"**41. Minutes**\n{TEXT}\n**42. Roads**\n{inside}\n**43. Parks**\n{TEXT}\n**44. Halls**\n{TEXT}"
    assert headings(text) == [("41", "Minutes"), ("42", "Roads"), ("43", "Parks"), ("44", "Halls")]


def test_the_title_block_is_not_an_outline():
    title = "LA12/2031/0412/O – Local Application – Proposed dwelling on lands north of 19 Ash Road"
    text = f"**1. Apologies for absence**\nNone.\n**2. {title}**\n{TEXT}\n**3. Urgent business**\nNone."
    items = minutes_of("# Elmby Planning Committee\n# Minutes of the meeting held on 4 May 2031", text).items
    assert [item.title for item in items] == ["Apologies for absence", title, "Urgent business"]


def test_sub_items_with_titles_of_their_own():
    text = f"**6. MINUTES**\n{TEXT}\n**7. APPLICATIONS**\n**7.1 3 Mill Road**\n{TEXT}\n**7.2 The Quay**\n{TEXT}"
    assert headings(text) == [("6", "MINUTES"), ("7", "APPLICATIONS"), ("7.1", "3 Mill Road"), ("7.2", "The Quay")]


def test_numbers_on_the_first_paragraph_under_each_title():
    text = "\n".join(
        f"**{title.upper()}**\n{number}. {TEXT}\n**The Committee resolved:-**\n1. to note it."
        for number, title in enumerate(TITLES, 1)
    )
    assert headings(text) == [(str(number), title.upper()) for number, title in enumerate(TITLES, 1)]


@pytest.mark.parametrize("ruled", [False, True])
def test_each_heading_in_a_table_of_its_own(ruled):
    titles = [*TITLES, "14 Orchard Way"]
    parts = [(table([f"**{n}.**", f"**{title}**"], ruled=ruled), TEXT) for n, title in enumerate(titles, 7)]
    assert headings(*(part for pair in parts for part in pair)) == [(str(n), t) for n, t in enumerate(titles, 7)]


@pytest.mark.parametrize(
    "tables",
    [
        [table(["Item No", "Topic", "Decision"], ["5", "Mill", "That it be let."], ["6", "Pond", "To fill it."])],
        [table(["No.", "Item", "Decision"]), table(["5", "Mill", "That it be let."], ["6", "Pond", "To fill it."])],
        [
            table(["Agenda item", "5"], ["Title", "Mill"], ["Decision", "That it be let."]),
            table(["Agenda item", "6"], ["Title", "Pond"]),
            table(["Decision", "To fill it."], ["Reasons", "It is dry."]),
        ],
        [
            table(["Item 5", "Mill"], ["Decision", "That it be let."]),
            table(["Item 6", "Pond"], ["Decision", "To fill it."]),
        ],
    ],
)  # fmt: skip
def test_decision_notices(tables):
    items = minutes_of("**Present**\nCllr Ash", *tables).items
    assert [(item.number, item.title, [one.text for one in item.resolutions]) for item in items] == [
        ("5", "Mill", ["That it be let."]),
        ("6", "Pond", ["To fill it."]),
    ]


FULL_LINE = "The Cabinet Member introduced the report and then answered many questions"
LONG_TITLE = "REVENUE BUDGET MONITORING REPORT FOR THE QUARTER ENDING SEPTEMBER"


def placed(*pages):
    """The numbers and titles found on pages of runs."""
    items = [item for one in laid(*(page(runs, number=n) for n, runs in enumerate(pages, 1))) for item in one.items]
    return [(heading.number, heading.title) for heading in label_minutes(items).items]


def item_at(y, number, title):
    return [run(number, 72, y, bold=True), run(title, 120, y, bold=True), *lines(FULL_LINE, "about it.", y=y + 42)]


@pytest.mark.parametrize("number", ["{}.", "CAB{}"])
@pytest.mark.parametrize("x", [72, 120])
@pytest.mark.parametrize("second_line", ["AND THE CAPITAL PROGRAMME", "2031 AND THE CAPITAL PROGRAMME"])
def test_a_second_line_flush_with_the_number_or_hanging(number, x, second_line):
    runs = [
        *item_at(100, number.format(1), "APOLOGIES"),
        *item_at(200, number.format(2), LONG_TITLE),
        run(second_line, x, 214, bold=True),
        *item_at(300, number.format(3), "PARKS"),
    ]
    assert [title for _, title in placed(runs)] == ["APOLOGIES", f"{LONG_TITLE} {second_line}", "PARKS"]


def test_a_title_continues_on_the_next_page():
    first = [*item_at(200, "1.", "APOLOGIES"), *item_at(600, "2.", LONG_TITLE)[:2]]
    second = [run("AND RESERVES", 120, 160, bold=True), *lines(FULL_LINE, y=190), *item_at(300, "3.", "PARKS")]
    assert placed(first, second) == [("1", "APOLOGIES"), ("2", f"{LONG_TITLE} AND RESERVES"), ("3", "PARKS")]


def test_a_subheading_under_a_short_title_is_not_joined():
    runs = [*item_at(100, "1.", "APOLOGIES"), *item_at(200, "2.", "ROADS"), run("MILL LANE", 72, 214, bold=True)]
    assert placed([*runs, *item_at(300, "3.", "PARKS")]) == [("1", "APOLOGIES"), ("2", "ROADS"), ("3", "PARKS")]


@pytest.mark.parametrize(("upper", "lower", "value"), [("PAR", "1{}", "PAR 1{}"), ("10", "{}.", "10{}")])
def test_numbers_wrapped_in_a_narrow_column(upper, lower, value):
    runs = [
        one
        for n, title in enumerate(TITLES, 1)
        for one in (*item_at(100 * n, upper, title), run(lower.format(n), 72, 100 * n + 14, bold=True))
    ]
    assert placed(runs) == [(value.format(n), title) for n, title in enumerate(TITLES, 1)]


@pytest.mark.parametrize(
    ("unnumbered", "is_item"),
    [
        ("EXCLUSION OF THE PRESS AND PUBLIC", True),
        ("MAYOR'S ANNOUNCEMENTS", True),
        ("Exclusion of the press and public", False),  # not set like the items
        ("DECLARATIONS OF INTEREST", False),  # item 1 deals with them
        ("PROPOSAL", False),
    ],
)
def test_an_unnumbered_procedural_item_among_numbered_ones(unnumbered, is_item):
    titles = ["1. DECLARATIONS OF INTEREST", "2. LIBRARY HOURS", unnumbered, "3. SALE OF LAND"]
    found = headings("\n".join(f"**{title}**\n{TEXT}" for title in titles))
    assert [number for number, _ in found] == (["1", "2", None, "3"] if is_item else ["1", "2", "3"])


def test_centred_headings_are_aligned_although_their_left_edges_differ():
    titles = ["Summons", "Minutes of the Council", "Sunday Opening of the Leisure Centres", "Alley Gates"]
    runs = [run("Present: Councillors Ash and Elm", 72, 60)]
    for index, title in enumerate(titles):
        runs.append(run(title, 300 - width_of(title) / 2, 100 + 70 * index, bold=True))
        runs.append(run(f"{FULL_LINE}.", 72, 130 + 70 * index))
    assert placed(runs) == [(None, title) for title in titles]


def decisions_over_pages(top_of_second_page):
    first = [run("Planning Committee, 10 July 2031", 72, 60), run("1. MILL", 72, 100, bold=True)]
    first += [run("RESOLVED:", 72, 130, bold=True), run("That the mill be let", 72, 160)]
    second = [*top_of_second_page, run("That the pond be filled.", 72, 130), run("2. POND", 72, 160, bold=True)]
    items = [item for one in laid(page(first), page([*second, run(TEXT, 72, 190)], number=2)) for item in one.items]
    return [decision.text for decision in label_minutes(items).items[0].decisions]


def test_a_row_with_the_date_of_the_meeting_at_the_top_of_a_page_is_a_running_head():
    head = [run("PLNG", 72, 40), run("10 JULY 2031", 450, 40)]
    assert decisions_over_pages(head) == ["That the mill be let That the pond be filled."]


def test_a_cue_at_the_top_of_a_page_is_not_a_running_head():
    cue = [run("RESOLVED:", 72, 100, bold=True)]
    assert decisions_over_pages(cue) == ["That the mill be let", "That the pond be filled."]


def test_a_bold_sentence_under_a_bare_cue_is_the_decision_although_it_names_movers():
    text = "The minutes were agreed on the proposal of Councillor Ash, seconded by Councillor Elm."
    (item,) = minutes_of(PRESENT, f"**1. Minutes**\n{TEXT} {TEXT}\n**Agreed:**\n**{text}**").items
    assert [one.text for one in item.resolutions] == [text]


def test_the_next_label_of_a_form_ends_the_decision():
    (item,) = minutes_of(PRESENT, "**1. Mill**\n**Decision:**\nGrant\n**Informatives:**\nThat bats be spared.").items
    assert [one.text for one in item.resolutions] == ["Grant"]


@pytest.mark.parametrize(
    ("first", "second", "numbers"),
    [
        (f"(Agenda No. 1)\nC/41 {TEXT}", f"(Agenda No. 2)\nC/42 {TEXT}", ["C/41", "C/42"]),
        (f"141 {TEXT}", f"{TEXT}\n142 RESOLVED that it be noted.", ["141", "142"]),
        (f"{TEXT}\n1. RESOLVED that it be signed.", f"{TEXT}\n2. RESOLVED that it be noted.", [None, None]),
        (f"1. {TEXT}\n2. {TEXT}", f"1. {TEXT}\n2. {TEXT}", [None, None]),
    ],
)
def test_minute_numbers_printed_further_down_the_item(first, second, numbers):
    assert [number for number, _ in headings(f"**MINUTES**\n{first}\n**BUDGET**\n{second}")] == numbers


def test_a_number_that_ends_a_sentence_does_not_number_the_next_heading():
    preamble = "Also present: Councillor Fir for agenda item\n6.1\n**IN ATTENDANCE:**\nThe Solicitor"
    assert headings(preamble, f"**31. MILL**\n{TEXT}\n**32. POND**\n{TEXT}") == [("31", "MILL"), ("32", "POND")]


def test_a_number_wrapped_over_three_lines():
    runs = [run("Present: Councillors Ash and Elm", 72, 60)]
    for count, title in enumerate(TITLES, 1):
        y = 80 * count + 20
        runs += [*lines("CAB/", f"{count}/31-", "32", y=y, bold=True), run(title, 120, y, bold=True)]
        runs.append(run(TEXT, 120, y + 28))
    assert placed(runs) == [(f"CAB/{count}/31-32", title) for count, title in enumerate(TITLES, 1)]
