"""Ground the attendance and the items of minutes."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from itertools import pairwise
from typing import Any, Generic, Literal, NamedTuple, TypeVar, cast, get_args

from agendaparse import models
from agendaparse.grammar.applications.outcomes import read_outcome
from agendaparse.grammar.attendance.labels import LABEL_WORDS, attendance_label
from agendaparse.grammar.capitals import name_case
from agendaparse.grammar.debates.clauses import split_clauses
from agendaparse.grammar.debates.decision_kinds import decision_kind, recommended_to
from agendaparse.grammar.debates.decision_sentences import is_remark
from agendaparse.grammar.debates.decisions import find_cues, opening_cue
from agendaparse.grammar.debates.paragraph_kinds import is_operative
from agendaparse.grammar.debates.predicates import has_past_form
from agendaparse.grammar.debates.vote_words import reworded
from agendaparse.grammar.debates.votes import VoteText, outcome_of, parse_vote
from agendaparse.grammar.names.parse import parse_role
from agendaparse.grammar.numbers.labels import BULLET
from agendaparse.grammar.sentences import sentences
from agendaparse.model_reader import answer
from agendaparse.model_reader.ground import values
from agendaparse.model_reader.ground.interests import ground_declarations
from agendaparse.model_reader.ground.values import Grounder
from agendaparse.model_reader.text import Position, Span

ItemField = Literal["declarations", "motions", "resolutions", "narrative_decisions", "actions", "applications"]
ABSENT = ("apologies", "absent")

R = TypeVar("R", bound=models.Record)


class Placed(NamedTuple, Generic[R]):
    """A record, with the first and last position of the text that it was cut from."""

    record: R
    start: Position
    end: Position

    def overlaps(self, other: Placed[Any]) -> bool:
        """Whether two records share some text."""
        return self.start < other.end and other.start < self.end

    def changed(self, **fields: object) -> Placed[R]:
        """A copy whose record has other values."""
        return Placed(self.record.model_copy(update=fields), self.start, self.end)


@dataclass(frozen=True, slots=True)
class ItemDraft:
    """A minute as the model read it.

    Attributes:
        heading: The minute with only its number, title and level; None for the rest of an earlier minute.
        start: The start of its heading.
        end: The end of its heading.
        records: Its records, for each field that the answer speaks of.
    """

    heading: models.MinuteItem | None
    start: Position
    end: Position
    records: dict[ItemField, list[Placed[Any]]] = field(default_factory=dict)


def minute_at(drafts: Sequence[ItemDraft], position: Position) -> int:
    """The index of the minute in which a position is. What precedes all headings goes to the first."""
    return max(0, bisect_right(drafts, position, key=lambda draft: draft.start) - 1)


def ground_attendance(lists: Sequence[answer.AttendanceList], ground: Grounder) -> Iterator[models.Attendance]:
    """Yield each attendee whose name is printed. A list of those who came may have no label, but absence is stated."""
    for group in lists:
        status, label = ground.choice(group.status, group.status_words, _status_reader(group.status))
        status = status or (None if group.status in ABSENT else group.status)
        for attendee in group.people or ():
            person, name = ground.person(attendee.name)
            if person is None:
                continue
            if status is None:
                ground.unread += 1
                continue
            role, role_words = ground.choice(attendee.role, attendee.role_words, read_chair_role)
            position, position_words = ground.value(attendee.position, values.title)
            absent, absent_name = ground.person(attendee.substitute_for)
            where = ground.where(name, label, role_words, position_words, absent_name)
            yield models.Attendance(
                person=person, status=status, role=role, position=position, substituting_for=absent, where=where
            )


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
        number, number_words = ground.value(item.number, values.number)
        title, title_words = ground.value(item.title, values.title)
        records = _records(item, ground)
        if spans := [span for span in (number_words, title_words) if span]:
            where = ground.where(*spans)
            heading = models.MinuteItem(number=number, title=title, level=1 if item.sub_item else 0, where=where)
            yield ItemDraft(heading, min(span.start for span in spans), max(span.end for span in spans), records)
        elif starts := [placed.start for found in records.values() for placed in found]:
            # If the heading was not found, its records must not go to the minute before.
            heading_lost = models.MinuteItem() if item.number or item.title else None
            yield ItemDraft(heading_lost, min(starts), min(starts), records)


def join_windows(windows: Sequence[Sequence[ItemDraft]]) -> list[ItemDraft]:
    """Join the minutes of overlapping windows.

    From its first record on, a later window is preferred, because it shows how what starts in the overlap ends.
    """
    joined: list[ItemDraft] = []
    for index, drafts in enumerate(windows):
        until = min((draft.start.entry for later in windows[index + 1 :] for draft in later), default=None)
        covered = max(
            (placed.end for draft in joined for found in draft.records.values() for placed in found), default=None
        )
        for draft in drafts:
            if until is not None and draft.start.entry >= until:
                continue
            records = {
                name: [placed for placed in found if _is_between(placed, None if draft.heading else covered, until)]
                for name, found in draft.records.items()
            }
            if draft.heading is None and joined:
                earlier = joined[-1].records
                records = {name: [*earlier.get(name, ()), *records.get(name, ())] for name in earlier | records}
                joined[-1] = replace(joined[-1], records=records)
            else:
                joined.append(replace(draft, records=records))
    once = {draft.start: draft for draft in reversed(joined)}  # of two minutes at one heading, the first
    return [once[start] for start in sorted(once)]


def _is_between(placed: Placed[Any], covered: Position | None, until: int | None) -> bool:
    return (covered is None or placed.start >= covered) and (until is None or placed.start.entry < until)


def _records(item: answer.MinuteItem, ground: Grounder) -> dict[ItemField, list[Placed[Any]]]:
    readers: dict[ItemField, Callable[[Any, Grounder], Placed[Any] | None]] = {
        "motions": _motion,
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
    if item.declarations is not None:
        declared = ground_declarations(item.declarations, ground)
        found["declarations"] = [_placed(record, ground, *spans) for record, spans in declared]
    return {name: list(dict.fromkeys(filter(None, placed))) for name, placed in found.items()}


def _placed(record: models.Record, ground: Grounder, *spans: Span | None) -> Placed[Any] | None:
    """Cite a record. One for which no pointer was found is dropped."""
    found = [span for span in spans if span is not None]
    if not found:
        return None
    cited = record.model_copy(update={"where": ground.where(*found)})
    return Placed(cited, min(span.start for span in found), max(span.end for span in found))


def _action(action: answer.Action, ground: Grounder) -> Placed[Any] | None:
    text = ground.span(action.text)
    owner, owner_words = ground.value(action.owner, values.title)
    return _placed(models.Action(text=text.text, owner=owner), ground, text, owner_words) if text else None


def ground_application(application: answer.Application, ground: Grounder) -> Placed[Any] | None:
    """An application, if its reference or its site is printed."""
    reference, reference_words = ground.value(application.reference, values.title)
    site, site_words = ground.value(application.site, values.title)
    proposal = ground.span(application.proposal)
    outcome, decision = ground.choice(application.outcome, application.outcome_words, read_outcome)
    if reference is None and site is None:
        return None
    record = models.Application(
        reference=reference,
        site=site,
        proposal=proposal.text if proposal else None,
        outcome=outcome,
        outcome_raw=decision.text if decision else None,
    )
    return _placed(record, ground, reference_words, site_words, proposal, decision)


def _motion(motion: answer.Motion, ground: Grounder) -> Placed[Any] | None:
    text = ground.span(motion.text)
    proposer, proposer_name = ground.person(motion.mover)
    seconder, seconder_name = ground.person(motion.seconder)
    outcome, declared = ground.choice(
        motion.outcome, motion.outcome_words, lambda words: outcome_of(reworded(words).text)
    )
    vote, counted = _vote(motion, ground)
    record = models.Motion(
        kind=motion.kind or "original",
        text=text.text if text else None,
        proposer=proposer,
        seconder=seconder,
        outcome=outcome,
        vote=vote,
    )
    return _placed(record, ground, text, proposer_name, seconder_name, declared, *counted)


def _vote(motion: answer.Motion, ground: Grounder) -> tuple[models.Vote | None, list[Span]]:
    unanimous = ground.span(motion.unanimous_words)
    if unanimous is not None and not (parse_vote(f"carried {unanimous.text}") or VoteText()).unanimous:
        unanimous = None
    sides = {}
    spans = [unanimous] if unanimous else []
    for name, side in (("ayes", motion.ayes), ("noes", motion.noes), ("abstentions", motion.abstentions)):
        if side is not None:
            count, figure = ground.value(side.count, values.count)
            voters = [ground.person(pointer) for pointer in side.names or ()]
            found = [span for span in (figure, *(span for _, span in voters)) if span is not None]
            people = tuple(person for person, _ in voters if person is not None)
            sides[name] = models.VoteSide(count=count, people=people, where=ground.where(*found))
            spans += found
    return models.Vote(**sides, unanimous=unanimous is not None, where=ground.where(*spans)) if spans else None, spans


def _resolution(resolution: answer.Resolution, ground: Grounder) -> Placed[Any] | None:
    cue = ground.span(resolution.cue)
    span = ground.span(resolution.text)
    if cue is None or span is None or (not _is_set_apart(cue) and _rejects_remark(span, ground, cue)):
        return None
    record = resolution_of(span.text, "cue", cue.text, clauses_in(span, ground))
    start = cue.start if cue.end.entry + 1 == span.start.entry else span.start  # a column's header is further up
    return Placed(record, start, span.end).changed(where=ground.where(span, cue))


def _narrative_decision(pointer: str, ground: Grounder) -> Placed[Any] | None:
    if (span := ground.span(pointer)) is None or _rejects_remark(span, ground):
        return None
    return _placed(resolution_of(span.text, "narrative", clauses=clauses_in(span, ground)), ground, span)


def _is_set_apart(cue: Span) -> bool:
    """Whether some words are printed as a label is: in capitals, before a colon or dash, or at the end of a block."""
    entry, _, end = cue.fragments[-1]
    return cue.text.isupper() or cue.text.endswith(":") or entry.text[end:].lstrip()[:1] in ("", ":", "-", "–")


def _rejects_remark(span: Span, ground: Grounder, cue: Span | None = None) -> bool:
    """Report a decision whose sentences only say what somebody said, asked or thought.

    Discussion is also what follows a supposed `cue` in running text without any verb of deciding.

    Returns:
        Whether to leave it out. One with such a verb is kept, because the grammar may have misjudged it.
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
        return False
    is_kept = has_past_form(text)
    message = f"The model's decision “{text[:80]}” reads as a remark, and was {'kept' if is_kept else 'left out'}."
    ground.report_conflict(message, span)
    return not is_kept


