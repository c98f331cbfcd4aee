"""Row references: split from titles, and corrected where the sequence shows a typing error."""

from collections.abc import Sequence
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.pages import STAMP_WORDS
from agendaparse.grammar.values import parse_int

_PREFIX_AND_NUMBER = regex.compile(r"(?P<prefix>(?:\p{L}[\p{L} ./_-]*?)?[ .:/_-]*(?:\d+\.)*)(?P<number>\d+)\.?")
_NUMBERED = regex.compile(
    r"""(?:
          (?P<ref>\p{Lu}{1,6}(?:[ /-]\p{Lu}{1,4})?[ ._/-]?\d+(?:[._/-]\d+)*\p{L}?)[.:]?     # KPI 4, CS-01a
        | (?P<ref>\p{Lu}{1,6}\ (?i:ref)[.:]?\ ?\d+(?:[._/-]\d+)*\p{L}?)[.:]?                # HP Ref 4
        | (?i:ref(?:erence)?(?:\.?\ no)?)[.:\ ]{1,3}
            (?P<ref>(?:\p{Lu}{1,6}[ ._/-]?)?\d+(?:[._/-]\d+)*\p{L}?)[.:]?                   # Ref: HP4
        | (?P<ref>\d+(?:\.\d+)+\p{L}?)[.:]?                                                 # 1.2
        | (?P<ref>\d{1,3}\.?\ ?\(?\p{L})\)                                                  # 1. A)  2(b)
        | (?P<ref>\d{1,3}\.\p{L})[.:]?                                                      # 1.a
        | \(?(?P<ref>\d{1,3}\p{L}?|\p{L}|[ivx]{2,5})[.):]                                    # 3.  (3)  b)  iv.
        | (?P<ref>\d{1,3}\p{Ll})(?=\ \p{Lu})                                                # 3a
        | (?P<ref>\d{1,3})(?=\ [-–—]\ \p{Lu})                                               # 3 - Flood
        | (?P<ref>(?:Action|Risk|Recommendation|Rec|Measure|Indicator|Milestone|Project|Option)
            \ \d+(?:\.\d+)*\p{L}?)[.:]?                                                     # Action 3:
    )\s*[-–—:]?\s+(?P<title>(?:[\p{L}%#£]|(?<=:\ )\d).+)""",
    regex.DOTALL | regex.VERBOSE,
)
NUMBERED_SHARE = 0.7  # of the titles must begin with a reference; one alone may be a name such as "A20 junction"
_STAMP = regex.compile(rf"\b{STAMP_WORDS}\s*\d+[a-z]?\b", regex.IGNORECASE)
_SUBDIVIDED = regex.compile(r"\d(?:\p{L}|[ .]?\(\p{L}{1,3}\)|[ .]\p{Ll})\.?$")  # "2.2a", "4 (ii)"
_MISREAD_DIGITS = str.maketrans("ilI|OoZSsB", "1111002558")  # the letters that OCR gives for digits
_DIGITS = regex.compile(r"\d+")
_WELL_FORMED = regex.compile(r"\w+(?:(?: ?[./:&-] ?| )\w+)*(?: ?\(\d+\))?\.?")  # "H&S/2.3", "PI (3)"; not "MP 7.,4"


class _Ref(NamedTuple):
    prefix: str
    number: int


def split_refs(rows: Sequence[tuple[str, str | None]]) -> list[tuple[str | None, str]]:
    """Split the references from titles such as "KPI 4 - Lamps lit"; empty unless most titles have one.

    Args:
        rows: The title and the group of each row. Numbers may restart in each group.
    """
    matches = [_NUMBERED.fullmatch(title) for title, _ in rows]
    distinct = {(match["ref"], group) for match, (_, group) in zip(matches, rows, strict=True) if match}
    if len(distinct) < NUMBERED_SHARE * sum(bool(title) for title, _ in rows):
        return []
    pairs = zip(matches, rows, strict=True)
    return [(_tidy(match["ref"]), match["title"]) if match else (None, title) for match, (title, _) in pairs]


