"""A saved page is written for its reader: it opens on the business, and its printout stands alone."""

import base64
import io
import re
from itertools import groupby

import pypdfium2
import pytest
from lxml import html

import agendaparse
from agendaparse import AgendaPack
from agendaparse.diagnostics import CATALOGUE
from agendaparse.grammar.text import letters_of
from tests.archive.papers import minutes, report, saved_page
from tests.archive.query.text_archive import archive_of
from tests.display import debate
from tests.display.browser import chromium

SOURCE = {"sha256": "0" * 64, "name": "pack.pdf"}
MEETING = {"council": "Elmbury Borough Council", "committee": "Cabinet", "date": "2031-03-11"}
ROUTINE = [f"Opening formality {letter} of the kind that every meeting has" for letter in "ABCDEFGH"]
MEND = "That the pier be mended."
PROMPTS = re.compile(r"\[\d+]|\w\(\)|\w_\w+\(|agendaparse |archive\.\w|pack\.(?!pdf)\w")


def at(page, label=None):
    return [{"page": page, "label": label}]


def warning(code, message, page=None):
    return {"code": code, "severity": "warning", "message": message, "where": at(page) if page else []}


def pack_of(*, diagnostics=(), item=None, report=None, **others):
    """A pack whose ninth item has a report on PDF page 9."""
    agenda = [{"number": str(number), "title": title} for number, title in enumerate(ROUTINE, 1)]
    codes = [found["code"] for found in diagnostics]
    section = {"kind": "report", "agenda_item": "9", "first_page": 9, "last_page": 10, "where": at(9, "7")}
    asked = {"title": "Pier", "agenda_item": "9", "recommendations": [{"text": MEND}], "where": at(9, "7")}
    quality = {"needs_review": bool(codes), "reasons": codes}
    fields = {
        "meeting": MEETING,
        "agenda": [*agenda, {"number": "9", "title": "Pier", **(item or {})}],
        "reports": [asked | (report or {})],
        "sections": [section | {"quality": quality}],
    }
    return AgendaPack(source=SOURCE, diagnostics=diagnostics, quality=quality, **(fields | others))


WARNINGS = [warning("field-missing", "The author was not found.", 10), warning("paper-missing", "A map is missing.")]


def body_of(result):
    body = html.fromstring(result.to_html()).body
    for hidden in body.xpath(".//style | .//*[@class='unstyled']"):
        hidden.drop_tree()
    return body


def text_of(element):
    return " ".join(" ".join(element.itertext()).split())


def in_sight(result):
    body = body_of(result)
    for folded in body.xpath(".//details[not(@open)]/*[not(self::summary)]"):
        folded.drop_tree()
    return text_of(body)


def test_warnings_take_one_line_and_unfold_at_their_item():
    pack = pack_of(diagnostics=WARNINGS)
    assert "2 warnings from reading these papers" in in_sight(pack)
    assert not any(words in in_sight(pack) for words in ("A map", "The author"))
    of_pack, of_item = body_of(pack).find_class("warnings")
    assert text_of(of_pack).endswith("A map is missing. See item 9.")
    assert text_of(of_item) == "1 warning from reading its papers The author was not found. See pack.pdf, PDF p. 10."
    assert MEND in text_of(of_item.getparent())
    assert "The author was not found." in text_of(body_of(pack.papers_for(9)))


@pytest.mark.parametrize(
    ("message", "shown"),
    [
        ("Some text is drawn as shapes and was not read. Try --ocr.", "Some text is drawn as shapes and was not read."),
        ("`status` may be in column 2. Name it in a profile's `[rag_columns]`.", "status may be in column 2."),
        ("A sum has no header. The table before it has one.", "A sum has no header. The table before it has one."),
        ("`status` may be in column 2.", "status may be in column 2."),
    ],
)
def test_a_warning_has_no_advice_that_a_reader_cannot_take(message, shown):
    (fold,) = body_of(pack_of(diagnostics=[warning("field-missing", message)])).find_class("warnings")
    assert text_of(fold) == f"1 warning from reading these papers {shown}"


def test_a_warning_in_a_text_is_placed_by_its_line():
    sections = [
        {"kind": "report", "agenda_item": number, "where": [{"lines": lines}]}
        for number, lines in (("8", (1, 19)), ("9", (20, 40)))
    ]
    pack = pack_of(diagnostics=[WARNINGS[0] | {"where": [{"lines": (20, 21)}]}], sections=sections)
    assert [len(pack.papers_for(number).warnings) for number in (8, 9)] == [0, 1]


