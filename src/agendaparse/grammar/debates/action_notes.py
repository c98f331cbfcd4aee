"""Actions without a label: a note such as "Clerk to write", or the owner's initials after a paragraph."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.action_deadlines import deadline_in
from agendaparse.grammar.debates.action_owners import is_certain_owner, is_owner, split_owners
from agendaparse.grammar.debates.action_tables import reviews_earlier_actions
from agendaparse.grammar.debates.actions import ActionText, assigns_task, attends, is_done
from agendaparse.grammar.debates.decision_sentences import statements
from agendaparse.grammar.names.known import find_known
from agendaparse.grammar.names.parse import PersonText
from agendaparse.grammar.names.titles import ANY_CLLR, CHAIR, CLLRS
from agendaparse.grammar.names.words import HONORARY

_MAY_HAVE_NOTE = regex.compile(r"(?:\b\p{Lu}[\p{L}'’]*+|clerk)\sto\s\p{Ll}")
_NOTE = regex.compile(
    r"""
    (?: ^ | (?<=[;:]\s|\s[-–—]\s) )
    (?P<owner> \p{Lu}[^;:–—]{1,60}? ) \sto\s
    (?P<verb> \p{Ll}[\p{Ll}-]++ ) (?<!\p{Ll}{4}ing)          # not "Cllr Ash Fare to meeting"
    """,
    regex.VERBOSE,
)
_NOT_A_TASK = frozenset("a an all be her his its remain stay continue replace serve the their".split())
"""Words after "to" in "Clerk to the Council", "Chair to be elected" and "Cllr Ash to remain on the panel"."""
_REFERS_BACK = regex.compile(
    r"""
      (?:\s(?:up|back|accordingly|further))?\W*+$                  # Clerk to follow up.
    | (?:\s\p{Ll}++){0,2}\s(?:this|these|it|them|him)\b           # Clerk to check on this
    | \s(?:to|with)(?:\s\p{Lu}[\p{L}.]*+,?){1,4}\W*+$               # Clerk to report to Highways.
    """,
    regex.VERBOSE,
)
_OWN_POST = regex.compile(
    rf"""(?:the\s)? (?:(?:parish|town|deputy|assistant|vice)[\s-])? (?:clerk|rfo|{HONORARY}|{CHAIR})
    | all(?:\s(?:{CLLRS}|members))?""",
    regex.IX,
)
_COUNCILLOR = regex.compile(rf"(?i:{ANY_CLLR})\.?\s\p{{Lu}}")
_OWNERS_LAST = regex.compile(r"(?r)(?<=[.!?)]\s)\p{Lu}\p{L}{1,7}(?:\s?[/,&]\s?\p{Lu}\p{L}{1,7}){0,5}$")


def notes_in(paragraph: str, attending: Sequence[PersonText]) -> Iterator[ActionText]:
    """Yield each sentence or clause that has no main verb and gives a task to a member or officer."""
    if " to " not in paragraph or _MAY_HAVE_NOTE.search(paragraph) is None:
        return
    context = 0  # where the text starts that a note such as "Clerk to chase" refers to
    for start, sentence in statements(paragraph):
        following = start
        for match in _NOTE.finditer(sentence, overlapped=True):
            if reviews_earlier_actions(sentence[: match.start()]):
                return
            task = sentence[match.start() :].strip()
            if match["verb"] not in _NOT_A_TASK and _take_part(match["owner"], attending) and not is_done(task):
                if _REFERS_BACK.match(sentence, match.end()):
                    task = paragraph[start if match.start() else context : start + len(sentence)].strip()
                yield ActionText(task, match["owner"], deadline_in(sentence[match.start() :]), task)
                following = start + len(sentence)
                break
        context = following


def closing_owner(paragraph: str, margin: str | None, attending: Sequence[PersonText]) -> ActionText | None:
    """Read a paragraph whose last sentence is followed by its owners: "The gate is broken. AA/BE".

    They may also be the author or the next speaker. So either they are the text at the right `margin` of the last
    line, or the paragraph gives them a task.
    """
    match = _OWNERS_LAST.match(paragraph)
    if match is None:
        return None
    owners, task = match.group(), paragraph[: match.start()].rstrip()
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
