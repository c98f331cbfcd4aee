"""Tables that a converter saved as separate files."""

import pytest

from agendaparse import parse_text

MINUTES = "# Minutes of the Pier Committee held on 7 May 2030\n\nPresent: Cllrs Ash and Elm\n\n## 1. Fees\n\n"
LINK = "[tbl-0.md](tbl-0.md)"


@pytest.mark.parametrize(
    ("link", "warns"),
    [
        pytest.param(LINK, True, id="Markdown"),
        pytest.param("[tbl-12.html](tbl-12.html)", True, id="HTML"),
        pytest.param("[Table 2](tables/2.csv)", True, id="a caption"),
        pytest.param("[Table 2](https://example.org/2.html)", False, id="a web address"),
        pytest.param("[Tide survey](survey.md)", False, id="another paper"),
    ],
)
def test_a_link_in_place_of_a_table_needs_review(link, warns):
    assert ("table-in-other-file" in parse_text(MINUTES + link).quality.reasons) == warns


@pytest.mark.parametrize("gap", ["\n\n", "\n", " "], ids=["a paragraph", "a line", "the end of a line"])
def test_a_decision_has_neither_the_link_nor_the_text_below_it(gap):
    pack = parse_text(f"{MINUTES}RESOLVED: That these be set:{gap}{LINK}\n\nThe bank is now in Quay Street.")
    assert [decision.text for decision in pack.minutes[0].items[0].resolutions] == ["That these be set:"]


def test_a_decision_keeps_its_clauses_after_the_link():
    pack = parse_text(f"{MINUTES}RESOLVED that:\n\n(a) these be set:\n\n{LINK}\n\n(b) the pier be shut.")
    assert pack.minutes[0].items[0].resolutions[0].text == "that: (a) these be set: (b) the pier be shut."


@pytest.mark.parametrize(
    ("typed", "expected"),
    [
        pytest.param(f"That these be set:\n\n{LINK}", "That these be set:", id="a file name"),
        pytest.param(f"That these fees be set\n\n{LINK}", "That these fees be set", id="no colon"),
        pytest.param("That these be set:\n\n[Table 2](2.csv)", "That these be set:", id="a caption"),
        pytest.param("That the fees be as in [Table 2](2.csv)", "That the fees be as in Table 2", id="a mention"),
    ],
)
def test_decisions_and_recommendations_keep_only_their_own_words(typed, expected):
    [minutes] = parse_text(f"{MINUTES}RESOLVED:\n\n{typed}").minutes
    [report] = parse_text(f"# Fees\n\nReport of: Town Clerk\n\n## Recommendation\n\n{typed}").reports
    assert minutes.items[0].resolutions[0].text == expected
    assert report.recommendations[0].text == expected
