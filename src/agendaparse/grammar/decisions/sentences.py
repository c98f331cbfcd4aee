"""Find the sentences in which a meeting disposes of business without a cue: "The Committee approved the budget".

The evidence is a verb of deciding in a main clause (`predicates`), and each reason against it is an `Objection`.
"""

from collections.abc import Callable, Iterator
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.subjects import address_score
from agendaparse.grammar.debates.motions import has_move
from agendaparse.grammar.debates.outcome_words import DEFEATED
from agendaparse.grammar.decisions.choices import choice_as_approval, may_choose
from agendaparse.grammar.decisions.paragraph_kinds import is_operative
from agendaparse.grammar.decisions.predicates import SPEECH_VERB, Predicate, find_predicates, has_past_form, is_dated
from agendaparse.grammar.decisions.refusals import may_refuse, mentions_request, refusal_as_approval
from agendaparse.grammar.decisions.sole_decider import SoleDecider
from agendaparse.grammar.decisions.verdicts import Evidence, Objection, Rule, Verdict
from agendaparse.grammar.meetings.nouns import COMMITTEE_NOUNS, MEETING_NOUN
from agendaparse.grammar.names.parse import starts_with_person
from agendaparse.grammar.names.titles import ANY_CLLR, PRESIDER
from agendaparse.grammar.names.words import HONORARY
from agendaparse.grammar.reports.nil_values import is_nil_value
from agendaparse.grammar.sentences import first_sentence, has_open_bracket, last_sentence, sentences
from agendaparse.grammar.text import contains_any, folded_words
from agendaparse.grammar.values import has_digits

ACCOUNT_CHARS = 500  # from the mention of another meeting to the end of what is reported of it
MAX_BRACKET_CHARS = 40  # from a full stop inside brackets to their end

_TAKE_A_CLAUSE = frozenset("agree decide resolve vote determine".split())
_DISPOSE = frozenset("approve ratify endorse defer co-opt".split())  # others seldom do these in minutes
_ACT = frozenset("adopt authorise authorize delegate grant refuse reject award postpone revoke instruct".split())
_APPOINT = frozenset("elect appoint co-opt confirm".split())
_COMMENT = frozenset("object support recommend".split())

_PAPER = r"""
    (?: reports? | minutes | item | updates? | presentation | papers? | briefing | work\ ?(?:plan|programme)
      | (?:forward|action)\ (?:plan|list|log) | tracker | accounts | reconciliations? | recommendations? | dates
      | schedule | contents )"""
_BUSINESS = rf"""
    (?: {_PAPER} | items | applications? | permission | licen[cs]e | payments? | cheques? | invoices? | budget | precept
      | quot(?:e|ation)s? | tender | estimate | proposals? | motion | request | polic(?:y|ies) | standing\ orders
      | regulations | code | statements? | return | agenda | assessment | register )"""
_HEAD = (
    r"\W*+(?:(?!(?:that|in|of|to|from|with|on|about|for|by)\b)[\w'’/&.-]++\ ){0,7}?"  # the words before the main noun
)
_IS_PAPER = regex.compile(rf"{_HEAD}{_PAPER}\b(?!['’])", regex.IX)
_IS_BUSINESS = regex.compile(rf"{_HEAD}{_BUSINESS}\b(?!['’])", regex.IX)
_PHRASE_END = regex.compile(
    r"""  [,;:(.]                                                   # "the budget, as amended"
        | \b (?: that | in | of | to | from | with | on | for | by  # "the report on parking"
               | as | which | subject | ha[ds] | was | were ) \b    # "the plan subject to costs"
    """,
    regex.VERBOSE,
)
_WE = regex.compile(r"\bwe(?: all)?$", regex.IGNORECASE)
_INTRODUCES_ACCOUNT = regex.compile(  # the speaker's own words may follow, which they do not after "reported that"
    r"""\b(?: spoke | addressed | wrote | (?:reported|said)(?!\ that) | (?:was|were)\ read | read\ (?:out|an?|the)
            | (?:gave|presented|read)\ (?:\w+\ ){0,3}(?:account|introduction|presentation|report|talk|update) )\b""",
    regex.IX,
)
_ACCOUNT_TITLE = regex.compile(r"\b(?:reports?|presentation|talk)\b", regex.IGNORECASE)
_NOT_BUSINESS = regex.compile(rf"{_HEAD}(?:apolog\w+|amendments?|declarations?|interests?)\b", regex.IX)
_MINUTES = regex.compile(rf"{_HEAD}minutes\b", regex.IX)
_TRUE_RECORD = regex.compile(
    r"\b(?:true|correct|accurate)\ (?:record|copy|account|reflection)|\bas\ (?:being\ )?(?:correct|accurate|read)\b",
    regex.IX,
)
_OFFICE = regex.compile(rf"\b(?:chair\w+|{PRESIDER}|{HONORARY}|representatives?|auditor|unopposed)\b", regex.IX)
_MANNER = r"""
    (?: [\s,]* (?: \w+ly | in\ principle | nem\.?\ con\.? | \([^()]{0,90}\) | without\ \w+
                 | by\ (?:(?!to\ \D|that\b)[\w'’]+\ ?){1,7}(?<!\ ) ) (?!\w) ){0,3} [\s,]*"""
