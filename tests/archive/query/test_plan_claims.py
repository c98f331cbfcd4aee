"""Which entry of a work plan gets an item."""

import pytest

from tests.archive.papers import archive_of, minutes
from tests.archive.query.view_samples import plan

AGREED = "RESOLVED that it be adopted."


def outcomes(folder, entries, *items):
    papers = {"plan.md": plan("7 May 2030", *entries), "minutes.md": minutes(*items)}
    with archive_of(folder, papers) as archive:
        return {row["title"]: (row["item_title"], row["state"]) for row in archive.tables.plan_outcomes.rows()}


@pytest.mark.parametrize(
    ("today", "title", "is_taken"),
    [
        ("Coastal Defence Plan monitoring report", "Coastal Defence Strategy & Action Plan", False),
        ("Mooring Fees", "Coastal Defence Strategy & Action Plan", True),
        ("Coastal Defence Plan monitoring report", "Coastal Defence Action Plan", True),
    ],
)
def test_a_later_entry_gives_way_to_a_like_one_of_the_items_date(tmp_path, today, title, is_taken):
    found = outcomes(tmp_path, [("4 June", today), ("3 September", "Coastal Defence Action Plan")], (title, AGREED))
    assert (found["Coastal Defence Action Plan"][0] == title) == is_taken


def test_an_item_serves_the_entry_that_fits_it_best(tmp_path):
    entries = [("4 June", "Harbour Dredging Contract"), ("4 June", "Harbour Dredging")]
    assert outcomes(tmp_path, entries, ("Harbour Dredging", AGREED)) == {
        "Harbour Dredging Contract": (None, "no_item_found"),
        "Harbour Dredging": ("Harbour Dredging", "decided"),
    }


def test_an_item_without_a_decision_is_not_one_that_never_came(tmp_path):
    found = outcomes(tmp_path, [("4 June", "Aviary"), ("4 June", "Lido")], ("Aviary", "Members asked why."))
    assert found == {"Aviary": ("Aviary", "no_decision_found"), "Lido": (None, "no_item_found")}


def test_summaries_tell_entries_with_one_title_apart(tmp_path):
    def edition(month, first, second):
        return (
            f"Elmbury District Council\nCabinet Forward Plan (as at 1 {month} 2030)\n\nMeeting date | Item | Summary\n"
            f"{first} 2030 | Dredging | To rank the new schemes\n{second} 2030 | Dredging | To give the figures\n"
            "3 December 2030 | Mooring Fees | To set them"
        )

    papers = {"a.txt": edition("April", "4 June", "3 September"), "b.txt": edition("May", "3 September", "3 December")}
    query = "select month(first_planned_date), month(planned_date) from plan_outcomes where title = 'Dredging'"
    with archive_of(tmp_path, papers) as archive:
        assert sorted(archive.sql(query).fetchall()) == [(6, 9), (9, 12)]
