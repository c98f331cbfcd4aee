"""Find the rules' records in minutes that the page supports, and that an answer does not have.

One rule serves every kind of record. A record of the model's stands for those of the rules that share its words. If
there are none, it stands for at most one: the first in the same block, or else on the same subject. So an answer that
lists two of five applications leaves the other three, even if it also lists one that the rules missed.
"""

from collections.abc import Sequence
from typing import Any

from agendaparse import models
from agendaparse.grammar.debates.pairing import repeats, restates
from agendaparse.model_reader.ground.minutes import ItemDraft, ItemField, minute_at
from agendaparse.model_reader.ground.placed import Placed
from agendaparse.model_reader.merge.interests import has_same_declarer
from agendaparse.model_reader.merge.motions import is_other_motion
from agendaparse.model_reader.merge.placement import PlacedMinute
from agendaparse.model_reader.merge.records import has_other_reference, letters_of
from agendaparse.models.overlap import may_overlap
from agendaparse.utils.grouping import group_pairs

_LISTED_AGAIN = (models.Action, models.Application)  # in another minute, such as a closing list of actions


def omitted_records(drafts: Sequence[ItemDraft], rules: Sequence[PlacedMinute]) -> list[tuple[ItemField, Placed[Any]]]:
    """Return the omitted records, each with the name of its field."""
    supported = group_pairs(pair for minute in rules for pair in minute.records if _is_supported(pair[1]))
    return [(name, placed) for name, theirs in supported.items() for placed in _omitted(name, drafts, theirs)]


def _is_supported(found: Placed[Any]) -> bool:
    """Whether a record rests on a cue, a column, a reference or a site with its proposal, and not on a sentence."""
    record = found.record
    if isinstance(record, models.Application):
        return bool(record.reference or (record.site and record.proposal))
    if isinstance(record, models.Motion):
        return found.start < found.end
    return getattr(record, "basis", "cue") == "cue"


def _omitted(name: ItemField, drafts: Sequence[ItemDraft], rules: Sequence[Placed[Any]]) -> list[Placed[Any]]:
    names: tuple[ItemField, ...] = (name, "narrative_decisions") if name == "resolutions" else (name,)
    answered = [placed for draft in drafts for role in names for placed in draft.records.get(role, ())]
    free = [theirs for theirs in rules if not any(_shares_words(ours, theirs) for ours in answered)]
    for ours in answered:
        if any(_shares_words(ours, theirs) for theirs in rules):
            continue
        candidates = [theirs for theirs in free if not _is_distinct(ours.record, theirs.record)]
        same = [theirs for theirs in candidates if _shares_block(ours, theirs)]
        same += (theirs for theirs in candidates if _is_quoted_elsewhere(ours, theirs, drafts))
        if same:
            free.remove(same[0])
    return free


def _shares_words(ours: Placed[Any], rules: Placed[Any]) -> bool:
    return rules.start < rules.end and ours.overlaps(rules) and not _is_distinct(ours.record, rules.record)


def _is_distinct(ours: Any, rules: Any) -> bool:
    """Whether two records of one kind are of different people or applications, wherever they are printed."""
    if isinstance(ours, models.Declaration):
        return ours.person is not None and not has_same_declarer(ours, rules)
    if not (isinstance(ours, models.Application) and has_other_reference(ours, rules)):
        return False
    return rules.reference not in (ours.proposal or "")  # else it is that of an earlier permission


def _shares_block(ours: Placed[Any], rules: Placed[Any]) -> bool:
    """Whether two records are read from the same block, or cite the same line of a page."""
    if rules.start < rules.end and ours.start.entry <= rules.end.entry and rules.start.entry <= ours.end.entry:
        return True
    boxed = [[citation for citation in placed.record.where if citation.bbox] for placed in (ours, rules)]
    return all(boxed) and may_overlap(boxed[0], boxed[1])


def _is_quoted_elsewhere(ours: Placed[Any], rules: Placed[Any], drafts: Sequence[ItemDraft]) -> bool:
    """Whether the minutes give one record twice, and each reader quotes it from another place."""
    is_same_minute = minute_at(drafts, ours.start) == minute_at(drafts, rules.start)
    return (is_same_minute or isinstance(ours.record, _LISTED_AGAIN)) and _has_same_subject(ours.record, rules.record)


def _has_same_subject(ours: Any, rules: Any) -> bool:
    if isinstance(ours, models.Declaration):
        return has_same_declarer(ours, rules)
    if isinstance(ours, models.Application):
        return _is_same_case(ours, rules)
    if isinstance(ours, models.Motion):
        return not is_other_motion(ours, rules)
    return restates(ours.text, rules.text)


def _is_same_case(ours: models.Application, rules: models.Application) -> bool:
    """Whether two applications, whose references do not differ, are one. A site may have several."""
    if ours.reference and rules.reference:
        return True
    if ours.proposal and rules.proposal and not repeats(*sorted((ours.proposal, rules.proposal), key=len)):
        return False
    return ours.site is not None and letters_of(ours.site) == letters_of(rules.site)
