"""Patterns for the cues that introduce a decision. `decisions` applies them.

Every cue pattern has the groups `verb`, and `after` for the vote and punctuation between the verb and the decision.
"""

from __future__ import annotations

from typing import Literal

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.minutes_words import BODY, BODY_FOR
from agendaparse.grammar.names.titles import ANY_TITLE, SHORT_TITLE
from agendaparse.grammar.vocabulary import WordList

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
"""The printed cue words, English and Welsh, and what each means."""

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
          | by\s+{_COUNT}\s+(?:votes?\s+)?to\s+{_COUNT}(?:,?\s+(?:and|with)\s+{_COUNT}\s+abst\w+)?  # by 9 votes to 1
          # with 9 for, 1 against
          | (?:(?:by|with)\s+|(?={_COUNT}\s+votes\s+for\b)){_COUNT}\s+{_SIDE}
            (?:,?\s+(?:(?:and|with|to)\s+)?{_COUNT}\s+{_SIDE}){{0,2}}
        ) \s* )"""
_BRACKET = r"""
    (?: [(\[] (?![1aiA][)\]]\s+\p{L})                                   # not the label of the first clause
           (?: [^()\]]{1,24}                                            # (24/117.2), (unanimously)
             | [^()\]]{0,60}\b(?i:for|against|favou?r|unanim\w+|majority|vot\w+|abst\w+|dissent\w*)\b[^()\]]{0,90} )
        [)\]] \s* )"""
_AFTER = rf"""
    (?P<after> (?:\s+(?:of|by)\s+(?:the\s+)?{BODY}(?=\s*:|\s+that\b))?  # Decision of the Committee:
        \s* (?:[:–—-]\s*(?=\((?i:unanim|by\s|nem|with\s|\d+\s|(?:for|yes)\W+\d)))?  # RESOLVED: (For: 8, Against: 2)
        {_BRACKET}{{0,2}} ,?\s* (?:(?i:{_MAJORITY}),?\s*)?
        (?i:(?:(?:the\s+recommendations?,?\s+)?as\s+follows|the\s+following(?:\s+recommendations?)?)\s*(?=[:;–—-]|$))?
        (?: [:;/]\s*[-–—]* | [-–—]+(?::|\s|$) | \.(?=\s*$|\s+That\b) )? \s* )"""
INTRODUCTION: str = r"""  # "Accordingly", "After a long discussion", "On being put to the vote,"
    (?: (?: accordingly | therefore | whereupon | thereafter
          | (?:up)?on\s(?:being\sput\sto\sthe\s(?:vote|meeting)|a\svote(?:\sbeing\staken)?)
          | (?:after|following)\s(?:\w+\s){0,3}?(?:debate|discussions?|consideration|deliberations?|vote)
          | (?:after|following|having)\s[^,.;:]{3,120}(?=,) )
        (?:,\s[^,.;:]{3,80}(?=,))? ,?\s+ )?"""
_MOVED = r"(?:(?:duly\s+)?(?:proposed|moved)(?:,|\s+and)\s+(?:duly\s+)?seconded,?\s+and\s+)?"
_QUALIFIERS = rf"{_ADVERB}{_MAJORITY}?{_ADVERB}"
_MEETING = r"""
    (?:(?:Town|Parish|Community)\s)?
    (?:Council(?:lors)?|Members|(?:Sub[\s-])?Committee|Board|Panel|Cabinet|Executive|Authority|Commission|Forum|Meeting)"""

IMPERSONAL: regex.Pattern[str] = regex.compile(
    rf"""
    (?:(?:[-–—*]|\d+\.)\s*)? (?:to\s+(?=(?-i:RECOMMEND)\b)|and\s+(?=(?:\w+ly\s+)?resolved\b))?
    (?:(?-i:DECISION\s+(?=(?:AGREED|APPROVED|DECIDED|NOTED)\b)))?       # a caption that layout joined to its text
    (?P<was>{INTRODUCTION}it\s+(?:was|is)\s*[:,]?\s+{_MOVED}
      | (?:and\s+)?(?:now,?\s+)?(?:therefore,?\s+)?be\s+it\s+(?=(?:\w+\s+)?resolved))?
    {_QUALIFIERS}(?P<verb>{_VERB})\b{_AFTER}""",
    regex.IGNORECASE | regex.VERBOSE,
)
"""A cue without a subject at the start of a paragraph: "RESOLVED:", "It was unanimously agreed"."""

WITH_SUBJECT: regex.Pattern[str] = regex.compile(
    rf"""
    (?P<that>That\s+(?=the\s))? (?!That\b)
    (?P<subject> (?i:{INTRODUCTION}) (?:[Tt]he\s+|[Tt]his\s+)?
        (?: {BODY_FOR}(?:\s+and\s+\p{{Ll}}+(?=\s+noted))? | Members | Councillors | Meeting | MEETING | MEMBERS
          | (?P<individual> (?:Deputy\s+)?(?:Leader(?:\s+of\s+the\s+Council)?|Mayor)
              | (?:Executive\s+)?(?:Cabinet|Executive|Lead|Portfolio)\s+(?:Member|Holder|Councillor)
                (?:\s+for\s+[\p{{L}},\ &]{{3,80}}?)? )
          | (?<=[Tt]he\s)(?:sub-)?(?:council|committee|board|panel|cabinet|forum|meeting)
          | (?<=The\s)(?:\p{{Lu}}[\p{{L}}-]+\s){{0,3}}\p{{Lu}}[\p{{L}}-]+(?=\sRESOLVED) ) ) # any body, before capitals
    :?\s+ (?:(?P<perfect>has|have|had)\s+)?
    (?i:{_QUALIFIERS}(?P<verb>{_VERB})\b{_AFTER})""",
    regex.VERBOSE,
)
"""A cue with the deciding body as its subject at the start of a paragraph: "The Committee resolved:-"."""

ANY_VERB_INSIDE: regex.Pattern[str] = regex.compile(
    rf"(?<=[.;]\s|\b(?i:it\swas|{_MEETING})\s)(?i:{_QUALIFIERS}(?P<verb>{_VERB})\b{_AFTER})", regex.VERBOSE
)
"""Any cue inside a paragraph, after a sentence or a subject. It is only used for the cues of a profile."""

_TITLE_STOP = rf"(?<=\b(?:\p{{L}}|{SHORT_TITLE}))\."
_CLAUSE_START = r"(?:^|[.;,:)]\s|\b(?:and|whereupon|vote|debate|discussion|consideration|against|abst\w+)\s)"
INSIDE: regex.Pattern[str] = regex.compile(
    rf"""
    (?<!\p{{L}}) (?=[iunbordaUNBIORDAP])  # one lookahead is cheaper than all the lookbehinds
    (?: # "... and it was resolved that"
        (?<!\b(?:that|which|where|when|why|how|as|until|once)\s) (?:it|It(?!\s+was\s+decided))
        \s+was\s+ (?:\w{{3,12}}ed\s+and\s+)? {_QUALIFIERS}
        (?P<verb>[Rr]esolved|RESOLVED|AGREED|APPROVED|RECOMMENDED|decided(?<={_CLAUSE_START}it\swas\s[^.]{{0,60}}))\b
      | # a capital letter marks the cue, whatever is before it: "Parking is an issue. Resolved to write"
        (?<!\b(?:be|been|is|are|was|were|ha[sd]|have|as|[Tt]he)\s)
        (?P<verb> (?:Resolved|RESOLVED)\b(?=:|\s+(?i:(?:not\s+)?to|that)\b) | (?<=[.;]\s)Resolved(?=\s*[-–—]\s)
                | (?<=[.;]\s)(?:Agreed|Decided)(?=:) )
      | # capitals after punctuation or a subject: "... and the Council RESOLVED"
        (?<=[.;,)–—]\s|\band\s|\b[Ii]t\swas:?\s|\b{_MEETING}\s{_ADVERB})
        (?i:{_MAJORITY})? (?P<verb>RESOLVED|AGREED|APPROVED|RECOMMENDED|ORDERED|DECIDED|PENDERFYNWYD)\b
      | # after the seconder: "seconded by Cllr Elm and agreed that"
        (?<=(?i:second)\w{{2,5}}\b[^.]{{0,90}}(?:{_TITLE_STOP}[^.]{{0,60}}){{0,3}}(?:\band\s|,\s)\(?)
        (?:it\s+was\s+)? (?:{_MAJORITY}\)?\s*|all\s+)? (?P<verb>agreed|approved|decided|AGREED)\b(?=,?\s+(?:that|to)\b)
      | # "... and the Council resolved to", "... was lost. The Committee therefore resolved:"
        (?<=(?:\band|,)\s(?:(?:the\s)?{_MEETING}\s{_ADVERB})?|(?:[.;]|\sThe)\s{_MEETING}\s{_ADVERB})
        {_MAJORITY}? (?P<verb>[Rr]esolved)\b(?=,?\s+(?:[Tt]hat|[Tt]o|not\s+to|unanimously|by)\b|\s*[:(])
      | # after the result of a vote: "... became the finding of the meeting and the Committee agreed that"
        (?<=\b(?:finding\sof\sthe\s\w+|carried),?\sand\s(?:the\s)?{_MEETING}\s{_ADVERB}) (?P<verb>agreed)\b
      | # at the end of a paragraph, before a list: "... officers replied. The Committee agreed:-"
        (?<=(?:[.;,]|\band)\s(?:[Tt]he\s)?{_MEETING}\s{_ADVERB}) (?P<verb>agreed)(?=\s*:\s*[-–—]*$)
    ) {_AFTER}""",
    regex.VERBOSE,
)
"""A formal cue inside a paragraph."""

VOTE_NOTE: regex.Pattern[str] = regex.compile(
    rf"(?=\(?[^)]{{5}})(?:{_BRACKET}|{_MAJORITY})[:;,.\s–—-]*", regex.IGNORECASE | regex.VERBOSE
)
"""How a decision was voted on, printed on its own line under the cue: "(by 9 votes to 1)"."""

ADDRESSEE: regex.Pattern[str] = regex.compile(
    rf"\(?(?i:to)\s+(?i:the\s+)?(?:{BODY}|FULL\s+COUNCIL|EXECUTIVE)\)?\s*(?:[:;–—-]+\s*|$|(?=(?i:that)\b))"
)
"""The body between a cue and its recommendation: "RECOMMENDED to Council: ..."."""

TO_RECOMMEND: regex.Pattern[str] = regex.compile(
    r"""
    (?: (?i:to)\s+RECOMMEND\b | (?i:to\s+recommend)(?=\s*:|\s+\(to\b|,\s+on\s+the\b) ) [\s,]* (?:[:;–—-]+\s*)?
    (?!(?i:to)\s[^:]{3,60}?\s(?i:that)\b)                     # "TO RECOMMEND TO COUNCIL that ..." is one sentence
    (?=$|\(?(?i:that|to|on\s+the)\b|\(?(?:1|a|i)[.)])""",
    regex.VERBOSE,
)
"""The second half of a cue that only recommends: "AGREED TO RECOMMEND That", "Resolved to RECOMMEND: (to Council)"."""

MOVERS_NOTE: regex.Pattern[str] = regex.compile(
    r"""
      \((?:proposed|proposer|moved|prop|on\s+(?:a|the)\s+motion)\b[^()]{3,120}\)\s*     # (proposed Cllr Ash)
    | on\s+the\s+(?:motion|proposal|proposition)\s+of\s[^:;]{3,90}?
      \bseconded\s+by\s[^,:;]{3,60}[,:]\s*
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
"""The movers between a cue and its decision."""

_MOVERS = r"(?:Proposed|PROPOSED|Moved|MOVED|Seconded|SECONDED|Proposer|Prop\b)"
_RESULTS = r"""
    (?: Carried(?!\s+forward) | CARRIED | All\s+in\s+favour | All\s+agreed | Agreed\s+unanimously
      | Unanimous | UNANIMOUS
      | Vot(?:e|es|ing)\s*(?:[:–(-]|\d) | (?:For|In\s+favour)\s*[:–-]?\s*\d+\W+(?:\w+\W+)?[Aa]gainst
      | (?:On|Upon)\s+being\s+put | Actions?(?:\s+[Bb]y)?\s*: | ACTIONS?\b
      | Reasons?\s*: | REASONS?\b
      | (?:Reasons?|REASONS?)\s+(?i:for\s+(?:the\s+)?decisions?\s*[:–-])
      | N\.?B\b | (?:Note|NOTE)\s*: | \d\d?[.:]\d\d\s?(?:[ap]m)?\s?[-–]\s?\d\d?[.:]\d\d\s?[ap]m\)
      | (?:Alternative|Other)\s+(?i:options\s+considered) )"""
TRAILER: regex.Pattern[str] = regex.compile(
    rf"""
      (?<=[.;:)]\s|[.;:)]\s\() (?:{_MOVERS}|{_RESULTS})                 # "... be paid. Proposed by"
    | (?<=\s\() (?: (?i:{_MOVERS})(?=\s+by\b|\s*:|\s+{ANY_TITLE}\b) | {_RESULTS} )
      (?=[^()]*\)(?:[.;]?$|\.\s))  # "to object (Proposed Cllr Ash)", not "(Proposed Submission)"
    | (?<=[\p{{Ll}}\d)]\s) {_MOVERS}\s*:(?=.{{2,60}}\b(?:2nd|[Ss]ec))   # "to pay the clerk Prop: AA 2nd: BE"
      # "to object (5 for, 2 against)"
    | (?<=\s)\((?=(?:by\s+)?\d{{1,3}}\s+(?:votes?\s+)?(?:in\s+favour|for|to\s+\d)\b[^()]{{0,60}}\)[.;]?$)
    """,
    regex.VERBOSE,
)
"""What ends a decision inside its paragraph: the movers, the vote, an action or the reasons."""
