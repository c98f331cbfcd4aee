"""Read the fields of a title block from its labelled values and unlabelled lines."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import chain

from agendaparse.document import Block, Role, RoleName
from agendaparse.document.texts import sources_of
from agendaparse.extractors.reports.sections import LabelledValue, Segmentation
from agendaparse.extractors.reports.structure import TextLine, TitleBlock
from agendaparse.extractors.reports.title_block.authors import author_candidates
from agendaparse.extractors.reports.title_block.extent import FIRST_NUMBERS
from agendaparse.extractors.reports.title_block.identity import (
    Identity,
    listed_first,
    read_identity,
    site_of,
    with_fallbacks,
)
from agendaparse.extractors.reports.title_block.key_decision import find_key_decision
from agendaparse.extractors.reports.title_block.meetings import further_meetings
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.field_types import FieldChooser
from agendaparse.grammar.listed import REPORT_LABELS
from agendaparse.grammar.meetings.bodies import find_council_name
from agendaparse.grammar.meetings.publishers import council_in_letterhead
from agendaparse.grammar.numbers.pages import item_stamp
from agendaparse.grammar.numbers.references import find_reference
from agendaparse.grammar.reports.answers import ticked_option
from agendaparse.grammar.reports.contact_lines import ContactLine
from agendaparse.grammar.reports.label_words import Field
from agendaparse.grammar.reports.labels import is_release_status, is_status
from agendaparse.grammar.reports.markings import is_access_label
from agendaparse.grammar.reports.meeting_lines import (
    EDGE_PUNCTUATION,
    EMPTY_VALUES,
    body_and_date,
    is_date_line,
)
from agendaparse.grammar.reports.member_reports import read_member_heading
from agendaparse.grammar.reports.title_lines import (
    line_kind,
    names_portfolio_holder,
    read_item_value,
    read_paper_number,
    split_item_prefix,
    subject_after_form_name,
    without_ward_members,
)
from agendaparse.grammar.text import fold

_MAX_MEMBER_REPORT_LABELS = 2  # more make it an officer report, even if a member presents it
_MAX_REFERENCE_LINE_WORDS = 4
_MAX_CHARS_BESIDE_COMMITTEE = 60  # in a line that only names the meeting
_COUNCIL_LABEL = regex.compile(r"^(?:council|(?:local )?authority): ", regex.IGNORECASE)


def read_fields(
    segments: Segmentation, running_heads: Sequence[str], listed_title: str | None, signed: Sequence[Block]
) -> TitleBlock:
    """Read all fields of the title block, with those in a running head, at the end or in the `signed` lines."""
    chooser = FieldChooser()
    identity = with_fallbacks(read_identity(segments, listed_title, chooser), segments, running_heads, signed, chooser)
    not_title = [entry for entry in segments.labels if entry.label_block.text != identity.title]
    segments = replace(segments, labels=not_title)
    labels = segments.head_labels
    for line in identity.title_blocks:
        line.role = Role(RoleName.TITLE, "follows its label" if line.value_of else "is set as the title")
    printed_title = _with_item_word(identity)
    prefix, title = split_item_prefix(subject_after_form_name(printed_title) or printed_title)
    item, item_title = split_item_prefix(f"item {_first(labels, 'agenda_item')}")  # "Agenda item 7: Skate park"
    has_listed_title = any(entry.kind == "title" and entry.label in REPORT_LABELS for entry in labels)
    status, release = _status(labels, identity.committee)
    numbers = list(filter(None, (prefix, item, *_item_numbers(segments, identity))))
    references = (
        reference for reference in _references(segments) if reference and (reference not in numbers or "/" in reference)
    )
    block = TitleBlock(
        title_lines=identity.title_blocks,
        title=(item_title if item and not (prefix or has_listed_title) else title) or None,
        site=site_of(labels),
        reference=chooser.choose("reference", references),
        council=_find_council(segments, identity, running_heads),
        committee=identity.committee,
        date=identity.date,
        agenda_item=chooser.choose("agenda_item", numbers),
        author=chooser.choose("author", author_candidates(segments, identity)),
        status=status or _unlabelled_status(segments.unlabelled),
        purpose=max((entry.value for entry in labels if entry.kind == "purpose"), key=len, default="") or None,
        classification=_classification(segments, release),
        key_decision=find_key_decision(segments),
        wards=chooser.choose("wards", map(without_ward_members, _values(segments.labels, "wards"))),
        header=_header(labels),
        also_considered=list(further_meetings(labels, identity.committee)),
        portfolio_holders=list(_portfolio_holders(segments)),
        rejected=chooser.rejected,
    )
    return _as_member_report(block, segments)


def _with_item_word(identity: Identity) -> str:
    """The title as printed if its "label" is the word before the item's number: "Item 7 Skate park"."""
    printed = identity.title_blocks[0].text if len(identity.title_blocks) == 1 else ""
    return printed if split_item_prefix(printed)[0] else identity.title or ""


