"""What is asked: a whole paper, windows of long minutes, an excerpt of a long report, or the tops of a pack's pages.

A request's key names the file and the pages, not the text, so a stored answer outlives a change in layout.
"""

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import chain, groupby
from typing import Any, NamedTuple

from agendaparse.document import PageLayout
from agendaparse.grammar import lazy_regex as regex
from agendaparse.model_reader import prompts
from agendaparse.model_reader.answer import Answer, PaperAnswer, StartsAnswer, strict_schema
from agendaparse.model_reader.excerpts import excerpt_of
from agendaparse.model_reader.text import NumberedEntry, NumberedText, entries_of, render

HASH_CHARS = 20  # of the file's SHA-256 in a key
WINDOW_PAGES = 8  # the last is also the first of the next window
PAGE_CHARS = 3_000  # that count as a page in a source without pages
STARTS_PAGES = 60  # in one request for the starts of papers
TOP_BLOCKS = 12  # shown of each page there
TOP_BLOCK_CHARS = 100

_STARTS = "-starts"
_KEY = regex.compile(
    r"""(?P<paper> [0-9a-f]+ - (?: p(?P<first>\d{1,6})-(?P<last>\d{1,6}) | paper\d+ ) )  # 1f0c-p3-14, 1f0c-paper2
        (?: (?P<excerpt>-excerpt) | -part(?P<part>[1-9]\d{0,5}) )?""",
    regex.VERBOSE,
)
_TEXT_HEADING = "\n# The text\n\n"


@dataclass(frozen=True, slots=True)
class Request:
    """One question to a model. A callable given as `model` receives it, and returns the answer's JSON.

    Attributes:
        key: The name under which the answer is stored: the start of the file's hash, and the pages.
        prompt: The instructions and the text. Nothing else is sent.
    """

    key: str
    prompt: str

    @property
    def form(self) -> type[Answer]:
        """The pydantic model of the answer."""
        return StartsAnswer if self.key.endswith(_STARTS) else PaperAnswer

    @property
    def schema(self) -> dict[str, Any]:
        """The JSON Schema of the answer, for structured output."""
        return strict_schema(self.form)

    @property
    def text(self) -> str:
        """The numbered text, without the instructions."""
        return self.prompt.partition(_TEXT_HEADING)[2]


class Key(NamedTuple):
    """The key of a request about a paper.

    Attributes:
        paper: The start of the file's hash, and the paper's pages or position.
        pages: Its PDF pages; None in a source without pages.
        part: The number of the window, from 1; 0 if there is only one request.
        excerpt: Whether only some of the pages are shown.
    """

    paper: str
    pages: range | None
    part: int = 0
    excerpt: bool = False

    @classmethod
    def parse(cls, text: str) -> Key | None:
        """Read a key. Return None for any other text, such as the key of a request for starts."""
        if (match := _KEY.fullmatch(text)) is None:
            return None
        pages = range(int(match["first"]), int(match["last"]) + 1) if match["first"] else None
        return cls(match["paper"], pages, int(match["part"] or 0), bool(match["excerpt"]))

    def __str__(self) -> str:
        """The key as it is in the names of files."""
        if self.part:
            return f"{self.paper}-part{self.part}"
        return f"{self.paper}-excerpt" if self.excerpt else self.paper


@dataclass(frozen=True, eq=False)
class Question:
    """The requests about one paper, or about the starts of all papers.

    Attributes:
        requests: One request, or one for each window.
        entries: The text in which the quotes of the answers are looked for.
        pages: Its PDF pages; None in a source without pages.
        cuts: The number of each entry after which a window ends, or an excerpt cuts the recommendations.
        left_out: The numbers of the entries that an excerpt does not show.
    """

    requests: Sequence[Request]
    entries: Sequence[NumberedEntry]
    pages: range | None
    cuts: Collection[int] = ()
    left_out: Collection[int] = ()

    @cached_property
    def text(self) -> NumberedText:
        """The entries with an index of their words."""
        return NumberedText(self.entries)


