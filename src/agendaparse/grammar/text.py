"""Normalise text, and join lines, including words and addresses that are broken between them.

A hyphen at a line end is ambiguous. Word processors, which print most council papers, break lines only
at hyphens the author typed, so a hard hyphen is kept ("self-" / "financing", "2019-" / "20", "Ashby-" /
"Birch") unless there is evidence that the word was broken:

* the hyphen is soft (U+00AD, or the control characters PDF readers put in its place);
* the continuation begins with a suffix that is not a word ("statu-" / "tory");
* the joined word, and not the hyphenated one, is among ``known_words``.
"""

import re
import unicodedata
from collections.abc import Collection, Iterable
from functools import lru_cache
from string import ascii_lowercase

from agendaparse.grammar import lazy_regex as regex

LIGATURES: dict[str, str] = {
    "\ufb00": "ff",
    "\ufb01": "fi",
    "\ufb02": "fl",
    "\ufb03": "ffi",
    "\ufb04": "ffl",
    "\ufb05": "st",
    "\ufb06": "st",
    "\u017f": "s",
}
"""Presentation forms, and the long s, and the letters they stand for."""

MISMAPPED_LIGATURES: dict[str, str] = {
    "\u019f": "ti",
    "\u01a9": "tt",
    "\u01ab": "tti",
    "\u019e": "tf",
    "\u014c": "ft",
    "\u01af": "ff",
    "\u021a": "ffi",
    "\u0138": "ffi",
    "\u0147": "fl",
}
"""Letters that printer drivers write in place of ligatures that have no code point: "mee\u019fng", "dra\u014c"."""

SOFT_HYPHENS: tuple[str, ...] = ("\u00ad", "\u0002", "\ufffe")
"""The soft hyphen, and what PDF readers print in its place."""

ZERO_WIDTH: tuple[str, ...] = (
    "\u200b",
    "\u200c",
    "\u200d",
    "\u200e",
    "\u200f",
    "\u2060",
    "\ufeff",
)
"""Characters that have no width and no meaning in a council paper."""

WORD_ENDINGS: tuple[str, ...] = (
    "tory", "tories", "tion", "tions", "tional", "tionally", "sion", "sions", "ment", "ments", "mental",
    "ing", "ings", "ity", "ities", "ally", "ately", "ative", "atives", "ation", "ations", "ible", "ibly",
    "ance", "ances", "ence", "ences", "ency", "encies", "cial", "cially", "tial", "tially", "ous", "ously",
    "ness", "cil", "cils", "cillor", "cillors", "mittee", "mittees", "ture", "tures", "tive", "tively",
    "ised", "ising", "isation", "ized", "izing", "ology", "ological", "ular", "ularly", "ually",
    "lished", "lishing", "mentary", "ernment",
)  # fmt: skip
"""Suffixes that are never words. After a hyphen they show that a word was broken."""

TOP_LEVEL_DOMAINS: tuple[str, ...] = (
    "uk", "com", "org", "net", "eu", "ie", "info", "wales", "cymru", "scot", "london", "gov", "biz", "co",
)  # fmt: skip
"""Endings at which a domain in a council paper may be complete."""

POSTCODE = regex.compile(r"\b[A-Z]{1,2}\d[A-Z\d]?\s*\d[A-Z]{2}\b")

WORD = re.compile(r"[^\W_]+")
"""A word or number: a run of letters and digits."""

SUPERSCRIPT_DIGITS = str.maketrans("0123456789", "⁰¹²³⁴⁵⁶⁷⁸⁹")  # otherwise "38" with footnote 1 would read 381
UPPER_CASE_SHARE = 0.9  # of the letters of a text that counts as upper case
MAX_LOWER_CASE_SHARE = 0.1  # of its characters

