"""An indicator that is printed twice is counted once by every route, and two services' rows stay two."""

import datetime as dt
from unittest.mock import Mock

import pytest

from agendaparse import AgendaPack, RagRow, RagTable, Report, Source, UsageError
from agendaparse.display.plots import plot_rag_bars, plot_status_timeline
from agendaparse.matching import repeats as repeats_module
from agendaparse.matching.repeats import find_repeats

pytestmark = pytest.mark.filterwarnings("error::agendaparse.AgendaParseWarning")


def table(title, risks, period=None, **fields):
    """A table whose first row is red."""
    rows = [
        RagRow(ref=str(index + 1), title=risk, status="green" if index else "red", **fields)
        for index, risk in enumerate(risks.split(", "))
    ]
    return RagTable(title=title, period=period, columns=("Risk", "RAG", *fields), rows=rows)


def pack_of(*tables, digit="a"):
    report = Report(committee="Cabinet", date=dt.date(2030, 11, 4))
    return AgendaPack(source=Source(sha256=digit * 64), reports=[report], rag_tables=tables)


RISKS = "Cost overrun, Storm damage, Late steel"
OVERVIEW = table("Pier", RISKS, direction="worsening")
EXCEPTIONS = table("Exceptions", "Cost overrun", actual="9", target="5")
PACK = pack_of(OVERVIEW, EXCEPTIONS)


@pytest.mark.parametrize(
    ("first", "second", "count"),
    [
        (OVERVIEW, EXCEPTIONS, 1),
        (OVERVIEW, table("Depot", "Cost overrun at the depot", actual="9", target="5"), 0),
        (table("Reds", "Cost overrun so far"), OVERVIEW, 1),
        (table("Pier", RISKS), table("Depot", "Cost overrun, Bats"), 0),
        (table("Pier", "Cost overrun"), table("Depot", "Cost overrun at the depot"), 0),
        (table("Pier", RISKS, lead="Ash"), table("Depot", RISKS, lead="Elm"), 0),
        (table("Pier", RISKS, lead="Ash"), table("Appendix", RISKS, lead="ASH"), 3),
        (table("Pier", RISKS, actual="8"), EXCEPTIONS, 0),
        (table("Pier", RISKS, "Quarter 2"), table("Appendix", RISKS, "Q2 2030/31"), 3),
        (table("Pier", RISKS, "Quarter 1"), table("Pier", RISKS, "Quarter 2"), 0),
    ],
)
def test_rows_are_paired_only_if_one_table_repeats_the_other(first, second, count):
    assert len(find_repeats(pack_of(first, second).rag_tables)) == count


def test_the_tables_of_two_packs_do_not_repeat_each_other():
    assert not find_repeats(pack_of(OVERVIEW).rag_tables + pack_of(OVERVIEW, digit="b").rag_tables)
    assert not find_repeats([table("Pier", RISKS), table("Pier", RISKS)])


def marked(pack):
    return pack.rag_tables.to_frame(repeats=True, brief=False).is_repeat


@pytest.mark.needs("pandas")
def test_a_frame_keeps_and_marks_repeats_only_if_it_is_asked_to():
    assert (len(PACK.rag_tables.to_frame()), len(PACK.rag_tables.to_frame(repeats=True))) == (3, 4)
    assert marked(PACK).tolist() == [True, False, False, False]


def test_the_fuller_row_gains_what_only_the_summary_prints():
    for frame in (PACK.rag_tables.to_frame(brief=False), PACK.to_frame("rag_rows", brief=False)):
        reds = frame.loc[frame.status == "red", ["actual_value", "direction", "summary_table"]]
        assert reds.to_numpy().tolist() == [[9, "worsening", "Pier"]]


def test_a_frame_without_repeats_marks_none():
    assert not marked(pack_of(OVERVIEW)).any()


def test_only_rag_tables_take_the_option():
    with pytest.raises(UsageError, match="only to a list of RAG tables"):
        PACK.reports.to_frame(repeats=True)


