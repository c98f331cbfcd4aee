"""A page goes on from the last save, so each file is the whole of the work and the newest wins."""

import json

import pytest

from tests.inspection.review.reviewing import ESCAPE, PACK
from tests.support.waiting import wait_for

pytestmark = pytest.mark.extended

NAME = "membership[0].person"
ADDED = "minutes[0].attendance[0].person"
TABLE = "minutes[0].items[0].tables[0]"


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
