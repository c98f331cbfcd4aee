"""The Markdown that converters make of packs, including their mistakes."""

import cProfile

import pytest

import agendaparse
from agendaparse.document import Block, Document, Table
from agendaparse.pipeline.layout import lay_out_pack
from agendaparse.readers import read
from agendaparse.readers.markdown.reader import read_markdown
from agendaparse.readers.source import identify
from tests.readers.markdown.reading import items_of, pages_of, texts
from tests.support.limits import known_limit


def rows(text: str, number: int = 0) -> list[list[str]]:
    tables = [item for item in items_of(text) if isinstance(item, Table)]
    return [[cell.text for cell in row] for row in tables[number].rows]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (
            "13. Minutes\n\nResolved: That they be signed.",
            [("13.", "Minutes"), (None, "Resolved: That they be signed.")],
        ),
        ("- a) first\n- b) second", [("a)", "first"), ("b)", "second")]),
        ("- 1 The council met.\n- 2 It left.", [("1", "The council met."), ("2", "It left.")]),
        ("- 14 houses were built.", [("•", "14 houses were built.")]),
        ("#### 17. Referral", [("17.", "Referral")]),
        ("5 &amp;amp; 6 &lt; 7", [(None, "5 & 6 < 7")]),
        ("the 1 <sup>st</sup> of July", [(None, "the 1st of July")]),
        ("**1**<sup>**st**</sup>**July**", [(None, "1st July")]),
        ("Quarry Road  \nDespatched: 02.12.19", [(None, "Quarry Road"), (None, "Despatched: 02.12.19")]),
        ("<https://a.example/b%20c.pdf>", [(None, "https://a.example/b%20c.pdf")]),
        ("~~old~~ new words", [(None, "new words")]),
    ],
)
def test_blocks(text: str, expected: list[tuple[str | None, str]]) -> None:
    assert texts(text) == expected


BOXED = """
+------+-----------+
| Ref  | Measure   |
+======+===========+
| P 1  | Pl        |
|      | aygrounds |
|      | seen to   |
+------+-----------+
| P 2  | Trees     |
|      |           |
|      | Lamps     |
+------+-----------+
"""
RULED = """
  --------------------
  Ref    Measure
  ------ -------------
  P 1    Playgrounds
         seen to

  P 2    Trees Lamps
  --------------------

Words under it.
"""


@pytest.mark.parametrize("text", [BOXED, RULED])
def test_tables_drawn_with_dashes(text: str) -> None:
    assert rows(f"# Parks\n{text}") == [["Ref", "Measure"], ["P 1", "Playgrounds seen to"], ["P 2", "Trees Lamps"]]


@pytest.mark.parametrize("text", ["Clock\n-----\n\nIt stopped.\n", "- - -\n\nIt stopped.\n", "+ It stopped.\n"])
def test_other_uses_of_dashes_are_not_tables(text: str) -> None:
    assert not any(isinstance(item, Table) for item in items_of(f"# Parks\n\n{text}"))


PSEUDO_MARKDOWN = """Marlbeck Town Council
Minutes of the meeting held on 4 May 2032
Present: Cllrs Ash (Chairman), Elm and Oak
12 Apologies
There were none, and the council went on to the next of its business at once.
13 Clock
The clock has stopped.

| Ward | Cost |
| ---- | ---- |
| Mill | £40  |
"""


def test_pseudo_markdown_is_read_as_plain_text() -> None:
    assert texts(PSEUDO_MARKDOWN)[:2] == [
        (None, "Marlbeck Town Council"),
        (None, "Minutes of the meeting held on 4 May 2032"),
    ]
    assert ("13", "Clock") in texts(PSEUDO_MARKDOWN)
    assert not any("|" in text for _, text in texts(PSEUDO_MARKDOWN))


@pytest.mark.parametrize(
    "text",
    [
        PSEUDO_MARKDOWN.replace("Marlbeck Town", "# Marlbeck Town"),
        "The clock in the tower of the hall has stopped again and\nthe clerk will see to it.\n\nIt is old.\n",
    ],
)
def test_paragraphs_of_markdown_are_wrapped(text: str) -> None:
    assert read_markdown(text).items


def test_a_bold_lead_is_recorded() -> None:
    (block,) = items_of("**Reason for recommendation:** To inform members.")
    assert isinstance(block, Block)
    assert (block.lead, block.bold) == ("Reason for recommendation:", False)


