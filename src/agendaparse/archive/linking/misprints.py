"""Find the variants and misprints of councils' names. Real names may differ by a letter, so members decide."""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from itertools import combinations

from agendaparse.archive.linking.files import StoredFile
from agendaparse.archive.linking.rosters import Roster, read_rosters
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.grammar.meetings.names import is_local_council
from agendaparse.grammar.meetings.places import full_place_in_name, has_no_kind, place_in_name
from agendaparse.matching.names import differ_by_a_letter, differ_by_words, is_variant, normalise_name, spelling_rank
from agendaparse.utils.grouping import group_by, group_pairs

MIN_SHARED_SURNAMES = 2
MIN_SHARED_FRACTION = 0.6  # of the surnames under the misprinted name


def correct_misprints(files: Sequence[StoredFile], catalogue: Catalogue, given: Collection[str]) -> None:
    """Give the files of a council one name for it: that which the user gave, or else the commoner or better spelled.

    Args:
        files: All files of the archive.
        catalogue: The archive. Members are read from it only if two councils' names are alike.
        given: The councils that the user has named. None of them is a misprint.
    """
    _rename(files, _variants({file.own_council for file in files if file.own_council}, given))
    _rename(files, _names_in_text(files))
    _rename(files, _misprints([file for file in files if not file.is_duplicate], catalogue, given))


def _rename(files: Sequence[StoredFile], names: Mapping[str, str]) -> None:
    for file in files:
        if file.own_council and file.own_council in names:
            file.set_council(names[file.own_council])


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


def _names_in_text(files: Sequence[StoredFile]) -> dict[str, str]:
    """The better name of each council that is only read from text: one that is stated, or else a fuller one."""
    councils = {file.own_council for file in files if file.own_council}
    stated = {file.own_council for file in files if file.council_from != "text"}
    by_initial = group_by(councils, lambda name: place_in_name(name)[:1])
    found = {}
    for name in councils - stated:
        same = [other for other in by_initial[place_in_name(name)[:1]] if _are_forms_of_one_name(name, other)]
        better = [other for other in same if other in stated] or [other for other in same if len(other) > len(name)]
        if len(better) == 1:
            found[name] = better[0]
    return found


def _are_forms_of_one_name(name: str, other: str) -> bool:
    """Whether two names differ only in spaces, or one is short for the other."""
    if normalise_name(name).replace(" ", "") == normalise_name(other).replace(" ", ""):
        return True
    return _is_short_for(name, other) or _is_short_for(other, name)


def _is_short_for(name: str, other: str) -> bool:
    """Whether a name is "Elm Council", and the other that of a principal council: "Elm upon Sea Borough Council"."""
    if not has_no_kind(name) or is_local_council(other) or other.endswith("Authority"):
        return False
    return full_place_in_name(name) in (place_in_name(other), full_place_in_name(other))


def _misprints(files: Sequence[StoredFile], catalogue: Catalogue, given: Collection[str]) -> dict[str, str]:
    """The names that differ from a better one by a letter or by some words, and have the same members."""
    papers = group_pairs((file.own_council, file) for file in files if file.own_council)
    headings = Counter(file.own_council for file in files if file.is_attributed)
    best_first = sorted(
        papers, key=lambda name: (name in given, headings[name], len(papers[name]), len(name), name), reverse=True
    )
    pairs = [
        (right, wrong)
        for right, wrong in combinations(best_first, 2)
        if wrong not in given and (differ_by_a_letter(wrong, right) or differ_by_words(wrong, right))
    ]
    alike = {name for pair in pairs for name in pair}
    rosters = group_by(
        read_rosters(catalogue, [file for name in alike for file in papers[name]]),
        lambda roster: roster.meeting.council,
    )
    dates = {name: {file.row["meeting_date"] for file in papers[name]} for name in alike}

    def is_misprint(wrong: str, right: str) -> bool:
        if not differ_by_a_letter(wrong, right):
            return _mostly_fit(rosters[wrong], rosters[right])
        if own := _surnames(rosters[wrong]):
            return len(own & _surnames(rosters[right])) >= max(MIN_SHARED_SURNAMES, MIN_SHARED_FRACTION * len(own))
        return right in given and dates[wrong] <= dates[right] - {None}  # an agenda may name nobody

    found: dict[str, str] = {}
    for right, wrong in pairs:
        if wrong not in found and is_misprint(wrong, right):
            found[wrong] = found.get(right, right)
    return found


def _surnames(rosters: Sequence[Roster]) -> set[str]:
    return {surname for roster in rosters for surname in roster.by_surname}


def _mostly_fit(rosters: Sequence[Roster], others: Sequence[Roster]) -> bool:
    """Whether most lists fit one of the others from their time. One paper under a neighbour's name joins nothing."""
    fitting = [any(map(roster.fits, others)) for roster in rosters if any(map(roster.is_near, others))]
    return 2 * sum(fitting) > len(fitting)
