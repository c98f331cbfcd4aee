"""Find the words that a copier's OCR has misread.

Copiers confuse characters that look alike. There are three tests: a word looks like a known one but is spelt
differently, a sum is not well formed, or a character is out of place among its neighbours.
"""

from collections.abc import Iterator

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import MONTHS
from agendaparse.utils.grouping import group_by

MIN_COMPARED_CHARS = 6  # of two words of a page that are compared; shorter ones look alike by chance: "hold", "bold"

_SPLIT_LETTERS = {"rn": "m", "vv": "w", "cl": "d"}
_LOOKALIKES = str.maketrans("i1!|0568h9qcu", "llllosbbbggen")
# The words that facts depend on, and the commonest ones. Any other word is known only if the page repeats it.
_KNOWN_WORDS = """
    council councillor councillors cllr cllrs committee cabinet chair chairman mayor member members officer director
    meeting minutes agenda report present apologies absence interest declared decision motion amendment
    resolved recommended recommendation recommendations agreed approve approved refused deferred noted grant granted
    proposed moved seconded carried unanimously against abstentions budget million payment paid
    the that this and of to for from with was were which would should been have not
""".split()
_REAL_LOOKALIKES = frozenset({"tbc", "dir", "connell"})  # of "the", "cllr" and "council"

_WORD = regex.compile(r"\w++(?:[|!]\w++)*+")
_LIKE_SUM = regex.compile(
    r"""
    (?<![^\s(])
    (?: £ [^\s\d]{0,9} \d \S* (?: \s (?: m | bn | [mb]illion ) \b )?        # £3,G00
      | \S? [\dOoIlSBZ,]{0,9} \w , \w{3} (?<= \d.{0,2} | [Oo]{3} ) \b       # E2O,OOO
    )
    """,
    regex.VERBOSE,
)
_SUM = regex.compile(
    r"""
    [-–−+=~<>c£$€(\[“"‘']{0,2}
    (?: \d{1,3} (?:,\d{3})+ | \d+ ) (?: \.\d\d? | \.\d+ (?<!0) | \.\d+ (?=\s?[mbkM]) )?  # 1,200.50 and 1.250m
    (?: [kKmMBp] | [bB]n | [mb]illion | p[a-z]{1,3} | (?<=000)s )?
    (?: (?! [.,;:]?\w ) | (?= [.,;:]? \p{Lu} (?![ol]+\b) \p{Ll} (?<!\d.[mk]) ) )  # or only a space is missing: £50.It
    """,
    regex.VERBOSE,
)
_DIGIT_IN_WORD = r"""
      \p{L}{2,20} [015]{1,2} \p{L}{2,20} (?<! \b[A-Z]{2}\d\d[A-Z]{2,3} )    # RES0LVED, but not the postcode HW11AB
    | \p{L} \p{Ll}{0,20} \d{1,2} \p{Ll}{2,20} (?<! \d(?:st|nd|rd|th|[ap]m) )    # Vi11age
    | \p{L} \p{Ll}{1,20} [015] \p{Ll}                                       # ha1f
    | \p{L} \p{Ll}{2,20} [ai]1 | \p{L}{1,20} [aeiu]11                       # annua1 and wi11, but not Phase1
    | 0 \p{Ll}{0,20} [^\W\dmpk]                                             # 0pen
"""
_LETTER_IN_NUMBER = r"""
      \d [\d,./:]{0,12} [OoIl] [\dOo]{0,6} (?:st|nd|rd|th|[ap]m)? (?<!0l) (?!['’])  # 2O and 7.3Opm, but not 240l
    | (?: [123] [SBZG] | [SZ] \d ) (?:th)? (?= \s \p{Lu}\p{Ll}{2,8} \s \d{4} ) | 20 \d [SBZ]    # 1S May 2031, 203S
    | [Il] [,.]? [\dO]{1,4} (?:st|nd|rd|th)? (?<! I\.\d | I\.?O )           # I5, lOth
    | \d{1,3} [SBZ] \.? \d{2,3} | \d{1,3} \.? [SBZ] (?=%)                   # 4S00, 2.S%
"""
_WRONG_LETTER = r"""
      (?!Ma?cI|LinkedIn|[EFNR]oI\b) \p{L} \p{Ll}{1,20} I{1,2} (?!n\p{Ll}{4}) \p{Ll}{0,20}   # ViIIage, not NetIncome
    | \p{Lu}{3,20} l \p{Lu}{1,20}                                           # PUBLlC
    | \p{L}{2,20} [cmtv] ll \p{Ll}{0,20} | l [nmt] \p{Ll}{0,20} (?<!ltd|ltr|ltrs)   # untll, lnvoice
    | \p{L}{1,20} [|!~^{}\\] \p{Ll}{1,20}                                   # wi|l
    | \p{L}{0,20} (?: \brn[aeiou] | rrn | rnrn | ernber ) \p{Ll}{0,20}      # rnarket
    | \p{L}{3,20} rnents? | [Tt]li(?:e|at|is)                               # agreernent, tlie
    | (?i: (?! re[sv]olve[ds] ) (?:resolved){s<=1:\w} )                     # RESOLVEO
"""
_WRONG_POUND_SIGN = r"""
      [fELt&\#¢] \d[\dOo]{0,2} (?: \.\d0 | (?:\.\d)?[km] ) | f \d{2,6}      # f48.50, but not the policy E1.12
    | (?: (?:grant|sum|cost|fee|budget|precept|payment|loan)s? \s of | costs? | costing | pay | spend ) \s
      \d{2,3} , \d{3}                                                       # a grant of 87,250
    | \d{2,3} , \d{3} \s (?: be | for | towards | plus | to\sthe )          # it counts nothing: 87,250 be paid
"""
# A word with a misread character: "ViIIage", "f48.50", but not a part of an address such as "lnfo@example.org".
_OUT_OF_PLACE = regex.compile(
    rf"(?<![^\s(]) (?: {_DIGIT_IN_WORD} | {_LETTER_IN_NUMBER} | {_WRONG_LETTER} | {_WRONG_POUND_SIGN} ) \b (?![@/])",
    regex.VERBOSE,
)


