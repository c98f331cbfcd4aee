"""The one vocabulary of privacy, in English and Welsh. Every rule on marks, headings and exclusions is built from it.

The patterns are for verbose mode, ignore case and have no word boundaries.
"""

from agendaparse.grammar.lazy_regex import any_of
from agendaparse.grammar.reports.appendices import APPENDICES, APPENDIX
from agendaparse.grammar.text import contains_any

# These are seldom used for anything else. Welsh changes the first letter of a word after some others.
_CONFIDENTIAL_WORDS = ("confidential", "exempt", "cyfrinachol", "gyfrinachol", "eithriedig", "esempt")
# These also describe land, firms and roads, so they count only alone, or with a noun for a paper or for business.
_EVERYDAY_WORDS = ("private", "restricted", "non-public", "preifat", "breifat", "cyfyngedig")
_CLOSED_WORDS = ("closed", "caeedig", "gaeedig")  # alone, these are a status: "Mill Lane - Closed"

PRIVATE_WORDS = (*_CONFIDENTIAL_WORDS, *_EVERYDAY_WORDS, *_CLOSED_WORDS)
NOUNS_AFTER_IN = ("private", "confidence", "camera")

CONFIDENTIAL = f"(?:{any_of(_CONFIDENTIAL_WORDS)})"
NOT_PUBLIC = f"(?:{any_of((*_CONFIDENTIAL_WORDS, *_EVERYDAY_WORDS))})"
PRIVATE = f"(?:{any_of(PRIVATE_WORDS)})"

NOT_FOR_PUBLICATION = r"""
    (?: not \s for \s (?: publication | public \s (?:release|circulation|disclosure)
                       | (?:release|circulation|disclosure) \s to \s (?:the\s)? (?:press|public) )
      | (?:ddim|nid) \s i.?w \s [gc]yhoeddi )
"""
_PUBLIC = r"(?:the\s)? (?:(?:press|public)\s(?:and|&)\s)? (?:press|public)"
PUBLIC_EXCLUDED = rf"""
    (?: (?:with\s)? {_PUBLIC} [\s-] excluded
      | (?: not\sopen\sto | in\sthe\sabsence\sof | closed\sto(?=.{{1,16}}press) ) \s {_PUBLIC} )  # a park has no press
"""
PRIVATE_SESSION = rf"(?: {PRIVATE} \s (?:session|meeting) | (?:sesiwn|cyfarfod) \s {PRIVATE} )"
IN_PRIVATE = rf"(?: in [\s-]? (?:{any_of(NOUNS_AFTER_IN)}) | behind \s closed \s doors | yn \s breifat )"

MARK = rf"""
    (?: (?: (?:strictly|highly|commercially|official|part(?:ly|ially)?|fully|wholly) [\s:–-]+ )?
        (?: {NOT_PUBLIC} \s (?:and|&) \s )? (?: {NOT_PUBLIC} | sensitive )       # Strictly Private and Confidential
      | (?:commercial(?:ly)?[\s-])? {IN_PRIVATE} | in \s committee               # Commercial in Confidence
      | {PUBLIC_EXCLUDED} | {NOT_FOR_PUBLICATION} )
"""
"""A pattern for the words that are a mark when they stand alone."""

PAPER_NOUN = rf"(?:report|minutes?|papers?|documents?|{APPENDIX}|{APPENDICES})"
BUSINESS_NOUN = r"(?:items?|matters?|business(?!\s\w))"  # not "private business rates"

_STEMS = (
    *PRIVATE_WORDS,
    *NOUNS_AFTER_IN,
    "in committee",
    "sensitive",
    "excluded",
    "not for",
    "not open",
    "absence",
    "yhoeddi",
)


def has_privacy_word(text: str) -> bool:
    """A cheap test before any pattern that needs a word of this vocabulary."""
    return contains_any(text.lower(), _STEMS)
