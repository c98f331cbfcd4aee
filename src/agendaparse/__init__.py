"""Turn UK council agenda packs into typed, cited data.

>>> import agendaparse
>>> pack = agendaparse.parse_text('''Minutes of the Harbour Committee held on 7 May 2030
... Present: Cllrs Ash (Chair) and Elm
... 11. Moorings
... Resolved: That the fees stay the same.''')
>>> minutes = pack.minutes[0]
>>> minutes.committee, [entry.name for entry in minutes.attendance]
('Harbour Committee', ['Ash', 'Elm'])
>>> [(section.kind, len(section.blocks)) for section in pack.sections]
[('minutes', 4)]
>>> decision = minutes.items[0].resolutions[0]
>>> decision.text, decision.where[0].lines
('That the fees stay the same.', (4, 4))

`parse` does the same for a PDF or another file, and then cites pages. Read the source in this order:

1. `api.py` reads a file and lays it out as blocks and tables.
2. `pipeline/stages.py` lists the later stages: split into papers, label, extract and check.
3. `extractors/` has a folder for each part of a pack. The five main ones start with an example.
4. `grammar/` has the functions on plain text that they use, for names, dates, votes and the like.
5. `models/` has the records that they return.

The public names are imported on first use, so `import agendaparse` is quick and loads no PDF engine.
"""

from __future__ import annotations

from importlib import import_module
from typing import TYPE_CHECKING

from agendaparse.errors import (
    AgendaParseError,
    AgendaParseWarning,
    DamagedError,
    DownloadTimeoutError,
    EncryptedError,
    MissingExtraError,
    MissingFileError,
    ModelError,
    NotAPdfError,
    ParseTimeoutError,
    SourceError,
    TooLargeError,
    UsageError,
)
from agendaparse.runtime.forks import delaying_forks as _delaying_forks
from agendaparse.utils.logs import configure_logging as _configure_logging
from agendaparse.version import VERSION

if TYPE_CHECKING:
    from agendaparse.api import parse, parse_text
    from agendaparse.archive.open import open_archive
    from agendaparse.archive.query.history import RagHistories, RagHistory, RagPoint
    from agendaparse.archive.query.meeting_lists import ArchivedMeetings
    from agendaparse.archive.query.meetings import ArchivedMeeting, MeetingDocument
    from agendaparse.archive.query.persons import ArchivedPerson, AttendanceRate, DeclaredInterest
    from agendaparse.archive.query.search.hits import Hit, ItemHits, SearchResults
    from agendaparse.archive.query.tables import TableReader, Tables
    from agendaparse.archive.query.timeline import Timeline, TimelineEvent
    from agendaparse.archive.reader import Archive, SourceFile
    from agendaparse.archive.vacuum import vacuum
    from agendaparse.batch import remove_papers, run_batch
    from agendaparse.batch.locations import ArchivedFile
    from agendaparse.batch.removal import Removal
    from agendaparse.batch.run import Summary
    from agendaparse.exporters.pdf import SavedPdf, save_pdf
    from agendaparse.extract import (
        extract_agenda,
        extract_membership,
        extract_minutes,
        extract_rag_tables,
        extract_reports,
    )
    from agendaparse.inspection.changes import FactChange, ProfileComparison
    from agendaparse.inspection.check_report import CheckedPaper, CheckReport, ReviewGroup
    from agendaparse.inspection.evidence import show_evidence
    from agendaparse.inspection.review.result import ReviewPage
    from agendaparse.inspection.review.write import review
    from agendaparse.inspection.triage.collect import check
    from agendaparse.matching.people.mentions import Mention, MergeEvidence
    from agendaparse.model_reader.asking import Usage
    from agendaparse.model_reader.settings import ModelSettings
    from agendaparse.models import (
        Action,
        AgendaItem,
        AgendaPack,
        Application,
        Attendance,
        BackgroundPaper,
        Clause,
        ClauseVerdict,
        Consideration,
        Contact,
        Correction,
        Declaration,
        Diagnostic,
        EarlierDecision,
        EqualityAnswer,
        Figure,
        Implication,
        ItemDocument,
        ItemPapers,
        Meeting,
        Member,
        MinuteItem,
        MinuteParagraph,
        Minutes,
        ModelUse,
        Motion,
        PageRange,
        Part,
        Person,
        Quality,
        Quantity,
        RagPeriod,
        RagRow,
        RagTable,
        Recommendation,
        RegisterEntry,
        Report,
        ReportParagraph,
        Resolution,
        ResolutionClause,
        Section,
        SectionBlock,
        Signatory,
        Source,
        Table,
        TextChunk,
        Vote,
        VoteSide,
        Where,
        WorkPlan,
        WorkPlanEntry,
    )
    from agendaparse.models.citation import Citation
    from agendaparse.models.lists import RecordGroups, RecordList, RecordTuple
    from agendaparse.profiles import Profile
    from agendaparse.readers.pdf.lock import pdfium_lock
    from agendaparse.runtime.caches import clear_caches

