"""The labelled searches of real archives."""

import pytest

from tools.accuracy import search
from tools.folders import REAL_PAPERS

pytestmark = [pytest.mark.extended, pytest.mark.release]


@pytest.mark.real_papers
def test_searches_find_their_passage_and_cite_its_page(capsys):
    exit_code = search.main([f"{REAL_PAPERS}/search/queries.jsonl", f"--root={REAL_PAPERS}", "--show", "--min=0.82"])
    output = capsys.readouterr().out
    assert exit_code == 0, output
    assert ", 0 cite another page" in output
