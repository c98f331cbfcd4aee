"""Every route to an answer gives the same answer, in rows that cite their source and can be saved."""

import io
import sqlite3
from collections import Counter
from contextlib import closing
from dataclasses import replace

import pandas as pd
import pytest

from agendaparse import AgendaParseWarning, UsageError, show_evidence
from agendaparse.archive.export.rowsets import linked_tables
from agendaparse.models.lists import RecordTuple
from tests.support.corpus import parsed
from tools.folders import FIXTURES

PAPER = FIXTURES / "packs/brackenshire-scrutiny/pack.pdf"
COUNTED_BY = {
    "members": "role",
    "agenda_items": "title",
    "attendance": "status",
    "minutes": "title",
    "resolutions": "kind",
    "recommendations": "text",
    "rag_rows": "status",
}


@pytest.fixture(scope="module")
def pack():
    return parsed(PAPER)


@pytest.fixture(scope="module")
def exported(pack, tmp_path_factory):
    folder = tmp_path_factory.mktemp("routes")
    for name in ("csv", "pack.xlsx", "pack.sqlite"):
        pack.export(folder / name)
    return folder


def records_of(pack, table):
    lists = {
        "members": [pack.membership],
        "agenda_items": [pack.agenda],
        "attendance": [minutes.attendance for minutes in pack.minutes],
        "minutes": [minutes.items for minutes in pack.minutes],
        "resolutions": [minutes.decisions() for minutes in pack.minutes],
        "recommendations": [report.recommendations for report in pack.reports],
        "rag_rows": [rag_table.rows for rag_table in pack.rag_tables],
    }
    return RecordTuple(record for records in lists[table] for record in records)


def frames_of(pack, table):
    return [records_of(pack, table).to_frame(brief=False), pack.to_frame(table, brief=False)]


@pytest.mark.extended
@pytest.mark.parametrize(("table", "column"), COUNTED_BY.items())
def test_frames_and_exports_agree_with_the_models_and_cite_their_pages(pack, exported, table, column):
    expected = Counter((getattr(record, column), record.where[0].page) for record in records_of(pack, table))
    assert expected
    with closing(sqlite3.connect(exported / "pack.sqlite")) as database:
        exports = [
            pd.read_sql(f"select * from {table}", database),
            pd.read_csv(exported / f"csv/{table}.csv"),
            pd.read_excel(exported / "pack.xlsx", table),
        ]
    for frame in (*frames_of(pack, table), *exports):
        assert Counter(zip(frame[column], frame.page, strict=True)) == expected


@pytest.mark.extended
@pytest.mark.parametrize("table", COUNTED_BY)
def test_frames_can_be_saved_and_deduplicated(pack, table):
    for frame in frames_of(pack, table):
        frame.head(2).to_excel(io.BytesIO())
        assert len(pd.read_parquet(io.BytesIO(frame.to_parquet()))) == len(frame.drop_duplicates()) == len(frame)


@pytest.mark.filterwarnings("error::agendaparse.AgendaParseWarning")
def test_a_value_in_the_wrong_case_gives_a_warning(pack):
    rows = linked_tables([pack])["rag_rows"]
    with pytest.warns(AgendaParseWarning, match="lower case: use 'red'"):
        assert not rows.where(status="Red")
    assert rows.where(status="red", council=pack.meeting.council)
    assert not rows.where(lead="Nobody")


def test_a_row_of_a_frame_has_evidence_unless_it_is_brief(pack):
    frame = pack.to_frame("agenda", brief=False).drop(columns="file")  # which would be its caption
    assert show_evidence(PAPER, frame.head(1)).tobytes() == show_evidence(PAPER, pack.agenda[0].where[0]).tobytes()
    with pytest.raises(UsageError, match="a brief frame"):
        show_evidence(PAPER, pack.to_frame("agenda").iloc[0])


def test_choosing_a_known_council_reads_no_rows(pack):
    rows = replace(linked_tables([pack])["rag_rows"], compute=lambda: pytest.fail("the table was read"))
    assert rows.where(council=pack.meeting.council, status="red").condition is not None
