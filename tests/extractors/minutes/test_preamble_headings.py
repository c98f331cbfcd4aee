"""Headings between the attendance and the first item that are not items, and whose words are not names."""

import pytest

import agendaparse

MINUTES = """# Minutes of the Cabinet held on 4 May 2031

**Present:** Councillors Ann Ash (Chair) and Ben Birch

{preamble}

## 90 Minutes

RESOLVED that the minutes be signed.

## 91 Lamps

RESOLVED that the lamps be lit.
"""


@pytest.mark.parametrize(
    ("preamble", "others"),
    [
        ("## Executive Directors Present:\n\nCai Cole, Chief Executive", [("Cai Cole", "officer")]),
        ("## Bailies\n\nCai Cole", [("Cai Cole", "present")]),
        ("## Call-in\n\nUnless it was stated otherwise, every decision is subject to call-in.", []),
    ],
)
def test_a_heading_above_the_first_item(preamble, others):
    (minutes,) = agendaparse.parse(MINUTES.format(preamble=preamble).encode(), form="markdown").minutes
    assert [item.title for item in minutes.items] == ["Minutes", "Lamps"]
    assert [(one.person.name, one.status) for one in minutes.attendance[2:]] == others
