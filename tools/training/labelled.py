"""Papers of known kind, cut from every available real file and fixture. None of their text is stored."""

import hashlib
import json
import pickle
import sys
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from agendaparse.document import Block, DocumentLayout, PageLayout
from agendaparse.pipeline.layout import lay_out_pack
from agendaparse.readers import read
from agendaparse.split.sources import initial_starts
from agendaparse.split.unpaged import break_pages
from fixtures.render.manifest import load, names
from fixtures.render.stored import stored
from tools.accuracy.papers import Paper, papers
from tools.training.bodies import body_of

TRAINED_AS = {"appendix": "other"}  # an appendix is identified by its position and title
SKETCHES = Path(__file__).with_name("sketches.txt")
PARTS = {"agenda": "front_sheet", "meeting": "front_sheet", "minutes": "minutes", "reports": "report"}
"""The kind of a standalone paper, by the one part of the result that its gold fills."""


@dataclass(frozen=True)
class LabelledPaper:
    """A paper with its known kind.

    Attributes:
        name: The file it was cut from.
        body: Its council. All papers of one council are held out together.
        kind: Its section kind.
        pages: Its pages after layout.
        first: Whether it is the first paper of its file.
        title: Its bookmark, or None.
        path: Its file; None for a sketch.
    """

    name: str
    body: str
    kind: str
    pages: Sequence[PageLayout]
    first: bool
    title: str | None = None
    path: Path | None = None


def labelled(cache: Path | None = None) -> Iterator[LabelledPaper]:
    """Every paper whose kind is known.

    Args:
        cache: A folder for the layout of each file between runs, because scans take minutes.
    """
    for name, body, path, facts in _files():
        if not (spans := _page_spans(facts)):
            continue
        layout = cached_layout(path, cache)
        if layout is None:
            continue
        layout, _ = break_pages(layout, initial_starts(layout))
        for index, (kind, first, last) in enumerate(spans):
            pages = [page for page in layout.pages if first <= page.number <= (last or page.number)]
            if kind != "blank" and any(page.items for page in pages):
                yield LabelledPaper(name, body, TRAINED_AS.get(kind, kind), pages, first=index == 0, path=path)
    yield from sketches()


def sketches() -> Iterator[LabelledPaper]:
    """Return short invented examples of the rare kinds."""
    _, *parts = f"\n{SKETCHES.read_text('utf8')}".split("\n= ")
    for index, part in enumerate(parts, 1):
        (header, *lines) = part.strip().split("\n")
        kind, _, position = header.partition(", ")
        page = PageLayout(1, 595, 842, [Block("paragraph", line) for line in lines])
        title = position.partition(" outlined ")[2] or None
        yield LabelledPaper(f"sketch {index}", f"sketch {index}", kind, [page], position.startswith("first"), title)


def _files() -> Iterator[tuple[str, str, Path, Mapping[str, Any]]]:
    for paper in papers():
        if paper.suite.endswith("rag-forms"):  # their gold has only the tables, so it does not show their kind
            continue
        if paper.suite == "principal":  # their gold does not say where each paper starts
            continue
        known = {"sections": [{"kind": paper.gold["kind"], "first_page": 1}]} if paper.wide else paper.gold
        yield paper.name, _body(paper), paper.path, known
    for pack in map(load, names()):
        for file in pack.files:
            if "untagged" not in file:
                yield (
                    f"{pack.name}/{file}",
                    pack.name,
                    stored(pack, file),
                    json.loads(pack.expected(file).read_text("utf8")),
                )


def _page_spans(facts: Mapping[str, Any]) -> list[tuple[str, int, int | None]]:
    """Return the kind, first page and last page of each paper in a file; none if the gold does not have them."""
    if facts.get("sections"):
        cuts = [cut for cut in facts["sections"] if "kind" in cut]
        return [(cut["kind"], cut.get("first_page") or 1, cut.get("last_page")) for cut in cuts]
    filled = {PARTS.get(part, "") for part, value in facts.items() if value and not part.startswith(("_", "diag"))}
    if len(filled) > 1 or "" in filled:
        return []  # several papers, or a table alone
    return [(filled.pop() if filled else "other", 1, None)]


def cached_layout(path: Path, cache: Path | None) -> DocumentLayout | None:
    """Return a file after layout, cached in the folder `cache`; None if it cannot be read."""
    cached = cache / hashlib.sha256(path.read_bytes()).hexdigest()[:16] if cache else None
    if cached is not None and cached.exists():
        found: DocumentLayout = pickle.loads(cached.read_bytes())
        return found
    try:
        layout = lay_out_pack(read(path))
    except Exception as error:  # a file that cannot be read costs one paper, not the run
        print(f"not read: {path}: {error}", file=sys.stderr)
        return None
    if cached is not None:
        cached.parent.mkdir(parents=True, exist_ok=True)
        cached.write_bytes(pickle.dumps(layout))
    return layout


def _body(paper: Paper) -> str:
    """Return the council of a paper. A non-council paper, or a case with its own template, is a group by itself."""
    return paper.name if paper.suite == "not-papers" else str(paper.gold.get("_template") or body_of(paper))
