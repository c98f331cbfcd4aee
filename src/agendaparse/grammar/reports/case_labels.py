"""The labels at the top of a report on an application: its number and its details."""

from __future__ import annotations

from agendaparse.grammar import lazy_regex as regex

CASE_NUMBER = regex.either(
    r"^(?:(?:planning|licensing|listed building) )?(?:application|app\.?|case|reference|ref\.?)"
    r"(?: (?:no|number|ref|reference))?\b"
)
CASE_DETAILS = tuple(
    regex.either(source)
    for source in (
        r"^(?:application )?(?:site|location|address)\b(?! (?:description|visit|and))",
        r"^(?:proposal|proposed|development|description(?: of (?:development|proposal))?(?: ?:|$))",
        r"^(?:applicant|agent)\b",
        r"^(?:ward|parish|electoral division)\b",
        r"^(?:case |planning |contact )?officer\b",
        r"^(?:officer )?recommendation\b",
        r"^(?:date (?:valid|received|registered)|valid date|expiry date|target date|date of (?:receipt|validation))\b",
    )
)
LEADING_CASE_DETAILS = CASE_DETAILS[:4]
"""The labels that may be printed above the number, and that never end a report."""
DECIDED_CASE = regex.either(
    r"^appeals?\b|^appellant\b|^inspector\b",
    r"^(?:date of decision|decision (?:date|issued|made))\b",
    r"^decision ?(?:[:–-] ?)?(?:$|(?:conditional(?:ly)? )?"
    r"(?:approv|grant|refus|permit|permission|withdrawn|no objection|dismiss))",
)
"""The labels of an appeal or a delegated decision, which describe a case that is already decided."""
