"""Split a row of a meeting page into its title, agenda text, decision and minutes.

The parts are separated by the labels that the publishing system prints ("Decision:", "Minutes:"). Its links to files
and to other pages are dropped.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace

from agendaparse.document import Block, Item, Table
from agendaparse.grammar import lazy_regex as regex
from agendaparse.readers.meeting_page.template import DOCUMENTS_LABEL, FILE_SIZE, LINK_TEXT, PART_LABEL, REST_LINK


@dataclass
class ItemRow:
    """One item of a meeting page.

    Attributes:
        number: Its number, or None.
        title: Its title, or None.
        description: The text that the agenda has under the title.
        decision: The text under "Decision:".
        minutes: The text under "Minutes:".
        shortened: Whether the page has only a link to some of its decision or minutes.
        documents: The text and target of each link to a document.
    """

    number: str | None
    title: Block | None = None
    description: list[Item] = field(default_factory=list)
    decision: list[Item] = field(default_factory=list)
    minutes: list[Item] = field(default_factory=list)
    shortened: bool = False
    documents: list[tuple[str, str]] = field(default_factory=list)


def split_row(number: str | None, content: Sequence[Item]) -> ItemRow:
    """Split the content of a row at its labels."""
    row = ItemRow(number)
    part = row.description
    for item in _without_links(content):
        if isinstance(item, Table):
            part.append(item)
        elif row.title is None:
            row.title = item
        else:
            text = item.text
            if label := PART_LABEL.match(text):
                part = _part_after(label, row, part)
                text = text[label.end() :].strip() if _is_system_label(label, row, part) else text
            if rest := REST_LINK.search(text):
                row.shortened = row.shortened or part is not row.description
                text = text[: rest.start()]
            if text or item.label:
                part.append(item if text == item.text else replace(item, text=text))
    return row


def _part_after(label: regex.Match[str], row: ItemRow, part: list[Item]) -> list[Item]:
    """The part that a label starts. The minutes are last, so a "Decision:" in them is the clerk's own."""
    return row.minutes if part is row.minutes or not label["decision"] else row.decision


def _is_system_label(label: regex.Match[str], row: ItemRow, part: Sequence[Item]) -> bool:
    """Whether a label is the one that starts its part, and not the clerk's own inside it."""
    return not part and (part is row.decision or not label["decision"])


def _without_links(content: Sequence[Item]) -> Iterator[Item]:
    """The content of a row without icons, file sizes, lists of documents and links to other pages."""
    after_title = in_documents = False
    for item in content:
        if isinstance(item, Table):
            yield item
        elif item.tag == "Figure" or (LINK_TEXT.fullmatch(item.text) and not REST_LINK.search(item.text)):
            continue
        elif after_title and DOCUMENTS_LABEL.fullmatch(item.text):
            in_documents = True
        elif not (in_documents and item.bullet):
            text = FILE_SIZE.sub("", item.text).strip()
            if text == item.text:
                yield item
            elif text and not after_title:
                yield replace(item, text=text)
            after_title = after_title or bool(text)
            in_documents = False
