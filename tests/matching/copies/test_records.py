"""Which records of several files are one paper, and which edition is kept, in any order of the files."""

from itertools import permutations

import pytest

from agendaparse.matching.copies.editions import Edition, MeetingFile, in_order
from agendaparse.pipeline.merge.packs import merge_packs
from tests.archive.linking.linked_archive import parsed
from tests.matching.papers import agenda, minutes, report, tracker


def merged(*texts, names="abcd"):
    packs = [parsed(text) for text in texts]
    named = [
        pack.model_copy(update={"source": pack.source.model_copy(update={"name": f"{name}.md"})})
        for pack, name in zip(packs, names, strict=False)
    ]
    first, *others = map(merge_packs, permutations(named))
    assert all(other == first for other in others)
    return first


def has_conflict(pack):
    return "editions-conflict" in pack.quality.reasons


def recommended(pack):
    return sorted(one.text for report in pack.reports for one in report.recommendations)


@pytest.mark.parametrize(
    ("old", "new", "names"),
    [
        ("", "REVISED REPORT", "ab"),
        ("DRAFT", "", "ab"),
        ("Version 2", "Version 3", "ab"),
        ("Revised 20 May 2030", "Revised 28 May 2030", "ab"),
        ("", "This report replaces the earlier version.", "ab"),
        ("", "", ("pier", "pier v2")),
        ("", "REVISED REPORT", ("pier final", "pier")),
    ],
)
def test_the_current_edition_of_a_report_is_kept(old, new, names):
    pack = merged(report("Pier", "£2,400 be spent", top=old), report("Pier", "£310 be spent", top=new), names=names)
    assert recommended(pack) == ["That £310 be spent."]
    assert not has_conflict(pack)


@pytest.mark.parametrize(
    ("first", "second", "kept"),
    [
        ("£500 be paid", "£900 be paid", 2),
        ("the lease be granted", "the lease be refused", 2),
        ("the lease be granted", "the lease not be granted", 2),
        ("the lease be granted", "the lease be granted for a year", 2),
        ("£5 go to one and £9 to the other", "£9 go to one and £5 to the other", 2),
        ("the lease be granted", "the lease be grantted", 1),
        ("the lease be granted", "a lease be granted", 1),
        ("the lease be granted", "the lease be granted (carried unanimously)", 1),
        ("the lease be approved", "the lease be noted", 2),
    ],
)
def test_editions_that_differ_in_substance_are_both_kept_with_a_warning(first, second, kept):
    reports = merged(report("Revised Budget", first), report("Revised Budget", second))
    sets = merged(minutes({"Pier": first}), minutes({"Pier": second}))
    assert (len(reports.reports), len(sets.minutes)) == (kept, kept)
    assert has_conflict(reports) == has_conflict(sets) == (kept == 2)


def test_minutes_are_preferred_to_a_notice_of_decisions():
    pack = merged(
        minutes({"Pier": "the pier be let for a year"}, top="Decision Notice"), minutes({"Pier": "it be let"})
    )
    assert [one.text for found in pack.minutes for one in found.decisions()] == ["that it be let."]


def test_the_minutes_of_a_decision_session_are_no_notice():
    final = minutes({"Pier": "the pier be let"}, top="")
    pack = merged(final, minutes({"Pier": "it be let"}, top="DRAFT"), names=("Decision Session 4 June", "b"))
    assert [one.text for found in pack.minutes for one in found.decisions()] == ["that the pier be let."]


@pytest.mark.parametrize(
    ("heading", "name"), [("Decision Notice", "a"), ("Decision Notice\n\nFINAL", "a"), ("", "Decisions 4 June Cabinet")]
)
def test_a_notice_of_decisions_is_no_rival_of_draft_minutes(heading, name):
    notice = minutes({"Pier": "the pier be let for a year"}, top=heading)
    pack = merged(notice, minutes({"Pier": "it be let"}, top="DRAFT"), names=(name, "Minutes and decisions"))
    assert [one.text for found in pack.minutes for one in found.decisions()] == ["that it be let."]
    assert not has_conflict(pack)


def test_the_record_of_a_decision_is_not_an_edition_of_its_report():
    pack = parsed(report("Pier", "it be let"))
    record = pack.reports[0].model_copy(update={"recommendations": (), "decision": "That it be let."})
    other = parsed(report("Pier", "it be sold")).model_copy(update={"reports": (record,)})
    both = merge_packs([pack, other])
    assert len(both.reports) == 2
    assert not has_conflict(both)


def test_two_reports_on_one_form_are_not_copies():
    crown = report("Premises Licence", "it be determined", about="the Crown", item=2, top="REVISED REPORT")
    swan = report("Premises Licence", "it be determined", about="the Swan", item=3)
    pack = merged(agenda("Premises Licence", "Premises Licence"), crown, swan)
    assert [one.agenda_item for one in pack.reports] == ["2", "3"]
    assert not has_conflict(pack)


