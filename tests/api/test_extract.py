"""The five `extract_` functions."""

import inspect
import io
import pickle
import textwrap
import warnings
from contextlib import nullcontext

import pikepdf
import pytest

import agendaparse
from agendaparse import AgendaParseWarning, SourceError, UsageError, extract_agenda, extract_membership, extract_minutes
from agendaparse.extract import ExtractOptions
from agendaparse.models import Diagnostic
from agendaparse.pipeline.parts import FIRST_PAGES, GROWTH, MAX_SHORT_PAGES
from agendaparse.pipeline.single_part import warnings_about
from tests.readers.pdf.build import pdf_of
from tests.split.joining import front, pdf
from tests.support.corpus import parsed
from tools.folders import FIXTURES

pytestmark = pytest.mark.filterwarnings("error::agendaparse.AgendaParseWarning")

PARTS = ("membership", "agenda", "minutes", "reports", "rag_tables")
PACK = FIXTURES / "packs/brackenshire-scrutiny/pack.pdf"
AGENDA = "1. Harbour Plan\n2. Ferry Fares\n3. Budget"
MINUTE = "12. Budget\nResolved: That the budget be approved."


def extract(part, *source, **options):
    return getattr(agendaparse, f"extract_{part}")(*source, **options)


@pytest.mark.extended
@pytest.mark.parametrize("part", PARTS)
def test_a_whole_pack_gives_what_parse_gives(part):
    assert extract(part, PACK) == getattr(parsed(PACK), part) != ()


def test_the_options_are_those_of_parse():
    assert set(ExtractOptions.__annotations__) == set(inspect.signature(agendaparse.parse).parameters) - {
        "source",
        "parts",
    }
    with pytest.raises(TypeError, match=r"extract_agenda.*'parts'"):
        extract_agenda(text=AGENDA, parts="minutes")


@pytest.mark.parametrize(
    "text", ["Cllr Ash (Chair), Cllr Elm", "Councillors Ash (Chair) and Elm", "- Cllr Ash (Chair)\n- Cllr Elm"]
)
def test_members_need_no_heading(text):
    members = extract_membership(text=text)
    assert [(member.person.name, member.role) for member in members] == [("Ash", "chair"), ("Elm", "member")]


@pytest.mark.parametrize(
    "text",
    [
        "Ann Ash, Bo Elm and Cy Fir",
        "Ann Ash\nBo Elm (Green)\nCy Fir",
        "Ann Ash, Chair\nBo Elm, Vice Chair\nCy Fir",
        "name,party,ward\nAnn Ash,Labour,North\nBo Elm,Green,South\nCy Fir,Labour,East",
    ],
)
def test_members_need_no_titles(text):
    assert [member.person.name for member in extract_membership(text=text)] == ["Ann Ash", "Bo Elm", "Cy Fir"]


def test_numbered_lines_are_an_agenda_also_from_a_stream_or_a_list():
    data = AGENDA.encode()
    for items in (extract_agenda(text=AGENDA), extract_agenda(io.BytesIO(data)), extract_agenda([io.BytesIO(data)])):
        assert [f"{item.number}. {item.title}" for item in items] == AGENDA.splitlines()


def test_a_title_and_a_recommendation_are_a_report():
    (report,) = extract("reports", text="Harbour Plan\nRecommendation: That the plan be adopted.")
    assert (report.title, report.recommendations[0].text) == ("Harbour Plan", "That the plan be adopted.")


@pytest.mark.parametrize(
    ("text", "titles"),
    [
        ("1. Apologies", ["Apologies"]),
        ("4. Budget (Pages 5 - 20)", ["Budget"]),
        ("- Apologies\n- Minutes\n- Budget", ["Apologies", "Minutes", "Budget"]),
    ],
)
def test_an_agenda_may_have_one_item_or_no_numbers(text, titles):
    with warnings.catch_warnings(action="ignore", category=AgendaParseWarning):
        assert [item.title for item in extract_agenda(text=text)] == titles


