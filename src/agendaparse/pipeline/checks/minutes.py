"""Consistency checks of minutes: gaps in the numbering, people both present and absent, and the checks of votes."""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from itertools import combinations, pairwise
from typing import NamedTuple

from agendaparse.diagnostics import Severity
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.attendees import surname
from agendaparse.grammar.names.parse import same_person
from agendaparse.grammar.names.words import HONORIFICS
from agendaparse.grammar.values import parse_int
from agendaparse.models import Attendance, Diagnostic, Evidence, MinuteItem, Minutes, Section, SectionBlock
from agendaparse.models.minute_links import in_minutes
from agendaparse.pipeline.checks.completeness.findings import quoted
from agendaparse.pipeline.checks.completeness.printed import Blocks, key_of, lines_of, with_blocks, without_ignored
from agendaparse.pipeline.checks.minute_finder import MinuteFinder
from agendaparse.pipeline.checks.votes import check_votes
from agendaparse.utils.grouping import group_by

_PRESENT = frozenset({"present", "also_present", "officer"})
_ABSENT = frozenset({"apologies", "absent"})
_DIGITS = regex.compile(r"\d+")
_LEADING_ZEROS = regex.compile(r"(?<!\d)0+(?=\d)")  # the zeros of "24/007", but not of "100"
_BETWEEN_DIGITS = regex.compile(r"(?<=\d)\W{1,3}(?=\d)")  # the separator in "24/007" or "24 - 7"
_POSSIBLE_ITEM_NUMBER = regex.compile(
    r"""(?mx) (?<= (?:^|\t) \s? (?:\S{0,12}[^\s\d])? ) \d+     # at the start of a line or cell: "24/056"
    | (?<!\d) \d+ (?= [.)]?\s\p{Lu}{2} | (?:[.)]|/\d\d)\s\p{Lu} )     # joined to the text above: "noted. 56. Finance"
    """
)
_NUMBERED_LINE = regex.compile(
    r"(?P<number>(?:\p{Lu}{1,5}\.? )?[^\s\d]*+\d\S*?)[.:)]?\s+\p{Lu}"
)  # "FC 24/056. Finance"
MAX_MISSING = 20  # a longer jump is a new series
MIN_SERIES = 3  # numbered items
NUMBER_CHARS = 40  # at the start of a line, which hold a minute number and the start of its title
MAX_SLIPS = 2  # people whom the writer may list as both present and absent
MIN_ITEMS_AROUND_REPEAT = 8  # in so long a sequence, one repeated number is the writer's slip


def check_minutes(minutes: Sequence[Minutes], sections: Iterable[Section] = ()) -> list[Diagnostic]:
    """Check every set of minutes against itself.

    Args:
        minutes: The minutes as extracted.
        sections: The sections of their pack, whose text shows whether a missing minute number is printed.

    Returns:
        `minute-number-gap`, `heading-unclaimed`, `attendance-conflict` and those of `check_votes`, in printed order.
    """
    found: list[Diagnostic] = []
    for index, (meeting_minutes, blocks) in enumerate(with_blocks(minutes, sections, "minutes")):
        own = (
            *number_gaps(meeting_minutes, blocks),
            *_numbers_beyond(meeting_minutes, blocks),
            *attendance_conflicts(meeting_minutes),
            *check_votes(meeting_minutes),
        )
        found += in_minutes(index, own)
    return found


class _Numbered(NamedTuple):
    """An item with the fixed pattern of its number and the integer that counts up: "24/#" and 56 for "24/056"."""

    item: MinuteItem
    stem: str
    serial: int


def number_gaps(minutes: Minutes, blocks: Blocks = ()) -> Iterator[Diagnostic]:
    """Report minute numbers that skip, repeat or go backwards.

    It is a warning if an item may have been missed or invented, and `info` if the paper itself is misnumbered.
    After a skip it is linked to the minute before, which usually has the text of any item that was missed.
    """
    indexes = {id(item): index for index, item in enumerate(minutes.items)}
    items = [item for item in minutes.items if not item.level]  # sub-items may count from 1 under each item
    numbered = _numbered(items)
    times = Counter((entry.stem, entry.serial) for entry in numbered)
    are_references = 2 * len(numbered) < len(items)  # to reports, which the meeting need not take all or in order
    has_lone_repeat = _has_lone_repeat(numbered)
    for at, (before, after) in enumerate(pairwise(numbered)):
        if after.stem != before.stem or after.serial == before.serial + 1:
            continue
        message = _gap_message(before.item, after.item, before.serial, after.serial)
        if message is None:
            continue
        is_expected = has_lone_repeat if after.serial == before.serial else are_references
        neighbours = numbered[max(0, at - 1) : at + 3]
        is_as_printed = is_expected or _has_misprint(neighbours) or _is_printed_step(before, after, times, blocks)
        severity: Severity = "info" if is_as_printed else "warning"
        index = indexes[id(after.item)]
        yield Diagnostic(
            code="minute-number-gap",
            severity=severity,
            message=message,
            item_index=index - 1 if after.serial > before.serial else index,
            where=after.item.where,
        )


