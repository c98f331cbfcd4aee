"""What a click or an animation shows on a web page is read. A block that only its own markup hides is not."""

import pytest

import agendaparse
from agendaparse.readers import read
from tests.support.limits import known_limit

WORDS = "<p>The tenant is Quigley.</p>"
NONE = 'style="display:none"'


def closed(rule: str, markup: str = f'<div class="part">{WORDS}</div>') -> str:
    return f"<style>.part {{ {rule} }}</style>{markup}"


PUBLISHED = [
    closed("display: none"),
    closed("visibility: hidden"),
    closed("opacity: 0"),
    closed("max-height: 0; overflow: hidden"),
    closed("transform: scaleY(0)"),
    closed("display: none", '<ul><li class="part">Quigley</li></ul>'),
    closed("display: none", f'<site-block class="part">{WORDS}</site-block>'),
    closed("display: none !important", '<p class="part" style="display:flex">Quigley</p>'),
    closed("display: none", f'<div class="part" aria-hidden="true">{WORDS}</div>'),
    closed("visibility: hidden", f'<div class="part" aria-hidden="true">{WORDS}</div>'),
    closed(
        "display: none", '<p><a data-toggle="collapse" href="#more">More</a> <b id="more" class="part">Quigley</b></p>'
    ),
    f'<a href="#rents">Rents</a><div id="rents" {NONE}>{WORDS}</div>',
    f'<button data-bs-target="#rents">Rents</button><div id="rents" aria-hidden="true">{WORDS}</div>',
    f"""<p><b onclick="show('rents')">More</b> <span id="rents" {NONE}>Quigley</span></p>""",
    f'<a aria-controls="fees rents">More</a><div id="rents" hidden>{WORDS}</div>',
    f'<a href="#rents">Rents</a><div id="rents" style="position:absolute;left:-9999px">{WORDS}</div>',
    f'<a href="#rents">Rents</a><div id="rents" style="visibility:hidden">{WORDS}</div>',
    f'<div role="tabpanel" hidden>{WORDS}</div>',
    f'<div hidden="until-found">{WORDS}</div>',
    f'<div class="toggle_content" {NONE}>{WORDS}</div>',
    f'<div id="accordion"><h3>Rents</h3><div {NONE}>{WORDS}</div></div>',
    f'<h3 class="collapsible">Rents</h3><div {NONE}>{WORDS}</div>',
    f'<div style="opacity:0;transform:translateY(2em)">{WORDS}</div>',
    f'<div style="opacity:0" data-step="1">{WORDS}</div>',
    f'<div style="visibility:hidden;animation-name:none">{WORDS}</div>',
    f"<button>Rents</button><div {NONE}>{WORDS}</div>",
    f'<h3><button aria-expanded="false">Rents</button></h3><div hidden>{WORDS}</div>',
    f'<h3 onclick="open(this)">Rents</h3><div {NONE}>{WORDS}</div>',
    f'<div role="button">Rents</div><div {NONE}>{WORDS}</div>',
    f'<div aria-expanded="false">Rents</div><div {NONE}>{WORDS}</div>',
    f'<div x-show="open" {NONE}>{WORDS}</div>',
    f"""<a href="javascript:show('#rents')">More</a><p id="rents" {NONE}>Quigley</p>""",
    f'<div class="wow fadeIn" style="visibility:hidden">{WORDS}</div>',
    f'<section class="reveal" style="opacity:0">{WORDS}</section>',
    f"<details><summary>Rents</summary>{WORDS}</details>",
]
HIDDEN = [
    f"<div {NONE}>{WORDS}</div>",
    f"<div hidden>{WORDS}</div>",
    f'<div id="Panel1" class="panel" {NONE}>{WORDS}</div>',
    f'<div style="opacity:0">{WORDS}</div>',
    f'<div style="visibility:hidden">{WORDS}</div>',
    f'<div style="display:none;opacity:0" data-step="1">{WORDS}</div>',
    f'<div style="height:0;overflow:hidden" data-step="1">{WORDS}</div>',
    f'<h3>Rents</h3><div class="timetable" {NONE}>{WORDS}</div>',
    f'<div class="accordion"><p>Rents</p><div {NONE}>{WORDS}</div></div>',
    f'<div class="accordion"><h3>Rents</h3><p {NONE}>Quigley</p></div>',
    f'<a data-toggle="tooltip" href="/rents/list.pdf">Rents</a><div id="rents" hidden>{WORDS}</div>',
    f'<a href="https://example.org/rents">Rents</a><div id="rents" {NONE}>{WORDS}</div>',
    closed("display: none", '<div role="tabpanel"><p>The tenant is <b class="part">Quigley</b>.</p></div>'),
    closed("position: absolute; clip: rect(0 0 0 0)"),
    closed("display: none; color: white"),
    closed("color: white"),
    f'<button onclick="window.print()">Print</button><div {NONE}>{WORDS}</div>',
    f'<button type="submit">Search</button><div hidden>{WORDS}</div>',
    f'<a onclick="window.print()">Print</a><p id="print" {NONE}>Quigley</p>',
    f'<p><a href="#tenant">The tenant</a> is <span id="tenant" {NONE}>Quigley</span>.</p>',
    f"<p><button>Yes</button><button>No</button></p><div {NONE}>{WORDS}</div>",
    '<p>The tenant is <b style="filter:opacity(0)">Quigley</b>.</p>',
    '<p>The tenant is <b style="color:oklch(100% 0 0)">Quigley</b>.</p>',
    '<p>The tenant is <b style="background:lab(0 0 0)">Quigley</b>.</p>',
    '<p>The tenant is <b style="background:rgba(0,0,0,.98)">Quigley</b>.</p>',
]


