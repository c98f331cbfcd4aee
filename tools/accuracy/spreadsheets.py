"""Score the tables of PDFs that were printed from spreadsheets.

    python -m tools.accuracy.spreadsheets FOLDER [--reader NAME] [--show]

FOLDER has the PDFs and `gold.jsonl`, with a line for each labelled page:

    {"file": "budget.pdf", "page": 1, "tables": [1, 2], "probes": [["Pier", "Budget", "4,000"]]}

`tables` is the least and the most tables that a person would count. A probe has words of a row, words of a column's
header, and the whole text of their cell. Case and spaces are ignored. Each probe gets a verdict:

    right      the value is in its row, and `columns` has its header
    unnamed    the header is above the value, but in a row of the body
    misplaced  the header is in the table, but in another column
    headless   the table lacks the header
    lost       no row has the words and the value in separate cells

Other readers name no columns, so their score is "in column", which is right plus unnamed.
`spreadsheet-sources.tsv` lists the papers behind docs/contributing/accuracy-studies.md.
"""

import argparse
import json
import unicodedata
import warnings
from collections import Counter
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import NamedTuple

import pdfplumber
import pikepdf

import agendaparse

VERDICTS = ("right", "unnamed", "misplaced", "headless", "lost")  # the best first
READERS = ("agendaparse", "pdfplumber-lines", "pdfplumber-text", "camelot-lattice", "camelot-stream", "camelot-hybrid")
MAX_PAGES = 30  # that are parsed, because the rows of a wide sheet continue on much later pages
_PLAIN_PUNCTUATION = str.maketrans("’‐–−", "'---")


class Grid(NamedTuple):
    """The texts of a table. `columns` is empty if the reader found no header."""

    columns: Sequence[str]
    rows: Sequence[Sequence[str | None]]


def read_tables(file: Path, page: int, reader: str) -> list[Grid]:
    """The tables on a page. The other readers get that page alone."""
    library, _, strategy = reader.partition("-")
    if library == "pdfplumber":
        settings = {"vertical_strategy": strategy, "horizontal_strategy": strategy}
        with pdfplumber.open(file) as pdf:
            return [Grid((), rows) for rows in pdf.pages[page - 1].extract_tables(settings)]
    if library == "camelot":
        import camelot

        return [Grid((), table.data) for table in camelot.read_pdf(str(file), pages=str(page), flavor=strategy)]
    with pikepdf.open(file) as pdf:
        pages = range(1, MAX_PAGES + 1) if len(pdf.pages) > MAX_PAGES else None
    pack = agendaparse.parse(file, ocr=False, pages=pages)
    tables = (table for section in pack.sections for table in section.tables)
    return [Grid(table.columns, table.rows) for table in tables if any(cited.page == page for cited in table.where)]


def judge(probe: Sequence[str], tables: Sequence[Grid]) -> str:
    """The best verdict on a probe in any of the tables."""
    verdicts = (verdict for table in tables for verdict in _verdicts(probe, table))
    return min(verdicts, key=VERDICTS.index, default="lost")


def _verdicts(probe: Sequence[str], table: Grid) -> Iterator[str]:
    """A verdict for each cell that has the value, in a row that has the words."""
    words, header, value = map(_fold, probe)
    columns = list(map(_fold, table.columns))
    rows = [list(map(_fold, row)) for row in table.rows]
    for number, row in enumerate(rows):
        for column, text in enumerate(row):
            if text != value or not any(words in other for other in row[:column] + row[column + 1 :]):
                continue
            above = ["".join(texts) for texts in zip(columns or [""] * len(row), *rows[:number], strict=False)]
            if columns and header in columns[column]:
                yield "right"
            elif header in above[column]:
                yield "unnamed"
            elif any(header in texts for texts in above):
                yield "misplaced"
            else:
                yield "headless"


def _fold(text: str | None) -> str:
    return "".join(unicodedata.normalize("NFKC", text or "").casefold().split()).translate(_PLAIN_PUNCTUATION)


def score(folder: Path, reader: str, *, show: bool = False) -> str:
    """Score the labelled pages of a folder, and return the summary."""
    pages = list(map(json.loads, (folder / "gold.jsonl").read_text("utf8").splitlines()))
    counts: Counter[str] = Counter()
    rightly_counted = 0
    for gold in pages:
        file = (folder / gold["file"]).resolve(strict=True)
        try:
            tables = read_tables(file, gold["page"], reader)
        except ImportError:
            raise
        except Exception as error:  # a reader that fails on a page loses its values
            print(f"{file.name} failed: {error!r}")
            tables = []
        least, most = gold["tables"]
        if least <= len(tables) <= most:
            rightly_counted += 1
        for probe in gold["probes"]:
            verdict = judge(probe, tables)
            counts[verdict] += 1
            if show and verdict != "right":
                print(f"{file.name}, page {gold['page']}, {verdict}: {' | '.join(probe)}")
    right = counts["right"] / counts.total()
    in_column = right + counts["unnamed"] / counts.total()
    return (
        f"Of {counts.total()} values, {right:.3f} are right and {in_column:.3f} in column. "
        f"Of {len(pages)} pages, {rightly_counted} have the right number of tables."
    )


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=Path)
    parser.add_argument("--reader", choices=READERS, default=READERS[0])
    parser.add_argument("--show", action="store_true", help="list the probes that are not right")
    options = parser.parse_args()
    with warnings.catch_warnings(action="ignore"):
        print(score(options.folder, options.reader, show=options.show))


if __name__ == "__main__":
    main()
