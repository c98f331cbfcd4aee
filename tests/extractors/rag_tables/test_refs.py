"""References are repaired only if the sequence proves the error."""

import pytest

from agendaparse.extractors.rag_tables.refs import repair_refs
from tests.extractors.rag_tables.builders import codes, read_tables, table


def repaired(*printed: str, groups: str | None = None) -> list[str | None]:
    return repair_refs(list(zip(printed, groups or [None] * len(printed), strict=True)))


@pytest.mark.parametrize(
    ("printed", "groups", "refs"),
    [
        # A page stamp overlaps the reference.
        (("CS 2.1", "CS 2.2 Page 20", "Page 14 CS 2.3"), None, ["CS 2.1", "CS 2.2", "CS 2.3"]),
        # One is lost between two valid ones.
        (("CS 2.1", "CS 2.2", "", "CS 2.4"), None, ["CS 2.1", "CS 2.2", "CS 2.3", "CS 2.4"]),
        # The first of a group, its last and its last but one are damaged.
        (("CS 1.1", "CS Pa.1 Page 22", "CS 2.2", "CS 2.3"), "abbb", ["CS 1.1", "CS 2.1", "CS 2.2", "CS 2.3"]),
        (
            ("CS 1.7", "CS 1.8", "S 25.9", "Page 26 S 10", "CS 2.1", "CS 2.2"), "aaaabb",
            ["CS 1.7", "CS 1.8", "CS 1.9", "CS 1.10", "CS 2.1", "CS 2.2"],
        ),
        (("CS 1.1", "CS 1.2", "CS Page 8", "CS 2.1"), "aaab", ["CS 1.1", "CS 1.2", "CS 1.3", "CS 2.1"]),
        (("MP 7.2", "MP 7.3", "MP 7.,4", "MP 7.5"), None, ["MP 7.2", "MP 7.3", "MP 7.4", "MP 7.5"]),
    ],
)  # fmt: skip
def test_repaired(printed: tuple[str, ...], groups: str | None, refs: list[str]) -> None:
    assert repaired(*printed, groups=groups) == refs


@pytest.mark.parametrize(
    ("printed", "groups"),
    [
        (("CS 1", "CS 2", "", "CS 3"), None),  # no number is free
        (("1.1", "1.2", "", "2.1", "2.2"), "aaabb"),  # nothing of it is printed
        (("1.1", "1.2", "", "", "1.4"), None),  # two rows, one number
        (("A1", "B7", "C12"), None),  # no sequence
        (("1.1", "1.2", "1.7", "1.9"), None),  # gaps in the printed sequence
        (("1.1", ""), None),  # too few
        (("", "", ""), None),
    ],
)
def test_unprovable_references_are_kept_as_printed(printed: tuple[str, ...], groups: str | None) -> None:
    assert repaired(*printed, groups=groups) == [text or None for text in printed]


def test_a_repair_is_reported() -> None:
    rows = [[ref, "Sweep the street", "Green"] for ref in ("CS 1.1", "CS 1.2", "S 1,3", "CS 1.4")]
    tables, ctx = read_tables(table(["Ref", "Action", "Status"], *rows))
    assert [(row.ref, row.ref_raw) for row in tables[0].rows][2] == ("CS 1.3", "S 1,3")
    assert codes(ctx) == ["ref-repaired"]
    assert "CS 1.3" in ctx.diagnostics[0].message


def test_references_before_the_titles() -> None:
    (found,), _ = read_tables(
        table(["Action", "Status"], ["1.1 Hold a fair", "Green"], ["1.2 Let shops", "Action complete"])
    )
    assert [(row.ref, row.title, row.status) for row in found.rows] == [
        ("1.1", "Hold a fair", "green"),
        ("1.2", "Let shops", "complete"),
    ]


@pytest.mark.parametrize(("first", "expected"), [("Ai", "A1"), ("Al", "A1"), ("As", "As"), ("I", "I")])
def test_a_digit_that_was_misread_as_a_letter_is_repaired(first: str, expected: str) -> None:
    assert repaired(first, "A2", "A3", "A4") == [expected, "A2", "A3", "A4"]


@pytest.mark.parametrize("word", ["New", "TBC", "n/a", "-"])
def test_a_word_in_place_of_a_reference_is_kept(word: str) -> None:
    assert repaired("HP 1", "HP 2", word, "HP 4", word) == ["HP 1", "HP 2", word, "HP 4", word]


@pytest.mark.parametrize(
    ("prefix", "printed"),
    [
        *(("KPI ", ref) for ref in ("LPI 3", "PI 3", "Local KPI 3", "KPI 2.3", "PI 2.3", "LPI (3)", "3")),
        *(("CS 1.", ref) for ref in ("HR 1.3", "HR 3", "CS 3", "CSX 1.3", "3")),
        ("H", "H2/3"),
        ("H", "H&S 3"),
        ("KPI ", "KPI 2 & 3"),
        ("KPI ", "PI (3)"),
        ("1.", "1.2.3"),
    ],
)
def test_a_well_formed_reference_is_kept(prefix: str, printed: str) -> None:
    assert repaired(f"{prefix}1", f"{prefix}2", printed, f"{prefix}4")[2] == printed


@pytest.mark.parametrize("printed", ["KPl 3", "KP1 3", "KPI3"])
def test_a_misread_prefix_is_repaired(printed: str) -> None:
    assert repaired("KPI 1", "KPI 2", printed, "KPI 4")[2] == "KPI 3"
