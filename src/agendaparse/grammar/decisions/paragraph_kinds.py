"""Classify a paragraph near a decision or motion: its wording, the narrative around it, or a note that follows it.

Decisions are written in the subjunctive, the imperative or the present tense ("That the fee be waived", "Approve the
plan"). Narrative is in the past tense ("The Chair thanked officers").
"""

from functools import lru_cache

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.actions.labels import ACTION_NUMBER
from agendaparse.grammar.decisions.predicates import starts_with_past_form
from agendaparse.grammar.meetings.nouns import BODY_NOUN
from agendaparse.grammar.names.titles import ANY_TITLE, PRESIDER
from agendaparse.grammar.names.words import STAFF_POST

OPERATIVE_VERB: str = r"""
    (?: accept|acknowledge|adopt|agree|allocate|amend|appoint|approve|ask|authori[sz]e|award|believe|call|commend|commit
      | confirm|consider|declare|defer|delegate|delete|direct|endorse|establish|grant|insert|instruct|invite|note|ratify
      | receive|recogni[sz]e|recommend|refer|refuse|reject|remit|request|require|resolve|support|thank|urge|welcome )"""
"""A verb with which the wording of a decision often starts, as a verbose pattern."""
_OPERATIVE = regex.compile(
    rf"""
    [“"‘]? (?:\p{{L}}:\s+)? (?:(?:and|also|further(?:more)?|in\ addition|additionally|therefore),?\s+)*
    (?: that\b                                          # That the fee be waived
      | to\s+(?!the\b|date\b|this\b)\p{{L}}+            # To waive the fee
      | subject\s+to\b
      | {OPERATIVE_VERB}s?\s+(?!of\b|was\b|were\b)     # Approves the plan
      | (?:the\s+|this\s+|full\s+)?(?:\w+\s+){{0,3}}?(?:{BODY_NOUN}|members|we)\s+
        (?:(?:also|further|therefore|hereby)\s+)* {OPERATIVE_VERB}s?\b   # This Council further notes
    )""",
    regex.IGNORECASE | regex.VERBOSE,
)
_SUBJUNCTIVE = regex.compile(  # "the fee be waived", but not "would be waived"
    r"(?<!\b(?:to|would|will|could|should|can|may|might|must|not|also|then)\s)\bbe\s+(?:\w+ly\s+)?"
    r"(?:\w+ed|given|made|sent|set|let|sold|paid|held|taken|drawn|kept|put|brought|sought|undertaken|withdrawn)\b",
    regex.IGNORECASE,
)
_ONLY_VERB = regex.compile(
    r"""
    (?:not\ )? to\ (?:not\ )? (?:be\ )?     # not to object
    \p{L}+ (?:\ and\ \p{L}+)?               # to approve and sign
    (?:\ (?:both|all))? \.?                 # to pay both
    """,
    regex.IX,
)
_OPENING_ADVERB = regex.compile(r"^(?:also|further|unanimously)\s+", regex.IGNORECASE)
# A main verb in the past tense, which marks a paragraph as narrative.
_PAST_TENSE = regex.compile(
    r"""
    \m(?=\p{Ll}{3})(?<!\b(?:that|which|who|as)\s)                       # not in a relative clause: "those who spoke"
    (?: was|were|had|said|spoke|came|left|took|gave|felt                # "Cllr Ash spoke"
      | thanked|asked|advised|explained|stated|replied|responded        # "The Clerk replied"
      | queried|informed|reminded|commented|joined|withdrew|drew        # "Cllr Ash withdrew"
      | heard|undertook|wished|arrived|adjourned|ended|abstained|voted  # "The meeting ended"
      | returned                                                        # "returned to the room"
        (?=\s+to\s+the\s+(?:meeting|room|[Cc]hamber|[Cc]hair)\b)        # not "returned to the reserves"
      | (?=\p{Ll}++(?<=ed)) (?<=\p{L}\s)                                # any other verb: "The Clerk outlined the plan"
        (?<!\b(?:be|is|are|been|being|the|a|an|as|and|of|to|for)\s)     # not "be granted a lease"
        \p{Ll}+ed (?=\s+(?:that|the|a|an|his|her|their)\b)              # not "works listed below"
    )\b""",
    regex.VERBOSE,
)
_SPEAKER = regex.compile(
    rf"""
    [(\[]?
    (?: (?:{ANY_TITLE}|Members|Officers|He|She|They|It|There)\b
      | (?:The|An?|One|Several|Some)\s+(?:\p{{Lu}}[\p{{L}}-]+\s+){{0,2}}
        (?:{PRESIDER}|Chairs|Speaker|Members?|{STAFF_POST}|Head|[Mm]otion|[Aa]mendment
          |proposer|mover|debate|meeting|following\s+[Mm]embers)\b
      | (?:Following|During|After|Speaking|Seconding|On\s+being|Upon|Arising|At\s+this|Thereafter)\b
      | A\s+(?:\w+\s+)?(?:debate|vote)\b
      | In\s+(?:response|reply|moving|seconding|proposing|presenting|accordance|summing|the\s+(?:debate|discussion))\b
    )""",
    regex.VERBOSE,
)
_AFTERWORD = regex.compile(
    r"""
    [(\[]?\s*
    (?: (?: (?P<reason>reasons?(?:\s?\(s\))?) | rhes(?:wm|ymau) | conditions?\s*(?:/|and|&)\s*reasons?
          | actions?(?:\s?\(s\))?(?:\s+(?:by|points?|required|arising))?
          | notes? | n\.?b\.? | (?P<vote>voting|votes?) | implementation(?:\s+date)? | key\s+decision | call[\s-]in
          | wards?\s+affected
          | (?:lead|responsible|contact)\s+officers? | officers?\s+responsible(?:\s+for\s+[\w\s]{3,30})? | reference
          | supporting\s+documents | background\s+papers | comments? | discussion | minutes )
        \s*(?:[:–—]|-\s|\.?$)                                       # a label: "Reasons:", "Action by - Clerk"
      | (?-i:REASONS?\s+(?=\p{Lu}\p{Ll}))                            # a caption that layout joined to its text
      | (?:summary|statement)\s+of\s+(?:the\s+)?reasons\b
      | (?:the\s+)?reasons?(?:\s?\(s\))?\s+for\s+(?:the\s+|this\s+|these\s+)?(?:\w+['’]s\s+)?
        (?:decision|recommendation|resolution|urgency|call)         # Reasons for the decision
      | (?:details\s+of\s+)?(?:any\s+)?(?:alternatives?|other)(?:\s+options?|\s+courses?\s+of\s+action)?
        \s+(?:\w+\s+)?(?:considered|rejected)
      | (?:alternative|other)\s+options?\s*(?:[:–—-]|\.?$) | options?\s+(?:considered|rejected)
      | (?:record\s+of\s+)?(?:any\s+)?(?:conflicts?\s+of\s+interests?|interests?\s+declared|dispensations?\s+granted)
      | th(?:is|e|ese)\s+(?:(?:is|was)\s+(?:not\s+)?a\s+(?:non-)?key\s+decision       # This is a key decision
          | decisions?\b[^.]{0,80}\b(?:call(?:ed)?[\s-]in|comes?\s+into\s+(?:force|effect)))
      | a\s+copy\s+of\b[^.]{0,80}\b(?:is|are)\s+(?:attached|appended|filed|available) # A copy of it is attached
      | (?:the\s+|an?\s+)?(?:full\s+)?(?:details|debate|discussion|recording|webcast)\b[^.]{0,80}?
        \b(?:can\s+be\s+\w+|(?:is|are)\s+available)\s+(?:on|at|via|here)\b     # The debate can be viewed on the webcast
      | note\s+of\s+(?:any\s+)?dispensation | (?:post[\s-]meeting|clerk['’]s)\s+note | report\s+(?:by|of)\s.*\)\.?$
    )""",
    regex.IGNORECASE | regex.VERBOSE,
)
_ACTION = regex.compile(
    rf"""
    [(\[]?\s*
    (?: actions?(?:\s?\(s\))?(?:\s+(?:by|for|owner|points?|required))? {ACTION_NUMBER}
        \s*(?:[:–—]|-\s)                                                                   # Action by: Clerk
      | (?:to\s+be\s+actioned\s+by|for\s+action(?:\s+by)?) \s*[:–—]                        # To be actioned by:
      | no\s+action\b.{{0,10}}$
    )""",
    regex.IGNORECASE | regex.VERBOSE,
)
_RECITAL = regex.compile(
    r"[“\"]?(?:and\s+)?(?:whereas|now,?\s+therefore|(?:therefore,?\s+)?be\s+it)\b", regex.IGNORECASE
)
MAIN_VERB_WINDOW = 160  # characters from the start of a paragraph in which its main verb is expected


