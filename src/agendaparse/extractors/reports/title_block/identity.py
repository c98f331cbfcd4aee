"""Read the title, committee and date of a report."""

import datetime as dt
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import accumulate, chain, pairwise
from operator import itemgetter

from agendaparse.document import Block, RoleName
from agendaparse.extractors.common.known_bodies import find_known_committee
from agendaparse.extractors.reports.flow_blocks import is_heading
from agendaparse.extractors.reports.sections import LabelledValue, ReportSection, Segmentation
from agendaparse.extractors.reports.title_block.meetings import listed_meetings
from agendaparse.extractors.reports.title_block.unlabelled import (
    choose_lines,
    full_title,
    is_function_with_date,
    is_running_head,
)
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.labels import field_of
from agendaparse.grammar.applications.references import find_references
from agendaparse.grammar.dates import parse_date
from agendaparse.grammar.field_types import FieldChooser, names_member
from agendaparse.grammar.listed import COMMITTEES, REPORT_LABELS
from agendaparse.grammar.meetings.nouns import BODY_NOUN
from agendaparse.grammar.names.parse import find_people
from agendaparse.grammar.names.posts import has_job_word, is_name
from agendaparse.grammar.reports.labels import is_generic_title, label_field, starts_with_report_of
from agendaparse.grammar.reports.meeting_lines import body_and_date, body_words, is_date_line, parse_author_line
from agendaparse.grammar.reports.title_lines import (
    body_before_month,
    body_in_form_name,
    line_kind,
    meeting_in_title,
    names_readers,
    read_decision_maker,
    read_item_value,
    read_meeting_line,
    split_subject,
    subject_after_form_name,
)
from agendaparse.grammar.text import fold

_BEFORE_SUBJECT = regex.compile(  # a dash may also add a body's area or remit: "Scrutiny Panel - Adult Care"
    r"(?i): | [-–—] (?=\S+ \S)(?<!\b(?:area|scrutiny|select)\b.{1,20})"
)
_DOTTED_DATE = regex.compile(r"\b(\d{1,2})\.(\d{1,2})\.(\d\d)\b")  # "4.5.31" is a date only after a date's label
_NAMES_MEETING = regex.compile(r"committee|meeting|decision", regex.IGNORECASE)
_MEETING_DATE = regex.compile(rf"meeting|{BODY_NOUN}", regex.IGNORECASE)
_CASE_EVENT = regex.compile(
    r"\b(?:site visit|received:|(?:amended|revised) (?:\w+ )?(?:plan|drawing))", regex.IGNORECASE
)
_SIGNATURE_LINES = 6
_MAX_NOTICE_SENTENCES = 2  # above the date of a title block
_MAX_TITLE_CHARS = 400
_WRITING_DATE_LABELS = frozenset(("date of report", "dated", "date written"))
_SITE_LABELS = frozenset(
    ("site", "site address", "location", "address", "address of site", "site location", "application site")
)


@dataclass(frozen=True)
class Identity:
    """The three fields that identify a report, and the unlabelled lines they were read from."""

    title: str | None
    committee: str | None
    date: dt.date | None
    title_blocks: Sequence[Block] = ()
    lines: Sequence[Block] = ()


