"""Each output shows the aspects of a dashboard that has no overall status."""

import datetime as dt

import pytest

import agendaparse
from agendaparse.display.plot_captions import paper_label
from agendaparse.display.plots import plot_rag_bars, plot_status_timeline

TEXT = """# Works

Project | Cost | Time
Pier | Red | Green
Pool | Green | Amber
Quay | Green | Green

These measures are reported too.

# Services

Ref | Measure | Cost | Status
1 | Calls answered | Green | Red
2 | Bins emptied | Amber | Green
"""


@pytest.fixture(scope="module")
def pack():
    return agendaparse.parse_text(TEXT)


def test_the_summary_lists_what_is_red_or_amber_in_any_aspect(pack):
    shown = " ".join(str(pack).split())
    assert "No overall status was read Cost 1 red 2 green Time 1 amber 2 green" in shown
    assert "Cost: red Time: green" in shown
    assert "Pool" in shown
    assert "Quay" not in shown


def test_the_display_has_a_column_for_each_aspect(pack):
    shown = " ".join(str(pack.rag_tables[0]).split())
    assert "red green Pier" in shown
    assert "no grade" not in shown


def test_counting_an_unknown_aspect_is_an_error_that_names_the_others(pack):
    for table, remedy in ((pack.rag_tables[0], "Use one of: Cost, Time."), (agendaparse.RagTable(), "Call counts()")):
        with pytest.raises(agendaparse.UsageError, match="'Scope'") as caught:
            table.counts("Scope")
        assert caught.value.remedy.startswith(remedy)


def test_frames_end_with_the_aspects(pack):
    pytest.importorskip("pandas")
    frame = pack.rag_tables.to_frame(brief=False)
    assert list(frame.columns[-2:]) == ["rating_cost", "rating_time"]
    assert list(frame.title[frame.rating_cost == "red"]) == ["Pier"]
    assert pack.to_frame("rag_rows", brief=False).iloc[:, -2:].equals(frame.iloc[:, -2:])


def test_plots_draw_each_aspect(pack):
    pytest.importorskip("matplotlib")
    bars = plot_rag_bars(pack)
    assert [label.get_text() for label in bars.get_yticklabels()] == ["Works: Cost", "Works: Time", "Services"]
    assert [bar.get_width() for bar in bars.containers[0]] == [1, 0, 1]  # red
    timeline = plot_status_timeline({dt.date(2031, 5, 1): pack.rag_tables[0]})
    assert [label.get_text() for label in timeline.get_yticklabels()][:2] == ["Pier: Cost", "Pier: Time"]


def test_the_workbook_has_a_coloured_column_for_each_aspect(pack, tmp_path):
    openpyxl = pytest.importorskip("openpyxl")
    pack.export(tmp_path / "pack.xlsx")
    *_, cost, _ = openpyxl.load_workbook(tmp_path / "pack.xlsx")["rag_rows"].columns
    assert [cell.value for cell in cost] == ["rating_cost", "red", "green", "green", None, None]
    assert cost[1].fill.fgColor.rgb != cost[2].fill.fgColor.rgb


def test_an_undated_paper_is_not_named_after_one_of_its_tables(pack):
    assert paper_label(pack).endswith("2 tables")


def test_a_project_with_other_ratings_is_no_repeat():
    pytest.importorskip("pandas")
    text = "Project | Cost | Time\nPier | Red | Green\n\nAlso:\n\nProject | Scope | Quality\nPier | Green | Red"
    assert len(agendaparse.parse_text(text).to_frame("rag_rows")) == 2
