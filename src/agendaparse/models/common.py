"""Base classes, and the models that several parts of a pack share: evidence and contacts.

In JSON, dates are `YYYY-MM-DD` and times `HH:MM`. Lists are tuples in Python and arrays in JSON.
A value that was not found is `None`, and a list that was not found `()`.
"""

from __future__ import annotations

import datetime as dt
from collections.abc import Iterable, Iterator, Mapping
from functools import cache
from itertools import islice
from math import floor
from typing import TYPE_CHECKING, Annotated, Any, Never, Self

from pydantic import (
    AfterValidator,
    BaseModel,
    ConfigDict,
    Field,
    FiniteFloat,
    PlainSerializer,
    WithJsonSchema,
    model_validator,
)

from agendaparse.models.displayed import Displayed
from agendaparse.models.field_docs import docstring_with_fields, remove_fields_from_description
from agendaparse.models.methods import deferred
from agendaparse.models.values import sums
from agendaparse.runtime.arguments import checks_types
from agendaparse.utils.advice import warn_caller
from agendaparse.utils.plurals import plural

REPR_FIELDS = 4  # fields that a repr shows
REPR_CHARS = 40  # characters of a text that a repr shows
_LARGEST_PAGE = 14_400.0  # points, in a PDF
_NO_BLOCKS: frozenset[int] = frozenset()
_NOT_IN_REPR = frozenset({"where", "uncorrected_text", "schema_version", "level"})
_NOT_CONTENT = frozenset({"where", "first_page", "last_page", "page_breaks", "row_lines", "row_pages", "raw"})


class FrozenMap[K, V](dict[K, V]):
    """A dictionary that cannot be changed, so that models that hold one stay frozen and hashable."""

    def __hash__(self) -> int:  # type: ignore[override]
        """Hash by content, whatever the order of the keys."""
        return hash(frozenset(self.items()))

    def __reduce__(self) -> tuple[type[FrozenMap[K, V]], tuple[dict[K, V]]]:
        """Pickle and copy through the constructor, because items cannot be set."""
        return type(self), (dict(self),)

    def _refuse(self, *_: object, **__: object) -> Never:
        raise TypeError("the maps of a parsed pack cannot be changed; make a copy with dict(...)")

    __setitem__ = __delitem__ = __ior__ = _refuse
    clear = pop = popitem = setdefault = update = _refuse


def _validate_time(value: dt.time) -> dt.time:
    if value.tzinfo is not None or value.second or value.microsecond:
        raise ValueError("a time must be local and without seconds (HH:MM)")
    return value


def _rounded(edge: float) -> float:
    """Round to two decimals. A stored edge has them already, and testing for that is much quicker than `round`."""
    if 0.0 < edge < _LARGEST_PAGE and floor(edge * 100.0 + 0.5) / 100 == edge:
        return edge
    return round(edge, 2) + 0.0


def _validate_box(box: tuple[float, float, float, float]) -> tuple[float, float, float, float]:
    x0, top, x1, bottom = _rounded(box[0]), _rounded(box[1]), _rounded(box[2]), _rounded(box[3])
    if x0 > x1 or top > bottom:
        raise ValueError("a box must be [x0, top, x1, bottom] with x0 <= x1 and top <= bottom")
    return x0, top, x1, bottom


def _validate_lines(lines: tuple[int, int]) -> tuple[int, int]:
    if not 1 <= lines[0] <= lines[1]:
        raise ValueError("lines must be [first, last] with 1 <= first <= last")
    return lines


TextMap = Annotated[Mapping[str, str], AfterValidator(FrozenMap)]
"""Printed label or column → printed text, in printed order."""

CountMap = Annotated[Mapping[str, int], AfterValidator(FrozenMap)]
"""Name → count."""

TimeOfDay = Annotated[
    dt.time,
    AfterValidator(_validate_time),
    PlainSerializer(lambda value: value.strftime("%H:%M"), return_type=str, when_used="json"),
    WithJsonSchema({"type": "string", "pattern": "^([01][0-9]|2[0-3]):[0-5][0-9]$"}),
]
"""Local time to the minute; `HH:MM` in JSON."""

