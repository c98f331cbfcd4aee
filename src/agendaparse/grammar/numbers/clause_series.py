"""Whether a label is the next in the series of clauses of a decision or recommendation."""

from collections.abc import Iterable

from agendaparse.grammar.numbers.labels import Label, follows, parse_label, resolve_ambiguous
from agendaparse.grammar.vocabulary import cached


class ClauseSeries:
    """The lists that are open after some clauses. After "1.", "2." and "(a)", both "(b)" and "3." continue them."""

    def __init__(self, labels: Iterable[str | None] = ()) -> None:
        """Start with the printed labels of the clauses so far."""
        self._open: list[Label] = []  # the last label of each list, outermost first
        for label in labels:
            self.add(label)

    def __bool__(self) -> bool:
        """Whether there has been a clause."""
        return bool(self._open)

    @property
    def depth(self) -> int:
        """The number of open lists."""
        return len(self._open)

    def is_next(self, printed: str | None) -> bool:
        """Whether a label is the next of any open list."""
        label = _read(printed)
        return label is not None and any(_is_successor(last, label) for last in self._open)

    def resumes_in(self, labels: Iterable[str | None]) -> bool:
        """Whether one of some later labels is the next, and is not in a list that starts among them."""
        new_lists = ClauseSeries()
        for label in labels:
            if self.is_next(label) and not new_lists.is_next(label):
                return True
            new_lists.add(label)
        return False

    def add(self, printed: str | None) -> None:
        """Record the label of a clause, which closes the lists inside its own. Bullets are ignored."""
        label = _read(printed)
        if label is None:
            return
        for depth, last in reversed(list(enumerate(self._open))):
            if _is_successor(last, label):
                self._open[depth:] = [resolve_ambiguous(label, last)]
                return
        forms = [_form(last) for last in self._open]
        if _form(label) in forms:  # that list starts again, or skips a label
            del self._open[forms.index(_form(label)) :]
        self._open.append(label)


def continues_series(before: str | None, printed: str | None) -> bool:
    """Return whether a label is the next after one other: "2" after "1.", but not "2)"."""
    last, label = _read(before), _read(printed)
    return last is not None and label is not None and _is_successor(last, label)


def is_first_label(printed: str | None) -> bool:
    """Return whether a label starts a list: "1.", "(a)", "i)" or "4.1"."""
    label = _read(printed)
    return label is not None and label.value.lower().rpartition(".")[2] in ("1", "01", "a", "i")


def is_list_label(printed: str | None) -> bool:
    """Return whether a label has a letter or a bracket. Any other may count the paragraphs or items of a paper."""
    label = _read(printed)
    return label is not None and (label.kind in ("letter", "roman") or label.style in ("(", ")"))


@cached(maxsize=512)  # every list has the same labels
def _read(printed: str | None) -> Label | None:
    """Parse a label. Full stops are often left out, so "2", "2." and "2.0" are the same."""
    if not printed:
        return None
    stem = printed.strip().removesuffix(".").removesuffix(".0")
    label = parse_label(stem if stem.endswith(")") else f"{stem}.")
    return None if label is None or label.kind == "bullet" else label


def _is_successor(last: Label, label: Label) -> bool:
    is_same_level = last.style == label.style and last.value.count(".") == label.value.count(".")
    return is_same_level and follows(last, label)


def _form(label: Label) -> tuple[str, int, str, bool]:
    return label.kind, label.depth, label.style, label.value.isupper()
