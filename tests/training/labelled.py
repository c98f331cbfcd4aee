"""Papers of known kind, cut from every available real file and fixture. None of their text is stored."""

from __future__ import annotations

import hashlib
import json
import pickle
import sys
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from agendaparse.document import Block, DocumentLayout, PageLayout
from agendaparse.layout import lay_out
from agendaparse.readers import read
from agendaparse.split import break_pages_at_papers
from fixtures.render.manifest import load, names
from fixtures.render.stored import stored
from tests.gate.papers import Paper, papers

KNOWN = {"appendix": "other"}  # an appendix is identified by its position and title
SKETCHES = Path(__file__).with_name("sketches.txt")
PARTS = {"agenda": "front_sheet", "meeting": "front_sheet", "minutes": "minutes", "reports": "report"}
"""The kind of a lone paper by the one part of the result that its gold fills."""


@dataclass(frozen=True)
class Labelled:
    """A paper and what it is.

    Attributes:
        name: The file it was cut from.
        body: Whose it is: all papers of one body are left out together.
        kind: What it is.
        pages: Its pages after layout.
        first: Whether it opens its file.
        title: Its title in the outline, or None.
    """

    name: str
    body: str
    kind: str
    pages: Sequence[PageLayout]
    first: bool
    title: str | None = None


def labelled(keep: Path | None = None) -> Iterator[Labelled]:
    """Every paper whose kind is known.

    Args:
        keep: Folder in which laid-out files are kept from one run to the next, for scans take minutes.
    """
    for name, body, path, facts in _files():
        if not (cuts := _cuts(facts)):
            continue
        laid = laid_out(path, keep)
        if laid is None:
            continue
        break_pages_at_papers(laid)
        for at, (kind, first, last) in enumerate(cuts):
            pages = [page for page in laid.pages if first <= page.number <= (last or page.number)]
            if kind != "blank" and any(page.items for page in pages):
                yield Labelled(name, body, KNOWN.get(kind, kind), pages, first=at == 0)
    yield from sketches()


def sketches() -> Iterator[Labelled]:
    """Return short invented examples of the rare kinds."""
    _, *parts = f"\n{SKETCHES.read_text('utf8')}".split("\n= ")
    for at, part in enumerate(parts, 1):
        (said, *lines) = part.strip().split("\n")
        kind, _, place = said.partition(", ")
        page = PageLayout(1, 595, 842, [Block("paragraph", line) for line in lines])
        title = place.partition(" outlined ")[2] or None
        yield Labelled(f"sketch {at}", f"sketch {at}", kind, [page], place.startswith("first"), title)


def _files() -> Iterator[tuple[str, str, Path, Mapping[str, Any]]]:
    for paper in papers():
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


def _cuts(facts: Mapping[str, Any]) -> list[tuple[str, int, int | None]]:
    """Return the kind, first page and last page of each paper in a file; none if the gold does not have them."""
    if facts.get("sections"):
        return [(cut["kind"], cut.get("first_page") or 1, cut.get("last_page")) for cut in facts["sections"]]
    filled = {PARTS.get(part, "") for part, value in facts.items() if value and not part.startswith(("_", "diag"))}
    if len(filled) > 1 or "" in filled:
        return []  # several papers, or a table alone
    return [(filled.pop() if filled else "other", 1, None)]


def laid_out(path: Path, keep: Path | None) -> DocumentLayout | None:
    """Return a file after layout, cached in the folder `keep`; None if it cannot be read."""
    kept = keep / hashlib.sha256(path.read_bytes()).hexdigest()[:16] if keep else None
    if kept is not None and kept.exists():
        found: DocumentLayout = pickle.loads(kept.read_bytes())
        return found
    try:
        laid = lay_out(read(path))
    except Exception as error:  # a file that cannot be read costs one paper, not the run
        print(f"not read: {path}: {error}", file=sys.stderr)
        return None
    if kept is not None:
        kept.parent.mkdir(parents=True, exist_ok=True)
        kept.write_bytes(pickle.dumps(laid))
    return laid


def _body(paper: Paper) -> str:
    """Return the council of a paper. Each non-council paper counts as its own group."""
    return paper.name if paper.suite in ("not-papers", "difficulties") else paper.name.partition("-")[0]
