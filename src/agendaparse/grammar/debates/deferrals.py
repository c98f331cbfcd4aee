"""The words with which a meeting puts business off, or settles it."""

from __future__ import annotations

from typing import Literal

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.nouns import MEETING_NOUN
from agendaparse.grammar.sentences import has_subject_heading, sentences
from agendaparse.grammar.text import contains_any

_STEMS = ("defer", "postpone", "adjourned", "gohirio")
_NOT_EARLIER = r"""
    (?! \ from\ (?! th(?:is|e)\ agenda | this | today )                         # deferred from the last meeting
      | \ (?: (?: at | by | in )\ (?: the | its )\  )? (?: last | previous ) )  # deferred last month
"""
_DEFERS_OR_SETTLES = regex.compile(  # only as verbs: not "the deferred payments scheme" or "the refuse contract"
    rf"""(?ix) \b (?<! \b(?: an? | the | of | on | for | not | not\ be | not\ to | had\ been | previously
                          | (?: request | motion | proposal )\ to )\  )
      (?P<defers> defer(?:s|red)? | postpone[sd]? | gohirio
        | (?<! \b meeting\ (?:\w+\ ){{0,2}} ) adjourned ) \b {_NOT_EARLIER}
    | (?<! \b(?: which | whether\ [^.,;]{{1,60}} | deferral | deferment )\  )
      (?: \b(?: be | is | are | was | were | {MEETING_NOUN} | members | (?:agreed|resolved)\ to
              | and (?: \ to )? (?! \ adopt | \ refuse ) ) \  | (?: ^ | [).:;]\s ) (?: to\  )? )
      (?: (?: hereby | (?!previous)\w+ly )\  )?
      (?: (?: approv | endors | authoris ) e[sd]? | refuse (?: [sd] | \ (?: the | planning | permission ) )
        | adopt (?: s | ed )? | (?<= (?: be | is | are | was | were )\  ) (?: granted | supported ) ) \b"""
)
_THE_ITEM = r"""
    (?: (?: (?: an? | the | any | further )\ )?
        (?: decision | consideration | discussion | debate ) \ (?: of | on )\  )?  # a decision on this matter
    (?: (?: (?: this | the | an? | any | further )\ )? (?: agenda\  )?
        (?: item | matter | issue | report | application | motion | decision | consideration | discussion | debate )
      | this | it )
"""
_ADVERB = r"(?:(?:therefore|then|again|now|\w+ly)\ )?"
_DEFERS_THE_ITEM = regex.compile(
    rf"""
      (?: ^ | ,\ | \b(?: agreed | resolved | decided ) (?:\ that)? \  | ^that\  | \ (?:so|and)\  | \b(?=this\ ) )
      (?: {_THE_ITEM} \  (?: (?: was | is | has | will | would | should ) \  )?
          {_ADVERB} (?: (?: (?:to\ )? be | been ) \  {_ADVERB} )? )?
      (?: deferred | postponed | adjourned ) {_NOT_EARLIER}                     # This item was deferred
      (?= \W*$ | [,;] | \ (?: to | until | till | for | pending | as | due | because | in | so | and | by | at ) \b )
    | (?: ^ | \b(?: agreed | resolved | decided | {MEETING_NOUN} | members )\  ) (?: to\  )?
      (?: defer | postpone | (?: deferred | postponed ) (?= \ {_THE_ITEM} ) )
      (?: \ {_THE_ITEM} )?                                                      # It was agreed to defer the matter
      (?= \W*$ | [,;] | \ (?: to | until | till | for | pending | as | due | because | so | and ) \b )
    """,
    regex.IX,
)
_INNER_LIST = regex.compile(r"•|(?:^|\s)\(?(?:b|ii)[.)]\s")  # "a. The pier ... b. The lido ..."
_SUPPOSITION = regex.compile(r"\b(?:if|unless|whether|asked|requested|suggested|said)\b", regex.IGNORECASE)


def mentions_deferral(text: str) -> bool:
    """Whether a text has a word for putting something off. This is a cheap test before the others."""
    return contains_any(text.lower(), _STEMS)


def first_verb(text: str) -> Literal["defers", "settles"] | None:
    """Return what the first verb that does either does: "that the map be adopted and the poll deferred" settles."""
    verb = _DEFERS_OR_SETTLES.search(text)
    if verb is None:
        return None
    return "defers" if verb["defers"] else "settles"


def defers_the_item(text: str) -> bool:
    """Whether a text puts off the business in hand, and names nothing else: "This item was deferred until May"."""
    for _, sentence in sentences(text):
        found = _DEFERS_THE_ITEM.search(sentence)
        if found and not _SUPPOSITION.search(sentence, 0, found.start()):
            return True
    return False


def starts_subjects(paragraph: str) -> bool:
    """Whether a paragraph has a subject of its own, under a run-in heading, or is a list of several."""
    return has_subject_heading(paragraph) or _INNER_LIST.search(paragraph) is not None
