"""Nested rules, layers and `@supports` hide what they hide in a browser, and nothing else."""

from unittest.mock import Mock

import pytest

import agendaparse
from agendaparse.readers.html import selectors
from tests.support.limits import known_limit

MANY = ", ".join(f"p:not(.other{number})" for number in range(100))

HIDING = [
    "p { span { display: none } }",
    "p { & > .private { visibility: hidden } }",
    "td, p { > span { color: white } }",
    "span { &.private { display: none } }",
    "span { p & { display: none } }",
    "p { > span { body & { display: none } } }",
    "body, p { > & span { display: none } }",
    f"{'p, ' * 19}p {{ span {{ display: none }} }}",
    "body { p { span { font-size: 0 } } }",
    "span { @media screen { display: none } }",
    "span { display: inline; @media screen { display: none } }",
    "span { display: none; @media print { display: inline } }",
    "#absent, p { span { display: none } } p span { display: inline } p { span { display: none } }",
    "span { display: none } td { span { display: inline } }",
    "@layer { span { display: none } }",
    "@layer base { span { display: none } }",
    "@layer base { #name { display: inline } } span { display: none }",
    "@layer a, b; @layer b { span { display: none } } @layer a { #name { display: inline } }",
    "@layer a { span { display: none } @layer b { #name { display: inline } } }",
    "@layer a { span { display: none } } @layer a.b { #name { display: inline } }",
    "@layer a { span { display: none !important } } #name { display: inline !important }",
    "@layer a { span { display: none !important } } @layer b { #name { display: inline !important } }",
    "@layer { #name { display: inline } } @layer { span { display: none } }",
    "@supports (display: grid) { span { display: none } }",
    "@supports (display: grid) and (gap: 1em) { @layer a { p { span { opacity: 0 } } } }",
    "@supports selector(p:not(.a)) { span { display: none } }",
    "span:is(:not(.a), :not(.b)) { display: none }",
    "span:not(:open) { display: none }",
    "span { opacity: 0; @media (prefers-reduced-motion) { transition: none } }",
    f"{MANY} {{ color: black; b {{ color: red }} }} span {{ display: none }}",
]
SHOWING = [
    "td { span { display: none } }",
    "body { > span { display: none } }",
    "p { &.private { display: none } }",
    "p { &:hover span { display: none } }",
    "span { &::after { display: none } }",
    "span { @media print { display: none } }",
    "span { @media (max-width: 20em) { display: none } }",
    "span { @media (min-width: 120em) { display: none } }",
    "span { @media (min-width: 20em) and (max-width: 40em) { display: none } }",
    "span { display: none; @media (min-width: 20em) { display: inline } }",
    "span { @media screen { display: none } display: inline }",
    "span { @starting-style { opacity: 0 } }",
    "@media (max-width: 20em) { p { span { display: none } } }",
    "@media (max-width: 20em) { @layer a { span { display: none } } }",
    "@media (max-width: 20em) { @media screen { span { display: none } } }",
    "@layer base { #name { display: none } } span { display: inline }",
    "@layer a, b; @layer b { span { display: inline } } @layer a { #name { display: none } }",
    "@layer a { span { display: inline !important } } #name { display: none !important }",
    "@supports not (display: grid) { span { display: none } }",
    "@supports (display: grid) and (not (gap: 1em)) { span { display: none } }",
    "@supports (-ms-ime-align: auto) { span { display: none } }",
    "span { display: none } @supports not (-ms-ime-align: auto) { span { display: inline } }",
    "span { clip-path: inset(50%); @media (width >= 20em) { clip-path: none } }",
    "span { transform: scale(0); @media (width >= 20em) { transform: none } }",
    "span { overflow: hidden; max-height: 0; @media (width >= 20em) { max-height: none } }",
    "span { display: none } span:is(:not(.a), :not(.b)) { display: inline }",
    "span { display: none; &:is(.private, :popover-open, :open) { display: inline } }",
    "span:is(::after) { display: none }",
    f"span {{ color: white }} {MANY} {{ span {{ background: navy }} }}",
    f"{MANY.replace('p:', 'td:')} {{ span {{ display: none }} }}",
]


