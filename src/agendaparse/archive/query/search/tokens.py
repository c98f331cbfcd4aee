"""Turn text into the tokens that the index, queries and snippets share.

A token is `stem_ending_number`: "park" is `park__1`, "parks" `park__2` and "parking" `park_ing_1`. So one index answers
each kind of query by a prefix: `park_` is any inflection, and `park__` is the word or its plural. A number that is
written as money has the ending `£`. A change here needs a new version in `index_file`.
"""

import re
import sys
from collections.abc import Iterator
from functools import lru_cache
from importlib import metadata
from typing import Final

import snowballstemmer

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.sums import FRACTIONS
from agendaparse.grammar.text import fold

MAX_CACHED_SEGMENTS: Final = 300_000
# snowballstemmer imports and uses the faster PyStemmer if that is installed.
STEMMER_VERSION: Final = metadata.version("pystemmer" if sys.modules.get("Stemmer") else "snowballstemmer")

_COUNT = re.compile(r",\d{3} (?!pounds|plus|towards|from)[a-z]{4}")  # "5,000 homes" is not a sum
SEGMENT: Final = re.compile(rf"(?:[£|] (?=\d))?(?:[\d,]{{1,12}}{_COUNT.pattern}\S*|\S+(?: (?i:[mb]illion)\b)?)")
"""Text that can be analysed alone. A number keeps its "£" or the start of its cell, and what it counts."""

_NUMBER_CELL = re.compile(r"\| (?=\d)")
_WORD = regex.compile(
    r"""(?xi)
      (?P<sign> £\ ? | (?<=\|\ ) | (?<=£\ ?[\d,.]{1,12}[km]?) [-–] )?       # £50, a cell, the end of £30-50
      (?P<number> (?: \d{1,3} (?:,\d{3})+ (?!\d) | \d+ ) (?:\.\d+)* )       # 5,000.50, 3.1.2
      (?: (?<=£\d{1,3}) (?P<fraction>[¼½¾]) )?
      (?: (?=[-\ ]?(?P<scale>[mb])illion) | (?P<suffix>[\p{L}\d]*) )        # 5 million, 5k, 21st
    | \p{L} [\p{L}\p{M}\d]* (?: ['’‘`] \p{L}+ )*                            # A419, Mary's, O'Neill
    | &                                                                     # the word "and"
    """
)
_PUNCTUATION = regex.compile(r"(?<=s)['`]s$|[^\p{L}\p{M}\d.£]")
# The stemmer keeps the "s" of a word that has no earlier vowel ("kpis", "cllrs"), so that "gas" is not a plural.
_UNSTEMMED_PLURAL = re.compile(r"(?!this)[b-df-hj-np-tv-xz]{2,}[a-rtv-z]s")
# Only their case distinguishes these plurals from other words: "GPs" from "GPS", and "SKUs" from the likes of "plus".
_PLURAL_BY_CASE = re.compile(r"([A-Z]{2}|[A-Z]+[SU])['’]?s")
_PLURAL_MARK: Final = "S"  # ends their normal form, in which no other word has a capital
_PLURALS: Final = dict(
    pair.split(":")
    for pair in """analyses:analysis appendices:appendix buses:bus children:child crematoria:crematorium crises:crisis
    criteria:criterion feet:foot gases:gas geese:goose halves:half indices:index knives:knife memoranda:memorandum
    menus:menu mice:mouse minibuses:minibus people:person referenda:referendum shelves:shelf teeth:tooth thieves:thief
    wives:wife""".split()
)
# Forms that are also other words ("left", "saw", "rose", "fell", "ground") are not listed.
_VERBS: Final = {
    form: forms.partition(":")[0]
    for forms in """arise:arose:arisen become:became begin:began:begun blow:blew:blown break:broke:broken bring:brought
    build:built burn:burnt buy:bought catch:caught choose:chose:chosen come:came deal:dealt dig:dug draw:drew:drawn
    drive:drove:driven eat:ate:eaten fall:fallen feed:fed fight:fought find:found fly:flew:flown forget:forgot:forgotten
    freeze:froze:frozen get:got give:gave:given go:goes:went:gone grow:grew:grown hang:hung hear:heard hide:hid:hidden
    hold:held keep:kept know:knew:known lay:laid learn:learnt lend:lent light:lit lose:lost make:made mean:meant
    meet:met mow:mown overgrow:overgrown overpay:overpaid oversee:oversaw:overseen overspend:overspent pay:paid
    rebuild:rebuilt repay:repaid rewrite:rewrote:rewritten ride:rode:ridden rise:risen run:ran say:said see:seen
    seek:sought sell:sold send:sent show:shown sink:sank:sunk sit:sat sleep:slept speak:spoke:spoken spend:spent
    stand:stood steal:stole:stolen strike:struck sweep:swept take:took:taken teach:taught tell:told think:thought
    throw:threw:thrown underspend:underspent understand:understood undertake:undertook:undertaken uphold:upheld
    wear:wore:worn win:won withdraw:withdrew:withdrawn withhold:withheld write:wrote:written""".split()
    for form in forms.split(":")
}
_SUFFIX_ENDS: Final = "cdegilmnrsty"  # the last letters of all suffixes that the stemmer changes
_MEN: Final = ("women", *(f"{letter}men" for letter in "dekrsty"))  # chairmen; not bitumen


