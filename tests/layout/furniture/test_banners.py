"""Running heads and feet that are printed in a box or on shading."""

import pytest

from agendaparse.document import Box, Shape
from tests.layout.build import BODY, layout_pages, page, rule, run, vertical_rule, wrapped

BORDER = [vertical_rule(30, 30, 820), vertical_rule(565, 30, 820), Shape("area", Box(0, 0, 595, 842), fill=0xFFFFF0)]


def shading(top, height=22):
    return [Shape("area", Box(x, top, x + 230, top + height), fill=0xCCDDEE) for x in (66, 296)]


def grid(*ys):
    return [*(rule(66, 526, y) for y in ys), *(vertical_rule(x, ys[0], ys[-1]) for x in (66, 296, 526))]


def kept_as_furniture(words, y, shapes, others=(), count=4):
    def runs(number):
        own = [run(text, x=72 + 150 * at, y=y, size=9, bold=True) for at, text in enumerate(words)]
        below = [run(f"{text} {'ABCDE'[number]}", y=at, size=9) for text, at in others]
        return [*own, *below, *wrapped(f"Page text {number * 7919}. {BODY}", y=200, width=430)]

    pages = layout_pages(*(page(runs(number), number=number, shapes=shapes) for number in range(1, count + 1)))
    return [furniture.text for furniture in pages[1].furniture] == words


@pytest.mark.parametrize(
    ("y", "shapes"),
    [
        pytest.param(795, shading(780), id="a shaded foot"),
        pytest.param(795, grid(780, 802), id="a foot in two cells"),
        pytest.param(795, [*shading(780), *BORDER], id="inside the border of a page"),
        pytest.param(55, shading(40), id="a shaded head"),
        pytest.param(795, shading(765, 77), id="a foot that runs off the page"),
        pytest.param(55, shading(0, 70), id="a head that runs off the page"),
    ],
)
def test_a_line_that_repeats_in_a_box_of_its_own_is_furniture(y, shapes):
    assert kept_as_furniture(["Harbour Budget", "Quarley"], y, shapes)


def test_the_last_row_of_a_table_is_no_foot():
    assert not kept_as_furniture(["Assessment made", "Yes"], 795, grid(714, 736, 758, 780, 802))


def test_a_box_on_two_pages_is_no_foot():
    assert not kept_as_furniture(["Assessment made", "Yes"], 795, grid(780, 802), count=2)


@pytest.mark.parametrize("words", [["Harbour Budget", "Page {}"], ["Harbour Budget Book | {}"]])
def test_a_box_with_the_page_number_is_a_foot_on_two_pages(words):
    def runs(number):
        foot = [run(text.format(number), x=72 + 400 * at, y=795, size=9) for at, text in enumerate(words)]
        return [*foot, *wrapped(f"Page text {number * 7919}. {BODY}", y=200, width=430)]

    pages = layout_pages(*(page(runs(number), number=number, shapes=shading(780)) for number in (1, 2)))
    assert words[0].format(2) in [furniture.text for furniture in pages[1].furniture]


def test_the_shaded_header_of_a_table_is_no_head():
    assert not kept_as_furniture(["Scheme", "Owner", "Stage"], 55, shading(40))
    assert not kept_as_furniture(["Scheme", "Owner"], 55, shading(40), others=[("Slipway", 75)])
