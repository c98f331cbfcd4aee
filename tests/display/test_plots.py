"""Plots of RAG tables, compared with reference images.

`python -m tests.display.test_plots` redraws the reference images; check them before you commit them.
"""

import datetime
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from agendaparse import UsageError
from agendaparse.display.status import COLOURS
from agendaparse.models import RagPeriod, RagRow, RagTable
from tests.display.rag_tables import HISTORY, TABLES, rag_table
from tests.models.example import pack as example_pack

matplotlib = pytest.importorskip("matplotlib")

from matplotlib.axes import Axes  # noqa: E402
from matplotlib.figure import Figure  # noqa: E402
from matplotlib.testing.compare import compare_images  # noqa: E402

from agendaparse.display.plots import plot_indicator, plot_rag_bars, plot_status_timeline  # noqa: E402

pytestmark = pytest.mark.extended

PICTURES = Path(__file__).parent / "pictures"
TOLERANCE = 12  # fonts differ a little from machine to machine
PLOTS: dict[str, Callable[[], Axes]] = {
    "bars": lambda: plot_rag_bars(TABLES),
    "shares": lambda: plot_rag_bars(TABLES, share=True),
    "timeline": lambda: plot_status_timeline(HISTORY),
}


def draw(name: str, folder: Path) -> Path:
    path = folder / f"{name}.png"
    with matplotlib.rc_context({"font.family": "DejaVu Sans", "savefig.dpi": 80}):
        axes = PLOTS[name]()
        axes.figure.savefig(path, metadata={"Software": None})  # type: ignore[union-attr]
    return path


@pytest.mark.parametrize("name", PLOTS)
def test_a_plot_matches_its_reference_image(name: str, tmp_path: Path) -> None:
    assert compare_images(str(PICTURES / f"{name}.png"), str(draw(name, tmp_path)), TOLERANCE) is None


def test_bars_add_up() -> None:
    axes = plot_rag_bars(TABLES)
    drawn: dict[float, float] = {}
    for bar in axes.patches:
        position = round(bar.get_y() + bar.get_height() / 2)  # type: ignore[attr-defined]
        drawn[position] = drawn.get(position, 0) + bar.get_width()  # type: ignore[attr-defined]
    assert drawn == {0: 9, 1: 22, 2: 1}


def test_a_notebook_shows_the_picture_and_it_can_be_saved(tmp_path: Path) -> None:
    axes = plot_rag_bars(TABLES)
    data, _ = pytest.importorskip("IPython.core.formatters").DisplayFormatter().format(axes)
    assert data["image/png"].startswith(b"\x89PNG")
    axes.savefig(tmp_path / "bars.svg")  # type: ignore[attr-defined]
    assert "<svg" in (tmp_path / "bars.svg").read_text("utf-8")


def test_empty_input_gives_an_empty_plot() -> None:
    assert len(plot_rag_bars([]).patches) == 0
    assert plot_rag_bars([rag_table("Empty")]) is not None
    assert plot_status_timeline([]) is not None


def test_rows_are_matched_by_reference() -> None:
    axes = plot_status_timeline(dict(HISTORY))
    assert len(axes.get_yticks()) == 5
    assert [label.get_text() for label in axes.get_xticklabels()] == ["4 Jun 2030", "10 Sep 2030", "3 Dec 2030"]


def test_a_pack_or_a_single_table_can_be_plotted() -> None:
    pack = example_pack()
    assert len(plot_rag_bars(pack).get_yticks()) == len(pack.rag_tables)
    assert len(plot_rag_bars(TABLES[0]).get_yticks()) == 1
    assert [label.get_text() for label in plot_status_timeline([pack]).get_xticklabels()] == ["1 Apr 2031"]


def test_other_arguments_get_a_message_that_says_what_is_needed() -> None:
    with pytest.raises(UsageError, match="needs an archive, a pack or RAG tables, not Report"):
        plot_rag_bars(example_pack().reports)
    with pytest.raises(UsageError, match="needs a date for each RAG table"):
        plot_status_timeline(TABLES[0])


if __name__ == "__main__":
    PICTURES.mkdir(exist_ok=True)
    for each in PLOTS:
        print(draw(each, PICTURES))


def test_all_tables_of_a_date_share_a_column_and_no_row_is_hidden():
    tables = [RagTable(rows=(RagRow(ref="1", title=title, status="red"),)) for title in ("Bins", "Lamps")]
    axes = plot_status_timeline([(datetime.date(2030, 6, 4), table) for table in tables])
    assert [label.get_text() for label in axes.get_yticklabels()] == ["1 Bins", "1 Lamps"]
    assert len(axes.get_xticks()) == 1