def read_identity(segments: Segmentation, listed_title: str | None, chooser: FieldChooser) -> Identity:
    """Read the title, committee and date: from their labels if those give them, otherwise from unlabelled lines."""
    labels = listed_first(segments.head_labels)
    loose = segments.unlabelled
    committee, date = _labelled_meeting([e for e in labels if not _names_later_body(e)], chooser)
    known = find_known_committee(loose, None) if committee is None else None
    if known is not None and " ".join(line.text for line in known[1]) in COMMITTEES:
        committee = known[0]
        loose = [line for line in loose if line not in known[1]]
    titles = (e for e in labels if e.kind == "title" and e.value and not read_item_value(e.value))
    entry = chooser.choose("title", titles, lambda labelled: labelled.value)
    lines = [*loose, *(e.label_block for e in labels if entry is None and _may_be_title(e, labels))]
    choice = choose_lines(
        lines, need_title=entry is None, committee=committee, listed_title=listed_title, has_site=bool(site_of(labels))
    )
    title, title_blocks = _labelled_title(entry) if entry else (None, [])
    if choice.meeting is not None:
        text = choice.meeting.text
        body, line_date = read_meeting_line(text)
        if body is None and is_function_with_date(text):
            body, line_date = body_words(text), body_and_date(text)[1]
        committee = chooser.choose("committee", [body or body_in_form_name(text) or body_before_month(text) or text])
        date = date or line_date
    if choice.title is not None:
        printed = _title_at(choice.title, lines, labels)
        title, title_blocks = chooser.choose("title", [printed], itemgetter(0)) or (None, [])
    used = [line for line in (*title_blocks, choice.meeting) if line is not None]
    date = date or _unlabelled_date(_outside_case_details(loose, labels), committee)
    identity = Identity(title, committee, date, title_blocks, used)
    return _with_date_split_from_title(_completed_from_other_labels(identity, labels, chooser), listed_title)


def _labelled_title(entry: LabelledValue) -> tuple[str, list[Block]]:
    """The value of a title's label. If it runs on into a long description, only the paragraphs before that."""
    count = sum(length <= _MAX_TITLE_CHARS for length in accumulate(map(len, entry.texts)))
    if count in (0, len(entry.texts)):
        return entry.value, entry.blocks
    if count > 1 and entry.texts[count - 1].endswith(":"):  # the label of the description
        count -= 1
    return " ".join(entry.texts[:count]), entry.blocks[:count]


def _title_at(line: Block, lines: Sequence[Block], labels: Sequence[LabelledValue]) -> tuple[str, list[Block]]:
    """The title that a line starts. A councillor's name is the author instead, under "Report of the Leader"."""
    if len(labels) == 1 and names_member(line.text) and is_name(line.text):
        heading = labels[0].label_block
        if starts_with_report_of(heading.text) and labels[0].blocks == [heading]:
            return heading.text, [heading]
    return full_title(line, lines)


def _with_date_split_from_title(identity: Identity, listed_title: str | None) -> Identity:
    """Undo a converter's join of the title and the date below it: "Mooring Fees 9 July 2030".

    Only the agenda can show that the date is not part of the title, as it is in "Balances 31 March 2030".
    """
    if identity.date is not None or identity.title is None or listed_title is None:
        return identity
    title = identity.title[: len(listed_title)]
    rest = identity.title[len(listed_title) :].strip()
    if fold(title) != fold(listed_title) or not is_date_line(rest):
        return identity
    return replace(identity, title=title, date=parse_date(rest))


def listed_first(labels: Sequence[LabelledValue]) -> list[LabelledValue]:
    """Put the values under a profile's labels before the others, so that they are chosen."""
    return sorted(labels, key=lambda entry: entry.label not in REPORT_LABELS)


def _completed_from_other_labels(
    identity: Identity, labels: Sequence[LabelledValue], chooser: FieldChooser
) -> Identity:
    """Fill missing fields from the final decision maker, the date of writing, and "Report of the Clerk to Cabinet"."""
    later_committee, later_date = _labelled_meeting(list(filter(_names_later_body, labels)), chooser)
    authors = [parse_author_line(entry.value) for entry in labels if entry.kind == "author"]
    dates = (identity.date, later_date, _writing_date(labels), *(author.date for author in authors))
    subjects = chain(
        (subject_after_form_name(f"{entry.label}: {entry.value}") for entry in labels),  # "Report" beside the title
        (subject_after_author(entry) for entry in labels if entry.kind == "author"),
        (_subject_after_body(entry) for entry in labels if entry.kind == "committee"),
    )
    if (identity.title is None or _is_titled_by_sentence(identity)) and (subject := chooser.choose("title", subjects)):
        identity = replace(identity, title=subject, title_blocks=())
    return replace(
        identity,
        committee=identity.committee or later_committee or chooser.choose("committee", (a.committee for a in authors)),
        date=next(filter(None, dates), None),
    )


