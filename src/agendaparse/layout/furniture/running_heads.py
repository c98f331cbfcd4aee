"""Find running heads and feet: the outermost lines that repeat at the same height on nearby pages.

On a tagged page every strip that is not marked content is furniture, repeated or not. On other pages a line counts
only as a whole, and only if all lines between it and the edge repeat too.
"""

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from itertools import islice, pairwise, takewhile

from agendaparse.document import Block, Box, Furniture, Page, PageLayout
from agendaparse.document.source_lines import source_lines_of
from agendaparse.document.texts import blocks_in
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.values import parse_int
from agendaparse.layout.furniture.banners import are_in_banners
from agendaparse.layout.furniture.stamps import DIGITS
from agendaparse.layout.furniture.strips import MarginStrip
from agendaparse.layout.furniture.table_cells import table_headers
from agendaparse.layout.furniture.title_blocks import TitleBlocks
from agendaparse.layout.lines import lines_of
from agendaparse.layout.tables.grid import GridCache
from agendaparse.layout.tolerances import (
    ALIGNED_PT,
    FOOTER_SHARE,
    HEADER_SHARE,
    MAX_FIELD_GAP_EM,
    MAX_HEAD_DRIFT_PT,
    MAX_PARAGRAPH_STEP_EM,
    SAME_HEIGHT_PT,
    TOP_MARGIN_SHARE,
)
from agendaparse.layout.wording import NO_WORDING, Wording
from agendaparse.utils.grouping import group_pairs

MAX_PAGE_STEP = 2  # left and right pages may have different heads
MIN_SHARED_FEET = 3  # pages that must end in the same words before these are a foot across papers
MIN_BANNER_PAGES = 3  # on which words in a box must repeat
MAX_COINCIDENCES = 3  # pages that may start with the same line by chance
MIN_PROSE_SPACES = 9  # in a line
MAX_HEAD_BLOCKS = 5
MAX_HEAD_CHARS = 90  # of one of those blocks
MIN_HEAD_WORDS = 4  # in all of them; two pages may start with fewer by chance
MAX_HEADER_LINES = 4  # of a table in plain text
MAX_HEADER_CHARS = 32  # of one of its columns

_FIELD = regex.compile(r"\p{Lu}[\p{L} ]{1,30}:")  # "Committee: Cabinet"
_SENTENCE_END = regex.compile(r"\p{L}{2}\)?\.$")  # not the dots of a line to sign on
_TELEPHONE = regex.compile(r"\b0\d{2,4} ?\d{3,4} ?\d{3,4}\b")
# Text that repeats above tables and columns but belongs to them.
_PART_OF_TEXT = regex.compile(
    r""":\ ?[-–—]?$                                                   # "Present:", "The Committee resolved:-"
      | ^\(?(?:all\ )?(?:figures|amounts|values)\ (?:are\ )?in\b      # "(All figures in thousands)"
      | ^\(?£                                                         # "£000"
    """,
    regex.IGNORECASE | regex.VERBOSE,
)


def running_heads(
    strips: Sequence[MarginStrip],
    pages: Sequence[Page],
    found: Mapping[int, Sequence[Furniture]],
    grids: GridCache,
    wording: Wording,
) -> Iterator[MarginStrip]:
    """Yield the strips that are running heads or feet.

    Args:
        strips: The strips that are not stamps or page numbers.
        pages: All pages of the document.
        found: The stamps and page numbers, by PDF page.
        grids: The ruled grids of the pages.
        wording: Recognises the usual headings of sections.
    """
    by_number = {page.number: page for page in pages}
    papers = _paper_of_page(pages, found)
    sizes = Counter(papers.values())
    upright = [strip for strip in strips if strip.rotation == 0 and strip.text and not strip.is_tagged_content]
    prose = _prose_by_page(upright)
    title_rows = _title_rows(upright)
    title_blocks = TitleBlocks(by_number, wording)
    repeated: set[int] = set()
    for copies in _grouped(upright):
        repeats_on = _pages_with_head(copies, title_blocks, papers, sizes)
        if repeats_on and _are_body_text(copies, by_number, prose, wording):
            repeats_on = set()
        is_banner = _may_be_banner(copies, repeats_on, found) and are_in_banners(copies, by_number)
        for strip in copies:
            is_candidate = (strip.page in repeats_on or strip.on_tagged_page) and id(strip) not in title_rows
            if not is_candidate or _PART_OF_TEXT.search(strip.text):
                continue
            if not is_banner and grids.encloses(by_number[strip.page], strip.box):
                continue
            if strip.on_tagged_page:
                yield strip
            else:
                repeated.add(id(strip))
    heads = [strip for strip in upright if strip.at_top and id(strip) in repeated]
    repeated -= table_headers(heads, by_number, wording)
    yield from _outermost([strip for strip in upright if not strip.on_tagged_page], repeated)


