"""The flag marks what only the rules read, and not what the model corrected."""

import pytest

import agendaparse
from tests.model_reader.samples import MINUTES, MINUTES_ANSWER, Scripted, parse, with_minute

WITH_HEADING = MINUTES.replace("Bo Elm and Cy Fir", "Bo Elm, Cy Fir, Harbour Lights")
ACTIONS = "Action: Clerk to order signs.\n\nAction: Warden to sweep the slipway."
SIGNS, SWEEP = {"text": "@Clerk to order signs."}, {"text": "@Warden to sweep the slipway."}
NEWS = "The county had surveyed its bridges. Following this survey, two bridges were approved for repair."
DOUBTFUL = "At the workshop it was agreed to lower the fee."  # which the rules do not take, but report


def disagreements(pack):
    found = (note for note in pack.diagnostics if note.code == "model-disagrees" and "were kept" not in note.message)
    return [(note.severity, note.item_index, note.message) for note in found]


def unclaimed(pack):
    return [note.severity for note in pack.diagnostics if note.code == "decision-unclaimed"]


def test_a_name_that_only_the_rules_read_stays_with_one_warning(tmp_path):
    pack = parse(WITH_HEADING, MINUTES_ANSWER, tmp_path)
    assert "Harbour Lights" in [attendee.person.name for attendee in pack.minutes[0].attendance]
    message = "A name in the attendance: the model reads none, and the rules read “Harbour Lights”, which was kept."
    assert disagreements(pack) == [("warning", None, message)]


def test_a_member_that_only_the_rules_read_has_a_warning(tmp_path):
    text = "# Parks Committee\n\nMembers: Councillors Ash, Elm and Oak\n\n## Agenda\n\n1. Apologies\n2. Pier\n3. Lido"
    answer = {
        "kind": "agenda",
        "membership": [{"name": "@Ash"}, {"name": "@Elm"}],
        "agenda": [{"title": f"@{title}"} for title in ("Apologies", "Pier", "Lido")],
    }
    pack = parse(text, answer, tmp_path)
    message = "A name in the membership: the model reads none, and the rules read “Oak”, which was kept."
    assert (len(pack.membership), disagreements(pack)) == (3, [("warning", None, message)])


@pytest.mark.parametrize("attendance", [None, [{"people": [{"name": "@Not Printed"}]}]], ids=["silent", "rejected"])
def test_without_the_answers_list_no_name_has_a_warning(tmp_path, attendance):
    pack = parse(WITH_HEADING, MINUTES_ANSWER | {"attendance": attendance}, tmp_path)
    assert (len(pack.minutes[0].attendance), pack.needs_review) == (5, False)


def test_an_action_that_only_the_rules_read_stays_with_a_warning(tmp_path):
    pack = with_minute(ACTIONS, {"actions": [SIGNS]}, tmp_path)
    kept = "“Warden to sweep the slipway.”, which was kept"
    message = f"An action in minute 4: the model reads none, and the rules read {kept}."
    assert (len(pack.minutes[0].item(4).actions), disagreements(pack)) == (2, [("warning", 3, message)])


def test_the_answer_may_list_its_actions_under_another_minute(tmp_path):
    text = ACTIONS.replace("Action: Warden", "## 5. Slipway\n\nAction: Warden")
    pack = with_minute(text, {"actions": [SIGNS]}, tmp_path, {"title": "@Slipway"})
    assert len(pack.minutes[0].item(5).actions) == 1
    assert [found[:2] for found in disagreements(pack)] == [("warning", 4)]


@pytest.mark.parametrize(
    "actions", [None, [SIGNS, SWEEP], [SIGNS, {"text": "@Not printed"}]], ids=["silent", "complete", "misquoted"]
)
def test_an_action_that_the_answer_does_not_leave_out_has_no_warning(tmp_path, actions):
    pack = with_minute(ACTIONS, {"actions": actions}, tmp_path)
    assert (len(pack.minutes[0].item(4).actions), disagreements(pack)) == (2, [])


def test_a_task_in_a_sentence_has_no_warning_because_the_model_is_not_asked_for_it(tmp_path):
    text = f"{ACTIONS}\n\nCllr Elm offered to ring the harbour master."
    pack = with_minute(text, {"actions": [SIGNS, SWEEP]}, tmp_path)
    assert (len(pack.minutes[0].item(4).actions), disagreements(pack)) == (3, [])


def test_a_sentence_that_the_model_set_aside_is_only_a_note(tmp_path):
    pack = with_minute(NEWS, {"resolutions": [], "narrative_decisions": []}, tmp_path)
    assert (len(pack.minutes[0].item(4).resolutions), unclaimed(pack), pack.needs_review) == (0, ["info"], False)


def test_a_sentence_that_the_model_may_have_misquoted_is_a_warning(tmp_path):
    pack = with_minute(NEWS, {"narrative_decisions": ["@two of the bridges got approval"]}, tmp_path)
    assert unclaimed(pack) == ["warning"]


def test_a_cue_that_neither_reader_has_is_a_warning(tmp_path):
    pack = with_minute("The pier is old.\n\nRESOLVED:", {"resolutions": [], "narrative_decisions": []}, tmp_path)
    assert unclaimed(pack) == ["warning"]


@pytest.mark.parametrize(("fields", "severity"), [({}, "warning"), ({"narrative_decisions": []}, "info")])
def test_a_sentence_is_set_aside_only_by_the_list_of_its_own_minute(tmp_path, fields, severity):
    later = {"title": "@Lido", "narrative_decisions": []}
    assert unclaimed(with_minute(f"{DOUBTFUL}\n\n## 5. Lido\n\nNo news.", fields, tmp_path, later)) == [severity]


@pytest.mark.parametrize(
    "answer",
    ["no JSON", {"kind": "minutes", "items": [{"title": "@Seafront", "narrative_decisions": []}]}],
    ids=["failed", "rejected"],
)
def test_an_answer_that_is_not_taken_sets_nothing_aside(tmp_path, answer):
    text = f"{MINUTES}\n## 4. Seafront\n\n{DOUBTFUL}\n"
    assert unclaimed(parse(text, Scripted(answer), tmp_path)) == ["warning"]
    assert unclaimed(agendaparse.parse(text.encode(), form="markdown")) == ["warning"]
