"""Analyse the verbs of deciding in a sentence: who did what, and whether the sentence states it as a fact.

This is a shallow parse. From each verb it reads backwards over the auxiliaries to the subject, and then to the start of
the clause. Cues, narrative decisions, their kinds, votes, outcomes of applications and the checks all use the result.
"""

import re
from functools import lru_cache
from itertools import pairwise
from typing import Literal, NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import CAPITALISED_MONTH
from agendaparse.grammar.denials import is_denied
from agendaparse.grammar.meetings.nouns import BODY_NOUN, COMMITTEE, CONSULTED
from agendaparse.grammar.names.parse import is_person_name
from agendaparse.grammar.names.person import is_job_title
from agendaparse.grammar.names.titles import ANY_TITLE, CLLR, CLLRS

WINDOW_CHARS = 300  # read on each side of a verb, so that time is linear in a text without full stops

Form = Literal["active", "passive", "fragment", "operative", "modifier"]
"""How a verb is used.

`active`: "Members approved it". `passive`: "It was approved". `fragment`: "Minutes approved". `operative`, as in the
wording of a decision: "be approved", "to approve", "approves". `modifier`: "the approved plans", "a grant".
"""

Status = Literal["stated", "denied", "conditional", "earlier", "reported", "subordinate"]
"""`stated` in a main clause; otherwise why the sentence does not say that it happened at this meeting."""

Agent = Literal["members", "body", "other"]
"""Who acts: those at the meeting, a body that may be the one that met, or anyone else."""

_REGULAR_VERBS = """
    accept adjourn adopt agree appoint approve authorise authorize award confirm co-opt decide decline delegate
    determine dismiss elect endorse grant instruct nominate note object order pass postpone receive recommend refuse
    reject resolve revoke sign support suspend vote""".split()
_PAST_FORMS = {f"{verb.removesuffix('e')}ed": verb for verb in _REGULAR_VERBS} | {
    "deferred": "defer", "referred": "refer", "permitted": "permit", "ratified": "ratify", "withdrawn": "withdraw",
    "carried": "carry", "upheld": "uphold", "reappointed": "appoint", "agreement": "agree", "favour": "agree",
}  # fmt: skip
_VERBS_OF_ACTING = """
    allocate amend arrange ask close continue defeat establish expect extend implement invite obtain proceed provide
    publish purchase request respond urge welcome""".split()  # in narrative they decide nothing
_ALL_PAST_FORMS = _PAST_FORMS | {f"{verb.removesuffix('e')}ed": verb for verb in _VERBS_OF_ACTING} | {
    "paid": "pay", "written": "write", "sought": "seek", "sent": "send", "submitted": "submit", "remitted": "remit",
    "lost": "lose", "set up": "set up", "called on": "call on",
}  # fmt: skip
_LEMMAS = {verb + ending: verb for verb in _ALL_PAST_FORMS.values() for ending in ("", "s")} | _ALL_PAST_FORMS
_LEMMAS |= {"ratifies": "ratify", "calls on": "call on"}
del _LEMMAS["vote"], _LEMMAS["votes"]  # nouns
_IDIOMS = ("agreement", "favour")  # "were in agreement" is read as "agreed"
_WORD = re.compile(r"[A-Za-z]{4,}|[Cc][Oo]-[A-Za-z]{4,}")  # twice as fast as with an optional prefix
_WORD_OR_PHRASAL_VERB = re.compile(r"set up\b|call(?:s|ed)? on\b|[A-Za-z]{3,}|[Cc][Oo]-[A-Za-z]{3,}")

_ADVERB = r"""
    (?: (?!july|assembly|family|supply|reply)(?-i:\p{Ll}{2,14}ly) | unanimously | duly | then | also | therefore
      | further | now | thereafter | thereupon | hereby | thus | again | already | yet | however | otherwise )"""
