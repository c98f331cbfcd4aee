"""Misread words and cells are corrected in the running text too. Other corrections leave it alone."""

from functools import cache

import pytest

import agendaparse
from agendaparse import models as m
from agendaparse.corrections.full_text.misreadings import replaced, replacements_in
from agendaparse.corrections.full_text.places import texts_in
from agendaparse.matching.copies.files import print_hash
from tests.corrections.changes import at, corrected
from tests.split import joining

SENTENCE = "that £412 be spent on the old pier in May."
PRINTED = f"It was resolved {SENTENCE} The lamps cost £412 too."


@pytest.mark.parametrize(
    ("printed", "read", "value", "expected"),
    [
        (PRINTED, SENTENCE, SENTENCE.replace("412", "4,120"), PRINTED.replace("412", "4,120", 1)),
        (PRINTED, SENTENCE, SENTENCE.replace("be", "not be"), PRINTED.replace(" be", " not be")),
        (PRINTED, SENTENCE, SENTENCE.replace("old ", ""), PRINTED.replace("old ", "")),
        (PRINTED, SENTENCE, SENTENCE.replace("old pier", "oldpier"), PRINTED.replace("old pier", "oldpier")),
        ("Cllr Srnith moved it.", "Srnith", "Smith", "Cllr Smith moved it."),
        ("Hall £10 Old lamps £48", "Hall £10; Old lamps £48", "Hall £10; Old ramps £48", "Hall £10 Old ramps £48"),
        ("Cllr Ash moved it.", "Ash", "Ash-Wetherington", "Cllr Ash-Wetherington moved it."),
        ("Cllrs Ash and Ash-Elm", "Ash", "Nash", "Cllrs Nash and Ash-Elm"),
        ("Target: 3 days", "3", "8", "Target: 8 days"),
        ("to meet again in May", "to meet again in May", "to meet again in June", "to meet again in June"),
        (f"{SENTENCE} {SENTENCE}", SENTENCE, SENTENCE.replace("4", "9"), f"{SENTENCE} {SENTENCE}".replace("4", "9")),
    ],
)
def test_misread_words_are_replaced(printed, read, value, expected):
    assert replaced(printed, replacements_in({("text",): printed}, read, value, is_heading=False)) == expected


@pytest.mark.parametrize(
    ("printed", "read", "value"),
    [
        ("Cllr Ash moved it.", "Ash", "Elm"),
        ("Cllr Ash moved it.", "Ash", "Ann Ash"),
        ("Target 3, actual 3", "3", "8"),
        (PRINTED, SENTENCE, "that £412 be spent on the old pier"),
        (PRINTED, SENTENCE, f"{SENTENCE} The lamps cost £412 too."),
        (PRINTED, SENTENCE, "that £412 be spent in May."),
        (PRINTED, SENTENCE, "that a bench be bought for the green."),
        (PRINTED, SENTENCE, SENTENCE.replace("May", "May, the lamps cost £412")),
        ("The lamps cost £412 too.", SENTENCE, SENTENCE.replace("412", "472")),
    ],
)
def test_other_corrections_replace_nothing(printed, read, value):
    assert list(replacements_in({("text",): printed}, read, value, is_heading=False)) == []


MINUTES = [
    "# CABINET", "Minutes of the meeting held on 2 April 2035", "Present: Councillors Ash (Chair), Elm and Srnith",
    "# 1. Pler", "Councillor Ash moved, seconded by Councillor Elm, that the fees for the pier rise by 2% in May.",
    "The motion was carried.", f"RESOLVED {SENTENCE}",
    "# 2. Quay", f"RESOLVED {SENTENCE}", "It was agreed that £472 be spent on the old quay in May.",
]  # fmt: skip


@cache
def minutes(write):
    return agendaparse.parse(write(MINUTES), ocr=False)


@pytest.mark.parametrize("write", [joining.pdf, joining.word, joining.markdown])
def test_a_sum_is_corrected_only_in_its_own_minute(write):
    pack = corrected(minutes(write), "minutes[0].items[1].resolutions[0].text", SENTENCE.replace("412", "912"))
    chunks = " ".join(chunk.text for chunk in pack.chunks())
    for text in (pack.sections[0].text, pack.to_markdown(), pack.minutes[0].to_markdown(), chunks):
        assert (text.count("£412"), text.count("£912")) == (1, 1)
        assert text.index("£412") < text.index("£912")
    assert [figure.pounds for figure in pack.figures()] == [412, 912, 472]
    assert "£912" in pack.to_html()


def test_only_the_json_keeps_a_word_that_was_corrected_away():
    pack = corrected(minutes(joining.word), "minutes[0].items[0].title", "Pier")
    blocks = pack.sections[0].blocks
    shown = [pack.to_markdown(), pack.to_html(), *pack.chunks(), *blocks, blocks.to_frame().to_csv()]
    assert "Pler" not in " ".join(f"{output} {output!r}" for output in shown)
    kept = [steps[-1] for steps, text in texts_in(pack.model_dump(mode="json")) if "Pler" in text]
    assert sorted(kept) == ["read", "uncorrected_text"]