def test_a_long_heading_is_a_paragraph() -> None:
    (block,) = items_of("## " + "word " * 60)
    assert isinstance(block, Block)
    assert block.kind == "paragraph"


def test_struck_words_are_kept_separately() -> None:
    (block,) = items_of("Keep ~~drop this~~ that")
    assert isinstance(block, Block)
    assert (block.text, block.struck) == ("Keep that", ("drop this",))


def test_table_with_tabs() -> None:
    text = "\tPages\tContact\nApologies\t\t\n1. <b>Minutes</b> To agree &amp; sign\t(Pages 1 - 4)\tA Roe\n"
    assert rows(text) == [
        ["", "Pages", "Contact"],
        ["Apologies", "", ""],
        ["1. Minutes To agree & sign", "(Pages 1 - 4)", "A Roe"],
    ]


def test_cell_broken_over_two_lines_and_rule_row() -> None:
    assert rows("A\tB\tC\n1\ttwo and\nmore\tthree\n--\t---\t--\n4\t5\t6") == [
        ["A", "B", "C"],
        ["1", "two and more", "three"],
        ["4", "5", "6"],
    ]


def test_numbered_lines_with_a_tab_are_not_a_table() -> None:
    assert texts("1.\tApologies\n2.\tMinutes") == [("1.", "Apologies"), ("2.", "Minutes")]


@pytest.mark.parametrize(
    "text",
    [
        "| A | B |\n|---|---|\n| 1 | two |",
        "| A | B |\n| 1 | two |",
        "| A | B |\n|---|---|\n|---|---|\n| 1 | two |\n|---|---|",
        "| A | B |\n|---|---|\n| 1 | t\nwo |",
    ],
)
def test_pipe_tables(text: str) -> None:
    found = rows(text)
    assert found[0] == ["A", "B"]
    assert [cell.replace(" ", "") for cell in found[1]] == ["1", "two"]


@pytest.mark.parametrize(
    ("text", "header"),
    [
        ("| Ward | Cost |\n| --- | --- |\n| Mill | 4 |\n", True),
        ("| **Ward** | **Cost** |\n| --- | --- |\n| Mill | 4 |\n", True),
        ("| **Item No.**<br>7 | **Date**<br>4 May |\n| --- | --- |\n| Title: | The Clock |\n", False),
        ("| Appendix 1: Plan | Yes |\n| --- | --- |\n| Appendix 2: Costs | No |\n", False),
        ("| The clock has stopped and cannot be mended. | Ned |\n| --- | --- |\n| Mill | 4 |\n", False),
        ("| **1** | **Welcome** |\n| --- | --- |\n", False),
    ],
)
def test_the_first_row_of_a_pipe_table_is_not_always_a_header(text: str, header: bool) -> None:
    (found,) = (item for item in read_markdown(text).items if isinstance(item, Table))
    assert all(cell.header is header for cell in found.rows[0])
    assert not any(cell.header for row in found.rows[1:] for cell in row)


def test_breaks_separate_the_paragraphs_of_a_pipe_table() -> None:
    (found,) = (item for item in read_markdown("| a | One.<br>Two. |\n| --- | --- |\n").items)
    assert isinstance(found, Table)
    assert [(block.text, block.after_line_break) for block in found.cells[1].blocks] == [
        ("One.", False),
        ("Two.", False),
    ]


LINES = """| **Priority** | **Done since the last**<br>**meeting** |
| --- | --- |
| Clock tower<br>Mill Lane | **New hands**<br>The clerk asked for three<br>quotes and took<br>the lowest.<br>Done |
"""


def test_cells_with_breaks_at_printed_line_ends() -> None:
    header_row, row = rows(LINES)
    assert header_row == ["Priority", "Done since the last meeting"]
    assert row == [
        "Clock tower Mill Lane",
        "New hands The clerk asked for three quotes and took the lowest. Done",
    ]


@pytest.mark.parametrize(
    ("words", "pictures", "blocks"),
    [("Marlbeck<br>Town Council<br>", ["Marlbeck Town Council"], 0), ("word<br>" * 40, [], 40)],
)
def test_short_picture_text_is_alternative_text(words: str, pictures: list[str], blocks: int) -> None:
    (page,) = pages_of(f"<!-- Start of picture text -->\n{words}<!-- End of picture text -->\n\n# Agenda\n")
    assert [image.alt for image in page.images] == pictures
    assert len(page.items) == 1 + blocks


