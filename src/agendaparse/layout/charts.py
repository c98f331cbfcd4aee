"""Find the charts that are drawn on a page, whose titles look like headings and whose scales like tables."""

from bisect import bisect
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from agendaparse.document import Box, Page, Shape
from agendaparse.document.scales import Tick, sideways_scales, ticks_of, upright_scales
from agendaparse.layout.tolerances import ALIGNED_PT
from agendaparse.utils.grouping import group_by

MIN_BARS = 3  # of different lengths
MIN_PLOT_PT = 40.0  # the width and the height of a pie or of a plotted line
MIN_FRAME_PT = 90.0  # the width and the height of a chart
MAX_FRAME_SHARE = 0.6  # of the page's area; a larger one is a border or a background
MAX_TITLE_RISE_PT = 50.0  # from the top of a scale to that of its title, in a chart without a frame


class Chart(NamedTuple):
    """A drawing that may be a chart.

    Attributes:
        box: Its frame, or else the space beside its scale.
        is_framed: Whether it has a frame.
        scale: The area of its upright scale, if it has one.
        has_bars_or_slices: Whether bars or a pie are drawn in it. That is not sought in a chart with a scale.
    """

    box: Box
    is_framed: bool
    scale: Box | None = None
    has_bars_or_slices: bool = False


def find_charts(page: Page) -> list[Chart]:
    """The charts of a page: each frame around a scale, bars or a plot, and each scale without a frame."""
    frames = [shape.box for shape in page.shapes if _may_frame_chart(shape, page)]
    charts: dict[Box, Chart] = {}
    for scale in upright_scales(ticks_of(page.runs)):
        frame = _frame_around(scale, frames)
        box = frame or Box(scale.x1, scale.top - MAX_TITLE_RISE_PT, page.width, scale.bottom)
        charts[box] = Chart(box, frame is not None, scale)
    for bars in _bars(page.shapes) if frames else ():
        if frame := _frame_around(bars, frames):
            charts.setdefault(frame, Chart(frame, is_framed=True, has_bars_or_slices=True))
    for plot in filter(_is_plot, page.shapes):
        if (frame := _frame_around(plot.box, frames)) and frame not in charts:
            charts[frame] = Chart(frame, is_framed=True, has_bars_or_slices=has_pie(frame, page))
    return list(charts.values())


def has_pie(area: Box, page: Page) -> bool:
    """Whether slices of several colours are drawn in an area, whose figures are then their labels.

    A watermark or a rounded background has only one colour.
    """
    filled = (shape for shape in page.shapes if shape.kind == "drawing" and shape.fill is not None)
    large = (shape for shape in filled if max(shape.box.width, shape.box.height) >= MIN_PLOT_PT)
    slices = [shape for shape in large if area.contains(shape.box.mid_x, shape.box.mid_y)]
    return any(map(_is_plot, slices)) and len({shape.fill for shape in slices}) > 1


def plot_areas(page: Page) -> list[Box]:
    """The scale of each chart with what is plotted beside it, so that no table is sought there.

    A table's figures may fall in equal steps too, but they are between its rules, and a scale's are level with them.
    """
    if not page.shapes:
        return []
    numbers = ticks_of(page.runs)
    areas = [area for scale in sideways_scales(numbers) if (area := _plot_along(scale, page.shapes))]
    areas += _figures_after_bars(numbers, page.shapes)
    for scale in upright_scales(numbers):
        if level := _level_with_ticks(scale, page):
            frames = [shape.box for shape in page.shapes if _may_frame_chart(shape, page)]
            areas.append(scale._replace(x1=(_frame_around(scale, frames) or Box.around(level)).x1))
    return areas


def plot_beside(scale: Box, page: Page) -> Box | None:
    """The area of an upright scale with the rules, bars and lines that are plotted on it; None if there are none."""
    beside = _shapes_beside(scale, page)
    drawn = [*_level_with_ticks(scale, page), *_bars(beside), *(shape.box for shape in beside if _is_plot(shape))]
    return Box.around([scale, *drawn]) if drawn else None


