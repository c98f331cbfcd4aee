"""Plots of RAG tables: a stacked bar for each table, statuses over time, and one indicator against its target.

Needs the `plots` extra (matplotlib).
"""

from __future__ import annotations

import datetime
import math
import textwrap
from collections.abc import Iterable, Mapping, Sequence
from itertools import filterfalse, groupby
from operator import itemgetter
from typing import TYPE_CHECKING, Any, Protocol, runtime_checkable

from agendaparse.display.indicator_series import IndicatorSeries, indicator_series
from agendaparse.display.plot_captions import bars_title, paper_label, source_of, subject_of
from agendaparse.display.status import COLOURS, DARK, repeats_note, status_word
from agendaparse.display.wording import short_date
from agendaparse.errors import MissingExtraError, UsageError
from agendaparse.matching.indicators import ReportedRow, identify
from agendaparse.matching.repeats import RowIndex, distinct_rows, find_repeats
from agendaparse.models import AgendaPack, Model, RagRow, RagTable
from agendaparse.models.navigation import SectionIndex, meeting_date
from agendaparse.models.rag import RagStatus, aspects_of
from agendaparse.runtime.arguments import checks_types
from agendaparse.utils.extras import how_to_install
from agendaparse.utils.grouping import group_by
from agendaparse.utils.plurals import plural

if TYPE_CHECKING:
    from matplotlib.axes import Axes

HATCHES: dict[RagStatus | None, str] = {"missing": "///", None: "...", "not_started": "", "amber": "", "red": ""}
GROUPING_FIELDS = ("group", "lead", "partners", "due", "direction", "status", "previous_status", "ref", "title")
MAX_LEGEND_COLUMNS = 5  # statuses
MIN_WIDTH_INCHES = 7.5  # of a timeline, so that its legend fits
MAX_WIDTH_INCHES = 12.0  # of a timeline
MAX_LABEL_CHARS = 38  # of a table's or row's name
MAX_TITLE_CHARS = 80  # in a line above a plot
MAX_CENTRED_CHARS = 56  # in a line above bars, whose names may take a third of the width
MAX_DATE_LABELS = 12
LINE_COLOUR = "#555555"
MIN_LABELLED_SHARE = 0.035  # of the longest bar; a shorter segment has no space for its number
CAPTIONS_INCHES = 0.5  # the height of the title and the source together
LEGEND_LINE_POINTS = 15
TITLE_GAP_POINTS = 14  # besides the lines of the legend, which is between the title and the plot


@runtime_checkable
class PackCollection(Protocol):
    """An `Archive`, whose package imports this one."""

    def packs(self) -> Iterable[AgendaPack]:
        """Load every pack."""


@checks_types("tables")
def plot_rag_bars(
    tables: AgendaPack | RagTable | Iterable[RagTable] | PackCollection,
    ax: Axes | None = None,
    *,
    share: bool = False,
    by: str | None = None,
) -> Axes:
    """Draw a stacked bar for each table, its length the number of rows of each status.

    An indicator that is printed twice, in a summary and in detail, is counted once. A dashboard without an overall
    status gets a bar for each aspect.

    Args:
        tables: A pack, one RAG table, or several, which are drawn from the top in this order. An archive gets a bar
            for each paper that has RAG tables, oldest first; with `by`, only the last of these papers is drawn.
        ax: The axes to draw on; a new figure if None.
        share: Give all bars the same length, so that they show proportions.
        by: A field of the rows, such as "group" or "lead", or a printed column. Each of its values gets a bar,
            instead of each table.

    Returns:
        The axes. New axes display their figure in a notebook, and have a `savefig` method.

    Raises:
        ImportError: matplotlib is not installed.
        UsageError: Something other than RAG tables was given, or the rows have no such field or column.
    """
    papers: list[AgendaPack] = []
    if isinstance(tables, PackCollection):
        papers = _papers_with_tables(tables)
        printed = _rag_tables(papers if by is None else papers[-1:])
    else:
        printed = _rag_tables(tables)
    source = source_of(printed)
    if papers and by is None:
        tables, repeats = _joined_by_paper(papers)
    else:
        tables, repeats = _counted_once(printed)
    if by is not None:
        tables = _regrouped(tables, by)
        if len(papers) > 1:
            source += f" (the last of {len(papers):,} papers with RAG tables)"
    tables = [bar for table in tables for bar in _bars_of(table)]
    axes = _axes(ax, 1.1 + 0.45 * max(len(tables), 1))
    _draw_bars(axes, tables, share)
    names = [table.title or "" for table in tables]
    axes.set_yticks(range(len(tables)), names, parse_math=False)
    axes.invert_yaxis()
    axes.set_xlabel(f"{'share' if share else 'number'} of {subject_of(printed)}{repeats_note(repeats)}")
    axes.set_xlim(0, _longest(tables, share))
    if share:
        axes.xaxis.set_major_formatter("{x:.0%}")
    else:
        axes.locator_params(axis="x", integer=True)
    _hide_frame(axes)
    _add_legend_and_title(axes, bars_title(printed, by))
    if ax is None:
        _add_source(axes, source)
    return axes


