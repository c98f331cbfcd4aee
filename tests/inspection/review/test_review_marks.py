"""In formats without boxes, the review page and `inspect` show the block that a value was read from."""

import json
import re

import pytest

import agendaparse
from tests.cli.commands import run
from tests.split import joining
from tests.versions.saved_work import RECOMMENDATIONS, report

pytestmark = pytest.mark.extended

TITLES = ("Moorings", "Ferry", "Pier")
DECISION = "RESOLVED that the report be noted."
MINUTES = ["# CABINET", "Minutes of the meeting held on 2 April 2035", "Present: Councillors Ann Ash and Bo Elm"]
for number, title in enumerate(TITLES, 21):
    MINUTES += [f"# {number}. {title}", f"The Clerk had noted some damage to the {title}.", DECISION]
PAPERS = [joining.front("Minutes", *RECOMMENDATIONS), MINUTES, *(report(name, "labelled") for name in RECOMMENDATIONS)]

# For each record: its path, its value and the text of the blocks that are marked for it.
MARK_ALL = """
return records().map(({ path, record }) => {
  select(path, true);
  return [formatPath(path), record, [...document.querySelectorAll(".mark")].map((mark) => mark.block)];
});
"""


def html(*papers):
    lines = (f"<h2>{line[2:]}</h2>" if line[0] == "#" else f"<p>{line}</p>" for paper in papers for line in paper)
    return f"<html><body>{''.join(lines)}</body></html>".encode()


def paged_text(*papers):
    return b"\f".join(joining.text(paper) + b"\n" for paper in papers)


FORMATS = (joining.markdown, joining.text, paged_text, joining.word, html)


def show(browser, folder, source, **options):
    (folder / "review.html").write_text(agendaparse.review(source, **options), "utf-8")
    browser.get((folder / "review.html").as_uri())


def data_of(page):
    return json.JSONDecoder().raw_decode(page, page.index('{"version":'))[0]


def marks_of(browser, path):
    browser.execute_script("select(parsePath(arguments[0]))", path)
    return browser.find_elements("css selector", ".mark")


def assert_marks_own_decisions(browser, titles=TITLES):
    for index, title in enumerate(titles):
        path = f"minutes[0].items[{index}].resolutions[0]"
        for field in ("", ".text", ".kind"):
            (mark,) = marks_of(browser, path + field)
            assert mark.text == DECISION
            assert title in mark.find_element("xpath", "preceding-sibling::p[1]").text
        mark.click()
        assert browser.execute_script("return formatPath(selected)").startswith(f"minutes[0].items[{index}].")
    assert [entry for entry in browser.get_log("browser") if entry["level"] == "SEVERE"] == []


def assert_marks_own_text(browser, at_least):
    marked = browser.execute_script(MARK_ALL)
    assert len(marked) >= at_least
    for path, record, blocks in marked:
        assert blocks, path
        title = None if "rows" in record else record.get("title")  # a table does not cite its heading
        value = record.get("text") or title or (record.get("person") or record).get("name") or ""
        shown = " ".join(text for _, text, *_ in blocks).lower()
        assert [word for word in re.findall(r"\w+", value.lower()) if word not in shown] == [], path
        if cited := [line for where in record["where"] for line in where["lines"] or ()]:
            assert all(first <= max(cited) and min(cited) <= last for *_, (first, last), _ in blocks), path


@pytest.mark.sample(every=5)
@pytest.mark.parametrize("write", FORMATS)
def test_each_record_of_a_pack_marks_its_own_text(browser, tmp_path, write):
    show(browser, tmp_path, write(*PAPERS))
    assert_marks_own_text(browser, at_least=30)
    assert_marks_own_decisions(browser)


@pytest.mark.release
def test_each_record_of_a_converted_real_pack_marks_its_own_text(browser, tmp_path, shared_packs):
    show(browser, tmp_path, shared_packs / "sevenoaks-2019-12-10/pack.md")
    assert_marks_own_text(browser, at_least=161)


@pytest.mark.parametrize("write", [joining.word, joining.markdown])
def test_a_stored_result_that_lacks_an_item_marks_the_others(browser, tmp_path, write):
    stored = agendaparse.parse(write(MINUTES)).model_dump(mode="json")
    del stored["minutes"][0]["items"][0]
    show(browser, tmp_path, write(MINUTES), pack=agendaparse.AgendaPack.model_validate(stored))
    assert_marks_own_decisions(browser, TITLES[1:])


@pytest.mark.parametrize("write", [joining.markdown, paged_text])
def test_the_page_opens_at_the_cited_lines(browser, tmp_path, write):
    (where,) = agendaparse.parse(write(*PAPERS)).reports[-1].recommendations[0].where
    show(browser, tmp_path, write(*PAPERS), page=where.page, lines=where.lines)
    (mark,) = browser.find_elements("css selector", ".mark")
    assert "lifebelts" in mark.text
    assert 0 < mark.rect["y"] < browser.execute_script("return innerHeight")


