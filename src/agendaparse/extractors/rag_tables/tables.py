"""Find the RAG tables and the tables of totals in a paper, with their titles."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from agendaparse.document import Block, Item, Table
from agendaparse.extractors.rag_tables.boxes import MAX_FORM_ROWS, Unfolded, join_boxes, unfold, with_title
from agendaparse.extractors.rag_tables.continuation import TableParts, has_stated_status, with_insets_last
from agendaparse.extractors.rag_tables.legend import Key, is_key_strip
from agendaparse.extractors.rag_tables.objections import is_one_scale
from agendaparse.extractors.rag_tables.rows import CONTINUED, find_header, names_columns
from agendaparse.extractors.rag_tables.sections import split_at_key, split_at_new_headers
from agendaparse.extractors.rag_tables.status_counts import Totals, read_totals
from agendaparse.extractors.rag_tables.structure import (
    RagStructure,
    box_structure,
    read_structure,
    structure_with_status,
)
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.meetings.bodies import is_committee
from agendaparse.grammar.reports.headings import heading_kind
from agendaparse.grammar.tables.columns import column_role, names_subject
from agendaparse.grammar.tables.stated import heading_status
from agendaparse.grammar.tables.status import rag_grade, read_status
from agendaparse.grammar.tables.status_keys import KEY_HEADING
from agendaparse.split import Paper

_CAPTION = regex.compile(r"(?:table|tabl)\s+\d", regex.IGNORECASE)
_STAMP = regex.compile(r"(?:agenda item|page|tudalen|eitem)\s*\d*\w?|\d{1,3}|", regex.IGNORECASE)
_CONTINUED_ENDINGS = ("continued", "contd", "cont'd", "parhad")
_CLOSING_SECTIONS = ("background_papers", "contacts")
_BOX_LABELS = ("status", "rag", "rating", "target")
_FOOTNOTE = regex.compile(r"[⁰¹²³⁴-⁹*†]")
_AS_AT = regex.compile(r"(?:position |status )?(?:as )?(?:at|of|on)\b", regex.IGNORECASE)

MAX_HEADING = 25  # words
MAX_DATE_HEADING = 60  # characters of a heading that only gives a date
MAX_FURNITURE_BLOCKS, MAX_FURNITURE_WORDS = 4, 10  # between two parts of a converted table
MAX_INTERRUPTIONS = 3  # tables to look back over for the RAG table that a part continues
NEAREST_HEADINGS = 30  # headings above a table that are searched for its title and period


@dataclass
class FoundRagTable:
    """A RAG table in its paper.

    Attributes:
        structure: Its columns and rows.
        headings: The headings above it, nearest first.
        parts: The tables and paragraphs that it was joined from.
        is_prose: Whether its statuses are stated in headings or sentences.
    """

    structure: RagStructure
    headings: list[Block]
    parts: Sequence[Item]
    is_prose: bool = False

    def title(self, paper: Paper) -> tuple[str | None, Block | None]:
        """Its title, and the heading that it comes from if that is outside the table.

        A caption across the columns comes first, then a first header that names the set, then the nearest heading.
        """
        header = self.structure.header
        if header.captions:
            return CONTINUED.sub("", header.captions[-1]), None
        nearest = next((block for block in self.headings if block.label or not _is_front_matter(block.text)), None)
        if nearest is not None and heading_kind(nearest.text) in _CLOSING_SECTIONS:
            nearest = None  # the table is attached after the report
        first = next(filter(None, header.columns), "")
        heads_titles = first == header.columns[self.structure.fields["title"]] and column_role(first) != "ref"
        if heads_titles and names_subject(first) and (" " in first or nearest is None):
            return first, None
        return (CONTINUED.sub("", nearest.text), nearest) if nearest is not None else (paper.title, None)


@dataclass
class _TableGroup:
    """A table with the later parts that continue it, before it is known to be a RAG table."""

    table: Table
    structure: RagStructure | None
    headings: list[Block]
    above: Block | None = None  # the heading since the table before
    follows_table: bool = False  # with no text between them
    parts: TableParts | None = None  # made when another table follows directly
    boxes: list[tuple[Table, Unfolded]] = field(default_factory=list)


def find_tables(items: Sequence[Item], key: Key) -> list[FoundRagTable | Totals]:
    """The RAG tables and the printed totals among a paper's blocks and tables, in order."""
    found: list[FoundRagTable | Totals] = []
    candidates = _candidates(items, key)
    _rate_by_headings(candidates, key)
    readings = [_read_whole(candidate, key) for candidate in candidates]
    by_header = {
        find_header(candidate.table).columns: structure
        for candidate, (whole, _) in zip(candidates, readings, strict=True)
        if (structure := whole or candidate.structure) and not structure.boxed
    }
    for candidate, (whole, all_parts) in zip(candidates, readings, strict=True):
        structure, parts = whole, all_parts
        if structure is None and by_header:
            joined = candidate.parts.joined() if candidate.parts else candidate.table
            structure = _read_like_neighbour(joined, by_header, key)
        if structure is None and candidate.structure is not None:  # the later parts were another table after all
            structure, parts = candidate.structure, [candidate.table]
        if structure is not None:
            found.append(FoundRagTable(structure, candidate.headings, parts))
        else:
            found.extend(totals for part in parts for totals in read_totals(part))
    rest = [t for t in found if isinstance(t, Totals) or not is_one_scale(t.structure.status, t.structure.columns)]
    return rest if len(found) - len(rest) > 1 else found  # a table of bands for each criterion


