"""Ground the attendance and the items of minutes."""

from bisect import bisect_right
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field
from typing import Any, Literal, cast, get_args

from agendaparse import models
from agendaparse.grammar.applications.outcomes import read_outcome
from agendaparse.grammar.attendance.labels import LABEL_WORDS, attendance_label
from agendaparse.grammar.capitals import name_case
from agendaparse.grammar.decisions.cues import find_cues, opening_cue
from agendaparse.grammar.decisions.kinds import clause_kind, recommended_to
from agendaparse.grammar.decisions.lead_ins import lead_ins_of
from agendaparse.grammar.decisions.paragraph_kinds import is_operative
from agendaparse.grammar.decisions.predicates import has_past_form
from agendaparse.grammar.decisions.sentences import is_remark
from agendaparse.grammar.names.parse import parse_role
from agendaparse.grammar.sentences import sentences
from agendaparse.model_reader import answer
from agendaparse.model_reader.ground import values
from agendaparse.model_reader.ground.builder import RecordBuilder
from agendaparse.model_reader.ground.clauses import clauses_in
from agendaparse.model_reader.ground.interests import ground_declarations
from agendaparse.model_reader.ground.motions import ground_motions
from agendaparse.model_reader.ground.placed import Placed, placed_at
from agendaparse.model_reader.ground.values import Conflict, Grounder
from agendaparse.model_reader.text import Position, Span

ItemField = Literal["declarations", "motions", "resolutions", "narrative_decisions", "actions", "applications"]
ABSENT = ("apologies", "absent")


@dataclass(frozen=True, slots=True)
class ItemDraft:
    """A minute as the model read it.

    Attributes:
        heading: The minute with only its number, title and level; None for the rest of an earlier minute.
        start: The start of its heading.
        end: The end of its heading.
        records: Its records, for each field that the answer speaks of.
        denied: The fields in which the answer states that it has no record.
        rest: The rest of a decision that started before the text of the request.
        is_misquoted: Whether the answer quotes words for one of its records that are not printed.
    """

    heading: models.MinuteItem | None
    start: Position
    end: Position
    records: dict[ItemField, list[Placed[Any]]] = field(default_factory=dict)
    denied: frozenset[ItemField] = frozenset()
    rest: Span | None = None
    is_misquoted: bool = False

    @property
    def has_all_decisions(self) -> bool:
        """Whether the answer says which of its sentences are decisions, and none of them can have been lost."""
        return "narrative_decisions" in self.records and not self.is_misquoted


def minute_at(drafts: Sequence[ItemDraft], position: Position) -> int:
    """The index of the minute in which a position is. What precedes all headings goes to the first."""
    return max(0, bisect_right(drafts, position, key=lambda draft: draft.start) - 1)


def ground_attendance(lists: Sequence[answer.AttendanceList], ground: Grounder) -> Iterator[models.Attendance]:
    """Yield each attendee whose name is printed. A list of those who came may have no label, but absence is stated."""
    for group in lists:
        status = ground.choice(group.status, group.status_words, _status_reader(group.status))
        for attendee in group.people or ():
            fields = RecordBuilder(ground)
            if fields.read("person", attendee.name, ground.person) is None:
                continue
            if status.span is not None:
                fields.choose("status", status)
            elif group.status is not None and group.status not in ABSENT:
                fields.stated["status"] = group.status
            else:
                ground.unread += 1
                continue
            fields.choose("role", ground.choice(attendee.role, attendee.role_words, read_chair_role))
            fields.read("position", attendee.position, values.title)
            fields.read("substituting_for", attendee.substitute_for, ground.person)
            yield fields.build(models.Attendance)


def _status_reader(chosen: models.AttendanceStatus | None) -> Callable[[str], models.AttendanceStatus | None]:
    """A built-in label only decides whether people were there: members and officers are often listed together."""

    def read(words: str) -> models.AttendanceStatus | None:
        kind = (attendance_label(f"{words.rstrip(':')}:") or (None,))[0]
        is_status = kind in get_args(models.AttendanceStatus)
        decides = (kind in ABSENT) != (chosen in ABSENT) or LABEL_WORDS.match_added(words)
        return cast("models.AttendanceStatus", kind) if is_status and decides else None

    return read


