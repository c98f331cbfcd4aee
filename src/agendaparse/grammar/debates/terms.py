"""The terms in which a motion is compared with a decision. Words for the same act or thing are one term."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.pairing import root_of, stem_of
from agendaparse.grammar.names.words import MEMBER_TITLE_WORDS
from agendaparse.grammar.text import fold, words_in

ASSENT = "grant"
"""The term for agreeing to something, or having it done, which says nothing of what that is."""

_WHOLE_WORDS = {"not": "no", "never": "no", "signed": ASSENT, "actioned": ASSENT}  # unlike "noted" and "signs"
_SYNONYMS = {
    # Acts
    ASSENT: """accept acceptance adopt adoption agree agreed agreement ahead appoint appointment arrange authorise award
        allow carried choose chosen commission confirm confirmation derbyn done elect election employ endorse
        endorsement engage follow implement instruct nominate nomination organise pass passed proceed ratify
        resolve select undertake undertaken yes""",
    "allocate": "earmark",
    "ask": "request",
    "build": "built construct construction erect fit fitted install installation",
    "buy": "acquire acquisition bought order purchase",
    "clean": "wash",
    "close": "closure shut",
    "defer": "abeyance delay postpone postponement",
    "end": "abandon cancel cancellation cease discontinue scrap stop terminate termination",
    "establish": "create creation form formed",
    "get": "obtain seek sought",
    "give": "given",
    "hire": "book",
    "hold": "held",
    "inspect": "check inspection",
    "join": "membership subscribe",
    "keep": "continue freeze frozen kept remain renew renewal retain retention same stay unchanged",
    "let": "lease",
    "move": "relocate relocation resite switch transfer vire",
    "note": "receive",
    "paint": "decorate redecorate repaint",
    "pay": "contribute contribution donate donation paid payment settle",
    "publish": "advertise publication publicise",
    "raise": "increase rise uplift",
    "reduce": "decrease lower reduction",
    "remove": "demolish demolition dismantle fell felled removal",
    "repair": "fix mend",
    "replace": "redesign",
    "revise": "amend revision update",
    "sell": "disposal dispose sale sold",
    "send": "lodge sent submit submission",
    "spend": "spent",
    "trim": "prune",
    "write": "contact email letter written",
    # Things
    "additional": "extra more",
    "bill": "cheque invoice",
    "cheapest": "lowest",
    "fee": "charge fees price",
    "group": "party",
    "salary": "wage",
    "public": "press",
    "quote": "bid contract estimate quotation tender",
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
_TERM_OF_STEM = {stem_of(word): root_of(term) for term, words in _SYNONYMS.items() for word in words.split()}


def with_acts_named(text: str) -> str:
    """Replace each act of several words with its term: "establish" for "set up"."""
    return _PHRASE.sub(lambda words: words.lastgroup or "", text)


def terms_in(text: str) -> dict[str, str]:
    """Return the terms of a text in order, each with its printed word."""
    words = ((fold(word), word) for word in words_in(text))
    return {_term_of(folded): word for folded, word in words if folded not in _EMPTY_WORDS}


def _term_of(word: str) -> str:
    return _WHOLE_WORDS.get(word) or _TERM_OF_STEM.get(stem_of(word)) or root_of(word)
