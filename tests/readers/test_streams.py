"""Open files, uploads and bytes, and the names that they get. `tests/docs/test_web_service.py` has real uploads."""

import io
import tempfile
import zipfile
from types import SimpleNamespace

import pytest

import agendaparse
from agendaparse.readers import open_source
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
