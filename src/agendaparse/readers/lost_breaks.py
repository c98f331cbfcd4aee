"""Recognise a text whose line breaks were removed or escaped, as a spreadsheet cell or a JSON string may leave it."""

from __future__ import annotations

from agendaparse.grammar import lazy_regex as regex

MIN_PAPER_CHARS = 120  # a shorter line may be one heading or list
MIN_PAGE_CHARS = 1000
MAX_PARAGRAPH_CHARS = 5000
MIN_SHARE = 0.8  # of the text that is in lines which were run together
MIN_LINE_STARTS = 2  # different ones, inside one line

_LINE_START = regex.compile(
    r"""\\n\w | (?<=\s)
    (?: \#{1,6}\s\w+ | (?:AGENDA|RESOLVED)\b                                     # a heading or cue
      | \d{1,3}\.?\s (?=\p{Lu}) (?i: apologies | declarations | minutes | purpose | introduction | background )
      | (?=\p{Lu}) (?i: date | time | venue | membership | present | apologies | resolved    # a label
                      | subject | title | report\s(?:of|to) | recommendations? ) :
      | \|\s?\|\s?[-\w] )                                                        # the next row of a table""",
    regex.VERBOSE,
)
_HAS_STRUCTURE = regex.compile(r"\s*<(?:table|tr|td|div|p|ul|ol|img)\b|.*(?:<br|;base64,)")


def has_lost_line_breaks(text: str) -> bool:
    """Whether most of a text is on one line, or on a line for each page, and is more than a paragraph."""
    lines = [line.strip() for line in text.splitlines()]
    most = MIN_SHARE * sum(map(len, lines))
    min_chars = max(MIN_PAPER_CHARS, min(MIN_PAGE_CHARS, most))
    long_lines = [line for line in lines if len(line) >= min_chars and not _HAS_STRUCTURE.match(line)]
    if len(long_lines) > 1:
        long_lines = [line for line in long_lines if not line.startswith("|")]  # the rows of a table
    return sum(map(len, long_lines)) >= most and any(map(_is_several_lines, long_lines))


def _is_several_lines(line: str) -> bool:
    return len(line) > MAX_PARAGRAPH_CHARS or len(set(_LINE_START.findall(line))) >= MIN_LINE_STARTS