def test_an_indicator_is_drawn_against_its_target_in_the_colours_of_its_statuses():
    results = [("Q1", "91%", "green"), ("Q2", "n/a", "grey"), ("Q3", "70%", "red")]
    history = [RagPeriod(period=period, actual=actual, status=status) for period, actual, status in results]
    axes = plot_indicator(RagRow(title="Berths let", target="90%", history=history))
    drawn = {
        matplotlib.colors.to_hex(dots.get_facecolor()[0]): dots.get_offsets().tolist() for dots in axes.collections
    }
    assert drawn == {COLOURS["green"]: [[0, 91]], COLOURS["red"]: [[2, 70]]}
    assert list(axes.lines[1].get_ydata()) == [90, 90, 90]
    with pytest.raises(UsageError, match="no history of results"):
        plot_indicator(RagRow(title="Mend the pier"))
    with pytest.raises(UsageError, match="one history or one RAG row, not list"):
        plot_indicator([])


def test_a_table_is_plotted_by_a_field_or_a_printed_column():
    rows = [("Port", "red"), (None, "green"), ("Port", "red")]
    table = RagTable(rows=[RagRow(group=group, status=status, cells={"Ward": "Quay"}) for group, status in rows])
    axes = table.plot(by="group")
    assert [label.get_text() for label in axes.get_yticklabels()] == ["Port", "(no group)"]
    bars = {matplotlib.colors.to_hex(bar.get_facecolor()): bar.get_width() for bar in axes.patches if bar.get_width()}
    assert bars == {COLOURS["red"]: 2, COLOURS["green"]: 1}
    assert [label.get_text() for label in table.plot(by="Ward").get_yticklabels()] == ["Quay"]
    with pytest.raises(UsageError, match="cannot be plotted by 'theme'"):
        table.plot(by="theme")


def test_the_callers_own_labels_follow_the_statuses_in_the_legend():
    axes = Figure().subplots()
    axes.axvline(1, label="Last year")
    plot_rag_bars(TABLES[0], axes)
    assert [text.get_text() for text in axes.get_legend().get_texts()] == ["amber", "green", "Last year"]


def test_a_server_does_not_collect_figures() -> None:
    pyplot = pytest.importorskip("matplotlib.pyplot")
    pyplot.switch_backend("agg")
    pyplot.close("all")
    with ThreadPoolExecutor() as pool:
        pool.submit(TABLES[0].plot).result()
    assert pyplot.get_fignums() == []
    first, second = TABLES[0].plot(), TABLES[0].plot()
    assert (len(pyplot.get_fignums()), pyplot.gca()) == (1, second)
    assert first._repr_png_() == second._repr_png_()
    pyplot.close("all")


@pytest.mark.release
def test_a_kernel_shows_each_plot_once(monkeypatch: pytest.MonkeyPatch) -> None:
    nbclient, nbformat = pytest.importorskip("nbclient"), pytest.importorskip("nbformat")
    monkeypatch.delenv("MPLBACKEND", raising=False)
    text = "Action | Lead | Status\nPier | Ash | Red\nLamps | Elm | Green"
    pictures = {
        f"import agendaparse; (table,) = agendaparse.extract_rag_tables(text={text!r})": 0,
        "axes = table.plot(); axes.set_title('Harbour')": 1,
        "axes": 1,
        "table.plot()": 1,
        "table.plot(); table.plot(by='lead')": 2,
        "import matplotlib.pyplot as plt; table.plot(); plt.title('Harbour'); plt.show()": 1,
        "table.plot(ax=plt.subplots()[1])": 1,
        "plt.switch_backend('agg'); table.plot()": 1,
    }
    notebook = nbclient.execute(nbformat.v4.new_notebook(cells=list(map(nbformat.v4.new_code_cell, pictures))))
    shown = {cell.source: sum("image/png" in one.get("data", ()) for one in cell.outputs) for cell in notebook.cells}
    assert shown == pictures


@pytest.fixture
def pyplot():
    pyplot = pytest.importorskip("matplotlib.pyplot")
    pyplot.switch_backend("agg")
    pyplot.close("all")
    yield pyplot
    pyplot.close("all")


BERTHS = RagRow(title="Berths let", history=[RagPeriod(period="Q1", actual="91%", status="green")])


@pytest.mark.parametrize("has_display", [False, True])
@pytest.mark.parametrize("plot", [PLOTS["bars"], PLOTS["timeline"], TABLES[0].plot, lambda: plot_indicator(BERTHS)])
def test_a_programs_own_figure_stays_current(pyplot, monkeypatch, plot, has_display):
    monkeypatch.setattr("agendaparse.display.drawing._has_display", lambda: has_display)
    own = pyplot.subplot()
    pyplot.figure()
    pyplot.sca(own)
    plot()
    assert pyplot.gca() is own


def test_with_a_display_the_latest_plot_is_current_and_stays_open(pyplot, monkeypatch, tmp_path):
    monkeypatch.setattr("agendaparse.display.drawing._has_display", lambda: True)
    TABLES[0].plot()
    latest = TABLES[0].plot()
    latest.savefig(tmp_path / "plot.svg")
    assert (pyplot.gca(), len(pyplot.get_fignums())) == (latest, 2)


def test_the_next_chart_is_not_drawn_on_a_saved_plot(pyplot, tmp_path):
    axes = TABLES[0].plot()
    axes.savefig(tmp_path / "plot.svg")
    pyplot.plot([3, 1, 2])
    assert not axes.lines
