"""Find the statuses in headings, labelled lines and sentences."""

import re

from agendaparse.document import Block, Cell
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.colours import GRADES
from agendaparse.grammar.tables.status import (
    DISCS,
    GRADE_NAME,
    GROUP_TERM,
    PROGRESS_TERM,
    RAG_NAME,
    STATUSES,
    is_status,
    mentions_grade,
    rag_grade,
    read_status,
)
from agendaparse.grammar.tables.status_keys import KEY_HEADING, defined_status, symbol_entries
from agendaparse.grammar.text import contains_any
from agendaparse.pipeline.checks.statuses.marks import UNKNOWN, Form, StatusMark

MAX_LINE_CHARS = 300  # of a heading, or of a row that has lost its cells
MAX_HEADING_CHARS = 100
MAX_STATUS_WORDS = 3

_HINTS = ("track", "target", "at risk", "status", "rag", "rated")
_HINT = regex.compile(rf"{PROGRESS_TERM}|status|\b(?:b?rag|rated)\b")
_NOT_A_NAME = r"(?!\ ?(?:belt|flag|party|group))"
_COLOUR = rf"(?:(?:{STATUSES.pattern}){_NOT_A_NAME})"  # `STATUSES.extend` adds a profile's words
_EMPTY_LABEL = regex.compile(r"RAG(?: \w+)?:")
_LABELLED = regex.compile(
    rf"""(?ix) \b(?P<label>status|b?rag|rating|confidence|assessment) \ ?(?::|\ [–—-]) \ ?
         (?: (?P<grade>{_COLOUR}|{PROGRESS_TERM})\b | (?P<other>[^.;,:(|]{{1,40}}) )"""
)
_STATED = regex.compile(
    rf"""(?ix) \b(?: rated | assessed | reported | flagged | graded | showing | is | be | remains
                   | (?:rating|status)\ of | (?:moved|changed)\ (?:from\ \w+\ )?to )
         \ (?:(?:as|at|now|still|currently)\ )? ['‘“"]?
         (?P<status> {_COLOUR}\b | (?:{PROGRESS_TERM})(?=[.;]) )  # is now amber; but not "is at risk of flooding"
       | \brated\ (?:as\ )?(?P<status>{GROUP_TERM})\b                   # is rated behind schedule
       | \ban?\ (?P<status>{_COLOUR})\ (?:rag|rating|status)\b          # has an amber rating"""
)
_BRACKETED = regex.compile(rf"(?ix) [(\[] (?P<status>{_COLOUR}) [)\]]")
_SEPARATOR = re.compile(r"[–—:=-] |[(\[]|^Status ")
_COUNTED = regex.compile(  # "Four indicators are rated red" and "If it is red" rate nothing
    r"(?i)\b(?:are|were|have|those|any|if|where|when|none|each)\b"
)
_ALONE = regex.compile(
    rf"""(?x) (?<![a-z]\ |[‘“'/]) \b(?=[RAG])(?P<status>(?i:{_COLOUR}))\b (?!\ (?:[A-Z][a-z]+\ )?[a-z]) # 94% Green
       | \b(?P<status>{GRADE_NAME.upper()}) $                                         # Pier works AMBER
       | (?:^|[–—:|-]\ |[(\[]) (?P<status>(?i:{_COLOUR}|{PROGRESS_TERM})) (?:[)\]]|\.?$)       # Pier (on track)
       | (?P<status>[{DISCS}])"""
)
_GROUP = regex.compile(rf"(?ix) \b(?: {GROUP_TERM} | (?:{RAG_NAME}){_NOT_A_NAME} )\b")


def statuses_in_text(source: Block | Cell) -> list[StatusMark]:
    """The statuses that a text gives to something. One that defines or counts ratings has none."""
    text = source.text
    if not may_have_status(text) or _is_key_line(text):
        return []
    return _labelled(source) or _stated(source) or _alone(source) or _in_own_paragraph(source)


