"""What a decision does: resolve, recommend to another body, or only note."""

from __future__ import annotations

from typing import Literal

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.decisions import Verb
from agendaparse.grammar.meetings.minutes_words import BODY
from agendaparse.grammar.text import contains_any

DecisionKind = Literal["resolved", "recommended", "noted"]
"""The kinds of decision of the data model."""

OPENING_WINDOW = 240  # characters at the start of a decision in which its main verb is expected

_ACTS = r"""  # verbs that do more than note
    (?: approv(?:e[sd]?|ing) | agree[sd]? | endors(?:e[sd]?|ing) | authori[sz](?:e[sd]?|ing) | adopt(?:s|ed)?
      | delegat(?:e[sd]?|ing) | recommend(?:s|ed)? | defer(?:s|red)? | refer(?:s|red) | refer(?=\s+(?:the|it|this))
      | request(?:s|ed) | request(?=\s+(?:the|that)) | support(?:s|ed)?(?=\s+(?:the|a|this|that|in)\b)
      | accept(?:s|ed)? | confirm(?:s|ed)? | ratif(?:y|ies|ied) | granted | awarded | appoint(?:s|ed)? | elect(?:s|ed)?
      | instruct(?:s|ed)? | asked | ask(?=\s+(?:the|that)) | invited? | pay | paid | purchased? | establish(?:ed)?
      | set\s+up | write | written | sign(?:s|ed)? | allocated? | amend(?:s|ed)? | publish(?:ed)? | implement(?:ed)?
      | nominated? | extend(?:ed)? | reject(?:s|ed)? | refused? | submit(?:ted)? | respond(?:ed)? | provided?
      | arranged? | obtain(?:ed)? | seek | sought | proceed | continue | expects? | urges? | calls\s+on )\b"""
_RECOMMENDS = regex.compile(
    r"""
      \bbe\s+(?:\w+\s+(?:and|or)\s+)?recommended\b                      # be noted and recommended
    | \bto\s+recommend\b | \brecommends?\s+(?:to|that|the)\b
    | ^(?:that\s+)?(?:it\s+(?:is|was)\s+)?recommended\s+(?:to|that)\b
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_ADDRESSEE = regex.compile(
    rf"""
      \b(?i:recommend(?:s|ed|ation|ations)?):?\s+(?:(?:be\s+made|as\s+follows)\s+)?\(?(?i:to)\s+(?i:the\s+)?
      (?P<to> {BODY} | Leader\s+of\s+the\s+Council | Monitoring\s+Officer | Secretary\s+of\s+State | EXECUTIVE
        | (?:Portfolio|Cabinet)\s+(?:Holder|Member)
          (?:\s+for\s+\p{{Lu}}[\p{{L}}&]+(?:\s+(?:and\s+|&\s+)?\p{{Lu}}\p{{L}}+)*)?
      )                                                                 # recommended to Cabinet
    | \b(?i:recommend(?:s|ed)?)\s*:?\s*(?i:that\s+)?+(?i:the\s+)?+(?P<to>{BODY})\s+(?:(?:to|should)\s+)?
      (?:approve|adopt|agree|note|endorse|consider|be\b|set|authorise|delegate)     # recommend that Council approve
    | (?<![\p{{L}}'’\-])(?:(?i:that)\s+)?(?:(?i:the)\s+)?(?P<to>{BODY})\s+
      be\s+(?i:recommended|requested|asked|invited)\s+to\b              # that Council be recommended to
    """,
    regex.VERBOSE,
)
_NOTES = regex.compile(
    rf"""
    (?:that\s+)?
    (?: (?:the\s+)?(?:(?:{BODY}(?:\s+for(?:\s+\p{{L}}[\p{{L}},]+|\s+&){{1,8}}?)?|Members|Councillors)
        \s*(?::?\s*\d{{1,2}}[.)]|:|(?<=\s))\s*)?
        (?:(?:formally|duly|merely)\s+)?(?:to\s+)?(?:note[sd]?|noting|receive[sd]?|(?:make|made)\s+comments?)\b
                                                                        # that the Panel note the report
      | (?:(?:the\s+)?(?:{BODY}|Members|Councillors)\s+|to\s+)comment(?:s|ed)?\b    # to comment on the draft
      | [^.;:()]{{0,170}}?\b(?:be|is|are|was|were|been)\s+(?:duly\s+|formally\s+)?(?:noted|received)\b
                                                                        # that the report be noted
      | nodi\b                                                          # Welsh
    )""",
    regex.IGNORECASE | regex.VERBOSE,
)
_ALSO_ACTS = regex.compile(
    rf"""
      (?:\band|\bor|[;,]|\)|^\w[.)]|\b\d[.)]|\bto|\bbe|\bis|\bare|\bwas|\bwere)\s+
      (?:that\s+)?(?:\w+ly\s+)?(?:to\s+)?{_ACTS}                        # ... and to seek a quotation
    | (?:\band|[;,])\s+(?:that\s+)?(?:the|its|all|this)\s+(?:\w+\s+){{1,5}}?(?:be\s+)?
      (?:approved|agreed|adopted|endorsed|accepted|authorised|confirmed|delegated|deferred|granted)\b
                                                                        # ... and the recommendations approved
    | \band\s+that\s+(?:\w+\s+){{1,5}}(?:should|shall)\s+(?!be\s+noted)    # ... and that the Clerk should
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_FIRST_LABEL = regex.compile(
    r"^(?:(?i:that|to)\b[\s:,;–-]*)?(?:\(?\w{1,3}\)|\w\.|\d[\d.]*\.\d+|[•·])\s+|^(?i:that)[:,;][\s–-]*"
)
_PASSIVE_ACT = regex.compile(rf"\b(?:be|is|are|was|were)\s+(?:\w+ly\s+)?{_ACTS}", regex.IGNORECASE | regex.VERBOSE)


def decision_kind(text: str, verb: Verb = "resolved") -> DecisionKind:
    """Classify a decision by its text and the verb of its cue."""
    text = _FIRST_LABEL.sub("", text)
    if verb == "recommended" or _RECOMMENDS.search(text, 0, OPENING_WINDOW):
        return "recommended"
    if _only_notes(text) or (verb == "noted" and not _ALSO_ACTS.search(text)):
        return "noted"
    return "resolved"


def recommended_to(text: str) -> str | None:
    """Return the body a decision recommends to: "Cabinet" in "That it be recommended to Cabinet that ..."."""
    match = _ADDRESSEE.search(text)
    return " ".join(match["to"].split()) if match is not None else None


def _only_notes(text: str) -> bool:
    """Return whether all a decision does is note, receive or comment on something."""
    if not contains_any(text[:OPENING_WINDOW].lower(), ("not", "receiv", "comment", "nod")):
        return False
    first = _NOTES.match(text.lstrip("“\"' "))
    if first is None or _PASSIVE_ACT.search(text, 0, first.end()):
        return False
    return _ALSO_ACTS.search(text, first.end()) is None
