"""Find the clauses that put a question to the vote, count the votes or declare the outcome.

Reports of other decisions ("the plan had been agreed last year") and the wording of motions ("that it be deferred")
are not results.
"""

from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from functools import lru_cache

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.counts import VOTING_WORDS, with_plain_counts
from agendaparse.grammar.debates.move_cues import NO_SECONDER, find_move_cues
from agendaparse.grammar.debates.outcome_words import (
    CARRIED,
    CARRIED_WORDS,
    LOST,
    LOST_WORDS,
    OUTCOME,
    PLAIN_OUTCOME,
    REJECTED_WORDS,
)
from agendaparse.grammar.debates.pairing import is_conduct_of_debate
from agendaparse.grammar.debates.questions import (
    Aim,
    QuestionKind,
    QuestionReference,
    aim_of,
    may_be_whole,
    part_in,
    question_named,
    reference_in,
)
from agendaparse.grammar.debates.vote_words import VOTE_WORDS, reworded
from agendaparse.grammar.debates.votes import (
    NUMBER,
    Outcome,
    VoteText,
    has_other_sense,
    misses_majority,
    outcome_of,
    parse_vote,
)
from agendaparse.grammar.decisions.predicates import SPEECH_VERB, Predicate, find_predicates, is_dated
from agendaparse.grammar.denials import is_denied
from agendaparse.grammar.meetings.nouns import CONSULTED, MEETING_NOUN, OWN_BODY
from agendaparse.grammar.names.parse import starts_with_person
from agendaparse.grammar.names.titles import ANY_CLLR, ANY_TITLE, CLLRS
from agendaparse.grammar.sentences import last_sentence, sentence_end, sentences
from agendaparse.grammar.text import contains_any

MAX_SHORT_OUTCOME_WORDS = 4  # of a clause that states an outcome of something else: "Accounts were carried."