def page(markup: str) -> bytes:
    return f"<html><body><p>One tenant has paid no rent.</p>{markup}</body></html>".encode()


@pytest.mark.parametrize("markup", PUBLISHED + HIDDEN)
def test_a_closed_block(markup):
    pack = agendaparse.parse(page(markup))
    assert ("Quigley" in pack.to_json()) == (markup in PUBLISHED)
    assert any(one.code == "invisible-text-removed" for one in pack.diagnostics) == (markup in HIDDEN)


@pytest.mark.parametrize(
    ("control", "is_read"),
    [
        ("<h2><button>Moorings</button></h2>", True),
        ('<button class="accordion">Moorings</button>', True),
        ('<input type="checkbox"><label class="tab-label">Moorings</label>', True),
        ('<button aria-expanded="false">Moorings</button>', True),
        ('<div><button data-toggle="collapse">Moorings</button></div>', True),
        ('<button aria-expanded="false">Moorings</button><div class="menu"></div>', False),
        ("<button>Moorings</button>", False),
        ('<label for="search">Moorings</label>', False),
        ('<button class="toggle">Moorings</button><hr>', False),
    ],
)
def test_the_title_of_a_panel_is_read_and_another_button_is_not(control, is_read):
    texts = [block.text for block in read(page(f'{control}<div class="collapse">{WORDS}</div>')).items]
    assert ("Moorings" in texts) == is_read


@pytest.mark.parametrize(
    "control",
    [
        '<input type="checkbox" id="second"><label for="second">2. Rents</label>',
        "<button>2. Rents</button>",
    ],
)
def test_a_numbered_control_is_the_title_of_what_follows(control):
    """Without its title, the decision would go to the item before."""
    markup = closed("display: none", f'{control}<div class="part">{WORDS}</div>')
    assert [block.text for block in read(page(markup)).items][1].endswith("Rents")


@pytest.mark.parametrize(
    "markup",
    [
        '<label for="name">1. Moorings</label><input id="name">',
        '<label for="name">1. Moorings</label><div><input id="name"></div>',
        '<label for="name">1. Moorings</label><p>Give their number.</p>',
        f"<button>3 Moorings</button><div>{WORDS}</div>",
        f'<button>3. Moorings</button><div class="menu">{WORDS}</div>',
        "<button>3. Moorings</button>",
        "<button>3. Moorings</button><!-- a remark -->",
    ],
)
def test_another_control_with_a_number_is_no_title(markup):
    assert "Moorings" not in agendaparse.parse(page(markup)).to_json()


@pytest.mark.parametrize(
    "markup",
    [
        closed("display: flex", f'<div class="part" aria-hidden="true">{WORDS}</div>'),
        f'<div style="visibility:hidden" aria-hidden="true" data-step="1">{WORDS}</div>',
    ],
)
def test_a_block_marked_as_hidden_is_left_out_unless_a_style_sheet_closes_it(markup):
    assert "Quigley" not in agendaparse.parse(page(markup)).to_json()


@pytest.mark.parametrize(
    "control",
    [
        "<button>Rents</button>",
        known_limit(
            "<h2>Rents</h2>",
            reason="A panel that its own `style` closes is left out if only a script shows what opens it.",
        ),
    ],
)
def test_a_panel_that_a_script_opens_is_read(control):
    assert "Quigley" in agendaparse.parse(page(f"{control}<div {NONE}>{WORDS}</div>")).to_json()
