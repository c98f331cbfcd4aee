"""Silence deletes no record that the page supports, whatever else the answer lists."""

import random

import pytest

import agendaparse
from tests.model_reader.samples import parse, with_minute

PAPER = """\
# Minutes of Elmbury Parish Council held on 4 March 2031

Present: Councillors Ann Ash (Chair), Bo Elm, Cy Fir and Di Oak

## 1. Declarations of interest

Councillor Oak declared a personal interest in item 3.

Councillor Fir declared a pecuniary interest in item 2.

The kiosk is run by a cousin of Bo Elm.

## 2. Harbour

Councillor Elm moved, seconded by Councillor Fir, that the tolls rise. This was lost.

Councillor Oak moved, seconded by Councillor Ash, that the ferry be sold. This was lost.

Cy Fir floated a regatta, which fell.

## 3. Pier

RESOLVED that the pier be painted.

The kiosk leaks.

RESOLVED that the kiosk be let.

The lamps are dim.

Upshot: new bulbs are fitted.

## 4. Matters arising

Action: Clerk to order signs.

Action: Clerk to order paint by June.

Job for the warden: sweep the slipway.

## 5. Planning applications

31/0412/F 4 Mill Lane, Aslow. Rear extension. No objection

31/0107/F 9 Quay Street, Aslow. Two dormer windows

30/2210/LB The Old Forge, Aslow. Replacement of windows

Somebody wants a mast on Crow Hill.
"""

LOST = {"outcome": "lost"}
# For each minute: its field, the records that both readers find, and one that only the model finds.
RECORDS = {
    "Declarations of interest": (
        "declarations",
        [{"name": "@Oak^Oak declared"}, {"name": "@Fir^Fir declared"}],
        {"name": "@Bo Elm^cousin"},
    ),
    "Harbour": (
        "motions",
        [
            LOST | {"mover": "@Elm^tolls", "text": "@that the tolls rise.", "outcome_words": "@lost^tolls"},
            LOST | {"mover": "@Oak^ferry", "text": "@that the ferry be sold.", "outcome_words": "@lost^ferry"},
        ],
        LOST | {"mover": "@Cy Fir^floated", "text": "@a regatta", "outcome_words": "@fell"},
    ),
    "Pier": (
        "resolutions",
        [
            {"cue": "@RESOLVED^painted", "text": "@that the pier be painted."},
            {"cue": "@RESOLVED^be let", "text": "@that the kiosk be let."},
        ],
        {"cue": "@Upshot", "text": "@new bulbs are fitted."},
    ),
    "Matters arising": (
        "actions",
        [{"text": "@Clerk to order signs."}, {"text": "@Clerk to order paint by June."}],
        {"text": "@sweep the slipway.", "owner": "@the warden"},
    ),
    "Planning applications": (
        "applications",
        [{"reference": f"@{reference}"} for reference in ("31/0412/F", "31/0107/F", "30/2210/LB")],
        {"site": "@Crow Hill", "proposal": "@a mast"},
    ),
}


@pytest.fixture(scope="module")
def by_rules():
    items = agendaparse.parse(PAPER.encode(), form="markdown").minutes[0].items
    assert [len(getattr(item, RECORDS[item.title][0])) for item in items] == [2, 2, 2, 2, 3]
    return items


@pytest.mark.sample(every=5)
@pytest.mark.sweep(every=10)
@pytest.mark.parametrize("seed", range(100))
def test_no_supported_record_is_lost_with_the_records_of_an_answer(tmp_path, by_rules, seed):
    chance = random.Random(seed)
    share = chance.choice([0.2, 0.4, 0.6])
    items, added = [], []
    for title, (name, shared, own) in RECORDS.items():
        records = [record for record in (*shared, own) if chance.random() >= share]
        items.append({"title": f"@{title}", name: records})
        added.append(own in records)
    pack = parse(PAPER, {"kind": "minutes", "items": items}, tmp_path)
    is_taken = "items" in pack.sections[0].model.parts
    for item, theirs, has_own in zip(pack.minutes[0].items, by_rules, added, strict=True):
        name = RECORDS[item.title][0]
        records, supported = list(getattr(item, name)), list(getattr(theirs, name))
        assert records[: len(supported)] == supported
        assert len(records) == len(supported) + (has_own and is_taken)


def test_two_applications_in_one_paragraph_are_not_one(tmp_path):
    text = "31/0412/F 4 Mill Lane. Rear extension. No objection. 31/0107/F 9 Quay Street. New porch. No objection."
    pack = with_minute(text, {"applications": [{"reference": "@31/0107/F"}]}, tmp_path)
    assert [case.reference for case in pack.minutes[0].item(4).applications] == ["31/0412/F", "31/0107/F"]