_STEMS = (
    *CARRIED_WORDS, *LOST_WORDS, "carr", "fall", "supported", "withdr", "deferred",
    "vot", "favour", "unanim", "substantive", " put", "against", "abst",
    "by all", "in agreement", "full agreement", "favor", "majority",
    "successful", " won", "seconder", "not seconded", "unseconded", "of a second",
    "no support", "nobody seconded", "one seconded", "died", "resolved (",
    "finding", "referred", "show of hands", "division", "incorporat", "aif", "not pass", "motion status",
    "derbyniwyd", "gwrthodwyd", "pleidleis", "yn gyt", "unfrydol", "o blaid",
)  # fmt: skip
_QUESTION = r"(?:motion|amendment|recommendations?|proposal|proposition|resolution)"
_QUESTION_STEMS = ("motion", "amendment", "recommendation", "propos", "resolution")
_NOT_ASSERTED = regex.compile(
    rf"""
      “[^“”]*” | "[^"]*"                                                # a quotation
    | \bbe(?<!\b(?:declared|found|deemed)\s(?:\w+\s){{0,2}}to\sbe)\s+(?:now\s+|\w+ly\s+)?\w+(?:\s+and\s+\w+ed\b)?
                                                                        # "be deferred", not "declared to be lost"
    | \bas\s+(?:previously\s+)?(?:agreed|approved)\b
    | \b{SPEECH_VERB}\s+(?:\w+\s+){{0,2}}?(?:that|whether|if|why)\b[^;]*
    """,
    regex.IX,
)
_ANNOUNCING_VERBS = ("declared", "announced", "confirmed", "advised", "informed")
_ANNOUNCED = regex.compile(  # reported speech that is the result of this vote
    rf"""
    \b(?:{"|".join(_ANNOUNCING_VERBS)})\s+(?:(?:the\s+)?\w+\s+(?=that))?(?:that\s+)?
    (?: the\s+(?:\w+\s+)?(?:motion|amendment)\s+(?:was|had\s+been|to\s+have\s+been)\s+(?:\w+ly\s+|therefore\s+)?
        {OUTCOME}                                     # declared that the motion had been lost
        (?:\s+by\s+{NUMBER}\s+votes\s+to\s+{NUMBER})? \W*$
      | {NUMBER}\s+(?:members|{CLLRS})\s+had\s+voted  # advised that 5 Members had voted for
    )""",
    regex.IX,
)
_BODY_VOTED = regex.compile(  # "The Committee voted against the motion", but not "Two Members voted against it"
    rf"""
    (?:the\s+(?:(?:remainder|rest|majority)\s+of\s+the\s+)?|an?\s+majority\s+of\s+)?
    (?: (?:(?-i:\p{{Lu}})\w{{1,20}}\s(?:and\s)?){{0,5}} (?:{MEETING_NOUN}|meeting)
      | (?:all\s+)?(?:members|{CLLRS})(?:\s+present)? | all | the\s+majority )
    \s+ (?:\w+ly\s+|then\s+)?
    (?: voted\s+ (?:\w+ly\s+|by\s+(?:a\s+)?majority\s+)?
        (?: (?P<lost>against|to\s+reject) | for | in\s+favou?r\s+of | to\s+(?:accept|approve|support) )
        \s+the\s+(?:\w+\s+)?(?:motion|amendment)\b(?!\s*(?::|as\s+follows|and\b))
      | (?: (?:was|were|voted)\s+ (?: (?P<lost>against|not\s+in\s+favou?r) | in\s+(?:full\s+)?(?:favou?r|agreement) )
          | (?:unanimously\s+)?agreed )
        (?:\s+(?:(?:of|with|to)\s+)?this(?:\s+\w+)?)? \W*$ )""",
    regex.IX,
)
_MEMBERS_VOTED = regex.compile(  # one side in a sentence of its own, unlike "Four members voted for the old plan"
    rf"{NUMBER}\s+(?:members?|{ANY_CLLR})\s+voted\s+(?:for|in\s+favou?r|against)\W*", regex.IGNORECASE
)
_NO_SECONDER = regex.compile(NO_SECONDER, regex.IX)
# The gap before a clause about another vote.
_CLAUSE_BREAK = regex.compile(
    rf"""
      (?:[,;]|\b(?:and|but|whereupon|so))\s+(?:(?:then|so|therefore|accordingly),?\s+)?
      (?= the\s+(?:\w+\s+)?{_QUESTION}\b             # "was lost and the motion", but not "was put and lost"
        | (?:up)?on\s+(?:\w+\s+){{0,3}}?being\s+put  # "was lost, so on being put"
        | the\s+\w+\s+(?:then\s+)?put\b              # "was lost and the Mayor put"
        | (?:\w+\s+){{0,3}}voted\s+on\s+the\s)       # "was lost and members voted on the motion"
    | (?<=substantive\smotion),?\s+(?:which|and)\s+  # "became the substantive motion, which was carried"
      (?=(?:this\s+|it\s+)?was\s)
    """,
    regex.IX,
)
_BACKGROUND = regex.compile(  # "Following debate on the amendment, ..."
    r"(?:following|after)\s+(?![^,]*\bvote\b)[^,]{3,90},\s*|as\s+[^,]*\bhad\b[^,]*,\s*", regex.IGNORECASE
)
# "went to a vote", "put to the meeting", "the motion was put", "on being put", but not "put to members that" or
# "the motion was put forward".
_PUT = regex.compile(
    rf"""
      \b(?:put|taken|went|moved|proceeded)\s+(?:straight\s+)?to\s+(?:the\s+|a\s+)?(?:\w+\s+)?vote
    | \bput\s+to\s+(?:the\s+)?(?:{OWN_BODY}|members)\b(?!\s+that)
    | \b(?:{_QUESTION}|amended),?\s+(?:was|were|being)\s+(?:then\s+)?(?:put\b(?!\s+forward)|voted\s+(?:up)?on)
    | \bput\s+the\s+(?:\w+\s+)?{_QUESTION} | \bput\s+(?:the|part)\b.{{0,600}}?\bto\s+(?:the\s+|a\s+)?vote
    | \bput\s(?:\S{{1,30}}\s){{0,3}}\S{{1,30}}['’]s?\s(?:{_QUESTION}|nomination)\sto\s(?:the|a)\svote
    | \bon\s+being\s+put\b | \bon\s+a\s+(?:further|second|subsequent)\s+vote\b
    """,
    regex.IX,
)
_VOTE_TAKEN = regex.compile(
    rf"""
      \b(?<!\bno\s)vot(?:e|es|ing)\s+                                     # "A vote was taken", not "no vote was taken"
      (?:was|were|being|having\s+been|results?|took\s+place)\b
      (?!\s+(?:not|requested|called))                                     # not "a vote was requested"
    | \b(?:vote|voting|voted)\s+(?:up)?on\s+(?:\w+\s+){{0,2}}{_QUESTION}  # "voted on the motion"
    | \b(?:on|following|after|by)\s+an?\s+(?:\w+\s+)?                     # "on a show of hands"
      (?:vote|division|show\s+of\s+hands)\b(?!\s+of\s+thanks)             # not "after a vote of thanks"
    | \bthere\s+voted\b | \bvoted\s+as\s+follows | \bcasting\s+vote
    """,
    regex.IX,
)
_TERM_OF_VOTING = regex.compile(
    rf"""
    \b(?: (?:{PLAIN_OUTCOME}|fell|fallen|withdrawn|withdrew|to\s+withdraw|deferred|passed)\b
        | ^motion\s+status: | (?:died|failed)\s+for\s+(?:lack|want)\b
        | not\s+(?:supported|agreed)\b | declared\s+(?:to\s+be\s+)?won\b
        | {_QUESTION}
          (?: \s+(?:\w+\s+)?
              (?:{LOST}|falls|died|did\s+not\s+(?:carry|pass(?=\W*$))|stood\s+referred|became\s+the\s+finding)
            | \b[^.]{{0,60}}?\b(?:was|were|is)\s+(?:\w+\s+){{0,2}}?
              (?:won|(?:un)?successful|turned\s+down) )
        | ^agreed\.?$ | (?:derbyniwyd|gwrthodwyd)\s+y\b )
    """,
    regex.IX,
)
_QUESTION_AS_SUBJECT = regex.compile(rf"(?r)\b{_QUESTION}\b[^.]{{0,60}}\b(?:was|were|is)\s+(?:\w+\s+){{0,2}}", regex.IX)
_QUESTION_AS_OBJECT = regex.compile(r"\s+the\s+(?:\w+\s+)?(?:motion|amendment)", regex.IX)
_PRONOUN_AS_SUBJECT = regex.compile(r"(?r)\b(?:it|this)\s+was\s+(?:unanimously\s+)?", regex.IX)
_HYPOTHETICAL = regex.compile(r"\b(?:had|has|have|would|could|should|may(?!\s+\d)|might|if|will)\b", regex.IGNORECASE)
_RECALLS = regex.compile(rf"\b{SPEECH_VERB}\sthe\s(?!vot|result)[\w\s]*$", regex.IX)  # "Cllr Ash said the plan| was"
_CONDITIONAL = regex.compile(r"\b(?:if|unless|would|should)\b", regex.IGNORECASE)
_AFTER_SECONDER = regex.compile(  # "Proposed by Cllr Ash, seconded by Cllr Elm and carried."
    rf"""
      \b(?:{CARRIED}|confirmed)\b.{{0,120}}\bon\s+the\s+(?:motion|proposition|proposal)\s+of\b
    | second(?:ed|er)\b.{{0,600}}(?:\band|\bbut|[;,(–-])\s*
      (?:(?:(?:it|this|which)\s+)?was\s+|(?:members|the\s+council|the\s+committee)\s+)?
      (?:\w+ly\s+|by\s(?:a\s)?majority\s(?:\w+\s)?)?
      (?: {PLAIN_OUTCOME} | agreed | approved | confirmed\s+by\s+all | withdrawn | not\s+supported
        | (?!(?-i:Fell))                                                           # a surname
          {OUTCOME} (?= \s*(?:[^\p{{L}}\s]|$) | \s(?:by|with|on\sa|\w+ly)\b ) )\b  # not "but accepted that it was dear"
    """,
    regex.IX,
)
_ACCEPTED = regex.compile(
    rf"""
      \b(?:proposer|mover|seconder|{ANY_TITLE}|leader|she|he)\b[^;]{{0,120}}?
      (?<!not\s)\b(?:accepted|agreed\s+to(?:\s+(?:accept|incorporate|include))?)\s+(?:the|this|that)\s+(?:\w+\s+)?amendment
    | \bamendment\b[^;]{{0,60}}?\bwas\s+(?:\w+ly\s+)?(?:accepted|agreed(?:\s+to)?)\s+
      (?:by\s+(?:the\s+)?(?:original\s+)?(?:proposer|mover|{ANY_CLLR}|leader)|as\s+(?:an?\s+)?(?:friendly|addendum))\b
    | \bamendment\b[^;]{{0,60}}?\bwas\s+(?:accepted\s+and\s+)?incorporated\b
    """,
    regex.IX,
)
_DECLINED = regex.compile(rf"\bnot\s+accepted\s+(?:by\s+(?!(?:the\s+)?{OWN_BODY}\b)|as\b)", regex.IGNORECASE)
_BECAME_SUBSTANTIVE = regex.compile(r"\b(?:became|becomes)\s+(?:part\s+of\s+)?the\s+substantive", regex.IGNORECASE)
_CASTING_VOTE = regex.compile(
    r"\b(?:casting|deciding)\s+vote\b(?:(?!resolved|agreed)[^.;)]){0,40}?"  # not into the wording that it carried
    r"\b(?:(?P<lost>against|to\s+reject)|in\s+(?:favou?r|support)|for)\b",
    regex.IGNORECASE,
)
_APPLICATIONS = ("application", "permission", "licence", "item", "matter")
_EVERYDAY_VERB = r"(?:lost|fell|fallen|withdrawn|withdrew|deferred|(?<!\b(?:was|were)\s)passed)"
_SAID_OF_SOMETHING_ELSE = regex.compile(  # "The tree fell", "Lost property"; but not "Item deferred" or "Result: lost"
    rf"""
      (?!.*\b(?:this|it|that|both|votes?|voting|decision|result|item|matter|application|nomination|change|request)\b)
      (?: (?:(?:was|were|and|but|so|then|therefore|declared|\w+ly)\s)*+ [\w\s'’]*\w\s (?-i:{_EVERYDAY_VERB})\b
        | {_EVERYDAY_VERB}\s (?!(?:by|on|at|to|as|for|with|due|until|pending|after|\w+ly)\b)\p{{L}} )""",
    regex.IX,
)
_OUTCOME_WITHOUT_QUESTION = regex.compile(  # "The change was not agreed and the business continued"
    rf"""(?:this|it|the\s+(?:vote|change|request)) \s+was\s+ (?:\w+\s+){{0,4}}?
    (?: {PLAIN_OUTCOME} | not\s+agreed
      | (?:agreed|supported)\s+by\s+(?:the\s+|a\s+)?(?:{OWN_BODY}|members|majority) )\b""",
    regex.IX,
)
_VIEW_OF_OTHERS = regex.compile(  # who have no vote: "The neighbours were all in favour"
    rf"(?:(?:the|all|local)\s){{0,2}}{CONSULTED}\s(?:w|ha)",
    regex.IX,
)
_NO = r"""(?<!\b(?:no|none|not|nobody|nil|0|one|without|any)\s(?:\w+\s)?)
    (?: (?P<side> against(?:\swas)? | opposed | opposition | (?<=voted\s)no )
      | oppose | declined? | turned\sdown | refused? | object(?:ed|ion)? | reject
      | not\sto\s(?:support|accept|approve)(?=\sthe\s(?:motion|amendment)) )\b"""