def read_chair_role(words: str) -> models.ChairRole | None:
    """The role of chair or vice-chair that some words name."""
    role = parse_role(words)
    if role == "chair":
        return "chair"
    return "vice_chair" if role == "vice_chair" else None


def ground_items(items: Sequence[answer.MinuteItem], ground: Grounder) -> Iterator[ItemDraft]:
    """Yield the minutes of one window."""
    for item in items:
        fields = heading_fields(item, ground)
        missing = ground.missing
        records = _records(item, ground)
        is_misquoted = ground.missing > missing
        if fields.spans:
            denied = frozenset(name for name in records if getattr(item, name) == [])
            heading = placed_at(fields.build(models.MinuteItem), _in_flow(fields.spans))
            yield ItemDraft(*heading, records, denied, is_misquoted=is_misquoted)
            continue
        starts = [placed.start for found in records.values() for placed in found]
        if rest := _rest_of_decision(item, ground):
            starts.append(rest.start)
        if starts:
            # If the heading was not found, its records must not go to the minute before.
            heading_lost = models.MinuteItem() if item.number or item.title else None
            yield ItemDraft(heading_lost, min(starts), min(starts), records, rest=rest, is_misquoted=is_misquoted)


def _in_flow(heading: Sequence[Span]) -> Sequence[Span]:
    """The parts of a heading that show where its minute starts. A column of numbers may precede all of the titles."""
    number, title = heading[0].fragments[0].entry, heading[-1].fragments[0].entry
    return heading[-1:] if number.beside is not None and number.beside is title.block else heading


def _rest_of_decision(item: answer.MinuteItem, ground: Grounder) -> Span | None:
    """The text of the first resolution, if the request shows neither its cue nor the heading of its minute."""
    if item.number or item.title or not item.resolutions or item.resolutions[0].cue:
        return None
    return ground.span(item.resolutions[0].text)


def heading_fields(item: answer.MinuteItem | answer.AgendaItem, ground: Grounder) -> RecordBuilder:
    """Read the number, the title and the level of an item. The title's span is the last."""
    fields = RecordBuilder(ground)
    fields.read("number", item.number, values.number)
    fields.read("title", item.title, values.title)
    if item.sub_item is not None:
        fields.stated["level"] = int(item.sub_item)
    return fields


def _records(item: answer.MinuteItem, ground: Grounder) -> dict[ItemField, list[Placed[Any]]]:
    readers: dict[ItemField, Callable[[Any, Grounder], Placed[Any] | None]] = {
        "resolutions": _resolution,
        "narrative_decisions": _narrative_decision,
        "actions": _action,
        "applications": ground_application,
    }
    found = {
        name: [read(answered, ground) for answered in given]
        for name, read in readers.items()
        if (given := getattr(item, name)) is not None
    }
    if item.motions is not None:
        found["motions"] = list(ground_motions(item.motions, ground))
    if item.declarations is not None:
        found["declarations"] = list(ground_declarations(item.declarations, ground))
    return {name: list(dict.fromkeys(filter(None, placed))) for name, placed in found.items()}


def _action(action: answer.Action, ground: Grounder) -> Placed[Any] | None:
    fields = RecordBuilder(ground)
    text = fields.read("text", action.text, values.text)
    fields.read("owner", action.owner, values.title)
    return placed_at(fields.build(models.Action), [text]) if text else None  # a column of owners may be far below


