"""Editions of a paper, two meetings on one day, and meetings that were cancelled or moved."""

import pytest

import agendaparse
from agendaparse.archive.linking.links import update_links
from agendaparse.archive.storage.folder import open_store
from agendaparse.archive.storage.manifest import load_catalogue
from agendaparse.archive.storage.memory import MemoryStore
from agendaparse.archive.writing.writer import rewrite_chunks
from agendaparse.corrections import Change, correct
from tests.archive import small
from tests.archive.linking.editions import add, rows_of
from tests.archive.linking.linked_archive import parsed
from tests.batch.archives import assert_same
from tests.matching.papers import agenda, minutes, report

pytestmark = pytest.mark.extended  # each case builds several archives

JUNE_4, JUNE_11 = (f"elmbury district council|cabinet|2030-06-{day}" for day in ("04", "11"))


@pytest.fixture
def query(store):
    """Link some papers together, and one by one in reverse. The archives must be the same."""

    def link(papers):
        add(store, papers)
        apart = MemoryStore()
        for source in reversed(papers):
            add(apart, {source: papers[source]})
        assert_same(store, apart)
        return lambda sql: rows_of(store, sql)

    return link


def test_a_committee_that_meets_twice_on_one_day(query, store):
    rows = query({
        "/1.md": agenda("Licence for the Crown", time="2 pm"), "/2.md": agenda("Licence for the Swan", time="10 am"),
        "/3.md": minutes({"Licence for the Crown": "it be refused"}, time="2.05 pm"),
        "/4.md": minutes({"Licence for the Swan": "it be granted"}, time="10 am"),
        "/5.md": report("Licence for the Crown", "it be refused"),
    })  # fmt: skip
    second = f"{JUNE_4}T14:00"
    assert rows("select id, time from meetings") == [(JUNE_4, "10:00"), (second, "14:05")]
    assert rows("select meeting_key, item_id, text from decisions") == [
        (JUNE_4, f"{JUNE_4}|2", "that it be granted."), (second, f"{second}|2", "that it be refused."),
    ]  # fmt: skip
    assert rows("select meeting, item_id from reports") == [(second, f"{second}|2")]
    assert rows("select meeting, count(*) from attendance group by all") == [(JUNE_4, 2), (second, 2)]
    assert rows("select count(*) from copies") == [0]
    with small.opened(store) as archive:
        found = [
            archive.meeting("Elmbury", "Cabinet", "2030-06-04T14:00"),
            archive.meeting(small.ELMBURY, "Cabinet", "2030-06-04"),
            archive.meeting("Elmbury", "Cabinet", "2030-06-04T10:00"),
        ]
        assert [len(meeting.documents) for meeting in found] == [3, 2, 2]


def test_an_agenda_that_is_revised_with_another_time_is_one_meeting(query):
    rows = query(
        {"/a.md": agenda("Pier Lease", "Ferry"), "/b.md": agenda("Pier Lease", time="2 pm", top="REVISED AGENDA")}
    )
    assert rows("select id, time from meetings") == [(JUNE_4, "14:00")]
    assert rows("select title from agenda_items") == ["Apologies", "Ferry", "Pier Lease"]


@pytest.mark.parametrize("sums", [("£500", "£5,000"), ("£5,000", "£500")])
def test_the_file_that_replaced_another_is_preferred(store, sums):
    for amount in sums:
        add(store, {"/minutes.md": minutes({"Grant": f"{amount} be paid"})})
    assert rows_of(store, "select text from resolutions") == [f"that {sums[1]} be paid."]
    assert rows_of(store, "select code from diagnostics where code = 'editions-conflict'") == []


def test_conflicting_minutes_are_both_visible_until_one_is_approved(query, store):
    first, second = ({"Grant": f"{amount} be paid", "Ferry": "it be sold"} for amount in ("£500", "£900"))
    rows = query({"/a.md": minutes(first), "/b.md": minutes(second)})
    assert rows("select text from decisions") == ["that it be sold.", "that £500 be paid.", "that £900 be paid."]
    assert rows("select count(*) from attendance") == [2]
    warned = "select name from files where needs_review and list_contains(review_reasons, 'editions-conflict')"
    messages = "select message from diagnostics where code = 'editions-conflict'"
    assert rows(warned) == ["a.md", "b.md"]
    assert "a.md and b.md (2 Grant: £500 in one and £900 in the other)" in rows(messages)[0]
    add(store, {"/c.md": minutes(second, top="APPROVED MINUTES")})
    assert rows("select text from decisions") == ["that it be sold.", "that £900 be paid."]
    assert rows(warned) == rows(messages) == []


