"""Read a web page or other HTML into a `Document`."""

from dataclasses import replace

from lxml import etree
from lxml import html as lxml_html

from agendaparse.document import Document, ItemLink
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.bodies import find_council_name
from agendaparse.grammar.text import normalise
from agendaparse.readers.css import attribute_colour, read_colour
from agendaparse.readers.html.cascade import Cascade
from agendaparse.readers.html.flow import HtmlFlow
from agendaparse.readers.html.inline import unescaped
from agendaparse.readers.html.invisible import remove_invisible
from agendaparse.readers.html.item_page import as_meeting_page
from agendaparse.readers.html.item_table import is_named_table
from agendaparse.readers.html.links import base_url, page_url, resolved
from agendaparse.readers.html.nesting import MAX_DEPTH, flatten
from agendaparse.readers.html.pagers import incomplete_list
from agendaparse.readers.html.positioned import read_positioned
from agendaparse.readers.html.styles import inline_styles
from agendaparse.readers.html.surroundings import mark_surroundings
from agendaparse.readers.html.tables import check_table_sizes
from agendaparse.readers.invisible import WHITE, report_invisible
from agendaparse.readers.text.reader import read_text

_DECLARATION = regex.compile(r"^\s*<\?xml[^>]*\?>")
_BODY_COLOUR = regex.compile(r"""<body\s[^<>]*?\bbgcolor=["']?+([^"'\s<>]++)""", regex.IGNORECASE)
_TOO_DEEP = f"boolean({'/*' * MAX_DEPTH})"
_TITLE_SEPARATOR = regex.compile(r"\s+[-–|:>»›]\s+")
MIN_CONTENT_WORDS = 20
# The elements in which sites keep the content of a page, as opposed to its menus.
_CONTENT = (
    "//main",
    "//*[@role='main']",
    "//*[@id='mgMainContent' or @id='modgov' or @id='mgContent' or @id='mainContent' or @id='main-content']",
)


def read_html(text: str) -> Document:
    """Read a web page.

    Args:
        text: The markup.

    Returns:
        A document whose `items` are the page's blocks and tables, without name and hash.
    """
    root = tree_of(text)
    document = Document("", "", "text/html", paged=False)
    if root is None:
        return document
    check_table_sizes(root)
    document.properties = _properties(root)
    document.language = root.get("lang") or root.get("xml:lang")
    plain = _plain_text(root)
    if plain is not None:
        return replace(
            read_text(plain), properties=document.properties, language=document.language, has_source_lines=False
        )
    positioned = read_positioned(text, root)
    rules = Cascade(root)
    invisible = remove_invisible(root, rules, has_lines=positioned is not None)
    if positioned is not None and invisible:
        positioned = read_positioned(text, root)
    if positioned is not None:
        document.pages, document.outline = positioned
        report_invisible(document, invisible, (run.text for page in document.pages for run in page.runs))
        document.paged = True
        document.drawn = False
        document.page_count = len(document.pages)
        return document
    report_invisible(document, invisible, root.xpath("//body//text()[not(parent::script)]"))
    inline_styles(rules.applied)
    document.url = page_url(text, root)
    base = base_url(root, document.url)
    mark_surroundings(root)
    content = as_meeting_page(_content(root))
    flow = HtmlFlow(content)
    if flow.meeting.is_ordinary_paper(flow.items) and not any(map(is_named_table, content.iter("table"))):
        flow = HtmlFlow(content, is_paper=True)
    document.items = flow.meeting.papers(flow.items)
    document.item_links = [
        ItemLink(row.number, row.title.text, title, resolved(target, base))
        for row in flow.meeting.rows
        for title, target in row.documents
        if row.title is not None
    ]
    document.is_meeting_page = bool(flow.meeting.rows or flow.meeting.attendees)
    document.notes += [*flow.meeting.notices(), *map(incomplete_list, flow.paged_tables)]
    document.page_count = flow.page or 0
    document.paged = flow.page is not None
    return document


def _properties(root: lxml_html.HtmlElement) -> dict[str, str]:
    """The title and author of a page. By convention the title includes the name of the site."""
    found: dict[str, str] = {}
    title = normalise(unescaped(root.findtext(".//title") or ""))
    if title:
        found["Title"] = title
    site = root.xpath("string(//meta[@property='og:site_name' or @name='author']/@content)")
    parts = _TITLE_SEPARATOR.split(title) if len(_TITLE_SEPARATOR.split(title)) > 1 else []
    council = next((part for part in parts if find_council_name(part) is not None), None)
    site = normalise(site) or council or (parts[-1] if parts else "")
    if site:
        found["Author"] = site
    return found


def tree_of(text: str) -> lxml_html.HtmlElement | None:
    """Parse markup, however faulty; None if it is empty."""
    text = _DECLARATION.sub("", text).replace("\0", "")
    if not text.strip():
        return None
    root = _parsed(text)
    root = _parsed(flatten(text)) if root is not None and root.xpath(_TOO_DEEP) else root
    body = None if root is None else root.find("body")
    colours = (read_colour(attribute_colour(match[1])) for match in _BODY_COLOUR.finditer(text))
    if body is not None and not body.attrib and any(colour != WHITE for colour in colours):
        body.set("bgcolor", "unknown")  # the parser drops the colours if a stray element in the head has begun the body
    return root


def _parsed(text: str) -> lxml_html.HtmlElement | None:
    parser = lxml_html.HTMLParser(remove_pis=True, recover=True, no_network=True)
    try:
        return lxml_html.document_fromstring(text, parser=parser)
    except etree.ParserError, etree.XMLSyntaxError, ValueError:
        return None


def _plain_text(root: lxml_html.HtmlElement) -> str | None:
    """The text of a page that only wraps plain text, as `pdftotext -htmlmeta` does; None for any other."""
    body = root.find("body")
    if body is None or len(body) != 1 or body[0].tag != "pre" or len(body[0]) or (body.text or "").strip():
        return None
    text: str | None = body[0].text
    return text


def _has_item_table(element: lxml_html.HtmlElement) -> bool:
    """Whether a meeting's items are inside an element; a stray end tag in the minutes can close it before them."""
    return bool(element.xpath("boolean(.//table[@id='mgItemTable'])"))


def _content(root: lxml_html.HtmlElement) -> lxml_html.HtmlElement:
    """The element that holds the content of the page; the whole page if none is marked as such."""
    for path in _CONTENT:
        found = root.xpath(path)
        if (
            len(found) == 1
            and _has_item_table(found[0]) == _has_item_table(root)
            and len(found[0].text_content().split()) > MIN_CONTENT_WORDS
        ):
            return found[0]
    return root