_STATE = "(?:was|were|is|are|had|has|have|appears|seems|requires)"
# What follows a verb such as "agreed": nothing new (" to this."), a view (" with the Clerk") or a clause
# (" that it be let", " the fee was too high"). No group matches an object or a task (" to buy a bench").
_COMPLEMENT = regex.compile(
    rf"""{_MANNER}
    (?: (?P<none> (?:(?:to|of|with)\ )?(?:(?:this|these|it)(?:\ \w+)?|the\ (?:motion|proposal|suggestion|above))?\W*$
                | (?:and|but|although|with\ \w+\ abst\w+)\b )
      | (?P<view> with\b )
      | (?P<clause> that\b
          | (?=(?:(?!(?:to|and|which|who|as|subject|with)\b)[\w'’]+\ ){{1,12}}
               (?:{_STATE}|[cw]ould|should|will)\b) )
    )?""",
    regex.IX,
)
_PARTICIPLE = r"(?:\w+ly\ )?(?:\w+(?:ed|en|wn|ght)|made|sent|set|sold|paid|held|kept|put|done|left|cut|let)\b"
_FORECAST = r"""  # after "would", it says what is likely, and not what anyone is to do
    (?: be | have | need | cause | encourage | help | benefit | result | harm | expect | depend
      | probably | possibly | necessarily )\b"""
