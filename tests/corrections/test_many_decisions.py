"""An added decision finds its motion in a minute of any length."""

from agendaparse import models as m
from agendaparse.corrections import correct
from tests.corrections.changes import change
from tests.corrections.decided_item import ITEM, POND, pack


def test_an_added_decision_is_linked_after_many_others():
    motion = m.Motion(outcome="carried", text="that the kiosk be sold")
    parsed = pack(*(m.Resolution(text=f"to let berth {n}") for n in range(20)), motions=(motion,))
    added = change("add", f"{ITEM}.resolutions", record=POND, value={"text": motion.text})
    assert [one.motion_index for one in correct(parsed, [added]).minutes[0].decisions()] == [None] * 20 + [0]
