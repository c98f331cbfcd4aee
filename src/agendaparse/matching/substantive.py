"""Find the wording of a substantive motion that the minutes do not print again when it is put to the vote."""

from agendaparse.grammar.debates.pairing import are_unrelated
from agendaparse.grammar.debates.questions import says_amended
from agendaparse.grammar.numbers.sums import have_other_sums
from agendaparse.grammar.text import folded_words, letters_of
from agendaparse.models import MinuteItem, Motion, Resolution
from agendaparse.models.context.debates import printed_decisions
from agendaparse.models.context.parents import WordingSource


def source_of_wording(item: MinuteItem, index: int) -> Motion | Resolution | None:
    """The record that words a substantive motion: the original if that is unamended, or else the motion's decision."""
    if item.motions[index].kind != "substantive":
        return None
    original, decision = _unamended_original(item, index), own_decision(item, index)
    if original is None or (decision is not None and have_other_sums(original.text or "", decision.text)):
        return decision
    return original


def _unamended_original(item: MinuteItem, index: int) -> Motion | None:
    """The undecided motion above, if all its amendments failed. One without an outcome may have been accepted."""
    for motion in reversed(item.motions[:index]):
        has_failed = motion.kind == "amendment" and motion.outcome in ("lost", "withdrawn")
        if not has_failed and motion.kind != "procedural":
            is_open = motion.kind == "original" and motion.text and motion.outcome is None
            return motion if is_open and not _may_have_changed(item) else None
    return None


def _may_have_changed(item: MinuteItem) -> bool:
    """Whether something other than the original motion may have been put, although no amendment was carried.

    A change that the mover accepts may not be listed. And if nobody moved "the amendment" that was lost, it may be
    the motion itself, which would have changed what officers recommend.
    """
    printed = " ".join(paragraph.text for paragraph in item.paragraphs)
    for motion in item.motions:  # a wording may cite an Act "as amended"
        printed = printed.replace(motion.text or "", "")
    if says_amended(printed):
        return True
    amendments = [motion for motion in item.motions if motion.kind == "amendment"]
    if not amendments:
        return "amendment" in folded_words(printed)
    return "recommend" in printed.lower() and not any(motion.text or motion.proposer for motion in amendments)


def own_decision(item: MinuteItem, index: int) -> Resolution | None:
    """The printed decision that records a motion, unless it has no word of the debate.

    A stored result from before 0.21 may link a motion to a passing decision beside its vote: "It was agreed that the
    meeting continue beyond 10 pm".
    """
    debated = " ".join(motion.text or "" for motion in item.motions[:index])
    for decision in printed_decisions(item, index):
        if not are_unrelated(debated, decision.text):
            return decision
    return None


def wording_source(item: MinuteItem, index: int) -> tuple[WordingSource | None, str | None]:
    """The record that is worded as a substantive motion is, or that words it if it has no text, and its wording."""
    text = item.motions[index].text
    original = next((motion for motion in reversed(item.motions[:index]) if motion.kind == "original"), None)
    if original and _is_same_wording(text, original.text):
        return "original", original.text
    decision = own_decision(item, index)
    if decision and (not text or _is_same_wording(text, decision.text)):
        return "decision", decision.text
    return None, None


def has_repeated_wording(item: MinuteItem, index: int) -> bool:
    """Whether a motion's text only repeats that of its original or of its printed decision."""
    source = source_of_wording(item, index)
    return source is not None and source.text == item.motions[index].text


def _is_same_wording(first: str | None, second: str | None) -> bool:
    """Whether two texts differ at most in case, spaces and punctuation."""
    return bool(first and second and letters_of(first) == letters_of(second))
