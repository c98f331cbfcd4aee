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
    from agendaparse.archive.reader import Archive
    from agendaparse.archive.vacuum import vacuum
    from agendaparse.batch import remove_papers, run_batch
    from agendaparse.exporters.pdf import save_pdf
    from agendaparse.extract import (
        extract_agenda,
        extract_membership,
        extract_minutes,
        extract_rag_tables,
        extract_reports,
    )
    from agendaparse.inspection.evidence import show_evidence
    from agendaparse.inspection.review.write import review
    from agendaparse.inspection.triage.collect import check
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
    "Implication",
    "ItemDocument",
    "ItemPapers",
    "Meeting",
    "Member",
    "MinuteItem",
    "MinuteParagraph",
    "Minutes",
    "MissingExtraError",
    "ModelError",
    "ModelUse",
    "Motion",
    "NotAPdfError",
    "PageRange",
    "ParseTimeoutError",
    "Part",
    "Person",
    "Profile",
    "Quality",
    "Quantity",
    "RagPeriod",
    "RagRow",
    "RagTable",
    "Recommendation",
    "RegisterEntry",
    "Report",
    "ReportParagraph",
    "Resolution",
    "ResolutionClause",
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
if TYPE_CHECKING:  # it needs the extra `archive`, and `from agendaparse import *` must work without
    __all__ += ["Archive"]

_FUNCTION_MODULES = {
    "Profile": "agendaparse.profiles",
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
        """Import a public function or model class on first use."""
        if name == "Archive":
            with import_module("agendaparse.archive.open").archive_needed():
                return import_module("agendaparse.archive.reader").Archive
        if name not in __all__:
            advice = f". Use agendaparse.{_GUESSED_NAMES[name]}()" if name in _GUESSED_NAMES else ""
            raise AttributeError(f"module {__name__!r} has no attribute {name!r}{advice}")
        with _delaying_forks():
            value = getattr(import_module(_FUNCTION_MODULES.get(name, "agendaparse.models")), name)
        globals()[name] = value
        return value


def __dir__() -> list[str]:
    return sorted({*globals(), *__all__})