# "unanimously opposed", "refused unanimously", but not "unanimous, with none against". `on_question` matches if the
# motion is the object, or nothing is: it does in "unanimously opposed the motion", but not in
# "unanimously opposed the offer".
_UNANIMOUS_NO = regex.compile(
    rf"""
    \b(?: (?<= \bunanimous(?:ly)? \W{{1,3}} (?:\w+\s){{0,3}} ) {_NO}
        | {_NO} (?= (?:\s\w+){{0,3}} \W{{1,3}} unanimous ) )
    (?P<on_question> \W* (?:unanimous\w*\W*)? $ | \s(?:to\s)? (?: it | (?:the|this)\s(?:\w+\s)?{_QUESTION} )\b )?""",
    regex.IX,
)
_PLAIN_OUTCOME = regex.compile(rf"\b(?:{PLAIN_OUTCOME}|fell)\b", regex.IGNORECASE)
_QUOTED_OUTCOME = regex.compile(
    rf"[“\"‘'](?P<outcome>(?i:(?:{PLAIN_OUTCOME}|(?<=declared\s.){OUTCOME})(?: unanimously)?))[”\"’']"
)
_REQUEST_REJECTED = regex.compile(
    rf"\b(?:application|request|offer)\swas\s(?:\w+ly\s|then\s|therefore\s)?(?:{regex.any_of(REJECTED_WORDS)})\b",
    regex.I,
)
_RECORDED_VOTE = regex.compile(r"\b(?:recorded|named) vote\b", regex.IGNORECASE)
_WITHDREW_FROM = regex.compile(r"\bwithdr\w+\s+(?:from|during|for|whil)", regex.IGNORECASE)
_OUTCOME_NEXT = regex.compile(
    r"""
    [\s,;.:()\[\]–—-]* (?:and\s+|(?:result|outcome):\s*)?
    (?: (?:it|this)\s+ | which\s(?=was\s(?:not\s|unanimously\s)?agreed\.) )?   # not "which was agreed in May"
    (?:(?:was|were)\s+)? (?:(?:duly|unanimously|all)\s+)?
    (?P<outcome>(?:not\s+)?\w++(?:\sdown\b)?)
    (?!\s+(?:that|to|by)\b)""",
    regex.IX,
)
_ELECTED = regex.compile(  # "Cllr Ash was duly elected", "... and thus appointed"
    r"""(?: \b(?P<surname>\p{Lu}[\p{L}'’-]{1,30}+)\swas | (?<!\bbe\s\w+\s)\band(?:\swas)? )
    (?:\s(?:\w{2,20}ly|then|thus|therefore|declared))* \s(?P<verb>(?:re-?)?(?:elected|appointed)|co-?opted)\b""",
    regex.VERBOSE,
)
_QUESTION_DECIDED = r"the\s+(?P<question>(?:\w+\s+){0,2}?(?:motion|amendment)|proposal(?=\sbe\sagreed))\b"
_DECIDES_QUESTION = regex.compile(
    rf"""
      (?P<lost> to\s+reject | (?:not\s+to|to\s+not)\s+(?:adopt|accept|approve|support) )\s+{_QUESTION_DECIDED}
    | that\s+{_QUESTION_DECIDED}\s+
      (?: (?P<lost> (?:be|is|was)\s+not | not\s+be )\b                  # that the motion be not carried
        | (?:be|is|was)\s+(?P<verb>\w+) )                               # that the motion be withdrawn
    """,
    regex.IX,
)


