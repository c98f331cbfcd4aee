"""Complete from the rules a decision or motion whose text ends only because its request did.

The next answer should give the rest, but may not: those that were stored before version 0.20 were not asked to.
"""

from collections.abc import Collection, Sequence
from dataclasses import replace
from typing import Any

from agendaparse.model_reader.ground.minutes import ItemDraft, ItemField
from agendaparse.model_reader.ground.placed import Placed, wording_in
from agendaparse.model_reader.merge.placement import PlacedMinute
from agendaparse.model_reader.text import NumberedText
from agendaparse.models import Motion

_RULES_FIELDS: dict[ItemField, ItemField] = {
    "resolutions": "resolutions",
    "narrative_decisions": "resolutions",
    "motions": "motions",
}


def with_whole_texts(
    drafts: Sequence[ItemDraft], rules: Sequence[PlacedMinute], cuts: Collection[int], text: NumberedText
) -> list[ItemDraft]:
    """Give each record whose text ends in the last entry of a request the rules' text, if that goes on."""

    def whole(name: ItemField, ours: Placed[Any]) -> Placed[Any]:
        if not (cuts and name in _RULES_FIELDS and ours.record.text):
            return ours
        last_entry = text.entry_at(wording_in(text, ours)[-1]).number
        if last_entry not in cuts:
            return ours
        for theirs in (placed for minute in rules for placed in minute.placed(_RULES_FIELDS[name])):
            if theirs.record.text and theirs.overlaps(ours) and theirs.end.entry > last_entry:
                return ours.changed(text=theirs.record.text) if isinstance(ours.record, Motion) else theirs
        return ours

    return [
        replace(draft, records={name: [whole(name, ours) for ours in found] for name, found in draft.records.items()})
        for draft in drafts
    ]
