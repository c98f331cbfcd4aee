"""Blocks and tables from the structure tree of a tagged PDF."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from itertools import groupby

from agendaparse.document import Block, BlockKind, Item, Line, Run, Segment, Table, Tag
from agendaparse.layout.block_builder import make_block
from agendaparse.layout.blocks import LABEL_REACH, blocks_from_lines
from agendaparse.layout.breaks import had_room
from agendaparse.layout.labels import split_label
from agendaparse.layout.lines import SAME_BASELINE, lines_of
from agendaparse.layout.margins import size_of

RunsAt = Callable[[int, int], Sequence[Run]]
TableMaker = Callable[[Tag], Table | None]
Paged = tuple[int, Run]

HEADINGS = {"H": 1, "Title": 1, **{f"H{n}": n for n in range(1, 10)}}
SHORT_LINE = 220.0  # points of a line that no margin broke
SMALLER = 1.5  # points by which the type of a title is larger than that of the lines tagged with it
BLOCKS = frozenset({"P", "Caption", "Note", "BlockQuote", "TOCI", "FENote", "BibEntry", "Code", *HEADINGS})
# Inline elements: their words belong to the block around them.
INLINE = frozenset(
    {"Link", "Reference", "Quote", "Annot", "Em", "Strong", "Sub", "Ruby", "Form", "Figure", "Formula", "Lbl"}
)


class TagFlow:
    """Walks the structure tree into items; `used` holds the runs they took (by identity), `tabled` those of tables."""

    def __init__(self, runs_at: RunsAt, make_table: TableMaker) -> None:
        """Take a lookup of runs by page and marked-content id, and a function that builds tables."""
        self._runs_at = runs_at
        self._make_table = make_table
        self.used: set[int] = set()
        self.tabled: set[int] = set()

    def items(self, roots: Sequence[Tag]) -> Iterator[Item]:
        """Items of the trees in their order."""
        for root in roots:
            yield from self._walk(root, 0)

    def _walk(self, tag: Tag, nesting: int) -> Iterator[Item]:
        if tag.role == "Table":
            table = self._make_table(tag)
            if table is not None:
                runs = {id(run) for leaf in tag.leaves() for run in self._runs_at(*leaf)}
                self.used |= runs
                self.tabled |= runs
                yield table
            else:  # a wrapper: its nested tables are read; fragments of a spreadsheet are left to geometry
                for nested in tables_in(tag):
                    yield from self._walk(nested, nesting)
        elif tag.role == "LI":
            yield from self._list_item(tag, nesting)
        elif tag.role in BLOCKS or tag.role in INLINE:
            yield from self._block(tag, nesting)
        elif any(not isinstance(c, Tag) for c in tag.children):
            # Text directly between paragraphs, as in a section or the document itself, keep their place.
            for bare, members in groupby(tag.children, key=lambda c: not isinstance(c, Tag) or c.role in INLINE):
                if bare:
                    yield from self._block(Tag(tag.role, list(members)), nesting)
                else:
                    for child in members:
                        if isinstance(child, Tag):
                            yield from self._walk(child, nesting + (tag.role == "L"))
        else:
            for child in tag.children:
                if isinstance(child, Tag):
                    yield from self._walk(child, nesting + (tag.role == "L"))

    def _list_item(self, tag: Tag, nesting: int) -> Iterator[Item]:
        """The label and the first paragraph of the body make one block; the rest follow it."""
        labels: list[Paged] = []
        body: list[Paged] = []
        later: list[Tag] = []
        for child in tag.children:
            if not isinstance(child, Tag):
                body.extend(self._leaf(child))
            elif child.role == "Lbl":
                labels.extend(self._own_runs(child))
            elif child.role == "LBody":
                self._split_body(child, body, later)
            else:
                later.append(child)
        label = " ".join(run.text.strip() for _, run in labels if run.text.strip() and not run.struck) or None
        block = self._made([*labels, *body], "list_item", max(nesting, 1), "LI", label)
        if block is not None:
            yield block
        for child in later:
            yield from self._walk(child, nesting)

    def _split_body(self, body: Tag, runs: list[Paged], later: list[Tag]) -> None:
        for child in body.children:
            if not isinstance(child, Tag):
                runs.extend(self._leaf(child))
            elif child.role in INLINE or (child.role in BLOCKS and not runs and not later):
                runs.extend(self._own_runs(child))
                later.extend(_nested(child))
            else:
                later.append(child)

    def _block(self, tag: Tag, nesting: int) -> Iterator[Item]:
        kind: BlockKind = "heading" if tag.role in HEADINGS else "paragraph"
        block = self._made(self._own_runs(tag), kind, HEADINGS.get(tag.role, 0), tag.role, None)
        if block is not None:
            yield from _split_paragraph(block)
        for child in _nested(tag):
            yield from self._walk(child, nesting)

    def _own_runs(self, tag: Tag) -> list[Paged]:
        """Runs of an element and of the inline elements in it, with their pages."""
        runs: list[Paged] = []
        for child in tag.children:
            if not isinstance(child, Tag):
                runs.extend(self._leaf(child))
            elif child.role in INLINE:
                runs.extend(self._own_runs(child))
        return runs

    def _leaf(self, leaf: tuple[int, int]) -> Iterator[Paged]:
        page, mark = leaf
        return ((page, run) for run in self._runs_at(page, mark))

    def _made(self, runs: list[Paged], kind: BlockKind, level: int, role: str, label: str | None) -> Block | None:
        fresh = {id(run): (page, run) for page, run in runs if id(run) not in self.used}  # a leaf may be named twice
        if not fresh:
            return None
        self.used.update(fresh)
        lines: list[Line] = []
        for page, group in groupby(fresh.values(), key=lambda paged: paged[0]):
            members = [run for _, run in group]
            lines.extend(lines_of(members, page))
            lines.extend(turned_lines(members, page))
        return make_block(lines, label=label, kind=kind, level=level, tag=role)


def _split_paragraph(block: Block) -> list[Block]:
    """Split what was tagged as one paragraph: a title over smaller or plain text, or a list typed with line breaks."""
    lines = block.lines
    if len(lines) < 2 or block.struck or not _has_several_paragraphs(lines):
        return [block]
    parts: list[Block] = []
    for page, members in groupby(lines, key=lambda line: line.page):
        parts.extend(blocks_from_lines(list(members), page))
    return [
        make_block(
            part.lines, kind=block.kind if i == 0 else "paragraph", level=block.level if i == 0 else 0, tag=block.tag
        )
        for i, part in enumerate(parts)
    ]


def _has_several_paragraphs(lines: Sequence[Line]) -> bool:
    """Whether the type changes between lines, several lines are numbered, or a later line is a numbered title."""
    if max(len(line.segments) for line in lines) > 2:  # columns
        return False
    weights = [{run.style.bold for run in line.runs if run.text.strip()} for line in lines]
    turn = next((at for at, weight in enumerate(weights) if weight != weights[0]), 0)
    heavy = turn > 0 and max(map(len, weights)) == 1
    if heavy and lines[turn - 1].box.width > SHORT_LINE:  # else a margin may have broken it
        heavy = had_room(lines[turn - 1], lines[turn], max(line.box.x1 for line in lines))
    sizes = [size_of(line.segments[-1]) for line in lines]
    points = sum(map(_is_numbered, lines))
    titled = any(True in weight and _is_numbered(line) for weight, line in zip(weights[1:], lines[1:], strict=True))
    return heavy or titled or max(sizes) - min(sizes) > SMALLER or points > 1


def _is_numbered(line: Line) -> bool:
    return (split_label(line.text)[0] or " ")[-1] in ".)"


def join_labels(items: Sequence[Item]) -> list[Item]:
    """Join labels that are tagged separately to the paragraph beside them.

    Typesetters that lay lists out as grids tag the label and the text as two elements.
    """
    joined: list[Item] = []
    for item in items:
        last = joined[-1] if joined else None
        if isinstance(last, Block) and isinstance(item, Block) and _is_label_of(last, item):
            first, *others = item.lines
            line = Line(first.page, [*last.lines[0].segments, *first.segments])
            joined[-1] = make_block(
                [line, *others], label=last.label, kind=item.kind, level=max(last.level, item.level), tag=item.tag
            )
        else:
            joined.append(item)
    return joined


def _is_label_of(label: Block, block: Block) -> bool:
    if not label.label or label.text or label.struck or len(label.lines) != 1:
        return False
    if block.label or not block.lines or label.lines[0].page != block.lines[0].page:
        return False
    left, right = label.lines[0].segments[-1], block.lines[0].segments[0]
    size = right.runs[0].style.size
    on_one_line = abs(left.runs[0].baseline - right.runs[0].baseline) <= SAME_BASELINE * size
    return on_one_line and 0 < right.box.x0 - left.box.x1 <= LABEL_REACH


def tables_in(tag: Tag) -> Iterator[Tag]:
    """The outermost tables inside an element."""
    for child in tag.children:
        if isinstance(child, Tag):
            if child.role == "Table":
                yield child
            else:
                yield from tables_in(child)


def turned_lines(runs: Sequence[Run], page: int) -> list[Line]:
    """One line for each run that is turned by 90 or 270 degrees, so that its words are not lost."""
    return [Line(page, [Segment(run.text.strip(), run.box, [run])]) for run in runs if run.rotation in (90, 270)]


def _nested(tag: Tag) -> list[Tag]:
    """The block-level elements inside a block, which follow it in reading order."""
    nested: list[Tag] = []
    for child in tag.children:
        if isinstance(child, Tag):
            nested.extend(_nested(child) if child.role in INLINE else [child])
    return nested
