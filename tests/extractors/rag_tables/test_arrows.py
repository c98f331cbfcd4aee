"""Drawn arrows, and the direction of travel that they show."""

from math import cos, pi, sin, tau

import pytest

from agendaparse.document import Box, Shape
from agendaparse.extractors.rag_tables.arrows import arrow_of
from tests.extractors.rag_tables.builders import codes, heading, paragraph, read_one, read_tables, table

Points = tuple[tuple[float, float], ...]
BLOCK: Points = ((3, 20), (3, 8), (0, 8), (5, 0), (10, 8), (7, 8), (7, 20))
LONG: Points = ((3, 30), (3, 6), (0, 6), (5, 0), (10, 6), (7, 6), (7, 30))
TRIANGLE: Points = ((0, 10), (5, 0), (10, 10))


def rotated(points: Points, degrees: int) -> Points:
    angle = degrees * pi / 180
    return tuple((50 + x * cos(angle) - y * sin(angle), 50 + x * sin(angle) + y * cos(angle)) for x, y in points)


def drawing(points: Points) -> Shape:
    box = Box(
        min(x for x, _ in points), min(y for _, y in points), max(x for x, _ in points), max(y for _, y in points)
    )
    return Shape("drawing", box, 0, None, points)


@pytest.mark.parametrize("points", [BLOCK, LONG, TRIANGLE], ids=["block", "long", "triangle"])
@pytest.mark.parametrize(("degrees", "arrow"), [(0, "up"), (90, "level"), (180, "down"), (270, "level")])
def test_arrows(points: Points, degrees: int, arrow: str) -> None:
    assert arrow_of([drawing(rotated(points, degrees))]) == arrow


@pytest.mark.parametrize(
    "points",
    [
        tuple((10 + 10 * cos(tau * i / 40), 10 + 10 * sin(tau * i / 40)) for i in range(40)),
        ((0, 0), (10, 0), (10, 10), (0, 10)),
        ((5, 0), (10, 5), (5, 10), (0, 5)),
    ],
    ids=["disc", "square", "diamond"],
)
def test_no_arrow(points: Points) -> None:
    assert arrow_of([drawing(points)]) is None
    assert arrow_of([]) is None


@pytest.mark.parametrize(
    ("spec", "direction", "expected_codes"),
    [
        ("@up", "improving", []),
        ("@up:Arrow_pointing_up", "improving", []),
        ("@up:Down_arrow", "improving", ["direction-conflict"]),
        ("@up Worsening", "worsening", ["direction-conflict"]),
        ("@picture:Arrow_down", "worsening", []),
        ("@picture:Improving", "improving", []),
        ("@picture:Arrow", None, []),
        ("@picture:Up_and_down_arrows", None, []),
    ],
)
def test_text_outranks_an_arrow_which_outranks_its_alternative_text(
    spec: str, direction: str | None, expected_codes: list[str]
) -> None:
    headers = ["Ref", "Measure", "RAG", "Direction of travel"]
    rows = [["1", "Homes built", "#G Green", spec], ["2", "Roads mended", "#R Red", "@down"]]
    (found,), ctx = read_tables(table(headers, *rows))
    assert found.rows[0].direction == direction
    assert codes(ctx) == expected_codes


@pytest.mark.parametrize("key", ["▲ Worsening ▼ Improving", "Key: ▲ worse than last year; ▼ better than last year"])
def test_arrows_are_defined_by_the_key(key: str) -> None:
    found = read_one(
        heading("Costs"),
        table(["Measure", "RAG", "Trend"], ["Cost of a bin", "Green", "@down"], ["Cost of a bench", "Red", "@up"]),
        paragraph(key),
    )
    assert [row.direction for row in found.rows] == ["improving", "worsening"]
