"""The views of an archive, a meeting, a person, a timeline and search hits."""

import copy
import datetime as dt
import pickle
import shutil

import pytest
from lxml import html

import agendaparse
from agendaparse import models as m
from agendaparse.archive.displays import overview, person, timeline
from agendaparse.archive.storage.folder import Store, open_store
from agendaparse.display.plain import to_text
from fixtures import wexmere
from tests.archive import small
from tests.archive.query.text_archive import archive_of


def lines(result):
    return [" ".join(line.split()) for line in str(result).splitlines() if line.strip()]


def words(result, *, in_sight=False):
    """The text of a result's HTML, with or without what is folded."""
    page = html.fromstring(result._repr_html_())
    hidden = page.xpath("//details[not(@open)]/*[not(self::summary)]") if in_sight else []
    for element in (*page.xpath("//style"), *hidden):
        element.drop_tree()
    return " ".join(" ".join(page.itertext()).split())


def has_in_order(text, *parts):
    start = 0
    for part in parts:
        assert part in text[start:]
        start = text.index(part, start) + len(part)
    return True


@pytest.fixture(scope="module")
def archive(tmp_path_factory):
    with archive_of(tmp_path_factory.mktemp("wexmere"), wexmere.papers()) as opened:
        yield opened


@pytest.fixture
def opened_packs(monkeypatch):
    names = []
    read_pack = Store.read_pack
    monkeypatch.setattr(Store, "read_pack", lambda store, name: names.append(name) or read_pack(store, name))
    return names


def paper(number, *items, date="2030-05-07", committee="Cabinet", council="Elmbury District Council", present=()):
    attendance = [{"person": {"name": name, "office": "Cllr"}, "status": "present"} for name in present]
    minutes = {"council": council, "committee": committee, "date": date, "items": items, "attendance": attendance}
    return m.AgendaPack.model_validate({"source": {"sha256": f"{number:02}" * 32}, "minutes": [minutes]})


def archive_of_packs(folder, *packs):
    return archive_of(folder, {f"{number}.md": pack for number, pack in enumerate(packs)})


def test_an_archive_shows_when_each_body_met(archive, opened_packs):
    shown = lines(archive)
    assert shown[:3] == ["Archive", "Wexmere Borough Council", "3 Sep 2030 to 11 Mar 2031"]
    assert shown[3] == f"17 papers · 16 meetings · {len(archive.tables.decisions)} decisions · 62 names"
    assert {"Sep 2030 Oct Nov Dec Jan 2031 Feb Mar", "Cabinet 17 15 10 14 (11)", "Full council 24 20"} < set(shown)
    assert has_in_order(words(archive), "Meetings by date", "3 Sep 2030", "11 Sep 2030", "2 Oct 2030", "7 Jan 2031")
    assert not opened_packs


@pytest.mark.parametrize(
    ("periods", "expected"), [(12, ["17", "15", "10", "14"]), (6, ["3", "1 (1)"])], ids=["days", "years"]
)
def test_only_the_periods_with_minutes_are_bold_in_the_calendar(archive, monkeypatch, periods, expected):
    monkeypatch.setattr(overview, "MAX_PERIODS", periods)
    row = html.fromstring(archive._repr_html_()).xpath("//tr[normalize-space(*[1]) = 'Cabinet']")[0]
    assert [cell.text_content() for cell in row.find_class("strong")] == expected


def suggested_calls(archive):
    return html.fromstring(archive._repr_html_()).xpath("//code/text()")


def test_the_calls_that_an_archive_suggests_find_something(archive):
    pytest.importorskip("pandas")
    calls = suggested_calls(archive)
    assert calls[:3] == [
        'archive.meeting(committee="Full council", date="2031-02-20")',
        'archive.person("Hester Quill")',
        'archive.timeline("Future of Saltings Lido")',
    ]
    assert all(eval(call, {"archive": archive}) is not None for call in calls)


def test_the_calls_name_the_council_if_there_are_several(tmp_path):
    item = {"title": 'PIER "A" OR -QUAY', "resolutions": [{"text": "that it be let."}]}
    packs = paper(1, item, present=["A O'Neill"]), paper(2, council="Ashwick Borough Council")
    archive = archive_of_packs(tmp_path, *packs)
    for call in suggested_calls(archive)[:3]:
        assert call.endswith('council="Elmbury District Council")')
        assert eval(call, {"archive": archive})
    assert "[Ashwick Borough Council]" in lines(archive)


