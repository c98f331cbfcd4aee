"""A message about a disagreement compares two readings of one thing, and shows how they differ."""

import pytest

from agendaparse import Action, Application, Attendance, Declaration, MinuteItem, Motion, Person, Resolution, Where
from agendaparse.model_reader.merge.disagreements import (
    on_applications,
    on_attendance,
    on_field,
    on_items,
    on_kept_record,
    on_texts,
)
from agendaparse.models.prose import minute_name


def decision(text, line=1, **fields):
    return Resolution(text=text, where=[Where(lines=(line, line))], **fields)


def compared(ours, rules):
    return [(found.model, found.rules) for found in on_texts("A decision", ours, rules)]


@pytest.mark.parametrize("text", ["The minutes were signed.", "That the minutes were signed", "MINUTES WERE SIGNED"])
def test_a_leading_word_is_no_disagreement(text):
    assert compared([decision(text)], [decision("minutes were signed.")]) == []


@pytest.mark.parametrize(("lead_in", "count"), [("After a debate it was agreed", 0), ("It was not agreed", 1)])
def test_a_sentence_may_include_the_cue(lead_in, count):
    ours = decision(f"{lead_in} that the pier be let.", basis="narrative")
    assert len(compared([ours], [decision("that the pier be let.")])) == count


@pytest.mark.parametrize(
    ("number", "title", "name"),
    [
        ("12", "Pier", "minute 12"),
        ("a", "Pier", "the minute “Pier”"),
        ("a", None, "minute a"),
        (None, "", "a minute without a title"),
    ],
)
def test_a_minute_is_named_by_what_finds_it(number, title, name):
    assert minute_name(MinuteItem(number=number, title=title)) == name


def test_a_leading_negation_is_one():
    assert compared([decision("Not to let it")], [decision("to let it")]) == [("“Not to let it”", "“to let it”")]


@pytest.mark.parametrize(
    ("other", "line"), [("The Council agreed to buy new swings", 1), ("The Council agreed to let the pier in May", 9)]
)
def test_two_different_decisions_are_not_paired(other, line):
    ours = "The Council agreed to let the pier"
    assert compared([decision(ours)], [decision(other, line)]) == [(f"“{ours}”", None), (None, f"“{other}”")]


def test_a_difference_in_the_middle_is_quoted():
    text = "that the pier and all of its kiosks be let {} for the ten years from the first of April"
    ((ours, rules),) = compared([decision(text.format("to the Trust"))], [decision(text.format("by tender"))])
    assert ("to the Trust" in ours, "by tender" in rules) == (True, True)


def motion(mover, line, **fields):
    return Motion(proposer=mover and Person(name=mover), where=[Where(lines=(line, line))], **fields)


def messages(ours, rules):
    return [found.diagnostic().message for found in on_items([ours], [rules])]


def test_two_different_motions_are_not_paired():
    assert messages(MinuteItem(motions=[motion("Ash", 1)]), MinuteItem(motions=[motion("Elm", 9)])) == [
        "A motion in a minute without a title: the model reads one (Ash, no outcome), and the rules read none.",
        "A motion in a minute without a title: the model reads none, and the rules read one (Elm, no outcome).",
    ]


def test_two_movers_in_one_place_are_compared():
    ours, rules = (MinuteItem(title="Pier", motions=[motion(mover, 1)]) for mover in ("Ash", "Elm"))
    assert messages(ours, rules) == ["A mover in the minute “Pier”: the model reads Ash, and the rules read Elm."]


def test_a_motion_in_the_words_of_its_decision_is_paired_as_in_the_merge():
    lease = decision("that a lease be granted", 3, motion_index=0)
    rules = MinuteItem(motions=[motion("Ash", 1, text="that the pier be let")], resolutions=[lease])
    ours = MinuteItem(motions=[motion(None, 3, text=lease.text)], resolutions=[lease])
    assert [message.partition(" in ")[0] for message in messages(ours, rules)] == ["A mover"]


def reported(found):
    return [(one.model, one.rules, one.diagnostic().severity) for one in found]


@pytest.mark.parametrize("step", [1, -1], ids=["the rules' cue", "the model's cue"])
@pytest.mark.parametrize(("ending", "severities"), [("", []), (" in May", ["info"])])
def test_a_sentence_with_the_cue_must_end_as_the_decision_does(step, ending, severities):
    sentence = decision(f"It was agreed that the pier be let{ending}.", basis="narrative")
    ours, rules = [[sentence], [decision("that the pier be let.")]][::step]
    assert [found.diagnostic().severity for found in on_texts("A decision", ours, rules)] == severities


@pytest.mark.parametrize(("basis", "severity"), [("cue", "warning"), ("narrative", "info")])
def test_a_decision_of_one_reader_is_a_warning_only_if_it_is_formal(basis, severity):
    found = [decision("Let it", basis=basis)]
    assert reported(on_texts("A decision", found, [])) == [("“Let it”", None, severity)]
    assert reported(on_texts("A decision", [], found)) == [(None, "“Let it”", severity)]


