"""The entries of a profile that no paper prints, which are usually misspelt."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from agendaparse.grammar.listed import HEADINGS
from agendaparse.grammar.numbers.examples import match_example_number
from agendaparse.grammar.text import folded_words
from agendaparse.grammar.vocabulary import Vocabulary, using
from agendaparse.models import AgendaPack
from agendaparse.models.texts import texts_in
from agendaparse.pipeline.checks.completeness.printed import lines_of

if TYPE_CHECKING:
    from agendaparse.profiles import Profile

ENTRIES_SHOWN = 20


def unmatched_in(pack: AgendaPack, profile: Profile | None) -> tuple[str, ...] | None:
    """Return the entries that match nothing in a pack, each as `key: "entry"`.

    None means that nothing is known, because there is no profile or `parts` left text out.
    """
    if profile is None or pack.parts is not None:
        return None
    blocks = [block for section in pack.sections for block in section.blocks]
    aliases = (diagnostic.value or "" for diagnostic in pack.diagnostics if diagnostic.code == "committee-from-profile")
    words = folded_words("\n".join((*lines_of(blocks), *texts_in(pack), *aliases)))  # records also hold running heads
    known = set(words)
    text = f" {' '.join(words)} "

    def is_printed(phrase: str) -> bool:
        wanted = folded_words(phrase)
        return known.issuperset(wanted) and f" {' '.join(wanted)} " in text

    lines = [f"{block.label or ''} {line}".lstrip() for block in blocks for line in lines_of([block])]
    headings = _headings_in(lines, profile.headings + profile.ignore.headings)

    def has_other_form(key: str, entry: str) -> bool:
        if key.endswith("headings"):
            return HEADINGS.key(entry) in headings
        return key == "item_examples" and _has_number_like(entry, lines)

    return tuple(
        f'{key}: "{entry}"'
        for key, entry, spellings in profile.entries()
        if not any(map(is_printed, spellings)) and not has_other_form(key, entry)
    )


def _headings_in(lines: Sequence[str], headings: Sequence[str]) -> set[object]:
    """The keys of the headings that start a line or follow its number, whatever their own numbers and punctuation."""
    with using(Vocabulary({"headings": {heading: heading for heading in headings}})):
        texts = (text for line in lines if headings for text in (line, line.partition(" ")[2]))
        return {HEADINGS.key(text[:end]) for text in texts for end in HEADINGS.ends(text)}


def _has_number_like(example: str, lines: Sequence[str]) -> bool:
    with using(Vocabulary(item_examples=(example,))):
        return any(map(match_example_number, lines))


class UnmatchedEntries:
    """The entries that have matched in no paper of a run so far."""

    def __init__(self) -> None:
        """Start a run."""
        self._entries: tuple[str, ...] | None = None

    def add(self, unmatched: Sequence[str] | None) -> None:
        """Take account of one more paper, given the result of `unmatched_in`."""
        if unmatched is not None:
            again = set(unmatched)
            self._entries = tuple(filter(again.__contains__, unmatched if self._entries is None else self._entries))

    @property
    def entries(self) -> tuple[str, ...]:
        """The entries. There are none before the first paper."""
        return self._entries or ()


def describe_unmatched(entries: Sequence[str]) -> str:
    """Describe the unmatched entries of a run, one on each line."""
    count = "1 profile entry matches" if len(entries) == 1 else f"{len(entries)} profile entries match"
    more = [f"and {len(entries) - ENTRIES_SHOWN} more"] if len(entries) > ENTRIES_SHOWN else []
    return "\n  ".join([f"{count} nothing in the papers parsed. Check the spelling:", *entries[:ENTRIES_SHOWN], *more])