@pytest.mark.parametrize(
    ("committees", "expected"),
    [
        (("Cabinet",) * 3, {"Cabinet Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec", "2030 7 4", "2032 6"}),
        (("Cabinet", "Cabinet", "Audit Committee"), {"May 2030 Jun Jan 2032", "Audit Committee 6", "Cabinet 7 4"}),
    ],
)
def test_a_longer_archive_leaves_out_empty_months_or_has_a_row_for_each_year(tmp_path, committees, expected):
    meetings = zip(("2030-05-07", "2030-06-04", "2032-01-06"), committees, strict=True)
    packs = (paper(number, date=date, committee=committee) for number, (date, committee) in enumerate(meetings))
    assert expected < set(lines(archive_of_packs(tmp_path, *packs)))


def test_an_archive_with_too_many_months_is_shown_by_year(archive, monkeypatch):
    monkeypatch.setattr(overview, "MAX_PERIODS", 6)
    assert {"2030 2031", "Cabinet 3 1 (1)", "Planning Committee 4 2"} < set(lines(archive))


def test_an_archive_counts_the_bodies_that_it_leaves_out(archive, monkeypatch):
    monkeypatch.setattr(overview, "MAX_BODIES", 2)
    assert "2 more bodies not shown" in str(archive)
    assert "Full council 24 20" not in lines(archive)


def test_an_empty_archive_says_how_to_fill_it(tmp_path):
    shown = words(agendaparse.open_archive(open_store(tmp_path / "archive", create=True).url))
    assert has_in_order(shown, "No papers", "run_batch")


def test_papers_without_a_council_a_body_or_a_date(tmp_path):
    motion = {"proposer": {"name": "Ash"}, "outcome": "carried"}
    item = {"paragraphs": [{"text": "The pier leaks."}], "motions": [motion]}
    archive = archive_of_packs(tmp_path, paper(1, item, date=None, committee=None, council=None, present=["Ash"]))
    assert has_in_order(words(archive), "Council not known", "no date was read: 1 meeting")
    assert has_in_order(words(archive.person("Ash")), "1 of 1", "Moved", "Carried", "wording was not read")
    assert has_in_order(words(archive.timeline("pier"), in_sight=True), "Date not read", "The pier leaks.")


def test_a_meeting_shows_its_business_and_opens_only_its_minutes(archive, opened_packs):
    shown = words(archive.meeting(committee="Full council", date="2031-02-20"), in_sight=True)
    assert has_in_order(
        shown, "Full council", "Thursday 20 February 2031", "Lost 12–42, 7 abstained", "Carried 45–12, 4 abstained",
        "let the north quay", "Council minutes February 2031.md", "Papers (1)",
    )  # fmt: skip
    assert len(opened_packs) == 1


def test_a_meeting_links_to_its_published_minutes(tmp_path):
    pack = paper(1, {"title": "Pier"})
    url = "https://elmbury.example/minutes.md"
    published = pack.model_copy(update={"source": pack.source.model_copy(update={"url": url})})
    page = html.fromstring(archive_of_packs(tmp_path, published).meeting()._repr_html_())
    assert page.xpath("//a[not(ancestor::details)]/@href") == [url]


def test_a_meeting_without_minutes_shows_its_agenda(archive):
    shown = words(archive.meeting(date="2031-03-11"), in_sight=True)
    assert has_in_order(shown, "Cabinet", "11 March 2031 · 18:30", "No minutes", "Allotment rents", "Agenda.md")


def test_views_survive_a_missing_result(tmp_path):
    decision = {
        "text": "that: (a) it be let; (b) it be painted.",
        "clauses": [{"label": "b", "text": "it be painted."}],
    }
    archive = archive_of_packs(tmp_path, paper(1, {"title": "Pier", "resolutions": [decision]}))
    for name in archive.tables.json_names.values():
        (archive.store.local / name).unlink()
    assert has_in_order(words(archive.meeting()), "Its minutes cannot be shown.", "Pier")
    assert "(b) it be painted." in lines(archive.timeline("pier"))


def test_a_person_has_their_attendance_interests_motions_and_votes(archive, opened_packs):
    assert has_in_order(
        words(archive.person("Quill"), in_sight=True),
        "Hester Quill", "attended 4 of 5 meetings", "Scrutiny Committee 2 of 3 ●●○ away 7 Jan 2031",
        "Interests declared", "Harbour Plan", "Ferry Society",
        "Motions (3)", "Moved Amendment", "Lost 12–42, 7 abstained", "evening buses", "Seconded", "Moved Motion",
        "Named votes (4)", "Only a recorded vote", "Against Substantive motion", "Carried 45–12", "revenue budget",
        "Call-in", "For Motion", "Carried 4–3", "Source, line 20",
    )  # fmt: skip
    assert "Scrutiny Committee minutes November 2030.md, line 20" in words(archive.person("Quill"))
    assert not opened_packs


