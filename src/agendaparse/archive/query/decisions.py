"""The view `decisions`: each decision once, however it was minuted, and those of single members and officers.

Every decision in minutes is a resolution, so the view adds only the procedural motions.
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import Final

import pyarrow as pa
import pyarrow.compute as pc

from agendaparse.archive.filters import is_in
from agendaparse.archive.old_rows import upgrade_resolutions
from agendaparse.archive.query.rows import Readers, Row, grouped
from agendaparse.archive.query.stored_files import PackFile
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.sums import sums_in
from agendaparse.matching.repeated_motions import repeated_motions
from agendaparse.matching.titles import term_list
from agendaparse.tabular.definitions.link_tables import DECISIONS

_DECIDER_LABEL: Final = regex.compile(
    r"""(?ix) \b
    (?: (?:taken|made|decided) \ by               # "Decision taken by:"
      | decision [- ] (?:maker|taker) s?          # "Decision-maker"
      | (?:making|taking) \ (?:the\ )? decision   # "Officer making the decision"
    ) \b :?"""
)
_POST_LABEL: Final = regex.compile(r"(?i)(?:name of )?(?:officer|(?:cabinet|executive) member|portfolio holder)")
_PLACE: Final = (
    "id",
    "pack",
    "council",
    "committee",
    "meeting_date",
    "meeting_key",
    "page",
    "label",
    "bbox",
    "first_line",
    "last_line",
    "page_file",
)
DECISION_SOURCES: Final = {
    "minutes": ("id", "pack", "number", "title", "matter_id", "warning_codes"),
    "resolutions": (*_PLACE, "minute", "kind", "text", "item_id", "motion", "basis"),
    "motions": (*_PLACE, "minute", "kind", "text", "item_id", "outcome", "paragraph"),
    "votes": ("motion", "ayes", "noes", "abstentions"),
}
"""The tables and columns that the view is made from."""


def combine_decisions(rows: Mapping[str, Sequence[Row]], files: Mapping[str, PackFile]) -> pa.Table:
    """Build the view from the rows of `DECISION_SOURCES`, and the files that they were read from."""
    resolutions = grouped(upgrade_resolutions(rows["resolutions"], rows["motions"], files), "minute")
    motions = grouped(rows["motions"], "minute")
    votes = {row["motion"]: row for row in rows["votes"]}
    decisions = []
    for minute in (row for row in rows["minutes"] if row["id"] in resolutions or row["id"] in motions):
        file = files.get(minute["pack"], PackFile())
        for resolution, motion in _decisions_of(resolutions[minute["id"]], motions[minute["id"]]):
            row = _decision(resolution, motion)
            cited = {"file": file.name_for(row), "url": file.url, "pounds": sums_in(row["text"])}
            decisions.append(minute | votes.get(row["motion"], {}) | row | cited)
    return pa.Table.from_pylist(decisions, DECISIONS.schema)


def recorded_decisions(tables: Readers, files: Mapping[str, PackFile]) -> list[Row]:
    """Return a row of the view for each record of a decision. `editions` has its rows of `reports`."""
    reports = tables["reports"].filter(pc.field("decision").is_valid()).rows()
    if not reports:  # as in most archives; this saves reading the resolutions again
        return []
    reports.sort(key=lambda row: (row["meeting_date"] != row["report_date"], row["id"]))
    printed = grouped(
        reports, lambda row: (row["council"], row["report_date"], *term_list(f"{row['title']} {row['decision']}"))
    )
    minuted = tables["resolutions"].filter(is_in("item_id", {row["item_id"] for row in reports} - {None}))
    decided = {(row["item_id"], row["committee"]) for row in minuted.rows("item_id", "committee")}
    rows = []
    for report, *reprints in printed.values():
        if (report["item_id"], report["written_for"]) in decided:
            continue  # a committee's notice of what its minutes record
        file = files.get(report["pack"], PackFile())
        rows.append(
            report | {
                "committee": None, "meeting_key": None, "meeting_date": report["report_date"], "kind": "resolved",
                "text": report["decision"], "pounds": sums_in(report["decision"]), "file": file.name_for(report),
                "url": file.url, "basis": "record", "decided_by": _decided_by(report), "editions": [report, *reprints],
            }
        )  # fmt: skip
    return rows


def _decided_by(report: Row) -> str | None:
    for cell in report["header"] or ():
        if cell["text"] and _DECIDER_LABEL.search(cell["column"]):
            return str(cell["text"])
    # The label may be inside the cell of a form, at the start of its text.
    parts = (_DECIDER_LABEL.split(cell["text"] or "", maxsplit=1) for cell in report["header"] or ())
    named = (halves[1].strip() for halves in parts if len(halves) > 1 and len(halves[0].split()) <= 1)
    posts = [cell["text"] for cell in report["header"] or () if _POST_LABEL.fullmatch(cell["column"])]
    return next(named, None) or report["written_for"] or (posts[0] if len(posts) == 1 else None)


def is_business(decision: Row) -> bool:
    """Whether a row of the view is more than a motion on the conduct of the debate."""
    return bool(decision["basis"] != "procedural")


def _decision(resolution: Row | None, motion: Row | None) -> Row:
    row = resolution or {**(motion or {}), "kind": "resolved", "basis": "procedural"}
    row = row | {"resolution": resolution and resolution["id"], "motion": motion and motion["id"]}
    return row | {"id": row["resolution"] or row["motion"]}


def _decisions_of(resolutions: Sequence[Row], motions: Sequence[Row]) -> Iterator[tuple[Row | None, Row | None]]:
    """Yield the resolution and the motion of each decision of a minute. Only the parser pairs them."""
    by_id = {motion["id"]: motion for motion in motions}
    yield from ((resolution, by_id.get(resolution["motion"])) for resolution in resolutions)

    linked = {resolution["motion"] for resolution in resolutions}
    procedural = {
        motion["id"]: motion["text"]
        for motion in motions
        if motion["kind"] == "procedural" and motion["outcome"] == "carried" and motion["id"] not in linked
    }
    repeated = repeated_motions([row["text"] for row in resolutions if row["motion"] is None], procedural)
    yield from ((None, by_id[key]) for key in procedural if key not in repeated)