@dataclass(frozen=True, slots=True)
class VoteResult:
    """A clause about the vote on a question.

    Attributes:
        start, end: Its offsets in the paragraph.
        reference: The question that it is about.
        outcome: The outcome that it declares, or None.
        vote: The counts in it, or None.
        put: Whether it says that the question was put to the vote.
        accepted: Whether it says that the mover of the motion accepted an amendment, so that no vote was needed.
        decided: What was done with an application, where the clause says that instead of "carried" or "lost".
        on_division: Whether it is worded like a single vote between a motion and an amendment.
        unseconded: Whether it only says that nobody seconded the question.
        body: The name of the body that voted, if it gives one.
    """

    start: int
    end: int
    reference: QuestionReference = field(default_factory=QuestionReference)
    outcome: Outcome | None = None
    vote: VoteText | None = None
    put: bool = False
    accepted: bool = False
    decided: Aim | None = None
    on_division: bool = False
    unseconded: bool = False
    body: str | None = None


def find_results(text: str) -> tuple[VoteResult, ...]:
    """Return the clauses of a paragraph that put a question, count its votes or declare its outcome."""
    if not VOTE_WORDS.added:
        return _results_in(text)
    rewritten = reworded(text)
    printed = rewritten.printed_offset
    return tuple(
        replace(result, start=printed(result.start), end=printed(result.end)) for result in _results_in(rewritten.text)
    )


