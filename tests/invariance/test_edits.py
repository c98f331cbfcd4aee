"""An edit to a pack changes only the facts that it touches."""

import random
from itertools import pairwise

import pytest

from agendaparse import parse_text
from tests.invariance.edits import EDITS, differences, edited, facts_of
from tools.accuracy.plain_forms import as_markdown, as_text, read_pack
from tools.folders import FIXTURES

pytestmark = pytest.mark.extended

PACK = (FIXTURES / "converted" / "pack.md").read_text("utf8")
EXPECTED = (FIXTURES / "converted" / "expected.txt").read_text("utf8").splitlines()
FIRST_LINES = {
    "front": "18 November 2031 at",
    "minutes": "**COAST & COUNTRYSIDE",
    "talk": "**UPDATE FROM",
    "cover": "**WRENHAVEN DISTRICT SHORELINE",
    "actions": "# WRENHAVEN DISTRICT SHORELINE",
    "paths": "## WRENHAVEN DISTRICT FOOTPATH",
    "plan": "**Coast and Countryside Work Plan",
}
BOUNDS = pairwise([*map(PACK.index, FIRST_LINES.values()), len(PACK)])
PAPERS = {name: PACK[start:end] for name, (start, end) in zip(FIRST_LINES, BOUNDS, strict=True)}
FACTS_OF_PAPER = {
    "front": ("meeting", "member", "agenda"),
    "minutes": ("minute", "attendance", "resolution"),
    "talk": ("report | 5",),
    "cover": ("report | 6", "meeting | council"),  # no other paper names the council
    "actions": ("rag",),
    "paths": ("report | 7",),
    "plan": ("plan",),
}
KNOWN_LIMITS = {
    ("converter-ottermouth", as_text): "bold labels make it Markdown, where an agenda with bars needs a rule",
    ("fire-exmere-and-culm", as_markdown): "wrapped and without empty lines, the summons runs into the agenda",
}
UNMARKED = ["no-item-stamps", "no-blank-pages", "no-stars", "no-heading-marks"]


def some_edits(seed):
    return random.Random(seed).sample(list(EDITS), 5)


def test_the_pack_gives_its_expected_facts():
    pack = parse_text(PACK)
    assert facts_of(pack) == EXPECTED
    assert not pack.needs_review


@pytest.mark.sample(every=3)
@pytest.mark.parametrize("name", EDITS)
def test_one_edit(name):
    text = edited(PACK, [name])
    assert text != PACK
    assert differences(EXPECTED, facts_of(parse_text(text))) == []


@pytest.mark.sample(every=10)
@pytest.mark.parametrize("names", [some_edits(seed) for seed in range(60)], ids=",".join)
def test_combined_edits(names):
    assert differences(EXPECTED, facts_of(parse_text(edited(PACK, names)))) == []


@pytest.mark.sample(every=3)
@pytest.mark.parametrize("names", [[], UNMARKED], ids=["marked", "unmarked"])
@pytest.mark.parametrize(
    "order",
    [
        "minutes talk actions paths plan",
        "talk cover actions paths plan",
        "minutes cover actions paths plan",
        "minutes talk cover paths plan",
        "minutes actions plan",
        "actions paths plan",
        "minutes paths talk cover actions plan",
        "plan talk cover actions paths minutes",
        "minutes talk cover paths actions plan",
    ],
)
def test_removing_or_moving_papers_changes_no_other(order, names):
    kept = ["front", *order.split()]
    removed = tuple(start for name in PAPERS if name not in kept for start in FACTS_OF_PAPER[name])
    found = facts_of(parse_text(edited("\n".join(PAPERS[name] for name in kept), names)))
    expected = [fact for fact in EXPECTED if not fact.startswith(removed)]
    assert differences(expected, [fact for fact in found if fact != "meeting | council | -"]) == []


@pytest.mark.parametrize(
    ("title", "item"), [("RESCUE UPDATE", "5"), ("GRANTS TO PARISH COUNCILS", None), ("SAFETY AT SEA", None)]
)
def test_a_retitled_report_takes_no_item_that_shares_a_few_words(title, item):
    text = edited(PACK, ["no-item-stamps"]).replace("UPDATE FROM COASTGUARD COMMANDER RUTH ANSTEY", title)
    assert [report.agenda_item for report in parse_text(text).reports] == [item, "6", "7"]


def test_a_plan_without_its_report_needs_no_capitals():
    actions = PAPERS["actions"].replace(
        "WRENHAVEN DISTRICT SHORELINE STRATEGY & ACTION PLAN", "Shoreline Strategy & Action Plan"
    )
    pack = parse_text(edited(PAPERS["front"] + PAPERS["paths"] + actions, ["no-item-stamps"]))
    assert {table.agenda_item for table in pack.rag_tables} == {"6"}


@pytest.mark.release
@pytest.mark.parametrize("write", [as_text, as_markdown])
@pytest.mark.parametrize("path", sorted((FIXTURES / "plain").glob("*.txt")), ids=lambda path: path.stem)
def test_combined_edits_of_the_plain_packs(path, write, request):
    if reason := KNOWN_LIMITS.get((path.stem, write)):
        request.applymarker(pytest.mark.xfail(reason=reason, strict=True))
    text = write(read_pack(path.read_text("utf8"))).decode()
    names = some_edits(path.stem)
    assert differences(facts_of(parse_text(text)), facts_of(parse_text(edited(text, names)))) == [], names
