"""Find the sign that a table shows only one page of its rows. A site loads the others when they are asked for."""

from __future__ import annotations

from itertools import islice
from typing import TYPE_CHECKING

from agendaparse.document import Notice
from agendaparse.grammar import lazy_regex as regex

if TYPE_CHECKING:
    from lxml.html import HtmlElement

MAX_WRAPPERS = 2  # elements around a table, after which its pager may be
MAX_NEIGHBOURS = 2  # elements after a table or its wrapper: "Showing 1 to 10 of 38", and then the links
MAX_PAGER_CHARS = 200

_PAGE_OF = regex.compile(r"\bpage\s\d{1,3}\s(?:of|/)\s(?P<pages>\d{1,3})\b", regex.IGNORECASE)
_ROWS_OF = regex.compile(  # "Showing 1 to 25 of 57", but not "paragraphs 1 to 3 of 12"
    r"""(?: ^ | \b(?:showing|displaying|items|results|rows|records|entries):?\s )
    (?P<first>\d{1,4}) \s?(?:to|[-–])\s? (?P<last>\d{1,4}) \sof\s (?P<total>\d{1,4}) \b""",
    regex.IX,
)
_PAGE_LINKS = regex.compile(r"(?:(?:first|prev\w*|[<«‹]+)\s)*1\s2(?:\s(?:\d+|\.{3}|…|next|last|[>»›]+))*", regex.I)


def is_pager(element: HtmlElement) -> bool:
    """Whether an element says that there are more pages: "Page 1 of 3", "1 to 25 of 57", or the links "1 2 3"."""
    text = " ".join(" ".join(islice(element.itertext(), MAX_PAGER_CHARS)).split())
    if len(text) > MAX_PAGER_CHARS:
        return False
    if rows := _ROWS_OF.search(text):
        return int(rows["last"]) - int(rows["first"]) + 1 < int(rows["total"])
    if next(element.iter("a", "button", "input", "select"), None) is None:
        return False  # a converter keeps "Page 1 of 3" from the foot of a printed page
    pages = _PAGE_OF.search(text)
    return int(pages["pages"]) > 1 if pages else _PAGE_LINKS.fullmatch(text) is not None


def has_pager(table: HtmlElement) -> bool:
    """Whether a row of one cell in a table, or an element just after it, is a pager."""
    places = table.xpath("(tr | thead/tr | tbody/tr | tfoot/tr)[count(*) = 1]")
    for holder in (table, *islice(table.iterancestors(), MAX_WRAPPERS)):
        if following := list(islice(holder.itersiblings("*"), MAX_NEIGHBOURS)):
            places += following
            break
    return any(map(is_pager, places))


def incomplete_list(heading: str) -> Notice:
    """The notice for a table that has a pager."""
    name = f"The list “{heading}”" if heading else "A list"
    return Notice("list-incomplete", f"{name} has several pages, and the saved page shows only one of them.")
