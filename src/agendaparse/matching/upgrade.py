"""Give a stored result the values that an earlier release left out, where its other values show them."""

from typing import Final

from agendaparse.grammar import lazy_regex as regex
from agendaparse.models import AgendaPack, Diagnostic
from agendaparse.models.pack import minor_version

_FIRST_WITH_FLAGS: Final = 15  # the minor version of the JSON that stores what is exempt

# Before 0.15, these had their `value` only in the message. The patterns are the words of those versions.
_OLD_MESSAGES: Final = {
    "council-from-text": regex.compile(r"[Tt]he text mentions (.+)\.$"),
    "meeting-from-properties": regex.compile(r"\((.+)\) was read from"),
}


def upgrade(pack: AgendaPack) -> AgendaPack:
    """Return a result that was loaded from JSON, completed. A current one is returned as it is."""
    diagnostics = tuple(map(_with_value, pack.diagnostics))
    if diagnostics != pack.diagnostics:
        pack = pack.model_copy(update={"diagnostics": diagnostics})
    motions = (motion for minutes in pack.minutes for item in minutes.items for motion in item.motions)
    is_unworded = any(motion.kind == "substantive" and not motion.text for motion in motions)  # as before 0.20
    if not is_unworded or pack.corrections:  # a correction may have removed the wording
        return pack
    from agendaparse.matching.derived import History, with_derived_values  # slow to import

    items: dict[tuple[str | int, ...], object] = {
        ("minutes", paper, "items", index): item
        for paper, minutes in enumerate(pack.minutes)
        for index, item in enumerate(minutes.items)
    }
    return with_derived_values(pack, History(items))


def with_current_flags(pack: AgendaPack) -> AgendaPack:
    """Flag what is private in the result of an earlier release, by today's rules. Stored flags stay."""
    from agendaparse.matching.exempt.packs import with_exempt_flags, with_renewed_flags  # slow to import
    from agendaparse.matching.exempt.stored_agendas import with_marked_items

    pack = with_marked_items(pack)
    has_flags = minor_version(pack.schema_version) >= _FIRST_WITH_FLAGS
    return with_exempt_flags(pack) if has_flags else with_renewed_flags(pack)


def _with_value(note: Diagnostic) -> Diagnostic:
    if note.value is None and note.code in _OLD_MESSAGES and (quoted := _OLD_MESSAGES[note.code].search(note.message)):
        return note.model_copy(update={"value": quoted[1]})
    return note
