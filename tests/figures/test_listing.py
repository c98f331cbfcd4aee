"""`pack.figures()` lists each sum with its words, year and page."""

import pytest

import agendaparse
from agendaparse import AgendaPack, Section, SectionBlock, Source, Table, UsageError, Where


def pack_of(*blocks, **fields):
    return AgendaPack(
        source=Source(name="a.pdf", sha256="a" * 64), sections=[Section(kind="other", blocks=blocks)], **fields
    )


def paragraph(text, **fields):
    return SectionBlock(kind="paragraph", text=text, **fields)


def table(header, *rows, **fields):
    return SectionBlock(
        kind="table", table=Table(columns=header.split("|"), rows=[row.split("|") for row in rows]), **fields
    )


def test_sums_of_prose_and_tables_are_in_printed_order():
    pack = pack_of(
        paragraph("It is late. Dues are £2m in 2030/31."),
        paragraph("Table 1: Dues"),
        table("Item|2031/32 £000", "Piers|(250)", "Boats|£40 a day", "Number of berths|12"),
        table("Item|Cost £00s", "Lamps|7"),
    )
    assert [(figure.pounds, figure.text, figure.label, figure.year) for figure in pack.figures()] == [
        (2_000_000, "£2m", "Dues are £2m in 2030/31.", "2030/31"),
        (-250_000, "(250)", "Piers · 2031/32 £000", "2031/32"),
        (40, "£40", "Boats · 2031/32 £000 · £40 a day", "2031/32"),
        (None, "7", "Lamps · Cost £00s", None),
    ]
    assert pack.figures()[1].title == "Table 1: Dues"
    assert [figure.text for figure in pack.figures(year="2030-2031")] == ["£2m"]
    assert "7 (scale unclear)" in str(pack.figures())


def test_each_sum_cites_the_page_that_it_is_on():
    where = (Where(page=4), Where(page=5))
    pack = pack_of(
        paragraph(
            "Piers cost £1 and boats £2.", label="3.1", where=where, page_breaks=[(len("3.1 Piers cost £1 "), 5)]
        ),
        table("Item|£", "Piers|3", "Boats|4", where=where, row_pages=(4, 5)),
        table(
            "Item|Note",
            "Piers|£5 now, and £6 later",
            where=where,
            row_pages=(4,),
            page_breaks=[(len("Item | Note\nPiers | £5 "), 5)],
        ),
    )
    assert [[where.page for where in figure.where] for figure in pack.figures()] == [[4], [5]] * 3
    assert str(pack.figures()[1].citation) == "a.pdf, PDF page 5"


def test_a_sum_in_the_name_of_a_row_has_no_year_from_the_header():
    pack = pack_of(table("2031/32|£", "Grants over £5,000|12"))
    assert [(figure.text, figure.year) for figure in pack.figures()] == [("£5,000", None), ("12", "2031/32")]


def test_the_year_is_not_taken_from_the_paper():
    pack = agendaparse.parse_text("# Budget 2031/32\n\nMinutes of the Cabinet held on 7 May 2031\n\nDues are £5.")
    assert [figure.year for figure in pack.figures()] == [None]


@pytest.mark.parametrize(
    ("text", "label"),
    [
        ("The pier closed in 2030/31. £5m was set aside.", "£5m was set aside."),
        ("The cost is approx. £5m, which is too much.", None),
        ("The cost is est. £5m, which is too much.", None),
        ("Hire of the pavilion. £45.00", None),
    ],
)
def test_a_sentence_may_start_with_its_sum(text, label):
    assert [(figure.label, figure.year) for figure in pack_of(paragraph(text)).figures()] == [(label or text, None)]


@pytest.mark.parametrize(
    ("text", "page", "top", "is_exempt", "label"),
    [
        ("£1.5bn", 1, 100, False, "Reed Fencing"),
        ("£1.5bn", 1, 112, False, "£1.5bn"),
        ("£1.5bn", 2, 100, False, "£1.5bn"),
        ("£1.5bn", 1, 100, True, "£1.5bn"),
        ("Gate, £1.5bn", 1, 100, False, "Gate, £1.5bn"),
    ],
)
def test_a_sum_without_words_is_labelled_by_those_on_its_line(text, page, top, is_exempt, label):
    own = paragraph(text, where=[Where(page=1, bbox=(50, 100, 90, 110))])
    other = paragraph("Reed Fencing", where=[Where(page=page, bbox=(120, top, 190, top + 10))], exempt=is_exempt)
    assert [figure.label for figure in pack_of(own, other).figures()] == [label]


