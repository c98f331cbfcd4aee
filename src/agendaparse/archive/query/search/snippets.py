"""Choose the part of a text that best shows the words of a query, and the page and box that it is printed in."""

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
    text = row["text"]
    stored = row["locations"] or ()
    locations = [location for location in stored if location["offset"] is not None] or [row | {"offset": 0}]
    found = query.find(text)
    if not found:
        headings = [location for location in stored if location["offset"] is None]
        return f"{row['title']}: {_cut(row, [(0, SNIPPET_CHARS)])}", _around([*headings, locations[0]])
    offsets = [location["offset"] for location in locations]
    printed = {occurrence: locations[max(0, bisect_right(offsets, occurrence.start) - 1)] for occurrence in found}
    by_page = grouped(found, lambda occurrence: printed[occurrence]["page"])
    on_page = max(
        by_page.values(), key=lambda some: (len({occurrence.term for occurrence in some}), _merit(_window(some)))
    )
    window = _window(on_page)
    shown = {occurrence.term: occurrence for occurrence in reversed([*window, *on_page, *found])}.values()
    spare = max(CONTEXT_CHARS, (SNIPPET_CHARS - window[-1].end + window[0].start) // 2)
    start = max(0, min(window[0].start - spare, len(text) - SNIPPET_CHARS))
    spans = [
        (start, start + SNIPPET_CHARS),
        *((occurrence.start - CONTEXT_CHARS, occurrence.end + CONTEXT_CHARS) for occurrence in shown),
    ]
    cited = [*window, *shown]
    return _cut(row, spans), _around([printed[occurrence] for occurrence in cited]) | _lines_of(row, cited)


def on_one_page(row: Row, query: Query) -> Row:
    """Cut a text that lacks a term to its sentences on the cited page, so that what it lacks is true of that page."""
    text = row["text"]
    locations = [location for location in row["locations"] or () if location["offset"] is not None]
    if len({location["page"] for location in locations}) < 2 or query.is_in(f"{row['title'] or ''}\n{text}"):
        return row
    page = find_snippet(row, query)[1]["page"]
    ends = [*(location["offset"] for location in locations[1:]), len(text)]
    spans = [
        (location["offset"], end) for location, end in zip(locations, ends, strict=True) if location["page"] == page
    ]
    if not query.find(text):  # only its heading has the words
        return row
    start = text.rfind(". ", 0, spans[0][0]) + 1
    part = text[start : text.find(". ", spans[-1][1] - 2) + 1 or None]
    start += len(part) - len(part.lstrip())
    if not Query(tuple(term for term in query.terms if term.is_required)).is_in(part):
        return row
    locations = [location | {"offset": location["offset"] - start} for location in locations]
    row_lines = [lines | {"offset": lines["offset"] - start} for lines in row["row_lines"] or ()]
    return row | {"text": part.strip(), "locations": locations, "row_lines": row_lines}


def _window(found: Sequence[Occurrence]) -> list[Occurrence]:
    """One occurrence each of as many terms as fit in a snippet, as close together as possible."""
    windows = []
    for at, first in enumerate(found):
        last = first.start + SNIPPET_CHARS - 2 * CONTEXT_CHARS
        nearest = {
            occurrence.term: occurrence
            for occurrence in reversed(found[at : at + MAX_WINDOW_WORDS])
            if occurrence.start < last
        }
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
    page = locations[0]["page"]
    label = locations[0]["label"]
    boxes = [Box(*location["bbox"]) for location in locations if location["page"] == page and location["bbox"]]
    return {"page": page, "label": label, "bbox": Box.around(boxes) if boxes else None}
