"""The review page in a real browser: linking facts and sources, corrections, and escaping of markup."""

import io
import json
import re
from base64 import b64decode
from pathlib import Path
from typing import Any

import pikepdf
import pytest
from PIL import Image

import agendaparse
from agendaparse.api import parse_layout
from agendaparse.corrections import with_corrections
from agendaparse.document import Page
from agendaparse.inspection.review.page_images import page_images
from agendaparse.inspection.review.pages import page_blocks
from agendaparse.models import AgendaPack
from agendaparse.pipeline.layout import lay_out_pack
from agendaparse.readers import read
from agendaparse.readers.source import open_source
from tests.cli.commands import run
from tests.pipeline.checks.sample_minutes import UNDATED
from tests.support.corpus import parsed
from tests.support.waiting import wait_for
from tools.folders import FIXTURES

pytestmark = pytest.mark.extended

PACK = FIXTURES / "packs/brackenshire-scrutiny/pack.pdf"


@pytest.fixture(scope="module")
def page(tmp_path_factory: pytest.TempPathFactory) -> Path:
    path = tmp_path_factory.mktemp("review") / "review.html"
    assert run("review", str(PACK), "-o", str(path)).exit_code == 0
    return path


def fact(browser: Any, path: str, open_first: str = "") -> Any:
    if open_first:
        fact(browser, open_first).find_element("css selector", "summary").click()
    return browser.find_element("css selector", f'[data-path="{path}"]')


def highlights(browser: Any) -> list[Any]:
    return browser.find_elements("css selector", ".mark")


def test_nothing_is_loaded_from_elsewhere(page: Path) -> None:
    text = page.read_text("utf-8")
    assert "default-src 'none'" in text
    assert not re.search(r"<(?:link|iframe|script[^>]* src)", text)


def test_each_page_of_a_pdf_has_its_picture(page: Path) -> None:
    pictured = re.findall(r'id="picture-(\d+)">data:image/', page.read_text("utf-8"))
    assert sorted(map(int, pictured)) == list(range(1, parsed(PACK).source.page_count + 1))


def test_a_fact_highlights_its_source_and_a_click_shows_its_facts(browser: Any, page: Path) -> None:
    browser.get(page.as_uri())
    fact(browser, "meeting.venue").click()
    (highlight,) = highlights(browser)
    pdf_page = browser.find_element("css selector", '.page[data-page="1"]')
    assert pdf_page.size["height"] > 5 * highlight.size["height"] > 0
    box = highlight.rect
    browser.find_element("css selector", "#groups [data-path='agenda'] > summary").click()  # collapses it
    click_at(browser, box["x"] + box["width"] / 2, box["y"] + box["height"] / 2)
    venue = parsed(PACK).meeting.venue
    assert venue in browser.find_element("id", "here").text
    assert [entry for entry in browser.get_log("browser") if entry["level"] == "SEVERE"] == []


def test_a_single_record_is_expanded(browser: Any, tmp_path: Path) -> None:
    lone = tmp_path / "lone.html"
    text = b"# Wickmere Parish Council\n\nMinutes, 9 March 2032\n\nPresent: Cllrs Orla Brack, Ida Hale\n\n1. Apologies"
    lone.write_text(agendaparse.review(text, form="markdown"), "utf-8")
    browser.get(lone.as_uri())
    assert fact(browser, "minutes[0].date").is_displayed()


def test_the_reason_for_review_leads_to_its_diagnostic(browser: Any, tmp_path: Path) -> None:
    path = tmp_path / "review.html"
    path.write_text(agendaparse.review(UNDATED.encode(), form="markdown"), "utf-8")
    browser.get(path.as_uri())
    banner = browser.find_element("id", "quality")
    assert banner.text.startswith("Needs review: field-missing · coverage ")
    banner.click()
    assert "Not found in the minutes: date." in browser.find_element("css selector", ".selected").text