def _may_be_banner(
    copies: Sequence[MarginStrip], repeats_on: set[int], found: Mapping[int, Sequence[Furniture]]
) -> bool:
    """Whether words in a box repeat often enough. Twice is enough if they hold the page's number, or are beside it."""
    if len(repeats_on) >= MIN_BANNER_PAGES:
        return True
    if not repeats_on:
        return False
    has_own_number = not copies[0].at_top and copies[0].text != copies[-1].text
    return has_own_number or all(
        any(number.value and number.box.overlap_y(strip.box) > 0 for number in found.get(strip.page, ()))
        for strip in copies
    )


def _pages_with_head(
    copies: Sequence[MarginStrip], title_blocks: TitleBlocks, papers: Mapping[int, int], sizes: Mapping[int, int]
) -> set[int]:
    """The pages on which a line repeats outside a title block. If there are any, pages of no known paper count too."""
    titles = title_blocks.pages_with(copies)
    heads = [strip for strip in copies if strip.page not in titles]
    repeats_on = _pages_with_repeats(heads, papers, sizes)
    if not repeats_on:
        return repeats_on
    return repeats_on | {strip.page for strip in heads if not papers[strip.page]}


def _are_body_text(
    copies: Sequence[MarginStrip],
    pages: Mapping[int, Page],
    prose: Mapping[int, Sequence[MarginStrip]],
    wording: Wording,
) -> bool:
    """Whether a line belongs to the text although it repeats, such as a usual heading that starts two pages."""
    return (
        _is_coincidence(copies, prose)
        or _are_template_text(copies, pages, wording)
        or _is_stock_sentence(copies, pages, wording)
        or _ends_contacts(copies, pages)
        or all(_ends_text(strip, pages[strip.page]) for strip in copies)
    )


def _outermost(strips: Sequence[MarginStrip], repeated: set[int]) -> Iterator[MarginStrip]:
    """Yield the strips of the rows that repeat as a whole, from each edge inwards. `repeated` has ids of strips."""
    for rows in _rows_from_edge(strips):
        count = sum(1 for _ in takewhile(lambda row: repeated.issuperset(map(id, row)), rows))
        while 0 < count < len(rows) and _are_fields(rows[count - 1][0], rows[count][0]):
            count -= 1
        yield from (strip for row in rows[:count] for strip in row)


def _title_rows(strips: Sequence[MarginStrip]) -> set[int]:
    """The ids of a title block's rows: two or more labelled lines at the top of a page but not of its neighbours."""
    fields: dict[int, set[str]] = defaultdict(set)
    for strip in strips:
        if strip.at_top and _FIELD.match(strip.text):
            fields[strip.page].add(strip.text)
    own = {page: texts - fields.get(page - 1, set()) - fields.get(page + 1, set()) for page, texts in fields.items()}
    return {id(strip) for strip in strips if len(texts := own.get(strip.page, ())) > 1 and strip.text in texts}


def _are_fields(above: MarginStrip, below: MarginStrip) -> bool:
    """Whether two lines are rows of one title block, whose first rows are the same in every report to a meeting."""
    is_near = above.at_top and below.box.top - above.box.bottom < MAX_FIELD_GAP_EM * above.run.style.size
    return is_near and _FIELD.match(above.text) is not None and _FIELD.match(below.text) is not None


def _paper_of_page(pages: Sequence[Page], found: Mapping[int, Sequence[Furniture]]) -> dict[int, int]:
    """Number the papers as far as item stamps and restarted page numbers show them; 0 is before the first."""
    papers: dict[int, int] = {}
    item: str | None = None
    count = 0
    for page in pages:
        values = {furniture.kind: furniture.value for furniture in found.get(page.number, ())}
        stamped = values.get("item_stamp")
        if values.get("page_number") == "1" or (stamped and stamped != item):
            count += 1
        item = stamped or item
        papers[page.number] = count
    return papers


def _grouped(strips: Sequence[MarginStrip]) -> list[list[MarginStrip]]:
    """Group the strips that have the same text, numbers aside, at the same height."""
    groups: dict[tuple[str, int, bool], list[MarginStrip]] = defaultdict(list)
    for strip in strips:
        groups[DIGITS.sub("#", strip.text), round(strip.edge_distance / SAME_HEIGHT_PT), strip.at_top].append(strip)
    return list(groups.values())


