"""The outcome of an application, from the wording of a decision, a recommendation or the narrative of a minute."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Literal, NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.sentences import sentences

ApplicationOutcome = Literal["granted", "refused", "deferred", "withdrawn"]

_FLAGS = regex.IGNORECASE | regex.VERBOSE
_CLAUSE_BREAK = regex.compile(  # "...; 2. That", "... granted. (b) That", "RESOLVED: a) That"
    r"(?<!\d)[.;]\s+(?=\(|\p{Ll}\))|(?<!\d);\s+(?=[\p{Lu}\d])|:-?\s+(?=\(?\w{1,3}[.)] )"
)
_OPENING = regex.compile(r"^(?:\(?\w{1,3}[.)]\s+|that\b[\s,:]*)+", regex.IGNORECASE)
_RECOMMENDATION = r"(?:the\ )?(?:[\w'’]+\ ){0,3}recommendations?"
_VERDICT = r"(?:refus|approv|grant|permit)\w*"

# Wording that uses the same verbs for something else. It is blanked before the outcome is looked for.
_NOT_THE_OUTCOME = regex.compile(
    rf"""  \b(?:contrary\ to|against|notwithstanding|despite|reject\w*|overturn\w*|not\ (?:to\ )?accept\w*)
           \ {_RECOMMENDATION}(?:\ (?:to|of|for|that\ .{{0,40}}?\bbe)\ {_VERDICT})?  # against advice to refuse
         | \b(?:overturn|revers|not\ (?:to\ )?uph[oe]ld)\w*\ the\ [^.;]{{0,60}}?\b(?:to\ refuse|refusal)\b  # on review
         | \b(?:authority|powers?|delegation|dispensation)\ (?:be|is|was)\ (?:granted|approved)
         | \b(?:be\ )?grant(?:ed)?\ (?:delegated\ )?(?:authority|powers?)       # be granted delegated authority
         | \b(?:recommendations?|minutes|report|request)\ (?:\w+\ ){{0,6}}?(?:be|was|were)\ approved
         | \b(?:grant|approve)\w*,?\ (?:\w+\ ){{0,6}}or\ (?:to\ )?(?:refuse|reject)\b.*        # options left open
         | \bapproved\ (?:plans?|drawings?|details|scheme) | \bpermitted\ (?:development|hours)
         | \breasons?\ for\ (?:refusal|approval) | \bprior\ approval | \bfor\ (?:the\ )?(?:grant|approval)\ of
         | \bdefer\w*(?=\ (?:and\ (?:be\ )?)?delegat|\ (?:to\ [^.;]{{0,60}}\ )?for\ approval)  # defer and delegate
         | \b(?:objections?|representations?|motion|amendment)\ (?:\w+\ ){{0,3}}withdrawn
         | \b(?:if|unless|whether|in\ the\ event|should\ the|failing|otherwise)\b.*  # refuse if no deed is signed""",
    _FLAGS,
)
_OUTCOMES = regex.compile(
    r"""\b(?:
        (?P<refused> refus(?:e|ed|al)\b(?!\ (?:collection|stor|bin)) | reject(?:ed)?\b | counter[\ -]notice
            | not\ (?:to\ |be\ )?(?:grant|approv|permit)\w* | gwrthod\w*
            | dismiss\w*\ the\ (?:notice\ of\ )?review )
      | (?P<granted> grant(?:ed|s)?\b | approv(?:e|ed|es|al)\b | permit(?:ted)?\b(?<!(?:\ban?|trading|machine)\ permit)
            | (?:permission|consent|licen[cs]e|certificate)\ (?:\w+\ )?(?:be|is)\ (?:given|issued|renewed|varied)
            | development\ (?:\S+\ )?be\ authorised | conditional\ (?:permission|consent) | ^permission\W*$
            | would\ be\ acceptable\ subject\ to | caniat[aá]u\b | cymeradwyo\b )
      | (?P<deferred> defer(?:red|ral|ment)?\b | adjourn(?:ed)?\b | postponed?\b | gohirio\b
            | continue\ (?:consideration|the\ application) | (?:application|consideration|item)\ be\ continued
            | (?:undertake|hold|carry\ out|for)\ an?\ (?:\w+\ )?site\ (?:visit|inspection)
            | site\ (?:visit|inspection)\ be\ (?:held|undertaken|arranged) )
      | (?P<withdrawn> withdrawn\b )
    )""",
    _FLAGS,
)
_ADVISORY = regex.compile(
    r"""\b(?: (?:no|raises?\ (?:an|no))\ objections? | objects?\b | objected
            | objections?\b(?=\W*$|\ on\b|\ to\b|\ [-–])
            | (?:no|without)\ (?:adverse\ )?(?:comments?|observations?) | support(?:s|ed)?\b | neutral\b
            | recommend(?:s|ed)?\ (?:\w+\ ){0,6}?(?:refus|approv|grant|permit)\w* | would\ have\ (?:been\ )?\w+ed\b
            | dim\ gwrthwynebiad )""",
    _FLAGS,
)
_FOLLOWS_OFFICERS = regex.compile(
    rf"""\b(?:accept|agree|approv|adopt|endors)\w*\ (?:with\ )?{_RECOMMENDATION}
       | \brecommendations?\b.{{0,60}}\b(?:accepted|agreed|approved|adopted|carried)\b
       | \b(?:as\ per|in\ accordance\ with)\ {_RECOMMENDATION} | \bas\ recommended\b""",
    _FLAGS,
)
_OVERTURNED = regex.compile(r".*\b(?:not|contrary|against|overturn\w*)\b.*", regex.IGNORECASE)
_RECOMMENDED = regex.compile(
    r"\brecommend(?:ed|ation|ing)\b(?: (?:was|is|remained))?(?= (?:for|to|that|of|\w+al)\b)", regex.I
)
_REPORTS_DECISION = regex.compile(
    r"""  \b(?:committee|members|board|panel|body)\b,?\ (?:\w+ly\ |then\ |therefore\ )?
          (?:agreed|resolved|decided|voted|determined|granted|approved|refused|deferred)\b      # The Committee granted
        | \bit\ was\ (?:\w+ly\ )?(?:agreed|resolved|decided)\b                                  # It was agreed to defer
        | \b(?:application|item|permission|consent|licen[cs]e)\b(?:\ \S*\d\S*)?
          \ (?:was|(?:has|had)\ been(?=\ withdrawn|\ deferred)|is|be(?=\ \w+ed\b))\ (?:\w+ly\ |therefore\ |now\ )?
          (?:granted|approved|refused|deferred|withdrawn|permitted)\b                   # The item was withdrawn
        | ^\W*(?:application\ |permission\ )?(?:granted|approved|refused|deferred|withdrawn|permitted)\b""",
    _FLAGS,
)
_NOT_DECIDED_HERE = regex.compile(
    r"""\b(?: previous(?:ly)? | earlier | last\ meeting | at\ (?:its|the)\ (?:\w+\ )?meetings?
            | (?:in|on)\ [\w\ ]{0,16}\d{4}
            | on\ appeal | recommend(?:ed|ing) | moved | proposed\ (?:by|that) | urged | asked | requested | said
            | stated | felt | considered\ that | if )\b""",
    _FLAGS,
)
_MOVED = regex.compile(r"\b(?:moved|proposed|motion|proposal to)\b", regex.IGNORECASE)
_VOTE_RESULT = regex.compile(r"\b(?:(?P<lost>lost|fell|defeated|failed|not carried)|carried)\b", regex.IGNORECASE)
_ABOUT_APPLICATION = regex.compile(r"\b(?:applications?|permission|consent|licen[cs]e|notices?|variation)\b", regex.I)