def test_a_motion_that_was_put_later_counts_once_and_has_the_result(archive):
    shown = words(archive.person("Marwick"))
    assert has_in_order(shown, "Motions (1)", "put later as the substantive motion", "Carried 45–12", "Named votes")


def test_a_person_shows_the_latest_of_each_kind(archive, monkeypatch):
    monkeypatch.setattr(person, "MAX_ROWS", 1)
    shown = str(archive.person("Quill"))
    assert has_in_order(shown, "Moved", "Seconded", "1 more motion not shown", "3 more votes not shown", "member_votes")
    assert "Call-in" not in shown


def test_several_people_are_a_table(tmp_path):
    archive = archive_of_packs(tmp_path, paper(1, present=["Ann Ash", "Bob Ash"]))
    assert has_in_order(words(archive.person("Ash")), "[0] Ann Ash", "[1] Bob Ash", "by its index")


def test_a_stored_vote_without_wording_and_an_amendment_that_reprints_the_motion(tmp_path):
    first = "That the pier be let for ten years from next April."
    vote = {"ayes": {"people": [{"name": "Ash"}]}}
    motions = [
        {"text": first},
        {"kind": "amendment", "text": f"{first} That anglers keep their rights.", "outcome": "lost", "vote": vote},
        {"kind": "substantive", "outcome": "carried", "vote": vote},
    ]
    archive = archive_of_packs(tmp_path, paper(1, {"title": "Pier", "motions": motions}))
    for result in (archive.person("Ash"), archive.timeline("pier")):
        assert has_in_order(words(result), "Lost", "… That anglers keep", "Substantive motion", "Carried", first)


def test_an_amendment_starts_at_what_it_adds_to_the_motion_as_amended(tmp_path):
    motions = [
        {"text": "(1) Let the pier"},
        {"kind": "amendment", "text": "(1) Let the pier (2) Paint it", "outcome": "carried"},
        {"kind": "amendment", "text": "(1) Let the pier (2) Paint it (3) Light it", "outcome": "lost"},
    ]
    item = {"title": "Pier", "motions": motions, "resolutions": [{"text": "As amended."}]}
    archive = archive_of_packs(tmp_path, paper(1, item))
    assert {"… (2) Paint it", "… (3) Light it"} < set(lines(archive.timeline("pier")))


def test_a_timeline_shows_the_matter_and_folds_passing_mentions(archive):
    found = archive.timeline("Saltings Lido")
    assert has_in_order(
        words(found, in_sight=True),
        "3 items · 3 decisions", "Latest decision found: taken by Cabinet on 10 Dec 2030",
        "15 Oct 2030", "1 report and what was",
        "[RESOLVED]", "5 Nov 2030", "Carried 4–3", "10 Dec 2030", "Mentioned in passing (3 other items)",
    )  # fmt: skip
    for folded in ("kiosk", "Cabinet is asked to", "Elvin"):
        assert folded in words(found)
        assert folded not in words(found, in_sight=True)
    assert "kiosk" not in str(found)
    assert has_in_order(to_text(timeline.timeline_view(found, is_whole=True)), "two stages", "kiosk")


@pytest.mark.parametrize(
    ("kind", "date", "expected"),
    [
        ("noted", "2030-06-04", "found: noted by Audit Committee on 4 Jun 2030"),
        ("noted", "2030-05-07", "found: taken by Audit Committee and Cabinet on 7 May 2030"),
    ],
)
def test_a_timeline_says_who_acted_last(tmp_path, kind, date, expected):
    decided = paper(1, {"title": "Pier", "resolutions": [{"text": "that it be let."}]})
    item = {"title": "Pier", "resolutions": [{"text": "the report.", "kind": kind}]}
    archive = archive_of_packs(tmp_path, decided, paper(2, item, date=date, committee="Audit Committee"))
    assert expected in str(archive.timeline("pier"))


def test_a_passage_stops_where_it_would_repeat_a_decision(tmp_path):
    decision = "The following jobs were agreed • Paint the gates • Cut the hedge"
    passage = f"The handyman had sent a list. {decision}"
    item = {"title": "Village", "paragraphs": [{"text": passage}], "resolutions": [{"text": decision}]}
    shown = str(archive_of_packs(tmp_path, paper(1, item)).timeline("handyman"))
    assert has_in_order(shown, "had sent a list. …", "• Paint the gates\n")
    assert shown.count("Paint") == 1


def test_mentions_are_in_sight_if_there_is_nothing_else(archive):
    assert "The Leader thanked" in words(archive.timeline("kiosk"), in_sight=True)


def test_a_recommendation_is_in_sight_if_no_decision_follows(tmp_path):
    archive = archive_of(tmp_path, {"Lido report.md": wexmere.REPORT})
    assert has_in_order(words(archive.timeline("lido"), in_sight=True), "no decision", "approve the repair")