def test_a_column_label_is_not_broken_inside_a_word(browser: Any, page: Path) -> None:
    browser.get(page.as_uri())
    lines_of_label = """
        const value = make("span", { className: "value" }, grid([["Commentary", "A long text. ".repeat(80)]]));
        document.getElementById("groups").append(make("div", { className: "field" }, make("span", {}), value));
        const label = document.createRange();
        label.selectNodeContents(value.querySelector("td"));
        return label.getClientRects().length;
    """
    assert browser.execute_script(lines_of_label) == 1


def click_at(browser: Any, x: float, y: float) -> None:
    from selenium.webdriver import ActionChains

    chain = ActionChains(browser)
    chain.w3c_actions.pointer_action.move_to_location(int(x), int(y))
    chain.w3c_actions.pointer_action.click()
    chain.perform()


def test_corrections_made_in_the_page_are_saved_and_applied(browser: Any, page: Path, downloads: Path) -> None:
    browser.get(page.as_uri())
    browser.find_element("id", "edit").click()
    title = fact(browser, "agenda[1].title", open_first="agenda[1]").find_element("css selector", "textarea")
    title.clear()
    title.send_keys("Minutes & <matters> arising\t")
    fact(browser, "agenda[2]").click()
    browser.execute_script("elementAt(['agenda', 2]).querySelector('.act').click()")  # deletes it
    browser.execute_script("document.getElementById('pages').scrollTop = 0")
    click_at(browser, 400, 300)  # the position of the record to be added
    browser.execute_script("[...document.querySelectorAll('[data-path=agenda] > .body > .act')].at(-1).click()")
    browser.find_element("id", "save").click()
    saved = downloads / "pack-corrections.json"
    wait_for(saved.exists)
    before, after = parsed(PACK), with_corrections(parsed(PACK), saved)
    assert "Minutes & <matters> arising" in [item.title for item in after.agenda]
    assert before.agenda[2] not in after.agenda
    assert {one.action: one.read for one in after.corrections}["correct"] == before.agenda[1].title
    assert len(after.corrections) == 3
    assert not [one for one in after.diagnostics if one.code.startswith("correction")]
    later = downloads / "later.html"
    later.write_text(agendaparse.review(PACK, corrections=saved), "utf-8")
    browser.get(later.as_uri())
    assert browser.find_element("id", "save").text == "Save 3 corrections"
    again = browser.execute_script("return correctionsFile()")["changes"]
    assert again == json.loads(saved.read_text("utf-8"))["changes"]


def open_item(browser: Any, folder: Path, corrections: Path | None = None, **fields: Any) -> AgendaPack:
    """Open the review page of minutes with one item."""
    item = {"number": "2", "title": "Pier", **fields}
    pack = AgendaPack.model_validate({"source": {"sha256": "0" * 64}, "minutes": [{"items": [item]}]})
    (folder / "item.html").write_text(agendaparse.review(pack, corrections=corrections), "utf-8")
    browser.get((folder / "item.html").as_uri())
    return pack


def revealed(browser: Any, path: str) -> Any:
    return browser.execute_script("return reveal(parsePath(arguments[0]))", f"minutes[0].items[0].{path}")


def corrected_item(browser: Any, pack: AgendaPack, folder: Path) -> Any:
    (folder / "saved.json").write_text(json.dumps(browser.execute_script("return correctionsFile()")), "utf-8")
    return with_corrections(pack, folder / "saved.json").minutes[0].items[0]


