"""The terms that motions and verdicts share."""

import pytest

from agendaparse.grammar.synonyms import term_of


@pytest.mark.parametrize(
    "words", ["let letting lease leased leases leasing", "mended repairs", "authorized delegation", "shut closing"]
)
def test_synonyms_have_one_term_in_all_their_forms(words):
    assert len(set(map(term_of, words.split()))) == 1


@pytest.mark.parametrize("words", ["author authority", "extensive extension", "buy order", "keep renew"])
def test_words_that_only_look_alike_or_are_related_differ(words):
    assert len(set(map(term_of, words.split()))) == 2
