"""An argument of the wrong type raises `UsageError` in every public function."""

import inspect
import math
from functools import partial

import pytest

import agendaparse
from agendaparse.archive.storage.folder import open_store
from agendaparse.batch import run_batch
from agendaparse.corrections import load_corrections
from tests.batch.samples import shared_engine

PAPER = b"Elmbury Town Council\n\nAGENDA\n\n1. Apologies\n2. Budget\n"


@pytest.fixture(scope="module")
def calls(tmp_path_factory):
    """Each function with valid values for its required arguments."""
    folder = tmp_path_factory.mktemp("arguments") / "archive"
    open_store(folder, create=True)
    pack, archive = agendaparse.parse(PAPER), agendaparse.open_archive(folder)
    return [
        partial(agendaparse.parse, source=PAPER),
        partial(agendaparse.review, source=PAPER),
        partial(agendaparse.check),
        partial(agendaparse.show_evidence, source=PAPER, record=pack.agenda[0]),
        partial(agendaparse.open_archive),
        partial(agendaparse.Profile.load),
        partial(load_corrections),
        partial(run_batch, sources=[], out=folder),
        partial(agendaparse.remove_papers, archive=folder, files=[]),
        partial(archive.sql, query="select 1"),
        partial(archive.search, words="budget"),
        partial(archive.person, name="Ash"),
        partial(archive.rag_history, ref="1"),
        *map(partial, (archive.meeting, archive.pack, archive.chunks, archive.review, archive.source, archive.cite)),
        *map(partial, (archive.tables.files.rows, pack.chunks, pack.to_json, pack.from_json, pack.section_of)),
    ]


@pytest.mark.parametrize("wrong", [object(), [object()]], ids=["object", "list"])
def test_every_argument_is_checked(calls, wrong):
    for call in calls:
        for name, parameter in inspect.signature(call.func).parameters.items():
            if parameter.kind is not parameter.VAR_KEYWORD:
                given = (
                    partial(call, wrong)
                    if parameter.kind is parameter.VAR_POSITIONAL
                    else partial(call, **{name: wrong})
                )
                with pytest.raises(agendaparse.UsageError):
                    given()


@pytest.mark.parametrize(("name", "value"), [("parts", 5), ("pages", [1, 2]), ("ocr", "no"), ("password", b"secret")])
def test_the_error_names_the_argument(name, value):
    with pytest.raises(agendaparse.UsageError, match=f"'{name}' of parse"):
        agendaparse.parse(PAPER, **{name: value})


@pytest.mark.extended
def test_one_path_is_not_taken_for_a_list_of_letters(tmp_path):
    assert run_batch("papers", tmp_path / "archive", engine=shared_engine()).empty == ("papers",)


def test_equivalent_types_are_accepted():
    numpy = pytest.importorskip("numpy")
    pack = agendaparse.parse(bytearray(PAPER), parts=iter(["agenda", "sections"]), ocr=0)
    assert agendaparse.parse(PAPER, parts="agenda").agenda == pack.agenda
    assert pack.chunks(numpy.int64(500)) == pack.chunks(500)


def test_a_length_may_be_a_float():
    pack = agendaparse.parse(PAPER)
    assert pack.chunks(25 / 2) == pack.chunks(12) != pack.chunks(math.inf) == pack.chunks(10_000)
    with pytest.raises(agendaparse.UsageError, match="positive"):
        pack.chunks(math.nan)