@pytest.mark.parametrize(
    ("text", "field"),
    [
        ("resolved: that the pier be let", "items"),
        ("Apologies: Cllr Oak", "attendance"),
        ("Cllr Ash declared a personal interest in item 4.", "items"),
    ],
)
def test_one_record_is_minutes(text, field):
    with pytest.warns(AgendaParseWarning, match="field-missing"):
        (minutes,) = extract_minutes(text=text)
    assert len(getattr(minutes, field)) == 1


def test_markdown_may_be_indented():
    text = "\n# Harbour Plan\n## Recommendations\n- That the plan be adopted.\n"
    (report,) = extract("reports", text=textwrap.indent(text, "    "))
    assert (report.title, len(report.recommendations)) == ("Harbour Plan", 1)


@pytest.mark.parametrize("part", PARTS)
def test_a_fragment_that_gives_nothing_has_a_warning(part):
    with pytest.warns(AgendaParseWarning, match="nothing-recognised"):
        assert extract(part, text="pier, ferry") == ()


def test_a_paper_that_is_another_part_has_no_warning():
    assert extract("rag_tables", text=f"Present: Cllr Ash, Cllr Elm\n{MINUTE}") == ()


def test_a_dated_report_may_lack_a_part_without_a_warning():
    text = "Report to: Cabinet\nDate: 4 June 2030\nSubject: Harbour Plan\nReport of: Director of Place"
    assert extract("rag_tables", text=text) == ()


def test_a_fragment_keeps_to_the_budget_of_requests_and_reports_a_failure(tmp_path):
    requests = []

    def model(request):
        requests.append(request)
        return "no answer"

    settings = agendaparse.ModelSettings(model, max_requests=1)
    with pytest.warns(AgendaParseWarning, match="model-failed"):
        items = extract_agenda(text=AGENDA, model=settings, answers=tmp_path)
    assert (len(items), len(requests)) == (3, 1)


def test_one_file_of_several_is_no_fragment():
    files = [AGENDA.encode(), MINUTE.encode()]
    with warnings.catch_warnings(action="ignore", category=AgendaParseWarning):
        assert extract_agenda(files) == agendaparse.parse(files).agenda


def test_an_option_of_the_wrong_type_is_an_error():
    with pytest.raises(UsageError, match="'pages'"):
        extract_agenda(text=AGENDA, pages=1.5)


def test_a_profile_applies_to_a_fragment():
    members = extract_membership(text="Councillors Ann Ash and Bo Elm", profile={"ignore": {"people": ["Bo Elm"]}})
    assert [member.person.name for member in members] == ["Ann Ash"]


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize("part", PARTS)
@pytest.mark.parametrize(
    "text",
    [
        "Pancakes\n1. Mix the flour and eggs.\n2. Heat the pan.\n3. Fry for two minutes.",
        "Cllr Ash opened the fete on Saturday with Cllr Elm.",
        "The problem with the printer was resolved to our satisfaction.",
        "1. Apologies 2. Minutes 3. Budget",
        "10 Harbour Street",
        "Title: Tides\nAuthor: Ann Ash",
        "Bug 12\nresolved: fixed in main",
        "- Eggs\n- Flour\n- Milk",
        "1. Introduction\nBees live in colonies.",
        "Apologies for the delay.\nYour parcel is on its way.",
        "- Green Beans\n- Olive Oil",
        "A good hotel.\nI recommend the soup.",
        f"Present: Cllr Ash (Chair), Cllr Elm\n{MINUTE}\n13. Parks\nResolved: That they close.",
    ],
)
def test_other_text_gives_no_more_than_parse(part, text):
    with warnings.catch_warnings(action="ignore", category=AgendaParseWarning):
        assert extract(part, text=text) == getattr(agendaparse.parse_text(text), part)


def test_a_warning_has_its_diagnostic_and_points_at_the_call():
    with pytest.warns(AgendaParseWarning, match="date.*field-missing") as caught:
        (minutes,) = extract_minutes(text=MINUTE)
    assert minutes.decisions()[0].text == "That the budget be approved."
    assert caught[0].filename == __file__
    assert pickle.loads(pickle.dumps(caught[0].message)).diagnostic.code == "field-missing"


