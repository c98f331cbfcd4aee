"""What an answer can say about debates and interests, and when its quoted words overrule it."""

import pytest

from tests.model_reader.samples import MINUTES, MINUTES_ANSWER, Scripted, codes, parse, with_minute

RIVALS = """\
Motion

That the tolls rise.

Moved by Councillor Ash, seconded by Councillor Fir.

Amendment

That the ferry stay free.

Moved by Councillor Oak, seconded by Councillor Elm.

Decision

On a show of hands, the Motion was carried by 4 votes to 3."""
UNFAMILIAR_RIVALS = "Ann Ash floated a toll, and Di Oak a free ferry.\n\nThe first of them was carried."


def messages(pack):
    return [one.message for one in pack.diagnostics if one.code.startswith("model-")]


def test_an_outcome_that_both_readers_give_stands(tmp_path):
    motion = {"mover": "@Ash^Moved by Councillor Ash"}
    amendment = {"mover": "@Oak^Moved by Councillor Oak", "outcome": "lost", "outcome_words": "@Motion was carried"}
    pack = with_minute(RIVALS, {"motions": [motion, amendment]}, tmp_path)
    assert [one.outcome for one in pack.minutes[0].item(4).motions] == ["carried", "lost"]
    assert messages(pack) == []


def test_a_motion_is_lost_by_the_words_that_carry_its_rival(tmp_path):
    motions = [
        {"text": f"@{text}", "outcome": outcome, "outcome_words": "@first of them was carried"}
        for text, outcome in (("a toll", "carried"), ("a free ferry", "lost"))
    ]
    pack = with_minute(UNFAMILIAR_RIVALS, {"motions": motions}, tmp_path)
    assert [one.outcome for one in pack.minutes[0].item(4).motions] == ["carried", "lost"]
    assert "model-contradicted" not in codes(pack)


def test_no_message_credits_the_model_with_an_outcome_that_overruled_it(tmp_path):
    motion = {"text": "@a toll", "outcome": "lost", "outcome_words": "@was carried"}
    pack = with_minute(UNFAMILIAR_RIVALS, {"motions": [motion]}, tmp_path)
    assert pack.minutes[0].item(4).motions[0].outcome == "carried"
    assert "The model's 'lost' was not taken, because it quotes “was carried”, which means 'carried'." in messages(pack)
    assert not any("carried" in message for message in messages(pack) if "the model reads" in message)


def test_a_status_that_both_readers_give_stands(tmp_path):
    present, apologies = MINUTES_ANSWER["attendance"]
    pack = parse(
        MINUTES, MINUTES_ANSWER | {"attendance": [present, apologies | {"status_words": "@Present"}]}, tmp_path
    )
    assert (pack.minutes[0].attendance[3].status, codes(pack)) == ("apologies", [])


def test_a_decision_that_both_readers_give_is_no_remark(tmp_path):
    text = "RESOLVED:\n\nMembers felt that the pier was too old."
    pack = with_minute(text, {"resolutions": [], "narrative_decisions": ["@Members felt ... @too old."]}, tmp_path)
    assert [one.text for one in pack.minutes[0].item(4).resolutions] == ["Members felt that the pier was too old."]
    assert "model-contradicted" not in codes(pack)


@pytest.mark.parametrize("office", ["the Leader", "the Cabinet Member for Parks, Ferries and Coastal Defence"])
def test_a_mover_may_be_named_by_office(tmp_path, office):
    pack = with_minute(f"Then {office} floated a kiosk.", {"motions": [{"mover": f"@{office}"}]}, tmp_path)
    assert pack.minutes[0].item(4).motions[0].proposer.name == office


def test_the_attendance_names_an_office_that_only_the_model_reads(tmp_path):
    text = "Then the Chair floated a kiosk. Hands up: the Chair, Elm.\n\nThe Chair owned up to a stake in it."
    motion = {"mover": "@the Chair", "ayes": {"names": ["@the Chair^Hands", "@Elm^Hands"]}}
    fields = {"motions": [motion], "declarations": [{"name": "@The Chair^owned", "interest": "@a stake in it"}]}
    item = with_minute(text, fields, tmp_path).minutes[0].item(4)
    mover = item.motions[0].proposer
    assert (mover.name, mover.office, mover.raw) == ("Ann Ash", "Councillor", "the Chair")
    assert [voter.name for voter in item.motions[0].vote.ayes.people] == ["Ann Ash", "Elm"]
    assert item.declarations[0].person.name == "Ann Ash"