_MODAL = r"(?:would|will|could|should|can|cannot|may|might|must|shall)"
_AUXILIARY = rf"(?:was|were|is|are|has|have|had|did|(?-i:{_MODAL}))"
_VERB_GROUP = regex.compile(  # "had not been formally"; `(?r)` matches backwards from the end
    rf"""(?r)
    (?: \b(?: {_AUXILIARY} | be | been | being | having | to | not | never | {_ADVERB}
            | (?<=\b(?:was|were|have|had|members|council|committee|{CLLRS})\ )(?:all|both|declared) )
        ,?\s{{1,99}} ){{0,6}} (?:re-)?""",
    regex.IX,
)
_PAST_VERB = r"""
    (?<!\b(?:the|an?|as|of|be|been|being|having|for|with|to|and)\ )
    (?-i: \p{Ll}{2,}ed(?<!speed|need|shed|hundred) | [A-Z]{3,}ED | said | felt | heard | took | gave | thought | spoke
        | met | told | read | undertook | made | went | saw )"""
_FINITE_VERB = regex.compile(rf"\b(?:{_AUXILIARY}|{_PAST_VERB}(?!\ (?:by|on|in|at)\b))\b", regex.IX)
_MEMBERS = rf"""
    (?: (?:(?:a|the)\ majority\ of\ )?(?:all\ (?:of\ )?)?(?:the\ )?
        (?:(?:parish|town|community|{COMMITTEE})\ )? (?:members|{CLLRS}\.?|trustees)
      | (?!(?-i:(?<=\p{{Lu}}\p{{Ll}}{{1,20}}\ )all))all(?:\ those)?       # not "Ash and Elm all"
      | everyone | those(?=\ present) | we | the\ meeting | the\ majority )
    (?:\ present)?"""
_BODY = rf"""
    (?:(?:the\ )?members\ of\ )? (?:th(?:e|is)\ )?
    (?P<body> (?-i:(?!The\b)\p{{Lu}}[\p{{L}}'’-]{{1,20}}\ (?:and\ |&\ )?){{0,5}}
        (?:(?:parish|town|community|full)\ |sub[\ -]?)? (?:{BODY_NOUN}|authority|body|group|party|partnership)
        (?:\ meeting)?
      | (?-i:\p{{Lu}}{{0,3}}[PTC]C)                                     # initials of a parish or town council
    )"""
_COLLECTIVE = rf"\b(?:{_MEMBERS}|{_BODY})\b"
_COLLECTIVE_SUBJECT = regex.compile(
    rf"(?r){_COLLECTIVE}\.?(?:,\ (?:having|after|on|by|in|with|following)\ [^,;]{{3,120}})?[,:\s]*", regex.IX
)
_NOT_BEFORE_SUBJECT = regex.compile(  # "the Chair of | the Committee", "some | Members"
    r"(?r)\b(?:of|for|to|by|with|from|at|on|some|several|many|other|two|three|both|ward|local|district|county)\s+",
    regex.IX,
)
_PER_CENT = r"\d[\d.]*\ ?(?:%|per\ ?cent)"
_OWN_VOTERS = rf"(?:\w+\ ){{0,2}}(?:members\w*|{CLLRS}|trustees|present|votes?|voting|{BODY_NOUN})\b"
_SHARE_OF_OTHERS = rf"""
      {_PER_CENT} \ of\ (?!{_OWN_VOTERS})                                     # "60% of tenants"
    | (?: {_PER_CENT} | \d[\d,]* | (?:\w+\ ){{0,2}} majority ) \              # "112", "a clear majority"
      (?: of\ (?:the\ |all\ )? (?:\w+\ )? )?                                  # "of the 212"
      (?: {CONSULTED} | (?:those|people)\ (?:surveyed|consulted|asked|responding|who\ responded) )\b"""
