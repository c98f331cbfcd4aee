"""Score `minutes.decisions()` against quotations from labelled minutes.

A decision is found if a resolution holds its quotation. A resolution is false if it holds none, required or optional.
This tests detection, not where a text ends. The exit code is 1 below the targets.
"""

import sys
from collections import Counter, defaultdict
from pathlib import Path

import agendaparse
from tools.accuracy.common import command_line, letters, read_labels, share

TARGETS = {"principal councils": (0.92, 0.95), "other bodies": (0.90, 0.80)}  # precision, recall
MAX_LEAD_IN_WORDS = 3
MIN_QUOTED_WORDS = 3


def holds(text, quote):
    """Whether a resolution has a quotation, which may start a little earlier: "agreed to let the pier"."""
    words = quote.split()
    endings = [words[skipped:] for skipped in range(1, MAX_LEAD_IN_WORDS + 1)]
    starts = tuple(letters("".join(ending)) for ending in endings if len(ending) >= MIN_QUOTED_WORDS)
    return letters(quote) in letters(text) or letters(text).startswith(starts)


def compare(labels, texts):
    """Return the required labels that no text holds, and the texts that hold no label. Each text counts once."""
    missed = []
    unused = list(texts)
    for label in sorted(labels, key=lambda label: label["form"] == "optional"):
        match = next((text for text in unused if holds(text, label["quote"])), None)
        if match is not None:
            unused.remove(match)
        elif label["form"] != "optional":
            missed.append(label)
    return missed, unused


def score_paper(paper, root, show):
    pack = agendaparse.parse(root / paper["file"])
    texts = [decision.text for minutes in pack.minutes for decision in minutes.decisions()]
    missed, false = compare(paper["decisions"], texts)
    if show:
        for label in missed:
            print(f"{paper['file']}: missed, {label['form']}: {label['quote']}")
        for text in false:
            print(f"{paper['file']}: false: {text[:160]}")
    wanted = sum(label["form"] != "optional" for label in paper["decisions"])
    return Counter(wanted=wanted, found=wanted - len(missed), returned=len(texts), false=len(false))


def main(arguments=None):
    parser = command_line(__doc__)
    parser.add_argument("labels", type=Path)
    parser.add_argument("--root", type=Path, required=True, help="the folder that the labels' paths start from")
    options = parser.parse_args(arguments)
    groups = defaultdict(Counter)
    for paper in read_labels(options.labels):
        group = "principal councils" if paper["principal"] else "other bodies"
        groups[group].update(score_paper(paper, options.root, options.show))
    exit_code = 0
    for group, counts in groups.items():
        precision = 1 - share(counts["false"], counts["returned"])
        recall = share(counts["found"], counts["wanted"])
        print(f"{group}: {counts['found']} of {counts['wanted']} found ({recall:.2f}), precision {precision:.2f}")
        min_precision, min_recall = TARGETS[group]
        if precision < min_precision or recall < min_recall:
            exit_code = 1
    return exit_code


if __name__ == "__main__":
    sys.exit(main())
