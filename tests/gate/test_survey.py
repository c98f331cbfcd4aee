"""The survey of house styles, in which nearly every field counts: most papers are clean, and few are silently wrong."""

import pytest

from tools.accuracy import facts, fields
from tools.accuracy.papers import papers_in
from tools.accuracy.scoring import evaluate
from tools.folders import REAL_PAPERS

pytestmark = [pytest.mark.extended, pytest.mark.release]

MIN_CLEAN, MAX_SILENTLY_WRONG = 0.80, 0.04  # shares of the papers
MAX_FLAGGED = 0.15  # share of the clean papers
SINGLE_VALUES = {"person", "proposer", "seconder", "substituting_for", "pages", "summary"}
NOT_SCORED = {  # their extent is a matter of taste
    "diagnostics_expected", "content", "header", "cells", "columns", "commentary", "description", "position",
}  # fmt: skip
PAIRED_BY_POSITION = {"minutes", "reports", "rag_tables", "work_plans", "rows"}  # so that a wrong title is one error


def errors(gold, found):
    """Yield "missing" or "wrong" for each value or record that differs from the gold."""
    for field, wanted in gold.items():
        given = found.get(field)
        if field in NOT_SCORED or field.startswith("_"):
            continue
        if field not in SINGLE_VALUES and (facts.records(wanted) or facts.records(given)):
            for expected, actual in pairs(field, wanted, given):
                yield from errors(expected, actual) if expected and actual else ["wrong" if actual else "missing"]
        elif fields.void(given):
            yield from [] if fields.void(wanted) else ["missing"]
        elif not facts.same(field, wanted, given):
            yield "wrong"


def pairs(field, wanted, given):
    expected, actual = facts.records(wanted), facts.records(given)
    if field in PAIRED_BY_POSITION and len(expected) == len(actual):
        return zip(expected, actual, strict=True)
    return facts.paired(field, wanted, given)


def with_one_table(pack):
    """A RAG row is right whichever table holds it."""
    tables = pack.get("rag_tables")
    return pack | {"rag_tables": [tables[0] | facts.tables_joined(pack)["rag_tables"]]} if tables else pack


@pytest.mark.real_papers
@pytest.mark.parametrize("initials", ["fhr", "tw"], ids=["front sheets, minutes and reports", "tables and work plans"])
def test_most_papers_are_clean_and_few_are_silently_wrong(initials):
    verdicts, flagged = {}, set()
    for paper in (one for one in papers_in(REAL_PAPERS / "survey", "survey") if one.name[0] in initials):
        found = facts.cued_only(paper.gold, evaluate(paper).found)
        verdicts[paper.name] = set(errors(with_one_table(paper.gold), with_one_table(found)))
        if found["quality"]["needs_review"]:
            flagged.add(paper.name)
    clean = {name for name, found in verdicts.items() if not found}
    wrong = {name for name, found in verdicts.items() if "wrong" in found}
    assert len(clean) / len(verdicts) >= MIN_CLEAN, verdicts.keys() - clean
    assert len(wrong - flagged) / len(verdicts) <= MAX_SILENTLY_WRONG, wrong - flagged
    assert len(clean & flagged) / len(clean) <= MAX_FLAGGED, clean & flagged
