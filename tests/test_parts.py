"""`parse(parts=...)` gives the values of a full parse, and reads only the pages it needs."""

import io
import json

import pikepdf
import pytest
from typer.testing import CliRunner

import agendaparse
from agendaparse.cli import app
from agendaparse.pipeline.parts import ALL_PARTS, FIRST_PAGES, GROWTH
from tests.conftest import FIXTURES
from tests.corpus import parsed, shared_pdfs

PACK = FIXTURES / "packs" / "brackenshire-scrutiny" / "pack.pdf"


@pytest.mark.parametrize("part", ALL_PARTS)
def test_a_part_has_the_values_of_a_full_parse_and_the_others_are_empty(part):
    pack, full = agendaparse.parse(PACK, parts=[part]), parsed(PACK)
    values = [one.model_dump(include={part}, exclude={"sections": {"__all__": {"quality"}}}) for one in (pack, full)]
    assert values[0] == values[1]  # coverage is not measured in a partial parse
    assert getattr(pack, part)
    assert [other for other in ALL_PARTS if getattr(pack, other)] == [part]
    assert (pack.parts, full.parts, pack.source) == ((part,), None, full.source)
    assert set(pack.diagnostics) <= set(full.diagnostics)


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
    assert pack.source.page_count == 300
    assert max(read) == FIRST_PAGES < 300 / GROWTH


@pytest.mark.parametrize(("parts", "message"), [(["agenda", "minute"], "no part 'minute'"), ([], "No part")])
def test_parts_must_exist(parts, message):
    with pytest.raises(agendaparse.UsageError, match=message):
        agendaparse.parse(PACK, parts=parts)


def test_the_command_takes_a_list_of_parts():
    result = CliRunner().invoke(app, ["parse", str(PACK), "--parts", "rag-tables,agenda"])
    found = json.loads(result.stdout)
    assert found["parts"] == ["agenda", "rag_tables"]
    assert found["rag_tables"]
    assert not found["minutes"]
    assert CliRunner().invoke(app, ["parse", str(PACK), "--parts", "nonsense"]).exit_code == 2
