"""Ordinary wording in minutes is read, and raises no warning."""

import pytest

from agendaparse import parse_text

RESOLVED = "RESOLVED that the scheme be approved."


def meeting(body, chair="(Chair)", titles=("ORCHARD", "TOWPATH", "MARKET")):
    head = f"Minutes of the Cabinet held on 7 May 2031\n\nPresent: Councillors Ann Ash {chair}, Bo Elm and Cy Oak"
    pack = parse_text(head + "".join(f"\n\n{n}. {title}\n\n{body}" for n, title in enumerate(titles, 1)))
    assert not pack.quality.reasons
    return pack.minutes[0]


def test_the_vice_chair_may_preside():
    assert meeting(RESOLVED, "(Vice-Chair in the Chair)").attendance[0].role == "chair"


@pytest.mark.parametrize("sentence", ["It was moved, seconded and carried.", "The motion was duly seconded."])
def test_a_seconder_need_not_be_named(sentence):
    assert len(meeting(f"{sentence}\n\n{RESOLVED}").items[0].resolutions) == 1


def test_the_number_of_a_decision_is_no_application():
    assert not meeting(RESOLVED, titles=["Call-in of Decision 31/00012"]).items[0].applications


@pytest.mark.parametrize(
    ("printed", "outcome"),
    [
        ("\n\n“CARRIED”", "carried"),
        ('\n\n"Motion Lost"', "lost"),
        (" “CARRIED”", "carried"),
        ("\n\nThe motion was declared “CARRIED”.", "carried"),
    ],
)
def test_an_outcome_may_be_in_quotation_marks(printed, outcome):
    item = meeting(f"Moved by Councillor Elm\n\nThat the scheme be approved.{printed}").items[0]
    assert [motion.outcome for motion in item.motions] == [outcome]


@pytest.mark.parametrize("position", range(5))
def test_a_page_number_among_ticks_is_no_count(position):
    rows = ["| Ann Ash | ✓ | |", "| Bo Elm | | ✓ |", "| Cy Oak | ✓ | |", "| Total | 2 | 1 |"]
    rows.insert(position, "| | 17 | |")
    table = "\n".join(["| Name | For | Against |", "|---|---|---|", *rows])
    (motion,) = meeting(f"{table}\n\n{RESOLVED}").items[0].motions
    assert (motion.vote.ayes.count, motion.vote.noes.count) == (2, 1)


@pytest.mark.parametrize("sentence", ["The Ward Councillor’s letter was read.", "Both Mr Fir and Mrs Yew had written."])
def test_a_title_ends_at_its_dash(sentence):
    assert meeting(RESOLVED, titles=["Orchard", f"Ward News – {sentence}"]).items[1].title == "Ward News"
