"""Open files, uploads and bytes, and the names that they get. `tests/docs/test_web_service.py` has real uploads."""

import gzip
import io
import tempfile
import zipfile
from types import SimpleNamespace

import pytest

import agendaparse
from agendaparse.readers.source import open_source
from tests.matching.papers import agenda, report


@pytest.mark.parametrize(
    ("filename", "name"),
    [("Item 5.pdf", "Item 5.pdf"), ("C:\\Papers\\a.pdf", "a.pdf"), ("../a.pdf", "a.pdf"), (None, "")],
)
def test_an_upload_has_the_name_of_its_file_and_is_read_from_the_start(filename, name):
    with tempfile.SpooledTemporaryFile() as file:
        file.write(b"Minutes")
        source = open_source(SimpleNamespace(name="form field", filename=filename, file=file))
    assert (source.name, source.data) == (name, b"Minutes")


def test_a_member_of_a_zip_file_keeps_its_name():
    with zipfile.ZipFile(io.BytesIO(), "w") as archive:
        archive.writestr("June/minutes.txt", "Minutes")
        with archive.open("June/minutes.txt") as file:
            assert open_source(file).name == "minutes.txt"


def test_an_asynchronous_file_is_refused_with_a_remedy():
    async def read():
        return b"Minutes"

    with pytest.raises(agendaparse.UsageError, match=r"await file\.read"):
        agendaparse.parse(SimpleNamespace(read=read))


def test_names_link_bytes_to_their_items():
    files = [agenda("Pier", "Market").encode(), report("Fees", "the fees be raised").encode()]
    assert agendaparse.parse(files, name=["Agenda.md", "Item 3.md"]).reports[0].agenda_item == "3"
    with pytest.raises(agendaparse.UsageError, match="one name for each file"):
        agendaparse.parse(files, name="Agenda.md")


ITEMS = b"1. Apologies\n2. Minutes\n3. Harbour Plan\n"


def test_an_open_file_gives_the_same_result_twice(tmp_path):
    path = tmp_path / "agenda.txt"
    path.write_bytes(ITEMS)
    with path.open("rb") as file:
        assert [len(agendaparse.extract_agenda(file)) for _ in range(2)] == [3, 3]


@pytest.mark.parametrize(("position", "content"), [(0, ITEMS), (13, ITEMS[13:]), (len(ITEMS), ITEMS)])
def test_a_file_is_read_from_its_position_unless_that_is_its_end(position, content):
    file = io.BytesIO(ITEMS)
    file.seek(position)
    assert [open_source(file).content() for _ in range(2)] == [content, content]
    assert file.tell() == position


def test_a_stream_that_cannot_seek_is_read_once():
    assert open_source(SimpleNamespace(read=io.BytesIO(ITEMS).read)).content() == ITEMS
    assert open_source(SimpleNamespace(read=io.BytesIO(ITEMS).read, seekable=lambda: True)).content() == ITEMS
    pipe = SimpleNamespace(read=io.BytesIO(gzip.compress(ITEMS)).read)
    assert open_source(gzip.GzipFile(fileobj=pipe, mode="rb")).content() == ITEMS
