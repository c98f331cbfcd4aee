"""Real papers joined into packs in five formats."""

import pytest

import agendaparse
from tools.accuracy import packs
from tools.folders import REAL_PAPERS

pytestmark = [pytest.mark.extended, pytest.mark.real_papers]
FOLDER = REAL_PAPERS / "whole-packs"
TARGETS = {  # the shares of papers found, of facts kept and of papers under their item; the number of false papers
    "pdf": (0.96, 0.95, 0.85, 0),
    "markdown": (0.90, 0.85, 0.80, 2),
    "word": (0.90, 0.85, 0.80, 2),
    "text": (0.80, 0.70, 0.65, 3),
    "flowed": (0.80, 0.70, 0.65, 3),
}
RAG_ROWS = pytest.approx(57, abs=2)  # of the reference pack, whose text is damaged


@pytest.mark.release
@pytest.mark.parametrize("form", TARGETS)
def test_a_real_paper_in_a_pack_gives_what_it_gives_alone(form):
    limits = "--min-found {} --min-kept {} --min-attached {} --max-false {}".format(*TARGETS[form]).split()
    files = [f"{FOLDER}/real/packs.json", f"--root={REAL_PAPERS}", f"--texts={FOLDER}/real/texts"]
    assert packs.main([*files, "--forms", form, "--show", *limits]) == 0


def parts(pack):
    """Titles are left out, because some formats have lost their bold type."""
    attendance = [entry for minutes in pack.minutes for entry in minutes.attendance]
    return {
        "meeting": pack.meeting and (pack.meeting.committee, pack.meeting.date),
        "members": [(member.person.name, member.role) for member in pack.membership],
        "agenda": [item.number for item in pack.agenda],
        "attendance": sorted((entry.person.name, entry.status) for entry in attendance),
        "minute items": [item.number for minutes in pack.minutes for item in minutes.items if not item.level],
        "reports": [(report.agenda_item, len(report.recommendations)) for report in pack.reports],
    }


@pytest.mark.release
def test_a_pack_gives_its_parts_after_an_editor_or_a_printer(shared_packs):
    expected = parts(agendaparse.parse(shared_packs / "sevenoaks-2019-12-10/pack.md"))
    assert [len(part) for part in expected.values()] == [2, 12, 10, 13, 10, 3]
    for file in sorted((FOLDER / "sample").iterdir()):
        pack = agendaparse.parse(file, ocr=False)
        assert parts(pack) == expected, file.name
        rows = sum(len(table.rows) for table in pack.rag_tables)
        if "no-cells" in file.name and not rows:  # its tables have lost their cells
            assert pack.quality.needs_review, file.name
        else:
            assert rows == RAG_ROWS, file.name
