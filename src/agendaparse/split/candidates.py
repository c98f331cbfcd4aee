"""The places where a paper may start: the top of each page, and each run of lines that may be a title block."""

from __future__ import annotations

from collections.abc import Iterator, Sequence, Set
from itertools import islice
from typing import NamedTuple

from agendaparse.document import Block, Item, PageLayout, Table
from agendaparse.document.texts import blocks_in
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import starts_present_list
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.meetings.bodies import is_council_name, may_name_body
from agendaparse.grammar.names.parse import is_person_name
from agendaparse.grammar.paper_lines import END_LABELS, MAIN_LABELS, dates_in, line_features
from agendaparse.grammar.reports.appendices import APPENDIX, heads_appendix, lists_appendices
from agendaparse.grammar.reports.label_features import REPORT_OPENING
from agendaparse.grammar.reports.title_lines import line_kind
from agendaparse.grammar.tables.plan_columns import names_plan
from agendaparse.grammar.values import parse_int
from agendaparse.split.pages.first_pages import header_row, is_register

MAX_LINES = 24  # of a title block, or cells of a table that is one
TITLE_LINES = 6  # within which a title block names its body, its date and its kind without labels
NEARBY_LINES = 3  # within which two appendix headings are entries of a list
NUMBER_LINES = 8  # after a title block, within which its text has the first number
MAX_FORM_COLUMNS = 6
MAX_TITLE_CHARS = 1500  # of all the lines of a title block
MAX_NOTES = 2  # sentences inside a title block
PAGE_LINES = 40  # about a page, in a source without pages

_TEXT = frozenset({"prose", "number", "table"})  # the features of the text of a paper, and below, of its title block
_OWN_LINES = MAIN_LABELS | {"issuer", "minutes", "form", "appendix", "supplement", "decision record", "agenda_item:"}
_FIRST_LINES = _OWN_LINES | {"date", "body", "reference:"}  # from which one is read
_TITLE = frozenset({"issuer", "minutes", "form", "title:", "committee:", "reference:", "date"})  # that identify a paper
_NOT_IN_CELLS = frozenset({"prose", "closing", "awaits value", "appendix", "end matter", "agenda"})
_TITLE_WORD = regex.compile(
    rf"\b(?:(?:19|20)\d\d|minutes?|report|{APPENDIX}|schedule|plan|programme|agenda)\b|:", regex.I
)


class Candidate(NamedTuple):
    """A place where a paper may start.

    Attributes:
        first: The index of its first line.
        end: The index after its title block.
        features: Those of the lines of its title block, and of the text around it.
    """

    first: int
    end: int
    features: frozenset[str]


