"""Patterns derived from a profile's examples of item numbers and headings.

The number of an example ends with the first word that has a digit, and any further digits and punctuation. Other items
may differ from it in their digits, and in capitals that are joined to them:

    "Matter 12: Budget"   matches "Matter 3: ..." and "MATTER 104: ...", with the values "3" and "104"
    "PL/7 of 2024"        matches "CAB/31 of 2025 ...", with the value "CAB/31 of 2025"

An example that has no digit in its first three words is a title.
"""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.vocabulary import active, cached

_EXAMPLE = regex.compile(
    r"""
    (?! (?:\p{L}{1,20}\ ){1,2} \(\d[\d.:]*+(?!\)) )          # not "Close (9.40 pm)"
    (?! (?:\p{L}{1,20}\ ){1,2} (?:19|20)\d\d $ )             # not "Budget 2031"
    (?P<prefix> (?:[^\d\s]{0,20}+\ ){0,2}? [^\d\s]{0,20}? )  # "Matter ", "§", "["
    (?P<value>
        (?: \b (?!ITEM|NO\b|MIN\b) [\p{Lu}&]{1,4} \.?\  )?   # "PAR " is a part of the number
        (?:\p{L}{1,8}[./\-]){0,3} \p{Lu}{0,6} \d++           # "PL/7", "B7"
        (?: (?: \ ?[/~_]\ ? | [.:\-] | \ of\  ) \p{Lu}*\d+ | /\p{L}+ )*      # "7/24", "7 of 2024", "7/Plan"
    )
    \p{Ll}? (?P<suffix> (?: \ ?[^\w\s"'“‘(£]+ )* )           # ":", "]", " -"
    """,
    regex.VERBOSE,
)
_TOKEN = regex.compile(
    r"""  (?P<digits> \d+ )
        | (?P<code> \p{Lu}{1,8} (?= [./\-]? \d ) )  # the letters of "FC/12" or "PL7"
        | (?P<space> \  )
        | (?P<dash> [-–—] )
        | .                                         # any other character stands for itself
    """,
    regex.VERBOSE,
)
_PLAIN_NUMBER = regex.compile(r"[\d.]{1,12}\p{Ll}?[.:)]?\s*")
_ANY = {"digits": r"\d{1,5}", "code": r"\p{Lu}{1,6}", "space": r"\s*", "dash": "[-–—]"}


def match_example_number(text: str) -> regex.Match[str] | None:
    """Match a number in the form of an example at the start of a text. The group `value` is the number itself."""
    if not active().item_examples:
        return None
    return next(filter(None, (pattern.match(text) for pattern in _number_patterns())), None)


def match_unusual_number(text: str) -> regex.Match[str] | None:
    """Like `match_example_number`, but not for "7." or "7.1", which could also be years or times."""
    match = match_example_number(text)
    return None if match is None or _PLAIN_NUMBER.fullmatch(match.group()) else match


def example_title(example: str) -> str:
    """An example without its number."""
    return example[number.end() if (number := _EXAMPLE.match(example)) else 0 :].strip()


@cached(maxsize=16)
def _number_patterns() -> list[regex.Pattern[str]]:
    examples = filter(None, map(_EXAMPLE.match, active().item_examples))
    return [_pattern(example) for example in sorted(examples, key=lambda example: -example.end())]


def _pattern(example: regex.Match[str]) -> regex.Pattern[str]:
    prefix, value, suffix = (_generalised(example[part]) for part in ("prefix", "value", "suffix"))
    end = rf"{suffix}(?!\d)" if suffix else r"[.:]?(?!\S)"
    return regex.compile(rf"(?i:{prefix})(?P<value>{value}\p{{Ll}}?){end}\s*")


def _generalised(text: str) -> str:
    return "".join(_ANY.get(token.lastgroup or "") or regex.escape(token.group()) for token in _TOKEN.finditer(text))
