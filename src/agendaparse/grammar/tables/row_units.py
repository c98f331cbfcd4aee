"""The rows of a table of money that are not in the unit of their columns: a count, a rate, or a charge in pounds."""

from collections.abc import Sequence
from itertools import takewhile
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.amounts import decimal_places, has_own_scale, read_amount
from agendaparse.grammar.numbers.units import Unit, unit_of

MAX_LABEL_CHARS = 120  # of the name of a row; a longer text is a comment
PENCE_PLACES = 2

MEASURE = r"f\.?t\.?e | headcount | ratio | tax\ ?base | metres | sq\.?\ ?(?:m|ft) | m² | km | hectares | tonnes | yrs"
_QUALIFIERS = r"""(?: (?: total | average | council | tax | estimated | assumed | proposed | budgeted | net | gross
                        | basic | annual | in-year | divided\ by ):?\  ){0,4}"""
_MEASURE_LABEL = regex.compile(  # "Tax base", "Staff (FTE)"; but "Delete 2 FTE" is a saving
    rf"""(?ix) ^ {_QUALIFIERS}
      (?: (?: number | no\.? | proportion | ratio )\ of\b
        | (?: {MEASURE} ) s? (?: $ | \ \( | \ [-–]\ band\b | \ (?: for\  )? 20\d\d )
        | (?: equivalent\  )? band\ d\ (?: equivalent\  )? (?: properties | dwellings | equivalents | tax\ ?base )\b
        | (?: chargeable | equivalent )\ (?: dwellings | properties ) $ )
    | \b ratio $
    | \b tax\ ?base \ (?: number | no\.? ) $
    | ^ full [\ -] time \ equivalents?\b
    | \( (?: {MEASURE} | number | no\.? | time ) s? \)$"""
)
_LABEL_UNIT = regex.compile(
    r"""  ^ (?: % | percentage\b )                      # "% collected"
        | \b as\ an?\ (?: % | percentage )              # "Debt as a percentage of income"
        | (?<!\d\ ) (?<![^ (]) %\)? $                  # "Rate (%)", not "Rise of 2 %"
        | (?<! \d\  | \b(?: the | to | per )\  ) (?<![^ (]) £.{0,10} $  # "Reserves £000", not "2p in the £"
    """,
    regex.IX,
)
_CHARGE = regex.compile(  # the whole label: "Band D council tax", "Average weekly rent"
    rf"""(?ix) {_QUALIFIERS}
      (?: band\ [a-i] \ (?: council\ tax | charge | precept | rate )
        | (?: tax | charge | precept ) \W{{1,3}} (?: (?: at | per | for ) \ (?: a\  )? )? band\ [a-i] (?: \ property )?
        | (?: weekly | hourly ) \ (?: rent | charge | fee | rate )
        | (?: cost | spend | charge | rent ) \ per \ (?: head | resident | household | dwelling | pupil | week | hour )
      ) \)? (?: \ [\d/-]{{5,9}} )?"""
)
_COLLECTION_RATE = regex.compile(rf"(?ix) {_QUALIFIERS} collection\ rate (?: \ [\d/-]{{5,9}} )?")
_HIGH_PERCENTAGE = regex.compile(r"[89]\d(?:\.\d+)?|100(?:\.0+)?")
_MENTIONS_CHARGE = regex.compile(r"(?i)\b(?:band [a-i]|per (?:head|resident|household|dwelling|pupil|week|hour))\b")
_MENTIONS_RATE = regex.compile(r"(?i)\b(?:rate|multiplier|percentage|ratio)\b")


class OwnUnit(NamedTuple):
    """The unit that a figure has in place of its column's. Without one, `is_money` says whether it may be a sum."""

    unit: Unit | None
    is_money: bool = False


def labels_of(row: Sequence[str]) -> list[str]:
    """Return the cells that name a row, which come before its first number."""
    return list(takewhile(lambda text: len(text) <= MAX_LABEL_CHARS and not read_amount(text), row))


def stated_unit(labels: Sequence[str], row: Sequence[str]) -> OwnUnit | None:
    """Return the unit that a row's labels give to all its figures: "Band D charge (£)", "Number of homes"."""
    for label in labels:
        stated = _LABEL_UNIT.search(label)
        own = unit_of(stated[0]) if stated and label != "£" else None  # a lone sign is that of the next figure
        if own or _MEASURE_LABEL.search(label):
            return OwnUnit(own)
        if _COLLECTION_RATE.fullmatch(label) and any(map(_HIGH_PERCENTAGE.fullmatch, row)):  # else it is what it costs
            return OwnUnit(None)
    return None


def unit_among_scaled(text: str, label: str, unit: Unit | None, usual_places: int) -> OwnUnit | None:
    """Return the unit of a figure that is not one of the thousands or millions of its column; else None.

    A budget often ends with the charge that results from it. Its words alone seldom show that, because "Rise in Band D"
    may be what the rise brings in. So it must also have decimals that the others lack.

    Args:
        text: The figure.
        label: The words of its row.
        unit: The unit of its column.
        usual_places: The number of decimals that most figures of the column have.
    """
    if has_own_scale(text):
        return None
    if _CHARGE.fullmatch(label):
        return OwnUnit("£")
    places = decimal_places(text)
    if places == usual_places:
        return None
    if places == PENCE_PLACES and _MENTIONS_CHARGE.search(label):
        return OwnUnit(None, is_money=True) if "equivalent" in label.lower() else OwnUnit("£")  # it may count homes
    if unit != "£000" or usual_places:  # millions are often typed with more or fewer decimals
        return None
    if places == PENCE_PLACES and "£" in text:
        return OwnUnit("£")
    if _MENTIONS_RATE.search(label):
        return OwnUnit(None)
    return OwnUnit(None, is_money=True) if places == PENCE_PLACES else None
