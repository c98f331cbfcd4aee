"""The times in an archive's frames have a zone, and the frames can still be saved."""

import io

import pandas as pd
import pytest

import agendaparse
from agendaparse.archive.storage.folder import open_store
from agendaparse.archive.storage.manifest import new_chunk
from agendaparse.archive.writing.writer import write_chunk
from tests.archive.small import store_pack

pytestmark = pytest.mark.extended

RECORDED = pd.Timestamp("2030-06-04 19:30", tz="UTC")


def test_the_times_of_files_lose_their_zone_only_in_a_workbook(tmp_path):
    store = open_store(tmp_path, create=True)
    row = store_pack(store, agendaparse.parse_text("The pier is let."), "/pier.txt")
    write_chunk(store, new_chunk(), [row | {"recorded": RECORDED.to_pydatetime()}])
    files = agendaparse.open_archive(tmp_path).tables.files
    frame, workbook = files.to_frame(brief=False).head(1), io.BytesIO()
    frame.to_excel(workbook)
    assert pd.read_excel(workbook).recorded[0].tz_localize("UTC") == frame.recorded[0] == RECORDED
    pd.testing.assert_frame_equal(pd.DataFrame(frame), frame)
    assert type(files.to_frame("name")) is pd.DataFrame
