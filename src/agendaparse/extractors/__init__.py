"""From papers to models: one extractor for each part of a pack.

The large packages `minutes` and `reports` are not imported here, because many papers need neither.
"""

from agendaparse.extractors.agenda import extract_agenda
from agendaparse.extractors.meeting import extract_meeting
from agendaparse.extractors.membership import extract_membership
from agendaparse.extractors.rag import extract_rag_tables
from agendaparse.extractors.section_text import extract_blocks
from agendaparse.extractors.workplans import extract_work_plans

__all__ = [
    "extract_agenda",
    "extract_blocks",
    "extract_meeting",
    "extract_membership",
    "extract_rag_tables",
    "extract_work_plans",
]
