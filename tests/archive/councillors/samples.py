"""Minutes of a whole council, and an archive of them with a list of councillors."""

import pandas as pd

from agendaparse.archive.councillors.listing import CouncillorList
from agendaparse.archive.councillors.reading import read_councillors
from agendaparse.archive.storage.folder import open_store
from tests.archive.papers import ELMBURY, archive_of, minutes

COLUMNS = ("name", "party", "ward", "from", "to", "spellings")


def held(month, present, *items, year=2030, body="Council", council=ELMBURY):
    """Minutes of the 4th of a month."""
    return minutes(*items, date=f"4 {month} {year}", present=present, body=body, council=council)


def vote(ayes, noes):
    moved = "It was moved that the pier be let. A recorded vote was taken."
    return "Pier", f"{moved}\n\nFor: Councillors {ayes}\n\nAgainst: Councillor {noes}\n\nThe motion was carried."


def with_list(folder, papers, *rows, council=ELMBURY):
    """Each row has the first few of `COLUMNS`. Without rows, the archive has no list."""
    if rows:
        frame = pd.DataFrame([dict(zip(COLUMNS, row, strict=False)) for row in rows]).assign(council=council)
        CouncillorList(read_councillors(frame).councils).save(open_store(folder, create=True))
    return archive_of(folder, {f"{index}.md": text for index, text in enumerate(papers)})
