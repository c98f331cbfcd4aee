"""Parse the number of an agenda item, a minute or a section of a report, and compare two such numbers.

These views of `labels.read_number` are generous. They are applied to text that is set as a heading or is alone in its
cell, and a number only counts once others continue its series.
"""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import starts_with_date
from agendaparse.grammar.numbers.figures import read_quantity
from agendaparse.grammar.numbers.labels import RANGE_SEPARATOR, Label, read_number

MAX_NUMBER_CHARS = 48  # how much of a text is searched for its number
MAX_ITEMS_TOGETHER = 12

_AFTER_REPEATED_NUMBER = regex.compile(r"(?:(?:\.0|:| [-–])?\s+|[.)]\s*)(?=\p{Lu})")
_IN_RANGE = r"(?:\p{Lu}{1,5}[./]?)?\d{1,5}(?:[./]\d{1,4}){0,2}"
_RANGE = regex.compile(
    rf"""
    (?i:(?:agenda\s+)?items?\s+|minutes\s+)?
    (?P<value> (?P<first>{_IN_RANGE}) (?: \.?(?:{RANGE_SEPARATOR})(?P<last>{_IN_RANGE}) ){{1,5}} )
    (?P<stop>[.:)])? (?:\s*[-–—])? (?:\s+(?=[\p{{Lu}}“"])|$)""",
    regex.VERBOSE,
)


def without_own_number(title: str, number: str | None) -> str:
    """A title without a second copy of its number: "2. Fees" under 2. In "2 Quay Road" it may be a house's."""
    if not number or not title.startswith(number):
        return title
    rest = title[len(number) :]
    mark = _AFTER_REPEATED_NUMBER.match(rest)
    if mark is None:
        return title
    may_be_house = number.isdecimal() and mark.group().isspace()
    may_be_initial = number.isalpha() and ")" not in mark.group()  # "A. Ash" under A
    shortened = rest[mark.end() :]
    return title if may_be_house or may_be_initial or _measures(number, shortened.split()[0]) else shortened


def _measures(number: str, word: str) -> bool:
    """Whether a number and a word are like those of "5 - Year Plan". A plural, such as "Minutes", is a title."""
    quantity = None if word.lower().endswith("s") else read_quantity(f"{number} {word}")
    return quantity is not None and quantity.unit is not None


def parse_number(text: str) -> Label | None:
    """Parse the number at the start of a heading.

    Examples: "21 : Apologies", "(112) Minutes", "No. 1 Minutes", "B1 Budget", "23/89/Plan Minutes", "XIV. Budget".
    A date in words is not a number.
    """
    number = read_number(text[:MAX_NUMBER_CHARS])
    if number is None or _is_stray_letter(number) or (number.value.islower() and number.value.isalpha()):
        return None  # "(a)" labels a clause
    return None if number.raw.isdecimal() and starts_with_date(text[:MAX_NUMBER_CHARS]) else number


def parse_lone_number(text: str) -> Label | None:
    """Parse a text that is only a number or the letter of a sub-item: "12.", "(a)", or "19.03.10" in its own cell."""
    text = text.strip()
    number = read_number(text) if 0 < len(text) <= MAX_NUMBER_CHARS else None
    return number if number is not None and number.end == len(text) and not _is_stray_letter(number) else None


def _is_stray_letter(number: Label) -> bool:
    """Whether a letter lacks the stop or bracket of a label: "Q: Why", "A - Z"."""
    return number.kind == "letter" and number.style in ("", ":")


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
    raw = match.group().strip()
    stop = match["stop"] or ""
    return Label(first.kind, match["value"], raw, match.end(), first.depth, stop, span=step + 1)


def step_between(before: Label, after: Label) -> int | None:
    """How far a series advances from one number to another.

    Returns:
        1 for the next number ("6" to "7", "6" to "6.1", "6.2" to "7", "12/24" to "13/24", "A3" to "B1"), more if
        numbers are skipped, 0 for the same number, less if it goes back, and None if they are not of one series.
    """
    shape = before.shape
    if shape != after.shape:
        return None
    if before.count is not None and after.count is not None:
        return after.count - before.count
    old, new = before.parts, after.parts
    if new[: len(old)] == old != new:  # a subdivision
        return max(1, new[len(old)])
    if len(old) == len(new) == 1 and old != new:  # most numbers
        return new[0] - old[0] - (before.span - 1)
    position = next((at for at, (a, b) in enumerate(zip(old, new, strict=False)) if a != b), None)
    if position is None:
        return 0
    step = new[position] - old[position] - (before.span - 1)
    rest = new[position + 1 :]
    unchanged = rest == old[position + 1 :]
    restarted = all(part <= 1 for part in rest) or position >= shape.count("#") - 1  # "6.2" to "7.3"
    carried_on = step == 1 and rest[-1:] == (old[-1] + 1,)  # "24/118" to "25/119"
    return step if unchanged or restarted or carried_on else None
