"""Numbers, titles and subheadings in the outline of minutes."""

import pytest

from agendaparse.extractors.minutes.headings import choice
from agendaparse.extractors.minutes.label import label_minutes
from tests.extractors.minutes.build import minutes_of
from tests.extractors.minutes.samples import ATTENDANCE, FULL_LINE
from tests.layout.build import layout_pages, page, run, width_of

CABINET_TITLES = ["Apologies for Absence", "Declarations of Interest", "Library Hours", "Parking Charges"]
PRESENT = "**Present**\nCouncillors Ann Ash and Ben Elm\n"
TEXT = "The report was introduced by the officer and discussed."


def headings_of(*parts):
    return [(item.number, item.title) for item in minutes_of(PRESENT, *parts).items]


def headings_on_pages(*pages):
    """The numbers and titles found on pages of runs."""
    items = [
        item for one in layout_pages(*(page(runs, number=n) for n, runs in enumerate(pages, 1))) for item in one.items
    ]
    return [(heading.number, heading.title) for heading in label_minutes(items).items]


@pytest.mark.sweep(every=5)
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
        ("31.PC.{}", "31.PC.{}"),
    ],
)
def test_each_number_format_is_found(printed, value, capitals):
    titles = [title.upper() if capitals else title for title in CABINET_TITLES]
    text = "\n".join(f"**{printed.format(number)} {title}**\n{TEXT}" for number, title in enumerate(titles, 11))
    assert headings_of(text) == [(value.format(number), title) for number, title in enumerate(titles, 11)]


def test_roman_numbers_without_a_stop_and_lettered_parts():
    text = f"**I INTERESTS**\n{TEXT}\n**II MINUTES**\n{TEXT}\n**III APPOINTMENTS**\n**(a) HARBOUR TRUST**\n{TEXT}"
    assert headings_of(text) == [("I", "INTERESTS"), ("II", "MINUTES"), ("III", "APPOINTMENTS")]


