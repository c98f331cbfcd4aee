"""What is flagged as exempt, and that a merge, a correction and an upgrade keep it right."""

import json
import sys
from unittest.mock import patch

import pytest
from pydantic import TypeAdapter

import agendaparse
from agendaparse import models as m
from agendaparse.corrections.apply import correct
from agendaparse.corrections.saved import Change
from agendaparse.matching.exempt import with_exempt_flags
from agendaparse.matching.exempt.flags import is_same
from agendaparse.matching.exempt.packs import with_exempt_sections, with_renewed_flags
from agendaparse.models.pack import load_json
from agendaparse.pipeline.merge.packs import merge_packs
from tests.display.private_papers import AGENDA, EXCLUDED, MARK, minutes, report

STAMP = "By virtue of paragraph(s) 3 of Part 1 of Schedule 12A of the Local Government Act 1972."


def section(kind, *lines, item=None, **fields):
    """A section. A line that is a number starts that page."""
    blocks, page = [], 1
    for line in lines:
        if isinstance(line, int):
            page = line
        else:
            blocks.append({"kind": "paragraph", "text": line, "where": [{"page": page}]})
    return {"kind": kind, "agenda_item": item, "blocks": blocks, **fields}


def flagged(*sections, name=None, title=None, **fields):
    source = {"sha256": "0" * 64, "name": name, "title": title}
    return with_exempt_flags(m.AgendaPack(source=source, sections=sections, **fields))


TEXT = ("Pier", "It is old.", "It is long.")
FRONT = section("front_sheet", "Cabinet", "Agenda")
CLOSED = {"agenda": [{"number": "1", "title": "Pier", "exempt": True}]}
OPENED = {"corrections": [{"action": "correct", "path": "sections[0].exempt"}]}
OPEN_REPORT = {"reports": [{"exempt": False}]}
PAGES_1_2 = {"first_page": 1, "last_page": 2}
ON_PAGE_2 = section("report", 2, *TEXT, first_page=2, last_page=2)
UNDER_HEADING = {"blocks": [*section("report", *TEXT)["blocks"], {"kind": "heading", "text": "CONFIDENTIAL"}]}
SECTIONS = {
    "unmarked": ([section("report", *TEXT)], {}, ""),
    "marked at its top": ([section("report", MARK)], {}, "0"),
    "marked in its title": ([section("appendix", title="Confidential Bids")], {}, "0"),
    "an attachment that is marked lower": ([section("appendix", *TEXT, MARK), section("report", *TEXT, MARK)], {}, "0"),
    "another paper that is marked lower": ([section("other", *TEXT, MARK)], {}, "0"),
    "minutes of a closed session": ([section("minutes", "Minutes of the closed session of the Cabinet")], {}, "0"),
    "minutes of the second part": ([section("minutes", "Part II Minutes of the Cabinet")], {}, "0"),
    "minutes with a mark in brackets": ([section("minutes", "Minutes (Private) of the Cabinet")], {}, "0"),
    "minutes on private hire": ([section("minutes", "Minutes of the Private Hire Panel")], {}, ""),
    "a report on such minutes": ([section("report", "Minutes of the closed session: who may read them")], {}, ""),
    "stamped": ([section("report", watermark=STAMP)], OPEN_REPORT, "0"),
    "a plan's page starts with a flag": ([section("work_plan", *TEXT, 2, "Part exempt", *TEXT)], {}, ""),
    "or with a flag and its ground": ([section("work_plan", *TEXT, 2, "Part-exempt (para 3)", *TEXT)], {}, ""),
    "a report's page starts with that flag": ([section("report", *TEXT, 2, "Part exempt", *TEXT)], {}, "0"),
    "a plan's page is marked": ([section("work_plan", *TEXT, 2, MARK, *TEXT)], {}, "0"),
    "a later page is marked": ([section("report", *TEXT, 2, MARK, *TEXT)], OPEN_REPORT, "0"),
    "a later page has a mark and a sentence": ([section("report", *TEXT, 2, MARK, " ".join(TEXT))], {}, "0"),
    "a later page stands for a paper": ([section("report", *TEXT, 2, STAMP, "Document is Restricted")], {}, ""),
    "its mark was left to the paper before": ([section("report", *TEXT, 2, STAMP, **PAGES_1_2), ON_PAGE_2], {}, "1"),
    "the paper before ends with a mark": ([section("report", *TEXT, 2, *TEXT, STAMP, **PAGES_1_2), ON_PAGE_2], {}, ""),
    "its mark was taken for a paper": ([ON_PAGE_2 | section("other", 2, STAMP), ON_PAGE_2], {}, "01"),
    "the paper before is on the same page": ([ON_PAGE_2 | section("report", 2, MARK), ON_PAGE_2], {}, "0"),
    "a mark heads it, without pages": ([section("report", *TEXT) | UNDER_HEADING, section("appendix")], {}, "1"),
    "a mark ends the paper before, without pages": ([section("report", *TEXT, MARK), section("appendix")], {}, ""),
    "marked lower on a later page": ([section("report", *TEXT, 2, *TEXT, MARK)], {}, ""),
    "a later page of minutes is marked": ([section("minutes", *TEXT, 2, "Exempt minutes", *TEXT)], {}, ""),
    "its report says so": ([section("report", *TEXT)], {"reports": [{"exempt": True}]}, "0"),
    "public, on an exempt subject": ([section("report", "Exempt Housing")], OPEN_REPORT | {"name": "Exempt.pdf"}, ""),
    "named": ([section("report")], {"name": "pier_exempt_report.pdf"}, "0"),
    "a pack is named for what it lacks": ([FRONT, section("report")], {"name": "Pack without exempt.pdf"}, ""),
    "a private pack": ([FRONT, section("blank"), section("report")], {"title": "(Private Pack)Agenda"}, "02"),
    "a marked agenda": ([section("front_sheet", "CONFIDENTIAL", "Agenda")], {}, "0"),
    "an agenda lists exempt business": ([section("front_sheet", "Cabinet", "Exempt Housing")], {}, ""),
    "the agenda of a pack lists it": ([section("front_sheet", "Cabinet", "Pier (Exempt)"), section("report")], {}, ""),
    "a private agenda": ([FRONT], {"title": "(Private Pack)Agenda"}, "0"),
    "an agenda that is flagged already": ([FRONT | {"exempt": True}], {}, "0"),
    "its report was corrected to public": ([section("report", MARK)], OPEN_REPORT, ""),
    "the paper before has no pages": ([{"kind": "report", "blocks": [{"kind": "paragraph"}]}, ON_PAGE_2], {}, ""),
    "a closed item": ([section("report", item="1"), section("appendix", item="1"), section("report")], CLOSED, "01"),
    "an open item": ([section("report", item="1")], {"agenda": [{"number": "1", "title": "Pier"}]}, ""),
    "a closed item without a number": ([section("report")], {"agenda": [{"title": "Pier", "exempt": True}]}, ""),
    "corrected to open": ([section("report", MARK, item="1")], CLOSED | OPENED, ""),
    "a letter on a closed item": ([section("supplement_letter", item="1"), section("blank", item="1")], CLOSED, ""),
    "the same number in a later pack": ([section("report", item="1", in_later_pack=True)], CLOSED, ""),
    "attached to an exempt report": (
        [section("report", MARK, item="1"), *(section(kind, item="1") for kind in ("appendix", "other", "report"))],
        {}, "012",
    ),
    "attached to another report": ([section("report", MARK, item="1"), section("appendix", item="2")], {}, "0"),
    "beside an exempt appendix": ([section("appendix", MARK, item="1"), section("appendix", item="1")], {}, "0"),
    "flagged in its own file": ([section("report", exempt=True)], {}, "0"),
}  # fmt: skip


