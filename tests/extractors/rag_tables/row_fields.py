"""Read the rows of a table, and choose some of their fields."""

from tests.extractors.rag_tables.builders import table


def fields(found, names):
    return [tuple(getattr(row, name) for name in names.split()) for row in found.rows]


def rows(*lines, **options):
    return table(*(line.split(" ; ") if " ; " in line else [line] for line in lines), **options)
