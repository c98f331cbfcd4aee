"""The pieces of the patterns for periods and deadlines. They are for verbose patterns that ignore case."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import MONTHS, ORDINALS

MONTH = rf"(?:{regex.any_of(MONTHS)})\b"
DAY = rf"\d\d?(?:\ ?(?:{regex.any_of(ORDINALS)}))?"
DAY_AND_MONTH = rf"(?:{DAY}\s+)?{MONTH}"
"""A month, with or without a day before it."""

YEAR = r"(?:19|20)\d\d"
LONG_OR_SHORT_YEAR = r"(?:19|20)?\d\d"
TWO_YEARS = rf"(?:fy\ ?)?(?:{LONG_OR_SHORT_YEAR}\s?[/–-]\s?{LONG_OR_SHORT_YEAR}|{YEAR}\ to\ (?:{YEAR}|\d\d$))\b"
"""Such as "2031/32", "FY 31-32" and "2031 to 2032". They need not be consecutive."""

PART_OF_YEAR = r"""(?:
      q(?:uarters?|trs?)?\ ?[1-3](?:,\ q?[23]){0,2}\ ?(?:&|and|to|[/–-])\ ?
      (?:q(?:uarter|tr)?\ ?)?(?P<quarter>[2-4])\b(?![/.]\d|\ \p{L}+\ \d{4}(?![/–-]))  # Quarters 1 and 2
    | (?:q(?:uarter|tr\.?)?|chwarter)\s*(?P<quarter>[1-4])\b                        # Q2, Qtr. 2
    | quarter\ (?P<quarter>one|two|three|four)\b                                    # Quarter Two
    | (?P<quarter>[1-4])(?:st|nd|rd|th)?\s*q(?:uarter|tr)\b                         # 2nd Quarter
    | (?P<quarter>first|second|third|fourth|final)\ quarter\b                       # second quarter
    | (?:half|mid)[\ -]?year(?:\s(?P<half>[12])\b|(?P<half>)) | h(?P<half>[12])\b   # Half Year 1, H2
    | (?:month|period)\ ?(?P<count>0?[1-9]|1[0-2])\b(?!\w|\ \p{L}+\ \d{4}|[/.]\d)   # Month 6
    | (?P<end>year[\ -]end|end[\ -]of[\ -]year)\b                                   # Year End
)"""
