"""Move the labels that pdftotext writes too early, because it reads their column before the text beside it.

`in_reading_order` works on the groups of one page: the lines between two empty ones. A group has either lone labels or
text. `with_early_numbers_moved` needs the whole text, to see how its other titles look.
"""

from collections.abc import Callable, Iterator, Sequence
from itertools import groupby, pairwise, takewhile

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import is_label as is_attendance_label
from agendaparse.grammar.attendance.labels import starts_present_list
from agendaparse.grammar.decisions.cues import opening_cue
from agendaparse.grammar.line_breaks import Break, Ending, ends_mid_phrase, judge_break
from agendaparse.grammar.meetings.agenda_words import is_standing_title
from agendaparse.grammar.meetings.minutes_words import GROUP_HEADING
from agendaparse.grammar.names.attendees import people_listed
from agendaparse.grammar.names.parse import starts_with_person
from agendaparse.grammar.numbers.labels import is_next_label, parse_label
from agendaparse.grammar.sentences import ends_clause
from agendaparse.readers.text.lone_labels import ITEM_NOTE, NUMBER, is_lone_label
from agendaparse.utils.grouping import group_consecutive

MIN_TITLES = 3  # in one style and under their numbers, to show that this is the style of titles
MAX_TITLE_LINES = 3
MAX_MOVE_LINES = 100
MIN_PROSE_CHARS = 40

_ITEM_NUMBER = regex.compile(r"\d{1,4}\.")
_WORD_IN_CAPITALS = regex.compile(r"\p{Lu}{5}")
_ENDS_IN_DAY = regex.compile(r"\d(?:st|nd|rd|th)$")
_MINUTE_NUMBER = regex.compile(r"\d\d/\d{1,3}")  # "31/84"
_TITLE_IN_CAPITALS = regex.compile(r"\p{Lu}{2,}+(?: \p{Lu}{2}|$)")  # one word before others may be an acronym

Group = list[str]
TitleTest = Callable[[Sequence[str], int], bool]
"""Whether a title starts at a row of some lines."""


def in_reading_order(groups: Sequence[Group]) -> Iterator[Group]:
    """The groups, with each run of labels distributed over the texts after it where their number shows how."""
    columns: list[Group] = []
    is_attendance = False
    for are_labels, run in groupby(_with_numbers_at_titles(groups), lambda group: all(map(is_lone_label, group))):
        if are_labels:
            columns += run
            continue
        texts = list(run)
        early = columns[:1] if _is_above_attendance(columns, texts, has_started=is_attendance) else []
        yield from _distributed(columns[len(early) :], texts)
        columns = early
        is_attendance = bool(early)
    yield from columns


def _with_numbers_at_titles(groups: Sequence[Group]) -> list[Group]:
    """Move a minute's number from between a bullet and its text to the next title, unless another number is first."""
    ordered: list[Group] = []
    early = None  # the index of such a number
    for group in groups:
        if _MINUTE_NUMBER.fullmatch(" ".join(group)):
            early = len(ordered) if ordered and ordered[-1][-1] == "•" else None
        elif early is not None and _TITLE_IN_CAPITALS.match(group[0]):
            ordered.append(ordered.pop(early))
            early = None
        ordered.append(group)
    return ordered


def _is_above_attendance(columns: Sequence[Group], texts: Sequence[Group], *, has_started: bool) -> bool:
    """Whether a number has only "Present:" or a later list of names below it, so that its title is still to come."""
    if len(columns) < 2 or columns[0][0].endswith(":") or not all(map(_lists_people, texts)):
        return False
    label = columns[1][0]
    return is_attendance_label(label) if has_started else starts_present_list(label)


def _lists_people(group: Group) -> bool:
    return not group[0].isupper() and bool(people_listed(group[0]))


def _distributed(columns: Sequence[Group], texts: Sequence[Group]) -> list[Group]:
    labels = [label for column in columns for label in column]
    if groups := _with_names(labels, texts):
        return groups
    # Numbers on consecutive lines were beside texts on consecutive lines, which are now one group.
    is_close_set = any(is_next_label(*pair) for column in columns for pair in pairwise(column))
    if is_close_set and (groups := _with_titles(labels, texts)):
        return groups
    return [*(part for column in columns for part in (column[:-1], column[-1:]) if part), *texts]


def _alone(labels: Sequence[str]) -> list[Group]:
    return [[label] for label in labels]


def _with_names(labels: Sequence[str], texts: Sequence[Group]) -> list[Group]:
    """Give "Present:" and "In attendance:" a list of names each, and put the first minute's number after them."""
    fields = [label for label in labels if label.endswith(":")]
    numbers = [label for label in labels if not label.endswith(":")]
    if len(labels) < 2 or not fields or not all(map(is_attendance_label, fields)):
        return []
    lists = list(takewhile(_lists_people, texts))
    rest = texts[len(lists) :]
    if not lists or (numbers and not rest):  # "1.", "Apologies:" and the names are one minute
        return []
    if len(lists) < len(fields):
        lists = [entry for names in lists for entry in _lists_of_names(names)]
    if len(lists) < len(fields):
        return [*_alone(fields), *lists, *_alone(numbers), *rest]
    members = len(lists) - len(fields) + 1  # the first list is the longest, and may be in several columns
    first = [line for names in lists[:members] for line in names]
    return [*_paired(fields, [first, *lists[members:]]), *_alone(numbers), *rest]