def _is_titled_by_sentence(identity: Identity) -> bool:
    """Whether the best line for the title is a plain sentence without a label, which is more likely the text."""
    lines = (line for line in identity.title_blocks if not (line.field_label or line.value_of))
    return any(map(_is_sentence, lines))


def _may_be_title(entry: LabelledValue, labels: Sequence[LabelledValue]) -> bool:
    """Whether a heading that starts with a label may be the title: "Corporate Plan: Year 2", "Report of the Panel"."""
    if entry.blocks == [entry.label_block] and subject_after_form_name(entry.label_block.text):
        return True
    if entry.blocks != [entry.label_block] or not is_heading(entry.label_block):
        return False
    if entry.kind == "author":
        return sum(other.kind == "author" for other in labels) > 1 and not has_job_word(entry.value)
    is_serial = " " not in entry.value and any(map(str.isdecimal, entry.value))  # "Case ref: AB1234"
    return entry.kind in ("other", "portfolio_holder") and not (is_serial or find_people(entry.value))


def _names_later_body(entry: LabelledValue) -> bool:
    """Whether a label names who decides in the end, which need not be the committee that the report goes to."""
    return entry.kind == "committee" and fold(entry.label).startswith("final")


def _labelled_meeting(labels: Sequence[LabelledValue], chooser: FieldChooser) -> tuple[str | None, dt.date | None]:
    """The committee and the date, each from the first label that gives it."""
    bodies: list[str | None] = []
    dates: list[dt.date | None] = []
    writing_dates: list[dt.date | None] = []
    for entry in sorted(labels, key=lambda entry: (label_field(entry.label) is None, _is_run_on_heading(entry))):
        value = _DOTTED_DATE.sub(r"\1/\2/\3", entry.value)
        if entry.kind == "date" and _CASE_EVENT.search(value):  # a longer label: "Date" and "Plans Received: 4/3/31"
            continue
        if entry.kind == "committee":
            bodies.extend(body for body, _ in listed_meetings(entry, labels)[:1])
            bodies.append(_decision_maker(entry, value))
        elif entry.kind == "date":
            bodies.append(read_meeting_line(value)[0] if _NAMES_MEETING.search(entry.label) else None)
        elif _may_address_body(entry) and line_kind(value) == "meeting":
            bodies.append(read_meeting_line(value)[0])
        else:
            continue
        if _may_date_writing(entry, labels):
            writing_dates.append(body_and_date(value)[1])
        else:
            dates.append(body_and_date(value)[1])
    return chooser.choose("committee", bodies), next(filter(None, (*dates, *writing_dates)), None)


def _decision_maker(entry: LabelledValue, value: str) -> str | None:
    """The body after a committee's label. "To" may also be followed by readers, but "Committee: Staff" is a body."""
    body = read_decision_maker(_BEFORE_SUBJECT.split(value)[0] if _subject_after_body(entry) else value)
    return None if body and not _NAMES_MEETING.search(entry.label) and names_readers(body) else body


def _may_date_writing(entry: LabelledValue, labels: Sequence[LabelledValue]) -> bool:
    """Whether a label is "Report date", or is a plain "Date" in a title block that also has "Date of meeting"."""
    if entry.kind != "date" or _NAMES_MEETING.search(entry.label):
        return False
    if fold(entry.label) == "date":
        return any(other.kind == "date" and _MEETING_DATE.search(other.label) for other in labels)
    return "report" in fold(entry.label)


def subject_after_author(entry: LabelledValue) -> str | None:
    """The subject in "Report of the Clerk: Fees" or "From: Clerk on the fees", but not in "From: Clerk - Jo Fir"."""
    author, subject = split_subject(parse_author_line(entry.value).author)
    is_heading_line = entry.label_block.text.startswith(f"{entry.label} {entry.value}")
    return subject if is_heading_line or f"{author} on " in entry.value else None


