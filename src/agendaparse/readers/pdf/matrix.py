"""Affine matrices as PDF writes them: (x, y) becomes (ax + cy + e, bx + dy + f)."""

from collections.abc import Sequence

import pypdfium2.raw as c

from agendaparse.document.geometry import Box, new_box

Matrix = tuple[float, float, float, float, float, float]

_ROUNDER = 1.5 * 2**52  # floats of this size are whole numbers, so adding it rounds


def rounded(value: float) -> float:
    """Round to 0.01 points, five times as fast as `round(value, 2)`."""
    return (value * 100.0 + _ROUNDER - _ROUNDER) / 100.0


def apply(m: Matrix, x: float, y: float) -> tuple[float, float]:
    """Transform a point."""
    return m[0] * x + m[2] * y + m[4], m[1] * x + m[3] * y + m[5]


def box_of(m: Matrix, rect: Sequence[float]) -> Box:
    """Transform a rectangle by a matrix that rotates by a multiple of 90 degrees, and round it to 0.01 points."""
    a, b, c, d, e, f = m
    left, bottom, right, top = rect
    x0, y0 = rounded(a * left + c * bottom + e), rounded(b * left + d * bottom + f)
    x1, y1 = rounded(a * right + c * top + e), rounded(b * right + d * top + f)
    if x0 > x1:
        x0, x1 = x1, x0
    return new_box((x0, y1, x1, y0) if y0 > y1 else (x0, y0, x1, y1))


def left_of(m: Matrix, rect: Sequence[float]) -> float:
    """The left edge of `box_of`, in a third of the time."""
    x0, x1 = m[0] * rect[0] + m[2] * rect[1], m[0] * rect[2] + m[2] * rect[3]
    return rounded((x1 if x1 < x0 else x0) + m[4])


def right_of(m: Matrix, rect: Sequence[float]) -> float:
    """The right edge of `box_of`, in a third of the time."""
    x0, x1 = m[0] * rect[0] + m[2] * rect[1], m[0] * rect[2] + m[2] * rect[3]
    return rounded((x1 if x1 > x0 else x0) + m[4])


def compose(inner: Sequence[float], outer: Matrix) -> Matrix:
    """The matrix that applies `inner` first, then `outer`."""
    a, b, c, d, e, f = inner
    p, q, r, s, t, u = outer
    return p * a + r * b, q * a + s * b, p * c + r * d, q * c + s * d, p * e + r * f + t, q * e + s * f + u


def page_matrix(page: c.FPDF_PAGE) -> Matrix:
    """The transformation from user space to points from the top left of the page as displayed."""
    rect = c.FS_RECTF()
    c.FPDF_GetPageBoundingBox(page, rect)
    x0, y0, x1, y1 = rect.left, rect.bottom, rect.right, rect.top
    return (
        (1.0, 0.0, 0.0, -1.0, -x0, y1),
        (0.0, 1.0, 1.0, 0.0, -y0, -x0),
        (-1.0, 0.0, 0.0, 1.0, x1, -y0),
        (0.0, -1.0, -1.0, 0.0, y1, x1),
    )[c.FPDFPage_GetRotation(page) % 4]
