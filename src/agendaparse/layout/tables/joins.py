"""Record on a table that a part was joined to it, or why it was not joined to the one before."""

from dataclasses import replace

from agendaparse.document import Cell, Step, Table


def kept_apart(below: Table, objection: Step) -> Table:
    """A copy of a table that records why it was not joined to the one before it."""
    return replace(below).note(objection.rule, f"not joined to the table before it, because {objection.reason}")


def with_part(above: Table, below: Table, cells: list[Cell], join: Step) -> Table:
    """The table that two parts make, given all its cells. It keeps the steps of both."""
    pages = tuple(dict.fromkeys((*above.pages, *below.pages)))
    own = (step for step in below.steps if step not in above.steps)
    return replace(above, cells=cells, pages=pages, steps=(*above.steps, join, *own))
