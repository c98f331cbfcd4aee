"""Which bytes are text, and when its mojibake is mended."""

import ftfy
import pytest

import agendaparse
from agendaparse import limits
from agendaparse.readers.source import HEAD_SIZE, identify


@pytest.mark.parametrize("letter", "●═━”")
@pytest.mark.parametrize("cut", [1, 2])
def test_utf_8_that_is_cut_inside_a_character_is_text(letter, cut):
    assert identify((f"{letter} paint {letter}" * 50).encode()[:-cut]) == "text/plain"


def test_bytes_with_many_control_characters_are_not_text():
    assert identify(bytes(range(1, 256)) * 4) == "application/octet-stream"


@pytest.mark.parametrize("line", ["£7\n", "£7\r"])
def test_too_many_lines_are_refused_before_they_are_mended(monkeypatch, line):
    mended = []
    monkeypatch.setattr(limits, "MAX_LINES", 2000)
    monkeypatch.setattr(ftfy, "fix_text", lambda text, **options: mended.append(len(text)) or text)
    with pytest.raises(agendaparse.TooLargeError, match="2,000 lines"):
        agendaparse.parse((line * 2001).encode())
    assert max(mended) <= HEAD_SIZE


def test_a_page_with_a_byte_order_mark_is_html_wherever_it_is_cut():
    assert identify("\ufeff<!doctype html>\nPier ●".encode()[:-1]) == "text/html"


def test_pages_that_only_a_line_marks_count_towards_the_limit(monkeypatch):
    monkeypatch.setattr(limits, "MAX_PAGES", 2)
    text = "".join(f"--- Page {number} ---\nThe pier is open.\n" for number in range(1, 6))
    with pytest.raises(agendaparse.TooLargeError, match="2 pages"):
        agendaparse.parse(text.encode())
