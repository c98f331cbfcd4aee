"""Which warnings remain after a pack is corrected."""

from collections import Counter
from collections.abc import Iterator, Mapping
from typing import Final

from agendaparse.models import AgendaPack, Diagnostic
from agendaparse.models.minute_links import MinutePosition, linked, position_of, relinked
from agendaparse.pipeline.checks.completeness import check_completeness
from agendaparse.pipeline.checks.coverage import FEW_WORDS, Coverage, RecordIndex
from agendaparse.pipeline.checks.minutes import check_minutes
from agendaparse.pipeline.checks.quality import sections_of

# The other checks compare the records with the text, which the user has read and overruled.
_CONTRADICTIONS: Final = {"vote-count-mismatch", "voter-on-two-sides", "vote-outcome-mismatch", "attendance-conflict"}


def remaining_diagnostics(
    parsed: AgendaPack, corrected: AgendaPack, moved: Mapping[MinutePosition, MinutePosition]
) -> list[Diagnostic]:
    """The diagnostics of a pack, without those that its corrections resolve, and with any that they cause.

    A warning may quote only the first of several lost records. If that one is supplied, it quotes the next.
    `moved` has the new position of each minute that is still there.
    """
    before = _from_records(parsed)
    after = _from_records(corrected)
    resolved = before.keys() - after.keys()
    kept = [
        diagnostic
        for diagnostic in relinked(parsed.diagnostics, moved)
        if _key_of(diagnostic, before) not in resolved and not _is_now_held(diagnostic, parsed, corrected)
    ]
    times = Counter((diagnostic.code, diagnostic.message) for diagnostic in kept)
    for index, diagnostic in enumerate(kept):  # a record may have been moved to another minute
        key = diagnostic.code, diagnostic.message
        if times[key] == 1 and key in after and (position := position_of(after[key])):
            kept[index] = linked(diagnostic, position)
    codes = _CONTRADICTIONS | {code for code, _ in resolved if code.endswith("-unclaimed")}
    caused = [diagnostic for key, diagnostic in after.items() if key not in before and diagnostic.code in codes]
    return [*kept, *caused, *_oversized_votes(parsed, corrected)]


def _oversized_votes(parsed: AgendaPack, corrected: AgendaPack) -> Iterator[Diagnostic]:
    """Report a corrected vote with more voters than were present, which is probably a slip in typing.

    A printed count is not compared, because the attendance may not have been read in full.
    """
    items = (item for minutes in parsed.minutes for item in minutes.items)
    printed = {motion.vote.counts for item in items for motion in item.motions if motion.vote}
    for minutes_index, minutes in enumerate(corrected.minutes):
        present = sum(entry.status in ("present", "virtual") for entry in minutes.attendance)
        for item_index, item in enumerate(minutes.items):
            for vote in (motion.vote for motion in item.motions if motion.vote):
                voted = sum(filter(None, vote.counts))
                if vote.counts not in printed and 0 < present < voted:
                    message = f"Minute {item.number or item.title or '?'}: {voted} voted, {present} listed as present."
                    diagnostic = Diagnostic(code="vote-count-mismatch", message=message, where=vote.where)
                    yield linked(diagnostic, (minutes_index, item_index))


def _from_records(pack: AgendaPack) -> dict[tuple[str, str], Diagnostic]:
    """The diagnostics that follow from the records alone, by code and message."""
    found = (*check_completeness(pack), *check_minutes(pack.minutes, pack.sections))
    return {(diagnostic.code, diagnostic.message): diagnostic for diagnostic in found}


def _key_of(diagnostic: Diagnostic, current: Mapping[tuple[str, str], Diagnostic]) -> tuple[str, str]:
    """The code and today's message of a diagnostic. A result that an earlier version stored may word it otherwise."""
    key = (diagnostic.code, diagnostic.message)
    if key in current or not diagnostic.where:
        return key
    place = (diagnostic.code, diagnostic.where, diagnostic.counts)
    return next((same for same, found in current.items() if (found.code, found.where, found.counts) == place), key)


def _is_now_held(diagnostic: Diagnostic, parsed: AgendaPack, corrected: AgendaPack) -> bool:
    """Whether a warning is about text in no record, and the corrections hold so much of it that little is left."""
    if diagnostic.code != "unclaimed-text" or diagnostic.severity == "info" or "words" not in diagnostic.counts:
        return False
    sections = [parsed.sections[index] for index in sections_of(diagnostic, parsed.sections)]
    lost = RecordIndex(parsed).lacks({block.text for section in sections for block in section.blocks})
    gained = sum(len(text.split()) for text in lost - RecordIndex(corrected).lacks(lost))
    left = Coverage(diagnostic.counts["words"], diagnostic.counts["unclaimed"] - gained)
    return gained > 0 and left.unclaimed < FEW_WORDS and not left.is_low(sections[0].kind)
