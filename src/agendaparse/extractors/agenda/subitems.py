"""Lettered or numbered points under an item: sub-items of their own, or clauses of its description."""

from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise

from agendaparse.document import Block, Role, RoleName
from agendaparse.extractors.agenda.entries import has_page_range, is_attachment, item_number, level_of
from agendaparse.extractors.agenda.list_order import is_indented
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.agenda_words import is_interests_title
from agendaparse.grammar.numbers.heading_numbers import parse_number
from agendaparse.grammar.numbers.labels import Label, follows, integers_in, parse_label
from agendaparse.grammar.numbers.pages import find_page_range
from agendaparse.grammar.numbers.references import find_reference
from agendaparse.grammar.sentences import has_finite_verb

MAX_TITLE_WORDS = 14
CLAUSE_ENDS = (";", ",", "; and", "; or", ", and", ", or", " and", " or")
LEAD_ENDS = (":", "–", "-", ";", ",", " that", " to", " the", " of", " and", " if")

_BUSINESS_FOLLOWS = regex.compile(  # "To adopt the minutes of the following meetings:"
    r"To\s+(?:adopt|approve|confirm|consider|note|receive)\s.{0,100}\b(?:following|as\s+follows)\b[\p{L} ]{0,30}:\W*"
)
_STATEMENT = regex.compile(r"^(?:That|To)\s|\b(?:is|are|be|was|were|will|shall|must|may)\s")
_KIND_OF_INTEREST = regex.compile(r"(?:(?!to\s|of\s)[\w-]+\s){1,3}interests?\b", regex.IGNORECASE)
_REPORTS_FOLLOW = regex.compile(r"\b(?:reports|updates)\s+(?:on|from|of)\W*$", regex.IGNORECASE)


def mark_sub_items(entries: Sequence[Block], *, partial: bool = False) -> None:
    """Label the paragraphs under an item that are sub-items.

    Lettered points are sub-items when each could be an item of its own: they have pages or references of
    their own, or are set directly under the title as titles are. Points that continue a sentence are clauses.

    Args:
        entries: The entries of the agenda, with their roles.
        partial: Whether only some of the points may be printed, as a supplement does.
    """
    items: list[list[Block]] = []
    for entry in entries:
        if entry.has_role(RoleName.ITEM):
            items.append([entry])
        elif entry.has_role(RoleName.DESCRIPTION) and not is_attachment(entry):
            items[-1].append(entry)
    for item in items:
        series = _lettered(item, partial=partial)
        if series and _are_items(item, series):
            for index in series:
                label = _label(item[index])
                item[index].role = Role(
                    RoleName.SUB_ITEM, "is lettered, and could be an item of its own", RoleName.DESCRIPTION
                )
                item[index].number = replace(label, depth=level_of(item[0]) + 1) if label else None
        _mark_by_number(item)
        _mark_by_own_series(item)
        _mark_by_pages(item)


def _mark_by_number(item: Sequence[Block]) -> None:
    """Mark the short entries whose number extends the item's own: "3.2.1" under "3.2"."""
    prefix = f"{item[0].numeral}."
    for entry in item[1:]:
        if "." in prefix[:-1] and (entry.numeral or "").startswith(prefix) and not _is_note(entry):
            entry.role = Role(RoleName.SUB_ITEM, "its number extends that of the item", RoleName.DESCRIPTION)
            entry.number = item_number(entry.numeral or "", level_of(item[0]) + 1)


def _mark_by_own_series(item: Sequence[Block]) -> None:
    """Mark the bold titles that have consecutive numbers of another kind, such as those of reports: "14/31"."""
    titles = (entry for entry in item if entry.bold and entry.has_role(RoleName.DESCRIPTION))
    found = [(title, number) for title in titles if (number := parse_number(title.full_text)) and "/" in number.value]
    sums = [sum(integers_in(number.value)) for _, number in found]
    if {b - a for a, b in pairwise(sums)} != {1}:
        return
    for entry, number in found:
        entry.text = entry.full_text[number.end :]
        entry.label = number.raw
        entry.role = Role(RoleName.SUB_ITEM, "is numbered in a series of its own", RoleName.DESCRIPTION)
        entry.number = item_number(number.value, level_of(item[0]) + 1)


def _mark_by_pages(item: Sequence[Block]) -> None:
    """Give each further page range under an item a sub-item, since one item has only one range.

    The sub-item starts at the first emphasised paragraph after the previous range, or else at the range itself.
    """
    paged = False
    title: Block | None = None
    for entry in item:
        if not entry.has_role(RoleName.DESCRIPTION):
            paged = False
            title = None
        elif title is None and entry.bold and not _is_only_pages(entry):
            title = entry
        if not has_page_range(entry):
            continue
        title = title or entry
        if paged and not _is_only_pages(title):
            title.role = Role(RoleName.SUB_ITEM, "has pages of its own", RoleName.DESCRIPTION)
            title.number = item_number(title.numeral, level_of(item[0]) + 1) if title.numeral else None
        paged = True
        title = None


def _is_only_pages(entry: Block) -> bool:
    found = find_page_range(entry.text)
    return not entry.text or (found is not None and len(found.raw) >= len(entry.text.strip(" .")))