_BY_AGENT = regex.compile(
    rf"""\s*(?:(?:{_ADVERB}|to|for\ \w+|or(?:\ not)?\ \w+)\ )*by\s+
    (?: (?P<collective>{_COLLECTIVE})
      | {_SHARE_OF_OTHERS}                                                      # these count people, and not votes
      | (?P<manner> [(\d] | (?:[\w'’]+\ ){{0,3}}(?:votes?|majority|show|assent|affirmation|acclamation|consensus)\b )
    )?""",
    regex.IX,
)
_CONJUNCTION = regex.compile(
    r"(?r)(?:,?\s(?:and|but|&)|,)\s+(?:(?:after|following|with|by)\ (?:\w+,?\ ){1,3})?", regex.IX
)
_CLAUSE_BREAK = regex.compile(r"[;:•]|\s[-–—]|(?P<weak>,?\s(?:and|but|so|whereupon)\b|,)", regex.IX)
_FRAGMENT_START = regex.compile(r"(?r)(?:^\W*|[;:•.)–—-]\s*)")
_NOUN_PHRASE_START = regex.compile(
    r"(?r)\b(?:the|an?|as|of|for|with|by|on|in|its|their|any|no|if|once|when|unless|until)\s+", regex.IX
)
_OBJECT_START = regex.compile(r"\s*(?:that|to|the|an?|this|it|with|he|she|they|his|her|there)\b", regex.IX)
_NOUN_START = regex.compile(  # "new co-opted | members"
    r"\s(?!(?:for|as|and|at|by|in|on|but|subject|until|pending|without|nem|prop\w*|\w+ly)\b)\p{Ll}"
)
_ANY_AUXILIARY = regex.compile(rf"\b{_AUXILIARY}\b")
_VERB_FOLLOWS = regex.compile(  # "agreed | by us are"
    rf"(?:(?:\s(?!and\b|but\b|as\b)[\w'’]+){{1,6}}|\sby(?:\s(?!it\b|that\b)[\w'’]+){{1,24}})\s{_AUXILIARY}\b"
)
_PERSON = regex.compile(rf"\W*(?:{ANY_TITLE}|[Hh]e|[Ss]he|[Tt]hey|(?:[Tt]he\s)?(?:Chair\w*|Clerk|[Oo]fficers?))\b")
_APPOSITION = regex.compile(rf"(?r)(?i:chair\w*|clerk|{CLLR}|officer), [^,]{{3,40}}, ")  # "The Chair, Ann Ash,"
_CAPACITY = regex.compile(  # in which a person acts, if it is not a known post
    r"""(?: who | (?:of|from)\ the                                   # "of the Harbour Trust"
          | on\ behalf | representing | speaking | in\ (?:his|her)   # "in her capacity as"
          | (?:vice.)?chair\w* )\b""",
    regex.IX,
)
_IMPERSONAL_SUBJECT = regex.compile(r"\s*it\s+")
_IT = regex.compile(r"(?r)\bit\s+", regex.IGNORECASE)

_CONDITION = regex.compile(r"\b(?:if|unless|whether|once|until|provided\ that|in\ the\ event)\b|^\W*should\b", regex.IX)
# A word that opens a subordinate clause. The text that is searched ends just before a verb.
_SUBORDINATOR = regex.compile(
    r"""
    \b(?: (?<!\b(?:after|following)\ )which                           # "the plan which", but not "after which"
        | who | whom | where | when | why | how | what                # "asked when"
        | because | although | whilst                                 # "because it rained"
        | (?<!\ba\ )while | whereby                                   # "while he spoke", but not "after a while"
        | since(?=\ (?:it|the\ council|they)\b)                       # "since it rained", but not "since May"
        | (?<!\b(?:to|of|on|with|at|in|following|after)\ )that(?=\s)  # "said that it", but not "on that basis"
        | as(?=\s+(?:it\s+|this\s+|they\s+)?$) )\b                    # "as it " just before the verb; not "as Chair"
    | ^\W*as\b(?=\ (?:the|it|this)\b[^,]*$)                           # "As the Council", but not "As it was late, we"
    """,
    regex.IX,
)
SPEECH_VERB: str = r"""
    (?: said | stated | explained | (?<!\bas\ )advised | informed | reported | reminded | replied | responded
      | commented | told | recalled | clarified | pointed\ out | felt | believed | understood | queried | hoped
      | warned | (?<!\b(?:some|much|careful)\ )thought
      | (?:noted|confirmed|added|asked|indicated)(?=\ (?:\w+\ ){0,2}(?:that|whether|if|why)\b) )"""