def test_the_details_of_a_declaration_are_shown_and_corrected(browser: Any, tmp_path: Path) -> None:
    stayed = {"who": "Cllr Ash", "interest": "a tenant", "kind": "non_pecuniary", "items": ["5"], "withdrew": False}
    pack = open_item(browser, tmp_path, declarations=[stayed, {"who": "Cllr Elm"}])
    assert "non-pecuniary; item 5; stayed" in revealed(browser, "declarations[0]").text
    assert revealed(browser, "declarations[0].withdrew").text.split() == ["Withdrew", "no"]
    assert revealed(browser, "declarations[1]").text.splitlines() == ["Cllr Elm", "Who", "Cllr Elm"]
    browser.find_element("id", "edit").click()
    for path, option in (("[0].kind", "personal"), ("[0].withdrew", ""), ("[1].withdrew", "no")):
        revealed(browser, f"declarations{path}").find_element("css selector", f'[value="{option}"]').click()
    revealed(browser, "declarations[0].items").find_element("css selector", "textarea").send_keys(", 7a\t")
    found = [(one.kind, one.items, one.withdrew) for one in corrected_item(browser, pack, tmp_path).declarations]
    assert found == [("personal", ("5", "7a"), None), (None, (), False)]


def test_a_record_that_an_earlier_version_added_gets_the_new_fields(browser: Any, tmp_path: Path) -> None:
    added = {"action": "add", "path": "minutes[0].items[0].declarations", "value": {"who": "Cllr Ash"}}
    saved = {"sha256": "0" * 64, "changes": [added | {"record": {"number": "2", "title": "Pier"}}]}
    (tmp_path / "old.json").write_text(json.dumps(saved), "utf-8")
    pack = open_item(browser, tmp_path, tmp_path / "old.json")
    browser.find_element("id", "edit").click()
    revealed(browser, "declarations[0].items").find_element("css selector", "textarea").send_keys("4\t")
    assert [one.items for one in corrected_item(browser, pack, tmp_path).declarations] == [("4",)]


def test_a_change_is_saved_with_the_records_that_enclose_it(browser: Any, tmp_path: Path) -> None:
    open_item(browser, tmp_path, resolutions=[{"text": "That it be let."}])
    script = 'strike(["minutes", 0, "items", 0, "resolutions", 0]); return correctionsFile().changes'
    (change,) = browser.execute_script(script)
    assert change["within"] == [{}, {"number": "2", "title": "Pier"}]


def test_an_added_decision_that_is_now_found_is_saved_once_with_its_vote(browser: Any, tmp_path: Path) -> None:
    value = {"text": "Members agreed to let the old pier for ten years."}
    added = {"action": "add", "path": "minutes[0].items[0].resolutions", "value": value}
    saved = {"sha256": "0" * 64, "changes": [added | {"record": {"number": "2", "title": "Pier"}}]}
    (tmp_path / "old.json").write_text(json.dumps(saved), "utf-8")
    found = {"text": f"After a long debate on its repairs, {value['text']}", "basis": "narrative", "motion_index": 0}
    pack = open_item(browser, tmp_path, tmp_path / "old.json", resolutions=[found], motions=[{"outcome": "carried"}])
    assert "in narrative" in revealed(browser, "resolutions[0]").text
    assert "change-strike" in revealed(browser, "resolutions[0]").get_attribute("class")
    (kept,) = corrected_item(browser, pack, tmp_path).resolutions
    assert (kept.text, kept.basis, kept.motion_index) == (value["text"], "narrative", 0)


def test_the_colours_of_a_table_are_shown_and_corrected(browser: Any, tmp_path: Path) -> None:
    table = {"title": "Works", "rows": [["Pier", "", "Late"]], "colours": [[None, "green", "red"]]}
    pack = open_item(browser, tmp_path, tables=[table])
    cells = revealed(browser, "tables[0].rows").find_elements("css selector", "td")
    assert [cell.get_attribute("title") for cell in cells] == ["", "green", "red"]
    assert len({cell.value_of_css_property("background-color") for cell in cells}) == 3
    browser.find_element("id", "edit").click()
    cell = revealed(browser, "tables[0].colours").find_elements("css selector", "td")[1]
    cell.clear()
    cell.send_keys("Amber\t")
    assert corrected_item(browser, pack, tmp_path).tables[0].colours == ((None, "amber", "red"),)