class Lines:
    """The blocks and tables of a document as one sequence. The features of each are read when they are needed."""

    def __init__(self, pages: Sequence[PageLayout], *, has_breaks: bool) -> None:
        """Take the pages. `has_breaks` says whether a paper is likely to start on a new one."""
        self.items = [item for page in pages for item in page.items]
        self.places = [(page, index) for page in pages for index in range(len(page.items))]
        self._has_breaks = has_breaks
        self._features: dict[int, frozenset[str]] = {}

    def starts_page(self, at: int) -> bool:
        """Whether a line is at the top of the document, or after a page break that counts."""
        return at == 0 or (self._has_breaks and self.places[at][1] == 0)

    def has_text(self, first: int, end: int) -> bool:
        """Whether some lines are more than a title block. A document may have one note above its title."""
        if end - first > 2 * MAX_LINES or sum(len(one.text) for one in self.items[first:end]) > MAX_TITLE_CHARS:
            return True
        found = [one for at in range(first, end) for one in self.features(at) & _TEXT]
        return "table" in found or len(found) > (first == 0) or _follows_table(self, end)

    def as_page(self, first: int, end: int) -> PageLayout:
        """Some lines as a page of their own, for the tests of a paper's first and last page."""
        page = self.places[first][0]
        return PageLayout(page.number, page.width, page.height, self.items[first:end])

    def features(self, at: int) -> frozenset[str]:
        """The features of a block, or of the first cells of a table. There are none outside the document."""
        if at not in self._features:
            self._features[at] = frozenset(self._read(at) if 0 <= at < len(self.items) else ())
        return self._features[at]

    def _read(self, at: int) -> Iterator[str]:
        item = self.items[at]
        if isinstance(item, Table):
            cells = {one for block in islice(blocks_in([item]), MAX_LINES) for one in line_features(block.text)}
            is_list = is_register(item) or item.width > MAX_FORM_COLUMNS or _same_header(self.items[at - 1 : at], item)
            is_list = is_list or sum(row[0].text.rstrip(".").isdecimal() for row in item.rows[:TITLE_LINES] if row) > 2
            needed = _OWN_LINES if len(item.rows) <= NEARBY_LINES else MAIN_LABELS | {"reference:"}
            is_form = "attendance" in cells or (not is_list and not cells.isdisjoint(needed))
            yield from cells - _NOT_IN_CELLS if is_form else ["table"]
        elif self.number(at) is not None or (item.numeral and item.numeral.isalpha()):
            yield "number"
            if (heading := item.lead or item.text).count(" ") < 2 * TITLE_LINES:
                yield from line_features(heading) & {"first section", "end matter", "attendance"}
        else:
            found = line_features(item.full_text) if ":" in item.text or not item.bullet else frozenset()
            yield from found if not item.bullet or found & MAIN_LABELS or "attendance" in found else ["prose"]
            if item.emphasised or item.centred:
                yield "emphasis"

    def number(self, at: int) -> int | None:
        """The number of the section that a numbered line is in: 3 for "3.2"."""
        item = self.items[at]
        if isinstance(item, Table) or item.numeral is None or not item.text:
            return None
        is_day = item.label == item.numeral and item.word_count == 2 and find_dates(item.full_text)  # "3 June 2031"
        return None if is_day else parse_int(item.numeral.split(".")[0])


def _same_header(before: Sequence[Item], table: Table) -> bool:
    return any(isinstance(one, Table) and header_row(one) == header_row(table) for one in before)


def title_blocks(lines: Lines, *, quick: bool) -> Iterator[Candidate]:
    """Each reading of some lines as a title block. They overlap where it is unclear with which line one starts."""
    for at in _lines_to_read(lines, quick):
        line, is_enclosure = lines.features(at), not quick and _heads_enclosure(lines, at)
        if is_enclosure or (line.isdisjoint(_TEXT) and line & _FIRST_LINES):
            found = read_candidate(lines, at)
            whole = found if _follows_table(lines, at) else read_candidate(lines, _top_of(lines, found))
            features = whole.features | (found.features - {"emphasis"}) | ({"enclosure"} if is_enclosure else set())
            yield Candidate(whole.first, max(whole.end, found.end), features)


def _lines_to_read(lines: Lines, quick: bool) -> list[int]:
    """A cheap first test. If `quick`, a start needs labels, those present or a report's first heading below it."""
    found: set[int] = set()
    for at, item in islice(enumerate(lines.items), TITLE_LINES * quick, None):  # after the title of the document
        texts = [item.text] if isinstance(item, Block) else [cell.text for cell in item.cells[:TITLE_LINES]]
        if any(REPORT_OPENING.match(one) or starts_present_list(one) for one in texts):
            found.add(at)
            for above in range(at - 1, max(at - MAX_LINES, -1), -1):
                if above in found or lines.starts_page(above + 1) or lines.features(above) & _TEXT:
                    break
                found.add(above)
        elif not quick and any(_TITLE_WORD.search(one) or may_name_body(one) for one in texts):
            found.add(at)
    return sorted(found)