@checks_types("history")
def plot_status_timeline(
    history: Mapping[datetime.date, RagTable]
    | Iterable[tuple[datetime.date, RagTable] | AgendaPack]
    | AgendaPack
    | PackCollection,
    ax: Axes | None = None,
) -> Axes:
    """Draw the status of each row of a table from one meeting to the next.

    Rows are matched as in `Archive.rag_history`, so one that is renumbered or slightly reworded keeps its line.
    A row of a dashboard has a line for each aspect.

    Args:
        history: An archive, packs, or the table of each meeting by the meeting's date, in any order. All tables of a
            pack or of one date are drawn in one column. An archive's undated papers are left out, and the plot says so.
        ax: The axes to draw on; a new figure if None.

    Returns:
        The axes, as for `plot_rag_bars`. Rows are in order of first appearance, with one square for each meeting.

    Raises:
        ImportError: matplotlib is not installed.
        UsageError: A table has no date, or a pack has no meeting date.
    """
    note = ""
    if isinstance(history, PackCollection):
        papers = _papers_with_tables(history)
        history = dated_papers = [paper for paper in papers if meeting_date(paper)]
        if undated := len(papers) - len(dated_papers):
            note = f"{undated:,} undated {plural('paper', undated)} left out"
    dated = sorted(_dated_tables(history), key=itemgetter(0))
    by_date = groupby(dated, key=itemgetter(0))
    pairs = []
    repeats = []
    for date, dated_tables in by_date:
        tables, left_out = _counted_once([table for _, table in dated_tables])
        pairs.append((date, RagTable(rows=tuple(row for table in tables for row in table.rows))))
        repeats += left_out
    names: dict[tuple[int, str | None], str] = {}  # by the identity of the row, and its aspect
    identities = identify(
        [ReportedRow(row.ref, row.title, group=row.group) for row in table.rows] for _, table in pairs
    )
    for (_, table), keys in zip(pairs, identities, strict=True):
        for row, key in zip(table.rows, keys, strict=True):
            for aspect, _ in _plotted_ratings(row):
                names.setdefault((key, aspect), _shortened(" ".join(filter(None, (row.ref, row.title))), aspect))
    width = min(max(4.5 + 0.7 * len(pairs), MIN_WIDTH_INCHES), MAX_WIDTH_INCHES)
    axes = _axes(ax, 1.4 + 0.3 * max(len(names), 1), width)
    positions = {identity: position for position, identity in enumerate(names)}
    seen: set[RagStatus | None] = set()
    for column, (_, table) in enumerate(pairs):
        for row, key in zip(table.rows, identities[column], strict=True):
            for aspect, status in _plotted_ratings(row):
                label = None if status in seen else status_word(status)
                seen.add(status)
                position = positions[key, aspect]
                axes.barh([position], [0.9], left=[column - 0.45], height=0.8, label=label, **_bar_style(status))
    axes.set_yticks(list(positions.values()), list(names.values()), parse_math=False)
    axes.set_xticks(range(len(pairs)), [short_date(day) for day, _ in pairs], rotation=35, ha="right")
    axes.set_xlabel((note + repeats_note(repeats)).strip())
    axes.set_xlim(-0.5, max(len(pairs), 1) - 0.5)
    axes.invert_yaxis()
    _hide_frame(axes)
    printed = [table for _, table in dated if table.rows]
    _add_legend_and_title(axes, f"Status of {subject_of(printed)} at each meeting")
    if ax is None:
        _add_source(axes, source_of(printed))
    return axes


