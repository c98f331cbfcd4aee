"""What a result looks like, whatever shows it. `notebook` renders these types as HTML, and `text_layout` as lines."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Literal, NamedTuple

from agendaparse.display.status import status_word
from agendaparse.matching.people.parties import Ballot, Division, unnamed_voters
from agendaparse.models.rag import RagStatus
from agendaparse.utils.grouping import group_by
from agendaparse.utils.plurals import plural

MAX_ROWS = 100  # of a table or a list, in a notebook or under `print`
MAX_PARTS = 30  # of a list in which each entry has tables of its own
MAX_TEXT_CHARS = 400  # of a text that is shown only to identify its record
MAX_SHORT_CHARS = 40  # a column with a longer cell is prose, and gets its own line where space is short
SIDES = ("For", "Against", "Abstained")


class StatusCell(NamedTuple):
    """A RAG status, shown in its colour."""

    status: RagStatus | None
    text: str


class ColouredCell(NamedTuple):
    """A cell of a printed table, with the name of its colour. Text gives that name if the cell is empty."""

    colour: str
    text: str


class SymbolCell(NamedTuple):
    """A symbol, and its meaning. Text prints the meaning, because Windows' code pages lack most symbols."""

    symbol: str
    text: str


class Line(NamedTuple):
    """A line with a style, a link, or `pieces`: the same text in parts, each with whether it is highlighted.

    If it has a code or a call, or was cut, `for_readers` is what a saved page says instead, which may be nothing.
    A link is a web address, or "#" and the `anchor` of an entry.
    """

    text: str
    style: Literal["", "strong", "faint", "flagged", "badge", "code"] = ""
    link: str | None = None
    pieces: Sequence[tuple[str, bool]] = ()
    for_readers: str | None = None


Cell = str | StatusCell | ColouredCell | SymbolCell | Line | list[str] | list[Line] | None
"""The content of a cell. A list is shown one text per line."""


class DisplayTable(NamedTuple):
    """A table. Columns without a value are not shown.

    Attributes:
        heading: The names of its columns, or none.
        rows: Its rows, or the first of them.
        groups: The heading of each row's group, if the rows are grouped.
        total: The number of rows, if they are not all in `rows`.
        style: "labelled" has a label and a value in each row. "calendar" is centred, and "printed" is a paper's own
            table. Both keep their empty columns.
        figures: The indexes of a printed table's columns of figures.
        totals: The indexes of its rows of totals.
        is_whole: Whether all its rows are shown, however many there are.
        only_on: Where a saved page shows it, if not both on a screen and on paper.
    """

    heading: tuple[str, ...]
    rows: Sequence[Sequence[Cell]]
    groups: Sequence[str | None] = ()
    total: int = 0
    style: Literal["", "labelled", "calendar", "printed"] = ""
    figures: Sequence[int] = ()
    totals: Sequence[int] = ()
    is_whole: bool = False
    only_on: Literal["", "screen", "paper"] = ""

    def trimmed(self, max_rows: int | None = MAX_ROWS) -> DisplayTable:
        """The first rows, without the columns that are empty in them."""
        rows = self.rows if self.is_whole else self.rows[:max_rows]
        columns = enumerate(zip(*rows, strict=True))
        kept = [index for index, column in columns if any(column) or self.style]
        return self._replace(rows=rows, total=self.total or len(self.rows)).with_columns(kept)

    def with_columns(self, kept: Sequence[int]) -> DisplayTable:
        """The table with only some of its columns."""
        return self._replace(
            heading=tuple(self.heading[index] for index in kept) if self.heading else (),
            rows=[[row[index] for index in kept] for row in self.rows],
            figures=[position for position, index in enumerate(kept) if index in self.figures],
        )

    def group_starting_at(self, index: int) -> str | None:
        """The heading to show above a row, if it is the first of its group."""
        if not self.groups or self.groups[index] == (self.groups[index - 1] if index else None):
            return None
        return self.groups[index] or "(no group)"

    @property
    def is_prose(self) -> list[bool]:
        """For each column, whether it has long texts or several lines."""
        columns = zip(*self.rows, strict=True)
        return [any(len(text) > MAX_SHORT_CHARS or "\n" in text for text in map(text_of, column)) for column in columns]

    @property
    def key(self) -> Line:
        """The line that says what its symbols mean, which is empty if it has none."""
        symbols = {cell for row in self.rows for cell in row if isinstance(cell, SymbolCell)}
        return Line(" · ".join(f"{cell.symbol}\u00a0{cell.text}" for cell in sorted(symbols)), "faint")

    @property
    def note(self) -> Line | None:
        """The line that says how many rows are left out, if any are."""
        return not_shown(self.total - len(self.rows), "row")


class Heading(NamedTuple):
    """The start of a view: what it belongs to, its title, and a few lines of facts.

    If only the facts have its `date`, that is given again for the browser's tab.
    """

    context: str
    title: str
    facts: Sequence[str | Line] = ()
    date: str = ""


