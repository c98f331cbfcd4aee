"""Which earlier minutes an item approves: their date, and the body that met."""

import datetime as dt
from collections.abc import Iterator
from typing import Final, NamedTuple

from agendaparse.archive.query.rows import Row
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import MONTHS, find_dates
from agendaparse.grammar.meetings.nouns import COMMITTEE_OR_CABINET, SERVICE_WORDS
from agendaparse.grammar.sentences import first_sentence
from agendaparse.matching.names import committee_name
from agendaparse.matching.titles import same_body, terms_of

MAX_APPROVAL_CHARS = 600  # at the start of an item; corrections to the minutes follow
YEAR: Final = dt.timedelta(days=365)

_APPROVED = regex.compile(r"\b(?:approv|confirm|sign|agree|accept|adopt|(?:true|correct|accurate)\b)", regex.IGNORECASE)
_MINUTES = regex.compile(r"\bminutes?\b", regex.IGNORECASE)
_END_OF_PHRASE = regex.compile(r"\n|\b(?:agreed|approved|signed|circulated) on\b", regex.IGNORECASE)
_COMMITTEE = regex.compile(rf"(?i)\b(?:{COMMITTEE_OR_CABINET}|(?:{regex.any_of(SERVICE_WORDS)}) meeting)\b")
_NOT_IN_NAME = """the this that our its of to as minutes meeting meetings record last previous ordinary extraordinary
    special draft approve approved confirm confirmed sign signed agree agreed accept accepted adopt adopted
    receive received note noted""".split()
_NAME_WORD = rf"(?!(?:{regex.any_of((*_NOT_IN_NAME, *MONTHS))})\b)[\p{{L}}&’'-]++\ "
_BODY = regex.compile(
    rf"""(?ix) (?<!\S) (?:
        (?:{_NAME_WORD}){{1,6}} (?:{COMMITTEE_OR_CABINET}|assembly|working\ group)  # Roads and Parks Committee
      | (?:{regex.any_of(SERVICE_WORDS)}|annual\ (?:parish|town))\ meeting         # the planning meeting
      | (?:(?:parish|town|community)\ )? council (?!\ (?:chamber|office))           # the Parish Council meeting
    )\b"""
)
_COMMON_TERMS: Final = terms_of("committee sub meeting")


class Approval(NamedTuple):
    """The approval of one set of earlier minutes.

    Attributes:
        date: The date of the earlier meeting.
        committee: The body that the approval names, or else the one that gave it.
        is_named: Whether the approval names the body.
        wording: The sentence with the approval.
    """

    date: dt.date
    committee: str
    is_named: bool
    wording: str

    def may_be_of(self, committee: str | None) -> bool:
        """Whether minutes of some committee may be the approved ones.

        The meetings of a whole council go by many names, so only a committee's name rules anything out.
        """
        if not committee or same_body(committee, self.committee):
            return True
        if not self.is_named and terms_of(committee) - _COMMON_TERMS <= terms_of(self.wording):
            return True  # "the Staffing minutes of 4 April"
        return not (_COMMITTEE.search(committee) or _COMMITTEE.search(self.committee))


def find_approvals(minute: Row, meeting: Row) -> Iterator[Approval]:
    """The minutes of the year before a meeting that one of its items approves."""
    held = meeting["meeting_date"]
    text = f"{minute['title'] or ''}\n{minute['text'] or ''}"[:MAX_APPROVAL_CHARS]
    if not _APPROVED.search(text):
        return
    for word in _MINUTES.finditer(text):
        lead = text[: word.start()].rpartition("\n")[2].rpartition(". ")[2]
        phrase = _END_OF_PHRASE.split(first_sentence(text[word.start() :]))[0]
        dates = find_dates(phrase, default_year=held.year)
        last_year = [date for date in find_dates(phrase, default_year=held.year - 1) if date.year_from == "default"]
        for printed in (*dates, *last_year):
            if held - YEAR < printed.date < held:
                named = committee_name(_last_body(lead + phrase[: printed.start]), meeting["council"])
                yield Approval(printed.date, named or meeting["committee"], named is not None, lead + phrase)


def _last_body(wording: str) -> str | None:
    """The last body that some words name, unless it is only the subject of the sentence: "Council approved ..."."""
    start = next((word.start() for word in _MINUTES.finditer(wording)), 0)
    names = [body[0].removeprefix("and ") for body in _BODY.finditer(wording) if body.end() + 1 >= start]
    if not names:
        return None
    return names[-1].title() if names[-1][0].islower() else names[-1]
