"""The view of any result or list of results: its own if it has one, and otherwise a table of its fields."""

from collections.abc import Callable, Mapping, Sequence
from functools import singledispatch
from typing import Any

from agendaparse.display.figure_views import figures_view
from agendaparse.display.minutes_views import business_list_view, items_view
from agendaparse.display.pack_views import part_of
from agendaparse.display.record_tables import table_of
from agendaparse.display.report_views import recommendations_view
from agendaparse.display.view import (
    MAX_PARTS,
    MAX_ROWS,
    MAX_TEXT_CHARS,
    Cell,
    DisplayPart,
    DisplayTable,
    Line,
    labelled,
    not_shown,
    shortened,
    status_cell,
    text_of,
)
from agendaparse.display.wording import citation_line, cited, cited_row, joined
from agendaparse.models import (
    AgendaItem,
    Figure,
    MinuteItem,
    Minutes,
    Motion,
    RagRow,
    RagTable,
    Recommendation,
    Report,
    Resolution,
    Table,
    Vote,
    WorkPlan,
)
from agendaparse.models.citation import Citation
from agendaparse.models.context.parents import InMinute, origin_of
from agendaparse.models.lists import RecordTuple
from agendaparse.models.rag import RagStatus
from agendaparse.profiles import Profile
from agendaparse.tabular.field_columns import Column, fields_of, is_internal, minute_columns, one_line

MAX_ENTRIES = 20  # of a list or a dictionary in one cell
MAX_FIELD_CHARS = 5000  # of a text in the view of a single record


@singledispatch
def view_of(result: object) -> DisplayPart:
    """The view of a single result. `archive/displays/` registers those of an archive's."""
    if isinstance(result, Citation):
        return DisplayPart("", [citation_line(result)._replace(style="")])
    if isinstance(result, Profile):
        entries = result.model_dump(exclude_defaults=True)
        return DisplayPart(
            "Profile", [labelled((key, _cell(None, setting, MAX_FIELD_CHARS)) for key, setting in entries.items())]
        )
    if isinstance(result, AgendaItem) and result.number and origin_of(result).is_in_pack:
        view = fields_view(result)
        pointer = "For its reports and what they ask, call papers_for(item) on its pack or meeting."
        return view._replace(body=[*view.body, Line(pointer, "faint", for_readers="")])
    return part_of(result) or fields_view(result)


def list_view(records: Sequence[Any]) -> DisplayPart:
    """The view of some records of one type."""
    return view_of_several(records[0], records) if records else DisplayPart("", [Line("Nothing was found.")])


@singledispatch
def view_of_several(first: object, records: Sequence[Any]) -> DisplayPart:
    """The view of a list, by the type of its first record: a part for each paper, and an entry or a row for others."""
    if isinstance(first, Minutes | Report | RagTable | WorkPlan | Table):
        return parts_view(records, view_of)
    if isinstance(first, MinuteItem):
        return items_view(records)
    if isinstance(first, Motion | Vote | Resolution):
        return business_list_view(records)
    if isinstance(first, Recommendation):
        return recommendations_view(records)
    if isinstance(first, Figure):
        return figures_view(records)
    shown = records[:MAX_ROWS]
    table = table_of(shown) or _fields_table(shown)
    if isinstance(shown[0], InMinute):
        table = table._replace(groups=[joined((record.minute_number, record.minute_title)) or None for record in shown])
    return DisplayPart("", [table._replace(total=len(records))])


def parts_view(records: Sequence[Any], view: Callable[[Any], DisplayPart]) -> DisplayPart:
    """A part for each record, folded if there are several."""
    parts = [view(record)._replace(is_folded=len(records) > 1) for record in records[:MAX_PARTS]]
    return DisplayPart("", [*parts, not_shown(len(records) - MAX_PARTS, "record")])


def fields_view(result: object) -> DisplayPart:
    """Each field that has a value, under the name that code uses. Its lists of records follow as tables."""
    rows: list[tuple[str, Cell]] = []
    lists = []
    for field in (*_shown_fields(type(result)), *minute_columns(type(result))):
        value = field.value(result)
        if isinstance(value, RecordTuple) and value:
            lists.append(value._view()._replace(title=f"{field.name} ({len(value):,})"))
        elif isinstance(value, Table):
            lists.append(view_of(value))
        elif field.name == "cells" and value:  # they repeat the other fields
            lists.append(DisplayPart("cells", [labelled(value.items())]).folded())
        else:
            rows.append((field.name, _cell(field.kind, value, MAX_FIELD_CHARS)))
    return DisplayPart(joined((type(result).__name__, _place(result))), [labelled(rows), *lists])


def _fields_table(records: Sequence[object]) -> DisplayTable:
    fields = [field for field in _shown_fields(type(records[0])) if field.name not in ("cells", "raw")]
    rows = [
        [*(_cell(field.kind, field.value(record), MAX_TEXT_CHARS) for field in fields), _place(record)]
        for record in records
    ]
    return DisplayTable((*(field.name for field in fields), ""), rows)


def _shown_fields(kind: type) -> list[Column]:
    return [field for field in fields_of(kind) if not is_internal(field.name)]


def _cell(kind: object, value: Any, max_chars: int) -> Cell:
    if value and kind == RagStatus:
        return status_cell(value)
    if isinstance(value, Mapping):
        value = [{key: entry} for key, entry in value.items() if not is_internal(key)]
    if not isinstance(value, tuple | list):
        return shortened(one_line(value), max_chars)
    if value and isinstance(value[0], int | float):
        return shortened(str(list(value)), max_chars)
    lines = [shortened(one_line(entry), max_chars) for entry in value[:MAX_ENTRIES]]
    if len(value) > MAX_ENTRIES:
        lines.append(f"… {len(value) - MAX_ENTRIES:,} more")
    return lines


def _place(result: object) -> str:
    """Where a record of a pack, or a result from an archive, is printed."""
    if isinstance(result, RagRow):
        return cited_row(result)
    citation = getattr(result, "citation", None)
    return cited(getattr(result, "where", ())) or (text_of(citation_line(citation)) if citation else "")
