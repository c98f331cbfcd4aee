"""Parse the number of an agenda item, a minute or a section of a report, and compare two such numbers.

Unlike `labels.parse_label`, which must reject years and counts in any line, this is generous. It is applied to text
that is set as a heading or is alone in its cell, and a number only counts once others continue its series.
"""

from __future__ import annotations

from functools import lru_cache

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import starts_with_date
from agendaparse.grammar.numbers.examples import match_unusual_number
from agendaparse.grammar.numbers.labels import RANGE_SEPARATOR, Label, parse_label, roman_value

MAX_NUMBER_CHARS = 48  # how much of a text is searched for its number
MAX_ITEMS_TOGETHER = 12

_NUMBER = regex.compile(
    r"""
    (?: [*†\#]\s? | E\d?\s(?=\d{1,3}\.) )?          # a mark: *4 is a key decision, E1 4. is exempt
    (?P<word>(?i:(?:agenda\s+)?(?:item|eitem)|minute|min|cofnod|no|rhif)\b\.?\s*(?i:(?:no|number|rhif)\b\.?\s*)?)?
    (?P<open>[(\[])?
    (?P<value>
        (?:
            (?!(?:PART|NOTE|TABLE|PAGE|STAGE|PHASE|AREA|RULE|PLOT|UNIT|ANNEX)\b)
            \p{Lu}[\p{Lu}&]{0,5}\.?(?:[ ]-?)?       # PAR 14, C.12, O&S7
          | \p{Lu}\p{L}{0,5}[./\-]                  # Cab/12
        )?
        (?:\p{Lu}{1,5}[./\-])?                      # BC/PL/12
        \d{1,5}
        (?:
            (?:[ ]?\.|[/\-])\d{1,5}                 # 71.2.1, 24/25-118
          | [./\-]?\p{Lu}{1,5}[./\-]?\d{1,5}        # 23/CAB/12, 24PL7
          | [ ]?\(\d{1,4}(?:[/\-]\d{2,4})?\)        # 45(2023/24)
        ){0,4}
        (?:
            /\p{Lu}\p{L}{0,7}                       # 23/89/Plan
          | \.?\p{Ll} | \p{Lu}{1,3}                 # 5a, 12C
          | [ ]?\((?:\p{Ll}|[ivx]{2,4})\)           # 6(c), 6(ii)
          | [ ]?[.)][ ]?\(\p{Ll}\)(?=\.?$)          # 6. (c), with no title after it
        )??
      | (?P<roman>[IVXL]{1,7})                      # XIV
      | (?P<letter>\p{Lu})(?=[.)])                  # B.
    )
    (?(open)[)\]])(?:\s?[*†\#])?
    (?:
        \s?(?P<stop>[.:)]){1,3}(?:\s*[-–—])?(?:\s+(?!\(\p{Ll}\)\.?$)|$|(?=\p{Lu}\p{L}))   # 21 : Title, 21.Title
      | \s*(?P<dash>[-–—])(?:\s+|$)                                                       # 21 - Title
      | ,\s+(?=\p{Lu}) | (?<=[./\-]\d{1,5})(?=\p{Lu}\p{L}{2})                             # 21, Title; 24/21Title
      | \s+(?!\((?:\p{Ll}|[ivx]{2,4})\)) | $
    )
    """,
    regex.VERBOSE,
)
_IN_RANGE = r"(?:\p{Lu}{1,5}[./]?)?\d{1,5}(?:[./]\d{1,4}){0,2}"
_RANGE = regex.compile(
    rf"""
    (?i:(?:agenda\s+)?items?\s+|minutes\s+)?
    (?P<value> (?P<first>{_IN_RANGE}) (?: \.?(?:{RANGE_SEPARATOR})(?P<last>{_IN_RANGE}) ){{1,5}} )
    (?P<stop>[.:)])? (?:\s*[-–—])? (?:\s+(?=[\p{{Lu}}“"])|$)""",
    regex.VERBOSE,
)
_INNER_PUNCTUATION = regex.compile(r" (?=[-.])|[ .)]+(?=\(\p{Ll})")  # "FIN -12", "4 .1", "6. (c)"
_PLAIN = regex.compile(r"\d+(?:\.?\p{L}|\(\p{Ll}+\))?")
_DECIMAL = regex.compile(r"\d{1,4}(?:\.\d{1,3})+\p{Ll}?")


