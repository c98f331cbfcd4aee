"""The reason that `inspect` gives for a kind that the paper states."""

import pytest

from agendaparse.examples import paper_of
from agendaparse.pipeline.layout import lay_out_pack
from agendaparse.readers import read
from tests.split.build import document, page, split

AGENDA = "# Planning Committee\n9 July 2031 at 6.00 pm\n# AGENDA\n1. Apologies for absence\n2. Applications\n"
REPORT = "Subject: {0}\n\nFrom: Clerk\n\nRecommendation: That a pump be bought.\n\nThe old one has failed.\n\n"
FORM = (
    "Reg. No. {0}\n\n{1}\n\nErection of a porch\n\n"
    "# Site Description\nThe plot is flat, and it has houses on two sides.\n"
    "# Recommendation\nThat permission be granted.\n\n"
)
FORMS = FORM.format("31/0412/FUL", "Fernlea, Pound Lane") + FORM.format("31/0500/FUL", "Hill Farm, Overton")


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        (REPORT.format("Lido") + REPORT.format("Boathouse"), "its first lines mark it as such"),
        (f"{AGENDA}\n{FORMS}", "it has the form of the other reports on applications"),
    ],
)
def test_the_start_of_a_report_states_its_kind(text, reason):
    paper = split(lay_out_pack(read(text.encode(), form="markdown")), {}).papers[-1]
    assert (paper.kind, paper.kind_reason) == ("report", reason)


def test_a_heading_states_the_kind_of_a_text():
    paper = paper_of("# Minutes\n\nPresent: Cllrs Ash and Elm")
    assert (paper.kind, paper.kind_reason) == ("minutes", "its markup or its first heading marks it as such")


def test_a_bookmark_states_the_kind_of_minutes():
    pages = page(1, "Agenda", "1. Minutes"), page(2, "Present: Cllr Ash", "The pier was discussed.")
    layout = document(*pages, outline=[("Agenda", 0, 1), ("1 Minutes of the Pier Committee", 0, 2)])
    paper = split(layout, {}).papers[1]
    assert (paper.kind, paper.kind_reason) == ("minutes", "its bookmark names minutes, and it lists those present")
