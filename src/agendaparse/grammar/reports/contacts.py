"""Telephone numbers and e-mail addresses."""

from collections.abc import Iterable
from dataclasses import dataclass

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.text import continues_domain

_MAX_NUMBER_CHARS = 30  # of a telephone number, or of its extension with the label

TELEPHONE_LABELS: tuple[str, ...] = (
    "telephone number", "telephone no", "telephone", "tel no", "tel", "phone", "direct dial/ext", "direct dial",
    "direct line", "direct", "dial", "ddi", "mobile", "mob", "ext", "extn", "extension", "ffôn", "rhif ffôn",
)  # fmt: skip
"""Labels before a telephone number."""

EMAIL_LABELS: tuple[str, ...] = ("e-mail address", "email address", "e-mail", "email", "e-bost", "ebost")
"""Labels before an e-mail address."""


@dataclass(frozen=True, slots=True)
class ContactDetail:
    """A telephone number or an e-mail address, with its offsets in the text."""

    value: str
    start: int
    end: int


_TELEPHONE = regex.compile(
    r"""
    (?<![\d/.\-£\#\p{L}])
    (?: \+44[ \-]?(?:\(0\)[ \-]?)?\d(?:[ \-]?\d){8,9}         # +44 (0) 1632 960111
      | \(0\d{2,5}\)[ \-]?\d(?:[ \-]?\d){4,7}                 # (01632) 960111
      | 0\d(?:[ \-]?\d){8,9}                                  # 01632 960111
    )
    (?![\d\-]|/\d{1,2}(?!\d)|[.,]\d)
    (?: [ ,/–-]*(?:extn?|extension|x)[ :.]*\d{2,6}\b          # ... ext. 204
      | \ ?\((?:extn?|extension|x)[ :.]*\d{2,6}\)             # ... (ext 204)
    )?
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_POSSIBLE_NUMBER = regex.compile(r"\d(?:[ \-]*\d|(?<=(?i:extn?)\W{1,3}\d))")  # two digits, or "Ext. 7"
_EXTENSION = regex.compile(
    r"""
    \b (?: ext (?:ension|n)? \b \.? ) (?: \s+ (?:no|number) \b \.? )?
    \s* [:.]? \s* (?P<number>\d{3,6}) \b  # "Ext. 204", "extension no: 4417"
    | \b (?: extn? \b \.? | extension (?=\ \d\d\)?$) )
      :? \ ? (?P<number>\d\d?) \b (?! [\ ./-]\d )  # "Ext. 12", but not "the extension 12 metres long"
    """,
    regex.IX,
)
BARE_EXTENSION: regex.Pattern[str] = regex.compile(r" (?P<number>(?!19|20)\d{4})$")
"""The end of "Ann Ash 4410", unless it may be a year. It is an extension only after an officer's label."""
_LABELLED = regex.compile(
    rf"""
    \b (?:{regex.any_of(TELEPHONE_LABELS)}) \b \.? \s* [:.]? \s*  # "Tel: 960111"
    (?:{regex.any_of(TELEPHONE_LABELS)})? \b \.? \s* [:.]? \s*    # "Tel: Direct line 960 111"
    (?P<number> \d [\d ]{{3,13}} \d ) (?! [\d/\-] | [.,]\d )      # not "Mobile 12000.50"
    """,
    regex.IX,
)
_EMAIL = regex.compile(r"(?<![\w.+\-])[\w][\w.+'’\-]{0,63}@[\w\-]{1,63}(?:\.[\w\-]{1,63}){1,5}")
_IN_DOMAIN = regex.compile(r"\S@[\w\-]*(?:\.[\w\-]+)*[.\-]?$")
_REST_OF_DOMAIN = regex.compile(r"\.?[\w\-]+(?:\.[\w\-]+)+|\.[a-z]{2,}\b")

_BROKEN = (  # the end of a line inside an address or a number, the start of the next, and their separator
    (_IN_DOMAIN, _REST_OF_DOMAIN, ""),
    (regex.compile(r"\d$"), regex.compile(r"\d{3,6}(?: \d{3,6})?[\])]?(?=[\s,;]|$)"), " "),
    (
        regex.compile(r"^(?:e-?mail\s*:?\s*)?[\w.+\-]*\w[.\-_]$", regex.I),
        regex.compile(r"[\w.+\-]+@[\w\-]+(?:\.[\w\-]+)+"),
        "",
    ),
)


def find_telephones(text: str) -> list[ContactDetail]:
    """Find telephone numbers in UK forms, as printed, and extensions ("Ext. 1234" gives "1234")."""
    if not _POSSIBLE_NUMBER.search(text):
        return []
    found = [
        ContactDetail(m.group().strip(), m.start(), m.start() + len(m.group().strip()))
        for m in _TELEPHONE.finditer(text)
    ]
    for pattern in (_LABELLED, _EXTENSION):
        for match in pattern.finditer(text):
            start, end = match.span("number")
            if not any(start < other.end and other.start < end for other in found):
                found.append(ContactDetail(match["number"], start, end))
    return sorted(found, key=lambda item: item.start)


def is_inside_telephone(text: str, offset: int) -> bool:
    """Whether an offset is inside a number. The "Ext:" in "01632 960111 Ext: 204" is, and so starts no new field."""
    numbers = _TELEPHONE.finditer(text, max(0, offset - _MAX_NUMBER_CHARS), offset + _MAX_NUMBER_CHARS)
    return any(number.start() < offset < number.end() for number in numbers)


def find_emails(text: str) -> list[ContactDetail]:
    """Find e-mail addresses; those broken over lines are found after `text.join_lines`."""
    if "@" not in text:
        return []
    return [
        ContactDetail(m.group().rstrip(".-"), m.start(), m.start() + len(m.group().rstrip(".-")))
        for m in _EMAIL.finditer(text)
    ]


def find_details(text: str) -> list[ContactDetail]:
    """Find the telephone numbers and e-mail addresses, in printed order."""
    return sorted((*find_telephones(text), *find_emails(text)), key=lambda detail: detail.start)


def join_broken_addresses[T](lines: Iterable[tuple[str, T]]) -> list[tuple[str, T]]:
    """Join the e-mail addresses and telephone numbers that are broken over two lines.

    Args:
        lines: The text of each line with its source.
    """
    joined: list[tuple[str, T]] = []
    for text, source in lines:
        if joined:
            for line_end, line_start, separator in _BROKEN:
                before, first_source = joined[-1]
                if line_end.search(before) and (rest := line_start.match(text)) is not None:
                    if line_end is _IN_DOMAIN and not continues_domain(before.split()[-1], text):
                        continue  # a website or a second address below a whole one
                    joined[-1] = (before + separator + rest.group(), first_source)
                    text = text[rest.end() :].strip()
        if text:
            joined.append((text, source))
    return joined
