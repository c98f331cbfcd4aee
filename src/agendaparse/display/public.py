"""The part of a result that the public may read, by the flags that `matching/exempt/` has stored.

Every type states here how it is filtered, or does so in `archive/displays/public.py`. Any other is refused.
"""

from collections.abc import Iterable
from dataclasses import fields, replace
from functools import singledispatch
from itertools import groupby
from typing import Any, Never

from agendaparse.display.stand_ins import PRIVATE_PARAGRAPHS, minute_stand_in, stand_in
from agendaparse.errors import UsageError
from agendaparse.matching.attachments import PlacedReport
from agendaparse.matching.exempt import with_exempt_flags
from agendaparse.matching.exempt.flags import is_same, with_values
from agendaparse.matching.meeting_papers import FiledRecords, ListedItem, MeetingPapers
from agendaparse.matching.section_warnings import cited_sections, without_words
from agendaparse.models import (
    AgendaItem,
    AgendaPack,
    BackgroundPaper,
    Clause,
    ClauseVerdict,
    Consideration,
    Contact,
    EarlierDecision,
    EqualityAnswer,
    Figure,
    Implication,
    ItemDocument,
    ItemPapers,
    Meeting,
    Member,
    MinuteItem,
    MinuteParagraph,
    Minutes,
    ModelUse,
    PageRange,
    Part,
    Person,
    Quality,
    RagTable,
    Report,
    ReportParagraph,
    Resolution,
    ResolutionClause,
    Section,
    SectionBlock,
    Signatory,
    Table,
    TextChunk,
    VoteSide,
    WorkPlan,
)
from agendaparse.models.context.exempt_parts import is_exempt_part
from agendaparse.models.context.parents import WithParent, origin_of
from agendaparse.models.lists import RecordGroups, RecordSequence, RecordTuple
from agendaparse.models.navigation import file_of
from agendaparse.profiles import Profile


@singledispatch
def public(result: object) -> Any:
    """Return a result itself if it is all public, None if none of it is, and otherwise a copy without the rest.

    Raises:
        UsageError: It cannot tell.
    """
    refuse(result)


def refuse(result: object) -> Never:
    """Raise the error for a result that cannot tell whether it is exempt."""
    raise UsageError(
        f"This {type(result).__name__} cannot tell whether it has exempt text, so no page was made.",
        remedy="Use the page of its paper, pack or meeting. Or read it, and then call to_html(with_exempt=True).",
    )


def all_public[R](records: Iterable[R]) -> tuple[R, ...]:
    """The public part of each record that has one."""
    return tuple(shown for shown in map(public, records) if shown is not None)


@public.register
def _without_business(result: Meeting | Member | ModelUse | PageRange | Profile | Quality) -> object:
    return result


@public.register
def _by_own_flag(record: SectionBlock | Table | MinuteParagraph | EarlierDecision | ClauseVerdict | Figure) -> object:
    return None if record.exempt else record


@public.register
def _chunk(chunk: TextChunk) -> TextChunk | None:
    if "exempt" not in chunk.metadata:
        refuse(chunk)
    return None if chunk.metadata["exempt"] else chunk


@public.register
def _by_origin(record: WithParent) -> WithParent | None:
    """A motion, a recommendation or a row is as private as what it was read from."""
    origin = origin_of(record)
    if not origin.is_in_pack:
        refuse(record)
    return None if origin.is_exempt else record


@public.register
def _by_mark(
    part: BackgroundPaper
    | Clause
    | Consideration
    | Contact
    | EqualityAnswer
    | Implication
    | ItemDocument
    | Part
    | Person
    | ReportParagraph
    | ResolutionClause
    | Signatory
    | VoteSide,
) -> object:
    if (is_exempt := is_exempt_part(part)) is None:
        refuse(part)
    return None if is_exempt else part


@public.register
def _decision(decision: Resolution) -> Resolution | None:
    if decision.exempt:
        return None
    # The warnings of its minute may quote the private part, and an edited copy has them without their quotations.
    return decision.model_copy(update={"exempt": False}) if origin_of(decision).is_exempt else decision