def test_a_timeline_has_subheadings_only_from_the_few_packs_that_it_opens(archive, monkeypatch):
    found = archive.timeline("Harbour Plan")
    assert {"Works to start this year", "• Dredging of the inner channel"} < set(lines(found))
    monkeypatch.setattr(timeline, "MAX_OPENED_PACKS", 0)
    assert "Works to start this year" not in lines(found)
    assert "• Dredging of the inner channel" in lines(found)


def test_a_long_timeline_shows_its_latest_items(archive, monkeypatch):
    monkeypatch.setattr(timeline, "MAX_ROWS", 1)
    assert has_in_order(str(archive.timeline("Saltings Lido")), "2 more earlier items not shown", "two stages")


@pytest.mark.parametrize("copied", [copy.deepcopy, lambda result: pickle.loads(pickle.dumps(result))])
def test_a_copy_is_equal_and_shows_its_fields(archive, copied):
    quill, lido = archive.person("Quill")[0], archive.timeline("Saltings Lido")
    assert (copied(quill), copied(lido)) == (quill, lido)
    assert has_in_order(words(copied(quill)), "attended 4 of 5", "Ferry Society", "look them up again")
    assert has_in_order(words(copied(lido)), "motion carried, 4 for, 3 against", "two stages")


def test_attendance_says_which_meetings_it_counts(archive):
    assert "Attendance (at the meetings that they belonged to)" in str(archive.person("Quill"))


def test_results_still_show_their_fields_when_the_archive_is_gone(archive, tmp_path):
    folder = shutil.copytree(archive.store.local, tmp_path / "copy")
    with agendaparse.open_archive(folder) as copied:
        quill, lido = copied.person("Quill"), copied.timeline("Saltings Lido")
    shutil.rmtree(folder)
    assert has_in_order(words(quill), "2 of 3", "Ferry Society", "look them up again")
    assert has_in_order(words(lido), "motion carried, 4 for, 3 against", "two stages")


def test_hits_have_an_index_a_date_in_words_and_their_minute(archive):
    hits = archive.search("dredging", since=dt.date(2031, 1, 1))
    assert has_in_order(words(hits), "[0] 20 Feb 2031 · Full council", "resolution · minute 75 · Harbour Plan")


@pytest.mark.parametrize(
    ("kind", "outcome", "expected"),
    [
        ("original", "carried", ["Carried"]),
        ("original", "lost", ["Motion · Lost", "that the pier be sold"]),
        ("amendment", "carried", ["Amendment · Carried"]),
    ],
)
def test_a_result_stands_alone_only_if_it_is_that_of_the_decision(tmp_path, kind, outcome, expected):
    motion = {"kind": kind, "text": "that the pier be sold", "outcome": outcome}
    item = {"title": "Pier", "motions": [motion], "resolutions": [{"text": "that the pier be sold in ten years"}]}
    shown = lines(archive_of_packs(tmp_path, paper(1, item)).timeline("pier"))
    assert shown[5 : shown.index("[RESOLVED] that the pier be sold in ten years")] == expected


@pytest.mark.parametrize(
    ("pages", "expected"),
    [
        ((2,), ["Lost", "that the pier be painted"]),
        ((2, 4), ["that the pier be painted", "Lost", "that the pier be lit"]),
    ],
)
def test_a_vote_stands_between_the_decisions_that_it_is_printed_between(tmp_path, pages, expected):
    motion = {"kind": "original", "text": "that the pier be sold", "outcome": "lost", "where": [{"page": 3}]}
    texts = ("that the pier be painted", "that the pier be lit")
    decisions = [{"text": text, "where": [{"page": page}]} for text, page in zip(texts, pages, strict=False)]
    item = {"title": "Pier", "motions": [motion], "resolutions": decisions}
    assert has_in_order(str(archive_of_packs(tmp_path, paper(1, item)).timeline("pier")), *expected)


def test_a_timeline_cites_the_business_rather_than_an_interest_in_it(tmp_path):
    interest = {"who": "Cllr Ash", "interest": "a tenant of the pier", "items": ["2"], "where": [{"page": 1}]}
    decision = {"text": "that the pier be sold", "where": [{"page": 7}]}
    items = {"number": "1", "declarations": [interest]}, {"number": "2", "title": "Pier", "resolutions": [decision]}
    shown = str(archive_of_packs(tmp_path, paper(1, *items)).timeline("pier"))
    assert has_in_order(shown, "a tenant of the pier", "that the pier be sold", "PDF p. 7")


