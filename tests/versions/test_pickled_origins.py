"""Records that 0.20.0 pickled, with the blocks of their paper, load and then hold only their own text.

The file has the pickles, in two protocols, of the pack in `tests/display/debate.py` and of some records from it.
"""

import lzma
import pickle
from pathlib import Path

import pytest

from agendaparse.display.business import decision_outline

PICKLES = pickle.loads(lzma.decompress(Path(__file__).with_name("records-0.20.0.pickle.xz").read_bytes()))

pytestmark = pytest.mark.parametrize("protocol", [0, 4])


def test_a_pack_has_its_lines_and_its_debate(protocol):
    minutes = pickle.loads(PICKLES["pack", protocol]).minutes[0]
    assert len(decision_outline(minutes.item(75).resolutions[0]).lines) == 11
    assert "as first moved" in str(minutes.item(74).motions[2])


def test_a_decision_has_its_lines(protocol):
    decision = pickle.loads(PICKLES["decision", protocol])
    assert len(decision_outline(decision).lines) == 11
    assert "20 Feb 2031 · Minute 75" in str(decision)


@pytest.mark.parametrize(("name", "text"), [("edited", b"regatta"), ("motion", b"budget be approved")])
def test_the_text_of_other_records_is_discarded(protocol, name, text):
    assert text in PICKLES[name, protocol]
    record = pickle.loads(PICKLES[name, protocol])
    assert "evening buses" in str(record)
    assert text not in pickle.dumps(record)
