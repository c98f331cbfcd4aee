"""What a paper is, from all that speaks for each kind, weighed."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from functools import cache
from importlib.resources import files
from math import exp
from typing import cast

from agendaparse.document import PageLayout
from agendaparse.document.texts import opening_texts
from agendaparse.grammar.meetings.agenda_words import is_agenda_heading
from agendaparse.models.section import SectionKind
from agendaparse.roles.papers.features import features

CLOSE = 0.3  # share of the evidence for a kind that leaves open which of two a paper is
UNCLEAR = 0.4  # share of the evidence that does not make a paper of a kind which may as well be none
COVER = "supplement_letter"  # a letter inside a pack covers nothing


def kinds_of(pages: Sequence[PageLayout], *, first: bool, title: str | None = None) -> list[tuple[SectionKind, float]]:
    """The kinds a run of pages may be, each with its share of the evidence, likeliest first.

    Args:
        pages: Its pages in order.
        first: Whether it opens the document.
        title: Its title in the outline, or None.
    """
    found = features(pages, first=first, title=title)
    if not found:
        return [("other", 1.0)]
    return ranked(found, {kind: by for kind, by in weights().items() if first or kind != COVER})


def told_by(
    kind: SectionKind, other: SectionKind, pages: Sequence[PageLayout], *, first: bool, title: str | None = None
) -> list[tuple[str, float]]:
    """What speaks for one kind rather than another, each with its weight, the strongest first; below 0 against it."""
    found, by = features(pages, first=first, title=title), weights()
    mine, others = by.get(kind, {}), by.get(other, {})
    told = ((name, value * (mine.get(name, 0.0) - others.get(name, 0.0))) for name, value in found.items())
    return sorted((one for one in told if one[0] != "always"), key=lambda one: -abs(one[1]))


def ranked(found: Mapping[str, float], weighed: Mapping[str, Mapping[str, float]]) -> list[tuple[SectionKind, float]]:
    """Kinds by their share of the evidence, given features and weights."""
    sums = {kind: sum(value * by.get(name, 0.0) for name, value in found.items()) for kind, by in weighed.items()}
    most = max(sums.values())
    shares = {kind: exp(one - most) for kind, one in sums.items()}
    whole = sum(shares.values())
    order = sorted(shares, key=lambda kind: -shares[kind])
    return [(cast("SectionKind", kind), shares[kind] / whole) for kind in order]


@cache
def weights() -> dict[str, dict[str, float]]:
    """The fitted weights: kind → feature → weight. `python -m tests.training fit` writes them."""
    found: dict[str, dict[str, float]] = json.loads(files(__package__).joinpath("kinds.json").read_text("utf8"))
    return found


def kind_of(pages: Sequence[PageLayout], *, first: bool, title: str | None = None) -> SectionKind:
    """The likeliest kind of a run of pages; see `likely_kinds`."""
    return kinds_of(pages, first=first, title=title)[0][0]


def likely_kinds(pages: Sequence[PageLayout], *, first: bool, title: str | None = None) -> dict[SectionKind, float]:
    """The kind of a run of pages with its share of the evidence, and the next one where they are close.

    Args:
        pages: Its pages in order.
        first: Whether it opens the document.
        title: Its title in the outline, or None.
    """
    found = kinds_of(pages, first=first, title=title)[:2]
    if first and found[0][0] == "other":  # a cover and what the public may know stand before the agenda
        headed = next((at for at, page in enumerate(pages) if any(map(is_agenda_heading, opening_texts(page)))), 0)
        agenda = kinds_of(pages[headed:], first=first, title=title)[:2] if headed else found
        found = agenda if agenda[0][0] == "front_sheet" else found
    if found[0][1] < UNCLEAR and found[-1][0] == "other":
        found = found[1:]  # what is hardly likelier than no paper of a meeting is none
    return dict(found if found[-1][1] >= CLOSE else found[:1])