BBox = Annotated[tuple[FiniteFloat, FiniteFloat, FiniteFloat, FiniteFloat], AfterValidator(_validate_box)]
"""`[x0, top, x1, bottom]` in PDF points from the top-left corner of the page as read, to two decimals."""

LineRange = Annotated[tuple[int, int], AfterValidator(_validate_lines)]
"""`[first, last]` line of a text file, from 1. Both are included."""

PdfPage = Annotated[int, Field(ge=1)]
"""A PDF page: the position of a page in the file, from 1, as opposed to its printed page number."""


class Model(Displayed, BaseModel):
    """Base class of all models. They are frozen, and ignore fields that a later version added."""

    __slots__ = ("_is_exempt_part",)  # not a field; see `context/exempt_parts.py`

    model_config = ConfigDict(
        frozen=True,
        extra="ignore",
        json_schema_serialization_defaults_required=True,
        json_schema_extra=remove_fields_from_description,
    )

    @classmethod
    def __pydantic_init_subclass__(cls, **kwargs: Any) -> None:
        """List the fields in the docstring, where `help` finds them."""
        super().__pydantic_init_subclass__(**kwargs)
        if cls.__module__.startswith("agendaparse."):
            cls.__doc__ = docstring_with_fields(cls)

    def model_copy(self, *, update: Mapping[str, Any] | None = None, deep: bool = False) -> Self:
        """Return a copy with new values for the fields in `update`. They are not validated.

        Warns:
            AgendaParseWarning: A name in `update` is not a field, for example because it is only a property.
        """
        kind = type(self)
        if update and not update.keys() <= _field_names(kind) and kind.model_config.get("extra") != "allow":
            unknown = " or ".join(repr(name) for name in update if name not in kind.model_fields)
            warn_caller(
                f"model_copy cannot change {unknown}, because {kind.__name__} has no such field. "
                f"Its fields are: {', '.join(kind.model_fields)}."
            )
        return super().model_copy(update=update, deep=deep)

    def __repr__(self) -> str:
        """Return the first fields that have a value, such as `<AgendaItem number='7' title='Budget' at line 9>`."""
        shown = [f"{name}={value}" for name, value in islice(self._short_fields(), REPR_FIELDS)]
        if isinstance(self, Record) and (start := describe_start(self.where)):
            shown.append(f"at {start.removeprefix('PDF ')}")
        return f"<{' '.join([type(self).__name__, *shown])}>"

    def _short_fields(self) -> Iterator[tuple[str, str]]:
        """Yield names and abridged values. A nested model gives its first field, a list its length."""
        for name in type(self).model_fields:
            value = getattr(self, name)
            if name in _NOT_IN_REPR or name.endswith("raw") or value in (None, "", (), {}) or value is False:
                continue
            if isinstance(value, Model) and not isinstance(value, PageRange):
                yield from ((f"{name}.{inner}", short) for inner, short in islice(value._short_fields(), 1))
            elif isinstance(value, tuple | dict) and name not in ("bbox", "lines"):
                yield name, f"[{len(value)} {plural('item', len(value))}]"
            else:
                yield name, _quoted(value) if isinstance(value, str) else str(value)


@cache
def _field_names(kind: type[Model]) -> frozenset[str]:
    """The names in `model_fields`, which is too slow to read for every copy."""
    return frozenset(kind.model_fields)


class Where(Model):
    """The page and box where a record is printed, or its lines in a text file: its evidence.

    A record that runs over several pages has one of these per page. If the source has no pages or no
    geometry (Markdown, file properties), those fields are null.
    """

    page: PdfPage | None = Field(default=None, description="PDF page, from 1; null where the source has no pages.")
    label: str | None = Field(default=None, description="Printed page number, or null.")
    bbox: BBox | None = Field(
        default=None,
        description=(
            "[x0, top, x1, bottom] in PDF points (1/72 inch) from the top-left corner of the page as it is "
            "read; null where the source has no geometry."
        ),
    )
    file: str | None = Field(default=None, description="Its file in a merged pack or an archive's meeting.")
    lines: LineRange | None = Field(
        default=None, description="[first, last] line in a text or Markdown file, counted from 1; else null."
    )

    # Layout puts a source without pages on synthetic ones. Their numbers mean nothing outside the parse, so this is not
    # a field: it is not stored, copied or compared.
    # The numbers of the blocks that it cites are not a field either, but they are copied.
    # See `inspection/blocks/tracing.py`.
    # So is the hash of its pack in an archive, where two files may have one name.
    __slots__ = ("_blocks", "_pack", "_synthetic_page")

    def __copy__(self) -> Self:
        """Return a copy that cites the same blocks."""
        copy = super().__copy__()
        set_cited_blocks(copy, cited_blocks(self))
        if self.file:  # only then can it have a pack, and looking for an unset slot is slow
            object.__setattr__(copy, "_pack", cited_pack(self))
        return copy