@pytest.mark.parametrize(
    "private",
    [
        {"sections": [*pack_of().sections, {"kind": "appendix", "exempt": True, "first_page": 11, "last_page": 11}]},
        {"minutes": [{"items": [{"title": "Staff", "exempt": True}]}]},
    ],
)
def test_a_warning_of_a_pack_with_exempt_text_is_at_its_item_without_its_words(private):
    pack = pack_of(diagnostics=WARNINGS, **private)
    assert "The author" not in pack.papers_for(9).warnings[0].message
    for result in (pack, pack.papers_for(9)):
        text = text_of(body_of(result))
        assert text.count("Part of this paper may have been misread. See pack.pdf, PDF p. 10.") == 1
        assert not any(words in text for words in ("The author", "A map"))
        assert MEND in text_of(body_of(result).find_class("warnings")[-1].getparent())


def test_a_page_has_no_warning_about_an_exempt_paper():
    closed = {"kind": "appendix", "exempt": True, "agenda_item": "9", "first_page": 11, "last_page": 11}
    found = [warning("field-missing", "The author was not found.", 11)]
    pack = pack_of(diagnostics=found, sections=[*pack_of().sections, closed])
    assert [body_of(result).find_class("warnings") for result in (pack, pack.papers_for(9))] == [[], []]
    assert "may have been misread" in in_sight(pack)


def test_a_page_without_its_warnings_still_says_that_there_are_some():
    pack = pack_of(diagnostics=WARNINGS).model_copy(update={"diagnostics": ()})
    assert "may have been misread" in in_sight(pack)
    assert "misread" not in in_sight(pack_of())


def test_only_a_programmer_gets_codes_and_calls():
    rows = [{"title": f"Dredge reach {number}", "status": "red"} for number in range(120)]
    mismatch = warning("vote-count-mismatch", "Two are counted, one is named.") | {"minutes_index": 0, "item_index": 0}
    pack = pack_of(
        diagnostics=[*WARNINGS, mismatch],
        rag_tables=[{"agenda_item": "9", "rows": rows}],
        minutes=[{"items": [{"title": "Quay"}]}],
    )
    assert all(words in str(pack) for words in ("field-missing", "papers_for("))
    assert "field-missing" in pack._repr_html_()
    for result in (pack, pack.papers_for(9), pack.item(9), pack.minutes[0], pack.rag_tables[0], pack.sections):
        text = text_of(body_of(result))
        assert ([code for code in CATALOGUE if code in text], PROMPTS.findall(text)) == ([], [])
    assert "Two are counted, one is named." in in_sight(pack.minutes[0])
    assert "20 more rows not shown." in in_sight(pack.rag_tables[0])


def test_only_a_programmer_gets_the_indexes_of_hits_and_people(tmp_path):
    present = "Present: Councillors Ann Ash (Chair) and Bo Ash"
    text = f"# Cabinet\n\nMinutes of the meeting held on 4 June 2030\n\n{present}\n\n## 1. Pier\n\nRESOLVED {MEND}"
    archive = archive_of(tmp_path, {"/a/minutes.md": text})
    found = archive.search("mended")
    for result in (found, found[:1], found.by_item, archive.search("mendded"), archive.person("Ash")):
        assert "[0]" in str(result)
        assert "[0]" in result._repr_html_()
        assert PROMPTS.findall(text_of(body_of(result))) == []


def test_routine_items_in_a_row_take_one_paragraph():
    (routine,) = body_of(pack_of()).find_class("routine")
    assert text_of(routine[0]).startswith("1 Opening formality A")
    assert len(routine.findall("dl")) == len(ROUTINE)
    assert "8  Opening formality H" in str(pack_of())


def test_the_items_of_an_agenda_without_papers_are_not_routine():
    assert body_of(pack_of(reports=[], sections=[])).find_class("routine") == []


def test_the_page_of_an_item_names_its_meeting():
    page = html.fromstring(pack_of().papers_for(9).to_html())
    meeting = "Elmbury Borough Council · Cabinet · 11 Mar 2031"
    assert page.findtext(".//title") == f"Item 9 · Pier · {meeting}"
    assert text_of(page.find_class("heading")[0]) == f"{meeting} Item 9 · Pier"


def test_a_paper_is_cited_by_the_page_that_a_viewer_shows_too():
    assert "Read: pack.pdf, p. 7 (PDF p. 9)" in in_sight(pack_of())


