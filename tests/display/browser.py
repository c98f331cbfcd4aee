"""Headless browsers: Debian's `chromium` with `chromium-driver`, and its `firefox-esr` with a `geckodriver`."""

import os
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

FLAGS = (
    "--headless", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
    "--disable-component-update", "--disable-sync",
    "--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup",  # pages of the address bar, which are slow to load
)  # fmt: skip


@contextmanager
def chromium(downloads: Path, width: int = 1400, height: int = 900, profile: Path | None = None) -> Iterator[object]:
    """Start a browser that saves into a folder; the test is skipped where there is none."""
    webdriver = pytest.importorskip("selenium.webdriver")
    browser, driver = shutil.which("chromium"), shutil.which("chromedriver")
    if browser is None or driver is None:
        pytest.skip("chromium and chromedriver are not installed")
    options = webdriver.ChromeOptions()
    options.binary_location = browser
    for flag in (*FLAGS, f"--window-size={width},{height}"):
        options.add_argument(flag)
    if profile:
        options.add_argument(f"--user-data-dir={profile}")
    if hasattr(os, "geteuid") and os.geteuid() == 0:
        options.add_argument("--no-sandbox")  # Chromium does not start as root with it
    options.add_experimental_option("prefs", {"download.default_directory": str(downloads)})
    options.set_capability("goog:loggingPrefs", {"browser": "ALL"})
    found = webdriver.Chrome(options, webdriver.ChromeService(driver, env=os.environ | {"LANGUAGE": "en_US"}))
    try:
        yield found
    finally:
        found.quit()


@contextmanager
def firefox(downloads: Path, width: int = 1400, height: int = 900) -> Iterator[object]:
    """The same for Firefox."""
    webdriver = pytest.importorskip("selenium.webdriver")
    browser, driver = shutil.which("firefox-esr"), shutil.which("geckodriver")
    if browser is None or driver is None:
        pytest.skip("firefox-esr and geckodriver are not installed")
    options = webdriver.FirefoxOptions()
    options.binary_location = browser
    for flag in ("--headless", f"--width={width}", f"--height={height}"):
        options.add_argument(flag)
    options.set_preference("browser.download.folderList", 2)  # the folder that is given
    options.set_preference("browser.download.dir", str(downloads))
    options.set_preference("browser.download.alwaysOpenPanel", False)
    with webdriver.Firefox(options, webdriver.FirefoxService(driver)) as found:
        yield found