@pytest.mark.parametrize(("tops", "names"), [(("FINAL REPORT", "REVISED REPORT"), "ab"), (("", ""), ("final", "v2"))])
def test_a_final_report_does_not_hide_a_revised_one(query, tops, names):
    texts = [
        report("Pier Lease", f"{cost} be spent", top=top) for cost, top in zip(("£240", "£310"), tops, strict=True)
    ]
    rows = query({"/m/agenda.md": agenda("Pier Lease"), f"/m/{names[0]}.md": texts[0], f"/m/{names[1]}.md": texts[1]})
    assert rows("select text from recommendations") == ["That £240 be spent.", "That £310 be spent."]
    assert rows("select count(*) from diagnostics where code = 'editions-conflict'") == [2]


@pytest.mark.parametrize(
    "texts",
    [("the hall be sold and the pier let", "the pier be sold and the hall let"), ("tax rise 2.5%", "tax rise 5.2%")],
)
def test_decisions_with_the_same_words_in_another_order_conflict(query, texts):
    rows = query({f"/{index}.md": minutes({"Estate": text}) for index, text in enumerate(texts)})
    assert rows("select text from decisions") == [f"that {text}." for text in texts]
    assert rows("select count(*) from diagnostics where code = 'editions-conflict'") == [2]


@pytest.mark.parametrize("title", ["Pier Lease - Version 2", "Pier Lease (Reissued)"])
def test_a_title_may_say_which_edition_it_is(query, title):
    old, new = report("Pier Lease", "£240 be spent"), report(title, "£310 be spent")
    rows = query({"/m/agenda.md": agenda("Pier Lease"), "/m/a.md": new, "/m/b.md": old})
    assert rows("select text from recommendations") == ["That £310 be spent."]


@pytest.mark.parametrize(("body", "held"), [("Audit Panel", [JUNE_4]), ("Cabinet", []), ("Committee", [])])
def test_an_agenda_may_say_that_another_body_will_not_meet(query, body, held):
    rows = query({"/a.md": agenda("Pier Lease", note=f"The meeting of the {body} has been cancelled.")})
    assert rows("select id from meetings") == held


def test_a_revised_report_hides_the_first(query):
    old, new = report("Pier Lease", "£240 be spent"), report("Pier Lease", "£310 be spent", top="REVISED REPORT")
    rows = query({"/m/agenda.md": agenda("Pier Lease"), "/m/a.md": new, "/m/b.md": old})
    assert rows("select text from recommendations") == ["That £310 be spent."]


@pytest.mark.parametrize(("top", "paid"), [("REVISED AGENDA", [90.0, 410.0]), ("", [90.0, 90.0, 140.0, 410.0])])
def test_the_payments_on_two_editions_of_an_agenda(query, top, paid):
    table = "\n| Payee | For | Amount (£) |\n| --- | --- | --- |\n| Ash | Fence | {} |\n| Elm | Paint | 90.00 |\n"
    old, new = agenda("Payments") + table.format("140.00"), agenda("Payments", top=top) + table.format("410.00")
    rows = query({"/a.md": old, "/b.md": new})
    assert rows("select pounds from table_cells where pounds is not null") == paid
    assert rows("select count(*) from diagnostics where code = 'editions-conflict'") == [0 if top else 2]


DECIDED = minutes({"Pier Lease": "it be let"}, day=11)
NOTICE = "# Elmbury District Council\n\n## {}\n\nThe meeting due to be held on 4 June 2030 has been {}.\n"


@pytest.mark.parametrize(
    "papers",
    [
        {"/old/agenda.md": agenda("Pier Lease", note="This meeting has been postponed to 11 June 2030.")},
        {"/old/agenda.md": agenda("Pier Lease", note="MEETING POSTPONED")},
        {"/old/agenda.md": agenda("Pier Lease"), "/n.md": NOTICE.format("Cabinet", "moved to 11 June 2030")},
        {"/new/agenda.md": agenda("Ferry", "Pier Lease", day=11, note="(Rescheduled from 4 June)")},
    ],
)
def test_the_reports_of_a_moved_meeting_reach_the_item_that_decided_them(query, papers):
    rows = query(papers | {"/old/report.md": report("Pier Lease", "it be let"), "/new/minutes.md": DECIDED})
    assert rows("select id from meetings") == [JUNE_11]
    assert rows("select d.text, r.meeting from reports r join decisions d using (item_id)") == [
        ("that it be let.", JUNE_11)
    ]
    assert set(rows("select meeting from items")) == {JUNE_11}


