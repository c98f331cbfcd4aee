"""Matplotlib axes that display in a notebook without any configuration."""

import math
import os
import sys
import threading
from io import BytesIO
from pathlib import Path
from typing import Any

import matplotlib
from matplotlib.axes import Axes
from matplotlib.figure import Figure
from matplotlib.layout_engine import ConstrainedLayoutEngine, TightLayoutEngine
from matplotlib.text import Text

from agendaparse.exporters.output_files.paths import check_output
from agendaparse.exporters.output_files.writing import save_output
from agendaparse.utils.paths import expand_home

PIXEL_RATIO = 2  # for sharp output on high-density screens
FILE_BACKENDS = ("agg", "cairo", "pdf", "pgf", "ps", "svg", "template")  # these show nothing
TITLE_LINE_POINTS = 14
POINTS_PER_INCH = 72
_LAYOUT_ENGINES = (ConstrainedLayoutEngine, TightLayoutEngine)


class Drawing(Axes):
    """Axes with a figure of their own, which can be saved and displayed like a figure."""

    _title_pad: float | None = None

    def set_title(
        self, label: str, fontdict: Any = None, loc: Any = None, pad: float | None = None, **kwargs: Any
    ) -> Text:
        """Set the title; see `matplotlib.axes.Axes.set_title`. It keeps the last `pad`, to clear the legend."""
        if pad is not None:
            self._title_pad = pad
        return super().set_title(label, fontdict, loc, self._title_pad, **kwargs)

    def savefig(self, fname: Any, **kwargs: Any) -> None:
        """Save the whole figure; see `matplotlib.figure.Figure.savefig`."""
        if isinstance(fname, str | os.PathLike):
            self._save_file(expand_home(fname), **kwargs)
        else:
            self._own_figure.savefig(fname, **kwargs)
        if self._own_figure.canvas.manager is not None and not _has_display():
            from matplotlib import pyplot

            pyplot.close(self._own_figure)  # or the program's next chart would be drawn on it

    def _save_file(self, name: str, format: str | None = None, **kwargs: Any) -> None:
        path = Path(name)
        form = (format or path.suffix.removeprefix(".")).lower()
        if form:  # otherwise matplotlib adds a suffix, and so writes another file
            check_output(path, "pdf" if form == "pdf" else "image")
        if form in ("", "pgf"):  # for PGF, it needs the name to save pictures beside the file
            self._own_figure.savefig(name, format=format, **kwargs)
            return
        content = BytesIO()
        self._own_figure.savefig(content, format=form, **kwargs)
        save_output(path, content.getvalue())

    def _repr_png_(self) -> tuple[bytes, dict[str, int]]:
        file = BytesIO()
        figure = self._own_figure
        figure.savefig(file, format="png", dpi=PIXEL_RATIO * figure.dpi)
        if figure.canvas.manager is not None and "inline" in matplotlib.get_backend():
            from matplotlib import pyplot

            pyplot.close(figure)  # or it would show the figure again at the end of the cell
        return file.getvalue(), {"width": round(figure.get_figwidth() * figure.dpi)}

    @property
    def _own_figure(self) -> Figure:
        figure = self.figure
        assert isinstance(figure, Figure)
        return figure


def new_drawing(width: float, height: float) -> Drawing:
    """Create a figure of a size in inches, and return its axes."""
    axes = _new_figure(width, height).add_subplot(axes_class=Drawing)
    assert isinstance(axes, Drawing)
    return axes


def fit_title(axes: Axes, pad_points: float) -> None:
    """Lower the top of a caller's axes if their title would be cut off. A layout engine does this by itself.

    The axes beside them are lowered too, because they may share their rows.
    The title's height is estimated, because measuring it changes the figure's resolution with the PDF and SVG backends.
    """
    figure = axes.figure
    if not isinstance(figure, Figure) or isinstance(figure.get_layout_engine(), _LAYOUT_ENGINES):
        return
    title_points = pad_points + len(axes.get_title().splitlines()) * TITLE_LINE_POINTS
    position = axes.get_position()
    top = 1 - title_points / POINTS_PER_INCH / figure.get_figheight()
    if not position.y0 < top < position.y1:
        return
    if axes.get_subplotspec() is not None and math.isclose(position.y1, figure.subplotpars.top):
        figure.subplots_adjust(top=top)  # this also holds for subplots that are added later
    for other in figure.axes:
        box = other.get_position()
        if math.isclose(box.y1, position.y1) and box.y0 < top:
            other.set_position((box.x0, box.y0, box.width, top - box.y0))
            other.set_in_layout(True)  # `set_position` would exclude them from a later layout


def _uses_pyplot() -> bool:
    """Whether the caller is a notebook, or has imported pyplot. A server's threads cannot share pyplot's state."""
    if threading.current_thread() is not threading.main_thread():
        return False
    ipython = sys.modules.get("IPython")
    return "matplotlib.pyplot" in sys.modules or (ipython is not None and hasattr(ipython.get_ipython(), "kernel"))


def _has_display() -> bool:
    return matplotlib.get_backend().lower() not in FILE_BACKENDS


def _new_figure(width: float, height: float) -> Figure:
    """A figure. If the caller uses pyplot, it is the current one, unless the caller has a chart of its own open."""
    if not _uses_pyplot():
        return Figure(figsize=(width, height), layout="constrained")
    from matplotlib import pyplot

    label = None if _has_display() else __name__
    if label in pyplot.get_figlabels():  # without a display, nothing else would close the previous figure
        _close_previous(__name__)
    current = pyplot.gcf() if pyplot.get_fignums() else None
    figure = pyplot.figure(label, figsize=(width, height), layout="constrained")
    if current is not None and _has_callers_chart(current):
        pyplot.figure(current)
    return figure


def _close_previous(label: str) -> None:
    """Close the figure of the previous plot, unless the caller has cleared it and drawn a chart there."""
    from matplotlib import pyplot

    current = pyplot.gcf()
    previous = pyplot.figure(label)
    pyplot.figure(current)
    if _has_callers_chart(previous):
        previous.set_label("")
    else:
        pyplot.close(previous)


def _has_callers_chart(figure: Figure) -> bool:
    return bool(figure.axes) and not any(isinstance(axes, Drawing) for axes in figure.axes)
