"""Keep a correction on its own paper when a pack is split differently.

A path counts papers, so it leads elsewhere once an earlier one is found. Boxes identify a record in a PDF. Without
them, the titles that a correction saves in `within` do; files from before 0.8 have only the record's words and page.
"""

from collections.abc import Iterable, Iterator, Sequence
from typing import Any, Final

from agendaparse.corrections.find import (
    MIN_SIMILARITY,
    Found,
    Json,
    Steps,
    are_apart,
    find_record,
    find_same,
    is_resized,
    one_contains_other,
    overlap,
    path_of,
    records_like,
    similarity,
    split_path,
    steps_of,
    value_at,
    words_of,
)
from agendaparse.corrections.saved import Change
from agendaparse.utils.grouping import group_by

MIN_SHARED_CONTENT: Final = 0.5  # of the words of the shorter of two readings of one paper

_IDENTITY: Final = {"reports": "title", "minutes": "date", "rag_tables": "title", "work_plans": "title"}
"""The lists of papers, each with the field that two readings of one paper share."""
_PARTICULARS: Final = ("committee", "date", "agenda_item", "reference", "period")  # that tell namesakes apart
_CONTENT: Final = ("recommendations", "items", "rows", "entries")


def paper_of(steps: Steps) -> Steps:
    """The path of a record's paper, such as ("reports", 2). It is empty for a record of the front sheet."""
    return steps[:2] if steps and steps[0] in _IDENTITY else ()


def is_paper_list(path: str) -> bool:
    """Whether a path is that of a pack's reports, minutes, RAG tables or work plans."""
    return path in _IDENTITY


def saved_where(change: Change) -> list[Json]:
    """The `where` of a change, in the form that a result has."""
    return [place.model_dump(mode="json") for place in change.where]


def with_current_path(result: Json, change: Change) -> Change:
    """Renumber a path to lead through the records in `within`. If its paper is not found, `within` is dropped."""
    if not change.within:
        return change
    steps = list(steps_of(change.path))
    indexes = [at for at, step in enumerate(steps) if isinstance(step, int)]
    for at, saved in zip(indexes, change.within, strict=False):
        records = value_at(result, tuple(steps[:at]))
        is_minutes = steps[:at] == ["minutes"]
        matches = _indexes_of_minutes(result, saved, change) if is_minutes else _indexes_of(saved, records)
        if len(matches) == 1:
            steps[at] = matches[0]
        elif steps[at] not in matches and at == indexes[0]:
            return change.model_copy(update={"within": None})
        if is_minutes and (moved := _in_second_meeting(result, tuple(steps), change)):
            return change.model_copy(update={"within": None}) if _strikes_out_of_paper(change) else moved
    return change.model_copy(update={"path": path_of(tuple(steps))})


def _strikes_out_of_paper(change: Change) -> bool:
    """Whether a whole item or attendee was struck out, which may only mean that it belongs to another meeting."""
    return change.action == "strike" and len(change.within or ()) == 1


def _indexes_of_minutes(result: Json, saved: Json, change: Change) -> list[int]:
    """The minutes that may hold a changed record: by its lines or page, else by their saved committee and date.

    Two meetings are often held on one evening, so a date alone identifies only minutes that have kept their index.
    """
    minutes = result.get("minutes") or []
    where = saved_where(change)
    possible = [index for index, paper in enumerate(minutes) if not are_apart(paper.get("where") or [], where)]
    if len(minutes) > 1 and len(possible) == 1 and not _strikes_out_of_paper(change):
        return possible
    named = [index for index in _indexes_of(saved, minutes) if index in possible]
    index = int(steps_of(change.path)[1])
    has_saved_date = index in possible and "date" in saved and minutes[index].get("date") == saved["date"]
    if index in named or not has_saved_date:
        return named
    # They have another committee. If other minutes have the saved one, either may be meant.
    return [] if named else [index]


def _in_second_meeting(result: Json, steps: Steps, change: Change) -> Change | None:
    """Move a change whose item is now in the next minutes, because two meetings used to be read as one.

    Its index must then count on into the second meeting, at least as far as the item. If both have such an item, as
    "1. Apologies", it must do so exactly.
    """
    match steps, change.within:
        case ("minutes", int(paper), "items", int(index), *rest), (_, *inner):
            saved = inner[0] if inner else change.record
        case _:
            return None
    heading: Json = {name: saved[name] for name in ("number", "title") if name in saved}
    own_items = value_at(result, ("minutes", paper, "items")) or []
    second = value_at(result, ("minutes", paper + 1))
    where = saved_where(change)
    if not heading or second is None or are_apart(second["where"], where):
        return None
    matches = [at for at in _indexes_of(heading, second["items"]) if at <= index - len(own_items)]
    if _indexes_of(heading, own_items):
        matches = [at for at in matches if at == index - len(own_items)]
    if len(matches) != 1:
        return None
    path = path_of(("minutes", paper + 1, "items", matches[0], *rest))
    meeting = {name: second[name] for name in ("committee", "date") if second[name]}
    return change.model_copy(update={"path": path, "within": (meeting, *inner)})


