"""Workbooks, plots and previews can be understood without the code that made them."""

import datetime as dt
import re

import pytest

from agendaparse import AgendaPack, Meeting, MinuteItem, Minutes, RagPeriod, RagRow, RagTable, Resolution, Source, Where
from agendaparse.archive import displays  # noqa: F401 (it registers the preview, as opening an archive does)
from agendaparse.archive.export.formats import export
from agendaparse.archive.export.rowsets import PackRows
from agendaparse.display.plot_captions import subject_of
from agendaparse.display.plots import plot_indicator, plot_rag_bars, plot_status_timeline
from agendaparse.display.wording import in_pounds
from agendaparse.models.guesses import TABLES_OF_PACK
from tests.models import example


def table_of(header, *statuses, **fields):
    titles = ["Flooding", "Arrears", "Vacancies"]
    rows = [
        RagRow(title=title, status=status, lead="Ash", cells={header: title})
        for title, status in zip(titles, statuses, strict=False)
    ]
    return RagTable(rows=rows, where=[Where(page=3)], **fields)


def pack_of(name, date, *statuses):
    texts = ["That the pier be let for £1,000.", "That £20, £30.50 and £40 be paid."]
    items = [MinuteItem(title=f"Pier {n}", resolutions=[Resolution(text=text)]) for n, text in enumerate(texts)]
    return AgendaPack(
        source=Source(name=name, sha256=name[0] * 64),
        meeting=Meeting(committee="Audit", date=date),
        minutes=[Minutes(committee="Audit", date=date, items=items)],
        rag_tables=[table_of("Risk", *statuses, title="Register", period="Q1")] if statuses else [],
    )


PACKS = [
    pack_of("april.pdf", dt.date(2030, 4, 2), "red", "green"),
    pack_of("board.pdf", None, "amber"),
    pack_of("december.pdf", dt.date(2029, 12, 4), "red"),
    pack_of("february.pdf", dt.date(2030, 2, 5)),
]
ROWS = PackRows(*PACKS)  # which lists its packs as an archive does


def sheet(rows, folder, name, *columns):
    book = pytest.importorskip("openpyxl").load_workbook(export(rows, "excel", folder / "out.xlsx")[0])
    header, *values = book[name].values
    return [tuple(row[header.index(column)] for column in columns) for row in values]


def test_a_workbook_is_in_order_of_date_and_then_as_printed(tmp_path):
    files = ["december.pdf", "february.pdf", "april.pdf", "board.pdf"]
    expected = [(file, title) for file in files for title in ("Pier 0", "Pier 1")]
    assert sheet(ROWS, tmp_path, "minutes", "file", "title") == expected


def test_the_workbook_of_one_pack_is_as_printed(tmp_path):
    pack = PACKS[0].model_copy(update={"minutes": PACKS[0].minutes + PACKS[2].minutes})
    dates = sheet(PackRows(pack), tmp_path, "minutes", "meeting_date")[::2]
    assert [f"{date:%Y-%m-%d}" for (date,) in dates] == ["2030-04-02", "2029-12-04"]


def test_a_preview_has_sums_as_money_and_names_the_file():
    decisions = str(ROWS.reader("decisions"))
    assert all(text in decisions for text in ("pounds: £1,000 ", "pounds: £20 and 2 more", "file: april.pdf"))
    assert "april.pdf" in str(ROWS.reader("resolutions"))
    assert [in_pounds(amount) for amount in (27.5, -5.0, 0.0)] == ["£27.50", "-£5", "£0"]


@pytest.mark.parametrize(
    ("headers", "shown"),
    [
        (["Gross e.g. 3x2=6 (column 5)", "Net (eg 3x2)"], "Gross: red; Net: not started"),
        (["Legal", "Nutmeg (column 4)"], "Legal: red; Nutmeg: not started"),
        (["Score", "Score (column 4)"], "Score: red; Score (column 4): not started"),
        (["e.g. High", "Net"], "e.g. High: red; Net: not started"),
    ],
)
def test_ratings_are_shown_without_the_examples_in_their_headers(headers, shown):
    row = RagRow(title="Flooding", status="red", ratings=dict(zip(headers, ["red", "not_started"], strict=True)))
    assert shown in str(RagTable(rows=[row]))