# A clause's verb. A `directive` says what is to be done; the others state a fact or a view.
_CLAUSE_VERB = regex.compile(
    rf"""\b(?:
        (?P<directive> should(?!\ there) | shall | must     # "the Clerk should write", but not "should there be"
          | (?<!\b(?:[cw]ould|will|can|may|might|to|not|should\ there)\ )be  # "the pier be let", not "likely to be"
          | (?:is|are|was|were|clerk)\ to                   # "the Clerk is to write"
          | need\w*\ to\ be                                 # "the gate needs to be painted"
          | (?:is|are)\ \w+ed                               # "the fee is waived"
          | (?:would|will)(?:\ not|\ also|\ now)?+          # "a letter will be sent", "she would write"
            \ (?:be\ {_PARTICIPLE}|(?!{_FORECAST})) )
      | {_STATE} | did | does                               # "the fee was too high"
      | would | will | could | can | may | might | needs?   # "a sign would help"
      | (?<!\b(?:the|an?)\ )(?-i:\p{{Ll}}{{3,}}ed)(?<!eed)  # "the roof leaked", but not "the revised speed limit"
    )\b""",
    regex.IX,
)
_NOT_A_FRAGMENT = regex.compile(  # a noun phrase, or a progress report
    r" (?:decisions?|authority$|and (?:ordered|paid|sent|completed))\b", regex.IGNORECASE
)
_PROPOSAL = regex.compile(
    r"""\b (?: (?:propos|suggest|request|nominat) \w+               # "Cllr Ash suggested", "a proposal"
             | ask(?:ed|ing) | recommended | offered | volunteered  # "the club asked for a grant"
             | should                                               # "the gate should be locked"
           ) \b""",
    regex.IX,
)
_REMARK = regex.compile(
    rf"""\b(?<!\b(?:be|been|was|were|the|as)\ )
    (?: {SPEECH_VERB} | suggested | expressed | raised | questioned | spoke | thanked
      | asked\ (?:about|how|wh\w+) )\b""",
    regex.IX,
)
_UNPARSED_LABEL = regex.compile(
    r"""(?: [\d. ]{0,30} \(? (?: [a-z]\d? | [ivx]{1,5} | \d ) \)  # "4.2 (a) Agreed", "iv) Agreed"
          | ·\d+                                                  # "·12 Agreed"
          | \d{1,3} / \d\d (?: \.\d\d? )?                         # "104/25.1 Agreed"
        ) \ (?=\p{Lu})""",
    regex.VERBOSE,
)
_PRAISE = regex.compile(
    r"""\b (?: (?:works?|worked|went|looks?|looked) \ (?:very\ )? (?:well|good)  # "the fair went very well"
             | be \ (?:\w+ly\ )? (?:missed|welcomed)                             # "she would be greatly missed"
           ) \b""",
    regex.VERBOSE,
)
_WORDED_MOTION = regex.compile(rf"(?:A|The) (?:motion|proposal) (?:to|that) (?!amend|.*\b(?:{DEFEATED}|amendment)\b)")
_OTHER_MEETING = regex.compile(
    r"\b(?:report|minutes)\ o[fn]\ .{0,80}\bcommittee\ (?:meeting\ )?held\b | \breports?\ from\ outside\ bodies",
    regex.IX,
)
_NEWS_TITLE = regex.compile(  # of an item in which members bring news of other bodies
    rf"(?=.*\b(?:report|update)).*\b(?:(?:county|district|borough)\ {ANY_CLLR}|outside\ bodies)", regex.IX
)
_AT_COUNCIL = regex.compile(
    r"""\b(?:at|attended|motion\ to)\ (?P<name>(?:\w+\ ){1,3}council)\b(?!['’])
      | \b(?P<name>\w+\ council)\ (?:meeting|met)\b""",
    regex.IX,
)
_COUNCIL_OF_TIER = regex.compile(r"(?i)\b(?:county|district|borough) council\b")
_BARE_PLURAL = regex.compile(r"(?i)(?!(?:the|these|those|both|all|its|their)\b)(?:[a-z-]+ ){0,3}[a-z]+[^\Wisu]s")
_AGAINST = regex.compile(r" (?:\w+ly )?against ")
# "Several members", "Two members", but not "All members", "Committee members" or "After discussion members".
_SOME_MEMBERS = regex.compile(rf"(?i)\b(?!(?:the|all|{MEETING_NOUN}) )\w+(?<!discussion|debate) members$")
_COMMITTEE_WAS = regex.compile(r"The (?:(?:\p{Lu}\w+|and) ){0,6}Committee (?:was|were|had been)\b")
_FOR_BUSINESS = regex.compile(
    rf"(?:\bin favour of|^(?:\w+ly )?against) (?!.*\b(?:motion|amendment|against|{DEFEATED})\b)", regex.IGNORECASE
)
_INTENTION = regex.compile(  # after "it was agreed that", enough to show that more than a view is recorded
    r"""\b(?: (?<!(?:public|people|residents)\ )need\w*\ to | be\ required
            | agenda | (?:content|happy)\ to | will | wish\w*
            | (?<!\b(?:little|nothing|much)\ (?:\w+\ )?)could(?!\ probably|\ possibly)
            | no\ (?:further|action|object\w+|comment\w*) )\b""",
    regex.VERBOSE,
)
# A reason or a remark after the main clause: "was unsafe because it is cracked", "was unsafe; it is cracked". Not if
# another clause follows: "was unsafe when wet and should be closed".
_AFTER_VIEW = regex.compile(r"; it .*|(?<=\w )(?:when|because|since) (?:(?! and | but | so )[^,;])*$")
_PERMISSION = regex.compile(r"(?i)(?<!grant )\b(?:applications?|permission|consent|appeal|planning$)\b")
_APPRAISED = regex.compile(r"\b(?:is|was|be) \w+(?<!ed) that\b.*")  # "was desirable that it could be"
_PRONOUN = regex.compile(
    r"""(?:.*\s)? (?: this | these | they | which | all | motion
                    | th(?:is|e|ese)\ (?:\w+\ )?(?:recommendations?|proposals?|suggestion|resolution) )
      | \W*""",
    regex.IX,
)
_ELSEWHERE = regex.compile(  # what follows in the paragraph is an account of another meeting
    r"""\b(?: (?:attended|had|held|been|at|on)\ (?:an?|its|their|that|the\ (?:last|previous|recent))
              \ (?:[\w'’]+\ ){0,4}meeting
            | attended\ the\ (?:[\w'’]+\ ){1,5}meeting
            | met\ (?:with|on) | had\ met | at\ the\ workshop | reported\ back
            | meeting\ (?:[\w'’]+\ ){0,5}(?:(?:was|been)\ held|(?:took|taken)\ place) )\b""",
    regex.IX,
)
_CITES_MEETING = regex.compile(r"(?i)\b(?:as|not) \w+ed at the (?:last|previous) meeting")  # and gives no account of it
_SAME_OCCASION = regex.compile(r"(?i)\bat th(?:e|at) meeting\b|\bagreed there (?:that|to)\b|\bto meet again\b")
_PERFECT_TENSE = regex.compile(r"\bha(?:d|s|ve) (?!an? )")  # gives the background to this meeting: "She had met them"
_ACTOR = r"\b(?:\p{Lu}\S*|s?he|they|we|clerk|club|council|committee|group|school)"  # is given tasks and permission
_SPECULATION = regex.compile(  # what might follow, unlike the permission in "the club could use the field"
    rf"""\b(?: might | (?:could|may)\ be\ (?: an? | too | very | \w+(?:ous|ive|ful|ial|ic|cult) | costly | unsafe )
      | (?:[cw]ould|may) (?<! {_ACTOR} \ \w+ ) \ (?:\w+ly\ |also\ |well\ )?
        (?: affect | attract | become | benefit | cause | create | damage | deter | (?:dis|en)courage | drive | force
          | harm | have\ (?:\w+\ ){{0,3}}(?:effect|impact) | lead\ to | mean | pose | prove
          | result | undermine | worsen )
      | could (?<! {_ACTOR} \ could ) \ (?: collapse | cost | fail | fall | flood | save ) )\b""",
    regex.VERBOSE,
)
_NEXT_POINT = regex.compile(
    r"""  \s* [•∑] \s*                                 # "Gate mended • Bench ordered"
        | (?<= [\p{Ll}\d] \. ) (?= (?:It|The) \  )     # a lost space: "was mended.The bench"
        | (?<= \betc\. ) \s+ (?= \p{Lu}\p{Ll} )        # "bins etc. Members agreed"
        | (?<=\.) \s+
          (?: \(? (?: [a-z] | [ivx]{1,4} | \d\d? ) \)  # "was mended. (b) Bench"
            | (?: [a-z] | [ivx]{2,4} ) \.              # "was mended. ii. Bench"
          ) (?: \s+ (?=\p{Lu}) | $ )""",
    regex.VERBOSE,
)
_COMMON_WORD = regex.compile(rf"\m(?:\p{{Ll}}{{4,}}|(?i:{_BUSINESS})\b)|£", regex.VERBOSE)  # not a name
_PROCEDURE_WORDS = frozenset(
    """above abstained abstention abstentions accept accepted action adopted against agree agreed agreement although
    approve approved being carried contained councillors declared declined down duly favour from hands majority meeting
    members motion moved passed present proposal proposals proposed proposer recommendation recommendations
    report seconded seconder show suggestion taken turned that then these they this unanimous unanimously vote voted
    votes voting were which with within after following some discussion discussed second""".split()
)
_GENERIC_BODIES = frozenset((*COMMITTEE_NOUNS, "sub", "meeting", "full", "and"))
_SMALL_COUNCILS = frozenset({"parish", "town", "community"})
_TIERS = _SMALL_COUNCILS | {"district", "borough", "county"}


