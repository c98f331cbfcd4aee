"""The stem of a word, and the words that mean the same when a decision is compared with what was proposed.

Motions and recommendations both use them. A word belongs here only if a clerk may put it for the others without
changing the decision, because a recommendation is then reported as adopted.
"""

from functools import lru_cache
from typing import Final

import snowballstemmer

_SYNONYMS: Final = {
    # Acts
    "allocate": "earmark",
    "bring": "brought",
    "build": "built construct construction erect erection",
    "buy": "acquire acquisition bought purchase",
    "choose": "chose chosen",
    "clean": "wash",
    "close": "closure shut shutting",
    "create": "creation establish establishment",
    "decorate": "redecorate",
    "delegate": "authorisation authorise authority delegation",
    "demolish": "demolition dismantle",
    "donate": "contribute contribution donation",
    "draw": "drawn",
    "end": "cease discontinue stop stopped stopping terminate termination",
    "expand": "expansion",
    "extend": "extension",
    "freeze": "frozen",
    "get": "obtain",
    "hold": "held",
    "increase": "raise rise uplift",
    "inspect": "check inspection",
    "install": "fit fitted installation",
    "introduce": "introduction",
    "keep": "kept retain retention",
    "lead": "led",
    "let": "lease",
    "meet": "met",
    "move": "relocate relocation resite",
    "paint": "repaint",
    "pay": "paid payment",
    "provide": "provision",
    "publish": "advertise publication publicise",
    "reduce": "decrease lower reduction",
    "remove": "removal",
    "renew": "renewal",
    "repair": "fix mend",
    "revise": "revision",
    "revoke": "revocation",
    "scrap": "cancel cancellation cancelled",
    "seek": "sought",
    "sell": "disposal dispose sale sold",
    "send": "sent",
    "spend": "expenditure spent",
    "start": "began begin beginning begun commence commencement",
    "submit": "lodge submission",
    "suspend": "suspension",
    "transfer": "vire virement",
    "trim": "prune",
    "undertake": "undertaken",
    "vary": "variation",
    "withdraw": "withdrawal withdrawn",
    "write": "written wrote",
    # Things
    "additional": "extra",
    "bill": "invoice",
    "chair": "chairman chairperson",
    "cheapest": "lowest",
    "fee": "charge",
    "month": "monthly",
    "quarter": "q quarterly",
    "quote": "quotation",
    "salary": "wage",
    "week": "weekly",
    "year": "annual annually annum yearly",
}
_USUAL_WORD: Final = {word: usual for usual, others in _SYNONYMS.items() for word in others.split()}
_INFLECTIONS: Final = (("", ""), ("s", ""), ("es", ""), ("ed", ""), ("ed", "e"), ("ing", ""), ("ing", "e"))


@lru_cache(maxsize=65_536)
def stem(word: str) -> str:
    """Return what the forms of a word in lower case share: "leas" for "leased"."""
    return str(snowballstemmer.stemmer("english").stemWord(_british(word)))  # threads cannot share a stemmer


@lru_cache(maxsize=65_536)
def term_of(word: str) -> str:
    """Return what a word in lower case shares with its synonyms in all their forms: "let" for "leased".

    They are not looked up by their stems, which would make an "author" an "authority".
    """
    word = _british(word)
    bases = (word.removesuffix(ending) + added for ending, added in _INFLECTIONS if word.endswith(ending))
    return stem(next((_USUAL_WORD[base] for base in bases if base in _USUAL_WORD), word))


def _british(word: str) -> str:
    return word.replace("iz", "is")
