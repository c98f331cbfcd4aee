"""Find the agendas that may make a meeting which never took place, because their date is a misprint."""

from collections.abc import Collection, Iterator

import pyarrow.compute as pc

from agendaparse.archive.filters import is_in
from agendaparse.archive.linking.files import DOUBTFUL_DATE
from agendaparse.archive.old_rows import upgrade_weekday_mismatch
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.archive.storage.migrations import read_parts
from agendaparse.tabular.collect import Row


def doubtful_dates(catalogue: Catalogue, keys: Collection[str | None]) -> Iterator[Row]:
    """Yield a row of `diagnostics` for each agenda with the wrong weekday, unless another paper confirms its date.

    `keys` has the meetings to check.
    """
    in_meetings = is_in("meeting_key", keys)
    is_mismatch = in_meetings & (pc.field("code") == "date-weekday-mismatch")
    rows = (row for part in read_parts(catalogue, "diagnostics") for row in part.filter(is_mismatch).to_pylist())
    notes = map(upgrade_weekday_mismatch, rows)
    # Any other date is that of earlier minutes in the pack.
    mismatches = {note["pack"]: note for note in notes if note["value"] == str(note["meeting_date"])}
    if not mismatches:
        return
    agendas = []
    confirmed = set()
    for part in read_parts(catalogue, "meetings", ("id", "pack", "source", "meeting_key", "not_held")):
        for row in part.filter(in_meetings & pc.field("not_held").is_null()).to_pylist():
            if row["source"] == "agenda" and row["pack"] in mismatches:
                agendas.append(row)
            elif row["meeting_key"]:
                confirmed.add(row["meeting_key"])
    for agenda in agendas:
        if agenda["meeting_key"] not in confirmed:
            note = mismatches[agenda["pack"]]
            yield note | {
                "id": f"{agenda['id']}/date",
                "code": DOUBTFUL_DATE,
                "severity": "warning",
                "message": f"{note['message']} No other paper confirms a meeting on that date.",
            }