def paper_question(
    sha256: str, index: int, pages: range | None, entries: Sequence[NumberedEntry], *, excerpt: bool,
    withheld: Collection[int] = (),
) -> Question:  # fmt: skip
    """The requests for one paper.

    Args:
        sha256: The hash of the file.
        index: The number of papers before it, which identifies it in a source without pages.
        pages: Its PDF pages; None in such a source.
        entries: Its text.
        excerpt: Whether, if it is long, the parts that a report's fields are in are enough.
        withheld: The numbers of the entries that the requests do not show.
    """
    whole = _by_page(entries, pages) if pages else _runs(entries)
    by_page = [[entry for entry in page if entry.number not in withheld] for page in whole]
    key = Key(f"{sha256[:HASH_CHARS]}-{f'p{pages[0]}-{pages[-1]}' if pages else f'paper{index + 1}'}", pages)
    if len(by_page) <= WINDOW_PAGES:
        return Question([_request(str(key), prompts.PAPER, list(chain(*by_page)))], entries, pages)
    if excerpt:
        return _excerpt_question(key._replace(excerpt=True), by_page, entries)
    requests: list[Request] = []
    ends = []
    for part, first in enumerate(window_starts(len(by_page)), 1):
        if shown := [entry for page in by_page[first : first + WINDOW_PAGES] for entry in page]:
            instructions = prompts.LATER_PART if requests else prompts.PAPER
            requests.append(_request(str(key._replace(part=part)), instructions, shown))
            ends.append(shown[-1].number)
    return Question(requests, entries, pages, cuts=ends[:-1])


def _excerpt_question(
    key: Key, by_page: Sequence[Sequence[NumberedEntry]], entries: Sequence[NumberedEntry]
) -> Question:
    """The request for a long report. It says so if it has only some of the recommendations."""
    shown, cuts = excerpt_of(by_page)
    request = _request(str(key), prompts.CUT_REPORT if cuts else prompts.PAPER, shown)
    left_out = {entry.number for entry in entries}.difference(entry.number for entry in shown)
    return Question([request], entries, key.pages, cuts, left_out)


def window_starts(page_count: int) -> range:
    """The index of the first page of each window of a long paper."""
    return range(0, page_count - 1, WINDOW_PAGES - 1)


def starts_question(sha256: str, pages: Sequence[PageLayout], withheld: Collection[int], *, paged: bool) -> Question:
    """The requests for the starts of the papers among some pages. They do not show the pages that are withheld."""
    requests = []
    entries = list[NumberedEntry]()
    for _, grouped in groupby(pages, key=lambda page: (page.number - 1) // STARTS_PAGES):
        group = list(grouped)
        first = len(entries)
        for page in group:
            entries += _top_of(page, len(entries) + 1)
        key = f"{sha256[:HASH_CHARS]}-p{group[0].number}-{group[-1].number}{_STARTS}"
        requests.append(
            _request(key, prompts.STARTS, [entry for entry in entries[first:] if entry.page not in withheld])
        )
    return Question(requests, entries, range(pages[0].number, pages[-1].number + 1) if paged else None)


def starts_pages(key: str) -> range:
    """The pages that a request for starts showed. There are none for the key of any other request."""
    parsed = Key.parse(key.removesuffix(_STARTS)) if key.endswith(_STARTS) else None
    return parsed.pages if parsed and parsed.pages else range(0)


def _request(key: str, instructions: str, entries: Sequence[NumberedEntry]) -> Request:
    return Request(key, f"{instructions}{_TEXT_HEADING}{render(entries)}\n")


def _by_page(entries: Sequence[NumberedEntry], pages: range) -> list[list[NumberedEntry]]:
    """The entries of each page."""
    grouped: list[list[NumberedEntry]] = [[] for _ in pages]
    index = 0
    for entry in entries:  # a cell that runs over a page is followed by cells of the page before
        index = max(index, min((entry.page or pages[0]) - pages[0], len(pages) - 1))
        grouped[index].append(entry)
    return grouped


def _runs(entries: Iterable[NumberedEntry]) -> Iterator[list[NumberedEntry]]:
    """Cut text without pages into runs of about a page."""
    run: list[NumberedEntry] = []
    size = 0
    for entry in entries:
        if size >= PAGE_CHARS:
            yield run
            run = []
            size = 0
        run.append(entry)
        size += len(entry.text)
    yield run


def _top_of(page: PageLayout, first: int) -> list[NumberedEntry]:
    """The running heads and the first blocks of a page, shortened."""
    entries = entries_of(page.items, page, {}, paged=True, first=first)[:TOP_BLOCKS]
    if not any(entry.block for entry in entries):
        note = "picture" if page.images and not page.blank else "empty"
        entries.append(NumberedEntry(first + len(entries), "", page.number, note))
    return [replace(entry, text=entry.text[:TOP_BLOCK_CHARS], page=page.number) for entry in entries]
