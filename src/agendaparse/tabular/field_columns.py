"""The columns of any type of record, worked out from its fields. Default displays and data frames share them."""

import dataclasses
import datetime as dt
from collections.abc import Iterable, Iterator, Mapping
from functools import cache
from types import NoneType, UnionType
from typing import Annotated, Any, NamedTuple, Union, get_args, get_origin

from agendaparse.models import MinuteItem, Model, Person, Report, ReportParagraph, Vote, VoteSide
from agendaparse.models.context.parents import InMinute
from agendaparse.models.displayed import Displayed
from agendaparse.models.lists import field_types

_INTERNAL = frozenset(
    "id pack sha256 record record_table declaration other_items motion_index minutes_index item_index".split()
)
_INTERNAL_SUFFIXES = ("_id", "_key")
_DERIVED = {"title": str, "text": str, "snippet": str, "due_date": dt.date}  # columns, even if they are not fields
_NAMING = ("full_text", "title", "heading", "text", "person", "name", "message")  # the first with a value is used
_NOT_SHOWN = frozenset({(MinuteItem, "text"), (Report, "text")})  # properties that only repeat other columns


class Column(NamedTuple):
    """A column, with the attributes that lead from a record to its value, and the type of that value."""

    name: str
    path: tuple[str, ...]
    kind: Any

    def value(self, record: object) -> Any:
        """Its value for a record."""
        return attribute_at(self.path, record)


def attribute_at(path: Iterable[str], record: object) -> Any:
    """The value that some attributes lead to, or None if one of them is None."""
    for name in path:
        record = None if record is None else getattr(record, name)
    return record


def is_internal(name: str) -> bool:
    """Whether a field is a hash or an id, which means nothing to a reader."""
    return name in _INTERNAL or name.endswith(_INTERNAL_SUFFIXES)


@cache
def fields_of(kind: type) -> tuple[Column, ...]:
    """A column for each field, apart from evidence, words that were corrected, and what a dataclass's `repr` hides."""
    hidden = {"where", "citation", "uncorrected_text", "correction_note"}
    if dataclasses.is_dataclass(kind):
        hidden |= {field.name for field in dataclasses.fields(kind) if not field.repr}
    types = field_types(kind)
    return tuple(Column(name, (name,), _bare(types[name])) for name in types if name not in hidden)


@cache
def columns_of(kind: type) -> tuple[Column, ...]:
    """The columns of a flat table: nested models are spread over several, and derived values follow."""
    columns = {column.name: column for field in fields_of(kind) for column in _spread(field)}
    for name, value_type in _DERIVED.items():
        if hasattr(kind, name) and (kind, name) not in _NOT_SHOWN:
            columns.setdefault(name, Column(name, (name,), value_type))
    return tuple(columns.values())


def minute_columns(kind: type) -> list[Column]:
    """The columns that name a record's minute, if its type has one."""
    if not issubclass(kind, InMinute):
        return []
    return [Column(name, (name,), str) for name in ("minute_number", "minute_title")]


def _spread(field: Column) -> Iterator[Column]:
    """A record's own `person` gives `name` and `office`, its `proposer` one name, and its `pages` `pages_first`."""
    if field.kind is Person and field.name != "person":
        yield Column(field.name, (*field.path, "name"), str)
    elif field.kind is VoteSide:
        yield Column(field.name, (*field.path, "count"), int)
        yield Column(f"{field.name}_names", (*field.path, "people"), tuple)
    elif isinstance(field.kind, type) and issubclass(field.kind, Model):
        prefix = "" if field.kind in (Person, Vote) else f"{field.name}_"
        for inner in columns_of(field.kind):
            yield Column(prefix + inner.name, field.path + inner.path, inner.kind)
    else:
        yield field


def _bare(annotation: Any) -> Any:
    """A type without its constraints and without `| None`."""
    if get_origin(annotation) in (Annotated, Union, UnionType):
        types = [argument for argument in get_args(annotation) if argument is not NoneType]
        if len(types) == 1 or get_origin(annotation) is Annotated:
            return _bare(types[0])
    return annotation


def one_line(value: object) -> str:
    """Any value as a line of text. A record gives its title, text or name, or else all its values."""
    if value is None:
        return ""
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, dt.time):
        return f"{value:%H:%M}"
    if isinstance(value, ReportParagraph):
        return " • ".join((value.text, *value.bullets))
    if isinstance(value, Mapping):
        return "; ".join(f"{key}: {text}" for key, entry in value.items() if (text := one_line(entry)))
    if isinstance(value, tuple | list):
        return "; ".join(filter(None, map(one_line, value)))
    kind: Any = type(value)
    if not isinstance(value, Displayed) or kind.__str__ is not Displayed.__str__:
        return str(value)
    attributes = (attribute for attribute in _NAMING if (kind, attribute) not in _NOT_SHOWN)
    name = next(filter(None, (getattr(value, attribute, None) for attribute in attributes)), None)
    if name:
        return one_line(name)
    texts = (
        (column.name, one_line(column.value(value))) for column in columns_of(kind) if not is_internal(column.name)
    )
    return ", ".join(f"{name}: {text}" for name, text in texts if text)
