"""A decision includes a text that it adopts, and ends above the heading of its reasons."""

import pytest

from tests.extractors.minutes.build import minutes_of

ADOPTED = "That the wording set out below be adopted."
POINTS = "1. This Council notes that the ferry is late.\n2. A new timetable is needed."
THANKS = "The Chair thanked the officers."
CONDITIONS = "That the licence be granted on these conditions:\n(a) Doors shall be shut.\n(b) Staff shall be trained."


def decided(text):
    minutes = minutes_of(f"# 41. Apologies\nNone.\n# 42. Ferry\n{text}\n# 43. Pier\nNo news.")
    return [decision.text for decision in minutes.decisions()]


def joined(text):
    return text.replace("\n", " ").replace("**", "")


@pytest.mark.parametrize(
    "cue", [pytest.param("RESOLVED:\n", id="below the cue"), pytest.param("RESOLVED: ", id="beside the cue")]
)
@pytest.mark.parametrize(
    ("text", "after"),
    [
        pytest.param(f"{ADOPTED}\n{POINTS}", THANKS, id="numbered"),
        pytest.param(f"That the following motion be agreed.\n{POINTS}", THANKS, id="following"),
        pytest.param(f"That the aims set out below be agreed.\n{POINTS}", THANKS, id="any noun"),
        pytest.param(f"That the motion below be agreed.\n**Ferry times**\n{POINTS}", THANKS, id="titled"),
        pytest.param(f"{ADOPTED}\nThis Council believes that the ferry is too dear.", THANKS, id="unnumbered"),
        pytest.param(f"{ADOPTED}\n“The ferry was late all winter.”", THANKS, id="quoted"),
        pytest.param(f"{ADOPTED}\n{POINTS}\n**Lido**\nThat the lido be reopened.", THANKS, id="further decision"),
        pytest.param(f"{ADOPTED}\n{POINTS}\nThat the motion below be agreed.\n{POINTS}", THANKS, id="two texts"),
        pytest.param(f"{ADOPTED}\n{POINTS}", f"3. {THANKS}", id="numbered proceedings"),
        pytest.param(f"That the following views be sent to the county.\n{POINTS}", THANKS, id="any following noun"),
        pytest.param(f"That the views below be sent.\n{POINTS}\nThat the lido be reopened.", THANKS, id="list below"),
        pytest.param(f"That the Clerk reply as follows.\n{POINTS}", THANKS, id="as follows"),
        pytest.param("That the ferry be sold in the following financial year.", POINTS, id="a time"),
        pytest.param("That the ferry be sold the following spring.", POINTS, id="a season"),
        pytest.param("That the ferry be sold at the following Harbour Board meeting.", POINTS, id="a named meeting"),
        pytest.param("That the public be excluded for the following items.", POINTS, id="later business"),
        pytest.param(f"That the following advice be sent.\n{POINTS}", THANKS, id="singular subject"),
        pytest.param(f"To send the views listed below.\n{POINTS}", THANKS, id="listed below"),
        pytest.param("That the following be appointed: Ann Ash and Bo Elm.", POINTS, id="already listed"),
        pytest.param("That the policy keep fares below the cap.", POINTS, id="another sense of below"),
        pytest.param("That the ferry be sold for the reasons set out below.", POINTS, id="reasons"),
    ],
)
def test_a_text_that_is_set_out_below(cue, text, after):
    assert decided(f"{cue}{text}\n{after}") == [joined(text)]


@pytest.mark.parametrize(
    ("kept", "after"),
    [
        pytest.param("", "**Reasons**\nThe Panel heard from the applicant.", id="above narrative"),
        pytest.param("", "Reasons:\nThe Panel is satisfied that the risk is low.", id="above a finding"),
        pytest.param("", "**REASON**\nThe Panel heard from the applicant.", id="singular"),
        pytest.param(
            "\nReason: To keep order.", "**Reasons**\nThe Panel heard from the applicant.", id="after a reason"
        ),
        pytest.param("\nReason:\nTo keep order.", THANKS, id="of the last condition"),
        pytest.param("\nReasons:\nTo keep order.\n(c) Lamps shall be lit.", THANKS, id="between conditions"),
    ],
)
def test_reasons_under_conditions(kept, after):
    assert decided(f"RESOLVED:\n{CONDITIONS}{kept}\n{after}") == [joined(CONDITIONS + kept)]


def test_announced_reasons_are_kept():
    text = "That it be refused for these reasons:\nReasons:\n(a) It is too tall."
    assert decided(f"RESOLVED: {text}") == [joined(text)]


@pytest.mark.parametrize("text", ["that the fare be £2 or below.", "that the fare be considered under item 9 below."])
def test_a_limit_or_a_reference_announces_no_list(text):
    assert decided(f"RESOLVED {text}\n{POINTS}") == [text]
