"""The outcome of an application, from the wording of a decision, a recommendation or the narrative of a minute.

The outcome is that of the main verb, as `predicates` analyses it. A verb that only describes the application, the
officers' advice or a fallback does not count: "that the request to grant a licence be refused".
"""

from collections.abc import Iterator, Sequence
from typing import Literal, NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.labels import CONSULTEE
from agendaparse.grammar.debates.outcome_words import CARRIED, DEFEATED, LOST
from agendaparse.grammar.decisions.predicates import Predicate, find_predicates
from agendaparse.grammar.decisions.refusals import may_refuse, refusal_as_approval
from agendaparse.grammar.denials import is_denied
from agendaparse.grammar.names.titles import ANY_TITLE
from agendaparse.grammar.sentences import sentences
from agendaparse.grammar.text import contains_any

ApplicationOutcome = Literal["granted", "refused", "deferred", "withdrawn"]

RESULT_SENTENCES = 4  # after a vote, in which its counts and its result are looked for

_CLAUSE_BREAK = regex.compile(  # "...; 2. That", "... granted. (b) That", "RESOLVED: a) That"
    r"(?<!\d)[.;]\s+(?=\(|\p{Ll}\))|(?<!\d);\s+(?=[\p{Lu}\d])|:-?\s+(?=\(?\w{1,3}[.)] )|\s(?=\[[A-Z]\] )"
    r"|[.;](?: and,?)? it being (?:\w+ )?noted "
)
_OPENING = regex.compile(r"^(?:\(?\w{1,3}[.)]\s+|that\b[\s,:]*)+", regex.IGNORECASE)
_NEXT_NUMBER = regex.compile(  # a sentence seems to end at the stop after the next clause's number
    r"""(?<= [:;][-–]? | ;\ and | following\ \w{1,12} ) \ \d{1,2}\.\s*$   # "... the following conditions: 1." """,
    regex.IX,
)
_RECOMMENDATION = r"(?:the\ )?(?:[\w'’]+\ ){0,3}recommendations?"

_VERBS: dict[str, ApplicationOutcome] = {
    "grant": "granted", "approve": "granted", "permit": "granted", "refuse": "refused", "reject": "refused",
    "defer": "deferred", "adjourn": "deferred", "postpone": "deferred", "withdraw": "withdrawn",
}  # fmt: skip
_VERBS_OF_RESOLVING = ("agree", "resolve", "decide", "determine", "vote")
_OPPOSITES = frozenset({"granted", "refused"})
_AS_VERDICT = r"""  # what a noun for the outcome follows: "Delegated approval", "recommended for refusal"
    (?: ^\W{0,4} | [:–-]\s
      | \b(?:recommend\w{0,6}|delegated?|conditional|planning|full|outline|agreed|moved|proposed|issue)\s
      | (?<!\b(?:reasons?|grounds?|application|request)\ )\b(?:for|favour\ of)\  )"""
_IDIOMS = regex.compile(  # outcomes without a verb of deciding
    rf"""\b(?:
        (?P<refused> (?=ref)(?<={_AS_VERDICT})(?P<noun>refusal) | counter[\ -]notice(?!\ (?:\w+\ )?not\b) | gwrthod\w*
            | dismiss\w*\ the\ (?:notice\ of\ )?review
            | (?:permission|consent|licen[cs]e)\ (?:not\ be|be\ not)\ (?:given|issued|renewed|varied) )
      | (?P<granted> (?:permission|consent|approval|licen[cs]e|certificate)\ (?:(?!to\ |not\ )\w+\ )?(?:be|is)
              \ (?:given|issued|renewed|varied)
            | (?=app)(?<={_AS_VERDICT})(?P<noun>approval)
            | (?P<noun>conditional\ (?:permission|consent)) | ^permission(?=\W*$|\ subject\ to)
            | (?P<noun>grant)(?=\ of\ [^.;]{{0,60}}\ be\ delegated)
            | development\ (?:\S+\ )?be\ authorised | would\ be\ acceptable\ subject\ to | caniat[aá]u | cymeradwyo )
      | (?P<deferred> (?=def)(?<={_AS_VERDICT})(?P<noun>defer(?:ral|ment)) | gohirio
            | continue\ (?:consideration|the\ application) | (?:application|consideration|item)\ be\ continued
            | (?P<noun>(?:undertake|hold|carry\ out|for)\ (?:an?|the)\ (?:[\w-]+\ )?site\ (?:visit|inspection))
            | site\ (?:visit|inspection)\ be\ (?:held|undertaken|arranged) )
    )\b""",
    regex.IX,
)

