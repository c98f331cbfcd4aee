"""Check that a record explains each member who is named in an item about interests."""

from collections.abc import Iterator

from agendaparse.grammar.attendance.declarations import Force, find_statements
from agendaparse.grammar.attendance.declarers import find_named
from agendaparse.grammar.debates.roll_calls import parse_side
from agendaparse.grammar.meetings.minutes_words import DECLARATIONS_TITLE
from agendaparse.grammar.text import folded_words
from agendaparse.models import Diagnostic, MinuteItem, Minutes
from agendaparse.models.minute_links import in_item
from agendaparse.pipeline.checks.completeness.findings import unclaimed


def check_declarers(minutes: Minutes) -> Iterator[Diagnostic]:
    """Report the members who are named under declarations of interest for no reason that is known."""
    absent = [attendee.person.name for attendee in minutes.attendance if attendee.status in ("apologies", "absent")]
    for index, item in enumerate(minutes.items):
        if DECLARATIONS_TITLE.search(item.title or ""):
            explained = {word for text in (*absent, *_recorded(item)) for word in folded_words(text)}
            missed = dict.fromkeys(name for name in _members(item) if explained.isdisjoint(folded_words(name)[-1:]))
            if missed:
                found = len(item.declarations)
                what = f"an interest of {', '.join(missed)}"
                yield from in_item(index, [unclaimed("declaration-unclaimed", item, what, found + len(missed), found)])


def _recorded(item: MinuteItem) -> Iterator[str]:
    """The declarers, the interests, which may name a friend or a relative, and the movers."""
    for declaration in item.declarations:
        yield declaration.person.name if declaration.person else ""
        yield declaration.who or ""
        yield declaration.interest or ""
    yield from (person.name for motion in item.motions for person in (motion.proposer, motion.seconder) if person)


def _members(item: MinuteItem) -> Iterator[str]:
    """The members whom an item names, except in a reminder, a vote or a statement that they have no interest."""
    rows = (" – ".join(row) for table in item.tables for row in table.rows)
    is_nil = False
    for text in (*(paragraph.text for paragraph in item.paragraphs), *rows):
        if parse_side(text) is not None:
            continue
        for statement in find_statements(text):
            is_nil |= statement.denies_all
            if is_nil and statement.is_lead_in and not statement.mentions_interests:
                return  # other business follows, whose heading was not recognised
            is_other_business = is_nil and statement.force is Force.UNCLEAR and not statement.mentions_interests
            if statement.force not in (Force.NIL, Force.PROCEDURE) and not is_other_business:
                yield from (person.name for person in find_named(statement.text, ()) if person.office)