def _pages_with_repeats(copies: Sequence[MarginStrip], papers: Mapping[int, int], sizes: Mapping[int, int]) -> set[int]:
    """The pages on which a line repeats that of a nearby page.

    Two papers may share a foot but not a head: there the lines are title blocks that look alike.
    """
    texts = {strip.page: strip.text for strip in copies}
    is_foot = not all(strip.at_top for strip in copies)
    shared = is_foot and len(texts) >= MIN_SHARED_FEET
    pages = {
        page
        for first, second in pairwise(sorted(texts))
        if second - first <= MAX_PAGE_STEP and (shared or papers[first] == papers[second])
        if _is_repeat(texts[first], texts[second], second - first)
        for page in (first, second)
    }
    if is_foot and not shared and not copies[0].traits.measured:  # the last lines of plain text are all at one height
        if _FIELD.match(copies[0].text) and max(texts) - min(texts) > 1:  # "Date: …" ends a summons and its agenda
            return set()
        return {page for page in pages if 2 * len(texts) >= sizes[papers[page]]}
    return pages


def _prose_by_page(strips: Sequence[MarginStrip]) -> dict[int, list[MarginStrip]]:
    """The long lines that occur only once, which show how far the text of a page extends."""
    counts = Counter(DIGITS.sub("#", strip.text) for strip in strips)
    long = (strip for strip in strips if strip.text.count(" ") >= MIN_PROSE_SPACES)
    return group_pairs((strip.page, strip) for strip in long if counts[DIGITS.sub("#", strip.text)] == 1)


def _is_coincidence(copies: Sequence[MarginStrip], prose: Mapping[int, Sequence[MarginStrip]]) -> bool:
    """Whether a few pages only happen to start or end in the same words, such as "RESOLVED" or "Noted".

    They do if the text of a neighbouring page is at the same height, so that the words are not in the margin.
    """
    first = copies[0]
    if len(copies) > MAX_COINCIDENCES or not first.traits.measured or DIGITS.search(first.text):
        return False
    return any(
        other.at_top == first.at_top
        and other.run.style.size == first.run.style.size
        and other.edge_distance <= first.edge_distance + SAME_HEIGHT_PT
        for page in range(first.page - 1, copies[-1].page + 2)
        for other in prose.get(page, ())
    )


def _is_stock_sentence(copies: Sequence[MarginStrip], pages: Mapping[int, Page], wording: Wording) -> bool:
    """Whether pages of plain text, which have no margins, start or end with a sentence that the text often uses.

    It starts a decision ("It was RESOLVED"), is under a heading such as "Legal Implications", or is on a page twice.
    """
    first = copies[0]
    if first.traits.measured:
        return False
    if wording.is_resolution(first.text):
        return True
    if not _SENTENCE_END.search(first.text):
        return False
    if all(wording.is_section_heading(_text_above(strip, pages[strip.page])) for strip in copies):
        return True
    return any(sum(run.text == strip.run.text for run in pages[strip.page].runs) > 1 for strip in copies)


def _text_above(strip: MarginStrip, page: Page) -> str:
    """The last run above a strip on a page of plain text, whose runs are in reading order."""
    return next((run.text for run in reversed(page.runs) if run.baseline < strip.box.top), "")


def _are_template_text(copies: Sequence[MarginStrip], pages: Mapping[int, Page], wording: Wording) -> bool:
    """Whether pages start with the same line because their papers share a template: "3. Recommendation".

    Such pages are never neighbours. Unlike the head of left or right pages, the line is a usual heading, or is
    directly above the text and set like a line of it.
    """
    first = copies[0]
    if not first.at_top or first.on_tagged_page or any(b.page - a.page == 1 for a, b in pairwise(copies)):
        return False
    is_text = all(_is_above_text(strip, pages[strip.page]) and _is_set_like_text(strip, pages) for strip in copies)
    return wording.is_section_heading(first.text) or (is_text and not wording.mentions_issuer(first.text))


def _is_above_text(strip: MarginStrip, page: Page) -> bool:
    """Whether the next line is no further below a strip than a paragraph would be."""
    lowest = strip.run.baseline + MAX_PARAGRAPH_STEP_EM * strip.run.style.size
    return any(strip.box.bottom < run.baseline <= lowest and not run.rotation for run in page.runs)


