"""A pack warns if the appendices of a report seem to have run together."""

from dataclasses import replace

import pytest

from agendaparse.document import Style
from agendaparse.extractors.common.context import Context
from agendaparse.pipeline.checks.appendices import check_appendices
from agendaparse.split import Paper
from tests.split import committee
from tests.split.build import REPORT, TEXT, page

ENTRIES = ("Appendix A - Coastal Strategy", "Appendix B - Consultation Results")
RESULTS = page(4, *TEXT, heading="Results of the Summer Consultation")


def paper(kind, *pages, item="3", **fields):
    return Paper(kind, pages[0].items[0].text, item, [], **fields).on_pages(list(pages))


def styled(plain, font="Arial", title_size=12):
    sizes = (title_size if block.kind == "heading" else 12 for block in plain.items)
    styles = (Style(font, size, False, False, 0) for size in sizes)
    return replace(plain, items=[replace(block, style=style) for block, style in zip(plain.items, styles, strict=True)])


def warnings(second, *later, entries=ENTRIES, note="It is sound.", own=None, **fields):
    report = paper("report", page(2, *REPORT, note))
    appendix = paper("appendix", styled(page(3, *TEXT, heading="A Shore for Everyone", own=own)), second, **fields)
    ctx = Context({}, {})
    check_appendices([report, appendix, *later], [(report, entries), (report, entries)], ctx)
    return ctx.diagnostics


def test_the_warning_quotes_the_line_and_is_given_once():
    (warning,) = warnings(RESULTS)
    assert (warning.code, warning.severity) == ("section-uncertain", "warning")
    assert "“Results of the Summer Consultation”" in warning.message
    assert "“A Shore for Everyone”" in warning.message
    assert "the report for item 3" in warning.message


@pytest.mark.parametrize(
    ("second", "is_flagged"),
    [
        (page(4, *TEXT, heading="Appendix B"), True),
        (page(4, "Harbour Office", "Dear Ms Fir", *TEXT), True),
        (page(4, "Our Beaches", own=1), True),
        (styled(page(4, *TEXT, heading="Our Beaches"), "Georgia", 20), True),
        (replace(styled(page(4, *TEXT, heading="Our Beaches"), title_size=20), width=842, height=595), True),
        (styled(page(4, *TEXT, heading="Our Beaches"), title_size=20), False),
        (styled(page(4, *TEXT, heading="Our Beaches"), "Georgia"), False),
        (page(4, "The consultation results were good."), False),
        (page(4, *TEXT, heading="Consultation Results", own=8), False),
    ],
)
def test_a_page_must_look_like_the_start_of_a_document(second, is_flagged):
    assert bool(warnings(second, own=7)) is is_flagged


@pytest.mark.parametrize(
    "mark",
    [
        *("(exempt)", "(Part B)", "(private)", "(pink paper)", "(published separately)", "- available online"),
        *("(to follow)", "(not attached)", "(see supplement)", "(electronic only)"),
    ],
)
def test_an_appendix_that_is_not_in_the_pack_is_not_expected(mark):
    letter = page(4, "Harbour Office", "Dear Ms Fir", *TEXT)
    assert not warnings(letter, entries=(ENTRIES[0], f"{ENTRIES[1]} {mark}"))
    assert not warnings(letter, note=f"The answers are in Appendix B {mark}.")


@pytest.mark.parametrize("note", ["The answers are in an exempt appendix.", "Appendices B and C are confidential."])
def test_only_its_title_shows_an_appendix_that_may_be_the_exempt_one(note):
    assert not warnings(page(4, "Harbour Office", "Dear Ms Fir", *TEXT), note=note)
    assert warnings(RESULTS, note=note)


def test_a_report_without_a_list_expects_the_appendices_that_it_refers_to():
    second = page(4, *TEXT, heading="Appendix B")
    assert warnings(second, entries=(), note="See Appendix A and Appendix B.")
    assert not warnings(second, entries=(), note="See Appendix A.")


@pytest.mark.parametrize(
    ("kind", "item", "text", "is_flagged"),
    [
        ("appendix", "3", "What You Said", False),
        ("report", "3", "What You Said", False),
        ("minutes", None, "What You Said", False),
        ("report", None, "Mooring Fees", True),
        ("other", "4", "Mooring Fees", True),
        ("appendix", "3", "Document is Restricted", True),
    ],
)
def test_every_paper_of_the_item_counts_as_found(kind, item, text, is_flagged):
    assert bool(warnings(RESULTS, paper(kind, page(5, text), item=item))) is is_flagged


def test_bookmarks_are_trusted():
    assert not warnings(RESULTS, bookmarked=True)


@pytest.mark.parametrize("has_front_sheet", [True, False])
def test_only_a_pack_is_checked(has_front_sheet):
    front = [committee.agenda("3. Pier Repairs", pages=False), committee.MINUTES] if has_front_sheet else []
    report = "\n".join([committee.report("Pier Repairs"), "**Appendices**", *ENTRIES, committee.END])
    appendices = "\n".join(["# Appendix A", *[committee.SENTENCE] * 6, "# Consultation Results", "Most agreed."])
    pack = committee.read(*front, report, "This page is intentionally left blank", appendices)
    found = [warning for warning in pack.diagnostics if "run together" in warning.message]
    assert [bool(warning.where) for warning in found] == [True] * has_front_sheet


def test_the_first_numbered_page_behind_a_cover_starts_nothing():
    assert not warnings(page(4, "Our Beaches", own=1))
