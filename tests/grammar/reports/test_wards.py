"""Answers to "Wards affected"."""

import pytest

from agendaparse.grammar.reports.wards import names_wards


@pytest.mark.parametrize("text", ["Quayside", "All Saints", "Northall and Town Centre", "Norton", "Hall Green"])
def test_a_ward_is_named(text):
    assert names_wards(text)


@pytest.mark.parametrize("text", ["All", "(All Wards);", "Borough-wide", "Citywide", "N/A", "None specifically", "-"])
def test_no_particular_ward_is_named(text):
    assert not names_wards(text)
