"""The analysis of the verbs of deciding in a sentence."""

import pytest

from agendaparse.grammar.decisions.predicates import find_predicates


@pytest.mark.parametrize(
    ("sentence", "expected"),
    [
        ("The Committee approved the budget.", "approve active stated body"),
        ("Members read the lease and unanimously approved it.", "approve active stated members"),
        ("The Panel, having seen the pier, refused the licence.", "refuse active stated body"),
        ("All were in agreement that the pier be let.", "agree active stated members"),
        ("The Chair of the Committee agreed to attend.", "agree active stated other"),
        ("Some Members agreed to help.", "agree active stated other"),
        ("Cllr Ash saw the Council and agreed to attend.", "agree active stated other"),
        ("The minutes of 4 May 2031 were read and approved.", "approve passive stated None"),
        ("The accounts, which had been circulated, were approved.", "approve passive stated None"),
        ("The lease was approved by 4 votes to 1.", "approve passive stated None"),
        ("The lease was approved by the landlord.", "approve passive stated other"),
        ("He said that the gate was broken and it was agreed to mend it.", "agree passive stated None"),
        ("He said that the lease was approved.", "approve passive reported None"),
        ("The lease was not approved.", "approve passive denied None"),
        ("If the lease was approved, work could start.", "approve passive conditional None"),
        ("The lease had been approved.", "approve passive earlier None"),
        ("The lease was approved in March.", "approve passive earlier None"),
        ("At its last meeting the Committee approved the lease.", "approve active earlier body"),
        ("The lease that was approved has run out.", "approve passive subordinate None"),
        ("Accounts approved.", "approve fragment stated None"),
        ("That approval of the details be refused.", "refuse operative stated None"),
        ("To grant the licence.", "grant operative stated None"),
        ("That it be not granted.", "grant operative denied None"),
        ("It follows the approved plans.", "approve modifier subordinate None"),
    ],
)
def test_analysis(sentence, expected):
    assert [f"{one.verb} {one.form} {one.status} {one.agent}" for one in find_predicates(sentence)] == [expected]
