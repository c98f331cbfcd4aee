"""Matplotlib axes that display in a notebook without any configuration."""

from __future__ import annotations

import os
from io import BytesIO
from typing import Any

from matplotlib.axes import Axes
from matplotlib.figure import Figure

from agendaparse.utils.paths import expand_home

PIXEL_RATIO = 2  # for sharp output on high-density screens


class Drawing(Axes):
    """Axes with a figure of their own, which can be saved and displayed like a figure."""

    def savefig(self, fname: Any, **kwargs: Any) -> None:
        """Save the whole figure; see `matplotlib.figure.Figure.savefig`."""
        target = expand_home(fname) if isinstance(fname, str | os.PathLike) else fname
        self._own_figure.savefig(target, **kwargs)

    def _repr_png_(self) -> tuple[bytes, dict[str, int]]:
        file, figure = BytesIO(), self._own_figure
        figure.savefig(file, format="png", dpi=PIXEL_RATIO * figure.dpi)
        return file.getvalue(), {"width": round(figure.get_figwidth() * figure.dpi)}

    @property
    def _own_figure(self) -> Figure:
        figure = self.figure
        assert isinstance(figure, Figure)
        return figure


def new_drawing(width: float, height: float) -> Drawing:
    """Create a figure of a size in inches, and return its axes."""
    axes = Figure(figsize=(width, height), layout="constrained").add_subplot(axes_class=Drawing)
    assert isinstance(axes, Drawing)
    return axes
