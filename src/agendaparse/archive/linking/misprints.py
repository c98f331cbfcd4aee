"""Find the variants and misprints of councils' names. Real names may differ by a letter, so members decide."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Sequence
from itertools import combinations

from agendaparse.archive.names import differ_by_a_letter, is_variant, normalise_name, spelling_rank
from agendaparse.archive.people import surname_of
from agendaparse.archive.writing.collect import Row
from agendaparse.utils.grouping import group_by

MIN_SHARED_MEMBERS = 2
MIN_SHARED_FRACTION = 0.6  # of the surnames under the misprinted name


def find_misprints(files: Sequence[Row], members: Iterable[Row], given: Collection[str]) -> dict[str, str]:
    """Return printed name → right name. That is the one which the user gave, or else the commoner or better spelled.

    Args:
        files: The rows of `files` that were parsed.
        members: Rows with the `council` and `name` of members. They are read only if two councils' names are alike.
        given: The councils that the user has named. None of them is a misprint.
    """
    variants = _variants({row["council"] for row in files if row["council"]}, given)
    return variants | _misprints([row for row in files if row["council"] not in variants], members, given)


def _variants(names: set[str], given: Collection[str]) -> dict[str, str]:
    """The names that differ from a better one in case or punctuation, or are short for one that the user gave."""
    spellings = group_by(names, normalise_name)
    found = {}
    for name in names.difference(given):
        meant = [council for council in given if is_variant(name, council)]
        right = meant[0] if len(meant) == 1 else max(spellings[normalise_name(name)], key=spelling_rank)
        if right != name:
            found[name] = right
    return found


def _misprints(files: Sequence[Row], members: Iterable[Row], given: Collection[str]) -> dict[str, str]:
    counts = Counter(row["council"] for row in files if row["council"])
    ranked = sorted(counts, key=lambda name: (name in given, counts[name], len(name), name))
    pairs = [pair for pair in combinations(ranked, 2) if pair[0] not in given and differ_by_a_letter(*pair)]
    if not pairs:
        return {}
    surnames: dict[str, set[str]] = defaultdict(set)
    for row in members:
        surnames[row["council"]].add(surname_of(row["name"]))
    dates = {name: {row["meeting_date"] for row in files if row["council"] == name} for pair in pairs for name in pair}

    def is_misprint(wrong: str, right: str) -> bool:
        if own := surnames[wrong]:
            return len(own & surnames[right]) >= max(MIN_SHARED_MEMBERS, MIN_SHARED_FRACTION * len(own))
        return right in given and dates[wrong] <= dates[right] - {None}  # an agenda may name nobody

    return {wrong: right for wrong, right in pairs if is_misprint(wrong, right)}
