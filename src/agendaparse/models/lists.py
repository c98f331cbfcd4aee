"""Tuples, lists and dictionaries of records that display as tables and have `to_frame`.

Those of people can also be searched by name. In every other way they are the plain types.
"""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from functools import cache
from html import escape
from typing import (
    TYPE_CHECKING,
    Any,
    Never,
    Self,
    SupportsIndex,
    TypeVar,
    get_args,
    get_origin,
    get_type_hints,
    overload,
)

from pydantic import BaseModel

from agendaparse.errors import UsageError
from agendaparse.models.common import Model
from agendaparse.models.displayed import Displayed
from agendaparse.models.guesses import call_for_list, no_attribute
from agendaparse.models.methods import deferred
from agendaparse.models.people import Person, PersonEntry, entries_for, person_of
from agendaparse.runtime.arguments import wrong_type

if TYPE_CHECKING:
    import pandas as pd

    from agendaparse.display.view import DisplayPart
    from agendaparse.utils.converted_field import ConvertedField

K = TypeVar("K")
R = TypeVar("R", bound=Displayed)
R_co = TypeVar("R_co", bound=Displayed, covariant=True)


class RecordSequence(Displayed):
    """The methods that a tuple and a list of records share."""

    _type_if_empty: type[Displayed] | None = None

    if TYPE_CHECKING:

        def __init__(self, records: Iterable[Any] = (), /) -> None: ...  # noqa: D107
        def __iter__(self) -> Iterator[Any]: ...  # noqa: D105

    else:

        def __getattr__(self, name: str) -> Never:
            """Raise an error that names the call to use."""
            raise no_attribute(self, name, call_for_list(self._record_type, name))

    @classmethod
    def of(cls, kind: type[Displayed] | None, records: Iterable[Any] = ()) -> Self:
        """Collect records. If there are none, their type still gives the columns of the data frame."""
        found = cls(records)
        if not found:
            found._type_if_empty = kind
        return found

    @property
    def _record_type(self) -> type[Displayed] | None:
        return next(map(type, self), self._type_if_empty)

    def _has_one_record_type(self) -> bool:
        kind = self._record_type
        return kind is None or (issubclass(kind, Displayed) and all(isinstance(record, kind) for record in self))

    def _checked_type(self) -> type[Displayed] | None:
        if not self._has_one_record_type():
            names = ", ".join(sorted({type(record).__name__ for record in self}))
            raise UsageError(f"A table needs records of one type, not {names}.", remedy="Make a list for each type.")
        return self._record_type

    def __str__(self) -> str:
        """Return a table or, if the caller has put other values in the list, its `repr`."""
        return super().__str__() if self._has_one_record_type() else repr(self)

    def _repr_mimebundle_(self, **_: object) -> dict[str, str]:
        if self._has_one_record_type():
            return super()._repr_mimebundle_()
        text = deferred("cut_text")(repr(self))
        return {"text/plain": text, "text/html": f"<pre>{escape(text)}</pre>"}

    def _view(self) -> DisplayPart:
        kind = self._checked_type()
        return kind._list_view(list(self)) if self and kind else self._list_view(())

    def to_frame(self, *, brief: bool = True, repeats: bool = False) -> pd.DataFrame:
        """Return the records as a pandas data frame, with the columns of their table in a pack or an archive.

        Minutes, RAG tables and work plans have a row for each of their entries.

        Args:
            brief: False adds the other columns, such as pages and boxes. Only a pack or an archive has the ids.
            repeats: For RAG tables, whether to keep both rows of an indicator that is printed twice.

        Raises:
            ImportError: pandas is not installed.
        """
        frame: pd.DataFrame = deferred("list_frame")(self._checked_type(), self, brief=brief, repeats=repeats)
        return frame


if TYPE_CHECKING:

    class _AnyContainer(Container[object]):
        """Lets `RecordTuple.__contains__` say what `in` takes. Otherwise mypy rejects a name in a list of members."""

else:

    class _AnyContainer:
        __slots__ = ()


class RecordTuple(RecordSequence, _AnyContainer, tuple[R_co, ...]):
    """A tuple of records of one type. Wrap your own selection in one to display it or to call `to_frame`."""

    if TYPE_CHECKING:

        def __init__(self, records: Iterable[R_co] = (), /) -> None: ...  # noqa: D107
        def __iter__(self) -> Iterator[R_co]: ...  # noqa: D105

    @overload
    def __getitem__(self, index: SupportsIndex) -> R_co: ...
    @overload
    def __getitem__(self, index: slice) -> RecordTuple[R_co]: ...
    def __getitem__(self, index: Any) -> Any:
        """Return a record, or a slice that is a table too."""
        found = tuple.__getitem__(self, index)
        return RecordTuple.of(self._record_type, found) if isinstance(index, slice) else found

    @property
    def chair(self) -> R_co | None:
        """The chair in a list of members or attendees, or None. Of two it is the first, and it is no absentee."""
        if not {"person", "role"} <= getattr(self._record_type, "model_fields", {}).keys():
            raise AttributeError  # `__getattr__` words the message
        chairs = (entry for entry in self if vars(entry)["role"] == "chair")
        return next((entry for entry in chairs if vars(entry).get("status") not in ("apologies", "absent")), None)

    def find(self: RecordTuple[PersonEntry], who: str | PersonEntry) -> RecordTuple[R_co]:
        """Find somebody in a list of members, attendees or people, however each place spells the name.

        "Elm" and "Cllr Cy Elm" both fit "Mr C Elm". "Mrs Elm" and "D Elm" do not. Nor does "C J Elm", if
        the paper lists both.

        Args:
            who: A name with its surname, a `Person`, or a `Member` or `Attendance`, which stands for its person.

        Returns:
            Every entry that fits, in printed order. A surname alone may fit several.

        Raises:
            UsageError: This is not a list of people, or `who` is not a name or a person.
        """
        if self and person_of(self[0]) is None:
            raise UsageError(
                f"find() searches members, attendance or people, and not a list of {type(self[0]).__name__}.",
                remedy="Choose other records with a loop over their fields.",
            )
        wanted = who if isinstance(who, str) else person_of(who)
        if wanted is None:
            raise wrong_type(self.find, "who", who, "a name or a Person")
        return RecordTuple.of(self._record_type, entries_for(self, wanted))

    @overload  # type: ignore[override]
    def __contains__(self: RecordTuple[PersonEntry], value: object) -> bool: ...
    @overload
    def __contains__(self, value: Displayed | None) -> bool: ...
    def __contains__(self, value: object) -> bool:
        """Return whether the tuple has a value or, in a list of people, whether `find` would find it.

        A `Member` among members, or an `Attendance` among attendees, is compared with `==`.
        """
        if tuple.__contains__(self, value):
            return True
        if type(value) is self._record_type and not isinstance(value, Person):
            return False
        wanted = value if isinstance(value, str) else person_of(value)
        return wanted is not None and any(entries_for(self, wanted))

    def __str__(self) -> str:
        """Return a table, or "()". A sentence would pass for the value of an empty field in a CSV file or a log."""
        return super().__str__() if self else "()"

    def __add__(self, other: Any) -> Any:
        """Join two tuples. The result is a table if both have the same type of record."""
        both = tuple(self) + other
        is_same_type = isinstance(other, RecordTuple) and other._record_type is self._record_type
        return RecordTuple.of(self._record_type, both) if is_same_type else both


