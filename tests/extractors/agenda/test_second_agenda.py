"""A list that a colon introduces after an agenda may be the agenda of a second meeting."""

import pytest

from agendaparse.document import Block
from agendaparse.extractors.agenda.numbers import number_candidates


def numbered(titles):
    return [Block(text=title, label=f"{number}.") for number, title in enumerate(titles, 1)]


@pytest.mark.parametrize(
    ("opening", "is_agenda"),
    [
        pytest.param(["Apologies", "Declarations of interest"], True, id="standing items"),
        pytest.param(["Apologies", "Pier"], True, id="apologies alone"),
        pytest.param(["Election of Chair", "Minutes"], True, id="no apologies"),
        pytest.param(["Minutes of the Pier Board", "Minutes of the Ferry Board"], False, id="papers to receive"),
        pytest.param(["Questions are taken first", "Apologies are sent to the Clerk"], False, id="notes"),
        pytest.param(["Pier", "Ferry", "Lamps", "Huts", "Petitions", "Questions"], False, id="standing items late"),
    ],
)
def test_the_last_item_counts_against_a_list_only_if_it_is_notes(opening, is_agenda):
    entries = [*numbered(["Apologies", "Accounts"]), Block(text="Then these:"), *numbered([*opening, "Regatta"])]
    assert (number_candidates(entries, 0, ())[-1].weight > 0) == is_agenda
