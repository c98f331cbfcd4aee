"""Find the cues that introduce a decision: "RESOLVED", "It was AGREED that", "The Committee resolved to".

Any cue counts at the start of a paragraph. Inside a paragraph only formal ones do ("... and it was resolved that"),
so that "Members agreed" in an account of the debate is not a decision. Every pattern for a cue has the groups `verb`,
and `after` for the vote and punctuation between the verb and the decision.
"""

from dataclasses import dataclass
from itertools import islice
from typing import Literal

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.actions.labels import ACTION_NUMBER
from agendaparse.grammar.debates.motions import find_moves, has_move
from agendaparse.grammar.decisions.paragraph_kinds import is_only_verb, is_operative, is_proceedings
from agendaparse.grammar.decisions.predicates import Predicate, find_predicates
from agendaparse.grammar.denials import is_denied
from agendaparse.grammar.meetings.minutes_words import BODY, BODY_FOR
from agendaparse.grammar.meetings.nouns import BODY_NOUN, MEETING_NOUN
from agendaparse.grammar.names.titles import ANY_TITLE, CABINET_MEMBER, CLLR, CLLRS, PRESIDER, VICE
from agendaparse.grammar.names.words import PLURAL_TITLE_WORDS
from agendaparse.grammar.sentences import sentence_end, sentences
from agendaparse.grammar.text import contains_any, fold, stems_of
from agendaparse.grammar.values import lower_case
from agendaparse.grammar.vocabulary import WordList, cached
from agendaparse.runtime.caches import PARAGRAPH_CACHE_SIZE

CUE_WINDOW = 260  # characters at the start of a paragraph in which an opening cue is looked for
MAX_BODY_NAME_CHARS = 120
MAX_CHARS_BEFORE_VERB = 160  # of a cue inside a paragraph: "it was, by 9 votes to 1, resolved"

Verb = Literal["resolved", "agreed", "approved", "recommended", "noted"]

VERBS: WordList[Verb] = WordList("decisions", {
    "resolved": "resolved", "resolves": "resolved", "resolve": "resolved", "resolution": "resolved",
    "decision": "resolved", "delegated decision": "resolved", "decision taken": "resolved",
    "decisions taken": "resolved", "decision(s) taken": "resolved", "decisions made": "resolved",
    "decision made": "resolved", "decided": "resolved", "ordered": "resolved", "determined": "resolved",
    "agreed": "agreed", "agrees": "agreed", "approved": "approved", "approves": "approved",
    "recommended": "recommended", "recommends": "recommended", "recommend": "recommended",
    "noted": "noted", "notes": "noted", "received": "noted",
    "penderfynwyd": "resolved", "penderfyniad": "resolved", "cytunwyd": "agreed", "argymhellwyd": "recommended",
    "nodwyd": "noted", "r e s o l v e d": "resolved", "resolutions": "resolved",
})  # fmt: skip
"""The printed cue words, English and Welsh, and what each means. The other lists of cues are derived from it."""

_PRESENT_TENSE = frozenset({"recommend", "recommends", "resolve", "resolves", "agrees", "approves", "notes"})
_NOUNS = frozenset(word for word in VERBS.built_in if "decision" in word or "resolution" in word) | {"penderfyniad"}
_CAPITAL_CUES = tuple(
    word.upper() for word, verb in VERBS.built_in.items() if verb != "noted" and word not in _PRESENT_TENSE | _NOUNS
)
"""The verbs whose capitals make them a cue inside a paragraph too."""
_LABEL = regex.any_of(VERBS.built_in.keys() - _PRESENT_TENSE - _NOUNS)  # "Decision:" may label another body's
_INITIALS = "".join(sorted({word[0] for word in VERBS.built_in}))
_MARKED_STEMS = (*_CAPITAL_CUES, "Resolved")
_LABEL_STEMS = stems_of(f"{word}:" for word in VERBS.built_in)

_VERB = VERBS.pattern
_ADVERB = r"""
    (?: (?:further|also|then|therefore|duly|accordingly|formally|subsequently|hereby|thereupon|thereafter|otherwise)
        \s+ )?"""
