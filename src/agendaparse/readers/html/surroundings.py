"""Find the menus and notices around a page's content by what they hold, where no tag or class names them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import chain
from typing import TYPE_CHECKING

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.meetings.bodies import find_council_name
from agendaparse.grammar.names.titles import CLLR
from agendaparse.readers.html.elements import HEADING_LEVELS, SKIPPED_TAGS
from agendaparse.readers.html.tables import cell_text
from agendaparse.readers.meeting_page.site import MIN_USUAL_LINKS, USUAL_LINK

if TYPE_CHECKING:
    from lxml.html import HtmlElement

MIN_MENU_LINKS = 3
MAX_NOTICE_WORDS = 250

_PARTS = ("div", "section", "ul", "dialog")
_NOT_PLAIN_TEXT = frozenset("a h2 h3 h4 h5 h6 script style button select label".split())
_LINES = ("p", "li", *HEADING_LEVELS)
_NUMBERED = regex.compile(r"(?:item\s)?\d", regex.IGNORECASE)
_AGENDA = regex.compile(r"agenda(?: items)?:?", regex.IGNORECASE)  # "Business" also heads a menu
_MEMBER = regex.compile(rf"{CLLR}\.?\s\p{{Lu}}")
_COOKIES = regex.compile(
    r"\b(?:uses?|accept|reject|allow|essential|necessary)\b[^.]{0,30}\bcookies\b", regex.IGNORECASE
)


def mark_surroundings(root: HtmlElement) -> None:
    """Turn each menu and each notice about cookies into a `nav`, and show what an open notice has switched off."""
    for part in list(_parts_of_site(root, _above_first_date(root))):
        if _is_notice(part) and part.get("aria-hidden") != "true":
            _show_page_behind(part)
        title = part.getprevious() if part.tag == "ul" else None
        if title is not None and title.tag in HEADING_LEVELS and title.tag != "h1" and not _names_meeting(title):
            title.tag = "nav"
        part.tag = "nav"
    for element in root.xpath("(//table[@id='mgItemTable'])[last()]/ancestor-or-self::*/following-sibling::*[.//a]"):
        if _has_only_links(element):
            element.tag = "nav"


def _above_first_date(root: HtmlElement) -> set[HtmlElement]:
    """The elements that start before the page first gives a date, as its meeting's heading does. None without one."""
    above: set[HtmlElement] = set()
    for element in root.iterfind("body//*"):
        if element.tag not in SKIPPED_TAGS and find_dates(f"{element.text or ''} {element.tail or ''}"):
            return above - set(element.iterancestors())
        above.add(element)
    return set()


def _parts_of_site(parent: HtmlElement, above_date: set[HtmlElement]) -> Iterator[HtmlElement]:
    """The outermost menus and notices in an element."""
    for element in parent.iterchildren("*"):
        if element.tag in _PARTS and (_is_menu(element, is_above_date=element in above_date) or _is_notice(element)):
            yield element
        else:
            yield from _parts_of_site(element, above_date)


def _is_menu(element: HtmlElement, *, is_above_date: bool) -> bool:
    """Whether an element has only links and their headings. Below the date, those may be the papers or the members."""
    if not _has_only_links(element) or next(element.iter("h1", "ol", "table"), None) is not None:
        return False
    links = [cell_text(link) for link in element.iter("a")]
    if len(links) < MIN_MENU_LINKS or _are_items_or_members(links) or _has_agenda_heading(element):
        return False
    if not is_above_date and sum(USUAL_LINK.fullmatch(text) is not None for text in links) < MIN_USUAL_LINKS:
        return False
    return not any(map(_names_meeting, element.iter(*HEADING_LEVELS)))


def _are_items_or_members(links: Sequence[str]) -> bool:
    """Whether links are numbered, or mostly name councillors. A site links each to a page of its own."""
    return all(map(_NUMBERED.match, links)) or 2 * sum(map(bool, map(_MEMBER.match, links))) > len(links)


def _has_agenda_heading(element: HtmlElement) -> bool:
    """Whether "Agenda" heads a list, or is a heading in an element."""
    above = element.getprevious() if element.tag == "ul" else None
    headings = [above] if above is not None and above.tag in HEADING_LEVELS else element.iter(*HEADING_LEVELS)
    return any(_AGENDA.fullmatch(cell_text(heading)) for heading in headings)


def _has_only_links(element: HtmlElement) -> bool:
    """Whether all the words in an element are links, headings or controls. It stops at the first that is not."""
    if element.tag in _NOT_PLAIN_TEXT:
        return True
    texts = chain([element.text], (child.tail for child in element))
    if any(text and any(map(str.isalnum, text)) for text in texts):
        return False
    return all(map(_has_only_links, element.iterchildren("*")))


def _names_meeting(heading: HtmlElement) -> bool:
    text = cell_text(heading)
    return find_council_name(text) is not None or bool(find_dates(text))


def _is_notice(element: HtmlElement) -> bool:
    """Whether an element is a dialog, or asks for consent to cookies. One with a date or a list of items is content."""
    is_dialog = _is_dialog(element)
    has_control = next(element.iter("button", "input", "a"), None) is not None
    if not is_dialog and not (has_control and "cookies" in element.text_content().lower()):
        return False
    if next(element.iter("h1", "ol", "table", "main"), None) is not None:
        return False
    text = " ".join(element.xpath(".//text()[not(parent::script or parent::style)]"))
    is_short = len(text.split()) <= MAX_NOTICE_WORDS
    if is_dialog:
        return _COOKIES.search(text) is not None or (is_short and not find_dates(text))
    if not is_short or _COOKIES.search(text) is None or find_dates(text):
        return False
    if _has_agenda_heading(element) or any(_NUMBERED.match(cell_text(line)) for line in element.iter(*_LINES)):
        return False
    return not any(map(_is_notice, element.iterchildren(*_PARTS)))  # or else it may hold the page too


def _is_dialog(element: HtmlElement) -> bool:
    return element.tag == "dialog" or element.get("role") in ("dialog", "alertdialog") or "aria-modal" in element.attrib


def _show_page_behind(notice: HtmlElement) -> None:
    """While a notice is open, a site hides the rest of the page from screen readers. It is still on the screen."""
    for holder in notice.iterancestors():
        for element in holder.iterchildren("*"):
            if not _is_dialog(element):
                element.attrib.pop("aria-hidden", None)