"""A verb that introduces what somebody said or thought, as a verbose pattern."""
# "said", "stressed that", "confirmed it", but not "approved the plan".
_REPORTING = regex.compile(
    rf"""\b(?: {SPEECH_VERB} | (?:\w{{2,20}}(?:ed|ing)|heard|notes?)(?=,?\ that\b|:)
             | (?:noted|confirmed|added)(?=\ (?:the|it|this|s?he)\b) )\b""",
    regex.IX,
)
_OPEN_REPORT = regex.compile(  # before the subject of a clause that is still part of what somebody reported
    rf"""\b{SPEECH_VERB}\ that,?\s
    (?: (?:in|over|during)\ the\ (?:(?:past|last)\ (?:\w+\ )?(?:months|years?)|year)\b  # "said that during the year"
      | .*\bof\ (?:which|those|these),?\ $                                             # "said that 9 came, of which"
    )""",
    regex.IX,
)
_REPORTED_CONCESSION = regex.compile(  # the main clause is still to come: "said that although he was keen, it"
    rf"""\b{SPEECH_VERB}(?:\ that)?,?\ (?:(?:al|even\ )?though|whil(?:e|st)|when|despite)\b
    [^,;]*+ (?:,(?:\ \w+){{1,3}}\ )? (?<!\b(?:and|so)\ (?:the\ )?\w+\ )$""",
    regex.IX,
)
_OTHER_TIME = rf"""
    (?: previously | originally | recently | already | initially | historically | earlier | on\ appeal
      | last\ (?:year|month|week|time|{CAPITALISED_MONTH}) | \w+\ \w+\ ago | at\ th(?:e|at)\ time
      | (?:at|during)\ (?:its|their|that|an?|the(?!\ (?:meeting(?!\ (?:of|on|in|held|with))|start|end|beginning|next)))
        \ (?:[\w'’&]+\ |(?-i:\p{{Lu}}\w+,\ (?=\p{{Lu}}\w+\ (?:&|and)))){{0,4}}
        (?:meeting|AGM|committee)
      | \d\d?\ {CAPITALISED_MONTH}\ \d{{4}}(?<=(?-i:ed|ED)\ \d\d?\ \w+\ \d+)       # "Approved 4 May 2031"
      | at\ (?:full\ )?(?:council|cabinet) | online(?=\W*$|,|\ via) | (?:by|via)\ e-?mail | between\ meetings
      | under\ (?:item|minute)
      | (?:in|on)\ (?:the\ )?(?:\d\w*\ |early\ |late\ )?(?:{CAPITALISED_MONTH}|(?:19|20)\d\d) )\b"""
_TIME_FIRST = regex.compile(  # without the phrases that may mean this meeting
    rf"""\W*(?! initially | originally | earlier | already | under
          | (?:at|during)\ (?!its|their|(?:\w+\ ){{1,6}}(?:last|previous|(?-i:{CAPITALISED_MONTH}))\b) )
        {_OTHER_TIME}""",
    regex.IX,
)
_TIME_BEFORE = regex.compile(rf"(?:^\W*|,\ |\bthat\ |[:–—-]\ (?=at\ )){_OTHER_TIME}", regex.IX)
_TIME_AFTER = regex.compile(  # not in the object: "agreed to meet in May", "approved the minutes of last month"
    rf"""(?:[\s,]+(?!(?:to|that|for|until|should|is|as|and|subject|held|of|with|from|minutes|will|would|be)\b)
        (?:votes\ to\ )?[\w'’/-]+){{0,7}}?
    [\s,]+{_OTHER_TIME}""",
    regex.IX,
)
_BRACKETS = regex.compile(r"\([^()]{4,200}\)")
_PAST_ADVERBS = frozenset("had previously originally recently already initially".split())
_MODALS = frozenset("would will could can cannot may might".split())
_OPERATIVE_AUXILIARIES = frozenset("be to is are should shall must".split())


