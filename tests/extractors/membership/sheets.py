"""Build a front sheet around a list of members."""

import re

import agendaparse
from tests.extractors.front_sheets import printed

TITLE = "#HAZELMOOR BOROUGH COUNCIL\n#Parks Committee\nTuesday 4 March 2031 at 7.00 pm\n\n"
ITEMS = "\n\n#AGENDA\n\n1.   Apologies for absence\n\n2.   Minutes\n\n3.   Allotments\n"
THREE = [("Ann Ash", "chair"), ("Bo Elm", "member"), ("Cy Oak", "member")]


def front_sheet(diagram):
    """Two spaces or more separate runs, and "#" makes the run after it bold."""
    return printed(
        f"{72 + 5.6 * run.start()} {70 + 14 * row} {'**' if run['bold'] else ''}{run['text']}"
        for row, line in enumerate((TITLE + diagram + ITEMS).splitlines())
        for run in re.finditer(r"(?P<bold>#)?(?P<text>\S+(?: \S+)*)", line)
    )


def members(text, committee="Parks Committee"):
    """The membership of a typed front sheet with this text."""
    title = f"Hazelmoor District Council\n\n{committee}\n\nDate: 4 March 2031"
    return agendaparse.parse_text(f"{title}\n\n{text}\n\nAGENDA\n\n1. Apologies\n\n2. Minutes\n\n3. Pier\n").membership