def test_a_timeline_names_its_only_council_once(tmp_path):
    item = {"title": "Pier", "resolutions": [{"text": "that the pier be sold"}]}
    packs = paper(1, item), paper(2, item, date="2030-06-04"), paper(3, item, date="2030-07-02", council=None)
    shown = lines(archive_of_packs(tmp_path, *packs).timeline("pier"))
    assert [line for line in shown if "Elmbury" in line] == ["Timeline · Elmbury District Council"]
    assert sum("council not read" in line for line in shown) == 1


@pytest.mark.parametrize(("against", "is_unclear"), [("Ann Ash", True), ("Bob Birch", False)])
def test_a_person_on_two_sides_of_a_vote_is_said_to_be(tmp_path, against, is_unclear):
    vote = {"ayes": {"people": [{"name": "Ann Ash"}]}, "noes": {"people": [{"name": against}]}}
    item = {"title": "Pier", "motions": [{"text": "Sell it.", "vote": vote}, {"text": "Let it.", "vote": vote}]}
    shown = str(archive_of_packs(tmp_path, paper(1, item, present=["Ann Ash", "Bob Birch"])).person("Ann Ash"))
    assert ("named on more than one side" in shown) is is_unclear


def test_the_record_of_a_members_decision_keeps_its_paragraphs(tmp_path):
    paragraphs = ["I agree to:", "APPROVE the sale of the pier.", "DELEGATE the terms to the Director."]
    report = {"title": "Pier", "date": "2030-05-07", "decided_by": "The Leader", "decision": " ".join(paragraphs)}
    section = {"kind": "report", "blocks": [{"kind": "paragraph", "text": text} for text in paragraphs]}
    pack = m.AgendaPack(source={"sha256": "0" * 64}, reports=[report], sections=[section])
    assert set(paragraphs[1:]) < set(lines(archive_of_packs(tmp_path, pack).timeline("pier")))


@pytest.mark.parametrize(
    ("labels", "pages", "second"),
    [((None, None), "PDF pp. 6, 9", "PDF p. 9"), (("4", "7"), "pp. 4, 7 (PDF pp. 6, 9)", "· p. 7")],
)
def test_the_page_of_each_vote_is_cited(tmp_path, labels, pages, second):
    places = [{"page": page, "label": label} for page, label in zip((6, 9), labels, strict=True)]
    votes = [{"ayes": {"people": [{"name": "Ash"}]}, "where": [place]} for place in places]
    item = {"title": "Pier", "motions": [{"text": "Let it.", "outcome": "lost", "vote": vote} for vote in votes]}
    archive = archive_of_packs(tmp_path, paper(1, item))
    assert has_in_order(words(archive.person("Ash")), "Let it.", second, "Let it.", f"0.md, {pages}")
    assert f"0.md, {pages}" in words(archive.timeline("pier"))


def test_a_meeting_gives_an_item_of_its_view(archive):
    meeting = archive.meeting(committee="Full council", date="2031-02-20")
    assert meeting.item(74).title == "Budget and council tax 2031/32"


def test_a_motion_that_was_put_in_parts_has_no_single_result(tmp_path):
    parts = [{"kind": "substantive", "outcome": outcome} for outcome in ("carried", "lost")]
    item = {"title": "Pier", "motions": [{"text": "Let it and paint it.", "proposer": {"name": "Ash"}}, *parts]}
    assert "Moved Motion · put later in 2 parts" in lines(archive_of_packs(tmp_path, paper(1, item)).person("Ash"))


def test_a_person_says_which_kinds_of_record_were_not_found(archive, tmp_path):
    assert "Not found" not in str(archive.person("Quill"))
    assert "No declared interests were found in these papers." in lines(archive.person("Marwick"))
    only_present = archive_of_packs(tmp_path, paper(1, present=["Ash"])).person("Ash")
    assert "No declared interests, motions or named votes were found" in words(only_present, in_sight=True)


def test_a_body_that_is_not_named_is_last_in_the_calendar(tmp_path):
    archive = archive_of_packs(tmp_path, paper(1, committee=None, date="2030-05-08"), paper(2))
    assert has_in_order(words(archive, in_sight=True), "Cabinet 7", "Body not read 8")


def test_a_timeline_says_if_a_meeting_has_no_minutes(archive):
    assert has_in_order(str(archive.timeline("Allotment rents")), "11 Mar 2031", "No minutes of this meeting")
    assert "No minutes" not in str(archive.timeline("kiosk"))


