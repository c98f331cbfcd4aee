"""The blocks that show decisions, recommendations, motions and votes, in any view."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import takewhile

from agendaparse.display.printed_lines import (
    MAX_GIST_CHARS,
    first_new_line,
    gist,
    printed_lines,
    split_lines,
    starts_in,
)
from agendaparse.display.view import Content, DisplayPart, Entry, Line, Outline, OutlineLine, Tally, shortened
from agendaparse.display.wording import cited_range, counted, decision_label, joined
from agendaparse.models import Motion, Recommendation, Resolution, Vote
from agendaparse.models.context.paper_text import LineStart
from agendaparse.models.context.parents import ParentMotion, minute_of, origin_of

MOTION_KINDS = {
    "original": "Motion",
    "amendment": "Amendment",
    "substantive": "Substantive motion",
    "procedural": "Procedural motion",
}
NO_WORDING = "its wording was not read"
WORDING_SOURCES = {"original": "as first moved", "decision": "worded as in the decision"}
MIN_SHARED_CHARS = MAX_GIST_CHARS // 2  # a shorter common opening leaves room in one line for what differs
CONTEXT_WORDS = 4  # shown before the first word that differs


def decision_outline(decision: Resolution, shown: int | None = None) -> Outline:
    """A decision in its printed lines, of which a notebook folds those beyond `shown`."""
    cue = _addressed(decision_label(decision.kind, decision.basis), decision.to)
    return Outline(printed_lines(decision, decision.text, _clauses(decision)), cue, shown, "decided")


def recommendation_outline(recommendation: Recommendation, shown: int | None = None) -> Outline:
    """A recommendation with its lead-in, in its printed lines."""
    cue = _addressed("Recommendation", recommendation.to)
    text = recommendation.full_text
    lead_in_chars = len(text) - len(recommendation.text)
    starts = starts_in(recommendation, recommendation.text)
    if starts or not recommendation.text[:1].islower():  # otherwise it ends the sentence of the lead-in
        starts = (LineStart(0), *starts)
    shifted = [start._replace(offset=start.offset + lead_in_chars) for start in starts]
    return Outline(split_lines(text, _clauses(recommendation), shifted), cue, shown, "proposed")


def _addressed(cue: str, body: str | None) -> str:
    return f"{cue} to {body}" if body else cue


def _clauses(record: Resolution | Recommendation) -> list[tuple[str, str]]:
    return [(clause.label, clause.text) for clause in record.clauses]


def tally_of(motion: Motion, *, with_names: bool = True) -> Tally | None:
    """The outcome and the votes of a motion; None if it has neither."""
    if motion.vote is None:
        return Tally(motion.outcome) if motion.outcome else None
    tally = vote_tally(motion.vote, motion.outcome)
    return tally if with_names else tally._replace(names=((), (), ()))


def vote_tally(vote: Vote, outcome: str | None) -> Tally:
    """The result of a vote, with the names on each side."""
    names = [[person.name for person in side.people] for side in (vote.ayes, vote.noes, vote.abstentions)]
    return Tally(outcome, *vote.counts, vote.unanimous, names)


def motion_lines(motion: Motion) -> list[OutlineLine]:
    """The printed lines of a motion or, if it has no wording of its own, of the decision that records it."""
    return _question_lines(motion, motion.text)


def _question_lines(record: Motion | Vote, text: str | None) -> list[OutlineLine]:
    wording = text or minute_of(record).wording
    return printed_lines(record, wording) if wording else []


def motion_gist(motion: Motion, debate: Sequence[Motion], lines: Sequence[OutlineLine] = ()) -> str:
    """The wording of a motion in one line; nothing if it was not read. An amendment gives what it changes.

    `debate` has the motions of its minute. `lines` takes the place of its printed lines, if its pack is not at hand.
    """
    lines = lines or motion_lines(motion)
    reprinted = _text_to_amend(motion, debate)
    first_new = first_new_line(lines, reprinted)
    if motion.struck and first_new is None:
        return shortened(f"Strikes out: {' … '.join(motion.struck)}", MAX_GIST_CHARS)
    new_text = " ".join(line.full_text for line in lines[first_new:])
    if difference := _from_difference(new_text, _rivals(motion, debate)):
        return f"… {shortened(difference, MAX_GIST_CHARS)}"
    return gist(lines, reprinted)


def _rivals(motion: Motion, debate: Sequence[Motion]) -> Sequence[str]:
    """The wordings to tell an amendment from. If it was carried, later ones may reprint it, and do not count."""
    if motion.kind != "amendment":
        return ()
    if motion.outcome == "carried":
        return [_text_to_amend(motion, debate)]
    return [other.text for other in debate if other.text and other.kind in ("original", "amendment")]


def _from_difference(text: str, others: Iterable[str]) -> str:
    """A text from just before it departs from others that have its long opening; nothing if none has that."""
    if len(text) <= MAX_GIST_CHARS:
        return ""
    opening = text[:MIN_SHARED_CHARS]
    alike = (other[other.index(opening) :] for other in others if opening in other and text not in other)
    words = text.split()
    shared = max((_shared_words(words, other.split()) for other in alike), default=0)
    return " ".join(words[shared - CONTEXT_WORDS :]) if shared > CONTEXT_WORDS else ""


def _shared_words(first: Sequence[str], second: Sequence[str]) -> int:
    """How many words two texts have in common at their start."""
    differences = (index for index, (word, other) in enumerate(zip(first, second, strict=False)) if word != other)
    return next(differences, min(len(first), len(second)))


def _text_to_amend(motion: Motion, debate: Sequence[Motion]) -> str:
    """For an amendment, the motion as it was moved and as it then stood."""
    if motion.kind != "amendment":
        return ""
    original = amended = None
    for earlier in takewhile(lambda other: other is not motion, debate):
        if earlier.kind == "original":
            original, amended = earlier.text, None
        elif earlier.kind == "amendment" and earlier.outcome == "carried":
            amended = earlier.text
    return " ".join(filter(None, (original, amended)))


def _wording(motion: Motion, debate: Sequence[Motion], shown: int | None) -> Iterator[Content]:
    """The lines of a motion. If only some are shown, those of an amendment start at its first change."""
    lines = motion_lines(motion)
    first = first_new_line(lines, _text_to_amend(motion, debate)) if shown else None
    if first:
        yield DisplayPart(f"{counted(first, 'line')} as in the motion", [Outline(lines[:first])]).folded()
    yield Outline(lines[first:], shown=shown)
    if motion.struck:
        struck = Outline([OutlineLine(text) for text in motion.struck])
        yield DisplayPart(f"Struck out ({counted(len(motion.struck), 'passage')})", [struck], is_folded=bool(shown))


def motion_entry(
    motion: Motion, debate: Sequence[Motion], shown: int | None = None, *, with_wording: bool = True
) -> Entry:
    """A motion with its movers, its wording and its result, which unfolds to the voters.

    Without `shown` the wording is whole, and may fill a screen, so the result comes first.
    """
    movers = (("moved by", motion.proposer), ("seconded by", motion.seconder))
    moved = ", ".join(f"{verb} {person}" for verb, person in movers if person)
    wording = list(_wording(motion, debate, shown)) if with_wording else []
    body = [*wording, _result(motion)] if shown else [_result(motion), *wording]
    detail = joined((moved, with_wording and _source_of_wording(motion)))
    return _entry(motion)._replace(body=body, detail=detail, note=_pages(motion))


def _pages(motion: Motion) -> str:
    """The pages from a motion to its vote."""
    of_vote = motion.vote.where if motion.vote else ()
    if of_vote and motion.kind == "substantive":  # its own evidence may start at the original, which has its wording
        return cited_range(of_vote)
    return cited_range((*motion.where, *of_vote))


def vote_entry(vote: Vote, shown: int | None = None) -> Entry:
    """A vote, above the wording of its motion if that is known."""
    motion = origin_of(vote).motion or ParentMotion()
    lines = _question_lines(vote, motion.text)
    body: list[Content] = [vote_tally(vote, motion.outcome), Outline(lines, shown=shown)]
    return Entry(MOTION_KINDS.get(motion.kind or "", "Vote"), body, note=cited_range(vote.where))


def brief_motion_entry(motion: Motion, debate: Sequence[Motion], *, with_wording: bool) -> Entry:
    """A motion with its movers and its result on one line, and the start of its wording below."""
    source = (with_wording or motion.kind == "substantive") and _source_of_wording(motion)
    seconded = motion.seconder and f"seconded by {motion.seconder}"
    detail = joined((", ".join(map(str, filter(None, (motion.proposer, seconded)))), source))
    body = [Line(motion_gist(motion, debate))] if with_wording else []
    return _entry(motion)._replace(body=body, detail=detail, note=_result(motion))


def _entry(motion: Motion) -> Entry:
    return Entry(MOTION_KINDS[motion.kind], style="nested" if motion.kind in ("amendment", "procedural") else "")


def _result(motion: Motion) -> Tally | None:
    """The tally, which says so if no outcome was read. A motion that is put again later needs none."""
    return tally_of(motion) or (None if minute_of(motion).is_put_again else Tally(None))


def _source_of_wording(motion: Motion) -> str | None:
    """Where the wording of a motion is from, if it is not printed with the motion."""
    if source := minute_of(motion).worded_as:
        return WORDING_SOURCES[source]
    return None if motion.text else NO_WORDING
