"""What every extractor needs besides the text: citing where it stands, and saying what is doubtful."""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable, Mapping
from typing import Any, TypeVar

from agendaparse.document import Block, Box, Cell, Line, Table
from agendaparse.document.flow import boxes_by_page, lines_with
from agendaparse.models.common import Where
from agendaparse.models.diagnostic import Diagnostic

Citable = Block | Cell | Table | Line
Place = tuple[int | None, Box | None]
"""A page and a box on it."""
T = TypeVar("T")


class Context:
    """Shared by all extractors of one document.

    Attributes:
        labels: Printed pack page by physical page.
        properties: Document information of the file ("Title", …).
        paged: Whether the source has pages; if not, evidence names the printed page alone.
        measured: Whether the source has places on its pages; if not, evidence has no boxes.
        diagnostics: Doubts said so far, in order.
    """

    def __init__(
        self,
        labels: Mapping[int, str] | None = None,
        properties: Mapping[str, str] | None = None,
        *,
        paged: bool = True,
        measured: bool = True,
    ) -> None:
        """Start without doubts."""
        self.labels = labels or {}
        self.properties = properties or {}
        self.paged = paged
        self.measured = measured
        self.diagnostics: list[Diagnostic] = []
        self._stands: dict[int, tuple[Citable, list[Place]]] = {}  # things by identity
        self._known: dict[tuple[int | None, Box | None], Where] = {}
        self._kept: dict[Hashable, Any] = {}

    def fresh(self) -> Context:
        """A context for the same document without any diagnostics, for an alternative reading."""
        return Context(self.labels, self.properties, paged=self.paged, measured=self.measured)

    def once(self, key: Hashable, make: Callable[[], T]) -> T:
        """What `make` makes, made once for all extractors that ask for it by this key."""
        if key not in self._kept:
            self._kept[key] = make()
        made: T = self._kept[key]
        return made

    def guarded(self, extract: Callable[..., T], *given: object, about: Iterable[Citable] = ()) -> T | None:
        """What an extractor makes of `given`; if it fails one record is lost, and that is said.

        Args:
            extract: The extractor of the record.
            given: What it is called with.
            about: What the record is read from, to be cited where it is lost.
        """
        try:
            return extract(*given)
        except Exception as error:
            place = error.__traceback__
            while place is not None and place.tb_next is not None:
                place = place.tb_next
            line = f"{place.tb_frame.f_code.co_name}:{place.tb_lineno}" if place else "?"
            said = f"{extract.__name__.strip('_')} failed at {line}: {type(error).__name__}: {error}"
            self.note("extractor-failed", said, about)
            return None

    def where(self, *things: Citable | Iterable[Citable], text: str | None = None) -> tuple[Where, ...]:
        """Evidence for a value: one entry a page.

        Args:
            things: Blocks, cells, tables or lines it was read from.
            text: Words of it; then only the lines that hold them are cited, where they can be told.
        """
        places: list[Place] = []
        for thing in _flat(things):
            if text:
                _gather(thing, text, places)
            else:
                places.extend(self._places(thing))
        return self._cited(places)

    def _cited(self, places: list[Place]) -> tuple[Where, ...]:
        found = (self.place(page, box) for page, box in _by_page(places))
        return tuple(found) if self.paged and self.measured else tuple(dict.fromkeys(found))

    def _places(self, thing: Citable) -> list[Place]:
        """Where a thing stands, one entry a page; a paragraph is cited for every record that is read from it."""
        kept = self._stands.get(id(thing))
        if kept is None:
            places: list[Place] = []
            _gather(thing, None, places)
            kept = self._stands[id(thing)] = thing, _by_page(places)
        return kept[1]

    def place(self, page: int | None, box: Box | None = None) -> Where:
        """Evidence for what stands on a page; of pages that the source does not have only the printed label is told."""
        known = self._known.get((page, box))
        if known is None:  # many records stand in one place: a paragraph, its decision, the mover
            label = None if page is None else self.labels.get(page)
            measured = self.paged and self.measured
            known = Where(page=page if self.paged else None, label=label, bbox=box if measured else None)
            self._known[page, box] = known
        return known

    def note(
        self, code: str, message: str, *things: Citable | Iterable[Citable], counts: Mapping[str, int] | None = None
    ) -> None:
        """Add a diagnostic that cites the given things, with the numbers that its message mentions."""
        places: list[Place] = []
        for thing in _flat(things):  # often half a paper, of which nothing else is told: its places are not kept
            _gather(thing, None, places)
        self.diagnostics.append(Diagnostic(code=code, message=message, where=self._cited(places), counts=counts or {}))


def _by_page(places: list[Place]) -> list[Place]:
    """One entry a page, its box around all that stands there."""
    boxed = [(page, box) for page, box in places if page is not None and box is not None]
    return boxes_by_page(boxed) if boxed else list(dict.fromkeys(places))


def _flat(things: Iterable[Citable | Iterable[Citable]]) -> Iterable[Citable]:
    for thing in things:
        if isinstance(thing, (Block, Cell, Table, Line)):
            yield thing
        else:
            yield from _flat(thing)


def _gather(thing: Citable, text: str | None, places: list[Place]) -> None:
    """Add the places of a thing: those of its lines as they are, for all of them are put together once."""
    if isinstance(thing, Cell):
        if not thing.blocks:
            places.append((thing.page, thing.box))
        for block in thing.blocks:
            _gather(block, text, places)
    elif isinstance(thing, Block) and thing.lines:
        lines = lines_with(thing.lines, text) if text else thing.lines
        places.extend([(line.page, line.box) for line in lines])
    elif isinstance(thing, Line):
        places.append((thing.page, thing.box))
    else:
        places.extend(thing.where)
