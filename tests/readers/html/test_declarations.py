"""A `style` attribute gives the same declarations with the tokenizer as without it."""

from __future__ import annotations

import pytest

from agendaparse.readers.html.styles import parse_declarations


@pytest.mark.parametrize(
    "style",
    [
        "position:absolute;top:880px;left:51px;white-space:nowrap",
        " TOP : -1.5pt ;; stray; color: #FFF; top: 2%; font-family: Arial, sans-serif;",
        "top: 1px !important; top: 2px",
        "font-family: 'a;b'; background: url(data:image/png;base64,AA)",
        "",
    ],
)
def test_a_comment_changes_nothing(style):
    assert parse_declarations(style) == parse_declarations(f"/**/{style}")
