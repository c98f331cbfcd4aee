"""The words with which a meeting puts business off, or settles it."""

from __future__ import annotations

from typing import Literal

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import MONTH
from agendaparse.grammar.meetings.nouns import MEETING_NOUN
from agendaparse.grammar.sentences import sentences
from agendaparse.grammar.text import contains_any

_STEMS = ("defer", "postpone", "adjourned", "gohirio")
_NOT_EARLIER = rf"""
    (?! \ from\ (?! th(?:is|e)\ agenda | this | today )                         # deferred from the last meeting
      | \ (?: at | in )\ (?: the\  )? (?: {MONTH} ) \b                          # deferred at the May meeting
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
_BUSINESS = r"""
    (?: items? | matter | issue | report | application | motion | proposal | presentation | update | hearing
      | decision | approval | consideration | discussion | debate )
"""
_THE_ITEM = rf"""
    (?: (?: (?: an? | the | any | further )\ )?
        (?: decision | consideration | discussion | debate ) \ (?: of | on )\  )?  # a decision on this matter
    (?: (?: (?: this | these | both | the | an? | any | further )\ )? (?: agenda\  )? {_BUSINESS} | this | these | it )
"""
_ADVERB = r"(?:(?:therefore|then|again|now|\w+ly)\ )?"
_BE = rf"""
    (?: (?: was | were | is | are | has | have | will | would | should | (?<= \b that\ (?:\w+\ ){{1,3}} ) had ) \  )?
    {_ADVERB} (?: (?: (?:to\ )? be | been ) \  {_ADVERB} )?
"""
_MEMBERS = rf"(?: {MEETING_NOUN} | members | chair\w* )"
_NO_OBJECT = rf"""
    (?= \W*$ | [,;] | \ [(–—-] | \ by\ (?: the\  )? {_MEMBERS} \b
      | \ (?: to | until | till | for | pending | awaiting | following | without | as | due | because | so | and
            | in | at ) \b )
"""
_DEFERS_THE_ITEM = regex.compile(
    rf"""
    (?: (?: ^ | [,–—/-]\ ? | \b(?: agreed | resolved | decided | that | so | and )\  )
        (?: (?: {_THE_ITEM} \  )? {_BE} deferred                                # No quotes yet - deferred to May
          | (?: it\  )? {_BE} postponed (?= \ (?:\w+\ ){{1,4}} meeting ) )      # but not "It was postponed to May"
      | (?: ^ | ,\ | \b(?: agreed | resolved | decided | that | so | and )\  | (?<! \b(?: of | on | for )\  ) \b
            (?= (?: this | the | consideration\ of ) \  ) )
        (?! it\  ) {_THE_ITEM} \  {_BE} (?: deferred | postponed | adjourned )  # For lack of time the item was deferred
      | (?: ^ | \b(?: agreed | resolved | decided | voted | {_MEMBERS} )\  ) (?: to\  )?
        (?: defer | postpone | (?: deferred | postponed ) (?= \ {_THE_ITEM} ) )
        (?: \ {_THE_ITEM} )?                                                    # It was agreed to defer the matter
    ) {_NOT_EARLIER} {_NO_OBJECT}
    """,
    regex.IX,
)
_TERMS_OF_DEFERRAL = regex.compile(  # "The bench was deferred| until the pier is mended"
    r"""\b(?: defer | postpone | adjourned ) .{0,200}? \K
        \ (?: until | till | pending | awaiting | because | due | owing | as | so | to\ (?: allow | enable ) ) \b""",
    regex.IX,
)
_BEFORE_DECISION = regex.compile(  # "After discussion it was agreed| that the fete be postponed"
    r"^(?:(?!defer|postpone).){0,200}\b(?:agreed|decided|resolved)\b", regex.IGNORECASE
)
_NAMES_BUSINESS = regex.compile(
    rf"""\b(?: {_BUSINESS} | vote | election | appointment | co-?option | adoption | review | setting
             | minutes | accounts | budget | precept | policy | plan | strategy )s?\b""",
    regex.IX,
)
_TO_A_MEETING = regex.compile(
    rf"\b(?: to | until | till | for )\ (?:\S+\ ){{0,4}} (?: {MEETING_NOUN} | meeting | agenda | discussion )\b",
    regex.IX,
)
_EVENT = regex.compile(
    r"""\b(?: event | f[eê]te | fair | fayre | festival | carnival | regatta | gala | concert | (?<!working\ )party
            | parade | ceremony | (?: open | fun )\ day | litter\ pick )
        (?= \W*$ | \ (?: be | is | was | has | will | would | should | to | for )\b )  # not "the festival grant"
    """,
    regex.IX,
)
_POSTPONED_TO_A_DATE = regex.compile(
    rf"""\b postpone [^.;]{{0,80}} \ (?: to | until | till )\ (?:\w+\ ){{0,3}}
        (?: {MONTH} | spring | summer | autumn | winter | year | 20\d\d )\b""",
    regex.IX,
)
_INNER_LIST = regex.compile(r"•|(?:^|\s)\(?(?:b|ii)[.)]\s")  # "a. The pier ... b. The lido ..."
_SUPPOSITION = regex.compile(  # in the same clause: not "Ann Ash asked about the rent and the matter was deferred"
    r"\b(?:if|unless|whether|asked|requested|suggested|said(?=.{0,80}\bshould\b))\b(?!.{0,200}\b(?:and|so)\b)",
    regex.IGNORECASE,
)
_ONE_MATTER = regex.compile(r"(?!.*arising).*\b(?:minutes?|election|appointment)\b", regex.IGNORECASE)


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
        if found and not _SUPPOSITION.search(sentence, 0, found.end()):
            return True
    return False


def without_terms(deferral: str) -> str:
    """Return the words that say what is put off, without those that say until when or why."""
    terms = _TERMS_OF_DEFERRAL.search(deferral)
    return deferral[: terms.start()] if terms else deferral


def reschedules(deferral: str) -> bool:
    """Whether a text moves an event or works, which decides the business: "that the mowing be postponed until May"."""
    subject = _BEFORE_DECISION.sub("", without_terms(deferral))
    if _NAMES_BUSINESS.search(subject) or _TO_A_MEETING.search(deferral) or defers_the_item(deferral):
        return False
    return bool(_EVENT.search(subject) or _POSTPONED_TO_A_DATE.search(deferral))


def has_inner_list(paragraph: str) -> bool:
    """Whether a paragraph is a list of several matters, with bullets or letters."""
    return _INNER_LIST.search(paragraph) is not None


def names_one_matter(title: str) -> bool:
    """Whether the title of a standing item is that of a single matter: "Minutes", unlike "Correspondence"."""
    return _ONE_MATTER.match(title) is not None