def plot_indicator(indicator: object, ax: Axes | None = None) -> Axes:
    """Draw the results of an indicator against its target over time, each in the colour of its status.

    A period whose result is not a number leaves a gap in the line. If a report prints a previous status that the
    plot does not already show, its result has a label such as "was green".

    Args:
        indicator: One of the histories that `Archive.rag_history` returns, or a `RagRow` that has a `history`.
        ax: The axes to draw on; a new figure if None.

    Returns:
        The axes, as for `plot_rag_bars`.

    Raises:
        ImportError: matplotlib is not installed.
        UsageError: Something else was given, or none of its results is a number.
    """
    series = indicator_series(indicator)
    axes = _axes(ax, 4.0)
    axes.plot(series.positions, series.actuals, color=LINE_COLOUR, linewidth=1.2, label="actual")
    if not all(map(math.isnan, series.targets)):
        axes.step(series.positions, series.targets, "k_--", where="mid", linewidth=1, label="target")
    results = list(zip(series.positions, series.actuals, series.statuses, strict=True))
    for status, colour in COLOURS.items():
        if points := [(x, y) for x, y, own in results if own == status and not math.isnan(y)]:
            xs, ys = zip(*points, strict=True)
            axes.scatter(xs, ys, s=70, color=colour, edgecolor=LINE_COLOUR, zorder=3, label=status_word(status))
    _add_previous_statuses(axes, series)
    step = math.ceil(len(series.positions) / MAX_DATE_LABELS)
    axes.set_xticks(series.positions[::step], series.labels[::step], rotation=35, ha="right")
    axes.yaxis.set_major_formatter("{x:,.12g}")
    axes.set_ylabel(series.unit or "")
    axes.set_title(textwrap.fill(series.title, MAX_TITLE_CHARS, max_lines=2), loc="left", fontsize=11, parse_math=False)
    axes.grid(axis="y", alpha=0.3)
    axes.legend(loc="upper left", bbox_to_anchor=(1.0, 1.0), frameon=False, fontsize=9)
    _hide_frame(axes)
    if ax is None:
        _add_source(axes, series.source)
    return axes


def _add_previous_statuses(axes: Axes, series: IndicatorSeries) -> None:
    """Put a label such as "was green" above a result, in the colour of that status."""
    for position, actual, status in zip(series.positions, series.actuals, series.previous_statuses, strict=True):
        if status and not math.isnan(actual):
            axes.annotate(
                f"was {status_word(status)}", (position, actual), (0, 11), textcoords="offset points", ha="center",
                fontsize=8, color="white" if status in DARK else "black",
                bbox={"boxstyle": "round,pad=0.25", "facecolor": COLOURS[status], "linewidth": 0},
            )  # fmt: skip
            axes.margins(0.12)


def _entries(given: object) -> list[object]:
    """The entries of a collection, or a single model as a list of one. Models are iterable, but over their fields."""
    if isinstance(given, Mapping):
        return list(given.items())
    return list(given) if isinstance(given, Iterable) and not isinstance(given, Model | str) else [given]


def _rag_tables(given: object) -> list[RagTable]:
    tables: list[RagTable] = []
    for entry in _entries(given):
        if not isinstance(entry, AgendaPack | RagTable):
            raise UsageError(
                f"plot_rag_bars needs an archive, a pack or RAG tables, not {type(entry).__name__}.",
                remedy="Call plot_rag_bars(pack) or plot_rag_bars(pack.rag_tables[0]).",
            )
        tables.extend(entry.rag_tables if isinstance(entry, AgendaPack) else [entry])
    return tables


def _papers_with_tables(archive: PackCollection) -> list[AgendaPack]:
    """The packs of an archive that have RAG tables: the undated ones, and then the others from the oldest."""
    papers = [pack for pack in archive.packs() if pack.rag_tables]
    return sorted(papers, key=lambda pack: (meeting_date(pack) or datetime.date.min, pack.source.name or ""))


