"""Find the RAG tables and the tables of totals in a paper, with their titles."""

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from agendaparse.document import Block, Item, Table
from agendaparse.extractors.rag_tables.columns import RagColumn
from agendaparse.extractors.rag_tables.continuation import TableParts, has_stated_status, with_insets_last
from agendaparse.extractors.rag_tables.legend import Key, key_strip
from agendaparse.extractors.rag_tables.objections import Objection, is_one_scale
from agendaparse.extractors.rag_tables.rows import names_columns, rag_header
from agendaparse.extractors.rag_tables.sections import split_at_key, split_at_new_headers
from agendaparse.extractors.rag_tables.status_counts import Totals, read_totals
from agendaparse.extractors.rag_tables.structure import (
    RagStructure,
    read_structure,
    structure_or_objection,
    structure_with_status,
)
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.continued import CONTINUED
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.furniture.titles import mentions_issuer
from agendaparse.grammar.meetings.bodies import is_committee
from agendaparse.grammar.numbers.pages import STAMP_WORDS
from agendaparse.grammar.reports.headings import heading_kind
from agendaparse.grammar.reports.labels import read_label
from agendaparse.grammar.reports.title_lines import line_kind
from agendaparse.grammar.sentences import has_finite_verb, refers_below
from agendaparse.grammar.tables.columns import column_role, names_subject
from agendaparse.grammar.tables.stated import heading_status
from agendaparse.grammar.tables.status import rag_grade, read_status
from agendaparse.grammar.tables.status_keys import KEY_HEADING
from agendaparse.grammar.values import has_digits
from agendaparse.split import Paper

_CAPTION = regex.compile(r"(?:table|tabl)\s+\d", regex.IGNORECASE)
_STAMP = regex.compile(rf"{STAMP_WORDS}\s*\d*\w?|\d{{1,3}}|", regex.IGNORECASE)
_CONTINUED_ENDINGS = ("continued", "contd", "cont'd", "parhad")
_CLOSING_SECTIONS = ("background_papers", "contacts")
_KINDS_OF_TABLE = ("scorecard", "dashboard", "tracker")  # "Harbour Scorecard" has the form of a name
_TO_READER = regex.compile(r"(?:Dear|Please|See|Continued|\p{L}+ed (?:by|on|at|as|every))\b")  # "Prepared by"
_FOOTNOTE = regex.compile(r"[⁰¹²³⁴-⁹*†]")
_ANNOUNCES_RATINGS = regex.compile(r"\b(?:b?rag|status|ratings?|progress|performance)\b", regex.IGNORECASE)
_AS_AT = regex.compile(r"(?:position |status )?(?:as )?(?:at|of|on)\b", regex.IGNORECASE)

MAX_HEADING = 25  # words
MAX_DATE_HEADING = 60  # characters of a heading that only gives a date
MAX_FURNITURE_BLOCKS = 4  # between two parts of a converted table
MAX_FURNITURE_WORDS = 10  # in each such block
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
        above: The paragraph directly above it, or None.
    """

    structure: RagStructure
    headings: list[Block]
    parts: Sequence[Item]
    is_prose: bool = False
    above: Block | None = None

    @property
    def is_given(self) -> bool:
        """Whether another library read it. The tables around it may then be from anywhere."""
        return any(isinstance(part, Table) and part.given for part in self.parts)

    @property
    def from_picture(self) -> bool:
        """Whether OCR read any of its cells in a pasted picture."""
        return any(cell.from_picture for part in self.parts if isinstance(part, Table) for cell in part.cells)

    def title(self, paper: Paper) -> tuple[str | None, Block | None]:
        """Its title, and the heading that it comes from if that is outside the table.

        A caption across the columns comes first, then a first header that names the set, then the nearest heading.
        Where that is missing or heads something else, a plain line above the table may be its title.
        """
        header = self.structure.header
        if header.captions:
            return CONTINUED.sub("", header.captions[-1]), None
        nearest = next((block for block in self.headings if block.label or not _is_front_matter(block.text)), None)
        is_attached = nearest is not None and self._is_attached_after(nearest, paper)
        if is_attached:
            nearest = None
        first = next(filter(None, header.columns), "")
        heads_titles = first == header.columns[self.structure.fields["title"]] and column_role(first) != "ref"
        if heads_titles and names_subject(first) and (" " in first or nearest is None):
            return first, None
        if nearest is None and self.is_given:
            return None, None
        if nearest is None and (is_attached or paper.title is None) and self.above and _is_title_line(self.above):
            nearest = self.above
        return (CONTINUED.sub("", nearest.text), nearest) if nearest is not None else (paper.title, None)

    def _is_attached_after(self, heading: Block, paper: Paper) -> bool:
        """Whether it only follows a report's last section. A table that tracks recommendations belongs under them."""
        kind = heading_kind(heading.text)
        if kind in ("recommendations", "reason") and paper.kind == "report":
            return not any("recommendation" in column.lower() for column in self.structure.header.columns)
        return kind in _CLOSING_SECTIONS