def _indexes_of(saved: Json, records: Any) -> list[int]:
    """The records of a list that have some saved fields or, if none has, a longer or shorter reading of them."""
    listed = enumerate(records if isinstance(records, list) else ())
    known = {index: record for index, record in listed if isinstance(record, dict)}
    same = [index for index, record in known.items() if saved.items() <= record.items()]
    return same or [index for index, record in known.items() if is_resized(saved, record)]


def find_record_or_paper(known: list[Found], sought: Found, field: Steps, value: Any) -> Found | None:
    """The record whose field was corrected, as for `find_record`.

    A whole paper has few words of its own, and another council or committee changes most of them. So it is also
    identified by where it starts, or by its title (for minutes, their date).
    """
    if not sought.steps or paper_of(sought.steps) != sought.steps:
        return find_record(known, sought, field, value)
    in_place = [paper for paper in known if _has_same_start(paper, sought)]
    if len(in_place) == 1:
        return in_place[0]
    found = find_record(known, sought, field, value) or _find_by_identity(known, sought, field, value)
    return None if found and _may_be_second_meeting(found, sought, known) else found


def _may_be_second_meeting(found: Found, sought: Found, known: list[Found]) -> bool:
    """Whether other minutes than those found have the saved index and date, and may have been renamed."""
    date = sought.record.get("date")
    if sought.steps[0] != "minutes" or not date or found.steps == sought.steps:
        return False
    same_day = (paper for paper in known if paper.steps == sought.steps and paper.record.get("date") == date)
    return any(not are_apart(paper.where, sought.where) for paper in same_day)


def _has_same_start(paper: Found, sought: Found) -> bool:
    """Whether two papers start in overlapping boxes, or on the same line of a text."""
    if not (paper.where and sought.where):
        return False
    lines, saved_lines = (found.where[0].get("lines") for found in (paper, sought))
    if lines and saved_lines:
        return bool(lines[0] == saved_lines[0])
    return overlap(paper.where[:1], sought.where[:1]) > 0


def _find_by_identity(known: list[Found], sought: Found, field: Steps, value: Any) -> Found | None:
    """The one paper that has the saved or corrected title (or date). A file's only paper may also lack it."""
    name = _IDENTITY[str(sought.steps[0])]
    saved = sought.record.get(name)
    identities = [saved, value] if field == (name,) else [saved]
    matches = []
    for paper in known:
        if are_apart(paper.where, sought.where):
            continue
        now = paper.record.get(name)
        is_only_paper = len(known) == 1 and paper.steps == sought.steps
        if (now and now in identities) or (is_only_paper and not (now and saved)):
            matches.append(paper)
    if len(matches) != 1:
        return None
    (found,) = matches
    # Without a page or lines, a paper with another index may be a second meeting of the same day.
    is_cited = any(place.get("page") or place.get("lines") for place in sought.where)
    return found if is_cited or found.steps == sought.steps else None


def with_confirmed_path(change: Change, unmoved: Iterable[Steps]) -> Change:
    """Trust the path of a change without `within`, if its paper or a later one is known to have kept its index."""
    paper = paper_of(steps_of(change.path))
    if (
        change.within is None
        and len(paper) == 2
        and any(other[:1] == paper[:1] and other >= paper for other in unmoved)
    ):
        return change.model_copy(update={"within": ()})
    return change


def on_saved_page(known: list[Found], sought: Found) -> list[Found]:
    """In a text with pages but no boxes, keep the records on a saved one's page, if one of them has its words."""
    pages = set(_pages_in(sought.where))
    if sought.is_positioned or not pages:
        return known
    on_page = [found for found in known if not pages.isdisjoint(_pages_in(found.where))]
    return on_page if find_same(on_page, sought) else known


def papers_corrected_alike(result: Json, changes: Iterable[Change]) -> Iterator[Steps]:
    """Yield the papers that share a record's words, if the record was corrected in each of them and in no other.

    None of them can then be a newly found paper that has moved the others.
    """
    saved = (Found(split_path(change.path)[0], change.record) for change in changes if change.within is None)
    for alike in group_by(saved, lambda found: (found.steps[:1], found.steps[2:], *words_of(found.record))).values():
        papers = {paper_of(found.steps) for found in alike}
        if len(papers) < 2:
            continue
        known = records_like(result, alike[0].steps)
        if papers == {paper_of(found.steps) for found in known if similarity(alike[0].record, found.record) == 1.0}:
            yield from papers


