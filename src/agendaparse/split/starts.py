"""Paper starts that the publishing system marks: bookmarks, item stamps and the agenda's page ranges."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from enum import StrEnum
from functools import partial
from typing import Literal

from agendaparse.document import Block, DocumentLayout, OutlineEntry, PageLayout
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import LEAP_YEAR, find_dates
from agendaparse.grammar.paper_marks import subject_words
from agendaparse.grammar.reports.headings import heading_kind
from agendaparse.grammar.text import fold
from agendaparse.models.section import SectionKind
from agendaparse.models.typed_queries import number_key
from agendaparse.split.heading_bookmarks import is_outline_of_report, without_headings, without_top_headings
from agendaparse.split.paging import Paging
from agendaparse.split.signals import THRESHOLD, Signal, score

Place = tuple[int, int]
"""A PDF page, and the index of a block or table on it."""
StartSource = Literal[
    "agenda", "stamp", "outline", "markup", "title", "marks", "notice", "context", "form", "attachment", "model"
]

_ITEM_TITLE = regex.compile(
    r"""
    ^ (?:(?:agenda\ )?item\ )?
    (?P<number> \d{1,3} (?:\.\d+)? (?:[a-z]|\s?\([a-z]{1,4}\))? ) [.:)]?     # 5, 5.1, 5a, 5(ii)
    (?:\s+[-–])? \s+ (?P<title>\S.*) $
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_AGENDA_FILE = regex.compile(r"^(?:\d+\W+)?(?:public |draft )?agenda\b", regex.IGNORECASE)
_PACK_TITLE = regex.compile(r"^\((?:public|private|members?)[ -]?pack\)|\bagenda\b", regex.IGNORECASE)
MAX_FILE_NAME_WORDS = 8
_LETTERS = "abcdefghij"  # after an item's number, for its further papers
_REASONS = {
    "agenda": "the agenda's page range",
    "stamp": "the stamp of an agenda item",
    "outline": "a bookmark",
    "markup": "the markup of the web page",
    "marks": "a heading with marks of its own, such as an author, a recommendation or a list of those present",
    "notice": "the notice of another meeting, above its agenda",
    "context": "it is headed with an agenda item, or follows the end of a paper",
    "form": "the form that other reports on applications in the pack have",
    "attachment": "it is from another file than the report before it, which refers to an attachment",
    "model": "the language model",
}


class Veto(StrEnum):
    """Why a likely start is rejected."""

    LOW_SCORE = "the evidence is too weak"
    TOO_FEW_MARKS = "a report needs an author and a recommendation, or one of them under a title of the agenda"
    AGENDA_OF_FRONT_SHEET = "it is the agenda of the front sheet above"
    INSIDE_TITLE_BLOCK = "it continues the title block above"
    INSIDE_MINUTES = "the minutes above go on after it"
    AFTER_COVER = "the lines above are its cover"
    CITED_MEETING = "the paper above only cites this meeting"
    REPEATED_TITLE = "it repeats the title of the paper above"
    NUMBERING_RESUMES = "the numbering of the paper above resumes"
    SECTION = "it heads a section of the paper above"
    EMAIL = "it is an e-mail in an appendix"
    ENTRY = "it is an entry of a plan or an agenda"


@dataclass(frozen=True, slots=True)
class Start:
    """The place where a paper starts, according to one source.

    Attributes:
        page: The PDF page.
        source: What marks the start.
        item: The paper's agenda item, if the source gives one.
        title: The bookmark's title without its item number.
        child: Whether it is a later paper of its item.
        index: The number of blocks and tables above it on its page.
        signals: What it was scored on, if its source is `title`.
        veto: Why it is rejected, or None.
        kind: The kind of its paper, if the marks show it.
        is_listed: Whether it is the first paper whose heading repeats a title of the agenda.
    """

    page: int
    source: StartSource
    item: str | None = None
    title: str | None = None
    child: bool = False
    index: int = 0
    signals: tuple[Signal, ...] = ()
    veto: Veto | None = None
    kind: SectionKind | None = None
    is_listed: bool = False

    @property
    def place(self) -> Place:
        """Its page, and its index there."""
        return self.page, self.index

    @property
    def reason(self) -> str:
        """Its source in words, or its score with the weight of each signal."""
        terms = ", ".join(f"{signal.text} {signal.weight:+g}" for signal in self.signals)
        return _REASONS.get(self.source) or f"score {score(self.signals):g}, and {THRESHOLD:g} is needed ({terms})"


def is_marked(layout: DocumentLayout, starts: Sequence[Start]) -> bool:
    """Whether the publisher marked the papers, with bookmarks or as the parts of a meeting's web page."""
    return layout.source.is_meeting_page or any(start.source == "outline" for start in starts)


def outline_starts(layout: DocumentLayout, titles: Mapping[str, str] | None = None) -> Iterator[Start]:
    """Starts from the bookmarks, if they are those of a pack: "Agenda" first, then one for each item or file.

    In packs of other publishers bookmarks are headings inside papers, which start nothing. `titles` has the title of
    each agenda item, once the agenda has been read.
    """
    entries = [entry for entry in layout.source.outline if entry.page is not None]
    top = [entry for entry in entries if entry.level == 0]
    if not top:
        return
    known = {fold(title) for title in (titles or {}).values()}
    if not _is_pack_outline(top, layout, known):
        return
    if titles:
        entries = list(without_top_headings(entries, layout.pages, partial(_is_listed, titles)))
    yield from _bookmark_starts(without_headings(entries, layout.pages), titles or {}, counts_files=_counts_files(top))


