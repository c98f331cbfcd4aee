"""What each block of a report is: labels and their values, headings with what stands under them, clauses, lists.

In this order: `flow` opens the tables that `grids` takes for no data, and has `headings` tell those that nothing sets
apart and `labels` those of the title block (`lines` makes a grid of one that has no table). `captions` and `signatures`
take theirs. Then `parts` walks the rest once, and gives each piece to a label or a section of the `anatomy`.
"""

from agendaparse.roles.report.parts import read_report

__all__ = ["read_report"]
