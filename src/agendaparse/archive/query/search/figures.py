"""Find the figures that some words describe in an archive. Its search says which papers to read."""

import math
from collections.abc import Iterator, Sequence
from itertools import chain, islice
from operator import itemgetter

from agendaparse.archive.query.citations import from_row
from agendaparse.archive.query.search.figure_ranking import FigureQuery
from agendaparse.archive.query.search.hit_fields import reprinted_file
from agendaparse.archive.query.search.hits import Hit, SearchResults
from agendaparse.archive.query.search.scope import Filters
from agendaparse.archive.query.tables import Tables, all_cited_files
from agendaparse.archive.query.views.figures import StoredPapers, figure_row
from agendaparse.models import Figure
from agendaparse.runtime.collector import collector_paused
from agendaparse.tabular.figures import PrintedSum
from agendaparse.utils.grouping import group_pairs


def figures_near_hits(
    tables: Tables, hits: SearchResults, year: str | None, filters: Filters, limit: float | None
) -> list[Figure]:
    """See `Archive.figures`. Papers are read in the order of their best hits, until `limit` of them have candidates."""
    hits_by_pack = group_pairs((part.pack, hit) for part, hit in zip(hits._parts, hits, strict=True))
    parts = {(part.pack, *part.meeting): part for part in hits._parts}  # the meetings that pass the filters
    reprints = {part.pack: part for part in hits._parts if part.reprint}
    papers = StoredPapers(tables, hits_by_pack)
    query = FigureQuery(hits.query, year)

    def scored(sha256: str) -> Iterator[tuple[float, Figure]]:
        with collector_paused():
            candidates = query.candidates(papers.load(sha256))
        for score, block, printed in candidates:
            owner = papers.owner(sha256, block)
            council, committee, date = (str(owner[name] or "") for name in ("council", "committee", "meeting_date"))
            is_minutes = block.passage.section.kind == "minutes"  # they belong only to the meeting that they record
            part = parts.get((sha256, council, committee, date), None if is_minutes else reprints.get(sha256))
            if part is None or (papers.is_copy(owner) and not filters.all_editions):
                continue
            if filters.kind is None or _is_in(printed, hits_by_pack[sha256]):
                row = owner | (part.reprint or {}) | figure_row(block, printed)
                files = {sha256: reprinted_file(row)} if part.reprint else all_cited_files(tables.catalogue)
                yield score, from_row(Figure, row, files, where=printed.where)

    count = None if limit is None or math.isinf(limit) else max(0, int(limit))
    by_paper = (list(scored(sha256)) for sha256, own in hits_by_pack.items() if any(map(query.may_be_near, own)))
    found = chain.from_iterable(islice(filter(None, by_paper), count))
    return [figure for _, figure in sorted(found, key=itemgetter(0), reverse=True)[:count]]


def _is_in(printed: PrintedSum, hits: Sequence[Hit]) -> bool:
    """Whether a sum is in one of some texts of one kind, such as recommendations."""
    if hits[0].kind == "table":
        return printed.is_in_table
    own_words = printed.text if printed.is_in_table else printed.words
    return any(printed.text in hit.text and (own_words in hit.text or hit.text in printed.label) for hit in hits)
