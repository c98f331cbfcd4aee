"""Every frame survives the ordinary calls of pandas, with a value in every column.

An empty column hides the type of its cells, so the rows of an archive's tables are generated from their schemas.
"""

import io
import pickle
import sqlite3
from contextlib import closing

import pandas as pd
import pyarrow as pa
import pyarrow.dataset as ds
import pyarrow.parquet as pq
import pytest

from agendaparse import AgendaPack
from agendaparse.archive.query.tables import TableReader
from agendaparse.archive.storage import migrations
from agendaparse.archive.storage.manifest import load_catalogue
from agendaparse.archive.storage.memory import MemoryStore
from agendaparse.models.lists import RecordTuple
from agendaparse.tabular.definitions.schema import TABLES
from agendaparse.utils.grouping import group_by
from tests.models import example
from tests.tabular.arrow_samples import sample_of


def filled_dataset(reader):
    """A full row, in which every foreign key is also an id, and a row with only its keys."""
    schema = reader.about.schema
    rows = [sample_of(pa.struct(schema)), {"id": "b/rows/0", "pack": "b"}]
    rows[0]["status"] = "parsed"  # only such a file names the rows of other tables
    return ds.dataset(pa.Table.from_pylist(rows, schema))


def check_ordinary_calls(frame):
    empty = [name for name, values in frame.items() if values.isna().all()]
    assert not empty, f"no value in {empty}"
    with closing(sqlite3.connect(":memory:")) as database:
        assert frame.to_sql("saved", database) == len(frame)
    assert len(pd.read_csv(io.StringIO(frame.to_csv()))) == len(frame)
    assert pq.read_metadata(io.BytesIO(frame.to_parquet())).num_rows == len(frame)
    assert len(pd.concat([frame, frame]).drop_duplicates()) == len(frame.merge(frame)) == len(frame)
    frame.to_excel(io.BytesIO())
    frame.to_json(date_format="iso")
    pd.testing.assert_frame_equal(pd.DataFrame(pickle.loads(pickle.dumps(frame))), frame)


@pytest.mark.extended
@pytest.mark.parametrize("name", TABLES)
def test_the_frame_of_every_table(monkeypatch, name):
    monkeypatch.setattr(TableReader, "dataset", property(filled_dataset))
    monkeypatch.setattr(
        migrations, "open_table", lambda catalogue, table: filled_dataset(TableReader(table, catalogue))
    )
    frame = TableReader(name, load_catalogue(MemoryStore())).to_frame(brief=False)
    assert list(frame) == list(TABLES[name].frame_columns)
    check_ordinary_calls(frame)


def records_in(record):
    for _, value in record:
        if isinstance(value, RecordTuple):
            for child in value:
                yield child
                yield from records_in(child)


def filled_pack():
    """The example, with values for the columns that are derived from other fields."""
    values = example.pack().model_dump()
    vote = values["minutes"][0]["items"][0]["motions"][0]["vote"]
    vote["noes"] = vote["abstentions"] = vote["ayes"]
    table = values["rag_tables"][0]
    table["period"] = table["rows"][0]["history"][0]["period"] = "Q1 2031/32"
    table["rows"][0].update(target=">95%", actual="<97%")
    table["rows"][0]["history"][0].update(target=">95%", actual="<97%")
    values["rag_tables"] = [table, table]
    for section in values["sections"]:
        section["quality"] = {"needs_review": True, "coverage": 0.5, "reasons": ["no-text-layer"]}
        for block in section["blocks"]:
            block["table"] = example.table().model_dump()
    return AgendaPack.model_validate(cited_fully(values))


def cited_fully(value):
    if isinstance(value, dict):
        return {name: example.OVER[1:] if name == "where" else cited_fully(child) for name, child in value.items()}
    return list(map(cited_fully, value)) if isinstance(value, list | tuple) else value


NOT_IN_RECORD = {"Attendance": ["party", "ward"], "WorkPlanEntry": ["decision_taker", "lead_officer"]}
EXAMPLES = group_by(records_in(filled_pack()), lambda record: type(record).__name__)


@pytest.mark.extended
@pytest.mark.parametrize("name", [name for name in EXAMPLES if name != "RagRow"])  # a table's frame is of its rows
def test_the_frame_of_every_list_of_records(name):
    frame = RecordTuple(EXAMPLES[name]).to_frame(brief=False)
    check_ordinary_calls(frame.drop(columns=NOT_IN_RECORD.get(name, [])).drop_duplicates())


def test_the_sums_of_a_decision_are_a_tuple_that_sqlite_stores_as_json(monkeypatch):
    monkeypatch.setattr(TableReader, "dataset", property(filled_dataset))
    frame = TableReader("decisions", load_catalogue(MemoryStore())).to_frame("pounds")
    assert frame.pounds[0] == (1.5,) * 4
    with closing(sqlite3.connect(":memory:")) as database:
        frame.to_sql("saved", database)
        assert database.execute("select pounds from saved").fetchall() == [("[1.5, 1.5, 1.5, 1.5]",), (None,)]


def test_the_sums_of_a_row_add_up_to_a_number(monkeypatch):
    monkeypatch.setattr(TableReader, "dataset", property(filled_dataset))
    frame = TableReader("decisions", load_catalogue(MemoryStore())).to_frame("pounds").head(1)
    totals = frame.pounds.map(sum)
    assert (totals.dtype, totals.tolist()) == (float, [6.0])
