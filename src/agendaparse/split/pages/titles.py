"""Find the heading that names a paper.

An agenda or minutes are named by their meeting, so the title must mention it. Any other paper is named by its subject,
so the title is the best heading that is not something else, such as a label or an address.
"""

from collections.abc import Sequence
from itertools import islice, pairwise, takewhile

from agendaparse.document import Block, Item, PageLayout, Table
from agendaparse.document.rows import filled_cells
from agendaparse.document.texts import blocks_in
from agendaparse.grammar.meetings.publishers import organisation_in_heading
from agendaparse.grammar.numbers.item_numbers import named_item
from agendaparse.grammar.reports.appendices import heads_appendix, read_appendix
from agendaparse.grammar.reports.contacts import find_details
from agendaparse.grammar.reports.headings import heading_kind, is_opening_heading
from agendaparse.grammar.reports.labels import is_protective_marking, line_field, read_label, starts_with_report_of
from agendaparse.grammar.reports.title_lines import line_kind, read_meeting_line
from agendaparse.grammar.tables.plan_columns import names_plan
from agendaparse.models.section import SectionKind
from agendaparse.split.pages.first_pages import SALUTATION, running_heads
from agendaparse.split.pages.meeting_titles import NO_LEVEL, meeting_title, whole_heading

DISPLAY_SIZE_PT = 14.0  # larger than any body text
MAX_HEADER_WORDS = 2  # of a heading that may only be the header of a column
LETTERHEAD_BLOCKS = 25
MIN_TITLE_CHARS = 4
MAX_TITLE_WORDS = 16  # of a title that is not a heading
TITLE_BLOCKS = 8  # leading blocks that may hold the title
REPORT_TITLE_BLOCKS = 14  # a report has labels before its title

_MEETING_KINDS = ("front_sheet", "supplement_letter", "minutes")
_TITLE_BLOCK_FIELDS = ("wards", "key_decision", "classification", "date", "author", "committee")


def main_heading(pages: Sequence[PageLayout], kind: SectionKind | None = None, *, ranked: bool = True) -> str | None:
    """The title among the first blocks of a paper's first page with text, or None.

    Args:
        pages: The paper's pages in order.
        kind: Its kind, if known.
        ranked: Whether heading levels are reliable. If not, the first heading is taken.
    """
    page = next((page for page in pages if page.items), None)
    if page is None:
        return None
    if kind in _MEETING_KINDS:
        return meeting_title(page, is_minutes=kind == "minutes", ranked=ranked)
    blocks = list(islice(blocks_in(page.items), REPORT_TITLE_BLOCKS if kind == "report" else TITLE_BLOCKS))
    if kind in ("appendix", "other"):
        if labelled := _labelled_title(blocks):
            return labelled
        blocks = list(takewhile(lambda block: not is_opening_heading(block.text), _below_salutation(page) or blocks))
    title = _best_heading(blocks, ranked=ranked)
    if title is None or (kind == "appendix" and len(title.split()) <= MAX_HEADER_WORDS):
        title = _appendix_name(page) or title or _title_in_table(page, blocks)
    if title and _only_names_appendix(title) and (subject := _appendix_subject(page)):
        return f"{title.rstrip(' .:-–')}: {subject}"
    return title


def _below_salutation(page: PageLayout) -> list[Block]:
    """The line under "Dear Leader", where a letter has its subject. Above it are only names and addresses."""
    top = islice(blocks_in(page.items), LETTERHEAD_BLOCKS)
    return [below for block, below in pairwise(top) if SALUTATION.fullmatch(block.text)][:1]


def _labelled_title(blocks: Sequence[Block]) -> str | None:
    """The subject that is filled in on a form, after or below a label such as "Title of assessment"."""
    for block, below in pairwise(blocks):
        label = read_label(block.text) if line_field(block.text) == "title" else None
        if label is not None and (label.marked or " " in label.label):  # "Title" alone may head a column
            value = label.value or below.text
            return value if line_field(value) is None and _may_be_title(value) else None
    return None


