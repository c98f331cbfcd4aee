"""`parse`, from a file to a pack."""

import gc
import hashlib
import io
import json
from pathlib import Path

import pytest

import agendaparse
from agendaparse.document import Document, Page
from agendaparse.errors import NotAPdfError, UsageError
from agendaparse.models import AgendaPack
from tests.layout.build import BODY, document, page, run, wrapped
from tests.support.corpus import parsed
from tools.folders import FIXTURES
from tools.parsing import parse_document

PACK = FIXTURES / "packs" / "northmoor-supplement" / "pack.pdf"


@pytest.fixture(scope="module")
def pack() -> AgendaPack:
    return agendaparse.parse(PACK)


def test_the_source_is_described(pack: AgendaPack) -> None:
    assert pack.source.name == "pack.pdf"
    assert pack.source.sha256 == hashlib.sha256(PACK.read_bytes()).hexdigest()
    assert pack.source.media_type == "application/pdf"
    assert pack.source.page_count


def test_paths_bytes_and_streams_give_the_same_pack(pack: AgendaPack) -> None:
    data = PACK.read_bytes()
    for source in (str(PACK), data, io.BytesIO(data)):
        other = agendaparse.parse(source)
        assert other.model_copy(update={"source": pack.source}) == pack


def test_sections_cover_the_pages(pack: AgendaPack) -> None:
    pages = [n for s in pack.sections for n in range(s.first_page or 0, (s.last_page or 0) + 1)]
    assert pages == list(range(1, (pack.source.page_count or 0) + 1))
    assert all(len(s.where) == (s.last_page or 0) - (s.first_page or 0) + 1 for s in pack.sections)


def test_the_pack_is_json(pack: AgendaPack) -> None:
    assert AgendaPack.model_validate(json.loads(pack.to_json())) == pack


def test_only_the_given_pages_are_parsed() -> None:
    some = agendaparse.parse(PACK, pages=range(2, 4))
    assert some.sections[0].first_page == 2
    assert some.sections[-1].last_page == 3
    with pytest.raises(UsageError):
        agendaparse.parse(PACK, pages=range(900, 901))


@pytest.mark.parametrize(
    ("pages", "codes"),
    [(range(1, 3), {"pages-skipped"}), (range(1, 9), {"paper-missing"}), (None, {"paper-missing"})],
)
def test_a_paper_is_missing_only_if_all_pages_were_read(pages: range | None, codes: set[str]) -> None:
    agenda = "Pier Committee\n\nAgenda\n\n1. Apologies\n\n2. Fees (report attached)\n\n3. Boats (report attached)\n"
    report = "Agenda Item 2\n\nSubject: Fees\nReport of: Town Clerk\n\nRecommendation: That the fees rise.\n"
    pack = agendaparse.parse_text(f"{agenda}\f{report}\fThe fees last rose in 2029.\n", pages=pages)
    assert {diagnostic.code for diagnostic in pack.diagnostics} & {"pages-skipped", "paper-missing"} == codes


def test_progress_is_reported() -> None:
    calls: list[tuple[int, int]] = []
    agendaparse.parse(PACK, progress=lambda done, wanted: calls.append((done, wanted)))
    count = calls[-1][1]
    assert calls == [(n, count) for n in range(1, count + 1)]


@pytest.mark.parametrize("data", [b"", b"PK\x03\x04 a zip"])
def test_unsupported_content_is_refused(data: bytes) -> None:
    with pytest.raises(NotAPdfError):
        agendaparse.parse(data)


def test_a_missing_file_is_an_error(tmp_path: Path) -> None:
    with pytest.raises(agendaparse.AgendaParseError):
        agendaparse.parse(tmp_path / "absent.pdf")


