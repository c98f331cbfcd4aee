"""Rewrite Modern.gov's page for one agenda item as a meeting page with one row.

The page has the item's title as its subtitle, a link "Meeting of Cabinet, Wednesday, 12th March, 2031 10.00 am (Item
45.)", and then the same text as a row of the meeting's item table.
"""

from lxml.html import HtmlElement
from lxml.html import builder as build

from agendaparse.grammar import lazy_regex as regex
from agendaparse.readers.html.tables import cell_text

_MEETING_LINK = regex.compile(
    r"""Meeting\ of\ (?P<committee>.{1,200}?),
        \ (?P<when> \w+day\b [^()]{1,60}+ )         # "Meeting of Cabinet, Monday, 3 June 2024 6.00 pm"
        (?: \(Item\ (?P<number>[^()]{1,24}) \) )?   # "Meeting of Cabinet, Monday, 3 June 2024 6.00 pm (Item 5.)"
    """,
    regex.VERBOSE,
)


def as_meeting_page(content: HtmlElement) -> HtmlElement:
    """The content of an item's page in the form of a meeting page; any other content unchanged."""
    titles = content.find_class("mgSubTitleTxt")
    texts = content.find_class("mgContent")
    if len(titles) != 1 or not texts:
        return content
    links = (link for box in content.find_class("mgLinks") for link in box.iter("a"))
    meeting = next(filter(None, (_MEETING_LINK.match(cell_text(link)) for link in links)), None)
    if meeting is None:
        return content
    row = build.TR(build.TD(meeting["number"] or ""), build.TD(build.P(cell_text(titles[0])), texts[0]))
    heading = build.H2(f"{meeting['committee']} - {meeting['when']}")
    return build.DIV(build.H1("Agenda"), heading, build.TABLE(row, id="mgItemTable"))
