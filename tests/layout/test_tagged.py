"""Building blocks from a PDF's structure tree."""

import pytest

from agendaparse.document import Link, Run, Table, Tag
from tests.layout.build import BODY, blocks, layout_pages, page, run, tag, texts, wrapped


def marked(text: str, mcid: int, y: float = 200.0, x: float = 72.0) -> Run:
    return run(text, x=x, y=y, mcid=mcid)


def item(label: int, *body: Tag | int) -> Tag:
    """A list item as word processors write it."""
    return tag("LI", tag("Lbl", label), tag("LBody", *body))


def test_headings_and_paragraphs_keep_their_roles() -> None:
    runs = [marked("Agenda", 0, 150), marked("One line", 1), marked("and another far below", 1, 400)]
    (only,) = layout_pages(page(runs), tags=[tag("Document", tag("H2", 0), tag("P", 1))])
    first, second = blocks(only)
    assert (first.kind, first.level, first.tag) == ("heading", 2, "H2")
    assert (second.kind, second.text, second.tag) == ("paragraph", "One line and another far below", "P")


@pytest.mark.parametrize(("left", "order"), [(72, ["Upper", "Lower"]), (400, ["Lower", "Upper"])])
def test_the_page_orders_a_column_and_the_tags_order_the_columns(left, order) -> None:
    runs = [marked("Lower", 0, 300), marked("Upper", 1, 150, x=left)]
    (only,) = layout_pages(page(runs), tags=[tag("P", 0), tag("P", 1)])
    assert texts(only) == order


def test_a_paragraph_that_starts_a_page_comes_before_the_list_that_is_tagged_first() -> None:
    printed = ["The pier is let.", "Legal advice", "A lease is needed.", "Risks", "There are none."]
    runs = [marked(text, index, 200 + 30 * index) for index, text in enumerate(printed)]
    tags = [tag("L", tag("LI", 1), tag("LI", 3)), tag("P", 0), tag("P", 2), tag("P", 4)]
    assert texts(layout_pages(page(runs), tags=tags)[0]) == printed


def test_a_list_item_with_its_label() -> None:
    runs = [marked("1.", 0), marked("To receive apologies", 1, x=90)]
    (only,) = layout_pages(page(runs), tags=[tag("L", item(0, 1))])
    (block,) = blocks(only)
    assert (block.kind, block.label, block.text, block.level) == ("list_item", "1.", "To receive apologies", 1)


def test_a_list_item_without_a_tagged_label() -> None:
    runs = [marked("(a) to note", 0)]
    (only,) = layout_pages(page(runs), tags=[tag("L", tag("LI", tag("LBody", 0)))])
    assert (blocks(only)[0].label, blocks(only)[0].text) == ("(a)", "to note")


def test_nested_lists() -> None:
    runs = [
        *[marked("1.", 0), marked("Members discussed:", 1, x=90)],
        *[marked("a.", 2, 214, x=108), marked("the costs", 3, 214, x=126)],
        *[marked("2.", 4, 228), marked("Closed.", 5, 228, x=90)],
    ]
    tree = tag("L", item(0, tag("P", 1), tag("L", item(2, tag("P", 3)))), item(4, 5))
    (only,) = layout_pages(page(runs), tags=[tree])
    assert [(b.label, b.text, b.level) for b in blocks(only)] == [
        ("1.", "Members discussed:", 1),
        ("a.", "the costs", 2),
        ("2.", "Closed.", 1),
    ]


def test_a_struck_label_is_replaced_by_the_next() -> None:
    runs = [marked("(5)", 0), marked("(3)", 1, x=100), marked("Expects openness", 1, x=124)]
    runs[0].struck = True
    (only,) = layout_pages(page(runs), tags=[tag("L", item(0, 1))])
    (block,) = blocks(only)
    assert (block.label, block.text, block.struck) == ("(3)", "Expects openness", ("(5)",))


def test_a_label_tagged_separately_is_joined_to_its_paragraph() -> None:
    """Typesetters that lay lists out as grids tag the label and the text as two elements on one line."""
    runs = [marked("a)", 0), *wrapped(BODY, x=108, y=200)]
    for r in runs[1:]:
        r.mcid = 1
    (only,) = layout_pages(page(runs), tags=[tag("Div", 0), tag("Div", 1)])
    (block,) = blocks(only)
    assert (block.kind, block.label, block.text) == ("list_item", "a)", BODY)


def test_a_label_is_not_joined_to_a_lower_line() -> None:
    runs = [marked("4", 0), marked("A line below", 1, 230)]
    (only,) = layout_pages(page(runs), tags=[tag("P", 0), tag("P", 1)])
    assert texts(only) == ["4", "A line below"]


def test_a_paragraph_over_two_pages() -> None:
    above, below = marked("It was agreed that the work", 0, 780), marked("go on.", 0, 80)
    tree = Tag("P", [(1, 0), (2, 0)])
    first, second = layout_pages(page([above]), page([below], number=2), tags=[tree])
    (block,) = blocks(first)
    assert (block.text, block.pages) == ("It was agreed that the work go on.", (1, 2))
    assert [where[0] for where in block.where] == [1, 2]
    assert blocks(second) == []


def test_inline_elements_belong_to_their_paragraph() -> None:
    runs = [marked("See", 0), marked("the survey", 1, x=96), marked("of 2031.", 2, x=162)]
    link = Link(runs[1].box, "https://example.org")
    tree = tag("P", 0, tag("Link", 1), 2)
    (only,) = layout_pages(page(runs, links=[link]), tags=[tree])
    (block,) = blocks(only)
    assert (block.text, block.links) == ("See the survey of 2031.", ("https://example.org",))


