"""A table is found and corrected cell by cell, and a correction is in every output."""

import pytest

from tests.inspection.review.reviewing import ENTER, ESCAPE

pytestmark = pytest.mark.extended

TABLE = "minutes[0].items[0].tables[0]"
PAPER = """Quarley Town Council
Minutes of the meeting held on 7 May 2030

Present: Cllrs Ames (Chair) and Birch

8. Moorings

RESOLVED that £1,830 be spent on the moorings.

|  | Fee | Deposit |
| --- | --- | --- |
| North quay | 412 | 50 |
| South quay | 365 | 50 |
""".encode()


def test_one_heading_changes_and_the_blank_one_stays(user):
    user.open(PAPER)
    user.enter(f"{TABLE}.columns[1]", "Charge")
    pack = user.corrected()
    assert pack.minutes[0].items[0].tables[0].columns == pack.sections[0].tables[0].columns == ("", "Charge", "Deposit")
    assert [(correction.path, correction.read) for correction in pack.corrections] == [(f"{TABLE}.columns[1]", "Fee")]


def test_each_cell_is_listed_and_undone_alone(user):
    user.open(PAPER)
    user.enter(f"{TABLE}.rows[0][1]", f"472{ENTER}")
    assert user.focused_path == f"{TABLE}.rows[1][1]"
    user.paste(f"{TABLE}.rows[1][2]", "60")
    assert [(place.split(" · ")[-2:], change) for place, change in user.listed] == [
        (["North quay", "Fee"], "412 → 472"),
        (["South quay", "Deposit"], "50 → 60"),
    ]
    user.find("#status").click()
    user.find("#changes .act").click()
    user.keys(ESCAPE)
    assert user.corrected().minutes[0].items[0].tables[0].rows == (
        ("North quay", "412", "50"),
        ("South quay", "365", "60"),
    )
    assert user.fact(TABLE).find_elements("xpath", "../button[. = 'Add']") == []


def test_a_corrected_sum_is_in_the_markdown_and_the_chunks(user):
    user.open(PAPER)
    user.paste(f"{TABLE}.rows[0][1]", "472")
    user.paste("minutes[0].items[0].resolutions[0].text", "that £1,880 be spent on the moorings.")
    pack = user.corrected()
    for text in (pack.to_markdown(), pack.minutes[0].to_markdown(), " ".join(chunk.text for chunk in pack.chunks())):
        assert [figure for figure in ("412", "472", "1,830", "1,880") if figure in text] == ["472", "1,880"]
    assert pack.figures()[0].pounds == 1880


def test_a_cell_is_found_by_its_words_and_by_a_click(user):
    user.open(PAPER, correcting=False)
    user.find("#find").send_keys("365")
    (match,) = user.find_all("#found button")
    assert match.text.endswith("South quay · Fee")
    match.click()
    assert (user.focused_path, [mark.text for mark in user.find_all("#pages .mark")]) == (
        f"{TABLE}.rows[1][1]",
        ["365"],
    )
    user.browser.find_elements("xpath", "//*[@id='pages']//p[. = '50']")[1].click()
    assert user.find(".selected").get_dom_attribute("data-path") == f"{TABLE}.rows[1][2]"
