"""Find lists that rate something on each line, without a header: "1.2 Mend the pier - Amber"."""

from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.agenda_words import is_agenda_heading
from agendaparse.grammar.numbers.labels import integers_in
from agendaparse.grammar.tables.card_labels import aspect_named
from agendaparse.grammar.tables.columns import column_role, is_known_header
from agendaparse.grammar.tables.status import (
    RAG_NAMES,
    rag_grade,
    read_status,
)
from agendaparse.grammar.tables.typed_rows import TypedTable
from agendaparse.utils.grouping import group_consecutive

MIN_ENTRIES = 3  # one fewer under a heading such as "RAG status"
MAX_LINE_CHARS = 250
MAX_TITLE_WORDS = 16
CONTEXT_LINES = 4  # above a list, empty ones included, that may say what it is

REFERENCE = regex.compile(r"(?:\p{Lu}{1,5}[ /-]?|(?:Action|Item|Risk) )?\d{1,3}(?:\.\d{1,3})*\p{Ll}?[.)]?|\(?\p{Ll}\)")
"""The reference of an entry: "1.", "2.1", "KPI 4", "(a)"."""

_START = regex.compile(rf"\s*(?:[-*•–▪●]\s+)?(?:(?P<ref>{REFERENCE.pattern}):?\s+(?:[-–—|]\s+)?)?")
_FIELD = regex.compile(
    r"""(?: ^[(\[]? | \s[-–—|]\s | :\s | \s[(\[] | \s?\.{3,}+\s?      # what sets it apart
          | [.,;]?\s(?=(?:Status|RAG):) | (?:,\s|\t)(?=\p{Lu}[\p{L} ]{2,12}$) )
        (?:(?:Status|RAG):\ )? (?P<words>\p{L}+(?:[ -]\p{L}+){0,2})
        (?= (?P<end> [)\]]?(?:\.?$ | \s[-–—|]\s | [:.,;]\s | \s(?=\()) | [)\]]\s ) )""",
    regex.VERBOSE,
)
_GAP = regex.compile(r"\s{2,}|\t")
_SEPARATOR = regex.compile(r" [-–—|] ")
_NAMES_STATUS = regex.compile(r"(?i)\b(?:b?rag|status|traffic light)")
_NAMES_SUBJECT = regex.compile(
    r"""\b(?: action | project | scheme | programme | plan | risk | indicator | kpi | measure | milestone | objective
            | target | priorit | task | progress | performance | delivery | monitoring | tracker | dashboard | scorecard
    )""",
    regex.IX,
)
_INTRODUCES_KEY = regex.compile(r"(?im)\b(?:key(?: to\b|\W*$)|legend|definitions?|criteria|means?|scale)")
_THRESHOLD = regex.compile(
    r"""^ (?: [<>≤≥\d]                                          # "<5% late", "10 days or more"
            | (?: (?:more|less|fewer) \ than | up\ to | within  # "Within 5% of target"
                | over | under | above | below | not? ) \b      # "Below target", "No progress"
          )""",
    regex.IX,
)
_SCALES = (list(RAG_NAMES), list(reversed(RAG_NAMES)))


class _RatedEntry(NamedTuple):
    """A line of a list. `before` and `after` are the texts on either side of its status."""

    line: int
    ref: str
    before: str
    status: str
    after: str

    @property
    def title(self) -> str:
        return self.before or self.after


def find_rated_lists(lines: Sequence[str], cues: Sequence[int]) -> Iterator[TypedTable]:
    """The lists that include one of the lines whose indices are in `cues`."""
    if len(cues) < 2 or not any(_entry(index, lines[index]) for index in cues):
        return
    rated = list(filter(None, (_entry(index, line) for index, line in enumerate(lines))))
    unrated = filter(None, (_unrated_between(above, below, lines) for above, below in pairwise(rated)))
    entries = sorted([*rated, *unrated])
    for group in group_consecutive(entries, lambda group, entry: _follows(group[-1], entry, lines)):
        above = _introduction(lines, group[0].line)
        if _may_continue_table(lines[group[0].line], group[0].status, above):
            continue
        if _are_fields_of_card(group, above) and sum(entry.title == group[0].title for entry in rated) > 1:
            continue
        if _rates_subjects(group, above) and not _is_key(group, above) and not _are_items(group, above, lines):
            yield _table(group, lines)


