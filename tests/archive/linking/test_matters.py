"""Items are one matter if they are the same business, and not if they only sound alike."""

import datetime as dt
import random

import pytest

from agendaparse.archive.linking.matters import affected_by, find_matters
from agendaparse.matching.titles import references_in

COUNCIL = "Elmbury District Council"
LICENCE = "Application for a New Premises Licence"


def item(committee, day, title, **columns):
    date = dt.date(2030, 1, 1) + dt.timedelta(day)
    return {
        "id": f"{committee}|{date}|{title}", "meeting": f"{committee}|{date}", "council": COUNCIL, "title": title,
        "committee": COUNCIL if committee == "Council" else committee, "meeting_date": date, "other_titles": [],
        "reference": next(iter(references_in([title])), None), "reports": 1, "decided": False, "deferred": False,
        "other_bodies": [], "minute": None, **columns,
    }  # fmt: skip


@pytest.mark.parametrize(
    ("first", "second", "evidence"),
    [
        (item("Cabinet", 0, "Draft Budget 2030/31"), item("Council", 20, "Budget 2030-2031"), "title"),
        (item("Cabinet", 0, "Harbour Strategy"), item("Council", 30, "Adoption of the Harbour Strategy"), "title"),
        (item("Cabinet", 0, "Pier Lease"), item("Scrutiny Committee", 14, "Call-in: Pier Lease"), "title"),
        (item("Cabinet", 0, "30/00142 Pier"), item("Council", 400, "Review of Decision 30/00142"), "reference"),
        (item("Planning", 0, "30/0412/FUL Elm Farm"), item("Planning", 28, "Barn (30/0412/FUL)"), "reference"),
        (item("Licensing", 0, "Taxi Fares", deferred=True), item("Licensing", 60, "Taxi Fares"), "title, deferred"),
        (
            item("Audit Committee", 0, "Contract Rules", other_bodies=["Full Council"]),
            item("Council", 30, "Changes to the Constitution: Contract Rules"),
            "title, referral",
        ),
        (item("Cabinet", 0, "Pier Lease"), item("Council", 9, "Seafront", other_titles=["Pier Lease"]), "title"),
        (item("Licensing", 0, "Taxi Fares"), item("Licensing", 60, "Taxi Fares"), "title, recurring"),
        (
            item("Licensing", 0, LICENCE, other_titles=[f"{LICENCE}: The Anchor"], deferred=True),
            item("Licensing", 9, LICENCE, other_titles=[f"The Anchor - {LICENCE}"]),
            "title, deferred",
        ),
        (
            item("Cabinet", 0, "Bin Charges", other_titles=["Garden Waste Subscriptions"]),
            item("Council", 9, "Bin Charges", other_titles=["Garden Waste Collections"]),
            "title",
        ),
        # These are different cases under one heading.
        (item("Licensing", 0, LICENCE), item("Licensing", 9, LICENCE), None),
        (item("Licensing", 0, LICENCE, deferred=True), item("Licensing", 9, f"{LICENCE}: Anchor"), None),
        (
            item("Licensing", 0, f"{LICENCE} at the Old Anchor, Quay Side", deferred=True),
            item("Licensing", 9, f"{LICENCE} at the Old Bell, Quay Side"),
            None,
        ),
        (
            item("Licensing", 0, LICENCE, other_titles=["The Anchor"]),
            item("Licensing", 9, LICENCE, other_titles=["The Bell"]),
            None,
        ),
        (item("Planning", 0, "Tree Preservation Order"), item("Planning", 9, "Tree Preservation Order"), None),
        (
            item("Cabinet", 0, "Speed Humps", other_titles=["Speed Humps in Mill Lane"]),
            item("Cabinet", 30, "Speed Humps", other_titles=["Weir Street"]),
            None,
        ),
        # These only sound alike.
        (item("Cabinet", 0, "Budget 2030/31"), item("Council", 150, "Budget 2031/32"), None),
        (item("Cabinet", 0, "Harbour Dues, Quarter 1"), item("Council", 90, "Harbour Dues Q2"), None),
        (item("Cabinet", 0, "Harbour Dues, May"), item("Council", 30, "Harbour Dues, June"), None),
        (item("Cabinet", 0, "Flood Wall at Mill Lane"), item("Council", 20, "Flood Wall at Weir Street"), None),
        (item("Cabinet", 0, "Mill Lane Wall Repairs"), item("Council", 20, "Mill Lane Wall Lighting"), None),
        (item("Cabinet", 0, "Housing Strategy"), item("Council", 20, "Housing Allocations and Rents Strategy"), None),
        (item("Cabinet", 0, "Harbour Strategy"), item("Council", 400, "Harbour Strategy"), None),
        (item("Parks", 0, "Fees and Charges 2030/31"), item("Licensing", 7, "Fees and Charges 2030/31"), None),
        (item("Planning", 0, "30/0412/FUL Elm Farm Barn"), item("Planning", 28, "30/0977/FUL Elm Farm Barn"), None),
        (item("Parks", 0, "Filming Notice", reports=0), item("Parks", 9, "Filming Notice", reports=0), None),
        (item("Cabinet", 0, "Budget Monitoring"), item("Cabinet", 90, "Budget Monitoring"), None),
        (item("Cabinet", 0, "Filming Notice", reports=0), item("Council", 9, "Filming Notice", reports=0), None),
    ],
)
def test_two_items(first, second, evidence):
    matters = find_matters([second, first])
    assert (matters[first["id"]][0] == matters[second["id"]][0]) == bool(evidence)
    assert matters[second["id"]][1] == evidence


@pytest.mark.parametrize(
    "title",
    ["Apologies", "Declarations of Interest", "Minutes", "Work Programme 2030/31", "Finance", "Clerk's Report"],
)
def test_standing_items_have_no_matter(title):
    assert find_matters([item("Cabinet", 0, title), item("Council", 9, title)]) == {}


@pytest.mark.parametrize("meetings", [2, 3, 13])
def test_a_title_that_recurs_is_one_matter_however_often(meetings):
    matters = find_matters([item("Council", 30 * n, "Footpaths", reports=0, minute="m") for n in range(meetings)])
    assert len(matters) == meetings
    assert len(set(matters.values())) == 1


def test_a_change_affects_only_the_matters_near_it():
    choose = random.Random(1).choice
    subjects = [f"{place} {thing}" for place in ("Pier", "Weir", "Mill", "Quay") for thing in ("Lease", "Lamps")]
    titles = [*subjects, "Apologies", "30/00142 Pier Lease", "30/00177 Pier Lease", "Call-in: Mill Lamps"]
    rows = [item(choose(["Cabinet", "Council", "Parks"]), 20 * n, choose(titles)) for n in range(80)]
    complete = find_matters(rows)
    for index, row in enumerate(rows[::4]):
        others = [one for one in rows if one is not row]
        before, after = (others, rows) if index % 2 else (rows, others)  # it is added, or removed
        affected, old, new = (
            affected_by([row], after),
            *(complete if s is rows else find_matters(s) for s in (before, after)),
        )
        unaffected = {one["id"] for one in after} - {one["id"] for one in affected}
        assert len(unaffected) > len(rows) / 2
        assert {key: old[key] for key in unaffected & old.keys()} | find_matters(affected) == new


def test_a_title_does_not_join_two_references():
    items = [item("Cabinet", 0, "30/00142 Pier Lease"), item("Council", 9, "Pier Lease")]
    items.append(item("Cabinet", 18, "30/00177 Pier Lease"))
    matters = find_matters(items)
    assert matters[items[0]["id"]][0] != matters[items[2]["id"]][0]