# The words around a verb which show that it is not the outcome. `(?r)` matches backwards from the verb.
_DESCRIBES_NOUN = regex.compile(
    r"""(?r)\b(?:
        (?<!(?<!\bnot\ (?:\w+\ )?)\b(?:in\ favour\ of|voted\ for|agreed|supported)\ (?:the|an?)\ (?:officer\S{0,3}\ )?)
        (?: recommendations? | advice | request | motion | proposal | grounds? | reasons?
          | (?<=\b(?:overturn|revers|not\ )[^.;]{0,60})decision | decision(?=[^.;]{0,80}\ be\ (?:overturned|reversed)) )
        (?:\ (?:of|by|from)(?:\ (?!be\b|and\b)[\w'’]+){1,6})? \ (?:not\ )?(?:to|of|for)  # the officer's advice to
      | (?:contrary\ to|against|notwithstanding|despite)(?:\ [\w'’]+){1,4}\ that(?:\ (?!be\b)\w+){1,5}\ be
      | (?:an?|the)\ application\ to
      | (?:application|request)(?:\ (?!be\b)\S{1,30}){0,12}\ for(?:\ (?!be\b)\S{1,30}){1,8}\ to\ be
    )\ """,
    regex.IX,
)
_OTHER_THING = r"""
    (?: authority | powers? | delegation | dispensation | recommendations? | minutes | report | objections?
      | (?:reasons?|grounds?|wording)(?=\ (?:for|of)\ (?:\w+\ ){0,3}(?:refus|defer)) | refusal | deferral
      | representations? | motion | amendment | request\ (?:to|for\ an?)\ (?:defer|adjourn|speak)\w* )\b"""
