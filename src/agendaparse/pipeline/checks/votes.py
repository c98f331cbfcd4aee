"""Checks of each vote against itself: counts against names, names across sides, and the outcome against the counts."""

from collections import Counter
from collections.abc import Iterable, Iterator

from agendaparse.grammar.debates.dissent import find_dissent
from agendaparse.grammar.debates.roll_calls import find_introduced_side
from agendaparse.grammar.debates.votes import Side, names_special_majority, outcome_by_majority
from agendaparse.grammar.names.parse import same_person
from agendaparse.grammar.names.spellings import names_agree
from agendaparse.models import Diagnostic, MinuteItem, Minutes, Motion, Vote, VoteSide
from agendaparse.models.minute_links import in_item

_SIDE_NAMES: dict[Side, str] = {"ayes": "for", "noes": "against", "abstentions": "abstaining"}


def check_votes(minutes: Minutes) -> Iterator[Diagnostic]:
    """Yield `vote-count-mismatch`, `voter-on-two-sides` and `vote-outcome-mismatch`, in printed order."""
    for index, item in enumerate(minutes.items):
        yield from in_item(index, _check_item(item, minutes))


def absent_voters(sets_of_minutes: Iterable[Minutes]) -> Iterator[Diagnostic]:
    """Yield `voter-not-present` for `check`, unless nobody was read as present."""
    for minutes in sets_of_minutes:
        present = [entry.person.name for entry in minutes.attendance if entry.status in ("present", "virtual")]
        votes = [motion.vote for item in minutes.items for motion in item.motions if motion.vote and present]
        sides = ((side, vote) for vote in votes for side in (vote.ayes, vote.noes, vote.abstentions))
        voters = {person.name: vote.where for side, vote in sides for person in side.people}
        if absent := [name for name in voters if not any(names_agree(name, other) for other in present)]:
            message = f"Named in a vote, but not listed as present: {', '.join(absent)}."
            yield Diagnostic(code="voter-not-present", message=message, where=voters[absent[0]])


def _check_item(item: MinuteItem, minutes: Minutes) -> Iterator[Diagnostic]:
    minute = f"Minute {item.number or item.title or '?'}"
    for motion in item.motions:
        if (vote := motion.vote) is None:
            continue
        for mismatch in _count_mismatches(vote, item, minute):
            if vote.ayes.people or not any(any(find_dissent(paragraph.text)) for paragraph in item.paragraphs):
                yield mismatch  # not if only those who asked are named
        yield from _voters_on_two_sides(vote, [attendee.person.name for attendee in minutes.attendance], minute)
        for mismatch in _outcome_mismatch(motion, vote, minute):
            texts = (paragraph.text for paragraph in item.paragraphs)
            if motion.outcome != "lost" or not any(map(names_special_majority, texts)):
                yield mismatch


def _sides(vote: Vote) -> dict[Side, VoteSide]:
    return {"ayes": vote.ayes, "noes": vote.noes, "abstentions": vote.abstentions}


def _count_mismatches(vote: Vote, item: MinuteItem, minute: str) -> Iterator[Diagnostic]:
    for name, side in _sides(vote).items():
        if side.count is None or len(side.people) == side.count:
            continue
        if side.people or _should_have_names(name, vote, item):
            message = f"{minute}: {side.count} are counted {_SIDE_NAMES[name]}, {len(side.people)} are named."
            yield Diagnostic(code="vote-count-mismatch", message=message, where=side.where or vote.where)


def _should_have_names(name: Side, vote: Vote, item: MinuteItem) -> bool:
    """Whether a side is announced as a list, or is the noes while all ayes are named. Many minutes name only noes."""
    if name == "noes" and vote.ayes.people and len(vote.ayes.people) == vote.ayes.count:
        return True
    announced = filter(None, (find_introduced_side(paragraph.text) for paragraph in item.paragraphs))
    return any((side.side, side.count) == (name, _sides(vote)[name].count) for side in announced)


def _voters_on_two_sides(vote: Vote, attending: Iterable[str], minute: str) -> Iterator[Diagnostic]:
    """Report a name on several sides, unless as many people of that name attend."""
    appearances = Counter(name for side in _sides(vote).values() for name in {person.name for person in side.people})
    for name, count in sorted(appearances.items()):
        if count > 1 and sum(same_person(name, other) is not None for other in attending) < count:
            message = f"{minute}: {name} is named on more than one side of a vote."
            yield Diagnostic(code="voter-on-two-sides", message=message, where=vote.where)


def _outcome_mismatch(motion: Motion, vote: Vote, minute: str) -> Iterator[Diagnostic]:
    counts = {
        name: len(side.people) if side.count is None else side.count
        for name, side in _sides(vote).items()
        if side.count is not None or side.people
    }
    if motion.outcome is not None and outcome_by_majority(counts) not in (None, motion.outcome):
        message = (
            f"{minute}: the outcome is '{motion.outcome}', but {counts['ayes']} voted for and {counts['noes']} against."
        )
        yield Diagnostic(code="vote-outcome-mismatch", message=message, where=vote.where)