Found = FoundRagTable | Totals


@dataclass
class _TableGroup:
    """A table with the later parts that continue it, before it is known to be a RAG table."""

    index: int  # among the paper's items
    table: Table
    reading: RagStructure | Objection
    headings: list[Block]
    between: list[Block]  # the text since the table before
    parts: TableParts | None = None  # made when another table follows directly
    later: list[_TableGroup] = field(default_factory=list)  # those parts, as tables of their own

    @property
    def above(self) -> Block | None:
        """The paragraph directly above it, unless that is the only text of a part of a report."""
        if len(self.between) > 1 and is_heading(self.between[-2]) and heading_kind(self.between[-2].text):
            return None
        return self.between[-1] if self.between else None

    @property
    def structure(self) -> RagStructure | None:
        """Its structure, if it is a RAG table without its later parts."""
        return self.reading if isinstance(self.reading, RagStructure) else None


def find_tables(items: Sequence[Item], key: Key, in_cards: Collection[int]) -> list[tuple[int, Found]]:
    """The RAG tables and the printed totals among the items that are not `in_cards`, each with its index."""
    candidates = [group for joined in _candidates(items, key, in_cards) for group in _separated(joined, key)]
    _rate_by_headings(candidates, key)
    joined = [group.parts.joined() if group.parts else group.table for group in candidates]
    wholes = [
        group.reading if table is group.table else structure_or_objection(table, key)
        for group, table in zip(candidates, joined, strict=True)
    ]
    by_header = {
        rag_header(group.table).columns: structure
        for group, whole in zip(candidates, wholes, strict=True)
        if (structure := whole if isinstance(whole, RagStructure) else group.structure)
    }
    found: list[tuple[int, Found]] = []
    for group, table, whole in zip(candidates, joined, wholes, strict=True):
        parts = group.parts.parts if group.parts else [group.table]
        structure = whole if isinstance(whole, RagStructure) else None
        if structure is None and whole is not Objection.MATRIX:
            structure = _read_like_neighbour(table, by_header, key)
        if structure := structure or _read_as_announced(table, group, key):
            found.append((group.index, FoundRagTable(structure, group.headings, parts, above=group.above)))
        elif group.structure:  # the later parts were another table after all
            found.append(
                (group.index, FoundRagTable(group.structure, group.headings, [group.table], above=group.above))
            )
        else:
            found += ((group.index, totals) for part in parts for totals in read_totals(part))
    rest = [
        (n, table)
        for n, table in found
        if isinstance(table, Totals) or not is_one_scale(table.structure.main_rating, table.structure.columns)
    ]
    return rest if len(found) - len(rest) > 1 else found  # a table of bands for each criterion


def _separated(group: _TableGroup, key: Key) -> list[_TableGroup]:
    """A group, or each of its parts if a later one is a RAG table by itself but not when they are joined."""
    if group.parts is None or not any(part.structure for part in group.later):
        return [group]
    if read_structure(group.parts.joined(), key) is not None:
        return [group]
    return [replace(group, parts=None), *group.later]