@pytest.mark.parametrize(
    ("code", "page", "parts"),
    [
        ("page-unreadable", 1, PARTS),
        ("status-missing", 11, ("rag_tables",)),
        ("table-uncertain", 11, ("rag_tables",)),
        ("section-uncertain", 7, ("reports",)),
        ("paper-missing", 1, ("minutes", "reports")),
    ],
)
def test_a_warning_goes_to_the_parts_that_it_concerns(code, page, parts):
    diagnostic = Diagnostic(code=code, message="A fault.", where=[{"page": page}])
    pack = parsed(PACK).model_copy(update={"diagnostics": (diagnostic,)})
    assert tuple(part for part in PARTS if warnings_about(pack, part)) == parts


@pytest.mark.parametrize("text", ["Cllr Ash (Chair), Cllr Elm", AGENDA, AGENDA * 1000, "a\0b"], ids=len)
def test_text_in_place_of_a_path_is_an_error_that_names_the_argument(text):
    with pytest.raises(SourceError, match="text=") as caught:
        extract_agenda(text)
    assert len(str(caught.value)) < 300


@pytest.mark.parametrize("arguments", [{}, {"source": PACK, "text": AGENDA}, {"text": b"bytes"}])
def test_there_is_either_a_source_or_a_string(arguments):
    with pytest.raises(UsageError, match="text"):
        extract_agenda(**arguments)


FEES = ["Report to: Cabinet", "Subject: Market Fees", "Report of: Clerk", "# 1. Recommendation", "1.1 That fees rise."]
SUPPLEMENT = front("Flood Grants", heading="SUPPLEMENTARY AGENDA", first=3)


def papers_of(pages, *titles):
    """A front sheet with members, and a report of many pages."""
    sheet = front("Apologies", *titles)
    sheet.insert(3, "Members: Councillors Ann Ash (Chair) and Bo Elm")
    return [sheet, FEES, *([f"Stall {number} is let by the week."] for number in range(pages - 2))]


def pages_read(part, *papers):
    """How many pages an `extract_` function reads. Its records must be those of `parse`."""
    data, totals = pdf(*papers), []
    records = extract(part, data, progress=lambda _, total: totals.append(total))
    assert records == getattr(agendaparse.parse(data), part) != ()
    return max(totals)


@pytest.mark.parametrize("part", ["agenda", "membership"])
def test_only_the_front_of_a_long_pack_is_read(part):
    assert pages_read(part, *papers_of(MAX_SHORT_PAGES + 1, "Market Fees (Pages 1 - 50)")) == FIRST_PAGES


@pytest.mark.extended
@pytest.mark.parametrize(
    ("part", "papers", "pages"),
    [
        pytest.param("agenda", papers_of(MAX_SHORT_PAGES, "Market Fees"), MAX_SHORT_PAGES, id="short pack"),
        pytest.param("reports", papers_of(60, "Market Fees"), 60, id="another part"),
        pytest.param("agenda", [*papers_of(60, "Market Fees"), SUPPLEMENT], 61, id="supplement behind"),
        pytest.param("agenda", [*papers_of(60, "Market Fees (Pages 1 - 59)"), SUPPLEMENT], 61, id="behind ranges"),
        pytest.param("agenda", [SUPPLEMENT, *papers_of(60)[1:], *papers_of(2, "Fees")], 62, id="supplement before"),
        pytest.param("agenda", [*papers_of(60, "Market Fees"), ["# Addendum"]], FIRST_PAGES, id="undated heading"),
    ],
)
def test_all_pages_are_read_if_they_may_matter(part, papers, pages):
    assert pages_read(part, *papers) == pages


@pytest.mark.extended
def test_a_long_front_sheet_is_read_to_its_end():
    places = "Pier Depot Market Library Lido Museum Harbour Cemetery Theatre".split()
    titles = [f"{place} {subject}" for place in places for subject in ("Lease", "Repairs", "Budget")]
    sheet, *papers = papers_of(60, *titles)
    pages = [sheet[:8], *(sheet[first : first + 3] for first in range(8, len(sheet), 3))]
    assert pages_read("agenda", *pages, *papers) == FIRST_PAGES * GROWTH


