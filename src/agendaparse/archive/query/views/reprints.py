"""Find the item that a report was written for, when it is among the papers of a later meeting.

The appendix of a call-in may be an archive's only copy of the Cabinet's report.
"""

from collections.abc import Sequence
from typing import Final

import pyarrow.compute as pc

from agendaparse.archive.filters import is_in
from agendaparse.archive.query.rows import Readers, Row, by_id, grouped
from agendaparse.archive.query.views.outcomes import is_body_of
from agendaparse.matching.titles import terms_of

_MEETING: Final = ("committee", "meeting_date", "meeting", "meeting_key")

type Reprints = dict[str, list[Row]]
"""The rows of `recommendations` that later meetings reprint, by the id of the item that they were written for."""


def find_reprints(tables: Readers) -> Reprints:
    """Return the reprinted recommendations of an archive, each with the columns of its own meeting and item.

    The later meeting may decide on them too, so they have ids of their own.
    """
    reprinted = tables["reports"].filter(pc.field("report_date") < pc.field("meeting_date"))
    reports = by_id(reprinted, "title", "council", "written_for", "report_date")
    if not reports:
        return {}
    items = grouped(tables["items"].rows("id", "title", "council", *_MEETING), "meeting_date")
    own_items = {key: _own_item(report, items[report["report_date"]]) for key, report in reports.items()}
    reprints: Reprints = {}
    for row in recommendations_in(tables, is_in("report", reports)):
        if item := own_items[row["report"]]:
            moved = {"id": f"{row['id']}/reprint", "item_id": item["id"]}
            reprints.setdefault(item["id"], []).append(row | moved | {column: item[column] for column in _MEETING})
    return reprints


def recommendations_in(tables: Readers, condition: pc.Expression | None = None) -> list[Row]:
    """Return rows of `recommendations`, each with the `references` of the applications that its report is about."""
    applications = grouped(tables["applications"].rows("record", "reference"), "record")
    return [
        row | {"references": tuple(application["reference"] for application in applications[row["report"]])}
        for row in tables["recommendations"].filter(condition).rows()
    ]


def _own_item(report: Row, items: Sequence[Row]) -> Row | None:
    """The only item of a day that has the council, the body and the title of a report."""
    title = terms_of(report["title"])
    of_body = [
        item for item in items if item["council"] == report["council"] and is_body_of(report["written_for"], item)
    ]
    own = [item for item in of_body if title <= terms_of(item["title"])]
    return own[0] if title and len(own) == 1 else None
