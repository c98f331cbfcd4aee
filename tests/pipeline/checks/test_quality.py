"""The review flag is not set for a paper that is parsed well, and is set with a reason for one that is not."""

from functools import partial

import pytest

import agendaparse
from agendaparse.cli.summary import print_summary
from agendaparse.corrections import Change, correct
from agendaparse.display.console import render_text
from agendaparse.models import AgendaItem, AgendaPack, Diagnostic, Section, Source, Where
from agendaparse.pipeline.checks.completeness.parts import _is_led_by_chair
from agendaparse.pipeline.checks.quality import reassessed, with_quality
from tests.pipeline.checks.sample_minutes import MINUTES, UNDATED
from tests.support.corpus import parsed
from tools.folders import FIXTURES, ROOT

SOURCE = Source(sha256="0" * 64)


def reasons(text):
    return agendaparse.parse(text.encode(), form="markdown").quality.reasons


def test_well_parsed_minutes_need_no_review():
    quality = agendaparse.parse(MINUTES.encode(), form="markdown").quality
    assert (quality.needs_review, quality.reasons) == (False, ())
    assert quality.coverage > 0.9


@pytest.mark.parametrize(
    ("old", "new", "reason"),
    [
        (" held on 4 June 2031", "", "field-missing"),
        ("proposed by Councillor Cole", "proposed by Councillor Zeller", "mover-not-present"),
    ],
)
def test_a_gap_in_the_minutes_is_a_reason(old, new, reason):
    assert reasons(MINUTES.replace(old, new)) == (reason,)


@pytest.mark.parametrize(
    ("start", "severity"),
    [
        ("As the committee agreed:", "warning"),
        ("Our committee. Bo asked for a gate and Cy seconded.", "warning"),
        ("Our committee. Matters arising were few.", "warning"),
        ("A short report. Recommendation That we buy a gate.", "warning"),
        ("A short report. It is recommended that the Committee buy a gate.", "warning"),
        ("Calendar of committee meetings.", "info"),
        ("Final report of a study of birds.", "info"),
        ("Agenda distribution list.", "info"),
        ("Notes for the agenda.", "warning"),
        ("We were agreed on this:", "info"),
        pytest.param("A study for the committee." + " It rained." * 300 + " It was agreed.", "info", id="late"),
        ("Dear Ida,", "info"),
        ("Appendix C: Rules\n\nAs the committee agreed:", "info"),
        ("Appendix C: Risk register\n\n", "warning"),
    ],
)
def test_text_without_records_is_a_warning_if_it_may_be_a_meetings_paper(start, severity):
    text = start + " The swifts came back early this year, and nested under the eaves of the mill." * 4
    found = {one.code: one.severity for one in agendaparse.parse(text.encode()).diagnostics}
    assert found["nothing-recognised"] == severity
    assert bool(reasons(text)) == (severity == "warning")


@pytest.mark.parametrize(
    ("name", "heading", "needs_review"),
    [
        ("swifts.txt", "Swifts", True),
        ("swifts.txt", "Appendix C: Swifts", False),
        ("Appendix C.txt", "Swifts", False),
        ("Appendix C.txt", "Risk register", True),
    ],
)
def test_a_long_file_without_records_needs_review_unless_it_is_an_appendix(name, heading, needs_review):
    pages = [f"The {birds} came back early this year, and nested under the eaves of the mill. " * 3 for birds in "ABC"]
    pack = agendaparse.parse((f"{heading}\n\n" + "\f".join(pages)).encode(), name=name)
    assert pack.quality.needs_review == needs_review


@pytest.mark.parametrize("lead", ["Chair", "Chairman"])
def test_the_chair_as_the_lead_of_an_item_is_no_membership(lead):
    rows = [f"1.|Welcome and apologies|{lead}", "2.|Better Care Fund|Ruth Amos", "3.|Falls Strategy|Dr Alan Wu"]
    table = "\n".join(f"|{row}|" for row in ("No.|Item|Lead", "---|---|---", *rows))
    pack = agendaparse.parse_text(f"# Health Board\n\nDate: Tuesday 4 June 2030\n\n## Agenda\n\n{table}")
    assert (len(pack.agenda), pack.quality.reasons) == (3, ())


