"""One browser at a time for the tests of a file. It is Chromium, unless a test names others as `browser`."""

import pytest

from tests.display.browser import chromium, firefox
from tests.inspection.review.reviewing import Reviewer

BROWSERS = {"chromium": chromium, "firefox": firefox}


@pytest.fixture(scope="module")
def downloads(tmp_path_factory):
    return tmp_path_factory.mktemp("downloads")


@pytest.fixture(scope="module")
def browser(request, downloads):
    name = getattr(request, "param", "chromium")
    with BROWSERS[name](downloads) as found:
        yield found


@pytest.fixture
def user(browser, downloads, tmp_path):
    return Reviewer(browser, downloads, tmp_path)


@pytest.fixture(autouse=True)
def forgetting_saves(request):
    """Empty the browser's storage after a test, or the next would go on from what this one saved."""
    browser = request.getfixturevalue("browser") if "browser" in request.fixturenames else None
    yield
    if browser:
        browser.execute_script("window.storage?.()?.clear()")
