"""The words that each clause of a decision or a recommendation completes.

    That the following be approved:  1. ...  2. ...  That the following be rejected:  3. ...

They are found in the whole text, so stored results of any release have them too.
"""

from collections.abc import Iterable

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.decisions.kinds import is_lead_in, outruns_lead_in
from agendaparse.grammar.numbers.labels import BULLET

_TRAILING_LABEL = regex.compile(rf"(?<!\S)(?:[(\[]?[\p{{L}}\d]{{1,4}}(?:\.\d{{1,3}})*[.)\]]?|{BULLET})\s*$")


def lead_ins_of(text: str, clauses: Iterable[str]) -> list[str]:
    """Return the lead-in of each clause of a text, or "" if it has none.

    A lead-in applies until the next one, and across a subheading if the words fit.
    """
    lead_ins: list[str] = []
    lead_in = ""
    end = 0
    for clause in clauses:
        if (start := text.find(clause, end)) >= 0:
            above = _TRAILING_LABEL.sub("", text[end:start]).strip()
            if not lead_ins or is_lead_in(above):
                lead_in = above
            elif above[:1].isupper() and outruns_lead_in(lead_in, clause):
                lead_in = ""
            end = start + len(clause)
        lead_ins.append(lead_in)
    return lead_ins