def test_a_reference_that_the_answer_has_in_a_proposal_is_no_application(tmp_path):
    text = "Case 77: Changes to the plans below.\n\n31/0412/F 4 Mill Lane. Rear extension. No objection."
    case = {"reference": "@77", "proposal": "@Changes to the plans ... @Rear extension."}
    for fields, reference in ({}, "31/0412/F"), ({"applications": [case]}, "77"):
        found = with_minute(text, fields, tmp_path / reference[:2]).minutes[0].item(4).applications
        assert [application.reference for application in found] == [reference]


def test_an_application_that_is_quoted_without_its_suffix_is_not_given_twice(tmp_path):
    case = {"reference": "@31/0412", "site": "@4 Mill Lane"}
    pack = with_minute("31/0412/F 4 Mill Lane. Rear extension. No objection.", {"applications": [case]}, tmp_path)
    assert [found.proposal for found in pack.minutes[0].item(4).applications] == ["Rear extension"]


@pytest.mark.parametrize(
    ("text", "name", "record"),
    [
        (
            "RESOLVED that the pier be let.\n\nThe Chair summed up.\n\nUpshot: the pier is to be let.",
            "resolutions",
            {"cue": "@Upshot", "text": "@the pier is to be let."},
        ),
        (
            "31/0412/F 4 Mill Lane. Rear extension.\n\nThe Chair summed up.\n\nSo much for 31/0412/F today.",
            "applications",
            {"reference": "@31/0412/F^So much"},
        ),
        (
            "Cllr Ash declared a personal interest.\n\nThe Chair summed up.\n\nAsh then came back.",
            "declarations",
            {"name": "@Ash^came back"},
        ),
    ],
)
def test_a_record_that_is_quoted_from_another_place_is_not_given_twice(tmp_path, text, name, record):
    assert len(getattr(with_minute(text, {name: [record]}, tmp_path).minutes[0].item(4), name)) == 1


@pytest.mark.parametrize(
    ("text", "name", "fields"),
    [
        (
            "RESOLVED that a grant of £100 be paid to the Scouts.\n\nUpshot: a grant of £100 be paid to the Guides.",
            "resolutions",
            {"resolutions": [{"cue": "@Upshot", "text": "@a grant of £100 be paid to the Guides."}]},
        ),
        (
            "The report was noted.\n\nRESOLVED that the report be sent to the Harbour Board and its reply noted.",
            "resolutions",
            {"resolutions": [], "narrative_decisions": ["@The report was noted."]},
        ),
        (
            "Job: write to the County Council about drains.\n\nAction: Write to the County Council about lamps.",
            "actions",
            {"actions": [{"text": "@write to the County Council about drains."}]},
        ),
        (
            "31/0412/F 4 Mill Lane. Rear extension. No objection.\n\nSomebody wants a mast at 4 Mill Lane.",
            "applications",
            {"applications": [{"site": "@4 Mill Lane^mast", "proposal": "@a mast"}]},
        ),
    ],
)
def test_a_similar_record_does_not_stand_for_an_omitted_one(tmp_path, text, name, fields):
    assert len(getattr(with_minute(text, fields, tmp_path).minutes[0].item(4), name)) == 2


@pytest.mark.parametrize(
    ("text", "name", "record", "kept"),
    [
        ("Action: Clerk to order signs.", "actions", {"text": "@Clerk to order signs."}, "owner"),
        ("31/0412/F 4 Mill Lane. New porch. No objection.", "applications", {"reference": "@31/0412/F"}, "outcome_raw"),
        ("Cllr Ash declared a personal interest.", "declarations", {"name": "@Ash^declared"}, "kind"),
        ("Cllr Oak moved that it be sold. This was lost.", "motions", {"text": "@that it be sold."}, "outcome"),
    ],
)
def test_a_record_that_is_listed_under_another_minute_is_moved_whole(tmp_path, text, name, record, kept):
    pier = {"number": "@5^5. Pier", "title": "@Pier"}
    minutes = with_minute(f"It rained.\n\n## 5. Pier\n\n{text}", {name: [record]}, tmp_path, pier).minutes[0]
    (moved,) = getattr(minutes.item(4), name)
    assert getattr(moved, kept) is not None
    assert getattr(minutes.item(5), name) == ()


def test_an_omitted_application_without_a_reference_stays_if_it_has_a_site_and_a_proposal(tmp_path):
    paper = PAPER.replace("31/0107/F 9 Quay Street, Aslow. Two", "Site: 9 Quay Street, Aslow\n\nProposal: Two")
    items = [{"title": f"@{title}"} for title in RECORDS]
    items[-1]["applications"] = [{"reference": "@31/0412/F"}, {"reference": "@30/2210/LB"}]
    pack = parse(paper, {"kind": "minutes", "items": items}, tmp_path)
    assert "items" in pack.sections[0].model.parts
    cases = pack.minutes[0].item(5).applications
    assert [(case.site, case.proposal) for case in cases if not case.reference] == [
        ("9 Quay Street, Aslow", "Two dormer windows")
    ]
