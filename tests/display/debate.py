"""Invented minutes with a debate, a recorded vote and a decision of many lines."""

from functools import cache

import agendaparse

FOR = [f"{tree}{end}" for tree in ("Ash", "Elm") for end in ("ford", "ley", "ton", "wood", "by", "field")]
AGAINST = [
    f"{tree}{end}" for tree in ("Oak", "Yew", "Fir", "Box", "Bay", "Haw") for end in ("ford", "ley", "ton", "by")
]

MINUTES = f"""# Elmbury Town Council

Minutes of the meeting of the Council held on 20 February 2031 at 6.30 pm

## 74. Budget

Councillor Oakford moved, seconded by Councillor Yewley, that the budget be approved.

Councillor Ashford moved an amendment, seconded by Councillor Elmley, that the evening buses be kept.

A recorded vote was taken.

For (12)

{", ".join(FOR)}

Against (24)

{", ".join(AGAINST)}

Abstain (1)

Limeby

The amendment was lost.

The substantive motion was put to the vote and carried by 25 votes to 12.

RESOLVED that the budget be approved.

## 75. Harbour Plan

RESOLVED that:

(a) the Harbour Master be authorised to:

(i) let the north quay; and

(ii) vary the mooring fees;

(b) the following schemes be approved

Works to start this year

- Dredging of the inner channel
- A waiting room for the ferry

Works that need a grant

- Shore power at the fish dock
- A slipway for the sailing school

## 76. Announcements

The Mayor spoke about the regatta.
"""


@cache
def pack():
    return agendaparse.parse_text(MINUTES)


def item(number):
    return pack().minutes[0].item(number)