@public.register
def _agenda_item(item: AgendaItem) -> AgendaItem:
    """Of an agenda that is itself exempt, the titles are public."""
    if origin_of(item).is_exempt:
        return AgendaItem(number=item.number, title=item.title, level=item.level, exempt=item.exempt)
    return item


@public.register
def _minute(item: MinuteItem) -> MinuteItem:
    """A minute that is closed part-way keeps its open paragraphs and decisions. Its other records may be of either."""
    if item.exempt:
        return minute_stand_in(item)
    if not item.has_exempt_text:
        return item
    paragraphs: list[MinuteParagraph] = []
    for is_private, run in groupby(item.paragraphs, lambda paragraph: paragraph.exempt):
        paragraphs += [PRIVATE_PARAGRAPHS] if is_private else run
    decisions = tuple(with_values(decision, motion_index=None) for decision in all_public(item.resolutions))
    others = dict.fromkeys(("declarations", "motions", "applications", "actions", "tables"), ())
    return item.model_copy(update={"paragraphs": tuple(paragraphs), "resolutions": decisions, **others})


@public.register
def _minutes(minutes: Minutes) -> Minutes | None:
    return None if minutes.in_exempt_section else with_values(minutes, items=all_public(minutes.items))


@public.register
def _report(report: Report) -> Report | None:
    if report.in_exempt_section or (report.exempt and not origin_of(report).is_in_pack):
        return None
    return with_values(report, tables=all_public(report.tables))


@public.register
def _table_or_plan(record: RagTable | WorkPlan) -> RagTable | WorkPlan | None:
    return None if record.in_exempt_section else record


@public.register
def _section(section: Section) -> Section:
    return stand_in(section) if section.exempt else with_values(section, blocks=all_public(section.blocks))


@public.register
def _pack(pack: AgendaPack) -> AgendaPack:
    """If anything is left out, so are the diagnostics, which may quote it. Only the places of warnings stay."""
    pack = with_exempt_flags(pack)  # for one that the caller has built or edited
    names = ("agenda", "minutes", "reports", "rag_tables", "work_plans", "sections")
    kept = {name: all_public(getattr(pack, name)) for name in names}
    if all(is_same(getattr(pack, name), records) for name, records in kept.items()):
        return pack
    own = (section for section in pack.sections if file_of(section) in (None, pack.source.name))
    is_file_exempt = all(section.exempt or section.kind == "blank" for section in own)
    source = pack.source.model_copy(update={"name": None}) if is_file_exempt else pack.source
    warnings = tuple(without_words(warning, section) for warning, section in cited_sections(pack))
    return pack.model_copy(update={**kept, "source": source, "diagnostics": warnings})


@public.register
def _item_papers(papers: ItemPapers) -> ItemPapers:
    return _with_public_fields(papers)


@public.register
def _filed_records(records: FiledRecords) -> FiledRecords:
    return _with_public_fields(records)


def _with_public_fields[R: (ItemPapers, FiledRecords)](records: R) -> R:
    changed: dict[str, Any] = {}
    for field in fields(records):
        value = getattr(records, field.name)
        if isinstance(value, tuple | list):
            if not is_same(tuple(value), kept := all_public(value)):
                changed[field.name] = kept
        elif isinstance(value, WithParent) and (shown := public(value)) is not value:
            changed[field.name] = shown
    return replace(records, **changed) if changed else records


@public.register
def _placed_report(paper: PlacedReport) -> PlacedReport | None:
    report = public(paper.report)
    return paper if report is paper.report else report and paper._replace(report=report)


@public.register
def _meeting_papers(papers: MeetingPapers) -> MeetingPapers:
    agenda = [ListedItem(public(item), key) for item, key in papers.agenda]
    return MeetingPapers(agenda, {key: public(records) for key, records in papers.filed.items()}, papers.date)


@public.register
def _records(records: RecordSequence) -> RecordSequence | None:
    kept = all_public(records)
    return records if is_same(tuple(records), kept) else RecordTuple(kept) or None


@public.register(RecordGroups)
def _groups(groups: RecordGroups[Any, Any]) -> object:
    records = groups._records()
    shown = public(records)
    return groups if shown is records else shown