def _label(entry: Block) -> Label | None:
    label = parse_label(entry.label) or parse_label(f"{entry.label}.") if entry.label else None
    return label if label is not None and label.kind in ("letter", "roman", "number") else None


def _lettered(entries: list[Block], *, partial: bool) -> list[int]:
    """The indices of the first series of letters or Roman numerals under the title."""
    found: list[int] = []
    last: Label | None = None
    for position, entry in enumerate(entries[1:], 1):
        label = _label(entry)
        if label is None or (found and _is_nested(entry, entries[found[-1] : position])):
            continue
        if last is None:
            if label.value.lower() not in ("a", "b", "i", "1") and not partial:
                return []
        elif not follows(last, label) and not (partial and last.value < label.value) and not _is_slip(last, label):
            continue
        found.append(position)
        last = label
    is_only_point = len(found) == 1 and len(entries) == found[0] + 1 == 2  # nothing but "a. Replacement of the clerk"
    return found if len(found) > 1 or is_only_point or partial or _has_own_pages(entries, found) else []


def _is_nested(entry: Block, above: Sequence[Block]) -> bool:
    """Whether a number is in a list from 1 that is indented under a point. `above` starts with that point."""
    return is_indented(entry, above[0]) and any(block.numeral == "1" for block in (*above[1:], entry))


def _has_own_pages(entries: Sequence[Block], points: Sequence[int]) -> bool:
    """Whether a point directly under the title has a page range, beside it or on the next line."""
    return 1 in points and any(map(has_page_range, entries[1:3]))


def _is_slip(last: Label, label: Label) -> bool:
    """Whether a letter that is printed like the one before repeats it or skips one, which does not end the list."""
    if last.raw == label.raw == "1.":  # Markdown may number a whole list so
        return True
    is_alike = label.kind == "letter" and last.raw.replace(last.value, label.value) == label.raw
    return is_alike and len(last.value + label.value) == 2 and ord(label.value) - ord(last.value) in (0, 2)


def _are_items(entries: list[Block], series: list[int]) -> bool:
    """Whether the points at the indices in `series` are sub-items, and not clauses or notes."""
    points = [entries[index] for index in series]
    if _have_papers(entries, points):
        return True
    if is_interests_title(entries[0].text) and (series[0] > 1 or all(_KIND_OF_INTEREST.match(p.text) for p in points)):
        return False
    texts = [entry.text.rstrip() for entry in points]
    are_names = series[0] == 1 and not any(map(_STATEMENT.search, texts))  # "Pier Board; and" directly under a title
    clauses = sum(not text or text[0].islower() or (text.endswith(CLAUSE_ENDS) and not are_names) for text in texts)
    if 2 * clauses >= len(texts):  # "Grants", "Trees", "other": one may run over into the next line
        return False
    if _lists_business(entries[series[0] - 1].text, texts):
        return True
    notes = sum(_is_note(entry) for entry in points)
    if 2 * notes >= len(points) > 1:
        return False
    if all(below > index + 1 for index, below in pairwise([*series, len(entries)])):
        return True  # titles, each with its own text
    return _introduces_items(entries[series[0] - 1].text.rstrip(), texts, is_title=series[0] == 1)


def _have_papers(entries: Sequence[Block], points: Sequence[Block]) -> bool:
    """Whether the points under a title have pages or references of their own.

    An item's only range is often printed beside the start of its description, which may be a list of sentences.
    """
    if any(find_reference(point.text) for point in points):
        return True
    first, *others = points
    starts_description = first is entries[1] and not has_page_range(entries[0])
    are_sentences = bool(others) and all(map(_is_note, others)) and any(has_finite_verb(p.text) for p in points)
    own = others if starts_description and are_sentences else points
    return any(point.attached(RoleName.PAGES) or find_page_range(point.text) for point in own)


def _introduces_items(lead: str, texts: Sequence[str], *, is_title: bool) -> bool:
    """Whether the text above some points introduces items, and does not start a sentence that they complete."""
    if not is_title:
        return not lead.endswith(LEAD_ENDS) or _REPORTS_FOLLOW.search(lead) is not None or _moves_titles(lead, texts)
    return not lead.endswith((" that", " to", " the", " of", " and", " if", ";", ","))


def _lists_business(lead_in: str, texts: Sequence[str]) -> bool:
    """Whether points are the things to be dealt with after "To approve the following:", and not its conditions."""
    return _BUSINESS_FOLLOWS.fullmatch(lead_in) is not None and not any(map(_STATEMENT.search, texts))


def _moves_titles(lead_in: str, texts: Sequence[str]) -> bool:
    """Whether points after "Councillor Hill to move:" are the titles of reports, and not the words of a motion."""
    are_titles = not any(text.endswith(".") or _STATEMENT.search(text) for text in texts)
    return lead_in.endswith(" to move:") and are_titles


def _is_note(entry: Block) -> bool:
    """Whether a point is a long sentence; one with a number need not be long."""
    ends = entry.text.rstrip().endswith(".")
    long = len(entry.text.split()) > MAX_TITLE_WORDS
    return (ends or long) if (entry.label or "")[:1].isdecimal() else (ends and long)
