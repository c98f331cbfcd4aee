"""Complete a declaration from the minute of its business: "Having declared an interest, Cllr Ash left the room"."""

from collections.abc import Iterator

from agendaparse.grammar.attendance.declarations import find_statements
from agendaparse.grammar.names.known import find_same
from agendaparse.grammar.names.parse import PersonText
from agendaparse.grammar.text import contains_any
from agendaparse.models import Declaration, MinuteItem, Minutes
from agendaparse.models.lists import RecordTuple

_REASONS = ("interest", "declar", "this item", "this application")  # without one, the member may have gone home
_VERBS = ("left", "withdrew", "remained", "stayed")


def with_later_withdrawals(minutes: Minutes) -> Minutes:
    """Fill in `withdrew` where it is minuted under the item concerned, and cite that paragraph too."""
    if all(declaration.withdrew is not None for item in minutes.items for declaration in item.declarations):
        return minutes
    completed = dict(pair for item in minutes.items for pair in _completed(minutes, item))
    items = (
        item.model_copy(
            update={
                "declarations": RecordTuple(
                    completed.get(declaration, declaration) for declaration in item.declarations
                )
            }
        )
        for item in minutes.items
    )
    return minutes.model_copy(update={"items": RecordTuple(items)}) if completed else minutes


def _completed(minutes: Minutes, item: MinuteItem) -> Iterator[tuple[Declaration, Declaration]]:
    """Each declaration in this item alone whose member it says left or stayed, and a copy that records it."""
    movements = [
        (statement.subject.people, statement.details.withdrew, paragraph)
        for paragraph in item.paragraphs
        if contains_any(paragraph.text, _VERBS) and contains_any(paragraph.text, _REASONS)
        for statement in find_statements(paragraph.text)
        if statement.subject and statement.details.withdrew is not None and contains_any(statement.text, _REASONS)
    ]
    if not movements:
        return
    for declaration in minutes.declarations_for(item):
        if (
            declaration.person is None
            or declaration.withdrew is not None
            or len(declaration.items) > 1
            or declaration in item.declarations
        ):
            continue
        for people, withdrew, paragraph in movements:
            if find_same(PersonText(declaration.person.name), people) is not None:
                pages = {cited.page for cited in declaration.where}
                where = (*declaration.where, *(cited for cited in paragraph.where if cited.page not in pages))
                yield declaration, declaration.model_copy(update={"withdrew": withdrew, "where": where})
