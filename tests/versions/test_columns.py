"""Every released column of a table, a sheet or a frame keeps its position."""

import json

from agendaparse import models
from agendaparse.archive.export.sheet_columns import sheet_columns
from agendaparse.models.lists import RecordTuple
from agendaparse.tabular.definitions.columns import TEXT, define_table
from agendaparse.tabular.definitions.schema import TABLES
from tests.versions.columns import RECORDS, current_columns


def test_no_released_column_has_moved(tmp_path):
    current = current_columns(tmp_path / "archive")
    records = list(RECORDS.glob("*.json"))
    assert records
    for record in records:
        released = json.loads(record.read_text("utf8"))
        assert {output: current[output][: len(names)] for output, names in released.items()} == released, record.stem


def test_a_new_column_follows_the_released_ones_wherever_it_is_declared():
    released = [(column.name, column.type, column.meaning) for column in TABLES["members"].columns]
    table = define_table("members", "A member.", [("badge", TEXT, "Its colour."), *released])
    sheet = [column.header for column in sheet_columns(table, [])]
    assert table.names.index("badge") > table.names.index("page_file")
    assert sheet.index("badge") > sheet.index("person_name")


def test_a_new_field_follows_the_evidence_in_a_frame():
    class Member(models.Member):
        badge: str | None = None

    assert RecordTuple.of(Member).to_frame().columns[-1] == "badge"
