"""Lettered clauses inside one paragraph."""

from hypothesis import given
from hypothesis import strategies as st

from agendaparse.grammar.decisions.clauses import split_clauses


def test_clauses_in_one_paragraph():
    assert [(c.label, c.text) for c in split_clauses("that: (a) the fee be waived; and (b) no more be said.")] == [
        ("a", "the fee be waived; and"),
        ("b", "no more be said."),
    ]
    assert split_clauses("that under section 5(b) the fee be waived") == []
    assert split_clauses("(b) that it be so and (c) that it be not") == []


@given(st.lists(st.text("abcdefg hij", min_size=3, max_size=30).map(str.strip).filter(bool), min_size=2, max_size=12))
def test_generated_clauses_are_read_back(clauses):
    text = " ".join(f"({chr(97 + i)}) {clause}" for i, clause in enumerate(clauses))
    assert [c.text for c in split_clauses(text)] == [" ".join(c.split()) if "  " not in c else c for c in clauses]


def test_decimals_are_labels_only_at_the_start_of_a_clause_and_on_one_level():
    assert split_clauses("that Policies 2.1. Housing and 2.2. Transport be kept") == []
    assert [c.label for c in split_clauses("1. That it be let: 1.1 To Ash; 1.2 At cost. 2. That it end.")] == ["1", "2"]
