"""Classify HTML elements: blocks, hidden content, parts of the surrounding site, and page breaks."""

from __future__ import annotations

from typing import TYPE_CHECKING

from agendaparse.grammar import lazy_regex as regex
from agendaparse.readers.css import style_of

if TYPE_CHECKING:
    from lxml.html import HtmlElement

HEADING_LEVELS = {"h1": 1, "h2": 2, "h3": 3, "h4": 4, "h5": 5, "h6": 6, "legend": 4}
_SITE_TAGS = frozenset({"nav", "header", "footer", "aside"})
BLOCK_TAGS = _SITE_TAGS | {
    "p", "dt", "dd", "pre", "address", "caption", "figcaption", "summary", "blockquote", "div", "section", "article",
    "main", "body", "html", "center", "dl", "figure", "form", "fieldset", "details", "thead", "tbody", "tfoot", "tr",
    "td", "th",
}  # fmt: skip
ALL_BLOCK_TAGS = BLOCK_TAGS | {*HEADING_LEVELS, "li", "ul", "ol", "table"}
SKIPPED_TAGS = frozenset({
    "script", "style", "noscript", "template", "head", "title", "meta", "link", "svg", "math", "object", "iframe",
    "button", "input", "select", "textarea", "label", "audio", "video", "canvas", "map", "datalist", "colgroup",
})  # fmt: skip

_PAGE_BREAK_COMMENT = regex.compile(r"^\s*(?:new ?page|page[-_ ]?break|end (?:of )?page\b.*)\s*$", regex.IGNORECASE)
_TOOL_LINK = regex.compile(
    r"\s*(?:view (?:directions|map|papers?|details)|print(?:er friendly| this page)?|back to top)\s*", regex.IGNORECASE
)
_SITE_CLASS = regex.compile(
    r"""(?:^|[\s_-]) (?<!(?:has|no|with|without)[_-])         # "has-sidebar" is the page itself
    (?: breadcrumbs? | navbar | navigation | menu | skip-link | pager | rgPager | pagination
      | site-header | site-footer | page-footer | dnn_header | dnn_footer | masthead | colophon | copyright
      | widget-area | sidebar | related-posts | comments-area | comment-respond
      | sharedaddy | share | sharing | social[_-](?:bar|buttons?|icons?|links?|media)
      | entry-meta | entry-footer | posted-on | byline
      | cookies? | screen-reader-text | sr-only
    ) (?=[\s_-]|$)""",
    regex.IGNORECASE | regex.VERBOSE,
)


def is_skipped(element: HtmlElement) -> bool:
    """Whether an element is not text, is hidden, or is a control of the page such as a link "Back to top"."""
    if element.tag == "label" and _names_value(element):
        return False
    if element.tag in SKIPPED_TAGS or element.get("hidden") is not None or element.get("aria-hidden") == "true":
        return True
    if element.tag == "li":  # Modern.gov lists an item's links ("Webcast for 5.") in this class
        return "mgActionList" in (element.getparent().get("class") or "") and _is_all_links(element)
    return element.tag == "a" and _TOOL_LINK.fullmatch(element.text or "") is not None


def _names_value(label: HtmlElement) -> bool:
    """Whether a `label` is that of a printed value, as "Venue:" is, and not of a field to fill in."""
    has_field = label.get("for") is not None or next(label.iter("input", "select", "textarea"), None) is not None
    return not has_field and label.text_content().strip().endswith(":")


def _is_all_links(element: HtmlElement) -> bool:
    return not "".join(element.xpath(".//text()[not(ancestor::a)]")).strip()


def is_site_furniture(element: HtmlElement) -> bool:
    """Whether an element belongs to the site around the document: menus, sharing buttons, comments."""
    if element.tag in _SITE_TAGS and not _is_article_header(element):
        return True
    names = f"{element.get('class') or ''} {element.get('id') or ''}"
    if names == " " or element.tag in ("html", "body", "form") or _SITE_CLASS.search(names) is None:
        return False
    return next(element.iter("main", "article"), None) is None


def _is_article_header(element: HtmlElement) -> bool:
    return element.tag == "header" and next(element.iterancestors("article", "main"), None) is not None


def breaks_page_before(element: HtmlElement) -> bool:
    """Whether an element's style starts a new page with it."""
    return _breaks_page(element, "before")


def _breaks_page(element: HtmlElement, side: str) -> bool:
    """`page-break-after: always`, or `break-after: page`."""
    style = style_of(element)
    return any(style.get(f"{prefix}break-{side}", "").lower() in ("always", "page") for prefix in ("page-", ""))


def has_page_break(element: HtmlElement) -> bool:
    """Whether an element ends a page, or has a form feed in or after it."""
    return marks_page_break(element) or "\f" in (element.text or "") or "\f" in (element.tail or "")


def marks_page_break(element: HtmlElement) -> bool:
    """Whether the source marks a page break at an element: by a comment, style or class."""
    if not isinstance(element.tag, str):
        return isinstance(element.text, str) and _PAGE_BREAK_COMMENT.match(element.text) is not None
    if _breaks_page(element, "before") or _breaks_page(element, "after"):
        return True
    names = (element.get("class") or "").lower() if element.tag in ("hr", "div") else ""
    return "page" in names and "break" in names