_ASCII_LOWER_CASE = ascii_lowercase.encode()
_UNUSUAL_CHARACTER = re.compile("[^ -~\t\n£‘’“”–—•…]")  # a text without one only needs its spaces tidied
_SURROGATE = regex.compile("[\ud800-\udfff]")
_LIGATURE = regex.compile("[" + "".join(LIGATURES) + "]")
_CAPITALS = "[\u014c\u01af\u021a\u0147]"  # also in names ("\u014ctaki"), but not after lower case
# "meeƟng" for "meeting" and "draŌ" for "draft", but not the name "Ōtaki".
_MISMAPPED_LIGATURES = regex.compile(
    rf"[\u019f\u01a9\u01ab\u019e\u0138]|(?<=\p{{Ll}}){_CAPITALS}|(?<=\p{{L}}){_CAPITALS}(?=\p{{Ll}})"
)
_SOFT_AT_BREAK = regex.compile("[" + "".join(SOFT_HYPHENS) + r"][ \t]*\r?\n[ \t]*")
_DROPPED = regex.compile("[" + "".join(SOFT_HYPHENS + ZERO_WIDTH) + "]")
_CONTROL = re.compile(r"[\x00-\x1f\x7f-\x9f]")
_JOIN_CONTEXT = 400  # characters before a line break that decide how it is joined: enough for a web address
_HARD_HYPHENS = ("-", "\u2010", "\u2011")
_BROKEN_WORD = regex.compile(r"(?<![\p{L}\p{N}])(?P<head>\p{Ll}{2,}|\p{Lu}\p{Ll}+)[-\u2010\u2011]$")
_CONTINUATION = regex.compile(r"\p{Ll}+")
_URL = regex.compile(r"(?:https?://|www\.)\S*$", regex.IGNORECASE)
_URL_OPEN_END = regex.compile(r"[/%=&?_#\-+~]$|%[0-9A-Fa-f]$")
_URL_PART = regex.compile(
    r"""  [/%?=&#_.]                                                     # "/minutes", "?id"
        | [\w\-.~]* (?: %[0-9A-Fa-f]{2} | = | _ | /[^/\s]*/ )            # "May%20agenda", "id=4", "files/2026/"
        | [\w\-]+ \. (?: pdf | docx? | xlsx? | html? | aspx? | php ) \b  # "agenda.pdf"
    """,
    regex.VERBOSE,
)
_COMMON_SIGNS = re.compile("[£‘’“”–•]")
_LOWER_CASE_OR_SPACE = bytes(code if chr(code).isalnum() else ord(" ") for code in range(256)).lower()
_EMAIL_START = regex.compile(r"[\w.+'\-]+@[\w.\-]*$")
_DOMAIN_REST = regex.compile(r"[\w.\-]+")
_EMAIL_LOCAL_PART = regex.compile(r"^[\w.+'\-]*[\w][._\-]$")
_EMAIL = regex.compile(r"[\w.+'\-]+@[\w\-]+\.[\w.\-]+")


def normalise(text: str) -> str:
    """Normalise a text as the data model requires.

    Args:
        text: Any text, line breaks included.

    Returns:
        The text in NFC with ligatures expanded, soft hyphens and zero-width characters dropped, and every
        run of white space as one space, none at the ends. A typographic or non-breaking hyphen becomes "-", which
        looks the same. Quotes, dashes and case stay as printed.
    """
    if text.isascii() and text.isprintable():
        return " ".join(text.split()) if "  " in text else text.strip()
    return _normalised(text) if _UNUSUAL_CHARACTER.search(text) else " ".join(text.split())


def contains_any(text: str, words: Iterable[str]) -> bool:
    """Whether a text contains one of some substrings. Use it as a cheap test before a pattern."""
    for word in words:  # noqa: SIM110 (twice as fast as `any`)
        if word in text:
            return True
    return False


def ascii_lower_case(text: str) -> str:
    """A long text for `contains_any`, with "?" for what is not ASCII. One "’" makes `lower` several times slower."""
    return text.encode("ascii", "replace").lower().decode()


def stems_of(words: Iterable[str]) -> tuple[str, ...]:
    """Shorten a list for `contains_any`, by leaving out each word that contains another: "resolved" after "resolve"."""
    unique = set(words)
    return tuple(sorted(word for word in unique if not contains_any(word, unique - {word})))


