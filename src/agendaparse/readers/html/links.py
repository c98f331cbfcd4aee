"""The address of a saved page, and the links from the items of a meeting page to their documents."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING
from urllib.parse import urljoin

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.text import normalise
from agendaparse.grammar.values import has_digits
from agendaparse.readers.meeting_page.template import FILE_SIZE

if TYPE_CHECKING:
    from lxml.html import HtmlElement

_DOCUMENT_URL = regex.compile(
    r"\.(?:pdf|docx?|xlsx?|pptx?|rtf|odt)(?:$|[?#])|mgConvert2PDF\.aspx|Document\.ashx", regex.IGNORECASE
)
_ITEM_SUFFIX = regex.compile(r" ?, item \S{1,24}$")  # hidden text for screen readers
_SAVED_FROM = regex.compile(r"<!-- saved from url=\(\d{4}\)(\S{1,2000}+)")  # as browsers write it
_PATH = regex.compile(r"^[^?#]++")
_HEAD_CHARS = 4000


def page_url(markup: str, root: HtmlElement) -> str | None:
    """Return the address that a page gives for itself, or that the browser which saved it noted."""
    saved = _SAVED_FROM.search(markup, 0, _HEAD_CHARS)
    # A canonical address without the number or date of a meeting is that of the site's template.
    stated = [url.strip() for url in root.xpath("/*/head/link[@rel='canonical']/@href") if has_digits(url)]
    return next((url for url in (saved[1] if saved else "", *stated) if url.startswith(("http://", "https://"))), None)


def base_url(root: HtmlElement, url: str | None) -> str:
    """Return what a page's links are relative to: its first `base` with an address, or else its own address."""
    return resolved(root.xpath("string((//base/@href)[1])").strip(), url or "")


def resolved(link: str, base: str) -> str:
    """Return the target of a link as fully as the base allows. As in a browser, a backslash in its path is a slash."""
    link = _PATH.sub(lambda path: path[0].replace("\\", "/"), link)
    is_remote = "://" in base and not base.startswith("file:")
    try:
        return urljoin(base, link) if is_remote or base.startswith("/") else link
    except ValueError:  # not a URL
        return link


def document_links(cells: Iterable[HtmlElement]) -> list[tuple[str, str]]:
    """Return the text and target of each link to a document in the cells of an item."""
    found: dict[str, str] = {}
    for link in (link for cell in cells for link in cell.iter("a")):
        target = (link.get("href") or "").strip()
        text = normalise(link.text_content())
        title = _ITEM_SUFFIX.sub("", FILE_SIZE.sub("", text).strip())
        if target and title and (FILE_SIZE.search(text) or _DOCUMENT_URL.search(target)):
            found.setdefault(target.replace(" ", "%20"), title)
    return [(title, target) for target, title in found.items()]