def unused_lines(segments: Segmentation, block: TitleBlock) -> list[Block]:
    """The unlabelled lines of the title block that no field holds."""
    return [line for line in segments.unlabelled if not _is_used(line, block)]


def _is_used(line: Block, block: TitleBlock) -> bool:
    text = line.text
    if line.has_role(RoleName.TITLE) or text in (block.title, block.status):
        return True
    if block.author is not None and block.author in text:
        return True
    if line_kind(text) in ("council", "form", "release") or is_date_line(text) or item_stamp(text):
        return True
    if (
        block.reference is not None
        and block.reference in line.full_text
        and line.word_count <= _MAX_REFERENCE_LINE_WORDS
    ):
        return True
    committee = (block.committee or "").casefold()
    return bool(committee) and committee in text.casefold() and len(text) < len(committee) + _MAX_CHARS_BESIDE_COMMITTEE


def _as_member_report(block: TitleBlock, segments: Segmentation) -> TitleBlock:
    """Complete the fields of a councillor's written report, whose heading names its author and the meeting."""
    if len(segments.head_labels) > _MAX_MEMBER_REPORT_LABELS:
        return block
    texts = [*(entry.label_block.text for entry in segments.head_labels), *(line.text for line in segments.unlabelled)]
    member = read_member_heading(texts)
    if member is None:
        return block
    has_subject = block.title not in (None, member.title) and line_kind(block.title or "") == "subject"
    return replace(
        block,
        title=block.title if has_subject else member.title,
        author=member.author or block.author,
        committee=block.committee or member.committee,
        date=block.date or member.date,
    )


def _values(labels: Sequence[LabelledValue], kind: Field) -> Iterator[str]:
    """The values of a kind, except "None" and "N/A"."""
    values = (ticked_option(entry.value) or entry.value for entry in listed_first(labels) if entry.kind == kind)
    return (value for value in values if fold(value).strip(EDGE_PUNCTUATION) not in EMPTY_VALUES)


def _first(labels: Sequence[LabelledValue], kind: Field) -> str | None:
    return next(_values(labels, kind), None)


def _printed_lines(blocks: Sequence[Block]) -> list[str]:
    return [text for block in blocks for text in ([line.text for line in block.lines] or [block.text])]


def _references(segments: Segmentation) -> Iterator[str | None]:
    in_key_decision = (find_reference(entry.value) for entry in segments.labels if entry.kind == "key_decision")
    in_lines = (find_reference(line.full_text) for line in segments.unlabelled)
    numbers = (line.label for line in segments.unlabelled if line.label and "/" in line.label)
    paper_numbers = map(read_paper_number, (*_printed_lines(segments.unlabelled), *numbers))
    return chain(_values(segments.head_labels, "reference"), in_key_decision, in_lines, paper_numbers)


def _item_value(labels: Sequence[LabelledValue]) -> tuple[str, str] | None:
    """The number and release status after the label "Item", which otherwise gives the title."""
    return next(filter(None, (read_item_value(entry.value) for entry in labels if entry.kind == "title")), None)


