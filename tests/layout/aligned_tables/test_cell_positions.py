"""The cells of a table in plain text keep their places on the page."""

from agendaparse import parse_text

FRONT_SHEET = """Borough of Eastmere
Cabinet
5 September 2024 at 10am

Members: Cllr Maya Singh (Chair) and Cllr Beth Noble


Agenda
 Item       Title                                     Pages
 1          Apologies
 2          Minutes of the Previous Meeting           2
 3          Car Parking Charges                       3-4
"""


def test_the_heading_stays_above_an_agenda_in_a_table():
    pack = parse_text(f"{FRONT_SHEET}\fMinutes of the Cabinet meeting held on 4 July 2024\n\f")
    assert (pack.meeting.committee, str(pack.meeting.date)) == ("Cabinet", "2024-09-05")
    assert [member.person.name for member in pack.membership] == ["Maya Singh", "Beth Noble"]
