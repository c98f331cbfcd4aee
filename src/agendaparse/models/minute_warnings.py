"""The warnings of the minute that a record is in, as frames and displays show them."""

from __future__ import annotations

from agendaparse.models.context.parents import origin_of


def warning_codes(*records: object) -> str:
    """The codes of the warnings and errors about the minutes of some records, in alphabetical order; "" if none.

    An example is "decision-unclaimed; vote-count-mismatch". It is text so that a frame can be sorted and grouped by it.
    """
    origins = map(origin_of, records)
    codes = {found.code for origin in origins for found in origin.diagnostics if found.severity != "info"}
    return "; ".join(sorted(codes))
