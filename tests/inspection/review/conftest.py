"""The tests share one Chromium, because it is slow to start. A test that names Firefox as `browser` has its own."""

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


@pytest.fixture
def browser(request, downloads):
    if getattr(request, "param", "chromium") == "firefox":
        with firefox(downloads) as found:
            yield found
    else:
        found = request.getfixturevalue("shared_chromium")
        yield found
        found.execute_script("window.storage?.()?.clear()")  # or the next test would go on from what this one saved


@pytest.fixture
def user(browser, downloads, tmp_path):
    return Reviewer(browser, downloads, tmp_path)