def join_surrogates(text: str) -> str:
    """Combine UTF-16 surrogate pairs. A lone surrogate becomes the replacement character."""
    if _SURROGATE.search(text) is None:
        return text
    return text.encode("utf-16-le", "surrogatepass").decode("utf-16-le", "replace")


@lru_cache(maxsize=4096)
def _normalised(text: str) -> str:
    text = join_surrogates(text)
    text = _SOFT_AT_BREAK.sub("", text)
    text = _DROPPED.sub("", text).replace("\u2010", "-").replace("\u2011", "-")
    text = _LIGATURE.sub(lambda match: LIGATURES[match.group()], text)
    text = _MISMAPPED_LIGATURES.sub(
        lambda match: MISMAPPED_LIGATURES[match.group()], unicodedata.normalize("NFC", text)
    )
    return " ".join(_CONTROL.sub(" ", text).split())


@lru_cache(maxsize=4096)  # headers, names and labels are compared again and again
def fold(text: str) -> str:
    """Return a text in the form for comparing: lower case, unaccented, with plain quotes and hyphens."""
    text = normalise(text).casefold()
    if text.isascii():
        return text
    text = unicodedata.normalize("NFD", text)
    for character in set(text):  # few need replacing, so this is much faster than going through the text
        if unicodedata.combining(character):
            text = text.replace(character, "")
        elif ord(character) in _PLAIN:
            text = text.replace(character, _PLAIN[ord(character)])
    return text


def words_in(text: str) -> list[str]:
    """Return the words and numbers of a text as printed, without punctuation."""
    return WORD.findall(text)


def lower_case_words(text: str) -> list[str]:
    """Return the words and numbers of a text in lower case. Splitting ASCII is three times as fast as the pattern."""
    if not text.isascii():
        text = _COMMON_SIGNS.sub(" ", text.casefold())
    return text.encode().translate(_LOWER_CASE_OR_SPACE).decode().split() if text.isascii() else words_in(text)


def initials_of(words: Iterable[str]) -> str:
    """Return the initials of the words of an organisation's name: "FOP" for "Friends of the Old Pier"."""
    return "".join(word[0] for word in words if word not in ("&", "and", "of", "the"))


def folded_words(text: str) -> list[str]:
    """Return the words and numbers of a text in the form for comparing (see `fold`)."""
    return lower_case_words(fold(text))


_PLAIN = str.maketrans(
    {
        "\u2018": "'", "\u2019": "'", "\u02bc": "'", "\u201c": '"', "\u201d": '"', "\u2010": "-",
        "\u2011": "-", "\u2012": "-", "\u2013": "-", "\u2014": "-", "\u2212": "-",
    }
)  # fmt: skip


_BROKEN_REFERENCE = regex.compile(r"\d[\p{L}\d]*/$")  # "33/01234/ / PP"


def join_lines(lines: Iterable[str], *, known_words: Collection[str] = ()) -> str:
    """Join the lines of one paragraph.

    Args:
        lines: The lines in reading order; empty ones are skipped.
        known_words: Lower-case words from elsewhere in the document, as evidence of whether a word that is
            broken at a hyphen is spelt with it.

    Returns:
        The paragraph, normalised, with broken words and addresses rejoined.
    """
    finished: list[str] = []
    result = ""
    was_soft = False
    for line in lines:
        soft = line.rstrip().endswith(SOFT_HYPHENS)
        normalised = normalise(line)
        if not normalised:
            continue
        result = _join_two(result, normalised, was_soft, known_words) if result else normalised
        was_soft = soft
        if len(result) > 2 * _JOIN_CONTEXT:  # only the end matters to the next join; the rest would make it quadratic
            finished.append(result[:-_JOIN_CONTEXT])
            result = result[-_JOIN_CONTEXT:]
    return "".join(finished) + result


