"""Start a paper at a line that names an item of the labelled agenda, where its title block alone was not enough.

A planning report may start with nothing but "4.1 31/00123/FUL", and a plan with nothing but its title. Minutes,
subheadings and indexes repeat titles too, so each way of naming an item has a rule for what must be around it.
"""

from collections.abc import Sequence
from dataclasses import replace
from functools import cached_property
from itertools import islice, pairwise, takewhile

from agendaparse.document import Block, DocumentLayout, Item, Table
from agendaparse.document.texts import blocks_in
from agendaparse.grammar.applications.labels import CASE_DETAILS, CASE_NUMBER, LEADING_CASE_DETAILS
from agendaparse.grammar.paper_lines import END_FEATURES, MAIN_LABELS, Feature, Labelled
from agendaparse.grammar.paper_marks import (
    Mark,
    cites_minute,
    is_worded_as_minute,
    marks_in,
    names_minute_extract,
    names_referral,
    subject_words,
)
from agendaparse.runtime.deadline import checkpoint
from agendaparse.split.assignment import Listing
from agendaparse.split.candidates import MAX_LINES, TITLE_LINES, Lines, read_candidate
from agendaparse.split.contents import Contents, ContentsEntry, Mention, title_key
from agendaparse.split.pages.cases import MIN_DETAILS
from agendaparse.split.pages.last_pages import ends_paper
from agendaparse.split.paper_ends import after_end_matter
from agendaparse.split.scan import first_from
from agendaparse.split.second_pass.marks import Marks
from agendaparse.split.starts import Start, is_marked

_TEXT_MARKS = frozenset({Mark.RECOMMENDATION, Mark.DECISION, Mark.PRESENT, Mark.CLOSE})
_MEETING = frozenset({Feature.BODY, Feature.DATE})
_LETTERHEAD = MAIN_LABELS | {Feature.ISSUER, Feature.FORM}
_TOP_OF_PAPER = _LETTERHEAD | {Feature.APPENDIX, Feature.MINUTES}
_OPENS_PAPER = _TOP_OF_PAPER - {Labelled.DATE} | {Labelled.REFERENCE}  # a form has many dates
_END_OF_PAPER = END_FEATURES | {Feature.CLOSING, Feature.NUMBER}


def with_listed_starts(layout: DocumentLayout, starts: Sequence[Start], agenda: Listing) -> Sequence[Start]:
    """The starts, with those that the agenda shows. A document whose publisher marked its papers needs none."""
    if is_marked(layout, starts) or not agenda.entries:
        return starts
    # A start above the end of the agenda, such as after a cover, does not end the front sheet.
    above = [start for start in starts if start.place <= (agenda.list_end, 0)]
    return [*above, *_Search(layout, starts[len(above) :], agenda).run()]


def _has_case_details(items: Sequence[Item]) -> bool:
    """Whether some lines have several of an application's labels, such as "Proposal", "Applicant" and "Ward"."""
    texts = [block.text for block in islice(blocks_in(items), 2 * MAX_LINES)]
    return sum(any(map(label.match, texts)) for label in CASE_DETAILS) >= MIN_DETAILS


