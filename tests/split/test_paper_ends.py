"""Lines that look like the end of a paper, and are not."""

from agendaparse.grammar.meetings.closing_words import closes_meeting
from tests.split.test_inner_papers import CLOSE, OUTER, parse


def test_a_closed_meeting_is_not_the_close_of_a_meeting():
    assert not closes_meeting("The lease is for a closed meeting.")
    assert closes_meeting("The Mayor closed the meeting.")


def test_lone_minutes_keep_their_action_list():
    pack = parse(OUTER + CLOSE + "## Action list\nThe Clerk will mend the gate.\n")
    assert [section.kind for section in pack.sections] == ["minutes"]