class Predicate(NamedTuple):
    """A verb of deciding in a sentence.

    Attributes:
        verb: Its base form, such as "approve".
        start, end: Its offsets in the sentence.
        form: How it is used.
        status: Whether the sentence states it.
        subject: The words of its clause before it. A verb after "and" has the subject of the verb before.
        rest: The words after it.
        agent: Who acts; None if the sentence does not say.
        body: The name of that agent, if it is a body.
    """

    verb: str
    start: int
    end: int
    form: Form
    status: Status
    subject: str
    rest: str
    agent: Agent | None = None
    body: str | None = None

    @property
    def is_narrated(self) -> bool:
        """Whether it says what happened, unlike the wording of a decision or an adjective."""
        return self.form not in ("operative", "modifier")

    @property
    def is_impersonal(self) -> bool:
        """Whether it is like "it was agreed"."""
        return self.form == "passive" and _IT.match(f"{self.subject} ") is not None


@lru_cache(maxsize=2048)  # the cues, the decisions and the checks ask for the same sentence
def find_predicates(sentence: str, *, past_only: bool = False) -> tuple[Predicate, ...]:
    """Analyse each verb of deciding or acting in a sentence, or only the past forms of the first, which is faster."""
    if past_only and not has_past_form(sentence):
        return ()
    lemmas = _PAST_FORMS if past_only else _LEMMAS
    found = []
    for word in (_WORD if past_only else _WORD_OR_PHRASAL_VERB).finditer(sentence):
        printed = word[0].lower()
        if printed not in lemmas:
            continue
        start, end = word.span()
        if printed not in _IDIOMS:
            found.append(_analyse(sentence, printed, start, end))
        elif sentence[start - 4 : start].lower() == " in ":
            found.append(_analyse(sentence, printed, start - 3, end))
    return tuple(found)


@lru_cache(maxsize=2048)
def has_past_form(text: str) -> bool:
    """Return whether a text has the past tense or participle of a verb of deciding."""
    return not _PAST_FORMS.keys().isdisjoint(_WORD.findall(text.lower())) or "turned down" in text


def starts_with_past_form(text: str) -> bool:
    """Return whether the first word of a text is the past tense of a verb of deciding or acting."""
    word = _WORD.match(text)
    return word is not None and word[0].lower() in _ALL_PAST_FORMS and word[0].lower() not in _IDIOMS


def is_dated(sentence: str, predicate: Predicate | None = None) -> bool:
    """Return whether a phrase at the start of a sentence, or after one of its verbs, names another time or meeting."""
    return _TIME_FIRST.match(sentence) is not None or (
        predicate is not None and _TIME_AFTER.match(predicate.rest) is not None
    )


