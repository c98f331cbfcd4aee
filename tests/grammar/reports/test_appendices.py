"""The names and headings of appendices."""

import pytest

from agendaparse.grammar.reports.appendices import heads_appendix, lists_appendices, names_appendix, read_appendix


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Appendix 1 - Risk Register", ("Appendix 1", "Risk Register")),
        ("ANNEX B", ("ANNEX B", "")),
        ("Atodiad A: Map", ("Atodiad A", "Map")),
        ("Schedule 2 Fees", ("Schedule 2", "Fees")),
        ("Appendix to the report", None),
        ("The appendix 1", None),
    ],
)
def test_names(text: str, expected: tuple[str, str] | None) -> None:
    assert read_appendix(text) == expected


@pytest.mark.parametrize("text", ["Appendix", "Annexe A Map", "Enclosure 3", "The schedule", "Atodiad 1"])
def test_headings(text: str) -> None:
    assert heads_appendix(text)
    assert names_appendix(f"Budget - {text}") == (text != "The schedule")


@pytest.mark.parametrize("text", ["Appendices", "List of Annexes:", "7.0 Appendices", "Atodiadau"])
def test_lists(text: str) -> None:
    assert lists_appendices(text)
    assert not heads_appendix(text)
