"""What the blocks of a document were taken for, what decided it, and which fields of the result hold their words."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import cached_property
from itertools import cycle
from textwrap import fill, shorten
from typing import NamedTuple

from agendaparse.api import gather
from agendaparse.display.fields import Fields
from agendaparse.display.picture import Mark
from agendaparse.document import Block, DocumentLayout, PageLayout
from agendaparse.document.texts import blocks_in
from agendaparse.errors import UsageError
from agendaparse.extractors.rag import cell_roles
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import attendance_label
from agendaparse.grammar.debates.decisions import opening_cue
from agendaparse.grammar.meetings.paper_words import signs_in
from agendaparse.grammar.reports.headings import read_heading
from agendaparse.layout.tables import stitch
from agendaparse.models import Section
from agendaparse.roles.papers.kinds import kinds_of, told_by

WIDTH = 110  # letters of a line
SIGNS = 5  # signs for a paper's kind that are told, and as many against it
LEAST = 0.3  # weight of a sign that is told
FIELDS = 2  # fields that are told of a block among others
PALETTE = (
    "#1f6fb2", "#d95f02", "#1b9e77", "#7570b3", "#c71585", "#66a61e", "#8b5a2b", "#17a2b8", "#5f6368", "#b8860b",
)  # fmt: skip
NOWHERE = "in no field"

_INDEX = regex.compile(r"\[[^\]]*\]")
_WORD = regex.compile(r"[^\W_]+")


class Taken(NamedTuple):
    """A block, its number on its page from 1, and the fields that hold its words."""

    number: int
    page: int | None
    block: Block
    fields: list[str]

    @property
    def name(self) -> str:
        """What it was taken for: its role, else the field that tells most of it."""
        role = self.block.role
        return role.name if role is not None else _INDEX.sub("", self.fields[0]) if self.fields else NOWHERE


class Roles:
    """What became of each block of a document."""

    def __init__(self, laid: DocumentLayout) -> None:
        """Read the document to the end, by which every block gets its role."""
        self._laid = laid
        self._pack = gather(laid)
        if self._pack.rag_tables:
            self._label_rag_cells()

    def _label_rag_cells(self) -> None:
        """Give the cells of RAG tables their roles, which extraction does not record."""
        items = [item for page in self._laid.pages for item in page.items]
        roles = cell_roles(stitch(items))
        for block in blocks_in(items):
            block.role = block.role or roles.get(id(block))

    @cached_property
    def _fields(self) -> Fields:
        return Fields(self._pack)

    def on(self, page: int | None) -> list[Taken]:
        """The blocks of a page in reading order; of a source without pages all of them."""
        blocks = (block for one in self._laid.pages for block in blocks_in(one.items))
        found = (block for block in blocks if page is None or page in block.pages)
        return [Taken(number, page, block, self._fields.of(block)) for number, block in enumerate(found, 1)]

    def text(self, page: int | None) -> str:
        """Every block of a page with its role, what decided it, and where its words are now."""
        lines = [self._paper(section) for section in self._sections(page)]
        for taken in self.on(page):
            role, block = taken.block.role, taken.block
            lines.append(f"{taken.number:>4}  {role.name if role else _kind(block):<16} {_text(block, WIDTH - 24)}")
            if role is not None:
                lines.append(f"{'':6}why   {_reason(taken)}")
            fields = _gathered(taken.fields)
            more = f" and {len(fields) - FIELDS} more" if len(fields) > FIELDS else ""
            lines.append(f"{'':6}read  {', '.join(fields[:FIELDS]) or NOWHERE}{more}")
        return "\n".join(lines)

    def explain(self, page: int | None, wanted: str) -> str:
        """All that is known of one block.

        Args:
            page: Its page; None to look in the whole document.
            wanted: Its number on the page, words of it, or a field of the result that holds it.

        Raises:
            UsageError: There is no such block.
        """
        found = self._find(page, wanted)
        if not found:
            raise UsageError(
                f"No block {wanted!r} was read{f' on page {page}' if page else ''}.",
                remedy="`--roles --text` lists the blocks of a page with their numbers; words must stand in one block.",
            )
        taken = found[0]
        text = "\n".join(_wrapped(name, said) for name, said in self._facts(taken))
        others = ", ".join(f"{one.number} of page {one.page}" if one.page else str(one.number) for one in found[1:8])
        return f"{text}\nalso      {others} hold these words" if others else text

    def _find(self, page: int | None, wanted: str) -> list[Taken]:
        if wanted.isdecimal():
            number = int(wanted)
            return self.on(page or (1 if self._laid.paged else None))[max(number - 1, 0) : number]
        words = f" {' '.join(_WORD.findall(wanted.casefold()))} "
        pages = [page] if page or not self._laid.paged else [one.number for one in self._laid.pages]
        blocks = [taken for number in pages for taken in self.on(number)]
        holding = [taken for taken in blocks if wanted in taken.fields]
        if holding:
            return sorted(holding, key=lambda taken: taken.fields.index(wanted))
        return [one for one in blocks if words in f" {' '.join(_WORD.findall(_text(one.block).casefold()))} "]

    def _facts(self, taken: Taken) -> Iterator[tuple[str, str]]:
        block = taken.block
        yield "block", f"{taken.number}{f' of page {taken.page}' if taken.page else ''}"
        yield "text", _text(block)
        yield "role", f"{block.role.name}: {_reason(taken)}" if block.role else "none was given: read as running text"
        yield from (("read as", field) for field in _gathered(taken.fields) or [NOWHERE])
        yield "set as", _look(block)
        yield "words", "; ".join(_words(block)) or "no vocabulary knows them"
        around = self.on(taken.page)[max(taken.number - 2, 0) : taken.number + 1]
        for other in around:
            if other.number != taken.number:
                yield "above" if other.number < taken.number else "below", f"{other.name}: {_text(other.block, 80)}"
        for section in self._sections(taken.page):
            yield "paper", self._paper(section)
        pages = {place for place, _ in block.where}
        for doubt in self._pack.diagnostics:
            if any(place.page in pages for place in doubt.where) and taken.page:
                yield "doubt", f"{doubt.code}: {doubt.message}"

    def _sections(self, page: int | None) -> list[Section]:
        """The papers that a page belongs to."""
        if page is None:
            return list(self._pack.sections)
        return [one for one in self._pack.sections if (one.first_page or 0) <= page <= (one.last_page or 0)]

    def _paper(self, section: Section) -> str:
        """What kind a paper was taken for, and what speaks for it."""
        name = section.kind.replace("_", " ")
        last = f" to {section.last_page}" if section.last_page != section.first_page else ""
        where = f"sheet {section.first_page}{last}: " if section.first_page else ""
        pages = [page for page in self._laid.pages if page.items and self._holds(section, page)]
        if not pages or (section.first_page is None and len(self._pack.sections) > 1):
            return f"{where}{name}"
        outlined = section.title and any(section.title in entry.title for entry in self._laid.source.outline)
        title = section.title if outlined else None
        first = pages[0] is next(page for page in self._laid.pages if page.items)
        ranked = kinds_of(pages, first=first, title=title)
        likeliest, share = ranked[0]
        if section.kind != likeliest:
            said = f"its words alone say {likeliest.replace('_', ' ')} to {share:.0%}"
            return f"{where}{name}, by its title or place; {said}"
        other = ranked[1][0] if len(ranked) > 1 else likeliest
        told = told_by(section.kind, other, pages, first=first, title=title)
        signs = [", ".join([sign for sign, weight in told if weight * side > LEAST][:SIGNS]) for side in (1, -1)]
        return (
            f"{where}{name}; its words say so to {share:.0%} (for it: {signs[0] or 'nothing'}; "
            f"for {other.replace('_', ' ')}: {signs[1] or 'nothing'})"
        )

    def _holds(self, section: Section, page: PageLayout) -> bool:
        return section.first_page is None or section.first_page <= page.number <= (section.last_page or 0)


def role_marks(blocks: Sequence[Taken]) -> tuple[list[Mark], dict[str, str]]:
    """The numbered boxes of a page's blocks, and a colour for each thing that they were taken for."""
    names = dict.fromkeys(taken.name for taken in blocks)
    colours = dict(zip(names, cycle(PALETTE), strict=False))
    marks = [
        (taken.name, box, str(taken.number))
        for taken in blocks
        for page, box in taken.block.where
        if page == taken.page and box is not None
    ]
    return marks, colours | ({NOWHERE: "#d93025"} if NOWHERE in names else {})


