"""A proposal goes on after a dash or a colon, but not into a remark."""

import pytest

import agendaparse
from agendaparse.grammar.applications.subjects import split_subject

TOP = "Overton Parish Council\n\nYou are summoned to a meeting on 9 July 2031.\n\nAGENDA\n\n1. Apologies"


@pytest.mark.parametrize(
    ("proposal", "remark"),
    [
        pytest.param("Listed building consent - repointing of chimney", "", id="kind of consent"),
        pytest.param("Variation of condition 2 – changes to doors", "", id="after a number"),
        pytest.param("Non-material amendment: wider gates", "", id="colon"),
        pytest.param("Non-material amendment: slate in place of tiles", "", id="unusual words"),
        pytest.param("Listed building consent - lime plaster throughout", "", id="unusual words after a dash"),
        pytest.param("Listed building consent", " - reply by Friday", id="deadline"),
        pytest.param("Listed building consent", " - copies already sent round the council", id="circulation"),
        pytest.param("Discharge of condition 4 - parking", "", id="one word"),
        pytest.param("Demolition of garage - erection of a dwelling - new access", "", id="three parts"),
        pytest.param(
            "Variation of condition 2 of 29/0100/FUL - Erection of a barn - Alterations to doors. Removal of a shed",
            "",
            id="two sentences",
        ),
        pytest.param("Rear extension", " - end of month", id="remark after works"),
        pytest.param("Installation of solar panels", " - members to reply", id="task"),
        pytest.param("Installation of solar panels", " - not yet decided", id="progress"),
        pytest.param(
            "Erection of a porch and a detached garage", " - extension of time requested", id="extension of time"
        ),
        pytest.param("Listed building consent", " - no objection", id="comment"),
        pytest.param("Variation of condition 2", " - for information", id="purpose"),
        pytest.param("Variation of condition 2", " - previously circulated", id="note on papers"),
        pytest.param("Rear extension", " - the porch has been built", id="event"),
        pytest.param("Listed building consent", " - Mr Roe", id="applicant"),
    ],
)
def test_the_whole_proposal(proposal, remark):
    text = f"{TOP}\n\n2. Planning applications\n\n31/0412/FUL - 4 Mill Lane - {proposal}{remark}\n\n3. Finance"
    [found] = agendaparse.extract_agenda(text=text)[1].applications
    assert (found.site, found.proposal) == ("4 Mill Lane", proposal)


def test_a_long_list_is_not_one_proposal():
    assert split_subject(" - ".join(["Rear extension"] * 50)).proposal == "Rear extension"
