"""The address of a saved page, and the links from the items of a meeting page to their documents."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING
from urllib.parse import urljoin

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.text import normalise

if TYPE_CHECKING:
    from lxml.html import HtmlElement

FILE_SIZE = regex.compile(
    r"""\s*+,?\s*+
    (?: (?:pdf\ icon\ )? \(?(?:PDF|DOCX?|XLSX?|PPTX?|RTF|HTML?)\s*,?\s*\d+(?:\.\d+)?\s*[KM]B\)?    # "PDF 154 KB"
      | \(\s*\d+(?:\.\d+)?\s*[KM]B\s*\)                                                            # "(99Kb)"
    )""",
    regex.IGNORECASE | regex.VERBOSE,
)
_DOCUMENT_URL = regex.compile(
    r"\.(?:pdf|docx?|xlsx?|pptx?|rtf|odt)(?:$|[?#])|mgConvert2PDF\.aspx|Document\.ashx", regex.IGNORECASE
)
_SAVED_FROM = regex.compile(r"<!-- saved from url=\(\d{4}\)(\S{1,2000}+)")  # as browsers write it
_HEAD_CHARS = 4000


def page_url(markup: str, root: HtmlElement) -> str | None:
    """Return the address that a page gives for itself, or that the browser which saved it noted."""
    saved = _SAVED_FROM.search(markup, 0, _HEAD_CHARS)
    stated = root.xpath("/*/head/link[@rel='canonical']/@href | /*/head/meta[@property='og:url']/@content")
    return next((url for url in (saved[1] if saved else "", *map(str.strip, stated)) if _is_absolute(url)), None)


def resolved(link: str, root: HtmlElement, url: str | None) -> str:
    """Return the target of a link as a full URL, if the page's `base` or its own address allows."""
    try:
        base = urljoin(url or "", root.xpath("string(/*/head/base/@href)").strip())
        return urljoin(base, link) if _is_absolute(base) else link
    except ValueError:  # not a URL
        return link


def document_links(cells: Iterable[HtmlElement]) -> list[tuple[str, str]]:
    """Return the text and target of each link to a document in the cells of an item."""
    found: dict[str, str] = {}
    for link in (link for cell in cells for link in cell.iter("a")):
        target, text = (link.get("href") or "").strip(), normalise(link.text_content())
        title = FILE_SIZE.sub("", text).strip()
        if target and title and (title != text or _DOCUMENT_URL.search(target)):
            found.setdefault(target, title)
    return [(title, target) for target, title in found.items()]


def _is_absolute(url: str) -> bool:
    return url.startswith(("http://", "https://"))
