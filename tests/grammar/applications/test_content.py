"""What an unlabelled site or proposal may hold."""

import pytest

from agendaparse.grammar.applications.content import address_in, checked_proposal, checked_site


@pytest.mark.parametrize(
    "form",
    [
        "HOU {}",
        "Mr & Mrs A. Roe, {}",
        "Ms Roe {}",
        "{}, Ms Roe",
        "{} (emailed to members)",
        "{}. Applicant Jo Roe",
        "{} Planning Appeal",
    ],
)
def test_names_and_notes_are_no_part_of_a_site(form):
    assert checked_site(form.format("4 Mill Lane")) == "4 Mill Lane"


@pytest.mark.parametrize(
    "site",
    [
        "Hill Farm HW1 2AB and 4 Mill Lane",
        "Miss Roe's Cottage, Overton",
        "Hill Farm (was Top Farm)",
        "4 Councillor Lane",
        "Application Site, Mill Lane",
    ],
)
def test_an_address_is_not_cut(site):
    assert checked_site(site) == site


def test_a_sentence_after_the_postcode_does_not_cost_the_site():
    assert checked_site("Hill Farm HW1 2AB The plan was shown in Quay Hall") == "Hill Farm HW1 2AB"


def test_other_business_is_no_site():
    assert checked_site("Planning Committee at Quay House, Mill Lane") is None


@pytest.mark.parametrize(
    ("text", "proposal"),
    [
        ("Porch - plans circulated", "Porch"),
        ("Porch Deadline 4 May", "Porch"),
        ("Porch (oak, awaiting details) and steps", "Porch (oak, awaiting details) and steps"),
        ("4-A. Porch", "Porch"),
        ("Porch. Proposed Cllr Ash, seconded Cllr Elm", "Porch"),
        ("Porch to Applicant's Office", "Porch to Applicant's Office"),
        ("Proposed works", None),
        ("Quay Bungalow, Mill Lane Ms Roe", None),
        ("Erection of Ms Roe's porch, Mill Lane", "Erection of Ms Roe's porch, Mill Lane"),
    ],
)
def test_a_proposal_is_only_its_works(text, proposal):
    assert checked_proposal(text) == proposal


@pytest.mark.parametrize(
    ("works", "address"),
    [
        ("Porch to the front 4 Mill Lane Overton", "4 Mill Lane Overton"),
        ("New sign, The Quay Inn", "The Quay Inn"),
        ("New pool, Tennis Court", None),
        ("Change of use to form 2 Holiday Cottages", None),
        ("Dormer at First Floor", None),
        ("Moving a barn at Hill Farm to a yard at Top Farm", None),
    ],
)
def test_the_only_address_in_a_proposal_is_its_site(works, address):
    assert address_in(works) == address
