"""The tests share their browsers, which are slow to start. A test has Chromium, unless it names others as `browser`."""

import pytest

from tests.display.browser import chromium, firefox
from tests.inspection.review.reviewing import Reviewer


@pytest.fixture(scope="session")
def downloads(tmp_path_factory):
    return tmp_path_factory.mktemp("downloads")


@pytest.fixture(scope="session")
def shared_chromium(downloads):
    with chromium(downloads) as found:
        yield found


@pytest.fixture(scope="session")
def shared_firefox(downloads):
    with firefox(downloads) as found:
        yield found


@pytest.fixture
def browser(request, downloads):
    found = request.getfixturevalue(f"shared_{getattr(request, 'param', 'chromium')}")
    if found.name == "chrome":
        found.get_log("browser")  # which empties it
    yield found
    found.execute_script("window.storage?.()?.clear()")  # or the next test would go on from what this one saved
    for file in downloads.glob("*.json"):
        file.unlink()


@pytest.fixture
def user(browser, downloads, tmp_path):
    return Reviewer(browser, downloads, tmp_path)
