"""Whether the words after "Clerk to" or "Cllr Ash will" are something to be done after the meeting."""

from __future__ import annotations

from typing import TYPE_CHECKING

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.nouns import MEETING_NOUN
from agendaparse.grammar.names.titles import ANY_CLLR
from agendaparse.grammar.names.words import STAFF_POST

if TYPE_CHECKING:
    from agendaparse.grammar.actions.task_forms import Form

MAX_TASK_CHARS = 120  # that are read on each side of a verb
MAX_REPLY_CHARS = 1000  # that are read of the sentence after a request, so that many requests take linear time

ADVERB = r"(?: (?: also | both | each | now | then | again | therefore | \b\p{Ll}{3,}(?<!p)ly ) \s )?"
"""An optional adverb with its space, as a verbose pattern. "Reply" and "supply" are verbs."""

PAST_VERB = r"""(?: \p{Ll}{2,}ed (?<!feed|need|proceed|speed) | was | were | had | did | could | brought | came | drew
    | felt | gave | heard | held | left | made | met | said | saw | sent | spoke | thought | told | took | understood
    | undertook | went | wrote | set(?=\sout) ) \b"""
"""A verb in the past tense, as a verbose pattern."""

SAID = "(?:added|advised|clarified|confirmed|explained|indicated|informed|replied|reported|responded|said|stated)"
"""A verb that reports what somebody said."""

_NOT_VERBS = """a all an and any both each every her him his if in it its me my of on one or our some that the their
    them these this those two us which whom you your date next council committee clerk staff"""
_LINKING_WORDS = """about across after against along are as at because before between but by can could during for from
    has into is may might must once over shall should subject through to under until upon via when where whether while
    who whose will with within would"""
_NEGATIONS = "neither never no not only rather still"
_HEDGES = "always generally likely most normally often ordinarily possibly probably usually".split()
_STATES = """appreciate arrive be become benefit cease deserve expect feel hope know like live lose love miss need
    prefer receive remain require resign retire stand stay step struggle succeed want welcome wish"""
_PROCEDURE = """abstain adjourn allow approve argue disagree echo endorse favour hear oppose preside propose recommend
    second substitute vote"""
_NO_TASKS = f"{_NOT_VERBS} {_LINKING_WORDS} {_NEGATIONS} {_STATES} {_PROCEDURE}".split()

