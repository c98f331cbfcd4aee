"""Attendance, titles and interests as planning, licensing and joint committees minute them."""

import pytest

from agendaparse.grammar.names.attendees import people_listed
from tests.extractors.minutes.build import minutes_of

PRESENT = "Present: Councillors Ash, Elm and Oak"
ITEMS = "1. Minutes\nResolved: That they be signed.\n2. Urgent Business\nThere was none."


@pytest.mark.parametrize("words", ["present as an alternate", "acting as reserve", "standing in"])
def test_a_substitute_in_the_sentence_of_apologies_sent_none(words):
    sentence = f"Apologies for absence were received from Councillor Yew, with Councillor Oak {words}."
    people = minutes_of(PRESENT, sentence, ITEMS).attendance
    assert [entry.person.name for entry in people if entry.status == "apologies"] == ["Yew"]
    assert people[2].substituting_for.name == "Yew"


def test_a_representative_who_sends_apologies_does_not_end_their_list():
    people = minutes_of(PRESENT, "Apologies: Jo Fir - Tenant Representative", "Al Box", ITEMS).attendance
    assert [entry.person.name for entry in people if entry.status == "apologies"] == ["Jo Fir", "Al Box"]


def test_the_representative_of_another_body_continues_the_list():
    people = minutes_of(PRESENT, "The representative of the Harbour Users' Association: Cllr Yew", ITEMS).attendance
    assert [entry.person.name for entry in people if entry.status == "present"] == ["Ash", "Elm", "Oak", "Yew"]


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


def test_a_connection_under_disclosures_by_members_is_a_declaration():
    lines = ["3. Disclosures by Members and Officers", "Councillor Elm said that she was a trustee of the pier."]
    assert [interest.person.name for interest in minutes_of(PRESENT, ITEMS, *lines).items[2].declarations] == ["Elm"]


HEARING = (
    "Application for a new premises licence under the Licensing Act 2003 for the former lifeboat station "
    "and its yard at the north end of Quay Road, Elmbury"
)


@pytest.mark.parametrize(
    ("heading", "title"),
    [
        ("Petition - Lamps on the pier", "Petition - Lamps on the pier"),
        ("Petitions - see below", "Petitions"),
        (HEARING, HEARING),
        (f"{HEARING}.", None),
        (f"{HEARING} was heard", None),
        (" and ".join([HEARING] * 3), None),
    ],
)
def test_a_plain_heading_above_its_text_is_all_title_unless_it_is_a_sentence(heading, title):
    lines = [f"3. {heading}", "Resolved: That it be granted.", "4. Work Plan", "The plan was noted."]
    assert minutes_of(PRESENT, ITEMS, *lines).items[2].title == title


def test_the_second_line_of_a_title_is_not_the_committees_name():
    title = "**MINUTES**\n**OF THE MEETING OF THE HARBOUR COMMITTEE**\n**4 JUNE 2030**"
    assert minutes_of(title, PRESENT, ITEMS).committee.title() == "Harbour Committee"
