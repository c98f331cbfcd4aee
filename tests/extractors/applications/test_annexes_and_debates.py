"""Applications whose details or outcome are not beside their heading."""

import pytest

from agendaparse.extractors.minutes.label import label_minutes
from tests.extractors.minutes.build import minutes_of, table
from tests.layout.build import layout_pages, page, run

OPENING = "Planning and Licensing Committee\n**Present**\nCouncillors Ash, Elm, Fir and Oak"
ATTENDANCE = "**Present**\nCouncillors Ash (Chair), Elm, Fir, Oak, Yew, Box and Ivy"


def applications(*parts):
    items = minutes_of(OPENING, *parts).items
    return [[(one.reference, one.site, one.outcome) for one in item.applications] for item in items]


def test_an_annexed_schedule_belongs_to_the_item_that_refers_to_it():
    schedule = table(
        ["Application No", "Development/Locus", "Decision"],
        ["31/00412/FUL", "Porch\n4 Mill Lane, Overton", "Grant"],
        ["31/00413/FUL", "Lorry Park\nLand at Pond Road", "Refuse"],
    )
    text = "**1. APPLICATIONS**\nDecided: that the applications be dealt with as in the Annex.\n**2. FEES**\nNone."
    assert applications(text, "**ANNEX**", schedule) == [
        [("31/00412/FUL", "4 Mill Lane, Overton", "granted"), ("31/00413/FUL", "Land at Pond Road", "refused")],
        [],
    ]


def test_the_outcome_is_that_of_the_motion_which_was_carried():
    assert applications(
        "**1. MARKET LICENCE**",
        "There was submitted an application by Ashby Fairs for a market at Mill Square.",
        "Councillor Ash, seconded by Councillor Elm, moved that the application be refused.",
        "As an amendment, Councillor Fir, seconded by Councillor Oak, moved that the application be granted.",
        "On a division the motion was carried by 3 votes to 1.",
    ) == [[(None, "Mill Square", "refused")]]


def test_the_site_is_below_its_column_header():
    runs = [run("Licensing Committee", 72, 60), run("1. CATERING LICENCE", 72, 100, bold=True)]
    runs += [run("Address of Premises", 72, 130, bold=True), run("Hours of Opening", 300, 130, bold=True)]
    runs += [run("44 Dock Road", 72, 160), run("From 11pm to 2am", 300, 160)]
    runs += [run("RESOLVED that the application be granted.", 72, 190), run("2. FEES", 72, 220, bold=True)]
    (item, _) = label_minutes(layout_pages(page([*runs, run("There was nothing to report.", 72, 250)]))[0].items).items
    assert [(one.site, one.outcome) for one in item.applications] == [("44 Dock Road", "granted")]


@pytest.mark.parametrize(
    ("title", "text"),
    [
        ("4 HIGH STREET", "It was read. | It was debated. | Reference 31/AP/0412 | RESOLVED: To grant it."),
        ("31/AP/0412 - 4 HIGH STREET", "APPROVED subject to conditions."),
        ("31/AP/0412 - 4 HIGH STREET", "By 5 votes to 2, the Planning Committee approved the application."),
    ],
)
def test_a_decision_below_narrative_or_without_a_cue(title, text):
    minutes = minutes_of("Planning Committee", ATTENDANCE, f"**1. {title}**", *text.split(" | "))
    found = [(one.reference, one.site, one.outcome) for one in minutes.items[0].applications]
    assert found == [("31/AP/0412", "4 HIGH STREET", "granted")]