def find_misreadings(text: str) -> set[str]:
    """The words of a text that are unlikely to have been printed so. A digit read as another cannot be found."""
    malformed_sums = (word for word in _LIKE_SUM.findall(text) if not _SUM.match(word))
    return {word.lower() for word in (*_lookalike_words(text), *malformed_sums, *_OUT_OF_PLACE.findall(text))}


def _lookalike_words(text: str) -> Iterator[str]:
    """Yield the words that look like a known word ("Couneil"), or like another on the page ("harbonr", "harbour")."""
    printed = dict.fromkeys(_WORD.findall(text))
    words = (word for word in dict.fromkeys(map(str.lower, printed)) if not word.isdecimal())
    for skeleton, spellings in group_by(words, _skeleton).items():
        if known := _KNOWN_BY_SKELETON.get(skeleton):
            yield from (word for word in spellings if word != known and word not in _REAL_LOOKALIKES)
        elif len(skeleton) >= MIN_COMPARED_CHARS and any(map(str.isalpha, spellings)):
            # "Barbour" is a name, and "ambitious" and "ambitions" are both words.
            in_lower_case = [word for word in spellings if word in printed and not word.endswith("ious")]
            yield from in_lower_case[1:]


def _skeleton(word: str) -> str:
    """The form that a lower-case word shares with all that look like it: "rneeting" and "meet1ng" have the same."""
    word = word.translate(_LOOKALIKES)
    for parts, letter in _SPLIT_LETTERS.items():
        word = word.replace(parts.translate(_LOOKALIKES), letter)
    return word


_KNOWN_BY_SKELETON = {_skeleton(word): word for word in (*_KNOWN_WORDS, *(name for name in MONTHS if len(name) > 3))}