# A subject that is not the application: "that delegated authority", "the motion to refuse". After a preposition the
# noun is not the subject: "the application in the report".
_OTHER_SUBJECT = regex.compile(
    rf"(?:^|\b(?:that|and)\ |,\ )(?:(?!(?:to|in|with|as|of|on|for|under|\w+ing)\ )[\w'’]+\ ){{0,3}}{_OTHER_THING}"
    r"(?:\ (?:to|of|for|from|by|in)\b(?:(?!\ and\ |\ be\ )[^,]){0,80})?$",
    regex.IX,
)
_OTHER_OBJECT = regex.compile(
    rf"""\ (?:(?:the|their|its|his|her|all|delegated|following|planning|officer[s'’]*)\ ){{0,3}}{_OTHER_THING}
       | \ (?:collection|stor|bins?\b)""",
    regex.IX,
)
_DELEGATED = regex.compile(r"\ (?:and\ (?:be\ )?)?delegat | \ (?:to\ [^.;]{0,60}\ )?for\ approval", regex.IX)
_AUXILIARY_BEFORE = regex.compile(
    r"(?r)\b(?:be|been|has|is|are|was|were|to|and)\ (?:(?:not|hereby|\w+ly)\ )?", regex.IX
)
_MAIN_VERB_NEXT = regex.compile(  # "the licence granted| to Mr Roe be suspended"
    r"\ (?:to|in|on|at|by|under|for)(?:\ (?!(?:to|and|that|subject|with)\b)\S+){1,10}\ be\ ", regex.IX
)
_OPTION = r"(?P<verb>grant|approve|refuse|reject|defer)(?:r?ed|[ds])?\b"
_TERMS_OF_OPTION = rf"(?:,?\ (?!{_OPTION}|be\b)\w+){{0,8}}"
_OPEN_CHOICE = regex.compile(
    rf"""\b{_OPTION}                                                  # "grant
    (?: {_TERMS_OF_OPTION} ,\ (?:to\ |be\ )? {_OPTION} ){{0,3}}       #  the application, refuse
    (?: {_TERMS_OF_OPTION} ,?\ or\ (?:to\ |be\ )? {_OPTION} ){{1,3}}  #  it or defer
    (?: (?:\ \w+){{0,2}} \ for\b )?                                   #  it for| a site visit"
    """,
    regex.IX,
)
_OFFERS_OPTIONS = regex.compile(
    rf"""\b(?: options | (?:following|such)\ (?:of\ the\ )?steps
             | (?:either|may|can)(?=\W*$|:|\ {_OPTION}) )\b   # "The Committee may:", "Members can grant"
    """,
    regex.IX,
)
_ASKS_TO_CONSIDER = regex.compile(  # with the application as it is described, up to any advice
    r"""\b(?:consider|determine)s?\ (?:an?|the|this)\s
    (?: (?!\b(?:and|then)\ (?:to\ )?(?:grant|approve|refuse|reject|resolve|defer)) . )*""",
    regex.IX,
)
_FALLBACK = regex.compile(
    r"\b(?:if|unless|whether|in\ the\ event|should\ (?:the|an?)|failing(?!\ to)|otherwise)\b", regex.IX
)
_DECLINED_BEFORE = regex.compile(r"(?r)\b(?:no|not\ (?:to\ )?\w+\ an?)\ ", regex.IX)  # "not to serve a| counter notice"
_REASON = regex.compile(r"\b(?:because|reasons?|grounds?|as|due\ to)\b", regex.IX)
_TERMS = regex.compile(r"\b(?:subject\ to|because|reasons?|grounds?|conditions?|as|except|save)\b", regex.IX)
ADVISORY = regex.compile(
    r"""\b(?: (?:no|raises?\ (?:an|no))\ obj(?:ections?|\b) | objects?\b | objected
            | objections?\b(?=\W*$|\ on\b|\ to\b|\ [-–])
            | ^(?:strong\ )?objection\b  # with its reasons or terms, and not as a subject: "Objection period ends"
              (?= \ ?[^\w\s] | \ (?:in|as|due|because|for|over|with|subject|unless|\w+ing|(?!received)\w+ed)\b )
            | (?:no|without)\ (?:adverse\ |(?-i:\p{Lu}{1,3}C)\ )?(?:comments?|observations?)  # also "No PC comment"
            | support(?:s|ed)?\b | neutral\b
            | recommend(?:s|ed)?\ (?:\w+\ ){0,6}?(?:refus|approv|grant|permit)\w*
            | would\ have\ (?:been\ )?(?:refus|approv|grant|permitt)ed\b
            | no\ (?:\w+\ ){0,2}(?:reasons?|grounds)\ for\ objection
            | dim\ gwrthwynebiad )""",
    regex.IX,
)
_FOLLOWS_OFFICERS = regex.compile(
    rf"""\b(?:accept|agree|approv|adopt|endors)\w*\ (?:with\ )?{_RECOMMENDATION}
       | \brecommendations?\b.{{0,60}}\b{CARRIED}\b
       | \b(?:as\ per|in\ accordance\ with)\ {_RECOMMENDATION} | \bas\ recommended\b""",
    regex.IX,
)
_OVERTURNED = regex.compile(r"(?m)^.*\b(?:not|contrary|against|overturn\w*)\b.*", regex.IGNORECASE)
_RECOMMENDED = regex.compile(
    r"""
    \b recommend(?:ed|ation|ing) \b (?: \ (?:was|is|remained) )?  # "the recommendation was to refuse"
    (?= \ (?:for|to|that|of|\w+al) \b )                           # "recommending approval"
    """,
    regex.IX,
)
_ACCEPTANCE = regex.compile(r"(?<=^ (?:to|for) .{1,80}) (?:be|was) approved", regex.I)  # of advice "to refuse"
_MOTION_PASSED = regex.compile(  # the outcome is in its wording, and not in "approved"
    r"""\b(?:motion|proposal|proposition)\ (?P<wording>(?:to|for|that)\ (?:(?!\b(?:was|not)\b)[^.;]){3,200}?)
        \ (?:be|was(?:\ put(?:\ \w+){0,3}\ and(?:\ was)?)?)\ (?:\w+ly\ |then\ )?(?:approved|agreed|passed|accepted)\b
      | (?<!\bnot\ (?:to\ )?)\bapproved?\ (?:the|a)\ (?:motion|proposal)\ (?P<wording>to\ .{3,200})""",
    regex.IX,
)
_THIS_APPLICATION = regex.compile(  # as the subject of a narrative
    r"""(?:^|,\ |\b(?:that|vote)\ )
    (?:(?:the|this|above|planning|full|outline|temporary|premises|listed|building)\ ){0,4}
    (?:application|item|permission|consent|licen[cs]e|consideration)\b""",
    regex.IX,
)
# "previously refused", "at its June meeting", "refused in 2019", but not the reference in "application 2019/0123".
_HISTORY = regex.compile(
    r"\b(?:previous(?:ly)?|earlier|last|at\ (?:its|the)\ (?:\w+\ )?meeting|(?<=\ )(?:19|20)\d\d(?!/))\b", regex.IX
)
MOVED: regex.Pattern[str] = regex.compile(r"\b(?:moved|proposed|motion|proposal (?:to|that))\b", regex.IGNORECASE)
_VOTE_RESULT = regex.compile(
    rf"""  \b(?:as|because|since)\ (?:it|they)\ (?:fell|failed)(*SKIP)(*FAIL)  # "refused as it failed to comply"
         | \b(?: (?P<lost> {DEFEATED} | fell | failed | no\ seconder | not\ seconded
                         | (?:motion|amendment)\ was\ {LOST}
                         | (?=was\ )(?<=\b(?:motion|proposal)\ that\ (?:(?!\ and\ )[^,;]){{1,200}})was\ {LOST} )
               | carried(?!\ out\b) )\b
    """,
    regex.IX,
)
_VOTED = regex.compile(r"\bvoted\b", regex.IGNORECASE)
_WAS_LOST = rf"(?:this|it|which|(?:the|this)\ (?:vote|motion|proposal))\ was\ (?:declared\ |\w+ly\ )?{DEFEATED}\b"
_AFTER_VOTE = regex.compile(  # in the sentence of a vote: its defeat, or else the start of another matter
    rf"""\b(?: (?P<lost> {_WAS_LOST} )
             | (?: after | following\ an? | having | despite | (?:al)?though | while | (?:and|but)\ (?:an?|{ANY_TITLE})
                 | moved | proposed(?=\ (?:by|that|to)\b) | motion | amendment | carried )\b )""",
    regex.IX,
)
_STATES_DEFEAT = regex.compile(
    rf"""(?: (?: however | (?:up)?on\ [\w ]{{1,30}}? ) ,?\              # "On a show of hands, this was lost"
           | [\w ]{{1,60}}?\b(?:vote|tied|against) ,?\ (?:and|so)\    # "The vote was tied and the motion was lost"
         )? {_WAS_LOST}""",
    regex.IX,
)
_DESCRIBES_VOTE = regex.compile(r"\b(?:votes?|the result|in favour|against|abst(?:ained|entions?))\b", regex.IGNORECASE)
_DETAIL = regex.compile(
    r"""
    (?: to\ approve\  )?
    (?: (?!applic|permis|subject|with|for) \w+ \  ){0,3}  # not "permission with reasons"
    (?: reasons? | wording | enforcement ) \b             # "to approve the draft reasons"
    """,
    regex.IX,
)
_ABOUT_APPLICATION = regex.compile(
    r"""
    \b (?: applications? | permission           # "that permission be granted"
         | consent (?! \ calendar | \ agenda )  # "listed building consent", not "the consent agenda"
         | licen[cs]e | notices? | variation    # "that the licence be issued"
       ) \b
    """,
    regex.IX,
)


