"""Packs of several files: front sheet, minutes and reports one by one, copies, supplements."""

import io

import pikepdf
import pytest

import agendaparse
from agendaparse.errors import UsageError
from agendaparse.models import AgendaPack
from fixtures.render.manifest import load
from fixtures.render.stored import stored
from tests.matching.papers import agenda, minutes, report
from tests.readers.mails import mail

NAME = "brackenshire-scrutiny"
SHORT_AGENDA = b"# Elmbury Council\n\n## Cabinet\n\n7 March 2031\n\n## Agenda\n\n1. Apologies\n2. Minutes\n3. Budget\n"


@pytest.fixture(scope="module")
def pack_bytes() -> bytes:
    pack = load(NAME)
    return stored(pack, next(iter(pack.files))).read_bytes()


@pytest.fixture(scope="module")
def full_pack(pack_bytes: bytes) -> AgendaPack:
    return agendaparse.parse(pack_bytes)


def part(data: bytes, first: int, last: int) -> bytes:
    """Extract some pages as a separate PDF."""
    with pikepdf.open(io.BytesIO(data)) as source, pikepdf.new() as target:
        target.pages.extend(source.pages[first - 1 : last])
        out = io.BytesIO()
        target.save(out)
    return out.getvalue()


def parts(data: bytes, pack: AgendaPack) -> list[bytes]:
    """Every paper as a file: front sheet, minutes, each report with its appendices."""
    ranges: dict[str | None, list[int]] = {}
    for section in pack.sections:
        if section.kind != "blank" and section.first_page and section.last_page:
            ranges.setdefault(section.agenda_item, []).extend((section.first_page, section.last_page))
    return [part(data, min(pages), max(pages)) for pages in ranges.values()]


@pytest.fixture(scope="module")
def merged(pack_bytes: bytes, full_pack: AgendaPack) -> AgendaPack:
    return agendaparse.parse(parts(pack_bytes, full_pack))


def test_separate_papers_merge_into_the_pack(pack_bytes: bytes, full_pack: AgendaPack, merged: AgendaPack) -> None:
    assert [item.number for item in merged.agenda] == [item.number for item in full_pack.agenda]
    assert [(r.title, r.agenda_item, r.pages) for r in merged.reports] == [
        (r.title, r.agenda_item, r.pages) for r in full_pack.reports
    ]
    assert [(m.date, m.agenda_item) for m in merged.minutes] == [(m.date, m.agenda_item) for m in full_pack.minutes]
    assert [len(t.rows) for t in merged.rag_tables] == [len(t.rows) for t in full_pack.rag_tables]
    assert len(merged.source.files) == len(parts(pack_bytes, full_pack))


def test_all_evidence_names_its_file(full_pack: AgendaPack, merged: AgendaPack) -> None:
    assert {where.file for item in merged.agenda for where in item.where} == {"file 1"}
    assert all(where.file for report in merged.reports for where in report.where)
    assert len({where.file for report in merged.reports for where in report.where}) == len(merged.reports)
    assert not any(where.file for item in full_pack.agenda for where in item.where)


@pytest.mark.extended
def test_a_paper_in_the_pack_and_in_its_own_file_is_kept_once(pack_bytes: bytes, full_pack: AgendaPack) -> None:
    merged = agendaparse.parse([pack_bytes, *parts(pack_bytes, full_pack)[1:]])
    assert len(merged.reports) == len(full_pack.reports)
    assert len(merged.minutes) == len(full_pack.minutes)
    assert len(merged.rag_tables) == len(full_pack.rag_tables)
    assert len(merged.work_plans) == len(full_pack.work_plans)
    assert sum(d.code == "document-repeated" for d in merged.diagnostics) >= len(full_pack.reports) + len(
        full_pack.minutes
    )
    assert not any(d.code == "files-disagree" for d in merged.diagnostics)


def test_a_file_given_twice_is_kept_once() -> None:
    merged = agendaparse.parse([SHORT_AGENDA, SHORT_AGENDA])
    assert len(merged.agenda) == 3
    assert len(merged.source.files) == 1
    assert merged.diagnostics[0].code == "document-repeated"