def _join_two(before: str, after: str, soft: bool, known_words: Collection[str]) -> str:
    """Join two normalised lines, the first of which may have ended in a soft hyphen."""
    if soft:
        return before + after
    if _same_address(before, after):
        return before + after
    if (before[-1] == "/" and _BROKEN_REFERENCE.search(before) and after[0].isalnum()) or (
        before[-1].isdecimal() and after[0] == "%"
    ):
        return before + after
    if before.endswith(_HARD_HYPHENS):
        if len(before) > 1 and before[-2].isspace():
            return f"{before} {after}"
        broken = _BROKEN_WORD.search(before)
        tail = _CONTINUATION.match(after)
        if broken and tail and _was_broken(broken["head"], tail.group(), known_words):
            return before[:-1] + after
        return before + after if after[0].isalnum() else f"{before} {after}"
    return f"{before} {after}"


def _was_broken(head: str, tail: str, known_words: Collection[str]) -> bool:
    """Whether the hyphen between two halves of a word was only added for the line break."""
    if known_words:
        joined = (head + tail).lower()
        compound = f"{head}-{tail}".lower()
        if compound in known_words:
            return False
        if joined in known_words:
            return True
    return tail in WORD_ENDINGS


def _same_address(before: str, after: str) -> bool:
    """Whether a web or e-mail address continues from one line to the next."""
    last, first = before.rpartition(" ")[2], after.partition(" ")[0]
    if "://" in last or "www." in last.lower():
        return _continues_url(last, first)
    if "@" in last:
        return continues_domain(last, first)
    is_local_part = "@" in first and last == before and _EMAIL_LOCAL_PART.match(last) is not None
    return is_local_part and _EMAIL.match(first) is not None


def _continues_url(last: str, first: str) -> bool:
    if _URL.search(last) is None or last[-1] in ",;)>":
        return False
    return bool(_URL_OPEN_END.search(last) or _URL_PART.match(first))


def continues_domain(last: str, first: str) -> bool:
    """Whether the first word of a line completes the domain of the e-mail address that ends the line above."""
    start = _EMAIL_START.search(last)
    rest = _DOMAIN_REST.match(first)
    if start is None or rest is None or first.lower().startswith("www.") or first.startswith("@", rest.end()):
        return False
    domain = start.group().partition("@")[2]
    if first.startswith(".") or ("." not in domain and "." in rest.group().rstrip(".")):
        return True
    if domain.endswith((".uk.", ".com.")) and "." in rest.group().rstrip("."):
        return False  # the full stop ends a sentence, unlike that of "ambry.gov."
    return not _is_complete_domain(domain) and _is_complete_domain((domain + rest.group()).rstrip("."))


def _is_complete_domain(domain: str) -> bool:
    return "." in domain and domain.rpartition(".")[2].lower() in TOP_LEVEL_DOMAINS


_WELSH_STOP_WORDS = frozenset("y yr yn ac ar gan wedi bod fod oedd ei eu".split())
_ENGLISH_STOP_WORDS = frozenset("the of and to was were that by for with".split())


def welsh_words(text: str) -> int:
    """Count Welsh stop words less English ones. A text of a few sentences is in Welsh if this is above 0."""
    words = text.casefold().split()
    welsh = [word for word in words if word in _WELSH_STOP_WORDS]
    english = [word for word in words if word in _ENGLISH_STOP_WORDS]
    return len(welsh) - len(english)


def in_capitals(text: str) -> bool:
    """Whether nearly all letters of a text are upper case."""
    not_lower_case = text.encode("ascii", "replace").translate(None, _ASCII_LOWER_CASE)  # far quicker than counting
    if len(text) - len(not_lower_case) > MAX_LOWER_CASE_SHARE * len(text) or text == text.lower():
        return False
    letters = sum(map(str.isalpha, text))
    return letters > 1 and sum(map(str.isupper, text)) >= UPPER_CASE_SHARE * letters


def letters_of(text: str) -> str:
    """The letters and digits of a text in lower case, by which wordings are compared."""
    return "".join(filter(str.isalnum, text.casefold()))