def _best_heading(blocks: Sequence[Block], *, ranked: bool) -> str | None:
    """The highest-ranking heading. The author's line comes last."""

    def rank(index: int) -> tuple[bool, int]:
        block = blocks[index]
        return starts_with_report_of(block.text), (block.level or NO_LEVEL) if ranked else 0

    headings = [index for index, block in enumerate(blocks) if block.kind == "heading" and _may_be_title(block.text)]
    return whole_heading(blocks[min(headings, key=rank) :]) if headings else None


def _only_names_appendix(text: str) -> bool:
    """Whether a text is "Appendix 1" or "Annex", without a subject."""
    appendix = read_appendix(text)
    return not appendix.title if appendix else heads_appendix(text) and " " not in text


def _appendix_subject(page: PageLayout) -> str | None:
    """The first line near "Appendix 1" that can be its title, above the text and its sections."""
    items = page.items[:TITLE_BLOCKS]
    for index, block in enumerate(items):
        if isinstance(block, Table):
            return _title_row(block)
        if not _is_title_line(block):
            break
        if is_opening_heading(block.text) or heading_kind(block.text) in ("contents", "purpose", "summary"):
            break
        if _is_in_letterhead(items[index:]):
            continue
        if _may_be_title(block.text) and not heads_appendix(block.text) and not _names_issuer(block.text):
            return whole_heading(list(blocks_in(items[index : index + 2])))
    return None


def _is_in_letterhead(items: Sequence[Item]) -> bool:
    """Whether some items start with the plain lines of an address. A site that is the subject is emphasised."""
    lines = takewhile(lambda block: _is_title_line(block) and not block.emphasised, blocks_in(items))
    return any(line_kind(block.text) == "address" for block in lines)


def _names_issuer(text: str) -> bool:
    return (line_kind(text) == "meeting" and not names_plan(text)) or organisation_in_heading(text) == text


def _is_title_line(block: Block) -> bool:
    if block.label is not None:
        return False
    return block.kind == "heading" or (block.word_count <= MAX_TITLE_WORDS and not block.text.endswith((".", ",")))


def _appendix_name(page: PageLayout) -> str | None:
    """A running head or a first line such as "Appendix 1" or "Appendix 1: Fees"."""
    first = page.items[0]
    names = running_heads([page])
    if isinstance(first, Block) and first.word_count <= MAX_TITLE_WORDS:
        names.append(first.text)
    return next(filter(read_appendix, names), None)


def _title_in_table(page: PageLayout, blocks: Sequence[Block]) -> str | None:
    """The first row of a form, or the largest text in a layout table."""
    first = page.items[0]
    if not isinstance(first, Table):
        return None
    if first.ruled:
        return _title_row(first)
    emphasised = (block for block in blocks if block.style and (block.bold or block.style.size >= DISPLAY_SIZE_PT))
    titles = [block for block in emphasised if block.word_count <= MAX_TITLE_WORDS and _may_be_title(block.text)]
    return max(titles, key=lambda block: block.size).text if titles else None


def _title_row(table: Table) -> str | None:
    """The text of a first row that is one cell across all the columns, or across several if it is bold."""
    cells = filled_cells(table.rows[0])
    spans = len(cells) == 1 and cells[0].colspan > 1 and (cells[0].colspan == table.width or cells[0].bold)
    text = cells[0].text if spans else ""
    return text if 0 < text.count(" ") < MAX_TITLE_WORDS and _may_be_title(text) else None


def _may_be_title(text: str) -> bool:
    """Whether a heading is more than a label, a stamp, a postcode, the council's name, or the meeting and its date."""
    if len(text) < MIN_TITLE_CHARS or text.endswith(":") or named_item(text) is not None:
        return False
    label = read_label(text)
    if label is not None and label.marked and label.value and label.field in _TITLE_BLOCK_FIELDS:
        return False
    kind = line_kind(text)
    if kind == "address":  # the site of an application has a postcode too
        return text.count(" ") > 1 and not find_details(text)
    is_stamp = kind in ("status", "release") and ":" not in text
    return not (kind == "council" or is_stamp or is_protective_marking(text) or read_meeting_line(text)[1])
