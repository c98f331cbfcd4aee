"""Parse a paper and compare the result with its gold facts."""

import json
import sys
from dataclasses import dataclass
from typing import Any

import pytest

from agendaparse import AgendaParseError, parse
from agendaparse.readers.pictures.availability import can_read_pictures
from agendaparse.readers.scan.availability import ocr_missing
from tools.accuracy import facts, fields
from tools.accuracy.figures import Fact, paper_f1
from tools.accuracy.papers import Paper
from tools.converters import has_text
from tools.run_cache import shared


@dataclass(frozen=True)
class Evaluation:
    """How well one paper is parsed.

    Attributes:
        scores: The field score of each part of the result, and under "facts" the F1 over the paper's facts.
        facts: Every right, false and missed fact.
        found: The parsed pack as JSON; empty if the file could not be parsed.
    """

    scores: dict[str, float]
    facts: list[Fact]
    found: dict[str, Any]


def evaluate(paper: Paper) -> Evaluation:
    """Parse a paper and score it. A file that cannot be parsed scores nothing."""
    try:
        found = json.loads(shared(("parse", paper.path), lambda: parse(paper.path)).to_json())
    except Exception as error:  # a crash costs one paper, not the run
        print(
            f"{paper.name}: {'not read' if isinstance(error, AgendaParseError) else 'CRASHED'}: {error}",
            file=sys.stderr,
        )
        found = {}
    if paper.wide:
        return _kind_and_date(paper, found)
    scored = facts.cued_only(paper.gold, found)
    counted = facts.count(paper.gold, scored)
    return Evaluation(fields.score(paper.gold, scored) | {"facts": paper_f1(counted)}, counted, found)


def scores_of(paper: Paper) -> dict[str, float]:
    """The field scores of a paper, and the F1 over its facts."""
    return evaluate(paper).scores


def needs_ocr(paper: Paper) -> bool:
    """Whether a paper is a scan, or its gold says that some of its facts are in a picture."""
    return "_needs_ocr" in paper.gold or (paper.path.suffix == ".pdf" and not has_text(paper.path))


def skip_without_ocr(*papers: Paper) -> None:
    """Skip the running test if one of its papers cannot be read here."""
    if (missing := ocr_missing()) and any(map(needs_ocr, papers)):
        pytest.skip(f"a paper is a scan, and {missing} is not installed")
    if not can_read_pictures() and any("_needs_ocr" in paper.gold for paper in papers):
        pytest.skip('needs pip install ".[pictures]"')


def _kind_and_date(paper: Paper, found: dict[str, Any]) -> Evaluation:
    """Check that the first section is of the paper's kind and that one of its meetings has the paper's date."""
    kinds = [section["kind"] for section in found.get("sections", []) if section["kind"] != "blank"]
    meetings = found.get("minutes", []) if paper.gold["kind"] == "minutes" else [found.get("meeting") or {}]
    dates = [meeting.get("date") for meeting in meetings]
    right = {"kind": kinds[:1] == [paper.gold["kind"]], "date": paper.gold["date"] in dates}
    counted = [
        (
            f"{part} only",
            "right" if correct else "missed",
            "" if correct else f"{paper.gold[part]}, got {kinds} {dates}",
        )
        for part, correct in right.items()
    ]
    return Evaluation({}, counted, found)