class _Search:
    """One pass over the lines after the agenda. `_first` is the first line of the paper that is open."""

    def __init__(self, layout: DocumentLayout, starts: Sequence[Start], agenda: Listing) -> None:
        self._lines = Lines(layout.pages, has_breaks=layout.paged)
        self._items = self._lines.items
        self._agenda = agenda
        self._contents = Contents(agenda.entries)
        self._starts = {self._lines.line_at(start.place): start for start in starts}
        self._known = sorted(self._starts)
        self._headed: dict[int, ContentsEntry] = {}  # the item that each known paper names
        for first, end in pairwise([*self._known, len(self._items)]):
            if mention := self._contents.named_at_top(self._items[first:end]):
                self._headed[first] = mention.entry
        self._found = set(self._headed.values())
        self._front_sheet = [title_key(item.text) for item in self._items[: self._paper_end(0)]]
        self._first = 0
        self._open_entry: ContentsEntry | None = None

    @cached_property
    def _marks(self) -> Marks:
        return Marks(self._lines)

    def run(self) -> list[Start]:
        """The starts in order."""
        for at in range(self._agenda_end(), len(self._items)):
            checkpoint()
            if start := self._starts.get(at):
                if start.source == "notice":  # the papers of another meeting follow
                    break
                self._pass_start(at, start)
            mention = self._mention(at)
            if mention is None:
                if self._heads_extract(at):
                    self._add_start(at, None)
            elif self._is_in_title_block(at):
                if not self._is_in_minutes(at):  # whose first heading is an item of their own meeting
                    self._name_open_paper(mention)
            elif self._starts_paper(at, mention):
                self._add_start(at, mention)
        return [self._starts[at] for at in sorted(self._starts)]

    def _agenda_end(self) -> int:
        """The line after the last item that has a paper or, if the agenda does not say, after its last item."""
        agenda = self._agenda
        last_title = agenda.titles[agenda.promised[-1]] if agenda.promised else agenda.entries[-1][1]
        return self._first_line_with(last_title) + 1

    def _first_line_with(self, title: str) -> int:
        """The first line of the front sheet that has a title; its last line if the title wraps over several."""
        key = title_key(title)
        return next((at for at, line in enumerate(self._front_sheet) if key in line), len(self._front_sheet) - 1)

    def _paper_end(self, at: int) -> int:
        return first_from(self._known, at + 1, len(self._items))

    def _mention(self, at: int) -> Mention | None:
        item = self._items[at]
        if isinstance(item, Table):
            return self._contents.named_in_form(item)
        return None if item.text.endswith(".") else self._contents.named_by(item)

    def _pass_start(self, at: int, start: Start) -> None:
        """Open the paper of a known start, or drop the start if it is inside the paper of a listed item."""
        if self._is_late_stamp(at, start) or self._is_inside_form(at):
            del self._starts[at]
            return
        self._first = at
        if Feature.APPENDIX not in self._lines.features(at):
            self._open_entry = self._headed.get(at)

    def _is_late_stamp(self, at: int, start: Start) -> bool:
        """Whether a stamp has the open paper's item, and no title block. A converter dropped the earlier ones."""
        if start.source != "stamp" or self._open_entry is None or start.item != self._open_entry.number:
            return False
        return read_candidate(self._lines, at).features.isdisjoint(_TOP_OF_PAPER)

    def _is_inside_form(self, at: int) -> bool:
        """Whether a start is at one more label of an application's form, which may be longer than any title block."""
        if self._open_entry is None or at in self._headed or self._lines.starts_page(at):
            return False
        unlabelled = [line for line in range(self._first, at + 1) if ":" not in self._items[line].text]
        if at in unlabelled or any(Feature.PROSE in self._lines.features(line) for line in unlabelled):
            return False
        if self._lines.features(at) & _OPENS_PAPER:
            return False
        return _has_case_details(self._items[self._first : at])

    def _name_open_paper(self, mention: Mention) -> None:
        """Record the item of the open paper. A mere title is left to the matcher, which weighs all the evidence."""
        self._open_entry = mention.entry
        self._found.add(mention.entry)
        if mention.has_number:
            self._starts[self._first] = replace(self._starts[self._first], item=mention.entry.number)

    def _add_start(self, at: int, mention: Mention | None) -> None:
        """Start a paper at the letterhead above a line. A start further down in its title block moves up there."""
        top = self._letterhead(at)
        page, index = self._lines.places[top]
        start = Start(page.number, "context", mention.entry.number if mention else None)
        for below in self._title_block(at):
            start = self._starts.pop(below, start)
        self._starts[top] = replace(start, page=page.number, index=index)
        self._first = top
        if mention:
            self._name_open_paper(mention)

    # What is around a line

    def _is_text(self, at: int) -> bool:
        features = self._lines.features(at)
        if Feature.NUMBER in features:
            return self._items[at].text.endswith(".")
        return bool(features & {Feature.PROSE, Feature.TABLE} or self._marks.of[at] & _TEXT_MARKS)

    def _is_in_title_block(self, at: int) -> bool:
        return self._first > 0 and not any(map(self._is_text, range(self._first, at)))

    def _letterhead(self, at: int) -> int:
        """The highest of the lines just above a title that names the council, the meeting or the site."""
        top = at
        for above in range(at - 1, max(self._first, at - TITLE_LINES - 1), -1):
            features = self._lines.features(above)
            if self._is_text(above) or features & _END_OF_PAPER or self._lines.starts_page(above + 1):
                break
            is_detail = any(label.match(self._items[above].text) for label in (CASE_NUMBER, *LEADING_CASE_DETAILS))
            if is_detail or features & _LETTERHEAD or features >= _MEETING:
                top = above
        return after_end_matter(self._lines, top, at)

    def _title_block(self, at: int) -> list[int]:
        """The lines between a title and its text, on its page."""
        below = range(at + 1, min(at + MAX_LINES, len(self._items)))
        return list(takewhile(lambda line: not (self._is_text(line) or self._lines.starts_page(line)), below))

    def _texts_from(self, at: int, count: int) -> list[str]:
        return [block.text for block in islice(blocks_in(self._items[at : at + count]), count)]

    def _is_above(self, mark: Mark, at: int) -> bool:
        return self._marks.has(mark, self._first, at)

    def _is_listing(self, at: int, entry: ContentsEntry) -> bool:
        """Whether a line of the front sheet is the first with an item's title, and so is that item itself."""
        return at <= self._first_line_with(entry.title)

    def _is_in_minutes(self, at: int) -> bool:
        """Whether the open paper is minutes, and its meeting has not closed."""
        start = self._starts.get(self._first)
        is_minutes = self._is_above(Mark.PRESENT, at) or (start is not None and start.kind == "minutes")
        return is_minutes and not self._is_above(Mark.CLOSE, at)

    def _may_be_minuted(self, at: int) -> bool:
        """Whether open minutes go on below a line. Not all minutes say that the meeting closed."""
        end = self._paper_end(at)
        if not self._is_in_minutes(at):
            return False
        if self._marks.has(Mark.CLOSE, at, end):
            return True
        return self._marks.has(Mark.DECISION, at, end) and not self._quotes_minute(at)

    def _quotes_minute(self, at: int) -> bool:
        return any(map(cites_minute, self._texts_from(at, TITLE_LINES)))

    # The rules

    def _starts_paper(self, at: int, mention: Mention) -> bool:
        """Whether a line in the text of one paper is the title of the next."""
        if self._is_listing(at, mention.entry) or self._may_be_minuted(at):
            return False
        if mention.entry == self._open_entry:
            return self._follows_cover_sheet(at)
        if mention.entry in self._found:
            return self._precedes_own_paper(at, mention) or self._heads_table(at, mention)
        if self._heads_application(at):
            return True
        if mention.has_number:
            return self._heads_numbered_paper(at, mention)
        return self._has_title_block(at) or self._heads_plain_paper(at, mention)

    def _heads_extract(self, at: int) -> bool:
        """The heading "Extract from the minutes of the Cabinet", after the end of a paper."""
        item = self._items[at]
        if not isinstance(item, Block) or item.text.endswith("."):
            return False
        if self._is_above(Mark.PRESENT, at) and self._is_above(Mark.CLOSE, at):
            return names_minute_extract(item.text) or self._heads_referral(at)
        if not (item.emphasised and names_minute_extract(item.text)):
            return False
        if self._is_above(Mark.PRESENT, at):
            return not self._may_be_minuted(at)
        if self._is_about_other_item(at):
            return True
        return self._has_ended(at) and self._marks.has(Mark.DECISION, at, self._paper_end(at))

    def _is_about_other_item(self, at: int) -> bool:
        """Whether the minute under a heading has another item's title. A report may quote one on its own subject."""
        if self._open_entry is None:
            return False
        below = range(at + 1, min(at + TITLE_LINES, self._paper_end(at)))
        mention = next(filter(None, map(self._mention, below)), None)
        return mention is not None and mention.entry != self._open_entry

    def _heads_referral(self, at: int) -> bool:
        """A line such as "Reference from Cabinet - 4 May 2031", above "The Cabinet considered the fees"."""
        below = self._items[at + 1 : min(at + TITLE_LINES, self._paper_end(at))]
        return self._lines.features(at) >= _MEETING and any(is_worded_as_minute(item.text) for item in below)

    def _heads_application(self, at: int) -> bool:
        """A line among labels such as "Location:", with a recommendation below. A site's history has no such advice."""
        end = max(self._title_block(at), default=at) + 2  # with the first line of text, which may be the advice
        form = self._items[self._letterhead(at) : end]
        if not _has_case_details(form) or self._is_in_index(at):
            return False
        # A wide table has no marks of its own, so its cells are read.
        if any(Mark.RECOMMENDATION in marks_in(block.text) for block in blocks_in(form)):
            return True
        return self._marks.has(Mark.RECOMMENDATION, at, self._paper_end(at + TITLE_LINES))

    def _heads_numbered_paper(self, at: int, mention: Mention) -> bool:
        """The line "Item 5 - Fees", if that item has a paper. A clerk's notes on the agenda have such headings too."""
        is_expected = mention.entry.number in self._agenda.promised or self._quotes_minute(at)
        return is_expected and not self._is_in_index(at)

    def _is_in_index(self, at: int) -> bool:
        """Whether the next item is named before there is any text."""
        own = self._mention(at)
        others = filter(None, map(self._mention, self._title_block(at)))
        return own is not None and any(other.entry != own.entry for other in others)

    def _precedes_own_paper(self, at: int, mention: Mention) -> bool:
        """A sheet headed "Item 5 - Fees" in front of the report on fees, or a form whose second half was a start."""
        following = self._paper_end(at)
        if self._headed.get(following) != mention.entry:
            return False
        return mention.has_number or (isinstance(self._items[at], Table) and following in self._title_block(at))

    def _follows_cover_sheet(self, at: int) -> bool:
        """The title again with a title block, after a sheet that quotes a minute."""
        return self._quotes_minute(self._first) and self._has_title_block(at)

    def _has_title_block(self, at: int) -> bool:
        """A title with its meeting, "Cabinet - 4 May 2031", and with an author or a recommendation."""
        below = self._title_block(at)
        block = [*range(self._letterhead(at), at), *below]
        features = {feature for line in block for feature in self._lines.features(line)}
        if not features >= _MEETING or self._is_in_index(at):
            return False
        if any(line in self._starts for line in below):  # the last line of one paper, above the top of the next
            return False
        if any(Mark.AUTHOR in self._marks.of[line] for line in block):
            return True
        return self._has_ended(at) and self._marks.has(Mark.RECOMMENDATION, at, self._paper_end(at))

    def _heads_plain_paper(self, at: int, mention: Mention) -> bool:
        """A bare title after the end of a paper, above one such as a plan that has no author or recommendation."""
        title = self._bare_title(at, mention)
        if title is None:
            return False
        if self._is_above(Mark.PRESENT, at):
            return self._is_above(Mark.CLOSE, at) or self._quotes_minute(at)
        if self._first == 0:
            return title.emphasised and self._is_followed_by(at, Feature.TABLE)
        if self._open_entry is None:  # it may be this item's own report, under another title
            return False
        is_referral = mention.is_exact and names_referral(title.text)
        is_expected = title.emphasised and (is_referral or mention.entry.number in self._agenda.promised)
        is_complete = self._is_above(Mark.RECOMMENDATION, at) and (is_expected or self._stands_out(at, title))
        return (self._has_ended(at) or is_complete) and self._is_followed_by(at, Feature.TABLE, Feature.PROSE)

    def _heads_table(self, at: int, mention: Mention) -> bool:
        """The title of an item whose report is elsewhere, above its table, after another report's recommendation."""
        title = self._bare_title(at, mention)
        if title is None or not self._is_above(Mark.RECOMMENDATION, at):
            return False
        return self._stands_out(at, title) and self._is_followed_by(at, Feature.TABLE)

    def _bare_title(self, at: int, mention: Mention) -> Block | None:
        """The line, if it can be a title by itself, and does not interrupt a numbered series."""
        title = self._items[at]
        if not isinstance(title, Block) or title.label:
            return None
        words = subject_words(title.text)
        if len(words) < 2:  # "Finance" heads sections too
            return None
        if not (title.emphasised or words <= subject_words(mention.entry.title)):  # such as a background paper
            return None
        resumes = self._marks.numbering.resumption(self._first + 1, at, self._paper_end(at))
        return title if resumes is None or self._is_above(Mark.CLOSE, at) else None

    def _has_ended(self, at: int) -> bool:
        return ends_paper(self._lines.as_page(max(self._first, at - MAX_LINES), at))

    def _stands_out(self, at: int, title: Block) -> bool:
        """Whether a title is in capitals, unlike the subheadings of the open paper."""
        text_start = self._first + 1 + len(self._title_block(self._first))
        body = blocks_in(self._items[text_start:at])
        return title.capitals and not any(block.capitals and block.kind == "heading" for block in body)

    def _is_followed_by(self, at: int, *features: Feature) -> bool:
        """Whether a table or a sentence is just below a title, which is then no entry in a list of papers."""
        below = range(at + 1, min(at + 1 + TITLE_LINES, self._paper_end(at)))
        return any(self._lines.features(line).intersection(features) for line in below)
