"""The images of the review page keep the colours of a page."""

from base64 import b64decode
from io import BytesIO

import pytest
from PIL import Image, ImageDraw

from agendaparse.inspection.review.page_images import _data_url


@pytest.mark.parametrize("row", range(100, 104))
def test_a_thin_line_keeps_a_colour_that_nothing_else_has(row):
    page = Image.new("RGB", (400, 600), "white")
    draw = ImageDraw.Draw(page)
    draw.rectangle((20, 20, 300, 60), fill="black")
    draw.line((50, row, 70, row), fill="red")

    shown = Image.open(BytesIO(b64decode(_data_url(page).partition(",")[2]))).convert("RGB")

    assert shown.getpixel((60, row)) == (255, 0, 0)
