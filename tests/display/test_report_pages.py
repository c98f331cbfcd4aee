"""A report's page has its whole body once, with each table in its place."""

import pickle
import re
from collections import Counter

import pytest
from lxml import html

import agendaparse
from agendaparse import AgendaPack, Report, Table
from agendaparse.display.view import MAX_ROWS
from agendaparse.matching.exempt import with_exempt_flags
from tests.display.pages import saved, saved_in_sight, words_of
from tests.support.corpus import fixture_pdfs, name_of, parsed

FORECAST = [("Service", "Budget £000"), ("Dredging", "4,170"), ("Moorings", "2,260"), ("Total", "6,430")]
COSTS = [("Work", "Cost £"), ("Decking", "9,150"), ("Railings", "1,075")]
BIDS = [("Firm", "Bid £"), ("Zorrel Ltd", "77,123"), ("Yarrow Ltd", "81,456")]
BLOCKS = [
    "# Quarley Borough Council", "Report to: Cabinet", "Date: 4 June 2030", "Title: Harbour Budget",
    "## Recommendations", "That the budget be approved.",
    "## Forecast", "The table below shows the forecast.", FORECAST, "The overspend is due to silt.",
    "## Financial Implications", "The costs of the works are set out below.", COSTS, "The reserve meets them in full.",
]  # fmt: skip
IN_ORDER = ["be approved", "table below", "4,170", "due to silt", "set out below", "9,150", "reserve meets"]
LONG = "The harbour has silted up since the storm, and the ferry can no longer berth at low tide."


def markdown(blocks):
    def table(header, *rows):
        return "\n".join(f"| {' | '.join(row)} |" for row in (header, ["---"] * len(header), *rows))

    return "\n\n".join(block if isinstance(block, str) else table(*block) for block in blocks)


def web_page(blocks):
    """Like a Word file, it has neither pages nor lines."""

    def element(block):
        if isinstance(block, str):
            marks, _, text = block.partition(" ")
            return f"<h{len(marks)}>{text}</h{len(marks)}>" if block[0] == "#" else f"<p>{block}</p>"
        header, *rows = block
        cells = [f"<th>{'</th><th>'.join(header)}</th>", *(f"<td>{'</td><td>'.join(row)}</td>" for row in rows)]
        return f"<table><tr>{'</tr><tr>'.join(cells)}</tr></table>"

    return f'<!doctype html><meta charset="utf-8"><body>{"".join(map(element, blocks))}</body>'


def at(page, top=50):
    return [{"page": page, "bbox": (50, top, 500, top + 40)}]


def pack_of(**fields):
    return AgendaPack(source={"sha256": "0" * 64, "name": "pack.pdf"}, **fields)


def found_in_order(result, expected):
    return re.findall("|".join(map(re.escape, expected)), saved_in_sight(result))


@pytest.mark.parametrize("write", [markdown, web_page])
def test_each_table_is_between_its_paragraphs(write):
    pack = agendaparse.parse(write(BLOCKS).encode())
    for result in (pack, pack.reports[0], pickle.loads(pickle.dumps(pack.reports[0]))):
        assert found_in_order(result, IN_ORDER) == IN_ORDER


def test_words_that_are_printed_twice_each_keep_their_table():
    blocks = [*BLOCKS[:7], "See below.", FORECAST, "See below.", COSTS, "That is all."]
    expected = ["See below", "4,170", "See below", "9,150", "That is all"]
    assert found_in_order(agendaparse.parse(web_page(blocks).encode()), expected) == expected


def test_the_table_of_an_appendix_follows_the_body():
    paragraphs = [{"text": "Above.", "where": at(1, 100)}, {"text": "Below.", "where": at(1, 300)}]
    report = Report(
        content=[{"heading": "Costs", "paragraphs": paragraphs, "where": at(1)}],
        tables=[{"rows": [["Annexed"]], "where": at(2)}, {"title": "Fees", "rows": [["Own"]], "where": at(1, 200)}],
        where=[{"page": 1, "bbox": (50, 50, 500, 700)}],
    )
    expected = ["Above.", "Table: Fees PDF p. 1", "Own", "Below.", "Other tables", "Annexed"]
    assert found_in_order(report, expected) == expected