def _subject_after_body(entry: LabelledValue) -> str | None:
    """The subject in a heading such as "Report to Cabinet: Harbour Fees", but not in "To: Area Panel: North"."""
    body, *rest = _BEFORE_SUBJECT.split(entry.value, maxsplit=1)
    if not rest or not entry.label_block.text.startswith(f"{entry.label} {body}"):
        return None
    subject = rest[0]
    return subject if line_kind(body) == "meeting" and line_kind(subject) in ("subject", "person") else None


def _is_run_on_heading(entry: LabelledValue) -> bool:
    """Whether a label is only the start of a heading such as "Report to Committee", which a form's field overrides."""
    return (
        entry.blocks == [entry.label_block]
        and is_generic_title(entry.label_block.text)
        and ":" not in entry.label_block.text
    )


def _may_address_body(entry: LabelledValue) -> bool:
    """Whether a label that usually has another value may name the committee: "Report for: Cabinet"."""
    label = fold(entry.label)
    if "type" in label:  # "Decision type: Executive"
        return False
    return entry.kind == "status" or label == "report" or label.endswith("executive report of the")


def _outside_case_details(lines: Sequence[Block], labels: Sequence[LabelledValue]) -> Sequence[Block]:
    """Leave out the lines among an application's details, where a stray date is that of a site visit or a deadline.

    A line stays if it or the one above names the meeting.
    """
    details = [entry for entry in labels if field_of(entry.label)]
    if not {"site", "proposal"} <= {field_of(entry.label) for entry in details}:
        return lines
    if not any(_MEETING_DATE.search(line.text) for line in lines):  # a date beside the number is that of its receipt
        numbered_rows = {line.position.row for line in lines if find_references(line.text)}
        lines = [line for line in lines if line.position.row not in numbered_rows]
    first_row = min(entry.label_block.position.row for entry in details)
    return [
        line
        for above, line in pairwise([*lines[:1], *lines])
        if line.position.row <= first_row or _MEETING_DATE.search(f"{above.text} {line.text}")
    ]


def _unlabelled_date(lines: Sequence[Block], committee: str | None) -> dt.date | None:
    """The date in a running head, after the committee's name, or on its own line unless the line above labels it."""
    if lines and is_running_head(lines[0]) and (date := _date_in_head(lines[0].text, committee)):
        return date
    for above, text in pairwise(["", *_without_body_dates(lines)]):
        body, date = read_meeting_line(text)
        if date is not None and not _is_other_label(above) and (body is None or fold(body) == fold(committee or "")):
            return date
    return None


def _date_in_head(text: str, committee: str | None) -> dt.date | None:
    """The date after the committee's name in a running head, which may say "Board" for "Harbour Board"."""
    meeting, date = body_and_date(text)
    return date if meeting and fold(committee or meeting).endswith(fold(meeting)) else None


def _without_body_dates(lines: Sequence[Block]) -> Iterator[str]:
    """The text of each line, except a bare date below several sentences, such as that of an entry in a chronology.

    The only date is kept if no sentence follows it, because a short report is signed there.
    """
    dates = {at for at, line in enumerate(lines) if is_date_line(line.text)}
    is_signed = len(dates) == 1 and not any(map(_is_sentence, lines[max(dates) + 1 :]))
    sentences_above = 0
    for at, line in enumerate(lines):
        if is_signed or sentences_above <= _MAX_NOTICE_SENTENCES or at not in dates:
            yield line.text
        if _is_sentence(line):
            sentences_above += 1


def _is_sentence(line: Block) -> bool:
    return line.text.endswith(".") and not is_heading(line)


def _is_other_label(text: str) -> bool:
    """Whether a line is the label of something other than the meeting: "Date Registered:"."""
    field = label_field(text)
    is_label = text.endswith(":") or (field is not None and "date" in fold(text).split())
    return is_label and field in (None, "other") and not _NAMES_MEETING.search(text)


