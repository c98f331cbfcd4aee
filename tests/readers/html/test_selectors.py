"""Matching selectors takes a bounded number of steps."""

import pytest

from agendaparse import limits
from agendaparse.errors import TooLargeError
from agendaparse.readers import read
from agendaparse.readers.html import selectors

FLAT = "<p>The <b>pier</b> was let.</p>" * 300
DEEP = "<div>" * 60 + "<p>The <b>pier</b> was let.</p>" + "</div>" * 60


def items(rules: str, body: str) -> list:
    rules += ".private { display: none }"
    page = f'<html><style>{rules}</style><body><p>Tenant <i class="private">Quigley</i></p>{body}</body></html>'
    return read(page.encode()).items


def texts(rules: str, body: str) -> set[str]:
    return {block.text for block in items(rules, body)}


@pytest.mark.parametrize(
    ("selector", "body"),
    [
        ("h3 ~ p ~ p ~ p ~ p ~ p b", FLAT),
        (":is(h3 ~ p ~ p ~ p ~ p ~ p) b", FLAT),
        ("p:has(~ p:has(~ p:has(~ p:has(~ h3)))) b", FLAT),
        ("p:nth-last-child(1 of :nth-child(1 of :nth-child(1 of :nth-child(1 of h3 ~ p)))) b", FLAT),
        (f"h3 {'div ' * 12} b", DEEP),
        ("div:has(div:has(div:has(div:has(div:has(div:has(h3)))))) b", DEEP),
        ("[*|name] b", DEEP),
    ],
    ids=lambda value: value[:40],
)
def test_a_selector_that_cannot_be_matched_hides_nothing_and_the_others_still_do(selector, body):
    assert texts(f"{selector} {{ display: none }}", body) == {"Tenant", "The pier was let."}


def test_a_selector_that_is_too_slow_may_show_text():
    rules = "b { color: white } :not(h3 ~ p ~ p ~ p) > b { background: navy }"
    assert texts(rules, FLAT) == {"Tenant", "The pier was let."}


def test_an_ordinary_selector_is_matched_among_many_siblings():
    assert texts("h2 ~ p:nth-of-type(n) b { display: none }", f"<h2>Pier</h2>{FLAT}") == {
        "Tenant",
        "Pier",
        "The was let.",
    }


def test_a_long_table_with_stripes_is_not_refused():
    rules = "".join(f"tr:nth-of-type({step}n) {{ background: #eee }}" for step in range(2, 8))
    table = f"<table>{'<tr><td>Pier</td><td>250</td></tr>' * 2000}</table>"
    tenant, payments = items(rules, table)
    assert (tenant.text, len(payments.rows)) == ("Tenant", 2000)


def test_variables_take_no_steps(monkeypatch):
    monkeypatch.setattr(limits, "MAX_STYLE_STEPS", 10_000)
    assert texts(f"* {{ {'--gap: 0;' * 100} }}", FLAT) == {"Tenant", "The pier was let."}


def test_a_larger_page_may_take_more_steps(monkeypatch):
    monkeypatch.setattr(limits, "MAX_STYLE_STEPS", 100)
    monkeypatch.setattr(limits, "MAX_SELECTOR_STEPS", 100)
    monkeypatch.setattr(selectors, "ELEMENTS_PER_ALLOWANCE", 10)
    assert texts("body b { display: none }", FLAT) == {"Tenant", "The was let."}


@pytest.mark.parametrize(
    "rules",
    [
        "p:nth-of-type(999) { color: red }",
        "".join(f"[name='{number}'] {{ color: red }}" for number in range(40)),
        f"p {{ {'color: red;' * 100} }}",
        f"p{':not(b)' * 400}:empty b, b{':not(p)' * 400}:empty {{ color: red }}",
    ],
    ids=["siblings", "many rules", "many declarations", "long selectors"],
)
def test_a_page_that_takes_too_many_steps_is_refused(rules, monkeypatch):
    monkeypatch.setattr(limits, "MAX_STYLE_STEPS", 10_000)
    assert texts("body p { color: red }", FLAT)
    with pytest.raises(TooLargeError, match="CSS selectors"):
        texts(rules, FLAT)


@pytest.mark.parametrize(
    ("selector", "hides"),
    [
        (f"{'div ' * 12}b", True),
        (f"{'div ' * 13}b", False),
        (f"{'div > ' * 30}p > b", True),
        (f":is({'div p, ' * 30}p) b", True),
        (f":is({'div ' * 12}p) b", False),
        (f"{':has(' * 12}b{')' * 12} b", False),
    ],
    ids=lambda value: str(value)[:40],
)
def test_a_selector_is_compiled_only_up_to_a_depth(selector, hides):
    assert ("The was let." in texts(f"{selector} {{ display: none }}", DEEP)) is hides


def test_compiling_a_deep_selector_counts_as_steps(monkeypatch):
    monkeypatch.setattr(limits, "MAX_STYLE_STEPS", 10_000)
    with pytest.raises(TooLargeError):
        items(f"{'p ' * 10}i {{ display: none }}", "")