@pytest.mark.parametrize(("sections", "fields", "expected"), SECTIONS.values(), ids=SECTIONS)
def test_sections(sections, fields, expected):
    pack = flagged(*sections, **fields)
    assert "".join(str(index) for index, found in enumerate(pack.sections) if found.exempt) == expected
    assert all(block.exempt == found.exempt for found in pack.sections for block in found.blocks)


@pytest.mark.parametrize(
    "title",
    [
        "Confidential Reporting Policy",
        "CONFIDENTIAL REPORTING POLICY",
        "Appendix 2 - Confidential Reporting (Whistleblowing) Code",
        "Exempt Accommodation Survey",
        "Exempt Accommodation Report",
        "Review of ‘Exempt’ Accommodation",
        "Confidential Information Policy",
        "Vehicles Exempt from Parking Charges",
        "Exempt and Supported Housing in Elmbury",
        "VAT Exempt Activities",
    ],
)
def test_a_word_in_the_subject_is_no_mark(title):
    name = f"{title.replace(' ', '-')}.pdf"
    assert not flagged(section("appendix", title, *TEXT, title=title), name=name, title=title).sections[0].exempt


@pytest.mark.parametrize(
    "title",
    [
        "Pier Lease Confidential",
        "Appendix 2 (Exempt) Bids",
        "Bids: Exempt Appendix",
        "Pier Lease Exempt Appendices",
        "Exempt Cabinet Report",
        "Confidential Staffing Report",
        "Confidential Pay Review",
        "Confidential Staffing Committee Minutes",
        "Confidential Briefing on the Pier",
        "Bids exempt under paragraph 3",
        "Strictly Confidential Pay Review",
        "Private and Confidential Pay Review",
        "Confidential and Legally Privileged",
        "CONFIDENTIAL Pay Review",
        "EXEMPT Pay Review",
        "Strictly Confidential Pay Policy",
        "Exempt and Legally Privileged",
        "Pay Review not for publication",
        "Exempt Legal Advice",
        "EXEMPT TENDER EVALUATION",
        "Appendix B - Exempt Financial Information",
        "Exempt Information Annex",
        "Bids Exempt from Disclosure",
        "EXEMPT Housing Land Sale",
        "Confidential Advice on Parking Policy",
        "Confidential Appendix 2 Pay Policy",
        "Confidential Code of Conduct Investigation",
    ],
)
def test_a_word_beside_the_subject_is_a_mark(title):
    assert flagged(section("appendix", title, *TEXT)).sections[0].exempt


@pytest.mark.parametrize(
    "fields",
    [{"name": "exempt-pier-lease.pdf"}, {"title": "Confidential Pier Lease"}, {"name": "Exempt Housing Sale.pdf"}],
)
def test_a_word_that_only_the_name_of_a_file_has_is_a_mark(fields):
    assert flagged(section("report", "Pier Lease"), **fields).sections[0].exempt


CLOSED_PART_2 = [{"number": "9", "title": "Pay", "group": "Part II", "exempt": True}]
OPEN_PART_2 = [{"number": "9", "title": "Pay", "group": "Part 2 - Items for Information"}]


@pytest.mark.parametrize(
    ("titles", "agenda", "expected"),
    [
        (["Part II Appendix", "Part II Report: Bids", "Part 2 Appendix A", "Appendix 3 - Part II"], [], "01"),
        (["PART 2 REPORT", "Local Plan Part 2 Report"], [], "0"),
        (["Part II Appendix", "Appendix 3 - Part 2", "Part 2 Report"], OPEN_PART_2, ""),
        (["Appendix 2", "Appendix 3 - Part 2", "Part 2 Appendix A - Bids", "Annex B (Part II)"], CLOSED_PART_2, "123"),
        (["Appendix 3 - Part 2"], CLOSED["agenda"], ""),
        (["Appendix 3 - Part 1", "APPENDIX 3 - PART 2"], CLOSED_PART_2, ""),
        (["Appendix 3 - Local Plan Part 2", "Appendix 4 - Part 2 of 3", "Annex A - Part 2: Sites"], CLOSED_PART_2, ""),
    ],
)
def test_the_agenda_shows_what_part_2_means(titles, agenda, expected):
    pack = flagged(*(section("appendix", title, *TEXT, item="4") for title in titles), agenda=agenda)
    assert "".join(str(index) for index, found in enumerate(pack.sections) if found.exempt) == expected


def test_part_2_is_read_in_a_bookmark_but_not_in_minutes_and_another_item_has_no_part_of_it():
    others = (section("appendix", "Appendix 3", item="5"), section("minutes", "Part II Report"))
    pack = flagged(section("appendix", item="4", title="Appendix 3 - Part 2"), *others, agenda=CLOSED_PART_2)
    assert [found.exempt for found in pack.sections] == [True, False, False]


