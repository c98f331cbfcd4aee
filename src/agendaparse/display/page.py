"""Render a result as a whole web page, which can be sent to a colleague, read on a phone and printed."""

import re
from functools import singledispatch

from lxml import html
from lxml.html import HtmlElement

from agendaparse.display.for_readers import for_readers
from agendaparse.display.notebook import E, to_element
from agendaparse.display.pack_views import pack_view
from agendaparse.display.page_style import PAGE_STYLE
from agendaparse.display.public import public
from agendaparse.display.stand_ins import LEFT_OUT, with_notice
from agendaparse.display.view import DisplayPart, Heading, is_empty
from agendaparse.display.wording import council_and_meeting_of, joined
from agendaparse.models import AgendaPack
from agendaparse.models.displayed import Displayed
from agendaparse.models.lists import RecordGroups, RecordSequence
from agendaparse.utils.plurals import plural

_POLICY = "default-src 'none'; style-src 'unsafe-inline'"  # the page loads nothing and runs nothing
_WORD_IN_NAME = re.compile("[A-Z][a-z]*")

# What a reader calls a record, where that is not the name of its type.
_NOUNS = {
    "ArchivedMeeting": "meeting", "ArchivedPerson": "person", "Attendance": "attendee", "Diagnostic": "message",
    "Hit": "search result", "ItemHits": "matching item", "MinuteItem": "minute", "Minutes": "minuted meeting",
    "RagHistory": "indicator", "RagPoint": "rating", "RagRow": "indicator", "RagTable": "RAG table",
    "Resolution": "decision", "TableReader": "table",
}  # fmt: skip


@singledispatch
def page_view(result: Displayed, *, with_exempt: bool) -> DisplayPart:
    """The whole view of a result. Unless `with_exempt`, it lacks what the public may not read, and says so.

    Raises:
        UsageError: The result cannot tell what is exempt.
    """
    shown = result if with_exempt else public(result)
    if shown is None:
        return with_notice(DisplayPart(LEFT_OUT, []))
    view = pack_view(shown, max_papers=None) if isinstance(shown, AgendaPack) else shown._whole_view()
    if not _title(view):
        view = view._replace(body=[_heading(shown), *view.body])
    return view if shown is result else with_notice(view)


def to_page(view: DisplayPart) -> str:
    """Render a view whole, however large it is. All its text is escaped."""
    content = to_element(for_readers(view))
    for rest_of_text in content.find_class("rest"):
        rest_of_text.set("open", "open")
    content.extend(_not_printed(content))
    head = E.head(
        E.meta(charset="utf-8"),
        E.meta(name="viewport", content="width=device-width, initial-scale=1"),
        E.meta({"http-equiv": "Content-Security-Policy", "content": _POLICY}),
        E.title(_title(view)),
        E.style(PAGE_STYLE),
    )
    return str(html.tostring(E.html(head, E.body(content), lang="en"), encoding="unicode", doctype="<!doctype html>"))


def _not_printed(content: HtmlElement) -> list[HtmlElement]:
    """The line that ends a printout with the titles of the folds that it leaves out, if there are any."""
    folds = content.xpath(
        ".//details[contains(@class, 'screen-only')][not(ancestor::*[contains(@class, 'screen-only')])]"
    )
    titles = dict.fromkeys(_in_sentence(fold.findtext("summary")) for fold in folds)
    text = f"Not printed, but on the saved page: {'; '.join(titles)}."
    return [E.p({"class": "flagged paper-only"}, text)] if titles else []


def _in_sentence(title: str) -> str:
    """A title without its capital, unless it starts with an abbreviation."""
    return title if title[:2].isupper() else title[:1].lower() + title[1:]


def _title(view: DisplayPart) -> str:
    heading = next((content for content in view.body if not is_empty(content)), None)
    if isinstance(heading, Heading):
        return joined((heading.title, heading.context, heading.date))
    return view.title


def _heading(result: Displayed) -> Heading:
    """What a list or a small record is, since its view does not say: "3 decisions", under their meeting."""
    if isinstance(result, RecordGroups):
        return _heading(result._records())
    if not isinstance(result, RecordSequence):
        noun = _noun(type(result))
        return Heading(council_and_meeting_of(result), noun[0].upper() + noun[1:])
    records = list(result)
    noun = _noun(result._record_type) if result._record_type else "result"
    meetings = set(map(council_and_meeting_of, records))
    count = f"{len(records):,}" if records else "No"
    return Heading(meetings.pop() if len(meetings) == 1 else "", f"{count} {plural(noun, len(records))}")


def _noun(kind: type) -> str:
    return _NOUNS.get(kind.__name__) or " ".join(_WORD_IN_NAME.findall(kind.__name__)).lower() or "result"
