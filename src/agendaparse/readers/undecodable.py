"""Recognise words in a font without a character map, which come out as the numbers of their glyphs.

In most fonts "the Clerk" becomes "WKH &OHUN", and spaces, digits and stops become control codes. Such a code alone
shows nothing, because sound text has them for bullets, ligatures and even spaces.
"""

import re

from agendaparse.document import Notice

MIN_SCRAMBLED_WORDS = 2
MIN_CODES = 15  # in a row; fewer may be symbols or a signature
MIN_ALPHABET = 8  # different codes among them; a row of ticks and arrows has fewer

_UNKNOWN = "\ufffd"
_CODE = re.compile(r"[\x01-\x08\x0b\x0e-\x1f\x7f-\x9f\ue000-\uf8ff\ufffd]")
_ROW_OF_CODES = re.compile(rf"(?:{_CODE.pattern}[\t\f -@]{{0,3}}){{{MIN_CODES},}}")
_POSSESSIVE = re.compile(r"¶(?<=[D-\]]¶)V")  # "&OHUN¶V" for "Clerk’s"
_FIGURE = re.compile(r"[\x13-\x1c][\x0f\x11]?[\x13-\x1c]")  # two digits, perhaps around a comma or point
_PLACEHOLDER = re.compile(r"\(cid:(\d{1,4})\)")  # how pdfminer and pdfplumber write a glyph number
_SPACE_GLYPH = re.compile(r"[\x01-\x03]")
_SPACE = re.compile(r"[ \t\n\f]")  # `str.split` also splits at some control codes
_LOWER_CASE = re.compile("[a-z]{2}")
_WORD_SIGN = re.compile(r"[^\W\d]{2}|.[$&(*+].")  # two letters, or a symbol that no number has within it
_SCRAMBLED_CAPITALS = re.compile(
    r"""[$-=] [D-\]]+       # "6PLWK" for "Smith"
      | [$-=]+              # "3/$11,1*" for "PLANNING"
    """,
    re.VERBOSE,
)
_SCRAMBLED_THE = "WKH"
_SCRAMBLED_COMMON_WORDS = frozenset("WR RI EH DQG IRU ZDV WKDW 7KDW".split())  # to, of, be, and, for, was, that, That
_SCRAMBLED_VOWELS = "DHLRX"  # a, e, i, o and u
_CAPITAL_VOWELS = "AEIO"  # U is also a scrambled r


def has_undecodable_words(text: str) -> bool:
    """Whether any words or figures of a text are glyph numbers."""
    text = _PLACEHOLDER.sub(lambda match: chr(int(match[1])), text)
    if _POSSESSIVE.search(text):
        return True
    if _SCRAMBLED_THE in text and not _SCRAMBLED_COMMON_WORDS.isdisjoint(text.split()):  # with ordinary spaces
        return True
    if (text.isprintable() and _UNKNOWN not in text) or not _CODE.search(text):
        return False
    if _FIGURE.search(text):
        return True
    rows = (set(_CODE.findall(row)) for row in _ROW_OF_CODES.findall(text))
    if any(len(codes) >= MIN_ALPHABET or _UNKNOWN in codes for codes in rows):
        return True
    words = _words_beside_space_glyphs(text)
    return sum(map(_is_scrambled, words)) >= max(MIN_SCRAMBLED_WORDS, len(words) / 2)


def _words_beside_space_glyphs(text: str) -> list[str]:
    """The words with a glyph number for a space. Other codes may be bullets, line breaks or the ends of cells."""
    found = []
    for chunk in filter(_SPACE_GLYPH.search, _SPACE.split(text)):
        words = list(filter(_WORD_SIGN.search, _CODE.split(chunk)))
        if len(words) > 1 or "\x03" in chunk:  # the lower codes may be bullets too
            found += words
    return found


def _is_scrambled(word: str) -> bool:
    """Whether a word has symbols for capitals, the wrong vowels ("WKH") or unusual letters (Calibri's "ƚŚĞ")."""
    if _LOWER_CASE.search(word):
        return False
    if _SCRAMBLED_CAPITALS.fullmatch(word) or 2 * sum(map(str.isascii, word)) < len(word):
        return True
    return sum(map(word.count, _SCRAMBLED_VOWELS)) > sum(map(word.count, _CAPITAL_VOWELS))


def undecodable_notice(page: int | None) -> Notice:
    """The warning for a page of a PDF, or for a whole text."""
    place = f" on PDF page {page}" if page else ""
    return Notice("text-undecodable", f"Some words{place} could not be decoded, and are wrong or missing.", page)
