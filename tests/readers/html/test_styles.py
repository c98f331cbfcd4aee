"""Colours and declarations are read however valid CSS spells them."""

import pytest

import agendaparse
from agendaparse.readers.css import parse_declarations, read_colour, words_of
from agendaparse.readers.html.styles import StyleSheet


@pytest.mark.parametrize(
    ("value", "colour"),
    [
        ("firebrick", 0xB22222),
        ("#C00", 0xCC0000),
        ("rgb(192 0 0)", 0xC00000),
        ("rgb(300, 0, 0)", 0xFF0000),
        ("hsl(120, 100%, 25%)", 0x008000),
        ("url(red.png) seagreen", 0x2E8B57),
        ("url('red.png') seagreen", 0x2E8B57),
        ("linear-gradient(#f00, #a00)", 0xFF0000),
        ("rgba(0, 0, 0, 0)", None),
        ("currentcolor", None),
        ("color(display-p3 1 0 0)", None),
        ("color()", None),
    ],
)
def test_colours(value, colour):
    assert read_colour(value) == colour


def test_the_keywords_of_a_value():
    assert words_of("1px SOLID #000") == ["solid"]


def test_an_important_declaration_wins():
    assert parse_declarations("COLOR: red !important; /* a; b */ color: blue") == {"color": "red"}


def test_only_rules_for_a_class_on_every_screen_are_read():
    sheet = StyleSheet()
    sheet.read("<!-- .a, .b { color: red } p .c { color: red } @media print { .a { color: blue } } -->")
    assert [sheet.classes.get(name, {}) for name in "abc"] == [{"color": "red"}, {"color": "red"}, {}]


@pytest.mark.parametrize(
    "value", ["(" * 3000, "9" * 5000, "0; transform: rotate(1e999deg)"], ids=["brackets", "digits", "angle"]
)
def test_unreadable_css_loses_no_text(value):
    page = f'<html><style>.a {{top: {value}}}</style><p class="a" style="top: {value}">Mend the pier</p></html>'
    assert "Mend the pier" in agendaparse.parse(page.encode()).sections[0].text


@pytest.mark.parametrize(("charset", "codec"), [("x-mac-roman", "mac-roman"), ("iso-8859-14", "iso8859-14")])
def test_a_declared_character_set_has_the_name_that_browsers_know(charset, codec):
    page = f'<html><meta charset="{charset}"><p>Siân paid £5</p></html>'
    assert "Siân paid £5" in agendaparse.parse(page.encode(codec)).sections[0].text


@pytest.mark.parametrize(
    ("value", "rgb"),
    [("lab(50 0 0)", 0x777777), ("oklch(0.723 0.192 149.6)", 0x22C55E), ("oklch(0.637 0.208 25.3)", 0xEF4444)],
)
def test_a_perceptual_colour_is_converted(value, rgb):
    assert list(read_colour(value).to_bytes(3)) == pytest.approx(list(rgb.to_bytes(3)), abs=30)
