"""Repairing what converters leave of pages: running heads, merged lines and tables without spans."""

import pytest

from agendaparse.document import Block, Table
from tests.layout.conversion.laid_out import items, layout_of, texts


def table(text: str) -> Table:
    return next(item for item in items(text) if isinstance(item, Table))


def furniture(text: str) -> list[tuple[str, str]]:
    return [(one.kind, one.text) for page in layout_of(text).pages for one in page.furniture]


SENTENCE = "The committee heard that the clock had stopped in February and could not be mended here."


def test_a_single_running_head_inside_a_list() -> None:
    text = f"{SENTENCE}\n\n(a) that it be sold; and\n\nCABINET - 22.4.32\n\n(b) that another be bought.\n"
    assert furniture(text) == [("running_head", "CABINET - 22.4.32")]


def test_lines_next_to_every_page_stamp_are_running_heads() -> None:
    text = "\n\n".join(f"{SENTENCE}\n\nPage {n}\n\nAppendix A - The Clock" for n in range(1, 5))
    assert texts(text) == [SENTENCE] * 4


def test_a_heading_over_a_title_is_not_a_running_head() -> None:
    paper = "Agenda Item 4\n\n# Appendix 1\n\n# {}\n\n" + SENTENCE + "\n\n"
    found = texts(paper.format("Costs") + paper.format("Dates"))
    assert found.count("Appendix 1") == 2


def test_an_address_at_the_foot_of_every_page_is_furniture() -> None:
    foot = "clerk@marlbeck.gov.example"
    assert foot not in texts("\n\n".join([SENTENCE, foot] * 3))
    assert foot in texts("\n\n".join([SENTENCE, foot] * 2))


def test_an_item_number_beside_the_committee_is_a_stamp() -> None:
    text = f"**Highways Committee** **Agenda Item 5**\n\n# The Clock\n\n{SENTENCE}\n"
    assert texts(text)[0] == "Highways Committee"
    assert furniture(text) == [("item_stamp", "Agenda Item 5")]


@pytest.mark.parametrize(
    ("text", "lines"),
    [
        (
            "# Parks and Clocks Tuesday 13th March 2032 Mill Hall",
            ["Parks and Clocks", "Tuesday 13th March 2032", "Mill Hall"],
        ),
        (
            "10 May 2032 at 7.00 pm Committee Room, Mill Road Despatched: 2 May 2032",
            ["10 May 2032 at 7.00 pm", "Committee Room, Mill Road", "Despatched: 2 May 2032"],
        ),
        (
            "Parks Committee Councillor Jane Ash (Chair) Councillor Bob Elm",
            ["Parks Committee", "Councillor Jane Ash (Chair) Councillor Bob Elm"],
        ),
        ("Minutes of the meeting held on 10 May 2032 Mill Hall", None),
        ("## CABINET - 10 MAY 2032", None),
        ("The clock stopped. 10 May 2032 Nobody knows why.", None),
    ],
)
def test_merged_heading_lines_are_split(text: str, lines: list[str] | None) -> None:
    assert texts(text) == (lines or [text.removeprefix("## ")])


def test_a_watermark_is_not_text() -> None:
    assert furniture(f"DRAFT\n\n{SENTENCE}\n") == [("watermark", "DRAFT")]


def test_spans_of_a_multi_level_header_are_restored() -> None:
    found = table(
        "| Project | Rating |  |  | Note |\n| --- | --- | --- | --- | --- |\n|  | Latest |  | Before |  |\n"
        "|  | Time | Cost | Cost |  |\n| Bridge | Red | Green | Amber | Late |\n| Road | Red | Red | Red | Done |\n"
    )
    spans = [(cell.text, cell.row, cell.rowspan, cell.colspan) for cell in found.cells if cell.header]
    assert spans == [
        ("Project", 0, 3, 1), ("Rating", 0, 1, 3), ("Note", 0, 3, 1),
        ("Latest", 1, 1, 2), ("Before", 1, 1, 1), ("Time", 2, 1, 1), ("Cost", 2, 1, 1), ("Cost", 2, 1, 1),
    ]  # fmt: skip


def test_a_header_over_list_labels_spans_the_next_column() -> None:
    found = table("| **Question** |  | **Answer** |\n| --- | --- | --- |\n| a. | Fair? | Yes |\n| b. | Cheap? | No |\n")
    assert [(cell.text, cell.colspan) for cell in found.rows[0]] == [("Question", 2), ("Answer", 1)]


def test_rows_with_gaps_are_not_a_header_of_two_levels() -> None:
    found = table("| Ward | Cost | Note |\n| --- | --- | --- |\n| Mill | 4 |  |\n|  | 5 | late |\n| Weir | 6 |  |\n")
    assert {cell.rowspan for cell in found.cells} == {1}


def test_a_group_name_above_the_header_spans_the_table() -> None:
    found = table("| Parks |  |  |\n| --- | --- | --- |\n| Ref | Action | By |\n| P1 | Plant trees | May |\n")
    assert [(cell.text, cell.colspan) for cell in found.rows[0]] == [("Parks", 3)]


@pytest.mark.parametrize(
    ("text", "blank"),
    [("Words.\n\nPage 1\n\nThis page is intentionally left blank\n\nMore words.\n\nPage 3\n", [False, True, False])],
)
def test_a_blank_notice_after_a_stamp_is_a_page_of_its_own(text: str, blank: list[bool]) -> None:
    assert [page.blank for page in layout_of(text).pages] == blank


def test_a_merged_cell_that_the_converter_repeated_is_one_cell() -> None:
    found = table(
        "# R\n\n| Title | Bus Shelter Renewal | Bus Shelter Renewal |\n|---|---|---|\n| Wards | All | All |\n"
        "| Author | Ada Brook | Manager |"
    )
    assert [[cell.colspan for cell in row] for row in found.rows] == [[1, 2], [1, 2], [1, 1, 1]]


def test_equal_short_values_stay_separate() -> None:
    found = table("# R\n\n| Measure | Q1 | Q2 |\n|---|---|---|\n| Bins | Green | Green |\n| Roads | Red | Red |")
    assert len(found.cells) == 9


def test_a_heading_number_before_a_year_follows_the_series() -> None:
    headings = items("## 19 Roads\n\nNoted.\n\n## 20 2031/32 Budget\n\nAgreed.")
    assert [item.label for item in headings if isinstance(item, Block) and item.kind == "heading"] == ["19", "20"]


def test_a_group_heading_may_follow_the_rest_of_a_cut_row() -> None:
    found = table("Ref\tAction\tLead\tStatus\n\tand its steps\t\t\nBusy Town\t\t\t\nHB 2\tHold a fair\tClerk\tRed")
    assert [(cell.text, cell.colspan) for cell in found.rows[2]] == [("Busy Town", 4)]


def test_of_two_item_stamps_in_a_row_the_second_is_of_the_next_page() -> None:
    text = f"{SENTENCE}\n\nPage 1\n\nAgenda Item 4\n\nAgenda Item 5\n\n# Fees\n\n{SENTENCE}\n\nPage 2"
    assert [page.stamped_item for page in layout_of(text).pages] == ["4", "5"]