@pytest.mark.parametrize("write", [joining.word, joining.markdown])
def test_a_record_that_was_added_in_an_earlier_review_marks_its_block(browser, tmp_path, write):
    paper = write(MINUTES)  # a Word file holds the time at which it was written
    show(browser, tmp_path, paper)
    marks_of(browser, "minutes[0].items[1].paragraphs[0]")[0].click()
    saved = browser.execute_script("add(parsePath('minutes[0].items[1].actions')); return correctionsFile()")
    (tmp_path / "corrections.json").write_text(json.dumps(saved))
    show(browser, tmp_path, paper, corrections=tmp_path / "corrections.json")
    marks = marks_of(browser, "minutes[0].items[1].actions[0]")
    assert [mark.text for mark in marks] == ["The Clerk had noted some damage to the Ferry."]


def test_the_files_of_a_merged_pack_keep_their_own_blocks(browser, tmp_path):
    show(browser, tmp_path, [joining.markdown(PAPERS[0]), joining.word(MINUTES), joining.text(PAPERS[2])])
    assert_marks_own_text(browser, at_least=20)
    assert_marks_own_decisions(browser)


@pytest.mark.parametrize("write", [joining.text, joining.word])
def test_the_page_has_the_same_result_as_a_parse(write):
    data = data_of(agendaparse.review(write(MINUTES)))
    assert data["pack"]["minutes"] == agendaparse.parse(write(MINUTES)).model_dump(mode="json")["minutes"]


def test_the_page_has_each_block_with_its_label():
    blocks = data_of(agendaparse.review(b"# Works\n\nWe need:\n\n1. oars\n2. sails\n", form="markdown"))["pages"][0][
        "blocks"
    ]
    assert [text for _, text, *_ in blocks] == ["Works", "We need:", "1. oars", "2. sails"]


def test_the_page_has_the_look_of_each_heading_and_cell():
    paper = b"<html><h1>Works</h1><table><tr><th colspan=2>Costs</th></tr><tr><td>Pier</td><td>40</td></tr></table>"
    looks = {text: look for _, text, *_, look in data_of(agendaparse.review(paper))["pages"][0]["blocks"]}
    assert looks.pop("Works")["heading"]
    assert {text: (look["area"], look["bold"]) for text, look in looks.items()} == {
        "Costs": ("1 / 1 / span 1 / span 2", True),
        "Pier": ("2 / 1 / span 1 / span 1", False),
        "40": ("2 / 2 / span 1 / span 1", False),
    }


def test_the_pages_of_several_files_are_numbered_in_turn(tmp_path):
    files = {
        "front.pdf": joining.pdf(PAPERS[0]),
        "minutes.pdf": joining.pdf(MINUTES),
        "a.md": joining.markdown(PAPERS[2]),
    }
    for name, content in files.items():
        (tmp_path / name).write_bytes(content)
    page = agendaparse.review([tmp_path / name for name in files])
    data = data_of(page)
    numbers = [(shown["number"], shown["label"]) for shown in data["pages"]]
    assert numbers == [(1, "1 of front.pdf"), (2, "1 of minutes.pdf"), (None, None)]
    assert re.findall(r'id="picture-(\d+)"', page) == ["1", "2"]
    (where,) = data["pack"]["minutes"][0]["items"][0]["where"]
    assert (where["page"], where["label"]) == (2, "1 of minutes.pdf")


@pytest.mark.parametrize("write", [joining.word, joining.markdown])
def test_a_corrected_record_keeps_its_block(write):
    paper = write(MINUTES)
    stored = agendaparse.parse(paper).model_dump(mode="json")
    stored["minutes"][0]["items"][1]["title"] = "Ferry fares"
    corrected = agendaparse.review(paper, pack=agendaparse.AgendaPack.model_validate(stored))
    assert data_of(corrected)["blocks"] == data_of(agendaparse.review(paper))["blocks"] != {}


@pytest.mark.parametrize("field", [".text", ""])
@pytest.mark.parametrize("write", FORMATS)
def test_inspect_explains_the_block_of_a_repeated_decision(tmp_path, write, field):
    (tmp_path / "minutes").write_bytes(write(MINUTES))
    shown = run("inspect", str(tmp_path / "minutes"), "--block", f"minutes[0].items[1].resolutions[0]{field}").stdout
    assert re.search(r"(?m)^above .*Ferry", shown)
    assert "also in" not in shown
    assert ("(line " in shown) == (write not in (joining.word, html))
