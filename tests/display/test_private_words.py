"""No page and no request to a model has a private word, whatever type of result it is made from."""

import pkgutil
from contextlib import suppress
from email.message import EmailMessage
from importlib import import_module

import pytest

import agendaparse
from agendaparse import models as m
from agendaparse.archive.storage.folder import Store
from agendaparse.archive.writing import writer
from agendaparse.display.public import public
from agendaparse.models.context.parents import WithParent
from agendaparse.models.displayed import Displayed
from tests.archive.query.text_archive import archive_of
from tests.display.private_papers import COUNCIL, EARLIER, MINUTES, PAPERS, PUBLIC, SECRET, priced
from tests.display.results import page_of, results_from
from tests.model_reader.samples import Scripted

SEARCHES = (SECRET, PUBLIC, "offer", "Zorrel", "complaint")


@pytest.fixture(scope="module")
def files(tmp_path_factory):
    folder = tmp_path_factory.mktemp("papers")
    for name, text in (PAPERS | EARLIER).items():
        (folder / name).write_text(text, "utf-8")
    return {name: folder / name for name in PAPERS | EARLIER}


@pytest.fixture(scope="module")
def pack(files):
    return agendaparse.parse([files[name] for name in PAPERS])


def packs_of(files):
    return {f"/{'march' if name in PAPERS else 'january'}/{name}": agendaparse.parse(files[name]) for name in files}


@pytest.fixture(scope="module")
def archive(files, tmp_path_factory):
    return archive_of(tmp_path_factory.mktemp("archive"), packs_of(files), COUNCIL)


@pytest.fixture(scope="module")
def results(files, pack, archive):
    """Everything with `to_html` that can be reached from some packs and from the queries of an archive."""
    meetings = [archive.meeting(date=date) for date in ("2031-03-11", "2031-01-14")]
    roots = [
        pack, *(agendaparse.parse(files[name]) for name in EARLIER), *meetings, archive.meetings(), archive,
        *archive.tables.values(),
        *(holder.papers_for(item) for holder in (pack, meetings[0]) for item in holder.agenda),
        *(holder.search(words) for holder in (pack, archive) for words in SEARCHES),
        *(archive.timeline(words) for words in (SECRET, "offer", "Depot", "Allotment Rents")),
        *(archive.person(name) for name in ("Ash", "Elm", SECRET)),
        archive.rag_history(title="bids"), *archive.chunks(), archive.check(), agendaparse.Profile(),
    ]  # fmt: skip
    return results_from(roots)


def types_with_pages():
    for module in pkgutil.walk_packages(agendaparse.__path__, "agendaparse."):
        if module.name.split(".")[1] in ("archive", "batch", "inspection", "model_reader", "models"):
            with suppress(ImportError):  # an extra is missing
                import_module(module.name)
    kinds = [Displayed]
    for kind in kinds:
        kinds += [sub for sub in kind.__subclasses__() if sub.__module__.startswith("agendaparse.")]
    return {kind for kind in kinds if not kind.__subclasses__() or kind.__name__ == "Hit"}


def test_no_page_has_a_private_word(results):
    pages = [(result, page_of(result)) for result in results]
    assert {repr(result)[:200] for result, page in pages if SECRET.lower() in (page or "")} == set()

    with_public_word = {type(result).__name__ for result, page in pages if PUBLIC.lower() in (page or "")}
    assert with_public_word >= {
        "Action", "AgendaPack", "ArchivedMeeting", "ArchivedPerson", "ClauseVerdict", "Declaration", "Hit", "ItemHits",
        "ItemPapers", "MinuteItem", "MinuteParagraph", "Minutes", "Motion", "RagHistory", "RagRow", "RagTable",
        "Recommendation", "RecordTuple", "Report", "Resolution", "SearchResults", "Section", "SectionBlock", "Table",
        "TableReader", "TextChunk", "Timeline", "TimelineEvent", "Vote",
        "Clause", "Contact", "Implication", "Part", "ReportParagraph", "ResolutionClause",
    }  # fmt: skip


def test_a_type_that_the_papers_do_not_give_refuses_or_has_no_words_of_its_own(results):
    def is_filtered(kind):
        # The other records in papers show that origins and marks work.
        return public.dispatch(kind) not in map(public.dispatch, (object, WithParent, m.Clause))

    untried = types_with_pages() - set(map(type, results))
    assert {kind.__name__ for kind in untried if is_filtered(kind)} <= {"ModelUse", "PageRange", "WorkPlan"}


def test_the_names_in_public_records_and_an_archive_have_pages(pack, archive):
    (minutes,) = pack.minutes
    motion = minutes.items[1].motions[0]
    for result in (pack.membership[0].person, minutes.attendance[0].person, motion.proposer, motion.vote.ayes, archive):
        assert "Elm" in result.to_html() or "Ash" in result.to_html()
        assert "Left out" not in result.to_html()
    assert "Left out" in minutes.items[4].motions[0].proposer.to_html()


def test_a_page_says_what_it_leaves_out_and_has_it_on_request(pack, archive):
    (minutes,) = pack.minutes
    meeting = archive.meeting(date="2031-03-11")
    for result in (
        pack, minutes, minutes.items[2], minutes.decisions(), minutes.items[4].motions[0],
        pack.sections[-1], pack.reports,
        pack.search("offer"), meeting, meeting.papers_for(5), archive.search(SECRET), archive.timeline("offer"),
        archive.person("Ash"), archive.tables.decisions,
    ):  # fmt: skip
        assert "Left out of this page" in result.to_html()
        assert SECRET in result.to_html(with_exempt=True)
    assert "Left out" not in minutes.items[1].to_html()


