"""Attendance labels."""

from agendaparse.grammar.attendance.labels import attendance_label


def test_a_label_may_give_the_number_present() -> None:
    assert attendance_label("PRESENT (five Councillors): Ann Ash") == ("present", 28)
