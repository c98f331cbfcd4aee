"""A report or an agenda that calls an appendix exempt closes that appendix, and the report stays public."""

import pytest

import agendaparse
from agendaparse import models as m
from agendaparse.matching.exempt import with_exempt_flags
from tests.batch.samples import shared_engine
from tests.display.private_papers import AGENDA, PUBLIC, SECRET, report


def section(kind, *lines):
    blocks = [{"kind": "heading" if line[0] == "#" else "paragraph", "text": line.lstrip("#")} for line in lines]
    return {"kind": kind, "agenda_item": "1", "blocks": blocks}


ATTACHED = {
    "1": section("appendix", "#Appendix 1 - Map", "It is long."),
    "2": section("appendix", "#Appendix 2 - Bids", "It is dear."),
    "3a": section("appendix", "#Appendix 3a - Terms", "It is let."),
    "letter": section("other", "Dear Sir"),
}


def closed(*lines, corrections=(), agenda=(), **fields):
    sections = [section("report", "#Pier", *lines), *ATTACHED.values()]
    reports = [{"agenda_item": "1", **fields}]
    source = {"sha256": "0" * 64}
    pack = m.AgendaPack(source=source, agenda=agenda, sections=sections, reports=reports, corrections=corrections)
    names = zip(("report", *ATTACHED), with_exempt_flags(pack).sections, strict=True)
    return " ".join(name for name, found in names if found.exempt)


ALL = "report 1 2 3a letter"


@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        (["Appendix 2 to this report is exempt."], "2 letter"),
        (["Appendices 2 and 3 are not for publication."], "2 3a letter"),
        (["Appendices 1 to 3 are confidential."], "1 2 3a letter"),
        (["Not for publication: Appendix 2 only"], "2 letter"),
        (["Contains exempt information?", "Yes - Appendix 2"], "2 letter"),
        (["This report contains exempt information in Appendix 2."], "2 letter"),
        (["Classification: Open, with an exempt appendix"], "1 2 3a letter"),
        (["This report and Appendix 2 are exempt."], ALL),
        (["This report is exempt, and so is Appendix 2."], ALL),
        (["NOT FOR PUBLICATION - Appendix 2"], ALL),
        (["Classification: Exempt", "Appendix 2 is not for publication."], ALL),
        (["It is old."], ALL),
    ],
)
def test_a_report_is_marked_exempt_in_part(lines, expected):
    assert closed(*lines, exempt=True) == expected


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("The bids are in exempt Appendix 2.", "2"),
        ("The bids are in Appendix 2, which is confidential.", "2"),
        ("Appendix 1 - Map Appendix 2 - Bids (Not for publication)", "2"),
        ("Appendix 2: Bids (paragraph 3 of Schedule 12A)", "2"),
        ("The bids are in Appendix Two, which is confidential.", "2"),
        ("Appendix 2 is not exempt.", ""),
        ("The map is in non-exempt Appendix 1.", ""),
        ("Appendix 2 is exempt from call-in.", ""),
        ("Appendix 2 lists the exempt items.", ""),
        ("Appendix 2 - Exempt Accommodation", ""),
    ],
)
def test_its_text_names_an_appendix(line, expected):
    assert closed("It is old.", "It is long.", line) == expected


def test_its_list_has_a_mark():
    assert closed(appendices=["1. Map", "2. Bids (Exempt)"]) == "2"
    assert closed(appendices=["Appendix One - Map", "Exempt Appendix Two - Bids"]) == "2"


def test_a_report_with_that_appendix_printed_in_it_is_closed():
    assert closed("Appendix 4 is exempt.", "#Appendix 4 - Offers", "It is low.", exempt=True).startswith("report")


@pytest.mark.parametrize(
    ("lines", "is_closed"),
    [
        (["#Offers - Appendix 4", "It is low."], True),
        (["#Offers APPENDIX 4", "It is low."], True),
        (["#Offers received Appendix 4", "It is low."], True),
        (["#Offers / Appendix 4", "It is low."], True),
        (["#Summary of Appendix 4", "It is low."], False),
        (["#Item 7 Appendix 4", "It is low."], True),
        (["#Appendix Four", "It is low."], True),
        (["#Appendix No. 4", "It is low."], True),
        (["#Offers - Appendix 5", "It is low."], False),
        (["#Offers (Appendix 4)", "It is low."], False),
        (["#Offers - see Appendix 4", "It is low."], False),
        (["Offers - Appendix 4", "It is low."], False),
        (["#Offers - Appendix 4", "#Map - Appendix 5", "It is low."], False),
        (["#Appendix Four - Offers", "#Appendix Five - Map", "It is low."], False),
    ],
)
def test_a_heading_names_that_appendix_in_any_way(lines, is_closed):
    assert closed("It is old.", "The bids are in exempt Appendix 4.", *lines) == ("report" if is_closed else "")


