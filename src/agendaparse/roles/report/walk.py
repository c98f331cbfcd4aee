"""One pass through a report that assigns each block to a label or a section, or starts a section with it."""

from __future__ import annotations

from collections.abc import Callable, Collection
from dataclasses import replace
from itertools import zip_longest

from agendaparse.document import Block, Position, Role, Table
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.posts import opens_contact
from agendaparse.grammar.numbers.labels import counts_on
from agendaparse.grammar.reports.contacts import find_emails, find_telephones
from agendaparse.grammar.reports.headings import combined_with_recommendations, opens_report_text, read_heading
from agendaparse.grammar.reports.labels import is_generic_title, read_label
from agendaparse.grammar.reports.recommendations import read_lead_in, reads_as_recommendation
from agendaparse.grammar.reports.title_lines import read_item_value
from agendaparse.grammar.text import fold
from agendaparse.roles.report.boundaries import closes_recommendations, last_clause, stays_in
from agendaparse.roles.report.label_reader import LabelReader
from agendaparse.roles.report.lists import entries_in, listed_in
from agendaparse.roles.report.pieces import (
    Flow,
    heading_words,
    is_footnote,
    is_heading,
    is_numbered,
    known_heading,
    piece_of,
    run_in_heading,
    same_text,
    stem,
)
from agendaparse.roles.report.sections import FRONT, Section, SectionKind, Segments, set_levels
from agendaparse.roles.report.title_block.unlabelled import is_likely_title, may_be_title
from agendaparse.roles.series import figures_of

_SUPPORTS = regex.compile(
    r"(?:this|the)\s+report\s+supports\s+(?:the\s+)?(?:council'?s?\s+)?(?:key\s+)?(?:aims?|priorit(?:y|ies)|objectives?|promises?)"
    r"\s+(?:of|to|in)\s*:?\s*(?P<text>\S.*)",
    regex.IGNORECASE | regex.DOTALL,
)
_DECIMAL = regex.compile(r"\d+\.\d*[1-9]")
_WITH_FORMS = frozenset(("body", "implications", "implication", "contacts"))
_LISTS = frozenset(("appendices", "background_papers"))
_PARTED = frozenset(("body", "implications", "implication", "topic"))  # may have sub-headings in italics
_LOOKAHEAD = 8  # items
_TALLEST = 14  # pieces of a letterhead
_FOOT = 16  # pieces at the end among which those to ask may stand


def segment(flow: Flow, main_headings: Collection[int] = ()) -> Segments:
    """Cut the flow of a report into labels, loose lines of the title block, and sections."""
    walker = _Walker(flow, main_headings)
    page: int | None = None
    letterhead = _letterhead(flow)
    for piece in (item for item in flow[:letterhead] if isinstance(item, Block)):
        piece.set_role(Role("title block", "stands in the letterhead", "heading" if is_heading(piece) else None))
        walker.found.loose.append(piece)
    for index, item in enumerate(flow[letterhead:], letterhead):
        if isinstance(item, Table):
            walker.table(item)
            page = item.pages[-1]
            continue
        first = page is not None and item.lines and item.first_page not in (None, page)
        if (first or walker.breaks_in(index)) and walker.repeats_block(item):
            continue
        page = item.pages[-1]
        if is_footnote(item):
            item.set_role(Role("footnote", "opens with a raised figure"))
            walker.found.footnotes.append(item)
        else:
            walker.piece(index, item)
    sections = walker.found.sections
    walker.found.sections = [part for pair in zip_longest(sections, sections[1:]) for part in _split_narrative(*pair)]
    set_levels(walker.found.sections)
    return walker.found


def _split_narrative(section: Section, following: Section | None) -> list[Section]:
    """Split "Summary and Recommendations" or "Conclusions and Recommendations" where the recommendations start."""
    kind = combined_with_recommendations(section.words or "") if section.kind == "recommendations" else None
    if kind is None:
        return [section]
    asks = (i for i, item in enumerate(section.items) if isinstance(item, Block) and _asks(item.text))
    start = next(asks, None)
    if start is None and following is not None and following.kind == "recommendations":
        return [replace(section, kind=kind)]
    if not start:
        return [section]
    narrative = replace(section, kind=kind, items=section.items[:start])
    return [narrative, Section("recommendations", to=section.to, items=section.items[start:])]


def _asks(text: str) -> bool:
    return read_lead_in(text) is not None or reads_as_recommendation(text)