def _level_with_ticks(scale: Box, page: Page) -> list[Box]:
    """The rules and groups of bars that start beside a scale, at the height of one of its ticks."""
    ticks = [run.box for run in page.runs if is_inside(run.box, scale)]
    beside = _shapes_beside(scale, page)
    marks = [*(shape.box for shape in beside if shape.kind == "rule"), *_bars(beside)]
    level = [mark for mark in marks if any(abs(mark.bottom - tick.mid_y) < tick.height / 4 for tick in ticks)]
    return [mark for mark in level if mark.width >= MIN_PLOT_PT and mark.x0 - scale.x1 < MIN_PLOT_PT]


def _shapes_beside(scale: Box, page: Page) -> list[Shape]:
    return [shape for shape in page.shapes if shape.box.x0 >= scale.x1 and shape.box.overlap_y(scale) > 0]


def _plot_along(ticks: Sequence[Tick], shapes: Sequence[Shape]) -> Box | None:
    """The area of a sideways scale with the bars that start at its zero. A table's header is inside a fill's edge."""
    scale = [run.box for run, _ in ticks]
    zero = next(run.box for run, value in ticks if value == 0)
    areas = (shape.box for shape in shapes if shape.kind == "area")
    fills = [box for box in areas if zero.x0 < box.x0 < zero.x1 or zero.x0 < box.x1 < zero.x1]
    area = Box.around(scale)
    bars = []
    for fill in sorted(fills, key=lambda fill: -fill.overlap_y(zero)):  # from the nearest, as far as another chart
        if fill.overlap_y(area) > -MIN_PLOT_PT:
            bars.append(fill)
            area = Box.around((area, fill))
    series = group_by(bars, lambda bar: round(bar.height)).values()
    if all(len({round(bar.width) for bar in alike}) < MIN_BARS for alike in series):
        return None
    return area._replace(x1=scale[-1].mid_x + scale[1].mid_x - scale[0].mid_x)  # a figure may be past the last tick


def _figures_after_bars(numbers: Sequence[Tick], shapes: Sequence[Shape]) -> Iterator[Box]:
    """The figures at the ends of sideways bars, which need no scale. Bars between the rules of a table are its own."""
    baselines = [run.baseline for run, _ in numbers]
    fills = (shape.box for shape in shapes if shape.kind == "area")
    for bars in group_by(fills, lambda box: round(box.x0)).values():
        if len({round(bar.x1) for bar in bars}) < MIN_BARS:
            continue
        figures = [
            run.box
            for bar in bars
            for run, _ in numbers[bisect(baselines, bar.top) : bisect(baselines, bar.bottom + ALIGNED_PT)]
            if 0 < run.box.x0 - bar.x1 < run.box.height
        ]
        if len({round(box.x0 / ALIGNED_PT) for box in figures}) < MIN_BARS:
            continue
        area = Box.around(figures)
        rules = (shape.box for shape in shapes if shape.kind == "rule" and area.top < shape.box.top < area.bottom)
        if not any(rule.overlap_x(area) > rule.height for rule in rules):
            yield from figures


def _may_frame_chart(shape: Shape, page: Page) -> bool:
    box = shape.box
    if shape.kind not in ("area", "frame") or min(box.width, box.height) < MIN_FRAME_PT:
        return False
    return box.width * box.height <= MAX_FRAME_SHARE * page.width * page.height


def _frame_around(box: Box, frames: Sequence[Box]) -> Box | None:
    """The outermost frame, because the plot area may have one of its own below the title."""
    around = (frame for frame in frames if is_inside(box, frame) and not is_inside(frame, box))
    return max(around, key=lambda frame: frame.height, default=None)


def is_inside(box: Box, frame: Box) -> bool:
    """Whether a box is inside another, or on its edge."""
    return frame.contains(box.x0, box.top, ALIGNED_PT) and frame.contains(box.x1, box.bottom, ALIGNED_PT)


def _is_plot(shape: Shape) -> bool:
    return shape.kind == "drawing" and min(shape.box.width, shape.box.height) >= MIN_PLOT_PT


def _bars(shapes: Sequence[Shape]) -> Iterator[Box]:
    """The groups of fills that rise from one axis, upright or sideways, with one thickness and different lengths."""
    fills = [shape.box for shape in shapes if shape.kind == "area"]
    upright = group_by(fills, lambda box: (round(box.bottom), round(box.width)))
    sideways = group_by(fills, lambda box: (round(box.x0), round(box.height)))
    for bars in (*upright.values(), *sideways.values()):
        if len({round(bar.width + bar.height) for bar in bars}) >= MIN_BARS:
            yield Box.around(bars)
