"""Read the unit that a header, caption or note gives to the figures of a table."""

from functools import lru_cache
from typing import Literal

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.text import contains_any

Unit = Literal["£", "£000", "£m", "£bn", "%"]
"""Pounds, thousands, millions or billions of pounds, or per cent."""

SCALE: dict[str, int] = {"£": 1, "£000": 10**3, "£m": 10**6, "£bn": 10**9}
SCALE_WORDS: dict[str, Unit] = {
    "thousand": "£000", "k": "£000", "million": "£m", "mn": "£m", "m": "£m", "billion": "£bn", "bn": "£bn",
}  # fmt: skip
SCALE_WORD = "|".join(SCALE_WORDS)
_SPELLINGS: dict[str, Unit] = {
    **SCALE_WORDS, "000": "£000", "1000": "£000", "000000": "£m", "mil": "£m", "mill": "£m", "b": "£bn",
}  # fmt: skip
_SCALE_STEMS = ("£", "gbp", "pounds", "000", "hundred", "thousand", "illion")  # each scale has one

_SCALE_IN_FULL = r"(?: (?: tens | hundreds ) \ of\  )? (?: hundred | thousand | [mb]illion | trillion )"
_STATES_SCALE = r"""                        # the words before a scale, unlike "cost thousands" or "brings in millions"
    (?: ^ | [(\[] | (?: [.,;:–-] | \d[/-]\d{2,4} )\ (?=\w)
      | \b(?: (?: figures | amounts | values )\ are | (?: expressed | shown )\ as )\ (?=\w)
      | (?<! \b(?: br(?:ing|ought) | result | dr[ae]w | tak | took ) \w{0,3}\  ) \bin\  )
"""
_ENDS_SCALE = r"""                          # "in millions by service", but not "Million Trees"
    (?: (?<= \bin\ \w{7,8}s (?: \ of\ pounds )? ) (?! \w | \ of\b )
      | (?! \w | \ (?! (?: and | unless | except | at | per | for | sterling )\b ) \p{L} ) )
"""
_HEADER_START = r"^ (?: (?: net | gross | total | annual | revenue | capital )\  ){0,2} \w{1,20}\ "  # "Net cost "
_UNIT = rf"""
      (?: £ (?: ['’]?s\b )? | \bGBP | \bpounds\b ) [\s(‘’'`´,]{{0,3}} (?: in\  | x\ ? | \.(?=000) )?
        (?P<scale> {_SCALE_IN_FULL} | {SCALE_WORD} | mill?                      # "£m", "£ (millions)"
                 | 0,?0[0,]{{0,6}}(?<!,) | 1,?000 (?= ['’]?s ) | (?<=x\ ?) 1,?000   # "£'000", "£1,000s"
                 | (?<=£) (?: b | mm | t[hnr] ) | (?<=£['’]) (?!s\b) [a-z]{{1,4}} )
        (?: ['’]?s )? (?! [\w²] | \.\d )
    | \b (?= \w+s\ of ) (?<= {_STATES_SCALE} | {_HEADER_START} )
        (?P<scale> {_SCALE_IN_FULL} ) s \ of\  (?: pounds | £ ) {_ENDS_SCALE}
    | (?P<pounds> £ (?: ['’]?s\b )? (?! [\s(-]* \d ) | \bGBP\b (?! \s*\d ) )     # "over £500" is an amount
    | (?P<pounds> £ ) (?= \ 20\d\d / \d\d )                                    # but "£ 2030/31" is none
    | (?P<percent> (?<! (?: \d | (?<![\d/-]) \b\d{{1,3}}\  ) ) (?: % | \bper\ ?cent\b ) | \bpercentage\b )
"""
_BARE_SCALE = rf"""
      {_STATES_SCALE} (?P<scale> {_SCALE_IN_FULL} ) s? {_ENDS_SCALE}            # "(in millions)"
    | (?<= {_HEADER_START} (?: \w{{1,20}}\  )? | \d\  ) (?P<scale> {_SCALE_IN_FULL} ) s $    # "Net cost millions"
    | (?: ^ | [(‘’'] | (?<! \b\d{{1,3}} | , )\  ) (?P<scale> 000 ) (?: ['’]?s )? \b     # "Cost '000"
"""
# "£m", "£'000", "%", but not the rounding in "to the nearest £000".
_UNITS = regex.compile(rf"(?ix) (?= [£%ghmbpt] ) (?<! nearest\  ) (?: {_UNIT} )")
_BARE_SCALES = regex.compile(rf"(?ix) {_BARE_SCALE}")
_UNIT_LINE = regex.compile(
    rf"""(?ix) \(? \s* (?:
          (?: all\s+ )? (?: figures | amounts | values | sums | numbers ) \s+ (?: are\s+ )? (?: shown\s+ )?
            in \s+ .{{1,30}}
        | (?: in\s+ )? (?! % | per ) (?: {_UNIT} | {_BARE_SCALE} ) (?: \ per\ \w+ )?
    ) \s* \)?"""
)


@lru_cache(maxsize=2048)  # headers recur from page to page
def unit_of(text: str | None) -> Unit | None:
    """The unit that a text names: "Budget £’000". Of several, the last counts, as the lowest line of a header."""
    unit: Unit | None = None
    for match in _UNITS.finditer(text or ""):
        if match["scale"]:
            unit = _spelt(match["scale"])
        elif match["percent"]:
            is_alternative = unit in SCALE and match.string.endswith(("/", "/ ", " or "), 0, match.start())
            unit = unit if is_alternative else "%"  # under "£000 / %", a percentage has its own sign
        elif unit not in SCALE:
            unit = "£"
    return unit


@lru_cache(maxsize=2048)
def scales_in(text: str) -> frozenset[Unit | None]:
    """The scales that a text names, with or without a pound sign: "(in millions)". None is an unknown one: "£00s"."""
    if not contains_any(text.lower(), _SCALE_STEMS):
        return frozenset()
    matches = (*_UNITS.finditer(text), *_BARE_SCALES.finditer(text))
    return frozenset(_spelt(match["scale"]) for match in matches if match["scale"])


def without_scale(header: str) -> str:
    """A header without a scale that has no pound sign: "Cost" for "Cost (000s)"."""
    return _BARE_SCALES.sub("", header).strip(" ()") if scales_in(header) else header


@lru_cache(maxsize=512)  # each rule for a header asks about the same cells
def names_unit(text: str) -> bool:
    """Whether a cell, or a line beside a table, only gives the unit of its numbers: "All figures in £m"."""
    return _UNIT_LINE.fullmatch(text) is not None


def _spelt(scale: str) -> Unit | None:
    return _SPELLINGS.get(scale.casefold().replace(",", ""))
