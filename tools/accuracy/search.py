"""Score how often a search of an archive finds the passage wanted.

A query is answered if one of the first five results (the matches, then `near`) holds one of its quotations and cites a
page that prints it. A query of type `absent` must have no match, though it may have near ones.
"""

import sys
import tempfile
from collections import Counter, defaultdict
from contextlib import closing
from pathlib import Path

import pypdfium2

from tools.accuracy.common import archive_of, command_line, letters, read_labels, sha256_of, share

RESULTS = 5
END_LETTERS = 18  # a quotation may cross a page break, so the page needs only its start or its end
MIN_ABSENT = 0.75  # share of the `absent` queries that must have no match


def is_on_page(quote, citation, pdfs):
    """Whether the cited page prints a quotation. Only PDFs can be checked."""
    if citation.pack not in pdfs:
        return True
    if not citation.page:
        return False
    with closing(pypdfium2.PdfDocument(pdfs[citation.pack])) as document:
        printed = letters(document[citation.page - 1].get_textpage().get_text_range())
    return quote[:END_LETTERS] in printed or quote[-END_LETTERS:] in printed


def verdict_of(case, archive, pdfs):
    matches = archive.search(case["query"], limit=RESULTS)
    if not case["quotes"]:
        return "other results" if matches else "right"
    hits = [*matches, *matches.near][:RESULTS]
    quotes = [letters(quote) for quote in case["quotes"]]
    cited = [(quote, hit.citation) for hit in hits for quote in quotes if quote in letters(hit.text)]
    if not cited:
        return "other results" if hits else "no results"
    return "right" if any(is_on_page(quote, citation, pdfs) for quote, citation in cited) else "wrong page"


def verdicts(cases, root, cache):
    """Yield each query with its verdict, one collection of papers after another."""
    for name in sorted({case["papers"] for case in cases}):
        folder = root / name / "papers" if (root / name / "papers").is_dir() else root / name
        pdfs = {sha256_of(file): file for file in folder.rglob("*.pdf")}
        with archive_of([folder], cache, workers=2) as archive:
            yield from ((case, verdict_of(case, archive, pdfs)) for case in cases if case["papers"] == name)


def main(arguments=None):
    parser = command_line(__doc__)
    parser.add_argument("queries", type=Path)
    parser.add_argument("--root", type=Path, required=True, help="the folder that the queries' paths start from")
    parser.add_argument("--cache", type=Path, help="keep the archives here")
    parser.add_argument("--min", type=float, default=0.0, help="share of the queries answered")
    options = parser.parse_args(arguments)
    by_type = defaultdict(Counter)
    with tempfile.TemporaryDirectory() as scratch:
        for case, verdict in verdicts(read_labels(options.queries), options.root, options.cache or Path(scratch)):
            by_type[case["type"]][verdict] += 1
            if options.show and verdict != "right":
                print(f"{case['type']}: {case['query']}: {verdict}")
    print(", ".join(f"{name} {counts['right']}/{counts.total()}" for name, counts in sorted(by_type.items())))
    absent = by_type.pop("absent", Counter())
    counts = sum(by_type.values(), Counter())
    answered = share(counts["right"], counts.total())
    print(
        f"{counts['right']} of {counts.total()} answered: {answered:.3f}; "
        f"{counts['no results']} gave nothing, {counts['wrong page']} cite another page"
    )
    return 0 if answered >= options.min and absent["right"] >= MIN_ABSENT * absent.total() else 1


if __name__ == "__main__":
    sys.exit(main())
