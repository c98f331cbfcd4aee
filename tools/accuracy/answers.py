"""Score an archive's payments and timelines against labels. What a label lists as `optional` counts neither way.

A label with `amounts` has what one meeting paid or approved, to compare with the view `payments`. A wrong sum is
silent if all its rows are `complete`, or if it has no rows and no `payments-` warning.

A label with `words` quotes the decisions that `timeline(words)` should show for a body. Recall "of parsed" counts only
those in the view `decisions`.
"""

import sys
import tempfile
from collections import Counter
from pathlib import Path

from tools.accuracy.common import archive_of, command_line, letters, read_labels, sha256_of, share

MAX_FALSE_ALARMS = 0.2  # share of the right sums that have a warning; checked with --max-silent
HALF_PENNY = 0.005
WARNED_PACKS = "select pack from diagnostics where code like 'payments-%' and severity != 'info'"


def ratio(counts, part, total):
    return f"{counts[part]}/{counts[total]} {share(counts[part], counts[total]):.3f}"


def precision_and_recall(counts):
    return f"precision {ratio(counts, 'right', 'given')}, recall {ratio(counts, 'found', 'wanted')}"


def sum_verdict(error, rows, has_warning):
    """Classify a meeting's sum by whether it is right and whether the user is warned about it."""
    is_warned = not all(complete for _, complete in rows) if rows else has_warning
    if abs(error) < HALF_PENNY:
        return "false alarm" if is_warned else "fine"
    if is_warned:
        return "warned"
    return "called complete" if rows else "no rows"


def score_payments(cases, root, cache, show):
    with archive_of([root / case["file"] for case in cases], cache) as archive:
        paid = archive.sql("select pack, pounds, complete from payments").fetchall()
        warned = {pack for (pack,) in archive.sql(WARNED_PACKS).fetchall()}
    counts = Counter(meetings=len(cases))
    for case in cases:
        sha256 = sha256_of(root / case["file"])
        rows = [(round(pounds or 0, 2), complete) for pack, pounds, complete in paid if pack == sha256]
        wanted = Counter(case["amounts"])
        given = Counter(pounds for pounds, _ in rows)
        missing = list((wanted - given).elements())
        extra = list((given - wanted - Counter(case["optional"])).elements())
        right = wanted.total() - len(missing)
        verdict = sum_verdict(sum(missing) - sum(extra), rows, sha256 in warned)
        counts[verdict] += 1
        counts.update(wanted=wanted.total(), found=right, right=right, given=right + len(extra))
        if show and (verdict != "fine" or missing):
            print(f"{case['file']} ({case['form']}): {verdict}: missing {missing}, extra {extra}")
    counts["exact"] = counts["fine"] + counts["false alarm"]
    counts["silent"] = counts["called complete"] + counts["no rows"]
    print(
        f"payments: {precision_and_recall(counts)}, exact sums {ratio(counts, 'exact', 'meetings')}, "
        f"silently wrong {ratio(counts, 'silent', 'meetings')} ({counts['called complete']} called complete, "
        f"{counts['no rows']} without rows), false alarms {counts['false alarm']}"
    )
    return counts


def is_quoted(labels, decisions):
    """Whether any of the labels quotes any of the decisions, which are pairs of a file and a text."""
    return any(
        label["file"] == file and letters(label["quote"]) in letters(text)
        for label in labels
        for file, text in decisions
    )


def score_timeline(case, shown, parsed):
    """Return the counts and errors of one timeline, from the decisions that it shows and all that were parsed."""
    allowed = case["decisions"] + case["optional"]
    errors = [("other subject", *decision) for decision in shown if not is_quoted(allowed, [decision])]
    right = sum(is_quoted(case["decisions"], [decision]) for decision in shown)
    counts = Counter(right=right, given=right + len(errors), wanted=len(case["decisions"]))
    for label in case["decisions"]:
        if is_quoted([label], shown):
            counts.update(found=1, parsed=1)
        elif is_quoted([label], parsed):
            counts.update(parsed=1)
            errors.append(("not shown", label["file"], label["quote"]))
        else:
            errors.append(("not parsed", label["file"], label["quote"]))
    return counts, errors


def score_timelines(cases, root, cache, show):
    total = Counter()
    for body in sorted({case["body"] for case in cases}):
        with archive_of([root / body], cache) as archive:
            parsed = archive.sql("select file, text from decisions").fetchall()
            timelines = [(case, archive.timeline(case["words"])) for case in cases if case["body"] == body]
        for case, timeline in timelines:
            events = timeline.events if timeline else ()
            shown = [(event.citation.file, event.text) for event in events if event.kind == "decision"]
            counts, errors = score_timeline(case, shown, parsed)
            total.update(counts)
            if show:
                for verdict, file, text in errors:
                    print(f"{body}/{file}: {case['words']}: {verdict}: {' '.join(str(text).split())[:160]}")
    print(f"timelines: {precision_and_recall(total)}, of parsed {ratio(total, 'found', 'parsed')}")
    return total


def reaches_targets(counts, options):
    if share(counts["right"], counts["given"]) < options.min_precision:
        return False
    if share(counts["found"], counts["wanted"]) < options.min_recall:
        return False
    return options.max_silent is None or (
        share(counts["silent"], counts["meetings"]) <= options.max_silent
        and share(counts["false alarm"], counts["exact"]) <= MAX_FALSE_ALARMS
    )


def main(arguments=None):
    parser = command_line(__doc__)
    parser.add_argument("labels", type=Path, help="a JSON Lines file of payments, or one of timelines")
    parser.add_argument("--root", type=Path, required=True, help="the folder that holds BODY/FILE")
    parser.add_argument("--cache", type=Path, help="keep the archives here")
    parser.add_argument("--min-precision", type=float, default=0.0)
    parser.add_argument("--min-recall", type=float, default=0.0)
    parser.add_argument("--max-silent", type=float, help="share of the meetings")
    options = parser.parse_args(arguments)
    cases = read_labels(options.labels)
    score = score_payments if "amounts" in cases[0] else score_timelines
    with tempfile.TemporaryDirectory() as scratch:
        counts = score(cases, options.root.resolve(), options.cache or Path(scratch), options.show)
    return 0 if reaches_targets(counts, options) else 1


if __name__ == "__main__":
    sys.exit(main())
