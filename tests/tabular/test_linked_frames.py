"""A frame that is read from linked tables has its content first, and pandas' own types."""

import datetime as dt
import gc
import pickle
import weakref
from unittest.mock import Mock

import pandas as pd
import pytest

from agendaparse import UsageError, parse, parse_text
from agendaparse.archive.export import rowsets
from agendaparse.archive.export.rowsets import linked_tables
from agendaparse.archive.linking import items
from agendaparse.archive.query.tables import Tables
from agendaparse.archive.query.timeline import Timeline, find_timeline
from agendaparse.tabular.definitions.columns import CELLS, CLAUSES, DECIMALS, TEXTS
from agendaparse.tabular.definitions.schema import TABLES
from agendaparse.tabular.frames import frame_cells
from tests.matching import papers
from tests.support.corpus import parsed
from tools.folders import FIXTURES


@pytest.fixture(scope="module")
def packs():
    return [parsed(FIXTURES / f"packs/{name}/pack.pdf") for name in ("brackenshire-scrutiny", "otterbrook-licensing")]


@pytest.fixture(scope="module")
def tables(packs):
    return linked_tables(packs)


@pytest.mark.extended
@pytest.mark.parametrize("name", TABLES)
def test_a_table_keeps_its_rows_and_loses_its_ids(packs, tables, name):
    frame = tables[name].to_frame()
    assert len(frame) == len(tables[name])
    assert not any(isinstance(dtype, pd.ArrowDtype) for dtype in frame.dtypes)
    ids = [pack.source.sha256[:8] for pack in packs] + [row["id"] for row in tables["meetings"].rows("id")]
    with_ids = [
        column
        for column in frame.drop(columns="citation", errors="ignore")
        if any(key in str(list(frame[column])) for key in ids)
    ]
    assert with_ids == (["motion"] if name == "member_votes" and len(frame) else [])


@pytest.mark.extended
def test_dates_compare_with_text_and_resample(packs):
    frame = packs[0].to_frame("decisions")
    assert list(frame.columns[:3]) == ["number", "title", "text"]
    assert (frame.meeting_date == "2031-07-01").all()
    assert frame.resample("YS", on="meeting_date").size().tolist() == [len(frame)]


def test_the_other_frames_have_the_same_dates(packs):
    pack = packs[0]
    for frame in (pack.to_frame("meeting"), pack.rag_tables.to_frame(), pack.chunks()[:1].to_frame()):
        assert set(frame.meeting_date == pack.meeting.date.isoformat()) == {True}
        assert "where" not in frame
    assert list(pack.rag_tables[0].to_frame().columns[:3]) == ["ref", "title", "status"]


def test_a_row_names_its_parent(packs, tables):
    frame = tables["recommendations"].to_frame()
    reports = [report for pack in packs for report in pack.reports]
    expected = {(report.title, entry.text) for report in reports for entry in report.recommendations}
    assert set(zip(frame.report_title, frame.text, strict=True)) == expected


def test_columns_that_are_named_are_kept(tables):
    assert list(tables["decisions"].to_frame("id", "text")) == ["id", "text"]


def test_a_timeline_has_no_ids(tables):
    frame = find_timeline(Tables(tables["items"].catalogue), tables["items"].rows("id")[0]["id"]).to_frame()
    assert (frame.meeting_date > "2030-01-01").all()
    assert "item_id" not in frame


def test_an_empty_frame_has_its_types():
    pack = parse_text("A note.")
    assert pack.to_frame("decisions").meeting_date.dt.year.empty
    assert pack.to_frame("meeting").meeting_date.dt.year.empty
    assert pack.rag_tables.to_frame().meeting_date.dt.year.empty
    assert Timeline(None, None, None, ()).to_frame().meeting_date.dt.year.empty


@pytest.mark.parametrize(
    ("kind", "value", "expected"),
    [
        (TEXTS, ["MBE", "JP"], "MBE; JP"),
        (TEXTS, [], None),
        (DECIMALS, [1.5], (1.5,)),
        (CELLS, [{"column": "Cost", "text": "red"}, {"column": "Time", "text": ""}], "Cost: red; Time"),
        (CLAUSES, [{"label": "a", "text": "let it"}, {"label": None, "text": "wait"}], "a let it; wait"),
    ],
)
def test_a_list_is_one_cell(kind, value, expected):
    assert frame_cells([value, None], kind) == [expected, None]


def test_where_takes_a_date_as_text(tables):
    table = tables["decisions"]
    assert len(table.where(meeting_date="2031-07-01")) == len(table.where(meeting_date=dt.date(2031, 7, 1))) > 0
    with pytest.raises(UsageError, match="'1/7/2031' is not one"):
        table.where(meeting_date="1/7/2031")


@pytest.mark.extended
def test_a_minute_book_is_loaded_once_for_all_its_meetings(monkeypatch):
    minutes = """# Minutes of a meeting of the Pier Committee held on {} May 2031
Present: Councillors Ash and Elm
## 1. Letting
RESOLVED that the pier be let.
"""
    loaded = []
    load_result = items.load_result
    monkeypatch.setattr(items, "load_result", lambda store, file: loaded.append(file) or load_result(store, file))
    frame = parse_text("".join(map(minutes.format, (1, 8, 15)))).to_frame("attendance", brief=False)
    assert frame.meeting_date.nunique() == 3
    assert len(loaded) == 1


def test_the_tables_are_built_once_and_go_with_their_pack(monkeypatch):
    pack = parse_text(papers.minutes({"Pier": "the pier be let"}))
    pickled = pickle.dumps(pack)
    with monkeypatch.context() as patch:
        patch.setattr(rowsets, "update_links", Mock(wraps=rowsets.update_links))
        edited = pack.to_frame("minutes", brief=False)
        edited.loc[0] = edited.loc[1]
        assert pack.to_frame("minutes", brief=False).position.tolist() == [0, 1]
        assert len(pack.to_frame("decisions")) == rowsets.update_links.call_count == 1
        store = weakref.ref(rowsets.update_links.call_args.args[0])
    assert pickle.dumps(pack) == pickled
    assert pack.model_copy(update={"minutes": ()}).to_frame("decisions").empty
    del pack
    gc.collect()
    assert store() is None


def test_a_row_of_a_merged_pack_names_its_own_file(tmp_path):
    texts = {
        "front.md": papers.agenda("Lido Fees"),
        "may.md": papers.minutes({"Pier": "the pier be let"}, day=1),
        "lido.md": papers.report("Lido Fees", "the fee be £4"),
    }
    for name, text in texts.items():
        (tmp_path / name).write_text(text, "utf8")
    pack = parse([tmp_path / name for name in texts])
    for table, name in {"agenda": "front.md", "attendance": "may.md", "recommendations": "lido.md"}.items():
        frame = pack.to_frame(table, brief=False)
        assert set(frame.page_file) == set(frame.file) == {name}
    assert pack.to_frame("decisions", brief=False).file.tolist() == ["may.md"]
