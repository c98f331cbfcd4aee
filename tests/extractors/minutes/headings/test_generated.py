"""Minutes generated in random house styles give back their items and resolutions."""

import random

import pytest

from tests.extractors.minutes.build import minutes_of, table

NUMBERS = ["{}.", "{}", "({})", "C{}", "{}/31", "31/{:03}", "PL.{}", "EX/{}/31", "OS {}", "{}/30-31"]
OPENING = ["Apologies for Absence", "Declarations of Interest"]
BUSINESS = ["Minutes", "Library Hours", "20mph Zones", "Notice of Motion - Buses", "Harbour Dredging", "Sale of Land"]
NARRATIVE = "The Cabinet Member introduced the report and answered questions about the cost."
CUES = ["RESOLVED:", "**RESOLVED**", "Resolved -", "**Decision**", "The Committee RESOLVED:"]
CLAUSE_LABELS = [["1.", "2.", "3."], ["(1)", "(2)", "(3)"], ["a)", "b)", "c)"], ["(i)", "(ii)", "(iii)"]]
CLAUSES = ["That the report be noted.", "That the fees be approved.", "That authority be delegated."]


def generate(rng):
    """Return the parts of some minutes, and the number, title and resolutions of each item."""
    pattern, cue, labels = rng.choice(NUMBERS), rng.choice(CUES), rng.choice(CLAUSE_LABELS)
    mark, case = rng.choice(["**", "__"]), rng.choice([str, str.upper])
    share_in_tables, has_reasons = rng.choice([0, 0.3, 1]), rng.random() < 0.5
    parts, expected = [], []
    for count, title in enumerate(map(case, [*OPENING, *rng.sample(BUSINESS, 4)]), rng.choice([1, 1, 47, 98])):
        number, body, resolutions = pattern.format(count), [NARRATIVE], []
        if len(expected) >= len(OPENING):
            clauses = [f"{label} {text}" for label, text in zip(labels, CLAUSES[: rng.randint(2, 3)], strict=False)]
            body += [cue, *clauses]
            if has_reasons:
                body += [f"{mark}Reasons{mark}", "To balance the budget."]
            resolutions = [" ".join(clauses)]
        if rng.random() < share_in_tables:
            parts.append(table([number, f"{mark}{title}{mark}"], ["", "\n".join(body)], ruled=False))
        else:
            parts += [f"{mark}{number} {title}{mark}", *body]
        expected.append((number.strip("()."), title, resolutions))
    return parts, expected


@pytest.mark.sample(every=5)
@pytest.mark.sweep(every=7)
@pytest.mark.parametrize("seed", range(60))
def test_items_and_resolutions_are_read_back(seed):
    parts, expected = generate(random.Random(seed))
    items = minutes_of("**Present**\nCouncillors Ann Ash and Ben Elm", *parts).items
    assert [(item.number, item.title, [one.text for one in item.resolutions]) for item in items] == expected
