"""An address whose first lines layout joined to the works above them."""

import pytest

from agendaparse.document import Block
from agendaparse.extractors.applications.addresses import with_whole_addresses
from agendaparse.extractors.applications.lines import FieldLine
from tests.extractors.front_sheets import printed

FULL_LINE = "Erection of a Porch and of a Detached Timber"


def paragraph(*texts):
    lines = [printed([f"60 300 {text}"]).items[0].lines[0] for text in texts]
    block = Block(text=" ".join(texts), lines=lines)
    return FieldLine(block.text, None, block)


@pytest.mark.parametrize(
    ("works", "house"),
    [
        (["Porch"], ["Fernlea", "Quayside"]),
        ([FULL_LINE, "Cabin"], ["Fernlea"]),
        (["Porch", "and steps"], ["Fernlea"]),
        (["A letter came from", "Quayside"], []),
    ],
)
def test_an_address_starts_below_a_line_of_works_that_was_ended_by_hand(works, house):
    lines = [paragraph(FULL_LINE), paragraph(*works, *house), paragraph("Overton HW1 2AB")]
    found = [line.text for line in with_whole_addresses(lines)[1:]]
    assert found == [" ".join(works), " ".join([*house, "Overton HW1 2AB"])]