@pytest.mark.crashes
def test_a_failing_extractor_loses_only_its_part(monkeypatch: pytest.MonkeyPatch, caplog) -> None:
    path = FIXTURES / "packs" / "brackenshire-scrutiny" / "pack.pdf"
    complete = parsed(path)

    def build_report(*_: object) -> None:
        raise ZeroDivisionError("oh")

    monkeypatch.setattr("agendaparse.extractors.reports.records.build.build_report", build_report)
    damaged = agendaparse.parse(path)
    assert complete.reports
    assert damaged.reports == ()
    assert damaged.agenda == complete.agenda
    failures = [d for d in damaged.diagnostics if d.code == "extractor-failed"]
    assert failures
    assert 'raise ZeroDivisionError("oh")' in caplog.text
    assert all("build_report" in d.message and "ZeroDivisionError: oh" in d.message for d in failures)


@pytest.mark.parametrize("enabled", [True, False])
def test_the_state_of_the_garbage_collector_is_restored(enabled: bool) -> None:
    was_enabled = gc.isenabled()
    (gc.enable if enabled else gc.disable)()
    try:
        with pytest.raises(agendaparse.AgendaParseError):
            agendaparse.parse(b"")
        assert gc.isenabled() is enabled
    finally:
        (gc.enable if was_enabled else gc.disable)()


def test_the_collector_is_paused_only_while_a_result_loads() -> None:
    states = []

    class Watched(agendaparse.AgendaPack):
        def model_post_init(self, context: object, /) -> None:
            states.append(gc.isenabled())

    Watched.from_json(agendaparse.parse_text("Agenda\n1. Minutes\n2. Fees").to_json())
    with pytest.raises(ValueError, match="Invalid JSON"):
        Watched.from_json("{")
    assert states == [False]
    assert gc.isenabled()


def test_the_pages_are_freed_before_the_collector_resumes(monkeypatch: pytest.MonkeyPatch) -> None:
    def count_layouts() -> int:
        return sum(type(thing).__name__ == "DocumentLayout" for thing in gc.get_objects())

    counts = []
    resume = gc.enable
    gc.collect()
    before = count_layouts()
    monkeypatch.setattr(gc, "enable", lambda: (counts.append(count_layouts()), resume()))
    agendaparse.parse_text("Agenda\n1. Minutes\n2. Fees")
    assert counts == [before]


def test_the_sections_of_a_report_are_freed_without_the_collector(monkeypatch: pytest.MonkeyPatch) -> None:
    def count_sections() -> int:
        return sum(type(thing).__name__ == "ReportSection" for thing in gc.get_objects())

    counts = []
    resume = gc.enable
    gc.collect()
    before = count_sections()
    monkeypatch.setattr(gc, "enable", lambda: (counts.append(count_sections()), resume()))
    body = "# Report of the Clerk|## 1. Background|### Pier|It is old.|## 2. Recommendation|That it be let."
    assert agendaparse.parse_text(body.replace("|", "\n\n")).reports
    assert counts == [before]


class TestAssemble:
    """Documents built in the test, without a reader."""

    def test_reader_notices_become_diagnostics(self) -> None:
        damaged = Page(2, 595, 842, problem="it is damaged")
        result = parse_document(document(page(wrapped(BODY)), damaged))
        (diagnostic,) = [d for d in result.diagnostics if d.code == "page-unreadable"]
        assert (diagnostic.message, diagnostic.where[0].page) == ("it is damaged", 2)

    def test_stamps_label_the_evidence(self) -> None:
        stamped = [page([run(f"Page {n}", 275, 803, in_xobject=True), *wrapped(BODY)], number=n - 15) for n in (16, 17)]
        (section,) = parse_document(document(*stamped)).sections
        assert [(where.page, where.label) for where in section.where] == [(1, "16"), (2, "17")]

    def test_an_empty_document(self) -> None:
        result = parse_document(Document("", "0" * 64, "application/pdf"))
        assert result.sections == ()
        assert result.source.name is None

    def test_empty_pages(self) -> None:
        result = parse_document(document(page(), page(number=2)))
        assert [(s.kind, s.first_page, s.last_page) for s in result.sections] == [("other", 1, 2)]

    @pytest.mark.parametrize(("language", "code"), [("en-GB", "en"), ("CY", "cy"), (None, None), ("", None)])
    def test_the_language_is_reduced_to_its_code(self, language: str | None, code: str | None) -> None:
        source = document(page())
        source.language = language
        assert parse_document(source).source.language == code
