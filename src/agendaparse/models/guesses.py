"""Errors for attributes that users expect, which name the call that exists.

Each `__getattr__` that raises one is hidden from type checkers, which would otherwise accept any misspelt name.
"""

from typing import Final

TABLES_OF_PACK: Final = frozenset(
    """actions agenda_applications agenda_items applications attendance declarations interests member_votes
    members motions paragraphs payments people rag_rows recommendations resolutions votes""".split()
)
"""The tables that sound like fields of a pack."""
_RECORDS_OF_TABLE: Final = {
    "agenda_applications": "pack.agenda[0].applications",
    "agenda_items": "pack.agenda",
    "members": "pack.membership",
    "attendance": "pack.minutes[0].attendance",
    "actions": "pack.minutes[0].actions()",
    "rag_rows": "pack.rag_tables[0].rows",
    "recommendations": "pack.reports[0].recommendations",
    "resolutions": "pack.decisions()",
    **{name: f"pack.minutes[0].items[0].{name}" for name in ("declarations", "motions")},
}
_FRAME_METHODS: Final = ("df", "to_dataframe", "to_df", "to_frame", "to_pandas")
_EXPORT_METHODS: Final = ("save", "to_csv", "to_excel", "to_sqlite")
CALLS_OF_PACK: Final = {
    **{
        name: f"pack.meeting.{name} for an agenda, or pack.minutes[0].{name} for minutes"
        for name in ("committee", "council", "date", "time", "venue")
    },
    **dict.fromkeys(_FRAME_METHODS, 'pack.to_frame("decisions"), or the name of another table'),
    **dict.fromkeys(_EXPORT_METHODS, 'pack.export("pack.xlsx"), with a folder for CSV files, or pack.to_json()'),
    **dict.fromkeys(("extract_text", "markdown", "text", "to_text"), "pack.to_markdown()"),
    **dict.fromkeys(("as_dict", "to_dict"), 'pack.model_dump(mode="json")'),
    "chair": "pack.membership.chair, or pack.minutes[0].chair",
    "present": "pack.minutes[0].present",
    **dict.fromkeys(("errors", "warnings"), "pack.diagnostics"),
    **dict.fromkeys(("page_count", "pages"), "pack.source.page_count, or pack.sections for the pages of each paper"),
    "rag_frame": 'pack.to_frame("rag_rows")',
    "diagnostics_for": "pack.minutes[0].diagnostics_for(item)",
    "items": "pack.agenda, or pack.minutes[0].items",
    "tables": "pack.rag_tables, or pack.reports[0].tables",
}
CALLS_OF_ARCHIVE: Final = {
    **dict.fromkeys(_FRAME_METHODS, "archive.tables.decisions.to_frame(), or the name of another table"),
    **dict.fromkeys(_EXPORT_METHODS, 'archive.export("tables.xlsx"), with a folder for CSV files'),
    **dict.fromkeys(("execute", "query"), 'archive.sql("from decisions"), or archive.search(words)'),
    **{f"{name}s": f'archive.sql("select distinct {name} from meetings")' for name in ("committee", "council")},
}
CALLS_OF_MEETING: Final = {
    **{name: f"meeting.tables.{name}" for name in TABLES_OF_PACK},
    **dict.fromkeys(_FRAME_METHODS, "meeting.tables.decisions.to_frame(), or the name of another table"),
    "present": "meeting.minutes.present",
    "items": "meeting.minutes.items, meeting.agenda or meeting.item(number)",
}


def no_attribute(owner: object, name: str, call: str | None) -> AttributeError:
    """The usual error for a missing attribute, followed by the call to use if there is one."""
    message = f"{type(owner).__name__!r} object has no attribute {name!r}"
    return AttributeError(f"{message}. Use {call}" if call else message, name=name, obj=owner)


def call_for_table(name: str) -> str:
    """The call to use if a pack was asked for one of `TABLES_OF_PACK`."""
    frame = f'pack.to_frame("{name}")'
    return f"{_RECORDS_OF_TABLE[name]}, or {frame} for a data frame" if name in _RECORDS_OF_TABLE else frame


def call_for_list(kind: type | None, name: str) -> str | None:
    """The call to use if a list of records was asked for an attribute of one record."""
    if kind is None:
        return None
    if name == "plot" and kind.__name__ == "RagTable":
        return "agendaparse.display.plots.plot_rag_bars(tables) for all the tables, or tables[0].plot() for one"
    if name == "to_dict" and hasattr(kind, "model_dump"):
        return '[record.model_dump(mode="json") for record in records]'
    if name == "to_dict":  # a frame's own `to_dict` has timestamps, which are not JSON
        return 'json.loads(records.to_frame().to_json(orient="records", date_format="iso"))'
    if name in (*_FRAME_METHODS, "to_csv", "to_excel"):
        return ".to_frame()" if name in _FRAME_METHODS else f".to_frame().{name}(...)"
    if name in getattr(kind, "model_fields", ()) or hasattr(kind, name):
        return f"[0].{name} for the first {kind.__name__}, or loop over them"
    return None