def page(rules: str, style: str = "") -> str:
    body = f'<p>Tenant <span id="name" class="private" style="{style}">Quigley</span> has paid no rent.</p>'
    return f"<html><head><style>{rules}</style></head><body>{body}</body></html>"


def is_read(markup: str) -> bool:
    pack = agendaparse.parse(markup.encode())
    assert "paid no rent" in pack.to_markdown()
    is_found = "Quigley" in pack.to_json()
    assert any(one.code == "invisible-text-removed" for one in pack.diagnostics) != is_found
    return is_found


@pytest.mark.parametrize(
    "rules",
    [
        *HIDING,
        "@media (min-width: 1px) { span { display: none } }",
        "@media only screen and (width >= 40em) { span { display: none } }",
        known_limit(
            "@container (min-width: 1px) { span { display: none } }",
            reason="A rule in `@container` hides nothing.",
        ),
        known_limit(
            "@supports not (display: unknown) { span { display: none } }",
            reason="A rule in `@supports not` hides nothing.",
        ),
        known_limit("@scope (p) { span { display: none } }", reason="A rule in `@scope` hides nothing."),
        known_limit(
            f"{MANY} {{ span {{ display: none }} }}",
            reason="A rule that is nested under over 30 selectors hides nothing.",
        ),
        known_limit(
            "span:dir(ltr) { display: none }", reason="A rule with a pseudo-class that cssselect2 lacks is ignored."
        ),
        known_limit("span { filter: blur(1em) }", reason="Blurred text is kept."),
        known_limit(
            "span { color: color(display-p3 1 1 1) }",
            reason="A colour in a wide space is not compared with its background.",
        ),
        known_limit(
            "span { color: black; background: linear-gradient(black, #111) }", reason="Text on a gradient is kept."
        ),
    ],
    ids=lambda rules: rules[-90:],
)
def test_rules_that_hide(rules):
    assert not is_read(page(rules))


@pytest.mark.parametrize("rules", SHOWING, ids=lambda rules: rules[-90:])
def test_rules_that_do_not_hide(rules):
    assert is_read(page(rules))


@pytest.mark.parametrize("importance", ["", "!important"])
def test_the_style_of_an_element_beats_a_layer(importance):
    assert is_read(page(f"@layer a {{ span {{ display: none {importance} }} }}", f"display: inline {importance}"))


def test_a_selector_of_a_class_that_the_page_lacks_is_not_compiled(monkeypatch):
    compiled = Mock(wraps=selectors.compile_selector_list)
    monkeypatch.setattr(selectors, "compile_selector_list", compiled)
    assert not is_read(page(".absent b { color: red } .private { display: none }"))
    assert compiled.call_count == 1


def test_a_long_list_is_not_compiled_for_each_nested_block(monkeypatch):
    compiled = Mock(wraps=selectors.compile_selector_list)
    monkeypatch.setattr(selectors, "compile_selector_list", compiled)
    assert is_read(page(f"{'p,' * 99}p {{ {'@media screen { color: red }' * 100} }}"))
    assert compiled.call_count <= 200


def test_an_open_element_matches_its_state():
    assert is_read(page("p:not(:open) span { display: none }").replace("<p>", "<p open>"))


def test_a_layer_beats_an_attribute():
    markup = page("@layer a { span { color: black } }").replace("<span", "<span color=white")
    assert is_read(markup)


@pytest.mark.parametrize("opening", ["& & { color: red; ", "b, i { color: red; ", "b { color: red; "])
def test_deep_nesting_does_not_multiply_the_work(opening):
    assert not is_read(page(f"td {{ {opening * 100} {'}' * 100} }} span {{ display: none }}"))