@lru_cache(maxsize=2048)
def _analyse(sentence: str, printed: str, start: int, end: int) -> Predicate:
    verb = _LEMMAS[printed]
    rest = sentence[end : end + WINDOW_CHARS]
    before, group = _split_verb_group(_BRACKETS.sub("", sentence[max(0, start - WINDOW_CHARS) : start]))
    if not group & {"was", "were", *_OPERATIVE_AUXILIARIES} and _NOUN_PHRASE_START.match(before):
        return Predicate(verb, start, end, "modifier", "subordinate", "", rest)
    if _CONJUNCTION.match(before) and not (_IT.match(before) or _collective_subject(before.removesuffix(" "))):
        before, group = _shared_subject(before, group)
    collective = _collective_subject(before)
    clause_start = _clause_starts(before)[-1]
    subject = before[clause_start:].strip()
    form = _form(printed, group, before, rest, subject, is_collective=collective is not None)
    agent, body = _agent(collective) if form == "active" else _agent_after(rest)
    is_own = (form == "active" and collective is not None) or _IT.match(before) is not None
    status: Status
    if group & {"not", "never"} or is_denied(sentence, start):
        status = "conditional" if _CONDITION.search(subject) else "denied"
    elif group & _MODALS or _CONDITION.search(subject):
        status = "conditional"
    elif form != "operative" and _is_earlier(verb, group, before, rest):
        status = "earlier"
    elif collective is not None and _OPEN_REPORT.search(before, 0, collective.start()):
        status = "reported"
    else:
        status = _embedding(before, clause_start, form, is_own=is_own)
    return Predicate(verb, start, end, form, status, subject, rest, agent, body)


def _split_verb_group(text: str) -> tuple[str, set[str]]:
    """Separate the auxiliaries and adverbs at the end of a text from what is before them."""
    start = group.start() if (group := _VERB_GROUP.match(text)) else len(text)
    return text[:start], set(text[start:].lower().replace(",", " ").split())


def _clause_starts(text: str) -> list[int]:
    """Return where the clauses of a text start. A comma or "and" ends a clause only after its verb."""
    starts = [0]
    for mark in _CLAUSE_BREAK.finditer(text):
        is_subject_open = mark["weak"] and (
            not text[mark.end() :].strip() or not _FINITE_VERB.search(text, starts[-1], mark.start())
        )
        if not is_subject_open or _IMPERSONAL_SUBJECT.fullmatch(text, mark.end()):
            starts.append(mark.end())
    return starts


def _shared_subject(before: str, group: set[str]) -> tuple[str, set[str]]:
    """For a verb after "and", return the text up to the end of the subject that it shares, and its auxiliaries."""
    has_auxiliary = bool(group & {"was", "were", "had", "has", "have", *_OPERATIVE_AUXILIARIES, *_MODALS})
    if has_auxiliary and before.rstrip().endswith(","):  # "The minutes, which had been circulated, were"
        return before.partition(",")[0] + " ", group
    for start in reversed(_clause_starts(before)):
        if (first := _FINITE_VERB.search(before, start)) is None:
            continue
        shared, _ = _split_verb_group(before[: first.start()])
        if shared[start:].strip() and not shared.endswith(("which ", "who ")):
            if first[0] == "was" and " that " in before[first.end() :] and " had " in before[first.end() :]:
                return shared, {"had"}  # "It was noted that the Board had met and agreed"
            is_main_verb = first[0] in ("was", "were") or before.startswith(("had no ", "had a "), first.start())
            is_active = has_auxiliary or (_collective_subject(shared) and is_main_verb)
            return shared, group if is_active else group | {first[0].lower()}
    return before, group | ({"be"} if " be " in before else set())


def _collective_subject(before: str) -> regex.Match[str] | None:
    found = _COLLECTIVE_SUBJECT.match(before)
    if found is None or (before.endswith(",") and found[0].count(",") == 1):
        return None
    return None if _NOT_BEFORE_SUBJECT.match(before, 0, found.start()) else found


def _form(printed: str, group: set[str], before: str, rest: str, subject: str, *, is_collective: bool) -> Form:
    if printed in _IDIOMS:
        is_verb = bool(group) or not rest.startswith(" of ") or "all" in subject.lower().split()[-3:]
        return "active" if is_collective and is_verb else "modifier"
    if group & {"being", "having"}:
        return "modifier"
    if printed not in _ALL_PAST_FORMS or group & _OPERATIVE_AUXILIARIES:
        return "operative"
    if group & {"was", "were", "been"}:
        return "passive"
    if is_collective or group & {"has", "have", "had"}:
        return "active"
    return _form_without_auxiliary(printed, before, rest, subject)