_COUNT = r"(?:\d{1,3}|none|nil|one|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|\w{3,5}teen)\b"
_SIDE = r"(?:votes?\s+)?(?:for|in\s+favou?r|against|abst\w+)"
_MAJORITY = rf"""
    (?: (?: unanimously | yn\s+unfrydol | nem\.?\s*con\.? | in\s+principle
          | (?:on|following)\s+a\s+(?:(?:named|recorded)\s+)?(?:vote|show\s+of\s+hands)
          | (?:under|in\s+terms\s+of)\s+delegated\s+(?:powers|authority)
          | further(?=\s*(?::|that\b|to\s+(?!the\b)))
          | with\s[^:;.]{{3,90}}?\s(?:abstaining|dissenting|voting\s+against)(?=,?\s+(?:that|to)\b|\s*:)
          | by\s+(?:a\s+)?(?:\w+\s+)?(?:majority|unanimous)(?:\s+(?:vote|decision))? | by\s+all(?:\s+present)?\b
          | by\s+(?:general\s+)?(?:assent|affirmation|consensus)
          | (?:on|by)\s+the\s+(?:\w+['’]s\s+)?casting\s+vote(?:\s+of\s+the\s+\w+)?
          | by\s+{_COUNT}\s+(?:votes?\s+)?to\s+{_COUNT}                 # by 9 votes to 1
            (?:\s+against(?=[,:;]|\s+(?:that|to|and|with)\b|\s*$))?     # but not "against the proposal"
            (?:,?\s+(?:and|with)\s+{_COUNT}\s+abst\w+)?
          # with 9 for, 1 against
          | (?:(?:by|with)\s+|(?={_COUNT}\s+votes\s+for\b)){_COUNT}\s+{_SIDE}
            (?:,?\s+(?:(?:and|with|to)\s+)?{_COUNT}\s+{_SIDE}){{0,2}}
        ) \s* )"""
_BRACKET = r"""
    (?: [(\[] (?![1aiA][)\]]\s+\p{L})                                   # not the label of the first clause
           (?: [^()\]]{1,24}                                            # (24/117.2), (unanimously)
             | [^()\]]{0,60}\b(?i:for|against|favou?r|unanim\w+|majority|vot\w+|abst\w+|dissent\w*)\b[^()\]]{0,90} )
        [)\]] \s* )"""
_FOOTNOTE = r"(?:\s?[*†‡]{1,3}(?=[\s:;,]|$))?"  # "RECOMMENDED*:"
_AFTER = rf"""
    (?P<after> {_FOOTNOTE}
        (?:\s+(?:of|by)\s+(?:the\s+)?{BODY}(?=\s*:|\s+that\b))?  # Decision of the Committee:
        \s* (?:[:–—-]\s*(?=\((?i:unanim|by\s|nem|with\s|\d+\s|(?:for|yes)\W+\d)))?  # RESOLVED: (For: 8, Against: 2)
        (?:by\s(?=\())? {_BRACKET}{{0,2}} ,?\s* (?:(?i:{_MAJORITY}),?\s*)?
        (?i:(?:(?:the\s+recommendations?,?\s+)?as\s+follows|the\s+following(?:\s+recommendations?)?)\s*(?=[:;–—-]|$))?
        (?: [:;/](?:\*(?=\s))?\s*[-–—]* | [-–—]+(?::|\s|$) | \.(?=\s*$|\s+That\b) )? \s* )"""
INTRODUCTION: str = r"""  # "Accordingly", "After a long discussion", "On being put to the vote,"
    (?: (?: accordingly | therefore | whereupon | thereafter
          | (?:up)?on\s(?:being\sput\sto\sthe\s(?:vote|meeting)|a\svote(?:\sbeing\staken)?)
          | (?:after|following)\s(?:\w+\s){0,3}?(?:debate|discussions?|consideration|deliberations?|vote)
          | (?:after|following|having)\s[^,.;:]{3,120}(?=,) )
        (?:,\s[^,.;:]{3,80}(?=,))? ,?\s+ )?"""
_MOVED = r"(?:(?:duly\s+)?(?:proposed|moved)(?:,|\s+and)\s+(?:duly\s+)?seconded,?\s+and\s+)?"
_QUALIFIERS = rf"{_ADVERB}{_MAJORITY}?{_ADVERB}"
_MEETING = rf"(?:(?:Town|Parish|Community)\s)?(?:{CLLRS}|Members|(?:Sub\s)?{BODY_NOUN}|Authority|Meeting)"

_IMPERSONAL = regex.compile(
    rf"""
    (?:(?:[-–—*]|\d+\.)\s*)? (?:to\s+(?=(?-i:RECOMMEND)\b)|and\s+(?=(?:\w+ly\s+)?resolved\b))?
    (?:(?-i:DECISION\s+(?=(?:AGREED|APPROVED|DECIDED|NOTED)\b)))?       # a caption that layout joined to its text
    (?P<was>{INTRODUCTION}it\s+(?:was|is)\s*[:,]?\s+{_MOVED}
      | (?:and\s+)?(?:now,?\s+)?(?:therefore,?\s+)?be\s+it\s+(?=(?:\w+\s+)?resolved))?
    {_QUALIFIERS}(?P<verb>{_VERB})\b{_AFTER}""",
    regex.IGNORECASE | regex.VERBOSE,
)
"""A cue without a subject at the start of a paragraph: "RESOLVED:", "It was unanimously agreed"."""