def test_one_file_in_a_list_is_that_file() -> None:
    assert agendaparse.parse([SHORT_AGENDA]) == agendaparse.parse(SHORT_AGENDA)


def test_an_empty_list_is_an_error() -> None:
    with pytest.raises(UsageError):
        agendaparse.parse([])


FRONT = """# Elmbury Council

## Cabinet

Tuesday, 7 March 2031 at {time}

Council Chamber, Town Hall

## Agenda

1. **Apologies for absence**

2. **Minutes** (Pages 1 - 4)

3. **Budget** {pages}
"""


def test_conflicting_files_get_a_diagnostic() -> None:
    front = FRONT.format(time="7.00 pm", pages="(to follow)")
    later = FRONT.format(time="6.30 pm", pages="(Pages 5 - 9)") + "\n4. **Ferry** (Pages 10 - 12)\n"
    merged = agendaparse.parse([front.encode(), later.encode()])
    assert [item.number for item in merged.agenda] == ["1", "2", "3", "4"]
    messages = [d.message for d in merged.diagnostics if d.code == "files-disagree"]
    assert any("time" in message for message in messages)


MINUTES = """# Larkholme Parish Council

## Minutes of the meeting held on {day} 2031 at 7.00 pm

**Present:** Councillors A Birch (Chair) and B Fell

1. **Apologies** None.

2. **Ferry** RESOLVED that the ferry be painted.
"""


def test_similar_minutes_of_two_dates_are_both_kept() -> None:
    merged = agendaparse.parse([MINUTES.format(day=day).encode() for day in ("4 March", "1 April")])
    assert [minutes.date.month for minutes in merged.minutes if minutes.date] == [3, 4]


PIER = agenda("Pier Lease", "Quay Wall")
SUPPLEMENT = agenda("Ferry", top="SUPPLEMENTARY AGENDA", time="7 pm")
OTHER_MEETINGS = {
    "date": agenda("Pier Lease", "Ferry", day=11),
    "committee": PIER.replace("Cabinet", "Planning Committee"),
    "council": PIER.replace("Elmbury", "Ambry"),
    "sitting": agenda("Ferry", "Market", time="9 am"),
    "supplement": agenda("Ferry", day=11, top="SUPPLEMENTARY AGENDA"),
    "supplement of another committee": SUPPLEMENT.replace("Cabinet", "Planning Committee"),
    "supplement of the council at another time": SUPPLEMENT.replace("Cabinet", "Council").replace("7 pm", "9 am"),
    "standing items": agenda("Pier Lease", "Quay Wall", day=11),
    "revision": agenda("Pier Lease", "Ferry", day=11, top="REVISED AGENDA"),
}
SAME_MEETING = {
    "revision": agenda("Pier Lease", time="6 pm", top="REVISED AGENDA"),
    "new date": agenda("Pier Lease", "Quay Wall", day=11, top="Postponed from 4 June 2030"),
    "supplement with its date of issue": agenda("Quay Wall", day=1, top="SUPPLEMENTARY AGENDA"),
    "misprinted revision": agenda("Pier Lease", top="REVISED AGENDA").replace("Elmbury", "Elmbery"),
    "no date": PIER.replace("on 4 June 2030 ", ""),
    "earlier minutes": minutes({"Ferry": "it be sold"}, day=1),
    "translation": agenda("Prydles y Pier", "Adroddiad y Cadeirydd ar y Cei", "Cofnodion y cyfarfod blaenorol").replace(
        "Cabinet", "Pwyllgor Gwaith"
    ),
}


@pytest.mark.parametrize("case", OTHER_MEETINGS)
def test_the_agendas_of_two_meetings_are_refused(case):
    with pytest.raises(
        UsageError, match=r"two meetings: .*a\.md \(Elmbury District Council, Cabinet, 2030-06-04, 19:00"
    ):
        agendaparse.parse([PIER.encode(), OTHER_MEETINGS[case].encode()], name=["a.md", "b.md"])


