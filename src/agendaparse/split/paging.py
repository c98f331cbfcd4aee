"""Printed page numbers and physical pages: the stamps tell how one maps to the other."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass

from agendaparse.document import PageLayout
from agendaparse.grammar.values import parse_int
from agendaparse.roles.papers.continuity import own_number


@dataclass(frozen=True, slots=True)
class Paging:
    """The pack's printed numbers.

    Attributes:
        shift: Physical page less printed number, the same all through a pack; None without stamps.
        pages: Number of physical pages at hand.
    """

    shift: int | None
    pages: int

    def physical(self, printed: int) -> int | None:
        """The physical page a printed number stands for, whether it was stamped or not (blank versos are not)."""
        if self.shift is None:
            return None
        page = printed + self.shift
        return page if 1 <= page <= self.pages else None


def label_pages(pages: Sequence[PageLayout]) -> None:
    """Take numbers that run on from behind a front sheet for those of the pack, where no stamp gives it any."""
    own = {page.number: number for page in pages if (number := own_number(page)) is not None}
    shifts = {page - number for page, number in own.items()}
    if len(own) > 1 and len(shifts) == 1 and min(shifts) > 0 and not any(page.printed_number for page in pages):
        for page in pages:
            page.printed_number = str(own[page.number]) if page.number in own else None


def read_paging(pages: Sequence[PageLayout]) -> Paging:
    """The mapping that most stamps agree on."""
    printed = ((page.number, parse_int(page.printed_number)) for page in pages if page.printed_number is not None)
    shifts = Counter(number - value for number, value in printed if value is not None)
    shift = shifts.most_common(1)[0][0] if shifts else None
    return Paging(shift, pages[-1].number if pages else 0)
