"""Two unnamed bodies meet at the same time, and share some members."""

from tests.archive.papers import archive_of, minutes

BODY = "Harbour Committee"
DATE = "7 May 2030 at 7.00 pm"
SHARED = "Ann Ash, Bo Elm and Cy Oak"


def agenda(others):
    members = f"Members: Councillors {others}, {SHARED}"
    return f"# {BODY}\n\n{DATE}\n\n{members}\n\n## Agenda\n\n1. Apologies\n2. Pier\n3. Urgent Business\n"


def test_minutes_that_fit_two_agendas_join_neither(store):
    papers = {
        "north.md": agenda("Di Fir, Ed Yew, Flo Box, Gus Bay"),
        "south.md": agenda("Hal Lime, Ida Pine, Jo Teak, Kit Larch"),
        "minutes.md": minutes(("Pier", "RESOLVED that it be let."), date=DATE, council="", body=BODY, present=SHARED),
    }
    assert len(archive_of(store, papers).tables.meetings) == 3
