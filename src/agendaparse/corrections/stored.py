"""Put the corrections of a stored result into its running text. Before 0.25, they changed only their records."""

import json
from collections.abc import Iterator

from agendaparse.corrections.comparison import Comparison
from agendaparse.corrections.find import Found, Json, path_of, records_like, split_path, value_at
from agendaparse.corrections.full_text import correct_full_text
from agendaparse.corrections.full_text.blocks import with_renewed_blocks
from agendaparse.corrections.saved import Change
from agendaparse.models import AgendaPack, Correction
from agendaparse.models.pack import KEEP_FLAGS


def with_corrected_text(pack: AgendaPack) -> AgendaPack:
    """Return an older result with the running text that its corrections would give today."""
    blocks = (block for section in pack.sections for block in section.blocks)
    if any(block.uncorrected_text or block.correction_note for block in blocks):
        return pack  # it has been loaded and stored again
    result = pack.model_dump(mode="json")
    comparisons = list(_undone(pack, result))
    correct_full_text(pack, result, comparisons)
    for comparison in reversed(comparisons):
        value_at(result, comparison.target[:-1])[comparison.target[-1]] = comparison.value
    return with_renewed_blocks(type(pack).model_validate(result, context=KEEP_FLAGS), pack)


def _undone(pack: AgendaPack, result: Json) -> Iterator[Comparison]:
    """Give each corrected field its parsed value again, and yield the correction that it then needs."""
    for correction in pack.corrections:
        field = split_path(correction.path)[1]
        found = _record_of(correction, result) if correction.action == "correct" and field else None
        value = value_at(found.record, field) if found else None
        if found is None or value is None:
            continue
        read = correction.read if isinstance(value, str) else json.loads(correction.read or "null")
        value_at(found.record, field[:-1])[field[-1]] = read
        change = Change(action="correct", path=path_of((*found.steps, *field)), read=read, value=value)
        yield Comparison(change, "needed", found, read)


def _record_of(correction: Correction, result: Json) -> Found | None:
    """In a merged pack, a path is for one file's result, so the record is known by its place."""
    steps = split_path(correction.path)[0]
    known = records_like(result, steps)
    if result["source"]["files"]:
        where = [place.model_dump(mode="json") for place in correction.where]
        matches = [found for found in known if where and found.where == where]
    else:
        matches = [found for found in known if found.steps == steps]
    return matches[0] if len(matches) == 1 else None
