"""Parse a target or a result. The whole text must be one figure, apart from a note in brackets."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.amounts import read_amount
from agendaparse.grammar.numbers.quantity import Bound, Quantity
from agendaparse.grammar.numbers.units import SCALE, SCALE_WORD, SCALE_WORDS, scales_in, unit_of
from agendaparse.grammar.text import fold
from agendaparse.grammar.values import parse_float

MAX_CHARS = 120

_BOUND_BEFORE: dict[str, Bound] = {
    **dict.fromkeys((">=", "=>", "≥", "at least", "minimum", "min", "no less than", "not less than"), ">="),
    **dict.fromkeys(("<=", "=<", "≤", "at most", "maximum", "max", "no more than", "not more than"), "<="),
    **dict.fromkeys(("greater than or equal to", "at or above", "no fewer than"), ">="),
    **dict.fromkeys(("less than or equal to", "at or below", "up to", "within"), "<="),
    **dict.fromkeys((">", "greater than", "more than", "higher than", "above", "over"), ">"),
    **dict.fromkeys(("<", "less than", "fewer than", "lower than", "below", "under"), "<"),
}
_BOUND_AFTER: dict[str, Bound] = {
    **dict.fromkeys(("+", "plus", "minimum", "or more", "or above", "or higher", "or over", "or greater"), ">="),
    **dict.fromkeys(("max", "maximum", "or less", "or fewer", "or below", "or lower", "or under"), "<="),
    **dict.fromkeys(("and above", "and over"), ">="),
    **dict.fromkeys(("and below", "and under"), "<="),
}
_UNITS = {
    **dict.fromkeys(("%", "per cent", "percent"), "%"),
    **dict.fromkeys(("seconds", "second", "secs", "sec"), "seconds"),
    **dict.fromkeys(("minutes", "minute", "mins", "min"), "minutes"),
    **dict.fromkeys(("hours", "hour", "hrs", "hr"), "hours"),
    **dict.fromkeys(("days", "day", "working days", "working day", "calendar days", "business days"), "days"),
    **dict.fromkeys(("weeks", "week", "wks"), "weeks"),
    **dict.fromkeys(("months", "month", "mths"), "months"),
    **dict.fromkeys(("years", "year", "yrs"), "years"),
    **dict.fromkeys(("kg", "kgs", "kilograms"), "kg"),
    **dict.fromkeys(("tonnes", "tonne"), "tonnes"),
}
_LETTER_UNITS = {"h": "hours", "m": "minutes", "s": "seconds"}  # clear only in pairs: "2m 30s"
_SMALLER_UNITS = {("minutes", "seconds"): 60, ("hours", "minutes"): 60, ("weeks", "days"): 7, ("years", "months"): 12}

_UNIT = regex.any_of(_UNITS)
_QUALIFIED = regex.compile(
    rf"""(?: (?:maintain|achieve|approx(?:imately)?|average|about|around|circa|c|~) \.?\ ? )?
    (?: (?:a\ )? (?P<before>{regex.any_of(_BOUND_BEFORE)}) \.? (?:\ of)? \ ? )?
    (?P<figure>.+?)
    (?: \ ? (?P<after>{regex.any_of(_BOUND_AFTER)}) )?
    (?: \ (?: per\ (?!cent)(?:1[0,]+\ ?)?(?:[a-z]+(?:\ [a-z]+)?)? | p\.?a | a\ year | annually | average | ytd )
      | (?<=kg|days) \ ?/\ ? [a-z]+                                                   # 110kg/hh
    )?
    (?: \ (?P<after>{regex.any_of(_BOUND_AFTER)}) )?""",
    regex.VERBOSE,
)
_FIGURE = regex.compile(
    rf"""(?P<amount> [-+£\ ]{{0,4}} [\d,.]++ (?<=\d) ) (?: \ ? (?P<scale>{SCALE_WORD}) )?
    (?: \ ? (?P<unit>{_UNIT})
      | \ (?P<counted> (?:[a-z]{{3,}}\ )? (?:[a-z]{{2,}}[^\W\ds]s|people|children|staff|fte) )     # "40 new homes"
    )?""",
    regex.VERBOSE,
)
_NOT_COUNTED = regex.compile(  # a change, a scale, a year's figures, or a measure that has no unit here
    rf"""\b(?: more | fewer | less | extra | additional | further | percentage | points | pts | onwards | levels
             | (?:hundred|thousand|[mb]illion)s? | pounds | figures | results | {_UNIT}
             | hectares | acres | miles | (?:kilo)?metres | litres | tons )\b""",
    regex.VERBOSE,
)
_TWO_UNITS = regex.compile(r"([0-9]+) ?([a-z]+),? ?(?:and )?([0-9]+) ?([a-z]+)")
_NOTE = regex.compile(r"(?<=[^£]) ?\((?P<note>[^()]*)\)")
_IN_BRACKETS = regex.compile(r"(£?)\(([^()]+)\)([a-z]*)")
_HEADER_UNIT = regex.compile(rf"(?:^|\(|\bin )({_UNIT})(?<=s|kg)(?:\)|$)")  # "Target (days)", but not "Target (year)"


def read_quantity(printed: str | None, header: str = "") -> Quantity | None:
    """Parse a figure with its unit and bound; None for several figures, a change ("10% reduction") or other words.

    Args:
        printed: The text of a cell: "At least 95%", "£1.2m (forecast)", "2 mins 30 secs".
        header: The header of its column, which gives the unit and scale of a figure without its own: "Target £000".
    """
    if not printed or len(printed) > MAX_CHARS:
        return None
    text = fold(printed)
    if (note := _NOTE.search(text)) and names_unit_of_figures(note["note"]) and " " not in note["note"]:
        header = note["note"]  # "120 (£000)"
    match = _QUALIFIED.fullmatch(_NOTE.sub("", text).rstrip(" .*†"))
    if match is None or (match["before"] and match["after"]):
        return None
    figure = match["figure"]
    quantity = _time_in_two_units(figure) or _negative_money(figure, header) or _single_figure(figure, header)
    if quantity is None:
        return None
    return quantity._replace(bound=_BOUND_BEFORE.get(match["before"]) or _BOUND_AFTER.get(match["after"]))


def names_unit_of_figures(header: str) -> bool:
    """Whether a header gives a unit or a scale."""
    return bool(_header_unit(header) or scales_in(header))


def _header_unit(header: str) -> str | None:
    if unit := unit_of(header):
        return "£" if unit in SCALE else unit
    match = _HEADER_UNIT.search(fold(header))
    return _UNITS[match[1]] if match else None


def _time_in_two_units(text: str) -> Quantity | None:
    """A time such as "2 mins 30 secs", in the smaller unit."""
    match = _TWO_UNITS.fullmatch(text)
    if match is None:
        return None
    larger, smaller = (_UNITS.get(word) or _LETTER_UNITS.get(word, "") for word in (match[2], match[4]))
    factor = _SMALLER_UNITS.get((larger, smaller))
    first, second = parse_float(match[1]), parse_float(match[3])
    if factor is None or first is None or second is None:
        return None
    return Quantity(first * factor + second, smaller)


def _negative_money(text: str, header: str) -> Quantity | None:
    """Money in brackets is negative. Any other figure in brackets may only be provisional, or last year's."""
    match = _IN_BRACKETS.fullmatch(text)
    quantity = _single_figure("".join(match.groups()), header) if match else None
    return Quantity(-abs(quantity.number), "£") if quantity and quantity.unit == "£" else None


def _single_figure(text: str, header: str) -> Quantity | None:
    match = _FIGURE.fullmatch(text)
    amount = read_amount(match["amount"]) if match else None
    if match is None or amount is None or _NOT_COUNTED.search(match["counted"] or ""):
        return None
    unit = amount.unit or _UNITS.get(match["unit"])
    if match["unit"] or match["counted"]:
        header = ""
    unit = unit or _header_unit(header)
    if match["scale"] == "m" and not (unit or match["counted"]):
        return None  # millions, metres or minutes
    scales = {SCALE_WORDS[match["scale"]]} if match["scale"] else scales_in(header)
    if len(scales) > 1 or None in scales:
        return None
    factor = next((SCALE[scale] for scale in scales if scale), 1)
    return Quantity(float(f"{amount.number * factor:.15g}"), unit)  # rounded, so that 8.13 million is a whole number
