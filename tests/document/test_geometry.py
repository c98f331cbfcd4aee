"""Boxes."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from agendaparse.document import Box

BOX = Box(10, 20, 30, 60)

coordinates = st.floats(-1000, 1000)
boxes = st.tuples(coordinates, coordinates, coordinates, coordinates).map(
    lambda c: Box(min(c[0], c[2]), min(c[1], c[3]), max(c[0], c[2]), max(c[1], c[3]))
)


def test_width_height_and_centre() -> None:
    assert (BOX.width, BOX.height, BOX.mid_x, BOX.mid_y) == (20, 40, 20, 40)


@pytest.mark.parametrize(
    ("point", "tolerance", "inside"),
    [((10, 20), 0, True), ((30, 60), 0, True), ((9, 20), 0, False), ((9, 20), 1, True), ((20, 62), 1, False)],
)
def test_contains(point: tuple[float, float], tolerance: float, inside: bool) -> None:
    assert BOX.contains(*point, tolerance) is inside


@pytest.mark.parametrize(
    ("other", "area", "overlap_x", "overlap_y"),
    [
        (Box(20, 40, 40, 80), 200, 10, 20),
        (BOX, 800, 20, 40),
        (Box(30, 20, 40, 60), 0, 0, 40),
        (Box(35, 20, 40, 60), 0, -5, 40),
    ],
)
def test_overlap(other: Box, area: float, overlap_x: float, overlap_y: float) -> None:
    assert BOX.overlap(other) == other.overlap(BOX) == area
    assert BOX.overlap_x(other) == other.overlap_x(BOX) == overlap_x
    assert BOX.overlap_y(other) == other.overlap_y(BOX) == overlap_y


def test_around() -> None:
    assert Box.around([BOX]) is BOX
    assert Box.around(iter((BOX, Box(0, 50, 5, 100)))) == (0, 20, 30, 100)
    with pytest.raises(ValueError, match="unpack"):
        Box.around([])


@given(st.lists(boxes, min_size=1, max_size=5))
def test_the_box_around_boxes_contains_every_corner(found: list[Box]) -> None:
    union = Box.around(found)
    assert all(union.contains(box.x0, box.top) and union.contains(box.x1, box.bottom) for box in found)
