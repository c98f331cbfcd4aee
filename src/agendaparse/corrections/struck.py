"""Find a record that the user struck out, in a result that may have parsed it differently.

A missing record usually means that the parser no longer makes the mistake, so the search must tell a changed record
from its neighbours. It compares positions and printed words, and ignores how the parser classified the record.
"""

from typing import Any, Final, Literal

from agendaparse.corrections.find import (
    MIN_OVERLAP,
    MIN_SIMILARITY,
    Found,
    find_same,
    is_nearby,
    is_resized,
    overlap,
    similarity,
    words_of,
)

Match = Literal["same", "changed", "uncertain", "gone"]
"""The record is unchanged, is parsed differently, may be one of those in the result, or is not in the result."""

MIN_SHARED_WORDS: Final = 0.5  # share of the shorter record's words that a related record has too
MIN_CUT_WORDS: Final = 5  # of a text that was cut short; fewer may start any sentence

_APPLICATION_FIELDS: Final = ("reference", "site", "proposal", "outcome_raw")


def find_struck(known: list[Found], sought: Found) -> tuple[Match, Found | None]:
    """Return how the struck record matches, and the record to delete if exactly one can be identified.

    Args:
        known: All records of its type.
        sought: Its saved fields, `where` and path.
    """
    known = [found for found in known if not _names_another_person(found, sought)]
    nearby = [found for found in known if is_nearby(found, sought)]
    same = find_same(nearby, sought)
    changed = [same] if same else [found for found in nearby if _is_changed(found, sought)]
    if any(_may_be_repaired(found, sought) for found in changed):
        return "uncertain", None
    if same:
        is_same = _is_unchanged(same, sought) and not _is_part_of_table(same, nearby, sought)
        return "same" if is_same else "changed", same
    moved = [found for found in known if _has_moved(found, sought)]
    candidates = changed or [found for found in moved if not _are_positioned(found, sought)]
    if len(candidates) == 1:
        return "changed", candidates[0]
    return "uncertain" if candidates or moved or any(_is_related(found, sought) for found in nearby) else "gone", None


def _may_be_repaired(found: Found, sought: Found) -> bool:
    """Whether a struck application now has other words.

    Users delete an application that has taken words from its neighbour, although the application itself is real.
    """
    if "applications" not in sought.steps:
        return False
    saved = [name for name in _APPLICATION_FIELDS if sought.record.get(name)]
    return any(list(words_of(found.record.get(name))) != list(words_of(sought.record[name])) for name in saved)


def _is_unchanged(found: Found, sought: Found) -> bool:
    """Whether a record has exactly the saved words and, if it is an application, no main field that it lacked."""
    main_fields = _APPLICATION_FIELDS if "applications" in sought.steps else ()
    has_gained = any(found.record.get(name) and not sought.record.get(name) for name in main_fields)
    return not has_gained and similarity(sought.record, found.record) == 1.0


def _is_part_of_table(found: Found, nearby: list[Found], sought: Found) -> bool:
    """Whether a struck table may now be several. Only the first has the saved header, so the others would stay."""
    return "tables" in sought.steps and _are_positioned(found, sought) and len(nearby) > 1


def _names_another_person(found: Found, sought: Found) -> bool:
    """Whether two records are about different people. The people of one list share a position and most fields."""
    ours, theirs = _name(found), _name(sought)
    return not (ours <= theirs or theirs <= ours)


def _is_changed(found: Found, sought: Found) -> bool:
    """Whether a nearby record has the same printed words, or related ones in the same box."""
    if similarity(sought.printed, found.record) >= MIN_SIMILARITY or _is_completed(found, sought):
        return True
    same_box = overlap(found.where, sought.where) >= MIN_OVERLAP
    return same_box and _name(found) == _name(sought) and _is_related(found, sought)


def _is_completed(found: Found, sought: Found) -> bool:
    """Whether a record is the struck one with other fields resized, or with the rest of a sentence that was cut."""
    if not is_resized(sought.record, found.record):
        return False
    name = next((name for name in ("text", "title", "interest") if sought.record.get(name)), "person")
    saved = sought.record.get(name)
    before = list(words_of(saved))
    now = list(words_of(found.record.get(name), saved))
    was_cut = name == "text" and len(before) >= MIN_CUT_WORDS and not str(saved).endswith(".")
    return before == (now[: len(before)] if was_cut else now)


def _has_moved(found: Found, sought: Found) -> bool:
    """Whether a record elsewhere has the same printed words. Positions rule out those in other lists."""
    if _are_positioned(found, sought) and found.steps[:-1] != sought.steps[:-1]:
        return False
    return similarity(sought.printed or sought.record, found.record) >= MIN_SIMILARITY


def _is_related(found: Found, sought: Found) -> bool:
    """Whether one record could be a part of the other. Without words to compare, it could."""
    if "tables" in sought.steps and _are_positioned(found, sought):
        return True  # its rows are not saved, and its title may have come from another heading
    saved = sought.printed
    ours, theirs = set(words_of(saved)), set(words_of(found.record, saved))
    return len(ours & theirs) >= MIN_SHARED_WORDS * min(len(ours), len(theirs))


def _are_positioned(*records: Found) -> bool:
    return all(found.is_positioned for found in records)


def _name(found: Found) -> set[str]:
    person: Any = found.record.get("person")
    return set(words_of(person.get("name"))) if isinstance(person, dict) else set()