def _is_listed(titles: Mapping[str, str], bookmark: str) -> bool:
    """Whether the agenda lists a bookmark's title, or has some of its words in the item of the same number."""
    item, title = _item_and_title(bookmark, titles, counts_files=False)
    words = subject_words(title)
    return any(
        fold(listed) == fold(title) or (number_key(number) == number_key(item or "") and words & subject_words(listed))
        for number, listed in titles.items()
    )


def _counts_files(top: Sequence[OutlineEntry]) -> bool:
    """Whether bookmarks are numbered 1, 2, 3 from the agenda on, which keeps files in order and names no items."""
    matches = [_ITEM_TITLE.match(entry.title.strip()) for entry in top]
    numbers = [match and _as_printed(match["number"]) for match in matches]
    is_counted = numbers == [str(number) for number in range(1, len(top) + 1)]
    return is_counted and _AGENDA_FILE.match(top[0].title.strip()) is not None


def _item_and_title(bookmark: str, titles: Mapping[str, str], *, counts_files: bool) -> tuple[str | None, str]:
    """The item of a bookmark, and its title without a number. The agenda's number for a title outranks the file's."""
    match = _ITEM_TITLE.match(bookmark)
    by_title = {fold(title): item for item, title in titles.items()}
    listed_as = by_title.get(fold(bookmark))
    if match is None:
        return listed_as, bookmark
    number = match["number"]
    title = match["title"]
    words = subject_words(title)
    named = [item for item, listed in titles.items() if words and subject_words(listed) == words]
    key = number_key(_as_printed(number) or "")
    own = [listed for item, listed in titles.items() if number_key(item) in (key, key.rstrip(_LETTERS))]
    fits_own = any(words & subject_words(listed) for listed in own)
    if not fits_own and any(date.start == 0 for date in find_dates(bookmark, default_year=LEAP_YEAR)):
        return listed_as, bookmark  # "5 May scan", but not "5 May Fair" if that is item 5
    if len(named) == 1 and (counts_files or not fits_own):
        return named[0], title
    return number if fits_own or not counts_files else None, title


def _bookmark_starts(
    entries: Sequence[OutlineEntry], titles: Mapping[str, str], *, counts_files: bool
) -> Iterator[Start]:
    """A start for each bookmark. `titles` has the title of each agenda item."""
    keys = {number_key(item) for item in titles}
    item: str | None = None
    for entry in entries:
        if entry.page is None:
            continue
        title = " ".join(entry.title.split())
        child = entry.level == 1
        if not child:
            number, title = _item_and_title(title, titles, counts_files=counts_files)
            child = number is not None and _belongs_to(number, item, keys)
            if not child:
                item = _as_printed(number)
        yield Start(entry.page, "outline", item, title, child=child)


def _as_printed(number: str | None) -> str | None:
    """A number without the zeros that keep files in order; zero is the agenda itself."""
    return None if number is None else number.lstrip("0") or None


def _belongs_to(number: str, item: str | None, keys: Collection[str]) -> bool:
    """Whether a lettered bookmark ("05a") is a further paper of the item before it, and no item itself."""
    key = number_key(number)
    return item is not None and bool(keys) and key not in keys and key.rstrip(_LETTERS) == number_key(item)


def _is_pack_outline(top: Sequence[OutlineEntry], layout: DocumentLayout, known: Collection[str]) -> bool:
    """Whether the top bookmarks are papers: the first is the agenda, or most have an item's number or title."""
    titles = [entry.title.strip() for entry in top]
    if titles[0].casefold() in ("agenda", "rhaglen", "agenda frontsheet", "agenda front sheet"):
        return True
    if 2 * len({entry.page for entry in top}) <= len(top):
        return False  # several to a page, so they are the headings of one paper
    if is_outline_of_report(top, layout.pages):
        return False
    lists_files = (
        len(top) > 2 and len(titles[0].split()) <= MAX_FILE_NAME_WORDS and _AGENDA_FILE.match(titles[0]) is not None
    )
    numbered = sum(bool(_ITEM_TITLE.match(title)) for title in titles)
    named = sum(fold(title) in known for title in titles)
    packed = bool(_PACK_TITLE.search(layout.source.properties.get("Title", "")))
    stamped = any(page.stamped_item for page in layout.pages)
    return lists_files or ((packed or stamped) and numbered * 2 >= len(top)) or (named > 1 and named * 2 >= len(top))


def stamp_starts(pages: Sequence[PageLayout], *, needs_heading: bool = False) -> Iterator[Start]:
    """Starts where the stamped item changes.

    Args:
        pages: The pages in order.
        needs_heading: Whether a start needs a heading. A conversion may lose the first stamp of an item, and the next
            one is then in the middle of its text.
    """
    last: str | None = None
    for page in pages:
        if page.stamped_item is not None and page.stamped_item != last:
            if not needs_heading or _starts_with_title(page):
                yield Start(page.number, "stamp", page.stamped_item)
            last = page.stamped_item


def _starts_with_title(page: PageLayout) -> bool:
    """Whether a page starts with a heading, other than that of a later section of a report, such as "Appendices"."""
    first = page.items[0] if page.items else None
    is_heading = isinstance(first, Block) and first.label is None and first.emphasised
    return is_heading and heading_kind(page.items[0].text) in (None, "topic", "summary", "purpose", "contents")


def range_starts(ranges: Mapping[str, tuple[int, int]], paging: Paging) -> Iterator[Start]:
    """Starts where the agenda says an item's papers begin."""
    for item, (first, _) in ranges.items():
        page = paging.pdf_page(first)
        if page is not None:
            yield Start(page, "agenda", item)