def _are_fields_of_card(entries: Sequence[_RatedEntry], above: str) -> bool:
    """Whether entries such as "Cost: Red" rate the project that the line above names: "Project: Pier"."""
    label, colon, _ = above.rpartition("\n")[2].partition(": ")
    aspects = [entry for entry in entries if aspect_named(entry.title)]
    return bool(colon) and column_role(label) in ("title", "lead") and 2 * len(aspects) > len(entries)


def _unrated_between(above: _RatedEntry, below: _RatedEntry, lines: Sequence[str]) -> _RatedEntry | None:
    """The only line between two entries, if it has their bullet or the number between theirs: "4. Mow - no news"."""
    between = [index for index in range(above.line + 1, below.line) if lines[index].strip()]
    if len(between) != 1 or not above.before:
        return None
    line = lines[between[0]]
    start = _START.match(line)
    if start is None or not start.group().strip():
        return None
    ref = start["ref"] or ""
    if ref or above.ref:
        is_listed = _is_next_ref(above.ref, ref) and _is_next_ref(ref, below.ref)
    else:
        is_listed = all(lines[entry.line].startswith(start.group()) for entry in (above, below))
    return _RatedEntry(between[0], ref, line[start.end() :].strip(), "", "") if is_listed else None


def _is_next_ref(ref: str, following: str) -> bool:
    """Whether one reference follows another: "2.3" and "2.4", but not "3." and "A4"."""
    numbers = integers_in(ref)
    if not numbers or ref[0].isalpha() != following[:1].isalpha():
        return False
    return list(integers_in(following)) == [*numbers[:-1], numbers[-1] + 1]


def _are_items(entries: Sequence[_RatedEntry], above: str, lines: Sequence[str]) -> bool:
    """Whether entries are some of the items of an agenda or minutes: "1. Apologies", "2. Pier (Red)", "3. ..."."""
    first = entries[0]
    last = entries[-1]
    if not first.ref.rstrip(".)").isdecimal():
        return False
    if any(is_agenda_heading(line) or _is_next_ref(_ref_of(line), first.ref) for line in above.split("\n")):
        return True
    has_own_numbers = _ref_of(above).endswith(".")  # they start again under a numbered heading
    if has_own_numbers or _NAMES_STATUS.search(above) or _NAMES_SUBJECT.search(above):
        return False
    return any(_is_next_ref(last.ref, _ref_of(line)) for line in lines[last.line + 1 : last.line + CONTEXT_LINES])


def _ref_of(line: str) -> str:
    start = _START.match(line)
    return start["ref"] or "" if start else ""


def _introduction(lines: Sequence[str], first: int) -> str:
    """The heading above a line, or the sentence above it and the line before that."""
    above = [line.strip() for line in lines[max(first - CONTEXT_LINES, 0) : first] if any(map(str.isalpha, line))]
    is_sentence = bool(above) and above[-1].endswith((".", ":"))
    return "\n".join(above[-2:] if is_sentence else above[-1:])


def _may_continue_table(line: str, status: str, above: str) -> bool:
    """Whether a first entry is under a header, or has its status in a column without a heading above."""
    is_in_column = line.rstrip().endswith((f"  {status}", f"\t{status}"))
    return " | " in above or (is_in_column and (_GAP.search(above) is not None or not _NAMES_SUBJECT.search(above)))


def _entry(index: int, line: str) -> _RatedEntry | None:
    """A line that has a title, and a status that is set apart from it."""
    line = line.replace("**", "").strip()
    start = _START.match(line) if len(line) <= MAX_LINE_CHARS else None
    if start is None or line.startswith(("|", "#")):
        return None
    text = _GAP.sub("\t", line[start.end() :])
    stated = [field for field in _FIELD.finditer(text) if read_status(field["words"], leading=False)]
    if not stated:
        return None
    field = next((field for field in stated if rag_grade(field["words"])), stated[-1])
    entry = _RatedEntry(index, start["ref"] or "", text[: field.start()], field["words"], text[field.end("end") :])
    if "\t" in entry.before.strip() or "\t" in entry.after.strip():  # a row of a wider table
        return None
    return entry if 0 < len(entry.title.split()) <= MAX_TITLE_WORDS and not _has_fields(entry) else None


