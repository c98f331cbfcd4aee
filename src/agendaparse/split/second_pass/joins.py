"""A paper has not ended if it goes on further down: the rules by which a start is only quoted or enclosed."""

import datetime as dt

from agendaparse.grammar.paper_lines import Feature, Features, dates_in
from agendaparse.grammar.paper_marks import Mark
from agendaparse.split.candidates import MAX_LINES, TITLE_LINES, read_candidate
from agendaparse.split.second_pass.headings import Heading
from agendaparse.split.second_pass.marks import Marks, texts_of
from agendaparse.split.starts import Veto


def reason_to_join(marks: Marks, paper: Heading, inner: Heading, end: int) -> Veto | None:
    """Why the lines from a start to the line `end` are part of the open paper; None if they are not."""
    if paper.kind == "appendix" and is_email(marks, inner.first):
        return Veto.EMAIL
    if paper.kind == "minutes" and _quotes_untitled_meeting(marks, paper, inner, end):
        return Veto.CITED_MEETING
    resumes = {"front_sheet": _agenda_resumes, "report": _report_resumes, "minutes": _minutes_resume}.get(paper.kind)
    return Veto.NUMBERING_RESUMES if resumes and resumes(marks, paper, inner, end) else None


def is_email(marks: Marks, first: int) -> bool:
    """Whether a title block has "Sent:", or "From:" with an address, or "Subject: RE:"."""
    texts = [text.lower() for item in marks.items[first : first + TITLE_LINES] for text in texts_of(item)]
    senders = [text for text in texts[:2] if text.startswith("from:")]
    if not senders:
        return False
    is_reply = any(text.startswith(("subject: re:", "subject: fw")) for text in texts)
    return is_reply or "@" in senders[0] or marks.has(Mark.SENT, first, first + TITLE_LINES)


def _agenda_resumes(marks: Marks, paper: Heading, inner: Heading, end: int) -> bool:
    """The heading "Appendix 1" between items 3 and 4. Minutes may continue an agenda's numbers by chance."""
    if inner.kind == "minutes" or inner.entry or marks.lines.starts_page(inner.first):
        return False
    return marks.numbering.resumption(paper.end, inner.first, min(end, inner.first + MAX_LINES)) is not None


def _report_resumes(marks: Marks, paper: Heading, inner: Heading, end: int) -> bool:
    """A site visit between sections 1 and 2. An appendix may continue the numbers of a report that is complete."""
    if inner.kind == "report" or not marks.has(Mark.RECOMMENDATION, paper.first, end):
        return False
    has_recommended = marks.has(Mark.RECOMMENDATION, paper.first, inner.first)
    if has_recommended and (inner.kind != "minutes" or marks.lines.starts_page(inner.first)):
        return False
    line = marks.numbering.resumption(paper.end, inner.first, end)
    if line is None:
        return False
    return not marks.has(Mark.DECISION, line, end) if has_recommended else marks.has(Mark.RECOMMENDATION, line, end)


def _minutes_resume(marks: Marks, paper: Heading, inner: Heading, end: int) -> bool:
    """The notes of an earlier meeting between minutes 3 and 4. The next meeting may continue the numbers too."""
    if marks.lines.starts_page(inner.first) or marks.has(Mark.CLOSE, paper.first, inner.first) or inner.entry:
        return False
    if inner.kind == "minutes" and not (_is_earlier(marks, inner, paper) or _lacks_title(marks, inner, paper)):
        return False
    line = marks.numbering.resumption(paper.end, inner.first, end)
    return line is not None and not marks.has(Mark.CLOSE, inner.first, line)


def _quotes_untitled_meeting(marks: Marks, paper: Heading, inner: Heading, end: int) -> bool:
    """The heading "Working group held on 2 May" and those present, in later minutes that close only after it."""
    if inner.kind != "minutes" or marks.lines.starts_page(inner.first):
        return False
    closes_later = inner.first < marks.find(Mark.CLOSE, paper.first) < end
    return closes_later and _is_earlier(marks, inner, paper) and _lacks_title(marks, inner, paper)


def _is_earlier(marks: Marks, inner: Heading, paper: Heading) -> bool:
    return min(dates_in(_features(marks, inner)), default=dt.date.max) < min(
        dates_in(_features(marks, paper)), default=dt.date.min
    )


def _lacks_title(marks: Marks, inner: Heading, paper: Heading) -> bool:
    return Feature.MINUTES in _features(marks, paper) - _features(marks, inner)


def _features(marks: Marks, heading: Heading) -> Features:
    return read_candidate(marks.lines, heading.first).features
