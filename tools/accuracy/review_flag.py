"""How well `quality.needs_review` separates badly parsed papers from those without an error.

    python -m tools.accuracy.review_flag [WORD ...]

`make accuracy` prints the same counts, but few of its papers are parsed badly. This command parses each PDF
without its tags, bookmarks, bold, borders and fills, which gives more bad results.
"""

import json
import sys
from collections import Counter
from collections.abc import Iterable
from concurrent.futures import ProcessPoolExecutor
from dataclasses import replace
from typing import Literal

from agendaparse.document import Document
from agendaparse.readers import read
from agendaparse.readers.source import open_source
from tools.accuracy import facts
from tools.accuracy.papers import Paper, papers
from tools.accuracy.scoring import Evaluation
from tools.converters import has_text
from tools.parsing import parse_document

BADLY_PARSED = 0.1  # share of a paper's facts that are false or missed
Grade = Literal["bad", "exact"]


def grade(result: Evaluation) -> Grade | None:
    """Classify a result. None means that it has a few errors, or no facts to compare."""
    errors = sum(verdict != "right" for _, verdict, _ in result.facts)
    if errors > BADLY_PARSED * len(result.facts):
        return "bad"
    return "exact" if result.facts and not errors else None


def reasons(result: Evaluation) -> list[str]:
    """Why a result needs review. A file that could not be parsed always does."""
    return result.found["quality"]["reasons"] if result.found else ["not-parsed"]


def print_flag_rates(results: Iterable[Evaluation]) -> None:
    """Print how many bad and how many error-free results are flagged, by each code and by any."""
    graded = [(grade(result), reasons(result)) for result in results]
    total = Counter(kind for kind, _ in graded)
    flagged = Counter(kind for kind, codes in graded if codes)
    raised = Counter((code, kind) for kind, codes in graded for code in codes)
    print(f"\n{'papers flagged by':28}{'badly parsed':>14}{'error-free':>12}{'other':>7}")
    for code in sorted({code for code, _ in raised}):
        print(f"{code:28}{raised[code, 'bad']:>14}{raised[code, 'exact']:>12}{raised[code, None]:>7}")
    print(
        f"\nneeds_review: raised on {flagged['bad']} of {total['bad']} badly parsed papers "
        f"and on {flagged['exact']} of {total['exact']} error-free ones"
    )


def without_formatting(document: Document) -> Document:
    """A document with only the position and size of its text left."""
    pages = [
        replace(page, shapes=[], runs=[replace(run, style=run.style._replace(bold=False)) for run in page.runs])
        for page in document.pages
    ]
    return replace(document, pages=pages, tags=[], outline=[])


def evaluate_degraded(paper: Paper) -> Evaluation:
    """Parse a paper without its formatting and compare the result with its gold facts."""
    found = json.loads(parse_document(without_formatting(read(open_source(paper.path), ocr=False))).to_json())
    return Evaluation({}, facts.count(paper.gold, facts.cued_only(paper.gold, found)), found)


def main(words: list[str]) -> None:
    """Print the rates on the degraded PDFs whose name or suite has one of the words, or on all."""
    chosen = [
        paper
        for paper in papers()
        if not words or any(word in f"{paper.suite} {paper.name}" for word in words)
        if not paper.wide and paper.suite != "not-papers" and paper.path.suffix == ".pdf" and has_text(paper.path)
    ]
    with ProcessPoolExecutor() as pool:
        print_flag_rates(pool.map(evaluate_degraded, chosen))


if __name__ == "__main__":
    main(sys.argv[1:])
