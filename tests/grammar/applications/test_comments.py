"""Which sentence of a minute is the consultee's comment."""

import pytest

from agendaparse.grammar.applications.comments import read_comment


@pytest.mark.parametrize(
    "text",
    [
        "Two neighbours objected",
        "The Harbour Society also objected to it",
        "No comments had come from any residents",
        "There were 12 objections to it",
        "A similar scheme on this plot was refused",
        "The lights shall be fitted as they were approved",
        "Reason: a house here is only permitted for a farmer",
        "The council would have liked a survey",
    ],
)
def test_background_is_no_comment(text):
    assert read_comment(text) is None


@pytest.mark.parametrize(
    "comment",
    [
        "Object as neighbours lose light",
        "Refused after neighbours wrote",
        "Residents spoke and the council objected",
        "Permission refused on the same grounds as the earlier scheme",
        "There was no objection",
        "Conditional approval",
        "The PC had no concerns",
        "Members saw no good grounds for objection",
    ],
)
@pytest.mark.parametrize("discussion", ["Cllr Ash supported it", "The council had previously objected"])
def test_the_first_conclusion_outranks_the_discussion(discussion, comment):
    assert read_comment(f"{discussion}. {comment}. It was agreed to support the fete.") == comment


@pytest.mark.parametrize("other", ["A similar scheme on this plot", "The porch in Ash Road"])
def test_the_decision_on_another_case_is_not_added_to_a_comment(other):
    assert read_comment(f"Objection. {other} was refused.") == "Objection"


@pytest.mark.parametrize(
    "comment",
    [
        "Provided the neighbours are told there is no objection",
        "No objection, subject to comments from Highways",
        "No objections from the Parish or residents",
        "Strongly object on highways grounds",
        "Leave to Tree Officer - no objection",
        "All in favour, 0 objections",
        "There was no objection, despite 3 objections online",
        "The district has granted permission but work must start this year",
        "The district refused this application two weeks ago",
        "The district refused this application earlier this month",
    ],
)
def test_a_comment_may_mention_other_people_terms_or_a_time(comment):
    assert read_comment(comment) == comment


@pytest.mark.parametrize("comment", ["We object", "Strongly object", "The Parish objects", "The meeting objected"])
def test_an_objection_outranks_the_remarks_around_it(comment):
    before = "Previous application refused. There were no concerns about the design"
    assert read_comment(f"{before}. {comment}. The Council supports the local plan.") == comment
