"""One browser at a time for the tests of a file. It is Chromium, unless a test names others as `browser`."""

from functools import partial

import pytest

from tests.display.browser import chromium, firefox
from tests.inspection.review.reviewing import Reviewer

BROWSERS = {"chromium": chromium, "british": partial(chromium, language="en_GB"), "firefox": firefox}


@pytest.fixture(scope="module")
def downloads(tmp_path_factory):
    return tmp_path_factory.mktemp("downloads")


@pytest.fixture(scope="module")
def browser(request, downloads):
    name = getattr(request, "param", "chromium")
    with BROWSERS[name](downloads) as found:
        if (
            name == "british"
            and found.execute_script("return new Intl.DateTimeFormat().resolvedOptions().locale") != "en-GB"
        ):
            pytest.skip("chromium-l10n is not installed")
        yield found


@pytest.fixture
def user(browser, downloads, tmp_path):
    return Reviewer(browser, downloads, tmp_path)
