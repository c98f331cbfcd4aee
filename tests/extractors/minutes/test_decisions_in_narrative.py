"""A decision is told apart from the background before it, the views around it and the events after it."""

import pytest

import agendaparse
from tests.extractors import short_papers
from tests.extractors.minutes.build import minutes_of


def decisions(text):
    return [resolution.text for resolution in minutes_of("**1. Weir**", text).items[0].resolutions]


@pytest.mark.parametrize(
    ("text", "count"),
    [
        ("Cllr Ash had attended a flood meeting. It was agreed to buy sandbags.", 1),
        ("A site meeting took place. The wall leaks. It was decided to mend it.", 1),
        ("As agreed at the last meeting, prices were sought. The lowest quote was accepted.", 1),
        ("It was agreed that the lane could flood in winter.", 0),
        ("It was agreed that work could begin in July.", 1),
        ("It was agreed that youth groups could hire the boathouse.", 1),
        ("Cllr Ash met with the owner. It was resolved to buy the bank. It was also agreed to fence it.", 2),
        ("At the last meeting the weir was discussed. It was agreed to mend it.", 0),
        ("The anglers held a meeting in May. It was agreed at that meeting to restock.", 0),
        ("Cllr Ash attended a trust meeting. The board agreed to restock.", 0),
        ("It was agreed that a fence might spoil the view.", 0),
        ("It is deep. It was agreed that a fence could deter anglers.", 0),
        ("These comments were made:\n- It was agreed that the weir was ugly.", 0),
        ("It was agreed that the anglers could use the bank.", 1),
        ("It was agreed that £40 could be spent, as signs might help.", 1),
        ("It was agreed that the fence could be painted.", 1),
        ("It was agreed that the chapel could borrow the pump.", 1),
        ("It was agreed that the Council would encourage anglers to reply.", 1),
        ("The Clerk met with the mason. It was agreed that he would start in May.", 0),
        ("On Monday two members met with the mason. Plans were shown. It was agreed to use granite.", 0),
        ("At the last meeting the weir was discussed. Two quotes were seen. It was agreed to mend it.", 0),
    ],
)
def test_what_this_meeting_decided(text, count):
    assert len(decisions(text)) == count


@pytest.mark.parametrize("cue", ["RESOLVED ", "RESOLVED:\n"])
@pytest.mark.parametrize(
    ("sentence", "is_kept"),
    [
        ("Cllr. Ash returned to the room.", False),
        ("The Chairman then signed the order.", False),
        ("The Clerk was asked to order stone.", True),
        ("Cllr Ash to order stone.", True),
    ],
)
def test_a_resolution_ends_before_the_next_event(cue, sentence, is_kept):
    wording = "that the weir be mended."
    assert decisions(f"{cue}{wording} {sentence}") == [f"{wording} {sentence}" if is_kept else wording]


@pytest.mark.parametrize(
    ("header", "row", "count"),
    [
        ("Progress | Decision", "Surveyed | RESOLVED to mend it.", 2),
        ("Since last meeting | Decision", "Surveyed | RESOLVED to mend it.", 2),
        ("Decision | Progress", "RESOLVED to mend it. | Surveyed", 0),
    ],
)
def test_progress_after_a_decision_shows_a_log(header, row, count):
    table = f"| Asset | {header} |\n|---|---|---|\n| Weir | {row} |\n| Lock | {row.replace('mend', 'sell')} |"
    text = short_papers.minutes("TABLE").replace("\n", "\n\n").replace("TABLE", table)
    assert len(agendaparse.parse_text(text).minutes[0].items[0].resolutions) == count


@pytest.mark.parametrize(
    ("text", "outcome"),
    [
        ("RESOLVED that permission be refused.\nRESOLVED to approve the grounds of refusal.", "refused"),
        ("RESOLVED that permission be refused.\nRESOLVED that enforcement action be approved.", "refused"),
        ("RESOLVED that the motion to refuse permission be approved.", "refused"),
        ("A proposal to defer the application was put to the vote and agreed.", "deferred"),
        ("A motion to refuse the application was not approved.", None),
        ("RESOLVED that, for the reasons given, the application be approved.", "granted"),
    ],
)
def test_approving_a_refusal_grants_nothing(text, outcome):
    pack = short_papers.parse(short_papers.minutes(text, title="31/0007/FUL - 4 Weir Road, Ambry"))
    assert [application.outcome for application in pack.minutes[0].items[0].applications] == [outcome]


@pytest.mark.parametrize(
    ("sentence", "is_flagged"),
    [
        ("Receipt of a legacy of £900 was reported.", False),
        ("Fees paid so far had come to £900.", False),
        ("It was agreed to pay £900 for the mowing done last year.", True),
    ],
)
def test_a_remark_below_a_list_of_payments(sentence, is_flagged):
    text = f"These payments were approved:\nA Fir, mowing £61.20\nB Box, ink £14.35\n{sentence}"
    pack = short_papers.parse(short_papers.minutes(text, title="Finance"))
    assert ("payments-unclaimed" in pack.quality.reasons) == is_flagged


def test_a_budget_has_no_unclaimed_payments():
    table = "| Item | Budget |\n|---|---|\n| Rents | £700 |\n| Expenditure | |\n| Mowing | £900 |\n| Ink | £40 |"
    text = short_papers.minutes("TABLE", title="Finance").replace("\n", "\n\n").replace("TABLE", table)
    assert "payments-unclaimed" not in agendaparse.parse_text(text).quality.reasons
