"""Normalising text and joining lines."""

import unicodedata

import pytest
from hypothesis import given
from hypothesis import strategies as st

from agendaparse.grammar.text import ascii_lower_case, fold, initials_of, join_lines, normalise


@pytest.mark.parametrize(
    ("raw", "expected"),
    [
        ("  Members\u00a0 of\tthe\nCouncil ", "Members of the Council"),
        ("o\ufb03cer \ufb01nance", "officer finance"),
        ("Mee\u019fng of the Commi\u01a9ee a\u014cer dra\u014c 2", "Meeting of the Committee after draft 2"),
        ("\u014cmori, M\u014cMO", "\u014cmori, M\u014cMO"),  # a name
        ("statu\u00adtory", "statutory"),
        ("statu\u00ad\ntory", "statutory"),
        ("statu\u0002\ntory", "statutory"),
        ("zero\u200bwidth\ufeff", "zerowidth"),
        ("Cafe\u0301", "Café"),
        ("a\u2003b\u3000c", "a b c"),
        ("Chairman\u2019s \u2013 note", "Chairman\u2019s \u2013 note"),
        ("a\x00b", "a b"),
        ("\x7fa\x9f\u2028 b\r\n", "a b"),
        (" £5\n\n\u2018a\u2019\t", "£5 \u2018a\u2019"),
        ("", ""),
        ("\u00ad", ""),
    ],
)
def test_normalise(raw: str, expected: str) -> None:
    assert normalise(raw) == expected


@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        (["a statu-", "tory duty"], "a statutory duty"),
        (["the con\u00ad", "tract"], "the contract"),
        (["Action Plan 2019-", "20"], "Action Plan 2019-20"),
        (["paragraphs 12-", "13"], "paragraphs 12-13"),
        (["Hornbeam, Osier-", "Juniper and Rushes"], "Hornbeam, Osier-Juniper and Rushes"),
        (["remain self-", "financing"], "remain self-financing"),
        (["a co-", "opted member"], "a co-opted member"),
        (["follow-", "up"], "follow-up"),
        (["Treasury Management -", "Mid-Year"], "Treasury Management - Mid-Year"),
        (["ida.moss@hazelmoor", ".gov.uk"], "ida.moss@hazelmoor.gov.uk"),
        (["ann.ash@hazelmoor.gov.u", "k for"], "ann.ash@hazelmoor.gov.uk for"),
        (["ida@hazelmoor.g", "ov.uk"], "ida@hazelmoor.gov.uk"),
        (["r.peake@west", "mere.county.example"], "r.peake@westmere.county.example"),
        (["bo.", "elm@hazelmoor.gov.uk"], "bo.elm@hazelmoor.gov.uk"),
        (["write to a@b.gov.uk", "or call"], "write to a@b.gov.uk or call"),
        (["the end.", "a@b.gov.uk"], "the end. a@b.gov.uk"),
        (["https://x.gov.uk/a/2%", "20Action"], "https://x.gov.uk/a/2%20Action"),
        (["https://x.gov.uk/a/", "b.pdf"], "https://x.gov.uk/a/b.pdf"),
        (["see https://x.gov.uk/page", "for more"], "see https://x.gov.uk/page for more"),
        (["one", "", "  two "], "one two"),
        ([], ""),
    ],
)
def test_join_lines(lines: list[str], expected: str) -> None:
    assert join_lines(lines) == expected


def test_known_words_are_evidence() -> None:
    assert join_lines(["the under-", "spend"], known_words={"underspend"}) == "the underspend"
    assert join_lines(["the under-", "spend"], known_words={"under-spend"}) == "the under-spend"
    assert join_lines(["the under-", "spend"]) == "the under-spend"


def test_fold() -> None:
    assert fold("O\u2019SULLIVAN \u2013 Tŷ") == "o'sullivan - ty"


@given(st.text())
def test_normalise_is_idempotent(text: str) -> None:
    once = normalise(text)
    assert normalise(once) == once
    assert unicodedata.is_normalized("NFC", once)
    assert "  " not in once


@given(st.lists(st.text(alphabet="abcdefgh", min_size=1), min_size=1))
def test_plain_words_survive_any_line_break(words: list[str]) -> None:
    assert join_lines(words) == " ".join(words)


def test_initials_leave_out_joining_words():
    assert initials_of(["Friends", "of", "the", "Pier", "and", "Lido"]) == "FPL"


def test_lower_case_in_ascii_does_not_join_the_words_around_another_character() -> None:
    assert ascii_lower_case("Members’ WORK–Plan") == "members? work?plan"