class StatedOutcome(NamedTuple):
    """An outcome with the sentence that states it. The outcome is None for a comment or another kind of decision."""

    outcome: ApplicationOutcome | None
    raw: str
    conflicts: bool = False  # whether it is None because the application is both granted and refused


class _Verdict(NamedTuple):
    """Words for an outcome. A noun or a participle is weak, since it may be part of the subject of a later verb."""

    is_weak: bool
    start: int
    outcome: ApplicationOutcome


def decision_sentences(text: str) -> Iterator[str]:
    """The sentences and numbered clauses of a text, without their labels and a leading "That"."""
    clauses = (clause for _, sentence in sentences(text) for clause in _CLAUSE_BREAK.split(sentence))
    without_labels = (_OPENING.sub("", f"{_NEXT_NUMBER.sub('', clause)} ") for clause in clauses)
    return filter(None, (clause.strip(" .;:-–") for clause in without_labels))


def read_outcome(sentence: str) -> ApplicationOutcome | None:
    """The outcome that the main verb of a decision gives; None if it has none, or gives opposite ones."""
    return _read_sentence(sentence).outcome


def are_opposite(*outcomes: ApplicationOutcome | None) -> bool:
    """Whether some outcomes both grant and refuse."""
    return _OPPOSITES.issubset(outcomes)