@pytest.mark.parametrize(("committee", "held"), [("Cabinet", []), ("Planning Committee", [JUNE_4])])
def test_a_cancelled_meeting_is_not_counted(query, committee, held):
    rows = query({"/agenda.md": agenda("Pier Lease"), "/notice.md": NOTICE.format(committee, "cancelled")})
    assert rows("select id from meetings") == held
    own = rows("select not_held from all_meetings where committee = 'Cabinet'")
    assert set(own + rows("select not_held from items")) == {None if held else "cancelled"}
    assert rows("select distinct meeting_key, meeting from agenda_items") == [(JUNE_4, JUNE_4 if held else None)]


@pytest.mark.parametrize(
    ("note", "expected"),
    [
        ("CANCELLED", "was cancelled."),
        ("This meeting has been postponed to 11 June 2030.", "was moved to 11 Jun 2030."),
    ],
)
def test_the_view_of_a_meeting_that_was_not_held_says_so(tmp_path, note, expected):
    add(tmp_path, {"/agenda.md": agenda("Pier Lease", note=note)})
    with agendaparse.open_archive(tmp_path) as archive:
        assert f"This meeting {expected}" in str(archive.meeting(date="2030-06-04"))
        assert "The meeting was" in str(archive.timeline("pier"))


@pytest.mark.parametrize(
    ("path", "notice", "held"),
    [
        ("/n.md", "The Cabinet meeting on 4 June 2030 has been cancelled.", []),
        ("/n.md", "The Cabinet meeting on 11 June 2030 has been cancelled.", [JUNE_4]),
        ("/m/n.md", "This meeting has been cancelled.", []),
        ("/m/n.md", "The Audit Panel meeting on 4 June 2030 has been cancelled.", [JUNE_4]),
    ],
    ids=["its body and date", "another date", "its folder", "another body"],
)
def test_a_notice_without_a_heading_cancels_only_the_meeting_that_it_fits(query, path, notice, held):
    rows = query({"/m/agenda.md": agenda("Pier Lease"), path: f"# Elmbury District Council\n\n{notice}\n"})
    assert rows("select id from meetings") == held


def test_a_report_follows_a_meeting_that_was_moved_twice(query):
    moved = "This meeting has been postponed to {} June 2030."
    papers = {
        "/a/agenda.md": agenda("Pier Lease", note=moved.format(6)),
        "/a/report.md": report("Pier Lease", "it be let"),
        "/b/agenda.md": agenda("Pier Lease", day=6, note=moved.format(11)),
        "/c/minutes.md": DECIDED,
    }
    assert query(papers)("select meeting from reports") == [JUNE_11]


@pytest.mark.parametrize(("day", "held"), [(4, JUNE_4), (11, JUNE_11)])
def test_only_an_agenda_for_the_same_meeting_withdraws_a_notice(store, day, held):
    add(store, {"/latest.md": agenda("Pier Lease", note="CANCELLED")})
    add(store, {"/latest.md": agenda("Ferry", day=day)})
    assert rows_of(store, "select id from meetings") == [held]


def test_a_meeting_with_minutes_was_held(query):
    rows = query({"/a.md": agenda("Pier Lease", note="CANCELLED"), "/b.md": minutes({"Pier Lease": "it be let"})})
    assert rows("select id from meetings") == [JUNE_4]


def test_a_notice_is_found_in_an_archive_that_did_not_store_it(tmp_path):
    add(tmp_path, {"/agenda.md": agenda("Pier Lease", note="CANCELLED")})
    store = open_store(tmp_path)
    catalogue = load_catalogue(store)

    def as_before(tables):
        return {**tables, "files": tables["files"].drop(["notice"]), "meetings": tables["meetings"].drop(["not_held"])}

    rewrite_chunks(catalogue, catalogue.chunks_with("files"), as_before)
    assert rows_of(tmp_path, "select id from meetings") == [JUNE_4]
    update_links(store)
    assert rows_of(tmp_path, "select id from meetings") == []


@pytest.mark.parametrize(
    ("reprinted", "expected"), [("£40", ["that it be £4."]), ("£90", ["that it be £4.", "that it be £90."])]
)
def test_a_correction_does_not_make_a_reprint_a_rival(query, reprinted, expected):
    read = "that it be £40."
    path = "minutes[0].items[1].resolutions[0].text"
    change = Change(action="correct", path=path, read=read, value="that it be £4.", record={"text": read})
    rows = query({
        "/a.md": minutes({"Rent": f"it be {reprinted}"}, top="Town Hall, Elmbury"),
        "/b.md": correct(parsed(minutes({"Rent": "it be £40"})), [change]),
    })  # fmt: skip
    assert rows("select text from decisions") == expected
    assert rows("select count(*) > 0 from diagnostics where code = 'editions-conflict'") == [len(expected) > 1]