def test_untagged_text_is_inserted_by_position() -> None:
    runs = [marked("Above", 0, 150), run("Left out by the author", y=200), marked("Below", 1, 300)]
    (only,) = layout_pages(page(runs), tags=[tag("P", 0), tag("P", 1)])
    assert texts(only) == ["Above", "Left out by the author", "Below"]


def test_a_table() -> None:
    runs = [marked(text, i, 200 + 14 * (i // 2), x=72 + 200 * (i % 2)) for i, text in enumerate("abcd")]
    rows = [tag("TR", tag("TD", 0), tag("TD", 1)), tag("TR", tag("TD", 2), tag("TD", 3))]
    (only,) = layout_pages(page(runs), tags=[tag("Table", *rows)])
    (table,) = only.items
    assert isinstance(table, Table)
    assert [[cell.text for cell in row] for row in table.rows] == [["a", "b"], ["c", "d"]]


def test_rotated_words_are_kept() -> None:
    (only,) = layout_pages(page([run("Sideways", x=300, y=300, rotation=90, mcid=0)]), tags=[tag("P", 0)])
    assert texts(only) == ["Sideways"]


def test_a_tree_that_refers_to_missing_content_is_ignored() -> None:
    (only,) = layout_pages(
        page([run("Text", y=200)]), tags=[tag("P", 99), tag("Table", tag("TR", tag("TD", 98))), tag("L")]
    )
    assert texts(only) == ["Text"]


def test_ids_used_twice_are_read_once() -> None:
    (only,) = layout_pages(page([marked("Text", 0)]), tags=[tag("P", 0), tag("P", 0)])
    assert texts(only) == ["Text"]


def test_a_title_tagged_with_smaller_lines_is_split_from_them() -> None:
    title = run("Schools Forum \u2013 Agenda", y=100, size=15, mcid=0)
    (only,) = layout_pages(
        page([title, marked("Date: 16 January 2025", 0, 120), marked("Time: 4.30pm", 0, 134)]), tags=[tag("P", 0)]
    )
    assert texts(only) == ["Schools Forum \u2013 Agenda", "Date: 16 January 2025", "Time: 4.30pm"]


def test_marked_content_outside_the_tree_can_be_furniture() -> None:
    pages = [page([marked(f"{BODY} {n * 7919}", 0), marked(f"Page {n}", 9, 803, x=480)], number=n) for n in (1, 2)]
    found = layout_pages(*pages, tags=[Tag("P", [(n, 0)]) for n in (1, 2)])
    assert [[f.value for f in one.furniture] for one in found] == [["1"], ["2"]]
    assert [len(texts(one)) for one in found] == [1, 1]


@pytest.mark.parametrize(("last_id", "count"), [(2, 2), (1, 1)])
def test_ids_without_a_tree_show_where_a_paragraph_ends(last_id: int, count: int) -> None:
    texts_and_ids = [
        ("The clerk had paid for stamps and paper for the year, and ", 1),
        ("the councillors resolved that she should now be repaid. ", 1),
        ("(Receipts are kept in the office.) ", last_id),
    ]
    runs = [run(text, y=300 + 14 * row, mcid=mcid) for row, (text, mcid) in enumerate(texts_and_ids)]
    assert len(blocks(layout_pages(page(runs))[0])) == count


@pytest.mark.parametrize(("left", "order"), [(72, ["Pier", "Let.", "Ferry"]), (400, ["Pier", "Ferry", "Let."])])
def test_text_tagged_after_a_list_stays_between_its_items_in_one_column(left, order) -> None:
    runs = [marked("Pier", 0), marked("Let.", 1, 230, x=left), marked("Ferry", 2, 260)]
    (only,) = layout_pages(page(runs), tags=[tag("L", tag("LI", 0), tag("LI", 2)), tag("P", 1)])
    assert texts(only) == order


def test_text_directly_in_a_grouping_tag_is_laid_out_by_its_position() -> None:
    runs = [marked("Mooring Fees", 0), marked("Pier Repairs", 1, 240)]
    (only,) = layout_pages(page(runs), tags=[tag("Document", 0, 1)])
    assert texts(only) == ["Mooring Fees", "Pier Repairs"]


@pytest.mark.parametrize(("x", "y", "index"), [(72, 170, 0), (72, 260, 1), (400, 170, 1)])
def test_a_title_tagged_after_its_table_comes_first_if_it_is_printed_above(x, y, index) -> None:
    runs = [marked("Pier", 0), marked("Open", 1, x=200), marked("Harbour works", 2, y, x)]
    (only,) = layout_pages(page(runs), tags=[tag("Table", tag("TR", tag("TD", 0), tag("TD", 1))), tag("P", 2)])
    assert only.items[index].text == "Harbour works"


def test_a_page_that_is_one_tag_is_laid_out_by_its_position() -> None:
    def printed(number):
        cells = [marked(text, 0, 400, x) for text, x in (("Oak", 72), ("Elm", 250), ("Ash", 420))]
        runs = [marked("It is let.", 0), run("Ferry Fares", y=240, size=14, mcid=0), *cells]
        return page([*runs, marked(str(number), 0, 800, 500)], number=number)

    tree = Tag("Document", [Tag("Div", [(number, 0)]) for number in (1, 2, 3)])
    first, *_ = layout_pages(*map(printed, (1, 2, 3)), tags=[tree])
    assert texts(first)[:2] == ["It is let.", "Ferry Fares"]
    assert [furniture.text for furniture in first.furniture] == ["1"]


def test_the_tags_order_a_page_that_is_several_groups() -> None:
    runs = [marked("Left", 0, 300), marked("Right", 1, 150, x=400)]
    (only,) = layout_pages(page(runs), tags=[tag("Document", tag("Div", 0), tag("Div", 1))])
    assert texts(only) == ["Left", "Right"]
