"""A series shows which numbers without a stop are labels. In the cases, "/" ends a paragraph."""

import pytest

from agendaparse import parse_text
from tests.layout.conversion.laid_out import items

CASES = {
    "in the middle": ("1 It shut. / 2 Members know why. / 3 It opens.", "1 2 3"),
    "first": ("1 For now it is shut. / 2 It opens.", "1 2"),
    "last": ("1 It shut. / 2 Officers agree. / 3 £40 is left.", "1 2 3"),
    "one before a plural": ("1 Members know why. / 2 Officers agree.", "1 2"),
    "a month between two numbers": ("1 It shut. / 2 May 2031 was wet. / 3 It opens.", "1 2 3"),
    "titles": ("1 Apologies / 2 Road Safety / 3 Member Questions", "1 2 3"),
    "after a lost number": ("1 It shut. / 2 It leaks. / 4 It opens.", "1 2 4"),
    "after several lost numbers": ("1 It shut. / 6 It leaks. / 7 It opens.", "1 6 7"),
    "around a count": ("1 It shut. / 40 boats left. / 2 Members know why.", "1 • 2"),
    "a count with the next number": ("1 It shut. / 2 Members left. / 2 It opens.", "1 • 2"),
    "a count that skips a number": ("1 It shut. / 3 Members left.", "1 •"),
    "a count that continues an earlier list": (
        "1 It shut. / 2 It leaks. / 3 It sank. / 1 It rose. / 2 It opens. / 4 Members left.",
        "1 2 3 1 2 •",
    ),
    "counts after a colon": ("1 The vote was: / 2 Members agreed. / 3 Members did not.", "1 • •"),
    "named counts after a colon": ("So far: / 6 Wardens left. / 7 Rangers came.", "• • •"),
    "only counts": ("1 Member agreed. / 2 Members did not.", "• •"),
    "counted things": ("6 Harbour Wardens / 7 Park Rangers", "• •"),
    "one counted sentence": ("6 Wardens left.", "•"),
    "lower case": ("1 It shut. / 2 boats left.", "1 •"),
    "one word": ("1 Pier / 2 Against", "1 •"),
    "a date": ("1 It shut. / 2 May 2031 was wet.", "1 •"),
    "a sentence under a title": ("1 Pier / 2 Members left.", "1 •"),
}


@pytest.mark.parametrize(("typed", "expected"), CASES.values(), ids=CASES)
def test_numbers_after_a_converters_bullets(typed, expected):
    text = "# Pier\n" + "\n".join(f"- {line}" for line in typed.split(" / "))
    assert " ".join(block.label for block in items(text) if block.label) == expected


def test_an_indented_count_is_not_in_the_series():
    assert [block.label for block in items("- 1 It shut.\n  - 2 Members left.")] == ["1", "•"]


def test_a_paragraph_has_only_one_number():
    blocks = items("# Pier\n\n1 It shut.\n\n2 40 boats left.\n\n3 It opens.")
    assert [block.text for block in blocks] == ["Pier", "It shut.", "40 boats left.", "It opens."]


@pytest.mark.parametrize("heading", ["## Background", "Background"], ids=["Markdown", "plain text"])
def test_a_report_keeps_numbers_without_bullets(heading):
    text = (
        f"PIER\n\nReport of: Town Clerk\n\nRecommendation: That it be noted.\n\n{heading}\n\n"
        "1 The pier is shut.\n\n2 Members will know why.\n\n3 It opens in May.\n"
    )
    [part] = parse_text(text).reports[0].content
    assert (part.paragraphs[1].number, part.paragraphs[1].text) == ("2", "Members will know why.")
