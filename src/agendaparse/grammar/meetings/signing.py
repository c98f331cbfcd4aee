"""The words of the lines on which minutes are signed and dated."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.names.parse import parse_standalone_name
from agendaparse.grammar.names.titles import PRESIDER, VICE

MAX_SIGNING_CHARS = 260  # of a line with its dots

_BLANK = regex.compile(r"(?:__|[.…]{2}…|[.…]…[.…]|…\.\.|\.{4}|-{4}|(?:\. ){4})[._…\- ]*+")
_SIGNED = r"(?:signed|signature|llofnod\w*|arwyddwyd)"
_DATED = r"(?:dated?|dyddiad)"
_OFFICE = rf"(?:{VICE}?(?:{PRESIDER})|clerk)"
_WITHOUT_BLANK = regex.compile(
    rf"""
      {_SIGNED} \s* (?: [:(] | $ | {_DATED}\b )  # "Signed: A Ash", but not "Signed by the Chair"
    | {_OFFICE} [:\s]+ {_DATED} (?: : | $ )      # "CHAIR: DATED:"
    """,
    regex.IX,
)
_LABEL = regex.compile(
    rf"""
    \b(?: {_SIGNED} (?:\ (?:by|of))?                                          # Signed by
        | (?: (?:approved|confirmed)\ )? as\ an?\ (?:\w+\ ){{1,3}}record      # as a true record
          (?:\ of\ the\ meeting)?
        | {_DATED} (?:\ of\ signing)?
        | initial(?:s|led) | print\ name
        | (?: (?:the|town|parish|presiding|deputy)\ )? {_OFFICE} (?:['’]s)?          # Town Mayor
          (?: (?:,|\ of|\ to)? (?:\ the)? (?-i:\ \p{{Lu}}[\p{{L}}'’-]*){{0,4}}
              \ (?:council|committee|meeting) )?                              # Chair, Orle Parish Council
    )\b""",
    regex.IX,
)
_SIGNED_WITH_BLANK = regex.compile(rf"{_SIGNED}[^._…]{{0,80}}{_BLANK.pattern}(?:{_DATED}.{{0,60}})?", regex.IGNORECASE)
# Dots between two texts: "Chair ...... Ann Ash", but not "Signed ...... Chair" or "Chair ______ Ann Ash".
_LEADER = regex.compile(rf"(?!{_SIGNED})(?P<date>{_DATED})?[^._…]+(?!_){_BLANK.pattern}[^._…]+", regex.IGNORECASE)
_PART_OF_BLANK_DATE = regex.compile(r"\b(?:this|day of|(?:19|20)\d\d)\b")  # "this ____ day of ______ 2030"


def has_blank(text: str) -> bool:
    """Return whether a text has a ruled or dotted line to write on."""
    may_have = "__" in text or ".." in text or "…" in text or "--" in text or ". . ." in text
    return may_have and _BLANK.search(text) is not None


def starts_signature(text: str) -> bool:
    """Return whether a text is a line to sign or date on: "Chair ______ Dated ______", "...... 4 June 2030"."""
    if not (has_blank(text) or _WITHOUT_BLANK.match(text)) or not may_be_in_signature(text):
        return False
    leader = _LEADER.fullmatch(text)  # the dots may lead to a value: "Chair ...... Ann Ash", "Date ...... 4 June"
    return leader is None or not (leader["date"] or _other_words(text))


def may_be_in_signature(text: str) -> bool:
    """Return whether a text has only blanks, their labels, a date, and the name and office of the signer."""
    if len(text) > MAX_SIGNING_CHARS:
        return False
    if _SIGNED_WITH_BLANK.fullmatch(text):  # "Signed on behalf of the trustees ______"
        return True
    rest = _other_words(text)
    if _BLANK.search(text) and rest.istitle() and rest.isalpha():  # "______ Mayor Ash"
        return True
    return not rest or parse_standalone_name(rest) is not None


def labels_signature(text: str) -> bool:
    """Return whether a line of a signature says what its blank is for. A blank alone may be the rule above a total."""
    return _LABEL.search(_BLANK.sub(" ", text)) is not None or bool(_BLANK.match(text) and find_dates(text))


def _other_words(text: str) -> str:
    text = _BLANK.sub(" ", text)
    for date in find_dates(text):
        text = text.replace(date.raw, " ")
    return _LABEL.sub(" ", _PART_OF_BLANK_DATE.sub(" ", text)).strip(" .…,:;/()-–")
