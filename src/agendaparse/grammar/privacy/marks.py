"""Detect a mark in any short text: a title, a heading, a footer, a file's name or an e-mail's subject.

"Pier (Private)" and "Confidential Pay Review" have a mark. "Private Hire Fees" and "Exempt Accommodation" have none.
"""

from collections.abc import Iterable

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.privacy.first_words import starts_sentence
from agendaparse.grammar.privacy.words import (
    BUSINESS_NOUN,
    CONFIDENTIAL,
    IN_PRIVATE,
    MARK,
    NOT_FOR_PUBLICATION,
    NOT_PUBLIC,
    PAPER_NOUN,
    PRIVATE,
    PRIVATE_SESSION,
    has_privacy_word,
)
from agendaparse.grammar.reports.appendices import APPENDIX, with_label_in_digits
from agendaparse.grammar.text import letters_of

MAX_MARK_CHARS = 400  # a mark may give its ground
MAX_STAMP_WORDS = 8  # of a footer in which "confidential" is a mark wherever it is, without page numbers

# What is passed on cannot be taken back, so "confidential" and "exempt" are marks unless their subject is known.
_SUBJECT = rf"""
      confidential (?: [\ /(),]+ (?!(?:on|of|to|for|in|about|under|report|minutes|{APPENDIX})\b) \w+ ){{1,3}}
      \)? \ (?:polic(?:y|ies)|procedures?|code|guidance) \b                     # Confidential Reporting Policy
    | confidential \ (?:waste|shredding|helpline|hotline) \b
    | exempt ['’"”]? \ (?:(?:and\ )?supported\ )?                               # Exempt Accommodation
      (?:accommodation|housing|dwellings|propert(?:y|ies)(?!\ \w)|vehicles|charit(?:y|ies)|supplies|authority) \b
    | exempt \ from \ (?! publication | disclosure | (?:the\ )?(?:press|public) )  # Vehicles Exempt from Charges
    | (?<=\b(?:vat|tax)[\ -]) exempt
"""
_KNOWN_SUBJECT = regex.compile(_SUBJECT, regex.IX)
_NOT_DENIED = r"(?<! \b(?:non?|not)[\ -] ) \b"
_PRIVATE_TOPIC = r"(?:staff(?:ing)?|personnel|hr|employment|legal|contract(?:ual)?|commercial)"  # not "hire" or "road"
_SEPARATOR = regex.compile(r"[()\[\]|:;•*–—] | \s[-/]\s? | -\s | \.\s", regex.IX)
_AROUND_MARK = regex.compile(
    r"\b (?: page | \d+\ of\ \d+ | \d+ | draft | final | copy | v\d+ ) \b | [.,'‘’\"“”]", regex.IX
)
_MARKED_PART = regex.compile(
    rf"""
      (?:(?:to\sbe\s)?(?:taken|held|heard|considered|discussed)\s)?
      (?: {MARK} | (?:in\s|mewn\s)? {PRIVATE_SESSION} )                         # (taken in closed session)
    | (?:part\s(?:ii|two)\s)? (?:{MARK}|{PRIVATE}) \s {PAPER_NOUN} (?:\s\w)?    # Restricted Appendix B
    | {MARK} \s (?:para(?:graph)?s?|under|by\svirtue) \b .*                     # Restricted under paragraph 3
    | (?:eitem(?:au)?|mater(?:ion)?|adroddiad|cofnodion|atodiad) \s (?:{PRIVATE}|\w+\s{CONFIDENTIAL})
    | (?:strictly\s|{NOT_PUBLIC}\s(?:and|&)\s)? {CONFIDENTIAL} \s .*            # Confidential pay review
    """,
    regex.IX,
)
_MARKED_PHRASE = regex.compile(
    rf"""
      {NOT_FOR_PUBLICATION}
    | {_NOT_DENIED} (?<!review\sof\s) (?:{PRIVATE}|excluded) \s (?:{_PRIVATE_TOPIC}\s)?
      (?:{BUSINESS_NOUN}|minutes?|report) \b                                            # Private Staffing Matter
    | (?<!\b(?:to|be)\b.{{0,80}}) \b in \s {PRIVATE_SESSION} $                          # Staffing in closed session
    | ^\W* (?: in\s?camera | {PRIVATE_SESSION} (?!\s(?:room|area|space)) ) \b
    | \( closed (?:\sto\s(?:the\s)?public)? \) $
    | ^ (?-i: (?=\p{{Lu}}{{2}}) ) (?:{NOT_PUBLIC}|{IN_PRIVATE}) (?-i: \ \p{{L}}\p{{Ll}} )  # RESTRICTED Land Sale
    | (?-i: \p{{Ll}} [\ \d]+ (?=\p{{Lu}}{{2}}) ) {MARK} $                             # Land Sale RESTRICTED
    """,
    regex.IX,
)
_NAME_OF_CLASS = regex.compile(  # "Private", "Closed Items" and "Exempt Students" may each head the figures for a class
    rf"""
    \W* (?: (?!{CONFIDENTIAL}) (?:{PRIVATE}|sensitive) (?:\s{BUSINESS_NOUN})?
          | exempt \s (?! information | legal | financial | advice | part | section | under\s(?:para|section)
                        | {PAPER_NOUN} | {BUSINESS_NOUN} ) [\w\s]+ ) \W*
    """,
    regex.IX,
)
_DENIED = regex.compile(  # "Exempt: No", "Exempt Information NO", "Open / Exempt"
    rf"""
      (?: [:?–—-]\s* | (?<=information|{PAPER_NOUN})\s ) (?:no|none|nil|n/a|not\ applicable) \b \W* $
    | \b (?:open|public|unrestricted) \ ?/\ ? {PRIVATE} \W* $
    | (?:{PRIVATE}|information|{PAPER_NOUN}) \? (?!\s*yes\b)
    """,
    regex.IX,
)