__version__ = VERSION

__all__ = [
    "Action",
    "AgendaItem",
    "AgendaPack",
    "AgendaParseError",
    "AgendaParseWarning",
    "Application",
    "Attendance",
    "BackgroundPaper",
    "CheckReport",
    "CheckedPaper",
    "Citation",
    "Clause",
    "ClauseVerdict",
    "Consideration",
    "Contact",
    "Correction",
    "DamagedError",
    "Declaration",
    "Diagnostic",
    "DownloadTimeoutError",
    "EarlierDecision",
    "EncryptedError",
    "EqualityAnswer",
    "FactChange",
    "Figure",
    "Implication",
    "ItemDocument",
    "ItemPapers",
    "Meeting",
    "Member",
    "MinuteItem",
    "MinuteParagraph",
    "Minutes",
    "MissingExtraError",
    "MissingFileError",
    "ModelError",
    "ModelSettings",
    "ModelUse",
    "Motion",
    "NotAPdfError",
    "PageRange",
    "ParseTimeoutError",
    "Part",
    "Person",
    "Profile",
    "ProfileComparison",
    "Quality",
    "Quantity",
    "RagPeriod",
    "RagRow",
    "RagTable",
    "Recommendation",
    "RecordGroups",
    "RecordList",
    "RecordTuple",
    "RegisterEntry",
    "Report",
    "ReportParagraph",
    "Resolution",
    "ResolutionClause",
    "ReviewGroup",
    "ReviewPage",
    "SavedPdf",
    "Section",
    "SectionBlock",
    "Signatory",
    "Source",
    "SourceError",
    "Table",
    "TextChunk",
    "TooLargeError",
    "UsageError",
    "Vote",
    "VoteSide",
    "Where",
    "WorkPlan",
    "WorkPlanEntry",
    "__version__",
    "check",
    "clear_caches",
    "extract_agenda",
    "extract_membership",
    "extract_minutes",
    "extract_rag_tables",
    "extract_reports",
    "open_archive",
    "parse",
    "parse_text",
    "pdfium_lock",
    "remove_papers",
    "review",
    "run_batch",
    "save_pdf",
    "show_evidence",
    "vacuum",
]
if TYPE_CHECKING:  # these need the extra `archive`, and `from agendaparse import *` must work without
    __all__ += [
        "Archive",
        "ArchivedFile",
        "ArchivedMeeting",
        "ArchivedMeetings",
        "ArchivedPerson",
        "AttendanceRate",
        "DeclaredInterest",
        "Hit",
        "ItemHits",
        "MeetingDocument",
        "Mention",
        "MergeEvidence",
        "RagHistories",
        "RagHistory",
        "RagPoint",
        "Removal",
        "SearchResults",
        "SourceFile",
        "Summary",
        "TableReader",
        "Tables",
        "Timeline",
        "TimelineEvent",
        "Usage",
    ]

