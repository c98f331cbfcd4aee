"""Match the appendices behind a report to the entries of its list of appendices."""

from collections.abc import Sequence
from typing import NamedTuple

from agendaparse.matching.papers import Listed, label_in, listed_appendix, subject_of
from agendaparse.matching.titles import Terms

MIN_SHARED_TERMS = 0.7  # the share of an entry's terms that the top of its appendix has


class AppendixTop(NamedTuple):
    """An appendix's own title, the short lines at its top, and whether it starts as a letter."""

    title: str
    lines: Sequence[str] = ()
    is_letter: bool = False


def listed_titles(entries: Sequence[str], appendices: Sequence[AppendixTop]) -> list[str | None]:
    """The entry of each appendix, found by its label or its words; None where that is unclear."""
    listed = [listed_appendix(entry) for entry in entries]
    free = {at: appendix for at, appendix in enumerate(listed) if appendix.terms}
    found = [_named_entry(top, free) for top in appendices]
    is_in_order = all(entry in (None, at) for at, entry in enumerate(found))
    if is_in_order and len(entries) in (1, len(appendices)):  # a single appendix may be in several parts
        for at, top in enumerate(appendices):
            if at in free and _fits_position(top, at, free):
                found[at] = at
    return [None if entry is None or entry in found[:at] else entries[entry] for at, entry in enumerate(found)]


def entry_with_label(entries: Sequence[str], label: str) -> str | None:
    """The entry that gives the subject of the appendix with a label, such as "b"; None unless exactly one does."""
    found = [entry for entry in entries if (listed := listed_appendix(entry)).label == label and listed.terms]
    return found[0] if len(found) == 1 else None


def is_only_label(title: str | None) -> bool:
    """Whether a title is missing, or has no subject: "Appendix 1"."""
    return not subject_of(title or "")


def describes(entry: Listed, terms: Terms) -> bool:
    """Whether some terms include most of those of an entry."""
    return len(entry.terms & terms) > MIN_SHARED_TERMS * len(entry.terms)


def _fits_position(top: AppendixTop, at: int, listed: dict[int, Listed]) -> bool:
    """Whether an appendix has the label of the entry at its position, or a heading with a word of that entry alone.

    The position alone is not enough, because a listed document may be published separately, or be cut in two. The
    exceptions are a letter where one is listed, and a scan or a map without words directly behind the report.
    """
    entry = listed[at]
    if label := label_in(top.title):
        return label == entry.label
    if top.is_letter and "letter" in entry.terms:
        return True
    if not _terms_at(top):
        return at == 0
    headings = AppendixTop(top.title, [line for line in top.lines if not line.endswith(".")])
    return not _terms_at(headings).isdisjoint(_own_terms(at, listed))


def _own_terms(at: int, listed: dict[int, Listed]) -> Terms:
    """The terms of an entry that no other entry has."""
    return listed[at].terms.difference(*(other.terms for index, other in listed.items() if index != at))


def _has_own_terms(terms: Terms, at: int, listed: dict[int, Listed]) -> bool:
    """Whether some terms include most of those that tell an entry from the others, if it has any."""
    own = _own_terms(at, listed)
    return not own or len(own & terms) > len(own - terms)


def _terms_at(top: AppendixTop) -> Terms:
    return subject_of(" ".join([top.title, *top.lines]))


def _named_entry(top: AppendixTop, listed: dict[int, Listed]) -> int | None:
    """The only entry that fits. A label with another subject is that of an appendix to an appendix."""
    label = label_in(top.title)
    terms = _terms_at(top)
    if label is None:
        found = [at for at, entry in listed.items() if describes(entry, terms) and _has_own_terms(terms, at, listed)]
    else:
        same = (at for at, entry in listed.items() if entry.label == label)
        found = [at for at in same if is_only_label(top.title) or listed[at].terms & terms]
    return found[0] if len(found) == 1 else None