def _wrapped(name: str, said: str) -> str:
    return fill(said, WIDTH, initial_indent=f"{name:<9} ", subsequent_indent=" " * 10)


def _gathered(fields: list[str]) -> list[str]:
    """The same field of several records told once."""
    alike: dict[str, list[str]] = {}
    for field in fields:
        alike.setdefault(_INDEX.sub("", field), []).append(field)
    return [f"{one[0]} (and of {len(one) - 1} more)" if len(one) > 1 else one[0] for one in alike.values()]


def _reason(taken: Taken) -> str:
    role = taken.block.role
    if role is None:
        return ""
    return f"{role.reason or 'not said'}{f'; else {role.runner_up}' if role.runner_up else ''}"


def _kind(block: Block) -> str:
    return block.kind.replace("_", " ")


def _text(block: Block, width: int | None = None) -> str:
    return shorten(block.full_text, width, placeholder=" …") if width else " ".join(block.full_text.split())


def _look(block: Block) -> str:
    """How a block is set, in words."""
    names = ("bold", "italic", "underlined", "capitals", "centred")
    set_so = [name for name in names if getattr(block, name)]
    style = [f"{block.style.font} {block.style.size:g}"] if block.style else []
    witness = f"tag {block.tag}" if block.tag else "its look"
    place = [f"{block.indent:.0f} points from the left"] if block.lines else []
    return f"{_kind(block)} by {witness}: {', '.join([*style, *set_so, *place]) or 'nothing known'}"


def _words(block: Block) -> Iterator[str]:
    """What the vocabularies say of a text."""
    apart = block.kind == "heading" or block.bold
    if (label := attendance_label(block.text)) is not None:
        yield f"label of attendance ({label[0]})"
    if (formula := opening_cue(block.text, set_apart=apart)) is not None:
        yield f"opens a decision ({block.text[: formula.end].strip()!r})"
    if (heading := read_heading(block.text.partition(":")[0])) is not None:
        yield f"heads {heading.kind.replace('_', ' ')} of a report"
    if signs := dict.fromkeys(signs_in(block.text)):
        yield f"signs of a paper: {', '.join(signs)}"
