"""Label the blocks of an officer report.

`label_report` runs the steps and returns a `ReportStructure`:

1. `flow` flattens layout tables into rows of blocks; `grids` decides which tables those are.
2. `title_block` proposes several readings of the head of the report and keeps the best.
3. `captions` and `signatures` take their blocks out of the flow.
4. `outline` chooses the main headings, and `segmenter` assigns every block to a label or a section.
5. `recommendations`, `implications`, `paper_lists`, `people` and `body` interpret the sections.
6. `decision` finds what was decided, if the paper is the record of a decision.
"""

from agendaparse.roles.report.report import label_report, label_tables
from agendaparse.roles.report.structure import DataTable, ReportStructure

__all__ = ["DataTable", "ReportStructure", "label_report", "label_tables"]