@pytest.mark.parametrize(
    ("others", "label"),
    [
        ([("Reed Fencing", 110)], "Reed Fencing"),
        ([("Reed Fencing", 160)], "£40"),
        ([("Rent", 110), ("£9", 110)], "£40"),
    ],
    ids=["one line", "a paragraph of another column", "two sums"],
)
def test_only_words_that_are_plainly_a_sums_own_label_it(others, label):
    blocks = (paragraph(text, where=[Where(page=1, bbox=(0, 100, 9, end))]) for text, end in [("£40", 110), *others])
    assert pack_of(*blocks).figures()[0].label == label


@pytest.mark.needs("archive")
def test_a_sum_is_found_by_the_words_on_its_line():
    blocks = (paragraph(text, where=[Where(page=1, bbox=(0, 100, 9, 110))]) for text in ("Reed Fencing", "£40"))
    assert [figure.pounds for figure in pack_of(*blocks).figures("fencing")] == [40]


def test_a_page_leaves_out_exempt_figures():
    figures = pack_of(paragraph("Piers cost £1."), paragraph("The bid is £2.", exempt=True)).figures()
    assert [figure.exempt for figure in figures] == [False, True]
    assert "Piers cost" in figures.to_html()
    assert "The bid" not in figures.to_html()
    assert "The bid" in figures.to_html(with_exempt=True)


def test_a_public_figure_has_no_exempt_title():
    heading = SectionBlock(kind="heading", text="Bid by Ash Ltd", exempt=True)
    assert [figure.title for figure in pack_of(heading, paragraph("Piers cost £1.")).figures()] == [None]


def test_a_figure_says_that_ocr_read_it():
    pasted = SectionBlock(kind="table", table=Table(columns=["Item", "£"], rows=[["Piers", "3"]], from_picture=True))
    figures = pack_of(paragraph("Boats cost £1."), pasted).figures()
    assert [figure.from_picture for figure in figures] == [False, True]
    assert "read from a picture" in str(figures)


def test_a_calendar_year_and_a_pack_without_text_are_refused():
    with pytest.raises(UsageError, match="not a financial year"):
        pack_of().figures(year="2031")
    with pytest.raises(UsageError, match="without its full text"):
        pack_of(parts=["agenda"]).figures()


def test_percentages_are_listed_only_on_request():
    pack = pack_of(paragraph("Dues rise by 4.99% to £310 in 2030/31."), table("Item|2031/32 %|£", "Piers|2.5|7"))
    assert [(figure.pounds, figure.percent) for figure in pack.figures()] == [(310, None), (7, None)]
    assert [(figure.pounds, figure.percent, figure.label, figure.year) for figure in pack.figures(unit="%")] == [
        (None, 4.99, "Dues rise by 4.99% to £310 in 2030/31.", "2030/31"),
        (None, 2.5, "Piers · 2031/32 %", "2031/32"),
    ]
    assert "2.5%" in str(pack.figures(unit="%"))
    with pytest.raises(UsageError, match="unit"):
        pack.figures(unit="$")


def test_like_cells_are_told_apart_by_the_sentence_above_and_their_group():
    pack = pack_of(
        paragraph("It is late. The town's tax for 2030/31 is:"),
        table("Item|£", "Band D|310"),
        paragraph("The bid by Ash Ltd for 2030/31 is:", exempt=True),
        table("Item|£", "Precepts|", "Band D|90"),
    )
    assert [(figure.title, figure.row_group, figure.year) for figure in pack.figures()] == [
        ("The town's tax for 2030/31 is:", None, "2030/31"),
        (None, "Precepts", None),
    ]
    assert "Precepts" in str(pack.figures())


def test_a_page_marks_the_clause_of_each_sum():
    page = pack_of(paragraph("Piers cost £1, and boats £2.")).figures().to_html()
    assert "<mark>Piers cost £1</mark>" in page
    assert "<mark>and boats £2.</mark>" in page


def test_a_tick_of_a_chart_is_no_figure():
    blocks = (paragraph(text, is_chart_label=True) for text in ("£100", "Piers, £412"))
    assert [figure.pounds for figure in pack_of(*blocks).figures()] == [412]


def test_pence_are_shown_as_printed_if_pounds_would_round_them():
    assert "£0.50" not in str(pack_of(paragraph("The levy is 49.9p.")).figures())
