"""Who is in the chair at each point of a meeting, and so whom the minutes mean by "the Chairman"."""

from collections.abc import Sequence
from dataclasses import replace

from agendaparse.extractors.minutes.outline import OutlineItem
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.declarations import has_formal_declaration
from agendaparse.grammar.debates.chair_changes import CHANGE_OF_CHAIR, ELECTION_TITLE
from agendaparse.grammar.debates.move_cues import find_move_cues
from agendaparse.grammar.debates.movers import person_at, subject_at
from agendaparse.grammar.denials import is_denied
from agendaparse.grammar.names.known import find_same
from agendaparse.grammar.names.parse import PersonText

_ELECTED = regex.compile(
    r"""
    \b (?:be|was|is) \s
    (?: \w{2,20}ly \s | hereby \s | declared \s ){0,2}
    (?:re-?)? (?:elect|appoint)ed \b  # "be appointed", "was declared duly re-elected"
    """,
    regex.VERBOSE,
)
_DECIDED = regex.compile(r"\b(?:resolved|agreed|(?<!not\s)carried|unanimous\w*|all\sin\sfavour)\b", regex.IX)
_AGAIN = regex.compile(r"\bre-?(?:elect|appoint)", regex.IX)
_FOR_ONE_ITEM = regex.compile(
    r"\b(?:for|during|chaired)\s(?:this|the\s(?:duration|consideration))\b(?!\smeeting)", regex.IX
)


class Presiding:
    """Follows the chair through the items of a meeting, in printed order."""

    def __init__(self, attending: Sequence[PersonText]) -> None:
        """Start with the chair whom the attendance list marks."""
        self._in_office = attending  # with the roles to which they were elected
        self._now = attending  # with whoever presides as the chair

    def through(self, item: OutlineItem) -> dict[int, Sequence[PersonText]]:
        """Return the attendees with their roles, by the index of the block of an item from which these hold."""
        changes = {0: self._now}
        title = ELECTION_TITLE.search(item.title or "")
        is_election = title is not None and not (title["vice"] or title["leader"])
        for index, block in enumerate(item.body):
            text = block.text
            if is_election and (elected := self._elected(text)) is not None:
                at = find_same(elected, self._in_office)
                is_election = False
                if at is not None and self._in_office[at].role == "chair" and not _AGAIN.search(text):
                    changes[0] = _with_chair(self._in_office, None)  # the list does not say who the retiring chair is
                self._in_office = self._now = changes[index + 1] = _with_chair(self._in_office, elected)
            if "chair" not in text.lower():
                continue
            for change in CHANGE_OF_CHAIR.finditer(text):
                if (now := self._after(change, changes[max(changes)])) is not None:
                    is_after_motion = any(cue.start < change.start() for cue in find_move_cues(text))
                    # An interest is declared by the chair who gives way.
                    changes[index + 1 if is_after_motion or has_formal_declaration(text) else index] = now
                    self._now = self._now if change["vacated"] or _FOR_ONE_ITEM.search(text) else now
        return changes

    def _after(self, change: regex.Match[str], before: Sequence[PersonText]) -> list[PersonText] | None:
        """Return the attendees after a change of chair; None if the words change nothing."""
        text = change.string
        if change["before_name"]:
            person = person_at(text, change.end(), self._in_office)
        else:
            person = subject_at(text, change.start(), self._in_office)
        if person is None or is_denied(text, change.start()):
            return None
        if not change["vacated"]:
            return _with_chair(self._in_office, person)
        at = find_same(person, before)
        return _with_chair(self._in_office, None) if at is not None and before[at].role == "chair" else None

    def _elected(self, text: str) -> PersonText | None:
        """Return who is elected. A motion that somebody be elected may yet be lost."""
        for match in _ELECTED.finditer(text):
            is_decided = not match.group().startswith("be") or _DECIDED.search(text) is not None
            if is_decided and (person := subject_at(text, match.start(), self._in_office)) is not None:
                return person
        return None


def _with_chair(attending: Sequence[PersonText], chair: PersonText | None) -> list[PersonText]:
    """Return the attendees with one as the chair; none is if that person is unknown."""
    at = None if chair is None else find_same(chair, attending)
    people = [replace(person, role=None, position=None) if person.role == "chair" else person for person in attending]
    return [replace(attending[index], role="chair") if index == at else person for index, person in enumerate(people)]
