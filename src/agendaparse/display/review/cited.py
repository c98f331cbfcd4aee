"""The document behind a row or a hit of an archive, or of a meeting, shown beside what was read from it."""

from __future__ import annotations

from agendaparse.archive.query.citations import Citation
from agendaparse.archive.query.meetings import ArchivedMeeting
from agendaparse.archive.reader import Archive
from agendaparse.display.review.write import review


def review_cited(archive: Archive, cited: Citation | ArchivedMeeting | str) -> str:
    """Do what `Archive.review` promises."""
    if isinstance(cited, ArchivedMeeting):  # minutes stand in the papers of a later one
        papers = [told.citation.pack for told in cited.tellings if told.kind != "minutes"] or [
            told.citation.pack for told in cited.tellings
        ]
        return review([archive.source(pack) for pack in dict.fromkeys(papers)])
    sha256, page = (cited, None) if isinstance(cited, str) else (cited.pack, cited.page)
    return review(archive.source(sha256), pack=archive.pack(sha256), page=page)
