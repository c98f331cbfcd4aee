"""Detect a sentence that only starts with a word of privacy, which would be a mark if it stood alone."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.titles import CLLRS
from agendaparse.grammar.privacy.words import BUSINESS_NOUN, NOT_PUBLIC, PAPER_NOUN
from agendaparse.grammar.sentences import has_finite_verb

MIN_WORDS_WITH_STOP = 5  # of a text in which only a full stop shows a sentence
MIN_WORDS_OF_PROSE = 15  # of a text that is one without it

_WORD = rf"(?-i:(?=\p{{L}}\p{{Ll}})) (?:{NOT_PUBLIC}|sensitive)"  # in capitals, it is a stamp
_OTHER_NOUN = rf"""
    (?! (?:as|because|by|under|due|for|from|to|until|in|information|{PAPER_NOUN}|{BUSINESS_NOUN}) \b ) (?-i:\p{{Ll}})
"""
_REASON = rf"""  # why a paper is private, or how to handle it
    \b (?: para(?:graph)?s? | schedule | category | virtue | public\sinterest | confiden\w+ | sensitive | commercial\w*
         | legal\w* | privileg\w+ | personal | details | (?:{CLLRS}|members) \s only | circulat\w+ | distribut\w+
         | cop(?:y|ied) | shared? | forward\w* | publish\w* | publication | disclos\w+ | exclu\w+ | press | draft ) \b
"""
_ABOUT_PAPER = rf".* (?: {_REASON} | \b (?:{PAPER_NOUN}|{BUSINESS_NOUN}|information|this) \b )"
_CITES_RULE = rf".{{0,80}} (?: \d | {_REASON} | \b (?:act\b|rule|regulation|standing\sorder|{PAPER_NOUN}) )"
# After a colon or a dash, most words explain a true mark: "Restricted - must be returned to the clerk."
_DEFINITION = r"""
    (?-i:(?=\p{Ll})) (?: (?:(?:an?|the)\s(?:\w+\s)?)? \w+ \s (?:(?:on|in|for|to)\s)? )? (?:that|which|who|where) \b
"""
_FIRST_WORD = regex.compile(
    rf"""
    \W* (?: {_WORD} \s? \( (?![^()]*{_REASON}) [^()]{{1,80}} \) ,? \s {_OTHER_NOUN}  # Private (or market) homes are
          | {_WORD} (?!{_ABOUT_PAPER}) \s {_OTHER_NOUN}
            .{{0,40}} \b (?<!(?:that|which)\s) (?:is|are) \b                        # Confidential advice is free
          | (?!confidential) {_WORD}
            (?: (?!{_ABOUT_PAPER}) (?: : | \s?[–—] | \s- ) \s? {_DEFINITION}        # Exempt: homes that are empty
              | \s under (?!{_CITES_RULE}) (?:\s\S+){{7}} ) )                        # Exempt under the new scheme are
    """,
    regex.IX,
)


def starts_sentence(text: str) -> bool:
    """Whether a word of privacy is only the first of a sentence on another subject, which may define that word."""
    if _FIRST_WORD.match(text) is None:
        return False
    return has_finite_verb(text) or len(text.split()) >= (
        MIN_WORDS_WITH_STOP if text[-1] == "." else MIN_WORDS_OF_PROSE
    )
