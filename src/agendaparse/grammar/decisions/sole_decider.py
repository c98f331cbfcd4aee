"""The member or officer who holds a meeting alone, in order to take decisions.

Elsewhere, "The Cabinet Member agreed to close the pier" is one person's undertaking. Here it is the meeting's decision,
so the sentence is judged as if it read "The meeting agreed to close the pier".
"""

from collections.abc import Sequence
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.nouns import COMMITTEE_NOUNS
from agendaparse.grammar.names.known import find_known
from agendaparse.grammar.names.person import PersonText, find_people, same_person
from agendaparse.grammar.names.titles import CABINET_MEMBER, CLLR, RANK
from agendaparse.grammar.text import contains_any, folded_words

_POST = rf"""(?i:
    (?:{RANK}\s)? (?: {CABINET_MEMBER} | (?:executive|lead)\s{CLLR} | leader | mayor | chief\sexecutive | director )
)"""
_SESSION = r"(?: (?:delegated\s)? (?:decisions?|signing) (?:[\s-]making)? (?:\s(?:session|day|meeting))? )"
_REMIT_BEFORE_POST = rf"""(?-i:
    (?! The\b | Shadow | Opposition | Former | Previous )
    \p{{Lu}}[\w'’-]*+ (?: ,?\s(?:and\s|&\s)? \p{{Lu}}[\w'’-]*+ ){{0,5}}?
) (?= \s (?i:{CABINET_MEMBER}) )"""
_MEETING_NAME = regex.compile(
    rf"""
    (?: individual\s | {_SESSION} (?: \s?[-–:] | \sby | \sof ) \s (?:the\s)? )?   # "Decision Session -"
    (?: (?P<remit>{_REMIT_BEFORE_POST}) \s (?=.*\b(?:session|day|meeting)$) )??   # not "Recent ... Decisions"
    (?P<post>{_POST}) (?:['’]s)?                                                  # "Cabinet Member"
    (?: \s(?:for|of)\s (?P<remit>.{{3,80}}?) )?                                   # "for Harbours"
    (?: [\s:–-]{{1,3}} {_SESSION} )?                                              # "Decision Day"
    """,
    regex.IX,
)
# "The Cabinet Member for Roads and Parks", "the Roads Portfolio Holder", "Cllr Ash, Leader",
# but not "the Leader's report".
_POST_IN_SENTENCE = regex.compile(
    rf"""
    (?: ^ | \b[Tt]he\s | (?<=,\s) ) (?: (?<=[Tt]he\s) (?P<remit>{_REMIT_BEFORE_POST}) \s )??
    (?P<post>{_POST}) (?![\w'’])
    (?: \s(?:for|of)\s(?:the\s)?
        (?P<remit> \p{{Lu}}[\w'’-]*+ (?: ,?\s(?:and\s|&\s)? \p{{Lu}}\p{{Ll}}[\w'’-]*+ ){{0,9}} ) )?
    """,
    regex.VERBOSE,
)
_THE_MEETING = "the meeting"


class SoleDecider(NamedTuple):
    """Who takes the decisions of a meeting.

    Attributes:
        post: The post that the meeting is named after, in lower case: "cabinet member".
        remit: What that post is for, such as "Harbours"; empty if the name does not say.
        holder: The person in that post, if the attendance shows who it is.
    """

    post: str
    remit: str
    holder: PersonText | None = None

    def as_meeting(self, sentence: str) -> str:
        """Return a sentence with "the meeting" in place of this person's name and post."""
        if self.holder is not None:
            for person in reversed(find_known(sentence, [self.holder], find_people(sentence))):
                if same_person(person, self.holder):
                    sentence = sentence[: person.start] + _THE_MEETING + sentence[person.end :]
        sentence = _POST_IN_SENTENCE.sub(lambda post: _THE_MEETING if self._is_own(post) else post[0], sentence)
        return sentence.replace(f"{_THE_MEETING}, {_THE_MEETING},", _THE_MEETING)  # "The Leader, Cllr Ash,"

    def is_post_of(self, person: PersonText) -> bool:
        """Whether the attendance lists a person with this post."""
        post = _POST_IN_SENTENCE.match(person.position or "")
        return post is not None and self._is_own(post)

    def _is_own(self, mention: regex.Match[str]) -> bool:
        """Whether a post is this one, and not that of a colleague with another remit."""
        if mention["post"].lower() != self.post:
            return False
        remit = set(folded_words(mention["remit"] or "")) - {"and"}
        if self.remit:
            return remit.issubset(folded_words(self.remit))
        return self.post != "leader" or remit <= {"council"}  # not "the Leader of the Opposition"


def is_decision_session(line: str) -> bool:
    """Return whether a line names a meeting, and not only a post: "Deputy Leader Decision Session"."""
    names_session = contains_any(line.lower(), ("decisions", "session", "decision day", "decision meeting"))
    return names_session and _MEETING_NAME.fullmatch(line) is not None


def find_sole_decider(
    meeting_name: str, attendees: Sequence[PersonText], members: Sequence[PersonText]
) -> SoleDecider | None:
    """Return who decides at a meeting that is named after one post, or None for any other meeting.

    Args:
        meeting_name: "Cabinet Member for Harbours", "Leader's Decision Session".
        attendees: Everybody in the attendance.
        members: Those who are listed as present. If there is only one, the post need not be printed beside the name.
    """
    name = _MEETING_NAME.fullmatch(meeting_name)
    if name is None or meeting_name.split()[-1].lower() in COMMITTEE_NOUNS:  # "... for Harbours Advisory Panel"
        return None
    decider = SoleDecider(name["post"].lower(), name["remit"] or "")
    holders = [person for person in attendees if decider.is_post_of(person)] or members
    return decider._replace(holder=holders[0]) if len(holders) == 1 else decider