@pytest.mark.parametrize(("title", "time"), [("Licence for the Swan", "10 am"), ("Licence for the Crown", "2 pm")])
def test_the_minutes_of_another_hearing_are_not_a_copy(title, time):
    crown = minutes({"Licence for the Crown": "it be granted"}, time="10 am", top="DRAFT")
    pack = merged(crown, minutes({title: "it be granted"}, time=time))
    assert len(pack.minutes) == 2
    assert not has_conflict(pack)


def test_undated_editions_of_an_agenda_give_the_union_of_their_items():
    pack = merged(agenda("Pier", "Ferry"), agenda("Library Fees", "Pier"), report("Pier", "it be let"))
    assert {item.title for item in pack.agenda} == {"Apologies", "Pier", "Ferry", "Library Fees"}
    numbers = [item.number for item in pack.agenda if item.number]
    assert len(numbers) == len(set(numbers))
    assert pack.item(pack.reports[0].agenda_item).title == "Pier"


def test_a_report_that_prints_its_old_number_follows_its_item():
    revised = agenda("Library Fees", "Pier", top="REVISED AGENDA")
    pack = merged(agenda("Pier", "Ferry"), revised, report("Pier", "it be let", item=2))
    assert [(item.number, item.title) for item in pack.agenda][1:] == [
        ("2", "Library Fees"),
        ("3", "Pier"),
        (None, "Ferry"),
    ]
    assert pack.reports[0].agenda_item == "3"


def test_the_agenda_for_the_new_date_leads():
    old = agenda("Pier", "Ferry", note="This meeting has been moved to 11 June 2030.")
    assert merged(old, agenda("Pier", day=11)).meeting.date.day == 11


BACKGROUND = """
## 3. Background

Divers found shipworm in eleven of the forty piles, and the handrail on the seaward side has rusted through.
Three firms sent in prices, and the lowest could start within a fortnight of an order being placed.
Kiosk tenants have paid no rent during the closure, and two will leave if a second season is lost.
A marine licence is needed before any work below the tide line, which usually takes three months.
"""


@pytest.mark.parametrize(
    ("top", "more", "kept"),
    [
        ("ADDENDUM", "", 2),
        ("Supplementary Report", "", 2),
        ("", BACKGROUND, 2),
        ("", "", 1),
        ("REVISED", BACKGROUND, 1),
    ],
    ids=["addendum", "supplementary", "much shorter", "reissued", "revised"],
)
def test_an_addendum_does_not_replace_its_report(top, more, kept):
    first = report("Pier", "it be mended", top="Published: 20 May 2030") + more
    later = report("Pier", "it be mended", top=f"{top}\n\nPublished: 28 May 2030")
    assert len(merged(first, later).reports) == kept


@pytest.mark.parametrize(
    ("old", "new", "flats", "kept"), [("", "", 12, 2), ("", " - Update", 6, 2), (" - Update", " - Update", 6, 1)]
)
def test_an_update_that_repeats_the_proposal_and_the_advice_does_not_replace_its_report(old, new, flats, kept):
    def paper(title, day, text):
        return (
            f"Published {day} May 2030\n\nReport to: Planning Committee\n\nDate: 4 June 2030\n\nSubject: {title}\n\n"
            "## Proposal\n\nConversion of the net loft into nine flats, with a bin store and steps to the beach.\n\n"
            "## Recommendation\n\nThat planning permission be granted once a flood plan has been agreed.\n\n"
            f"## Assessment\n\n{text}\n"
        )

    assessment = " ".join(f"Flat {number} has {number + 40} square metres." for number in range(1, flats + 1))
    pack = merged(paper(f"2 Weir Road{old}", 20, assessment), paper(f"2 Weir Road{new}", 28, "Nobody objects."))
    assert [len(one.applications) for one in pack.reports] == [1] * kept


def test_a_changed_status_is_a_difference_in_substance():
    pack = merged(tracker("Roads", "Green"), tracker("Roads", "Red"))
    assert sorted(table.rows[0].status for table in pack.rag_tables) == ["green", "red"]
    assert has_conflict(pack)


@pytest.mark.parametrize(
    ("name", "more", "first"),
    [("a.md", "", "z.pdf"), ("z.md", " and painted" * 20, "z.pdf"), ("a.md", " and painted" * 20, "a.md")],
    ids=["equal", "more read from its conversion", "a fuller edition"],
)
def test_a_pdf_is_preferred_to_a_text(name, more, first):
    pack = parsed(minutes({"Pier": "it be let"}))
    pack = pack.model_copy(update={"source": pack.source.model_copy(update={"media_type": "application/pdf"})})
    pdf = Edition(MeetingFile(pack, "z.pdf"), "minutes")
    text = Edition(MeetingFile(parsed(minutes({"Pier": f"it be let{more}"})), name), "minutes")
    assert in_order([text, pdf])[0].file.name == first
