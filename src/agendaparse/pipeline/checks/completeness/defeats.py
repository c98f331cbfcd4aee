"""The check that a decision has no clause which its minute says was defeated."""

from collections.abc import Iterator, Sequence

from agendaparse.grammar.decisions.clauses import labels_in
from agendaparse.grammar.decisions.defeats import Defeat, find_defeat, find_defeats
from agendaparse.grammar.sentences import first_sentence
from agendaparse.grammar.values import has_digits
from agendaparse.models import Diagnostic, MinuteItem, Resolution
from agendaparse.pipeline.checks.completeness.findings import implausible, quoted

COMPARED_CHARS = 40  # at the end of a clause


def check_defeats(item: MinuteItem, texts: Sequence[str]) -> Iterator[Diagnostic]:
    """Report each resolution that may still have a defeated clause, according to a note anywhere in its minute."""
    with_parts = [resolution for resolution in item.resolutions if _labels_of(resolution)]
    if not with_parts:
        return
    anywhere = [note for text in texts for note in find_defeats(text) if _singles_out_clauses(note)]
    printed = " ".join(texts)
    for resolution in with_parts:
        notes = [*_notes_beside(resolution, printed), *anywhere]
        if note := next((note for note in notes if _may_concern(note, resolution)), None):
            fault = f"may include a clause that did not pass: {quoted(note.text)}"
            yield implausible("resolution", resolution.text, fault, resolution.where)


def has_lost_a_clause(resolution: Resolution, texts: Sequence[str]) -> bool:
    """Return whether a minute reports the defeat of a clause that its resolution does not have."""
    return any(_is_left_out(note, resolution) for text in texts for note in find_defeats(text))


def _singles_out_clauses(note: Defeat) -> bool:
    """Whether a note is like "Part (a) was lost" or "The last recommendation fell", and not about an amendment."""
    return note.is_plain if note.labels else note.is_partial


def _notes_beside(resolution: Resolution, printed: str) -> Iterator[Defeat]:
    """Yield the notes in a resolution and directly below it. There, even a vague one may be about its clauses."""
    yield from find_defeats(resolution.text)
    ending = _last_words(resolution)[-COMPARED_CHARS:]
    if note := find_defeat(first_sentence(printed.partition(ending)[2].lstrip())):
        yield note


def _may_concern(note: Defeat, resolution: Resolution) -> bool:
    """Whether a note may be about a clause that a resolution has."""
    if note.text in resolution.text and not _last_words(resolution).endswith(note.text):
        return True  # the clauses below it may be those that fell, whatever their labels
    return not note.text.startswith("The following") and not _is_left_out(note, resolution)


def _is_left_out(note: Defeat, resolution: Resolution) -> bool:
    """Whether a note names only clauses that a resolution lacks. But "Recommendation 3" may be its clause "(c)"."""
    own = _labels_of(resolution)
    are_alike = any(map(has_digits, own)) == any(map(has_digits, note.labels)) and all(map(_is_name, own))
    return bool(note.labels) and are_alike and note.labels.isdisjoint(own)


def _last_words(resolution: Resolution) -> str:
    return resolution.clauses[-1].text if resolution.clauses else resolution.text


def _labels_of(resolution: Resolution) -> set[str]:
    """The labels of the clauses. Those of a carried motion are only in its text."""
    if resolution.clauses:
        return {(clause.label or "").lower() for clause in resolution.clauses}
    return {label.value.lower() for label in labels_in(resolution.text)}


def _is_name(label: str) -> bool:
    """Whether a note can refer to a clause by its label, unlike a bullet."""
    return label[:1].isalnum()