@pytest.mark.parametrize("name", sorted(TABLES_OF_PACK))
def test_the_records_that_an_error_suggests_exist(name):
    with pytest.raises(AttributeError, match="to_frame") as caught:
        getattr(example.pack(), name)
    if records := re.search(r"Use (\S+), or", str(caught.value)):
        assert isinstance(eval(records[1], {"pack": example.pack()}), tuple)
    assert (name == "agenda_items") == ("Use pack.agenda," in str(caught.value))


@pytest.mark.parametrize(
    ("tables", "subject"),
    [
        ([table_of("Risk description", "red", title="Action plan")], "risks"),
        ([table_of("Risk action", "red")], "actions"),
        ([table_of("Description", "red", title="Corporate KPIs"), RagTable()], "indicators"),
        ([table_of("Description", "red")], "items"),
        ([RagTable(rows=[RagRow(title="Berths let", actual="91%", target="90%")])], "indicators"),
        ([table_of("Risk", "red"), table_of("Project", "red")], "items"),
    ],
)
def test_what_a_plot_counts(tables, subject):
    assert subject_of(tables) == subject


def captions(axes):
    return axes.get_title(), axes.get_xlabel(), axes.figure.get_supxlabel().replace("\xa0", " ")


def names(axes):
    return [label.get_text() for label in axes.get_yticklabels()]


class TestPlots:
    @pytest.fixture(autouse=True)
    def _needs_matplotlib(self):
        pytest.importorskip("matplotlib")

    def test_a_table_has_a_title_and_a_source(self):
        table = PACKS[0].rag_tables[0]
        source = "Source: april.pdf · PDF p. 3 · 2 Apr 2030"
        assert captions(table.plot()) == ("Status of risks · Q1", "number of risks", source)
        by_lead = table.plot(by="lead", share=True)
        assert captions(by_lead) == ("Status of risks by lead: Register · Q1", "share of risks", source)

    def test_an_indicator_has_a_source(self):
        row = RagRow(title="Berths let", history=[RagPeriod(period="Q1", actual="91%")], where=[Where(page=3)])
        assert captions(plot_indicator(row))[2] == "Source: PDF p. 3"

    def test_the_callers_axes_keep_their_title_and_their_figure_gets_no_source(self):
        axes = pytest.importorskip("matplotlib.figure").Figure().subplots()
        axes.set_title("Harbour")
        assert captions(plot_rag_bars(PACKS[0], axes)) == ("Harbour", "number of risks", "")

    def test_a_new_title_clears_the_legend(self):
        axes = plot_rag_bars(PACKS[0])
        title = axes.set_title("Harbour")
        axes.figure.draw_without_rendering()
        assert title.get_window_extent().y0 >= axes.get_legend().get_window_extent().y1

    def test_an_archive_has_a_bar_for_each_paper(self):
        assert names(plot_rag_bars(ROWS)) == ["Audit · Register", "4 Dec 2029 · Audit", "2 Apr 2030 · Audit"]

    def test_groups_are_not_added_up_over_meetings(self):
        axes = plot_rag_bars(ROWS, by="lead")
        assert sum(bar.get_width() for bar in axes.patches) == 2
        assert captions(axes)[2].endswith("2 Apr 2030 (the last of 3 papers with RAG tables)")

    def test_the_timeline_of_an_archive_says_what_it_leaves_out(self):
        assert captions(plot_status_timeline(ROWS)) == (
            "Status of risks at each meeting", "1 undated paper left out", "Source: december.pdf, april.pdf",
        )  # fmt: skip