_VERB = regex.compile(
    rf"""(?! (?:{regex.any_of(_HEDGES)}) \b ) (?>{ADVERB})
    (?! (?:{regex.any_of(_NO_TASKS)}) \b
      | (?:continue|look) \s to \s (?: oppose | support ) \b       # a stance
      | (?: \p{{Ll}}{{3,}}ing | \p{{Ll}}+(?<![su])s ) \b           # nouns: "to planning", "to residents"
      | have \b (?! \s a \s (?:look|word|chat) | \s (?:it|them|the\s\w+) \s \w+ed \b )  # but "have it mended"
      | serve \b (?! \s (?:a\s)? notice )
      | (?:continue|act|carry\son) \s (?: as | to\s(?:be|serve) | in ) \b  # holding an office
      | take \s (?:on|up) \s the \s post \b | (?:ful)?fill? \s th(?:e|is) \s (?:\w+\s)? role \b
      | sit \s [io]n \b | replace \s {ANY_CLLR} | leave \s the \s authority
    ) (?=\p{{Ll}})""",
    regex.VERBOSE,
)
_SUBJUNCTIVE = regex.compile(
    rf"""(?>{ADVERB}) (?! (?!set\b) {PAST_VERB} | be\b | \w+ation | annual | decision | (?:report|update)\sand\sthe )
    (?! (?: adopt | agree | authorise | chair | delegate | represent | sign ) s? \b )  # these decide or appoint
    (?! joins? \s the \s (?:\p{{Lu}}\w+\s){{0,4}} {MEETING_NOUN} )
    (?! works? \s (?:\w+\s)? (?:hard|well) \b | do(?:es)? \s an? \s \w+ \s job )       # these praise
    (?: \p{{Ll}}++ \s (?:the|an?) \s | (?: check | ensure | look ) s? \s               # plainly verbs
      | (?! (?: (?! (?:and|that|to|if|how|wh\w+|so|as\ssoon|once) \b ) [\w'’/-]++ \s ){{1,12}}
            (?: be | is | are | was | were ) \b )                  # a noun: "that the Officer report be noted"
        \p{{Ll}}[\p{{Ll}}-]++ (?! \sof\b | [\d@_] | \.\w ) )  # nor an email or web address
    """,
    regex.VERBOSE,
)
_THIRD_PERSON = regex.compile(rf"^{ADVERB} \p{{Ll}}+ [^aisu\W] \K s \b", regex.VERBOSE)  # the ending of "writes"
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
      | (?: answer | respond\sto ) \s (?: (?:any\s)? questions | any\squeries ) (?! \s (?:in\swriting|by) )
      | take \s (?:\w+\s){{1,2}} as \s read | withdraw \s the \s (?: comment | remark ) s?
      | highlight \s (?:\w+\s){{0,3}} points
      | (?: present | introduce ) \s the \s (?: report | application | item ) (?=\W*$)
      | sign \s (?:the\s)? minutes | declare | note (?! \s the \s date ) | sum\sup | reserve \s (?:his|her)
      | support (?! \s (?:the\sclerk|{ANY_CLLR}\.?\s\w+) \s (?:in|with) ) | address \s members
      | sign \s (?:\w+\s){{1,2}} as \s a \s (?:true|correct) | join \s (?:with\s)? (?:him|her) \s in
      | (?: conduct | take | call ) \s (?:a|the) \s (?:\w+\s)? (?: vote | roll )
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
_SPEAKS = regex.compile(  # "The Chair asked the Director to respond"
    rf"""(?: advise | answer | brief | confirm | detail | highlight | read | repeat | show
          | speak (?! \s to \s (?! (?:the|this|his|her) \s (?:report|item|paper) ) )
          | (?: respond | reply ) (?!\s(?:direct|by)) | set\sout | say | tell | conclude | apologise
          | (?: lead | start ) (?! \s (?:work|an?\s(?!minute)) )
          | announce | define | indicate | justify | point\sout | state | keep\sto | sit\sdown
          | (?: continue | proceed ) (?=\W*$) | address \s (?:\w+\s)? (?: point | question ) s?
          | (?: display | return\sto ) \s (?:\w+\s){{0,2}} (?: photograph | plan | slide ) s?
          | (?: update | remind | inform ) \s (?:the\s)? (?i: members | {MEETING_NOUN} | meeting )
          | (?: go | run | talk | take | walk ) \s (?:\w+\s){{0,2}} through
          | (?: give | provide | deliver | make ) \s (?:\w+\s){{0,3}}
            (?: update | overview | summary | presentation | introduction | clarification | explanation | advice
              | assurances? | reasons? )
          | (?: give | deliver | put | ask ) \s (?: his | her | their ) ) \b""",
    regex.VERBOSE,
)
_AGREED = regex.compile(r"\b(?:agreed|resolved)\b", regex.IGNORECASE)
# Signs that a task is done after the meeting: "at the next meeting", "within two weeks", "in writing",
# "once it arrives", "raise it with Highways". Not "once again", "problems with parking" or "with regard to".
_LATER = regex.compile(
    r"""\b (?: next \s (?:\w+\s)? meeting | (?: future | further ) \s (?:\w+\s)? (?: meeting | report ) s?
             | (?:to|for) \s (?:the|its) \s \p{Lu}\w+ \s meeting | (?:after|outside(?:\sof)?) \s the \s meeting
             | (?:with)?in \s (?:\w+\s){1,2} (?:days|weeks|months) | in\sdue\scourse | once (?!\s(?:again|more))
             | in\swriting | written | by\se-?mail
             | (?<! (?:issues?|position|problems?|progress) \s ) with (?!\s(?:an?|regard)\s) ) \b""",
    regex.VERBOSE,
)
_ASKS_FOR_FACTS = regex.compile(r"(?:give|identify|list|provide)\s(?!an?\s(?:\w+\s)?(?:briefing|copy|note|report))")
_REPLY = regex.compile(  # "The Director replied that", "In response", "Members were informed that"
    rf"In \s (?:response|reply) (?!\sto) | (?P<speaker> (?:\S++\s){{1,10}}? ) (?!added) (?P<verb>{SAID}) \s",
    regex.VERBOSE,
)
_OFFICER = regex.compile(rf"{STAFF_POST}|Head\sof")
_ANSWERER = regex.compile(rf"^(?:He|She|They)\s|\s(?:was|were)\s$|{_OFFICER.pattern}")
_PROMISE = regex.compile(r"\b(?:will|would|could|agreed|undertook|offered|happy)\b")
_REFUSAL = regex.compile(  # "replied | that this would not be possible"
    r"(?:.* and )?(?:that )?(?:s?he|it|this|they) \w+ "
    r"(?:not (?:be )?(?:able|done|feasible|possible)|unable)\b(?!.* (?:before|but|until) )"
)
_ACCEPTS = regex.compile(r"(?:This was|S?[Hh]e|The (?P<post>\p{Lu}\w+(?: \p{Lu}\w+)*)) agreed(?: to do (?:so|this))?\.")
_EARLIER = regex.compile(r"(?<!ed|made)\sat\sthe\s(?:last|previous)\smeeting")  # not "the bin discussed at"
_WITHOUT_OBJECT = regex.compile(
    r"""\w+ (?: \s (?: at | back | into | out | up ) )?
    (?: \s (?: it | so | this | that | them | the\s(?:issue|matter) ) (?: \s (?:further|up) )?
        (?: \s with (?: \s (?!and\b) [\w'’]++ )+ )? )?
    (?: \W*$ | ,? \s and \s (?: the \s | (?:come|report) \s back ) )""",
    regex.VERBOSE,
)
_ONLY_ADDRESSEE = regex.compile(
    r"""(?: approach | ask | chase (?:\sup)? | contact | e-?mail | inform | notify | (?:tele)?phone | ring | tell
          | \w+ (?: \s (?: it | this | the\smatter ) )? (?:\sup)? \s (?: to | with ) )   # "raise this with"
    (?:\sthe)? (?: (?: \s \p{Lu}[\w'’&-]*+ )++ | (?: \s \p{Ll}++ ){1,2} )
    (?: \s again | \s about \s (?:it|this) )? \W*""",
    regex.VERBOSE,
)
_NOW = regex.compile(
    r"""\b (?: later \s (?:in|on) \s the \s (?:meeting|agenda) | under \s (?:agenda\s)? item | this\sevening | tonight
             | at \s this \s point (?=\W*$) | as \s (?:an?\s)? (?:urgent|late) \s (?:business|item) | open \s mind
             | (?:report|item|paper) \s as \s urgent | casting \s vote | (?:in|to|during) \s the \s (?:debate|vote)
             | (?:in|into|to|from) \s (?:his|her|the) \s (?:motion|amendment)   # "add a condition to her motion"
             | (?: applicant | objector | public | speaker ) s? \s to \s (?: speak | address ) ) \b""",
    regex.VERBOSE,
)