@pytest.mark.parametrize(
    ("implications", "shown"),
    [
        ([("Financial summary", "Capital Cost £90,000"), ("Finance Advice", "Fees are £20.")], "Capital Cost £90,000"),
        ([("Financial", "A grant pays for it. No more money is needed.")], "No more money is needed."),
        ([("Financial", "It is funded."), ("Resources", "It costs £20.")], "[Resources] It costs £20."),
        ([("Section 151 Officer's Comments", "It costs £400.")], "It costs £400."),
        ([("Human Resources", "Nobody is hired."), ("Financial", "")], "No financial implications were read."),
    ],
)
def test_no_cost_differs_from_a_cost_that_was_not_read(implications, shown):
    listed = [{"kind": kind, "text": text} for kind, text in implications]
    assert shown in in_sight(pack_of(report={"implications": listed}))


def test_the_text_of_a_file_that_is_only_a_report_has_its_cost():
    text = "Report to: Cabinet\nTitle: Pier\n\nRecommendation\n\nThat it be painted."
    pack = agendaparse.parse_text(f"{text}\n\nFinancial Implications\n\nIt costs £400.")
    assert str(pack).count("It costs £400.") == 1


def test_text_has_only_the_title_of_an_earlier_meetings_minutes():
    def minutes_of(date):
        return [{"committee": "Cabinet", "date": date, "items": [{"resolutions": [{"text": "That it rain."}]}]}]

    earlier = pack_of(minutes=minutes_of("2031-01-14"))
    assert "Minutes · Cabinet · 14 Jan 2031" in str(earlier)
    assert ("it rain" in str(earlier), "it rain" in earlier.to_html()) == (False, True)
    assert "it rain" in str(pack_of(minutes=minutes_of(MEETING["date"])))
    assert "it rain" in str(pack_of(minutes=minutes_of("2031-01-14"), agenda=[]))


def test_an_application_repeats_neither_its_title_nor_its_recommendation():
    site = "The Capstan, 4 Quay Lane"
    case = {"site": site.upper(), "proposal": "New premises licence", "outcome_raw": "the pier be mended"}
    item = {"title": f"New premises licence: {site}", "applications": [{"site": site}]}
    text = in_sight(pack_of(item=item, report={"title": item["title"], "applications": [case]}).papers_for(9)).lower()
    assert (text.count("capstan"), text.count("mended"), "site and proposal" in text) == (1, 1, False)

    with_reference = pack_of(item=item, report={"applications": [case | {"reference": "31/0042"}]})
    assert (in_sight(with_reference).lower().count("capstan"), "31/0042" in in_sight(with_reference)) == (1, True)
    several = pack_of(item=item | {"applications": [{"site": site}, {"site": "The Anchor"}]})
    assert in_sight(several).count("Capstan") == 2


def test_members_under_a_heading_in_capitals_have_an_ordinary_title():
    text = (
        "Minutes of the Cabinet held on 4 June 2030\n\nPRESENT\n\nCOUNCILLORS\n\nAnn Ash\nBo Elm\n\n1. Pier\n\nNoted."
    )
    assert "Councillor Ann Ash, Councillor Bo Elm" in text_of(body_of(agendaparse.parse_text(text)))


def printed_pages(browser, result, folder, read=None):
    """The lines of each sheet of A4, or what `read` makes of it."""
    page = folder / "page.html"
    page.write_text(result.to_html(), "utf-8")
    browser.get(page.as_uri())
    printed = base64.b64decode(browser.execute_cdp_cmd("Page.printToPDF", {"preferCSSPageSize": True})["data"])
    with pypdfium2.PdfDocument(io.BytesIO(printed)) as pdf:
        return [(read or lines_of)(sheet.get_textpage()) for sheet in pdf]


def lines_of(sheet):
    """From the top down, which is not the order in which a browser draws them."""
    middles = sorted((box[1] + box[3]) / 2 for box in map(sheet.get_rect, range(sheet.count_rects())))
    lines = (sheet.get_text_bounded(bottom=middle - 1, top=middle + 1) for middle in reversed(middles))
    return [" ".join(line.split()) for line, _ in groupby(lines)]


@pytest.fixture(scope="module")
def browser(tmp_path_factory):
    with chromium(tmp_path_factory.mktemp("downloads")) as found:
        yield found


@pytest.mark.extended
@pytest.mark.browser
def test_a_phones_first_screen_has_a_recommendation(browser, tmp_path):
    many = [warning("field-missing", f"Field {number} of the report was not found.", 10) for number in range(20)]
    page = tmp_path / "page.html"
    page.write_text(pack_of(diagnostics=many).to_html(), "utf-8")
    browser.get(page.as_uri())
    phone = {"width": 390, "height": 664, "deviceScaleFactor": 1, "mobile": True}
    browser.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", phone)
    asked = browser.find_element("css selector", ".proposed").rect
    assert asked["y"] + asked["height"] < phone["height"]


