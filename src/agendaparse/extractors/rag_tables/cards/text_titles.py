"""Mark the title and the status among labelled lines, where neither needs a label or a style of its own.

A tile is one indicator on a dashboard, with its title, its figure and its target above each other. A stack is a column
of paragraphs on a page (`stacks`). A passage is the part of a stack from one title to the next, and may become a card.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import pairwise, takewhile

from agendaparse.document import Cell
from agendaparse.extractors.rag_tables.cards.fields import ACTUAL, Field, Kind, own_rating, rated_aspects
from agendaparse.extractors.rag_tables.refs import split_refs
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.columns import column_role

_DESCRIPTION = regex.compile(r"description|detail|definition", regex.I)
MAX_TITLE_WORDS = 60


def passages(stack: Sequence[Field], tables: Sequence[int]) -> Iterator[list[Field]]:
    """The fields of a stack in passages, each of which is read before any beside it.

    Args:
        stack: The fields of the stack.
        tables: The indices of the paper's items that are tables and are in no stack.
    """
    fields = _with_titles_before_figures(stack)
    counts = Counter(field.value.text for field in fields)
    headings = [n for n, field in enumerate(fields) if n == 0 or _is_bold_text(field)]
    for section in (fields[start:end] for start, end in pairwise([*headings, len(fields)])):
        for start, end in pairwise(sorted({0, *_title_positions(section), len(section)})):
            passage = section[start:end]
            has_rating = any(field.role in ("status", "target") for field in passage) or rated_aspects(passage)
            yield _marked(passage, title) if has_rating and (title := _title(passage, tables, counts)) else passage


def _is_bold_text(field: Field) -> bool:
    return field.label == Kind.HEADING or (field.label == Kind.TEXT and field.value.blocks[0].emphasised)


def _with_titles_before_figures(stack: Sequence[Field]) -> list[Field]:
    """A tile may have its figure above its title."""
    fields = list(stack)
    figures = [n for n, field in enumerate(fields) if field.label == ACTUAL]
    is_figure_first = all([field.role for field in fields[n + 1 : n + 3]] == [None, "target"] for n in figures)
    for n in figures:
        is_above_text = n + 1 < len(fields) and fields[n + 1].is_prose
        if is_above_text and _starts_tile(fields, n, is_figure_first=is_figure_first):
            fields[n : n + 2] = fields[n + 1], fields[n]
    return fields


def _starts_tile(fields: Sequence[Field], n: int, *, is_figure_first: bool) -> bool:
    """Whether a figure is larger than the text below and nearer to it; without positions, whether that is a title."""
    above, figure, below = (fields[at].value for at in (n - 1, n, n + 1))
    if not (above.box and figure.box and below.box):
        return below.blocks[0].emphasised and is_figure_first
    gap_above = -figure.box.overlap_y(above.box)  # the overlap of boxes that are apart is negative
    gap_below = -figure.box.overlap_y(below.box)
    is_nearer = gap_below < gap_above / 2
    return figure.blocks[0].size > below.blocks[0].size and (n == 0 or above.page != figure.page or is_nearer)


def _title_positions(section: Sequence[Field]) -> list[int]:
    """Where the titles under one heading are. If a status or a target recurs, there is one for each first label."""
    counts = Counter(field.label for field in section if not isinstance(field.label, Kind))
    aspects = {field.label for field in rated_aspects(section)}
    recurring = (label for label, count in counts.items() if count > 1)
    is_several = any(label in aspects or column_role(label) in ("status", "target") for label in recurring)
    first = next((label for label, count in counts.items() if count > 1 or not is_several), "")
    starts = [n for n, field in enumerate(section) if field.label == first]
    if not is_several:
        return starts[:1] if column_role(first) == "title" and not _DESCRIPTION.search(first) else []
    return starts if column_role(first) in ("title", "ref") else [_title_before(section, n) for n in starts]


def _title_before(section: Sequence[Field], start: int) -> int:
    """The title among the unlabelled paragraphs before a field: the last that is numbered or is not a sentence."""
    before = list(takewhile(lambda n: section[n].is_prose, range(start - 1, -1, -1)))
    texts = ((n, _numbered(section[n]).text) for n in before if not _is_bold_text(section[n]))
    titles = (n for n, text in texts if not text.endswith(".") or split_refs([(text, None)]))
    return next(titles, before[0] if before else start)


def _numbered(field: Field) -> Cell:
    """A value with its number if it is a whole paragraph, because that may be its reference."""
    return field.source if field.value.text == field.source.blocks[0].text else field.value


def _marked(passage: list[Field], title: Field) -> list[Field]:
    """A passage with its title and rating first."""
    rest = [field for field in passage if field is not title]
    rating = own_rating(rest)._replace(label=Kind.IN_LINES)
    if not rating.value.blocks and (aspects := rated_aspects(rest)):
        rating = aspects[0]._replace(label=Kind.IN_LINES)  # it marks the card, but gives it no status
    if not rating.value.blocks and any(field.role in ("actual", "period") for field in rest):
        rating = rating._replace(value=replace(title.value, blocks=[]))  # a tile may have its colour behind its title
    # A numbered paragraph is the report's own.
    own = (field for field in rest if field.label != Kind.TEXT or not field.source.blocks[0].numeral)
    name = title._replace(label=Kind.HEADING if title.is_prose else title.label, value=_numbered(title))
    return [name, rating, *own]


def _title(passage: Sequence[Field], tables: Sequence[int], counts: Counter[str]) -> Field | None:
    """The first paragraph, or else a labelled title. A plain one before a table is none: that table has the name."""
    first = passage[0]
    if first.label == Kind.TEXT and any(first.item < table < passage[1].item for table in tables):
        return None
    titles = [first] if first.is_prose else [field for field in passage if field.role == "title"]
    short = (title for title in titles if title.value.text.count(" ") < MAX_TITLE_WORDS)
    return min(short, key=lambda title: counts[title.value.text], default=None)  # many milestones share a "Project"