def on_synthetic_page(page: int | None, label: str | None, lines: tuple[int, int] | None = None) -> Where:
    """The evidence in a source without pages, from which the checks can still tell its section."""
    where = Where(page=None, label=label, lines=lines)
    object.__setattr__(where, "_synthetic_page", page)
    return where


def cited_blocks(where: Where) -> frozenset[int]:
    """The numbers of the blocks that some evidence is from, if they were numbered for the parse."""
    return getattr(where, "_blocks", _NO_BLOCKS)


def set_cited_blocks(where: Where, blocks: frozenset[int]) -> None:
    """Record the blocks that new evidence is from."""
    object.__setattr__(where, "_blocks", blocks)


def cited_pack(where: Where) -> str | None:
    """The hash of the pack that some evidence is in, if `name_file` has recorded it."""
    return getattr(where, "_pack", None)


def name_file(model: BaseModel, name: str | None, pack: str) -> None:
    """Record the file in all the evidence of a result that was just loaded. An e-mail's keeps its attachment.

    The result is changed in place, because copying it would take several times as long as loading it.
    """
    values = vars(model)
    if isinstance(model, Where):
        values["file"] = model.file or name
        object.__setattr__(model, "_pack", pack)
        return
    for value in values.values():
        if isinstance(value, BaseModel):
            name_file(value, name, pack)
        elif isinstance(value, tuple) and value and isinstance(value[0], BaseModel):
            for element in value:
                name_file(element, name, pack)


def spanning(first: Where, second: Where) -> Where:
    """The evidence that covers two others on the same page."""
    extent: dict[str, tuple[float, ...]] = {}
    if first.bbox and second.bbox:
        corners = list(zip(first.bbox, second.bbox, strict=True))
        extent["bbox"] = (*map(min, corners[:2]), *map(max, corners[2:]))
    if lines := line_span([first, second]):
        extent["lines"] = lines
    both = first.model_copy(update=extent)
    object.__setattr__(both, "_synthetic_page", layout_page(first))
    set_cited_blocks(both, cited_blocks(first) | cited_blocks(second))
    return both


def by_page(*evidence: Iterable[Where]) -> tuple[Where, ...]:
    """Combine citations into one for each page."""
    pages: dict[tuple[int | None, str | None], Where] = {}
    for where in (where for citations in evidence for where in citations):
        page = where.page, where.label
        pages[page] = spanning(pages[page], where) if page in pages else where
    return tuple(pages.values())


def line_span(evidence: Iterable[Where]) -> tuple[int, int] | None:
    """The first and last line that some evidence cites, or None if it cites none."""
    numbers = [number for where in evidence if where.lines for number in where.lines]
    return (min(numbers), max(numbers)) if numbers else None


def line_columns(evidence: Iterable[Where]) -> dict[str, int | None]:
    """The same as the columns `first_line` and `last_line` of a table."""
    first, last = line_span(evidence) or (None, None)
    return {"first_line": first, "last_line": last}


def describe_lines(lines: tuple[int, int]) -> str:
    """Cite lines: "line 212" or "lines 212-215"."""
    first, last = lines
    return f"line {first}" if first == last else f"lines {first}-{last}"


def describe_start(evidence: Iterable[Where]) -> str | None:
    """Say where some evidence starts: "line 212" in a text file, else "PDF page 7"; None if neither is known."""
    for where in evidence:
        if where.lines:
            return f"line {where.lines[0]}"
        if where.page:
            return f"PDF page {where.page}"
    return None


def layout_page(where: Where) -> int | None:
    """The PDF page of the evidence or, during the parse of a source without pages, its synthetic page."""
    return where.page or getattr(where, "_synthetic_page", None)