AGENDA = """# Marlbeck Borough Council

## Highways Committee

Tuesday 4 May 2032 at 7.00 pm

## Agenda

**1. Apologies for Absence**

**2. The Clock**

(Pages 1 - 4) Ada Pell

Tel: 01632 960111

**3. The Bridge**

Report of the Head of Highways

(Pages 5 - 6) Ned Vane Tel: 01632 960222

**4. Ford Lane**
"""


def test_contacts_in_loose_paragraphs_of_an_agenda() -> None:
    items = agendaparse.parse(AGENDA.encode()).agenda
    assert [(item.number, item.description, item.pages and item.pages.first) for item in items] == [
        ("1", None, None), ("2", None, 1), ("3", "Report of the Head of Highways", 5), ("4", None, None),
    ]  # fmt: skip
    assert [[(contact.name, contact.telephone) for contact in item.contacts] for item in items] == [
        [], [("Ada Pell", "01632 960111")], [("Ned Vane", "01632 960222")], [],
    ]  # fmt: skip


def test_a_page_number_between_dashes_is_not_a_list() -> None:
    found = [item for item in read_markdown("Words\n\n- 2 -\n\nMore\n").items if isinstance(item, Block)]
    assert [(block.label, block.text) for block in found] == [(None, "Words"), (None, "More")]


def test_front_matter_is_properties() -> None:
    document = read_markdown('---\ntitle: "Agenda for Cabinet"\nauthor: Marlbeck Borough Council\n---\n\n# Agenda\n')
    assert document.properties == {"Title": "Agenda for Cabinet", "Author": "Marlbeck Borough Council"}
    assert [item.text for item in document.items] == ["Agenda"]
    assert [item.text for item in read_markdown("---\n\nnot: matter\n").items] == ["not: matter"]


def test_html_table_with_blank_lines() -> None:
    rest = "<tr><td>1</td><td>2</td><td>3</td></tr>\n</table>\n\nAfter."
    text = f"<table>\n<tr><td>A</td>\n\n<td colspan=2>B</td></tr>\n\n{rest}"
    assert rows(text) == [["A", "B"], ["1", "2", "3"]]
    assert texts(text) == [(None, "After.")]


def test_furniture_inside_a_sentence_is_removed() -> None:
    text = (
        "Progress was made against the agreed measures for each\n\n## Agenda Item 1\n\n### Panel - 1 October 2019\n\n"
        "priority within the plan.\n\nOther words stand here.\n\n## Agenda Item 1\n\nPanel - 1 October 2019\n\nThe end."
    )
    pages = pages_of(text)
    assert [item.text for page in pages for item in page.items if isinstance(item, Block)] == [
        "Progress was made against the agreed measures for each",
        "priority within the plan.",
        "Other words stand here.",
        "The end.",
    ]
    kinds = [f.kind for page in pages for f in page.furniture]
    assert kinds == ["item_stamp", "running_head", "item_stamp", "running_head"]


def test_stamps_in_cells_number_the_pages() -> None:
    header_row = "Ref\tAction\tStatus\n"
    one = header_row + "A 1\tDo this\tGreen\nA 2 Page 22\tDo that\tGreen\nA 3\tAnd this\tAmber\n"
    two = "Page 23 A 4\tThen rest\tGreen\nA 5\tFor a while\tRed\nA 6\tAnd go on\tRed\n"
    pages = pages_of(one + "\n" + two)
    assert [page.printed_number for page in pages] == ["22", "23"]
    tables = [item for page in pages for item in page.items if isinstance(item, Table)]
    assert [row[0].text for table in tables for row in table.rows] == ["Ref", "A 1", "A 2", "A 3", "A 4", "A 5", "A 6"]


def test_a_column_of_pages_is_not_furniture() -> None:
    text = "Item\tTitle\tWhere\n1\tMinutes\tPage 1\n2\tBudget\tPage 5\n3\tPlan\tPage 9\n"
    assert [row[2] for row in rows(text)[1:]] == ["Page 1", "Page 5", "Page 9"]


def test_repeated_words_are_not_a_running_head() -> None:
    text = "\n\n".join(["Something was said about it.", "**It was APPROVED**"] * 3)
    assert sum(words == "It was APPROVED" for _, words in texts(text)) == 3


