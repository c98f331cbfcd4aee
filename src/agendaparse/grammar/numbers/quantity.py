"""The type of a target or a result. It is apart from its parser so that the models can import it quickly."""

from typing import Literal, NamedTuple

Bound = Literal["<", "<=", ">", ">="]


class Quantity(NamedTuple):
    """A printed figure as a number: "Under £1.2m" is `Quantity(1200000.0, "£", "<")`.

    Attributes:
        number: The number, with thousands and millions multiplied out. "95%" is 95.
        unit: `%`, `£`, `seconds`, `minutes`, `hours`, `days`, `weeks`, `months`, `years`, `kg` or `tonnes`. It is None
            for a count or a rate, and if no unit is printed.
        bound: `<`, `<=`, `>` or `>=` if the figure is a limit, as in "at least 90%"; otherwise None.
    """

    number: float
    unit: str | None = None
    bound: Bound | None = None
