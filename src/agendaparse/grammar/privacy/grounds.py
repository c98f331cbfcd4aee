"""The laws that let a council keep business private.

| where | ground |
| --- | --- |
| England and Wales | Schedule 12A of the Local Government Act 1972 |
| Scotland | Schedule 7A of the Local Government (Scotland) Act 1973 |
| Northern Ireland | Schedule 6 of the Local Government Act (Northern Ireland) 2014 |
| parishes and communities | section 1(2) of the Public Bodies (Admission to Meetings) Act 1960 |
"""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.text import contains_any

_NUMBER = r"\(?\d{1,2}[a-z]?\)?"
_PARAGRAPHS = rf"""
    (?: para(?:graph(?:s|\(s\))?|s?\.?) | (?:p|b|mh|ph)aragraff(?:au|\(au\))? ) \s* (?:no\.?\s*)?
    {_NUMBER} (?: \s* (?:,|;|&|and|or|to|-|–|ac?) \s* {_NUMBER} ){{0,20}}
"""
_PART = r"(?:part|rh?an) \s+ (?:[1-7]|i{1,3}v?)"
_OF = r"\s* (?:(?:,|of|to|in|under|o|y)\s*)? (?:the\s+)?"
_LOCAL_GOVERNMENT_ACT = r"""
    (?: local \s+ government \s* (?:\((?:access\s+to\s+information|scotland)\)\s*)? act
        (?:\s*\((?:northern\s+ireland|ni)\))? (?:,?\s*(?:1972|1973|1985|2014))? (?:\s*\(as\s+amended\))?
      | d?deddf \s+ llywodraeth \s+ leol (?:\s+1972)? )
"""
UNDER = r"(?: under | in\saccordance\swith | in\sterms\sof | by\svirtue\sof )"
"""A pattern for the words between a mark and its ground."""

_TITLE = r"(?: \s \( [^()]{1,60} \) )?"
_OF_DEED = rf"""
    {_TITLE} \s+ (?:of|to|in) \s+ the \s+ (?: (?:section\s|s\.?)\d+\s | \w+\s )? (?:lease|deed|agreement|contract) \b
"""
_OF_OTHER_LAW = rf"""
    {_TITLE} \s+ (?:of|to) \s+
    (?! (?:the\s+)? (?: local\s+government (?! \W+ (?!act|scot|access|northern|n\.?i\b) \p{{L}} )
                      | act | said | above | 197\d | 2014 ) \b )
"""
# Schedule 12A is often miscited, so only the name of a clearly different Act rules it out.
_OF_NAMED_ACT = r"""
    \s+ (?:of|to) \s+ the \s+ (?-i:(?=\p{Lu}\p{Ll}))
    (?: (?!(?:the|local|public|access|gov\w*|said|above|freedom)\b) [\w&()]+ \s ){1,6} (?-i:Act) \b (?!,?\s1972)
"""
_AFTER_PRIVACY_OR_ALONE = rf"""
    (?: \b (?: exempt | restricted | confiden | private | closed | in\scommittee | exclu | publication | virtue
             | disclos | information | as\sdefined ) .{{0,200}}
      | (?:^|[.(:]) \s* (?:{UNDER}\s)? (?:{_PARAGRAPHS}{_OF})? )
"""
_SCHEDULE = rf"""
    (?: (?:schedule|sch\.?|atodlen) \s* 12 \s* (?:a(?=\b|of\b)|\(a\)) (?!{_OF_NAMED_ACT})
      # Many laws and deeds have the other two, so the Act, or else the paragraph or the part, must be cited with them.
      | schedule \s* 7 \s* (?:a|\(a\)) (?= {_OF} local \s+ government \s* \(scotland )
      | schedule \s* 6 (?= {_OF} local \s+ government \s* act \s* (?:\(n|,?\s*2014) )
      | (?<= (?:{_PARAGRAPHS}|{_PART}) {_OF} ) schedule \s* 7 \s* (?:a\b|\(a\)) (?!{_OF_OTHER_LAW})
      | (?=schedule) (?<= {_AFTER_PRIVACY_OR_ALONE} part\s+(?:1|i) {_OF} ) schedule \s* 6 \b (?!{_OF_OTHER_LAW}) )
    (?!{_OF_DEED})
"""
_SECTION_1_2 = r"(?:section|s\.?) \s* 1 \s* \(2\)"
ACT_OF_1960 = r"public \s+ bodies \s* \(? admissions? \s+ to \s+ meetings? \)? \s* act ,? \s* (?:1960|\(1960\))"

GROUND = rf"""
    (?: (?: {_PARAGRAPHS} {_OF} )? (?: {_PART} {_OF} )? (?:(?<=the\s)(?:new|revised)\s+)?  # paragraph 3 of Part 1 of
        {_SCHEDULE} (?: {_OF} {_LOCAL_GOVERNMENT_ACT} )?                                     # ... Schedule 12A
        (?: \s* (?:[,:–\-(]|under|by\s+virtue\s+of)? \s* {_PARAGRAPHS} \)? )?                # ... (paragraph 3)
      # The rest of this Act admits the public, and is cited above their questions.
      | {_SECTION_1_2} {_OF} {ACT_OF_1960} | {ACT_OF_1960} [\s,]* {_SECTION_1_2}
      | (?<! (?:public|press|open|record|film) .{{0,80}} ) (?<=\w\s\() {ACT_OF_1960} (?=\)) )
"""
"""A pattern for a ground, with as much of its citation as is printed."""

BY_VIRTUE_OF = r"(?: by \s virtue \s of | (?:yn|trwy) \s rh?inwedd? )"
"""A pattern for the words that start the stamp of a ground."""

_GROUND = regex.compile(rf"\b{GROUND}", regex.IX)
_STEMS = ("sch", "atodlen", "1960")


def cited_ground(text: str) -> str | None:
    """The first ground that a text cites, as it is printed."""
    if not contains_any(text.lower(), _STEMS):
        return None
    match = _GROUND.search(text)
    return match[0] if match else None