def _read_sentence(sentence: str) -> StatedOutcome:
    passed = _MOTION_PASSED.search(sentence)
    if passed and (moved := min(_verdicts(passed["wording"]), default=None)):
        return StatedOutcome(moved.outcome, sentence)
    verdicts = sorted(_verdicts(sentence))
    if not verdicts:
        return StatedOutcome(None, sentence)
    main = verdicts[0]
    terms = _TERMS.search(sentence, main.start)
    end = terms.start() if terms else len(sentence)
    if are_opposite(
        *(verdict.outcome for verdict in verdicts if verdict.is_weak == main.is_weak and verdict.start < end)
    ):
        return StatedOutcome(None, sentence, conflicts=True)
    return StatedOutcome(main.outcome, sentence)


def _verdicts(sentence: str) -> Iterator[_Verdict]:
    """Yield the outcomes that a sentence states, without an open choice or a refusal "if no deed is signed"."""
    sentence = _OPEN_CHOICE.sub(_hide_choice, sentence)
    fallback = _FALLBACK.search(sentence)
    end = fallback.start() if fallback else len(sentence)
    reasons = [mark.start() for mark in _REASON.finditer(sentence, 0, end)]
    for verdict in (*_verbs(sentence), *_idioms(sentence)):
        is_fallback = fallback and verdict.outcome == "refused" and not (reasons and reasons[-1] > verdict.start)
        if verdict.start < end and not is_fallback and not _DESCRIBES_NOUN.match(sentence, 0, verdict.start):
            yield verdict


def _hide_choice(choice: regex.Match[str]) -> str:
    """Blank out a list of verbs unless all have one outcome: "grant it with power to vary or approve details"."""
    outcomes = {_VERBS.get(verb.lower()) for verb in choice.captures("verb")}
    return "~" * len(choice[0]) if len(outcomes) > 1 else choice[0]


def _verbs(sentence: str) -> Iterator[_Verdict]:
    for verb in find_predicates(sentence):
        outcome = _VERBS.get(verb.verb)
        if outcome is None or verb.form == "modifier" or _acts_on_something_else(verb, sentence):
            continue
        is_main = not verb.subject or _AUXILIARY_BEFORE.match(sentence, 0, verb.start) is not None
        if not is_main and verb.form != "operative" and _MAIN_VERB_NEXT.match(verb.rest):
            continue
        is_weak = not (is_main or verb.agent in ("members", "body")) or verb.status in ("earlier", "subordinate")
        is_history = verb.status == "earlier" and verb.subject and outcome in _OPPOSITES and _HISTORY.search(sentence)
        if verb.status == "denied":
            if outcome == "granted":
                yield _Verdict(is_weak, verb.start, "refused")
        elif verb.status != "conditional" and not is_history:
            yield _Verdict(is_weak, verb.start, outcome)


