"""The results of a parse: frozen pydantic models, with one module for each part of a pack.

`AgendaPack` is the root. `AgendaPack.model_dump(mode="json")` gives the form that the JSON Schema describes.
"""

from agendaparse.diagnostics import Severity
from agendaparse.grammar.numbers.quantity import Quantity
from agendaparse.models.agenda import AgendaItem, ItemDocument
from agendaparse.models.application import Application, ApplicationOutcome
from agendaparse.models.chunk import TextChunk
from agendaparse.models.common import (
    BBox,
    Clause,
    Contact,
    CountMap,
    Evidence,
    FrozenMap,
    Model,
    PageRange,
    Record,
    Signatory,
    TextMap,
    TimeOfDay,
    Where,
)
from agendaparse.models.correction import Correction, CorrectionAction
from agendaparse.models.diagnostic import Diagnostic, DiagnosticCode
from agendaparse.models.figure import Figure
from agendaparse.models.item_papers import ClauseVerdict, EarlierDecision, ItemPapers
from agendaparse.models.meeting import Meeting, MeetingKind, Member, MemberRole, NotHeldReason
from agendaparse.models.minutes import (
    Action,
    ActionBasis,
    Attendance,
    AttendanceStatus,
    ChairRole,
    Declaration,
    InterestKind,
    MinuteItem,
    MinuteParagraph,
    Minutes,
    Motion,
    MotionKind,
    MotionOutcome,
    Resolution,
    ResolutionBasis,
    ResolutionClause,
    ResolutionKind,
    Vote,
    VoteSide,
)
from agendaparse.models.pack import SCHEMA_VERSION, AgendaPack, PartName, Source, TextLayer
from agendaparse.models.people import Person
from agendaparse.models.quality import Quality
from agendaparse.models.rag import Direction, RagPeriod, RagRow, RagStatus, RagTable, StatusSource
from agendaparse.models.report import (
    BackgroundPaper,
    Consideration,
    EqualityAnswer,
    Implication,
    Part,
    Recommendation,
    Report,
    ReportParagraph,
)
from agendaparse.models.section import ModelUse, Section, SectionBlock, SectionBlockKind, SectionKind
from agendaparse.models.table import Table
from agendaparse.models.workplan import RegisterEntry, WorkPlan, WorkPlanEntry

__all__ = [
    "SCHEMA_VERSION",
    "Action",
    "ActionBasis",
    "AgendaItem",
    "AgendaPack",
    "Application",
    "ApplicationOutcome",
    "Attendance",
    "AttendanceStatus",
    "BBox",
    "BackgroundPaper",
    "ChairRole",
    "Clause",
    "ClauseVerdict",
    "Consideration",
    "Contact",
    "Correction",
    "CorrectionAction",
    "CountMap",
    "Declaration",
    "Diagnostic",
    "DiagnosticCode",
    "Direction",
    "EarlierDecision",
    "EqualityAnswer",
    "Evidence",
    "Figure",
    "FrozenMap",
    "Implication",
    "InterestKind",
    "ItemDocument",
    "ItemPapers",
    "Meeting",
    "MeetingKind",
    "Member",
    "MemberRole",
    "MinuteItem",
    "MinuteParagraph",
    "Minutes",
    "Model",
    "ModelUse",
    "Motion",
    "MotionKind",
    "MotionOutcome",
    "NotHeldReason",
    "PageRange",
    "Part",
    "PartName",
    "Person",
    "Quality",
    "Quantity",
    "RagPeriod",
    "RagRow",
    "RagStatus",
    "RagTable",
    "Recommendation",
    "Record",
    "RegisterEntry",
    "Report",
    "ReportParagraph",
    "Resolution",
    "ResolutionBasis",
    "ResolutionClause",
    "ResolutionKind",
    "Section",
    "SectionBlock",
    "SectionBlockKind",
    "SectionKind",
    "Severity",
    "Signatory",
    "Source",
    "StatusSource",
    "Table",
    "TextChunk",
    "TextLayer",
    "TextMap",
    "TimeOfDay",
    "Vote",
    "VoteSide",
    "Where",
    "WorkPlan",
    "WorkPlanEntry",
]
