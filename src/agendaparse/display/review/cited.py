"""Review pages for the documents of an archive."""

from __future__ import annotations

from agendaparse.archive.query.citations import Citation
from agendaparse.archive.query.meetings import ArchivedMeeting
from agendaparse.archive.reader import Archive
from agendaparse.display.review.write import review


def review_cited(archive: Archive, cited: Citation | ArchivedMeeting | str) -> str:
    """Implement `Archive.review`."""
    if isinstance(cited, ArchivedMeeting):  # its minutes are usually in a later meeting's pack
        papers = [paper.citation.pack for paper in cited.documents if paper.kind != "minutes"] or [
            paper.citation.pack for paper in cited.documents
        ]
        return review([archive.source(pack) for pack in dict.fromkeys(papers)])
    sha256, page = (cited, None) if isinstance(cited, str) else (cited.pack, cited.page)
    return review(archive.source(sha256), pack=archive.pack(sha256), page=page)
