"""An argument of the wrong type or name gets an error that says what to type, in every public function."""

import datetime as dt
import inspect
import math
import re
from functools import partial

import pytest

import agendaparse
from agendaparse.archive.storage.folder import open_store
from agendaparse.batch import run_batch
from agendaparse.corrections import load_corrections
from agendaparse.extract import ExtractOptions
from tests.batch.samples import shared_engine

PAPER = b"Elmbury Town Council\n\nAGENDA\n\n1. Apologies\n2. Budget\n"
ANNOTATION = re.compile(
    r"\||\w\[|Like\b|\b(?:Any|Callable|Engine|Form|Mapping|Ocr|Parser|PartName|Progress(?!\()|Tables|int|str)\b"
)


@pytest.fixture(scope="module")
def calls(tmp_path_factory):
    """Each function with valid values for its required arguments."""
    folder = tmp_path_factory.mktemp("arguments") / "archive"
    open_store(folder, create=True)
    pack, archive = agendaparse.parse(PAPER), agendaparse.open_archive(folder)
    return [
        partial(agendaparse.parse, source=PAPER),
        partial(agendaparse.parse_text, text="1. Budget"),
        *(partial(getattr(agendaparse, name), source=PAPER) for name in agendaparse.__all__ if "extract_" in name),
        partial(agendaparse.save_pdf, source=PAPER, papers=pack.sections, path=folder / "paper.pdf", pack=pack),
        partial(pack.search, words="budget"),
        partial(pack.to_frame, name="agenda"),
        partial(pack.export, path=folder / "pack.xlsx"),
        partial(archive.export, path=folder / "archive.xlsx"),
        partial(archive.timeline, subject="budget"),
        partial(agendaparse.review, source=PAPER),
        partial(agendaparse.check, pack),
        partial(agendaparse.show_evidence, source=PAPER, record=pack.agenda[0]),
        partial(agendaparse.open_archive),
        partial(agendaparse.vacuum),
        partial(agendaparse.Profile.load),
        partial(load_corrections),
        partial(run_batch, sources=[], out=folder),
        partial(agendaparse.remove_papers, archive=folder, files=[]),
        partial(archive.sql, query="select 1"),
        partial(archive.search, words="budget"),
        partial(archive.person, name="Ash"),
        partial(archive.rag_history, ref="1"),
        *map(partial, (archive.meeting, archive.pack, archive.chunks, archive.review, archive.source, archive.cite)),
        partial(archive.meetings),
        *map(partial, (archive.tables.files.rows, pack.chunks, pack.to_json, pack.from_json, pack.section_of)),
    ]


def with_each_argument(call, value):
    """The call with the value for each of its parameters in turn."""
    for name, parameter in inspect.signature(call.func).parameters.items():
        if parameter.kind is parameter.VAR_POSITIONAL:
            yield partial(call, value)
        elif parameter.kind is not parameter.VAR_KEYWORD:
            yield partial(call, **{name: value})
        elif "ExtractOptions" in parameter.annotation:
            yield from (partial(call, **{option: value}) for option in ExtractOptions.__annotations__)


@pytest.mark.parametrize("wrong", [object(), [object()]], ids=["object", "list"])
def test_every_argument_is_checked_and_explained_in_words(calls, wrong):
    for call in calls:
        for given in with_each_argument(call, wrong):
            with pytest.raises(agendaparse.UsageError) as raised:
                given()
            error = raised.value
            assert error.remedy.startswith("Give "), given
            assert not ANNOTATION.search(f"{error} {error.remedy}"), given
            assert error.__context__ is None, given  # Python would print the traceback of that too


@pytest.mark.parametrize(
    ("options", "remedy"),
    [
        ({"ocr": "never"}, "Give 'auto', True or False."),
        ({"tables": True}, "Give 'auto' or 'camelot'."),
        ({"progress": True}, "Give a function(done, total) or None."),
        ({"name": 1}, "Give a string, a list of these or None."),
    ],
)
def test_the_remedy_has_the_allowed_values(options, remedy):
    with pytest.raises(agendaparse.UsageError, match="extract_agenda") as raised:
        agendaparse.extract_agenda(PAPER, **options)
    assert raised.value.remedy == remedy


@pytest.mark.parametrize(("name", "value"), [("parts", 5), ("timeout", "5"), ("ocr", "no"), ("password", b"secret")])
def test_the_error_names_the_argument(name, value):
    with pytest.raises(agendaparse.UsageError, match=f"'{name}' of parse"):
        agendaparse.parse(PAPER, **{name: value})


@pytest.mark.extended
def test_one_path_is_not_taken_for_a_list_of_letters(tmp_path):
    assert run_batch("papers", tmp_path / "archive", engine=shared_engine()).empty == ("papers",)


def test_equivalent_types_are_accepted():
    numpy = pytest.importorskip("numpy")
    pack = agendaparse.parse(bytearray(PAPER), parts=iter(["agenda", "sections"]), ocr=numpy.False_)
    assert agendaparse.parse(PAPER, parts="agenda").agenda == pack.agenda
    assert pack.chunks(numpy.int64(500)) == pack.chunks(500)


def test_any_collection_may_stand_for_a_list(tmp_path):
    assert agendaparse.parse([PAPER], name={"agenda.txt": 1}.keys()).agenda
    assert run_batch(tmp_path.glob("*.pdf"), tmp_path / "archive", engine=shared_engine()).empty == ()


def test_a_length_may_be_a_float():
    pack = agendaparse.parse(PAPER)
    assert pack.chunks(25 / 2) == pack.chunks(12) != pack.chunks(math.inf) == pack.chunks(10_000)
    with pytest.raises(agendaparse.UsageError, match="positive"):
        pack.chunks(math.nan)


def test_a_time_may_stand_for_its_date(tmp_path):
    open_store(tmp_path / "archive", create=True)
    archive = agendaparse.open_archive(tmp_path / "archive")
    assert archive.meeting(date=dt.datetime(2030, 6, 4, 19, 30)) == archive.meeting(date=dt.date(2030, 6, 4))