def parse_number(text: str) -> Label | None:
    """Parse the number at the start of a heading.

    Examples: "21 : Apologies", "(112) Minutes", "No. 1 Minutes", "B1 Budget", "23/89/Plan Minutes", "XIV. Budget".
    A date in words is not a number.
    """
    if (example := match_unusual_number(text)) is not None:
        return Label(_kind_of(example["value"]), example["value"], example.group().strip(), example.end(), 0)
    return _parse(text[:MAX_NUMBER_CHARS])


def parse_lone_number(text: str) -> Label | None:
    """Parse a text that is only a number or the letter of a sub-item: "12.", "(a)", or "19.03.10" in its own cell."""
    text = text.strip()
    if not 0 < len(text) <= MAX_NUMBER_CHARS:
        return None
    label = parse_label(f"{text} X") if text.strip("().").isalpha() else None
    label = label or parse_number(text)
    return label if label is not None and label.kind != "bullet" and label.end >= len(text) else None


def parse_range(text: str) -> Label | None:
    """Parse the numbers of items that are taken together: "22-24", "22 and 23". "24-25" may also be two years."""
    match = _RANGE.match(text, 0, MAX_NUMBER_CHARS)
    if match is None:
        return None
    first, last = parse_number(match["first"]), parse_number(match["last"])
    if first is None or last is None:
        return None
    step = last.parts[-1] - first.parts[-1] if last.value.isdecimal() else step_between(first, last)  # "24/056-058"
    if step is None or not 0 < step < MAX_ITEMS_TOGETHER:
        return None
    raw, stop = match.group().strip(), match["stop"] or ""
    return Label(first.kind, match["value"], raw, match.end(), first.depth, stop, span=step + 1)


@lru_cache(maxsize=4096)  # every reading of an outline asks for the same headings
def _parse(text: str) -> Label | None:
    match = _NUMBER.match(text)
    if match is None or (match["roman"] and not roman_value(match["value"])):
        return None
    value, raw = _INNER_PUNCTUATION.sub("", match["value"]), match.group().strip()
    if raw == value and value.isdecimal() and starts_with_date(text):
        return None
    kind = "roman" if match["roman"] else "letter" if match["letter"] else _kind_of(value)
    depth = {"letter": 1, "roman": 2, "decimal": value.count(".")}.get(kind, 0)
    return Label(kind, value, raw, match.end(), depth, "(" if match["open"] else match["stop"] or "")


def _kind_of(value: str) -> str:
    return "number" if _PLAIN.fullmatch(value) else "decimal" if _DECIMAL.fullmatch(value) else "reference"


def step_between(before: Label, after: Label) -> int | None:
    """How far a series advances from one number to another.

    Returns:
        1 for the next number ("6" to "7", "6" to "6.1", "6.2" to "7", "12/24" to "13/24", "A3" to "B1"), more if
        numbers are skipped, 0 for the same number, less if it goes back, and None if they are not of one series.
    """
    if before.shape != after.shape:
        return None
    if before.count is not None and after.count is not None:
        return after.count - before.count
    old, new = before.parts, after.parts
    if after.is_under(before):
        return max(1, new[len(old)])
    position = next((at for at, (a, b) in enumerate(zip(old, new, strict=False)) if a != b), None)
    if position is None:
        return 0
    step, rest = new[position] - old[position] - (before.span - 1), new[position + 1 :]
    unchanged = rest == old[position + 1 :]
    restarted = all(part <= 1 for part in rest) or before.shape.count("#") == 1  # "6.2" to "7.3" lacks two parts
    carried_on = step == 1 and rest[-1:] == (old[-1] + 1,)  # "24/118" to "25/119"
    return step if unchanged or restarted or carried_on else None