@pytest.mark.parametrize("case", SAME_MEETING)
def test_the_papers_of_one_meeting_are_not_refused(case):
    assert len(agendaparse.parse([PIER.encode(), SAME_MEETING[case].encode()]).source.files) == 2


@pytest.mark.parametrize(("old", "new"), [("", "REVISED AGENDA"), ("MEETING POSTPONED", "")])
def test_an_agenda_that_is_published_again_gives_the_new_date(old, new):
    papers = [agenda("Pier Lease", top=old), agenda("Pier Lease", "Ferry", day=11, top=new)]
    meeting = agendaparse.parse([paper.encode() for paper in papers]).meeting
    assert (meeting.date.day, meeting.not_held) == (11, None)


@pytest.mark.parametrize("step", [1, -1])
def test_two_meetings_in_one_e_mail_keep_their_items_and_papers(step):
    texts = [
        agenda("Licence for the Crown", "Fees", "Ferry", time="2 pm"),
        agenda("Licence for the Swan", "Pier", "Quay", "Fees", time="9 am"),
        agenda("Licence for the Crown", "Fees", "Ferry", "Market", time="2 pm", top="REVISED AGENDA"),
        report("Licence for the Crown", "it be refused", item=2), report("Licence for the Swan", "it be let", item=2),
        report("Fees", "they rise", item=3),
    ]  # fmt: skip
    message = mail(**{f"{index}.md": text.encode() for index, text in list(enumerate(texts))[::step]})
    pack = agendaparse.parse(message.as_bytes())
    assert pack.meeting.time.hour == 9
    assert [item.number for item in pack.agenda] == ["1", "2", "3", "4", "5", *[None] * 5]
    assert [item.title for item in pack.agenda[5:]] == ["Apologies", "Licence for the Crown", "Fees", "Ferry", "Market"]
    assert [(one.title, one.agenda_item) for one in pack.reports] == [
        ("Licence for the Swan", "2"), ("Licence for the Crown", None), ("Fees", None),
    ]  # fmt: skip
    assert any("2 meetings on one day (09:00, 14:00)" in one.message for one in pack.diagnostics)


def test_an_appendix_with_only_a_label_has_the_title_that_its_report_lists(tmp_path) -> None:
    head = "# Budget\n\nReport to: Cabinet\n\nDate: 7 March 2031\n\nReport of: Treasurer"
    (tmp_path / "agenda.md").write_bytes(SHORT_AGENDA)
    (tmp_path / "Budget.md").write_text(f"{head}\n\n## Appendices\n\nAppendix 1 - Letter on grants", "utf8")
    (tmp_path / "Item 3 Appendix 1.md").write_text("# Appendix 1\n\nThe money will be paid in May.", "utf8")
    assert agendaparse.parse(sorted(tmp_path.iterdir())).sections[-1].title == "Appendix 1 - Letter on grants"


@pytest.mark.parametrize("heading", ["\nSUPPLEMENTARY AGENDA", "Addendum", "URGENT BUSINESS"])
def test_a_supplement_need_not_repeat_its_committee(heading):
    notice = "A meeting will be held on 4 June 2030 at 7 pm in the Town Hall\n\nAGENDA\n\n"
    main = f"Elmbury Town Council\nPlanning Committee\n\n{notice}1. Apologies\n2. Minutes\n3. Pier Lease\n"
    supplement = f"Elmbury Town Council\n{heading}\n{notice}4. Ferry\n"
    pack = agendaparse.parse([main.encode(), supplement.encode()])
    assert (pack.meeting.committee, pack.agenda[-1].title) == ("Planning Committee", "Ferry")


def test_a_whole_agenda_of_the_council_is_no_supplement_to_that_of_a_committee():
    notice = "A meeting will be held on 4 June 2030 in the Town Hall\n\nAGENDA\n\n1. Apologies\n2. Minutes\n"
    committee = f"Elmbury Town Council\nPlanning Committee\n\n{notice}3. Pier Lease\n"
    council = f"Elmbury Town Council\n\n{notice}3. Ferry\n"
    with pytest.raises(agendaparse.UsageError, match="two meetings"):
        agendaparse.parse([committee.encode(), council.encode()])