_ON_MINUTES = {"confirm": Rule.CONFIRMED_MINUTES, "sign": Rule.SIGNED}  # of anything else they decide nothing


class DecisionSentence(NamedTuple):
    """A sentence that may record a decision, by its offsets."""

    start: int
    end: int
    evidence: Evidence


class ItemContext(NamedTuple):
    """The body that met and the business before it, as far as they are known.

    Attributes:
        title: The title of the item.
        opening: Its first paragraph, which may name the body: "Cabinet considered a report".
        is_notified: Whether the business is applications that another authority decides.
        is_consultee: Whether the body has no power to decide applications.
        decider: The one member or officer who takes its decisions, if it is such a meeting.
    """

    council: str | None = None
    committee: str | None = None
    title: str = ""
    opening: str = ""
    is_notified: bool = False
    is_consultee: bool = False
    decider: SoleDecider | None = None

    def is_title(self, phrase: str) -> bool:
        """Whether a noun phrase names the item: "the Tree Strategy" under that title."""
        words = [word for word in folded_words(_PHRASE_END.split(phrase, maxsplit=1)[0]) if len(word) > len("the")]
        return bool(words) and words[-1] in folded_words(self.title)

    @property
    def _is_whole_council(self) -> bool:
        return (self.committee or "").lower().endswith("council")

    def is_subordinate(self, name: str) -> bool:
        """Whether "the Committee" is in the minutes of a whole council, which then only reports what it did."""
        return name.lower() == "committee" and self._is_whole_council

    def is_vote_of_committee(self, result: str) -> bool:
        """Whether the result of a vote, in the minutes of a whole council, is that of one of its committees."""
        return self._is_whole_council and _COMMITTEE_WAS.match(result) is not None

    @property
    def reports_other_meeting(self) -> bool:
        """Whether the item is an account of another body's meeting, whose own decisions it may tell of."""
        return _OTHER_MEETING.search(self.title) is not None and self._is_whole_council

    def is_other_council(self, name: str) -> bool:
        """Whether a name is that of a principal council of another tier: "District Council" in a parish's minutes."""
        tier, own = (_TIERS.intersection(folded_words(council)) for council in (name, self.council or ""))
        return name.lower().endswith("council") and bool(tier - _SMALL_COUNCILS and own) and tier.isdisjoint(own)

    def may_be_news(self, text: str) -> bool:
        """Whether the title, or a paragraph up to the end of a vote, suggests that another council took that vote."""
        places = (match["name"] for match in _AT_COUNCIL.finditer(text[-ACCOUNT_CHARS:]))
        return _NEWS_TITLE.match(self.title) is not None or any(map(self.is_other_council, places))

    @property
    def is_about_other_council(self) -> bool:
        """Whether the title names a council of another tier, or news from it: "District Council Matters"."""
        names = (match[0] for match in _COUNCIL_OF_TIER.finditer(self.title))
        return _NEWS_TITLE.match(self.title) is not None or any(map(self.is_other_council, names))

    def is_own_body(self, name: str) -> bool:
        """Whether a name can be this body's, and is not that of a committee which reports to it."""
        return self.is_called(name) and not self.is_subordinate(name)

    def is_called(self, name: str) -> bool:
        """Whether a name can be this body's. "Cabinet" in the minutes of a scrutiny panel is not."""
        if self.opening.removeprefix("The ").startswith((f"{name} considered ", f"{name} received ")):
            return True
        own = folded_words(self.committee or "")
        council = folded_words(self.council or "")
        words = set(folded_words(name)) - _GENERIC_BODIES
        if len(name) <= len("ABCPC") and name.isupper() and name.endswith("C"):
            initials = "".join(word[0] for word in council).upper()
            return len(name) == len("PC") or (name[0] == initials[:1] and name[-2:] == initials[-2:])
        if not own or "council" in own or not _SMALL_COUNCILS.isdisjoint(council):
            own = [*own, *council, *_SMALL_COUNCILS, "council"]
        return words <= set(own) or (self.committee is None and len(words) == 1)


