"""The wording of a kind of document, which is the only evidence for some repairs where a source has no positions."""

from __future__ import annotations

from collections.abc import Callable
from typing import NamedTuple

from agendaparse.document import Item


class Wording(NamedTuple):
    """Tests that the caller supplies. The defaults recognise nothing.

    An issuer is the organisation, or the part of one, whose name a running head or a letterhead gives.

    Attributes:
        split_lines: The printed lines of an item that a converter ran together; otherwise only the item.
        mentions_issuer: Whether a text contains an issuer's name.
        is_issuer: Whether a text is an issuer's name.
        is_issuer_before_date: The same for the text before a date, as in "CABINET - 22.4.32".
    """

    split_lines: Callable[[Item], list[Item]] = lambda item: [item]
    mentions_issuer: Callable[[str], bool] = lambda _: False
    is_issuer: Callable[[str], bool] = lambda _: False
    is_issuer_before_date: Callable[[str], bool] = lambda _: False


NO_WORDING = Wording()