@lru_cache(maxsize=2048)  # the outline, the decisions and the debate all ask for the same text
def _results_in(text: str) -> tuple[VoteResult, ...]:
    if not contains_any(text.lower(), _STEMS):
        return ()
    text = _QUOTED_OUTCOME.sub(lambda quoted: quoted["outcome"] + "  ", text)  # the spaces keep the offsets
    text = with_plain_counts(text)
    results = (
        _parse_clause(clause, start + offset)
        for start, sentence in sentences(text)
        if contains_any(sentence.lower(), _STEMS)
        for offset, clause in _clauses(_asserted(sentence))
    )
    return tuple(
        filter(None, (_as_analysed(_with_quoted_part(result, text), text) for result in results if result is not None))
    )


def outcome_after(text: str, end: int) -> Outcome | None:
    """Return the outcome stated directly after the movers, who end at `end`: "seconded Cllr Elm, carried"."""
    match = _OUTCOME_NEXT.match(reworded(text[end:]).text)
    if match is None or has_other_sense(match.string, match.start("outcome")):
        return None
    return outcome_of(match["outcome"])


def elected_after(text: str, start: int, end: int, wording: str = "") -> bool:
    """Return whether the person whom the movers between two offsets nominate is then said to be elected."""
    first = len(text[:start]) - len(last_sentence(text[:start]))
    elected = _ELECTED.search(text, end, sentence_end(text, sentence_end(text, end)))
    if elected is None or is_denied(text, elected.start("verb")):
        return False
    nomination = wording if starts_with_person(wording.removeprefix("that ")) else text[first : elected.start()]
    return elected["surname"] is None or elected["surname"] in nomination