class RecordList(RecordSequence, list[R]):
    """A list of records of one type."""

    if TYPE_CHECKING:

        def __init__(self, records: Iterable[R] = (), /) -> None: ...  # noqa: D107
        def __iter__(self) -> Iterator[R]: ...  # noqa: D105

    @overload
    def __getitem__(self, index: SupportsIndex) -> R: ...
    @overload
    def __getitem__(self, index: slice) -> RecordList[R]: ...
    def __getitem__(self, index: Any) -> Any:
        """Return a record, or a slice that is a table too."""
        found = list.__getitem__(self, index)
        return RecordList.of(self._record_type, found) if isinstance(index, slice) else found

    def find(self, who: str | PersonEntry) -> RecordTuple[R]:
        """Find somebody in a list of people; see `RecordTuple.find`."""
        people: RecordTuple[Any] = RecordTuple.of(self._record_type, self)
        return people.find(who)

    def __contains__(self, value: object) -> bool:
        """Return whether the list has a value or, in a list of people, whether `find` would find it."""
        records: RecordTuple[Any] = RecordTuple(self)
        return value in records


class RecordGroups(Displayed, dict[K, RecordTuple[R]]):
    """A dictionary of records that are grouped by one of their fields."""

    def _records(self) -> RecordTuple[R]:
        return RecordTuple(record for group in self.values() for record in group)

    def _view(self) -> DisplayPart:
        return self._records()._view()

    def to_frame(self, *, brief: bool = True) -> pd.DataFrame:
        """Return the records of all groups as one data frame; see `RecordTuple.to_frame`."""
        return self._records().to_frame(brief=brief)


# The type of a field that lists records. Pydantic validates a plain tuple, which `WithRecordTuples` then converts.
if TYPE_CHECKING:
    Records = ConvertedField[Sequence[R] | Iterator[R], RecordTuple[R]]
else:
    Records = tuple[R, ...]

EMPTY: Any = ()
"""The default of such a field."""


@cache
def field_types(kind: type) -> dict[str, Any]:
    """The type of each field of a model, a dataclass or a named tuple."""
    if issubclass(kind, BaseModel):
        return {name: field.annotation for name, field in kind.model_fields.items()}
    return get_type_hints(kind)


@cache
def _record_lists(kind: type) -> dict[str, RecordTuple[Any]]:
    """The fields of a type that list records, each with its empty value."""
    lists: dict[str, RecordTuple[Any]] = {}
    for name, annotation in field_types(kind).items():
        entry = get_args(annotation)[0] if get_origin(annotation) is tuple else None
        if name != "where" and isinstance(entry, type) and issubclass(entry, Displayed):
            lists[name] = RecordTuple.of(entry)
    return lists


def _converted(records: Any, empty: RecordTuple[Any]) -> Any:
    """The value of a field that lists records. `model_copy` accepts any value, and keeps a list a list."""
    if type(records) is tuple:
        return RecordTuple(records)
    return RecordList.of(empty._record_type, records) if type(records) is list else records


class WithRecordTuples(Model):
    """A model in which each tuple of records is a `RecordTuple`."""

    def model_post_init(self, context: Any, /) -> None:
        """Convert the tuples."""
        self._prepare_records()

    def model_copy(self, *, update: Mapping[str, Any] | None = None, deep: bool = False) -> Self:
        """Copy the model. Pydantic does not validate a copy, so its new tuples are converted here."""
        copy = super().model_copy(update=update, deep=deep)
        copy._prepare_records()
        return copy

    def _prepare_records(self) -> None:
        """Convert the tuples. A subclass may also give its records their parent."""
        values = vars(self)
        for name, empty in _record_lists(type(self)).items():
            values[name] = empty if values[name] == () else _converted(values[name], empty)


class Result(Displayed):
    """A dataclass that displays itself, and in which each tuple of records is a `RecordTuple`."""

    __slots__ = ()

    def __post_init__(self) -> None:
        """Convert the tuples."""
        kind: type = type(self)
        for name, empty in _record_lists(kind).items():
            records = getattr(self, name)
            object.__setattr__(self, name, empty if records == () else _converted(records, empty))