def _joined_by_paper(papers: Sequence[AgendaPack]) -> tuple[list[RagTable], list[list[RowIndex]]]:
    """A table of all the indicators of each paper, and the further rows of each repeated indicator."""
    joined = []
    repeats = []
    for paper in papers:
        tables, left_out = _counted_once(paper.rag_tables)
        joined.append(RagTable(title=paper_label(paper), rows=tuple(row for table in tables for row in table.rows)))
        repeats += left_out
    return joined, repeats


def _counted_once(tables: Sequence[RagTable]) -> tuple[list[RagTable], list[list[RowIndex]]]:
    """The tables with each indicator in only one of them, and the further rows of each repeated indicator."""
    repeats = find_repeats(tables)
    rows = distinct_rows(tables, repeats)
    for (detail, detail_index), others in repeats.items():
        summary, summary_index = max(others, key=lambda position: len(tables[position[0]].rows))
        # The longest table keeps the row. Otherwise an overview would lose its reds to the list of exceptions.
        if len(tables[summary].rows) >= len(tables[detail].rows):
            rows[summary][summary_index] = rows[detail].pop(detail_index)
    counted = [
        RagTable(title=table.title, rows=_as_plotted([kept[index] for index in sorted(kept)], table))
        for table, kept in zip(tables, rows, strict=True)
        if kept or not table.rows  # a table that only repeats others gets no bar
    ]
    return counted, list(repeats.values())


def _as_plotted(rows: Sequence[RagRow], table: RagTable) -> tuple[RagRow, ...]:
    """Some rows of a table. They keep their `ratings` only in a dashboard, where these are drawn."""
    if table.aspects:
        return tuple(rows)
    return tuple(row.model_copy(update={"ratings": {}}) if row.ratings else row for row in rows)


def _regrouped(tables: Sequence[RagTable], by: str) -> list[RagTable]:
    """A table for each value of a field or a printed column, in order of first appearance."""
    rows = [row for table in tables for row in table.rows]
    choices = dict.fromkeys((*GROUPING_FIELDS, *(column for row in rows for column in row.cells)))
    if by not in choices:
        raise UsageError(f"RAG rows cannot be plotted by {by!r}.", remedy=f"Use one of: {', '.join(choices)}.")
    groups = group_by(rows, lambda row: (getattr(row, by) if by in GROUPING_FIELDS else row.cells.get(by)) or None)
    return [RagTable(title=value or f"(no {by})", rows=same) for value, same in groups.items()]


def _plotted_ratings(row: RagRow) -> Iterable[tuple[str | None, RagStatus | None]]:
    """Each aspect of a row with its rating, or else None with its status."""
    return row.ratings.items() or [(None, row.status)]


def _bars_of(table: RagTable) -> list[RagTable]:
    """A table for each bar, with its label as the title: one for the statuses, and one for each aspect."""
    plain = tuple(row for row in table.rows if not row.ratings)
    others = tuple(row for row in table.rows if row.ratings)
    bars = []
    for aspect in aspects_of(others):
        rows = (row for row in others if aspect in row.ratings or aspect in row.cells)
        rated = tuple(RagRow(status=row.ratings.get(aspect)) for row in rows)
        bars.append(RagTable(title=_shortened(table.title or "", aspect), rows=rated))
    if plain or not bars:
        bars.insert(0, RagTable(title=_on_two_lines(table.title or "untitled"), rows=plain))
    return bars


def _dated_tables(given: object) -> list[tuple[datetime.date, RagTable]]:
    pairs: list[tuple[datetime.date, RagTable]] = []
    for entry in _entries(given):
        match entry:
            case (datetime.date() as date, RagTable() as table):
                pairs.append((date, table))
            case AgendaPack() if date_of_pack := meeting_date(entry):
                tables = list(filterfalse(SectionIndex(entry).is_in_later_pack, entry.rag_tables))
                pairs.extend((date_of_pack, table) for table in tables or [RagTable()])
            case _:
                raise UsageError(
                    f"plot_status_timeline needs a date for each RAG table, and this {type(entry).__name__} has none.",
                    remedy="Pass packs that have a meeting date, or a dictionary of dates and tables: {date: table}.",
                )
    return pairs