def test_item_headings_in_sequence_are_not_stamps() -> None:
    text = "\n\n".join(f"## Agenda Item {n}\n\nWords about it." for n in (1, 2, 3))
    assert [label or words for label, words in texts(text) if "Item" in words] == [
        "Agenda Item 1",
        "Agenda Item 2",
        "Agenda Item 3",
    ]


def test_page_break_comments_separate_pages() -> None:
    document = read_markdown("One.\n\n<!-- PageBreak -->\n\nTwo.\n\n<!-- PageBreak -->\n\nThree.")
    assert (document.paged, document.page_count) == (True, 3)
    assert [item.pages for item in document.items] == [(1,), (2,), (3,)]


@pytest.mark.parametrize(
    ("text", "kind"),
    [
        ("# Title\n\n**Bold** words", "text/markdown"),
        ("Title\n\nWords, and nothing else # here", "text/plain"),
        ("| A | B |\n|---|---|\n| 1 | 2 |\n\n## More", "text/markdown"),
        ("a\tb <b>c</b>\n\n## More", "text/markdown"),
        ("<div><p>Hello</p></div>", "text/html"),
    ],
)
def test_identified_by_content(text: str, kind: str) -> None:
    assert identify(text.encode()) == kind


def test_read_from_bytes() -> None:
    document = read(b"# Title\n\n**Bold** words")
    assert isinstance(document, Document)
    assert (document.media_type, document.paged, len(document.items)) == ("text/markdown", False, 2)


@pytest.mark.extended
@pytest.mark.parametrize("unit", ["\t", "|", "<div>", "* ", "[", "<table>", "a\tb\n", "# \f"])
def test_work_grows_linearly_with_hostile_text(unit: str) -> None:
    def calls(repeats: int) -> int:
        with cProfile.Profile() as profile:
            lay_out_pack(read_markdown(f"{unit * repeats}\n\nwords"))
        return sum(entry.callcount for entry in profile.getstats())

    assert calls(1200) < 6 * calls(300)


BORDERLESS = """Clock| Ned Vane has seen to it, as the
council asked.//
---|---//
Roads|//
//
Trees| None//
Two were felled.//

The end.
""".replace("//", "  ")


def test_a_borderless_pipe_table_with_wrapped_lines() -> None:
    assert rows(BORDERLESS) == [
        ["Clock", "Ned Vane has seen to it, as the council asked."],
        ["Roads", ""],
        ["Trees", "None Two were felled."],
    ]


@pytest.mark.parametrize(
    ("markdown", "expected"),
    [
        (r"by $1^{\text{st}}$ April", "by 1st April"),
        (r"less $CO_2$ for $\pounds 40$", "less CO2 for £ 40"),
        ("from $5 to $9 each", "from $5 to $9 each"),
        (r"a share of $\frac{1}{3}$", r"a share of $\frac{1}{3}$"),
        ("38<sup>1</sup> homes", "38¹ homes"),
        ('Key <input checked="" type="checkbox"/> Yes <input type="checkbox"/> No', "Key ☒ Yes ☐ No"),
    ],
)
def test_inline_markup_becomes_the_printed_text(markdown: str, expected: str) -> None:
    assert texts(f"# Report\n\n{markdown}")[-1] == (None, expected)


def test_a_rule_may_have_single_dashes():
    table = "Fees are below.\n\n|Item|Fee|\n|{0}|:{0}|\n|Hall|3|\n|-|-|\n|Pitch|4|\n"
    short, long = (agendaparse.parse(table.format(rule).encode()).to_markdown() for rule in ("-", "---"))
    assert short == long
    assert "| Item | Fee |" in short


@pytest.mark.parametrize(
    "item",
    [
        "Lamps\n   To agree their repair.",
        known_limit("Lamps\n   Report of the Clerk", reason="An indented line joins the title above it."),
        known_limit("Lamps            Clerk", reason="A column that is aligned with spaces joins the title."),
    ],
)
def test_the_title_of_an_agenda_item_ends_before_its_details(item):
    pack = agendaparse.parse_text(f"# Ambry Town Council\n\n## Agenda\n\n1. Apologies\n2. {item}\n3. Kiosks")
    assert pack.agenda[1].title == "Lamps"
