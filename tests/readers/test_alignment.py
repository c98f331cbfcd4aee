"""The words that a reader returns are found on their own lines of the file."""

import pytest

import agendaparse
from agendaparse.document import Box, Document, Page, Run, SourceLine
from agendaparse.readers.alignment import align, set_source_lines
from agendaparse.readers.text.reader import PLAIN

CASES = {  # the lines of the file, the texts that were read, and the lines of each
    "repeated": ("Noted.|Noted.||Noted.", "Noted.|Noted.|Noted.", [[1], [2], [4]]),
    "joined": ("4.||The pier|is shut", "4. The pier is shut", [[1, 3, 4]]),
    "split": ("Ash   Elm|Oak", "Ash|Elm|Oak", [[1], [1], [2]]),
    "copy dropped": ("Pier|Noted|Ferry|Noted|Quay|Noted", "Pier|Noted|Ferry|Quay|Noted", [[1], [2], [3], [5], [6]]),
    "interrupted": ("The pier|Page 2|is shut", "The pier is shut|Page 2", [[1, 3], [2]]),
    "hyphenated": ("Dredge the har-|bour|Noted", "Dredge the harbour|Noted", [[1, 2], [3]]),
    "columns": ("Cllr Ash  Cllr Oak|Cllr Elm  Cllr Yew", "Cllr Ash|Cllr Elm|Cllr Oak|Cllr Yew", [[1], [2], [1], [2]]),
    "cells": ("Mend  Red|the pier|Tar  Red|the hut", "Mend the pier|Red|Tar the hut|Red", [[1, 2], [1], [3, 4], [3]]),
    "added": ("Ann Ash|Bo Elm", "Present:|Ann Ash|Bo Elm", [[], [1], [2]]),
    "renumbered": ("1. Pier|1. Ferry|Page 2", "1. Pier|2. Ferry", [[1], [2]]),
    "moved far": ("8.|" + "word " * 400, "word " * 400 + "|8.", [[2], [1]]),
    "no words": ("Signed|......|Chair", "Signed|......|Chair", [[1], [2], [3]]),
    "nothing in common": ("", "Pier|-", [[], []]),
}  # fmt: skip


@pytest.mark.parametrize(("file", "texts", "expected"), CASES.values(), ids=CASES)
def test_align(file, texts, expected):
    printed = [SourceLine(number, text) for number, text in enumerate(file.split("|"), 1)]
    found = align(texts.split("|"), printed)
    assert [[line.number for line in lines] for lines in found] == expected


def test_a_moved_label_is_not_found_on_another_page():
    document = Document("", "", "text/plain")
    for number, texts in enumerate([["Pier", "Ferry", "(a)"], ["Hut", "Quay", "(a)"]], 1):
        runs = [Run(text, Box(0, row, 9, row + 1), row, PLAIN) for row, text in enumerate(texts)]
        document.pages.append(Page(number, 100, 100, runs=runs))
    set_source_lines(document, "(a)\nPier\nFerry\n\f(a)\nHut\nQuay\n\f")
    assert [[run.source_lines[0].number for run in page.runs] for page in document.pages] == [[2, 3, 1], [5, 6, 4]]


@pytest.mark.parametrize("name", ["minutes.txt", "minutes.md"])
@pytest.mark.parametrize("line_end", ["\n", "\r\n"])
def test_a_line_with_a_form_feed_in_it_is_on_two_pages(tmp_path, name, line_end):
    text = (
        "Ambry Parish Council\n\nMinutes of the meeting held on 4 March 2024\n\n"
        "1. PIER\n\nRESOLVED: That the pier be mended.\f2. FERRY\n\nRESOLVED: That the fare be raised."
    )
    (tmp_path / name).write_text(text, encoding="utf-8-sig", newline=line_end)
    items = agendaparse.parse(tmp_path / name).minutes[0].items
    assert [[(where.page, where.lines) for where in item.where] for item in items] == [[(1, (5, 7))], [(2, (7, 9))]]
