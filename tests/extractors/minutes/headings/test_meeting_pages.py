"""The items of a saved meeting page."""

from agendaparse.extractors.common.context import Context
from tests.extractors.minutes.build import paper_of, read_minutes


def test_the_rows_of_a_meeting_page_are_the_items_whatever_their_numbers():
    rows = ["Apologies", "Part A", "7. Weir", "2. Mill"]
    paper = paper_of("**Apologies**\nThere were none.\n**Part A**\n**7. Weir**\n**8. Cost**\nHigh.\n**2. Mill**\nLet.")
    for block in paper.items:
        block.tag = "Item" if block.full_text in rows else None
    items = read_minutes(paper, Context()).items
    assert [(item.number, item.title, item.group) for item in items] == [
        (None, "Apologies", None),
        ("7", "Weir", "Part A"),
        ("2", "Mill", "Part A"),
    ]