class StatedOutcome(NamedTuple):
    """An outcome with the sentence that states it. The outcome is None for a comment or another kind of decision."""

    outcome: ApplicationOutcome | None
    raw: str


def decision_sentences(text: str) -> Iterator[str]:
    """The sentences and numbered clauses of a text, without their labels and a leading "That"."""
    clauses = (clause for _, sentence in sentences(text) for clause in _CLAUSE_BREAK.split(sentence))
    return filter(None, (_OPENING.sub("", f"{clause} ").strip(" .;:-–") for clause in clauses))


def read_outcome(sentence: str) -> ApplicationOutcome | None:
    """The first outcome that a sentence names."""
    match = _OUTCOMES.search(_NOT_THE_OUTCOME.sub(" ", sentence))
    outcomes: tuple[ApplicationOutcome, ...] = ("refused", "granted", "deferred", "withdrawn")
    return next((outcome for outcome in outcomes if match[outcome]), None) if match else None


def read_decision(text: str, *, recommending: bool = False) -> StatedOutcome | None:
    """The outcome of the first sentence of a decision that gives an outcome or a consultee's comment.

    Args:
        text: A resolution, or the value of a "Decision" or "Recommendation" field.
        recommending: Whether it is an officer's recommendation, in which "recommend refusal" is the outcome.
    """
    for sentence in decision_sentences(text):
        outcome, advice = read_outcome(sentence), _ADVISORY.search(sentence)
        if (
            advice is not None
            and not recommending
            and (outcome is None or not read_outcome(sentence[: advice.start()]))
        ):
            later = read_outcome(sentence[advice.end() :])
            if later is None or advice.group().lower().startswith(("recommend", "would")):
                return StatedOutcome(None, sentence)
        if outcome is not None:
            return StatedOutcome(outcome, sentence)
    return None


def read_narrative(text: str) -> StatedOutcome | None:
    """The outcome of the last sentence that reports this meeting's decision, or of the last motion carried."""
    found: StatedOutcome | None = None
    moved: StatedOutcome | None = None
    for sentence in decision_sentences(text):
        if _MOVED.search(sentence):
            moved = read_decision(sentence) or moved
        if (result := _VOTE_RESULT.search(sentence)) is not None and moved is not None:
            found, moved = found if result["lost"] else moved, None
        elif _REPORTS_DECISION.search(sentence) and not _NOT_DECIDED_HERE.search(sentence):
            found = read_decision(sentence) or found
    return found


def read_comment(text: str) -> str | None:
    """The first sentence with a consultee's comment, or with the decision that it was notified of."""
    return next((one for one in decision_sentences(text) if _ADVISORY.search(one) or read_outcome(one)), None)


def recommended_outcome(text: str) -> ApplicationOutcome | None:
    """The outcome that a narrative says officers recommended: "The application was recommended for approval"."""
    advised = (
        sentence[match.end() :] for sentence in decision_sentences(text) if (match := _RECOMMENDED.search(sentence))
    )
    return next(filter(None, map(read_outcome, advised)), None)


def follows_officers(decision: str) -> bool:
    """Whether a decision accepts the officers' recommendation."""
    return _FOLLOWS_OFFICERS.search(_OVERTURNED.sub(" ", decision)) is not None


def is_about_application(decision: str) -> bool:
    """Whether a decision mentions an application, a permission or a licence."""
    return _ABOUT_APPLICATION.search(decision) is not None
