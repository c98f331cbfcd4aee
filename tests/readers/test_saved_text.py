"""Text as people save it: without markup, trailing tabs or empty lines, and wrapped anywhere."""

import textwrap

import pytest

import agendaparse
from agendaparse.document import Table
from tests.layout.build import layout_pages, page, run
from tests.layout.build import texts as texts_on
from tests.layout.conversion.laid_out import items, texts

PLAN = """# Action Plan

## Quarter 2

Status\tNumber
Green\t3
Amber\t1
Red\t1

Ref\tAction\tLead\tStatus\tComment
Piers, slipways and all the other structures that stand below the line of the highest tide\t\t\t\t
A1\tRepair the deck of the northern pier before the winter\tEstates\tGreen\tThe work has started.
A2\tBuy buoys\tFleet and Transport Services\tAmber\t
Parks\t\t\t\t
A3\tConsult on the play areas\tLeisure\tRed\tIt is late.

A4\tPlant trees\tLeisure\tGreen\t
A5\tDig a pond\tLeisure\tGreen\t
"""


def trimmed(text):
    return "\n".join(map(str.rstrip, text.split("\n")))


def unspaced(text):
    return text.replace("\n\n", "\n")


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize("text", [PLAN, PLAN.replace("#", "")], ids=["markdown", "plain"])
@pytest.mark.parametrize(
    "save", [str, trimmed, unspaced, lambda text: unspaced(trimmed(text)), lambda text: text.replace("\n", "\n\n")]
)
def test_a_table_with_tabs(text, save):
    (table,) = agendaparse.parse(save(text).encode()).rag_tables
    assert [f"{row.group[:5]} {row.ref} {row.status}" for row in table.rows] == [
        "Piers A1 green", "Piers A2 amber", "Parks A3 red", "Parks A4 green", "Parks A5 green",
    ]  # fmt: skip


def test_a_table_with_tabs_cites_its_pages():
    (table,) = agendaparse.parse(PLAN.replace("#", "").replace("\nA4", "\fA4").encode()).rag_tables
    assert [row.where[0].page for row in table.rows] == [1, 1, 1, 2, 2]


@pytest.mark.parametrize(
    "text",
    [
        "1.\tApologies\n2.\tMinutes",
        "Present:\tCllr Ash\tCllr Elm\n\tCllr Oak\tCllr Yew",
        "\t(a)\tSell it\n\t(b)\tLet it",
    ],
)
def test_tabs_that_only_align_typed_text(text):
    assert not any(isinstance(item, Table) for item in items(text, "text"))


PROSE = "The clerk said that the clock had stopped in February and that it could not be mended by Orle Clocks Limited."


@pytest.mark.parametrize("width", [60, 500])
def test_markdown_without_empty_lines(width):
    lines = ["**Harbour Committee**", "Present: Cllr Ash", "13. Clock", PROSE, "14. Pier", PROSE, "Resolved: To wait."]
    assert texts("\n".join(textwrap.fill(line, width) for line in lines)) == texts("\n\n".join(lines))


def test_a_long_wrapped_paragraph_of_markdown_stays_whole():
    text = " ".join([PROSE] * 6)
    assert texts(f"# Clock\n\n{textwrap.fill(text, 56)}") == ["Clock", text]


LIMIT = "That the number of licences for the town centre be limited to"


@pytest.mark.parametrize(("form", "start"), [("text", ""), ("markdown", "# Fees\n\n"), ("markdown", "# Fees\n\n1. ")])
def test_a_wrapped_number_stays_in_its_sentence(form, start):
    assert texts(f"{start}{LIMIT}\n12.\n", form)[-1] == f"{LIMIT} 12."


@pytest.mark.parametrize(
    ("above", "count"), [(LIMIT, 1), (f"{LIMIT} ten.", 2), (f"{LIMIT} ten; and", 2), (f"11. {LIMIT}", 2)]
)
def test_a_number_alone_on_a_printed_line(above, count):
    (one,) = layout_pages(page([run(above, y=200), run("12.", y=214)]))
    assert len(one.items) == count


def test_a_short_indented_line_does_not_start_the_paragraph_below():
    lines = [run("Pages Contact", 80, 200), run("Apologies for Absence", y=214), run(LIMIT, y=250)]
    assert texts_on(layout_pages(page(lines))[0]) == ["Pages Contact", "Apologies for Absence", LIMIT]


def test_a_wide_paper_does_not_change_the_paragraphs_of_a_narrow_one():
    sentence = "Members heard from the officers about the lease with Orle Harbour Trust"
    narrow = "\n\n".join(f"{sentence}\nLimited, which has {n} years to run." for n in range(90))
    wide = "\n\n".join([textwrap.fill(f"{PROSE} {PROSE}", 140)] * 20)
    assert texts(f"{narrow}\n\n{wide}", "text")[:40] == texts(narrow, "text")[:40]


def test_a_table_of_numbers_ends_at_the_title_block_of_the_next_paper():
    rows = [("Rent", "120.00"), ("Rates", "310.50"), ("Water", "115.25"), ("From:", "Clerk"), ("Decision No:", "n/a")]
    table, *_ = items("\n".join(f"{name:20}{value}" for name, value in rows), "text")
    assert [row[0].text for row in table.rows] == ["Rent", "Rates", "Water"]


@pytest.mark.parametrize(("label", "count"), [("Membership:", 4), ("**Membership:**", 4), ("To:", 0)])
def test_a_list_of_members_alone(label, count):
    text = f"{label}\n\nCouncillors Ann Ash (Chair), Bo Elm, Cy Oak and Di Yew"
    assert len(agendaparse.parse(text.encode()).membership) == count