def _acts_on_something_else(verb: Predicate, sentence: str) -> bool:
    """Whether a verb is like "authority be granted", "reject the recommendation" or "defer and delegate"."""
    if _OTHER_OBJECT.match(verb.rest) or (verb.verb == "defer" and _DELEGATED.match(verb.rest)):
        return True
    is_participle = sentence[verb.start : verb.end].lower().removesuffix("s") != verb.verb
    return is_participle and verb.form != "active" and _OTHER_SUBJECT.search(verb.subject) is not None


def _idioms(sentence: str) -> Iterator[_Verdict]:
    for match in _IDIOMS.finditer(sentence):
        if not (is_denied(sentence, match.start()) or _DECLINED_BEFORE.match(sentence, 0, match.start())):
            outcome = next(candidate for candidate in _VERBS.values() if match[candidate])
            is_whole_verdict = match.start() == 0 and _TERMS.match(sentence, match.end() + 1) is not None
            yield _Verdict(bool(match["noun"]) and not is_whole_verdict, match.start(), outcome)


def read_decision(text: str, *, recommending: bool = False) -> StatedOutcome | None:
    """The outcome of the first sentence of a decision that gives an outcome or a consultee's comment.

    Args:
        text: A resolution, or the value of a "Decision" or "Recommendation" field.
        recommending: Whether it is an officer's recommendation, in which "recommend refusal" is the outcome.
    """
    if recommending and (options := _OFFERS_OPTIONS.search(text)) is not None:
        listed = (verdict.outcome for part in decision_sentences(text[options.end() :]) for verdict in _verbs(part))
        text = text[: options.start()] if are_opposite(*listed) else text
    for sentence in decision_sentences(text):
        outcome, _, conflicts = _read_sentence(_ASKS_TO_CONSIDER.sub("", sentence) if recommending else sentence)
        if outcome is None and not conflicts and follows_officers(sentence):
            outcome = recommended_outcome(sentence)  # "to accept the recommendation to refuse"
        advice = ADVISORY.search(sentence)
        if (
            advice is not None
            and not recommending
            and (outcome is None or not read_outcome(sentence[: advice.start()]))
        ):
            later = read_outcome(sentence[advice.end() :])
            if later is None or advice.group().lower().startswith(("recommend", "would")):
                return StatedOutcome(None, sentence)
        if outcome is not None or conflicts:
            return StatedOutcome(outcome, sentence, conflicts)
    return None


def may_state_outcome(sentence: str) -> bool:
    """A cheap test that each sentence passes from which `read_narrative` or `follows_officers` gets an outcome."""
    return bool(MOVED.search(sentence) or read_decision(sentence) or follows_officers(sentence))


def read_narrative(text: str) -> StatedOutcome | None:
    """The outcome of the last sentence that reports this meeting's decision, or of the last motion carried."""
    found: StatedOutcome | None = None
    moved: StatedOutcome | None = None
    for sentence in _without_lost_votes(text):
        if (cue := MOVED.search(sentence)) is not None:
            proposed = read_decision(sentence[cue.end() :]) or read_decision(sentence)
            moved = proposed._replace(raw=sentence) if proposed else moved
        if found is not None and found == moved and _rejects_motion(sentence):
            found = None  # it was only the wording of the motion
        if (result := _VOTE_RESULT.search(sentence)) is not None and moved is not None:
            found = found if result["lost"] else moved
            moved = None
        elif _reports_decision(sentence):
            stated = read_decision(sentence)
            if stated and " be " in sentence and not narrates_outcome(sentence):  # worded as a motion
                moved = stated
            found = stated or found
    return found


def _without_lost_votes(text: str) -> list[str]:
    """The sentences of a narrative, except one like "Members voted to approve it" if "This was lost" follows."""
    parts = list(decision_sentences(text))
    return [part for at, part in enumerate(parts) if not _is_lost_vote(part, parts[at + 1 : at + 1 + RESULT_SENTENCES])]


def _is_lost_vote(sentence: str, following: Sequence[str]) -> bool:
    """Whether a vote's defeat is the next thing said, apart from its details. A later one may be of a condition."""
    vote = _VOTED.search(sentence)
    if vote is None:
        return False
    if after := _AFTER_VOTE.search(sentence, vote.end()):
        return bool(after["lost"])
    for later in following:
        if _STATES_DEFEAT.match(later):
            return True
        if not _DESCRIBES_VOTE.search(later):
            break
    return False


