"""Predict the kind of a paper by multinomial logistic regression over its features."""

import json
from collections.abc import Mapping, Sequence
from functools import cache
from importlib.resources import files
from itertools import repeat
from math import exp
from operator import mul
from typing import cast

from agendaparse.document import PageLayout
from agendaparse.document.texts import opening_texts
from agendaparse.grammar.meetings.agenda_words import is_agenda_heading
from agendaparse.models.section import SectionKind
from agendaparse.split.pages.agenda_pages import is_agenda
from agendaparse.split.pages.features import features
from agendaparse.split.pages.minutes_pages import are_minutes, lists_attendance
from agendaparse.split.pages.page_cache import cached_on_page

MIN_RUNNER_UP = 0.3  # probability from which the second kind stays a candidate
MIN_OVER_OTHER = 0.4  # probability that a kind needs if the runner-up is `other`
FIRST_ONLY_KIND = "supplement_letter"  # a letter inside a pack is not its covering letter


def kinds_of(pages: Sequence[PageLayout], *, first: bool, title: str | None = None) -> list[tuple[SectionKind, float]]:
    """Every kind with its probability for a run of pages, the likeliest first.

    `first` says whether they start the document, and `title` is their bookmark.
    """
    found = features(pages, first=first, title=title)
    if not found:
        return [("other", 1.0)]
    return ranked(found, {kind: row for kind, row in weights().items() if first or kind != FIRST_ONLY_KIND})


def feature_contributions(
    kind: SectionKind, other: SectionKind, pages: Sequence[PageLayout], *, first: bool, title: str | None = None
) -> list[tuple[str, float]]:
    """How much each feature favours one kind over another, the strongest first. A negative value favours `other`."""
    own, others = weights().get(kind, {}), weights().get(other, {})
    found = features(pages, first=first, title=title)
    terms = ((name, value * (own.get(name, 0.0) - others.get(name, 0.0))) for name, value in found.items())
    return sorted((term for term in terms if term[0] != "always"), key=lambda term: -abs(term[1]))


def ranked(values: Mapping[str, float], model: Mapping[str, Mapping[str, float]]) -> list[tuple[SectionKind, float]]:
    """Apply a model's weights and the softmax to feature values, and sort the kinds by probability."""
    scores = {
        kind: sum(map(mul, values.values(), map(row.get, values, repeat(0.0)), strict=False))
        for kind, row in model.items()
    }
    highest = max(scores.values())
    odds = {kind: exp(score - highest) for kind, score in scores.items()}
    total = sum(odds.values())
    return [(cast("SectionKind", kind), odds[kind] / total) for kind in sorted(odds, key=lambda kind: -odds[kind])]


@cache
def weights() -> dict[str, dict[str, float]]:
    """The fitted weight of each feature for each kind. `make train` writes them."""
    model: dict[str, dict[str, float]] = json.loads(files(__package__).joinpath("kinds.json").read_text("utf8"))
    return model


def likely_kinds(pages: Sequence[PageLayout], *, first: bool, title: str | None = None) -> dict[SectionKind, float]:
    """The likeliest kind of a run of pages with its probability, and the runner-up if it is close."""
    best = kinds_of(pages, first=first, title=title)[:2]
    if first and best[0][0] != FIRST_ONLY_KIND and are_minutes(pages):
        return {"minutes": 1.0}  # they have a time, a venue and a list of items too, and may quote reports
    if first and [kind for kind, _ in best] == ["other", "minutes"] and lists_attendance(pages):
        return {"minutes": 1.0}  # informal notes have no title, and few of the usual words
    if first and best[0][0] == "other":  # a cover and guidance for the public may come before the agenda
        start = next((i for i, page in enumerate(pages) if any(map(is_agenda_heading, opening_texts(page)))), 0)
        from_agenda = kinds_of(pages[start:], first=first, title=title)[:2] if start else best
        best = from_agenda if from_agenda[0][0] == "front_sheet" else best
    if best[0][1] < MIN_OVER_OTHER and best[-1][0] == "other":
        best = best[1:]
    if first and best[0][0] not in ("front_sheet", FIRST_ONLY_KIND) and is_agenda(pages):
        return {"front_sheet": 1.0}  # long questions make an agenda read like a report, and terse items like minutes
    return dict(best if best[-1][1] >= MIN_RUNNER_UP else best[:1])


@cached_on_page
def page_kind(page: PageLayout) -> SectionKind:
    """The likeliest kind of a paper that starts on a page inside a pack, judged by that page alone."""
    return kinds_of([page], first=False)[0][0]
