import cv2
import numpy as np
import pytest

from agendaparse.readers.scan.rules import find_rules, ink_in_colour
from tests.readers.scan.draw import DPI, blank, grid

pytestmark = pytest.mark.extended


def test_a_black_rule_separates_dark_red_cells() -> None:
    page = blank()
    cv2.rectangle(page, (100, 100), (500, 200), (0, 0, 45), -1)
    grid(page, [100, 300, 500], [100, 200])
    assert [cell.width > 190 for cell in find_rules(ink_in_colour(page, DPI), DPI).cells] == [True, True]


@pytest.mark.parametrize("seed", range(40))
def test_rules_at_the_image_edge_stay_within_bounds(seed: int) -> None:
    """Such rules come from a scanner's dark edge, or from a table that runs off the paper."""
    random = np.random.default_rng(seed)
    height, width = 330, 250
    ink = np.zeros((height, width), np.uint8)
    for _ in range(6):
        y, x = (
            random.choice([0, 1, height - 2, height - 1, height // 2]),
            random.choice([0, 1, width - 2, width - 1, 99]),
        )
        ink[y : y + 2, random.choice([0, 90]) :] = 255
        ink[random.choice([0, 200]) :, x : x + 2] = 255
    rules = find_rules(ink, 100)
    assert all(0 <= line.top < line.bottom <= height for line in (*rules.horizontal, *rules.vertical))
    assert all(0 <= line.x0 < line.x1 <= width for line in (*rules.horizontal, *rules.vertical))
