import os
import stat

import pytest

from agendaparse import MissingFileError, SourceError
from agendaparse.exporters.output_files.writing import writing_output
from agendaparse.utils.atomic import atomic_write, write_bytes


def test_a_failed_write_leaves_the_old_file_and_nothing_else(tmp_path):
    target = tmp_path / "new" / "file"
    write_bytes(target, b"old")
    with pytest.raises(SourceError), atomic_write(target) as temporary:  # noqa: PT012
        temporary.write_bytes(b"half")
        raise OSError("the disk failed")
    assert [path.read_bytes() for path in target.parent.iterdir()] == [b"old"]


@pytest.mark.parametrize("name", ["file", os.devnull])
def test_a_missing_input_is_not_blamed_on_the_output(tmp_path, name):
    with pytest.raises(MissingFileError, match="input"), writing_output(tmp_path / name):
        raise MissingFileError("The input does not exist.")


@pytest.mark.skipif(os.name != "posix", reason="file modes")
def test_only_a_private_file_has_other_permissions_than_usual(tmp_path):
    (tmp_path / "usual").touch()
    write_bytes(tmp_path / "public", b"")
    write_bytes(tmp_path / "private", b"", private=True)
    modes = {path.name: stat.S_IMODE(path.stat().st_mode) for path in tmp_path.iterdir()}
    assert (modes["public"], modes["private"]) == (modes["usual"], 0o600)


def test_a_flushed_file_is_on_disk_before_it_gets_its_name(tmp_path, monkeypatch):
    target, synced = tmp_path / "file", []
    monkeypatch.setattr(os, "fsync", lambda handle: synced.append((os.fstat(handle).st_size, target.exists())))
    write_bytes(target, b"four", flush=True)
    assert synced == [(4, False)]