def _is_set_like_text(strip: MarginStrip, pages: Mapping[int, Page]) -> bool:
    """Whether the body of the page before has a line with the style and the left edge of a strip."""
    before = pages.get(strip.page - 1)
    if before is None or not strip.traits.measured:
        return False
    body = (run for run in before.runs if HEADER_SHARE < run.baseline / before.height < FOOTER_SHARE)
    return any(run.style == strip.run.style and abs(run.box.x0 - strip.box.x0) <= ALIGNED_PT for run in body)


def _ends_text(strip: MarginStrip, page: Page) -> bool:
    """Whether a line at the foot is the last sentence of the text: it is set like the text and follows it directly."""
    if strip.at_top or not strip.traits.measured or not _SENTENCE_END.search(strip.text):
        return False
    size = strip.run.style.size
    baseline = strip.run.baseline
    above = [run for run in page.runs if run.baseline < baseline and run.style.size == size and not run.rotation]
    body = [run for run in above if run.box.top < FOOTER_SHARE * page.height]
    if not any(abs(run.box.x0 - strip.box.x0) <= ALIGNED_PT for run in body):
        return False
    last = max(run.baseline for run in body)
    baselines = sorted({baseline, *(run.baseline for run in above if run.baseline >= last)})
    return all(lower - upper <= MAX_PARAGRAPH_STEP_EM * size for upper, lower in pairwise(baselines))


def _ends_contacts(copies: Sequence[MarginStrip], pages: Mapping[int, Page]) -> bool:
    """Whether papers end in the same telephone number, each directly under the name of its own contact."""
    if not _TELEPHONE.search(copies[0].text):
        return False
    names = set()
    for strip in copies:
        highest = strip.run.baseline - MAX_PARAGRAPH_STEP_EM * strip.run.style.size
        above = [run.text for run in pages[strip.page].runs if highest <= run.baseline < strip.box.top]
        if not above:
            return False
        names.add(DIGITS.sub("#", " ".join(above)))
    return len(names) > 1


def _is_repeat(text: str, later: str, page_step: int) -> bool:
    """Whether two lines are equal, or differ in one number that counts the pages; the dates of two meetings do not."""
    if text == later:
        return True
    pairs = zip(DIGITS.findall(text), DIGITS.findall(later), strict=False)  # a printed "#" may be matched with digits
    steps = [(parse_int(b) or 0) - (parse_int(a) or 0) for a, b in pairs if a != b]
    return len(steps) == 1 and 0 < steps[0] <= page_step


def _rows_from_edge(strips: Sequence[MarginStrip]) -> Iterator[list[list[MarginStrip]]]:
    """The lines at each edge of each page, from the outermost inwards. Stamped lines are numbered separately."""
    edges: dict[tuple[int, bool, bool], dict[int, list[MarginStrip]]] = defaultdict(lambda: defaultdict(list))
    for strip in strips:
        edges[strip.page, strip.at_top, strip.run.in_xobject][strip.row].append(strip)
    for rows in edges.values():
        yield [rows[row] for row in sorted(rows)]


def take_repeated_openings(pages: Sequence[PageLayout], wording: Wording = NO_WORDING) -> None:
    """Move to the furniture the blocks that open a later page of a paper as they opened a page just before it.

    `running_heads` misses these: a letterhead deeper than the margin, a head that drifts in a scan, or one that was
    typed on each page and so is tagged as text.
    """
    openings = [list(_opening(page)) for page in pages]
    for at, (before, page) in enumerate(pairwise(pages), 1):
        earlier = openings[max(0, at - (1 if _is_first_page(before, wording) else MAX_PAGE_STEP)) : at]
        shared = (list(takewhile(_are_copies, zip(above, openings[at], strict=False))) for above in earlier)
        copies = (block for _, block in max(shared, key=len))
        head = list(takewhile(lambda block: not wording.is_section_heading(block.text), copies))
        if sum(block.word_count for block in head) < MIN_HEAD_WORDS:
            continue
        below = (block.full_text for block in blocks_in(page.items[len(head) :]))
        if _continues_paper(page, before, head) and not wording.is_title_block(below):
            _take_head(page, head)
    _take_title_echoes(pages, wording)


def _take_title_echoes(pages: Sequence[PageLayout], wording: Wording) -> None:
    """Move to the furniture a page's first line, if it only repeats the title of its document."""
    texts: list[str] = []
    tops: dict[int, tuple[PageLayout, Block]] = {}
    for page in pages:
        if page.items and isinstance(first := page.items[0], Block):
            tops[len(texts)] = page, first
        texts += [block.full_text for block in blocks_in(page.items)]
    for index in wording.find_title_echoes(texts, tops):
        page, block = tops[index]
        _take_head(page, [block])


