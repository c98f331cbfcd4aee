"""What the records of a pack were before they were corrected."""

from collections.abc import Mapping
from dataclasses import dataclass, field


@dataclass(frozen=True, slots=True)
class History:
    """The earlier state of the records at and below one path of a pack.

    Attributes:
        records: Each record as it was, by the path that it has now. One that is not listed is new.
        path: The path that this history is about, as steps: ("minutes", 0, "items", 3).
    """

    records: Mapping[tuple[str | int, ...], object] = field(default_factory=dict)
    path: tuple[str | int, ...] = ()

    def at(self, name: str, index: int) -> History:
        """The history of a record in one of this record's lists."""
        return History(self.records, (*self.path, name, index))

    def earlier[R](self, kind: type[R]) -> R | None:
        """This record as it was, or None if it is new."""
        record = self.records.get(self.path)
        return record if isinstance(record, kind) else None