Evidence = Annotated[
    tuple[Where, ...],
    Field(description="Where the record is printed: one entry per page, in printed order; empty when unknown."),
]
"""Type of the field `where` of every record."""


class Record(Model):
    """Base of every record that is printed somewhere.

    A record is one printed mention, so `==` and `hash` include its place, except for a `Person`. `same_content` leaves
    that out.
    Each record declares `where` itself, so that it comes last in JSON.
    """

    if TYPE_CHECKING:
        where: tuple[Where, ...]

    @classmethod
    def __pydantic_init_subclass__(cls, **kwargs: Any) -> None:
        """Reject a record class that has no `where` field."""
        super().__pydantic_init_subclass__(**kwargs)
        if "where" not in cls.model_fields:
            raise TypeError(f"{cls.__name__} is a record and must declare `where: Evidence = ()`")

    def same_content(self, other: object) -> bool:
        """Return whether another record is equal to this one, wherever each is printed.

        It ignores `where` at every depth, the PDF pages and lines of a section and its blocks, and a person's `raw`,
        which may have the label of a list. Page numbers that an agenda prints are content.
        """
        return _same_content(self, other)


def _same_content(first: object, second: object) -> bool:
    if isinstance(first, Model):
        names = _field_names(type(first)) - _NOT_CONTENT
        return type(first) is type(second) and all(
            _same_content(getattr(first, name), getattr(second, name)) for name in names
        )
    if isinstance(first, tuple | list) and isinstance(second, tuple | list):
        return len(first) == len(second) and all(map(_same_content, first, second, strict=False))
    return first == second


class MarkdownMixin:
    """Gives a model the method `to_markdown`."""

    __slots__ = ()

    @checks_types()
    def to_markdown(self) -> str:
        """Return this as GitHub-flavoured Markdown.

        Packs and sections are written from their full text, other models from their fields. Text from the document is
        escaped, so it never becomes markup.
        """
        text: str = deferred("markdown")(self)
        return text


class PageRange(Model):
    """An inclusive range of printed page numbers."""

    first: int = Field(description="First printed page.")
    last: int = Field(description="Last printed page; the same as `first` for a single page.")

    @model_validator(mode="after")
    def _in_order(self) -> PageRange:
        if self.first > self.last:
            raise ValueError(f"the first page of a range ({self.first}) is after its last page ({self.last})")
        return self

    def __contains__(self, page: object) -> bool:
        """Return whether a printed page number is in the range."""
        return isinstance(page, int) and self.first <= page <= self.last

    def __len__(self) -> int:
        """Count the pages."""
        return self.last - self.first + 1

    def __str__(self) -> str:
        """Return the range as it is cited: "p. 5" or "pp. 5-6"."""
        return f"p. {self.first}" if self.first == self.last else f"pp. {self.first}-{self.last}"


class Contact(Record):
    """A contact officer and their contact details. Any field may be null."""

    name: str | None = Field(default=None, description="Name as printed, or null.")
    role: str | None = Field(default=None, description="Job title or role ('Democratic Services Officer'), or null.")
    telephone: str | None = Field(default=None, description="Telephone number or extension as printed, or null.")
    email: str | None = Field(default=None, description="E-mail address, joined when broken over lines, or null.")
    where: Evidence = ()


class Signatory(Record):
    """A person who signed the document, such as the chief executive on a front sheet."""

    name: str | None = Field(default=None, description="Name as printed, or null when only the role is printed.")
    role: str | None = Field(default=None, description="Job title or office as printed, or null.")
    where: Evidence = ()


class Clause(Record):
    """A lettered, numbered or bulleted clause of a resolution or recommendation."""

    label: str = Field(description="Letter or number without brackets or full stop ('a' for '(a)'), or '•'.")
    text: str = Field(description="Text of the clause without its label, verbatim.")
    where: Evidence = ()

    @property
    def pounds(self) -> tuple[float, ...]:
        """The sums of money that it prints, in pounds and in order."""
        return sums(self.text)


def _quoted(text: str) -> str:
    """Quote a text, truncated at a word boundary."""
    return repr(text if len(text) <= REPR_CHARS else text[: REPR_CHARS - 1].rsplit(" ", 1)[0] + "…")