def _letterhead(flow: Flow) -> int:
    """How many pieces stand over the words that name the form, "REPORT TO COUNCIL", with labels right below them."""
    for index, item in enumerate(flow[:_TALLEST]):
        if not isinstance(item, Block):
            return 0
        if index and item.text.isupper() and is_generic_title(item.text):
            below = [piece for piece in flow[index + 1 : index + 4] if isinstance(piece, Block)]
            told = [read for piece in below if (read := read_label(piece.text)) is not None and read.marked]
            return index if len(told) > 1 else 0
        if (item.field_label is not None and item.field_label.known) or known_heading(item) is not None:
            return 0
    return 0


class _Walker(LabelReader):
    """Reads the flow piece by piece."""

    def __init__(self, flow: Flow, main_headings: Collection[int]) -> None:
        super().__init__(flow)
        self.main_headings = main_headings

    def following(self, index: int) -> Flow:
        return self.flow[index + 1 : index + 1 + _LOOKAHEAD]

    def table(self, table: Table) -> None:
        listed = listed_in(table)
        if listed is not None and (self.section is None or self.section.kind not in _LISTS):
            self._open(Section(listed))
        section = self.section or Section("body")
        if self.section is None:
            self._open(section)
        self._take(table)
        for place, (block, url) in enumerate(entries_in(table, section.kind) if section.kind in _LISTS else (), 1):
            self._take(replace(piece_of(block, Position(row=-place, grid="list")), links=(url,) if url else ()))

    def piece(self, index: int, piece: Block) -> None:
        """Give a piece to the first that takes it, and note on its blocks what it became."""
        for takes, why in STEPS:
            if takes(self, index, piece):
                role = self._role_of(piece)
                second = "heading" if is_heading(piece) and "heading" not in role else None
                piece.set_role(Role(role, "has no label" if role == "title block" else why, second))
                return

    def _role_of(self, piece: Block) -> str:
        """What a piece became that was just taken."""
        last = self.found.labels[-1] if self.found.labels else None
        if last is not None and last.at is piece:
            return "report label"
        if self.found.loose and self.found.loose[-1] is piece:
            return "title block"
        if piece.value_of is not None:
            return "value"
        if self.section is None:
            return "release status"
        kind = self.section.kind.replace("_", " ")
        return f"heading of {kind}" if self.section.heading is piece else kind

    def _under(self, index: int, piece: Block) -> bool:
        """What stands under the open heading, or opens a part that no heading names."""
        section = self.section
        if piece.position.grid == "contacts" and (section is None or section.kind != "contacts"):
            self._open(Section("contacts"))
        elif self.head and section is not None and _ended_beside(section, piece):
            self.section = None
        elif section is not None and (
            (piece.position.grid == "form" and section.kind not in _WITH_FORMS)
            or _after_run_in(section, piece)
            or closes_recommendations(section, piece, self.following(index))
        ):
            self._open(Section("body"))
        return self._loose(piece, in_block=index < self.block_end) if self.section is None else self._take(piece)

    def repeats_block(self, piece: Block) -> bool:
        """Whether a page opens with a line of the title block: that of a summary is printed again over the report."""
        labels = (one for entry in self.found.labels for one in (entry.at, *entry.pieces))
        title = (entry.value for entry in self.found.labels if entry.kind == "title")  # it may run on behind its label
        said = [fold(text) for text in (*(one.text for one in (*self.found.loose, *labels)), *title)]
        again = fold(piece.text)
        return bool(self.found.sections) and any(
            one == again or (piece.word_count > 2 and one.startswith(again)) for one in said
        )

    def breaks_in(self, index: int) -> bool:
        """Whether a piece parts the heading of a list of papers from its table, as a running head left in does."""
        section, below = self.section, self.flow[index + 1 : index + 2]
        opened = section is not None and section.kind in _LISTS and not section.items
        return opened and any(isinstance(item, Table) for item in below)

    def _supports(self, index: int, piece: Block) -> bool:
        match = _SUPPORTS.match(piece.text) if piece.text[:4].casefold() in ("this", "the ") else None
        if match is None:
            return False
        head = self.head
        words = piece.text[: match.start("text")].strip()
        self._open(Section("supports", piece, words=words, run_in=True), same_text(piece, match["text"]))
        self.head = head
        return True

    def _reaches(self, index: int, piece: Block) -> bool:
        """Open the contacts at a report's foot, which no heading names: a name, and below it how to reach them."""
        below = self.flow[index + 1] if index + 1 < len(self.flow) else None
        if self.head or not isinstance(below, Block) or piece.label is not None or piece.position.row_index:
            return False
        if not is_heading(piece) and (
            index < len(self.flow) - _FOOT or (self.section and self.section.kind == "contacts")
        ):
            return False
        if below.word_count > 12 or not (find_emails(below.text) or find_telephones(below.text)):
            return False
        if not opens_contact(piece.text):
            return False
        self._open(Section("contacts"))
        return self._take(piece)

    def _returns(self, index: int, piece: Block) -> bool:
        """Go back to the recommendations behind the reason for one, where the next clause follows."""
        asked = next((s for s in self.found.sections[:-4:-1] if s.kind == "recommendations"), None)
        if asked is None or self.section is None or self.section.kind != "reason" or not self.section.run_in:
            return False
        clause = last_clause(asked)
        if clause is None or piece.label is None or not counts_on(clause.label, piece.label):
            return False
        self.section = asked
        asked.items.append(piece)
        return True

    def _stays(self, index: int, piece: Block) -> bool:
        """Keep a piece that looks like a heading in the section it belongs to."""
        section = self.section
        if section is None or not is_heading(piece) or self._is_next_main_heading(section, piece):
            return False
        return stays_in(section, piece, self.found.sections, self.following(index)) and self._take(piece)

    def _is_next_main_heading(self, section: Section, piece: Block) -> bool:
        """Whether the outline has both the open section and this block, with a higher number."""
        if (
            section.heading is None
            or id(section.heading) not in self.main_headings
            or id(piece) not in self.main_headings
        ):
            return False
        same_punctuation = (section.heading.label or "").endswith(")") == (piece.label or "").endswith(")")
        return same_punctuation and figures_of(stem(piece.numeral)) > figures_of(stem(section.number))

    def _heading(self, index: int, piece: Block) -> bool:
        says = known_heading(piece)
        if not is_heading(piece) or (says is None and self._split(piece) is not None):
            return False
        number, words = heading_words(piece)
        free = number is None or self._numbers_item(index, piece)
        if says is not None and self._names_subject(index, says.kind):
            says = None
        if (
            says is None
            and self.head
            and ((index < self.block_end and not self.found.sections) or (free and self._maybe_title(piece)))
        ):
            self.found.loose.append(piece)
            return True
        kind: SectionKind = "body" if says is None else says.kind
        self._open(Section(kind, piece, number, words, says.to if says else None))
        return True

    def _names_subject(self, index: int, kind: SectionKind) -> bool:
        """Whether what reads like a section heading is the title: "Financial Implications of the Pay Award"."""
        if kind in FRONT or kind in _LISTS or self.found.sections:
            return False
        below = self.flow[index + 1] if index + 1 < len(self.flow) else None
        no_text_below = isinstance(below, Table) or (below is not None and is_heading(below))
        return index < self.block_end or (no_text_below and not self._has_title())

    def _numbers_item(self, index: int, piece: Block) -> bool:
        """Whether the number before a heading is that of the agenda's item: the report's begin with 1 below it."""
        below = next((one for one in self.flow[index + 1 :] if isinstance(one, Block) and is_numbered(one)), None)
        counts = piece.numeral != "1" if below is None else below.numeral == "1"
        return not self.found.sections and (counts or (below is not None and self._heads_whole_report(index)))

    def _heads_whole_report(self, index: int) -> bool:
        """Whether a heading numbered 1 is the title, with every section numbered under it: 1.1, 1.2 and so on."""
        numbers = [one.numeral or "" for one in self.flow[index + 1 :] if isinstance(one, Block) and is_heading(one)]
        return not self._has_title() and "1.1" in numbers and not any(number.isdecimal() for number in numbers)

    def _maybe_title(self, piece: Block) -> bool:
        if not self.found.sections and not self.found.labels:
            return True
        if opens_report_text(piece.text):
            return False
        if not self.found.sections and not may_be_title(piece):  # the day, the council, whose report it is
            return True
        return not self.found.sections and not self._has_title()

    def _has_title(self) -> bool:
        labelled = any(entry.kind == "title" and not read_item_value(entry.value) for entry in self.found.labels)
        return labelled or any(map(is_likely_title, self.found.loose))

    def _split(self, piece: Block) -> tuple[str, str] | None:
        """Heading and rest of a piece whose heading runs on, where something shows that it is one."""
        if piece.bullet or (":" not in piece.text[:140] and not piece.lead):
            return None
        split = run_in_heading(piece)
        if split is None or not split[1]:
            return None
        says, above = read_heading(split[0]), self.section
        assert says is not None
        lead, head = fold(piece.lead).strip(" :.-"), fold(split[0])
        strong = not piece.lines or piece.bold or (lead != "" and (head.startswith(lead) or lead.startswith(head)))
        if says.kind in ("topic", "contents"):
            grouped = above is not None and (above.kind == "implications" or (above.run_in and above.kind == "topic"))
            return split if strong and grouped else None
        after_recommendations = says.kind == "reason" and above is not None and above.kind == "recommendations"
        marked = (self.head or says.kind in _LISTS or after_recommendations) and ":" in piece.text[: len(split[0]) + 3]
        return split if strong or marked else None

    def _run_in(self, index: int, piece: Block) -> bool:
        split = self._split(piece)
        if split is None:
            return False
        says = read_heading(split[0])
        assert says is not None
        counted = piece.numeral is not None and _DECIMAL.fullmatch(piece.numeral) is not None
        if counted and self.section is not None and says.kind in ("implication", "topic", "implications"):
            return False
        self._open(Section(says.kind, piece, piece.numeral, split[0], says.to, run_in=True), same_text(piece, split[1]))
        return True

    def _bold_run_in(self, index: int, piece: Block) -> bool:
        """A heading of the body that runs on into its paragraph: bold, with a colon, where the last heading stood."""
        section, rest = self.section, piece.text.removeprefix(piece.lead).strip()
        if self.head or section is None or section.heading is None or section.number or section.kind not in _PARTED:
            return False
        near = piece.number_left is not None and abs(piece.number_left - (section.heading.number_left or 0.0)) <= 3
        if not near or piece.label or not piece.lead.endswith(":") or piece.lead.count(" ") > 6 or rest == piece.text:
            return False
        opened = Section("body", piece, None, piece.lead.rstrip(": "), run_in=True, level=section.level)
        self._open(opened, same_text(piece, rest))
        return True

    def _loose(self, piece: Block, *, in_block: bool) -> bool:
        """A line of the title block that nothing labels, or the first paragraph of the body."""
        long = not in_block and (piece.word_count > 30 or (piece.word_count > 12 and piece.text.endswith(".")))
        if in_block or (not long and not is_numbered(piece) and not piece.bullet):
            self.found.loose.append(piece)
            return True
        loose = self.found.loose
        over = len(loose) > 1 and is_heading(loose[-1]) and loose[-1].position.row + 1 >= piece.position.row
        head = loose.pop() if over else None
        self._open(Section("body", head, *heading_words(head)) if head else Section("body"), piece)
        return True


