"""The numbers in a scorecard cell, separated from a status, an arrow or a tolerance printed with them."""

from collections.abc import Iterable
from itertools import groupby, pairwise

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.actions.task_verbs import PAST_VERB
from agendaparse.grammar.sentences import has_finite_verb, without_brackets
from agendaparse.grammar.tables.status import ARROWS, STATUS_SYMBOLS, StatusText, is_progress, read_status
from agendaparse.grammar.values import has_digits, parse_float
from agendaparse.grammar.vocabulary import cached

MIN_TICKS = 4  # on the axis of a chart

_NUMBER = r"[-+−<>≤≥]?\s?£?\d(?:[\d,.:]{0,16}\d)?(?:\s?%|[kmb]n?\b)?"
_UNIT = r"(?:\ (?:working\ )?(?:days?|weeks?|hours?|min(?:ute)?s?|sec(?:ond)?s?|kg|tonnes))?"
_VALUE_THEN_STATUS = regex.compile(
    rf"(?P<value>{_NUMBER}{_UNIT})[\s,(–-]{{0,4}}(?P<status>\p{{L}}[^\d]{{0,40}}?)\)?", regex.IX
)
_STATUS_THEN_VALUE = regex.compile(
    rf"(?P<status>\p{{L}}[^\d]{{0,40}}?)[\s,:(]{{1,4}}(?P<value>{_NUMBER}{_UNIT})\)?", regex.IX
)
_TOLERANCE = regex.compile(
    r"""(?P<target>\D{0,20}\d.{0,30}?)[\s,;/(]{0,4}
    (?:
          \b(?:floor(?:\ standard)?|tolerance|threshold|min(?:imum)?|intervention)\b    # 97%, Floor: 90%
          [\s:=]*(?P<tolerance>\W{0,4}\d[^()]{0,20}?)
        | (?P<tolerance>(?:±|\+\s?/\s?[-–−])\s?\d[^()]{0,20}?)(?:\ tolerance)?               # 95% (±2%)
        | \((?P<tolerance>\d[^()]{0,20}?)\ (?:floor|tolerance)                               # 95% (2% tolerance)
    )\)?""",
    regex.IX,
)
_TWO_NUMBERS = regex.compile(rf"(?P<target>{_NUMBER})\ ?[(/\ ]\ ?(?P<tolerance>{_NUMBER})\)?", regex.IX)
_QUANTITY = regex.compile(r"(?P<money>£?)(?P<number>\d[\d,]{0,16}(?:\.\d{1,6})?) ?(?P<share>%?)")
_ONLY_QUANTITY = regex.compile(rf"{_NUMBER}(?:{_UNIT}|\ (?:months?|years?|million))", regex.IX)  # "£1.2 million"
_LAST_WORD = regex.compile(r"\p{L}{3}\.$")  # "trained.", but not "p.a."
_PROGRESS = regex.compile(
    rf"""\ (?: (?!estimated|projected) {PAST_VERB}                           # "34 trained"
             | built | complete | done | paid | sold | spent | taken         # "40% complete"
             | remain(?:s|ing)? | outstanding | overdue | still              # "12 still to do"
             | so\ far | to\ date | in\ (?:place|use) | now )\b              # "38% so far"
    """,
    regex.VERBOSE,
)
_SYMBOLS = "".join({*ARROWS, *STATUS_SYMBOLS, *"●⬤■★◆"} - {"="})
MAX_UNMARKED_RATIO = 1.3  # between a percentage and one that is printed without its sign
MAX_LENGTH = 60  # characters of a cell that holds a number and its status


@cached(maxsize=2048)  # several rules read each cell
def split_status(text: str) -> tuple[str, StatusText | None]:
    """Separate a number from the status or symbol beside it: "96.1% GREEN", "89% (Amber)", "Red 12", "71% ▼"."""
    if len(text) > MAX_LENGTH or not any(map(str.isdecimal, text)):
        return text, None
    text = text.strip(f" {_SYMBOLS}")
    if not any(map(str.isalpha, text)):
        return text, None
    match = _VALUE_THEN_STATUS.fullmatch(text) or _STATUS_THEN_VALUE.fullmatch(text)
    status = read_status(match["status"], leading=False) if match else None
    if match is None or status is None or status.status is None:
        return text, None
    if status.strength == "letter" and not (match["status"].isupper() and " " in text.replace("(", " ")):
        return text, None  # "250g", "3A"
    if is_progress(status, match["value"]):
        return text, None
    return match["value"], status


def is_quantity(text: str) -> bool:
    """Whether a text is only a figure with a unit of measurement: "12 working days", but not "12 new homes"."""
    return _ONLY_QUANTITY.fullmatch(text) is not None


def is_sentence(text: str) -> bool:
    """Whether a cell has a verb or a full stop, whatever it starts with: "40 are in place", "34 trained."."""
    if " " not in text or is_quantity(text.removesuffix(".")):
        return False
    return has_finite_verb(text) or _LAST_WORD.search(text) is not None


def states_progress(text: str) -> bool:
    """Whether a cell says what became of a figure: "34 trained", "38% so far"."""
    return has_digits(text) and _PROGRESS.search(without_brackets(text)) is not None


def are_comparable(figure: str, other: str, ratio: float) -> bool:
    """Whether two figures are both money, both percentages or both plain, and are within a ratio of each other."""
    first, second = _QUANTITY.search(figure), _QUANTITY.search(other)
    if first is None or second is None or first["money"] != second["money"]:
        return False
    low, high = sorted(parse_float(match["number"].replace(",", "")) or 0.0 for match in (first, second))
    return high <= (ratio if first["share"] == second["share"] else MAX_UNMARKED_RATIO) * max(low, 1.0)


def split_tolerance(target: str, *, headed: bool = False) -> tuple[str, str | None]:
    """Separate a target from the floor or tolerance printed with it: "97%, Floor: 90%" gives "97%" and "90%".

    Args:
        target: The text of the target's cell.
        headed: Whether the header names both ("Target (Floor)"), so that a second number needs no label.
    """
    if len(target) > MAX_LENGTH:
        return target, None
    match = _TOLERANCE.fullmatch(target) or (_TWO_NUMBERS.fullmatch(target) if headed else None)
    return (match["target"], match["tolerance"].strip()) if match else (target, None)


def is_axis(text: str) -> bool:
    """Whether a text has the evenly spaced numbers of a chart's axis: "100 75 50 25 0"."""
    if text.count(" ") < MIN_TICKS - 1:
        return False
    runs = groupby(map(_QUANTITY.fullmatch, text.split()), bool)  # "Q1 10 Q2 20" has results
    return any(_has_even_steps(filter(None, run)) for _, run in runs)


def _has_even_steps(matches: Iterable[regex.Match[str]]) -> bool:
    numbers = [parse_float(match["number"].replace(",", "")) or 0.0 for match in matches]
    steps = (round(second - first, 6) for first, second in pairwise(numbers))
    return any(step and len(list(equal)) >= MIN_TICKS - 1 for step, equal in groupby(steps))
