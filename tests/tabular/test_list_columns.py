"""Every type of list column in an archive's frames behaves as pandas' own, except that SQLite stores it as JSON.

`make lowest` runs these with the oldest pandas.
"""

import io
import json
import pickle
import sqlite3
from contextlib import closing

import pandas as pd
import pyarrow as pa
import pyarrow.parquet as pq
import pytest

from agendaparse.archive.query.tidy import frame_of
from agendaparse.tabular.definitions.schema import TABLES
from tests.tabular.arrow_samples import sample_of

COLUMN_OF_TYPE = {
    field.type: f"{name}.{field.name}"
    for name, table in TABLES.items()
    for field in table.schema
    if pa.types.is_nested(field.type)
}
KEEP_LISTS = {
    "whole": lambda frame: frame,
    "concat": lambda frame: pd.concat([frame, frame], ignore_index=True),
    "merge": lambda frame: pd.DataFrame({"key": [1, 2, 3, 4]}).merge(frame, how="left"),
}
STEPS = KEEP_LISTS | {
    "explode": lambda frame: frame.explode("cells", ignore_index=True),
    "apply": lambda frame: frame.cells.dropna().apply(len).to_frame(),
    "apply to rows": lambda frame: frame.apply(lambda row: str(row.cells), axis=1).to_frame("cells"),
    "map to texts": lambda frame: frame.cells.map(str, na_action="ignore").to_frame(),
    "map to lists": lambda frame: frame.cells.map(lambda cell: ["Ash"] * len(cell), na_action="ignore").to_frame(),
}


def saved(write):
    file = io.BytesIO()
    write(file)
    return io.BytesIO(file.getvalue())


def in_sqlite(frame):
    with closing(sqlite3.connect(":memory:")) as database:
        frame.to_sql("saved", database)
        return [value for (value,) in database.execute("select cells from saved")]


WRITERS = {
    "csv": pd.DataFrame.to_csv,
    "dict": pd.DataFrame.to_dict,
    "json": pd.DataFrame.to_json,
    "html": pd.DataFrame.to_html,
    "string": pd.DataFrame.to_string,
    "list": lambda frame: frame.cells.to_list(),
    "numpy": lambda frame: frame.to_numpy().tolist(),
    "records": lambda frame: frame.to_records().tolist(),
    "rows": lambda frame: [row.cells for _, row in frame.iterrows()],
    "pickle": lambda frame: pickle.load(saved(frame.to_pickle)).to_dict(),
    "parquet": lambda frame: pq.read_table(saved(frame.to_parquet)).to_pylist(),
    "feather": lambda frame: pa.ipc.open_file(saved(frame.to_feather)).read_all().to_pylist(),
}
SLOW_WRITERS = {
    "excel": lambda frame: pd.read_excel(saved(frame.to_excel)).to_dict(),
    "latex": pd.DataFrame.to_latex,
    "markdown": pd.DataFrame.to_markdown,
    "xml": lambda frame: frame.to_xml(parser="etree"),
}


@pytest.fixture(params=COLUMN_OF_TYPE, ids=COLUMN_OF_TYPE.get)
def table(request):
    return pa.table({"key": [1, 2, 3], "cells": pa.array([sample_of(request.param), [], None], request.param)})


def result(write, frame):
    """What is written, or the type of the error if pandas cannot write such a column or lacks an optional package."""
    try:
        return repr(write(frame))
    except (ValueError, ImportError) as error:
        return type(error)


@pytest.mark.parametrize("writers", [WRITERS, pytest.param(SLOW_WRITERS, marks=pytest.mark.extended)])
@pytest.mark.parametrize("step", STEPS)
def test_it_is_written_as_a_plain_column_is(table, step, writers):
    frame = STEPS[step](frame_of(table, types_mapper=pd.ArrowDtype))
    plain = STEPS[step](table.to_pandas(types_mapper=pd.ArrowDtype))
    pd.testing.assert_frame_equal(frame, plain)
    for name, write in writers.items():
        assert result(write, frame) == result(write, plain), name


@pytest.mark.parametrize("step", KEEP_LISTS)
def test_sqlite_stores_lists_as_json(table, step):
    full, empty, missing, *_ = in_sqlite(STEPS[step](frame_of(table, types_mapper=pd.ArrowDtype)))
    assert json.loads(full) == json.loads(json.dumps(table["cells"][0].as_py()))
    assert (empty, missing) == ("[]", None)


@pytest.mark.parametrize("values", [["Ash", "Elm"], [1.5, 900.0], [4, 7]])
def test_sqlite_stores_the_values_from_a_list_as_they_are(values):
    frame = frame_of(pa.table({"cells": [values]}), types_mapper=pd.ArrowDtype)
    assert in_sqlite(frame.explode("cells")) == values
    assert in_sqlite(frame.cells.apply(len).to_frame()) == [2]
    assert in_sqlite(frame.cells.map(lambda cell: cell[0]).to_frame()) == values[:1]
