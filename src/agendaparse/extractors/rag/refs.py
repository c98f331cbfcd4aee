"""Row references: split from titles, and corrected where the sequence shows a typing error."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.values import parse_int

_FORM = regex.compile(r"(?P<head>(?:\p{L}[\p{L} ./_-]*?)?[ .:/_-]*(?:\d+\.)*)(?P<last>\d+)\.?")
_NUMBERED = regex.compile(
    r"""(?:
          (?P<ref>\p{Lu}{1,6}(?:[ /-]\p{Lu}{1,4})?[ ._/-]?\d+(?:[._/-]\d+)*\p{L}?)[.:]?     # KPI 4, CS-01a
        | (?P<ref>\d+(?:\.\d+)+\p{L}?)[.:]?                                                 # 1.2
        | (?P<ref>\d{1,3}\.?\ ?\(?\p{L})\)                                                  # 1. A)  2(b)
        | (?P<ref>\d{1,3}\.\p{L})[.:]?                                                      # 1.a
        | \(?(?P<ref>\d{1,3}\p{L}?|\p{L}|[ivx]{2,5})[.):]                                    # 3.  (3)  b)  iv.
        | (?P<ref>\d{1,3}\p{Ll})(?=\ \p{Lu})                                                # 3a
        | (?P<ref>(?:Action|Risk|Recommendation|Rec|Measure|Indicator|Milestone|Project|Option)
            \ \d+(?:\.\d+)*\p{L}?)[.:]?                                                     # Action 3:
    )\s*[-–—:]?\s+(?P<title>[\p{L}%#£].+)""",
    regex.DOTALL | regex.VERBOSE,
)
NUMBERED_SHARE = 0.7  # of the titles must begin with a reference; one alone may be a name such as "A20 junction"
_STAMP = regex.compile(r"\b(?:page|agenda item|tudalen)\s*\d+[a-z]?\b", regex.IGNORECASE)
_FIGURES = regex.compile(r"\d+")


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
    return [(_tidy(one["ref"]), one["title"]) if one else (None, title) for one, (title, _) in pairs]


def _tidy(ref: str) -> str:
    """Close up "1. A" to "1.A", and restore the bracket of "2(b"."""
    return ref.replace(". ", ".") + ")" * ("(" in ref)


def repair_refs(rows: Sequence[tuple[str, str | None]]) -> list[str | None]:
    """The references of a table's rows, without a final full stop; None for an empty one.

    A reference that does not have the table's usual format is corrected if its neighbours in the group leave only one
    possibility and its last number agrees with that.

    Args:
        rows: The printed reference and the group of each row.
    """
    texts = [" ".join(_STAMP.sub(" ", text).split()) for text, _ in rows]
    forms = [_FORM.fullmatch(text) for text in texts]
    shapes = [_FIGURES.sub("#", form["head"]).casefold() if form else None for form in forms]
    usual = max(filter(None, shapes), key=shapes.count, default=None)
    numbers = [
        (form["head"], last) if form and shape == usual and (last := parse_int(form["last"])) is not None else None
        for form, shape in zip(forms, shapes, strict=True)
    ]
    found: list[str | None] = [text.rstrip(".") or None for text in texts]
    for i, text in enumerate(texts):
        near = [(i - j, numbers[j]) for j in (i - 1, i + 1) if 0 <= j < len(rows) and rows[j][1] == rows[i][1]]
        turns = [(number[0], number[1] + step) for step, number in near if number is not None]
        said = _FIGURES.findall(text)[-1:]
        fitting = {(head, turn) for head, turn in turns if turn > 0 and said in ([], [str(turn)])}
        sure = len(fitting) == 1 and (text or len(turns) == 2)  # a missing one needs both neighbours
        if numbers[i] is None and usual is not None and sure:
            numbers[i] = (head, turn) = fitting.pop()
            found[i] = f"{head}{turn}"
    return found