_WORD = rf"{_NOT_DENIED} {CONFIDENTIAL} \b"
_WORD_AND_NEXT = regex.compile(rf"{_WORD} \W+ \w+", regex.IX)
_WORD_IN_NAME = regex.compile(
    rf"""
      (?!{_SUBJECT}) {_WORD}                                                # Bids exempt under paragraph 3
    | \b (?:strictly|highly|commercially|private\ (?:and|&)) \ confidential  # Strictly Confidential Pay Policy
    | {_WORD} (?-i: (?<=\p{{Lu}}) \ \p{{L}}\p{{Ll}} )                       # Item 3 EXEMPT Housing Land Sale
    """,
    regex.IX,
)
_JOINER = regex.compile(r"_|(?<=\S)(?<!(?i:\bnon))-(?=\S)")  # between the words of a file's name
_SUFFIX = regex.compile(r"\.\w{2,4}$")
_LAST_WORDS = regex.compile(  # "pier private", where the word has nothing to describe
    rf"""
    (?<! \b (?:and|or|non?|not|is|be|are|go(?:ing|es)?|business|public) [\s-] )
    \b (?:{MARK}|{PRIVATE_SESSION}) [\s\d()]* $
    """,
    regex.IX,
)
_ABOUT_PRIVACY = regex.compile(
    rf"""
      \b (?: {PRIVATE} \s (?:or\s\w+\s)? (?:information|session|meeting|{BUSINESS_NOUN}|{PAPER_NOUN})
           | exclu\w+ | disclos\w+ | publication | restricted\W*$ | information \s (?:relating|which)
           | ^there \s \w+ \s no(?:ne)? ) \b
    """,
    regex.IX,
)
_IN_STAMP = regex.compile(
    r"""
    (?<! \b (?: no[nrt]? | nothing | if | any | formerly | previously ) [\s-]  # "Not a confidential paper"
         (?: (?: an? | any | be | is | as | or | longer | exempt | private | contain | include | \w+ed ) \s ){0,3} )
    \b (?:confidential|[cg]yfrinachol) \b
    """,
    regex.IX,
)
_OF_SERVICE = regex.compile(  # the footer of a leaflet or a survey
    r"\b (?: free ,? \s (?:and\s)? confidential | (?:calls|responses|answers) \s (?:are|will) ) \b", regex.IX
)
_PRIVATE_PACK = regex.compile(rf"\({NOT_PUBLIC}\b", regex.IX)
_COVERING_NOTE = regex.compile(  # not "Any attached files are confidential", which is at the foot of many e-mails
    rf"""
    \b (?: the \s (?:attached|enclosed) \s (?:report|paper|minute|{APPENDIX})s? \s (?:is|are) \s (?!{_SUBJECT}) {MARK}
         | (?:attached\s(?:is|are)|find\sattached|I\sattach) \s (?:the|an?) \s {MARK} \s {PAPER_NOUN} ) \b
    """,
    regex.IX,
)


