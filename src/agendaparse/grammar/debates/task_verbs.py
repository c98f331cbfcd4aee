"""Whether the words after "Clerk to" or "Cllr Ash will" are something to be done after the meeting."""

from __future__ import annotations

from agendaparse.grammar import lazy_regex as regex

MAX_TASK_CHARS = 120  # in which a time is looked for

ADVERB = r"(?: (?: also | both | each | now | then | again | therefore | \b\p{Ll}{3,}(?<!p)ly ) \s )?"
"""An optional adverb with its space, as a verbose pattern. "Reply" and "supply" are verbs."""

_NOT_VERBS = """a all an and any both each every her him his if in it its me my of on one or our some that the their
    them these this those two us which whom you your date next council committee clerk staff"""
_NEGATIONS = "neither never no not only rather still"
_HEDGES = "always generally likely most normally often ordinarily possibly probably usually".split()
_STATES = """appreciate be become benefit cease expect feel hope know like lose love miss need prefer receive remain
    require resign retire serve stand stay step want welcome wish"""
_PROCEDURE = """abstain adjourn allow approve argue disagree echo endorse favour oppose preside propose recommend second
    substitute suggest support urge vote"""
_NO_TASKS = f"{_NOT_VERBS} {_NEGATIONS} {_STATES} {_PROCEDURE}".split()

_VERB = regex.compile(
    rf"""(?! (?:{regex.any_of(_HEDGES)}) \b ) (?>{ADVERB})
    (?! (?:{regex.any_of(_NO_TASKS)}) \b
      | (?: \p{{Ll}}{{3,}}ing | \p{{Ll}}+(?<![su])s ) \b           # nouns: "to planning", "to residents"
      | have \b (?! \s a \s (?:look|word|chat) )
      | (?:continue|act|carry\son) \s (?: as | to\s(?:be|serve) | in ) \b  # holding an office
    ) (?=\p{{Ll}})""",
    regex.VERBOSE,
)
_IN_MEETING = regex.compile(
    r"""(?: (?: withdraw | accept | amend | alter | move | put | take | incorporate | include
              | defer | introduce | speak \s (?:to|on|against) )
            \s (?: the | this | that | an? | his | her | their | both ) \s (?:\w+\s)?
            (?: motion | amendment | proposal | proposition | recommendation | vote | item | nomination ) s? \b
            (?! \s (?:to|on|onto|in|back) \s (?!the\s(?:vote|motion)) )      # not "put the item on the agenda"
      | (?: take | vacate ) \s the \s (?: chair | minutes ) | take \s (?: questions | minutes | no | items? | agenda )
      | (?: chair | open | close | address ) \s th(?:e|is) \s (?: meeting | committee | council | item )
      | (?: vary | change | alter ) \s the \s order
      | (?: leave | withdraw (?:\sfrom)? )
        (?: \s the \s (?: room | meeting | chamber | council ) | \s(?:and|at|during|early|for|when|while) | (?=\W*$) )
      | sign \s (?:the\s)? minutes | declare | note | sum\sup | reserve \s (?:his|her)
      | agree \s (?: that | to | with ) | move \s (?: approval | refusal | deferral | that )
      | speak \s (?: as | against | first | in \s (?: favour | support | objection ) )
      | (?: bring | move ) \s (?:forward\s)? (?:agenda\s)? item \s \d+ (?!\sto) ) \b""",
    regex.IX,
)
_ANSWERS = regex.compile(  # "The Director was asked to explain the delay"
    r"""(?: explain | clarify | comment | describe | elaborate | expand | introduce | outline | present | summarise
          | confirm \s (?: if | that | how | wh\w+ ) ) \b""",
    regex.VERBOSE,
)
_LATER = regex.compile(r"\b(?:(?:next|future)\s(?:\w+\s)?meeting|in\swriting|with)\b")
_EARLIER = regex.compile(r"(?<!ed|made)\sat\sthe\s(?:last|previous)\smeeting")  # not "the bin discussed at"
_NOW = regex.compile(
    r"""\b (?: later \s (?:in|on) \s the \s (?:meeting|agenda) | under \s (?:agenda\s)? item | this\sevening | tonight
             | as \s urgent \s business | open \s mind
             | (?:in|into|to|from) \s (?:his|her|the) \s (?:motion|amendment)   # "add a condition to her motion"
             | (?: applicant | objector | public | speaker ) s? \s to \s (?: speak | address ) ) \b""",
    regex.VERBOSE,
)


def is_task_at(sentence: str, start: int, *, is_request: bool) -> bool:
    """Whether the words at an offset are a task, and not a wish, a refusal, a state or a step of the meeting.

    Args:
        sentence: The text.
        start: The offset after a form such as "will".
        is_request: Whether the form is like "was asked to", which also introduces a question in a debate.
    """
    verb = _VERB.match(sentence, start)
    if verb is None or _IN_MEETING.match(sentence, verb.end()):
        return False
    task = sentence[verb.end() : verb.end() + MAX_TASK_CHARS]
    if is_request and _EARLIER.search(task):
        return False
    if is_request and _ANSWERS.match(task):
        return _LATER.search(task) is not None
    return _NOW.search(task) is None
