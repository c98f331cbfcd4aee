"""Find the words of a decision that its record does not have: in a motion, or in the text of the minute."""

from collections.abc import Iterable, Iterator
from itertools import takewhile

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.decisions.kinds import decision_kind
from agendaparse.grammar.sentences import last_sentence
from agendaparse.matching.verdicts.records import MinutedItem, MinutedText
from agendaparse.matching.verdicts.references import DECISION_MAKER, is_about_this_meeting

_ADOPTS_QUESTION = regex.compile(
    r"""(?ix) (?: to\ | that\ )?
    (?: (?: adopt | approve | agree )\ the\ (motion|amendment) | the\ (motion|amendment)\ be\ (?: adopted | approved ) )
    \W*"""
)
_ANNOUNCES_DECISION = regex.compile(
    rf"""(?ix) (?<! \b (?: not | no | the | recommend\w* | seek\w* | sought | invit\w* ) \ (?:that\ [^.]{{1,40}})? )
      \b (?: agreed | approved | resolved | decided | determined | endorsed | adopted | accepted ) \b
      (?! \ not \b | \ against ) [^.:]{{0,80}}? (?: : | \b that $ ) [\s–-]*   # "She approved the proposals:"
    | ^ (?:the\ )? (?: decisions? | outcome ) \ ? (?: : | $ ) [\s–-]*
    | \b {DECISION_MAKER} \ (?= (?: agreed | approved | resolved | decided ) \b )"""
)
_ENDS_DECISION = regex.compile(r"(?i)\W*(?:reasons?|alternatives?|(?:other )?options)\b")


def in_full(decision: MinutedText, motions: Iterable[MinutedText]) -> MinutedText:
    """Return the motion that a decision such as "to adopt the amendment" stands for, or else the decision."""
    if found := _ADOPTS_QUESTION.fullmatch(decision.text):
        is_amendment = (found[1] or found[2]).lower() == "amendment"
        carried = [own for own in motions if own.outcome == "carried" and (own.kind == "amendment") == is_amendment]
        if len(carried) == 1:
            return carried[0]._replace(kind=decision.kind, has_cue=decision.has_cue)
    return decision


def unread_decisions(item: MinutedItem) -> Iterator[MinutedText]:
    """Yield what follows words such as "The Mayor agreed that:", if no decision with a cue was read and none lost.

    Without such words, a clause in a minute may only be the clerk's copy of the report.
    """
    if any(decision.has_cue for decision in item.decisions) or any(own.outcome == "lost" for own in item.motions):
        return
    for minute in item.minutes:
        lines = minute.text.splitlines()
        for index, line in enumerate(lines):
            found = None if _ENDS_DECISION.match(line) else _ANNOUNCES_DECISION.search(line)
            cue = last_sentence(line[: found.end()]) if found else ""
            if found and is_about_this_meeting(cue, item.names):
                below = takewhile(lambda text: not _ENDS_DECISION.match(text), lines[index + 1 :])
                for text in [rest] if (rest := line[found.end() :]) else below:
                    yield MinutedText(minute.source, text, decision_kind(cue))
                if not rest:
                    break