def test_a_timeline_explains_its_matter_numbers_and_names_an_untitled_item(archive, tmp_path):
    decisions = [{"text": "that the pier be mended."}]
    titled, untitled = {"title": "Pier lighting", "resolutions": decisions}, {"resolutions": decisions}
    packs = paper(1, titled), paper(2, titled, date="2030-06-04"), paper(3, untitled, date="2030-07-02")
    shown = words(archive_of_packs(tmp_path, *packs).timeline("pier"), in_sight=True)
    assert has_in_order(shown, "same matter number", "matter 1", "matter 1", "Title not read · Cabinet")
    assert "2 Jul 2030, under an item whose title was not read" in shown
    assert "matter number" not in str(archive.timeline("Saltings Lido"))


@pytest.mark.parametrize(
    ("cover", "page", "expected"),
    [
        ({"title": "Pier survey 2030"}, 3, "1 report"),
        ({"title": "Pier survey 2030"}, 9, "2 reports"),
        ({"title": "Pier rents"}, 3, "2 reports"),
        ({"title": "Pier survey 2030", "recommendations": [{"text": "Mend it."}]}, 3, "2 reports"),
    ],
)
def test_a_timeline_does_not_count_a_cover_as_a_report(tmp_path, cover, page, expected):
    meeting = {"council": "Elmbury District Council", "committee": "Cabinet", "date": "2030-05-07"}
    shared = {"agenda_item": "1", "date": "2030-05-07"}
    reports = [shared | cover | {"where": [{"page": 2}]}, shared | {"title": "Pier survey", "where": [{"page": page}]}]
    agenda = [{"number": "1", "title": "Pier"}]
    pack = m.AgendaPack(source={"sha256": "0" * 64}, meeting=meeting, agenda=agenda, reports=reports)
    found = archive_of_packs(tmp_path, pack).timeline("pier")
    assert expected in lines(found)
    assert sum(event.kind == "report" for event in found.events) == int(expected[0])


def test_an_excerpt_of_a_table_has_no_pipes(tmp_path):
    item = {"title": "Rents", "paragraphs": [{"text": "Tenant: | Quay Stores | kiosk | £900"}]}
    archive = archive_of_packs(tmp_path, paper(1, item))
    hits = archive.search("kiosk")
    assert "kiosk | £900" in hits[0].snippet
    for result in (hits, hits[0], archive.timeline("kiosk")):
        assert "Tenant: Quay Stores · kiosk · £900" in words(result)
        assert "Tenant: Quay Stores · kiosk · £900" in str(result)


def test_a_warning_has_its_message_before_its_code(tmp_path):
    motion = {"text": "Let it.", "proposer": {"name": "Ash"}, "outcome": "carried"}
    warning = {"code": "vote-count-mismatch", "message": "Two names are missing.", "minutes_index": 0, "item_index": 0}
    pack = paper(1, {"title": "Pier", "motions": [motion]}).model_copy(
        update={"diagnostics": (m.Diagnostic(**warning),)}
    )
    archive = archive_of_packs(tmp_path, pack)
    for result in (archive.meeting(), archive.person("Ash"), archive.timeline("pier")):
        assert "Needs review: Two names are missing (vote-count-mismatch)" in lines(result)


def test_a_stored_vote_gets_no_wording_that_the_parser_refused(tmp_path):
    first = "That the pier be let for ten years."
    put = {"kind": "substantive", "outcome": "carried", "vote": {"ayes": {"people": [{"name": "Ash"}]}}}
    item = {
        "title": "Pier",
        "paragraphs": [{"text": "Members spoke."}, {"text": "The motion, as amended, was put."}],
        "motions": [{"text": first}, put],
        "resolutions": [{"text": "That the meeting continue beyond 10 pm.", "motion_index": 1}],
    }
    page = words(archive_of_packs(tmp_path, paper(1, item)).person("Ash"))
    assert "wording was not read" in page
    assert first not in page


def decided_item(title="Pier", *kinds):
    return {
        "title": title,
        "resolutions": [{"text": f"that {kind} it be.", "kind": kind} for kind in kinds or ["resolved"]],
    }


@pytest.mark.parametrize(
    ("count", "title"),
    [
        (2, "Ash Town Council, Box Town Council"),
        (3, "Ash Town Council, Box Town Council, Fir Town Council"),
        (4, "4 councils"),
    ],
)
def test_an_archive_names_a_few_councils_and_counts_more(tmp_path, count, title):
    places = ("Ash", "Box", "Fir", "Yew")[:count]
    packs = (paper(day, council=f"{place} Town Council", date=f"2030-05-0{day}") for day, place in enumerate(places, 1))
    archive = archive_of_packs(tmp_path, *packs)
    assert lines(archive)[1] == title
    assert "2 May 2030 Cabinet Box Town Council minutes" in words(archive)


def test_an_archive_of_one_council_lists_its_latest_meetings_without_it(archive, monkeypatch):
    monkeypatch.setattr(overview, "MAX_ROWS", 1)
    listed = words(archive).partition("Meetings by date (16)")[2]
    assert has_in_order(listed, "15 more earlier meetings not shown", "11 Mar 2031 Cabinet agenda, no minutes read")