def test_two_wordings_of_a_formal_decision_are_no_warning():
    found = on_texts("A decision", [decision("Let the pier")], [decision("Let the pier in May")])
    assert reported(found) == [("“Let the pier”", "“Let the pier in May”", "info")]


def attendee(name, status="present", **fields):
    return Attendance(person=Person(name=name), status=status, **fields)


@pytest.mark.parametrize(
    ("ours", "rules", "expected"),
    [
        ([attendee("Ash")], attendee("Ash"), []),
        ([attendee("Ash", "officer")], attendee("Ash", "also_present"), []),
        ([attendee("Ash", "officer")], attendee("Ash"), [("officer", "present", "info")]),
        ([attendee("Ash", "absent")], attendee("Ash", "apologies"), [("absent", "apologies", "info")]),
        ([attendee("Ash", "absent")], attendee("Ash"), [("absent", "present", "warning")]),
        ([], attendee("Ash", "absent"), [(None, "absent", "info")]),
        ([attendee("Ash", role="chair")], attendee("Ash", role="chair"), []),
        ([attendee("Ash", role="chair")], attendee("Ash"), []),
        ([attendee("Ash")], attendee("Ash", role="chair"), [(None, "Ash", "info")]),
        ([attendee("Ash"), attendee("Elm", role="chair")], attendee("Ash", role="chair"), [("Elm", "Ash", "warning")]),
    ],
)
def test_only_an_opposite_status_or_another_chair_is_a_warning(ours, rules, expected):
    assert reported(on_attendance(ours, [rules])) == expected


ASH, ELM = {"name": "Ash"}, {"name": "Elm"}


@pytest.mark.parametrize(
    ("ours", "rules", "expected"),
    [
        ({}, {"text": "Let it"}, [(None, "“Let it”", "info")]),
        ({"text": "Let it"}, {}, []),
        ({"proposer": ELM}, {"proposer": ASH}, [("Elm", "Ash", "info")]),
        ({"proposer": ELM}, {"proposer": ASH, "seconder": ELM}, [("Elm", "Ash", "warning")]),
        ({}, {"proposer": ASH}, [(None, "Ash", "info")]),
        ({"outcome": "lost"}, {"outcome": "carried"}, [("lost", "carried", "warning")]),
        ({}, {"outcome": "carried"}, [(None, "carried", "info")]),
        ({"vote": {"noes": {"count": 0}}}, {"vote": {"noes": {"count": 2}}}, [("0", "2", "warning")]),
        ({"vote": {"ayes": {"count": 2}}}, {"vote": {"ayes": {"people": [ASH, ELM]}}}, []),
        ({"vote": {"abstentions": {"count": 1}}}, {}, [("1", None, "info")]),
    ],
)
def test_a_motion_is_a_warning_only_if_its_readings_contradict_each_other(ours, rules, expected):
    ours, rules = (MinuteItem(motions=[Motion(where=[Where(lines=(1, 1))], **fields)]) for fields in (ours, rules))
    assert reported(on_items([ours], [rules])) == expected


@pytest.mark.parametrize(
    ("ours", "rules", "expected"),
    [
        ({"outcome": "granted"}, {"outcome": "refused"}, [("granted", "refused", "warning")]),
        ({}, {"outcome": "refused"}, [(None, "refused", "info")]),
        ({}, {"outcome_raw": "Too tall"}, [(None, "“Too tall”", "info")]),
        ({"outcome_raw": "Tall"}, {"outcome_raw": "Too tall"}, []),
        ({}, {}, []),
    ],
)
def test_an_application_is_a_warning_only_if_it_has_two_outcomes(ours, rules, expected):
    ours, rules = ([Application(reference="31/0412/F", **fields)] for fields in (ours, rules))
    assert reported(on_applications(ours, rules)) == expected


@pytest.mark.parametrize(
    ("record", "kind", "described"),
    [
        (Motion(proposer=ASH, outcome="lost"), "A motion", "one (Ash, lost)"),
        (Motion(), "A motion", "one (no mover, no outcome)"),
        (Declaration(person=ASH, who="Cllr Ash"), "A declaration", "one by Ash"),
        (Declaration(who="All members"), "A declaration", "one by All members"),
        (Application(reference="31/0412/F", site="Fernlea"), "An application", "“31/0412/F”"),
        (Application(site="Fernlea"), "An application", "“Fernlea”"),
        (Action(text="Order signs"), "An action", "“Order signs”"),
        (decision("Let it"), "A decision", "“Let it”"),
    ],
)
def test_a_kept_record_is_a_warning_that_describes_it(record, kind, described):
    found = on_kept_record(0, MinuteItem(number="4"), record).diagnostic()
    assert found.message == f"{kind} in minute 4: the model reads none, and the rules read {described}, which was kept."
    assert found.severity == "warning"


@pytest.mark.parametrize(
    ("name", "ours", "rules", "expected"),
    [
        ("venue", "Hall", "Town Hall", ("“Hall”", "“Town Hall”", "info")),
        ("key_decision", True, False, ("True", "False", "warning")),
    ],
)
def test_another_name_in_the_heading_is_no_warning(name, ours, rules, expected):
    assert reported([on_field(name, ours, rules, ())]) == [expected]