def resolution_of(
    text: str, basis: models.ResolutionBasis, cue: str = "", clauses: Sequence[models.Clause] = ()
) -> models.Resolution:
    """A decision without its evidence. The grammar reads its kind, and that of each clause."""
    opening = opening_cue(f"{cue.rstrip(':')}:", emphasised=True)

    def classify(words: str) -> dict[str, Any]:
        kind = decision_kind(words, opening.verb if opening else "resolved")
        to = name_case(recommended_to(f"{cue} {words}") or "") if kind == "recommended" else None
        return {"kind": kind, "to": to or None}

    classified = tuple(models.ResolutionClause(**dict(clause), **classify(clause.text)) for clause in clauses)
    return models.Resolution(text=text, basis=basis, clauses=classified, **classify(text))


def clauses_in(span: Span, ground: Grounder) -> list[models.Clause]:
    """The clauses of a text: its outermost lettered or numbered items, else labels inside it, else its bullets."""
    blocks = [fragment.entry.block if fragment.start == 0 else None for fragment in span.fragments]
    labelled = [(index, block) for index, block in enumerate(blocks) if block and block.numeral and not block.bullet]
    if not labelled and not split_clauses(span.text):
        labelled = [(index, block) for index, block in enumerate(blocks) if block and block.bullet]
    outermost = min((block.level for _, block in labelled), default=0)
    starts = [(index, block) for index, block in labelled if block.level == outermost]
    if len(starts) < 2:
        return [
            models.Clause(label=clause.label, text=clause.text, where=ground.where(span))
            for clause in split_clauses(span.text)
        ]
    clauses = []
    for (first, block), (end, _) in pairwise([*starts, (len(blocks), starts[0][1])]):
        part = Span(span.fragments[first:end])
        text = part.text.removeprefix(block.label or "").strip()
        clauses.append(
            models.Clause(label=BULLET if block.bullet else block.numeral or "", text=text, where=ground.where(part))
        )
    return clauses
