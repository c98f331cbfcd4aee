"""Render a result as a whole web page, which can be sent to a colleague, read on a phone and printed."""

from functools import singledispatch

from lxml import html

from agendaparse.display.for_readers import for_readers
from agendaparse.display.notebook import E, to_element
from agendaparse.display.pack_views import pack_view
from agendaparse.display.public import public
from agendaparse.display.stand_ins import LEFT_OUT, with_notice
from agendaparse.display.view import DisplayPart, Heading
from agendaparse.display.wording import joined
from agendaparse.models import AgendaPack
from agendaparse.models.displayed import Displayed

_POLICY = "default-src 'none'; style-src 'unsafe-inline'"  # the page loads nothing and runs nothing

# Paper cannot be unfolded, so it has a fold open or not at all. Of a minute's text and of voters it has only the title.
_STYLE = """
html { color-scheme: light dark; -webkit-text-size-adjust: 100%; }
body { font: 16px system-ui, sans-serif; max-width: 52em; margin: 0 auto; padding: 1em; }
div.agendaparse table { font-size: .88em !important; }
div.agendaparse .rest > summary { display: none !important; }
@media screen and (max-width: 480px) { body { font-size: 15px; padding: .7em; } }
@page { size: A4; margin: 18mm 16mm; }
@media print {
  html { color-scheme: light; }
  body { font-size: 10pt; max-width: none; padding: 0; print-color-adjust: exact; }
  div.agendaparse { display: block !important; overflow: visible !important; }
  div.agendaparse > * { container-type: normal !important; }
  details:not(.voters, .full-text)::details-content { content-visibility: visible; }
  div.agendaparse :is(.screen-only, .routine > summary, .opener, .opener + span) { display: none !important; }
  div.agendaparse details:not([open]):has(> .heading) > summary { font-weight: 600; }
  div.agendaparse .routine { border: 0 !important; }
  summary::before { visibility: hidden; }
  tr, .clause, .entry-title, .heading { break-inside: avoid; }
  h4, summary, .heading, thead, .badge, p:has(+ table), .printed > :not(.clause):has(+ .clause),
  :is(.entry, .entry > dd) > :first-child:not(dt, :last-child) { break-after: avoid; }
}
"""


@singledispatch
def page_view(result: Displayed, *, with_exempt: bool) -> DisplayPart:
    """The whole view of a result. Unless `with_exempt`, it lacks what the public may not read, and says so.

    Raises:
        UsageError: The result cannot tell what is exempt.
    """
    shown = result if with_exempt else public(result)
    if shown is None:
        return with_notice(DisplayPart(LEFT_OUT, []))
    view = pack_view(shown, max_papers=None) if isinstance(shown, AgendaPack) else shown._view()
    return view if shown is result else with_notice(view)


def to_page(view: DisplayPart) -> str:
    """Render a view whole, however large it is. All its text is escaped."""
    content = to_element(for_readers(view))
    for rest_of_text in content.find_class("rest"):
        rest_of_text.set("open", "open")
    head = E.head(
        E.meta(charset="utf-8"),
        E.meta(name="viewport", content="width=device-width, initial-scale=1"),
        E.meta({"http-equiv": "Content-Security-Policy", "content": _POLICY}),
        E.title(_title(view)),
        E.style(_STYLE),
    )
    return str(html.tostring(E.html(head, E.body(content), lang="en"), encoding="unicode", doctype="<!doctype html>"))


def _title(view: DisplayPart) -> str:
    heading = next(iter(view.body), None)
    if isinstance(heading, Heading):
        return joined((heading.title, heading.context, heading.date))
    return view.title or "agendaparse"
