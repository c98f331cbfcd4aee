"""Check runs of one body's minutes against themselves and their printed text.

FOLDER holds BODY/YYYY-MM-DD.EXT: consecutive minutes, named by the date of the meeting. Some measures count what is
printed, so returning less lowers them. Others count what is returned, so false records lower them. Each is defined by
its function in this package. Two more figures test `needs_review`:

    warned       flagged papers among those with a wrong meeting, or under half right of three or more in a measure
    false alarm  flagged papers among those without any failure

A measure's share is the mean over the bodies that have ten cases of it, and the last line is the mean of the shares.
Clerks' slips and this tool's rough reading keep a perfect parser at about 0.99, so check a failure against its page.
"""

import re
import sys
import tempfile
from collections import Counter, defaultdict
from pathlib import Path
from statistics import fmean

from tools.accuracy.archives import decisions, items, payments, people
from tools.accuracy.archives.papers import FILE_NAMES, read_papers
from tools.accuracy.common import command_line

MIN_CASES = 10  # that a body needs for its share to count
MEASURES = (
    "meeting regulars apologies names chair items numbers decisions resolutions seconded movers payments paid totals"
).split()
FLAGS = ["warned", "false alarm"]


def meeting(paper):
    """A paper gives one set of minutes with the date in its name, or more if it prints more lists of those present."""
    dates = [str(minutes.date) for minutes in paper.minutes]
    lists = [line for line in paper.lines if re.match(r"(?i)\W*present\b", line)]
    yield "meeting", paper.path.stem in dates and len(dates) <= max(1, len(lists)), f"{dates}: {paper.flat[:160]}"


def cases_of(paper, others):
    """Yield the cases of every measure. `others` counts, for each surname, the body's other papers that have it."""
    present, absent = people.printed_lists(paper.lines)
    yield from meeting(paper)
    yield from people.regulars_and_apologies(paper, present, absent, others)
    yield from people.names(paper, present, absent, others)
    yield from people.chair(paper, present)
    yield from items.items(paper)
    yield from items.numbers(paper)
    yield from decisions.decisions(paper)
    yield from decisions.resolutions(paper)
    yield from decisions.seconded(paper)
    yield from decisions.movers(paper, others)
    yield from payments.payments_and_totals(paper)
    yield from payments.paid(paper)


def clearly_fails(measure, verdicts):
    return fmean(verdicts) < 0.5 and (len(verdicts) >= 3 or measure == "meeting")


def score_paper(paper, others):
    """Return the verdicts of each measure, and the failures."""
    verdicts = defaultdict(list)
    failures = []
    for measure, is_right, text in cases_of(paper, others):
        verdicts[measure].append(is_right)
        if not is_right:
            failures.append((measure, " ".join(text.split())))
    if failed := [measure for measure in verdicts if clearly_fails(measure, verdicts[measure])]:
        verdicts["warned"].append(paper.needs_review)
        if not paper.needs_review:
            failures.append(("warned", f"not flagged, but fails {', '.join(failed)}"))
    elif not failures:
        verdicts["false alarm"].append(paper.needs_review)
        if paper.needs_review:
            failures.append(("false alarm", "flagged, but fails nothing"))
    return verdicts, failures


def score_body(papers, show):
    surnames = [Counter(people.known_surnames(paper)) for paper in papers]
    all_surnames = sum(surnames, Counter())
    results = defaultdict(list)
    for paper, own in zip(papers, surnames, strict=True):
        verdicts, failures = score_paper(paper, all_surnames - own)
        for measure in verdicts:
            results[measure] += verdicts[measure]
        if show:
            for measure, text in failures:
                print(f"{measure:11} {paper.path.parent.name}/{paper.path.name}  {text}")
    return results


def print_bodies(results):
    print(f"{'':16}", *(f"{name[:7]:>7}" for name in MEASURES + FLAGS))
    for body, result in results.items():
        cells = [f"{fmean(result[name]):.2f}" if len(result[name]) >= MIN_CASES else "-" for name in MEASURES + FLAGS]
        print(f"{body:16}", *(f"{cell:>7}" for cell in cells))


def body_shares(results, measure):
    return [fmean(result[measure]) for result in results.values() if len(result[measure]) >= MIN_CASES]


def shown_mean(values):
    return f"{fmean(values):.3f}" if values else "    -"


def print_measures(results):
    for name in MEASURES + FLAGS:
        verdicts = [verdict for result in results.values() for verdict in result[name]]
        count = f"{verdicts.count(True)} of {len(verdicts)}"
        if name in FLAGS:
            print(f"{name:12} {shown_mean(verdicts)}  ({count} papers)")
        else:
            shares = body_shares(results, name)
            print(f"{name:12} {shown_mean(shares)}  ({len(shares)} bodies; in all {count})")


def main(arguments=None):
    parser = command_line(__doc__)
    parser.add_argument("folder", type=Path)
    parser.add_argument("--body", help="score only this body")
    parser.add_argument("--cache", type=Path, help="keep the printed text and the archives here")
    parser.add_argument("--min", type=float, default=0.95, help="the exit code is 1 below this mean")
    options = parser.parse_args(arguments)
    folders = sorted({path.parent for path in options.folder.resolve().glob(f"{options.body or '*'}/{FILE_NAMES}")})
    if not folders:
        parser.error(
            f"no papers named {options.body or 'BODY'}/YYYY-MM-DD.EXT in {options.folder}. "
            "To check your own minutes, name them so and run `make archives PAPERS=folder`."
        )
    with tempfile.TemporaryDirectory() as scratch:
        papers = read_papers(folders, (options.cache or Path(scratch)).resolve())
    results = {body: score_body(papers[body], options.show) for body in papers}
    print_bodies(results)
    print_measures(results)
    means = [fmean(shares) for measure in MEASURES if (shares := body_shares(results, measure))]
    overall = fmean(means) if means else 0
    print(f"{overall:.3f}")
    return 0 if overall >= options.min else 1


if __name__ == "__main__":
    sys.exit(main())