def _rejects_motion(sentence: str) -> bool:
    """Whether a sentence after a motion is like "It was lost" or "The Committee did not approve the application"."""
    if result := _VOTE_RESULT.search(sentence):
        return bool(result["lost"]) and "amendment" not in sentence.lower()
    return may_refuse(sentence) and _reports_decision(refusal_as_approval(sentence, ""))


def passes_motion(sentence: str) -> bool:
    """Whether a sentence is like "A proposal to defer it was agreed", and is about this meeting."""
    return _MOTION_PASSED.search(sentence) is not None and not _HISTORY.search(sentence)


def _reports_decision(sentence: str) -> bool:
    if passes_motion(sentence):
        return True
    return any(_decides_application(verb, sentence) for verb in find_predicates(sentence, past_only=True))


def _decides_application(verb: Predicate, sentence: str) -> bool:
    """Whether a verb in a narrative is this meeting's decision, or the news that the application is not before it."""
    if verb.form == "modifier" or verb.verb not in (*_VERBS, *_VERBS_OF_RESOLVING):
        return False
    is_this = _THIS_APPLICATION.search(verb.subject) is not None
    if is_this and verb.verb in ("withdraw", "defer") and sentence.endswith(" been ", 0, verb.start):
        return verb.status not in ("denied", "conditional") and not _HISTORY.search(sentence)
    if (
        verb.status != "stated"
        or sentence.endswith("should be ", 0, verb.start)
        or (verb.agent == "other" and verb.verb != "withdraw")
    ):
        return False
    if verb.verb in ("adjourn", "reject", "permit") and verb.form == "active" and not is_about_application(verb.rest):
        return False  # "The Committee adjourned at noon"
    if verb.form == "active" or verb.is_impersonal:
        return verb.agent != "other" and not CONSULTEE.search(verb.body or "")
    return verb.verb in _VERBS and (is_this or not verb.subject) and not _HISTORY.search(sentence)


def accepts_recommendation(text: str) -> str | None:
    """The sentence of a narrative in which the meeting accepts the officers' recommendation."""
    for sentence in filter(follows_officers, _without_lost_votes(text) if "recommend" in text.lower() else ()):
        for verb in find_predicates(sentence, past_only=True):
            is_own = verb.status == "stated" and verb.form in ("active", "passive") and verb.agent != "other"
            if is_own and verb.verb in ("accept", "adopt", "approve", "endorse", *_VERBS_OF_RESOLVING):
                return sentence
    return None


def names_outcome(sentence: str) -> bool:
    """Whether a sentence has a word for an outcome, in any role."""
    verbs = (verb for verb in find_predicates(sentence) if verb.verb in _VERBS and verb.form != "modifier")
    return any(verbs) or any(_idioms(sentence)) or contains_any(sentence.lower(), ("refusal", "approval"))


def narrates_outcome(sentence: str) -> bool:
    """Whether a sentence is like "It was refused in May"."""
    return any(verb.verb in _VERBS and verb.is_narrated for verb in find_predicates(sentence))


def recommended_outcome(text: str) -> ApplicationOutcome | None:
    """The outcome that a narrative says officers recommended: "The application was recommended for approval"."""
    matches = filter(None, map(_RECOMMENDED.search, decision_sentences(text)))
    advised = (_ACCEPTANCE.sub("", match.string[match.end() :].removeprefix(" of")) for match in matches)
    return next(filter(None, map(read_outcome, advised)), None)


def follows_officers(decision: str) -> bool:
    """Whether a decision accepts the officers' recommendation."""
    return "recommend" in decision.lower() and _FOLLOWS_OFFICERS.search(_OVERTURNED.sub(" ", decision)) is not None


def is_about_application(decision: str) -> bool:
    """Whether a decision mentions an application, a permission or a licence."""
    return _ABOUT_APPLICATION.search(decision) is not None


def approves_detail(sentence: str) -> bool:
    """Whether a decision is on what follows from a refusal: "the final wording be approved"."""
    return _DETAIL.match(sentence) is not None
