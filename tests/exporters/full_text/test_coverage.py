"""The Markdown and the chunks of every fixture have the words that `pdftotext` finds, each once."""

import shutil
from collections import Counter

import pytest

from tests.support.corpus import all_pdfs, name_of
from tools.accuracy.papers import papers
from tools.benchmark.text_coverage import HIDDEN_TEXT, compare, measure, words


@pytest.mark.sample(every=7)
@pytest.mark.extended
@pytest.mark.skipif(shutil.which("pdftotext") is None, reason="Poppler is not installed")
@pytest.mark.parametrize("path", all_pdfs(), ids=name_of)
def test_all_words_are_there_once(path):
    for output, coverage in (measure(path) or {}).items():
        assert coverage.passes, (output, coverage.missing.most_common(10), coverage.repeated[:1])


def test_the_measure_notices_lost_and_repeated_text():
    printed = words("The committee agreed that the old wall beside the mill should be rebuilt before next winter")
    counts = Counter(printed)
    assert compare(counts, counts, Counter(), printed).passes
    assert compare(counts, counts, Counter(), printed[:-1]).missing == {"winter": 1}
    assert compare(counts, counts, Counter(), printed * 2).repeated


@pytest.mark.real_papers
def test_the_papers_that_are_left_out_exist():
    names = " ".join(paper.name for paper in papers())
    assert [name for name in HIDDEN_TEXT if name not in names] == []
