"""A page goes on from the last save, so each file is the whole of the work and the newest wins."""

import json

import pytest

from tests.inspection.review.reviewing import ESCAPE, MOTION, PACK, html
from tests.support.waiting import wait_for

pytestmark = pytest.mark.extended

NAME = "membership[0].person"
ADDED = "minutes[0].attendance[0].person"
ITEM = "minutes[0].items[0]"
TABLE = f"{ITEM}.tables[0]"


def test_cells_that_are_corrected_before_and_after_a_reload_are_both_kept(user):
    user.open()
    user.enter(f"{TABLE}.rows[0][0]", "Tar")
    user.save()
    user.reload()
    assert "goes on from the corrections that you saved" in user.find("#earlier").text
    user.enter(f"{TABLE}.rows[0][1]", "95")
    last = user.save()
    for given in (last, user.folder):
        assert user.corrected(given).minutes[0].items[0].tables[0].rows == (("Tar", "95"),)


@pytest.mark.parametrize("browser", ["chromium", "firefox"], indirect=True)
def test_a_page_with_corrections_reloads_as_it_was_last_saved(user):
    user.open()
    user.paste("meeting.committee", "Pier Committee")
    user.paste(NAME, "Ann Ashe")
    user.press("minutes[0].attendance", "Add")
    user.paste(ADDED, "Bo Elm")
    user.open(corrections=user.save())
    user.paste(NAME, "Anne Ashe")
    user.paste(ADDED, "Bo Elms")
    user.find("#status").click()
    user.find("#changes .act").click()
    user.keys(ESCAPE)
    user.save()
    user.reload()
    user.paste("meeting.venue", "The Quay")
    user.save()
    pack = user.corrected(user.folder)
    assert [entry.person.name for entry in (*pack.membership, *pack.minutes[0].attendance)] == ["Anne Ashe", "Bo Elms"]
    assert (pack.meeting.committee, pack.meeting.venue) == ("Harbour Committee", "The Quay")


def test_added_records_that_are_deleted_can_be_restored_after_a_reload(user):
    items = "minutes[0].items"
    user.open()
    for index, title in enumerate(["Kiosk", "Slipway"], 1):
        user.press(items, "Add")
        user.paste(f"{items}[{index}].title", title)
        user.press(f"{items}[{index}].resolutions", "Add")
        user.keys(f"to let the {title}")
    user.press(f"{items}[1]", "Delete")
    user.press(f"{items}[2].resolutions[0]", "Delete")
    assert "let the" not in user.save().read_text()
    user.reload()
    user.press(f"{items}[1].resolutions[0]", "Restore")  # a deleted record is now last in its list
    user.press(f"{items}[2]", "Restore")
    added = user.corrected().minutes[0].items[1:]
    assert {item.title: [decision.text for decision in item.resolutions] for item in added} == {
        "Kiosk": ["to let the Kiosk"],
        "Slipway": ["to let the Slipway"],
    }


@pytest.mark.parametrize("way", ["reload", "open", "review"])
def test_a_deleted_record_has_its_corrections_again_when_it_is_restored(user, way):
    user.open()
    user.paste(f"{ITEM}.title", "Quay")
    user.paste(f"{TABLE}.rows[0][1]", "95")
    user.paste(f"{MOTION}.vote.ayes.people[0].name", "Elm")
    user.press(f"{MOTION}.vote", "Delete vote")
    user.save()
    user.press(ITEM, "Delete")
    file = user.save()
    assert user.corrected(user.folder).minutes[0].items == ()
    if way != "reload":
        user.browser.execute_script("localStorage.clear()")
    user.open(corrections=file if way == "review" else None)
    if way == "open":
        user.find("#file").send_keys(str(file))
    wait_for(lambda: user.changes == [f"strike {ITEM}"])
    user.press(ITEM, "Restore")
    assert f"strike {MOTION}.vote" in user.changes
    user.press(f"{MOTION}.vote", "Restore vote")
    user.save()
    (item,) = user.corrected(user.folder).minutes[0].items
    assert (item.title, item.tables[0].rows) == ("Quay", (("Paint", "95"),))
    assert item.motions[0].vote.ayes.people[0].name == "Elm"


def test_a_save_in_another_tab_is_taken_up_unless_there_is_unsaved_work(user):
    user.open()
    with user.second_tab():
        user.paste("meeting.venue", "The Quay")
        user.save()
    wait_for(lambda: user.changes == ["correct meeting.venue"])
    user.paste(NAME, "Ann Ashe")
    notice = user.find("#earlier")
    user.browser.execute_script("showNotice()")
    with user.second_tab():
        user.paste("meeting.committee", "Pier Committee")
        user.save()
    wait_for(lambda: notice.text)
    assert user.changes == ["correct meeting.venue", f"correct {NAME}"]
    assert "are not on this page" in notice.text


def test_a_page_of_a_corrected_result_goes_on_from_its_file_or_says_that_it_lacks_it(user):
    paper = html(["#Harbour Committee", "Minutes of the meeting held on 2 April 2035", "#1. Pler", "It was noted."])
    user.open(paper)
    user.paste("minutes[0].items[0].title", "Pier")
    file = user.save()
    corrected = user.corrected(file)
    user.open(paper, pack=corrected)
    assert "already corrected" in user.find("#earlier").text
    user.open(paper, pack=corrected, corrections=file)
    user.paste("minutes[0].items[0].title", "The Pier")
    assert not user.find("#earlier").is_displayed()
    assert user.corrected().minutes[0].items[0].title == "The Pier"


def test_the_browser_keeps_no_word_of_the_corrections(user):
    user.open()
    user.paste("meeting.venue", "The Quay")
    user.save()
    wait_for(lambda: user.browser.execute_script("return localStorage.length") == 2)
    assert "Quay" not in user.browser.execute_script("return JSON.stringify(localStorage)")


def test_another_browser_goes_on_from_a_file_that_is_opened(user, tmp_path):
    user.open()
    user.paste("meeting.venue", "The Quay")
    file = user.save()
    user.browser.execute_script("localStorage.clear()")
    user.reload()
    other = tmp_path / "other.txt"
    for change, notice in (({"sha256": "1"}, "no corrections for this paper"), ({"result": "1"}, "parsed otherwise")):
        other.write_text(json.dumps(json.loads(file.read_text()) | change))
        user.find("#file").send_keys(str(other))
        wait_for(lambda notice=notice: notice in user.find("#earlier").text)
    user.find("#file").send_keys(str(file))
    wait_for(lambda: user.changes == ["correct meeting.venue"])
    user.find("#earlier .act").click()  # Start again
    user.save()
    assert user.corrected(user.folder) == PACK


def test_a_page_of_another_result_says_that_it_lacks_what_was_saved(user, tmp_path):
    user.open()
    user.paste("meeting.venue", "The Quay")
    folder = tmp_path / "saved"
    folder.mkdir()
    user.save().move(folder / "first.json")
    user.open(PACK.model_copy(update={"agenda": ()}))
    assert "are not on this page" in user.find("#earlier").text
    user.paste("meeting.committee", "Pier Committee")
    user.save().move(folder / "second.json")
    meeting = user.corrected(folder).meeting  # as the message advises
    assert (meeting.venue, meeting.committee) == ("The Quay", "Pier Committee")
    user.open(user.paper, corrections=folder)
    assert not user.find("#earlier").is_displayed()
