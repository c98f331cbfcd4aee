"""The post that follows a name in a list of attendees."""

import pytest

from agendaparse.grammar.names.attendees import people_listed


@pytest.mark.parametrize(
    "post",
    ["legal officer", "solicitor", "Harbour Services and Development Manager", "Port Services & Estates Officer"],
)
def test_all_that_follows_one_name_is_the_post(post):
    assert [(person.name, person.position) for person in people_listed(f"Jo Fir, {post}")] == [("Jo Fir", post)]


@pytest.mark.parametrize(
    "text",
    [
        "Jo Fir, one officer",
        "Jo Fir, two officers",
        "Jo Fir, on holiday",
        "Jo Fir and legal officer",
        "Cllr Fir, legal officer",
        "Al Box, Jo Fir, legal officer",
    ],
)
def test_other_words_in_lower_case_are_no_post(text):
    assert people_listed(text)[-1].position is None


def test_words_after_several_names_do_not_start_a_post():
    assert people_listed("Al Box, Jo Fir, Harbour Services and Town Clerk")[-1].position in (None, "Town Clerk")


@pytest.mark.parametrize(
    ("text", "names"),
    [
        ("Cllrs Ann Ash, Bo Elm, Oak and Di Yew", ["Ann Ash", "Bo Elm", "Oak", "Di Yew"]),
        ("Cllrs Ann Ash, Bo Elm, Hawthorn & Di Yew", ["Ann Ash", "Bo Elm", "Hawthorn", "Di Yew"]),
        ("Cllrs Ann Ash, Bo Elm, Peter and Di Yew", ["Ann Ash", "Bo Elm", "Peter Yew", "Di Yew"]),
        ("Cllrs Ann Ash, Bo Elm, Rupert and Di Yew", ["Ann Ash", "Bo Elm", "Rupert Yew", "Di Yew"]),
        ("Cllrs Ann Ash, Olu and Di Yew, Bo Elm", ["Ann Ash", "Olu Yew", "Di Yew", "Bo Elm"]),
    ],
)
def test_only_a_couple_shares_a_surname(text, names):
    assert [person.name for person in people_listed(text)] == names
