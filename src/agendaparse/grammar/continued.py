"""The word after a heading or caption that is printed again on a later page: "Savings (continued)"."""

from agendaparse.grammar import lazy_regex as regex

CONTINUED = regex.compile(r"(?<![\s(–-])\s*[-–(]*\s*\b(?:continued|cont['’]?d?|parhad)\b\.?\s*\)?$", regex.IGNORECASE)
