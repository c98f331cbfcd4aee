"""For generated packs, every table is the same in the pack, its lists, its archive, SQL and CSV."""

import datetime as dt
import json

import polars
import pytest
from hypothesis import Phase, given, settings
from hypothesis import strategies as st
from pandas.testing import assert_frame_equal

import agendaparse
from agendaparse.archive.linking.links import update_links
from agendaparse.archive.storage.folder import open_store
from agendaparse.archive.storage.manifest import new_chunk
from agendaparse.archive.writing.writer import write_chunk
from agendaparse.models.lists import RecordTuple
from agendaparse.tabular.definitions.columns import BOOLEAN, DATE, DECIMAL, INTEGER, TEXT
from agendaparse.tabular.definitions.schema import TABLES
from agendaparse.tabular.frames import LIST_CELLS, frame_of_rows
from agendaparse.tabular.list_frames import LISTED_TABLES
from agendaparse.tabular.pack_frames import records_of
from tests.archive.small import store_pack
from tests.models import example

pytestmark = [pytest.mark.extended, pytest.mark.filterwarnings("ignore:`applications` is empty")]

NAMES = ("Ann Ash", "A Ash", "A. Ash", "Ash", "Mrs Ash", "Bo Elm", "Di Elm", "D Elm", "Elm", "Cy O'Oak", "O’Oak")
TEXTS = st.sampled_from(("Pier", 'The "Quay", £4', "two\nlines", "30.10"))
PEOPLE = st.fixed_dictionaries({"name": st.sampled_from(NAMES), "office": st.sampled_from((None, "Cllr"))})
WHERE = st.sampled_from(([], [{"page": 2}], [{"page": 3, "label": "1"}], [{"lines": (4, 4)}], [{"lines": (4, 6)}]))


def record(**fields):
    return st.fixed_dictionaries({"where": WHERE, **fields})


def some(**fields):
    return st.lists(record(**fields), min_size=1, max_size=3)


SIDE = st.fixed_dictionaries({"people": st.lists(PEOPLE, max_size=2)})
ITEMS = some(
    title=TEXTS,
    declarations=some(person=st.none() | PEOPLE, interest=TEXTS),
    motions=some(
        text=TEXTS,
        proposer=PEOPLE,
        seconder=st.none() | PEOPLE,
        outcome=st.sampled_from(("carried", "lost")),
        vote=st.none() | record(ayes=SIDE, noes=SIDE),
    ),
    resolutions=some(text=TEXTS, basis=st.just("narrative")),
)
ATTENDANCE = some(
    person=PEOPLE, status=st.sampled_from(("present", "apologies", "officer")), substituting_for=st.none() | PEOPLE
)


@st.composite
def packs(draw):
    """The example, which has every kind of record, with other people, minutes and reports."""
    values = example.pack().model_dump()
    heading = {"committee": draw(st.sampled_from(("Council", "Pier & Quay Committee"))), "date": dt.date(2030, 1, 8)}
    values["membership"] = draw(some(person=PEOPLE))
    values["minutes"] = [*values["minutes"], heading | draw(record(attendance=ATTENDANCE, items=ITEMS))]
    values["reports"] = [*values["reports"], draw(record(title=TEXTS, portfolio_holders=st.lists(PEOPLE, max_size=2)))]
    return agendaparse.AgendaPack.model_validate(values)


def in_date_order(frame):
    return frame.sort_values("meeting_date", kind="stable", ignore_index=True) if "meeting_date" in frame else frame


def csv_rows(path, kinds):
    parsers = {INTEGER: int, DECIMAL: float, BOOLEAN: json.loads, DATE: dt.date.fromisoformat, TEXT: str}
    parsers |= dict.fromkeys(LIST_CELLS, json.loads)
    rows = polars.read_csv(path, infer_schema=False).to_dicts()  # which, unlike pandas, tells "" from a null
    return [{name: None if text is None else parsers[kinds[name]](text) for name, text in row.items()} for row in rows]


@pytest.mark.release
@settings(max_examples=4, phases=[Phase.generate])  # shrinking would build hundreds of archives
@given(packs())
def test_every_table_is_the_same_by_every_route(tmp_path_factory, pack):
    folder = tmp_path_factory.mktemp("agreement")
    store = open_store(folder / "archive", create=True)
    write_chunk(store, new_chunk(), [store_pack(store, pack, pack.source.name)])
    update_links(store)
    with agendaparse.open_archive(folder / "archive") as archive:
        archive.export(folder / "csv", tables=list(TABLES))
        for name in sorted(TABLES.keys() - {"files"}):  # only an archive knows where and when a file was read
            whole = archive.tables[name].to_frame(brief=False)
            brief = archive.tables[name].to_frame()
            assert_frame_equal(brief, whole.iloc[:, : brief.shape[1]], obj=name)
            assert_frame_equal(in_date_order(pack.to_frame(name)), brief, obj=name)
            assert_frame_equal(in_date_order(pack.to_frame(name, brief=False)), whole, obj=name)
            if name in LISTED_TABLES - {"rag_periods"} and (records := records_of(pack, name)):
                listed = in_date_order(RecordTuple(records).to_frame(brief=False))
                assert_frame_equal(listed, whole[listed.columns], obj=name)
                assert list(listed)[: brief.shape[1]] == list(brief)
            kinds = {column.name: column.type for column in TABLES[name].columns}
            queried = archive.sql(f"from {name}").to_arrow_table().to_pylist()
            for rows in (queried, csv_rows(folder / "csv" / f"{name}.csv", kinds)):
                assert_frame_equal(in_date_order(frame_of_rows(rows, kinds)), whole[list(kinds)], obj=name)


@settings(max_examples=25, phases=[Phase.generate])
@given(packs())
def test_a_list_gives_each_person_the_name_that_linking_does(pack):
    for name in ("members", "attendance", "declarations", "motions"):
        listed = RecordTuple(records_of(pack, name)).to_frame()
        assert_frame_equal(listed, pack.to_frame(name, brief=False)[listed.columns], obj=name)