class OutlineLine(NamedTuple):
    """A printed line of a text: a clause, a bullet, a subheading or a paragraph."""

    text: str
    label: str = ""
    depth: int = 0
    is_subheading: bool = False

    @property
    def full_text(self) -> str:
        """The label and the text."""
        return f"{self.label} {self.text}".strip()

    @property
    def is_introduction(self) -> bool:
        """Whether it only leads to the lines below it."""
        return self.is_subheading or self.text.endswith(":")


class Outline(NamedTuple):
    """A text in its printed lines.

    Attributes:
        lines: Its lines.
        cue: What they are, such as "Resolved" or "Recommended to Cabinet".
        shown: How many of them a notebook shows before it folds the rest; None for all. Text prints them all.
        style: A decision has a rule beside it, which is dashed if it is only proposed. "paragraphs" is running text.
    """

    lines: Sequence[OutlineLine]
    cue: str = ""
    shown: int | None = None
    style: Literal["", "decided", "proposed", "paragraphs"] = ""

    @property
    def label(self) -> str:
        """The cue in square brackets, because it is our word: the paper may print another."""
        return f"[{self.cue}]"

    @property
    def starts_after_cue(self) -> bool:
        """Whether the first line continues the line of the cue."""
        return bool(self.cue and self.lines and not self.lines[0].label and not self.lines[0].is_subheading)


class Tally(NamedTuple):
    """The result of a motion. A count that is not known is None. `names` has the voters of each of `SIDES`."""

    outcome: str | None
    ayes: int | None = None
    noes: int | None = None
    abstentions: int | None = None
    is_unanimous: bool = False
    names: Sequence[Sequence[str]] = ((), (), ())
    parties: Mapping[str, str] | None = None  # of the voters, by name

    @property
    def counts(self) -> tuple[int | None, int | None, int | None]:
        """The count of each of `SIDES`."""
        return self.ayes, self.noes, self.abstentions

    @property
    def has_both_counts(self) -> bool:
        """Whether the votes for and the votes against were both counted."""
        return self.ayes is not None and self.noes is not None

    @property
    def text(self) -> str:
        """The result in one phrase: "Lost 12–42, 7 abstained", "Carried unanimously" or "Carried, 2 against"."""
        result = (self.outcome or "").capitalize()
        counts = {"for": self.ayes, "against": self.noes, "abstained": self.abstentions or None}
        if self.is_unanimous:
            result = f"{result} unanimously" if result else "Unanimous"
        elif result and self.has_both_counts:
            result = f"{result} {counts.pop('for')}–{counts.pop('against')}"
        phrases = [result, *(f"{count} {side}" for side, count in counts.items() if count is not None)]
        return ", ".join(filter(None, phrases)) or "No outcome was read"

    @property
    def voters(self) -> DisplayTable:
        """The names on each side. A side says so if it has more or fewer names than its count."""
        rows = []
        for side, count, names in zip(SIDES, self.counts, self.names, strict=True):
            if count is None:
                label = side
            elif count == len(names):
                label = f"{side} ({count})"
            else:
                label = f"{side} ({count}; {len(names):,} {plural('name', len(names))} read)"
            rows.append((label, self._by_party(side, names)))
        return labelled(rows)

    def _by_party(self, side: str, names: Sequence[str]) -> Cell:
        """The names under their parties, the largest first; or alone, if no party is known."""
        separator = "; " if any("," in name for name in names) else ", "
        if not self.parties:
            return separator.join(names)
        ballots = (
            Ballot(name, self.parties.get(name), own_side)
            for own_side, voters in zip(SIDES, self.names, strict=True)
            for name in voters
        )
        division = Division(ballots, unnamed_voters(self.counts, self.names))
        groups = sorted(group_by(names, self.parties.get).items(), key=lambda group: (not group[0], -len(group[1])))
        lines = []
        for party, own in groups:
            are_rebels = any(division.with_party(Ballot(name, party, side)) is False for name in own)
            count = f"{len(own)}, against their party" if are_rebels else len(own)
            lines += [Line(f"{party or 'Party not known'} ({count})", "strong"), Line(separator.join(own))]
        return lines


class Entry(NamedTuple):
    """One of a series, such as a minute, a motion or a date in a timeline.

    Attributes:
        title: Its title, which is bold unless it is a line with a style of its own.
        body: Its content.
        margin: Its number or date, in a gutter.
        detail: A few faint words after the title.
        note: Its page or its result, at the right. Text does not print the voters of such a result.
        style: "ruled" has a rule above it, and "nested" is indented. "leaf" is aligned with the folds beside it.
            "stop" has a hollow dot on the line of a timeline, and "decided" a filled one.
            "member" has a member's side or part in its margin, in bold.
            "routine" is ruled too, but several in a row are folded into one paragraph of their titles.
        full_text: The printed text, to which its title unfolds. Text prints only the title of this part.
        anchor: The name by which a link in the same view refers to it.
    """

    title: str | Line
    body: Sequence[Content] = ()
    margin: str = ""
    detail: str = ""
    note: str | Tally | None = None
    style: Literal["", "ruled", "routine", "nested", "leaf", "stop", "decided", "member"] = ""
    full_text: DisplayPart | None = None
    anchor: str = ""

    @property
    def title_line(self) -> Line:
        """The title with its style."""
        return self.title if isinstance(self.title, Line) else Line(self.title, "strong")