def outcome_in_decision(decision: str) -> tuple[QuestionKind | None, Outcome] | None:
    """Read a decision that is about a question itself: "that the amendment be lost", "not to adopt the motion".

    Returns:
        What it calls the question, and the outcome; None for any other decision.
    """
    match = _DECIDES_QUESTION.match(decision)
    if match is None:
        return None
    outcome = "lost" if match["lost"] else outcome_of(match["verb"])
    return (question_named(match["question"]), outcome) if outcome is not None else None


def rejects_request(result: VoteResult, text: str) -> bool:
    """Return whether a result in a text rejects what somebody asked of the meeting, and not a motion."""
    return result.reference.kind is None and _REQUEST_REJECTED.search(text, result.start, result.end) is not None


def _is_announced(text: str) -> bool:
    return contains_any(text.lower(), _ANNOUNCING_VERBS) and _ANNOUNCED.search(text) is not None


def _asserted(sentence: str) -> str:
    """Blank out quotations, the wording of motions and reported speech, keeping the offsets of the rest."""
    if _is_announced(sentence):
        return sentence
    return _NOT_ASSERTED.sub(lambda match: "~" * len(match.group()), sentence)


def _clauses(sentence: str) -> Iterator[tuple[int, str]]:
    """Split a sentence that reports on two questions: "The amendment was lost and the motion was carried"."""
    background = _BACKGROUND.match(sentence)
    start = background.end() if background else 0
    names_question = contains_any(sentence.lower(), (*_QUESTION_STEMS, "put"))
    if names_question:
        for match in _CLAUSE_BREAK.finditer(sentence, start):
            left = sentence[start : match.start()]
            if outcome_of(left) is not None or _BECAME_SUBSTANTIVE.search(left):
                yield start, left
                start = match.end()
    yield start, sentence[start:]