def read_candidate(lines: Lines, first: int, limit: int = MAX_LINES) -> Candidate:
    """Read a title block down to the list of those present, or to the text. It may have notes between its lines."""
    found: set[str] = set()
    end, notes = first + 1, 0
    for at in range(first, min(first + limit, len(lines.items))):
        line = lines.features(at)
        is_cut = at > first and (lines.starts_page(at) or _follows_table(lines, at))
        if is_cut or _shows_other_paper(line, found, notes):
            break
        is_value = at > first and "awaits value" in lines.features(at - 1) and "first section" not in found
        is_note = not line.isdisjoint({"prose", "closing"}) and not is_value
        if line & {"number", "table"} or (is_note and (at == first or notes == MAX_NOTES)):
            found |= line & {"first section", "attendance"} if notes < MAX_NOTES else set()
            break
        if not notes and (at - first < TITLE_LINES or is_value or line & MAIN_LABELS):
            kept = _as_title_line(lines, at, found) - ({"emphasis"} if at > first else set())
        else:
            kept = _as_later_line(line, found, notes)
        found, notes, end = found | kept, notes + is_note, at + 1 if kept and not is_note else end
        if "attendance" in line or (notes and "first section" in found and not lines.features(at + 1) & MAIN_LABELS):
            break
    found.update(_numbering(lines, first, end))
    if {"minutes", "date", "numbering restarts"} <= found:  # those present may be listed under the first item
        found.update("attendance" for one in lines.items[end : end + NUMBER_LINES] if starts_present_list(one.text))
    return Candidate(first, end, frozenset(found))


def _shows_other_paper(line: Set[str], above: Set[str], notes: int) -> bool:
    """Whether a line shows that those above it are the end of a paper: it is their contact, or a new title."""
    if notes and ("title:" in line & above or ("emphasis" in line and line & {"issuer", "minutes", "form"})):
        return True
    return "contact" in line and above.isdisjoint(_TITLE)


def _as_title_line(lines: Lines, at: int, above: Set[str]) -> set[str]:
    """What one of the first lines adds to a title block. The date may be in a sentence under the body's name."""
    line = set(lines.features(at))
    if "prose" in line and "body" in above and "first section" not in above | line and find_dates(lines.items[at].text):
        line.add("date")
    if "first section" in line:
        line.discard("emphasis")
    return line - {"end matter"} if len(above & MAIN_LABELS) > 1 else line


def _as_later_line(line: Set[str], above: Set[str], notes: int) -> set[str]:
    """What a line further down adds. Any text has dates and names of bodies, so these do not count."""
    if notes and above.isdisjoint(_TITLE):
        return set()
    wanted = {"attendance", "agenda", "summons", "supplement"} | (set() if notes else {"first section"})
    wanted |= {"chair"} if not notes or "minutes" in above else set()
    return {one for one in line if one.endswith(":") or one in wanted}


def _numbering(lines: Lines, first: int, end: int) -> Iterator[str]:
    """How the first number after a title block follows the last one before it."""
    following = next(filter(None, map(lines.number, range(end, min(end + NUMBER_LINES, len(lines.items))))), None)
    if following == 1:
        yield "numbering restarts"
    elif following is not None:
        previous = next(filter(None, map(lines.number, range(first - 1, max(first - PAGE_LINES, -1), -1))), None)
        yield from ["numbering continues"] * (previous in (following, following - 1))