def _take_head(page: PageLayout, head: Sequence[Block]) -> None:
    for block in head:
        box = block.where[0][1] or Box(0.0, 0.0, 0.0, 0.0)
        page.furniture.append(
            Furniture("running_head", block.text, page.number, box, source_lines=source_lines_of([block]))
        )
    del page.items[: len(head)]
    page.blank = not page.items


def _is_first_page(page: PageLayout, wording: Wording) -> bool:
    """Whether a page has the number 1, or starts with the fields of a title block."""
    if any(furniture.kind == "page_number" and furniture.value == "1" for furniture in page.furniture):
        return True
    fields = (_FIELD.match(block.text) for block in islice(blocks_in(page.items), MAX_HEAD_BLOCKS))
    return sum(wording.is_field_name(field[0]) for field in fields if field) > 1


def _opening(page: PageLayout) -> Iterator[Block]:
    """The short lines that a page starts with, up to a sentence, a field, a list item or what a tag calls text."""
    for item in page.items[:MAX_HEAD_BLOCKS]:
        if not isinstance(item, Block) or item.label or len(item.text) >= MAX_HEAD_CHARS:
            return
        is_tagged_text = item.tag is not None and bool(item.lines) and not _is_typed_head(item, page)
        if (
            is_tagged_text
            or _PART_OF_TEXT.search(item.text)
            or _SENTENCE_END.search(item.text)
            or _FIELD.match(item.text)
        ):
            return
        yield item


def _is_typed_head(block: Block, page: PageLayout) -> bool:
    """Whether a block is a plain, tagged line in the top margin with a date or a page number."""
    is_in_margin = bool(block.lines) and block.lines[0].box.top <= TOP_MARGIN_SHARE * page.height
    return is_in_margin and block.tag is not None and not block.emphasised and DIGITS.search(block.text) is not None


def _are_copies(blocks: tuple[Block, Block]) -> bool:
    first, second = (block.lines[0].box.top if block.lines else 0.0 for block in blocks)
    return blocks[0].text == blocks[1].text and abs(first - second) <= MAX_HEAD_DRIFT_PT


def _continues_paper(page: PageLayout, before: PageLayout, head: Sequence[Block]) -> bool:
    """Whether a page has a number after 1 or a running or typed head, and no stamp of another item."""
    values = {furniture.kind: furniture.value for furniture in page.furniture}
    if values.get("page_number") == "1" or page.stamped_item not in (None, before.stamped_item):
        return False
    return "page_number" in values or "running_head" in values or all(_is_typed_head(block, page) for block in head)


def without_text_tables(
    strips: Sequence[MarginStrip], pages: Sequence[Page], numbers: Sequence[MarginStrip]
) -> list[MarginStrip]:
    """Drop the strips of plain text that belong to a table, which has no rules there to show it.

    A line of more than two segments is part of a table. So are short lines that touch one, such as the first words of
    a header, and all lines further from the edge. A line with a page number is a foot, however many segments it has.

    Args:
        strips: The strips that are not stamps or page numbers.
        pages: All pages of the document.
        numbers: The strips that are.
    """
    numbered = {(strip.page, strip.run.baseline) for strip in numbers}
    segment_counts = {
        page.number: {
            run.baseline: len(line.segments)
            for line in lines_of((r for r in page.runs if (page.number, r.baseline) not in numbered), page.number)
            for run in line.runs
        }
        for page in pages
    }
    table_starts: dict[tuple[int, bool], int] = {}  # the outermost row of a table, for each edge of each page
    for strip in strips:
        if len(strip.text) <= MAX_HEADER_CHARS and _touches_table(strip, segment_counts[strip.page]):
            edge = strip.page, strip.at_top
            table_starts[edge] = min(strip.row, table_starts.get(edge, strip.row))
    return [strip for strip in strips if strip.row < table_starts.get((strip.page, strip.at_top), strip.row + 1)]


def _touches_table(strip: MarginStrip, segment_counts: Mapping[float, int]) -> bool:
    """Whether a line of more than two segments follows within a few lines, with no empty line between."""
    leading = strip.box.height + 2  # as the reader of plain text sets its lines
    last = strip.run.baseline
    inwards = sorted(baseline for baseline in segment_counts if baseline == last or (baseline > last) == strip.at_top)
    for baseline in (inwards if strip.at_top else inwards[::-1])[:MAX_HEADER_LINES]:
        if abs(baseline - last) > 1.5 * leading:
            return False
        if segment_counts[baseline] > 2:
            return True
        last = baseline
    return False
