"""A list that takes its status from the line above it gives no rows, and so gets a warning."""

import pytest

import agendaparse

TOP = "Report to: Cabinet\n\nTitle: Harbour Results\n\nReport of: Town Clerk\n\n## 2. Results\n\n"
BULLETS = "- Boats inspected\n- Days of dredging\n"


def warnings(text, top=TOP):
    return [
        found.message for found in agendaparse.parse_text(top + text).diagnostics if found.code == "table-unclaimed"
    ]


@pytest.mark.parametrize(
    ("text", "status"),
    [
        (f"2.1 Most are green. The two indicators that are rated Red are:\n\n{BULLETS}", "red"),
        (f"The measures whose RAG rating is Amber are in:\n\n{BULLETS}", "amber"),
        (f"The following targets are red-rated this quarter.\n\n{BULLETS}", "red"),
        ("Two indicators are rated red:\n\nBoats inspected\n\nDays of dredging", "red"),
        (f"These did not meet their targets and are rated red:\n\n{BULLETS}", "red"),
        (f"Two are rated red, and will be watched:\n\n{BULLETS}", "red"),
        ("One indicator is rated red:\n\n- Boats inspected", "red"),
        (f"### Red indicators\n\n{BULLETS}", "red"),
        ("2.1 Two KPIs have turned red:\n\na) Boats inspected\n\nb) Days of dredging", "red"),
        ("- Two are rated Green:\n  - Boats inspected\n  - Days of dredging", "green"),
    ],
)
def test_a_rated_list_gets_a_warning(text, status):
    (message,) = warnings(text)
    assert f"is rated {status}" in message


@pytest.mark.parametrize(
    "text",
    [
        f"An indicator is rated red if:\n\n{BULLETS}",
        f"No indicator is rated red. We will watch these:\n\n{BULLETS}",
        "Two indicators are rated red.\n\nThe pier is open.",
        "Two indicators are rated red.\n\n8. The pier is open.",
        f"Each is rated red, amber or green by:\n\n{BULLETS}",
        f"The project is rated amber for the following reasons:\n\n{BULLETS}",
        f"These are no longer rated red:\n\n{BULLETS}",
        f"The green projects are:\n\n{BULLETS}",
        f"The red boats are used for:\n\n{BULLETS}",
        "2.1 The appendix has these indicators, which are rated red:\n\n2.2 The pier is open.",
        "7. The appendix has these indicators, which are rated red:\n\n8. The pier is open.",
        "- Two are rated red, as shown below\n- The pier is open",
        f"These are rated red:\n\n{BULLETS}\n| Indicator | RAG |\n| - | - |\n| Boats | Red |\n| Dredging | Red |",
    ],
)
def test_other_lists_get_none(text):
    assert warnings(text) == []


def test_minutes_only_discuss_ratings():
    top = "Minutes of the meeting of the Cabinet held on 4 June 2030\n\nPresent: Cllr Ash\n\n## 1. Results\n\n"
    assert warnings(f"Two indicators are rated red:\n\n{BULLETS}\nRESOLVED that they be noted.", top) == []