def _is_key_line(text: str) -> bool:
    """Whether a line is called a key, or defines several symbols: "🟢 on track, 🔴 off track"."""
    defined = {symbol for symbol, words in symbol_entries(text) if defined_status(words)}
    return len(defined) > 1 or KEY_HEADING.match(text) is not None


def may_have_status(text: str) -> bool:
    """A cheap test before the patterns."""
    lower = text.lower()
    if mentions_grade(lower) or (contains_any(lower, _HINTS) and _HINT.search(lower)):
        return True
    return not text.isascii() and contains_any(text, DISCS)


def _labelled(source: Block | Cell) -> list[StatusMark]:
    """Read "Status: Amber". After "RAG status:" alone, the status was a picture."""
    text = source.text
    if _EMPTY_LABEL.fullmatch(text):
        return [StatusMark(UNKNOWN, Form.LABELLED, source, text.lower())]
    marks = []
    for match in STATUSES.extend(_LABELLED).finditer(text):
        label = match["label"].lower()
        if label == "status" or rag_grade(match["grade"] or ""):
            word = read_status(match["grade"] or match["other"])
            if word and word.status:
                marks.append(StatusMark(word.status, Form.LABELLED, source, label))
    return marks


def _stated(source: Block | Cell) -> list[StatusMark]:
    for match in STATUSES.extend(_STATED).finditer(source.text):
        clause = source.text[max(match.start() - MAX_HEADING_CHARS, 0) : match.start()].rpartition(". ")[2]
        word = read_status(match["status"])
        if word and word.status in GRADES and not _COUNTED.search(clause):
            return [StatusMark(str(word.status), Form.SENTENCE, source)]
    return []


def _alone(source: Block | Cell) -> list[StatusMark]:
    """The colours outside sentences, as in a heading or in a table that was not detected."""
    text = source.text
    pattern = _ALONE if len(text) <= MAX_LINE_CHARS else _BRACKETED
    matches = list(STATUSES.extend(pattern).finditer(text[:MAX_LINE_CHARS]))
    if isinstance(source, Cell):  # "Green Corridors" is a name
        matches = [match for match in matches if not text[match.end() :].lstrip()[:1].isalpha() or match[0] in DISCS]
    if matches and matches[0].start() == 0 and defined_status(text[matches[0].end() :]):
        return []  # "Amber: within 5% of target"
    return [StatusMark(status, Form.TERM, source) for match in matches if (status := rag_grade(match["status"]))]


def _in_own_paragraph(source: Block | Cell) -> list[StatusMark]:
    """The grades that are a whole paragraph of a cell, as between a subheading and a comment."""
    paragraphs = source.blocks if isinstance(source, Cell) else []
    grades = (rag_grade(block.text) for block in paragraphs if is_status(block.text))
    return [StatusMark(grade, Form.TERM, source) for grade in grades if grade]


def status_at_end(block: Block) -> list[StatusMark]:
    """Any status that is a whole line, or ends one after a separator: "Pier works (partly achieved)", "RAG = G"."""
    text = block.text
    if len(text) > MAX_LINE_CHARS or text.endswith("."):
        return []
    end = _SEPARATOR.split(text)[-1].rstrip(")]")
    word = read_status(end, leading=False) if end.count(" ") < MAX_STATUS_WORDS and end[-1:].isalpha() else None
    if word is None or word.status in (None, "blue") or word.strength == "colour" or _is_key_line(text):
        return []
    if word.strength == "letter" and not (end.isupper() and text.endswith((f" ({end})", f"= {end}", f": {end}"))):
        return []
    return [StatusMark(str(word.status), Form.WORD, block)]


def group_status(source: Block | Cell) -> StatusMark | None:
    """The status that a heading may give to the rows below it: "Table 2: Overdue actions"."""
    match = _GROUP.search(source.text) if len(source.text) <= MAX_HEADING_CHARS else None
    word = read_status(match.group()) if match else None
    return StatusMark(word.status or word.raw.lower(), Form.GROUP, source) if word else None