@lru_cache(maxsize=2048)
def is_operative(text: str) -> bool:
    """Return whether a paragraph is worded as a decision: "That ...", "To note ...", "The fee be waived"."""
    if _OPERATIVE.match(text):
        return True
    subjunctive = _SUBJUNCTIVE.search(text, 0, MAIN_VERB_WINDOW)
    return subjunctive is not None and _PAST_TENSE.search(text, 0, subjunctive.start()) is None


def is_only_verb(text: str) -> bool:
    """Return whether a decision does not say what it is about: "to pay", "not to object"."""
    return _ONLY_VERB.fullmatch(text) is not None


def is_recital(text: str) -> bool:
    """Return whether a paragraph is in the formal style of a motion: "WHEREAS ...", "NOW THEREFORE BE IT ..."."""
    return _RECITAL.match(text) is not None


def starts_with_deciding_verb(text: str) -> bool:
    """Return whether a clause is a decision in the past tense, with its subject above the list: "noted the report"."""
    return starts_with_past_form(_OPENING_ADVERB.sub("", text[:MAIN_VERB_WINDOW]))


def is_worded_as_clause(text: str) -> bool:
    """Return whether a paragraph is worded as a clause of a decision, in any tense: "To let it", "Noted the plan"."""
    return is_operative(text) or starts_with_deciding_verb(text)


@lru_cache(maxsize=512)
def is_narrative(text: str) -> bool:
    """Return whether a paragraph reports what happened: "The Chair thanked officers"."""
    return _PAST_TENSE.search(text, 0, MAIN_VERB_WINDOW) is not None and not is_operative(text)


def is_proceedings(text: str) -> bool:
    """Return whether a paragraph is narrative about the meeting itself, which the preamble of a motion is not."""
    return _SPEAKER.match(text) is not None and is_narrative(text)


@lru_cache(maxsize=2048)
def is_afterword(text: str) -> bool:
    """Return whether a paragraph starts a section that follows a decision: reasons, other options, actions, notes."""
    return _AFTERWORD.match(text) is not None


def is_action(text: str) -> bool:
    """Return whether a paragraph only says who acts on a decision: "Action: Town Clerk"."""
    return _ACTION.match(text) is not None


def is_vote_line(text: str) -> bool:
    """Return whether a paragraph is labelled "Voting:", as the one after each clause of a decision may be."""
    match = _AFTERWORD.match(text)
    return match is not None and match["vote"] is not None


def is_reason(text: str) -> bool:
    """Return whether a paragraph is labelled "Reason:", as the one after each planning condition is."""
    match = _AFTERWORD.match(text)
    return match is not None and match["reason"] is not None
