"""The words that a reader returns are found on their own lines of the file."""

import pytest

from agendaparse.readers.alignment import align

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
    found = align(texts.split("|"), file.split("|"))
    assert [[line.number for line in lines] for lines in found] == expected
