"""What the other cells of a scorecard's row say about a figure: its unit, and whether less of it is better."""

from collections.abc import Mapping

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.figures import names_unit_of_figures, read_quantity
from agendaparse.grammar.numbers.quantity import Quantity
from agendaparse.grammar.tables.columns import POLARITY_HEADER, ColumnRole, column_role, header_words
from agendaparse.grammar.tables.indicator_values import split_status, split_tolerance
from agendaparse.grammar.text import fold

MAX_THRESHOLD_RATIO = 2  # of a target to a threshold below it. A smaller figure is a margin: "85%" with "4%"

_UNIT_HEADER = regex.compile(r"units?(?: of measure(?:ment)?)?")
_POLARITY_HEADER = regex.compile(  # not verbose, because `POLARITY_HEADER` has literal spaces
    rf"{POLARITY_HEADER}"
    r"|^good (?:performance|is|to be)|^what is good|^aim(?: to)?$"  # "good to be", "aim"
    r"|^(?:high|low|bigg|small)\w* ?(?:or|/) ?(?:high|low|bigg|small)"  # "higher or lower is better"
)
_LOWER = r"low(?:er)?|smaller|less|minimise|down(?:wards?)?|(?:decreas|reduc)(?:e|ing)"
_HIGHER = r"high(?:er)?|bigger|more|maximise|up(?:wards?)?|increas(?:e|ing)"
_SIDE = rf"(?:(?P<lower>{_LOWER})|{_HIGHER})"
_POLARITY_VALUE = regex.compile(rf"{_SIDE}|(?P<lower>[l↓▼⬇])|[h↑▲⬆]")
_STATED_POLARITY = regex.compile(rf"\b{_SIDE} is (?:better|good|best)\b|(?:^|\()(?:aim to|good to be) {_SIDE}(?:$|\))")
_THRESHOLD_HEADER = regex.compile(r"floor|threshold|intervention", regex.IGNORECASE)


def read_figure(printed: str | None, role: ColumnRole, cells: Mapping[str, str]) -> Quantity | None:
    """Parse a figure in the unit that the header of its column gives, or else a column of units.

    Args:
        printed: The figure as printed.
        role: What it is, which decides between columns that have the same text.
        cells: The headers and texts of its row.
    """
    if not printed:
        return None
    row_unit = next((text for header, text in cells.items() if _UNIT_HEADER.fullmatch(header_words(header))), "")
    headers = _headers_above(printed, role, cells) or [""]
    readings = {read_quantity(printed, header if names_unit_of_figures(header) else row_unit) for header in headers}
    return readings.pop() if len(readings) == 1 else None


def _headers_above(printed: str, role: ColumnRole, cells: Mapping[str, str]) -> list[str]:
    """The headers of the columns that a figure may have come from."""
    headers = [
        header
        for header, text in cells.items()
        if printed in text and printed in (text, split_status(text)[0], *split_tolerance(text, headed=True))
    ]
    return [header for header in headers if column_role(header) == role] or headers


def is_lower_better(target: str | None, tolerance: str | None, cells: Mapping[str, str]) -> bool | None:
    """Whether a lower result is better, by the row's words, else its target's bound, else the side of its threshold."""
    stated = {_stated_polarity(header, text) for header, text in cells.items()} - {None}
    if stated:
        return stated.pop() if len(stated) == 1 else None
    aim = read_figure(target, "target", cells)
    if aim is None:
        return None
    if aim.bound:
        return aim.bound in ("<", "<=")
    threshold = _threshold(tolerance, aim, cells) if tolerance else None
    return None if threshold is None or threshold == aim.number else threshold > aim.number


def _stated_polarity(header: str, text: str) -> bool | None:
    """Read "Smaller is better" in any cell, "Low" under "Polarity", or "Yes" under "Lower is better"."""
    header = header_words(header)
    text = fold(text)
    if text in ("yes", "no") and (question := _STATED_POLARITY.fullmatch(header)):
        return bool(question["lower"]) == (text == "yes")
    match = _STATED_POLARITY.search(text)
    if match is None and _POLARITY_HEADER.search(header):
        match = _POLARITY_VALUE.fullmatch(text)
    return bool(match["lower"]) if match else None


def _threshold(tolerance: str, target: Quantity, cells: Mapping[str, str]) -> float | None:
    """The worst result that is tolerated; None if the tolerance may be a margin on either side of the target."""
    limit = read_figure(tolerance, "tolerance", cells)
    if limit is None or target.number <= 0:
        return None
    if tolerance.startswith("+") or limit.number < 0:
        return target.number + limit.number
    if limit.unit != target.unit:
        return None
    labels = (f"{header} {cells[header]}" for header in _headers_above(tolerance, "tolerance", cells))
    is_level = any(map(_THRESHOLD_HEADER.search, labels)) or MAX_THRESHOLD_RATIO * limit.number > target.number
    return limit.number if is_level else None