def _lists_of_names(lines: Group) -> list[Group]:
    """Split lines where another list may start: not inside a name, but at a count such as "3 residents"."""

    def continues(names: Group, line: str) -> bool:
        above = names[-1]
        if line[0].isdecimal() and parse_label(line) is None:
            return judge_break(above, line) is Break.PHRASE
        return ends_mid_phrase(above, Ending.NAME) or _continues_entry(names, line)

    return group_consecutive(lines, continues)


def _with_titles(labels: Sequence[str], texts: Sequence[Group]) -> list[Group]:
    """Pair the first series among the labels with the entries of a list, if there are equally many."""
    first = next(at for at, pair in enumerate(pairwise(labels)) if is_next_label(*pair))
    end = first + 1
    while end < len(labels) and is_next_label(labels[end - 1], labels[end]):
        end += 1
    if not all(label.endswith(":") for label in labels[:first]):
        return []
    entries: list[Group] = []
    for count, group in enumerate(texts, 1):
        entries += group_consecutive(group, _continues_entry)
        if len(entries) == end - first:
            return [
                *_alone(labels[:first]),
                *_paired(labels[first:end], entries),
                *_alone(labels[end:]),
                *texts[count:],
            ]
    return []


def _paired(labels: Sequence[str], texts: Sequence[Group]) -> list[Group]:
    return [group for label, text in zip(labels, texts, strict=True) for group in ([label], text)]


def _continues_entry(entry: Group, line: str) -> bool:
    """Whether a line continues the sentence above, or is a point under it with a label of its own."""
    runs_on = judge_break(entry[-1], line) > Break.UNKNOWN or _ENDS_IN_DAY.search(entry[-1]) is not None
    return runs_on or not line[0].isupper() or parse_label(line) is not None


def with_early_numbers_moved(text: str) -> str:
    """Move an item's number down to its title, where it is above the last lines of the item before.

    The other numbers of its series show how a title looks: it has "(Item 4)" under it, or is in capitals.
    """
    lines = text.replace("\f", "\n\f\n").split("\n")
    texts = [line.strip(" ") for line in lines]
    numbers = {row: int(line[:-1]) for row, line in enumerate(texts) if _ITEM_NUMBER.fullmatch(line)}
    moves = _early_numbers(texts, numbers, _has_item_note) or _early_numbers(texts, numbers, _is_title_in_capitals)
    for row, title in moves.items():
        lines[title] = f"{texts[row]} {lines[title]}"  # on one line, or a spare label above could take the title
        lines[row] = ""
    return "\n".join(lines).replace("\n\f\n", "\f")


def _early_numbers(lines: Sequence[str], numbers: dict[int, int], is_title: TitleTest) -> dict[int, int]:
    """For the row of each number that the series of titles lacks, the row of the title that it belongs to."""
    placed = [row for row in numbers if is_title(lines, _nearest_text(lines, row, 1))]
    if len(placed) < MIN_TITLES:
        return {}
    moves: dict[int, int] = {}
    for start, end in pairwise([-1, *placed, len(lines)]):
        expected = numbers[start] + 1 if start in numbers else numbers[end] - 1
        previous = start  # the row of the number before
        for title in range(start + 1, end):
            if expected == numbers.get(end):  # no number is missing, so any further title is a subheading
                break
            if not (lines[title] and _starts_unnumbered_group(lines, title) and is_title(lines, title)):
                continue
            above = range(title, max(title - MAX_MOVE_LINES, previous), -1)
            on_page = takewhile(lambda row: lines[row] != "\f", above)
            early = next((row for row in on_page if numbers.get(row) == expected), None)
            if early is not None and not _has_own_title(lines, early):
                moves[early] = title
                previous = early
                expected += 1
    return moves


def _nearest_text(lines: Sequence[str], row: int, step: int) -> int:
    """The next row with text, downwards (1) or upwards (-1); the same row if there is none."""
    end = len(lines) if step > 0 else -1
    return next((other for other in range(row + step, end, step) if lines[other]), row)


def _starts_unnumbered_group(lines: Sequence[str], row: int) -> bool:
    if lines[row - 1] or _ITEM_NUMBER.match(lines[row]):
        return False
    return NUMBER.fullmatch(lines[_nearest_text(lines, row, -1)]) is None


def _has_own_title(lines: Sequence[str], row: int) -> bool:
    """Whether a number has a title in another style: "Footpaths" or "FINANCE:" among "PLANNING" and "HIGHWAYS"."""
    line = lines[_nearest_text(lines, row, 1)]
    if not line[0].isupper() or _is_cue_or_list_label(line) or starts_with_person(line):
        return False
    if line.startswith("To "):  # "To approve the accounts", copied from the agenda
        return True
    is_short = len(line) < MIN_PROSE_CHARS and not ends_clause(line.removesuffix(":"))
    return is_short or is_standing_title(line) or _WORD_IN_CAPITALS.match(line) is not None


def _has_item_note(lines: Sequence[str], row: int) -> bool:
    below = takewhile(bool, lines[row + 1 : row + 1 + MAX_TITLE_LINES])
    return any(map(ITEM_NOTE.fullmatch, below))


def _is_title_in_capitals(lines: Sequence[str], row: int) -> bool:
    line = lines[row]
    if not (line.isupper() and line[0].isalpha() and _WORD_IN_CAPITALS.search(line)):
        return False
    return not (line.endswith(":") or _is_cue_or_list_label(line) or GROUP_HEADING.fullmatch(line))


def _is_cue_or_list_label(line: str) -> bool:
    """Whether a line starts a decision or a list of people. "APOLOGIES" is more often a title."""
    if opening_cue(line, emphasised=True):
        return True
    return is_attendance_label(line) and "APOLOG" not in line.upper()