def find_decision_sentences(text: str, context: ItemContext) -> Iterator[DecisionSentence]:
    """Yield the sentences of a paragraph that record a decision of the meeting, or may do so."""
    if not has_deciding_verb(text):
        return
    for start, sentence in statements(text):
        verdicts = _verdicts(text, start, sentence, context)
        found = [verdict.evidence for _, verdict in verdicts if isinstance(verdict, Rule)]
        if found:
            label = _UNPARSED_LABEL.match(sentence)
            yield DecisionSentence(start + (label.end() if label else 0), start + len(sentence), max(found))


def has_deciding_verb(text: str) -> bool:
    """Return whether a text has a verb with which narrative can record a decision: "approved", "did not approve"."""
    return has_past_form(text) or may_refuse(text) or may_choose(text)


def judge_verbs(text: str, context: ItemContext) -> Iterator[tuple[str, Verdict]]:
    """Yield each verb of deciding in a paragraph, with the rule that accepts it or the objection.

    The verb is as printed, except that a refusal or a choice is judged as an approval.
    """
    for start, sentence in statements(text):
        yield from _verdicts(text, start, sentence, context)


def _verdicts(text: str, start: int, sentence: str, context: ItemContext) -> Iterator[tuple[str, Verdict]]:
    """Yield each verb of deciding in the sentence at `start`, and whether it shows a decision of this meeting."""
    before = text[max(0, start - ACCOUNT_CHARS) : start].rstrip()
    if context.decider is not None:
        sentence = context.decider.as_meeting(sentence)
    reworded = choice_as_approval(refusal_as_approval(sentence, before))
    for predicate in find_predicates(reworded, past_only=True):
        verdict = _evidence(predicate, reworded, context)
        if reworded != sentence and _SOME_MEMBERS.search(predicate.subject):  # "Four members did not agree to it"
            verdict = Objection.OTHER_AGENT
        if isinstance(verdict, Rule) and (
            _is_elsewhere(predicate, reworded, before)
            or _is_speakers_own(predicate, before, context)
            or _is_opposition_of_others(predicate, before, context)
            or context.is_subordinate(predicate.body or "")
            or (reworded != sentence and _may_be_reported_refusal(predicate, before, context))
        ):
            verdict = Rule.MAY_BE_OTHERS
        yield reworded[predicate.start : predicate.end], verdict


def _is_speakers_own(verb: Predicate, before: str, context: ItemContext) -> bool:
    """Whether the subject is the "we" of somebody's account, such as a club's report. Elsewhere it is the meeting."""
    if verb.agent != "members" or _WE.search(verb.subject) is None:
        return False
    if _ACCOUNT_TITLE.search(context.title):
        return True
    return any(map(_INTRODUCES_ACCOUNT.search, (before, first_sentence(context.opening))))


def _may_be_reported_refusal(verb: Predicate, before: str, context: ItemContext) -> bool:
    """Whether a refusal that does not say who refused may be a general fact, or news of another body.

    "Cheques were not accepted" is about cheques in general. "Kerbs were not approved" may be news if it is in an item
    on another council, or within an account and about no business of the meeting.
    """
    if verb.agent is not None or verb.form != "passive" or verb.is_impersonal or _lacks_object(verb):
        return False
    if context.is_title(verb.subject):
        return False
    if verb.verb not in {"agree", *_DISPOSE, *_ACT} and _BARE_PLURAL.fullmatch(verb.subject):
        return True
    if mentions_request(f"{last_sentence(before)} {verb.subject} {verb.rest}"):
        return False
    return context.is_about_other_council or (bool(before) and not _acts_on_business(verb, context))


def _is_opposition_of_others(verb: Predicate, before: str, context: ItemContext) -> bool:
    """Whether those who "voted against" may be another council, or only some of this one: "Labour members"."""
    if verb.verb != "vote" or _AGAINST.match(verb.rest) is None:
        return False
    return _SOME_MEMBERS.search(verb.subject) is not None or context.may_be_news(before)


def _is_elsewhere(verb: Predicate, sentence: str, before: str) -> bool:
    """Whether a verb is in an account of another meeting, where "it was agreed" and "the committee" mean that one.

    `before` is the text of the paragraph before the verb's sentence.
    """
    is_vague = verb.agent is None or verb.subject.lower().endswith(("the committee", "the board", "the meeting"))
    if not is_vague or _MINUTES.match(verb.subject):
        return False
    if _ELSEWHERE.search(sentence, 0, verb.start):
        return True
    before = _CITES_MEETING.sub("", before)
    return _ELSEWHERE.search(before) is not None and _continues_account(verb, sentence, before)


