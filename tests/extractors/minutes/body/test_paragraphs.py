# ruff: noqa: E501  (one example per line)
"""The paragraphs of a minute."""

from tests.extractors.minutes.build import minutes_of
from tests.extractors.minutes.samples import PREAMBLE


def items_of(text):
    return minutes_of(PREAMBLE + text).items


def test_a_subheading_is_a_paragraph():
    (first, _) = items_of("**1. Minutes**\nSigned.\n**Duck Pond**\nIt was dry.\n**2. Trees**\nNone.\n")
    assert [p.text for p in first.paragraphs] == ["Signed.", "Duck Pond", "It was dry."]


def test_numbered_paragraphs_include_their_lists():
    (first, _) = items_of(
        "**1. Minutes**\n1) Mr Ash said:\n(a) one thing;\n(b) another.\n2) RESOLVED that it be so.\n**2. Trees**\nNone.\n"
    )
    assert [(p.label, p.text) for p in first.paragraphs] == [
        ("1", "Mr Ash said: (a) one thing; (b) another."), ("2", "RESOLVED that it be so."),
    ]  # fmt: skip
