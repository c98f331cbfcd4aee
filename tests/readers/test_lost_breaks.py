"""Text that has lost its line breaks is reported, and a paragraph or a list on one line is not."""

import pytest

import agendaparse
from agendaparse.readers.lost_breaks import find_joined_words, has_lost_line_breaks
from tests.extractors.short_papers import minutes, report, sheet
from tests.support.limits import known_limit

PAPERS = [minutes(), report(), sheet("Venue: Mill Hall")]
PROSE = "The pier is old and needs repair. "


@pytest.mark.parametrize("joint", [" ", "\\n"])
def test_joined_lines(joint):
    for paper in (*PAPERS, *(paper.replace("#", "") for paper in PAPERS)):
        assert has_lost_line_breaks(paper.replace("\n", joint))
        assert not has_lost_line_breaks(paper)


def test_numbered_items_without_labels():
    assert has_lost_line_breaks(f"{PROSE * 3} 1. Welcome 2. Pier 3. Market 4. Moorings")


def test_a_line_for_each_page():
    assert has_lost_line_breaks("\n".join([minutes(PROSE * 40).replace("\n", " "), PROSE * 50, PROSE * 50]))


def test_long_lines_that_are_whole():
    assert not has_lost_line_breaks(PROSE * 40)
    assert not has_lost_line_breaks(minutes(PROSE * 200))
    assert not has_lost_line_breaks("Members: " + "Cllr Ann Ash, " * 20 + "Substitutes: Cllr Bo Elm")
    assert not has_lost_line_breaks(f"# Plan\n\n<table><tr><td>{PROSE * 200}</td></tr></table>")
    assert not has_lost_line_breaks(f"| {PROSE * 200} | Red |\n" * 3)


def test_it_is_the_first_reason_for_review():
    assert agendaparse.parse_text(minutes().replace("\n", " ")).quality.reasons[0] == "line-breaks-missing"


def test_dates_in_a_sentence_are_no_numbered_list():
    start = "RESOLVED that the meetings of the Harbour Committee next year be held in the Mill Hall"
    assert not has_lost_line_breaks(f"{start} on 4 June, 2 July, 6 August and 3 September.")


@pytest.mark.parametrize("cue", ["Recommendations: ", "It was RESOLVED: ", ""])
def test_numbered_clauses_are_one_paragraph(cue):
    clauses = (f"{number}. That the pier be let for a year." for number in range(1, 6))
    assert not has_lost_line_breaks(cue + " ".join(clauses))


@pytest.mark.parametrize("case", [str, str.upper])
def test_words_that_ran_together_need_review(case):
    lines = (case(f"Itwasagreedthatthe{thing}bemended.") for thing in ("pier", "kiosk", "lamp"))
    pack = agendaparse.parse_text(minutes("\n".join(lines)))
    assert pack.quality.reasons[0] == "spaces-missing"
    assert any("x_tolerance=1" in diagnostic.message for diagnostic in pack.diagnostics)


@pytest.mark.parametrize(
    "token",
    [
        "https://example.org/minutesofthecouncilandcommittees{}",
        "friendsofthepierandharbour{}.org",
        "#lovethepierandtheharbourtoo{}",
        "minutes-of-the-council-and-committees-{}",
        "Llanfairpwllgwyngyllgogerychwyrndrobwllllantysiliogogogoch{}",
        "gwrthddatgysylltiadaethegol{}",
        "Ref|Benches|Together|Standing|Green|{}",
        "Itwasagreedthatthepierbemended.",  # one mistake, repeated
    ],
)
def test_long_tokens_that_are_whole(token):
    assert find_joined_words(" ".join(map(token.format, range(5)))) is None


@pytest.mark.parametrize(
    "start",
    [
        "Itwasagreedthattheclerkwouldmend",
        known_limit("Penderfynwydbodycyngoryncymeradwyo", reason="Words that ran together are found only in English."),
    ],
)
def test_words_that_ran_together_are_found(start):
    assert find_joined_words(" ".join(start + end for end in ("pier", "kiosk", "lamp", "gate", "wall")))
