"""Whether the words after "Clerk to" or "Cllr Ash will" are something to be done after the meeting."""

from __future__ import annotations

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.titles import ANY_CLLR

MAX_TASK_CHARS = 120  # that are read on each side of a verb

ADVERB = r"(?: (?: also | both | each | now | then | again | therefore | \b\p{Ll}{3,}(?<!p)ly ) \s )?"
"""An optional adverb with its space, as a verbose pattern. "Reply" and "supply" are verbs."""

_NOT_VERBS = """a all an and any both each every her him his if in it its me my of on one or our some that the their
    them these this those two us which whom you your date next council committee clerk staff"""
_NEGATIONS = "neither never no not only rather still"
_HEDGES = "always generally likely most normally often ordinarily possibly probably usually".split()
_STATES = """appreciate arrive be become benefit cease expect feel hope know like live lose love miss need prefer
    receive remain require resign retire stand stay step struggle succeed want welcome wish"""
_PROCEDURE = """abstain adjourn allow approve argue disagree echo endorse favour hear oppose preside propose recommend
    second substitute vote"""
_NO_TASKS = f"{_NOT_VERBS} {_NEGATIONS} {_STATES} {_PROCEDURE}".split()

_VERB = regex.compile(
    rf"""(?! (?:{regex.any_of(_HEDGES)}) \b ) (?>{ADVERB})
    (?! (?:{regex.any_of(_NO_TASKS)}) \b
      | (?: \p{{Ll}}{{3,}}ing | \p{{Ll}}+(?<![su])s ) \b           # nouns: "to planning", "to residents"
      | have \b (?! \s a \s (?:look|word|chat) | \s (?:it|them|the\s\w+) \s \w+ed \b )  # but "have it mended"
      | serve \b (?! \s (?:a\s)? notice )
      | (?:continue|act|carry\son) \s (?: as | to\s(?:be|serve) | in ) \b  # holding an office
      | sit \s [io]n \b | replace \s {ANY_CLLR} | leave \s the \s authority
    ) (?=\p{{Ll}})""",
    regex.VERBOSE,
)
_OPINION = regex.compile(  # after "would" only: "Clerk to object" is a task
    r"""(?: accept | agree | anticipate | back | caution | challenge | commend | concur | cost | dispute | doubt
          | emphasise | encourage | hate | hesitate | imagine | listen | note | object | question | refuse
          | regard | reject | resist | say | stress | suggest | think | urge | value | worry
          | advise \s (?: against | caution ) | ask \s that | go \s (?: along\swith | against | with\sthe )
          | (?: find | consider ) \s (?: it | this | the\s\w+ ) \s (?: to\sbe | hard | difficult | \w+[ai]ble ) ) \b""",
    regex.VERBOSE,
)
_IN_MEETING = regex.compile(
    rf"""(?: (?: withdraw | accept | amend | alter | move | put | take | incorporate | include
              | defer | introduce | follow | reword | speak \s (?:to|on|against) )
            \s (?: the | this | that | an? | his | her | their | both ) \s (?:\w+\s)?
            (?: motion | amendment | proposal | proposition | recommendation | vote | item | nomination ) s? \b
            (?! \s (?:to|on|onto|in|back) \s (?!the\s(?:vote|motion)) )      # not "put the item on the agenda"
      | (?: take | vacate ) \s the \s (?: chair | minutes ) | take \s (?: questions | minutes | no | items? | agenda )
      | (?: chair | open | close | address ) \s th(?:e|is) \s (?: meeting | committee | council | item )
      | (?: vary | change | alter ) \s the \s order
      | (?: leave | withdraw (?:\sfrom)? )
        (?: \s the \s (?: room | meeting | chamber | council ) | \s(?:and|at|during|early|for|when|while) | (?=\W*$) )
      | withdraw \s (?: it | this | his | her ) | suspend \s standing | join \s the \s meeting
      | (?: take | consider ) \s (?:\w+\s){{1,3}} (?: together | first ) | accept (?=:)
      | (?: answer | respond\sto ) \s (?:any\s)? questions (?! \s (?:in\swriting|by) )
      | (?: present | introduce ) \s the \s (?: report | application | item ) (?=\W*$)
      | sign \s (?:the\s)? minutes | declare | note (?! \s the \s date ) | sum\sup | reserve \s (?:his|her)
      | support (?! \s (?:the\sclerk|{ANY_CLLR}\.?\s\w+) \s (?:in|with) ) | address \s members
      | read \s (?: out | the\sfollowing ) | pay \s tribute
      | agree \s (?: that | to ) | move \s (?: approval | refusal | deferral | that )
      | speak \s (?: as | against | first | on\s(?:application|item) | in \s (?: favour | support | objection ) )
      | (?: bring | move ) \s (?:forward\s)? (?:agenda\s)? item \s \d+ (?!\sto) ) \b""",
    regex.IX,
)
_ANSWERS = regex.compile(  # "The Director was asked to explain the delay"
    r"""(?: explain | clarify | comment | describe | elaborate | expand | introduce | outline | present | summarise
          | advise \s (?: on | whether ) | give \s (?: his | her | their ) \s (?: views? | opinion )
          | confirm \s (?: if | that | how | wh\w+ ) ) \b""",
    regex.VERBOSE,
)
_AGREED = regex.compile(r"\b(?:agreed|resolved)\b", regex.IGNORECASE)
_LATER = regex.compile(r"\b(?:(?:next|future)\s(?:\w+\s)?meeting|in\swriting|with)\b")
_EARLIER = regex.compile(r"(?<!ed|made)\sat\sthe\s(?:last|previous)\smeeting")  # not "the bin discussed at"
_NOW = regex.compile(
    r"""\b (?: later \s (?:in|on) \s the \s (?:meeting|agenda) | under \s (?:agenda\s)? item | this\sevening | tonight
             | at \s this \s point (?=\W*$) | as \s (?:an?\s)? (?:urgent|late) \s (?:business|item) | open \s mind
             | (?:report|item|paper) \s as \s urgent | casting \s vote | (?:in|to|during) \s the \s (?:debate|vote)
             | (?:in|into|to|from) \s (?:his|her|the) \s (?:motion|amendment)   # "add a condition to her motion"
             | (?: applicant | objector | public | speaker ) s? \s to \s (?: speak | address ) ) \b""",
    regex.VERBOSE,
)


def is_task_at(sentence: str, start: int, form: str) -> bool:
    """Whether the words at an offset are a task, and not a wish, a refusal, a state or a step of the meeting.

    Args:
        sentence: The text.
        start: The offset after the form.
        form: Words such as "will". In a debate, "would" also introduces an opinion, and "was asked to" a question.
    """
    verb = _VERB.match(sentence, start)
    if verb is None or _IN_MEETING.match(sentence, verb.end()):
        return False
    task = sentence[verb.end() : verb.end() + MAX_TASK_CHARS]
    is_agreed = _AGREED.search(sentence, max(0, start - MAX_TASK_CHARS), start) is not None
    if form.endswith("would") and not is_agreed and _OPINION.match(task):
        return False
    is_request = form.endswith(("asked to", "requested to", "instructed to"))
    if is_request and _EARLIER.search(task):
        return False
    if is_request and _ANSWERS.match(task):
        return _LATER.search(task) is not None
    return _NOW.search(task) is None
