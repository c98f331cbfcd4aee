"""Choose the pages of a long report that a model is shown: its title block, recommendations and contacts."""

from collections.abc import Iterator, Sequence
from itertools import accumulate, chain, pairwise
from typing import NamedTuple

from agendaparse.document import Block
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.labels import is_next_label
from agendaparse.grammar.reports.headings import heading_kind, resumes_body, split_number, split_run_in
from agendaparse.grammar.reports.main_words import subjects_of
from agendaparse.grammar.reports.recommendations import is_request, read_lead_in, reads_as_recommendation
from agendaparse.grammar.sentences import ends_clause
from agendaparse.model_reader.text import NumberedEntry

OPENING_PAGES = 3
MAX_CUED_PAGES = 11  # with the opening pages and the last, but without further pages of recommendations
MAX_RECOMMENDATION_CHARS = 50_000  # so that a request fits a context of 32,000 tokens
MAX_HEADING_WORDS = 12

_CUE = regex.compile(r"recommendation|argymhell|\bcontact|report author|is asked to", regex.IGNORECASE)
_MAX_CUE_OFFSET = 40  # characters into a block, within which a cue is a heading or label
_FIRST_PARAGRAPHS = ("1", "1.1")
_NOT_NEXT_SECTION = (None, "recommendations", "topic")  # a topic such as "Finance" may head a group of clauses


class Excerpt(NamedTuple):
    """The entries that are shown, and the number of each after which the recommendations are cut."""

    entries: list[NumberedEntry]
    cuts: list[int]


def excerpt_of(by_page: Sequence[Sequence[NumberedEntry]]) -> Excerpt:
    """The pages that may have a report's fields, and every page of its recommendations, up to a limit."""
    page_of = {entry.number: index for index, page in enumerate(by_page) for entry in page}
    recommended = list(_recommendations(list(chain(*by_page))))
    sizes = accumulate(len(entry.text) for entry in recommended)
    fitting = (entry for entry, size in zip(recommended, sizes, strict=True) if size <= MAX_RECOMMENDATION_CHARS)
    chosen = {*_cued_pages(by_page), *(page_of[entry.number] for entry in fitting)}
    shown = [entry for index in sorted(chosen) for entry in by_page[index]]
    missing = {entry.number for entry in recommended if page_of[entry.number] not in chosen}
    return Excerpt(shown, [entry.number for entry in shown if entry.number + 1 in missing])


def _cued_pages(by_page: Sequence[Sequence[NumberedEntry]]) -> list[int]:
    """The indices of the opening pages, the last page, and each page with a cue and the one after it."""
    cued = [index for index, page in enumerate(by_page) if any(map(_has_cue, page))]
    wanted = [*range(OPENING_PAGES), len(by_page) - 1, *(near for index in cued for near in (index, index + 1))]
    return [index for index in dict.fromkeys(wanted) if index < len(by_page)][:MAX_CUED_PAGES]


def _has_cue(entry: NumberedEntry) -> bool:
    return _CUE.search(entry.text[:_MAX_CUE_OFFSET]) is not None


def _recommendations(entries: Sequence[NumberedEntry]) -> Iterator[NumberedEntry]:
    """Yield the entries from each heading of recommendations to the next section's, which shows where they end."""
    printed = [(entry, entry.block) for entry in entries if entry.block is not None]
    heading = None
    for (entry, block), (_, below) in pairwise(printed):
        if heading is not None:
            yield entry
            if _starts_next_section(block, below, heading):
                heading = None
        if heading is None and _heads_recommendations(block):
            heading = block


def _heads_recommendations(block: Block) -> bool:
    title = split_number(block.text)[1]
    if (kind := heading_kind(title)) is not None:
        return kind == "recommendations"
    if (run_in := split_run_in(title)) is not None:
        return heading_kind(run_in[0]) == "recommendations"
    if not block.emphasised or block.word_count > MAX_HEADING_WORDS:
        return False
    return "recommendations" in subjects_of(title) or read_lead_in(title) is not None


def _starts_next_section(block: Block, below: Block, heading: Block) -> bool:
    """Whether a line heads the next section, by its number, its usual words or the narrative below it.

    Any other heading may be that of a group of clauses. If it is not, the model only sees more than it needs.
    """
    if block.word_count > MAX_HEADING_WORDS or (heading.emphasised and not block.emphasised):
        return False
    is_numbered_alike = block.numeral is not None and _depth(block) <= _depth(heading)
    if is_numbered_alike and is_next_label(heading.label, block.label):
        return not ends_clause(block.text)
    title = split_number(block.text)[1]
    if heading_kind(title) not in _NOT_NEXT_SECTION or resumes_body(title):
        return is_numbered_alike or block.emphasis >= heading.emphasis  # each clause may have a lesser "Reason"
    return block.emphasised and block.size >= heading.size and _starts_narrative(below)


def _starts_narrative(block: Block) -> bool:
    """Whether a block is the first of a new series of numbered paragraphs, and asks for nothing."""
    is_first = block.numeral in _FIRST_PARAGRAPHS and block.word_count > MAX_HEADING_WORDS
    return is_first and not (reads_as_recommendation(block.text) or is_request(block.text))


def _depth(block: Block) -> int:
    """The number of stops within a block's number: none in "2." and one in "2.1"."""
    return (block.numeral or "").count(".")