@pytest.mark.parametrize("heading", ["Part II Appendix", "Appendix 3 - Part 2"])
def test_an_appendix_for_part_2_is_left_out_of_the_page(heading):
    agenda = parsed(AGENDA.replace("Exempt Items", "Part II"), name="Agenda.md")
    paper = parsed(f"{report('Ferry Lease', 'Plimsby')}\n# {heading}\n\nQuill bid the most.\n", name="Ferry Lease.md")
    page = merge_packs([agenda, paper]).to_html()
    assert ("Plimsby" in page, "Quill" in page) == (True, False)


@pytest.mark.parametrize(
    ("kind", "last_page", "is_footer"), [("heading", 1, True), ("paragraph", 2, True), ("heading", 2, False)]
)
def test_a_heading_at_the_foot_of_a_page_may_belong_to_the_next(kind, last_page, is_footer):
    page = {"page": 1, "bbox": [0, 0, 600, 800]}
    paper = section("minutes", *TEXT, first_page=1, last_page=last_page, where=[page])
    paper["blocks"].append({"kind": kind, "text": "Confidential", "where": [page | {"bbox": [60, 760, 200, 770]}]})
    assert flagged(paper).sections[0].exempt is is_footer


@pytest.mark.parametrize(
    ("kind", "text_top", "is_private"), [("other", 70, True), ("other", 45, False), ("minutes", 70, False)]
)
def test_a_header_that_is_printed_once_closes_any_paper_but_minutes(kind, text_top, is_private):
    page = {"page": 2, "bbox": [0, 0, 600, 800]}
    paper = section(kind, *TEXT, first_page=1, last_page=2, where=[page])
    for line, top in (("Elmbury Council Confidential", 30), ("It is low.", text_top)):
        paper["blocks"].append(
            {"kind": "paragraph", "text": line, "where": [page | {"bbox": [60, top, 200, top + 10]}]}
        )
    assert flagged(paper).sections[0].exempt is is_private


def test_the_title_of_a_slide_is_no_header():
    page = {"page": 2, "bbox": [0, 0, 800, 600]}
    paper = section("other", *TEXT, first_page=1, last_page=2, where=[page])
    title = {"kind": "heading", "text": "Keeping Data Confidential", "where": [page | {"bbox": [60, 10, 400, 30]}]}
    paper["blocks"].append(title)
    assert not flagged(paper).sections[0].exempt


def test_a_record_of_no_known_section_may_be_from_an_exempt_one():
    others = (section("other"), section("other"))
    assert not flagged(*others, rag_tables=[{}]).rag_tables[0].in_exempt_section
    assert flagged(section("other", MARK), *others, rag_tables=[{}]).rag_tables[0].in_exempt_section


def test_a_result_without_sections_keeps_its_flags_and_reads_its_reports():
    pack = flagged(reports=[{"exempt": True}, {"in_exempt_section": True}, {}])
    older = load_json(pack.model_copy(update={"schema_version": "1.14"}).to_json())
    for result in (pack, older):
        assert [found.in_exempt_section for found in result.reports] == [True, True, False]


@pytest.mark.parametrize("item", ["1", "7", None])
def test_a_report_has_the_flags_of_the_papers_that_print_its_tables(item):
    tables = [{"rows": [[word]]} for word in ("Fees", "Bids")]
    own, annex = ([{"kind": "table", "table": table}] for table in tables)
    sections = [section("report", item="1") | {"blocks": own}, section("appendix", item="1") | {"blocks": annex}]

    def flags(*exempt):
        marked = (found | {"exempt": index in exempt} for index, found in enumerate(sections))
        pack = flagged(*marked, reports=[{"agenda_item": item, "tables": [*tables, {"rows": [["reshaped"]]}]}])
        return [table.exempt for table in pack.reports[0].tables]

    assert (flags(), flags(1), flags(0)) == ([False] * 3, [False, True, True], [True] * 3)


@pytest.mark.parametrize(
    ("where", "is_exempt"),
    [
        ([{"page": 1}], False),
        ([{"page": 2}], True),
        ([{"page": 1}, {"page": 2}], True),
        ([{"page": 2, "file": "other.pdf"}], False),
    ],
)
def test_a_table_has_the_flag_of_its_page(where, is_exempt):
    sections = section("report", first_page=1, last_page=1), section("appendix", 2, MARK, first_page=2, last_page=2)
    paper = {"agenda_item": "7", "where": [{"page": 1}], "tables": [{"rows": [["Bids"]], "where": where}]}
    assert flagged(*sections, reports=[paper]).reports[0].tables[0].exempt is is_exempt


def test_in_a_text_a_table_has_the_flag_of_its_lines():
    own = {"kind": "report", "blocks": [{"kind": "paragraph", "text": "Bids", "where": [{"lines": [1, 9]}]}]}
    annex = {"kind": "appendix", "blocks": [{"kind": "paragraph", "text": MARK, "where": [{"lines": [10, 19]}]}]}
    tables = [{"rows": [["Bids"]], "where": [{"lines": [line, line]}]} for line in (5, 15)]
    assert [table.exempt for table in flagged(own, annex, reports=[{"tables": tables}]).reports[0].tables] == [
        False,
        True,
    ]


def test_without_pages_a_rag_table_or_a_plan_is_open_only_if_its_rows_are():
    words = ("Fees", "Bids")
    pack = flagged(
        section("report", "Indicators", "K1 Fees"),
        section("appendix", MARK, "Indicators", "K1 Bids"),
        rag_tables=[{"title": "Indicators", "rows": [{"cells": {"Ref": "K1", "Title": word}}]} for word in words],
        work_plans=[*({"entries": [{"items": [word]}]} for word in words), {"register": [{"title": "Fees"}]}],
    )
    assert [table.in_exempt_section for table in pack.rag_tables] == [False, True]
    assert [plan.in_exempt_section for plan in pack.work_plans] == [False, True, False]


def test_without_pages_a_table_is_open_only_if_its_title_and_whole_rows_are():
    tables = [{"rows": [["Fees", "12"]]}, {"rows": [["12", "Fees"]]}, {"title": "Quill", "rows": [["Fees", "12"]]}]
    pack = flagged(section("report", "Fees 12"), section("appendix", MARK), reports=[{"tables": tables}])
    assert [table.exempt for table in pack.reports[0].tables] == [False, True, True]