def test_the_table_of_an_exempt_appendix_is_left_out():
    bids = {"columns": BIDS[0], "rows": BIDS[1:], "where": at(2)}
    sections = [
        {"kind": "report", "agenda_item": "1", "first_page": 1, "last_page": 1, "where": at(1)},
        {"kind": "appendix", "agenda_item": "1", "first_page": 2, "last_page": 2, "where": at(2), "exempt": True,
         "blocks": [{"kind": "table", "table": bids}]},
    ]  # fmt: skip
    pack = pack_of(reports=[{"title": "Pier", "agenda_item": "1", "tables": [bids], "where": at(1)}], sections=sections)
    for result in (pack, with_exempt_flags(pack).reports[0]):
        assert ("77,123" in result.to_html(), "77,123" in result.to_html(with_exempt=True)) == (False, True)


def test_figures_are_aligned_and_totals_stand_out():
    rows = [("1", "Dredging", "4,170", "38.2p"), ("2", "Phase 2 works", "(260)", "-"), ("", "Total", "3,910", "£1.2m")]
    page = saved(Table(columns=("No.", "Service", "Budget £000", "Rate"), rows=rows))
    assert [cell.text for cell in page.xpath(".//th[@class='figure']")] == ["Budget £000", "Rate"]
    assert len(page.xpath(".//td[@class='figure']")) == 6
    assert [words_of(row) for row in page.find_class("total")] == ["Total 3,910 £1.2m"]
    assert page.find_class("labels2")


def test_an_empty_cell_has_only_its_colour():
    table = Table(rows=[("Pier", "", "●")], colours=[(None, "blue", "red")])
    assert [(cell.text_content(), cell.get("title")) for cell in saved(table).iter("td")] == [
        ("Pier", None), ("", "blue"), ("● (red)", "red"),
    ]  # fmt: skip
    assert "(blue)" in str(table)


def test_a_page_has_all_the_rows_of_a_long_table():
    table = Table(rows=[(f"Berth {number}",) for number in range(MAX_ROWS + 2)])
    assert len(saved(table).findall(".//tr")) == MAX_ROWS + 2
    assert "2 more rows not shown" in str(table)


@pytest.mark.parametrize(
    ("heading", "fields"),
    [
        ("Overview", {"executive_summary": LONG}),
        ("Purpose", {"purpose": LONG}),
        ("Purpose", {"purpose": LONG, "executive_summary": "It is urgent."}),
        ("Why now", {"reason_for_recommendation": LONG}),
        ("Other Implications", {"implications": [{"kind": "Risk", "text": LONG}]}),
    ],
)
def test_a_field_that_the_body_repeats_is_shown_once(heading, fields):
    content = [{"heading": heading, "paragraphs": [{"number": "1.1", "text": LONG}]}]
    assert saved_in_sight(Report(content=content, **fields)).count(LONG) == 1
    assert saved_in_sight(Report(**fields)).count(LONG) == 1


def test_a_short_implication_is_no_repeat():
    content = [{"heading": "Options", "paragraphs": [{"text": "None."}]}]
    report = Report(content=content, implications=[{"kind": "Legal", "text": "None."}])
    assert saved_in_sight(report).endswith("Options None. Legal None.")


def test_a_recommendation_cites_its_page():
    report = Report(recommendations=[{"text": "That it be let.", "where": [{"page": 4, "label": "2"}]}])
    assert "[Recommendation · p. 2 (PDF p. 4)] That it be let." in saved_in_sight(report)


RATED = [
    ("Ref", "Measure", "Spent £", "Status"),
    ("H1", "Berths let", "5,310", "Red"),
    ("H2", "Lamps lit", "20", "Green"),
]


def test_a_rag_table_is_in_its_place():
    pack = agendaparse.parse_text(markdown([*BLOCKS[:8], RATED, BLOCKS[9]]))
    expected = ["Red indicators (1 of 2)", "H1", "be approved", "table below", "H1", "5,310", "due to silt"]
    assert found_in_order(pack, expected) == expected
    assert "RAG table" not in words_of(saved(pack))
    for report in (pack.reports[0], pickle.loads(pickle.dumps(pack.reports[0]))):
        assert found_in_order(report, expected[3:]) == expected[3:]


def test_a_rag_table_that_is_taken_out_of_a_pack_leaves_only_that_packs_report():
    pack = agendaparse.parse_text(markdown([*BLOCKS[:8], RATED]))
    edited = pack.model_copy(update={"rag_tables": ()})
    assert ["5,310" in result.to_html() for result in (edited, edited.reports[0], pack.reports[0])] == [
        False, False, True,
    ]  # fmt: skip


@pytest.mark.parametrize("is_report_exempt", [False, True])
def test_only_an_exempt_report_holds_an_exempt_rag_table(is_report_exempt):
    """A file without pages does not show that the table is in an appendix."""
    rated = {"report": "Pier", "rows": [{"title": "Zorrel", "status": "red"}], "in_exempt_section": True}
    (report,) = pack_of(reports=[{"title": "Pier", "in_exempt_section": is_report_exempt}], rag_tables=[rated]).reports
    assert "Zorrel" not in report.to_html()
    assert ("Zorrel" in report.to_html(with_exempt=True)) == (b"Zorrel" in pickle.dumps(report)) == is_report_exempt


