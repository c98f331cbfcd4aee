"""Tracked changes and alternate content are read as Word shows them once the changes are accepted."""

import pytest

from agendaparse.layout.stages import lay_out
from agendaparse.readers import read
from tests.readers.word.build import docx, p, row, table
from tests.readers.word.fragments import text_run

DELETED_MARK = "<w:rPr><w:del/></w:rPr>"


def deleted(words: str) -> str:
    return f'<w:del><w:r><w:delText xml:space="preserve">{words}</w:delText></w:r></w:del>'


def alternatives(namespace: str) -> str:
    return (
        '<w:r><c:AlternateContent xmlns:c="http://schemas.openxmlformats.org/markup-compatibility/2006" '
        f'xmlns:x="http://schemas.microsoft.com/office/word/{namespace}"><c:Choice Requires="x"><w:t>New</w:t>'
        "</c:Choice><c:Fallback><w:t>Old</w:t></c:Fallback></c:AlternateContent></w:r>"
    )


def texts(body: str) -> list[str]:
    return [item.text for item in lay_out(read(docx(body))).pages[0].items if getattr(item, "text", "")]


@pytest.mark.parametrize(
    ("body", "expected"),
    [
        (p(text_run("A fee of £1") + deleted("2") + text_run("5,000.")), ["A fee of £15,000."]),
        (p(text_run("red") + deleted(" and ") + text_run("blue")), ["red blue"]),
        (p(text_run("Paid. "), DELETED_MARK) + p(text_run("For a tent.")), ["Paid. For a tent."]),
        (
            p(text_run("Paid. "), DELETED_MARK) + p(deleted("Late. "), DELETED_MARK) + p(text_run("For a tent.")),
            ["Paid. For a tent."],
        ),
        (p(text_run("Paid."), DELETED_MARK), ["Paid."]),
        (p(alternatives("2015/wordml/symex")), ["Old"]),
        (p(alternatives("2010/wordprocessingShape")), ["New"]),
    ],
)
def test_the_text_as_it_now_stands(body, expected):
    assert texts(body) == expected


def test_a_paragraph_does_not_run_on_into_a_table():
    body = p(text_run("Paid."), DELETED_MARK) + table(row(f"<w:tc>{p(text_run('Tent'))}</w:tc>"))
    assert texts(body)[0] == "Paid."