def _item_numbers(segments: Segmentation, identity: Identity) -> Iterator[str | None]:
    labelled = _item_value(segments.head_labels)
    numerals = (block.numeral for block in identity.title_blocks[:1] if not block.value_of)
    before_title = (numeral for numeral in numerals if numeral not in FIRST_NUMBERS)  # "1" starts the report's outline
    stamps = map(item_stamp, _printed_lines(segments.unlabelled))
    return chain(labelled[:1] if labelled else _values(segments.head_labels, "agenda_item"), before_title, stamps)


def _status(labels: Sequence[LabelledValue], committee: str | None) -> tuple[str | None, str | None]:
    """What the report is for ("For decision"), and who may read it if the label "Status" says that instead."""
    labels = [entry for entry in labels if committee is None or body_and_date(entry.value)[0] != committee]
    release = next((e.value for e in labels if e.kind == "status" and is_release_status(e.value)), None)
    labels = [entry for entry in labels if entry.value != release]
    purpose = _first(labels, "purpose")
    return _first(labels, "status") or (purpose if purpose and is_status(purpose) else None), release


def _unlabelled_status(lines: Sequence[Block]) -> str | None:
    """A line such as "For decision". Several such lines are the options of a form."""
    found = [line.text for line in lines if line_kind(line.text) == "status" and fold(line.text).startswith("for ")]
    return found[0] if len(found) == 1 and found[0].replace(" ", "").isalpha() else None


def _classification(segments: Segmentation, release_in_status: str | None) -> str | None:
    after_item = _item_value(segments.head_labels)
    return (
        _first(segments.labels, "classification")
        or next(
            (e.value for e in segments.head_labels if is_access_label(e.label) and is_release_status(e.value)), None
        )
        or (segments.release.text if segments.release is not None else None)
        or release_in_status
        or (after_item[1] if after_item else None)
        or None
    )


def _header(labels: Sequence[LabelledValue]) -> dict[str, str]:
    header: dict[str, str] = {}
    for entry in labels:
        key = " ".join(entry.label.split()).rstrip(" :")
        header[key] = " ".join(filter(None, (header.get(key), entry.value)))
    return header


def _is_by_member(entry: LabelledValue) -> bool:
    return entry.kind == "author" and fold(entry.label).endswith("cabinet member")


def _portfolio_holders(segments: Segmentation) -> Iterator[TextLine]:
    """The values of the portfolio holder's labels; failing those, lines that give a councillor such a post."""
    entries = [e for e in segments.labels if e.kind == "portfolio_holder" or _is_by_member(e)]
    lines = [ContactLine(entry.value, sources_of(entry.blocks)) for entry in entries]
    lines += [ContactLine(line.text, line.sources) for line in segments.unlabelled if names_portfolio_holder(line.text)]
    authors = (entry for entry in segments.head_labels if entry.kind in ("author", "report_author"))
    yield from lines or (ContactLine(e.value, sources_of(e.blocks)) for e in authors if names_portfolio_holder(e.value))


def _find_council(segments: Segmentation, identity: Identity, running_heads: Sequence[str]) -> str | None:
    """The council in the letterhead, the meeting's name or a running head. One in the title may be another body."""
    return next(filter(None, _council_candidates(segments, identity, running_heads)), None)


def _council_candidates(
    segments: Segmentation, identity: Identity, running_heads: Sequence[str]
) -> Iterator[str | None]:
    lines = [line.text for line in segments.unlabelled if line not in identity.title_blocks]
    yield from (council_in_letterhead(_COUNCIL_LABEL.sub("", text)) for text in lines)
    yield from (find_council_name(text) for text in lines if line_kind(text) in ("council", "meeting", "form"))
    for entry in segments.head_labels:
        yield council_in_letterhead(entry.label_block.text.partition(entry.label)[0])  # "Ambry Council Item: 4"
        if _COUNCIL_LABEL.match(f"{entry.label}: "):
            yield council_in_letterhead(entry.value)
    yield find_council_name(identity.committee or "")
    yield from map(council_in_letterhead, running_heads)