def test_a_coloured_table_outside_any_report_is_shown_with_its_section(browser: Any, tmp_path: Path) -> None:
    blocks = [
        {"kind": "paragraph", "text": "Works"},
        {"kind": "table", "table": {"rows": [[""]], "colours": [["red"]]}},
    ]
    pack = AgendaPack.model_validate(
        {"source": {"sha256": "0" * 64}, "sections": [{"kind": "other", "blocks": blocks}]}
    )
    (tmp_path / "lone.html").write_text(agendaparse.review(pack), "utf-8")
    browser.get((tmp_path / "lone.html").as_uri() + "#sections[0].blocks[0].table.rows")
    assert browser.find_element("css selector", "td[title=red]").is_displayed()
    assert '<td title="red"' in pack._repr_html_()


def test_a_text_keeps_its_headings_and_tables_and_a_vote_only_its_counts(browser: Any, tmp_path: Path) -> None:
    text = (
        b"# Minutes of the meeting of the Parks Committee held on 4 March 2031\n\n## 1. Pier\n\n"
        b"| Work | Firm | Cost |\n|---|---|---|\n| Paint | | 90 |\n\n"
        b"Cllr Ash moved, seconded by Cllr Elm, that the pier be let. The motion was carried unanimously.\n"
    )
    file = agendaparse.review(text, form="markdown").save(tmp_path / "text.html")
    browser.get(file.as_uri() + "#minutes[0].items[0].motions[0].vote")
    blocks = {one.text: one for one in browser.find_elements("css selector", "#pages p")}
    assert blocks["90"].location == {"x": blocks["Cost"].location["x"], "y": blocks["Paint"].location["y"]}
    assert list(blocks.values())[-1].location["y"] > blocks["90"].location["y"]
    assert blocks["1. Pier"].value_of_css_property("font-weight") == "700"
    vote = fact(browser, "minutes[0].items[0].motions[0].vote").text
    assert ("unanimous" in vote, "?" in vote) == (True, False)


def test_markup_in_a_document_stays_text(browser: Any, tmp_path: Path) -> None:
    title = "<img src=x onerror=\"document.title='run'\"></script><q>Bins & Roads</q>"
    head = "Fernleigh Parish Council\n\nMeeting of the Council on 3 March 2031 at 7pm in the Village Hall\n\nAGENDA\n\n"
    paper = tmp_path / "<i>paper.txt"
    paper.write_text(f"{head}1. Apologies for absence\n2. {title}\n3. Date of the next meeting\n")
    path = tmp_path / "review.html"
    path.write_text(agendaparse.review(paper), "utf-8")
    browser.get(path.as_uri())
    assert browser.title == "Fernleigh Parish Council · 3 March 2031 · <i>paper.txt · review"
    assert "<q>Bins & Roads</q>" in browser.find_element("id", "pages").text
    assert "<q>Bins & Roads</q>" in fact(browser, "agenda[1]").text
    assert browser.find_elements("css selector", "img, #pages q, b, header i:not(.unclaimed)") == []


def test_a_fact_is_quoted_with_its_source(browser: Any, page: Path) -> None:
    from selenium.webdriver import Keys

    browser.get(page.as_uri())
    fact(browser, "agenda[1]").find_element("css selector", "summary").click()
    browser.find_element("id", "quote").click()
    find = browser.find_element("id", "find")
    find.send_keys(Keys.CONTROL, "v")
    assert browser.current_url.endswith("#agenda[1]")
    pack = parsed(PACK)
    quoted = find.get_attribute("value")
    assert quoted.startswith(f"“{pack.agenda[1].title}” ({pack.meeting.committee}, ")
    assert quoted.endswith("pack.pdf, PDF page 1)")


def test_a_url_fragment_selects_a_fact(browser: Any, page: Path) -> None:
    browser.get("about:blank")
    browser.get(f"{page.as_uri()}#minutes[0].items[3].resolutions[0]")
    assert "selected" in fact(browser, "minutes[0].items[3].resolutions[0]").get_attribute("class")
    assert len(highlights(browser)) == 1
    browser.get("about:blank")
    browser.get(f"{page.as_uri()}#nothing[9]")
    assert highlights(browser) == []


