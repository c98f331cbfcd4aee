"""Inputs as other systems save them: the encodings of Windows, its download marks, and linked folders."""

import json
import os

import pytest

import agendaparse
from agendaparse.archive.inputs.sources import decode_list, find, listed_sources
from agendaparse.corrections import load_corrections
from tests.corrections.changes import PAPER
from tests.support.systems import needs_any_file_name, symlink

ENCODINGS = ["utf-8", "utf-8-sig", "utf-16", "cp1252"]


@pytest.mark.parametrize("encoding", ENCODINGS)
def test_a_list_of_files_is_decoded(encoding):
    assert listed_sources(decode_list("Môn.pdf\r\nb.pdf\r\n".encode(encoding))) == ["Môn.pdf", "b.pdf"]


@pytest.mark.parametrize("encoding", ENCODINGS)
def test_a_profile_is_decoded(tmp_path, encoding):
    file = tmp_path / "saved"
    file.write_bytes('council = "Môn"\r\n'.encode(encoding))
    assert agendaparse.Profile.load(file).council == "Môn"


@pytest.mark.parametrize("encoding", ENCODINGS)
def test_corrections_are_decoded(tmp_path, encoding):
    file = tmp_path / "saved"
    file.write_text(json.dumps({"sha256": "0" * 64, "name": "Môn", "changes": []}, ensure_ascii=False), encoding)
    assert load_corrections(file)["0" * 64].name == "Môn"


def test_a_correction_may_quote_garbled_text(tmp_path):
    file = tmp_path / "saved"
    file.write_text(json.dumps({"sha256": "0" * 64, "name": "Â£250", "changes": []}, ensure_ascii=False), "utf-8")
    assert load_corrections(file)["0" * 64].name == "Â£250"


@needs_any_file_name
def test_a_listed_name_that_is_not_utf8_still_finds_its_file(tmp_path):
    paper = tmp_path / os.fsdecode(b"M\xf4n.txt")
    paper.touch()
    assert decode_list(bytes(paper)) == [str(paper)]


def test_each_linked_folder_is_read_once_and_download_marks_are_not(tmp_path):
    for name in ("papers/new/a.txt", "papers/new/a.txt:Zone.Identifier", "store/b.txt", "unrelated/c.txt"):
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_bytes(PAPER)
    links = {"papers/latest": "papers/new", "papers/old": "store", "papers/older": "store", "papers/up": "."}
    for link, target in (links | {"store/back": "papers", "store/self": "store"}).items():
        symlink(tmp_path / link, tmp_path / target)
    expected = [f"{tmp_path}/papers/new/a.txt", f"{tmp_path}/papers/old/b.txt"]
    assert [one.source for one in find([f"{tmp_path}/papers"])] == expected
    assert [one.source for one in agendaparse.check(tmp_path / "papers").papers] == expected