def has_mark(text: str) -> bool:
    """Whether a text is a mark, or has one beside its subject, a page number or "Draft"."""
    text = text[:MAX_MARK_CHARS]
    if not has_privacy_word(text):
        return False
    if is_answered_no(text) or starts_sentence(text):
        return False
    parts = _SEPARATOR.split(_KNOWN_SUBJECT.sub("subject", with_label_in_digits(text)))
    bare_parts = (" ".join(_AROUND_MARK.sub(" ", part).split()) for part in parts)
    return any(map(_MARKED_PART.fullmatch, bare_parts)) or _MARKED_PHRASE.search(text) is not None


def is_confidential_stamp(text: str) -> bool:
    """Whether "confidential" is one of the few words of a stamp or a footer, and is neither denied nor its subject."""
    if not has_privacy_word(text) or is_answered_no(text) or _OF_SERVICE.search(text):
        return False
    words = filter(letters_of, _AROUND_MARK.sub(" ", text).split())
    return len(list(words)) <= MAX_STAMP_WORDS and _IN_STAMP.search(_KNOWN_SUBJECT.sub("subject", text)) is not None


def marks_part_of_paper(heading: str) -> bool:
    """Whether a heading inside a paper has a mark. There are many of them, so the words alone say less."""
    return has_mark(heading) and _NAME_OF_CLASS.fullmatch(heading) is None


def is_about_privacy(text: str) -> bool:
    """Whether a sentence is about what may be published, and so is no private business itself."""
    return _ABOUT_PRIVACY.search(text) is not None


def is_answered_no(text: str) -> bool:
    """Whether a text is a question on a form, which is answered with a no or not at all."""
    return _DENIED.search(text) is not None


def marks_name(name: str, printed: Iterable[str]) -> bool:
    """Whether the name of a paper has a mark. `printed` is its text.

    A name is short, so "confidential" and "exempt" count anywhere in it. Before a known subject they count only if they
    were added: "Exempt Housing Sale", for a paper called "Housing Sale".
    """
    name = _JOINER.sub(" ", name)
    if has_mark(name) or _WORD_IN_NAME.search(name):
        return True
    words = _WORD_AND_NEXT.search(name)
    return words is not None and letters_of(words[0]) not in letters_of(" ".join(printed))


def marks_file_name(name: str, printed: Iterable[str]) -> bool:
    """Whether the name of a file has a mark. It often lacks the punctuation that would set the mark apart."""
    stem = _JOINER.sub(" ", _SUFFIX.sub("", name))
    return marks_name(stem, printed) or _LAST_WORDS.search(stem) is not None


def is_private_file(title: str, printed: Iterable[str]) -> bool:
    """Whether the title in a file's properties marks all of it: "(Private Pack)Agenda Document for Cabinet"."""
    return _PRIVATE_PACK.match(title) is not None or marks_name(title, printed)


def marks_attachments(sentence: str) -> bool:
    """Whether a sentence of a covering note says that what is attached is private."""
    return _COVERING_NOTE.search(sentence) is not None


def marks_mail(text: str) -> bool:
    """Whether the subject of an e-mail, or a sentence of its note, marks all of its attachments."""
    return has_mark(text) or marks_attachments(text)