@pytest.mark.extended
@pytest.mark.browser
def test_a_printout_has_what_was_asked_and_decided_and_its_files(browser, tmp_path):
    discussion = (
        "Councillor Elm moved, seconded by Councillor Oak, that the Cabinet support the scheme. The motion was carried."
        "\n\nRESOLVED that the scheme be supported by the Cabinet."
    )
    name = "Printed minutes of the Cabinet for the fourth of June.md"
    papers = {"/a/page.html": saved_page(("Apologies", ""), ("Pier", "")), "/a/Pier.md": report("Pier")}
    archive = archive_of(tmp_path / "archive", papers | {f"/a/{name}": minutes(("Pier", discussion))})

    item = " ".join(printed_pages(browser, archive.meeting().papers_for(2), tmp_path)[0])
    expected = ("Cabinet · 4 Jun 2030", "That the Cabinet support the scheme.", "be supported by", "Pier.md", name)
    assert [words for words in expected if words not in item] == []
    assert not any(title in item for title in ("Full text", "Sections"))
    person = " ".join(printed_pages(browser, archive.person("Elm")[0], tmp_path)[0])
    assert name in person.partition("Motions")[2].partition("Not found")[0]


@pytest.mark.release
@pytest.mark.extended
@pytest.mark.browser
def test_no_title_is_at_the_foot_of_a_sheet(browser, tmp_path):
    numbers = [str(number) for number in range(1, 121)]
    agenda = [
        {"number": number, "title": "Lease", "description": "To let it." * (len(number) % 2)} for number in numbers
    ]
    asks = [{"text": "That it be let for a year. " * (1 + int(number) % 7 * 3)} for number in numbers]
    reports = [{"agenda_item": number, "recommendations": [text]} for number, text in zip(numbers, asks, strict=True)]
    sheets = printed_pages(browser, pack_of(agenda=agenda, reports=reports), tmp_path)
    assert len(sheets) > 8
    assert [lines[-1] for lines in sheets if "Lease" in lines[-1]] == []


YEARS = [f"{year}/{year - 1999} £000" for year in range(2030, 2042)]
WIDE = {
    "columns": ["Service", *YEARS],
    "rows": [["Dredging of the outer harbour", *(f"{number},417,250" for number in range(101, 113))]],
}
BUDGET = {"content": [{"heading": "Forecast", "paragraphs": [{"text": "The silt keeps coming."}]}], "tables": [WIDE]}


def tables_on(medium, result):
    """The header and first row of each table that a screen shows, or that paper does."""
    hidden = "paper-only" if medium == "screen" else "screen-only"
    boxes = [box for box in html.fromstring(result.to_html()).find_class("scrolls") if hidden not in box.classes]
    return [[[cell.text_content() for cell in row] for row in box.iter("tr")] for box in boxes]


def test_a_wide_table_is_printed_in_parts_that_repeat_the_names_of_its_rows():
    columns = ["Ref", *WIDE["columns"]]
    row = ["12", *WIDE["rows"][0]]
    table = agendaparse.Table(columns=columns, rows=[row])
    assert tables_on("screen", table) == [[columns, row]]
    parts = [[cells[:2] + cells[start : start + 6] for cells in (columns, row)] for start in (2, 8)]
    assert tables_on("paper", table) == parts


def test_a_table_that_fits_is_in_the_page_once():
    table = agendaparse.Table(columns=WIDE["columns"][:6], rows=[WIDE["rows"][0][:6]])
    assert table.to_html().count("<table") == len(tables_on("paper", table)) == 1


@pytest.mark.parametrize(
    ("directions", "key"),
    [(["worsening", "improving", "worsening"], ["▲\xa0improving · ▼\xa0worsening"]), ([None], [])],
)
def test_the_arrows_of_a_trend_have_a_key(directions, key):
    rows = [{"title": "Berths let", "status": "red", "direction": direction} for direction in directions]
    page = html.fromstring(agendaparse.RagTable(rows=rows).to_html())
    assert [line.text for line in page.iter("p") if "▼" in (line.text or "")] == key


@pytest.mark.extended
@pytest.mark.browser
def test_a_wide_table_is_printed_whole_in_type_that_can_be_read(browser, tmp_path):
    def heights_of_digits(sheet):
        digits = (index for index in range(sheet.count_chars()) if sheet.get_text_range(index, 1) == "7")
        return [top - bottom for _, bottom, _, top in map(sheet.get_charbox, digits)]

    table = agendaparse.Table(rows=[["Dredging", *["7,000,000"] * 24]])
    (heights,) = printed_pages(browser, table, tmp_path, heights_of_digits)
    assert len(heights) == 24
    assert min(heights) > 0.68 * 7  # a digit has about seven tenths of the size of its type


