"""The venue on the lines under the date of a meeting."""

import pytest

from tests.extractors.front_sheets import context, paper_of, read_meeting


def venue_under_date(*lines):
    sheet = ["# Pier Committee", "6 May 2031", *lines, "# Agenda", "1. Apologies", "2. Moorings"]
    return read_meeting([paper_of("\n".join(sheet))], context()).venue


@pytest.mark.parametrize("time", ["6.30 pm", "18:30"])
def test_a_line_with_only_the_time_may_come_before_the_venue(time):
    assert venue_under_date(time, "Quay Hall") == "Quay Hall"


def test_the_preposition_is_not_part_of_the_venue():
    assert venue_under_date("6.30 pm", "in the Reading Room") == "Reading Room"