def flags_of(*paragraphs, title="Staffing", later=("Rents",)):
    """For the minute and each later one, "X" if it is exempt, and else a sign for each paragraph."""
    items = [{"number": "1", "title": title, "paragraphs": [{"text": text} for text in paragraphs]}]
    items += [{"number": str(n), "title": name, "paragraphs": [{"text": "Noted."}]} for n, name in enumerate(later, 2)]
    (found,) = flagged(minutes=[{"items": items}]).minutes
    signs = ("X" if item.exempt else "".join("-x"[part.exempt] for part in item.paragraphs) for item in found.items)
    return " ".join(signs)


@pytest.mark.parametrize(
    "sentence",
    [
        "The Council entered a closed session.",
        "The meeting then continued in private.",
        "The Committee went into a confidential session at 8.10 pm.",
        "It was resolved to continue in camera.",
        "Members agreed to enter closed session.",
        "The remainder of the meeting was held in private.",
        "The next item was discussed in closed session.",
        "The meeting was closed to members of the public.",
        "The Chair closed the meeting to the press and public.",
        "The Chair asked the public to leave, as the business was confidential.",
        "The press and public left before the exempt business.",
        "That the press and public be excluded.",
        "The meeting moved into Part II to discuss next year's rents.",
        "The meeting was closed to the public to consider the complaint made at the last meeting.",
        "The Committee went into camera.",
        "The rest of the meeting took place in private session.",
        "Members agreed to discuss the following matter in private.",
        "The Committee agreed to sit in private.",
        "The Committee met in private session.",
        "The Chair thanked the speakers. The Council sat in closed session to hear the bids.",
        "The Chair thanked the speakers. In closed session, the Council went on.",
        "The Harbour Committee then met in private.",
        "The Committee now met in private.",
        "At 8.10 pm, the Committee met in private session.",
        "At 8.15pm, the Committee met in private.",
        "On the advice of the Clerk, the Committee met in private.",
        "The Panel then met in private to hear the evidence.",
        "The Harbour Committee met in private session to consider the next item.",
        "Members considered the following item in private.",
        "RESOLVED that the public be excluded and be instructed to withdraw.",
        "The press and public having been excluded, the Committee went on.",
        "The Clerk reported that the bids were sensitive and the meeting went into closed session.",
        "As agreed at the last meeting, the press and public were excluded.",
        "Under Standing Order 3, which allows it, the press and public were excluded.",
        "RESOLVED that, as Standing Order 3 provides, the press and public be excluded.",
        f"{EXCLUDED} while the draft staffing policy is discussed.",
        f"{EXCLUDED} to discuss next year's pay.",
        f"{EXCLUDED} and that they be asked to withdraw.",
        "The Clerk said that the public were excluded for the following item.",
        f"Under Standing Order 3, it was {EXCLUDED}.",
        "Under Section 50A(4) of the Act, the Committee excluded the public from the meeting.",
        "The Council voted to exclude the press and public.",
        "The following item was considered with the press and public excluded.",
        "It was resolved, under the Act, to consider the following matter in private.",
        "Press and public excluded at 8.40 pm.",
        "The remaining business was taken behind closed doors.",
        "It was resolved under the Public Bodies (Admission to Meetings) Act 1960 that the public leave.",
        "It was agreed that the Council move 'In Committee'.",
        "The meeting went into committee at 8.15 pm.",
        "It was agreed that the following items be taken in committee.",
        "PENDERFYNWYD cau allan y wasg a'r cyhoedd o'r cyfarfod.",
        "Penderfynwyd wahardd y cyhoedd o'r eitem ganlynol.",
        "Penderfynwyd bod y wasg a'r cyhoedd yn cael eu heithrio.",
        "Caewyd y wasg a'r cyhoedd allan.",
        "Cytunwyd i symud i sesiwn gaeedig.",
        f"Under the Act (as amended) and Standing Order 3, it was {EXCLUDED}.",
    ],
)
def test_a_closing_covers_the_next_minute(sentence):
    assert flags_of(sentence) == "- X"


@pytest.mark.parametrize(
    "paragraphs",
    [
        ["Two members of the public left the meeting."],
        ["This was discussed in committee."],
        ["The reason was given.", "Commercially sensitive information."],
        ["The Bill went into committee."],
        ["The Council moved into Committee Room 2."],
        ["The landowner excluded the public."],
        ["Cllr Ash said the governors had excluded the press from their meeting."],
        ["Mae'r perchennog wedi gwahardd y cyhoedd o'r traeth."],
        ["The Chair asked the public to leave their dogs at home."],
        ["The tenders will be opened in July, in closed session."],
        ["The Council met tenants in private housing."],
        ["The Council continued in private ownership of the field."],
        ["The District Council went into closed session at its meeting in May."],
        ["The Board went into private session last week."],
        ["The Staffing Committee met in private session to hear the appeal."],
        ["The Committee met in private session in March."],
        ["Members met in private with the developer."],
        ["A resident asked why the Cabinet now met in private."],
        ["Before the meeting, Members met in private to agree their questions."],
        ["On 3 May, Members met in private."],
        ["Members met in private session before the meeting."],
        ["The Panel then met in private to reach its decision."],
        ["The Sub-Committee then met in private to consider the application."],
        ["The Sub-Committee then met in private to weigh the evidence."],
        ["The Board went into private session at the June meeting."],
        ["The Board went into private session on 4 February."],
        ["It was agreed that it was not necessary to go into private session."],
        ["Members agreed that the next workshop be held in private."],
        ["The Council moved into Part 2 of the Local Plan."],
        ["It was proposed that the press and public be excluded.", "Cllr Ash objected.", "The motion was lost."],
        ["This report is exempt."],
        ["Confidential:", "None."],
        ["Public access: Closed"],
        ["Cllr Ash reported that the Board went into private session to hear the bids."],
        ["A motion that the press and public be excluded was defeated."],
        ["It was agreed that the public be excluded from the play area after dark."],
        ["Councillors have a duty to exclude the public from some meetings."],
        ["The library was closed to the public."],
        ["The meeting was closed to allow the public to speak."],
        ["The meeting was closed to public questions."],
        ["The meeting was opened to the public.", "The meeting was closed to the public."],
        ["The Council may exclude the public by this resolution:", "“That the public be excluded.”"],
        ["A new standing order was read.", "“That it is resolved that the press and public be excluded.”"],
        ["RESOLVED that Standing Order 9 be amended so that the public be excluded from staff meetings."],
        ["RESOLVED to adopt a policy that the press and public be excluded from appeals."],
    ],
)
def test_public_text_closes_nothing(paragraphs):
    assert flags_of(*paragraphs, "The hedge was cut.") == f"{'-' * len(paragraphs)}- -"


