"""The floors of the accuracy gate. `make floors` raises them to the current points; `--lower SUITE` lowers a suite's.

A suite has a floor for each kind of fact, and a paper has one for its total. Points may fall a little below a floor, so
a change that gains many facts and loses one passes. Floors are only raised, so small losses cannot add up unnoticed.
"""

import argparse
import hashlib
import json
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from concurrent.futures import Executor, ProcessPoolExecutor
from functools import cache
from pathlib import Path
from typing import NamedTuple

from agendaparse.readers.scan.availability import ocr_missing
from tools.accuracy import long_cases
from tools.accuracy.papers import Paper, papers
from tools.accuracy.scoring import Evaluation, evaluate, needs_ocr
from tools.run_cache import shared

FLOORS = Path(__file__).with_name("floors.json")
FACT_POINTS = {"right": 1, "missed": 0, "false": -1}
PART_POINTS = 2  # for a part of the result with every field right: as much as a wrong value costs
ROUNDING = 0.01  # floors have two decimals


class Allowance(NamedTuple):
    """How far points may fall below a floor: a number of points plus a share of the floor."""

    points: float
    share: float


FOR_A_KIND = Allowance(2, 0.01)
FOR_A_KIND_IN_FIXTURES = Allowance(2, 0)
FOR_A_PAPER = Allowance(6, 0.1)
FOR_LONG_CASES = Allowance(1, 0)
NO_ALLOWANCE = Allowance(0, 0)


def points(result: Evaluation) -> Counter[str]:
    """The points of a result by kind of fact, and those for the fields of each part, which get partial credit."""
    found: Counter[str] = Counter()
    for kind, verdict, _ in result.facts:
        found[kind] += FACT_POINTS[verdict]
    found.update({f"fields of {part}": PART_POINTS * score for part, score in result.scores.items() if part != "facts"})
    return found


def points_of(paper: Paper) -> Counter[str]:
    """The points of a paper, computed once in a test run."""
    return shared(("points", paper.path), lambda: points(evaluate(paper)))


def total(found: Iterable[Mapping[str, float]]) -> Counter[str]:
    """Add up the points of several papers."""
    sums: Counter[str] = Counter()
    for one in found:
        sums.update(one)
    return sums


def shortfalls(found: Mapping[str, float], floors: Mapping[str, float], allowance: Allowance) -> list[str]:
    """Describe each count of points that is further below its floor than allowed."""
    return [
        f"{name}: {found.get(name, 0):.2f} points, the floor is {floor}"
        for name, floor in floors.items()
        if floor - found.get(name, 0) > allowance.points + allowance.share * abs(floor) + ROUNDING
    ]


def by_suite(found: Iterable[Paper]) -> dict[str, list[Paper]]:
    """Group papers by suite."""
    suites = defaultdict(list)
    for paper in found:
        suites[paper.suite].append(paper)
    return dict(suites)


def gold_hash(suite: Iterable[Paper]) -> str:
    """Short hash of a suite's gold facts, so that floors are only compared with the gold they were reached on."""
    return hash_of({paper.name: paper.gold for paper in suite})


def hash_of(gold: Mapping[str, object]) -> str:
    return hashlib.sha256(json.dumps(gold, sort_keys=True).encode()).hexdigest()[:12]


@cache
def read_floors() -> dict[str, dict]:
    """For each suite, the hash of its `gold` and the floors of its `kinds` and `papers`."""
    return json.loads(FLOORS.read_text("utf8")) if FLOORS.exists() else {}


def raised(floors: Mapping[str, float], found: Mapping[str, float]) -> dict[str, float]:
    """The higher of each floor and the points reached now."""
    return {name: max(round(value, 2), floors.get(name, value - 1)) for name, value in found.items()}


def reason_to_keep(members: Sequence[Paper], expected: Iterable[str]) -> str | None:
    """Why a suite cannot be scored in full here, so that its points must not become its floors."""
    if absent := set(expected) - {paper.name for paper in members}:
        return f"{min(absent)} is absent; if you removed it on purpose, use --lower"
    if (missing := ocr_missing()) and any(map(needs_ocr, members)):
        return f"a paper is a scan, and {missing} is not installed"
    return None


def suite_floors(suite: str, gold: str, kinds: Mapping[str, float], totals: Mapping[str, float], lower: bool) -> dict:
    """The new floors of a suite, whose changes are printed. If its gold changed, it starts from its current points."""
    old = read_floors().get(suite, {})
    kept = old if old.get("gold") == gold and not lower else {}
    new = {
        "gold": gold,
        "kinds": raised(kept.get("kinds", {}), kinds),
        "papers": raised(kept.get("papers", {}), totals),
    }
    for kind, floor in new["kinds"].items():
        if floor != (before := old.get("kinds", {}).get(kind)):
            print(f"{suite}, {kind}: {before} -> {floor}")
    for fall in shortfalls(new["papers"], old.get("papers", {}), NO_ALLOWANCE):
        print(f"{suite}, LOWERED for {fall}")
    return new


def floors_of_papers(found: Sequence[Paper], lowered: Sequence[str], pool: Executor) -> Iterator[tuple[str, dict]]:
    """Yield each suite that can be scored in full, with its new floors."""
    reached = dict(zip(found, pool.map(points_of, found), strict=True))
    for suite, members in by_suite(found).items():
        expected = () if suite in lowered else read_floors().get(suite, {}).get("papers", ())
        if reason := reason_to_keep(members, expected):
            print(f"{suite} keeps its floors, because {reason}.")
            continue
        kinds = total(reached[paper] for paper in members)
        totals = {paper.name: reached[paper].total() for paper in members if not paper.wide}
        yield suite, suite_floors(suite, gold_hash(members), kinds, totals, suite in lowered)


def floors_of_long_cases(lowered: Sequence[str], pool: Executor) -> Iterator[tuple[str, dict]]:
    """Yield the suite of long cases with its new floors, if it can be scored."""
    suite = long_cases.SUITE
    if reason := long_cases.reason_to_skip():
        print(f"{suite} keeps its floors, because {reason}.")
        return
    scores = zip(long_cases.READINGS, pool.map(long_cases.score, long_cases.READINGS), strict=True)
    kinds = {reading: right for reading, (right, _) in scores}
    yield suite, suite_floors(suite, hash_of(long_cases.gold()), kinds, {}, suite in lowered)


def main() -> None:
    """Rewrite floors.json."""
    found = papers()
    suites = [*by_suite(found), long_cases.SUITE]
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--lower", nargs="+", default=[], metavar="SUITE", help="also lower these suites' floors")
    parser.add_argument("--only", nargs="+", default=suites, choices=suites, metavar="SUITE", help="score only these")
    options = parser.parse_args()
    new = dict(read_floors())  # a suite that is absent keeps its floors
    with ProcessPoolExecutor() as pool:
        new.update(floors_of_papers([paper for paper in found if paper.suite in options.only], options.lower, pool))
        if long_cases.SUITE in options.only:
            new.update(floors_of_long_cases(options.lower, pool))
    FLOORS.write_text(json.dumps(new, indent=1, sort_keys=True) + "\n", "utf8")


if __name__ == "__main__":
    main()