def find_words(text: str) -> Iterator[tuple[str, int, int]]:
    """Yield each word of a text in its normal form, with its start and end."""
    for segment in SEGMENT.finditer(text):
        for word, start, end in _words_of(segment[0]):
            yield word, segment.start() + start, segment.start() + end


@lru_cache(maxsize=50_000)
def _words_of(segment: str) -> tuple[tuple[str, int, int], ...]:
    if (bare := segment.rstrip(".,;:)")).isascii() and bare.isalpha():  # most segments
        return ((_marked_plural(bare) or bare.lower(), 0, len(bare)),)
    return tuple((word, *found.span()) for found in _WORD.finditer(segment) if (word := _normal_form(found)))


def _normal_form(found: regex.Match[str]) -> str:
    """A word in lower case without accents or an apostrophe, or a number without commas or zero pence."""
    text = found[0]
    if text == "&":
        return "and"
    if number := found["number"]:
        suffix = {"m": "m", "b": "bn"}.get((found["scale"] or "").lower()) or found["suffix"]
        number += FRACTIONS.get(found["fraction"], "")
        text = f"{'£' if _is_money(found) else ''}{number.removesuffix('.00')}{suffix}"
        if not suffix:
            return text.replace(",", "")
    return _marked_plural(text) or _PUNCTUATION.sub("", fold(text))


def _is_money(found: regex.Match[str]) -> bool:
    """Whether a number is a sum of money, with or without its pound sign."""
    if found["sign"]:
        return True
    if _COUNT.match(found.string, found.end() - len(",000")):
        return False
    if found["sign"] == "":  # it starts a cell, whose header may have the sign
        return True
    return not found["number"].isdecimal() and found["suffix"] != "m"  # "1.5m" is more often metres


def _marked_plural(printed: str) -> str | None:
    """The normal form of a plural such as "GPs"; None for any other word."""
    match = _PLURAL_BY_CASE.fullmatch(printed)
    return match[1].lower() + _PLURAL_MARK if match else None


def as_plural_abbreviation(word: str) -> str:
    """Return the normal form that a word would have in the case of "GPs"."""
    return _marked_plural(word[:-1].upper() + word[-1]) or word


@lru_cache(maxsize=50_000)
def token_of(word: str) -> str:
    """Return the token of a word from `find_words`."""
    if word.startswith("£"):
        return f"{word[1:]}_£_1"
    if word.endswith(_PLURAL_MARK) or _UNSTEMMED_PLURAL.fullmatch(word):
        return f"{token_of(word[:-1])[:-1]}2"
    bare = word.removesuffix("s")  # "children's"
    singular = (
        _PLURALS.get(word) or _PLURALS.get(bare) or (f"{bare[:-2]}an" if bare == "men" or bare.endswith(_MEN) else word)
    )
    stem = _stem(_VERBS.get(word, singular))
    if not singular.endswith(("ss", "us")):
        singular = singular.removesuffix("s")
    # The ending is the same for "box" and "boxes", and for "levy" and "levies".
    ending = singular.removesuffix("e").removeprefix(stem.rstrip("ei")).replace("y", "i")
    return f"{stem}_{ending}_{1 if singular == word else 2}"


def _stem(word: str) -> str:
    if word[-1:] not in _SUFFIX_ENDS:  # saves the stemmer's time on numbers and many names
        return word
    return str(snowballstemmer.stemmer("english").stemWord(word))  # threads cannot share a stemmer


def any_form(word: str) -> str:
    """Return the start of the tokens of all inflections of a word. A sum has no other form."""
    return token_of(word) if word.startswith("£") else f"{token_of(word).partition('_')[0]}_"


def same_form(word: str) -> str:
    """Return the start of the tokens of a word and its plural. A number may also be a sum."""
    return token_of(word).removesuffix("1") if word[0].isalpha() else any_form(word)


def is_irregular_verb(word: str) -> bool:
    """Whether a word is a form of a verb such as "send", whose past has another stem."""
    return word in _VERBS


def is_irregular_past(word: str) -> bool:
    """Whether a word is such a past form: "sent"."""
    return _VERBS.get(word, word) != word


class Tokenizer(dict[str, str]):
    """Tokenises many texts, analysing each distinct segment once."""

    def __init__(self) -> None:
        """Start without words."""
        self._words: set[str] = set()

    def new_words(self) -> set[str]:
        """Return the words of the segments that were analysed since the last call."""
        words, self._words = self._words, set()
        return words

    def __call__(self, text: str) -> str:
        """Return the tokens of a text, each followed by a space."""
        if "£ " in text or "illion" in text or "ILLION" in text or _COUNT.search(text):
            segments = SEGMENT.findall(text)
        else:  # the same tokens, several times faster
            segments = (_NUMBER_CELL.sub("£", text) if "|" in text else text).split()
        return "".join(map(self.__getitem__, segments))

    def __missing__(self, segment: str) -> str:
        """Analyse a new segment."""
        if len(self) > MAX_CACHED_SEGMENTS:
            self.clear()
        tokens = ""
        for word, _, _ in _words_of(segment):
            self._words.add(word.lstrip("£"))
            tokens += f"{token_of(word)} "
        self[segment] = tokens
        return tokens