def with_last_page(papers, last):
    file = io.BytesIO()
    with pikepdf.open(io.BytesIO(pdf(*papers))) as document, pikepdf.open(io.BytesIO(last)) as added:
        document.pages.extend(added.pages)
        document.save(file)
    return file.getvalue()


def picture(pixels):
    file = io.BytesIO()
    pytest.importorskip("PIL.Image").new("L", (pixels, pixels), 200).save(file, "PDF")
    return file.getvalue()


def overlaid(lines, page):
    file = io.BytesIO()
    with pikepdf.open(io.BytesIO(pdf(lines))) as document, pikepdf.open(io.BytesIO(page)) as under:
        document.pages[0].add_underlay(under.pages[0])
        document.save(file)
    return file.getvalue()


LAST_PAGES = {
    "scan": (lambda: picture(800), True),
    "stamped scan": (lambda: overlaid(["Page 51"], picture(800)), True),
    "outlined letters": (lambda: pdf_of("".join(f"{3 * n} 700 2 8 re f " for n in range(150))), True),
    "logo": (lambda: overlaid(["Appendix B"], picture(100)), False),
    "text and a photograph": (lambda: overlaid(["The stalls are let by the week."] * 5, picture(800)), False),
}


@pytest.mark.extended
@pytest.mark.parametrize("name", LAST_PAGES)
def test_a_scan_behind_the_listed_papers_may_be_a_supplement(name):
    last_page, is_scan = LAST_PAGES[name]
    data = with_last_page(papers_of(MAX_SHORT_PAGES + 1, "Market Fees (Pages 1 - 50)"), last_page())
    with pytest.warns(AgendaParseWarning, match="1 later page .* supplementary .*52") if is_scan else nullcontext():
        assert len(extract_agenda(data)) == 2


FORWARD_PLAN = [
    "# Forward Plan of Key Decisions",
    "Members of the Cabinet: Councillors Ann Ash (Leader), Bo Elm and Cy Oak",
    "Decision: Ferry Fares",
    "Decision maker: Cabinet",
    "Date of decision: 2 July 2035",
]


@pytest.fixture
def ocr_pages(monkeypatch):
    """The pages that would be read by OCR."""
    pages = []

    def record(document, read, *_, **__):
        pages.extend(page.number for page in read if page.mostly_images)
        return []

    monkeypatch.setattr("agendaparse.readers.pdf._read_scans", record)
    monkeypatch.setattr("agendaparse.readers.pdf.ocr_missing", lambda: None)
    return pages


def pack_without_members(*more):
    return with_last_page([front("Apologies", "Market Fees"), *papers_of(MAX_SHORT_PAGES)[1:], *more], picture(800))


@pytest.mark.extended
def test_later_scans_are_not_read_for_members_unless_ocr_is_required(ocr_pages):
    data = pack_without_members()
    with pytest.warns(AgendaParseWarning, match="1 later page .* a list of members"):
        assert extract_membership(data) == ()
    assert ocr_pages == []
    with pytest.warns(AgendaParseWarning, match="no-text-layer"):
        extract_membership(data, ocr=True)
    assert ocr_pages == [MAX_SHORT_PAGES + 1]


def test_the_members_in_a_later_forward_plan_are_found_without_ocr(ocr_pages):
    members = extract_membership(pack_without_members(FORWARD_PLAN))
    assert ([member.person.name for member in members], ocr_pages) == (["Ann Ash", "Bo Elm", "Cy Oak"], [])


def test_a_typed_agenda_may_start_with_who_meets_when_and_where():
    heading = "Quarley Borough Council\nCabinet\nTuesday 4 June 2030 at 7pm\nTown Hall"
    items = agendaparse.extract_agenda(text=f"{heading}\n\n1. Budget\n2. Car parks\n3. Local Plan\n")
    assert [item.title for item in items] == ["Budget", "Car parks", "Local Plan"]