def test_an_archive_says_what_was_flagged_or_not_read_only_if_anything_was(tmp_path):
    assert "1 file not read. See archive.check()." in str(
        agendaparse.open_archive(small.write(tmp_path / "failed").url)
    )
    shown = str(archive_of_packs(tmp_path, paper(1)))
    assert not any(remark in shown for remark in ("See archive.check()", "no date was read", "listed apart"))


@pytest.mark.parametrize(
    ("last", "heading"),
    [("2031-04-01", "Jun Jul Aug Sep Oct Nov Dec Jan 2031 Feb Mar Apr"), ("2031-05-06", "May 2031")],
)
def test_a_calendar_has_every_month_for_up_to_a_year(tmp_path, last, heading):
    archive = archive_of_packs(tmp_path, paper(1), paper(2, date=last, committee="Audit Committee"))
    assert f"May 2030 {heading}" in lines(archive)


@pytest.mark.parametrize(("committee", "latest"), [("Cabinet", "2033 4"), ("Audit Committee", "Audit Committee 1")])
def test_a_calendar_of_too_many_years_keeps_the_latest(tmp_path, monkeypatch, committee, latest):
    monkeypatch.setattr(overview, "MAX_PERIODS", 2)
    monkeypatch.setattr(overview, "MAX_BODIES", 2)
    packs = paper(1), paper(2, date="2031-05-06"), paper(3, date="2033-01-04", committee=committee)
    archive = archive_of_packs(tmp_path, *packs)
    assert latest in lines(archive)
    assert "1 more earlier year not shown" in str(archive)


@pytest.mark.parametrize(
    ("title", "subjects"),
    [
        ("Pier OR quay (lease)", ['archive.timeline("Pier Or quay lease")']),
        ("LEASE OF PIER", ['archive.timeline("Lease Of Pier")']),
        ("Lease of the pier and of its two kiosks", []),
        ("Apologies for absence", []),
    ],
)
def test_a_timeline_is_suggested_only_for_a_short_title_of_business(tmp_path, title, subjects):
    calls = suggested_calls(archive_of_packs(tmp_path, paper(1, decided_item(title))))
    assert [call for call in calls if "timeline" in call] == subjects


def test_a_meeting_without_a_body_is_suggested_by_its_id(tmp_path):
    archive = archive_of_packs(tmp_path, paper(1, committee=None))
    call = suggested_calls(archive)[0]
    assert call.startswith("archive.meeting(id=")
    assert eval(call, {"archive": archive}).date == dt.date(2030, 5, 7)


def test_an_agenda_whose_result_is_missing_is_shown_in_order_and_counts_what_it_leaves_out(tmp_path, monkeypatch):
    monkeypatch.setattr("agendaparse.archive.displays.meeting.MAX_ROWS", 2)
    heading = {
        "council": "Elmbury District Council",
        "committee": "Cabinet",
        "date": "2030-05-07",
        "venue": "Town Hall",
    }
    agenda = [{"number": "1", "title": "Pier"}, {"number": "2", "title": ""}, {"number": "3", "title": "Lido"}]
    pack = m.AgendaPack(source={"sha256": "0" * 64}, meeting=heading, agenda=agenda)
    archive = archive_of_packs(tmp_path, pack)
    assert has_in_order(words(archive.meeting()), "Town Hall", "3 items", "1 Pier", "2 No title was read", "3 Lido")
    for name in archive.tables.json_names.values():
        (archive.store.local / name).unlink()
    shown = words(archive.meeting(), in_sight=True)
    assert "Its papers cannot be shown." in shown
    assert has_in_order(shown, "Town Hall", "3 items", "1 Pier", "2 No title was read", "1 more item not shown", "0.md")
    assert "Lido" not in shown


def attended(folder, *statuses):
    """The page of a member with these statuses at monthly meetings."""
    packs = []
    for month, status in enumerate(statuses, 1):
        members = {"Ann Ash": status, "Bo Elm": "present", "Cy Fir": "present", "Di Oak": "present"}
        attendance = [{"person": {"name": name, "office": "Cllr"}, "status": own} for name, own in members.items()]
        minutes = {
            "council": small.ELMBURY,
            "committee": "Cabinet",
            "date": dt.date(2030, month, 1),
            "attendance": attendance,
        }
        packs.append(m.AgendaPack(source={"sha256": str(month) * 64}, minutes=[minutes]))
    return archive_of_packs(folder, *packs).person("Ash")


