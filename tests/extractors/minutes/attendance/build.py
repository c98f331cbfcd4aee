"""Build minutes from a text diagram of their first page, and summarise their attendance."""

import re

from agendaparse.extractors.common.context import Context
from agendaparse.pipeline.layout import lay_out_pack
from agendaparse.split.paper import Paper
from tests.extractors.minutes.build import read_minutes
from tests.layout.build import document, page, run

TITLE = """
                        #HAZELMOOR BOROUGH COUNCIL

Minutes of the meeting of the Parks Committee held on 3 March 2031 at 7.00 pm

"""
ITEMS = """

#1.    #MINUTES

       The minutes of the last meeting were agreed as a correct record and were
       signed by the Chair.

#2.    #ALLOTMENT RENTS

       The Committee considered a report on the rents of plots for the next year
       and noted it.
"""
MARKS = {"chair": "*", "vice_chair": "+", None: ""}


def paper_from_diagram(diagram):
    """A one-page paper. Two spaces or more separate runs, and "#" makes the run after it bold."""
    runs = [
        run(found["text"], 72 + 5 * found.start(), 70 + 12 * row, size=10, bold=bool(found["bold"]))
        for row, line in enumerate((TITLE + diagram + ITEMS).splitlines())
        for found in re.finditer(r"(?P<bold>#)?(?P<text>\S+(?: \S+)*)", line)
    ]
    pages = lay_out_pack(document(page(runs))).pages
    return Paper("minutes", None, None, pages, [item for one in pages for item in one.items])


def minutes_from_diagram(diagram):
    return read_minutes(paper_from_diagram(diagram), Context())


def summary(minutes):
    """Sorted names by status; "*" marks the chair, "+" the vice-chair and ">" the member replaced."""
    found = {}
    for one in minutes.attendance:
        replaced = f">{one.substituting_for.name}" if one.substituting_for else ""
        found.setdefault(one.status, []).append(f"{one.person.name}{MARKS[one.role]}{replaced}")
    return {status: sorted(names) for status, names in found.items()}


def expected(text):
    """Parse "present: Ann Ash* / Bo Elm | officer: Cy Fir" into the form that `summary` returns."""
    groups = (group.split(": ") for group in " ".join(text.split()).split(" | ") if group)
    return {status: sorted(names.split(" / ")) for status, names in groups}
