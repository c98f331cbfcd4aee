"""A file stays with its own meeting if another meeting of the day, of its folder or of its duplicate could claim it."""

from agendaparse.archive.linking.links import update_links
from agendaparse.archive.storage.folder import open_store
from agendaparse.archive.storage.manifest import new_chunk
from agendaparse.archive.writing.writer import write_chunk
from tests.archive.linking.editions import add, rows_of
from tests.archive.linking.linked_archive import parsed
from tests.matching.papers import agenda, minutes, report

JUNE_4, JUNE_11 = (f"elmbury district council|cabinet|2030-06-{day}" for day in ("04", "11"))
MORNING = {"/am/agenda.md": agenda("Licence for the Swan", time="10 am")}


def test_a_report_filed_under_another_day_finds_the_second_meeting_of_its_own_day(store):
    papers = {
        "/pm/agenda.md": agenda("Licence for the Crown", time="2 pm"),
        "/old/minutes.md": minutes({"Ferry": "it be sold"}, day=1),
        "/old/report.md": report("Licence for the Crown", "it be refused"),
    }
    add(store, MORNING | papers)
    assert rows_of(store, "select item_id from reports") == [f"{JUNE_4}T14:00|2"]


def test_cancelling_the_second_meeting_of_a_day_leaves_the_first(store):
    note = "The meeting due to be held on 4 June 2030 has been cancelled."
    add(store, MORNING | {"/pm/agenda.md": agenda("Licence for the Crown", time="2 pm", note=note)})
    assert rows_of(store, "select time, not_held from all_meetings") == [("10:00", None), ("14:00", "cancelled")]


def test_a_duplicate_stays_with_a_meeting_that_has_no_agenda(tmp_path):
    appendix = "# Appendix A\n\nThe buttresses lean by four degrees.\n"
    papers = {
        "/downloads/Appendix A.md": appendix,
        "/2030-06-04/report.md": report("Sea Wall", "it be raised"),
        "/2030-06-11/agenda.md": agenda("Sea Wall", day=11),
    }
    add(tmp_path, papers)
    duplicate = {"pack": parsed(appendix).source.sha256, "name": "Appendix A.md", "status": "duplicate"}
    rows = [duplicate | {"id": day, "source": f"/{day}/Appendix A.md"} for day in ("2030-06-04", "2030-06-11")]
    store = open_store(tmp_path)
    write_chunk(store, new_chunk(), rows)
    update_links(store)
    assert rows_of(tmp_path, "select meeting from files where status = 'duplicate'") == [JUNE_4, JUNE_11]
