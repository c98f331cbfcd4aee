"""Flag the items of a stored agenda whose mark an earlier release did not know."""

from itertools import zip_longest

from agendaparse.grammar.meetings.exclusions import considers_exclusion, is_always_open, is_closed_title
from agendaparse.grammar.meetings.exempt import group_heading
from agendaparse.grammar.privacy.grounds import cited_ground
from agendaparse.grammar.privacy.notes import names_several_items, says_how_taken
from agendaparse.matching.exempt.flags import with_values
from agendaparse.models import AgendaItem, AgendaPack


def with_marked_items(pack: AgendaPack) -> AgendaPack:
    """Flag each item with a mark in its title or group, or a ground under it, unless the user has corrected a flag."""
    if any(own.path.startswith("agenda") and own.path.endswith(".exempt") for own in pack.corrections):
        return pack
    agenda = tuple(
        with_values(item, exempt=item.exempt or _is_marked(item, following))
        for item, following in zip_longest(pack.agenda, pack.agenda[1:])
    )
    return with_values(pack, agenda=agenda)


def _is_marked(item: AgendaItem, following: AgendaItem | None) -> bool:
    description = item.description or ""
    if considers_exclusion(item.title) or considers_exclusion(description) or is_always_open(item.title):
        return False
    _, is_in_closed_group = group_heading(item.group or "") or ("", False)
    has_note = cited_ground(description) is not None or says_how_taken(description) or _heads_group(item, following)
    return is_in_closed_group or is_closed_title(item.title) or has_note


def _heads_group(item: AgendaItem, following: AgendaItem | None) -> bool:
    """Whether a note on an item and its ground were stored as the group and the exemption of the next item."""
    if following is None or following.group == item.group or not following.exemption:
        return False
    group = following.group or ""
    return says_how_taken(group) and not (group.isupper() or names_several_items(group))