def may_be_another(found: Found, sought: Found, known: Sequence[Found], change: Change) -> bool:
    """Whether a saved record without a box may as well be another, as when two reports "be noted"."""
    if (found.is_positioned and sought.is_positioned) or not paper_of(sought.steps):
        return False
    least = max(MIN_SIMILARITY, similarity(sought.record, found.record))
    twins = [other for other in known if other is not found and similarity(sought.record, other.record) >= least]
    if found.steps[:-1] != sought.steps[:-1]:
        in_saved_list = (other for other in known if other.steps[:-1] == sought.steps[:-1])
        has_changed = any(_is_later_reading(other, sought, change) for other in in_saved_list)
        return has_changed or any(twin.steps[:-1] != found.steps[:-1] for twin in twins)
    if change.within:
        return False
    elsewhere = [twin for twin in twins if paper_of(twin.steps) != paper_of(found.steps)]
    if found.steps != sought.steps:
        return bool(elsewhere)
    return change.within is None and any(twin.steps[2:] == found.steps[2:] for twin in elsewhere)


def _is_later_reading(found: Found, sought: Found, change: Change) -> bool:
    """Whether a record is the saved one with more or fewer words, or with the corrected value."""
    field = steps_of(change.path)[len(sought.steps) :]
    if change.action == "correct" and value_at(found.record, field) == change.value:
        rest = {name: value for name, value in sought.record.items() if name != field[0]}
        return not any(words_of(rest)) or similarity(rest, found.record) == 1.0
    return is_resized(sought.record, found.record)


def may_be_in_another_paper(result: Json, found: Found, sought: Found, change: Change) -> bool:
    """Whether a record may not be in the paper that the user struck it out of, which says nothing against it.

    A newly found paper may have the same words, or its records may have been listed at the end of the paper before.
    A paper has merely been renumbered if the record has kept its box and its index, and each paper that it has moved
    past has records of its own, which would have been counted first.
    """
    if paper_of(found.steps) in (paper_of(sought.steps), found.steps):
        return False
    if change.within or not (found.is_positioned and sought.is_positioned) or found.steps[3:4] < sought.steps[3:4]:
        return True
    name, index, part, *_ = found.steps
    return not all(value_at(result, (name, passed, part)) for passed in range(int(sought.steps[1]), int(index)))


def was_joined(found: Found, sought: Found) -> bool:
    """Whether a saved paper may have been only a part of one that is now whole, such as its second page."""
    if paper_of(found.steps) != found.steps:
        return False
    name = _IDENTITY[str(found.steps[0])]
    if found.record.get(name) and not sought.record.get(name):
        return True
    pages = _pages_in(found.where)
    saved_pages = _pages_in(sought.where)
    return pages[0] != saved_pages[0] if pages and saved_pages else found.steps < sought.steps


def find_added_paper(known: Iterable[Found], change: Change) -> Found | None:
    """The report, minutes or table that the user added, if the parser now finds it."""
    if change.action != "add" or not is_paper_list(change.path) or not isinstance(change.value, dict):
        return None
    added = Found((change.path, 0), change.value)
    same = [paper for paper in known if _is_same_paper(paper, added)]
    return max(same, key=lambda paper: similarity(added.record, paper.record), default=None)


def _is_same_paper(parsed: Found, added: Found) -> bool:
    """Whether two papers have one title (or date), and neither their pages, particulars nor contents differ."""
    name = _IDENTITY[str(added.steps[0])]
    titles = [paper.record.get(name) for paper in (parsed, added)]
    shorter, longer = sorted(len(list(words_of(title))) for title in titles)
    if 2 * shorter <= longer or not one_contains_other(*titles):
        return False
    pages = [set(_pages_in(paper.record)) for paper in (parsed, added)]
    if all(pages) and pages[0].isdisjoint(pages[1]):
        return False
    if not all(one_contains_other(parsed.record.get(field), added.record.get(field)) for field in _PARTICULARS):
        return False
    ours, theirs = (set(words_of([paper.record.get(field) for field in _CONTENT])) for paper in (parsed, added))
    return len(ours & theirs) >= MIN_SHARED_CONTENT * min(len(ours), len(theirs))


def _pages_in(value: Any) -> list[int]:
    """The pages that a record and those inside it cite."""
    if isinstance(value, dict):
        return [value["page"]] if isinstance(value.get("page"), int) else _pages_in(list(value.values()))
    return [page for child in value for page in _pages_in(child)] if isinstance(value, list) else []