def _read_whole(candidate: _TableGroup, key: Key) -> tuple[RagStructure | None, list[Table]]:
    """The structure of all the parts or boxes of a table together, and those parts."""
    boxes = [box for _, box in candidate.boxes]
    if len(boxes) > 1 or any("target" in map(column_role, header.columns) for header, _ in boxes):
        return box_structure(*join_boxes(boxes), key), [table for table, _ in candidate.boxes]
    if candidate.parts is not None and len(candidate.parts.parts) > 1:
        return read_structure(candidate.parts.joined(), key), candidate.parts.parts
    return candidate.structure, [candidate.table]


def _rate_by_headings(candidates: Sequence[_TableGroup], key: Key) -> None:
    """Read the tables whose heading is their status, and the others of their series, which have the same headers."""
    unrated = [one for one in candidates if one.structure is None and not one.boxes]
    stated = [(one, _status_above(one)) for one in unrated]
    if not _are_ratings({status for _, status in stated}):
        return
    series = Counter(find_header(one.table).columns for one, status in stated if status)
    previous = ""
    for one, status in stated:
        header = find_header(one.table)
        is_continued = one.follows_table and not header.captions and header.columns in series
        previous = status or (previous if is_continued else "")
        if previous or series[header.columns] > 1:
            one.structure = structure_with_status(one.table, previous, key)


def _status_above(candidate: _TableGroup) -> str:
    """The status words in a table's caption row or heading; empty if there are none."""
    names = [row[0].text for row in candidate.table.rows[:1] if len(row) == 1]
    if candidate.above:
        names.append(candidate.above.text)
    return next(filter(None, map(heading_status, names)), "")


def _are_ratings(words: set[str]) -> bool:
    """Whether the statuses in some headings rate. "Green projects" or "Overdue actions" alone is only a subject."""
    if any(rag_grade(text) and text.lower() != "green" for text in words):
        return True
    statuses = {word.status for word in map(read_status, words) if word and word.status}
    return len(statuses) > 1 and not statuses.isdisjoint(("red", "amber"))


def _read_like_neighbour(
    table: Table, by_header: Mapping[tuple[str, ...], RagStructure], key: Key
) -> RagStructure | None:
    """Read a table that shows too little by itself ("In progress" in every row), if a RAG table has its headers."""
    neighbour = by_header.get(find_header(table).columns)
    if neighbour is None or not (header := neighbour.status.header):
        return None
    structure = read_structure(table, replace(key, status_headers=frozenset({header})))
    if structure is None:
        return None
    has_words = column_role(header) == "status" and structure.status.is_text
    return (
        structure if has_words or any(one.status not in (None, "grey") for one in structure.status.readings) else None
    )


def _candidates(items: Sequence[Item], key: Key) -> list[_TableGroup]:
    """Group the tables of a paper: consecutive boxes under one heading, and the parts of a continued table."""
    candidates: list[_TableGroup] = []
    headings: list[Block] = []  # nearest first
    outer = headings  # the same without the nearest
    between: list[Block] = []  # the text since the last table
    last_boxes: _TableGroup | None = None
    for item in _with_tables_split(items):
        if isinstance(item, Block):
            if not _is_stray(item, headings):
                between.append(item)
                if is_heading(item):
                    outer, headings = headings, [item, *headings[:NEAREST_HEADINGS]]
            continue
        above = next(filter(is_heading, reversed(between)), None)
        structure = read_structure(item, key, above)
        if (box := _as_box(item, structure, above)) is not None:
            headings = (
                outer
                if any(b is above for row in box[1][:1] for cell in row.cells.values() for b in cell.blocks)
                else headings
            )
            if last_boxes is None or last_boxes.headings is not headings:
                candidates.append(last_boxes := _TableGroup(item, structure, headings))
            last_boxes.boxes.append((item, box))
        else:
            continued = bool(candidates) and _continue(candidates[-1], item, between, key)
            is_headed = structure is not None and any(structure.header.columns)
            if not continued and (is_headed or not _resume(candidates, item, headings, key)):
                candidates.append(_TableGroup(item, structure, headings, above, follows_table=not between))
        between = []
    return candidates