@pytest.mark.parametrize(
    "paragraphs",
    [
        ["The new standing orders were adopted.", f"{EXCLUDED}."],
        ["The new standing orders were adopted.", "RESOLVED:", "That the press and public be excluded."],
        ["The new standing orders were adopted.", "The meeting continued in private."],
        ["The meeting was opened to the public.", "The meeting was closed to the public for confidential business."],
    ],
)
def test_an_exclusion_counts_after_such_text(paragraphs):
    assert flags_of(*paragraphs) == f"{'-' * len(paragraphs)} X"


HEARD = "A complaint was heard."


@pytest.mark.parametrize(
    ("paragraphs", "expected"),
    [
        (["Rents rose.", f"{EXCLUDED}.", HEARD, "Carried."], "--xx X"),
        (["Rents rose.", f"{EXCLUDED}. {HEARD}"], "-x X"),
        ([f"{EXCLUDED}.", HEARD, "The public were readmitted.", "Rents rose."], "-x-- -"),
        ([f"{EXCLUDED}.", "The public were readmitted.", "Rents rose."], "--- -"),
        ([f"{EXCLUDED}.", "Paragraph 3 of Schedule 12A applies.", "Cllr Ash left the room."], "--- X"),
        ([f"{EXCLUDED}.", "Proposed by Cllr Ash.", "Carried unanimously."], "--- X"),
        ([f"{EXCLUDED}.", "Proposed by Cllr Ash that he be dismissed."], "-x X"),
        ([f"{EXCLUDED} for item 2.", "Rents rose."], "-- X"),
        ([f"{EXCLUDED} for item 9.", HEARD], "-x X"),
        (["It was agreed to exclude the public at the end of the meeting.", "Rents rose."], "-- -"),
        ([f"{EXCLUDED}.", "The general subject of each matter is below.", "Leases"], "--- X"),
        ([f"{EXCLUDED}.", HEARD, "He denied it."], "-xx X"),
        ([f"{EXCLUDED}.", "A warning was proposed.", "The motion was lost."], "-xx X"),
        (["RESOLVED:", "That the press and public be excluded.", "A bid came, but it was withdrawn."], "--x X"),
        (["Cllr Ash moved that the press be excluded.", "Carried.", "A bid came, but it was withdrawn."], "--x X"),
        (["The meeting continued in private.", "A bid came, but it was withdrawn."], "-x X"),
        ([f"{EXCLUDED}.", HEARD, "Members asked whether to exclude the public from his field."], "-xx X"),
        ([f"{EXCLUDED}.", "Not required."], "-- -"),
        ([f"{EXCLUDED}.", "The public tender was returned late.", HEARD], "-xx X"),
        ([f"{EXCLUDED}.", "A member of the public had returned the keys.", HEARD], "-xx X"),
        ([f"{EXCLUDED}.", HEARD, "The public were invited to return.", "Rents rose."], "-x-- -"),
        ([f"{EXCLUDED}.", "Mr Quill left the meeting after his dismissal."], "-x X"),
        ([f"{EXCLUDED}.", "It was in the public interest to prosecute him."], "-x X"),
        ([f"{EXCLUDED}.", "The Clerk gave information relating to his illness."], "-x X"),
        ([f"{EXCLUDED}.", "Information relating to any individual."], "-- X"),
        (["Rents rose.", f"{EXCLUDED} and that he be dismissed."], "-x X"),
        (["Rents rose.", "The Council went into closed session and resolved to dismiss him."], "-x X"),
        (["Rents rose.", "In closed session, it was resolved to dismiss him."], "-x X"),
        (["Rents rose.", MARK, HEARD], "--x -"),
        (["Confidential minute", HEARD], "-x -"),
        ([f"{EXCLUDED} for items 1 and 2.", HEARD], "X X"),
        ([f"{EXCLUDED} until the end of the meeting.", HEARD], "-x -"),
        ([f"{EXCLUDED} for the remaining items, to the end of the meeting.", HEARD], "-x -"),
        (["The Clerk said that the public were excluded for this item.", HEARD], "X -"),
        ([f"{EXCLUDED} for this item.", HEARD], "X -"),
        (["The Council went into committee.", HEARD, "The Council came out of committee.", "Rents rose."], "-x-- -"),
        ([f"{EXCLUDED}.", "Paragraph 6 of Part 1 of Schedule 7A applies."], "-- X"),
        (["Rents rose.", "Items restricted under Part 1 of Schedule 6"], "-- X"),
    ],
)
def test_a_minute_is_closed_part_way(paragraphs, expected):
    assert flags_of(*paragraphs) == expected


@pytest.mark.parametrize(
    ("title", "paragraphs", "expected"),
    [
        ("Councillors voted to exclude the press and public.", [], " X"),
        ("Exclusion of the Press and Public", ["Proposed by Cllr Ash. Carried."], "- X"),
        ("Exclusion of the Press and Public", ["Agreed.", HEARD], "-x X"),
        ("Exclusion of the Press and Public", ["Agreed for item 7 and item 9."], "- X"),
        ("Cau allan y wasg a'r cyhoedd", ["Cytunwyd."], "- X"),
        ("Motion to go into committee", ["Agreed."], "- X"),
        ("Public Bodies (Admission to Meetings) Act 1960", ["Resolved."], "- X"),
        ("Public Bodies (Admission to Meetings) Act 1960", ["It was agreed that filming be allowed."], "- -"),
        ("Exclusion of the Press and Public", ["None."], "- -"),
        ("Exclusion of the Press and Public", ["There were no confidential items."], "- -"),
        ("Exclusion of the Press and Public", ["All items were taken in public."], "- -"),
        ("Exclusion of the Press and Public", ["The motion was lost."], "- -"),
        ("Policy on the exclusion of the press", ["Adopted."], "- -"),
        ("Exclusion of the public from the pier", ["Noted."], "- -"),
    ],
)
def test_the_exclusion_is_the_title(title, paragraphs, expected):
    assert flags_of(*paragraphs, title=title) == expected


