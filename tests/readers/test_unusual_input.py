"""Unusual characters, encodings and sizes in real files lose at most a word, never the file."""

import datetime
from pathlib import Path

import pytest

import agendaparse
from agendaparse import AgendaPack
from agendaparse.document.texts import blocks_in
from agendaparse.extractors.minutes import label as minutes_label
from agendaparse.readers import read
from agendaparse.readers.source import decode
from tests.support.limits import known_limit

MINUTES = """# Minutes of the Planning Committee held on 12 March 2024 at 7.00 pm

Present: Councillors Ash (Chair), Elm and Oak

## 1. Apologies

There were none.

## 2. Budget

Savings of £7 million – the “cap” – were noted.

RESOLVED: That the budget of £7 million be approved.

## 3. Café

RESOLVED: That the café be closed.
"""


def codes(pack: AgendaPack) -> set[str]:
    """The diagnostics of a pack."""
    return {one.code for one in pack.diagnostics}


def minute_items(pack: AgendaPack) -> list[tuple[str | None, str | None, list[str]]]:
    """Number, title and resolutions of each minute."""
    return [(item.number, item.title, [r.text for r in item.resolutions]) for item in pack.minutes[0].items]


EXPECTED_ITEMS = minute_items(agendaparse.parse(MINUTES.encode()))


@pytest.mark.parametrize(
    "data",
    [
        MINUTES.encode("cp1252"),
        MINUTES.encode("utf-8-sig"),
        MINUTES.encode("utf-16"),
        f"\ufeff{MINUTES}".encode("utf-16-be"),
        MINUTES.replace("\n", "\r").encode("mac-roman"),
        MINUTES.encode().replace(b"Budget", b"Bud\0get"),
        MINUTES.replace("\n", "\r\n").encode(),
        MINUTES.replace("\n", "\r").encode(),
        MINUTES.replace(" ", "\u00a0").encode(),
        MINUTES.replace("ss", "s\u00ads").replace("ll", "l\u200bl").encode(),
        MINUTES.replace("## ", "##\u00a0").encode(),
    ],
)
def test_a_text_reads_the_same_however_it_was_saved(data: bytes) -> None:
    assert len(EXPECTED_ITEMS) == 3
    assert minute_items(agendaparse.parse(data)) == EXPECTED_ITEMS


@pytest.mark.parametrize(
    ("data", "text"),
    [
        ("Sinn Féin, Ó Briain".encode("cp1252"), "Sinn Féin, Ó Briain"),
        ("Tŷ Glyndŵr\n".encode() + "© 2030".encode("cp1252"), "Tŷ Glyndŵr\n© 2030"),
        ("Siân’s £250 ".encode("utf-8-sig") + "© 2030".encode("cp1252"), "Siân’s £250 © 2030"),
        ("Siân’s £250\nTŷ Glyndŵr".encode().decode("cp1252").encode(), "Siân’s £250\nTŷ Glyndŵr"),
        (("ŷ" + "’" * 30_000).encode(), "ŷ" + "’" * 30_000),
        ("The Clerk’s fee\nCAFÉ’S LEASE\n2×£250".encode("cp1252"), "The Clerk’s fee\nCAFÉ’S LEASE\n2×£250"),
        ("“Fish &amp; ﬁelds”\x0bＡ".encode(), "“Fish &amp; ﬁelds”\x0bＡ"),
        known_limit(
            "Siân’s £250\nTŷ".encode().decode("cp1252").encode(),
            "Siân’s £250\nTŷ",
            reason="ftfy does not restore a garbled line of two letters.",
        ),
    ],
    ids=["short", "stray line", "stray byte", "saved again", "long line", "UTF-8 by chance", "as printed", None],
)
def test_letters_outside_ascii(data, text):
    assert decode(data) == text


@pytest.mark.parametrize("data", [bytes(range(32)) * 20, b"\xff\xfe\0\xd8\0\xd8"])
def test_binary_data_is_not_text(data) -> None:
    assert decode(data) is None


def test_a_long_s_is_read_as_s() -> None:
    pack = agendaparse.parse(MINUTES.replace("March", "Auguſt").replace("RESOLVED", "Reſolved").encode())
    assert pack.minutes[0].date == datetime.date(2024, 8, 12)
    assert minute_items(pack) == EXPECTED_ITEMS


@pytest.mark.sample(every=3)
@pytest.mark.extended
@pytest.mark.parametrize("tag", ["font size=2", "b", "div", "blockquote", "span style='color: black'"])
def test_unclosed_elements_lose_no_text(tag: str) -> None:
    numbers = [str(n) for n in range(1, 401)]
    items = "".join(f"<{tag}><p><b>{n}. Topic {n}</b></p><p>RESOLVED: That {n} be approved.</p>" for n in numbers)
    head = "<h1>Planning Committee</h1><p>Minutes of the meeting held on 12 March 2024</p><p>Present: Cllr Ash</p>"
    pack = agendaparse.parse(f"<html><body>{head}{items}</body></html>".encode())
    assert [item.number for item in pack.minutes[0].items] == numbers