def test_arrow_keys_move_between_facts(browser: Any, page: Path) -> None:
    from selenium.webdriver import Keys

    browser.get(page.as_uri())
    fact(browser, "agenda[1]").find_element("css selector", "summary").send_keys(Keys.ARROW_DOWN)
    assert browser.execute_script("return document.activeElement.parentElement.dataset.path") == "agenda[2]"
    assert "selected" in fact(browser, "agenda[2]").get_attribute("class")
    browser.find_element("css selector", "body").send_keys("/")
    browser.switch_to.active_element.send_keys("wardens")
    finds = browser.find_elements("css selector", "#found button")
    assert all("wardens" in find.text.lower() for find in finds)
    finds[0].send_keys(Keys.ENTER)
    assert len(highlights(browser)) == 1


def test_both_panes_are_visible_on_a_phone(browser: Any, page: Path) -> None:
    wide = browser.get_window_size()
    browser.set_window_size(500, 900)
    try:
        browser.get(page.as_uri())
        fact(browser, "meeting.venue").click()
        (highlight,) = highlights(browser)
        facts = browser.find_element("id", "facts").rect
        assert 0 < highlight.rect["y"] < facts["y"]
        assert facts["width"] == browser.execute_script("return innerWidth")
    finally:
        browser.set_window_size(wide["width"], wide["height"])


def test_a_format_without_pages_shows_its_text(browser: Any, tmp_path: Path) -> None:
    path = tmp_path / "review.html"
    path.write_text(agendaparse.review(FIXTURES / "forms/pages/attendance.html"), "utf-8")
    browser.get(path.as_uri())
    browser.find_element("css selector", "p.claimed:nth-of-type(8)").click()
    person = browser.find_element("css selector", ".selected .first").text
    assert person in browser.find_element("css selector", "p.mark").text


def test_a_pack_in_parts_is_one_page(browser: Any, tmp_path: Path) -> None:
    path = tmp_path / "review.html"
    parts = ["wickmere-parish/agenda.pdf", "fenmarsh-report/report.pdf"]
    arguments = ["review", *(str(FIXTURES / "packs" / part) for part in parts), "-o", str(path)]
    assert run(*arguments).exit_code == 0
    browser.get(f"{path.as_uri()}#reports[0].title")
    pdf_pages = browser.find_elements("css selector", ".page")
    highlight = highlights(browser)[0]
    assert highlight.find_element("xpath", "..") == next(
        pdf_page for pdf_page in pdf_pages if pdf_page.get_dom_attribute("data-page") == "2"
    )
    assert browser.execute_script("return quoteOf(['reports', 0, 'title'])").endswith(", report.pdf, PDF page 1)")


def test_three_hundred_pages_are_drawn_as_they_come_into_view(browser: Any, tmp_path: Path) -> None:
    with pikepdf.new() as pdf:
        for _ in range(300):
            pdf.add_blank_page(page_size=(60, 85))  # quick to render; the browser scales it to the pane's width
        pdf.save(tmp_path / "long.pdf")
    path = tmp_path / "review.html"
    path.write_text(agendaparse.review(tmp_path / "long.pdf", pack=parsed(PACK)), "utf-8")
    browser.get(path.as_uri())
    drawn = "return document.querySelectorAll('.page img').length"
    assert len(browser.find_elements("css selector", ".page")) == 300
    assert 0 < browser.execute_script(drawn) < 10
    browser.execute_script("PAGE_VIEWS.get(290).scrollIntoView()")
    wait_for(lambda: browser.execute_script("return PAGE_VIEWS.get(290).querySelector('img') !== null"))
    assert browser.execute_script(drawn) < 10


