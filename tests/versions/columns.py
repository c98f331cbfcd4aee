"""The columns of every table, sheet and frame. `python -m tests.versions.columns` records them for a release.

The record stays in `released-columns`, and the library gets a copy, by which it orders its columns.
"""

import json
import tempfile
from dataclasses import is_dataclass
from importlib import import_module
from pathlib import Path

import agendaparse
from agendaparse.archive.export.sheet_columns import sheet_columns
from agendaparse.models.displayed import Displayed
from agendaparse.models.lists import RecordTuple
from agendaparse.tabular.definitions.schema import TABLES
from agendaparse.version import VERSION
from tests.archive import small
from tests.versions.interface import PUBLIC_MODULES

RECORDS = Path(__file__).with_name("released-columns")
LIBRARY_COPY = Path(__file__).parents[2] / "src/agendaparse/utils/released_columns.json"
FIELDS_WITHOUT_TABLE = ("source", "meeting", "quality", "corrections")
NEVER_LISTED = ("Archive", "TableReader", "Profile", "AgendaPack", "Summary", "Usage")


def current_columns(folder):
    """The columns of each output, by the name that `in_released_order` takes. An archive is written in `folder`."""
    pack = small.packs()[0]
    small.write(folder)
    columns = {}
    with agendaparse.open_archive(folder) as archive:
        for name, table in TABLES.items():
            columns[f"table {name}"] = archive.tables[name].to_arrow().column_names
            columns[f"tidy table {name}"] = list(archive.tables[name].to_frame(tidy=True))
            columns[f"sheet {name}"] = [column.header for column in sheet_columns(table, [])]
        histories = archive.rag_history(pack.rag_tables[0].rows[0].ref)
        results = {"rag_histories": histories, "rag_history": histories[0], "timeline": archive.timeline("White Oak")}
    for module in PUBLIC_MODULES:  # so that all types are defined
        import_module(module)
    results |= {kind.__name__: RecordTuple.of(kind) for kind in _record_types()}
    for form, tidy in (("frame", False), ("tidy frame", True)):
        columns[f"{form} rag_frame"] = list(pack.rag_frame(tidy=tidy))
        for name in FIELDS_WITHOUT_TABLE:
            columns[f"{form} {name}"] = list(pack.to_frame(name, tidy=tidy))
        for name, result in results.items():
            columns[f"{form} {name}"] = list(result.to_frame(tidy=tidy))
    return columns


def _record_types(base=Displayed):
    """The library's types of which a list gives a frame."""
    for kind in base.__subclasses__():
        has_fields = getattr(kind, "model_fields", None) or is_dataclass(kind)
        if has_fields and kind.__module__.startswith("agendaparse") and kind.__name__ not in NEVER_LISTED:
            yield kind
        yield from _record_types(kind)


def main():
    with tempfile.TemporaryDirectory() as folder:
        columns = current_columns(Path(folder, "archive"))
    lines = [f"{json.dumps(output)}: {json.dumps(names)}" for output, names in sorted(columns.items())]
    text = "{\n" + ",\n".join(lines) + "\n}\n"
    with (RECORDS / f"{VERSION}.json").open("x", encoding="utf8") as record:  # a release's record never changes
        record.write(text)
    LIBRARY_COPY.write_text(text, "utf8")


if __name__ == "__main__":
    main()
