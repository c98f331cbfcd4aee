"""Text that only looks like another paper or a RAG table gives none.

Each invented case has its model-labelled numbers of sets of minutes, reports and RAG rows, and is tried in three forms.
"""

import pytest

import agendaparse
from tools.accuracy.plain_forms import FORMS, read_pack

pytestmark = pytest.mark.extended

FRONT = (
    "# Harnwell Town Council\n# Harbour Committee\n4 June 2030 at 7pm\n"
    "## Agenda\n1. Apologies\n2. Minutes\n3. Harbour Plan\n4. Ferry Fares\n"
)
MINUTES = "## Minutes of the meeting held on 7 May 2030\nPresent: Cllrs Ash, Elm and Oak\n"
ITEM = "### 11. Moorings\nResolved: That the fees stay the same.\n"
QUOTE = "Report of: Harbour Master\nRecommendation: That the plan be adopted.\n"
REPORT = "# Harbour Plan\n" + QUOTE
CASES = {
    "quote mid": (
        FRONT
        + MINUTES
        + ITEM
        + "### 12. Harbour Plan\n"
        + QUOTE
        + "Resolved: That it be deferred.\n### 13. Lights\nNoted.\n",
        (1, 0, 0),
    ),
    "quote last numbered": (
        FRONT + MINUTES + ITEM + "### 12. Harbour Plan\n" + QUOTE + "This was carried.\n",
        (1, 0, 0),
    ),
    "quote last subhead resolved": (
        FRONT + MINUTES + ITEM + "### 12. Reports\n**Harbour Plan**\n" + QUOTE + "Resolved: That it be deferred.\n",
        (1, 0, 0),
    ),
    "quote last subhead carried": (
        FRONT
        + MINUTES
        + ITEM
        + "### 12. Reports\n**Harbour Plan**\n"
        + QUOTE
        + "Members voted for this and it was carried.\n",
        (1, 0, 0),
    ),
    "unnumbered resolved": (
        FRONT
        + MINUTES
        + "### Moorings\nResolved: That fees stay.\n### Harbour Plan\n"
        + QUOTE
        + "Resolved: That it be deferred.\n",
        (1, 0, 0),
    ),
    "unnumbered closed": (
        MINUTES
        + "### Moorings\nResolved: That fees stay.\n### Harbour Plan\n"
        + QUOTE
        + "The meeting closed at 8.10pm.\n",
        (1, 0, 0),
    ),
    "unnumbered recommended up": (
        MINUTES + "### Moorings\nReport of the Clerk\nResolved: That fees stay.\n### Harbour Plan\n"
        "Report of the Harbour Master\nMembers discussed the plan.\nRECOMMENDED: That Council adopt the plan.\n",
        (1, 0, 0),
    ),
    "coded numbers": (
        FRONT
        + MINUTES
        + "**24/01 Moorings**\nResolved: That fees stay.\n**24/02 Harbour Plan**\n"
        + QUOTE
        + "**24/03 Lights**\nNoted.\n",
        (1, 0, 0),
    ),
    "agenda with recs": (
        FRONT.replace("4. Ferry", QUOTE + "4. Ferry") + "Report of: Clerk\nRecommendation: That fares rise.\n",
        (0, 0, 0),
    ),
    "agenda subitems": (FRONT + "**Winter timetable**\n" + QUOTE, (0, 0, 0)),
    "report rec twice": (
        FRONT + REPORT + "## Background\nThe pier is old and needs much work.\n## Further information\nAuthor: Ed Fir\n"
        "Recommendation: That the plan be adopted.\n",
        (0, 1, 0),
    ),
    "subhead is other item": (
        FRONT + "# Harbour Plan\nReport of: Harbour Master\n## Background\nThe pier is old and needs much work.\n"
        "## Ferry Fares\nFares pay for a third of the work.\n## Recommendation\nThat the plan be adopted.\n",
        (0, 1, 0),
    ),
    "audit findings": (
        REPORT
        + "## Cash handling\nResponsible officer: Ed Fir\nRecommendation: Count the till daily.\n## Fuel stocks\n"
        "Responsible officer: Di Yew\nRecommendation: Dip the tank weekly.\n",
        (0, 1, 0),
    ),
    "numbers coincide": (
        FRONT + MINUTES + "### 1. Moorings\nResolved: That fees stay.\n### 2. Lights\nResolved: That they be mended.\n"
        "### 3. Harbour Plan\n" + QUOTE + "Resolved: That it be deferred.\n",
        (1, 0, 0),
    ),
    "two sets run on": (
        FRONT
        + MINUTES
        + ITEM
        + MINUTES.replace("7 May", "21 May")
        + "### 12. Lights\nResolved: That they be mended.\n",
        (2, 0, 0),
    ),
    "earlier subcommittee": (
        FRONT
        + MINUTES
        + "### 1. Moorings\nResolved: That fees stay.\n"
        + MINUTES.replace("7 May", "2 May")
        + "### 1. Lights\nResolved: That they be mended.\n### 2. Bins\nNoted.\n",
        (2, 0, 0),
    ),
    "key": (
        REPORT
        + "## Ratings\n|Status|Meaning\n|Red|Action is needed now\n|Amber|Watch closely\n|Green|No action is needed\n",
        (0, 1, 0),
    ),
    "key in minutes": (
        MINUTES
        + ITEM
        + "|Status|Description\n|Red|Action is needed now\n|Amber|Watch closely\n|Green|No action is needed\n",
        (1, 0, 0),
    ),
    "key list": (
        REPORT
        + "## Ratings\nProjects are rated as follows.\nMore than a month late - Red\nUp to a month late - Amber\n"
        "Not late - Green\n",
        (0, 1, 0),
    ),
    "totals": (MINUTES + ITEM + "|Status|Number\n|Red|2\n|Amber|5\n|Green|14\n", (1, 0, 0)),
    "bins": (REPORT + "## Bins\nGlass - Green\nPaper - Red\nGarden waste - Green\n", (0, 1, 0)),
    "party": (
        FRONT
        + "## Members\n|Name|Party|Status\n|Cllr Ash|Green|Present\n|Cllr Elm|Green|Absent\n|Cllr Oak|Labour|Present\n",
        (0, 0, 0),
    ),
    "weather": (REPORT + "## Weather warnings\nMonday: Amber\nTuesday: Red\nWednesday: Amber\n", (0, 1, 0)),
    "action log": (
        MINUTES
        + ITEM
        + "|Action|Who|Status\n|Send the fees|Clerk|Complete\n|Mend the gate|Warden|Ongoing\n|Buy rope|Clerk|Open\n",
        (1, 0, 0),
    ),
}


def counts(text, form):
    _, render = FORMS[form]
    pack = agendaparse.parse(render(read_pack("@text pipes\n" + text)), ocr=False)
    return len(pack.minutes), len(pack.reports), sum(len(table.rows) for table in pack.rag_tables)


@pytest.mark.parametrize("form", ["text", "markdown", "typeset"])
@pytest.mark.parametrize("name", CASES)
def test_the_numbers_of_minutes_reports_and_rag_rows(name, form):
    text, expected = CASES[name]
    assert counts(text, form) == expected