def test_a_list_of_members_that_was_read_as_agenda_items_needs_review():
    agenda = [AgendaItem(number="1", title="Ann Ash (Chair)")]
    assert not _is_led_by_chair("1. Ann Ash (Chair)", agenda)


def test_a_section_has_the_reasons_of_its_own_pages_most_serious_first():
    sections = tuple(Section(kind="report", first_page=page, last_page=page) for page in (1, 2))
    codes = ("unclaimed-text", "table-uncertain", "field-missing", "page-unreadable")
    diagnostics = tuple(Diagnostic(code=code, message="", where=(Where(page=2),)) for code in codes)
    pack = with_quality(AgendaPack(source=SOURCE, sections=sections, diagnostics=diagnostics))
    assert pack.quality.reasons == ("page-unreadable", "field-missing", "table-uncertain")
    assert [section.quality.needs_review for section in pack.sections] == [False, True]


def test_a_warning_flags_only_its_own_section_in_a_file_without_pages():
    later = MINUTES.replace("4 June", "2 July").replace("proposed by Councillor Cole", "proposed by Councillor Zeller")
    pack = agendaparse.parse(f"{MINUTES}\nThe meeting closed at 8.00 pm.\n\n{later}".encode(), form="markdown")
    stored = AgendaPack.from_json(pack.to_json())
    assert stored == pack
    for one in (pack, reassessed(stored)):
        assert [section.quality.reasons for section in one.sections] == [(), ("mover-not-present",)]


def test_a_warning_does_not_flag_the_same_page_of_another_file():
    cited = [(Where(page=1, file=name),) for name in ("a.pdf", "b.pdf")]
    sections = tuple(Section(kind="report", first_page=1, last_page=1, where=where) for where in cited)
    warning = Diagnostic(code="field-missing", message="", where=cited[0])
    pack = with_quality(AgendaPack(source=SOURCE, sections=sections, diagnostics=(warning,)))
    assert [section.quality.needs_review for section in pack.sections] == [True, False]


def test_a_merged_pack_has_the_reasons_of_all_its_files():
    pack = agendaparse.parse(
        [FIXTURES / "packs" / "wickmere-parish" / "agenda.pdf", MINUTES.replace("2031", "").encode()]
    )
    assert "field-missing" in pack.quality.reasons
    assert 0 < pack.quality.coverage <= 1


def test_a_stored_result_of_an_earlier_release_is_not_assessed():
    assert AgendaPack.from_json((ROOT / "tests" / "versions" / "pack-1.0.json").read_bytes()).quality is None


@pytest.mark.extended
def test_every_section_of_a_pack_is_assessed():
    pack = parsed(FIXTURES / "packs" / "brackenshire-scrutiny" / "pack.pdf")
    assert all(section.quality is not None for section in pack.sections)
    assert {section.quality.coverage for section in pack.sections if section.kind in ("blank", "appendix")} == {None}


def test_the_summary_and_the_notebook_view_show_the_flag():
    flag = "Needs review: Not found in the minutes: date (field-missing)"
    for text, line in ((MINUTES, "No warnings"), (UNDATED, flag)):
        pack = agendaparse.parse(text.encode(), form="markdown")
        assert f"{line} · coverage " in pack._repr_html_()
        assert f"{line} · coverage " in render_text(partial(print_summary, pack), terminal=False)


def test_a_correction_clears_the_warning_that_it_resolves():
    pack = agendaparse.parse(UNDATED.encode(), form="markdown")
    record = {"committee": pack.minutes[0].committee}
    corrected = correct(pack, [Change(action="correct", path="minutes[0].date", value="2031-06-04", record=record)])
    assert (pack.quality.needs_review, corrected.quality.needs_review) == (True, False)
    assert not corrected.sections[0].quality.needs_review


def test_a_correction_that_cannot_be_applied_needs_review():
    pack = agendaparse.parse(MINUTES.encode(), form="markdown")
    corrected = correct(pack, [Change(action="correct", path="reports[0].title", value="Trees")])
    assert corrected.quality.reasons == ("correction-unplaced",)