def _rate_by_headings(candidates: Sequence[_TableGroup], key: Key) -> None:
    """Read the tables whose heading is their status, and the others of their series, which have the same headers."""
    stated = [(group, _status_above(group)) for group in candidates if group.structure is None]
    if not _headings_rate({status for _, status in stated}):
        return
    series = Counter(rag_header(group.table).columns for group, status in stated if status)
    previous = ""
    for group, status in stated:
        header = rag_header(group.table)
        is_continued = not group.between and not header.captions and header.columns in series
        previous = status or (previous if is_continued else "")
        if previous or series[header.columns] > 1:
            group.reading = structure_with_status(group.table, previous, key) or group.reading


def _status_above(candidate: _TableGroup) -> str:
    """The status words in a table's caption row or heading; empty if there are none."""
    names = [row[0].text for row in candidate.table.rows[:1] if len(row) == 1]
    names += [block.text for block in candidate.between if is_heading(block)][-1:]
    return next(filter(None, map(heading_status, names)), "")


def _headings_rate(words: set[str]) -> bool:
    """Whether the statuses in some headings rate. "Green projects" or "Overdue actions" alone is only a subject."""
    if any(rag_grade(text) and text.lower() != "green" for text in words):
        return True
    statuses = {word.status for word in map(read_status, words) if word and word.status}
    return len(statuses) > 1 and not statuses.isdisjoint(("red", "amber"))


def _read_like_neighbour(
    table: Table, by_header: Mapping[tuple[str, ...], RagStructure], key: Key
) -> RagStructure | None:
    """Read a table that shows too little by itself ("In progress" in every row), if a RAG table has its headers."""
    neighbour = by_header.get(rag_header(table).columns) if by_header else None
    if neighbour is None or neighbour.status is None or not (header := neighbour.status.header):
        return None
    structure = read_structure(table, replace(key, status_headers=frozenset({header})))
    if structure is None or structure.status is None:
        return None
    has_words = column_role(header) == "status" and structure.status.is_text
    has_statuses = not {None, "grey"}.issuperset(structure.status.statuses)
    return structure if has_words or has_statuses else None


def _read_as_announced(table: Table, group: _TableGroup, key: Key) -> RagStructure | None:
    """Read a column headed "Colour" as the status, if the line above the table speaks of ratings: "Project status"."""
    header = next((cell for row in table.rows[:1] for cell in row if cell.text.lower() == "colour"), None)
    if header is None or not group.between:
        return None
    above = group.between[-1]
    if above.word_count > MAX_HEADING or not _ANNOUNCES_RATINGS.search(above.text):
        return None
    colours = {cell.text.lower() for cell in table.cells if cell.row and cell.column == header.column}
    if not colours <= {"red", "green"}:  # with amber, it was rejected for another reason, as a key is
        return None
    return read_structure(table, replace(key, status_headers=frozenset({header.text})))


def _candidates(items: Sequence[Item], key: Key, in_cards: Collection[int]) -> list[_TableGroup]:
    """The tables of a paper, each with the parts that continue it."""
    candidates: list[_TableGroup] = []
    headings: list[Block] = []  # nearest first
    between: list[Block] = []  # the text since the last table
    first_open = 0  # no table continues across a card
    for index, item in _with_tables_split(items):
        if isinstance(item, Block):
            if not is_stray(item, headings):
                between.append(item)
                if is_heading(item):
                    headings = [item, *headings[:NEAREST_HEADINGS]]
            continue
        if item.given == "start":
            headings = list(filter(is_heading, between))[-1:]
        if index in in_cards:
            first_open = len(candidates)
        else:
            new = _TableGroup(index, item, structure_or_objection(item, key), headings, between)
            earlier = candidates[first_open:]
            if not (earlier and _continue(earlier[-1], new, between, key)) and not _resume(earlier, new, key):
                candidates.append(new)
        between = []
    return candidates