class DisplayPart(NamedTuple):
    """A result, or a part of one.

    Attributes:
        title: Its title, which may be empty.
        body: Its lines, tables and parts. None stands for one that it lacks.
        summary: What text shows of it when it is folded or has no title; None for the whole body.
        is_folded: Whether a notebook shows only its title, until that is clicked.
        is_open_on_page: Whether a saved page shows it unfolded all the same.
        is_section: Whether its title is a subheading, which cannot be clicked.
        note: A count or a page, beside the title.
        call: The code that gives whatever is left out of it for lack of space.
        is_screen_only: Whether text and paper leave it out, because its title says nothing where it cannot be opened.
        is_on_paper: Whether a printout has it. A fold is printed open.
        is_flagged: Whether its title is marked as a warning.
        audience: A part for a "programmer" is left out of a saved page, and one for a "reader" is shown only there.
    """

    title: str
    body: Sequence[Content]
    summary: Sequence[Content] | None = None
    is_folded: bool = False
    is_open_on_page: bool = False
    is_section: bool = False
    note: str = ""
    call: str = ""
    is_screen_only: bool = False
    is_on_paper: bool = True
    is_flagged: bool = False
    audience: Literal["everyone", "programmer", "reader"] = "everyone"

    def folded(self) -> DisplayPart:
        """The same part, folded."""
        return self._replace(is_folded=True)

    @property
    def shown_title(self) -> str:
        """Its title, unless it is open and starts with a heading."""
        has_heading = bool(self.body) and isinstance(self.body[0], Heading)
        return "" if has_heading and not self.is_folded else self.title

    @property
    def printed(self) -> Sequence[Content]:
        """The content to show as text, which cannot be unfolded."""
        if self.summary is not None and (self.is_folded or not self.title):
            return self.summary
        return self.body


Content = Line | DisplayTable | Heading | Outline | Tally | Entry | DisplayPart | None


def is_empty(content: Content) -> bool:
    """Whether some content shows nothing."""
    if isinstance(content, Line):
        return not content.text
    if isinstance(content, DisplayTable):
        return not content.rows
    if isinstance(content, Outline):
        return not content.lines and not content.cue
    if isinstance(content, DisplayPart):
        return content.audience == "reader"  # until `for_readers` turns the view into that of a page
    return content is None


def fold(title: str, body: Sequence[Content], note: str = "") -> DisplayPart | None:
    """A folded part, of which text prints only the title; None if it would be empty."""
    return None if all(map(is_empty, body)) else DisplayPart(title, body, summary=(), is_folded=True, note=note)


def screen_fold(title: str, body: Sequence[Content], note: str = "") -> DisplayPart | None:
    """A folded part that text and paper leave out; None if it would be empty."""
    part = fold(title, body, note)
    return part and part._replace(is_screen_only=True)


def for_programmers(part: DisplayPart | None) -> DisplayPart | None:
    """A part that a saved page leaves out."""
    return part and part._replace(audience="programmer")


def only_on_page(*body: Content) -> DisplayPart:
    """Some content that only a saved page has."""
    return DisplayPart("", body, audience="reader")


def section(title: str, body: Sequence[Content], note: str = "") -> DisplayPart | None:
    """A part under a subheading; None if it would be empty."""
    return None if all(map(is_empty, body)) else DisplayPart(title, body, is_section=True, note=note)


def margin_width(body: Iterable[Content]) -> int:
    """The length of the longest margin among some entries, so that their titles can be aligned."""
    return max((len(content.margin) for content in body if isinstance(content, Entry)), default=0)


def text_of(cell: Cell) -> str:
    """The text of a cell, with a line for each entry of a list."""
    if isinstance(cell, list):
        return "\n".join(filter(None, map(text_of, cell)))
    if isinstance(cell, Line) and cell.link and not cell.link.startswith("#"):
        return f"{cell.text}, {cell.link}"
    if isinstance(cell, ColouredCell):
        return cell.text or f"({cell.colour})"
    return cell.text if isinstance(cell, tuple) else cell or ""


def labelled(rows: Iterable[tuple[str, Cell]]) -> DisplayTable:
    """A table of labels and values, without those that have no value."""
    return DisplayTable((), [(label, value) for label, value in rows if value], style="labelled")


def status_cell(status: RagStatus | None) -> StatusCell:
    """A status under its display name."""
    return StatusCell(status, status_word(status))


def not_shown(count: int, noun: str, call: str = "") -> Line | None:
    """The line that ends a result which was cut; None if nothing was left out."""
    if count <= 0:
        return None
    remedy = f"For all of them, use {call}." if call else "For all of a list, use its to_frame()."
    omission = f"… {count:,} more {plural(noun, count)} not shown."
    return Line(f"{omission} {remedy}", "faint", for_readers=omission)


def shortened(text: str | None, limit: int = MAX_TEXT_CHARS) -> str:
    """Cut a long text at a word, and end it with an ellipsis."""
    text = text or ""
    return text if len(text) <= limit else f"{text[:limit].rsplit(' ', 1)[0]} …"