def test_the_open_part_of_a_minute_stays(pack):
    item = pack.minutes[0].items[2]
    for result in (pack, item, item.resolutions, item.resolutions[0], pack.section_of(pack.minutes[0])):
        assert "rents be frozen" in result.to_html()


@pytest.mark.parametrize("record", [m.Motion(text="That it be sold."), m.Clause(label="a", text="It be sold.")])
def test_a_record_that_cannot_tell_refuses(record):
    assert page_of(record) is None
    assert "be sold" in record.to_html(with_exempt=True)


def test_a_table_that_joins_records_has_a_page_if_nothing_is_exempt(archive, tmp_path):
    public_archive = archive_of(tmp_path, {"Pier.md": PAPERS["Harbour Pier Repairs.md"]}, COUNCIL)
    assert "pier.md" in page_of(public_archive.tables.files)
    assert page_of(archive.tables.files) is None


def test_chunks_hits_and_rows_have_everything_and_say_what_is_exempt(pack, archive):
    flagged = [[(chunk.text, chunk.metadata["exempt"]) for chunk in holder.chunks()] for holder in (pack, archive)]
    flagged += [
        [(hit.text, hit.exempt) for hit in holder.search(f"{SECRET} OR {PUBLIC}")] for holder in (pack, archive)
    ]
    for name in ("decisions", "decision_clauses", "resolutions", "paragraphs"):
        flagged.append([(row["text"], row["exempt"]) for row in archive.tables[name].rows("text", "exempt")])
    flagged.append(archive.sql("select text, exempt from paragraphs").fetchall())
    flagged.append(pack.to_frame("decisions")[["text", "exempt"]].to_numpy().tolist())
    for texts in flagged:
        assert {is_exempt for text, is_exempt in texts if SECRET in text} == {True}
        assert {is_exempt for text, is_exempt in texts if PUBLIC in text} == {False}
    assert all(SECRET not in row["text"] for row in archive.tables.paragraphs.where(exempt=False).rows("text"))


def test_no_request_to_a_model_has_a_private_word(tmp_path):
    bound = "\n\n".join(PAPERS[name] for name in PAPERS if "Appendix" not in name and name != "Minutes.md")
    model = Scripted("{}")
    for text in (bound, MINUTES, *EARLIER.values()):
        agendaparse.parse(text.encode(), form="markdown", model=model, answers=tmp_path)
    prompts = "".join(request.prompt for request in model.requests)
    assert (SECRET in prompts, PUBLIC in prompts) == (False, True)


@pytest.mark.parametrize("is_mailed", [False, True])
def test_a_model_is_not_sent_a_file_that_another_closes(files, tmp_path, is_mailed):
    names = ("Agenda.md", "Harbour Pier Repairs.md", "Sale of the Depot.md")
    source = [files[name] for name in names]
    if is_mailed:
        mail = EmailMessage()
        mail["From"], mail["Subject"] = "clerk@example.org", "Papers"
        for name in names:
            mail.add_attachment(PAPERS[name], subtype="markdown", filename=name)
        source = tmp_path / "papers.eml"
        source.write_bytes(mail.as_bytes())
    model = Scripted("{}")
    pack = agendaparse.parse(source, model=model, answers=tmp_path / "answers")
    prompts = "".join(request.prompt for request in model.requests)
    assert (SECRET in prompts, PUBLIC in prompts) == (False, True)
    assert "model-withheld" in {found.code for found in pack.diagnostics}


def test_an_archive_of_an_earlier_release_gets_the_flags_as_it_is_read(files, archive, tmp_path, monkeypatch):
    def rows_without_flags(*arguments):
        tables = rows_of(*arguments)
        for name, stored in (("sections", None), ("paragraphs", None), ("resolutions", None), ("minutes", False)):
            tables[name] = [row | {"exempt": stored} for row in tables[name]]
        return tables

    rows_of = writer.rows_of
    monkeypatch.setattr(writer, "rows_of", rows_without_flags)
    monkeypatch.setattr(writer, "exempt_paths", lambda _: None)
    older = archive_of(tmp_path, packs_of(files), COUNCIL)
    with monkeypatch.context() as patched:  # a query that does not read the flag opens no stored result
        patched.delattr(Store, "read_pack")
        for name in ("paragraphs", "minutes", "decisions", "decision_clauses", "recommendation_outcomes"):
            assert older.sql(f"select count(pack) from {name}").fetchall() != [(0,)]
    for name in ("sections", "paragraphs", "resolutions", "minutes", "decisions"):
        expected = {row["id"] for row in archive.tables[name].where(exempt=True).rows("id")}
        assert {row["id"] for row in older.tables[name].where(exempt=True).rows("id")} == expected != set()
        assert {row[0] for row in older.sql(f"select id from {name} where exempt").fetchall()} == expected
    assert {hit.exempt for hit in older.search(SECRET)} == {True}


def test_an_archive_of_an_earlier_parser_leaves_out_the_copy_of_a_table_that_it_did_not_flag(tmp_path, monkeypatch):
    paths_of = writer.exempt_paths
    monkeypatch.setattr(writer, "exempt_paths", lambda pack: [own for own in paths_of(pack) if "tables" not in own])
    paper = f"{PAPERS['Harbour Pier Repairs.md']}\n# Exempt Appendix 1\n\nTwo firms made a bid.\n\n{priced(SECRET)}"
    cells = archive_of(tmp_path, {"Pier.md": paper}, COUNCIL).tables.table_cells
    assert (SECRET in cells.to_html(), SECRET in cells.to_html(with_exempt=True)) == (False, True)
    assert PUBLIC in cells.to_html()
