"""Attach the contacts of an agenda that prints only a name under each title.

    3. Mooring Fees (Pages 5 - 9)
       Ann Ash

A note or the end of a wrapped title may look like a name too. So several items with papers must have one, and one of
their titles must be too short to wrap.
"""

from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

from agendaparse.document import Block, RoleName
from agendaparse.extractors.agenda.paragraphs import MIN_WRAP_CHARS, is_on_next_line
from agendaparse.extractors.common.wrapped_lines import line_texts
from agendaparse.grammar.attendance.membership import COUNCILLOR
from agendaparse.grammar.line_breaks import ends_mid_phrase
from agendaparse.grammar.names.posts import is_name
from agendaparse.grammar.numbers.pages import find_page_range, without_page_range
from agendaparse.grammar.numbers.references import find_reference

MIN_NAMES = 2


class _NamedItem(NamedTuple):
    title: Block
    name: Block
    others: list[Block]


def attach_names(items: Sequence[list[Block]]) -> list[list[Block]]:
    """Attach the name under each title to that block, as its contact. Return the entries that each item then has."""
    result = list(items)
    named = {index: found for index, item in enumerate(items) if (found := _split_at_name(item))}
    papers = [item for item in named.values() if _has_pages(item)]
    is_habit = len(papers) >= MIN_NAMES and not all(map(_may_wrap, papers))
    if not (is_habit or any(_has_contact_below(item[0]) for item in items)):
        return result
    for index, (title, name, others) in named.items():
        title.attach(RoleName.CONTACT, name.excerpt(name.text, lines=[]))
        title.sources += name.sources
        result[index] = [title, *others]
    return result


def _split_at_name(entries: Sequence[Block]) -> _NamedItem | None:
    """An item whose title, or the page range under it, has a name on the next line."""
    title, *under = entries
    is_application = find_reference(title.text) is not None  # its village may be below it
    if title.numeral is None or title.attached(RoleName.CONTACT) or is_application:
        return None
    *above, last = line_texts(title)
    if above and not title.visibly_emphasised and title.text.endswith(last) and _is_contact(last, above[-1]):
        shortened = replace(title, text=title.text.removesuffix(last).rstrip())
        return _NamedItem(shortened, replace(title.excerpt(last), side_blocks=()), under)
    at = 1 if len(under) > 1 and not without_page_range(under[0].text) else 0
    if under and is_on_next_line(entries[at], under[at]) and _is_contact(under[at].text, title.text):
        return _NamedItem(title, under[at], under[:at] + under[at + 1 :])
    return None


def _has_contact_below(title: Block) -> bool:
    """Whether an item's whole contact is a name under its title, as the page range before it has already shown."""
    contacts = title.attached(RoleName.CONTACT)
    if len(contacts) != 1 or not is_name(contacts[0].text):
        return False
    return contacts[0].text in (line_texts(title)[-1], *contacts[0].wrapped_lines[1:])


def _is_contact(line: str, above: str) -> bool:
    """Whether a line is a name that completes no phrase. A councillor presents an item, and is not its contact."""
    return is_name(line) and not COUNCILLOR.search(line) and not ends_mid_phrase(without_page_range(above))


def _has_pages(item: _NamedItem) -> bool:
    blocks = (item.title, *item.others)
    return bool(item.title.attached(RoleName.PAGES)) or any(find_page_range(block.text) for block in blocks)


def _may_wrap(item: _NamedItem) -> bool:
    return len(f"{without_page_range(item.title.text)} {item.name.text.partition(' ')[0]}") > MIN_WRAP_CHARS
