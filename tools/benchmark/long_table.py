"""How the time to parse a RAG table grows with its rows: `python -m tools.benchmark.long_table`.

It exits with status 1 if ten times as many rows take more than twelve times as long.
"""

import sys
import time
from collections.abc import Callable
from statistics import median

import typst

import agendaparse

SHORT, LONG = 200, 2000  # rows
MAX_RATIO = 12
RUNS = 3
HEADER = ["Ref", "Indicator", "Lead", "Target", "Actual", "Status"]
FILLS = {"Green": "00b050", "Amber": "ffc000", "Red": "ff0000"}

Rows = list[list[str]]


def scorecard(count: int) -> Rows:
    statuses = list(FILLS)
    return [
        [f"H{n}", f"Berths let at quay {n}", "Harbour Master", "90%", f"{60 + n % 40}%", statuses[n * n % 7 % 3]]
        for n in range(1, count + 1)
    ]


def as_text(rows: Rows) -> bytes:
    return "\n".join(" | ".join(row) for row in (HEADER, *rows)).encode()


def as_html(rows: Rows) -> bytes:
    lines = ("".join(f"<td>{cell}</td>" for cell in row) for row in (HEADER, *rows))
    return f"<html><body><table>{''.join(f'<tr>{line}</tr>' for line in lines)}</table></body></html>".encode()


def as_pdf(rows: Rows) -> bytes:
    header = ", ".join(f"[*{name}*]" for name in HEADER)
    texts = (text for row in rows for text in row)
    cells = (f'table.cell(fill: rgb("{FILLS[text]}"))[{text}]' if text in FILLS else f"[{text}]" for text in texts)
    return typst.compile(f"#table(columns: {len(HEADER)}, table.header({header}), {', '.join(cells)})".encode())


def seconds(file: bytes, rows: int) -> float:
    """The processor time of one parse, which must find every row."""
    agendaparse.clear_caches()
    start = time.process_time()
    pack = agendaparse.parse(file, ocr=False)
    elapsed = time.process_time() - start
    found = sum(len(table.rows) for table in pack.rag_tables)
    if found != rows:
        sys.exit(f"Only {found} of {rows} rows were read.")
    return elapsed


def ratio(write: Callable[[Rows], bytes]) -> float:
    short, long = write(scorecard(SHORT)), write(scorecard(LONG))
    seconds(short, SHORT)  # imports the rules
    return median(seconds(long, LONG) / seconds(short, SHORT) for _ in range(RUNS))


def main() -> int:
    ratios = {"text": ratio(as_text), "HTML": ratio(as_html), "PDF": ratio(as_pdf)}
    print(f"| format | time for {LONG:,} rows against {SHORT} |\n| --- | --- |")
    for name, value in ratios.items():
        print(f"| {name} | {value:.1f} × |")
    return int(max(ratios.values()) > MAX_RATIO)


if __name__ == "__main__":
    sys.exit(main())
