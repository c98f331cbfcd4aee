"""The archive's rows for planning and licensing applications."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse import models
from agendaparse.archive.writing.collect import RowNode


def add_applications(parent: RowNode, applications: Sequence[models.Application]) -> None:
    """Add the applications of a minute or a report.

    A report only recommends an outcome. That goes in `recommendation`, so a query on `outcome` finds only decisions.
    """
    recommended = parent.table == "reports"
    for index, application in enumerate(applications):
        parent.add(
            "applications", f"applications/{index}", application,
            record_table=parent.table, record=parent.record, record_title=parent.title,
            outcome=None if recommended else application.outcome,
            recommendation=application.outcome if recommended else None,
        )  # fmt: skip
        if application.reference and parent.printed.is_wrapped(application.reference, application.where):
            # Search would otherwise know only its pieces.
            kind = "report" if recommended else "minute"
            parent.add_text(kind, application.reference, f"applications/{index}", where=application.where)
