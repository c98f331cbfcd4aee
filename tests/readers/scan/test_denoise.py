import cv2
import numpy as np
import pytest

from agendaparse.readers.scan.denoise import MAX_NOISE, denoise, find_specks, noise_level
from agendaparse.readers.scan.image import to_grey
from tests.readers.scan.draw import DPI, Pixels, blank, write

pytestmark = pytest.mark.extended


def text_page() -> Pixels:
    page = blank()
    for i in range(6):
        write(page, "The minutes were signed: correct, true. i.e. jib", 60, 80 + 60 * i)
    return page


def with_noise(page: Pixels, sigma: float) -> Pixels:
    noise = np.random.default_rng(1).normal(0, sigma, page.shape[:2])[:, :, None]
    return np.asarray(np.clip(page * 0.95 + noise, 0, 255), np.uint8)


def test_dots_of_letters_and_punctuation_are_kept() -> None:
    page = text_page()
    assert not find_specks(to_grey(page), DPI).any()
    assert denoise(page, DPI) is page


def test_isolated_dots_are_removed() -> None:
    page = text_page()
    for x, y in ((30, 40), (300, 650), (850, 500)):
        cv2.circle(page, (x, y), 1, (40, 40, 40), -1)
    assert (cv2.absdiff(denoise(page, DPI), text_page()) > 40).sum() == 0


def test_dot_leaders_are_kept() -> None:
    page = text_page()
    for i in range(12):
        cv2.circle(page, (400 + 18 * i, 500), 1, (0, 0, 0), -1)
    assert not find_specks(to_grey(page), DPI).any()


def test_a_page_without_text_is_not_denoised() -> None:
    page = blank()
    cv2.circle(page, (300, 300), 2, (0, 0, 0), -1)
    assert denoise(page, DPI) is page


@pytest.mark.parametrize(("sigma", "noisy"), [(0, False), (2, False), (12, True)])
def test_noise_is_measured(sigma: float, noisy: bool) -> None:
    assert (noise_level(to_grey(with_noise(text_page(), sigma))) > MAX_NOISE) is noisy


def test_noise_is_removed_and_letters_are_kept() -> None:
    clean, denoised = to_grey(text_page()), to_grey(denoise(with_noise(text_page(), 12), DPI))
    assert noise_level(denoised) < 0.5 * noise_level(to_grey(with_noise(text_page(), 12)))
    assert np.array_equal(denoised[90:130, 60:800].min() < 100, clean[90:130, 60:800].min() < 100)
    assert (denoised < 128).sum() == pytest.approx((clean < 128).sum(), rel=0.15)
