"""`make accuracy`: precision and recall for each kind of fact, and the facts that a change gained and lost.

    python -m tools.accuracy.report [WORD ...] [--kind KIND ...] [--show] [--against FILE] [--save FILE]

WORDs choose papers by name or suite ("styles/minutes"). A run is saved in build/accuracy.json, and the next run is
compared with it, or with the file given by --against. Without the real papers, it also scores fixtures/packs.
"""

import argparse
import json
import os
from collections import Counter, defaultdict
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path

from tools.accuracy import facts, fields
from tools.accuracy.figures import Fact, Figures, figures_from, mean_over_kinds, paper_f1, verdicts_by_kind
from tools.accuracy.papers import Paper, fixture_papers, missing_papers_notice, papers
from tools.accuracy.review_flag import print_flag_rates
from tools.accuracy.scoring import Evaluation, evaluate, needs_ocr
from tools.folders import REAL_PAPERS, ROOT

LAST_RUN = ROOT / "build" / "accuracy.json"
SCORE_TOLERANCE = 0.0005


def main() -> None:
    """Parse the chosen papers and print the figures."""
    args = _arguments()
    available = papers() if REAL_PAPERS.is_dir() else [*fixture_papers(), *papers()]
    chosen = [paper for paper in available if _is_chosen(paper, args)]
    if not chosen:
        raise SystemExit("No paper matches. A new paper needs a cases.json: see docs/contributing/gate.md.")
    with ProcessPoolExecutor(args.jobs) as pool:
        results = dict(zip(chosen, pool.map(evaluate, chosen), strict=True))
    counted = {
        paper: [fact for fact in result.facts if not args.kind or fact[0] in args.kind]
        for paper, result in results.items()
    }
    for paper, result in results.items():
        if args.show:
            print(
                *(f"{paper.name}: {v} {kind}: {text}\n" for kind, v, text in counted[paper] if v != "right"),
                sep="",
                end="",
            )
        if args.fields and not paper.wide and min(result.scores.values()) < 1:
            print(paper.name)
            fields.score(paper.gold, result.found, show=True)
    _print_figures(counted)
    print_flag_rates(result for paper, result in results.items() if not paper.wide)
    run = {paper.name: _record(result) for paper, result in results.items()}
    _print_changes(_load(args.against), run)
    args.save.parent.mkdir(parents=True, exist_ok=True)
    args.save.write_text(json.dumps(_load(args.save) | run, indent=1, sort_keys=True), "utf8")
    if notice := missing_papers_notice():
        print(notice)


def _arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("words", nargs="*", metavar="WORD")
    parser.add_argument("--kind", nargs="+", default=[], help="only these kinds of fact, on the papers that have them")
    parser.add_argument("--show", action="store_true", help="list every false and missed fact")
    parser.add_argument("--fields", action="store_true", help="list every field that differs from the gold")
    parser.add_argument("--quick", action="store_true", help="skip scans and papers with only a known kind and date")
    parser.add_argument("--against", type=Path, default=LAST_RUN, metavar="FILE", help="the run to compare with")
    parser.add_argument("--save", type=Path, default=LAST_RUN, metavar="FILE", help="where to save this run")
    parser.add_argument("--jobs", type=int, default=os.cpu_count(), help="papers parsed at once")
    return parser.parse_args()


def _is_chosen(paper: Paper, args: argparse.Namespace) -> bool:
    if args.words and not any(word in f"{paper.suite} {paper.name}" for word in args.words):
        return False
    if args.kind:
        kinds = {"kind only", "date only"} if paper.wide else {kind for kind, _, _ in facts.count(paper.gold, {})}
        if kinds.isdisjoint(args.kind):
            return False
    return not args.quick or not (paper.wide or needs_ocr(paper))


def _print_figures(counted: dict[Paper, list[Fact]]) -> None:
    everything = [fact for found in counted.values() for fact in found]
    print(f"\n{'fact':24}{'gold':>7}{'precision':>11}{'recall':>8}{'F1':>7}")
    for kind, verdicts in verdicts_by_kind(everything).items():
        print(_row(kind, figures_from(verdicts)))
    suites: dict[str, list[list[Fact]]] = defaultdict(list)
    for paper, found in counted.items():
        if not paper.wide:
            suites[paper.suite].append(found)
    suites["all"] = [found for suite in suites.values() for found in suite]
    print(
        f"\n{'suite (mean over kinds)':24}{'gold':>7}{'precision':>11}{'recall':>8}{'F1':>7}  papers without an error"
    )
    for suite, members in suites.items():
        exact = sum(paper_f1(found) == 1 for found in members)
        print(_row(suite, mean_over_kinds(fact for found in members for fact in found)), f" {exact} of {len(members)}")


def _row(name: str, figures: Figures) -> str:
    return f"{name:24}{figures.gold:>7}{figures.precision:>11.3f}{figures.recall:>8.3f}{figures.f1:>7.3f}"


def _record(result: Evaluation) -> dict:
    errors = [f"{verdict} {kind}: {text}" for kind, verdict, text in result.facts if verdict != "right"]
    return {"scores": result.scores, "errors": errors}


def _load(path: Path) -> dict[str, dict]:
    return json.loads(path.read_text("utf8")) if path.exists() else {}


def _print_changes(before: dict[str, dict], now: dict[str, dict]) -> None:
    """Print each new error and each field score that fell, and count the errors that are gone."""
    fixed = new = 0
    print()
    for name in sorted(before.keys() & now.keys()):
        old_errors, errors = Counter(before[name]["errors"]), Counter(now[name]["errors"])
        fixed, new = fixed + (old_errors - errors).total(), new + (errors - old_errors).total()
        for error in errors - old_errors:
            print(f"new error  {name}: {error}")
        for part, score in now[name]["scores"].items():
            if score < (old := before[name]["scores"].get(part, 0.0)) - SCORE_TOLERANCE:
                print(f"lower      {name}: {part} {old:.3f} -> {score:.3f}")
    print(f"{fixed} errors fixed, {new} new" if before else "No earlier run to compare with")


if __name__ == "__main__":
    main()
