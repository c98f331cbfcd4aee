"""Find the sums of money and the percentages in running text."""

from itertools import pairwise
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.amounts import read_amount
from agendaparse.grammar.numbers.units import SCALE, SCALE_WORD, SCALE_WORDS
from agendaparse.grammar.text import contains_any
from agendaparse.grammar.values import parse_float

FRACTIONS = {"¼": ".25", "½": ".5", "¾": ".75"}
_CURRENCY_SIGNS = ("£", "pound", "gbp")
_SUM = regex.compile(
    rf"""
    (?P<pound> £\s? | \bGBP\s? | (?<![\d,.]) )
    (?P<whole> \d{{1,3}} (?: ,\d{{3}} | ,?\s000 ){{1,4}}                # £1,250, £120, 000
             | (?<=£\s?) \d{{1,3}} (?: \s\d{{3}} ){{1,4}}               # £12 500
             | \d{{1,12}} | (?<=£) (?=[¼½¾]) )
    (?: (?P<fraction> \.\d{{1,6}} ) | \s? (?P<fraction> [¼½¾] ) )?
    (?! [,.]?\d )                                                       # but not £1,25
    (?: [-‐‑\s]? (?P<scale> {SCALE_WORD} ) (?: (?<=ion) s )? \b )?      # £1.2m, £3 million, £3-million
    (?P<word> \spounds\b )?                                             # 500 pounds
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_INITIAL = regex.compile(
    r"""
    (?<=\s) [KM]
    (?: (?: \. | \s?&\s? ) \p{Lu} \b                                    # M.J. Oak, M&B
      | (?P<stop> \. )? \s? (?: \p{Lu} \.? \s )? (?P<name> \p{Lu} \p{L}* ) )  # M. Ash, M A Oak
    """,
    regex.VERBOSE,
)
_IN_SENTENCE = regex.compile(  # the word before a sum that is not an entry of a list; `(?r)` matches from the end
    r"""(?rx) \b (?: of | to | at | by | is | are | was | were | be | about | around | some | nearly | over | than
                   | approximately | totall(?:ing|ed) | cost(?:s|ing)? | worth | borrow\w* | invest\w* | spend ) \ """
)
_NEXT_PAYMENT = regex.compile(r"(?:[,;]| and) £")
_MINUS = regex.compile(r"(?r)(?<![^\s(])(?<![\dmk] )[-−–]")  # unlike the dash of "£1m -£2m"
_MINUS_ON_LINE_ABOVE = regex.compile(r"(?r)(?<=\(|\b(?:of|by|at|is|to) )[-−] ")  # Word breaks a line after a hyphen
_NEGATIVE = regex.compile(  # "£(0.5)m", "£-300"
    rf"(?i)£(?:\(\d[\d,.]{{0,15}}(?:{SCALE_WORD})?\)|[-−]\d(?:[\d,.]{{0,15}}\d)?)(?:(?:{SCALE_WORD})\b)?"
)
_UNIT_BEFORE_YEAR = regex.compile(r"£ 20\d\d/\d\d")  # the header "£ 2030/31 Budget"
_UNKNOWN_SCALE = regex.compile(r"(?i)(?:b|mm|tn| ?mill?|[- ]?(?:trillion|miliwn|biliwn|mil+ion\w+))\b")
_PERCENTAGE = regex.compile(r"(?<![\d.])\d{1,3}(?:\.\d{1,6})?(?=\s?(?:%|per\s?cent))")
_PENCE = regex.compile(r"(?<![\d.,£])\d{1,2}(?=p\b(?!\.m)|\spence\b)")
_PENCE_IN_FULL = regex.compile(rf"({_PENCE.pattern})(?:p|\spence)")
_SUM_IN_PENCE = regex.compile(
    r"""(?x) (?<! [\w.,/:£] | £\  | \d[bB]\  )          # not "£1.50p", nor a home for four people, "2b 4p"
    (?P<number> \d{1,2} (?:\.\d{1,3})? )
    (?: p\b (?! \.\p{L} | \ m\b ) | \ pence\b )          # "60p", "49.9 pence", but not "7p.m."
    """
)
_SIGNED_PERCENTAGE = regex.compile(
    r"""(?x) (?: (?<! [^\s(] | [\d%]\  ) (?P<minus> [-−–] )         # "-2%", but not "1% -2%"
               | (?<! [\w.,] | \d/ | 20\d\d[-–] ) )                 # nor the header "2030/31 % change"
    (?P<number> \d{1,3} (?:\.\d{1,6})? )
    (?: % (?![0-9A-F]{2}) | \s% (?!$) | \s? (?i: per\s?cent ) \b )  # nor "a%20b" or "Year 1 %"
    """
)
_RANGE = regex.compile(r"(?P<dash>[-–])|\s(?:[-–]|to|and)\s")


class Mention(NamedTuple):
    """A sum or a percentage in a text, from one offset up to another. `amount` is None if its scale is not known."""

    start: int
    end: int
    amount: float | None


def may_have_sum(text: str) -> bool:
    """A quick test, which each text with a sum passes. Most numbers are dates or clauses."""
    return "£" in text or contains_any(text.casefold(), _CURRENCY_SIGNS)


def sums_in(text: str | None) -> list[float]:
    """Return the amounts in pounds that a text mentions, in order, with thousands and millions multiplied out.

    A range gives both its ends, which share the pound sign and the scale: "£1-2 million".
    """
    return [_pounds(found, scale) for found, scale in _with_scales(text or "")]


def find_sums(text: str) -> list[Mention]:
    """Return the same sums with their places and signs, and those such as "£(0.5)m" or "60p". "£000" is only a unit."""
    sums = [Mention(*found.span(), round(_number_in(found) / 100, 5)) for found in _SUM_IN_PENCE.finditer(text)]
    for found, scale in _with_scales(text):
        if found["whole"].startswith("00") or _UNIT_BEFORE_YEAR.match(text, found.start()):
            continue
        pounds = _pounds(found, scale)
        if not scale and (unknown := _UNKNOWN_SCALE.match(text, found.end())):
            sums.append(Mention(found.start(), unknown.end(), None))
        elif minus := _minus_before(found, scale):
            sums.append(Mention(minus.start(), found.end(), -pounds))
        else:
            sums.append(Mention(*found.span(), pounds))
    for found in _NEGATIVE.finditer(text):
        if amount := read_amount(found[0]):
            sums.append(Mention(*found.span(), amount.pounds))
    return sorted(sums, key=lambda found: found.start)


def find_percentages(text: str) -> list[Mention]:
    """Return the percentages of a text, with their places and signs."""
    return [
        Mention(*found.span(), -_number_in(found) if found["minus"] else _number_in(found))
        for found in _SIGNED_PERCENTAGE.finditer(text)
    ]


def _number_in(found: regex.Match[str]) -> float:
    return parse_float(found["number"]) or 0.0


def _minus_before(found: regex.Match[str], scale: str) -> regex.Match[str] | None:
    """The dash that is the sign of a sum. Between a name and plain pounds it is punctuation: "Hall hire -£45"."""
    text = found.string
    if not (minus := _MINUS.match(text, 0, found.start())):
        return _MINUS_ON_LINE_ABOVE.match(text, 0, found.start()) if scale else None
    is_entry = minus[0] != "−" and not scale and text.endswith(" ", 0, minus.start())
    return minus if not is_entry or _IN_SENTENCE.match(text, 0, minus.start()) else None


def _with_scales(text: str) -> list[tuple[regex.Match[str], str]]:
    if not may_have_sum(text):
        return []
    numbers = list(_SUM.finditer(text))
    scales = {found: _scale(found) for found in numbers if found["pound"] or found["word"]}
    for low, high in pairwise(numbers):
        if (low["pound"] or high["word"]) and _is_range(low, high):
            scales |= {low: _scale(low) or _scale(high), high: _scale(high)}
    return [(found, scales[found]) for found in numbers if found in scales]


def with_plain_sums(text: str) -> str:
    """Write each sum of money in one way: "£2.4m" as "£2400000.00", and "40p" as "£0.40"."""

    def plain(found: regex.Match[str]) -> str:
        return f"£{_pounds(found, _scale(found)):.2f}" if found["pound"] or found["word"] else found[0]

    if may_have_sum(text):
        text = _SUM.sub(plain, text)
    return _PENCE_IN_FULL.sub(lambda found: f"£0.{found[1]:0>2}", text)


def have_other_sums(text: str, other: str) -> bool:
    """Return whether each of two texts has a sum of money, or each a percentage, that the other lacks."""
    sums = [{*sums_in(each), *(int(pence) / 100 for pence in _PENCE.findall(each))} for each in (text, other)]
    percentages = [set(map(parse_float, _PERCENTAGE.findall(each))) for each in (text, other)]
    return any(first - second and second - first for first, second in (sums, percentages))


def _is_range(low: regex.Match[str], high: regex.Match[str]) -> bool:
    """Whether two numbers are the ends of a range, unlike those of "£40 to 60 clubs" or "£500 and £2m"."""
    joint = _RANGE.fullmatch(low.string, low.end(), high.start())
    if joint is None or _number(low) >= _number(high):
        return False
    if "and" in joint[0] and not low.string.endswith(("between ", "Between "), 0, low.start()):
        return False
    return bool(_scale(high) or (joint["dash"] and not low.string.startswith("/", high.end())))


def _pounds(found: regex.Match[str], scale: str) -> float:
    return round(_number(found) * SCALE[SCALE_WORDS.get(scale, "£")], 2)


def _number(found: regex.Match[str]) -> float:
    fraction = found["fraction"] or ""
    return parse_float("0" + "".join(filter(str.isdecimal, found["whole"])) + FRACTIONS.get(fraction, fraction)) or 0.0


def _scale(found: regex.Match[str]) -> str:
    if not found["scale"] or _is_initial(found):
        return ""
    return found["scale"].casefold()


def _is_initial(found: regex.Match[str]) -> bool:
    """Whether the letter after a sum is a payee's initial, as in "£60.00 M. Ash", and not "£5 M Harbour Fund".

    Both are printed alike, so the figure must look like a payment, and the next word like a name.
    """
    initial = _INITIAL.match(found.string, found.start("scale"))
    if initial is None:
        return False
    if not initial["name"]:
        return True
    if not _may_be_surname(initial["name"]):
        return False
    fraction = found["fraction"] or ""
    if found["scale"] == "M" and len(found["whole"]) == 1 and not fraction.endswith("0"):
        return False  # "£5" and "£1.25" are usual as millions, and rare as payments
    if fraction:
        return len(fraction) == len(".00")
    text = found.string
    is_listed = not _IN_SENTENCE.match(text, 0, found.start()) or _NEXT_PAYMENT.match(text, initial.end())
    return bool(initial["stop"] and is_listed)  # in a sentence, the full stop ends it: "a loan of £12 M. Dues will"


def _may_be_surname(word: str) -> bool:
    from agendaparse.grammar.line_starts import cannot_be_name  # slow to import, and seldom needed
    from agendaparse.grammar.names.words import NON_NAME_WORDS

    return word.lower() not in NON_NAME_WORDS and not cannot_be_name(word)
