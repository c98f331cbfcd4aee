"""Parts of a pack as pandas data frames."""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    import pandas as pd

    from agendaparse.models import AgendaPack

CONTEXT_COLUMNS = ("council", "committee", "date", "agenda_item", "item_title", "table", "period")
"""Columns for the meeting, agenda item and table of a row."""


def rag_frame(pack: AgendaPack) -> pd.DataFrame:
    """Return the rows of all RAG tables of a pack as one data frame.

    The columns are `CONTEXT_COLUMNS`, followed by those of `RagTable.to_frame`. A pack without RAG tables gives an
    empty frame.

    Raises:
        ImportError: pandas is not installed.
    """
    from agendaparse.models import RagTable

    frames = []
    meeting = pack.meeting
    for table in pack.rag_tables:
        frame = table.to_frame()
        item = pack.item(table.agenda_item) if table.agenda_item is not None else None
        context = (
            meeting.council if meeting else None,
            meeting.committee if meeting else None,
            meeting.date if meeting else None,
            table.agenda_item,
            item.title if item else None,
            table.title,
            table.period,
        )
        for position, (name, value) in enumerate(zip(CONTEXT_COLUMNS, context, strict=True)):
            frame.insert(position, name, [value] * len(frame))
        frames.append(frame)
    if not frames:
        empty = RagTable().to_frame()
        return empty.reindex(columns=[*CONTEXT_COLUMNS, *empty.columns])
    import pandas as pd

    return pd.concat(frames, ignore_index=True)
