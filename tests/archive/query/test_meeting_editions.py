"""A meeting gives and cites its current edition, and says so if its editions conflict."""

import warnings

import pytest

from agendaparse.errors import AgendaParseWarning
from tests.archive.linking.linked_archive import linked
from tests.matching.papers import agenda, minutes


@pytest.fixture
def meeting_of(tmp_path):
    """The meeting of some papers. A warning that a test does not expect is an error."""
    with warnings.catch_warnings():
        warnings.simplefilter("error", AgendaParseWarning)
        yield lambda papers: linked(tmp_path, papers).meeting(date="2030-06-04")


def titles(meeting):
    return [item.title for item in meeting.agenda]


@pytest.mark.parametrize("old", [("Crane Sale", "Pier"), ("Pier", "Quay", "Crane Sale")])
def test_a_superseded_agenda_is_neither_listed_nor_cited(meeting_of, old):
    late = agenda("Pier", "Quay", "Ferry", top="SUPPLEMENTARY AGENDA")
    new = agenda("Pier", "Quay", top="REVISED AGENDA")
    meeting = meeting_of({"/old.md": agenda(*old), "/new.md": new, "/late.md": late})
    assert titles(meeting) == ["Apologies", "Pier", "Quay", "Ferry"]
    shown = [text for text in ("new.md", "late.md", "old.md", "Ferry", "Crane") if text in str(meeting)]
    assert shown == ["new.md", "late.md", "Ferry"]


def test_agendas_that_conflict_are_both_given_with_a_warning(meeting_of):
    meeting = meeting_of({"/a.md": agenda("Pier", "Quay", "Crane Sale"), "/b.md": agenda("Pier", "Quay", "Ferry")})
    with pytest.warns(AgendaParseWarning, match="The agenda differs between a.md and b.md"):
        assert set(titles(meeting)) == {"Apologies", "Pier", "Quay", "Crane Sale", "Ferry"}
    assert str(meeting).count("The agenda differs") == 1


@pytest.mark.parametrize(
    ("name", "other"),
    [
        ("/b.md", agenda("Pier")),
        ("/b.md", agenda("Pier", "Urgent Business")),
        ("/b.md", agenda("Prydles y Pier", "Adroddiad y Cadeirydd ar y Cei", "Cofnodion y cyfarfod blaenorol")),
        ("/b.html", "".join(f"<p>{line.lstrip('# ')}</p>" for line in agenda("Pier", "Webcast").splitlines())),
    ],
    ids=["shorter", "other procedure", "translation", "other format"],
)
def test_agendas_that_do_not_conflict(meeting_of, name, other):
    meeting = meeting_of({"/a.md": agenda("Pier", "Quay", "Crane Sale"), name: other})
    assert len(meeting.documents) == 2
    assert titles(meeting) == ["Apologies", "Pier", "Quay", "Crane Sale"]


@pytest.mark.parametrize(("top", "late_top"), [("", ""), ("REVISED AGENDA", ""), ("", "Published 3 June 2030")])
def test_an_agenda_with_only_other_items_is_no_edition(meeting_of, top, late_top):
    late = agenda("Staff Pay", top=late_top).replace("1. Apologies", "4. Ferry").replace("2. Staff", "5. Staff")
    meeting = meeting_of({"/a.md": agenda("Pier", "Quay", top=top or "Published 1 June 2030"), "/b.md": late})
    assert sorted(titles(meeting)) == ["Apologies", "Ferry", "Pier", "Quay", "Staff Pay"]


def lease(pounds, top=""):
    return minutes({"Pier": "it be mended", "Slipway": f"it be let for £{pounds}"}, top=top)


def test_a_minute_whose_editions_conflict_is_not_chosen_in_silence(meeting_of):
    meeting = meeting_of({"/a.md": lease(400), "/b.md": lease(900), "/agenda.md": agenda("Pier", "Slipway")})
    assert meeting.item(2).title == "Pier"
    assert titles(meeting) == ["Apologies", "Pier", "Slipway"]
    with pytest.warns(AgendaParseWarning, match="£400 in one and £900 in the other"):
        assert meeting.item(3).title == "Slipway"
    assert all(view.count("differs between") == 1 for view in (str(meeting), meeting._repr_html_()))


def test_a_draft_does_not_conflict(meeting_of):
    meeting = meeting_of({"/a.md": lease(400, "DRAFT"), "/b.md": lease(900)})
    assert "£900" in meeting.item(3).resolutions[0].text
    assert "differs" not in str(meeting)