def _has_fields(entry: _RatedEntry) -> bool:
    """Whether a line belongs to a card with labelled values: "Overall RAG: Red", "Owner: Clerk - Status: Red"."""
    is_label = entry.title.count(" ") < 3 and column_role(entry.title) in ("status", "previous_status")
    return (is_label and is_known_header(entry.title)) or ": " in entry.before


def _follows(above: _RatedEntry, entry: _RatedEntry, lines: Sequence[str]) -> bool:
    """Whether two entries are alike, with only empty lines and the rest of the first between them."""
    between = lines[above.line + len(_wrapped_lines(above, lines)) + 1 : entry.line]
    return bool(above.before) == bool(entry.before) and not any(line.strip(" ") for line in between)


def _wrapped_lines(entry: _RatedEntry, lines: Sequence[str]) -> range:
    """The indices of the lines on which the text after a status continues."""
    end = entry.line + 1
    while entry.after and end < len(lines) and lines[end].lstrip()[:1].islower() and not _entry(end, lines[end]):
        end += 1
    return range(entry.line + 1, end)


def _rates_subjects(entries: Sequence[_RatedEntry], above: str) -> bool:
    """Whether the colours are ratings. They could be parties, bins or weather warnings, so something must say so."""
    grades = [grade for entry in entries if (grade := rag_grade(entry.status))]
    if len(grades) < max(2, len(entries) / 2):
        return False
    if _NAMES_STATUS.search(above) and (len(entries) >= MIN_ENTRIES or len(set(grades)) > 1):
        return True
    if len(entries) < MIN_ENTRIES or len(set(grades)) < 2:
        return False
    if any(" " in entry.status for entry in entries):  # "On track"
        return True
    if _NAMES_SUBJECT.search(above) and all(entry.ref or " " in entry.title for entry in entries):
        return True
    is_introduced = not above or _NAMES_SUBJECT.search(above) is not None
    return "amber" in grades and (is_introduced or all(entry.ref for entry in entries))


def _is_key(entries: Sequence[_RatedEntry], above: str) -> bool:
    """Whether each status occurs once, beside its meaning or count: "Red: 4", "Up to a month late - Amber"."""
    grades = [grade for entry in entries if (grade := rag_grade(entry.status))]
    defining = [entry for entry in entries if _THRESHOLD.match(entry.title) or read_status(entry.title)]
    if 2 * len(defining) > len(entries):
        return True
    if len({entry.status for entry in entries}) < len(entries):
        return False
    is_announced = _INTRODUCES_KEY.search(above) is not None
    if entries[0].before:
        return is_announced and grades in _SCALES
    return is_announced or list(dict.fromkeys(grades)) in _SCALES or len(grades) < MIN_ENTRIES


def _table(entries: Sequence[_RatedEntry], lines: Sequence[str]) -> TypedTable:
    """The entries as rows. Text before the status is split at dashes or bars if every line has as many."""
    is_split = len({len(_SEPARATOR.findall(entry.before)) for entry in entries if entry.status}) == 1
    has_refs = any(entry.ref for entry in entries)
    rows = []
    for entry in entries:
        cells = [entry.ref] if has_refs else []
        before = _SEPARATOR.split(entry.before) if is_split and entry.status else [entry.before]
        cells += filter(None, (*before, entry.status, entry.after))
        padding = [""] * (len(cells) - 1)
        wrapped = {index: [*padding, lines[index].strip()] for index in _wrapped_lines(entry, lines)}
        rows.append({entry.line: cells, **wrapped})
    return TypedTable(range(entries[0].line, max(rows[-1]) + 1), rows, has_header=False)