def _top_of(lines: Lines, candidate: Candidate) -> int:
    """The first of the lines above a title block that belong to it: its letterhead, its title and further labels."""
    top, known = candidate.first, candidate.features
    page_top = next(filter(lines.starts_page, range(top, top - MAX_LINES // 2, -1)), None)
    if page_top is not None and not any(lines.features(at) & (_TEXT | {"closing"}) for at in range(page_top, top)):
        return page_top
    for at in range(top - 1, top - MAX_LINES, -1):
        line, above = lines.features(at), lines.features(at - 1)
        is_value = "awaits value" in above and above & (MAIN_LABELS - known)
        if lines.starts_page(at + 1) or top - at > TITLE_LINES or (_ends_paper(line, known) and not is_value):
            break
        names_meeting = {"body", "date"} <= line and known.isdisjoint({"date:", "attendance"})
        is_label = lines.items[at].text.count(" ") == 1 and above & _TEXT and "end matter" not in above  # "Appendix 1"
        if names_meeting or (line & _OWN_LINES and ("appendix" not in line or is_label or _heads_enclosure(lines, at))):
            top, known = at, known | line
    heads_page = not lines.starts_page(top) and lines.places[top - 1][1] == 0 and "emphasis" in lines.features(top - 1)
    may_be_title = heads_page or _lacks_title(lines, Candidate(top, candidate.end, known))
    return top - (may_be_title and _is_title(lines, top - 1, known))


def _ends_paper(line: Set[str], below: Set[str]) -> bool:
    """Whether a line is of the paper before a title block: its text, its contact, its date or its running foot."""
    is_minutes = not below.isdisjoint({"attendance", "chair", "minutes"})
    if line & _TEXT or line & {"closing", "end matter", "attendance"} or line & MAIN_LABELS & below:
        return True
    if "minutes" in line and (not is_minutes or ("minutes" in below and line.isdisjoint({"emphasis", "body"}))):
        return True
    has_other_date = "date" in below and dates_in(line - below)
    if has_other_date and "emphasis" not in line and ("date:" in below or "body" not in line):
        return True
    return not is_minutes and not line.isdisjoint(END_LABELS | {"contact"})


def _lacks_title(lines: Lines, candidate: Candidate) -> bool:
    """Whether a title block has no subject yet or, for minutes, no body. The council's name is always its top."""
    first, end, found = candidate
    if lines.starts_page(first) or "appendix" in lines.features(first) or is_council_name(lines.items[first].text):
        return False
    if "attendance" in found:
        return found.isdisjoint({"issuer", "minutes"})
    top = (lines.features(at) - {"body"} for at in range(first, min(end, first + NEARBY_LINES)))
    return found.isdisjoint({"title:", "minutes"}) and frozenset({"emphasis"}) not in top


def _is_title(lines: Lines, at: int, below: Set[str]) -> bool:
    """Whether a line looks like the title of the lines below it, and not like a signature."""
    text, line = lines.items[at].text, lines.features(at)
    if _ends_paper(line, below) or "first section" in line or any(one.endswith(":") for one in line):
        return False
    if line_kind(text) == "subject" and not is_person_name(text):
        return "emphasis" in line or ("emphasis" not in below and text[:1].isupper() and not text.endswith("."))
    is_signed = line_kind(text) == "date" or any(is_person_name(one.text) for one in lines.items[at - 1 : at + 1])
    return "emphasis" in line and (not is_signed or "author:" in lines.features(at + 1))


def _follows_table(lines: Lines, at: int) -> bool:
    """Whether an enclosure starts under a table, which then ends a paper even if it is a form."""
    return isinstance(lines.items[at - 1], Table) and _heads_enclosure(lines, at)


def _heads_enclosure(lines: Lines, at: int) -> bool:
    """Whether a line is the heading of an appendix or a work plan, and not an entry in a list of them."""
    item = lines.items[at]
    if isinstance(item, Table) or item.label is not None or not item.emphasised or "prose" in lines.features(at):
        return False
    above, below = lines.items[max(0, at - NEARBY_LINES) : at], lines.items[at + 1 : at + 1 + NUMBER_LINES]
    if not heads_appendix(item.text):
        entries = (isinstance(one, Table) or "title:" in lines.features(n) for n, one in enumerate(below[:2], at + 1))
        return names_plan(item.text) and any(entries)
    is_listed = any(lists_appendices(one.text) for one in (item, *above[-1:]))
    has_neighbour = any(heads_appendix(other.text.lstrip("• ")) for other in (*above, *below[:NEARBY_LINES]))
    return not is_listed and not has_neighbour and any(" " in other.text for other in below)
