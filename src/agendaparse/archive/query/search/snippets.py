"""Choose the part of a text that best shows the words of a query, and the page and box that it is printed in."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Sequence
from typing import Final

from agendaparse.archive.query.rows import Row, grouped
from agendaparse.archive.query.search.terms import Occurrence, Query
from agendaparse.document import Box

SNIPPET_CHARS: Final = 320
CONTEXT_CHARS: Final = 40  # shown on each side of a word, at least
MAX_WINDOW_WORDS: Final = 50


def find_snippet(row: Row, query: Query) -> tuple[str, Row]:
    """Return the snippet of a row of `paragraphs`, and the columns of evidence to cite for it."""
    text, stored = row["text"], row["locations"] or ()
    locations = [one for one in stored if one["offset"] is not None] or [row | {"offset": 0}]
    found = query.find(text)
    if not found:
        headings = [one for one in stored if one["offset"] is None]
        return f"{row['title']}: {_cut(row, [(0, SNIPPET_CHARS)])}", _around([*headings, locations[0]])
    offsets = [one["offset"] for one in locations]
    printed = {one: locations[max(0, bisect_right(offsets, one.start) - 1)] for one in found}
    by_page = grouped(found, lambda one: printed[one]["page"])
    on_page = max(by_page.values(), key=lambda some: (len({one.term for one in some}), _merit(_window(some))))
    window = _window(on_page)
    shown = {one.term: one for one in reversed([*window, *on_page, *found])}.values()
    spare = max(CONTEXT_CHARS, (SNIPPET_CHARS - window[-1].end + window[0].start) // 2)
    start = max(0, min(window[0].start - spare, len(text) - SNIPPET_CHARS))
    spans = [(start, start + SNIPPET_CHARS), *((one.start - CONTEXT_CHARS, one.end + CONTEXT_CHARS) for one in shown)]
    return _cut(row, spans), _around([printed[one] for one in (*window, *shown)]) | _lines_of(row, [*window, *shown])


def on_one_page(row: Row, query: Query) -> Row:
    """Cut a text that lacks a term to its sentences on the cited page, so that what it lacks is true of that page."""
    text, locations = row["text"], [one for one in row["locations"] or () if one["offset"] is not None]
    if len({one["page"] for one in locations}) < 2 or query.is_in(f"{row['title'] or ''}\n{text}"):
        return row
    page = find_snippet(row, query)[1]["page"]
    ends = [*(one["offset"] for one in locations[1:]), len(text)]
    spans = [(one["offset"], end) for one, end in zip(locations, ends, strict=True) if one["page"] == page]
    if not query.find(text):  # only its heading has the words
        return row
    start = text.rfind(". ", 0, spans[0][0]) + 1
    part = text[start : text.find(". ", spans[-1][1] - 2) + 1 or None]
    start += len(part) - len(part.lstrip())
    if not Query(tuple(term for term in query.terms if term.is_required)).is_in(part):
        return row
    locations = [one | {"offset": one["offset"] - start} for one in locations]
    row_lines = [lines | {"offset": lines["offset"] - start} for lines in row["row_lines"] or ()]
    return row | {"text": part.strip(), "locations": locations, "row_lines": row_lines}


def _window(found: Sequence[Occurrence]) -> list[Occurrence]:
    """One occurrence each of as many terms as fit in a snippet, as close together as possible."""
    windows = []
    for at, first in enumerate(found):
        last = first.start + SNIPPET_CHARS - 2 * CONTEXT_CHARS
        nearest = {one.term: one for one in reversed(found[at : at + MAX_WINDOW_WORDS]) if one.start < last}
        windows.append(sorted(nearest.values()))
    return max(windows, key=_merit)


def _merit(window: Sequence[Occurrence]) -> tuple[int, int]:
    return len(window), window[0].start - window[-1].start


def _cut(row: Row, spans: Sequence[tuple[int, int]]) -> str:
    """Some spans of a text on one line, widened to whole words, with "…" for the rest and between table rows."""
    text = row["text"].replace("\n", " ") + " "
    shown = ""
    done = 0
    for start, end in sorted(spans):
        start = max(done, text.rfind(" ", 0, max(0, start)) + 1)
        end = max(done, text.find(" ", min(end, len(text) - 1)) + 1)
        if start > done:
            shown += "… "
        shown += row["text"][start:end]
        done = end
    shown = shown.replace("\n…", " …").rstrip().replace("\n", " … ") if row["kind"] == "table" else shown
    if done < len(text):
        shown += " …"
    return " ".join(shown.split())


def _lines_of(row: Row, found: Sequence[Occurrence]) -> Row:
    """The first and last line of the rows of a table that have some words; nothing for any other text."""
    if not row["row_lines"]:
        return {}
    offsets = [lines["offset"] for lines in row["row_lines"]]
    cited = [row["row_lines"][bisect_right(offsets, word.start) - 1] for word in found]
    return {
        "first_line": min(lines["first_line"] for lines in cited),
        "last_line": max(lines["last_line"] for lines in cited),
    }


def _around(locations: Sequence[Row]) -> Row:
    """The page of the first location, with the box around all that are on it."""
    page, label = locations[0]["page"], locations[0]["label"]
    boxes = [Box(*one["bbox"]) for one in locations if one["page"] == page and one["bbox"]]
    return {"page": page, "label": label, "bbox": Box.around(boxes) if boxes else None}
