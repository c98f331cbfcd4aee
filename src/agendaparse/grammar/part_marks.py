"""The plain marks of the five parts of a pack, in lines of text.

A mark is two things that seldom meet by chance, such as an author and a recommendation. The patterns ignore layout.
Each line is read by `paper_marks`, as in the split, but the split's conditions on the lines around it do not apply.
So the marks can show what the split and the extractors missed.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import takewhile
from typing import Literal, NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import find_times
from agendaparse.grammar.label_ends import DASH, LABEL_END, LABEL_MARK
from agendaparse.grammar.meetings.nouns import MEETING_NOUN
from agendaparse.grammar.names.person import name_shaped
from agendaparse.grammar.names.titles import ANY_TITLE, CHAIR, CLLR, CLLRS, VICE
from agendaparse.grammar.numbers.pages import find_page_range, without_page_range
from agendaparse.grammar.paper_marks import Mark, marks_in, may_recommend
from agendaparse.grammar.reports.labels import labels_responsible_officer, line_field, starts_with_report_of
from agendaparse.grammar.tables.status import PROGRESS_TERM, RAG_NAME, RAG_NAMES
from agendaparse.grammar.tables.status_keys import KEY_HEADING, defined_status
from agendaparse.grammar.text import contains_any
from agendaparse.grammar.vocabulary import cached
from agendaparse.utils.grouping import group_consecutive

MarkedPart = Literal["membership", "agenda", "minutes", "reports", "rag_tables"]

MIN_ENTRIES = 2  # names or items in a list
MIN_STATUSES = 3
LIST_LINES = 6  # from a label or heading, in which its first entries are
PAPER_LINES = 30  # from the top of a short paper to its first recommendation or decision
MAX_LABEL_CHARS = 4  # of a bullet or number, with its space
MAX_LABEL_WORDS = 3
MAX_OPENING_CHARS = 60  # of a line, in which its label or verb is
MAX_NOTE_WORDS = 100  # of a fragment that only a task marks as minutes; a policy says "The Clerk will" too
MAX_ROW_LINES = 3  # from one status to the next
MAX_ROW_CHARS = 300  # for each status

_AFTER_LABEL = rf"(?:{LABEL_END}|\ ?[|\t]|\W*$)"
_START = r"\W{0,6}(?:(?i:section|part)\ \w\W+|\d[\d.]{0,4}\s)?(?=\p{Lu})"  # "## ", "Section 2: ", "2.1 "

_LINE_START = regex.compile(_START)
_END_OF_LABEL = regex.compile(rf" ?[|\t]|{DASH} ")
_RUN_IN_RECOMMENDATION = regex.compile(
    r"""  (?<=\.) \ (?= Recommend | RECOMMEND | It\ is\ recommended )  # "Costs rose. It is recommended"
        | (?<!(?i:officer)) \ (?= R(?i:ecommendations?) $ )            # "Costs Recommendation"
    """,
    regex.VERBOSE,
)
_LABELS = frozenset({Mark.AUTHOR, Mark.RECOMMENDATION, Mark.PRESENT})
_PRESENT_HINTS = ("present", "attend", "sederunt", "resennol")  # a cheap test before `_LIST_LABEL`
_CLERK = regex.compile(
    rf"""  ^ (?:\w+\ )? clerk \b                                      # "Town Clerk"
         | \s (?: (?:parish|town) \  )? clerk
           (?: \ to\ the\ \w+ | \ (?:and|&)\ \w+ )? \ ? {LABEL_MARK}  # "Elm Parish Council Clerk & RFO: Ann Ash"
    """,
    regex.IX,
)
_MEMBERS = regex.compile(
    rf"""{_START}(?i:
        (?:to:?\ )?(?:(?:{MEETING_NOUN}|parish|town|voting)\ )?
            (?:members(?:hip)?|{CLLRS})(?:\ o[fn]\ [\w ]{{3,50}})?(?:\ \(.{{1,20}}\))?{_AFTER_LABEL}
      | {CHAIR}{_AFTER_LABEL}                         # Chair: Ann Ash
      | (?=.{{3,60}}(?:\(|[-–|]\ |\t){CHAIR}\b(?!\ of))  # Ann Ash (Chair)
    )""",
    regex.VERBOSE,
)
_LIST_LABEL = regex.compile(rf"{_START}.{{1,40}}?(?:{_AFTER_LABEL}|\ (?=(?i:{ANY_TITLE})\b))")
_WORD = r"\p{Lu}[\p{L}'’.-]{0,30}+"
# A possible name in a list: "Ann Ash (Chair)", "Ann Ash and others", or one word after a separator, as in "Ash, Elm".
# Not "Ann Ash spoke".
_NAME = regex.compile(rf"\b(?:{_WORD} ){{1,3}}{_WORD}(?= ?[,;(\[|\t&–-]| and | {ANY_TITLE}|$)|(?<=, | and ){_WORD}")
_TITLED = regex.compile(rf"(?i){ANY_TITLE}\b")
_SENTENCE = regex.compile(r"\b\p{Ll}+ \p{Ll}")
_AGENDA = regex.compile(
    rf"""{_START}(?i:
        a\ ?g\ ?e\ ?n\ ?d\ ?a(?:\ items)? | (?:order\ of\ )?business(?:\ to\ be\ \w+)? | items(?:\ for\ \w+)?
    )\W*$""",
    regex.VERBOSE,
)
_ITEM = regex.compile(
    r"""\W{0,3} (?i: (?:agenda\ )? item\  )?
        \p{Lu}{0,3} \d [\d/.]{0,8} [:)]? \s
        \W{0,3} (?P<title> \p{Lu} \D{3} .* )  # "Item 4: Allotments", "FC25/12 Allotments"
    """,
    regex.VERBOSE,
)
_USUAL_ITEM = regex.compile(
    r"""(?: to\ \w+\  | welcome\ and\  )?                                        # "To receive apologies"
        (?: apologies | declarations?\ of | minutes | any\ other\ business ) \b  # "Declarations of interest"
    """,
    regex.IX,
)
_MINUTES = regex.compile(rf"{_START}(?i:(?:draft |previous |unconfirmed )?minutes?\b(?:.{{0,100}}\d{{4}})?\W*$)")
_DECISION = regex.compile(
    rf"""\b (?: RESOLVED | AGREED
              | (?: Resolved | Agreed | ^Decision ) \ ? {LABEL_MARK}  # "Agreed:", "Decision -"
              | (?: Resolved | was\ resolved ) \ t                    # "Resolved to", "It was resolved that"
            )""",
    regex.VERBOSE,
)
_TITLED_REPORT = regex.compile(r"(?i)(?:officer |clerk['’]s )?report(?: \w| title)?(?::| [-–—]) \w")
_REQUEST = regex.compile(
    rf"""{_START} (?i: (?:\w+\ ){{1,4}}
             (?: (?:is|are) \ (?:\w+\ )? (?:asked|recommended|requested|invited)  # "2.1 Members are now asked to"
               | recommend                                                        # "Officers recommend"
             ) \b )""",
    regex.VERBOSE,
)
_STATUS_HEADER = regex.compile(r"(?i)\b(?:status|b?rag|rating|r/a/g|traffic light|red/amber/green)\b")
# A rating in a line that may be a row of a RAG table.
_STATUS = regex.compile(
    rf"""
    (?=[RAGOCrag])                                          # a cheap test before the words
    (?<![\w/]|\brated\ )                                    # not "Red/Amber" or "rated Green"
    (?: (?:{RAG_NAME.title()}|{RAG_NAME.upper()}            # "Amber", "AMBER"
          |(?=[OA])(?i:{PROGRESS_TERM}))                    # "On track"
        (?![\w/'’]|\ ?=|\ \p{{Ll}}|\ (?:Belt|Party|Group))  # not "Red = late", "Green waste" or "Green Belt"
      | (?<=[\t:|–-]\ ?|^)                                  # only as a whole cell or value:
        (?:{RAG_NAME}|[RAG]|Completed?)(?=\t|\ \||$)        # "Status: amber", "Roof | G | May", "Roof - Complete"
    )""",
    regex.VERBOSE,
)
_DELIMITER = regex.compile(r" ?[|;,] ?| [-–—] ")
_PROGRESS_HINTS = ("On ", "On-", "Off ", "Off-", "At ", "ON T", "ON-", "OFF", "AT R")
_STATUS_HINTS = (*map(str.title, RAG_NAMES), *map(str.upper, RAG_NAMES), *_PROGRESS_HINTS, "|")
_STATUS_CELLS = (*RAG_NAMES, "R", "A", "G", "Complete", "Completed")

# Marks that are enough by themselves in a fragment, because other writing seldom has them.
_FORMAL_DECISION = regex.compile(
    rf"""\b(?: RESOLVED | AGREED | (?:Resolved|Agreed|^Decision)(?:\ ?{LABEL_MARK}|\ t)
      | (?i:it\ was|committee|council|members)\ (?:resolved|agreed)\ t | [Ss]econded(?:\ by|:|\ that)
      | ^resolved:?\ [Tt]hat\b )""",
    regex.VERBOSE,
)
_DECLARATION = regex.compile(rf"(?i){ANY_TITLE}\b.{{1,60}} declared an? [\w -]{{0,30}}interest")
_APOLOGIES = regex.compile(rf"(?i)apologies\b.{{0,40}}(?::| from) {ANY_TITLE}\b")
_RUN_IN_ITEM = regex.compile(r" 2[.)] ")
_OFFICE = regex.compile(rf"(?i){VICE}?{CHAIR}")
_LIST_PUNCTUATION = " •*-–."
_BETWEEN_NAMES = regex.compile(r"[,;&]| and |\([^()]*\)")
_MEMBERS_HEADER = regex.compile(rf"(?i)\W{{0,3}}(?:name|member|{CLLR})s? ?[|\t].{{0,40}}\b(?:party|ward|role|group)\b")


class PartMark(NamedTuple):
    """Text that marks a part.

    Attributes:
        line: The index of the line in which it starts.
        text: That line, from the start of the mark.
        entries: What confirms it: names, the titles of items, a decision, a recommendation, or lines with a status.
    """

    line: int
    text: str
    entries: Sequence[str]


def find_marks(part: MarkedPart, lines: Iterable[str]) -> Iterator[PartMark]:
    """The marks of one part, in order. Tabs or bars separate the cells of a row, and empty lines are ignored."""
    numbered = _numbered_lines(tuple(lines))
    for mark in _FINDERS[part]([text for _, text in numbered]):
        yield mark._replace(line=numbered[mark.line][0])


@cached(maxsize=2)  # the same lines, or their first few, are searched for each part
def _numbered_lines(lines: tuple[str, ...]) -> list[tuple[int, str]]:
    return [(index, text) for index, line in enumerate(lines) for text in _split_at_labels(line.strip()) if text]


def _split_at_labels(line: str) -> list[str]:
    """Separate lines that ran together: "Harbour Plan Author: Ann Ash"."""
    if ":" not in line and "ecommend" not in line and "RECOMMEND" not in line:
        return [line]
    texts = []
    start = 0
    end = line.find(":")
    while end >= 0:
        label = _label_at_end(line[max(start, end - MAX_OPENING_CHARS) : end])
        if label and end - len(label) > start:
            texts.append(line[start : end - len(label)].rstrip())
            start = end - len(label)
        end = line.find(":", end + 1)
    texts.append(line[start:])
    if "recommend" in line.lower():
        return [part for text in texts for part in _RUN_IN_RECOMMENDATION.split(text)]
    return texts


def _label_at_end(text: str) -> str:
    """The label that ends the text before a colon: "Report author" in "Harbour Plan Report author"; else empty."""
    words = text.split(" ")
    if len(words) < MAX_LABEL_WORDS:  # a label by itself
        return ""
    labels = (" ".join(words[-count:]) for count in range(MAX_LABEL_WORDS, 0, -1))
    return next((label for label in labels if label[:1].isupper() and _is_label(label)), "")


@cached(maxsize=512)  # the same few words come before most colons
def _is_label(words: str) -> bool:
    return words.lower() in ("members", "membership") or not _LABELS.isdisjoint(marks_in(f"{words}:"))


def _has_mark(line: str, mark: Mark) -> bool:
    """Whether the split would see a mark in a line, without its number, or with a colon for its first tab or bar."""
    start = _LINE_START.match(line)
    if start is None:
        return False
    text = line[start.end() :]
    labelled = _END_OF_LABEL.sub(": ", text, count=1)
    return mark in marks_in(text) or (labelled != text and mark in marks_in(labelled))


def _is_author(line: str) -> bool:
    """Whether a line names an author, is the label of one, or is a heading such as "Report: Harbour Plan"."""
    start = _LINE_START.match(line)
    if start is None:
        return False
    text = line[start.end() :]
    is_label = " " in text and labels_responsible_officer(text) and line_field(text) == "contact"  # "Lead officer"
    return is_label or _has_mark(line, Mark.AUTHOR) or starts_with_report_of(text) or bool(_TITLED_REPORT.match(text))


def _is_recommendation(line: str) -> bool:
    if not may_recommend(line):
        return False
    return line.startswith("RECOMMEND") or _REQUEST.match(line) is not None or _has_mark(line, Mark.RECOMMENDATION)


def _present_label(line: str) -> regex.Match[str] | None:
    """The label at the start of a line that lists those present."""
    if not contains_any(line[:MAX_OPENING_CHARS].lower(), _PRESENT_HINTS):
        return None
    label = _LIST_LABEL.match(line)
    if label is None or "includ" in label.group():  # "Guests present included:" is part of a story
        return None
    return label if _has_mark(label.group().rstrip(" :|\t-–—") + ":", Mark.PRESENT) else None


def _names_in(line: str) -> list[str]:
    """The names in a line of a list. A sentence that only mentions names has none."""
    start = line[:MAX_ROW_CHARS]
    names = [name for name in _NAME.findall(start) if " " not in name or _TITLED.match(name) or name_shaped(name)]
    is_list = bool(names) and not _SENTENCE.search(start.partition(names[0])[0]) and " " in names[0]
    return names if is_list else []


def _lists_of_people(match_label: Callable[[str], regex.Match[str] | None], lines: Sequence[str]) -> Iterator[PartMark]:
    """A label with names beside it, or below it and perhaps a subheading. A chair and a clerk are a letterhead."""
    for index, line in enumerate(lines):
        if found := match_label(line):
            texts = _before_clerk([line[found.end() :], *lines[index + 1 : index + LIST_LINES]])
            listed = [_names_in(text) for text in texts]
            first = next((at for at, names in enumerate(listed[:3]) if names), 0)
            names = [name for names in takewhile(bool, listed[first:]) for name in names]
            if len(names) >= MIN_ENTRIES:
                yield PartMark(index, line, names)


def _before_clerk(texts: Iterable[str]) -> Iterator[str]:
    """The texts as far as the label "Clerk", which may have run into the line above it."""
    for text in texts:
        if clerk := _CLERK.search(text):
            yield text[: clerk.start()]
            return
        yield text


def _membership_marks(lines: Sequence[str]) -> Iterator[PartMark]:
    """A label or a chair with names: "Members: Ann Ash, Bo Elm"."""
    return _lists_of_people(_MEMBERS.match, lines)


def _agenda_marks(lines: Sequence[str]) -> Iterator[PartMark]:
    """The heading "Agenda", or an item such as "1. Apologies", with a list of items."""
    for index, line in enumerate(lines):
        item = _ITEM.match(line)
        if _AGENDA.match(line) or (item and _USUAL_ITEM.match(item["title"])):
            titles = list(filter(None, map(_item_title, lines[index : index + LIST_LINES])))
            if len(titles) >= MIN_ENTRIES:
                yield PartMark(index, line, titles)


def _item_title(line: str) -> str | None:
    if numbered := _ITEM.match(line):
        return numbered["title"]
    return line if _USUAL_ITEM.match(line) else None


def _minutes_marks(lines: Sequence[str]) -> Iterator[PartMark]:
    """Those present, or the heading "Minutes" with a decision."""
    yield from sorted([*_lists_of_people(_present_label, lines), *_decisions_under_heading(lines)])


def _decisions_under_heading(lines: Sequence[str]) -> Iterator[PartMark]:
    for index, line in enumerate(lines):
        if ("inute" in line or "INUTE" in line) and _MINUTES.match(line) and not _ITEM.match(line):
            decisions = list(filter(_DECISION.search, lines[index : index + PAPER_LINES]))
            if decisions:
                yield PartMark(index, line, decisions)


def _report_marks(lines: Sequence[str]) -> Iterator[PartMark]:
    """An author with a recommendation below it, or above it at the end of the text.

    The entries are the line of the recommendation and the next.
    """
    last = -1  # the line of the latest recommendation
    is_marked = False
    for index, line in enumerate(lines):
        if _is_recommendation(line):
            above = range(max(last + 1, index - PAPER_LINES), index)
            author = next((at for at in reversed(above) if _is_author(lines[at])), None)
            if author is not None:
                yield PartMark(author, lines[author], lines[index : index + 2])
                is_marked = True
            last = index
    is_near_end = last >= max(0, len(lines) - PAPER_LINES)
    if is_near_end and not is_marked and any(map(_is_author, lines[last + 1 :])):
        yield PartMark(last, lines[last], lines[last : last + 2])


def _rag_marks(lines: Sequence[str]) -> Iterator[PartMark]:
    """Three statuses in neighbouring lines, or two under a header such as "Status". Red and green may be names."""
    rated = {index: statuses for index, line in enumerate(lines) if (statuses := _statuses_in(line))}
    for group in group_consecutive(rated, lambda group, index: index - group[-1] <= MAX_ROW_LINES):
        first = group[0]
        rows = [lines[index] for index in group]
        statuses = [status.lower() for index in group for status in rated[index]]
        grades = set(statuses) - {"complete", "completed"}
        above = lines[max(first - MAX_ROW_LINES - 1, 0) : first + 1]
        if any(map(_is_status_header, above)):
            is_table = len(grades) > 1 or (len(statuses) >= MIN_STATUSES and bool(grades))
        else:
            is_table = len(statuses) >= MIN_STATUSES and len(grades) > 1 and not grades <= {"red", "green"}
        is_headed_key = len(statuses) == len(grades) and any(map(KEY_HEADING.match, above))
        if is_table and not (is_headed_key or _is_key(rows)):
            yield PartMark(first, lines[first], lines[max(first - 1, 0) : group[-1] + 1])


def _is_status_header(line: str) -> bool:
    return not line.endswith(".") and _STATUS_HEADER.search(line) is not None


def _statuses_in(line: str) -> list[str]:
    """The statuses of a row, or of several rows that ran together. An earlier rating does not count."""
    has_one_status = "\t" in line or line.endswith(".")  # one row of a table, or a sentence that counts ratings
    if (has_one_status and len(line) > MAX_ROW_CHARS) or not _may_have_status(line) or "Previous:" in line:
        return []
    statuses: list[str] = _STATUS.findall(line)
    if has_one_status:
        statuses = statuses[:1]
    return statuses if len(line) <= MAX_ROW_CHARS * len(statuses) else []


def _may_have_status(line: str) -> bool:
    """A cheap test before `_STATUS`."""
    if contains_any(line, _STATUS_HINTS) or line.endswith(_STATUS_CELLS):
        return True
    return "\t" in line and any(cell.endswith(_STATUS_CELLS) for cell in line.split("\t"))


def is_typed_row(line: str) -> bool:
    """Whether a line has a status between delimiters, after other text: "A4 | Mow the grass | Red"."""
    if not _statuses_in(line) or line.endswith(".") or KEY_HEADING.match(line):
        return False
    first, *others = _DELIMITER.split(line)
    return not _STATUS.search(first) and any(map(_STATUS.fullmatch, others))


def _is_key(rows: Sequence[str]) -> bool:
    """Whether most lines start with another status, which they explain or count: "Red: a month late"."""
    if all(row.startswith("[") and not defined_status(row.partition("] ")[2]) for row in rows):
        return False  # tags: "[RED] Lock gates"
    pairs = (row for row in rows if row.count("\t") < 2 and not _STATUS.fullmatch(row))
    starts = [found.group() for row in pairs if (found := _STATUS.search(row)) and found.start() <= MAX_LABEL_CHARS]
    return len(set(starts)) == len(starts) > len(rows) / 2


_FINDERS: dict[MarkedPart, Callable[[Sequence[str]], Iterator[PartMark]]] = {
    "membership": _membership_marks,
    "agenda": _agenda_marks,
    "minutes": _minutes_marks,
    "reports": _report_marks,
    "rag_tables": _rag_marks,
}


def may_be_fragment(part: MarkedPart, lines: Sequence[str]) -> bool:
    """Whether a few lines can be the part that a caller says they are. Half a mark is enough for that."""
    if any(find_marks(part, lines)):
        return True
    lines = [text for line in lines for text in _split_at_labels(line.strip()) if text]
    if part == "membership":
        return any(map(_MEMBERS_HEADER.match, lines[:1])) or _is_mostly(lines, _lists_members) or _is_only_names(lines)
    if part == "agenda":
        return any(map(_AGENDA.match, lines[:1])) or _is_list_of_titles(lines) or is_bare_agenda(lines)
    if part == "minutes":
        return any(map(_is_minuted, lines)) or is_note_of_tasks(lines)
    return part == "reports" and any(_is_recommendation(line) and not _REQUEST.match(line) for line in lines)


def is_bare_agenda(lines: Sequence[str]) -> bool:
    """Whether lines are a list with a usual item such as "Apologies", or one item that is usual or has pages."""
    titles = [title for title in map(without_page_range, lines) if title]
    if len(titles) == 1:
        item = _ITEM.match(titles[0])
        if item is None or _RUN_IN_ITEM.search(item["title"]):
            return False
        return bool(_USUAL_ITEM.match(item["title"])) or any(map(find_page_range, lines))
    entries = [title.lstrip(_LIST_PUNCTUATION) for title in titles]
    return any(map(_USUAL_ITEM.match, entries)) and not any(":" in entry or entry.endswith(".") for entry in entries)


def _is_minuted(line: str) -> bool:
    """Whether a line records a decision, attendance or an interest: "Cllr Ash declared a personal interest"."""
    return bool(
        _FORMAL_DECISION.search(line) or _present_label(line) or _APOLOGIES.match(line) or _DECLARATION.match(line)
    )


def is_note_of_tasks(lines: Sequence[str]) -> bool:
    """Whether a very short text gives a task to an officer or a councillor: "Clerk to write to the county"."""
    from agendaparse.grammar.actions.task_sentences import gives_task  # slow to import

    return sum(len(line.split()) for line in lines) <= MAX_NOTE_WORDS and any(map(gives_task, lines))


def _is_mostly(lines: Sequence[str], test: Callable[[str], object]) -> bool:
    """Whether at least half of the lines pass a test."""
    passed = [line for line in lines if test(line)]
    return bool(passed) and len(passed) >= len(lines) / 2


def _is_list_of_titles(lines: Sequence[str]) -> bool:
    """Whether lines are numbered titles, perhaps with text under them. Numbered sentences are steps or paragraphs."""
    titles = [item["title"] for item in map(_ITEM.match, lines) if item]
    heading = list(takewhile(lambda line: _ITEM.match(line) is None, lines))
    is_of_meeting = len(heading) <= LIST_LINES and any(map(find_times, heading))  # who meets, when and where
    if not titles or not (len(heading) <= 1 or is_of_meeting):
        return False
    return _is_mostly(titles, lambda title: title.startswith("To ") or not title.endswith("."))


def _is_only_names(lines: Sequence[str]) -> bool:
    """Whether lines are only full names and offices, without bullets: "Ann Ash, Chair; Bo Elm and Cy Fir"."""
    entries = [entry.strip(" .") for line in lines for entry in _BETWEEN_NAMES.split(line) if entry.strip()]
    return len(entries) >= MIN_ENTRIES and all(name_shaped(entry) or _OFFICE.fullmatch(entry) for entry in entries)


def _lists_members(line: str) -> bool:
    """Whether a line is a label for members, or names councillors and is not a sentence: "Cllr Ash, Cllr Elm"."""
    line = line[0].upper() + line[1:]
    return bool(_MEMBERS.match(line)) or any(map(_TITLED.match, _names_in(line)))