@pytest.mark.parametrize(
    ("committee", "text", "is_closed"),
    [
        ("Parish Council", "Cllr Ash attended the Trust. The Board met in private.", False),
        ("Parish Council", "Cllr Ash gave a report. The District Council went into closed session.", False),
        ("Parish Council", "Cllr Ash explained that the public were excluded from the Cabinet meeting.", False),
        ("Parish Council", "Cllr Ash gave a report. The Council went into closed session.", True),
        ("Harbour Board", "Cllr Ash gave a report. The Board met in private.", True),
        ("Harbour Committee", "The Board met in private.", True),
        (None, "Cllr Ash gave a report. The Board met in private.", True),
    ],
)
def test_a_report_of_another_bodys_private_meeting_closes_nothing(committee, text, is_closed):
    items = [{"title": "Harbour", "paragraphs": [{"text": text}]}, {"title": "Rents"}]
    assert flagged(minutes=[{"committee": committee, "items": items}]).minutes[0].items[1].exempt is is_closed


@pytest.mark.parametrize(("number", "is_closed"), [(None, True), ("2", False)])
def test_a_mark_that_was_read_as_a_minute_heads_the_next(number, is_closed):
    items = [{"number": number, "title": "Not for publication"}, {"number": "3", "title": "Pay"}]
    assert flagged(minutes=[{"items": items}]).minutes[0].items[1].exempt is is_closed


CLOSE = "The meeting closed at 9.00 pm."


@pytest.mark.parametrize(
    ("ending", "is_shown"),
    [
        (f"{CLOSE}\n\n## Payments\n\n| Payee | Sum |\n|---|---|\n| Oakmead | £4.00 |", True),
        (f"The bids are attached.\n\n{CLOSE}\n\n| Firm | Bid |\n|---|---|\n| Oakmead | £4.00 |", False),
        (f"{CLOSE}\n\nRESOLVED that Oakmead be given the work.", False),
        ("The public session closed at 9.00 pm.\n\n| Firm | Bid |\n|---|---|\n| Oakmead | £4.00 |", False),
    ],
)
def test_a_closed_session_ends_with_the_meeting(ending, is_shown):
    pack = parsed(minutes(f"## 1. Rents\n\nNoted.\n\n## 2. Pay (Exempt)\n\nQuill is ill.\n\n{ending}\n"))
    page = pack.sections[0].to_html()
    assert ("Oakmead" in page, "Quill" in page) == (is_shown, False)


@pytest.mark.parametrize(
    "annex",
    [
        "## Confidential Annex\n\nQuill was warned about his conduct.",
        "## Minutes of the closed session\n\n## 3. Pay\n\nRESOLVED that Quill be warned.",
        "## Confidential Minutes\n\nAction: The Clerk to write to Quill.",
    ],
)
def test_a_marked_annex_after_the_close_is_private(annex):
    pack = parsed(minutes(f"## 1. Rents\n\nRESOLVED that rents rise.\n\n## 2. Pier\n\nNoted.\n\n{CLOSE}\n\n{annex}\n"))
    page = pack.to_html() + pack.sections[0].to_html()
    assert ("rents rise" in page, "Quill" in page) == (True, False)


def test_a_minutes_title_at_the_top_of_a_page_marks_only_that_minute():
    items = [{"number": "2", "title": "Confidential"}, {"number": "3", "title": "Rents"}]
    pack = flagged(section("minutes", *TEXT, 2, "Confidential", "3 Rents"), minutes=[{"items": items}])
    assert [item.exempt for item in pack.minutes[0].items] == [True, False]


def test_a_group_of_minutes_is_closed_by_its_heading():
    items = [{"title": "Pier"}, {"title": "Pay", "group": "Exempt Items"}, {"title": "Rents"}]
    assert [item.exempt for item in flagged(minutes=[{"items": items}]).minutes[0].items] == [False, True, False]


CLOSED_PART_WAY = minutes(
    f"## 1. Rents\n\nRESOLVED that the rents rise.\n\n{EXCLUDED}. It was RESOLVED that Quill be evicted.\n\n"
    "| Name | Owed |\n|---|---|\n| Quill | £90 |\n\n## 2. Pay\n\nRESOLVED that Quill be paid.\n"
)


def parsed(text, **options):
    return agendaparse.parse(text.encode(), form="markdown", **options)


def exempt_texts(pack):
    (found,) = pack.minutes
    records = (*found.decisions(), *(table for item in found.items for table in item.tables))
    return [getattr(record, "text", "table") for record in records if record.exempt]


def test_the_decisions_tables_and_blocks_of_private_business():
    pack = parsed(CLOSED_PART_WAY)
    assert [text for text in exempt_texts(pack) if "Quill" not in text] == ["table"]
    assert len(exempt_texts(pack)) == 3
    blocks = pack.sections[0].blocks
    assert all(block.exempt == ("Quill" in block.full_text or "Pay" in block.text) for block in blocks)


def test_the_blocks_of_a_minute_whose_heading_is_not_found_or_that_is_resumed():
    items = [{"title": "Rents", "paragraphs": [{"text": "They rose."}]}, {"title": "Pay", "exempt": True}]
    first = section("minutes", "Rents", "They rose.", "Quill is ill.", first_page=1, last_page=1)
    resumed = section("minutes", 3, "Quill is better.", first_page=3, last_page=3)
    other = section("minutes", 4, "The pier is let.", first_page=4, last_page=4)
    pack = flagged(first, resumed, other, minutes=[{"items": items, "where": [{"page": 1}, {"page": 3}]}])
    assert [block.text for found in pack.sections for block in found.blocks if block.exempt] == [
        "Quill is ill.",
        "Quill is better.",
    ]


CONFIDENTIAL = minutes("## 1. Pay\n\nRESOLVED that Quill be paid.\n", name="Confidential Minutes")