def _axes(ax: Axes | None, height: float, width: float = 8.0) -> Axes:
    """The caller's axes, or new ones of this size in inches, with more height for the captions."""
    if ax is not None:
        if not hasattr(ax, "barh"):
            raise UsageError(f"The argument 'ax' cannot be a {type(ax).__name__}.", remedy="Give one matplotlib Axes.")
        return ax
    try:
        from agendaparse.display.drawing import new_drawing
    except ImportError as error:
        raise MissingExtraError(f"Plots need matplotlib. {how_to_install('plots')}", remedy="Install it.") from error
    return new_drawing(width, height + CAPTIONS_INCHES)


def _draw_bars(axes: Axes, tables: Sequence[RagTable], share: bool) -> None:
    positions = range(len(tables))
    left = [0.0] * len(tables)
    for status in COLOURS:
        widths = [_width(table, status, share) for table in tables]
        if not any(widths):
            continue
        axes.barh(positions, widths, left=left, label=status_word(status), **_bar_style(status))
        for position, width in enumerate(widths):
            number = tables[position].counts().get(status, 0)
            if number and width >= MIN_LABELLED_SHARE * _longest(tables, share):
                text_colour = "white" if status in DARK else "black"
                background = {"facecolor": "white", "edgecolor": "none", "pad": 0.8} if HATCHES.get(status) else None
                middle = left[position] + width / 2
                axes.text(
                    middle,
                    position,
                    str(number),
                    ha="center",
                    va="center",
                    color=text_colour,
                    fontsize=9,
                    bbox=background,
                )
            left[position] += width


def _width(table: RagTable, status: RagStatus | None, share: bool) -> float:
    number = table.counts().get(status, 0)
    return float(number / len(table.rows)) if share and table.rows else float(number)


def _longest(tables: Sequence[RagTable], share: bool) -> float:
    return 1.0 if share else float(max((len(table.rows) for table in tables), default=1) or 1)


def _bar_style(status: RagStatus | None) -> dict[str, Any]:
    return {"color": COLOURS[status], "edgecolor": LINE_COLOUR, "linewidth": 0.5, "hatch": HATCHES.get(status, "")}


def _add_legend_and_title(axes: Axes, title: str) -> None:
    """List the statuses drawn, in the order of `COLOURS`, and then the caller's own labels. Its own title stays."""
    from agendaparse.display.drawing import fit_title  # it imports Matplotlib

    handles, labels = axes.get_legend_handles_labels()
    order = [status_word(status) for status in COLOURS] + labels
    pairs = sorted(zip(labels, handles, strict=True), key=lambda pair: order.index(pair[0]))
    lines = math.ceil(len(pairs) / MAX_LEGEND_COLUMNS)
    if not any(axes.get_title(side) for side in ("left", "center", "right")):
        pad = TITLE_GAP_POINTS + lines * LEGEND_LINE_POINTS
        axes.set_title(_on_two_lines(title, MAX_CENTRED_CHARS), pad=pad, fontsize=11, parse_math=False)
        fit_title(axes, pad)
    if pairs:
        names, patches = zip(*pairs, strict=True)
        axes.legend(
            patches,
            names,
            ncols=-(-len(pairs) // lines),
            loc="lower center",
            bbox_to_anchor=(0.5, 1.0),
            frameon=False,
            fontsize=9,
        )


def _add_source(axes: Axes, source: str) -> None:
    """Write the source in the bottom left corner of the figure."""
    if source:
        text = _on_two_lines(source, MAX_TITLE_CHARS)
        axes.figure.supxlabel(text, x=0.01, ha="left", fontsize=8, color=LINE_COLOUR, parse_math=False)


def _hide_frame(axes: Axes) -> None:
    for side in ("top", "right", "left"):
        axes.spines[side].set_visible(False)
    axes.tick_params(axis="y", length=0)


def _on_two_lines(text: str, width: int = MAX_LABEL_CHARS) -> str:
    return textwrap.fill(text, width, max_lines=2, placeholder="…")


def _shortened(text: str, aspect: str | None) -> str:
    """A name on one line, followed by any aspect in full."""
    if len(text) > MAX_LABEL_CHARS:
        text = text[: MAX_LABEL_CHARS - 1].rstrip() + "…"
    return ": ".join(filter(None, (text, aspect)))