@pytest.mark.parametrize(
    ("printed", "title"),
    [
        ("To confirm that the items marked Part 1 will be considered in public", None),
        ("To approve the minutes of the last meeting held on 17 February 2031.", None),
        ("Announcement of any late reports of officers which the chair accepts", None),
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
def test_unusual_titles_are_kept(printed, title):
    text = "\n".join(
        f"**{n}. {one}**\n{TEXT}" for n, one in enumerate([*CABINET_TITLES[:2], printed, CABINET_TITLES[3]], 41)
    )
    assert headings_of(text)[2:] == [("43", title or printed), ("44", CABINET_TITLES[3])]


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
def test_headings_inside_an_item_are_not_items(inside):
    text = f"**41. Minutes**\n{TEXT}\n**42. Roads**\n{inside}\n**43. Parks**\n{TEXT}\n**44. Halls**\n{TEXT}"
    assert headings_of(text) == [("41", "Minutes"), ("42", "Roads"), ("43", "Parks"), ("44", "Halls")]


def test_the_title_block_is_not_an_outline():
    title = "LA12/2031/0412/O – Local Application – Proposed dwelling on lands north of 19 Ash Road"
    text = f"**1. Apologies for absence**\nNone.\n**2. {title}**\n{TEXT}\n**3. Urgent business**\nNone."
    items = minutes_of("# Elmby Planning Committee\n# Minutes of the meeting held on 4 May 2031", text).items
    assert [item.title for item in items] == ["Apologies for absence", title, "Urgent business"]


def test_sub_items_with_titles_of_their_own():
    text = f"**6. MINUTES**\n{TEXT}\n**7. APPLICATIONS**\n**7.1 3 Mill Road**\n{TEXT}\n**7.2 The Quay**\n{TEXT}"
    assert headings_of(text) == [("6", "MINUTES"), ("7", "APPLICATIONS"), ("7.1", "3 Mill Road"), ("7.2", "The Quay")]


def test_centred_headings_are_aligned_although_their_left_edges_differ():
    titles = ["Summons", "Minutes of the Council", "Sunday Opening of the Leisure Centres", "Alley Gates"]
    runs = [run("Present: Councillors Ash and Elm", 72, 60)]
    for index, title in enumerate(titles):
        runs.append(run(title, 300 - width_of(title) / 2, 100 + 70 * index, bold=True))
        runs.append(run(f"{FULL_LINE}.", 72, 130 + 70 * index))
    assert headings_on_pages(runs) == [(None, title) for title in titles]


@pytest.mark.parametrize(
    ("headings", "titles"),
    [
        (["WEBCASTING", "1. APOLOGIES", "2. BUDGET"], ["WEBCASTING", "APOLOGIES", "BUDGET"]),
        (["Roads (C/31/4)", "Ponds (C/31/5)"], ["Roads (C/31/4)", "Ponds (C/31/5)"]),
        (["1. Apologies (17:31)", "2. Budget (17:40)"], ["Apologies", "Budget"]),
        (["1. Minutes", "Discussion", "2. Budget", "Financial Position"], ["Minutes", "Budget"]),
        (["Minutes", "LA04/2030/1234/F - Mill", "Appeals"], ["Minutes", "LA04/2030/1234/F - Mill", "Appeals"]),
    ],
)
def test_times_references_and_subheadings_in_titles(headings, titles):
    items = (f"**{heading}**\nThe Chair said that this was important." for heading in headings)
    assert [
        item.title
        for item in minutes_of("Planning Committee" if "Appeals" in titles else "Cabinet", ATTENDANCE, *items).items
    ] == titles


def with_probabilities(monkeypatch, *lines):
    """The number and level of each item, if the scorer gives these probabilities to these headings."""
    given = {2 + 2 * at: probability for at, (_, probability) in enumerate(lines)}
    monkeypatch.setattr(choice, "score", lambda found: {one.heading.index: 0.0 for one in found} | given)
    items = minutes_of(PRESENT, *(f"**{line}**\n{TEXT}" for line, _ in lines)).items
    return [(item.number, item.level) for item in items]


@pytest.mark.parametrize(("probability", "numbers"), [(0.2, "123"), (0.05, "13")])
def test_the_sequence_search_fills_a_gap_but_does_not_extend_the_series(monkeypatch, probability, numbers):
    found = with_probabilities(
        monkeypatch, ("1. Pond", 0.9), ("2. Hall", probability), ("3. Pier", 0.9), ("4. Mill", 0.2)
    )
    assert found == [(number, 0) for number in numbers]


@pytest.mark.parametrize(("numbers", "levels"), [("34135", "00110"), ("121234", "000000")])
def test_numbers_that_start_again_are_sub_items_if_the_items_resume(monkeypatch, numbers, levels):
    lines = ((f"{number}. Ward {letter}", 0.9) for number, letter in zip(numbers, "ABCDEF", strict=False))
    assert with_probabilities(monkeypatch, *lines) == list(zip(numbers, map(int, levels), strict=True))


@pytest.mark.parametrize(
    ("numbers", "items"),
    [
        ("6 01 7", "6 7"),
        ("6 02 7", "6 7"),
        ("16 004 17", "16 17"),
        ("6 01 02 7", "6 01 02 7"),
        ("06 01 07", "06 01 07"),
    ],
)
def test_one_padded_number_between_two_items_is_a_row_of_a_list(monkeypatch, numbers, items):
    lines = ((f"{number} Ward {letter}", 0.9) for number, letter in zip(numbers.split(), "ABCD", strict=False))
    assert [number for number, _ in with_probabilities(monkeypatch, *lines)] == items.split()


def test_a_count_at_the_start_of_a_line_is_not_a_number():
    text = f"1. Welcome\n{TEXT}\n2. Public Forum\n3 members of the public\n{TEXT}\n3. Pier\n{TEXT}"
    assert headings_of(text) == [("1", "Welcome"), ("2", "Public Forum"), ("3", "Pier")]