def _tidy(ref: str) -> str:
    """Close up "1. A" to "1.A", and restore the bracket of "2(b"."""
    ref = ref.replace(". ", ".")
    return f"{ref})" if "(" in ref else ref


def repair_refs(rows: Sequence[tuple[str, str | None]]) -> list[str | None]:
    """The references of a table's rows, without a final full stop; None for an empty one.

    A reference that does not have the table's usual format is corrected if its neighbours in the group leave only one
    possibility and it looks like a damaged copy of that. It never becomes the reference of another row of the group.

    Args:
        rows: The printed reference and the group of each row.
    """
    texts = [" ".join(_STAMP.sub(" ", text).split()) for text, _ in rows]
    parsed = _in_usual_format(texts)
    groups = [group for _, group in rows]
    refs: list[str | None] = [text.rstrip(".") or None for text in texts]
    for index, text in enumerate(texts):
        neighbours = (n for n in (index - 1, index + 1) if 0 <= n < len(rows) and rows[n][1] == rows[index][1])
        expected = [_Ref(ref.prefix, ref.number + index - n) for n in neighbours if (ref := parsed[n]) is not None]
        if parsed[index] is not None or _SUBDIVIDED.search(text):
            continue
        repaired = _only_possibility(text, expected)
        if repaired is not None and (repaired, rows[index][1]) not in zip(parsed, groups, strict=True):
            parsed[index] = repaired
            refs[index] = f"{repaired.prefix}{repaired.number}"
    return refs


def _in_usual_format(texts: Sequence[str]) -> list[_Ref | None]:
    """Parse the references that have the commonest format, such as "KPI #.#"; None for the others."""
    matches = [_PREFIX_AND_NUMBER.fullmatch(text) for text in texts]
    formats = [_DIGITS.sub("#", match["prefix"]).casefold() if match else None for match in matches]
    usual = max(filter(None, formats), key=formats.count, default=None)
    return [
        _Ref(match["prefix"], number)
        if match and ref_format == usual and (number := parse_int(match["number"])) is not None
        else None
        for match, ref_format in zip(matches, formats, strict=True)
    ]


def _only_possibility(text: str, expected: Sequence[_Ref]) -> _Ref | None:
    """The one reference expected by the neighbours that agrees with the text. A missing one needs both neighbours."""
    fitting = {ref for ref in expected if ref.number > 0 and _may_be_damaged(text, ref)}
    return fitting.pop() if len(fitting) == 1 and (text or len(expected) == 2) else None


def _may_be_damaged(text: str, ref: _Ref) -> bool:
    """Whether a text may be a damaged copy of a reference. "LPI 3" in the place of "KPI 3" is another reference."""
    numbers = _DIGITS.findall(text)
    if not numbers:
        return _may_lack_number(text, ref)
    if numbers[-1] != str(ref.number):
        return False
    if _glyphs(text) == _glyphs(f"{ref.prefix}{ref.number}"):
        return True
    shorter, longer = sorted(("".join(filter(str.isalpha, part)) for part in (text, ref.prefix)), key=len)
    if shorter not in longer:
        return False
    if not _WELL_FORMED.fullmatch(text):
        return True
    # A stamp over a reference damages both its letters and its section: "S 25.9" or "CS Pa.9" for "CS 1.9".
    section = _DIGITS.findall(ref.prefix)
    return 0 < len(shorter) < len(longer) and bool(section) and numbers[:-1] != section


def _glyphs(text: str) -> str:
    """The letters and digits of a text, in a form that is the same for those that OCR confuses: "KPl3", "KPI 3"."""
    return "".join(filter(str.isalnum, text.translate(_MISREAD_DIGITS)))


def _may_lack_number(text: str, ref: _Ref) -> bool:
    """Whether a text without digits may be this reference: "HP" for "HP 4", or "Ai" for "A1", but not "New"."""
    if text.casefold() in ref.prefix.casefold():
        return True
    number = text.removeprefix(ref.prefix).translate(_MISREAD_DIGITS)
    return text.startswith(ref.prefix) and number == str(ref.number)
