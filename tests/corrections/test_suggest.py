"""Corrections suggest the entries of a profile that would have made them needless."""

import pytest

from agendaparse.corrections import compare_all, correct
from agendaparse.corrections.suggest import as_toml, suggest_entries
from agendaparse.models import AgendaPack
from agendaparse.profiles import Profile, ProfileEntry
from tests.corrections.changes import change

ASH = {"person": {"name": "Ash"}, "status": "present", "position": "Warden"}
PIER, NOTED = {"title": "Pier"}, {"text": "that the report of the warden be noted"}
REPORT = {"title": "Dues", "header": {"Penned by": "Bo Elm", "Seen by": "Di Fir"}}
ROW = {"title": "Berths", "status": "red", "status_raw": "Adrift"}
TABLE = {"title": "Plan", "columns": ["Tide"]}
PACK = AgendaPack.model_validate(
    {
        "source": {"sha256": "0" * 64},
        "meeting": {"venue": "Hall"},
        "minutes": [{"attendance": [ASH], "items": [PIER | {"resolutions": [NOTED]}]}],
        "reports": [REPORT],
        "rag_tables": [TABLE | {"rows": [ROW]}],
    }
)
ATTENDANCE, ITEMS = "minutes[0].attendance", "minutes[0].items"
VENUE = change("correct", "meeting.venue", value="The Quay")


def suggested(changes, repaired):
    """The entries, for a parser that gets some of the changes right with any entry."""
    comparisons = compare_all(PACK.model_dump(mode="json"), changes)
    return suggest_entries(comparisons, Profile(), lambda profile: correct(PACK, repaired).model_dump(mode="json"))


@pytest.mark.parametrize(
    ("made", "key", "text"),
    [
        (VENUE, "venues", "The Quay"),
        (change("correct", f"{ITEMS}[0].title", record=PIER, value="Old Pier"), "headings", "Old Pier"),
        (change("correct", f"{ATTENDANCE}[0].status", record=ASH, value="officer"), "posts.paid", "Warden"),
        (change("correct", "reports[0].author", record=REPORT, value="Bo Elm"), "report_labels.author", "Penned by"),
        (change("correct", "rag_tables[0].rows[0].status", record=ROW, value="amber"), "statuses.amber", "Adrift"),
        (change("add", ITEMS, value={"title": "Kiosk"}), "headings", "Kiosk"),
        (change("add", ATTENDANCE, value={"person": {"name": "Di Fir"}, "status": "present"}), "members", "Di Fir"),
        (change("strike", f"{ITEMS}[0]", record=PIER), "ignore.headings", "Pier"),
        (change("strike", f"{ATTENDANCE}[0]", record=ASH), "ignore.people", "Ash"),
        (
            change("strike", f"{ITEMS}[0].resolutions[0]", record=NOTED),
            "ignore.decisions",
            "that the report of the warden",
        ),
        (change("strike", "rag_tables[0]", record=TABLE), "ignore.rag_columns", "Tide"),
    ],
)
def test_an_entry_is_suggested_if_it_repairs_the_error(made, key, text):
    assert suggested([made], repaired=[made]) == [ProfileEntry(key, text)]
    assert suggested([made], repaired=[]) == []


def test_no_entry_is_suggested_for_an_error_that_another_repairs():
    changes = [VENUE, change("add", ITEMS, value={"title": "Kiosk"})]
    assert suggested(changes, repaired=changes) == [ProfileEntry("venues", "The Quay")]


def test_entries_are_written_as_a_profile():
    entries = [ProfileEntry("ignore.people", "Ash"), ProfileEntry("committees", "Cabinet")]
    tables = '[committees]\n"Cabinet" = []\n\n[ignore]\npeople = ["Ash"]'
    assert as_toml(entries) == tables
    assert as_toml([*entries, ProfileEntry("council", "Orle")]) == f'council = "Orle"\n\n{tables}'