@pytest.mark.parametrize(
    ("kind", "heading", "is_closed"),
    [
        ("report", {"text": "Offers (Appendix 4)", "where": [{"page": 2}]}, True),
        ("report", {"text": "Offers - Appendix 4", "label": "3."}, False),
        ("report", {"text": "It is very low, " * 4 + "as shown - Appendix 4", "where": [{"page": 2}]}, False),
        ("other", {"text": "Offers (Appendix 4)"}, True),
    ],
)
def test_the_place_of_a_title_shows_whether_it_heads_that_appendix(kind, heading, is_closed):
    paper = section(kind, "It is low.")
    paper["blocks"][:0] = [{"kind": "paragraph", "text": "Pier"}, {"kind": "heading", **heading}]
    sections = [section("report", "The bids are in exempt Appendix 4."), paper]
    agenda = [{"number": "1", "title": "Pier", "description": "Appendix 4 is confidential."}]
    pack = with_exempt_flags(m.AgendaPack(source={"sha256": "0" * 64}, agenda=agenda, sections=sections))
    assert [found.exempt for found in pack.sections] == [False, is_closed]


def test_a_form_that_says_there_is_no_exempt_appendix_leaves_its_report_open():
    body = ["The pier is old."] * 40
    assert closed(*body, "#Appendix 4 - Exempt Information", "#NO", "Appendix 5 - Consultation", "#NO") == ""


def test_a_report_that_the_user_calls_exempt_is_so_whole():
    corrections = [{"action": "correct", "path": "reports[0].exempt"}]
    assert closed("Appendix 2 is exempt.", exempt=True, corrections=corrections) == ALL


@pytest.mark.parametrize(
    ("entry", "expected"),
    [
        ("1. Pier\n\nAppendix 2 is exempt under paragraph 3 of Schedule 12A.", "2 letter"),
        ("1. Pier\n\nReport of the Clerk. Appendix 2 is not for publication.", "2 letter"),
        ("1. Pier\n\nAppendix 2 is confidential.", "2"),
        ("1. Pier (with an exempt appendix)", "1 2 3a letter"),
        ("1. Pier - Exempt Appendix", ALL),
        ("1. Pier\n\nThe report and Appendix 2 are not for publication.", ALL),
        ("1. Pier\n\nAppendix 2 is not for publication.\n\nThis report is confidential.", ALL),
        ("## Exempt Items\n\n1. Pier\n\nAppendix 2 is not for publication.", ALL),
    ],
)
def test_its_agenda_item_names_an_appendix(entry, expected):
    text = f"# Agenda\n\n{entry}\n\n2. Dues\n\n3. Tolls\n"
    assert closed(agenda=agendaparse.parse_text(text, form="markdown").agenda) == expected


NOTICE = "Appendix 2 to this report is not for publication."


@pytest.mark.parametrize(
    ("agenda", "notice"),
    [(AGENDA, NOTICE), (AGENDA.replace("Ferry Lease", f"Ferry Lease\n\n{NOTICE}"), "")],
    ids=["report", "agenda"],
)
def test_in_an_archive_the_appendix_is_another_file(tmp_path, agenda, notice):
    papers = {
        "Agenda.md": agenda,
        "Ferry Lease.md": report("Ferry Lease", "Ash", notice),
        "Item 4 Appendix 1.md": f"# Appendix 1 - Route\n\nThe ferry calls at {PUBLIC}.",
        "Item 4 Appendix 2.md": f"# Appendix 2 - Bids\n\nThe ferry bid of {SECRET} is low.",
    }
    (folder := tmp_path / "papers").mkdir()
    for name, text in papers.items():
        (folder / name).write_text(text, "utf8")
    agendaparse.run_batch(folder, tmp_path / "archive", engine=shared_engine(), ocr=False)
    with agendaparse.open_archive(tmp_path / "archive") as archive:
        page = archive.search("ferry OR offer").to_html()
    assert ("Ash" in page, PUBLIC in page, SECRET in page) == (True, True, False)
