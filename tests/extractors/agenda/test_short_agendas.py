"""Agendas that are a heading and a few lines."""

import pytest

from agendaparse import parse_text
from agendaparse.extractors.agenda.label import read_agenda
from agendaparse.split.pages.agenda_pages import is_agenda
from tests.layout.build import layout_pages, lines, page

TITLES = ["Welcome", "Harbour Fees", "Buoys"]
FORMS = [
    "{n}. {title}",
    "Item {n}: {title}",
    "31/0{n} {title}",
    "{n} - {title}",
    "- {title}",
    "- {n}. {title}",
    "{title}",
]


def listed(form):
    return [form.format(n=n, title=title) for n, title in enumerate(TITLES, 1)]


@pytest.mark.parametrize(
    ("heading", "form"),
    [
        *[("Agenda:", form) for form in FORMS],
        ("# Agenda", "\n## {title}\n\nA short report."),
        ("Agenda", "{n}. {title} ({n}0-{n}9)"),
        ("Items for discussion", "{n}. {title}"),
        ("Agenda\nNo | Subject | Lead", "{n} | {title} | Chair"),
        ("| Agenda | | Pages |\n|---|---|---|", "| {n}. | {title} | |"),
    ],
)
def test_the_list_under_the_heading_is_the_agenda(heading, form):
    pack = parse_text("\n".join([heading, *listed(form)]))
    assert [item.title for item in pack.agenda] == TITLES


@pytest.mark.parametrize("form", FORMS)
def test_printed_titles_in_one_font_stay_apart(form):
    agenda = read_agenda(layout_pages(page(lines("Agenda", *listed(form))))[0].items)
    assert [item.title for item in agenda.listed] == TITLES


@pytest.mark.parametrize(
    "text",
    [
        "Agenda\nHarbour Committee\nThe Guildhall\nQuay Street",
        "Minutes of 4 May 2031\nPresent: Cllrs Ash and Elm\nAgenda\n1. Fees\nNoted.\n2. Buoys\nNoted.",
    ],
)
def test_other_lines_under_the_heading_are_not(text):
    assert not parse_text(text).agenda


def test_a_title_may_be_under_its_number():
    agenda = read_agenda(layout_pages(page(lines("Agenda", "Item 1", "Welcome", "Item 2", "Buoys")))[0].items)
    assert [item.title for item in agenda.listed] == ["Welcome", "Buoys"]


def test_pages_and_contacts_that_ran_into_titles_are_taken_out():
    first, second = parse_text("Agenda\n1. Minutes 1 - 2\n2. Buoys (Pages 3 - 5) Ann Ash Tel: 01632 960001").agenda
    assert (first.title, first.pages.last) == ("Minutes", 2)
    assert (second.title, second.contacts[0].name) == ("Buoys", "Ann Ash")


def test_the_rows_of_a_rag_table_are_not_items():
    table = "\n## Repairs\n\n| No | Item | Status |\n|---|---|---|\n| 1 | Slipway | Red |\n| 2 | Crane | Green |"
    pack = parse_text("\n".join(["# Agenda\n", *listed("{n}. {title}"), table]))
    assert [item.title for item in pack.agenda] == TITLES


@pytest.mark.parametrize(
    "typed",
    [
        ["Agenda", "1. Fees", "2. Buoys", "Attendance:", "Ann Ash", "Bo Elm"],
        ["Work Programme 2031/32", "Agenda items", "1. Fees", "2. Buoys"],
        ["Reviews", "1. Dredging", "Topics", "- Fees", "- Buoys"],
    ],
)
def test_the_heading_does_not_make_an_agenda_of_another_paper(typed):
    assert not is_agenda(layout_pages(page(lines(*typed))))


@pytest.mark.parametrize(
    "titles",
    [
        ["Outturn 29-30", "Budget 31-32"],
        ["Play scheme (5-11)", "Youth club (12-16)"],
        ["Pier project (Red)", "Hall project (Amber)", "Weir project (Green)", "Close"],
    ],
)
def test_years_ages_and_ratings_stay_in_titles(titles):
    titles = ["Apologies", *titles]
    pack = parse_text("Agenda\n" + "".join(f"{n}. {title}\n" for n, title in enumerate(titles, 1)))
    assert [item.title for item in pack.agenda] == titles


@pytest.mark.parametrize(
    "rows",
    [
        ["No | Item | Lead", *listed("{n} | {title} | Green")],
        ["Item | Title | Pages", "1 | Welcome | -", "2 | Harbour Fees | 3-4", "3 | Buoys | 5-9"],
        ["1 | Welcome", "2 | Harbour Fees | 3-4", "3 | Buoys | 5-9"],
    ],
)
def test_rows_with_bars(rows):
    assert [item.title for item in parse_text("\n".join(["Agenda", *rows])).agenda] == TITLES


def test_the_purpose_under_a_title_heads_no_group():
    pack = parse_text("Agenda\n\n1     Apologies\n\n2     Harbour Fees\n      To discuss\n\n3     Buoys\n\f")
    assert [(item.description, item.group) for item in pack.agenda[1:]] == [("To discuss", None), (None, None)]


@pytest.mark.parametrize(
    ("line", "end"),
    [("Action Plan 2031", " Action Plan 2031"), ("Ann Ash", ""), ("Verbal Update", ""), ("\nFinance", "")],
)
def test_a_title_may_wrap_at_a_narrow_margin(line, end):
    pack = parse_text(f"Agenda\n1. Apologies\n2. Harbour Safety and Public Access\n{line}\n3. Fees")
    assert pack.agenda[1].title == f"Harbour Safety and Public Access{end}"


def test_every_item_may_be_rated():
    pack = parse_text("Agenda\n1. Pier (Red)\n2. Hall (Amber)\n3. Weir (Green)")
    assert (len(pack.agenda), pack.rag_tables) == (3, ())


@pytest.mark.parametrize("top", ["", "Pier Committee\n4 June 2031\n\n"])
def test_a_word_under_each_item_does_not_make_an_agenda_minutes(top):
    pack = parse_text(f"{top}Agenda\n1. Fees\nNoted.\n2. Buoys\nAgreed.")
    assert [item.title for item in pack.agenda] == ["Fees", "Buoys"]


def test_only_the_last_row_of_dots_leads_to_the_pages():
    item = parse_text("Agenda\n1. Welcome\n2. Fees ...... and Dues ...... 3 - 8\n3. Buoys").agenda[1]
    assert item.title == "Fees ...... and Dues"
