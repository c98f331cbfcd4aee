"""Plain text in the clothes of Markdown: a page line by line, with here and there a pipe table of what stood apart.

Some converters take the words of a PDF as they stand and call them Markdown. Its paragraphs end where lines end, not at
empty lines, so that a parser would make one of a whole page. Such a text is read as what it is.
"""

from __future__ import annotations

from itertools import pairwise

from agendaparse.grammar import lazy_regex as regex

MIN_BROKEN = 0.1  # share of lines that end though the next word had fitted

_MARKS = regex.compile(
    r"^ {0,3}(?:#{1,6} |```|~~~)|(?<!\*)\*\*[^*\s]|\]\([^)\s]+\)|</?(?:table|b|i|p|br|sup|u|div|span)\b|\t.*\t|\\$"
    r"|^[\s:]*-{3,}:?\s*\|",
    regex.MULTILINE | regex.IGNORECASE,
)
_ROW = regex.compile(r"\|.*\|")
_RULE = regex.compile(r"\|(?: ?:?-+:? ?\|)+")
_BAR = regex.compile(r"(?<!\\)\|")


def is_bare(text: str) -> bool:
    """Whether a text has nothing of Markdown but pipe tables, and ends its paragraphs without an empty line."""
    if _MARKS.search(text) is not None:
        return False
    lines = [line for line in text.split("\n") if _ROW.fullmatch(line) is None]
    joints = [(above, below) for above, below in pairwise(lines) if above.strip() and below.strip()]
    room = max((len(above) for above, _ in joints), default=0)
    broken = sum(len(above) + 1 + len(below.split()[0]) <= 0.7 * room for above, below in joints)
    return broken > MIN_BROKEN * len(joints)


def as_columns(text: str) -> str:
    """The text with white in place of the bars of its pipe tables, which are padded to stand in columns."""
    if "|" not in text:
        return text
    lines = (line.rstrip() for line in text.split("\n"))
    return "\n".join(
        _BAR.sub("   ", line).replace("\\|", "|").rstrip() if _ROW.fullmatch(line) else line
        for line in lines
        if _RULE.fullmatch(line) is None
    )