SCROLLING = """
document.querySelectorAll("details").forEach((fold) => (fold.open = true));
const boxes = [document.documentElement, document.querySelector(".agendaparse")];
return boxes.some((box) => box.scrollWidth > box.clientWidth);
"""
HINT_AND_LABEL = """
const box = document.querySelector(".scrolls");
box.scrollLeft = box.scrollWidth;
const hint = parseFloat(getComputedStyle(box.firstChild, "::before").paddingBottom) > 0;
return [hint, Math.round(box.querySelector("td").getBoundingClientRect().left - box.getBoundingClientRect().left)];
"""


def open_on_phone(browser, result, folder):
    page = folder / "page.html"
    page.write_text(result.to_html(), "utf-8")
    phone = {"width": 390, "height": 664, "deviceScaleFactor": 1, "mobile": True}
    browser.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", phone)
    browser.get(page.as_uri())


@pytest.mark.extended
@pytest.mark.browser
def test_every_kind_of_page_fits_a_phone_and_says_what_it_is(browser, tmp_path):
    decided = minutes(("Pier", f"RESOLVED {MEND}"), present="Ann Ash, Bo Ash and Cy Oak")
    archive = archive_of(tmp_path, {"/a/Pier.md": report("Pier"), "/a/Minutes.md": decided})
    row = {"ref": "H1", "title": "Berths let", "status": "red", "actual": "71%", "target": "85%", "lead": "Clerk"}
    rated = [{"title": "Scorecard", "rows": [row | {"due": "March 2032", "where": at(12, "10")}], "from_picture": True}]
    pack = pack_of(report=BUDGET, rag_tables=rated)
    pages = {
        "Cabinet · Elmbury": pack, "Item 9 · Pier": pack.papers_for(9), "Report to Cabinet": pack.reports[0],
        "Table": pack.reports[0].tables[0], "RAG table: Scorecard": pack.rag_tables[0], "9 agenda items": pack.agenda,
        "Scorecard": AgendaPack(source=SOURCE, rag_tables=rated), "Minutes": debate.pack().minutes[0],
        "Minute 74": debate.item(74), "Cabinet · Minutes": archive.meeting(), "1 meeting": archive.meetings(),
        "Search for “pier”": archive.search("pier"), "Timeline": archive.timeline("pier"),
        "2 people": archive.person("Ash"), "Cy Oak": archive.person("Oak")[0], "decisions": archive.tables.decisions,
        "rchive": archive,
    }  # fmt: skip
    for title, result in pages.items():
        open_on_phone(browser, result, tmp_path)
        assert title in browser.title
        assert not browser.execute_script(SCROLLING), title


@pytest.mark.extended
@pytest.mark.browser
@pytest.mark.parametrize(("table", "has_hint"), [(WIDE, True), ({"rows": [["Pier", "4", "5"]]}, False)])
def test_a_wide_table_shows_that_it_scrolls_and_keeps_its_labels(browser, tmp_path, table, has_hint):
    open_on_phone(browser, agendaparse.Table(**table), tmp_path)
    assert browser.execute_script(HINT_AND_LABEL) == [has_hint, 0]


@pytest.mark.extended
@pytest.mark.browser
def test_a_printed_meeting_and_report_have_all_their_text(browser, tmp_path):
    def missing(texts, result):
        """Spaces do not count, because PDFium may break a line after each letter."""
        sheets = printed_pages(browser, result, tmp_path, lambda sheet: sheet.get_text_range())
        printed = letters_of("".join(sheets))
        return [text for text in texts if letters_of(text) not in printed]

    def lines_of_prose(report):
        sheets = printed_pages(browser, pack_of(report=report).reports[0], tmp_path)
        return [line for line in sheets[0] if "dredged" in line]

    (meeting,) = debate.pack().minutes
    assert missing([word for item in meeting.items for word in item.text.split()], meeting) == []
    assert missing([", ".join(debate.FOR), "Against (24)"], meeting) == []
    assert missing(["The silt keeps coming.", *WIDE["rows"][0][1:]], pack_of(report=BUDGET).reports[0]) == []
    assert missing(["Not printed, but on the saved page: full text of the reports"], pack_of()) == []

    prose = {"executive_summary": "The harbour must be dredged before the spring. " * 8}
    assert lines_of_prose(BUDGET | prose) == lines_of_prose(prose) != []  # a wide table shrinks no other type
