"""Several paragraphs in one tag."""

import pytest

from tests.layout.build import blocks, layout_pages, page, run, tag, texts


def laid_out(role, *runs):
    element = tag("L", tag("LI", tag("LBody", 0))) if role == "LI" else tag(role, 0)
    (only,) = layout_pages(page(runs), tags=[element])
    return only


def line(text, row, x=72, **style):
    return run(text, x=x, y=200 + 14 * row, mcid=0, **style)


@pytest.mark.parametrize("role", ["P", "LI"])
@pytest.mark.parametrize(
    "printed",
    [
        ["2.1 Approve the fees.", "2.2 Note the reserves."],
        ["(a) approve the fees; and", "(b) note the reserves."],
        ["• Approve the fees", "• Note the reserves"],
        ["2.1 Approve the fees", "2.2 Note the reserves", "2.3 Sell the shed"],
        ["2.1 Cabinet is asked to:", "(a) approve the fees."],
    ],
)
def test_clauses_that_share_a_tag_are_split(role, printed):
    assert texts(laid_out(role, *(line(text, row) for row, text in enumerate(printed)))) == printed


@pytest.mark.parametrize(
    ("first", "second", "x", "row", "count"),
    [
        pytest.param("2.1 Approve the fees in paragraph", "2.2 Harbour Fees, below.", 96, 1, 1, id="a reference wraps"),
        pytest.param("2.1 Approve the fees.", "2.2 Note the reserves.", 96, 1, 2, id="indented, after a full stop"),
        pytest.param("2.1 Approve the fees", "2.2 Note the reserves", 96, 2, 2, id="indented, after an empty line"),
        pytest.param("2.1 Approve the fees.", "4.5 Million is the total.", 72, 1, 1, id="not the next number"),
    ],
)
def test_a_number_starts_a_clause_only_after_a_typed_break(first, second, x, row, count):
    assert len(texts(laid_out("LI", line(first, 0), line(second, row, x)))) == count


@pytest.mark.parametrize("style", ["bold", "underlined"])
def test_a_subheading_in_the_tag_of_a_paragraph_is_split_from_it(style):
    only = laid_out(
        "LI",
        line("8.2 The risks are set out in the report to the Harbour Committee.", 0),
        line("Legal Comment", 2, 96, **{style: True}),
        line("The council has the power.", 3, 96),
    )
    assert [(block.kind, block.word_count) for block in blocks(only)] == [
        ("list_item", 12),
        ("heading", 2),
        ("paragraph", 5),
    ]


def test_emphasised_words_that_wrap_stay_in_their_paragraph():
    only = laid_out("LI", line("8.2 The risks are set out in", 0), line("Appendix B", 1, 96, bold=True))
    assert texts(only) == ["8.2 The risks are set out in Appendix B"]


def test_an_emphasised_label_stays_in_its_paragraph():
    lines = [line("4. The accounts were noted.", 0), line("Actions:", 2, 96, bold=True), line("Pay the bill.", 3, 96)]
    assert len(texts(laid_out("LI", *lines))) == 1