_WITH_SUBJECT = regex.compile(
    rf"""
    (?P<that>That\s+(?=the\s))? (?!That\b)
    (?P<subject> (?i:{INTRODUCTION}) (?:[Tt]he\s+|[Tt]his\s+)?
        (?: {BODY_FOR}(?:\s+and\s+\p{{Ll}}+(?=\s+noted))? | Members | {CLLRS} | Meeting | MEETING | MEMBERS
          | (?P<individual> (?:Deputy\s+)?(?:Leader(?:\s+of\s+the\s+Council)?|Mayor)
              | (?:Executive\s+)?(?:{CABINET_MEMBER}|(?:Executive|Lead)\s+{CLLR})
                (?:\s+for\s+[\p{{L}},\ &]{{3,80}}?)? )
          | (?<=[Tt]he\s)(?:sub-)?(?:{MEETING_NOUN.lower()}|meeting)
          | (?<=The\s)(?:\p{{Lu}}[\p{{L}}-]+\s){{0,3}}\p{{Lu}}[\p{{L}}-]+(?=\sRESOLVED) ) ) # any body, before capitals
    :?\s+ (?:(?P<perfect>has|have|had)\s+)?
    (?i:{_QUALIFIERS}(?P<verb>{_VERB})\b{_AFTER})""",
    regex.VERBOSE,
)
"""A cue with the deciding body as its subject at the start of a paragraph: "The Committee resolved:-"."""

_ANY_VERB_INSIDE = regex.compile(
    rf"(?<=[.;]\s|\b(?i:it\swas|{_MEETING})\s)(?i:{_QUALIFIERS}(?P<verb>{_VERB})\b{_AFTER})", regex.VERBOSE
)
"""Any cue inside a paragraph, after a sentence or a subject. It is only used for the cues of a profile."""

_MARKED_INSIDE = regex.compile(
    rf"""
    (?<!\p{{L}}) (?=[iunboIUNBO{_INITIALS.upper()}])  # one lookahead is cheaper than all the lookbehinds
    (?: # a capital letter marks the cue, whatever is before it: "Parking is an issue. Resolved to write"
        (?<!\b(?:be|been|is|are|was|were|ha[sd]|have|as|[Tt]he)\s)
        (?P<verb> (?:Resolved|RESOLVED)\b(?=:|\s+(?i:(?:not\s+)?to|that)\b) | (?<=[.;]\s)Resolved(?=\s*[-–—]\s)
                | (?<=[.;]\s)(?:Agreed|Decided|DECISION)(?=:)
                  # any other verb needs "that", unlike "Porch. Approved: to start in May"
                | (?<=[.;]\s)(?=\p{{Lu}})(?i:(?:{_LABEL})(?=:[\s–—-]*that\b)) )
      | # capitals after punctuation or a subject: "... and the Council RESOLVED"
        (?<=[.;,)–—]\s|\band\s|\b(?i:i[ts]\swas):?\s|\b{_MEETING}\s{_ADVERB})
        (?i:{_MAJORITY})? (?P<verb>{regex.any_of(_CAPITAL_CUES)})\b
    ) {_AFTER}""",
    regex.VERBOSE,
)
"""A cue inside a paragraph that its capitals set apart."""

_VERB_AND_QUALIFIERS = regex.compile(rf"(?P<verb>\w+){_AFTER}", regex.VERBOSE)
_BEFORE_VERB = regex.compile(
    rf"(?r)(?:\b[Ii]t\s+was\s+(?:\w{{3,12}}ed\s+and\s+)?{_ADVERB})?(?:{_MAJORITY}{_ADVERB}\)?\s*|all\s)?", regex.VERBOSE
)
_AFTER_VOTE = regex.compile(
    r"""\b (?: second(?:ed|er) \b                       # "seconded by Cllr Elm and"
             | (?:proposed|moved) (?= \sby | ,?\sand )  # "moved by Cllr Ash and", "proposed and"
             | carried ,? \s and                        # "the motion was carried and"
             | finding \s of                            # "the finding of the meeting was"
           )""",
    regex.IX,
)
_AFTER_CLAUSE = regex.compile(
    r"""(?r) (?: [;,:)]                                                     # "As no quote had come, it was "
               | \b (?:and|whereupon|vote|debate|discussion|consideration)  # "After a debate it was then "
             ) \s it \s was \s (?:\w+\s)?""",
    regex.VERBOSE,
)
_AFTER_MOVERS = regex.compile(rf"(?r)(?:\band|,)\s\(?(?:{_MAJORITY}\)?\s*)?", regex.VERBOSE)
_IN_PRINCIPLE = regex.compile(r"in\s+principle", regex.IGNORECASE)

VOTE_NOTE: regex.Pattern[str] = regex.compile(
    rf"(?=\(?[^)]{{5}})(?:{_BRACKET}|{_MAJORITY})[:;,.\s–—-]*", regex.IGNORECASE | regex.VERBOSE
)
"""How a decision was voted on, printed on its own line under the cue: "(by 9 votes to 1)"."""