@pytest.mark.parametrize(
    ("statuses", "expected"),
    [
        (("present", "present"), "Cabinet 2 of 2 ●● Not found"),
        (("absent", "present"), "Cabinet 1 of 2 ○● away 1 Jan 2030 Not found"),
        (("absent", "present", "apologies"), "Cabinet 1 of 3 …●○ away 1 Mar 2030 and 1 earlier Not found"),
    ],
)
def test_attendance_shows_the_latest_meetings_and_absences(tmp_path, monkeypatch, statuses, expected):
    monkeypatch.setattr(person, "MAX_MARKS", 2)
    monkeypatch.setattr(person, "MAX_ABSENCES", 1)
    assert expected in words(attended(tmp_path, *statuses))


def test_a_persons_meetings_are_folded_with_the_latest_first(tmp_path):
    page = attended(tmp_path, "present", "apologies")
    assert has_in_order(words(page), "Meetings and sources (2)", "1 Feb 2030 Cabinet", "1 Jan 2030 Cabinet present")
    assert "Cabinet present" not in words(page, in_sight=True)
    assert "Spellings" not in words(page)


@pytest.mark.parametrize(("number", "title"), [("7", "Minute 7"), (None, "Title not read")])
def test_a_motion_without_a_title_or_an_outcome_says_so(tmp_path, number, title):
    item = {"number": number, "motions": [{"text": "Let it.", "proposer": {"name": "Ash"}}]}
    shown = words(archive_of_packs(tmp_path, paper(1, item)).person("Ash"), in_sight=True)
    assert has_in_order(
        shown, "Motions (1)", title, "no outcome was read", "Let it.", "Meetings and sources", "Cabinet moved"
    )
    assert "Only a recorded vote" not in shown


def test_a_persons_motions_at_one_meeting_are_in_printed_order(tmp_path):
    items = (
        {"title": f"Kiosk {letter}", "motions": [{"text": "Let it.", "proposer": {"name": "Ash"}}]}
        for letter in "ABCDEFGHIJK"
    )
    assert has_in_order(
        str(archive_of_packs(tmp_path, paper(1, *items)).person("Ash")), "Kiosk A", "Kiosk J", "Kiosk K"
    )


@pytest.mark.parametrize(
    ("item", "fields", "expected"),
    [
        (decided_item("Pier", "recommended", "noted"), {}, "recommended by Cabinet on 7 May 2030"),
        (decided_item("Pier", "recommended", "resolved"), {}, "taken by Cabinet on 7 May 2030"),
        (decided_item(), {"committee": None}, "taken on 7 May 2030"),
        (decided_item(), {"date": None}, "taken by Cabinet on a date that was not read"),
        (
            {"title": "Repairs", "resolutions": [{"text": "that the pier be lit."}]},
            {},
            "taken by Cabinet on 7 May 2030, under “Repairs”",
        ),
    ],
)
def test_the_latest_decision_says_only_what_was_read(tmp_path, item, fields, expected):
    shown = words(archive_of_packs(tmp_path, paper(1, item, **fields)).timeline("pier"), in_sight=True)
    assert shown.partition("Latest decision found: ")[2].startswith(expected)


@pytest.mark.parametrize(
    ("second", "expected"),
    [("Cabinet", "7 May 2030 Pier · Cabinet"), ("Audit Committee", "7 May 2030 Cabinet · Pier")],
)
def test_a_timeline_leads_with_the_body_only_if_it_has_several(tmp_path, second, expected):
    packs = paper(1, decided_item()), paper(2, decided_item(), date="2030-06-04", committee=second)
    assert expected in lines(archive_of_packs(tmp_path, *packs).timeline("pier"))


@pytest.mark.parametrize(
    ("decision", "cue"),
    [
        ({"kind": "recommended", "to": "Council"}, "[RECOMMENDED to Council]"),
        ({"basis": "narrative"}, "[Decided]"),
    ],
)
def test_a_decision_in_a_timeline_has_its_own_cue(tmp_path, decision, cue):
    item = {"title": "Pier", "resolutions": [{"text": "that it be let."} | decision]}
    assert f"{cue} that it be let." in lines(archive_of_packs(tmp_path, paper(1, item)).timeline("pier"))


def test_a_review_line_has_the_first_warning_of_a_code_and_no_information(tmp_path):
    place = {"code": "vote-count-mismatch", "minutes_index": 0, "item_index": 0}
    found = [("info", "A remark."), ("warning", "The first."), ("warning", "The second.")]
    diagnostics = tuple(m.Diagnostic(severity=severity, message=message, **place) for severity, message in found)
    archive = archive_of_packs(tmp_path, paper(1, decided_item()).model_copy(update={"diagnostics": diagnostics}))
    assert "Needs review: The first (vote-count-mismatch)" in lines(archive.timeline("pier"))
