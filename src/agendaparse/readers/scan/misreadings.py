"""Find the words that a copier's OCR has misread, by characters that are out of place among their neighbours.

Copiers confuse characters that look alike. Each pattern is one direction of that confusion.
"""

from __future__ import annotations

from agendaparse.grammar import lazy_regex as regex

_DIGIT_IN_WORD = r"""
      \p{L}{2,20} [015]{1,2} \p{L}{2,20} (?<! \b[A-Z]{2}\d\d[A-Z]{2,3} )    # RES0LVED, but not the postcode HW11AB
    | \p{L} [015]{1,2} \p{Ll}{2,20} | \p{L} \p{Ll}{1,20} [015] \p{Ll}       # C0uncil, Ju1y
    | \p{L} \p{Ll}{2,20} [ai]1 | \p{L}{1,20} [aeiu]11                       # Apri1 and wi11, but not Phase1
    | 0 \p{Ll}{1,20} [^\Wmp] | 0[fnr] | [tn]0                               # 0fficer, 0f
"""
_LETTER_IN_NUMBER = r"""
      \d [\d,./]{0,12} [OoIl] [\dOo]{0,6} (?<!0l) (?!['’])                  # 48,5OO and 2O, but not 240l
    | [12] [SBZ] (?:th)? (?= \s \p{Lu}\p{Ll}{2,8} \s \d{4} ) | 20 \d [SBZ]  # 1S May 2031, 203S
    | [Il] [,.]? [\dO]{1,4} (?:st|nd|rd|th)? (?<! I\.\d | I\.?O )           # I5, lOth
    | \d{1,3} [SBZ] [,.]? \d{2,3} | \d{1,3} , \d{0,2} [SBZ] \d{0,2} (?<=,...) | [SBZ] \d{0,2} , \d{3}    # 7,2S0
    | £ [\d,.]{0,12} (?: [OoIlSBZ] [,.]? [\dOo][\dOo,.]{0,12} | \d[OoIlS] ) # £4B,500
"""
_WRONG_LETTER = r"""
      (?!Ma?cI|LinkedIn) \p{L} \p{Ll}{1,20} I{1,2} \p{Ll}{0,20}             # CounciI, JuIy
    | \p{Lu}{3,20} l \p{Lu}{1,20}                                           # COUNClL
    | \p{L}{2,20} [cmtv] ll \p{Ll}{0,20} | \p{Ll}{1,20} [|!] \p{Ll}{1,20}   # Councll, wi|l
    | \p{L}{0,20} (?: \brn[aeiou] | rrn | rnrn | ernber ) \p{Ll}{0,20}      # rneeting
    | \p{L}{3,20} rnents?          | frorn | [Tt](?:b|li)(?:e|at|is)        # payrnent, tbe
    | (?i: (?! re[sv]olve[ds] ) (?:resolved){s<=1:\w} )                     # RESOLVEO
"""
_WRONG_POUND_SIGN = r"""
      [fELt&\#¢] \d[\dOo]{0,2} (?: ,\w\w\w | \.\d0 | (?:\.\d)?[km] ) | f \d{2,6}    # f48,500, but not the policy E1.12
    | \d{4} , \d{3} | £ \d{1,3} \. \d\d0 (?!\s[mb])                         # 8120,000, £12.500
    | (?: (?:grant|sum|cost|fee|budget|precept|payment|loan)s? \s of | costs? | costing | pay | spend ) \s
      \d{2,3} , \d{3}                                                       # a grant of 87,250
    | \d{2,3} , \d{3} \s (?: be | for | towards | plus | to\sthe )            # it counts nothing: 87,250 be paid
"""
_MISREAD = regex.compile(
    rf"(?<![^\s(]) (?: {_DIGIT_IN_WORD} | {_LETTER_IN_NUMBER} | {_WRONG_LETTER} | {_WRONG_POUND_SIGN} ) \b (?![@/])",
    regex.VERBOSE,
)


def find_misreadings(text: str) -> set[str]:
    """The words of a text that are unlikely to have been printed so. A digit read as another cannot be found."""
    return set(_MISREAD.findall(text))