_ARCHIVE_MODULES = {
    "Archive": "agendaparse.archive.reader",
    "ArchivedFile": "agendaparse.batch.locations",
    "ArchivedMeeting": "agendaparse.archive.query.meetings",
    "ArchivedMeetings": "agendaparse.archive.query.meeting_lists",
    "ArchivedPerson": "agendaparse.archive.query.persons",
    "AttendanceRate": "agendaparse.archive.query.persons",
    "DeclaredInterest": "agendaparse.archive.query.persons",
    "Hit": "agendaparse.archive.query.search.hits",
    "ItemHits": "agendaparse.archive.query.search.hits",
    "MeetingDocument": "agendaparse.archive.query.meetings",
    "Mention": "agendaparse.matching.people.mentions",
    "MergeEvidence": "agendaparse.matching.people.mentions",
    "RagHistories": "agendaparse.archive.query.history",
    "RagHistory": "agendaparse.archive.query.history",
    "RagPoint": "agendaparse.archive.query.history",
    "Removal": "agendaparse.batch.removal",
    "SearchResults": "agendaparse.archive.query.search.hits",
    "SourceFile": "agendaparse.archive.reader",
    "Summary": "agendaparse.batch.run",
    "TableReader": "agendaparse.archive.query.tables",
    "Tables": "agendaparse.archive.query.tables",
    "Timeline": "agendaparse.archive.query.timeline",
    "TimelineEvent": "agendaparse.archive.query.timeline",
    "Usage": "agendaparse.model_reader.asking",
}
_MODULES = {  # of the other names that are not in `agendaparse.models`
    "CheckReport": "agendaparse.inspection.check_report",
    "CheckedPaper": "agendaparse.inspection.check_report",
    "Citation": "agendaparse.models.citation",
    "FactChange": "agendaparse.inspection.changes",
    "ModelSettings": "agendaparse.model_reader.settings",
    "Profile": "agendaparse.profiles",
    "ProfileComparison": "agendaparse.inspection.changes",
    "RecordGroups": "agendaparse.models.lists",
    "RecordList": "agendaparse.models.lists",
    "RecordTuple": "agendaparse.models.lists",
    "ReviewGroup": "agendaparse.inspection.check_report",
    "ReviewPage": "agendaparse.inspection.review.result",
    "SavedPdf": "agendaparse.exporters.pdf",
    "check": "agendaparse.inspection.triage.collect",
    "clear_caches": "agendaparse.runtime.caches",
    "extract_agenda": "agendaparse.extract",
    "extract_membership": "agendaparse.extract",
    "extract_minutes": "agendaparse.extract",
    "extract_rag_tables": "agendaparse.extract",
    "extract_reports": "agendaparse.extract",
    "open_archive": "agendaparse.archive.open",
    "parse": "agendaparse.api",
    "parse_text": "agendaparse.api",
    "pdfium_lock": "agendaparse.readers.pdf.lock",
    "remove_papers": "agendaparse.batch",
    "review": "agendaparse.inspection.review.write",
    "run_batch": "agendaparse.batch",
    "save_pdf": "agendaparse.exporters.pdf",
    "show_evidence": "agendaparse.inspection.evidence",
    "vacuum": "agendaparse.archive.vacuum",
}
_GUESSED_NAMES = {
    **dict.fromkeys(("load", "open", "parse_file", "parse_pdf", "read", "read_pdf"), "parse"),
    "extract_tables": "extract_rag_tables",
    "extract_text": "parse(path).to_markdown",
}

_configure_logging()

if not TYPE_CHECKING:  # a type checker that saw `__getattr__` would accept any misspelt name

    def __getattr__(name: str) -> object:
        """Import a public function or class on first use."""
        if name in _ARCHIVE_MODULES:
            with _delaying_forks(), import_module("agendaparse.archive.open").archive_needed():
                return getattr(import_module(_ARCHIVE_MODULES[name]), name)
        if name not in __all__:
            advice = f". Use agendaparse.{_GUESSED_NAMES[name]}()" if name in _GUESSED_NAMES else ""
            raise AttributeError(f"module {__name__!r} has no attribute {name!r}{advice}")
        with _delaying_forks():
            value = getattr(import_module(_MODULES.get(name, "agendaparse.models")), name)
        globals()[name] = value
        return value


def __dir__() -> list[str]:
    return sorted({*globals(), *__all__})
