"""An archive takes values from `Diagnostic.value`, whatever the message says, and manages without it in old results."""

import datetime as dt

import pytest

import agendaparse
from agendaparse.archive.linking.links import update_links
from agendaparse.archive.old_rows import upgrade_weekday_mismatch
from agendaparse.archive.storage.folder import open_store
from agendaparse.matching.upgrade import upgrade
from agendaparse.models import Diagnostic
from agendaparse.tabular.meeting_context import context_of_pack
from tests.archive.papers import minutes
from tests.archive.small import ASHWICK, ELMBURY, add

VERSIONS = pytest.mark.parametrize("changes", [{"message": "Other words."}, {"value": None}], ids=["current", "old"])
OLD_MESSAGES = {
    "council-from-text": "The heading names no council; the text mentions {}.",
    "meeting-from-properties": "The council ({}) was read from the document's properties.",
}


def reworded(pack, changes, *added):
    notes = (note.model_copy(update=changes) for note in (*pack.diagnostics, *added))
    return pack.model_copy(update={"diagnostics": tuple(notes)})


@VERSIONS
@pytest.mark.parametrize(
    ("heading", "code", "value", "expected"),
    [
        ("", "council-from-text", ELMBURY, ASHWICK),
        (f"At the offices of {ELMBURY}", "council-from-text", ELMBURY, ASHWICK),
        ("", "meeting-from-properties", ELMBURY, ASHWICK),
        (ELMBURY, "meeting-from-properties", "19:00", ELMBURY),
    ],
)
def test_the_given_council_replaces_only_an_inferred_one(changes, heading, code, value, expected):
    pack = agendaparse.parse(minutes(council=heading).encode())
    pack = pack.model_copy(update={"minutes": (pack.minutes[0].model_copy(update={"council": ELMBURY}),)})
    pack = reworded(pack, changes, Diagnostic(code=code, message=OLD_MESSAGES[code].format(value), value=value))
    assert context_of_pack(upgrade(pack), ASHWICK).council == expected


@VERSIONS
@pytest.mark.parametrize(
    ("weekday", "reprint", "expected"),
    [("Monday", "", 1), ("Tuesday", minutes(date="Monday 7 May 2030"), 0), ("Monday", minutes(date="7 May 2030"), 1)],
    ids=["in the agenda", "in earlier minutes", "in an agenda with earlier minutes"],
)
def test_only_the_agendas_own_weekday_makes_its_date_doubtful(tmp_path, changes, weekday, reprint, expected):
    text = f"# {ELMBURY}\n\n# Cabinet\n\n{weekday} 14 May 2030\n\n## Agenda\n\n1. Apologies\n2. Pier\n\n{reprint}"
    store = open_store(tmp_path, create=True)
    add(store, "first", [reworded(agendaparse.parse(text.encode()), changes)])
    update_links(store)
    codes = [row["code"] for row in agendaparse.open_archive(tmp_path).tables.diagnostics.rows()]
    assert (codes.count("date-weekday-mismatch"), codes.count("meeting-date-doubtful")) == (1, expected)


@pytest.mark.parametrize(("meeting", "value"), [(dt.date(2030, 5, 14), "2030-05-14"), (None, None)])
def test_an_old_date_without_a_year_has_that_of_its_meeting(meeting, value):
    row = {"value": None, "meeting_date": meeting, "message": "Monday 14 May is not a Monday."}
    assert upgrade_weekday_mismatch(row)["value"] == value