def _with_tables_split(items: Sequence[Item]) -> Iterator[tuple[int, Item]]:
    """Each block and each section of a table, with the index of its item."""
    indices = {id(item): index for index, item in enumerate(items)}
    for item in with_insets_last(items):
        parts: Sequence[Item] = split_at_new_headers(split_at_key(item)[0]) if isinstance(item, Table) else [item]
        yield from ((indices[id(item)], part) for part in parts)


def _start_parts(table: Table, structure: RagStructure | None, key: Key) -> TableParts | None:
    """Collect later parts for a RAG table, and for a header with a status column whose rows may all follow."""
    if structure is not None:
        header = rag_header(table)
        return TableParts(table, header, _printed_column(structure.main_rating, header.columns), key)
    headers = (cell for row in table.rows[:3] if len(row) > 1 and names_columns(row) for cell in row)
    status = next((cell.column for cell in headers if column_role(cell.text) == "status"), None)
    if status is None and has_stated_status(table):
        status = table.width
    return TableParts(table, rag_header(table), status, key) if status is not None else None


def _printed_column(column: RagColumn, headers: Sequence[str]) -> int:
    """Where a column is printed. Its index is higher if one before it was split, such as "Owner and Date"."""
    return headers.index(column.header) if headers.count(column.header) == 1 else column.index


def _continue(candidate: _TableGroup, new: _TableGroup, between: Sequence[Block], key: Key) -> bool:
    """Append a table to the one before it if at most a group heading separates them and their columns agree."""
    table = new.table
    if table.method == "source" and len(between) <= MAX_FURNITURE_BLOCKS:
        has_header = any(map(names_columns, table.rows[:1]))
        if not (has_header and len(between) == 1 and _is_plain_title(between[0], candidate)):
            between = [block for block in between if not _could_be_furniture(block)]
    if len(between) > 1 or not all(map(_may_head_group, between)):
        return False
    candidate.parts = candidate.parts or _start_parts(candidate.table, candidate.structure, key)
    if candidate.parts is None or read_totals(table) or key_strip(table):
        return False
    is_added = candidate.parts.add(table, between[0] if between else None)
    if is_added:
        candidate.later.append(new)
    return is_added


def _resume(candidates: Sequence[_TableGroup], new: _TableGroup, key: Key) -> bool:
    """Append a headerless table to a RAG table shortly before it, across a note, a chart or a page that was misread."""
    table = new.table
    if new.structure is not None and any(new.structure.header.columns):
        return False
    if table.box is None and any(block.text.endswith(":") for block in new.between[-1:]):  # "Cleared by:"
        return False
    last = next((group for group in reversed(candidates[-MAX_INTERRUPTIONS:]) if group.structure is not None), None)
    if last is None or last.headings is not new.headings or len(table.rows) < 2:
        return False
    return table.width == last.table.width and _continue(last, new, [], key)


def _could_be_furniture(block: Block) -> bool:
    """Whether a block may be a header or footer that a converter left in the text: a short, plain phrase."""
    return block.word_count <= MAX_FURNITURE_WORDS and not block.text.endswith((".", ":")) and not is_heading(block)


def _is_plain_title(block: Block, candidate: _TableGroup) -> bool:
    """Whether a phrase is unlike a page header: it has no number, names no body, and was not above an earlier part."""
    earlier = (other.text for group in (candidate, *candidate.later) for other in (*group.between, *group.headings))
    return not (has_digits(block.text) or mentions_issuer(block.text) or block.text in earlier)


def _is_title_line(block: Block) -> bool:
    """Whether a plain line is a short phrase that is no sentence, note, field, date, signature or council."""
    text = block.text
    if block.label or not _could_be_furniture(block) or has_finite_verb(text) or _is_front_matter(text):
        return False
    if refers_below(text) or _TO_READER.match(text):
        return False
    is_subject = line_kind(text) in ("subject", "department") or text.lower().endswith(_KINDS_OF_TABLE)
    return is_subject and read_label(text) is None


def _may_head_group(block: Block) -> bool:
    return is_heading(block) and not KEY_HEADING.match(block.text) and not _CAPTION.match(block.text)


def is_stray(block: Block, headings: Sequence[Block]) -> bool:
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
