"""Flag the items of a stored agenda whose mark an earlier release did not know."""

from agendaparse.grammar.meetings.exclusions import considers_exclusion, is_always_open, is_closed_title
from agendaparse.grammar.meetings.exempt import group_heading
from agendaparse.grammar.privacy.grounds import cited_ground
from agendaparse.matching.exempt.flags import with_values
from agendaparse.models import AgendaItem, AgendaPack


def with_marked_items(pack: AgendaPack) -> AgendaPack:
    """Flag each item with a mark in its title or group, or a ground under it, unless the user has corrected a flag."""
    if any(own.path.startswith("agenda") and own.path.endswith(".exempt") for own in pack.corrections):
        return pack
    agenda = tuple(with_values(item, exempt=item.exempt or _is_marked(item)) for item in pack.agenda)
    return with_values(pack, agenda=agenda)


def _is_marked(item: AgendaItem) -> bool:
    description = item.description or ""
    if considers_exclusion(item.title) or considers_exclusion(description) or is_always_open(item.title):
        return False
    _, is_in_closed_group = group_heading(item.group or "") or ("", False)
    return is_in_closed_group or is_closed_title(item.title) or cited_ground(description) is not None
