"""Name a report on an application. Most are forms without a title, where the likeliest line is a label or a heading."""

from collections.abc import Sequence
from dataclasses import replace

from agendaparse.document import Role, RoleName
from agendaparse.extractors.applications.drafts import ApplicationText
from agendaparse.extractors.reports.structure import TitleBlock
from agendaparse.grammar.applications.labels import decides_other_matter, split_labelled, split_run_on
from agendaparse.grammar.text import fold

_LATER_PAPERS = ("addendum", "supplementary report", "update report")


def named_after_site(
    block: TitleBlock, applications: Sequence[ApplicationText], listed_title: str | None, advice: str
) -> TitleBlock:
    """Make the site name a report on one site, unless its title is labelled, is on the agenda or names the case."""
    sites = {application.site for application in applications}
    if len(sites) != 1 or (site := sites.pop()) is None:
        return block
    title = block.title or ""
    number = block.title_lines[0].label if block.title_lines else None
    if f"{number} {title}".startswith(site):  # a house number, which layout took for the number of a heading
        item = None if block.agenda_item == number else block.agenda_item
        return replace(block, title=f"{number} {title}", agenda_item=item)
    if title and decides_other_matter(advice):  # such as an order or a deed, which the site alone would not show
        return block
    if title.lower().startswith(_LATER_PAPERS):  # the main report has the site as its name
        return block
    is_labelled = any(value.endswith(title) for value in block.header.values())
    if title and (is_labelled or fold(title) == fold(listed_title or "") or _names_case(title, applications[0])):
        return block
    for line in block.title_lines:
        line.role = Role(RoleName.PARAGRAPH, "does not name the application")
    return replace(block, title=None, title_lines=(), site=site)


def _names_case(title: str, application: ApplicationText) -> bool:
    """Whether a title has the application's number, site or proposal, and is not just a field of the form."""
    if split_run_on(title) == ("site", application.site):
        return False
    fields = [field for field, _ in split_labelled(title)]
    if fields == ["reference"] and fold(application.site or "") not in fold(title):
        return False
    first_of_address = (application.site or "").partition(",")[0]
    names = filter(None, (application.reference, first_of_address, application.proposal))
    return any(fold(name) in fold(title) for name in names)
