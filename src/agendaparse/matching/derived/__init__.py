"""Renew the values that follow from other values. Parsing, upgrading and correcting all call `with_derived_values`."""

from agendaparse.matching.deferrals import reads_as_deferred
from agendaparse.matching.derived.clauses import with_one_wording
from agendaparse.matching.derived.history import History
from agendaparse.matching.substantive import has_repeated_wording, source_of_wording
from agendaparse.models import AgendaPack, MinuteItem, Minutes, Motion, Report, Resolution
from agendaparse.models.common import by_page

__all__ = ["History", "with_derived_values"]


def with_derived_values(pack: AgendaPack, history: History) -> AgendaPack:
    """Return a pack whose derived values agree with the rest. A value that a correction has set is left as it is.

    These are the clauses of a text, the wording of a substantive motion that is not printed again, that of a
    decision which only repeats its motion, and whether an item was deferred.

    Args:
        pack: The pack, which may have been corrected.
        history: Its records as they were. It is empty for a pack that has just been parsed.
    """
    minutes = tuple(_in_minutes(paper, history.at("minutes", index)) for index, paper in enumerate(pack.minutes))
    reports = tuple(_in_report(paper, history.at("reports", index)) for index, paper in enumerate(pack.reports))
    return _changed(pack, minutes=minutes, reports=reports)


def _in_report(report: Report, history: History) -> Report:
    recommendations = tuple(
        with_one_wording(recommendation, history.at("recommendations", index))
        for index, recommendation in enumerate(report.recommendations)
    )
    return _changed(report, recommendations=recommendations)


def _in_minutes(minutes: Minutes, history: History) -> Minutes:
    items = tuple(_in_item(item, history.at("items", index)) for index, item in enumerate(minutes.items))
    return _changed(minutes, items=items)


def _in_item(item: MinuteItem, history: History) -> MinuteItem:
    """Each step reads what the one before has renewed."""
    histories = [history.at("resolutions", index) for index in range(len(item.resolutions))]
    item = _changed(item, resolutions=tuple(map(with_one_wording, item.resolutions, histories, strict=False)))
    item = _changed(item, motions=tuple(_worded(item, index, history) for index in range(len(item.motions))))
    item = _changed(item, resolutions=tuple(_as_moved(item, index, history) for index in range(len(item.resolutions))))
    return _changed(item, deferred=_is_deferred(item, history.earlier(MinuteItem)))


def _changed[R: (AgendaPack, Minutes, MinuteItem, Report)](record: R, **values: object) -> R:
    is_same = all(getattr(record, name) == value for name, value in values.items())
    return record if is_same else record.model_copy(update=values)


def _worded(item: MinuteItem, index: int, history: History) -> Motion:
    """Give a substantive motion without words of its own those of its source, and cite where they are printed.

    The movers stay on the original motion, so that nobody's motion counts twice.
    """
    motion = item.motions[index]
    if motion.kind != "substantive" or _has_own_wording(motion, index, history):
        return motion
    source = source_of_wording(item, index) or _unlinked_source(item, index, history)
    if source is None or motion.text:
        return motion.model_copy(update={"text": source.text if source else None})
    where = sorted(by_page(motion.where, source.where), key=lambda place: place.page or 0)
    return motion.model_copy(update={"text": source.text, "where": tuple(where)})


def _unlinked_source(item: MinuteItem, index: int, history: History) -> Resolution | None:
    """The decision that worded a motion until that was corrected to not carried. What was moved is still the same."""
    minute, earlier = history.earlier(MinuteItem), history.at("motions", index).earlier(Motion)
    if minute is None or earlier is None or item.motions[index].outcome == "carried":
        return None
    source = source_of_wording(minute, minute.motions.index(earlier))
    for position, decision in enumerate(item.resolutions):
        if source is not None and history.at("resolutions", position).earlier(Resolution) is source:
            return decision
    return None


def _has_own_wording(motion: Motion, index: int, history: History) -> bool:
    """Whether the text of a motion is printed for it, or was typed or emptied by the user."""
    minute, earlier = history.earlier(MinuteItem), history.at("motions", index).earlier(Motion)
    if minute is None or earlier is None:
        return bool(motion.text)
    if motion.text != earlier.text:
        return True
    return bool(motion.text) and not has_repeated_wording(minute, minute.motions.index(earlier))


def _as_moved(item: MinuteItem, index: int, history: History) -> Resolution:
    """Give a decision that only repeats its motion the motion's new words."""
    decision, own_history = item.resolutions[index], history.at("resolutions", index)
    earlier = own_history.earlier(Resolution)
    if decision.basis != "motion" or decision.motion_index is None or not earlier or earlier.text != decision.text:
        return decision
    text = item.motions[decision.motion_index].text
    motion = history.at("motions", decision.motion_index).earlier(Motion)
    if not text or motion is None or motion.text == text:
        return decision
    return with_one_wording(decision.model_copy(update={"text": text}), own_history)


def _is_deferred(item: MinuteItem, earlier: MinuteItem | None) -> bool | None:
    """What a minute reads as. A stored value stays until that changes, because the user may have corrected it."""
    if earlier is None:
        return reads_as_deferred(item) if item.deferred is None else item.deferred
    if item == earlier or item.deferred != earlier.deferred:
        return item.deferred
    is_deferred = reads_as_deferred(item)
    return item.deferred if is_deferred == reads_as_deferred(earlier) else is_deferred