@pytest.mark.parametrize("parts", [None, ["minutes"]])
def test_confidential_minutes_are_exempt_whatever_was_requested(parts):
    (found,) = parsed(CONFIDENTIAL, parts=parts).minutes
    assert (found.in_exempt_section, found.items[0].exempt, found.decisions()[0].exempt) == (True, True, True)


def test_a_merge_flags_the_papers_of_a_closed_item():
    alone = parsed(report("Sale of the Depot", "Quill"), name="Sale of the Depot.md")
    merged = merge_packs([parsed(AGENDA, name="Agenda.md"), alone])
    assert [pack.reports[0].in_exempt_section for pack in (alone, merged)] == [False, True]
    assert merged.rag_tables[0].in_exempt_section


def as_stored_by_0_23(value):
    if isinstance(value, list):
        return list(map(as_stored_by_0_23, value))
    if not isinstance(value, dict):
        return value
    kept = {name: as_stored_by_0_23(part) for name, part in value.items() if "exempt" not in name}
    return kept | {"schema_version": "1.14"} if "schema_version" in kept else kept


@pytest.mark.parametrize("text", [CLOSED_PART_WAY, CONFIDENTIAL])
def test_an_earlier_result_gets_the_flags_of_a_new_parse(text):
    pack = parsed(text)
    older = load_json(json.dumps(as_stored_by_0_23(pack.model_dump(mode="json"))))
    assert (older.minutes, older.sections) == (pack.minutes, pack.sections)


@pytest.mark.parametrize(("version", "expected"), [("1.14", False), ("1.15", True)])
def test_only_an_earlier_result_is_decided_again(version, expected):
    stored = {"schema_version": version, "source": {"sha256": "0" * 64}, "minutes": [{"items": [{"exempt": True}]}]}
    assert load_json(json.dumps(stored)).minutes[0].items[0].exempt is expected


@pytest.mark.parametrize("version", ["1.14", "1.15"])
def test_an_earlier_result_gets_its_flags_however_it_is_loaded(version):
    paper = section("report", "In Confidence", *TEXT)
    stored = {"schema_version": version, "source": {"sha256": "0" * 64}, "sections": [paper], "reports": [{}]}
    adapter = TypeAdapter(list[m.AgendaPack])
    loaded = [
        m.AgendaPack.model_validate_json(json.dumps(stored)),
        m.AgendaPack(**stored),
        *adapter.validate_python([stored]),
    ]
    assert all(chunk.metadata["exempt"] for pack in loaded for chunk in pack.chunks())
    assert all(pack.reports[0].in_exempt_section for pack in loaded)
    assert not corrected(loaded[0], "sections[0].exempt", loaded[0].sections[0], False).sections[0].exempt


@pytest.mark.parametrize(
    ("item", "corrections", "expected"),
    [
        ({"title": "Pay (In Committee)"}, [], True),
        ({"title": "Pay", "group": "Items in Committee"}, [], True),
        ({"title": "Pay", "description": "Paragraph 1 of Part 1 of Schedule 7A"}, [], True),
        ({"title": "Exclusion of the Public", "description": "Paragraph 1 of Part 1 of Schedule 7A"}, [], False),
        ({"title": "Pay (In Committee)"}, [{"action": "correct", "path": "agenda[0].exempt"}], False),
    ],
)
def test_a_stored_agenda_is_read_with_todays_marks(item, corrections, expected):
    fields = {
        "agenda": [{"number": "1", **item}],
        "sections": [section("report", item="1")],
        "corrections": corrections,
    }
    pack = m.AgendaPack(schema_version="1.15", source={"sha256": "0" * 64}, **fields)
    assert (pack.agenda[0].exempt, pack.sections[0].exempt) == (expected, expected)


def corrected(pack, path, record, value):
    read = getattr(record, path.rpartition(".")[2])
    return correct(pack, [Change(action="correct", path=path, read=read, value=value, where=record.where)])


def test_a_corrected_flag_reaches_the_parts_and_lasts():
    pack = parsed(CLOSED_PART_WAY, name="Minutes.md")
    opened = corrected(pack, "minutes[0].items[1].exempt", pack.minutes[0].items[1], False)
    older = load_json(opened.model_copy(update={"schema_version": "1.14"}).to_json())
    for result in (opened, older, merge_packs([parsed(AGENDA, name="Agenda.md"), opened])):
        assert "be paid" in result.to_html()
        assert "evicted" not in result.to_html()
        assert not result.sections[-1].blocks[-1].exempt
    closed = corrected(pack, "minutes[0].items[0].exempt", pack.minutes[0].items[0], True)
    assert all(decision.exempt for decision in closed.minutes[0].decisions())


def test_a_corrected_reason_clears_what_followed_from_it():
    pack = parsed(report("Ferry Lease", "Quill", MARK).replace(MARK, "Exempt: Yes"))
    assert "Quill" not in pack.to_html()
    assert "Quill" in corrected(pack, "reports[0].exempt", pack.reports[0], False).to_html()
    pack = parsed(CONFIDENTIAL)
    assert "Quill" in corrected(pack, "sections[0].exempt", pack.sections[0], False).to_html()


def test_a_reworded_exclusion_opens_nothing():
    pack = parsed(CLOSED_PART_WAY)
    reworded = corrected(pack, "minutes[0].items[0].paragraphs[1].text", pack.minutes[0].items[0].paragraphs[1], "No.")
    assert reworded.minutes[0].items[0].paragraphs[1].text == "No."
    assert exempt_texts(reworded) == exempt_texts(pack)


def test_no_flag_is_cleared():
    part_way = {
        "paragraphs": [{"text": "Rents rose.", "exempt": True}, {"text": f"{EXCLUDED} for item 7."}, {"text": HEARD}],
        "resolutions": [{"text": "Rents rose.", "exempt": True}],
    }
    table = {"rows": [["Fees"]]}
    pack = flagged(
        {"kind": "minutes"}, {"kind": "report", "agenda_item": "1", "blocks": [{"kind": "table", "table": table}]},
        section("appendix", MARK, item="1"),
        minutes=[{"items": [{"exempt": True, "paragraphs": [{"text": HEARD}]}, part_way]}],
        reports=[{"agenda_item": "1", "tables": [table | {"exempt": True}]}],
    )  # fmt: skip
    whole, part = pack.minutes[0].items
    records = (whole.paragraphs[0], part.paragraphs[0], part.resolutions[0], pack.reports[0].tables[0])
    assert [record.exempt for record in records] == [True] * 4


