"""Attendance labels."""

from agendaparse.grammar.attendance.labels import attendance_label


def test_a_label_may_give_the_number_present() -> None:
    assert attendance_label("PRESENT (five Councillors): Ann Ash") == ("present", 28)


def test_a_label_may_name_the_body_whose_members_it_lists() -> None:
    assert attendance_label("Harbour Board Members:") == ("present", 22)
    assert attendance_label("Questions from Harbour Board Members:") is None
