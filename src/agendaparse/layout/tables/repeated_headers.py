"""Find the rows of a table's body that only repeat its header, as an author may type it again for each page."""

from collections.abc import Iterable, Iterator, Sequence

from agendaparse.document import Cell
from agendaparse.grammar.numbers.amounts import read_amount
from agendaparse.grammar.numbers.units import names_unit
from agendaparse.layout.tables.continuity import squeezed


def without_repeated_headers(
    body: Iterable[Sequence[Cell]], header: Sequence[Sequence[Cell]]
) -> Iterator[Sequence[Cell]]:
    """Yield the rows of a body that do not repeat a row of its header.

    A repeat with a first text of its own is the heading of a group, and keeps that text. A row of units is left out
    only below a repeat, because elsewhere it may change the scale back.
    """
    subjects = {_key(names): _label(row) for row in header if _can_head(names := _names(row))}
    follows_repeat = False
    for row in body:
        names = _names(row) if subjects else ()
        key = _key(names)
        follows_repeat = key in subjects and (follows_repeat or not all(map(names_unit, names)))
        if not follows_repeat:
            yield row
        elif not _is_same_subject(_label(row), subjects[key]):
            yield [cell for cell in row if cell.column == 0]


def _names(row: Sequence[Cell]) -> tuple[str, ...]:
    return tuple([cell.text for cell in row if cell.column and cell.text])


def _key(names: Sequence[str]) -> tuple[str, ...]:
    return tuple(map(squeezed, names))


def _label(row: Sequence[Cell]) -> str:
    return next((cell.text for cell in row if cell.column == 0), "")


def _can_head(names: Sequence[str]) -> bool:
    """Whether texts are units or different names. A row of data that was taken for a header may well recur."""
    if not names or any(read_amount(name) and not (name.isdecimal() or names_unit(name)) for name in names):
        return False
    return len(set(names)) > 1 or all(map(names_unit, names))


def _is_same_subject(label: str, subject: str) -> bool:
    """Whether a first text is missing or is that of the header, perhaps with "continued" or "(cont.)"."""
    if not label or label == subject:
        return True
    return bool(subject) and label.startswith(subject) and "cont" in label.removeprefix(subject).casefold()
