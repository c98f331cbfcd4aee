"""Code that uses the additions of version 0.15.0."""

import agendaparse

AGENDA = """Harnwell Town Council
Planning Committee
7 May 2030 at 7pm

Agenda

1. Apologies

2. Planning Applications

30/0123/FUL - 4 Mill Lane - Single storey rear extension"""

pack = agendaparse.parse_text(AGENDA)
assert [found.reference for item in pack.agenda or () for found in item.applications] == ["30/0123/FUL"]
assert issubclass(agendaparse.MissingExtraError, ImportError)