def test_tables_inside_tables_keep_their_words() -> None:
    text = "<table><tr><td>Row" * 150 + " the innermost words" + "</td></tr></table>" * 150
    document = read(f"<html><body><h1>Report</h1>{text}<p>The last words</p></body></html>".encode())
    value = " ".join(block.text for block in blocks_in(document.items))
    assert value.count("Row") == 150
    assert "innermost words" in value
    assert value.endswith("The last words")


@pytest.mark.parametrize("start", ["--1", "²", "", "9" * 5000, "1"])
def test_lists_with_an_invalid_start_begin_with_1(start: str) -> None:
    items = "".join(f"<li>{title}</li>" for title in ("Apologies", "Minutes of the last meeting", "Budget"))
    page = f'<html><body><h1>Planning Committee</h1><h2>Agenda</h2><p>12 March 2024</p><ol start="{start}">{items}</ol>'
    pack = agendaparse.parse(page.encode())
    assert [item.number for item in pack.agenda] == ["1", "2", "3"]


def hocr(page: str, words: str) -> bytes:
    """An hOCR page."""
    return (
        f"<html><head><meta name='ocr-system' content='x'></head><body><div class='ocr_page' title='{page}'>"
        f"<span class='ocr_line' title='bbox 100 100 900 140'>{words}</span></div></body></html>"
    ).encode()


@pytest.mark.parametrize("value", ["scan_res 0 0", "scan_res 300 300", f"scan_res 1 {'9' * 400}", ""])
@pytest.mark.parametrize("box", ["0 0 2480 3508", "0 0 0 0", "10 10 5 5", f"0 0 1 {'9' * 400}"])
def test_an_hocr_page_of_an_invalid_size_is_read(value: str, box: str) -> None:
    word = "<span class='ocrx_word' title='bbox 100 100 300 140'>Planning</span>"
    pack = agendaparse.parse(hocr(f"bbox {box}; {value}", word))
    assert pack.source.page_count == 1


@pytest.mark.parametrize("size", ["inf", "-inf", "nan", "1e999", "0", "-5", "x"])
def test_alto_words_without_a_position_are_reported(size: str) -> None:
    sides = f'WIDTH="{size}" HEIGHT="{size}"'
    words = f'<String CONTENT="Word" HPOS="{size}" VPOS="{size}" {sides}/><String CONTENT="Word" HPOS="1" VPOS="2"/>'
    page = f"<alto><Layout><Page {sides}><TextLine>{words}</TextLine></Page></Layout></alto>"
    pack = agendaparse.parse(f'<?xml version="1.0"?>{page}'.encode())
    assert pack.source.page_count == 1
    assert ("page-incomplete" in codes(pack)) == (size not in ("0", "-5"))


def test_a_web_page_named_as_a_pdf_is_reported(tmp_path: Path) -> None:
    path = tmp_path / "agenda.pdf"
    path.write_text("<html><title>Sign in</title><h1>Sign in</h1><p>This document is kept for members.</p></html>")
    assert "not-as-named" in codes(agendaparse.parse(path))


@pytest.mark.crashes
def test_a_failure_in_one_minute_loses_only_that_minute(monkeypatch: pytest.MonkeyPatch) -> None:
    read = minutes_label.group_paragraphs

    def failing(body: list[object], number: str | None) -> object:
        if number == "2":
            raise KeyError("oh")
        return read(body, number)  # type: ignore[arg-type]

    monkeypatch.setattr(minutes_label, "group_paragraphs", failing)
    pack = agendaparse.parse(MINUTES.encode())
    assert minute_items(pack) == [EXPECTED_ITEMS[0], EXPECTED_ITEMS[2]]
    assert [d.message for d in pack.diagnostics if d.code == "extractor-failed"]


@pytest.mark.parametrize(
    ("saved", "label", "text"),
    [
        ("\x87 Paint the gate", "•", "Paint the gate"),
        ("  \x87\nPaint the gate", "•", "Paint the gate"),
        ("The Clerk\x92s fee\x87 is due.", None, "The Clerk’s fee‡ is due."),
    ],
)
def test_the_glyph_number_of_a_bullet_is_still_a_bullet(saved, label, text):
    above = "The council heard a report.\n\n" * 5  # a file with a greater share of such codes is binary
    last, expected = (
        agendaparse.parse(f"{above}Works:\n\n{ending}\n".encode()).to_markdown()
        for ending in (saved, saved.replace("\x87", label) if label else text)
    )
    assert text in last
    assert last == expected
