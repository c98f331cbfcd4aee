"""The review page leaves no word of a paper in the browser's own files."""

import pytest

from tests.display.browser import chromium
from tests.inspection.review.reviewing import Reviewer, html

pytestmark = [pytest.mark.extended, pytest.mark.browser]

PAPER = html([
    "#Staffing Committee", "Minutes of the meeting held on 2 April 2035", "Present: Councillors Ash and Elm",
    "#1. Grievance (Confidential)", "RESOLVED that Mr Vantrell be suspended.",
])  # fmt: skip
DECISION = "minutes[0].items[0].resolutions[0].text"


def files_with(profile, word):
    encoded = word.encode(), word.encode("utf-16-le")
    files = (file for file in profile.rglob("*") if file.is_file())
    return [file for file in files if any(text in file.read_bytes() for text in encoded)]


def test_no_word_that_is_shown_typed_sought_or_saved_is_in_the_profile(tmp_path, downloads):
    profile = tmp_path / "profile"
    elsewhere = tmp_path / "elsewhere.html"
    elsewhere.write_text("<textarea></textarea>")
    with chromium(downloads, profile=profile) as browser:
        user = Reviewer(browser, downloads, tmp_path)
        user.open(PAPER)
        user.paste(DECISION, "to suspend Mr Vantrell and Ms Ostrey")
        user.save()
        user.find("#find").send_keys("Wexcombe")
        browser.get(elsewhere.as_uri())
        user.find("textarea").send_keys("Ordinary")
        browser.get("about:blank")
    assert files_with(profile, "Ordinary")  # so the browser does keep the fields of other pages
    assert [files_with(profile, word) for word in ("Vantrell", "Ostrey", "Wexcombe")] == [[], [], []]