def test_a_page_is_drawn_in_the_orientation_in_which_it_was_read() -> None:
    with pikepdf.new() as pdf:
        pdf.add_blank_page(page_size=(842, 595))
        pdf.add_blank_page(page_size=(14400, 7200))
        pdf.save(file := io.BytesIO())
    pages = [Page(1, 595, 842, ocr_rotation=90), Page(2, 14400, 7200)]
    with page_images(open_source(file.getvalue()), None, pages) as images:
        drawn = dict(images)
    sizes = [Image.open(io.BytesIO(b64decode(drawn[number].partition(",")[2]))).size for number in (1, 2)]
    assert sizes == [(893, 1263), (2000, 1000)]


def test_only_text_that_is_in_no_field_is_shaded() -> None:
    layout = lay_out_pack(read(PACK))
    blocks = [block for page in page_blocks(layout, parse_layout(layout)) for block in page["blocks"]]
    lost = {text for _, text, state in blocks if state == "unclaimed"}
    assert "(The public may attend while these items are considered)" in lost
    assert not lost & {"Membership:", "Pages", "(Pages 1 - 2)", "Answer", "THE MEETING WAS CONCLUDED AT 8.47 PM"}
    assert not any("ready for floods" in text for text in lost)


VOTED = b"""Minutes of the meeting of the Parks Committee held on 4 March 2031

1. APOLOGIES

There were none.

2. RENTS

Councillor Ash moved that rents be frozen. Councillor Elm seconded. The motion was carried by 4 votes to 1.
"""
MOTION = "minutes[0].items[1].motions[0]"


def start_correcting(browser: Any, folder: Path, **options: Any) -> None:
    (folder / "review.html").write_text(agendaparse.review(VOTED, **options), "utf-8")
    browser.get("about:blank")
    browser.get((folder / "review.html").as_uri())
    browser.find_element("id", "edit").click()


def press(browser: Any, path: str, caption: str) -> None:
    browser.execute_script("reveal(parsePath(arguments[0])).open = true", path)
    (button,) = fact(browser, path).find_elements("xpath", f"./div/button[. = '{caption}']")
    button.click()


def saved_from(browser: Any, folder: Path) -> Path:
    (folder / "saved.json").write_text(json.dumps(browser.execute_script("return correctionsFile()")), "utf-8")
    return folder / "saved.json"


def test_a_vote_is_deleted_without_its_motion(browser: Any, tmp_path: Path) -> None:
    start_correcting(browser, tmp_path)
    browser.execute_script("correct(parsePath(arguments[0]), 5)", f"{MOTION}.vote.ayes.count")
    press(browser, f"{MOTION}.vote", "Delete vote")
    saved = saved_from(browser, tmp_path)
    pack = agendaparse.parse(VOTED, corrections=saved)
    assert [(one.outcome, one.vote) for one in pack.minutes[0].items[1].motions] == [("carried", None)]
    assert [one.path for one in pack.corrections] == [f"{MOTION}.vote"]
    start_correcting(browser, tmp_path, corrections=saved)
    press(browser, f"{MOTION}.vote", "Restore vote")
    (kept,) = browser.execute_script("return correctionsFile()")["changes"]
    assert (kept["path"], kept["value"]) == (f"{MOTION}.vote.ayes.count", 5)


def test_records_inside_an_added_record_are_saved_with_it(browser: Any, tmp_path: Path) -> None:
    start_correcting(browser, tmp_path)
    added = "minutes[0].items[2]"
    press(browser, "minutes[0].items", "Add")
    for _ in range(2):
        press(browser, f"{added}.motions", "Add")
    press(browser, f"{added}.motions[0]", "Delete")
    press(browser, f"{added}.motions[1]", "Add vote")
    press(browser, f"{added}.motions[1].vote", "Delete vote")
    pack = agendaparse.parse(VOTED, corrections=saved_from(browser, tmp_path))
    assert [motion.vote for motion in pack.minutes[0].items[2].motions] == [None]
