"""The initials of owners that are printed after a paragraph, in place of a column of actions."""

from collections.abc import Sequence

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.actions.cued_actions import ActionText, assigns_task, attends
from agendaparse.grammar.actions.owners import OWN_POST, is_certain_owner, is_owner, split_owners
from agendaparse.grammar.names.known import find_known
from agendaparse.grammar.names.parse import PersonText
from agendaparse.grammar.names.titles import ANY_CLLR, CLLRS, SHORT_TITLE

_OWN_POST = regex.compile(rf"{OWN_POST} | all(?:\s(?:{CLLRS}|members))?", regex.IX)
_COUNCILLOR = regex.compile(rf"(?i:{ANY_CLLR})\.?\s\p{{Lu}}")
_OWNERS_LAST = regex.compile(
    rf"""(?r) (?<=[.!?)]\s) (?<!\b(?:\p{{Lu}}|{SHORT_TITLE})\.\s)      # after a sentence, not within "Cllr. A. Ash"
    \p{{Lu}}\p{{L}}{{1,7}} (?:\s?[/,&]\s?\p{{Lu}}\p{{L}}{{1,7}}){{0,5}} $    # Clerk; AA/BE
    """,
    regex.VERBOSE,
)


def closing_owner(paragraph: str, margin: str | None, attending: Sequence[PersonText]) -> ActionText | None:
    """Read a paragraph whose last sentence is followed by its owners: "The gate is broken. AA/BE".

    They may also be the author or the next speaker. So either they are the text at the right `margin` of the last
    line, or the paragraph gives them a task.
    """
    match = _OWNERS_LAST.match(paragraph)
    if match is None:
        return None
    owners = match.group()
    task = paragraph[: match.start()].rstrip()
    if owners == margin:
        is_action = is_certain_owner(owners)
    else:
        is_action = _take_part(owners, attending) and any(assigns_task(task, name) for name in split_owners(owners))
    return ActionText(task, owners) if is_action else None


def _take_part(owners: str, attending: Sequence[PersonText]) -> bool:
    """Whether a text only names the body's own officers and members. What others are to do is news."""
    names = split_owners(owners)
    return bool(names) and all(_takes_part(name, attending) for name in names)


def _takes_part(name: str, attending: Sequence[PersonText]) -> bool:
    if _OWN_POST.fullmatch(name):
        return True
    if _COUNCILLOR.match(name):
        return is_certain_owner(name)
    if name.isupper():
        return any(person.raw == name for person in find_known(name, attending))
    return name.istitle() and is_owner(name) and attends(name, attending)