def _continues_account(verb: Predicate, sentence: str, before: str) -> bool:
    """Whether a later sentence is still about another meeting. The formula "It was agreed" returns to this one."""
    if not (verb.is_impersonal or sentence.startswith("Agreed ")) or _SAME_OCCASION.search(sentence):
        return True
    if "was also" in sentence and not contains_any(before, ("It was agreed", "It was resolved")):
        return True
    if "public meeting" in before:  # it takes decisions of its own
        return True
    mentions = (earlier for _, earlier in sentences(before) if _ELSEWHERE.search(earlier))
    if any(is_dated(mention) or mention.startswith("On ") for mention in mentions):
        return True  # "At the last meeting, ...", "On Monday they met with ..."
    previous = last_sentence(before)
    follows_mention = _ELSEWHERE.search(previous) is not None
    return follows_mention and (verb.verb == "decide" or not _PERFECT_TENSE.search(previous))


def statements(text: str) -> Iterator[tuple[int, str]]:
    """Yield the offset and text of each sentence, and of each point of a list that runs on in the paragraph."""
    start = None
    for offset, sentence in sentences(text):
        start, end = offset if start is None else start, offset + len(sentence)
        if has_open_bracket(text[start:end]) and ")" in text[end : end + MAX_BRACKET_CHARS]:  # "(Chq. No. 12)"
            continue
        has_points = contains_any(text[start:end].rstrip("."), ".•∑")
        if has_points:
            for mark in _NEXT_POINT.finditer(text, start, end):
                if text.endswith(":", 0, mark.start()):  # the sentence introduces the list
                    break
                yield start, text[start : mark.start()]
                start = mark.end()
        yield start, text[start:end]
        start = None


def names_business(text: str) -> bool:
    """Return whether a text says what was decided, and not only who moved it and how the vote went."""
    return any(word[0].lower() not in _PROCEDURE_WORDS for word in _COMMON_WORD.finditer(text))


def without_procedure(text: str) -> str:
    """Return the words of a text without those that any decision may have, such as "approved" and "unanimously"."""
    return " ".join(word for word in folded_words(text) if word not in _PROCEDURE_WORDS)


def up_to_true_record(text: str) -> str | None:
    """Return a text up to the end of "as a true record", and so without corrections; None if it has no such words."""
    found = _TRUE_RECORD.search(text)
    return text[: found.end()] if found else None


def approves_minutes(text: str) -> bool:
    """Return whether a paragraph says that the minutes are a correct record."""
    return _MINUTES.match(text) is not None and _TRUE_RECORD.search(text) is not None


def proposes(sentence: str) -> bool:
    """Return whether a sentence puts forward something that the meeting could then agree to."""
    return _PROPOSAL.search(sentence) is not None


def is_remark(text: str) -> bool:
    """Return whether a text reports what somebody said, asked or thought, and nothing in it may record a decision."""
    verdicts = {verdict for _, verdict in judge_verbs(text, ItemContext())}
    if any(isinstance(verdict, Rule) for verdict in verdicts) or is_operative(text):
        return False
    return Objection.OPINION in verdicts or _REMARK.search(text) is not None


def is_opinion(sentence: str) -> bool:
    """Return whether all that a sentence does is agree on a view: "Members agreed that it was a pity"."""
    first = next(iter(find_predicates(sentence, past_only=True)), None)
    if first is None or first.verb != "agree" or _TRUE_RECORD.search(sentence):
        return False
    kind, text = _complement(first)
    return kind == "clause" and _is_view(text)


def is_speculation(text: str) -> bool:
    """Return whether a text only says what might happen: "higher rents could deter tenants"."""
    rest = _SPECULATION.sub("", text)
    return rest != text and not _INTENTION.search(rest)


def _is_view(clause: str) -> bool:
    """Whether a clause says how things are, and not what is to be done."""
    verbs = list(_CLAUSE_VERB.finditer(_AFTER_VIEW.sub("", clause)))
    return bool(verbs) and not any(verb["directive"] for verb in verbs)


def _evidence(predicate: Predicate, sentence: str, context: ItemContext) -> Verdict:
    if not _is_statement(predicate, sentence):
        return Objection.NOT_A_STATEMENT
    if predicate.status != "stated":
        is_assent = _is_embedded_assent(predicate, sentence) and _is_ours(predicate, context)
        return Rule.EMBEDDED_ASSENT if is_assent else Objection[predicate.status.upper()]
    if predicate.verb in ("agree", "approve", "accept", "confirm", "sign", "authorise") and _TRUE_RECORD.search(
        sentence
    ):
        return _evidence_of_true_record(predicate, sentence, context)
    if predicate.verb == "carry":
        return Rule.CARRIED if _carries_worded_motion(predicate, sentence) else Objection.VOTE_ONLY
    if not _is_ours(predicate, context):
        return Objection.OTHER_AGENT
    if _is_notified(predicate, sentence, context):
        return Objection.NOTIFIED
    return (
        _evidence_of_complement(predicate) if _takes_complement(predicate) else _evidence_of_object(predicate, context)
    )


def _is_statement(predicate: Predicate, sentence: str) -> bool:
    if not predicate.is_narrated or sentence.endswith("?"):
        return False
    is_empty_field = predicate.rest.startswith(": ") and is_nil_value(predicate.rest[2:])  # "Approved: N/A"
    return predicate.form != "fragment" or not (is_empty_field or _NOT_A_FRAGMENT.match(predicate.rest))