def _as_box(table: Table, structure: RagStructure | None, above: Block | None) -> Unfolded | None:
    """The rows of a table that is a box. One without a grade, or without a title of its own, counts among others."""
    if structure is not None:
        return (structure.header, structure.rows) if structure.boxed else None
    if len(table.rows) > MAX_FORM_ROWS or not any(
        cell.text.lower().rstrip(":").endswith(_BOX_LABELS) for cell in table.cells
    ):
        return None
    box = unfold(table)
    is_titled = box is not None and (0 in box[1][0].cells or "title" in map(column_role, box[0].columns))
    return box if is_titled or above is None else unfold(with_title(table, above))


def _with_tables_split(items: Sequence[Item]) -> Iterator[Item]:
    for item in with_insets_last(items):
        yield from split_at_new_headers(split_at_key(item)[0]) if isinstance(item, Table) else (item,)


def _start_parts(table: Table, structure: RagStructure | None, key: Key) -> TableParts | None:
    """Collect later parts for a RAG table, and for a header with a status column whose rows may all follow."""
    if structure is not None:
        return TableParts(table, find_header(table), structure.fields["status"], key)
    headers = (cell for row in table.rows[:3] if len(row) > 1 and names_columns(row) for cell in row)
    status = next((cell.column for cell in headers if column_role(cell.text) == "status"), None)
    if status is None and has_stated_status(table):
        status = table.width
    return TableParts(table, find_header(table), status, key) if status is not None else None


def _continue(candidate: _TableGroup, table: Table, between: Sequence[Block], key: Key) -> bool:
    """Append a table to the one before it if at most a group heading separates them and their columns agree."""
    if table.method == "source" and len(between) <= MAX_FURNITURE_BLOCKS:
        between = [block for block in between if not _could_be_furniture(block)]
    if candidate.boxes or len(between) > 1 or not all(map(_is_group_heading, between)):
        return False
    candidate.parts = candidate.parts or _start_parts(candidate.table, candidate.structure, key)
    if candidate.parts is None or read_totals(table) or is_key_strip(table):
        return False
    return candidate.parts.add(table, between[0] if between else None)


def _resume(candidates: Sequence[_TableGroup], table: Table, headings: list[Block], key: Key) -> bool:
    """Append a headerless table to a RAG table shortly before it, across a note, a chart or a page that was misread."""
    last = next((one for one in reversed(candidates[-MAX_INTERRUPTIONS:]) if one.structure is not None), None)
    if last is None or last.headings is not headings or len(table.rows) < 2 or table.box is None:
        return False
    return table.width == last.table.width and _continue(last, table, [], key)


def _could_be_furniture(block: Block) -> bool:
    """Whether a block may be a header or footer that a converter left in the text: a short, plain phrase."""
    return block.word_count <= MAX_FURNITURE_WORDS and not block.text.endswith((".", ":")) and not is_heading(block)


def _is_group_heading(block: Block) -> bool:
    return is_heading(block) and not KEY_HEADING.match(block.text) and not _CAPTION.match(block.text)


def _is_stray(block: Block, headings: Sequence[Block]) -> bool:
    """Whether a block may interrupt a table: a page stamp, a footnote, or a heading repeated on a later page."""
    if block.text[-16:].removesuffix(")").lower().endswith(_CONTINUED_ENDINGS):
        return True
    if (block.word_count <= 3 and _STAMP.fullmatch(block.text)) or _FOOTNOTE.match(block.label or block.text):
        return True
    return bool(headings) and block.text == headings[0].text and block.first_page != headings[0].first_page


def is_heading(block: Block) -> bool:
    """Whether a block is a heading, by its tag, its style or the word "Table"."""
    if not block.text:
        return False
    strong = (block.bold or block.underlined) and block.kind == "paragraph" and not block.text.endswith((".", ";", ","))
    is_marked = block.kind == "heading" or strong or _CAPTION.match(block.text) is not None
    return is_marked and len(block.text.split()) <= MAX_HEADING


def _is_front_matter(text: str) -> bool:
    """Whether a heading only gives a date, names a committee or introduces the key."""
    dates = find_dates(text) if len(text) < MAX_DATE_HEADING else []
    if len(dates) == 1:
        around = _AS_AT.sub("", text[: dates[0].start]) + text[dates[0].end :]
        if not any(map(str.isalpha, around)):
            return True
    return is_committee(text) or KEY_HEADING.match(text) is not None
