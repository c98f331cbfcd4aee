"""RAG tables: scorecards, action plans, savings trackers and risk registers that rate their rows. Start at `label`."""

from agendaparse.roles.rag.label import LabelledRagTable, cell_roles, has_rag_table, label_rag_tables, status_test

__all__ = ["LabelledRagTable", "cell_roles", "has_rag_table", "label_rag_tables", "status_test"]
