"""The small documents that each show one fault: all their gold facts and expected texts are right."""

import re

import pytest

from agendaparse.models import AgendaPack
from tests.support.corpus import parsed
from tools.accuracy.papers import CASE_SUITES, Paper, papers
from tools.accuracy.scoring import evaluate, skip_without_ocr

pytestmark = pytest.mark.extended

FAULTS = [paper for paper in papers() if paper.suite in CASE_SUITES]


def holds(line: str, pack: AgendaPack) -> bool:
    """Whether a line of `expect.txt`, such as "markdown lacks: Ash" or "markdown order: Ash < Elm", is true."""
    test, text = line.split(": ", 1)
    if test == "chunk contains":
        return any(text in chunk.text for chunk in pack.chunks())
    output = (
        pack.model_dump_json() if test.startswith("json") else re.sub(" +", " ", pack.to_markdown().replace("\\", ""))
    )
    if test.endswith("order"):
        first, second = text.split(" < ")
        return -1 < output.find(first) < output.find(second)
    return (text in output) == test.endswith("contains")


@pytest.mark.parametrize("paper", FAULTS, ids=lambda paper: paper.name)
def test_the_fault_is_fixed(paper: Paper) -> None:
    skip_without_ocr(paper)
    pack = parsed(paper.path)
    assert [fact for fact in evaluate(paper).facts if fact[1] != "right"] == []
    listed = paper.path.with_name("expect.txt")
    expected = listed.read_text("utf8").splitlines() if listed.exists() else []
    assert [line for line in expected if not holds(line, pack)] == []
