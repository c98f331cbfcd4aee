"""Find the pages of a document that calls itself minutes.

Minutes may have a cover and a table of contents, and may quote reports and schedules in full. Judged one by one those
look like other papers, so the title and the close of the meeting decide: everything between them is one paper.
"""

from collections.abc import Sequence

from agendaparse.document import PageLayout
from agendaparse.document.texts import blocks_in, opening_texts
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import starts_present_list
from agendaparse.grammar.meetings.agenda_words import is_agenda_heading
from agendaparse.grammar.meetings.closing_words import end_time
from agendaparse.grammar.meetings.paper_words import cues_in
from agendaparse.split.pages.first_pages import HEAD_BLOCKS, looks_like_minutes

MAX_TITLE_CHARS = 2000  # the pattern is slow on a much longer block
MAX_PAGES_BEFORE_RECORD = 4  # a cover, a disclaimer and the contents

_OTHER_TITLES = frozenset(
    {"agenda title", "summons", "to be held", "report title", "covering letter", "letter", "apologies"}
)
_MINUTES_TITLES = frozenset({"minutes title", "decisions title", "held"})
_RECORD_CUES = frozenset({"decided", "moved", "closed"})
_ADOPTED = regex.compile(  # "This policy was adopted at the meeting held on ..."
    r"(?:(?!minutes|notes)\S+ ){0,8}\(?(?:(?:re-?)?adopted|agreed|approved|reviewed|revised|amended) (?:by|at|on)\b",
    regex.IGNORECASE,
)
_TITLE = regex.compile(
    r"""
    (?!.*\b(?:agenda|previous|last|approv(?:al|e)|confirm(?:ation)?|adopt(?:ion)?|receive|arising|item|subject)\b)
    (?: (?:\p{L}+\s+){0,2} minutes \b (?:\s+(?:of|for|from|and)\b | \s*[-–—,] | \s+\d)  .*     # Draft Minutes of ...
      | \p{L} [^.:]{0,90} (?<!\d\s) \b minutes (?:\s*[-–—:,(].{0,60})?                         # Harbour Board Minutes
      | meeting\s+(?:notes|record)
      | m\ ?i\ ?n\ ?u\ ?t\ ?e\ ?s
    )
    """,
    regex.IGNORECASE | regex.VERBOSE,
)


def are_minutes(pages: Sequence[PageLayout]) -> bool:
    """Whether pages are titled as minutes and record a meeting: who was present, or what was decided."""
    printed = [page for page in pages if page.items][: MAX_PAGES_BEFORE_RECORD + 1]
    return bool(printed) and _opens_with_title(opening_texts(printed[0])) and any(map(_records_meeting, printed))


def is_minutes_title(text: str) -> bool:
    """Whether a heading or a bookmark names minutes, and not an item about them."""
    return _TITLE.fullmatch(text) is not None or text.casefold() in ("minutes", "cofnodion")


def lists_attendance(pages: Sequence[PageLayout]) -> bool:
    """Whether the first page lists those present, and has apologies."""
    texts = next((opening_texts(page) for page in pages if page.items), [])
    return any(map(starts_present_list, texts)) and any("apologies" in cues_in(text) for text in texts)


def is_narrative(text: str) -> bool:
    """Whether a text tells what was said, moved or decided."""
    return any(cue in _RECORD_CUES or cue in ("narrative", "apologies recorded") for cue in cues_in(text))


def claims_to_be_minutes(pages: Sequence[PageLayout], title: str | None) -> bool:
    """Whether a paper's title or first page says that it records a meeting, or lists those present."""
    texts = next((opening_texts(page) for page in pages if page.items), [])
    head = (text for text in (title or "", *texts[:HEAD_BLOCKS]) if not states_adoption(text))
    is_titled = any(not _MINUTES_TITLES.isdisjoint(cues_in(text)) for text in head)
    return is_titled or any(map(starts_present_list, texts))


def states_adoption(text: str) -> bool:
    """Whether a line says when a document other than minutes was adopted. The meeting in it is only cited."""
    return _ADOPTED.match(text) is not None


def last_minutes_page(pages: Sequence[PageLayout]) -> int:
    """The last page that is known to belong to the minutes that a document starts with; 0 if it starts otherwise."""
    if not are_minutes(pages):
        return 0
    record_start = 0
    for page in pages:
        if record_start and looks_like_minutes(page):
            break
        if not record_start and _records_meeting(page):
            record_start = page.number
        if any(end_time(block.text) for block in blocks_in(page.items)):
            return page.number
    return record_start


def _opens_with_title(texts: Sequence[str]) -> bool:
    """Whether the first line that names a kind of paper names minutes."""
    for text in texts[:HEAD_BLOCKS]:
        if is_agenda_heading(text) or starts_present_list(text) or not _OTHER_TITLES.isdisjoint(cues_in(text)):
            return False
        if _TITLE.fullmatch(text[:MAX_TITLE_CHARS]):
            return True
    return False


def _records_meeting(page: PageLayout) -> bool:
    return any(starts_present_list(text) or not _RECORD_CUES.isdisjoint(cues_in(text)) for text in opening_texts(page))
