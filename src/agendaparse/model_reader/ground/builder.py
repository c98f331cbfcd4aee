"""Build a record that shows which of its fields the answer stated.

These are its `model_fields_set`. `{"mover": "[8] Ash", "seconder": ""}` states two fields, and denies that there is a
seconder. The merge gives every other field the rules' value, if they have one.
"""

from collections.abc import Callable
from typing import Any, cast

from agendaparse.model_reader.ground.values import Choice, Grounder
from agendaparse.model_reader.text import Span
from agendaparse.models import Record


class RecordBuilder:
    """Collects the fields of one record.

    Attributes:
        stated: The values that the answer gives. None is a denial.
        inferred: The values that the grammar reads near them, which are used only if the rules have none.
        spans: The words that the record cites.
    """

    def __init__(self, ground: Grounder) -> None:
        """Start with no fields."""
        self.stated: dict[str, Any] = {}
        self.inferred: dict[str, Any] = {}
        self.spans: list[Span] = []
        self._ground = ground
        self._choices: dict[str, Choice[Any]] = {}

    def read(self, name: str, pointer: str | None, read: Callable[[Span], object]) -> Span | None:
        """Read a field from the words at a pointer, and return them. A pointer that fails states nothing."""
        value, span = self._ground.value(pointer, read)
        if span is not None:
            self.spans.append(span)
        if span is not None or pointer == "":
            self.stated[name] = value
        return span

    def choose(self, name: str, choice: Choice[Any]) -> None:
        """Add a word from a closed list. If the printed words contradict it, their meaning is only inferred."""
        self._choices[name] = choice
        if choice.span is not None:
            self.spans.append(choice.span)
        if choice.contradiction is not None:
            self.inferred[name] = choice.printed
        elif choice.span is not None or choice.is_denied:
            self.stated[name] = choice.chosen

    def build[R: Record](self, kind: type[R]) -> R:
        """Return the record, and report the fields that the printed words contradict."""
        record = kind(**(self.inferred | self.stated), where=self._ground.where(*self.spans))
        if self.inferred:
            record = cast("R", kind.model_construct({*self.stated, "where"}, **dict(record)))
        self._ground.conflicts += filter(
            None, (choice.conflict(record, name) for name, choice in self._choices.items())
        )
        return record