def _form_without_auxiliary(printed: str, before: str, rest: str, subject: str) -> Form:
    """Classify a lone past form: "Cllr Ash approved the plan", "Plan approved" or "the approved plan"."""
    if _APPOSITION.match(before) and rest.startswith(" to "):
        return "active"
    if printed == "agreed" and subject.endswith(",") and _OBJECT_START.match(rest) and _is_described_person(subject):
        return "active"
    if _FRAGMENT_START.match(before) or subject.endswith((",", " and", "&")):
        return "fragment"
    if printed in ("deferred", "postponed") and rest.lower().startswith(" to "):
        return "modifier" if _FINITE_VERB.search(subject) else "fragment"
    if _OBJECT_START.match(rest) or (_PERSON.match(subject) and not printed.endswith(("elected", "opted", "pointed"))):
        return "active"
    if not rest.strip(". "):  # any other "-ed" word is an adjective: "Fixed rate agreed"
        return "modifier" if _ANY_AUXILIARY.search(subject) else "fragment"
    if _FINITE_VERB.search(subject) or _NOUN_START.match(rest) or _VERB_FOLLOWS.match(rest):
        return "modifier"
    return "fragment"


def _is_described_person(subject: str) -> bool:
    """Whether a subject is one person with a post between commas: "Cllr Ash, Cabinet Member for Parks,".

    Other words before a comma only introduce the meeting's decision: "Mr Ash, 4 Mill Lane, agreed to support".
    """
    for first, second in pairwise(subject.removesuffix(",").split(", ")):
        if is_person_name(first) and (is_job_title(second) or _CAPACITY.match(second)):
            return True
        if _PERSON.match(first) and is_person_name(first) and second.startswith(("the ", "as ", "for the ")):
            return True  # without a title, it may be a topic: "Bus Shelter, as the roof leaks,"
        if first.startswith(("The ", "the ")) and is_job_title(first) and is_person_name(second):
            return True
    return False


def _agent(collective: regex.Match[str] | None) -> tuple[Agent, str | None]:
    if collective is None:
        return "other", None
    return ("body", collective["body"]) if collective["body"] else ("members", None)


def _agent_after(rest: str) -> tuple[Agent | None, str | None]:
    by = _BY_AGENT.match(rest)
    return (None, None) if by is None or by["manner"] else _agent(by if by["collective"] else None)


def _is_earlier(verb: str, group: set[str], before: str, rest: str) -> bool:
    """Whether the tense or a phrase of time puts it before this meeting. A notice says "has decided" of its own."""
    lists_advice = verb == "recommend" and rest.startswith(" to ") and rest.rstrip("-– ").endswith(":")
    is_notice = (verb in ("decide", "resolve", "determine") or lists_advice) and "been" not in group
    if group & _PAST_ADVERBS or (group & {"has", "have"} and not is_notice):
        return True
    return _TIME_BEFORE.search(before) is not None or _TIME_AFTER.match(rest) is not None


def _embedding(before: str, clause_start: int, form: Form, *, is_own: bool) -> Status:
    """Whether a clause depends on another. The meeting's own act ends reported speech: "... and it was agreed"."""
    if is_own and _REPORTED_CONCESSION.search(before):
        return "reported"
    reporting = list(_REPORTING.finditer(before, clause_start if is_own else 0))
    if reporting and not (is_own and _FINITE_VERB.search(before, reporting[-1].end())):
        return "reported"
    clause = before[clause_start:]
    # "That the fee be waived" is the main clause of a decision.
    marks = [mark for mark in _SUBORDINATOR.finditer(clause) if form != "operative" or mark[0].lower() != "that"]
    is_open = marks and not _FINITE_VERB.search(clause, marks[-1].end())  # not "The minutes which he read were"
    return "subordinate" if is_open else "stated"
