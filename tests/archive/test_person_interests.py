"""A person's page gives each interest once, in the sentences of the minutes."""

import copy

import pytest

from agendaparse import AgendaPack
from tests.archive.papers import archive_of, minutes
from tests.archive.query import text_archive
from tests.archive.small import ELMBURY

DECLARED = "Councillor Elm declared a pecuniary interest in Item 3 as a tenant."
SECOND = "Councillor Elm declared a personal interest in Item 4 as an angler."
LET = "RESOLVED that the pier be let."


def person_of(folder, declarations, business="", decision=LET, name="Bo Elm", path="a.md"):
    items = ("Declarations of Interest", declarations), ("Pier", f"{business}\n\n{decision}"), ("Lake", "It is full.")
    return archive_of(folder, {path: minutes(*items)}).person(name)[0]


def interests(person):
    section = str(person).partition("Interests declared")[2].partition("\n\n")[0]
    return [line.strip() for line in section.splitlines()]


@pytest.mark.parametrize(
    ("business", "quoted"),
    [
        ("Councillor Elm took no part in the debate.", True),
        ("Councillor Bo Elm was not present for this item.", True),
        ("Councillor Elm didn't vote.", True),
        ("Councillor Elm abstained.", True),
        ("Councillor Elm had a dispensation to speak.", True),
        ("Councillor Elm returned to the room.", True),
        ("Councillor Elm did not speak or vote.", True),
        ("Councillor Elm did not take any part.", True),
        ("Councillor Elm refrained from voting.", True),
        ("Councillor Elm sat in the public gallery.", True),
        ("Councillor Elm stepped out for this item.", True),
        ("Councillor Elm left at noon.", True),
        ("Elm Road residents did not vote in the poll.", False),
        ("Councillor Elm asked about the rent.", False),
        ("Councillor Elm withdrew her question.", False),
        ("Councillor Elm spoke of the mud left by the tide.", False),
        ("Councillor Elm was thanked, and two abstained.", False),
        ("Councillor Ida Elm took no part in the debate.", False),
        ("Councillor Elmer took no part in the debate.", False),
        ("Councillor Oak took no part in the debate.", False),
    ],
)
def test_what_the_member_did_at_the_item_is_quoted(tmp_path, business, quoted):
    shown = interests(person_of(tmp_path, DECLARED, f"The rent was explained. {business} Others spoke."))
    assert shown[2 : shown.index("What was decided")] == [DECLARED, *([business] if quoted else [])]


@pytest.mark.parametrize(
    ("following", "quoted"),
    [
        (" She had taken advice.", True),
        ("\n\nShe took no part.", True),
        (" The Clerk had granted a dispensation.", True),
        ("\n\nThe Clerk had granted a dispensation.", False),
        (" Councillor Oak had a dispensation.", False),
        (" Having done so, she left.", True),
        (" Both agreed to take no part.", True),
        (" Left the room.", True),
        (" The interest was in the register.", True),
        (" The Chair declared an interest as a neighbour and took no part.", False),
        (" Oak took no part.", False),
        (" Like Councillor Oak, she is a tenant.", False),
        ("\n\nThey were reminded of the register.", False),
        (" The register was signed.", False),
    ],
)
def test_a_sentence_that_goes_on_about_the_member_is_quoted(tmp_path, following, quoted):
    shown = interests(person_of(tmp_path, DECLARED + following))
    assert shown[2 : shown.index("What was decided")] == [DECLARED, *([following.strip()] if quoted else [])]


@pytest.mark.parametrize("label", ["ii)", "•"])
def test_a_list_item_in_the_same_paragraph_is_not_quoted(tmp_path, label):
    business = f"Councillor Elm took no part. {label} The rent was explained."
    assert "Councillor Elm took no part." in interests(person_of(tmp_path, DECLARED, business))


def test_a_roll_call_gives_the_vote_and_is_not_quoted(tmp_path):
    shown = interests(person_of(tmp_path, DECLARED, "For (1) Councillor Elm Abstain (1) Councillor Oak."))
    assert shown[2:4] == [DECLARED, "In named votes on this business: voted for."]


def test_a_sentence_is_not_cut_inside_brackets(tmp_path):
    declared = "Councillor Elm declared an interest in Item 3 as a tenant (of kiosk no. 2 on the pier)."
    assert declared in " ".join(interests(person_of(tmp_path, declared)))


def test_a_member_who_is_named_by_their_office_is_quoted(tmp_path):
    declared = "The Chair declared an interest in Item 3 as a tenant, and took no part."
    paper = minutes(("Declarations of Interest", declared), ("Pier", LET), present="Ann Ash (Chair) and Bo Elm")
    assert declared in interests(archive_of(tmp_path, {"a.md": paper}).person("Ash"))


def test_an_interest_that_is_minuted_twice_is_one(tmp_path):
    again = "Councillor Elm declared an interest as the tenant of a kiosk."
    person = person_of(tmp_path, DECLARED, again)
    assert interests(person)[:4] == ["(1)", "Pier · Cabinet · 4 Jun 2030", DECLARED, again]
    assert interests(copy.deepcopy(person))[0] == "(1)"