def _after_run_in(section: Section, piece: Block) -> bool:
    """Whether a plain paragraph begins the body behind a recommendation that was whole in its first paragraph."""
    if not section.run_in or section.kind != "recommendations" or piece.label is not None:
        return False
    whole = len(section.pieces) == 1 and section.pieces[0].text.endswith(".")
    return whole and not piece.text.casefold().startswith(("that ", "to "))


def _ended_beside(section: Section, piece: Block) -> bool:
    """Whether a part is told in one row of a title block, beside its heading, and a piece begins the next row."""
    heading = section.heading
    if heading is None or not heading.position.grid == piece.position.grid == "labels" or piece.position.follows_in_row:
        return False
    return any(one.position.follows_in_row and one.position.row == heading.position.row for one in section.pieces)


STEPS: tuple[tuple[Callable[[_Walker, int, Block], bool], str], ...] = (
    (_Walker._marked_label, "stands so in the title block"),
    (_Walker._release, "says who may read it"),
    (_Walker._labels, "opens with a label"),
    (_Walker._supports, "says what the report supports"),
    (_Walker._returns, "counts on behind the reason for the clause above"),
    (_Walker._stays, "is set apart, but of the part it stands in"),
    (_Walker._reaches, "names whom to ask, with a number or an address below"),
    (_Walker._heading, "is set as a heading, or worded as one"),
    (_Walker._run_in, "opens with a heading that runs on"),
    (_Walker._bold_run_in, "opens with bold words and a colon where headings stand"),
    (_Walker._under, "stands under the heading above it"),
)
"""Who may take a piece, in this order, and why it was taken."""
