"""A reply that repeats itself, and a right one that only looks so."""

import pytest

from agendaparse.model_reader.replies import is_repeating

pytestmark = pytest.mark.extended

PAPER = "[1] Present: Councillor Yew (Chair)\n" + "".join(f"[{n}] Question {n}\n" for n in range(2, 62))


@pytest.mark.parametrize(
    ("passage", "copies", "expected"),
    [
        ('{"name": "[#] Councillor Yew", "role": "chair"}, ', 30, True),
        ('{"name": "[#] Yew"}, {"name": "[#] Ash"}, {"name": "[#] Elm"}, ', 30, True),
        ("\n  ", 400, True),
        ("Let me think again. ", 80, True),
        ('{"number": "[#] #", "title": "[#] Question #"}, ', 90, True),
        ('{"number": "[#] #", "title": "[#] Question #"}, ', 60, False),
        ('{"page": #, "kind": "appendix"}, ', 60, False),
        ('{"name": "[#] Yew"}, ', 8, False),
        ("", 0, False),
    ],
)
def test_copies_count_only_beyond_what_is_printed(passage, copies, expected):
    reply = "".join(passage.replace("#", str(n)) for n in range(copies))
    assert {is_repeating(reply[:-cut], PAPER) for cut in range(1, 50)} == {expected}
