"""RAG tables: scorecards, action plans, savings trackers and risk registers that rate their rows.

The tables of a paper go in, and `RagTable` models come out of `records`. Start at `label`.
"""

from agendaparse.extractors.rag_tables.label import (
    LabelledRagTable,
    cell_roles,
    has_rag_table,
    label_rag_tables,
    status_test,
)

__all__ = ["LabelledRagTable", "cell_roles", "has_rag_table", "label_rag_tables", "status_test"]
