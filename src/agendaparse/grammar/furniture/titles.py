"""Tell a paper's title from a running head that has the same words: "Harbour Committee - 4 June 2030"."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import islice, takewhile

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import starts_present_list
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.line_breaks import Ending, ends_mid_phrase
from agendaparse.grammar.meetings.bodies import find_council_name, is_committee
from agendaparse.grammar.meetings.minutes_words import BODY_ALONE
from agendaparse.grammar.numbers.pages import bare_page_number
from agendaparse.grammar.paper_lines import Feature, line_features
from agendaparse.grammar.reports.headings import heading_kind, is_opening_heading
from agendaparse.grammar.reports.labels import read_label
from agendaparse.grammar.text import folded_words

MAX_TITLE_LINES = 10  # down to the first that only the top of a paper has
MIN_SENTENCE_SPACES = 4
MAX_HEAD_CHARS = 120

_FINAL_DATE = regex.compile(r"\d{1,2}([./-])\d{1,2}\1\d{2,4}$")  # "22.4.32"


def is_title_block(lines: Iterable[str]) -> bool:
    """Return whether one of the first lines shows that a paper starts here, before any sentence or section does."""
    for line in islice(lines, MAX_TITLE_LINES):
        if _is_opening_line(line):
            return True
        is_prose = line.count(" ") >= MIN_SENTENCE_SPACES and (line[0].islower() or line.endswith((".", ";")))
        if (is_prose and not line.lower().startswith("minutes of")) or is_section_heading(line):
            break
    return False


def is_above_title_block(texts: Sequence[str], index: int) -> bool:
    """Return whether the lines below one are the top of a paper, before its own page or meeting ends."""
    return is_title_block(takewhile(_is_before_end, texts[index + 1 : index + 1 + MAX_TITLE_LINES]))


def _is_before_end(line: str) -> bool:
    is_page_number = not line.isdecimal() and bare_page_number(line) is not None
    return not is_page_number and Feature.CLOSING not in line_features(line)


def is_section_heading(text: str) -> bool:
    """Return whether a text is a usual heading inside a paper, such as "3. Recommendations"."""
    return heading_kind(text.lstrip("0123456789. ")) not in (None, "topic")


def _is_opening_line(text: str) -> bool:
    """Whether a line gives a report's subject or meeting, heads its first section, or lists those present."""
    if text.startswith(("1 ", "1. ", "1.0 ")):
        title = text.partition(" ")[2]
        return is_section_heading(title) or is_opening_heading(title)
    return text[:1].isupper() and (_names_report(text) or starts_present_list(text))


def _names_report(text: str) -> bool:
    """Whether a line starts with a main label of a report's title block, such as "Subject:" or "Report of"."""
    label = read_label(text) if text[:1].isupper() else None
    if label is None or label.field not in ("title", "committee", "author", "purpose"):
        return False
    return label.marked or " " in label.label  # "Title" alone may head a column


def mentions_issuer(text: str) -> bool:
    """Return whether a text is a committee's name or contains a council's."""
    return is_committee(text) or find_council_name(text) is not None


def is_issuer_and_date(text: str) -> bool:
    """Return whether a text is like "CABINET - 22.4.32"."""
    return BODY_ALONE.fullmatch(_before_final_date(text.rstrip())) is not None


def _before_final_date(text: str) -> str:
    """The words before the only date of a line, which it ends in; else empty."""
    if not any(map(str.isdecimal, text)):
        return ""
    date = _FINAL_DATE.search(text)
    spans = [date.span()] if date else [(found.start, found.end) for found in find_dates(text)]
    if len(spans) != 1 or spans[0][1] < len(text):
        return ""
    return text[: spans[0][0]].rstrip(" -–—,")


def find_title_echoes(texts: Sequence[str], candidates: Iterable[int]) -> Iterator[int]:
    """Yield the candidates that only repeat the name and date from the title of the minutes that they are in.

    Such a line is a running head, even if there is only one. The title is the text above the list of those present.

    Args:
        texts: All the lines of a document.
        candidates: The indices of those that may be running heads, in order.
    """
    names = {
        index: _before_final_date(text)
        for index in candidates
        if len(text := texts[index]) <= MAX_HEAD_CHARS and text[-2:].isdecimal()
    }
    for index, title in _with_titles(texts, (index for index, name in names.items() if _may_name_meeting(name))):
        text = texts[index]
        has_words = set(folded_words(names[index])) - {"and"} <= set(folded_words(title))
        if has_words and _shares_date(text, title) and not is_above_title_block(texts, index):
            yield index


def find_other_meetings(texts: Sequence[str], candidates: Iterable[int]) -> Iterator[int]:
    """Yield the candidates that are in minutes of another date, which cite them: "Planning Committee - 2 May 2030"."""
    return (index for index, title in _with_titles(texts, candidates) if has_other_date(texts[index], title))


def _with_titles(texts: Sequence[str], indices: Iterable[int]) -> Iterator[tuple[int, str]]:
    """Yield each index with the title of the minutes that its line is in, which is empty outside minutes."""
    title = ""
    searched = 0
    for index in indices:
        title = _latest_title(texts, range(searched, index), title)
        searched = index
        yield index, title


def _may_name_meeting(name: str) -> bool:
    """Whether the words before a date are a name, and not a label ("Date:") or part of a sentence ("Council on")."""
    if not name[:1].isupper() or ":" in name:
        return False
    return BODY_ALONE.fullmatch(name) is not None or (" " in name and not ends_mid_phrase(name, Ending.MEETING))


def _latest_title(texts: Sequence[str], indices: range, earlier: str) -> str:
    """The title of the last minutes that start in some lines; empty if a report starts later, or else `earlier`."""
    for index in reversed(indices):
        text = texts[index]
        if starts_present_list(text):
            above = " ".join(texts[max(index - MAX_TITLE_LINES, 0) : index])
            if find_dates(above):
                return above
        elif _names_report(text):  # which may cite the meeting in the same words
            return ""
    return earlier


def has_other_date(text: str, title: str) -> bool:
    """Return whether a line and a title both have dates, but none in common."""
    return all(map(find_dates, (text, title))) and not _shares_date(text, title)


def _shares_date(text: str, title: str) -> bool:
    return not {found.date for found in find_dates(text)}.isdisjoint(found.date for found in find_dates(title))