@pytest.mark.parametrize(
    ("before", "office"),
    [
        ("Councillor Elm took the chair.", "the Chair"),
        ("No news.\n\n## 5. Election of Chair\n\nIt fell to Elm.", "the Chair"),
        ("No news.", "the Chair of Finance"),
        ("No news.", "the Vice-Chair"),
    ],
)
def test_an_office_whose_holder_is_uncertain_gets_no_name(tmp_path, before, office):
    fields = {"motions": [{"mover": f"@{office}^floated"}]}
    pack = with_minute(f"{before}\n\nThen {office} floated a kiosk.", fields, tmp_path)
    assert [motion.proposer.name for item in pack.minutes[0].items[3:] for motion in item.motions] == [office]


def test_the_mayors_interest_is_not_given_to_the_chair(tmp_path):
    pack = with_minute("The Mayor owned up to a stake.", {"declarations": [{"name": "@The Mayor"}]}, tmp_path)
    assert pack.minutes[0].item(4).declarations[0].person.name == "The Mayor"


def test_an_absent_holder_of_an_office_is_not_taken_for_the_mover(tmp_path):
    text = MINUTES.replace("Di Oak", "Di Oak (Leader)") + "\nThen the Leader floated a kiosk.\n"
    *items, last = MINUTES_ANSWER["items"]
    pack = parse(text, MINUTES_ANSWER | {"items": [*items, last | {"motions": [{"mover": "@the Leader"}]}]}, tmp_path)
    assert pack.minutes[0].item(3).motions[0].proposer.name == "the Leader"


def test_the_details_of_a_declaration_may_be_printed_apart(tmp_path):
    text = "All of these are non-financial, and each left the room.\n\nUnder 2 & 3\n\nUp spoke Ed Yew, a tenant."
    declaration = {
        "name": "@Ed Yew",
        "items": ["@2 & 3"],
        "kind": "non_pecuniary",
        "kind_words": "@non-financial",
        "withdrew": True,
        "withdrew_words": "@left the room",
    }
    (found,) = with_minute(text, {"declarations": [declaration]}, tmp_path).minutes[0].item(4).declarations
    assert (found.kind, found.items, found.withdrew) == ("non_pecuniary", ("2", "3"), True)


def test_a_group_may_declare(tmp_path):
    declaration = {"group": "@the whole bench", "interest": "@a personal interest as tenants"}
    pack = with_minute(
        "Up spoke the whole bench, with a personal interest as tenants.", {"declarations": [declaration]}, tmp_path
    )
    (found,) = pack.minutes[0].item(4).declarations
    assert (found.person, found.who, found.kind) == (None, "the whole bench", "personal")


def test_a_pointer_may_name_the_second_occurrence(tmp_path):
    paper = f"{MINUTES}\nA kiosk was not carried, but a pier was carried.\n"

    def model(request):
        block = request.text.rpartition("[")[2].partition("]")[0]
        motion = {"text": "@a pier", "outcome": "carried", "outcome_words": f"[{block}#2] carried"}
        *first, last = MINUTES_ANSWER["items"]
        return Scripted(MINUTES_ANSWER | {"items": [*first, last | {"motions": [motion]}]})(request)

    pack = parse(paper, model, tmp_path)
    assert (pack.minutes[0].item(3).motions[0].outcome, "model-contradicted" in codes(pack)) == ("carried", False)


@pytest.mark.parametrize(("words", "is_reported"), [("", False), (", as shown in the appendix", True)])
def test_names_that_neither_reader_finds_are_missed_only_if_they_are_elsewhere(tmp_path, words, is_reported):
    pack = with_minute(f"A recorded vote was held{words}.\n\nRESOLVED that the pier be let.", {}, tmp_path)
    assert ("vote-unclaimed" in pack.quality.reasons) == is_reported