_ADDRESSEE = regex.compile(
    rf"\(?(?i:to)\s+(?i:the\s+)?(?:{BODY}|FULL\s+COUNCIL|EXECUTIVE)\)?{_FOOTNOTE}\s*(?:[:;–—-]+\s*|$|(?=(?i:that)\b))"
)
"""The body between a cue and its recommendation: "RECOMMENDED to Council: ..."."""

_TO_RECOMMEND = regex.compile(
    r"""
    (?: (?i:to)\s+RECOMMEND\b | (?i:to\s+recommend)(?=\s*:|\s+\(to\b|,\s+on\s+the\b) ) [\s,]* (?:[:;–—-]+\s*)?
    (?!(?i:to)\s[^:]{3,60}?\s(?i:that)\b)                     # "TO RECOMMEND TO COUNCIL that ..." is one sentence
    (?=$|\(?(?i:that|to|on\s+the)\b|\(?(?:1|a|i)[.)])""",
    regex.VERBOSE,
)
"""The second half of a cue that only recommends: "AGREED TO RECOMMEND That", "Resolved to RECOMMEND: (to Council)"."""

_MOVERS_NOTE = regex.compile(
    r"""
      \((?:proposed|proposer|moved|prop|on\s+(?:a|the)\s+motion)\b[^()]{3,120}\)\s*     # (proposed Cllr Ash)
    | on\s+the\s+(?:motion|proposal|proposition)\s+of\s[^:;]{3,90}?
      \bseconded\s+by\s[^,:;]{3,60}[,:]\s*
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
"""The movers between a cue and its decision."""

_MOVERS = r"(?:Proposed|PROPOSED|Moved|MOVED|Seconded|SECONDED|Proposer|Prop\b)"
_RESULTS = rf"""
    (?: Carried(?!\s+forward) | CARRIED | All\s+in\s+favour | All\s+agreed | Agreed\s+unanimously
      | Unanimous | UNANIMOUS
      | Vot(?:e|es|ing)\s*(?:[:–(-]|\d) | (?:For|In\s+favour)\s*[:–-]?\s*\d+\W+(?:\w+\W+)?[Aa]gainst
      | (?:On|Upon)\s+being\s+put | Actions?(?:\s+[Bb]y)?{ACTION_NUMBER}\s*: | ACTIONS?\b
      | Reasons?\s*: | REASONS?\b
      | (?:Reasons?|REASONS?)\s+(?i:for\s+(?:the\s+)?decisions?\s*[:–-])
      | N\.?B\b | (?:Note|NOTE)\s*: | \d\d?[.:]\d\d\s?(?:[ap]m)?\s?[-–]\s?\d\d?[.:]\d\d\s?[ap]m\)
      | (?:Alternative|Other)\s+(?i:options\s+considered) )"""
_TRAILER = regex.compile(
    rf"""(?<=[\s(]) (?:
      (?<=[.;:)]\s|[.;:)]\s\() (?:{_MOVERS}|{_RESULTS})                 # "... be paid. Proposed by"
    | (?<=\s\() (?: (?i:{_MOVERS})(?=\s+by\b|\s*:|\s+{ANY_TITLE}\b) | {_RESULTS} )
      (?=[^()]*\)(?:[.;]?$|\.\s))  # "to object (Proposed Cllr Ash)", not "(Proposed Submission)"
    | (?<=[\p{{Ll}}\d)]\s) {_MOVERS}\s*:(?=.{{2,60}}\b(?:2nd|[Ss]ec))   # "to pay the clerk Prop: AA 2nd: BE"
      # "to object (5 for, 2 against)"
    | (?<=\s)\((?=(?:by\s+)?\d{{1,3}}\s+(?:votes?\s+)?(?:in\s+favour|for|to\s+\d)\b[^()]{{0,60}}\)[.;]?$)
    )""",
    regex.VERBOSE,
)
"""What ends a decision inside its paragraph: the movers, the vote, an action or the reasons."""

_STEMS = stems_of(VERBS.built_in)
_PLAIN_VERBS = ("resolved", "decided")  # inside a paragraph, only these are formal without capitals or a colon
_AFTER_VOTE_VERBS = ("agreed", "approved")  # these count only after the movers or a vote, or before a list
_BEFORE_LIST = (":", " that", " that:", " the following:", " as follows:")
_VOTE_STEMS = ("second", "proposed", "moved", "carried", "finding")  # a cheap test before `_AFTER_VOTE`
_VOTE_OR_LIST_SIGNS = (*_VOTE_STEMS, ":", "and agreed")  # a list needs a colon, except after "... and agreed that"
_PUNCTUATION = regex.compile(r"[:;–—-]|(?i:as\s+follows)")
_BODY_ONLY = regex.compile(rf"(?:[Tt]he\s+)?{BODY}\s*(?::\s*[-–—]*|[-–—]+)\s*")
_DECISION_START = regex.compile(
    r"""
      (?: [Tt]hat | THAT | [Tt]o | TO | not\s+to | no\s+(?:objections?|comments?|observations?) | in\s+accordance
        | subject\s+to | [fb]od | i )\b
    | [Tt]he\s[^.;:]{3,120}?\sbe\s                  # it was RESOLVED the minutes be taken as read
    | for\s(?:[\w'’]+\s){1,6}to\s\p{Ll}             # it was resolved for the Clerk to write
    | \(?(?:1|a|i)[.)]\s                            # RESOLVED 1. That
    """,
    regex.VERBOSE,
)
_CLAUSE = regex.compile(  # without its "that": "it was resolved the Clerk would write"
    r"(?:the(?!\s(?:following|next|same)\s\p{Ll}+\W*$)|an?(?!\s(?:few|week|month|year|day))|all|this|\p{Lu}\p{Ll}+)\s"
)
_NO_DECISION = regex.compile(
    r"""
      \W*(?:none(?:\s(?:was\s|were\s)?(?:made|taken))?|nil|n/a|dim|items?)\W*$       # Decisions: none; RESOLVED ITEM
    | (?!proposed|moved)[^.:;()]{2,40}?[.,;]?\s+(?:and\s+)?seconded\b(?!\s+and\b)   # Approved: Ash, seconded: Elm
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_OBJECT = regex.compile(r"(?:and\s+\w+\s+)?(?:the|this|its|their|both|all)\b(?!\s+following)")
_TASK = regex.compile(r"(?:\p{Lu}[\p{L}.]*\s){1,3}(?:agreed\s)?to\s(?!be\b|the\b)\p{Ll}")  # "Clerk to write"
_EVENT = regex.compile(  # "Cllr Ash left the room", but not the task in "Cllr Ash offered to write"
    rf"""(?: {ANY_TITLE}\.? | The\s(?:{VICE}?{PRESIDER}|Clerk|meeting) | He | She | Members )
    (?: \s (?:\p{{Lu}}[\w.'’-]*+|and) ){{0,6}} (?: \s (?:then|duly|also) )? \s
    (?! agreed | approved | resolved | noted | requested | authorised | appointed | elected )
    (?: returned | left | took | spoke | said | gave | made | withdrew
      | (?:was|were) \s (?:then\s)? (?:thanked|welcomed|congratulated|adjourned)
      | (?:re-)?\p{{Ll}}{{3,}}ed (?!\sto\b) ) \b""",
    regex.VERBOSE,
)
_UNANIMOUS = regex.compile(r"unanimous|nem\.?\s*con", regex.IGNORECASE)


@dataclass(frozen=True, slots=True)
class Cue:
    """A cue that introduces a decision.

    Attributes:
        verb: What the meeting did.
        start: Offset of the cue in its paragraph.
        end: Offset of the decision's own text.
        starts_paragraph: Whether the cue starts the paragraph.
        unanimous: Whether the cue says that the decision was unanimous.
        capitals: Whether the verb is in capitals.
        in_text: Whether the cue is part of the decision's text ("The Committee noted the report.").
        punctuated: Whether a colon or dash follows the verb.
        present_tense: Whether the verb is in the present tense, as in the text of a motion ("Council resolves to").
    """

    verb: Verb
    start: int
    end: int
    starts_paragraph: bool = True
    unanimous: bool = False
    capitals: bool = False
    in_text: bool = False
    punctuated: bool = False
    present_tense: bool = False

    @property
    def formal(self) -> bool:
        """Whether the cue cannot be read as narrative, as "It was agreed that" can."""
        return not self.in_text and (self.capitals or self.punctuated or self.verb == "resolved")


@cached(maxsize=PARAGRAPH_CACHE_SIZE)  # the outline, the paragraphs and the decisions all ask for the same text
def opening_cue(text: str, *, emphasised: bool = False) -> Cue | None:
    """Return the cue that a paragraph starts with, if any.

    Args:
        text: A paragraph without its number.
        emphasised: Whether it is a heading or bold, which makes "Resolved" by itself a cue.
    """
    if not contains_any(text[:CUE_WINDOW].lower(), _STEMS) and not VERBS.added:
        return None
    if (match := VERBS.extend(_IMPERSONAL).match(text)) is not None:
        accepted = _is_impersonal_cue(match, emphasised=emphasised)
    elif (match := VERBS.extend(_WITH_SUBJECT).match(text)) is None:
        return None
    elif _verb(match) == "noted" and not (match["verb"].isupper() and ":" in match["after"]):
        is_present = _printed_verb(match) in _PRESENT_TENSE
        return Cue("noted", 0, 0, in_text=True, present_tense=is_present) if _notes_a_paper(match) else None
    else:
        accepted = _is_cue_with_subject(match)
    return _cue(match, match.start("verb"), _decision_start(match), starts_paragraph=True) if accepted else None


@cached(maxsize=PARAGRAPH_CACHE_SIZE)
def find_cues(text: str, *, emphasised: bool = False) -> tuple[Cue, ...]:
    """Return every cue of a paragraph: the one it starts with, and formal ones inside it."""
    first = opening_cue(text, emphasised=emphasised)
    found = [first] if first is not None else []
    start = first.end if first is not None else 0
    words = _PLAIN_VERBS + _AFTER_VOTE_VERBS if contains_any(text.lower(), _VOTE_OR_LIST_SIGNS) else _PLAIN_VERBS
    if contains_any(text[start:], words) or _may_have_marked_cue(text[start:]):
        found += _inner_cues(text, start)
    if VERBS.added:
        found = sorted([*found, *_added_inner_cues(text, found)], key=lambda cue: cue.start)
    return tuple(found[1:] if found[1:] and found[0].in_text else found)


def verb_after_cue(text: str) -> str | None:
    """Return the decision that ends a text, if it is only a verb: "to pay." in "A bill came. RESOLVED: to pay."."""
    if not is_only_verb(text[text.lower().rfind("to ") :]):  # much cheaper than finding the cues
        return None
    wordings = (text[cue.end :].strip() for cue in find_cues(text))
    return next(filter(is_only_verb, wordings), None)


def _may_have_marked_cue(text: str) -> bool:
    """A cheap test before `_MARKED_INSIDE`."""
    return contains_any(text, _MARKED_STEMS) or (":" in text and contains_any(text.lower(), _LABEL_STEMS))


def _inner_cues(text: str, start: int) -> list[Cue]:
    """Return the formal cues after an offset: those in capitals, and those that the analysis of a sentence finds."""
    marked = _MARKED_INSIDE.finditer(text, start) if _may_have_marked_cue(text[start:]) else ()
    by_verb = {match.start("verb"): (match.start(), match) for match in marked if _is_inner_cue(match)}
    for offset, sentence in sentences(text):
        for predicate in find_predicates(sentence, past_only=True):
            at = offset + predicate.start
            match = _VERB_AND_QUALIFIERS.match(text, at) if at >= start and _is_formula(predicate, sentence) else None
            if match and _is_inner_cue(match, takes_clause=predicate.is_impersonal and predicate.verb == "resolve"):
                before = _BEFORE_VERB.match(text, max(start, at - MAX_CHARS_BEFORE_VERB), at)
                by_verb[at] = before.start() if before else at, match
    return [_cue(match, at, _inner_start(match), starts_paragraph=False) for _, (at, match) in sorted(by_verb.items())]


def _is_formula(predicate: Predicate, sentence: str) -> bool:
    """Whether a verb inside a paragraph is formal: "resolved", or "agreed" after the movers or before a list."""
    printed = sentence[predicate.start : predicate.end]
    if printed.lower() not in ("resolved", "decided", "agreed", "approved", "recommended"):
        return False
    is_ours = predicate.is_impersonal or (predicate.form == "active" and predicate.agent != "other")
    if printed.isupper():
        return is_ours and predicate.status != "subordinate"
    if predicate.status != "stated" or predicate.verb == "recommend":
        return False
    before = sentence[max(0, predicate.start - MAX_CHARS_BEFORE_VERB) : predicate.start]
    if (
        predicate.verb != "resolve"
        and _AFTER_VOTE.search(before)
        and predicate.rest.lstrip(", ").startswith(("that", "to "))
    ):
        return is_ours or ("seconded" in before.lower() and _AFTER_MOVERS.match(before) is not None)
    if predicate.verb == "resolve":
        return predicate.form != "operative"
    if predicate.verb == "decide":
        return predicate.is_impersonal and _AFTER_CLAUSE.match(before) is not None
    return is_ours and predicate.form == "active" and predicate.rest.rstrip("-–— ") in _BEFORE_LIST


def _added_inner_cues(text: str, found: list[Cue]) -> list[Cue]:
    """Return the cues of a profile inside a paragraph, except where a cue has been found already."""
    matches = VERBS.extend(_ANY_VERB_INSIDE).finditer(text)
    added = (match for match in matches if VERBS.is_added(match["verb"]) and _is_inner_cue(match))
    cues = (_cue(match, match.start(), match.end(), starts_paragraph=False) for match in added)
    return [cue for cue in cues if not any(known.start < cue.end and cue.start < known.end for known in found)]


def announces_decision(text: str) -> bool:
    """Return whether a line only names the deciding body, before a list of what it did: "The Board:"."""
    return len(text) < MAX_BODY_NAME_CHARS and _BODY_ONLY.fullmatch(text) is not None


def has_capitalised_resolved(text: str) -> bool:
    """Return whether a text has "Resolved" or "RESOLVED". In lower case, the word may report past business."""
    return "RESOLVED" in text or "Resolved" in text


def starts_resolution(wording: str) -> bool:
    """Return whether the words after "Resolved" are those of a decision: "to pay half", "that the pier be let".

    A fault is "Resolved - bulb replaced", and a complaint "Resolved to the tenant's satisfaction".
    """
    lower = wording.lstrip().lower()
    return lower.startswith(("to ", "that ")) and not lower.startswith("to the ")


def decision_end(text: str, cue: Cue, following: Cue | None = None) -> int:
    """Return the offset at which a decision ends inside the paragraph of its cue.

    A cue that starts the paragraph or is in capitals governs the rest of the paragraph, any other only its sentence.
    An informal one ends where the narrative resumes, or at somebody's task.
    """
    limit = cue.start + trailer_start(text[cue.start : following.start if following else None], cue.end - cue.start)
    if cue.starts_paragraph and not (cue.formal or cue.in_text):
        later = islice(sentences(text[cue.end : limit]), 1, None)
        return next(
            (cue.end + at for at, sentence in later if is_proceedings(sentence) or _TASK.match(sentence)), limit
        )
    if cue.starts_paragraph or cue.capitals:
        return next_event_start(text[:limit], cue.end)
    return min(limit, sentence_end(text, cue.end))


def next_event_start(text: str, start: int) -> int:
    """Return where the decision at `start` gives way to what somebody did next; the length of the text if nowhere.

    Narrative belongs to the decision if it is quoted, or if more of the decision follows it.
    """
    end = len(text)
    for offset, sentence in islice(sentences(text[start:]), 1, None):
        if _EVENT.match(sentence):
            end = min(end, start + offset)
        elif is_operative(sentence):
            end = len(text)
    is_quoted = text.count("“", start, end) > text.count("”", start, end) or text.count('"', start, end) % 2
    return len(text) if is_quoted or text.endswith(":") else end


@cached(maxsize=2048)
def trailer_start(text: str, start: int = 0) -> int:
    """Return where the movers, vote, action or reasons after a decision begin; the length of the text if nowhere."""
    trailer = _TRAILER.search(text, start)
    end = len(text) if trailer is None else trailer.start()
    if has_move(text):
        for move in find_moves(text):
            if start < move.start < end and move.seconder and text.endswith(("(", ". "), 0, move.start):
                end = move.start
    return end if end == len(text) else len(text[:end].rstrip(" ("))


def _printed_verb(match: regex.Match[str]) -> str:
    return " ".join(lower_case(match["verb"]).split())


def _verb(match: regex.Match[str]) -> Verb:
    return VERBS.meanings()[fold(_printed_verb(match))]


def _rest(match: regex.Match[str]) -> str:
    return match.string[match.end() : match.end() + CUE_WINDOW]


def _is_punctuated(match: regex.Match[str]) -> bool:
    return _PUNCTUATION.search(match["after"]) is not None


def _cue(match: regex.Match[str], start: int, end: int, *, starts_paragraph: bool) -> Cue:
    words_start = min(start, match.start())
    if (qualifier := _IN_PRINCIPLE.search(match.string, words_start, end)) is not None:  # part of what was decided
        end = qualifier.start()
    return Cue(
        "recommended" if _TO_RECOMMEND.match(match.string, match.end()) else _verb(match),
        start,
        end,
        starts_paragraph=starts_paragraph,
        unanimous=_UNANIMOUS.search(match.string, words_start, match.end()) is not None,
        capitals=match["verb"].isupper(),
        punctuated=_is_punctuated(match),
        present_tense=_printed_verb(match) in _PRESENT_TENSE,
    )


def _is_impersonal_cue(match: regex.Match[str], *, emphasised: bool) -> bool:
    """Check a paragraph that starts with the verb ("RESOLVED that") or with "It was"."""
    printed = _printed_verb(match)
    verb = _verb(match)
    rest = _rest(match) if verb == "recommended" else match.string[_decision_start(match) :]
    if _NO_DECISION.match(rest):  # "Decisions: none"
        return False
    if _TO_RECOMMEND.match(match.string, match.end()):  # "AGREED TO RECOMMEND that"
        return verb != "noted"
    if VERBS.is_added(match["verb"]):  # a profile's cue, whose grammar is unknown
        return _introduces(match, rest) or not rest or match["verb"].isupper()
    if match["was"]:
        return _is_cue_after_it_was(match, rest)
    if printed in _PRESENT_TENSE:  # "RECOMMEND that", but not "Recommend approval"
        return match["verb"] == "RECOMMEND" and (rest.lower().startswith("that") or bool(_ADDRESSEE.match(rest)))
    if not rest:
        return _announces_text_below(match, emphasised=emphasised)
    if printed in _NOUNS:  # "Decision: to let it", but not "Decision notices were sent"
        return _is_punctuated(match)
    if verb == "noted":  # "Noted: the report", but not the remark "Noted that it had rained"
        return ":" in match["after"]
    return _introduces(match, rest) or _runs_into_decision(match, rest)


def _introduces(match: regex.Match[str], rest: str) -> bool:
    """Check for punctuation after a verb, or for a word that starts a decision, such as "that" or "to"."""
    return _is_punctuated(match) or _DECISION_START.match(rest) is not None


def _is_cue_after_it_was(match: regex.Match[str], rest: str) -> bool:
    """Check a verb after "It was", which also starts narrative: "It was resolved the next day"."""
    if _verb(match) == "noted":  # "It was noted that" reports the discussion
        return False
    omits_that = _printed_verb(match) == "resolved" and _CLAUSE.match(rest) is not None
    return not rest or _introduces(match, rest) or omits_that


def _runs_into_decision(match: regex.Match[str], rest: str) -> bool:
    """Check a verb that has neither punctuation nor a word such as "that" after it."""
    verb = _verb(match)
    if _printed_verb(match) == "penderfynwyd":  # Welsh needs no "to": "Penderfynwyd derbyn yr adroddiad"
        return True
    if verb == "recommended":  # to a body that is named next
        return _ADDRESSEE.match(rest) is not None
    if not match["verb"].isupper():  # an adjective: "Resolved complaints fell"
        return False
    return verb == "resolved" or (verb == "agreed" and _OBJECT.match(rest) is not None)  # "AGREED the budget"


def _announces_text_below(match: regex.Match[str], *, emphasised: bool) -> bool:
    """Check a verb with nothing after it: "RESOLVED:" announces a decision, "Agreed." is the result of a vote."""
    verb = _verb(match)
    capitals = match["verb"].isupper()
    if verb == "noted":
        return False
    if verb in ("agreed", "approved") and ":" not in match["after"]:
        return capitals and emphasised
    return _is_punctuated(match) or (capitals and emphasised) or (verb == "resolved" and (capitals or emphasised))


def _notes_a_paper(match: regex.Match[str]) -> bool:
    """Check "The Committee noted the report": the body must be the subject, and a thing the object."""
    if _subject_is_plural(match) or not _OBJECT.match(_rest(match)):
        return False
    return match["individual"] is None or _is_one_sentence(match.string)


def _is_cue_with_subject(match: regex.Match[str]) -> bool:
    """Check "The Committee agreed to ...". What one member agreed to is narrative, unless printed in capitals."""
    if is_denied(match.string, match.start("verb")):  # "No Committee resolved to"
        return False
    if match["that"] or (_printed_verb(match) in _NOUNS and ":" not in match["after"]):
        return False
    if match["verb"].isupper() or VERBS.is_added(match["verb"]):
        return True
    if match["individual"] or _reports_earlier_decision(match):
        return False
    if _verb(match) == "resolved":
        return True
    rest = _rest(match)
    introduces = _is_punctuated(match) or not rest or _DECISION_START.match(rest) is not None
    return introduces and (not _subject_is_plural(match) or _is_one_sentence(match.string))


def _reports_earlier_decision(match: regex.Match[str]) -> bool:
    """Check "The Council has agreed to" and "had resolved to". A notice says "has decided" of its own decision."""
    if match["perfect"] is None or _is_punctuated(match):
        return False
    return match["perfect"] == "had" or _verb(match) != "resolved"


def _is_inner_cue(match: regex.Match[str], *, takes_clause: bool = False) -> bool:
    """Whether the wording of a decision follows a verb. If it `takes_clause`, that may lack its "that"."""
    rest = _rest(match)
    if is_denied(match.string, match.start("verb")):
        return False
    if (takes_clause or match["verb"] == "RESOLVED") and _CLAUSE.match(rest):
        return True
    ends_paragraph = not rest and match["verb"] == "RESOLVED" and "." not in match["after"]
    return ends_paragraph or _is_punctuated(match) or _DECISION_START.match(rest) is not None


def _subject_is_plural(match: regex.Match[str]) -> bool:
    return match["subject"].split()[-1].lower() in ("members", *PLURAL_TITLE_WORDS)


def _is_one_sentence(text: str) -> bool:
    return sentence_end(text) >= len(text.rstrip())


def _decision_start(match: regex.Match[str]) -> int:
    """Skip "TO RECOMMEND", the body that a recommendation is addressed to ("to Council:") and the movers."""
    text = match.string
    start = _skip(_TO_RECOMMEND, text, match.end())
    if start > match.end() or _verb(match) == "recommended":
        start = _skip(_ADDRESSEE, text, start)
    return _skip(_MOVERS_NOTE, text, start)


def _inner_start(match: regex.Match[str]) -> int:
    """Where the decision starts after a cue inside a paragraph."""
    return _decision_start(match) if _TO_RECOMMEND.match(match.string, match.end()) else match.end()


def _skip(pattern: regex.Pattern[str], text: str, start: int) -> int:
    match = pattern.match(text, start)
    return match.end() if match else start
