"""Split a schedule of applications into one report for each."""

from dataclasses import replace
from itertools import islice, pairwise, takewhile

from agendaparse.document import Block, Item, Table
from agendaparse.document.texts import blocks_in
from agendaparse.grammar.applications.labels import CASE_NUMBER, LEADING_CASE_DETAILS
from agendaparse.grammar.numbers.item_numbers import named_item
from agendaparse.grammar.numbers.references import find_reference
from agendaparse.split.pages.cases import CASE_BLOCKS, case_number, if_described, labelled_number
from agendaparse.split.paper import Paper
from agendaparse.split.repeated_forms import find_forms

NUMBER_CHARS = 40  # at the start of a line, with any label
UNLABELLED_BLOCKS = 10  # in which the details must follow a number that has no label


def cases_in(paper: Paper) -> list[Paper]:
    """One part of the paper for each application and for any covering report; the paper itself if that is one."""
    items = paper.items
    # Either may miss some: a form needs the usual sections below it, and a number needs labelled details.
    cuts = max([form.start for form in find_forms(items)[1:]], _cuts_at_numbers(items), key=len)
    if not cuts:
        return [paper]
    return [replace(paper, items=items[start:end]) for start, end in pairwise([0, *cuts, len(items)])]


def has_case(items: list[Item]) -> bool:
    """Whether some items have the number and details of an application."""
    return any(_case_at(items, index) for index in range(len(items)))


def _cuts_at_numbers(items: list[Item]) -> list[int]:
    """Where each later report starts, going by the numbers that have labelled details below them."""
    indexes: list[int] = []
    numbers: list[str] = []
    for index in range(len(items)):
        number = _case_at(items, index)
        if number is not None and number not in numbers[-1:]:
            indexes.append(index)
            numbers.append(number)
    if not indexes:
        return []
    starts = [_start_above(items, indexes[0], 0, with_details=True)]
    # Unless the form puts details above the number, those above a later number end the application before it.
    with_details = any(map(_is_detail, items[starts[0] : indexes[0]]))
    starts += [_start_above(items, index, before + 1, with_details=with_details) for before, index in pairwise(indexes)]
    has_cover = any(_is_index(item, numbers[0]) for item in items[: starts[0]])
    return starts if has_cover else starts[1:]


def _is_index(item: Item, number: str) -> bool:
    """Whether an item is a table that lists an application among others, as the cover of a schedule does."""
    if not isinstance(item, Table):
        return False
    listed = {find_reference(" ".join(cell.text for cell in row)) for row in item.rows} - {None}
    return number in listed and len(listed) > 1


def _case_at(items: list[Item], index: int) -> str | None:
    """The number of the application whose details start with an item."""
    in_table = isinstance(items[index], Table)
    unlabelled = None if in_table else _leading_number(items[index])
    if not (in_table or unlabelled or CASE_NUMBER.match(items[index].text)):
        return None
    blocks = islice(blocks_in(items[index : index + CASE_BLOCKS]), CASE_BLOCKS)
    texts = [f"{block.label} {block.text}".strip() if block.label else block.text for block in blocks]
    if unlabelled:
        # The last entry of a site's history may be just above the details of the next application.
        own = takewhile(lambda text: find_reference(text[:NUMBER_CHARS]) in (None, unlabelled), texts)
        return if_described(unlabelled, list(own)[:UNLABELLED_BLOCKS])
    if in_table:  # the number must be labelled in the table itself, and not just below it
        own_count = len(list(islice(blocks_in([items[index]]), CASE_BLOCKS)))
        return if_described(labelled_number(texts[:own_count]), texts)
    return case_number(texts) if any(map(find_reference, texts[:2])) else None


def _leading_number(item: Item) -> str | None:
    """The number that a line starts with: "31/0412/FUL - 4 Mill Lane"."""
    return find_reference(item.text[:NUMBER_CHARS].partition(" ")[0])


def _start_above(items: list[Item], index: int, limit: int, *, with_details: bool) -> int:
    """Where an application starts, given the index of its number: at any "Item 2" or site above that."""
    while index > limit and isinstance(above := items[index - 1], Block):
        if named_item(above.text) is None and not (with_details and _is_detail(above)):
            break
        index -= 1
    return index


def _is_detail(item: Item) -> bool:
    return any(label.match(item.text) for label in LEADING_CASE_DETAILS)
