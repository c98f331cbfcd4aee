"""Find the figures that some words describe, in a pack or an archive."""

import math
from collections.abc import Iterator, Sequence
from itertools import islice

from agendaparse.archive.query.citations import from_row
from agendaparse.archive.query.search.figure_ranking import Candidate, FigureQuery
from agendaparse.archive.query.search.hits import Hit, SearchResults
from agendaparse.archive.query.search.scope import Filters
from agendaparse.archive.query.tables import Tables, cited_files
from agendaparse.archive.query.views.figures import StoredPapers, figure_row
from agendaparse.grammar.numbers.sums import may_have_sum
from agendaparse.models import Figure
from agendaparse.utils.grouping import group_by


def figures_near_hits(
    tables: Tables, hits: SearchResults, year: str | None, filters: Filters, limit: float | None
) -> list[Figure]:
    """See `Archive.figures`. Only the papers in which a hit may have a sum are loaded."""
    with_sums = (hit for hit in hits if hit.kind == "table" or may_have_sum(hit.text))
    by_pack = group_by(with_sums, lambda hit: hit.citation.pack)
    count = None if limit is None or math.isinf(limit) else max(0, int(limit))
    packs = list(islice(by_pack, count))
    papers = StoredPapers(tables, packs)
    files = cited_files(tables.catalogue, packs)
    query = FigureQuery(hits.query, year)

    def scored(sha256: str) -> Iterator[tuple[float, Figure]]:
        own_hits = by_pack[sha256]
        meetings = {(hit.council, hit.committee, hit.date) for hit in own_hits}  # those that pass the filters
        for candidate in query.candidates(papers.load(sha256)):
            owner = papers.owner(sha256, candidate.block)
            if (owner["council"], owner["committee"], owner["meeting_date"]) not in meetings:
                continue
            if papers.is_copy(owner) and not filters.all_editions:
                continue
            if filters.kind is None or _is_in(candidate, own_hits):
                row = owner | figure_row(candidate.block, candidate.printed)
                yield candidate.score, from_row(Figure, row, files, where=candidate.printed.where)

    found = sorted((pair for sha256 in packs for pair in scored(sha256)), key=lambda pair: -pair[0])
    return [figure for _, figure in found[:count]]


def _is_in(candidate: Candidate, hits: Sequence[Hit]) -> bool:
    """Whether a sum is in one of some texts of one kind, such as recommendations."""
    printed = candidate.printed
    if hits[0].kind == "table":
        return printed.is_in_table
    own_words = printed.text if printed.is_in_table else printed.words
    return any(printed.text in hit.text and (own_words in hit.text or hit.text in printed.label) for hit in hits)
