"""A folder of corrections that fits none of the papers has a warning."""

import warnings

import pytest

import agendaparse
from agendaparse.corrections import Corrections, load_corrections
from tests.cli.commands import run
from tests.corrections.changes import PAPER

OTHER = PAPER.replace(b"Elm", b"Ash")
UNUSED = "has only corrections for other papers"


@pytest.fixture
def saved(tmp_path):
    (tmp_path / "own.txt").write_bytes(PAPER)
    (tmp_path / "other.txt").write_bytes(OTHER)
    folder = tmp_path / "saved"
    folder.mkdir()
    corrections = Corrections(sha256=agendaparse.parse(PAPER).source.sha256, changes=())
    (folder / "own.json").write_text(corrections.model_dump_json())
    return folder


def test_parse_warns_of_a_folder_unless_it_fits_or_is_loaded(saved):
    with pytest.warns(agendaparse.AgendaParseWarning, match=UNUSED):
        agendaparse.parse(OTHER, corrections=saved)
    with warnings.catch_warnings(action="error"):
        agendaparse.parse(PAPER, corrections=saved)
        agendaparse.parse(OTHER, corrections=load_corrections(saved))


@pytest.mark.parametrize("command", ["parse", "check"])
@pytest.mark.parametrize(("names", "count"), [(["other.txt", "own.txt"], 0), (["other.txt"], 1)])
def test_a_command_warns_if_the_folder_fits_none_of_its_papers(saved, command, names, count):
    ran = run(command, *(str(saved.parent / name) for name in names), "--corrections", str(saved))
    assert ran.stderr.count(UNUSED) == count