def _writing_date(labels: Sequence[LabelledValue]) -> dt.date | None:
    return next((parse_date(entry.value) for entry in labels if fold(entry.label) in _WRITING_DATE_LABELS), None)


def with_fallbacks(
    identity: Identity,
    segments: Segmentation,
    running_heads: Sequence[str],
    signed: Sequence[Block],
    chooser: FieldChooser,
) -> Identity:
    """Fill a missing committee or date from the end of the report, its title or its running heads.

    `signed` are the lines of its signatures. Their date is not used if a committee or member is to decide later.
    """
    at_end = [e for e in segments.labels if e.at_end and (e.kind == "date" or fold(e.label) == "report to")]
    end_committee, end_date = _labelled_meeting(at_end, chooser)
    committee = identity.committee or end_committee
    is_addressed = committee is not None
    in_heads = (_date_in_head(text, committee) for text in running_heads if committee)
    date = identity.date or next(filter(None, in_heads), None) or end_date or _signing_date(segments.sections)
    if committee is None and date is None:
        titles = (meeting_in_title(line.text) for line in segments.unlabelled if line.may_have_role(RoleName.HEADING))
        committee, date = next(filter(None, titles), (None, None))
    if committee is None:
        committee, date = _meeting_as_label(segments, date)
    if committee is None:
        head_committee, head_date = _meeting_in_heads(running_heads)
        if head_committee is not None and date in (None, head_date):  # a date alone may be the date of printing
            committee = head_committee
            date = head_date
    if date is None and not is_addressed:
        date = _only_date(signed) or _writing_date(segments.labels)
    return replace(identity, committee=committee, date=date)


def _meeting_in_heads(running_heads: Sequence[str]) -> tuple[str | None, dt.date | None]:
    meetings = [read_meeting_line(text) for text in running_heads]
    return next((body for body, _ in meetings if body), None), next((date for _, date in meetings if date), None)


def _meeting_as_label(segments: Segmentation, date: dt.date | None) -> tuple[str | None, dt.date | None]:
    """The meeting whose name is the label of its date, "Cabinet on | 4 May 2031", unless `date` is another."""
    pairs = [(entry.label, entry.value) for entry in segments.head_labels]
    pairs += [(line.text, beside.text) for line, beside in pairwise(segments.unlabelled) if line.text.endswith(" on")]
    meetings = (read_meeting_line(f"{label} {value}") for label, value in pairs if is_date_line(value))
    return next(((body, day) for body, day in meetings if body and date in (None, day)), (None, date))


def _signing_date(sections: Sequence[ReportSection]) -> dt.date | None:
    """The date on a line of its own at the end, where a decision is signed, or after "Decision made:"."""
    blocks = sections[-1].blocks if sections else []
    unlabelled = [block for block in blocks if not (block.value_of or block).has_role(RoleName.REPORT_LABEL)]
    of_case = [block for above, block in pairwise(blocks[-_SIGNATURE_LINES - 1 :]) if _CASE_EVENT.search(above.text)]
    last = [block for block in unlabelled[-_SIGNATURE_LINES:] if block not in of_case]
    last += [block for section in sections[:1] if section.kind == "recommendations" for block in section.blocks[:1]]
    return _only_date(last)


def _only_date(blocks: Sequence[Block]) -> dt.date | None:
    """The date on a line of its own among some blocks, unless they have several."""
    dates = {parse_date(block.text) for block in blocks if is_date_line(block.text)}
    return dates.pop() if len(dates) == 1 else None


def site_of(labels: Sequence[LabelledValue]) -> str | None:
    """The address in the title block of a report on an application."""
    if not any(entry.kind == "reference" for entry in labels):
        return None
    return next((entry.value for entry in labels if fold(entry.label) in _SITE_LABELS and entry.value), None)