def _numbered(items: Sequence[MinuteItem]) -> list[_Numbered]:
    parts = stems_and_counts([item.number for item in items])
    return [_Numbered(item, *number) for item, number in zip(items, parts, strict=True) if number]


def _numbers_beyond(minutes: Minutes, blocks: Blocks) -> Iterator[Diagnostic]:
    """Report a line that continues the series above its first item or below its last, where no gap shows the loss.

    Plain numbers are left out, because any list has them.
    """
    numbered = [entry for entry in _numbered([item for item in minutes.items if not item.level]) if entry.stem != "#"]
    if len(numbered) < MIN_SERIES:
        return
    known = {_plain_number(item.number or "") for item in minutes.items}
    lines = list(_numbered_lines(without_ignored(blocks)))
    for end, step, inwards in ((numbered[0], -1, lines), (numbered[-1], 1, lines[::-1])):
        wanted = _plain_number(end.stem.replace("#", str(end.serial + step)))
        outermost = next((line for line in inwards if line.number == wanted or line.number in known), None)
        if outermost and outermost.number not in known:
            text = quoted(outermost.text)
            message = f"{text} has the number next to minute {end.item.number}, but was not read as an item."
            index = MinuteFinder(minutes.items, blocks).index_of(outermost.text)
            where = outermost.where[:1]
            yield Diagnostic(code="heading-unclaimed", part="minutes", message=message, item_index=index, where=where)


class _NumberedLine(NamedTuple):
    number: str
    text: str
    where: Evidence


def _numbered_lines(blocks: Blocks) -> Iterator[_NumberedLine]:
    for block in blocks:
        for line in lines_of([block]):
            text = f"{block.label} {line}" if block.label else line
            if match := _NUMBERED_LINE.match(text, 0, NUMBER_CHARS):
                yield _NumberedLine(_plain_number(match["number"]), text, block.where)


def _plain_number(number: str) -> str:
    """A number without leading zeros and final punctuation: "24/56" for "24/056."."""
    return _LEADING_ZEROS.sub("", number.rstrip(".:)"))


def _has_lone_repeat(numbered: Sequence[_Numbered]) -> bool:
    """Whether a long sequence repeats just one number, which is then the writer's slip."""
    repeats = sum(before.item.number == after.item.number for before, after in pairwise(numbered))
    return repeats == 1 and len(numbered) >= MIN_ITEMS_AROUND_REPEAT


def _is_printed_step(before: _Numbered, after: _Numbered, times: Counter[tuple[str, int]], blocks: Blocks) -> bool:
    """Whether the paper itself goes from one number to the other, so that no item was missed or invented."""
    if _is_reordered(before, after, times):
        return True
    if after.serial <= before.serial and _are_emphasised((before.item, after.item), blocks):
        return True
    return _is_skipped(before, after, times, without_ignored(blocks))


def _has_misprint(run: Sequence[_Numbered]) -> bool:
    """Whether one item has a wrong number although its neighbours leave exactly its place: 55, 6, 57."""
    triples = zip(run, run[1:], run[2:], strict=False)
    return any(a.stem == c.stem and c.serial == a.serial + 2 != b.serial + 1 for a, b, c in triples)


def _is_reordered(before: _Numbered, after: _Numbered, times: Counter[tuple[str, int]]) -> bool:
    """Whether the items were only taken in another order, so that each number from one to the other is used once."""
    low, high = sorted((before.serial, after.serial))
    return all(times[before.stem, serial] == 1 for serial in range(low, high + 1))


def _are_emphasised(items: Iterable[MinuteItem], blocks: Blocks) -> bool:
    """Whether items are printed as headings, unlike a line of an address or of a list that was taken for one."""
    emphasised = filter(_is_emphasised, blocks)
    headings = [key_of(f"{block.label or ''} {block.text}") for block in emphasised]
    keys = (item.title and key_of(f"{item.number} {item.title}") for item in items)
    return all(key and any(heading.startswith(key) for heading in headings) for key in keys)


def _is_skipped(before: _Numbered, after: _Numbered, times: Counter[tuple[str, int]], blocks: Blocks) -> bool:
    """Whether the minutes themselves skip the numbers between two items, so that no item was missed.

    Between "31/07" and "31/09" this holds if "31/08" is not printed anywhere that an item could start.
    """
    if not blocks or after.serial <= before.serial:
        return False
    missing = {serial for serial in range(before.serial + 1, after.serial) if not times[before.stem, serial]}
    if before.stem == "#":  # any list under another item has plain numbers too
        blocks = _places_for_item(before.item, after.item, blocks)
    text = "\n".join(f"{block.label or ''} {line}" for block in blocks for line in lines_of([block]))
    counts = (digits for digits in _POSSIBLE_ITEM_NUMBER.findall(text) if parse_int(digits) in missing)
    # The other digits of a number such as "31/08" must be printed too, with any punctuation.
    numbers = ("".join(_DIGITS.findall(before.stem.replace("#", f" {count} "))) for count in set(counts))
    joined = _BETWEEN_DIGITS.sub("", text)
    return not any(number in joined for number in numbers)