def _evidence_of_true_record(predicate: Predicate, sentence: str, context: ItemContext) -> Verdict:
    if predicate.form == "fragment" and not _names_minutes(f"{context.title} {sentence}"):  # above a line to sign on
        return Objection.NOT_A_STATEMENT
    if predicate.verb == "sign":
        return Rule.SIGNED
    return Rule.TRUE_RECORD if _is_ours(predicate, context) else Rule.TRUE_RECORD_OF_OTHERS


def _carries_worded_motion(predicate: Predicate, sentence: str) -> bool:
    is_put = predicate.form == "passive" and _WORDED_MOTION.match(sentence) is not None and not has_move(sentence)
    return is_put and _complement(predicate)[0] == "none"


def _is_notified(predicate: Predicate, sentence: str, context: ItemContext) -> bool:
    """Whether a body that only comments on applications is told what became of one."""
    if (
        context.is_notified
        and predicate.agent is None
        and predicate.verb not in ("agree", "resolve")
        and not predicate.is_impersonal
    ):
        return True
    if not context.is_consultee or predicate.verb not in ("grant", "refuse", "approve", "reject"):
        return False
    if predicate.agent is not None:
        return predicate.verb in ("grant", "refuse") and "planning" in predicate.subject.lower()
    is_own = contains_any(sentence, ("£", " to use ", " to hold "))  # its own grants and land
    is_development = "planning" in f"{context.opening} {sentence}".lower() or address_score(sentence) > 1
    return is_development and _PERMISSION.search(predicate.subject) is not None and not is_own


def _takes_complement(predicate: Predicate) -> bool:
    """Whether what is decided follows a verb such as "agreed", and is not its subject."""
    if predicate.verb not in _TAKE_A_CLAUSE:
        return False
    if predicate.form == "fragment":
        return _PRONOUN.fullmatch(predicate.subject) is not None or predicate.subject.endswith(",")
    return predicate.form != "passive" or predicate.is_impersonal or predicate.rest.startswith(" that ")


def _is_embedded_assent(predicate: Predicate, sentence: str) -> bool:
    """Whether a verb outside the main clause is like "..., which was agreed"."""
    if (
        predicate.verb not in ("agree", "approve")
        or predicate.form != "passive"
        or not predicate.subject.endswith(("which", "this"))
    ):
        return False
    if predicate.status == "reported" and "which" in predicate.subject and not proposes(sentence):
        return False
    return predicate.status in ("subordinate", "reported") and _complement(predicate)[0] == "none"


def _names_minutes(text: str) -> bool:
    return contains_any(text.lower(), ("minute", "notes", "last meeting", "previous meeting"))


def _is_ours(predicate: Predicate, context: ItemContext) -> bool:
    return predicate.agent != "other" and (predicate.body is None or context.is_called(predicate.body))


def _complement(predicate: Predicate) -> tuple[str | None, str]:
    """The kind of what follows a verb, and its text. The kind is None for an infinitive or a noun."""
    match = _COMPLEMENT.match(predicate.rest)
    return (match.lastgroup, predicate.rest[match.end() :]) if match else (None, predicate.rest)


def _evidence_of_complement(predicate: Predicate) -> Verdict:
    """Judge "agreed to ...", "agreed that ..." and "agreed" alone."""
    kind, text = _complement(predicate)
    if kind == "none":
        if predicate.rest.rstrip("-– ").endswith(":"):
            return Objection.VOTE_ONLY if predicate.verb == "vote" else Rule.STARTS_LIST
        return Rule.BARE_ASSENT if predicate.verb == "agree" else Objection.NO_OBJECT
    is_phrase = kind is None and not text.startswith(("to ", "not "))
    if is_phrase and predicate.form == "fragment" and predicate.verb != "agree":
        return Objection.NO_OBJECT
    if is_phrase and predicate.verb == "resolve" and predicate.is_impersonal:
        return Rule.MAY_MEAN_SOLVED  # "it was resolved the next day"
    if predicate.verb == "decide" and text.startswith(("what ", "whether ")):  # it does not say what was decided
        return Rule.OPEN_QUESTION
    if (verdict := _evidence_of_view(predicate, kind, text)) is not None:
        return verdict
    if predicate.verb == "vote" and not text.startswith(("to ", "not to ")):
        return (
            Rule.VOTED_ON_BUSINESS
            if _FOR_BUSINESS.search(text) and not has_digits(predicate.subject)
            else Objection.VOTE_ONLY
        )
    return Rule.SAYS_WHAT


def _evidence_of_view(predicate: Predicate, kind: str | None, text: str) -> Verdict | None:
    """Judge a complement that is worded as a view; None for any other."""
    if kind == "view":
        return Rule.VIEW_OF_PROPOSAL if "recommendation" in text or "propos" in text else Objection.OPINION
    if kind == "clause" and predicate.verb != "resolve" and _is_view(text):
        if predicate.is_impersonal and _INTENTION.search(
            _SPECULATION.sub("", _APPRAISED.sub("", text))
        ):  # nearly a formula
            return Rule.INTENTION
        return Rule.DECIDED_VIEW if predicate.verb == "decide" else Objection.OPINION
    is_praise = predicate.verb == "agree" and not text.startswith("to ") and _PRAISE.search(text.partition(",")[0])
    return Objection.OPINION if is_praise else None