def test_a_corrected_file_is_still_known_when_it_is_downloaded_again():
    parsed = minutes(joining.word)
    pack = corrected(parsed, "minutes[0].items[0].title", "Pier")
    assert print_hash(m.AgendaPack.from_json(pack.to_json())) == print_hash(parsed) is not None


@pytest.mark.parametrize(
    ("path", "value", "old", "new"),
    [
        ("items[0].title", "Pier", "Pler", "Pier"),
        ("attendance[2].person", {"name": "Smith"}, "Srnith", "Smith"),
        ("items[0].paragraphs[1].text", "The motion was not carried.", "was carried", "was not carried"),
        ("items[0].motions[0].proposer", {"name": "Elm"}, "", ""),
        ("items[0].resolutions[0].kind", "recommended", "", ""),
        ("items[1].resolutions[0].text", "that £472 be spent on the old quay in May.", "", ""),
    ],
)
def test_the_section_follows_only_what_was_misread(path, value, old, new):
    parsed = minutes(joining.word)
    assert corrected(parsed, f"minutes[0].{path}", value).sections[0].text == parsed.sections[0].text.replace(old, new)


def report(*blocks, **fields):
    section = m.Section(kind="report", title=fields.get("title"), blocks=blocks)
    return m.AgendaPack(source=m.Source(sha256="0" * 64), sections=[section], reports=[m.Report(**fields)])


def test_a_title_is_corrected_in_the_title_block_and_the_name_of_its_section():
    parsed = report(
        m.SectionBlock(kind="heading", text="Harbour Fces"), title="Harbour Fces", header={"Re": "Harbour Fces"}
    )
    pack = corrected(parsed, "reports[0].title", "Harbour Fees")
    assert {pack.sections[0].title, pack.sections[0].text, pack.reports[0].header["Re"]} == {"Harbour Fees"}


def test_a_page_still_starts_at_the_same_word():
    block = m.SectionBlock(kind="paragraph", text=SENTENCE, page_breaks=[(SENTENCE.index("old"), 2)])
    parsed = report(block, title="Pier", recommendations=[m.Recommendation(text=SENTENCE)])
    pack = corrected(parsed, "reports[0].recommendations[0].text", SENTENCE.replace("412", "412,000"))
    (block,) = pack.sections[0].blocks
    assert (block.text[:13], block.text[block.page_breaks[0][0] :]) == ("that £412,000", "old pier in May.")


ROWS = [["Quay", "North", "412"], ["Quay", "South", ""], ["Quay", "South", ""]]


@pytest.mark.parametrize(
    ("printed", "value", "expected"),
    [
        (ROWS, [*ROWS[:2], ["Quay", "South", "9"]], [*ROWS[:2], ["Quay", "South", "9"]]),
        (
            [ROWS[0], ["", "South", ""], ["", "South", ""]],  # "Quay" spans the rows
            [ROWS[0], ["Quay", "East", ""], ROWS[2]],
            [ROWS[0], ["", "East", ""], ["", "South", ""]],
        ),
        (
            [["", *row] for row in ROWS],
            [["Quay", "North", "472"], *ROWS[1:]],
            [["", "Quay", "North", "472"], *(["", *row] for row in ROWS[1:])],
        ),
        (ROWS, ROWS[:1], ROWS[:1]),
    ],
)
def test_a_cell_is_corrected_in_its_own_row_and_table(printed, value, expected):
    blocks = [m.SectionBlock(kind="table", table=m.Table(rows=printed), where=at(top)) for top in (100, 300)]
    parsed = report(*blocks, title="Pier", tables=[m.Table(title="Fees", rows=ROWS, where=at(300))])
    other, own = corrected(parsed, "reports[0].tables[0].rows", value).sections[0].blocks
    assert (other, own.table) == (blocks[0], m.Table(rows=expected))


CELLS = {"Measure": "Berths let", "Target": "40", "Actual": "38"}


@pytest.mark.parametrize(("field", "value"), [("actual", "88"), ("cells", CELLS | {"Actual": "88"})])
def test_a_figure_of_a_rag_row_is_corrected_in_its_cells_and_its_section(field, value):
    table = m.Table(rows=[["Boats sold", "38", "38"], list(CELLS.values())])
    rag_table = m.RagTable(rows=[m.RagRow(title="Berths let", actual="38", cells=CELLS)])
    parsed = report(m.SectionBlock(kind="table", table=table)).model_copy(update={"rag_tables": (rag_table,)})
    pack = corrected(parsed, f"rag_tables[0].rows[0].{field}", value)
    assert pack.rag_tables[0].rows[0].cells["Actual"] == "88"
    assert pack.sections[0].tables[0].rows == (("Boats sold", "38", "38"), ("Berths let", "40", "88"))


def test_a_rag_row_that_is_printed_as_a_tile_is_corrected_in_its_section():
    blocks = [m.SectionBlock(kind="paragraph", text=text) for text in ("Berths let", "38", "Target 40")]
    rag_table = m.RagTable(rows=[m.RagRow(title="Berths let", actual="38", cells=CELLS)])
    parsed = report(*blocks).model_copy(update={"rag_tables": (rag_table,)})
    assert corrected(parsed, "rag_tables[0].rows[0].actual", "88").sections[0].blocks[1].text == "88"
