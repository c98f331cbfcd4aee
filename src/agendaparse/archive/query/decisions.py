"""The view `decisions`: each decision once, whether it was minuted as a resolution, a carried motion or both."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, Final

import pyarrow as pa

from agendaparse.archive.definitions.link_tables import DECISIONS
from agendaparse.matching.titles import share_in, term_list

Row = dict[str, Any]

MIN_SHARED_WORDS = 0.6  # of the shorter text, if a resolution repeats a motion

_PLACE: Final = ("id", "pack", "council", "committee", "meeting_date", "meeting_key", "page", "label", "bbox")
DECISION_SOURCES: Final = {
    "minutes": ("id", "title", "matter_id"),
    "resolutions": (*_PLACE, "minute", "kind", "text", "item_id"),
    "motions": (*_PLACE, "minute", "kind", "text", "item_id", "outcome"),
    "votes": ("motion", "ayes", "noes", "abstentions"),
}
"""The tables and columns that the view is made from."""


def combine_decisions(rows: Mapping[str, Sequence[Row]]) -> pa.Table:
    """Build the view from the rows of `DECISION_SOURCES`."""
    by_minute: dict[str, tuple[list[Row], list[Row]]] = defaultdict(lambda: ([], []))
    for side, table in enumerate(("resolutions", "motions")):
        for row in rows[table]:
            by_minute[row["minute"]][side].append(row)
    votes = {row["motion"]: row for row in rows["votes"]}
    decisions = []
    for minute in (row for row in rows["minutes"] if row["id"] in by_minute):
        for resolution, motion in _pairs(*by_minute[minute["id"]]):
            record = resolution or motion or {}
            kind = record["kind"] if resolution or record["kind"] == "procedural" else "carried"
            parts = {"resolution": resolution and resolution["id"], "motion": motion and motion["id"]}
            decisions.append(minute | votes.get(motion and motion["id"], {}) | record | parts | {"kind": kind})
    return pa.Table.from_pylist(decisions, DECISIONS.schema)


def _pairs(resolutions: Sequence[Row], motions: Sequence[Row]) -> Iterator[tuple[Row | None, Row | None]]:
    """Pair the resolutions of a minute with its carried motions, by their words and then by their order."""
    carried = _deciding(motions, has_resolution=bool(resolutions))
    paired: dict[int, Row] = {}
    shares = [
        (-_shared(resolution["text"], motion["text"]), index, number)
        for index, resolution in enumerate(resolutions)
        for number, motion in enumerate(carried)
    ]
    for share, index, number in sorted(shares):
        if -share >= MIN_SHARED_WORDS and index not in paired and carried[number] not in paired.values():
            paired[index] = carried[number]
    # A motion "that the recommendations be agreed" has none of the words of its resolution.
    free = [index for index in range(len(resolutions)) if index not in paired]
    rest = [motion for motion in carried if motion not in paired.values() and motion["kind"] != "procedural"]
    paired |= dict(zip(reversed(free), reversed(rest), strict=False))
    yield from ((resolution, paired.get(index)) for index, resolution in enumerate(resolutions))
    yield from ((None, motion) for motion in carried if motion not in paired.values())


def _deciding(motions: Sequence[Row], *, has_resolution: bool) -> list[Row]:
    """The carried motions. An amendment only changes a motion, unless nothing else records what was decided."""
    carried = [motion for motion in motions if motion["outcome"] == "carried"]
    main = [motion for motion in carried if motion["kind"] != "amendment"]
    is_settled = any(
        one["kind"] in ("original", "substantive") and one["outcome"] in ("carried", "lost") for one in motions
    )
    amendments = [motion for motion in carried if motion["kind"] == "amendment"]
    return main if is_settled or has_resolution else [*main, *amendments[-1:]]


def _shared(a: str | None, b: str | None) -> float:
    shorter, longer = sorted((frozenset(term_list(text or "")) for text in (a, b)), key=len)
    return share_in(shorter, longer)