def test_the_headline_says_what_it_counts():
    assert "3 RAG rows (1 printed twice, counted once)" in str(PACK)
    assert "twice" not in str(pack_of(OVERVIEW))


@pytest.mark.parametrize("shorter", [EXCEPTIONS, table("Reds", "Cost overrun")])
def test_a_plot_counts_an_indicator_in_the_longer_table(shorter):
    axes = plot_rag_bars(pack_of(OVERVIEW, shorter, RagTable(title="Empty")))
    assert [label.get_text() for label in axes.get_yticklabels()] == ["Pier", "Empty"]
    assert {bars.get_label(): sum(bars.datavalues) for bars in axes.containers} == {"red": 1, "green": 2}
    assert axes.get_xlabel() == "number of items (1 printed twice, counted once)"


def test_a_timeline_has_one_line_for_an_indicator():
    axes = plot_status_timeline(PACK)
    assert len(axes.patches) == 3
    assert "counted once" in axes.get_xlabel()


def test_the_rows_of_a_lone_report_have_its_meeting():
    pack = pack_of(EXCEPTIONS)
    assert pack.to_frame("rag_rows")[["committee", "meeting_date"]].to_numpy().tolist() == [
        ["Cabinet", dt.datetime(2030, 11, 4)]
    ]


def test_an_indicator_that_is_printed_three_times_is_counted_once():
    pack = pack_of(table("Reds", "Cost overrun", lead="Ash"), OVERVIEW, EXCEPTIONS)
    assert "3 RAG rows (1 printed twice or more, counted once)" in str(pack)
    assert marked(pack).sum() == 2
    for frame in (pack.rag_tables.to_frame(brief=False), pack.to_frame("rag_rows", brief=False)):
        reds = frame.loc[frame.status == "red", ["lead", "direction", "actual_value"]]
        assert reds.to_numpy().tolist() == [["Ash", "worsening", 9]]
    assert [label.get_text() for label in plot_rag_bars(pack).get_yticklabels()] == ["Pier"]


def test_one_exception_does_not_join_the_rows_of_two_services():
    pack = pack_of(table("Pier", RISKS, lead="Ash"), table("Depot", RISKS, lead="Elm"), EXCEPTIONS)
    assert find_repeats(pack.rag_tables) == {(2, 0): [(0, 0)]}


def test_three_tables_of_one_form_are_not_one_table():
    pack = pack_of(*(table(service, "Cost overrun") for service in ("Pier", "Depot", "Baths")))
    assert not marked(pack)[1:].any()


@pytest.mark.parametrize(("fields", "count"), [({}, 0), ({"actual": "9"}, 2)])
def test_tables_of_one_form_that_differ_in_a_status_repeat_only_rows_with_figures(fields, count):
    pier = table("Pier", RISKS, **fields)
    depot = pier.model_copy(update={"rows": (pier.rows[0].model_copy(update={"status": "amber"}), *pier.rows[1:])})
    assert len(find_repeats(pack_of(pier, depot).rag_tables)) == count


def test_rows_of_one_form_without_references_or_figures_are_not_paired_by_title_alone():
    pier = table("Pier", RISKS)
    pier = pier.model_copy(update={"rows": tuple(row.model_copy(update={"ref": None}) for row in pier.rows)})
    assert not find_repeats(pack_of(pier, pier.model_copy(update={"title": "Depot"})).rag_tables)


@pytest.mark.parametrize(
    "fields",
    [lambda n: {"title": f"Lock{n} gate{n} repairs"}, lambda n: {"title": f"Lock gate {n}", "ref": f"L{n}"}],
    ids=["by words", "by reference"],
)
def test_a_row_is_not_compared_with_every_other(monkeypatch, fields):
    compare = Mock(wraps=repeats_module._may_be_same)
    monkeypatch.setattr(repeats_module, "_may_be_same", compare)
    rows = [RagRow(status="red", **fields(number)) for number in range(50)]
    pack = pack_of(RagTable(columns=("Risk", "RAG"), rows=rows), RagTable(columns=("Risk", "Status"), rows=rows))
    assert len(find_repeats(pack.rag_tables)) == compare.call_count == 50