def _places_for_item(before: MinuteItem, after: MinuteItem, blocks: Blocks) -> Blocks:
    """The blocks that may start a missed item: those between its neighbours, or a heading that is out of order."""
    keys = [key_of(block.full_text) for block in blocks]
    first = key_of(f"{before.number} {before.title or ''}")
    last = key_of(f"{after.number} {after.title or ''}")
    start = min((index for index, key in enumerate(keys) if key.startswith(first)), default=0)
    end = max((index for index, key in enumerate(keys) if index > start and key.startswith(last)), default=len(keys))
    return [block for index, block in enumerate(blocks) if start <= index <= end or _is_emphasised(block)]


def _is_emphasised(block: SectionBlock) -> bool:
    return block.kind == "heading" or block.text.isupper()


def attendance_conflicts(minutes: Minutes) -> Iterator[Diagnostic]:
    """Report people who are recorded as both present and absent.

    For a few people that is the writer's slip, and `info`. For most of those absent, a list was probably misread.
    """
    namesakes = group_by(minutes.attendance, lambda entry: surname(entry.person.name))
    pairs = (pair for entries in namesakes.values() for pair in combinations(entries, 2))
    conflicts = [
        (entry, other)
        for entry, other in pairs
        if (statuses := {entry.status, other.status}) & _PRESENT and statuses & _ABSENT and _same(entry, other)
    ]
    absent = sum(entry.status in _ABSENT for entry in minutes.attendance)
    is_misread = len(conflicts) > max(MAX_SLIPS, absent / 2)
    for entry, other in conflicts:
        yield Diagnostic(
            code="attendance-conflict",
            severity="warning" if is_misread else "info",
            message=f"{_name(entry)} is printed as {_status(entry)} and {_name(other)} as {_status(other)}; "
            "both are kept.",
            where=(*entry.where, *other.where),
        )


def stems_and_counts(numbers: Sequence[str | None]) -> list[tuple[str, int] | None]:
    """Split each minute number into its fixed pattern and the integer that counts up; None if it has no digits.

    The year may be before or after that integer: "24/056" gives ("24/#", 56) beside "24/057", and "56/24" gives
    ("#/24", 56) beside "57/24".
    """
    compound = [digits for number in numbers if len(digits := _DIGITS.findall(number or "")) > 1]
    firsts, lasts = (len({digits[at] for digits in compound}) for at in (0, -1))
    is_first = None if firsts == lasts else firsts > lasts and 2 * len(compound) > len(numbers)
    return [_stem_and_count(number or "", is_first) for number in numbers]


def _stem_and_count(number: str, counts_first: bool | None) -> tuple[str, int] | None:
    integers = list(_DIGITS.finditer(number))
    if not integers:
        return None
    if counts_first is None:
        counts_first = number[0].isalpha()  # "F/193/26"
    counter = integers[0 if counts_first else -1]
    tail = number[counter.end() :]
    if len(tail) == 1 and tail.isalpha():
        tail = ""  # 5a comes after 5
    count = parse_int(counter.group())
    return None if count is None else (number[: counter.start()] + "#" + tail, count)


def _gap_message(before: MinuteItem, item: MinuteItem, last: int, number: int) -> str | None:
    if number == last:
        return None if before.number != item.number else f"Minute number {item.number} is printed twice."
    if number < last:
        if number == 1:
            return None  # the numbering restarts
        return f"Minute {item.number} comes after minute {before.number}."
    missing = number - last - 1
    if missing > MAX_MISSING:
        return None
    names = str(last + 1) if missing == 1 else f"{last + 1} to {number - 1}"
    subject = f"number {names} is" if missing == 1 else f"numbers {names} are"
    return f"Between minutes {before.number} and {item.number} the {subject} missing."


def _same(a: Attendance, b: Attendance) -> bool:
    """Whether two entries can be one person. A shared surname is not enough under different honorifics."""
    evidence = same_person(a.person.name, b.person.name)
    titles = {attendee.person.name.partition(" ")[0].lower().rstrip(".") for attendee in (a, b)}
    honorifics = titles.intersection(HONORIFICS)
    is_other_style = len(honorifics) > 1 or (
        honorifics and any(len(title) == 1 for title in titles)
    )  # "P. Ash", "Ms Ash"
    return evidence is not None and not (evidence == "surname" and is_other_style)


def _name(entry: Attendance) -> str:
    return " ".join(part for part in (entry.person.office, entry.person.name) if part)


def _status(entry: Attendance) -> str:
    return {"also_present": "also present", "officer": "an officer present", "apologies": "having sent apologies"}.get(
        entry.status, entry.status
    )