def _parse_clause(clause: str, start: int) -> VoteResult | None:
    end = start + len(clause)
    lower = clause.lower()
    if "amendment" in lower:
        if _ACCEPTED.search(clause):
            return VoteResult(start, end, QuestionReference("amendment"), accepted=True)
        if _DECLINED.search(clause):
            return None
    unseconded = _NO_SECONDER.search(clause) if contains_any(lower, ("seconde", "no support")) else None
    if unseconded and outcome_of(_NO_SECONDER.sub("", clause)) is None:
        cues = find_move_cues(clause)
        is_between_moves = bool(cues) and cues[0].start < unseconded.start() < cues[-1].start
        end = start + unseconded.end() if is_between_moves else end
        return VoteResult(start, end, reference_in(clause), unseconded=True)
    vote = parse_vote(clause, min_sides=1 if contains_any(lower, VOTING_WORDS) else 2)
    may_be_of_body = vote is None and contains_any(lower, ("voted", "agree", "favo", "against"))
    if may_be_of_body and (body := _BODY_VOTED.match(clause)):
        return VoteResult(start, end, reference_in(clause), outcome="lost" if body["lost"] else "carried")
    put = contains_any(lower, ("put", "vot")) and _PUT.search(clause) is not None
    if misses_majority(clause) and not _CONDITIONAL.search(clause):
        return VoteResult(start, end, reference_in(clause), "lost", vote, put)
    return _stated_result(clause, start, vote, put=put)


def _stated_result(clause: str, start: int, vote: VoteText | None, *, put: bool) -> VoteResult | None:
    """Return the result in a clause that has counts, mentions a vote, follows a seconder or declares an outcome."""
    lower = clause.lower()
    voted = put or (contains_any(lower, ("vot", "division", "hands")) and _VOTE_TAKEN.search(clause) is not None)
    if vote is not None and not (vote.counts or voted) and _VIEW_OF_OTHERS.match(clause):
        return None
    after_seconder = contains_any(lower, ("seconde", *_QUESTION_STEMS)) and _AFTER_SECONDER.search(clause) is not None
    if not (voted or vote or after_seconder or _is_declared(clause) or "substantive" in lower):
        return None
    on_division = "a division" in clause or ("show of hands" in lower and "votes to" in lower)
    result = VoteResult(start, start + len(clause), reference_in(clause), vote=vote, put=put, on_division=on_division)
    result = _with_outcome(result, clause)
    if "elected" in lower and (elected := _ELECTED.search(clause)) is not None:
        result = replace(result, reference=replace(result.reference, nominee=elected["surname"]))
    return result if _is_fact(result, clause, voted=voted, after_seconder=after_seconder) else None


def _is_declared(clause: str) -> bool:
    """Return whether an outcome is stated so plainly that no vote needs to be mentioned."""
    if _TERM_OF_VOTING.search(clause) or _is_announced(clause):
        return True
    return any(_disposes_of_question(predicate, clause) for predicate in find_predicates(clause, past_only=True))


def _disposes_of_question(verb: Predicate, clause: str) -> bool:
    if outcome_of(clause[verb.start : verb.end]) is None:
        return False
    if verb.form == "active" and verb.agent in ("members", "body"):
        return _QUESTION_AS_OBJECT.match(verb.rest) is not None
    is_assent = verb.verb == "agree" and _PRONOUN_AS_SUBJECT.match(clause, 0, verb.start)
    return bool(is_assent or _QUESTION_AS_SUBJECT.match(clause, 0, verb.start))


def _is_fact(result: VoteResult, clause: str, *, voted: bool, after_seconder: bool) -> bool:
    """Return whether a clause states its result, and does not suppose it or use its words of something else."""
    counted = result.vote is not None and (result.vote.unanimous or len(result.vote.counts) > 1)
    if counted or (result.outcome is not None and (after_seconder or _is_announced(clause))):
        return True
    if _HYPOTHETICAL.search(clause) and not (voted and (result.put or result.outcome)):
        return False
    return voted or _is_result_without_vote(result, clause)


def _as_analysed(result: VoteResult, text: str) -> VoteResult | None:
    """Apply what the verbs of a result show: when the vote was, whose it was, and whether it was only on procedure."""
    clause = text[result.start : result.end]
    verbs = [verb for verb in find_predicates(clause) if verb.is_narrated]
    if not verbs or _is_announced(clause):
        return result
    if all(_is_earlier(verb, clause, result) for verb in verbs):
        return None
    if is_conduct_of_debate(verbs[0].rest) and not _PLAIN_OUTCOME.search(clause) and not result.put:
        if _RECORDED_VOTE.search(verbs[0].rest) and not (result.vote or find_move_cues(clause)):
            return replace(result, outcome=None)  # the votes that follow are on the business itself
        return replace(result, reference=QuestionReference("procedural"))
    return replace(result, body=verbs[0].body if len({verb.body for verb in verbs}) == 1 else None)