def ground_application(application: answer.Application, ground: Grounder) -> Placed[Any] | None:
    """An application for which a pointer is found. The merge keeps it only if it has a reference or a site."""
    fields = RecordBuilder(ground)
    fields.read("reference", application.reference, values.title)
    fields.read("site", application.site, values.title)
    fields.read("proposal", application.proposal, values.text)
    described = list(fields.spans)  # without the result, which may be a heading above several applications
    outcome = ground.choice(application.outcome, application.outcome_words, read_outcome)
    fields.choose("outcome", outcome)
    if outcome.span is not None:
        fields.inferred["outcome_raw"] = outcome.span.text
    elif application.outcome is None:
        fields.read("outcome_raw", application.outcome_words, _comment)
    return placed_at(fields.build(models.Application), described or fields.spans) if fields.spans else None


def _comment(span: Span) -> str:
    return span.text.rstrip(" .:;,–-")


def _resolution(resolution: answer.Resolution, ground: Grounder) -> Placed[Any] | None:
    cue = ground.span(resolution.cue)
    span = ground.span(resolution.text)
    if cue is None or span is None:
        return None
    record = resolution_of(span.text, "cue", cue.text, clauses_in(span, ground))
    start = cue.start if cue.end.entry + 1 == span.start.entry else span.start  # a column's header is further up
    placed = Placed(record, start, span.end).changed(where=ground.where(span, cue))
    if not _is_set_apart(cue):
        _report_remark(placed.record, span, ground, cue)
    return placed


def _narrative_decision(pointer: str, ground: Grounder) -> Placed[Any] | None:
    if (span := ground.span(pointer)) is None:
        return None
    record = resolution_of(span.text, "narrative", clauses=clauses_in(span, ground))
    placed = placed_at(record, [span]).changed(where=ground.where(span))
    _report_remark(placed.record, span, ground)
    return placed


def _is_set_apart(cue: Span) -> bool:
    """Whether some words are printed as a label is: in capitals, before a colon or dash, or at the end of a block."""
    entry, _, end = cue.fragments[-1]
    return cue.text.isupper() or cue.text.endswith(":") or entry.text[end:].lstrip()[:1] in ("", ":", "-", "–")


def _report_remark(record: models.Resolution, span: Span, ground: Grounder, cue: Span | None = None) -> None:
    """Report a decision whose sentences only say what somebody said, asked or thought.

    Discussion is also what follows a supposed `cue` in running text without any verb of deciding.
    A remark with such a verb is kept, because the grammar may have misjudged it.
    """
    text = " ".join(
        sentence
        for entry, start, end in span.fragments
        for offset, sentence in sentences(entry.text)
        if offset < end and start < offset + len(sentence)
    )
    may_decide = has_past_form(text) or is_operative(span.text)
    has_false_cue = cue is not None and not (may_decide or has_past_form(cue.text))
    if find_cues(text) or not (has_false_cue or is_remark(text)):
        return
    is_kept = has_past_form(text)
    message = f"The model's decision “{text[:80]}” reads as a remark, and was {'kept' if is_kept else 'left out'}."
    diagnostic = models.Diagnostic(code="model-contradicted", message=message, where=ground.where(span))
    ground.conflicts.append(Conflict(diagnostic, span.start, record, "text", record.text, drops_record=not is_kept))


def resolution_of(
    text: str, basis: models.ResolutionBasis, cue: str = "", clauses: Sequence[models.Clause] = ()
) -> models.Resolution:
    """A decision without its evidence. The grammar reads its kind, and that of each clause."""
    opening = opening_cue(f"{cue.rstrip(':')}:", emphasised=True)

    def classify(words: str, lead_in: str = "") -> dict[str, Any]:
        kind = clause_kind(lead_in, words, opening.verb if opening else "resolved")
        to = name_case(recommended_to(f"{cue} {lead_in} {words}") or "") if kind == "recommended" else None
        return {"kind": kind, "to": to or None}

    printed = zip(clauses, lead_ins_of(text, (clause.text for clause in clauses)), strict=True)
    classified = tuple(
        models.ResolutionClause(**dict(clause), **classify(clause.text, lead_in)) for clause, lead_in in printed
    )
    return models.Resolution(text=text, basis=basis, clauses=classified, **classify(text))
