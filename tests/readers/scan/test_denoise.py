from __future__ import annotations

import cv2
import numpy as np
import pytest

from agendaparse.readers.scan.denoise import MAX_NOISE, denoise, find_specks, noise_level
from agendaparse.readers.scan.image import to_grey
from tests.readers.scan.draw import DPI, Pixels, blank, write


def text_page() -> Pixels:
    page = blank()
    for i in range(6):
        write(page, "The minutes were signed: correct, true. i.e. jib", 60, 80 + 60 * i)
    return page


def grained(page: Pixels, shades: float) -> Pixels:
    grain = np.random.default_rng(1).normal(0, shades, page.shape[:2])[:, :, None]
    return np.asarray(np.clip(page * 0.95 + grain, 0, 255), np.uint8)


def test_dots_of_letters_and_stops_stay() -> None:
    page = text_page()
    assert not find_specks(to_grey(page), DPI).any()
    assert denoise(page, DPI) is page


def test_isolated_dots_are_removed() -> None:
    page = text_page()
    for x, y in ((30, 40), (300, 650), (850, 500)):
        cv2.circle(page, (x, y), 1, (40, 40, 40), -1)
    assert (cv2.absdiff(denoise(page, DPI), text_page()) > 40).sum() == 0


def test_leaders_to_a_page_number_stay() -> None:
    page = text_page()
    for i in range(12):
        cv2.circle(page, (400 + 18 * i, 500), 1, (0, 0, 0), -1)
    assert not find_specks(to_grey(page), DPI).any()


def test_a_page_without_text_is_left_alone() -> None:
    page = blank()
    cv2.circle(page, (300, 300), 2, (0, 0, 0), -1)
    assert denoise(page, DPI) is page


@pytest.mark.parametrize(("shades", "grainy"), [(0, False), (2, False), (12, True)])
def test_noise_is_measured(shades: float, grainy: bool) -> None:
    assert (noise_level(to_grey(grained(text_page(), shades))) > MAX_NOISE) is grainy


def test_noise_is_removed_and_letters_are_kept() -> None:
    plain, worn = to_grey(text_page()), to_grey(denoise(grained(text_page(), 12), DPI))
    assert noise_level(worn) < 0.5 * noise_level(to_grey(grained(text_page(), 12)))
    assert np.array_equal(worn[90:130, 60:800].min() < 100, plain[90:130, 60:800].min() < 100)
    assert (worn < 128).sum() == pytest.approx((plain < 128).sum(), rel=0.15)
