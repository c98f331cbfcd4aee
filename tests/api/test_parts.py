"""`parse(parts=...)` gives the values of a full parse, and reads only the pages it needs."""

import io
import json

import pikepdf
import pytest
from reportlab.pdfgen.canvas import Canvas
from typer.testing import CliRunner

import agendaparse
from agendaparse.cli import app
from agendaparse.pipeline.parts import ALL_PARTS, FIRST_PAGES, FRONT_PARTS, GROWTH
from tests.support.corpus import parsed, shared_pdfs
from tools.folders import FIXTURES

PACK = FIXTURES / "packs" / "brackenshire-scrutiny" / "pack.pdf"


@pytest.mark.extended
@pytest.mark.parametrize("part", ALL_PARTS)
def test_a_part_has_the_values_of_a_full_parse_and_the_others_are_empty(part):
    pack, full = agendaparse.parse(PACK, parts=[part]), parsed(PACK)
    assert getattr(pack, part) == getattr(full, part)
    assert pack.quality == full.quality or (part in FRONT_PARTS and pack.quality is None)
    assert getattr(pack, part)
    assert [other for other in ALL_PARTS if getattr(pack, other)] == [part]
    assert (pack.parts, full.parts, pack.source) == ((part,), None, full.source)
    assert set(pack.diagnostics) <= set(full.diagnostics)


@pytest.mark.release
@pytest.mark.parametrize(
    "path", [path for path in shared_pdfs() if path.stem in ("pack", "budget-amendments")], ids=str
)
def test_the_front_sheet_of_a_real_pack_is_the_same_from_its_first_pages(path):
    pack, full = agendaparse.parse(path, parts=["meeting", "membership", "agenda"]), parsed(path)
    assert (pack.meeting, pack.membership, pack.agenda) == (full.meeting, full.membership, full.agenda)


def test_the_agenda_of_a_long_pack_needs_only_its_first_pages():
    with pikepdf.open(PACK) as pdf:
        while len(pdf.pages) < 300:
            pdf.pages.append(pdf.pages[6])
        pdf.save(long := io.BytesIO())
    read = []
    pack = agendaparse.parse(long.getvalue(), parts=["agenda"], progress=lambda done, _: read.append(done))
    assert pack.agenda == parsed(PACK).agenda
    assert (pack.source.page_count, pack.quality) == (300, None)
    assert max(read) == FIRST_PAGES < 300 / GROWTH


@pytest.mark.parametrize(("parts", "message"), [(["agenda", "minute"], "no part 'minute'"), ([], "No part")])
def test_parts_must_exist(parts, message):
    with pytest.raises(agendaparse.UsageError, match=message):
        agendaparse.parse(PACK, parts=parts)


@pytest.mark.extended
def test_the_command_takes_a_list_of_parts():
    result = CliRunner().invoke(app, ["parse", str(PACK), "--parts", "rag-tables,agenda"])
    found = json.loads(result.stdout)
    assert found["parts"] == ["agenda", "rag_tables"]
    assert found["rag_tables"]
    assert not found["minutes"]
    assert CliRunner().invoke(app, ["parse", str(PACK), "--parts", "nonsense"]).exit_code == 2


FILES = [
    b"Quarley Borough Council\n\nMeeting of the Parks Committee on 1 April 2031 at 7 pm\n\nAGENDA\n\n"
    b"1. Apologies\n\n2. Minutes of the last meeting\n\n3. Allotment Rents",
    b"Minutes of the meeting of the Parks Committee\n\n1. APOLOGIES\n\nNone.\n\n2. RENTS\n\nRESOLVED that they rise.",
    b"Allotment Rents\n\nReport to: Parks Committee\n\nReport of: Clerk\n\n1. Recommendation\n\nThat they be frozen.",
]


@pytest.mark.parametrize("part", ["agenda", "minutes", "reports", "sections"])
def test_a_part_of_several_files_has_the_values_of_a_full_parse(part):
    pack, full = agendaparse.parse(FILES, parts=[part]), agendaparse.parse(FILES)
    assert (full.minutes[0].agenda_item, full.reports[0].agenda_item) == ("2", "3")
    assert (getattr(pack, part), pack.quality) == (getattr(full, part), full.quality)


def test_corrections_to_other_parts_raise_no_warning(tmp_path):
    changes = [{"action": "correct", "path": "meeting.venue", "value": "The Hall"}]
    saved = tmp_path / "saved.json"
    saved.write_text(json.dumps({"sha256": agendaparse.parse(FILES[0]).source.sha256, "changes": changes}))
    pack, full = (agendaparse.parse(FILES[0], parts=parts, corrections=saved) for parts in (["agenda"], None))
    assert (pack.diagnostics, pack.quality) == (full.diagnostics, full.quality)
    assert (len(pack.corrections), len(full.corrections)) == (0, 1)


@pytest.mark.parametrize(("part", "count"), [("meeting", 1), ("agenda", 0)])
def test_the_first_pages_give_the_warnings_of_a_full_parse(part, count):
    undated = [
        "Elmbury Town Council",
        "Pier Committee",
        "You are summoned to a meeting.",
        "AGENDA",
        "1. Apologies",
        "2. Fees",
    ]
    report = ["Agenda Item 2", "Report to: Pier Committee", "Subject: Fees", "Recommendation: That the fees rise."]
    pages = [undated, report, *([f"Kiosk {letter} pays by the week."] for letter in "ABCDEFGH")]
    canvas = Canvas(io.BytesIO())
    for lines in pages:
        for row, line in enumerate(lines):
            canvas.drawString(72, 720 - 30 * row, line)
        canvas.showPage()
    data = canvas.getpdfdata()
    pack = agendaparse.parse(data, parts=part)
    expected = [found for found in agendaparse.parse(data).diagnostics if found.part == part]
    assert (pack.quality, len(expected)) == (None, count)
    assert [found for found in pack.diagnostics if found.part] == expected
    assert pack.needs_review is bool(count)
