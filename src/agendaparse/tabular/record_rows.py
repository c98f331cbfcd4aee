"""One record as a row of its table. Packs, lists, archives and exports all get their rows here."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import cache, partial
from typing import Any, Final

from agendaparse import models
from agendaparse.grammar.names.keys import person_key
from agendaparse.models.common import line_columns
from agendaparse.models.context.parents import origin_of, warning_codes
from agendaparse.models.values import figure_columns
from agendaparse.tabular.definitions.columns import CELLS, CLAUSES, DOCUMENTS, ColumnType
from agendaparse.tabular.definitions.schema import TABLES
from agendaparse.tabular.field_columns import attribute_at
from agendaparse.tabular.meeting_context import MeetingContext

Row = dict[str, Any]
_Reader = Callable[[Any], Any]

_SIDES: Final = ("ayes", "noes", "abstentions")
_PEOPLE: Final = {"name": "person", **{name: name for name in ("proposer", "seconder", "substituting_for")}}
_PATHS: Final = {
    **{column: f"{field}.name" for name, field in _PEOPLE.items() for column in (name, f"{name}_raw")},
    **{side: f"{side}.count" for side in _SIDES},
    "office": "person.office",
    "post_nominals": "person.post_nominals",
    "first_printed_page": "pages.first",
    "last_printed_page": "pages.last",
    "group_heading": "group",
    "addressed_to": "to",
    "paragraph": "label",
    "written_for": "committee",
    "report_date": "date",
    "planned_date": "date",
    "planned_date_raw": "date_raw",
    "model": "model.name",
    "model_parts": "model.parts",
    "needs_review": "quality.needs_review",
}
"""Where a record has the value of a column, if not in the field of the same name."""


def _voters(side: str, vote: models.Vote) -> list[str]:
    return [person.name for person in getattr(vote, side).people]


def _outcome(application: models.Application, *, recommended: bool) -> str | None:
    """A report only recommends an outcome, so a query on `outcome` finds only decisions."""
    return application.outcome if (origin_of(application).parent_type == "Report") == recommended else None


_COMPUTED: Final[Mapping[tuple[str, str], _Reader]] = {
    **{("votes", f"{side}_named"): partial(_voters, side) for side in _SIDES},
    **{
        (table, "person_key"): lambda entry: entry.person and person_key(entry.person.name)
        for table in ("members", "attendance", "declarations")
    },
    ("meetings", "time"): lambda heading: (time := getattr(heading, "time", None)) and f"{time:%H:%M}",
    ("meetings", "concluded"): lambda heading: (time := getattr(heading, "concluded", None)) and f"{time:%H:%M}",
    ("minutes", "text"): lambda item: "\n".join(paragraph.text for paragraph in item.paragraphs) or None,
    ("resolutions", "clause_kinds"): lambda decision: [clause.kind for clause in decision.clauses],
    ("reports", "portfolio_holders"): lambda report: [person.name for person in report.portfolio_holders],
    ("reports", "contact_officers"): lambda report: [
        name for contact in report.contact_officers if (name := contact.name or contact.role)
    ],
    ("applications", "outcome"): partial(_outcome, recommended=False),
    ("applications", "recommendation"): partial(_outcome, recommended=True),
    ("sections", "block_count"): lambda section: len(section.blocks),
}

_AS_GROUPS: Final[Mapping[ColumnType, _Reader]] = {
    CLAUSES: lambda clauses: [{"label": clause.label, "text": clause.text} for clause in clauses],
    CELLS: lambda cells: [{"column": name, "text": text} for name, text in cells.items()],
    DOCUMENTS: lambda links: [{"title": link.title, "url": link.url} for link in links],
}


def row_of(
    table: str, record: Any, context: MeetingContext, where: Sequence[models.Where], *, brief: bool = False
) -> Row:
    """Return the columns that a record, its meeting and its evidence supply. Names are as printed.

    Args:
        table: Its table.
        record: The record, or None for a row that has only what the caller adds.
        context: Its meeting.
        where: Its evidence.
        brief: Whether to skip the content that the brief frame lacks.
    """
    kind: type = type(record)
    row = {name: read(record) for name, read in _readers(kind, table, brief)}
    if not brief and isinstance(record, models.RagRow | models.RagPeriod):
        row |= figure_columns(record.target_value, record.actual_value)
    row.update(council=context.council, committee=context.committee, meeting_date=context.date, meeting_key=context.key)
    return row | place_columns(where)


def place_columns(where: Sequence[models.Where]) -> Row:
    """The columns that say where a record starts."""
    page, label, bbox, file = (where[0].page, where[0].label, where[0].bbox, where[0].file) if where else (None,) * 4
    return {"page": page, "label": label, "bbox": bbox, **line_columns(where), "page_file": file}


@cache  # looking up missing attributes on a model is the slowest step here
def _readers(kind: type, table: str, brief: bool) -> tuple[tuple[str, _Reader], ...]:
    """The columns of a table that a type of record has, each with the function that reads it."""
    fields = getattr(kind, "model_fields", ())
    readers: dict[str, _Reader] = {}
    for column in TABLES[table].columns:
        name = column.name
        path = _PATHS.get(name, name).split(".")
        if compute := warning_codes if name == "warning_codes" else _COMPUTED.get((table, name)):
            readers[name] = compute
        elif path[0] in fields or hasattr(kind, path[0]):
            convert = _AS_GROUPS.get(column.type)
            readers[name] = partial(_converted, convert, name) if convert else partial(attribute_at, path)
    return tuple((name, read) for name, read in readers.items() if not brief or name in TABLES[table].brief)


def _converted(convert: _Reader, field: str, record: object) -> Any:
    value = getattr(record, field)
    return None if value is None else convert(value)


def planned_items(plan: models.WorkPlan) -> Iterator[tuple[str, models.RegisterEntry | models.WorkPlanEntry, Row]]:
    """Yield the path, the record and the further columns of each row of `work_plan_entries`."""
    of_plan = {"plan_title": plan.title, "as_at": plan.as_at}
    for index, row in enumerate(plan.register):
        yield f"register/{index}", row, of_plan | {"title": row.title}
    for number, entry in enumerate(() if plan.register else plan.entries):  # a register has all that they have
        for index, title in enumerate(entry.items):
            yield f"entries/{number}/items/{index}", entry, of_plan | {"title": title}
