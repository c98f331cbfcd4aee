"""A view as a whole page, to send or to print."""

import pytest
from lxml import html

import agendaparse
from agendaparse import AgendaPack
from agendaparse.display.limits import MAX_BYTES
from tests.cli.commands import run
from tests.display import briefing_papers
from tests.display.browser import chromium

MARKUP = '</title></style><script src="a.js"></script><img src="b.png"> & <b>'


def test_a_page_declares_its_encoding_and_has_the_name_of_its_meeting(tmp_path):
    text = agendaparse.parse(briefing_papers.write(tmp_path)).to_html()
    page = html.fromstring(text)
    assert text.startswith("<!doctype html>")
    assert page.xpath("//meta/@charset") == ["utf-8"]
    assert page.findtext(".//title") == "Cabinet · Elmbury Borough Council · 11 Mar 2031"
    assert "The works will cost £275,000." in page.text_content()


def test_a_papers_text_stays_text_and_nothing_is_loaded():
    report = {"title": MARKUP, "agenda_item": "1", "wards": MARKUP, "recommendations": [{"text": MARKUP}]}
    pack = AgendaPack(
        source={"sha256": "0" * 64, "name": MARKUP}, meeting={"committee": MARKUP},
        agenda=[{"number": "1", "title": MARKUP, "description": MARKUP}], reports=[report],
    )  # fmt: skip
    page = html.fromstring(pack.to_html())
    assert page.xpath("//script | //img | //link | //*[@src or @href]") == []
    assert page.findtext(".//title") == MARKUP
    assert MARKUP in page.find_class("proposed")[0].text_content()


def test_a_page_has_every_item_however_large_it_is():
    numbers = [str(number) for number in range(1, 151)]
    asks = "That the café on the pier be let. " * 50
    pack = AgendaPack(
        source={"sha256": "0" * 64},
        agenda=[{"number": number, "title": f"Lease {number}"} for number in numbers],
        reports=[{"agenda_item": number, "recommendations": [{"text": f"{asks}Lot {number}."}]} for number in numbers],
    )
    text = pack.to_html()
    assert len(text) > MAX_BYTES
    assert ("Lot 150." in text, "not shown" in text) == (True, False)


@pytest.mark.parametrize("name", ["briefing.html", "briefing.htm", "BRIEFING.HTM"])
def test_the_command_writes_a_page_for_one_meeting(tmp_path, name):
    files = briefing_papers.write(tmp_path)
    target = tmp_path / name
    assert run("parse", *files, "--merge", "-o", target).exit_code == 0
    assert target.read_text("utf-8") == agendaparse.parse(files).to_html() + "\n"
    assert run("parse", files[1], "--format", "html").stdout.startswith("<!doctype html>")
    refused = run("parse", *files, "--format", "html")
    assert (refused.exit_code, "--merge" in refused.stderr) == (2, True)


@pytest.mark.extended
@pytest.mark.browser
def test_a_page_fits_a_phone_and_prints_only_its_briefing(tmp_path):
    page = tmp_path / "briefing.html"
    page.write_text(agendaparse.parse(briefing_papers.write(tmp_path)).to_html(), "utf-8")
    phone = {"width": 360, "height": 700, "deviceScaleFactor": 1, "mobile": True}
    with chromium(tmp_path) as browser:
        browser.get(page.as_uri())
        browser.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", phone)
        view = browser.find_element("css selector", ".agendaparse")
        assert view.get_property("scrollWidth") <= view.get_property("clientWidth") < phone["width"]
        assert "1 other paper" in view.text
        browser.execute_cdp_cmd("Emulation.setEmulatedMedia", {"media": "print"})
        assert all(words in view.text for words in ("the new decking", "Bins emptied", "renew the lease"))
        assert not any(words in view.text for words in ("Full text", "Sections"))
