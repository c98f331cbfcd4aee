"""Print sampled records beside the text that they cite.

That text comes from the file and not from the result, so a wrong citation shows too.
"""

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pdfplumber

from agendaparse.readers.source import decode
from tools.compare.differences import Record
from tools.compare.results import reason_for
from tools.compare.sample import Found, Population

MAX_PLACES = 2  # of one record; a report cites each of its pages
MAX_LINES = 20  # of one place


def audit(population: Population, size: int, seed: int) -> Iterator[str]:
    """Yield the lines that show a sample of one kind of record."""
    sample = population.draw(size, seed)
    councils = min(len(sample), len(population.by_council))
    yield f"== {population.kind}: {len(sample)} of {len(population)} (councils: {councils}, seed: {seed}) =="
    for number, found in enumerate(sample, 1):
        yield f"{number}. {found.paper}"
        for field, value in _filled(found.record).items():
            yield f"  {field}: {json.dumps(value, ensure_ascii=False)}"
        yield from _citations(found)
        yield ""


def _filled(value: Any) -> Any:
    """A value without its empty fields and citations, at any depth."""
    if isinstance(value, dict):
        return {name: _filled(one) for name, one in value.items() if name != "where" and one not in (None, [], {})}
    if isinstance(value, list):
        return [_filled(one) for one in value]
    return value


def _citations(found: Found) -> Iterator[str]:
    places = [where for where in found.record["where"] if where.get("lines") or where.get("bbox")]
    if not places:
        yield "  cites no box or lines, so search the file for its words"
    for where in places[:MAX_PLACES]:
        if where.get("lines"):
            first, last = where["lines"]
            yield f"  cites lines {first} to {last}"
        else:
            yield f"  cites page {where['page']}"
        try:
            lines = _cited_lines(found.paper, where) or ["(no text layer here, so look at the page)"]
        except Exception as error:  # one file never stops the audit
            lines = [f"(not read: {reason_for(error)})"]
        yield from (f"    > {line}" for line in lines[:MAX_LINES])
        if len(lines) > MAX_LINES:
            yield f"    and {len(lines) - MAX_LINES} more lines"
    if len(places) > MAX_PLACES:
        yield f"  and {len(places) - MAX_PLACES} more places"


def _cited_lines(paper: Path, where: Record) -> list[str]:
    if where.get("lines"):
        first, last = where["lines"]
        text = decode(paper.read_bytes()) or ""
        return [line.rstrip() for line in text.split("\n")[first - 1 : last]]  # a form feed does not end a line
    with pdfplumber.open(paper, pages=[where["page"]]) as pdf:
        (page,) = pdf.pages
        left, top, right, bottom = where["bbox"]

        def is_cited(character: Record) -> bool:
            x = (character["x0"] + character["x1"]) / 2 - page.cropbox[0]
            y = (character["top"] + character["bottom"]) / 2 - page.cropbox[1]
            return left <= x <= right and top <= y <= bottom

        return page.filter(is_cited).extract_text().splitlines()
