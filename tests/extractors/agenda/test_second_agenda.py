"""A list that a colon introduces after an agenda may be the agenda of a second meeting."""

import pytest

from agendaparse import parse_text
from agendaparse.document import Block
from agendaparse.extractors.agenda.numbers import number_candidates
from tests.support.limits import known_limit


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


@pytest.mark.parametrize(
    "above",
    [
        known_limit(
            "Cyngor Tref Ambry\n4 Mehefin 2030 am 7 pm\nAgenda\n1. Ymddiheuriadau\n2. Cofnodion\n3. Cyllid\n\n",
            reason="An agenda that is printed in full in both Welsh and English gives its items twice.",
        ),
    ],
)
def test_an_agenda_gives_its_items_once(above):
    english = "Ambry Town Council\n4 June 2030 at 7 pm\nAgenda\n1. Apologies\n2. Minutes\n3. Finance"
    assert len(parse_text(above + english).agenda) == 3
