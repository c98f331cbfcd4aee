"""Note a corrected value at its place in the running text, if the text does not have it.

A vote that is corrected to "lost", a clause that is typed in, or a deletion replaces no printed words. Without a note,
Markdown and chunks would contradict the records.
"""

import re
from collections.abc import Iterator, Sequence
from itertools import takewhile
from typing import Any, Final, NamedTuple

from agendaparse.corrections.added import main_words
from agendaparse.corrections.cells import cells_in
from agendaparse.corrections.find import Found, Json, Steps, is_as_printed, is_empty, is_provenance, words_of
from agendaparse.corrections.full_text.misreadings import is_printed, missing_words
from agendaparse.corrections.full_text.places import texts_of
from agendaparse.corrections.papers import paper_of
from agendaparse.grammar.dates import parse_date

MAX_SUBJECT_WORDS: Final = 5  # of a name or title that says whose value it is
LAST_WORDS: Final = 8  # of a record, by which the block that it ends in is known
MAX_QUOTED_WORDS: Final = 8  # of a deleted record

_ISO_DATE: Final = re.compile(r"\d{4}-\d\d-\d\d")
_NOT_PRINTED: Final = frozenset({"agenda_item", "colours", "pages", "report", "status_source"})  # links and styles


class Claim(NamedTuple):
    """A corrected value, which some blocks should have once they are corrected.

    Attributes:
        blocks: The blocks that the value was read from.
        label: What it is the value of.
        read: The parsed value in words.
        value: The corrected value in words.
        near: Printed words of its record.
        is_wording: Whether it is settled by having its words. The word "lost" in a minute does not settle an outcome.
    """

    blocks: Sequence[Found]
    label: str
    read: str
    value: str
    near: str
    is_wording: bool = True


def claims_of_field(blocks: Sequence[Found], found: Found, field: Steps, read: Any, value: Any) -> Iterator[Claim]:
    """Yield the claim of a corrected field, unless it is not something that a paper says."""
    name = str(field[-1])
    old = _in_words(read)
    new = _in_words(value)
    if is_provenance(name) or name in _NOT_PRINTED or new == old:
        return
    subject = main_words(found.record)
    label = " ".join(map(str, field)).replace("_", " ")
    is_named = "text" not in found.record and 0 < len(subject.split()) <= MAX_SUBJECT_WORDS
    if is_named and subject != old and found.steps != paper_of(found.steps):
        label = f"{subject}, {label}"
    is_wording = isinstance(value, str | list) and is_as_printed(name)
    near = old if is_wording and old else f"{subject} {label}"
    yield Claim(blocks, label, old, new or "none", near, is_wording and bool(new))


def claims_of_addition(blocks: Sequence[Found], name: str, record: Json) -> Iterator[Claim]:
    """Yield the claim of a record that is added to the list `name`. An added clause also corrects its whole text."""
    if name != "clauses" and not record.get("exempt"):
        yield Claim(blocks, f"added to {name.replace('_', ' ')}", "", str(main_words(record)), near="")


def claims_of_minute(heading: Sequence[Found], blocks: Sequence[Found], minute: Json) -> Iterator[Claim]:
    """Yield the claim of an added minute whose title is not in the `blocks` of its paper, for the paper's `heading`.

    It has only the number, because the minute may be private and has no block that says so.
    """
    title = minute.get("title")
    if not (title and is_printed(title, texts_of(blocks).values())):
        yield Claim(heading, "minute added", "", minute.get("number") or "", near="", is_wording=False)


def claim_of_deletion(blocks: Sequence[Found], found: Found) -> Claim:
    """The claim of a deleted record, whose words stay in the text."""
    names = list(takewhile(lambda step: isinstance(step, str), reversed(found.steps[:-1])))
    label = " ".join(map(str, reversed(names))).replace("_", " ")
    subject = main_words(found.record)
    words = subject.split()
    opening = " ".join([*words[:MAX_QUOTED_WORDS], "…"] if len(words) > MAX_QUOTED_WORDS else words)
    return Claim(blocks, f"deleted from {label}", subject, opening, near=subject, is_wording=False)


def add_note(claim: Claim) -> None:
    """Note a claim on the block that its record ends in, unless the blocks have the value now."""
    texts = texts_of(claim.blocks).values()
    words = missing_words(texts, claim.read, claim.value) if claim.is_wording else claim.value
    if not claim.blocks or (claim.is_wording and not words):
        return
    last_words = set(list(words_of(claim.near))[-LAST_WORDS:])

    def shared_words(block: Found) -> int:
        return len(last_words.intersection(words_of(list(texts_of([block]).values()))))

    block = max(reversed(claim.blocks), key=shared_words).record
    note = f"[Correction: {claim.label}: {words}]" if words else f"[Correction: {claim.label}]"
    block["correction_note"] = " ".join(filter(None, (block["correction_note"], note)))


def _in_words(value: Any) -> str:
    """A value as a reader would write it: "no", "3 May 2035", "Ann Ash" or "ayes count 4, noes count 1"."""
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, list):
        return "; ".join(map(_in_words, value))
    if isinstance(value, dict):
        return str(value["name"]) if "name" in value else ", ".join(_parts_in_words(value))
    text = "" if value is None else str(value)
    if _ISO_DATE.fullmatch(text) and (date := parse_date(text)):
        return f"{date.day} {date:%B %Y}"
    return text.replace("_", " ") if text.isidentifier() else text


def _parts_in_words(record: dict[str, Any]) -> Iterator[str]:
    for steps, part in cells_in(record):
        names = [step for step in steps if isinstance(step, str)]
        if not is_empty(part) and not any(map(is_provenance, names)):
            yield " ".join((*names, _in_words(part)))
