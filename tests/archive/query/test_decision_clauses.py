"""The view `decision_clauses` has each clause with its own kind and sums."""

import pytest

from agendaparse.archive.query.views.clauses import _passages
from tests.archive.papers import archive_of, minutes

CASES = {
    "no clauses": ("RESOLVED that £900 be spent.", [(None, "resolved", [900])]),
    "a noted clause": (
        "RESOLVED:\n\n(a) That the overspend of £2m be noted.\n\n(b) That £150,000 be spent.\n\n(c) That it be let.",
        [("a", "noted", [2_000_000]), ("b", "resolved", [150_000]), ("c", "resolved", [])],
    ),
    "a sum in the lead-in": (
        "RESOLVED that £9,000 be divided as follows:\n\n(a) £5,000 for planks;\n\n(b) £4,000 for nails.",
        [(None, "resolved", [9000]), ("a", "resolved", [5000]), ("b", "resolved", [4000])],
    ),
    "a noted lead-in": (
        "RESOLVED that the loss of £9,000 be noted and that:\n\n(a) the pier be closed;\n\n(b) £40 be refunded.",
        [(None, "noted", [9000]), ("a", "resolved", []), ("b", "resolved", [40])],
    ),
    "only noting": (
        "NOTED:\n\n(a) The pier cost £5m.\n\n(b) The ferry cost £2m.",
        [("a", "noted", [5_000_000]), ("b", "noted", [2_000_000])],
    ),
    "advice": (
        "RECOMMENDED:\n\n(a) That £5m be borrowed.\n\n(b) That the pier be let.",
        [("a", "recommended", [5_000_000]), ("b", "recommended", [])],
    ),
}


@pytest.fixture(scope="module")
def archive(tmp_path_factory):
    paper = minutes(*((name.title(), text) for name, (text, _) in CASES.items()))
    return archive_of(tmp_path_factory.mktemp("clauses"), {"minutes.md": paper})


@pytest.mark.parametrize("name", CASES)
def test_each_clause_has_its_kind_and_sums(archive, name):
    rows = archive.tables.decision_clauses.where(title=name.title()).rows()
    assert [(row["clause_label"], row["kind"], row["pounds"]) for row in rows] == CASES[name][1]
    assert {row["file"] for row in rows} == {"minutes.md"}


@pytest.mark.parametrize("name", CASES)
def test_the_rows_of_an_earlier_release_have_the_same_kinds(archive, name):
    (decision,) = archive.tables.decisions.where(title=name.title()).rows()
    (stored,) = archive.tables.resolutions.where(id=decision["id"]).rows("clauses")
    passages = _passages(decision, stored | {"clause_kinds": None})
    assert [passage.kind for passage in passages] == [kind for _, kind, _ in CASES[name][1]]


def test_a_corrected_clause_keeps_its_kind_and_has_no_old_sum_beside_it():
    decision = {"text": "(a) Spend £90. (b) Wait.", "kind": "resolved"}
    clauses = [{"label": "a", "text": "Spend £900."}, {"label": "b", "text": ""}]
    passages = _passages(decision, {"clauses": clauses, "clause_kinds": ["noted", "resolved"]})
    assert list(passages) == [("a", "Spend £900.", "noted", None), ("b", "", "resolved", None)]
