"""The site's reference, and the built site in a browser."""

import runpy
import subprocess
import sys
import threading
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pkgutil import resolve_name

import pytest

from tests.display.browser import chromium
from tools.folders import ROOT

TABLES_OFF_SCREEN = """return [...document.querySelectorAll("table")]
    .filter(table => table.getBoundingClientRect().right > document.documentElement.clientWidth).length"""


@pytest.fixture(scope="module")
def browser(tmp_path_factory):
    with chromium(tmp_path_factory.mktemp("downloads")) as found:
        yield found


@pytest.fixture(scope="module")
def site(browser, tmp_path_factory):
    """The address of the site on a local server. Its search does not work from disk."""
    pytest.importorskip("mkdocs")
    folder = tmp_path_factory.mktemp("site")
    subprocess.run([sys.executable, "-m", "mkdocs", "build", "--no-strict", "-qd", folder], cwd=ROOT, check=True)
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(SimpleHTTPRequestHandler, directory=folder)) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}"
        server.shutdown()


@pytest.mark.release
def test_the_site_can_be_searched_and_its_tables_fit_the_screen(browser, site):
    """This is one test so that parallel workers do not each build the site."""
    from selenium.webdriver.support import ui

    browser.get(f"{site}/index.html")
    browser.find_element("css selector", "#rtd-search-form [name=q]").send_keys("tesseract\n")
    results = ui.WebDriverWait(browser, 120).until(lambda _: browser.find_elements("css selector", "article h3 a"))
    assert any("/ocr.html" in link.get_attribute("href") for link in results)

    guide = browser.find_element("css selector", ".wy-menu a[href$='search.html']")
    browser.get(guide.get_attribute("href"))
    assert "archive.search(" in browser.find_element("css selector", ".rst-content").text

    for width in (1400, 500):
        browser.set_window_size(width, 900)
        for page in ("archive-tables", "diagnostics", "performance", "reference/functions"):
            browser.get(f"{site}/{page}.html")
            assert browser.find_elements("css selector", "table")
            assert browser.execute_script(TABLES_OFF_SCREEN) == 0, (page, width)


def test_all_that_the_reference_documents_can_be_imported_from_there():
    pytest.importorskip("mkdocs")
    pages = runpy.run_path(str(ROOT / "docs" / "site_hooks.py"))["reference_pages"]()
    assert all(resolve_name(path) for paths in pages.values() for path in paths)