def is_task_after(form: Form, sentence: str) -> bool:
    """Whether the words after a form are a task, and not a wish, a refusal, a state or a step of the meeting.

    In a debate, "would" also introduces an opinion, and "was asked to" a question.
    """
    start = form.verb_start
    task = sentence[start : start + MAX_TASK_CHARS]
    if sentence[start - 1] == ":":  # "be asked to:", before a list
        return form.auxiliary == "to" and form.lead_verb.endswith("ed")
    if form.auxiliary is None:
        task = _THIRD_PERSON.sub("", task)
    verb = _VERB.match(task)
    if verb is None or _IN_MEETING.match(task, verb.end()):
        return False
    task = task[verb.end() :]
    is_agreed = _AGREED.search(sentence, max(0, start - MAX_TASK_CHARS), start) is not None
    if form.auxiliary == "would" and not is_agreed and _OPINION.match(task):
        return False
    is_request = form.lead_verb in ("asked", "requested", "instructed")
    if is_request and _EARLIER.search(task):
        return False
    if is_request and _ANSWERS.match(task):
        return _LATER.search(task) is not None
    return _NOW.search(task) is None


def refers_back(task: str) -> bool:
    """Whether a task leaves its object to another sentence: "do so", "look into this", "investigate"."""
    return _WITHOUT_OBJECT.match(task) is not None


def names_only_addressee(task: str) -> bool:
    """Whether a task says whom to approach, but not about what: "write to the Harbour Board"."""
    return _ONLY_ADDRESSEE.fullmatch(task) is not None


def is_subjunctive_at(sentence: str, start: int) -> bool:
    """Whether the word after a name may be a verb without an auxiliary: "that the Clerk | write", or "writes"."""
    return _SUBJUNCTIVE.match(sentence, start) is not None


def is_accepted(request: str, owner: str, next_sentence: str) -> bool:
    """Whether a request gets a plain yes such as "This was agreed". A post that agrees must be the owner."""
    if request.endswith(" agreed to do."):
        return True
    reply = _ACCEPTS.match(next_sentence)
    return reply is not None and (reply["post"] or owner).lower() == owner.lower()


def is_request_over(task: str, owner: str, next_sentence: str) -> bool:
    """Whether a request was made at an earlier meeting, or was answered at once.

    Args:
        task: Its words, from the verb. "Give an update" only calls on somebody to speak.
        owner: Who was asked.
        next_sentence: What follows it. A reply that promises nothing leaves no task.
    """
    if _EARLIER.search(task):
        return True
    if _LATER.search(task):
        return False
    if _ANSWERS.match(task) or _SPEAKS.match(task):
        return True
    next_sentence = next_sentence[:MAX_REPLY_CHARS]
    reply = _REPLY.match(next_sentence)
    if reply is None or (reply["verb"] == "reported" and not task.startswith("report on ")):
        return False
    speaker = reply["speaker"] or owner
    if _OFFICER.search(speaker) and _REFUSAL.match(next_sentence, reply.end()):
        return True
    if _PROMISE.search(next_sentence):
        return False
    if owner.lower() in speaker.lower():
        return True
    return bool(_ASKS_FOR_FACTS.match(task) and _ANSWERER.search(speaker))  # any officer can give a fact
