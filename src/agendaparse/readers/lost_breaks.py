"""Recognise a text that has lost its line breaks, or the spaces between its words.

A spreadsheet cell or a JSON string may leave the first kind, and a PDF library the second.
"""

from itertools import pairwise

from agendaparse.grammar import lazy_regex as regex

MIN_PAPER_CHARS = 120  # a shorter line may be one heading or list
MIN_PAGE_CHARS = 1000
MAX_PARAGRAPH_CHARS = 5000
MIN_PAGE_SHARE = 0.5  # of the lines, that are as long as a page
MIN_LINE_STARTS = 2  # different ones, inside one line
MIN_STEPS = 3  # from the number of an item to the next, which dates and counts seldom make
MIN_JOINED_LETTERS = 24  # hardly any English word has as many
MIN_COMMON_WORDS = 2  # different ones inside those letters; a long Welsh name may have one by chance
MIN_JOINED_PHRASES = 3  # different ones; fewer may be typing mistakes, or the ends of wrapped web addresses

_LINE_START = regex.compile(
    r"""\\n\w | (?<=\s)
    (?: \#{1,6}\s\w+ | (?:AGENDA|RESOLVED)\b                                     # a heading or cue
      | \d{1,3}\.?\s (?=\p{Lu}) (?i: apologies | declarations | minutes | purpose | introduction | background )
      | (?=\p{Lu}) (?i: date | time | venue | membership | present | apologies | resolved    # a label
                      | subject | title | report\s(?:of|to) | recommendations? ) :
      | \|\s?\|\s?[-\w] )                                                        # the next row of a table""",
    regex.VERBOSE,
)
# A possible item number inside a line: "were noted. 4. Finance", but not "for 4 weeks".
_NUMBERED = regex.compile(r"(?<=\s)([0-9]{1,3})[.)]?\s(?=\p{Lu})")
_OPENS_CLAUSES = regex.compile(r"\W*+(?:(?:it (?:is|was) )?(?:recommend|resol[uv])|1[.)]? that\b)", regex.I)
_HTML_OR_PICTURE = regex.compile(r"<(?:table|tr|td|div|p|ul|ol|img)\b|.{0,200}(?:<br|;base64,)")
_JOINED_LETTERS = regex.compile(rf"\p{{L}}{{{MIN_JOINED_LETTERS},}}")
_COMMON_WORD = regex.compile("the|and|that|was|were|with|for|of|to|be")
_ADDRESS_OR_FILE = regex.compile(r"[/\\@#_=]|\.[a-z]{2}")  # "example.org", "#ShopLocal", "Minutes.pdf"


def has_lost_line_breaks(text: str) -> bool:
    """Whether a text is on one line, or on a line for each page, and is more than a paragraph."""
    lines = [line for line in map(str.strip, text.splitlines()) if line]
    if len(lines) == 1:
        return len(text) >= MIN_PAPER_CHARS and _is_several_lines(lines[0])
    pages = [line for line in lines if len(line) >= MIN_PAGE_CHARS and not _is_table_row(line)]
    return len(pages) >= MIN_PAGE_SHARE * len(lines) and any(map(_is_several_lines, pages))


def _is_table_row(line: str) -> bool:
    return line.startswith("|") or "\t" in line


def _is_several_lines(line: str) -> bool:
    if _HTML_OR_PICTURE.match(line):
        return False
    if len(line) > MAX_PARAGRAPH_CHARS or len(set(_LINE_START.findall(line))) >= MIN_LINE_STARTS:
        return True
    if _OPENS_CLAUSES.match(line):  # one recommendation or resolution may number its clauses
        return False
    numbers = map(int, _NUMBERED.findall(line))
    return sum(second == first + 1 for first, second in pairwise(numbers)) >= MIN_STEPS


def find_joined_words(text: str) -> str | None:
    """The first phrase such as "Itwasagreedthatthepierbelet", if a text has several."""
    long_tokens = [token for token in text.split() if len(token) >= MIN_JOINED_LETTERS]
    phrases = list(dict.fromkeys(filter(_is_several_words, long_tokens)))
    return phrases[0] if len(phrases) >= MIN_JOINED_PHRASES else None


def _is_several_words(token: str) -> bool:
    if _ADDRESS_OR_FILE.search(token):
        return False
    letters = " ".join(_JOINED_LETTERS.findall(token))
    if letters.isupper():
        letters = letters.lower()
    return len(set(_COMMON_WORD.findall(letters))) >= MIN_COMMON_WORDS