def test_a_picture_that_was_not_read_is_marked_in_its_place():
    paragraphs = [{"text": "See below.", "where": at(1, 100)}, {"text": "As shown.", "where": at(2)}]
    report = {"content": [{"heading": "Costs", "paragraphs": paragraphs}], "where": [*at(1, 100), *at(2)]}
    unread = {"code": "picture-not-read", "severity": "warning", "message": "Not read."}
    pack = pack_of(reports=[report], diagnostics=[unread | {"where": at(page, 500)} for page in (1, 3)])
    expected = ["See below.", "A picture on", "It was not read.", "As shown."]
    assert found_in_order(pack.reports[0], expected) == expected


def test_a_page_has_the_equality_form_and_the_background_papers():
    papers = [{"title": "Silt survey", "url": "javascript:alert(1)"}, {"title": "Tides", "url": "https://a.example/t"}]
    report = Report(equality=[{"question": "Is any group harmed?", "answer": "No"}], background_papers=papers)
    assert saved_in_sight(report).endswith("Is any group harmed? No Background papers Silt survey Tides")
    assert saved(report).xpath(".//a/@href") == ["https://a.example/t"]


def test_a_report_without_a_red_indicator_opens_on_its_recommendations():
    text = markdown([*BLOCKS[:8], RATED]).replace("| Red |", "| Amber |")
    assert "Red indicators" not in saved_in_sight(agendaparse.parse_text(text))


def test_a_performance_report_opens_on_all_its_red_indicators():
    commentary = " ".join([LONG] * 9)
    rows = [{"ref": f"H{number}", "title": f"Berth {number}", "status": "red"} for number in range(MAX_ROWS + 1)]
    rows += [{"title": "Lamps", "status": "green"}, {"ref": "Q9", "status": "red", "commentary": commentary}]
    pack = pack_of(
        sections=[{"kind": "other", "title": "Harbour Scorecard", "first_page": 1, "last_page": 1}],
        rag_tables=[{"title": "Quays", "period": "Quarter 2", "rows": rows, "where": at(1)}],
    )
    assert html.fromstring(pack.to_html()).findtext(".//title") == "Harbour Scorecard · Quarter 2"
    text = saved_in_sight(pack)
    assert all(words in text for words in ("Red indicators (102 of 103) 102 red 1 green", "H100", "Q9", commentary))
    assert not any(words in text for words in ("No meeting", "Lamps"))


@pytest.mark.parametrize("from_picture", [False, True])
def test_whatever_shows_a_table_from_a_picture_says_so(from_picture):
    table = {"rows": [["Dredging", "4,170"]], "from_picture": from_picture}
    rated = {"agenda_item": "1", "rows": [{"title": "Berths", "status": "red"}], "from_picture": from_picture}
    pack = pack_of(
        agenda=[{"number": "1", "title": "Pier"}], reports=[{"tables": [table]}], rag_tables=[rated],
        sections=[{"kind": "other", "blocks": [{"kind": "table", "table": table}]}],
    )  # fmt: skip
    rows = pack.rag_tables[0].rows
    briefed = pack.model_copy(update={"reports": (), "sections": ()})
    for result in (pack.reports[0], pack.sections[0].blocks, rows, rows[0], briefed, pack_of(rag_tables=[rated])):
        page = saved(result)
        for fold in page.xpath(".//details[not(@open)]"):  # whose title would say it for what is in sight
            fold.drop_tree()
        assert ("read from a picture" in words_of(page)) == from_picture


def body_texts(report):
    for part in report.content:
        yield part.heading or ""
        for paragraph in part.paragraphs:
            yield from (paragraph.text, *paragraph.bullets)
    for table in report.tables:
        yield from (table.title or "", table.notes or "", *table.columns, *(text for row in table.rows for text in row))


@pytest.mark.extended
@pytest.mark.parametrize("path", fixture_pdfs(), ids=name_of)
def test_each_word_and_figure_of_a_reports_body_is_in_its_page(path):
    for report in parsed(path).reports:
        shown = Counter(re.findall(r"\w+", words_of(saved(report, with_exempt=True))))
        assert Counter(re.findall(r"\w+", " ".join(body_texts(report)))) - shown == Counter()
        assert {word for entry in report.implications for word in re.findall(r"\w{4,}", entry.text)} <= shown.keys()
