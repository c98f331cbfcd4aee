"""The terms in which a motion is compared with a decision. Words for the same act or thing are one term."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.words import MEMBER_TITLE_WORDS
from agendaparse.grammar.synonyms import stem, term_of
from agendaparse.grammar.text import fold, words_in

ASSENT = "grant"
"""The term for agreeing to something, or having it done, which says nothing of what that is."""

_WHOLE_WORDS = {"not": "no", "never": "no", "signed": ASSENT, "actioned": ASSENT}  # unlike "noted" and "signs"
_WORDS_OF_ASSENT = """
    accept adopt agree agreement ahead allow appoint arrange authorise award carried choose chosen commission confirm
    derbyn done elect employ endorse engage follow implement instruct nominate organise pass proceed ratify resolve
    select undertake undertaken yes"""
# A decision follows its motion, so it is taken to record it on less likeness than a verdict needs. These are no
# synonyms, but a clerk may word the decision with one and the motion with another.
_RELATED = {
    "ask": "request",
    "bill": "cheque",
    "build": "install",
    "buy": "order",
    "create": "form",
    "defer": "abeyance deferral delay postpone",
    "end": "abandon scrap",
    "fee": "price",
    "get": "seek",
    "give": "given",
    "group": "party",
    "hire": "book",
    "join": "membership subscribe",
    "keep": "continue freeze remain renew same stay unchanged",
    "move": "switch transfer",
    "note": "receive",
    "paint": "decorate",
    "pay": "donate settle",
    "public": "press",
    "quote": "bid contract estimate tender",
    "remove": "demolish fell",
    "replace": "redesign",
    "revise": "amend update",
    "send": "submit",
    "write": "contact email letter",
    "additional": "more",
}
_PHRASES = {  # acts of several words
    "defer": r"""put \s (?:off|on\shold) | (?:hold|held) \s over
        | (?:put|place|carr)\w* \s (?:\w+\s){0,3} (?:on|to) \s the \s next \s (?:agenda|meeting)""",
    "consult": r"public \s meeting",
    "establish": r"set \s up",
    "get": r"""ask \s (?: about | the (?=\scost) )
        | (?: ask\sfor | request | invite ) (?= \s (?:\w+\s)? (?:quot|tender|price|estimate|cost) )""",
    "build": r"put \s up (?! \s (?:to|by) \b )",
    "allocate": r"(?:set|put) \s aside",
    "join": r"become \s (?:a\s)? members?",
    "exclude": r"(?:meeting\s)? (?:go|move|continue) \s in(?:to)? \s (?:closed|private|confidential) \s session",
    "keep": r"no \s (?:increase|change|rise) | (?:leave|left) \s (?:unchanged | as \s (?:it\sis|they\sare))",
    "raise": r"(?:go|put) \s up",
    "reduce": r"go \s down",
    "remove": r"(?:cut|taken?|pull(?:ed)?) \s (?:down|away)",
    "trim": r"cut \s back",
    "waive": r"writ(?:e|ten) \s off",
    ASSENT: r"""enter(?:ed)? \s into | take[ns]? \s (?:on|effect) | come \s into \s (?:effect|force)
        | sign (?= \s the \b ) | (?:hire|book) (?= \s (?: (?-i:\p{Lu}) | (?:an?|the)\s(?:contractor|consultant) ) )
        | given \s the \s (?:work|job|contract) | (?<= permission\sbe\s ) given | applied (?= \s to \s the )
        | (?:raise|offer) \s no \s objections?""",
}
_PHRASE = regex.compile("|".join(rf"\b(?P<{term}>{words})\b" for term, words in _PHRASES.items()), regex.IX)
_EMPTY_WORDS = MEMBER_TITLE_WORDS.union(
    """a about above all an and application are as at be by committee consent council do document duly for from go has
    have in is it item its listed made make matter members motion of on once permission planning presented proposal
    proposed regarding resolution s should so such that the their them there these this to was we were with""".split()
)
_ASSENTING = frozenset(map(stem, _WORDS_OF_ASSENT.split()))
_BROADER_TERM = {term_of(word): term_of(term) for term, words in _RELATED.items() for word in words.split()}


def with_acts_named(text: str) -> str:
    """Replace each act of several words with its term: "establish" for "set up"."""
    return _PHRASE.sub(lambda words: words.lastgroup or "", text)


def terms_in(text: str) -> dict[str, str]:
    """Return the terms of a text in order, each with its printed word."""
    words = ((fold(word), word) for word in words_in(text))
    return {_term_of(folded): word for folded, word in words if folded not in _EMPTY_WORDS}


def _term_of(word: str) -> str:
    if word in _WHOLE_WORDS:
        return _WHOLE_WORDS[word]
    if stem(word) in _ASSENTING:
        return ASSENT
    term = term_of(word)
    return _BROADER_TERM.get(term, term)