def test_a_decision_is_private_if_either_of_its_ends_is():
    open_words = "that the rents of the allotments in Mill Lane rise in the spring"
    texts = [open_words, f"{open_words}, and Quill go", f"Quill go, and {open_words}"]
    paragraphs = [{"text": text} for text in (f"RESOLVED {open_words}.", f"{EXCLUDED}.", HEARD)]
    pack = flagged(minutes=[{"items": [{"paragraphs": paragraphs, "resolutions": [{"text": text} for text in texts]}]}])
    assert [decision.exempt for decision in pack.minutes[0].decisions()] == [False, True, True]


def test_only_minutes_are_resumed_and_every_block_of_an_exempt_minute_is_flagged():
    own = section("minutes", "Pay", "* * *", first_page=1, last_page=1)
    bound_in = section("appendix", 2, *TEXT, first_page=2, last_page=2)
    paper = {"items": [{"title": "Pay", "exempt": True}], "where": [{"page": 1}, {"page": 2}, {}]}
    pack = flagged(own, bound_in, section("minutes", *TEXT), minutes=[paper])
    assert [{block.exempt for block in found.blocks} for found in pack.sections] == [{True}, {False}, {False}]


def test_another_file_flags_only_the_sections_that_are_named_and_not_corrected():
    pack = flagged(*[section("report")] * 3, **OPENED)
    assert [found.exempt for found in with_exempt_sections(pack, {0, 1}).sections] == [False, True, False]


@pytest.mark.parametrize(("title", "is_added_as_exempt"), [("Pay", True), ("Pay (Confidential)", False)])
def test_a_minute_that_the_user_added_is_exempt_if_they_or_its_title_say_so(title, is_added_as_exempt):
    added = {"action": "add", "path": "minutes[0].items[0]"}
    pack = flagged(minutes=[{"items": [{"title": title, "exempt": is_added_as_exempt}]}], corrections=[added])
    assert with_renewed_flags(pack).minutes[0].items[0].exempt


def test_in_a_merged_pack_a_correction_is_for_the_record_of_its_kind_at_its_place():
    source = {"sha256": "0" * 64, "files": [{"sha256": "1" * 64}]}
    correction = {"action": "correct", "path": "minutes[0].items[0].exempt"}
    pack = m.AgendaPack(source=source, sections=[section("report", MARK)], corrections=[correction])
    assert with_exempt_flags(pack).sections[0].exempt


def test_a_report_whose_section_was_corrected_to_open_is_open():
    assert not flagged(section("report"), reports=[{"exempt": True}], **OPENED).reports[0].in_exempt_section


def test_a_mark_at_the_end_of_a_text_without_pages_is_not_that_of_the_next_paper():
    before = {"kind": "other", "blocks": [{"kind": "paragraph", "text": MARK, "where": [{"lines": [1, 1]}]}]}
    assert [found.exempt for found in flagged(before, section("report")).sections] == [True, False]


def test_a_lone_agenda_is_exempt_by_its_own_file_and_does_not_hide_other_records():
    source = {"sha256": "0" * 64, "files": [{"sha256": "1" * 64, "name": "a.pdf", "title": "(Private Pack)Agenda"}]}
    merged = m.AgendaPack(source=source, sections=[FRONT | {"where": [{"page": 1, "file": "a.pdf"}]}])
    assert with_exempt_flags(merged).sections[0].exempt
    assert flagged(FRONT, minutes=[{"items": [{"title": "Pay (Confidential)"}]}]).minutes[0].items[0].exempt


@pytest.mark.parametrize("paper", [FRONT, section("report", *TEXT)])
def test_another_paper_loads_no_rules_for_minutes(paper):
    with patch.dict(sys.modules, {"agendaparse.matching.exempt.minutes": None}):
        assert not flagged(paper).sections[0].exempt


def test_a_public_pack_is_not_copied_or_searched():
    pack = flagged(section("minutes", "Pier"), minutes=[{"items": [{"title": "Pier"}]}], rag_tables=[{}])
    with (
        patch("agendaparse.matching.exempt.blocks.item_starts") as item_starts,
        patch("agendaparse.models.navigation._best_section") as section_of_table,
    ):
        assert with_exempt_flags(pack) is pack
    assert not item_starts.called
    assert not section_of_table.called


def test_an_empty_tuple_is_not_the_same_as_no_value():
    assert (is_same((), None), is_same(None, ())) == (False, False)


def test_the_tables_of_an_exempt_paper_are_flagged_and_can_be_cleared():
    table = {"rows": [["Bids"]]}
    assert flagged(reports=[{"exempt": True, "tables": [table]}]).reports[0].tables[0].exempt
    annex = {"kind": "appendix", "agenda_item": "2", "exempt": True, "blocks": [{"kind": "table", "table": table}]}
    paper = {"agenda_item": "1", "tables": [table | {"exempt": True}]}
    pack = flagged(section("report", item="1"), annex, reports=[paper])
    assert pack.sections[1].blocks[0].table.exempt
    assert not with_renewed_flags(pack).reports[0].tables[0].exempt


def test_a_block_is_exempt_if_an_open_minute_starts_in_it_after_a_private_one():
    items = [
        {"number": "1", "title": "Pay", "exempt": True, "paragraphs": [{"text": "Quill is ill."}]},
        {"number": "2", "title": "Rents", "paragraphs": [{"text": "They rose."}]},
    ]
    pack = flagged(section("minutes", "1. Pay", "Quill is ill. 2. Rents", "They rose."), minutes=[{"items": items}])
    assert [block.exempt for block in pack.sections[0].blocks] == [True, True, False]


@pytest.mark.parametrize(("path", "expected"), [("sections[5].exempt", False), ("sections[0].title", True)])
def test_in_a_merged_pack_only_a_corrected_flag_opens_a_section_under_any_index(path, expected):
    source = {"sha256": "0" * 64, "files": [{"sha256": "1" * 64}]}
    correction = {"action": "correct", "path": path}
    pack = m.AgendaPack(source=source, sections=[section("report", MARK)], corrections=[correction])
    assert with_exempt_flags(pack).sections[0].exempt is expected
