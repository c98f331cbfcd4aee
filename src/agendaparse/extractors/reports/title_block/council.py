"""Find the council that the heading of a report names."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from agendaparse.extractors.reports.sections import Segmentation
from agendaparse.extractors.reports.title_block.identity import Identity
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.bodies import find_council_name
from agendaparse.grammar.meetings.publishers import council_in_letterhead
from agendaparse.grammar.reports.title_lines import line_kind

_LABEL = regex.compile(r"^(?:council|(?:local )?authority): ", regex.IGNORECASE)


def find_council(segments: Segmentation, identity: Identity, running_heads: Sequence[str]) -> str | None:
    """The council in the letterhead, the meeting's name or a running head. One in the title may be another body."""
    return next(filter(None, _candidates(segments, identity, running_heads)), None)


def _candidates(segments: Segmentation, identity: Identity, running_heads: Sequence[str]) -> Iterator[str | None]:
    lines = [line.text for line in segments.unlabelled if line not in identity.title_blocks]
    yield from (council_in_letterhead(_LABEL.sub("", text)) for text in lines)
    yield from (find_council_name(text) for text in lines if line_kind(text) in ("council", "meeting", "form"))
    for entry in segments.head_labels:
        yield council_in_letterhead(entry.label_block.text.partition(entry.label)[0])  # "Ambry Council Item: 4"
        if _LABEL.match(f"{entry.label}: "):
            yield council_in_letterhead(entry.value)
    yield find_council_name(identity.committee or "")
    yield from map(council_in_letterhead, running_heads)
