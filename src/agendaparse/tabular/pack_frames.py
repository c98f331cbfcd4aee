"""The frames that a pack gives by itself. They need only pandas."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, Final

from agendaparse.errors import UsageError
from agendaparse.models import AgendaPack, Correction, Meeting, Model, Quality, Source
from agendaparse.models.context.walk import start_of, walk
from agendaparse.tabular.definitions.schema import TABLES
from agendaparse.tabular.list_frames import LISTED_TABLES, brief_frame, list_frame
from agendaparse.tabular.table_names import NO_DECIDED_APPLICATIONS, TABLE_OF_FIELD, suggest_tables
from agendaparse.utils.advice import warn_caller
from agendaparse.utils.extras import import_pandas

if TYPE_CHECKING:
    import pandas as pd

_FIELDS_WITHOUT_TABLE: Final[dict[str, type[Model]]] = {
    "source": Source,
    "meeting": Meeting,
    "quality": Quality,
    "corrections": Correction,
}


def pack_frame(pack: AgendaPack, name: str, *, brief: bool) -> pd.DataFrame | None:
    """See `AgendaPack.to_frame`. Return None for a frame that has ids or links, which only linking gives."""
    import_pandas()  # if it is missing, say so first
    if name in _FIELDS_WITHOUT_TABLE:
        value = getattr(pack, name) or ()
        return list_frame(_FIELDS_WITHOUT_TABLE[name], [value] if isinstance(value, Model) else value, brief=brief)
    table = TABLE_OF_FIELD.get(name, name)
    if table not in TABLES:
        names = [*TABLES, *TABLE_OF_FIELD, *_FIELDS_WITHOUT_TABLE]
        raise UsageError(f"There is no table {name!r}.", remedy=suggest_tables(name, names))
    if table == "applications" and not records_of(pack, table) and records_of(pack, "agenda_applications"):
        warn_caller(NO_DECIDED_APPLICATIONS)
    return brief_frame(table, records_of(pack, table)) if brief and table in LISTED_TABLES else None


def records_of(pack: AgendaPack, table: str) -> list[Any]:
    """The records for one of `LISTED_TABLES`, in the order of an archive's rows."""
    holders = "rag_rows" if table == "rag_periods" else table  # the periods are printed beside the rows
    return [stop.record for stop in walk(start_of(pack)) if stop.table == holders]
