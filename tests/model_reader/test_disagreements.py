"""A message about a disagreement compares two readings of one thing, and shows how they differ."""

import pytest

from agendaparse import MinuteItem, Motion, Person, Resolution, Where
from agendaparse.model_reader.merge.disagreements import on_items, on_texts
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