def _is_earlier(verb: Predicate, clause: str, result: VoteResult) -> bool:
    """Without a date, "the amendment had been lost" and "five had voted for" are about this debate."""
    if verb.status != "earlier":
        return result.reference.kind is None and _RECALLS.search(verb.subject) is not None
    is_of_debate = result.put or result.reference.kind is not None or (verb.verb == "vote" and verb.body is None)
    is_beside_vote = find_move_cues(clause) or parse_vote(clause[: verb.start].removesuffix("unanimously ")) is not None
    return is_dated(clause) or (not is_beside_vote and (is_dated(clause, verb) or not is_of_debate))


def _application_decided(clause: str) -> Aim | None:
    verbs = (
        verb for verb in find_predicates(clause, past_only=True) if verb.form == "passive" and verb.status != "denied"
    )
    return next((aim_of(verb.verb) for verb in verbs if verb.subject.lower().endswith(_APPLICATIONS)), None)


def _with_quoted_part(result: VoteResult, text: str) -> VoteResult:
    """Read the name of a part again from the text with its quotations."""
    if result.reference.part is None:
        return result
    return replace(result, reference=replace(result.reference, part=part_in(text[result.start : result.end])))


def _with_outcome(result: VoteResult, clause: str) -> VoteResult:
    if not _PLAIN_OUTCOME.search(clause):
        if (casting := _CASTING_VOTE.search(clause)) is not None:
            reference = reference_in(clause[casting.end() :]) if not result.vote else result.reference
            return replace(result, outcome="lost" if casting["lost"] else "carried", reference=reference)
        if result.reference.kind is None and (decided := _application_decided(clause)) is not None:
            return replace(result, decided=decided)
    outcome = outcome_of(_WITHDREW_FROM.sub("", clause))
    if outcome is None and _BECAME_SUBSTANTIVE.search(clause) and not result.put:
        return replace(result, outcome="carried" if result.reference.kind == "amendment" else None)
    if outcome is None and result.vote is not None and result.vote.unanimous:
        return _with_unanimous_side(result, clause)
    return replace(result, outcome=outcome)


def _with_unanimous_side(result: VoteResult, clause: str) -> VoteResult:
    """A unanimous vote is in favour, unless the words next to "unanimous" say otherwise.

    To refuse or oppose something other than the question, such as an application, may be what the question proposed.
    """
    no = _UNANIMOUS_NO.search(clause)
    if no is None:
        return replace(result, outcome="carried")
    names_motion = contains_any(clause.lower(), ("motion", "amendment"))  # a "proposal" may be an applicant's
    if no["on_question"] is not None and (no["side"] or names_motion):
        return replace(result, outcome="lost")
    return replace(result, decided="refuse")


def _is_result_without_vote(result: VoteResult, clause: str) -> bool:
    """Return whether a clause that mentions no vote is a result: it names its question, or has no other subject."""
    if result.outcome is None:
        abstained = result.vote is not None and "abstentions" in result.vote.counts
        is_of_meeting = result.reference.kind is not None or _MEMBERS_VOTED.fullmatch(clause) is not None
        return abstained or (result.vote is not None and is_of_meeting)
    if not (_is_declared(clause) or _BECAME_SUBSTANTIVE.search(clause) or result.vote):
        return False
    names_question = result.reference.kind is not None and not clause.startswith("Proposal:")  # a planning field
    names_part = result.reference.part is not None and not may_be_whole(result.reference.part)
    if names_question or names_part or result.vote is not None:
        return True
    if len(clause.split()) <= MAX_SHORT_OUTCOME_WORDS:
        return _SAID_OF_SOMETHING_ELSE.match(clause) is None
    return _OUTCOME_WITHOUT_QUESTION.match(clause) is not None
