"""Find the lines whose words show that they are furniture: "Page 7", "Agenda Item 4", "- 2 -", "DRAFT"."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise
from statistics import median

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import starts_present_list
from agendaparse.grammar.furniture.bare_numbers import FULL_PAGE_LINES, MAX_EDGE_LINES, labels_nothing
from agendaparse.grammar.furniture.lines import FurnitureText, TextLine
from agendaparse.grammar.furniture.titles import is_above_title_block, is_issuer_and_date
from agendaparse.grammar.line_breaks import needs_next_word
from agendaparse.grammar.numbers.labels import parse_label
from agendaparse.grammar.numbers.pages import bare_page_number, is_blank_notice, item_page_stamp, item_stamp, page_stamp
from agendaparse.grammar.paper_lines import Feature, line_features
from agendaparse.grammar.sentences import ends_clause
from agendaparse.grammar.values import has_digits
from agendaparse.utils.grouping import group_consecutive

MAX_STAMP_CHARS = 40
MIN_LISTED = 3  # "Page N" or "Agenda Item N" that make a list
MAX_ENTRY_CHARS = 80  # of a title in a list of contents

_AGENDA = regex.compile(r"\b(?:agenda|eitem)\b", regex.IGNORECASE)
_WATERMARKS = ("DRAFT", "DRAFT MINUTES", "DRAFT COPY")


def find_stamps(lines: Sequence[TextLine]) -> dict[int, FurnitureText]:
    """Return the stamps, worded page numbers and notices, by the index of their lines."""
    found = {
        index: stamp for index, line in enumerate(lines) if not line.is_content and (stamp := read_stamp(line.text))
    }
    body = {index for index in found if _is_body_text(lines, index, found)}
    body.update(_contents(lines, found), _item_headings(lines, found))
    body.update(_references(lines, found), _values(lines, found))
    return {index: stamp for index, stamp in found.items() if index not in body}


def read_stamp(text: str) -> FurnitureText | None:
    """Return the furniture that a line may be, by its words alone."""
    if is_blank_notice(text):
        return FurnitureText("blank_notice")
    if len(text) > MAX_STAMP_CHARS or text.isdecimal():
        return None
    if text in _WATERMARKS:
        return FurnitureText("watermark")
    if (page := page_stamp(text)) is not None:
        return FurnitureText("page_stamp", page)
    if (both := item_page_stamp(text)) is not None:
        return FurnitureText("page_stamp", both[1])
    if (item := item_stamp(text)) is not None:
        is_field = ":" in text  # "Agenda Item: 4" in a title block
        is_heading = bool(item) and not _AGENDA.search(text)  # "Item 4"
        return None if is_field or is_heading else FurnitureText("item_stamp", item or None)
    page = bare_page_number(text)
    return None if page is None else FurnitureText("page_number", page)


def _is_body_text(lines: Sequence[TextLine], index: int, found: Mapping[int, FurnitureText]) -> bool:
    """Whether a line among wrapped lines only resembles furniture, such as the reference in "see / page 4"."""
    line = lines[index]
    if line.is_paragraph:
        return False
    if index - 1 in found or index + 1 in found:
        return False
    if found[index].kind == "watermark":  # a word of a title, or a report's status
        return index >= MAX_EDGE_LINES
    is_reference = line.text[0].islower() or found[index].kind == "item_stamp"
    return is_reference and needs_next_word(lines[max(index - 1, 0)].text)


def _values(lines: Sequence[TextLine], found: Mapping[int, FurnitureText]) -> list[int]:
    """The only stamp of a text, if it is the value of the label directly above it: "Status:" and "DRAFT"."""
    if len(found) != 1:
        return []
    (index,) = found
    line = lines[index]
    if line.is_paragraph or line.text.startswith("Page"):  # a page may well end after "Resolved:"
        return []
    return [index] if lines[max(index - 1, 0)].text.endswith(":") else []


def _contents(lines: Sequence[TextLine], found: Mapping[int, FurnitureText]) -> Iterator[int]:
    """Yield the pages in a list of contents, which have only a title between them."""

    def is_next_entry(entries: Sequence[int], index: int) -> bool:
        between = range(entries[-1] + 1, index)
        title = " ".join(lines[other].text for other in between)
        has_page = any(other in found or lines[other].is_content for other in between)
        return 0 < len(title) <= MAX_ENTRY_CHARS and not title.endswith(".") and not has_page

    pages = (index for index, stamp in found.items() if stamp.kind == "page_stamp")
    for entries in group_consecutive(pages, is_next_entry):
        numbers = [int(value) for index in entries if (value := found[index].value or "").isdecimal()]
        is_agenda = len(numbers) > 1 and parse_label(lines[entries[0] + 1].text) is not None  # "3. Budget"
        is_list = is_agenda or len(numbers) >= MIN_LISTED
        if is_list and numbers[-1] - numbers[0] != len(numbers) - 1:  # not pages of pictures
            yield from entries


def _item_headings(lines: Sequence[TextLine], found: Mapping[int, FurnitureText]) -> list[int]:
    """The lines "Agenda Item N", if they head each item in turn. Stamps repeat, or skip items that have no papers."""
    if any(stamp.kind == "page_stamp" for stamp in found.values()):
        return []
    items = [index for index, stamp in found.items() if stamp.kind == "item_stamp"]
    count_up = all(found[index].value == str(number) for number, index in enumerate(items, 1))
    if count_up and len(items) >= MIN_LISTED:
        return items
    are_distinct = 0 < len(items) == len({found[index].value for index in items} - {None})
    return items if are_distinct and _head_minutes([line.text for line in lines], items) else []


def _head_minutes(texts: Sequence[str], items: Sequence[int]) -> bool:
    """Whether some lines "Agenda Item N" are all inside minutes whose items have no other numbers."""
    present = next((index for index in range(items[0]) if starts_present_list(texts[index])), None)
    if present is None or any(map(_is_numbered_title, texts[present:])):
        return False
    if any(Feature.CLOSING in line_features(text) for text in texts[present : items[-1]]):
        return False
    return all(_is_above_business(texts, index) for index in items)


def _is_numbered_title(text: str) -> bool:
    label = parse_label(text)
    return label is not None and has_digits(label.raw) and not ends_clause(text) and read_stamp(text) is None


def _is_above_business(texts: Sequence[str], index: int) -> bool:
    """Whether a title or a sentence starts below a line, and not a running head or another paper."""
    below = texts[index + 1] if index + 1 < len(texts) else ""
    return below[:1].isupper() and not is_issuer_and_date(below) and not is_above_title_block(texts, index)


def _references(lines: Sequence[TextLine], found: Mapping[int, FurnitureText]) -> list[int]:
    """The lines such as "31/75" that are years or the numbers of minutes.

    Page numbers either end in the number of pages ("2/3"), or are often above no title, as in a minute book.
    """
    numbers = (index for index in found if found[index].kind == "page_number" and lines[index].text[0].isdecimal())
    slashed = [index for index in numbers if "/" in lines[index].text]
    if {lines[index].text.partition("/")[2].strip() for index in slashed} == {str(len(slashed))}:
        return []
    pages = _pages_of_year(lines, slashed)
    slashed = [index for index in slashed if index not in pages]
    stray = sum(labels_nothing(lines, index) for index in slashed)
    if stray < max(2, len(slashed) / 2):
        return slashed
    return [index for index in slashed if not lines[index].is_paragraph]


def _pages_of_year(lines: Sequence[TextLine], slashed: Sequence[int]) -> set[int]:
    """The lines such as "5/2031" and "6/2031", if they are a page apart and the last ends the text."""
    if len(lines) - 1 not in slashed:
        return set()
    year = lines[-1].text.partition("/")[2]
    series = [index for index in slashed if lines[index].text.endswith(f"/{year}")]
    lengths = [below - above for above, below in pairwise(series)]
    return set(series) if lengths and median(lengths) >= FULL_PAGE_LINES else set()