def test_each_of_two_interests_has_only_its_own_sentence(tmp_path):
    shown = interests(person_of(tmp_path, f"{DECLARED} {SECOND}"))
    assert shown[0] == "(2)"
    assert [line for line in shown if "Councillor" in line] == [DECLARED, SECOND]


def test_interests_that_are_declared_at_different_items_stay_apart(tmp_path):
    assert interests(person_of(tmp_path, SECOND, "Councillor Elm declared an interest as a tenant."))[0] == "(2)"


@pytest.mark.parametrize(("first", "count"), [("pecuniary", "(2)"), ("prejudicial", "(1)")])
def test_a_pecuniary_interest_is_not_joined_to_one_of_another_class(tmp_path, first, count):
    again = "Councillor Elm declared a personal interest as her brother was the surveyor."
    assert interests(person_of(tmp_path, DECLARED.replace("pecuniary", first), again))[0] == count


def test_the_row_of_a_table_of_interests_is_quoted_after_its_fields(tmp_path):
    row = "Cllr Elm | 3 | Pecuniary, as a tenant | Took no part"
    table = f"| Member | Item | Interest | Action |\n|---|---|---|---|\n| {row} |\n| Cllr Oak | 3 | Personal | Left |"
    shown = interests(person_of(tmp_path, table))
    assert shown[2 : shown.index("What was decided")] == ["Pecuniary, as a tenant", row]


def test_a_copy_shows_the_fields_of_the_declaration(tmp_path):
    person = person_of(tmp_path, f"{DECLARED} She left the room.")
    assert "(left the room)" not in str(person)
    assert "as a tenant (left the room)" in str(copy.deepcopy(person))


def test_a_decision_is_folded_in_its_lines_and_never_cut(tmp_path):
    noted = "".join(
        f"{number}. That survey {number} of {'the very long pier and ' * 6}so on be noted.\n" for number in (1, 2, 3)
    )
    person = person_of(tmp_path, DECLARED, decision=f"RESOLVED:\n\n{noted}4. That rents rise.")
    assert "4. That rents rise." in interests(person)
    assert "That rents rise." in person._repr_html_().partition("<details><summary>What was decided")[2]


def test_a_long_file_name_is_folded_and_printed_once(tmp_path):
    name = "Printed minutes of the meeting of the Cabinet in June 2030.md"
    person = person_of(tmp_path, f"{DECLARED} {SECOND}", path=name)
    assert [line.partition(",")[0] for line in interests(person) if ", line" in line] == [name, "Same file"]
    assert person._repr_html_().count("<summary>Source, line") == 2


def test_printed_people_fit_a_windows_code_page_and_have_no_field_names(tmp_path):
    archive = archive_of(tmp_path, {"a.md": minutes(present="Ann Ash, Bob Ash and Bo Elm")})
    assert b"1 of 1" in str(archive.person("Elm")).encode("cp1252")
    assert "[1]  Bob Ash · Elmbury" in str(archive.person("Ash"))


def page_of_tenant(folder, *, interest=None, motion=None, decisions=()):
    """The lines of the interest of a member who is a tenant of the pier, between its title and its source."""
    ash = {"name": "Ann Ash", "office": "Cllr"}
    declaration = {"person": ash, "who": "Cllr Ann Ash", "interest": "a tenant", "items": ["2"]} | (interest or {})
    motions = [] if motion is None else [{"vote": {"noes": {"people": [ash]}}} | motion]
    pier = {"number": "2", "title": "Pier", "motions": motions, "resolutions": decisions}
    items = [{"number": "1", "declarations": [declaration]}, pier]
    paper = {"council": ELMBURY, "committee": "Cabinet", "date": "2030-05-07", "items": items}
    pack = AgendaPack(source={"sha256": "0" * 64}, minutes=[paper])
    return interests(text_archive.archive_of(folder, {"a.md": pack}).person("Ash"))[2:-1]


@pytest.mark.parametrize(
    ("motion", "decisions", "expected"),
    [
        ({"text": "Sell it.", "outcome": "lost"}, [], ["What was put", "Voted against · motion lost", "Sell it."]),
        ({}, [], ["What was put", "Voted against", "Its wording was not read."]),
        (
            {"text": "Sell it.", "outcome": "carried"},
            [{"text": "that it be sold.", "motion_index": 0}],
            ["What was decided", "Voted against · motion carried", "that it be sold."],
        ),
    ],
    ids=["a motion", "no wording", "a decision"],
)
def test_a_vote_on_declared_business_has_the_decision_or_else_the_motion(tmp_path, motion, decisions, expected):
    shown = page_of_tenant(tmp_path, motion=motion, decisions=decisions)
    assert shown == ["a tenant", "In named votes on this business: voted against.", *expected]


@pytest.mark.parametrize(
    ("interest", "expected"),
    [
        ({}, "a tenant"),
        ({"kind": "non_pecuniary"}, "a tenant (non-pecuniary)"),
        ({"kind": "personal", "interest": "Personal, as a tenant"}, "Personal, as a tenant"),
        ({"interest": None}, "The nature of the interest was not read."),
    ],
)
def test_an_interest_without_a_sentence_or_a_result_has_only_its_fields(tmp_path, interest, expected):
    assert page_of_tenant(tmp_path, interest=interest) == [expected]