def _evidence_of_object(predicate: Predicate, context: ItemContext) -> Verdict:
    """Judge a verb by what it acts on."""
    kind, text = _complement(predicate)
    if _is_undertaking(predicate):
        return Objection.OTHER_AGENT
    if _acts_on(predicate, _NOT_BUSINESS.match) or (predicate.verb == "accept" and "apolog" in context.title.lower()):
        return Objection.NOT_BUSINESS
    if predicate.verb == "note":
        return Rule.NOTED if _notes_business(predicate, context) else Objection.NOT_BUSINESS
    if predicate.verb in _APPOINT and kind != "clause" and _OFFICE.search(text.partition(",")[0]):
        return Rule.APPOINTMENT if predicate.verb != "confirm" or text.startswith("as ") else Objection.NOT_BUSINESS
    if predicate.verb in _ON_MINUTES:
        return _ON_MINUTES[predicate.verb] if _acts_on(predicate, _MINUTES.match) else Objection.NOT_BUSINESS
    if predicate.verb == "uphold":  # without an agent, it is mostly news of an inspector's decision
        return Rule.UPHELD if predicate.agent is not None else Objection.OTHER_AGENT
    return _evidence_of_comment(predicate) if predicate.verb in _COMMENT else _evidence_of_act(predicate, context)


def _evidence_of_comment(predicate: Predicate) -> Verdict:
    if predicate.agent != "body":
        return Objection.OTHER_AGENT
    is_comment = _acts_on(predicate, _IS_BUSINESS.match) or _complement(predicate)[1].startswith(
        ("approval", "refusal", "to ")
    )
    return Rule.COMMENT if is_comment else Objection.NOT_BUSINESS


def _evidence_of_act(predicate: Predicate, context: ItemContext) -> Verdict:
    """Judge a verb such as "approved" or "granted". The more senses it has, the more its object has to show."""
    if predicate.verb not in {"agree", "accept", "pass", *_DISPOSE, *_ACT, *_APPOINT}:
        return Objection.NOT_BUSINESS
    if _lacks_object(predicate):
        return Rule.BARE_ASSENT if predicate.verb in {"agree", "accept", "adopt", *_DISPOSE} else Objection.NO_OBJECT
    if _acts_on_business(predicate, context):
        return Rule.ACTS_ON_BUSINESS
    if predicate.verb in ("accept", "pass"):
        return Objection.NOT_BUSINESS
    if predicate.agent is not None or (predicate.form == "passive" and predicate.verb in {"agree", *_DISPOSE}):
        return Rule.ACT_OF_MEETING
    is_likely = predicate.verb in {"adopt", *_DISPOSE} and not has_open_bracket(predicate.subject)
    return Rule.UNKNOWN_OBJECT if is_likely else Objection.NOT_BUSINESS


def _object_follows(predicate: Predicate) -> bool:
    return predicate.form == "active" or predicate.is_impersonal or not predicate.subject


def _acts_on(predicate: Predicate, test: Callable[[str], object]) -> bool:
    """Test what a verb acts on: the subject of a passive, or else the noun after it."""
    if not _object_follows(predicate):
        return any(map(test, [predicate.subject, *predicate.subject.split(", ")[1:]]))
    kind, text = _complement(predicate)
    return kind != "clause" and bool(test(text))


def _acts_on_business(predicate: Predicate, context: ItemContext) -> bool:
    if predicate.verb in ("accept", "pass") and _complement(predicate)[1].startswith(("to ", "on ", "round")):
        return False
    is_item = (
        predicate.verb in ("adopt", "accept") and predicate.form != "fragment" and _acts_on(predicate, context.is_title)
    )
    return (
        is_item
        or _acts_on(predicate, _IS_BUSINESS.match)
        or (predicate.verb in ("agree", "approve") and "£" in predicate.subject)
    )


def _notes_business(predicate: Predicate, context: ItemContext) -> bool:
    """Whether "noted" has a paper or the item as its object, and not a piece of news."""
    text = _complement(predicate)[1]
    if _object_follows(predicate) and (text.startswith(("a ", "an ")) or " that " in text):
        return _acts_on(predicate, _IS_PAPER.match) and not text.startswith("reports ")
    return _acts_on(predicate, _IS_PAPER.match) or (
        predicate.form != "fragment" and _acts_on(predicate, context.is_title)
    )


def _lacks_object(predicate: Predicate) -> bool:
    kind, text = _complement(predicate)
    if not _object_follows(predicate):
        return _PRONOUN.fullmatch(predicate.subject) is not None
    return kind == "none" or (
        not predicate.subject and text.startswith(("as ", "for ", "subject ", "with ", "until ", "to "))
    )


def _is_undertaking(predicate: Predicate) -> bool:
    """Whether a verb is like "Cllr Ash was asked and agreed to go"."""
    kind, text = _complement(predicate)
    agreed_to = (predicate.verb, predicate.form, kind) == ("agree", "passive", None) and text.startswith("to ")
    return agreed_to and starts_with_person(predicate.subject)
