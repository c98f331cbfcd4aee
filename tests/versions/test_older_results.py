"""What an older result lacks is said once: on opening, and in `check`."""

import warnings
from pathlib import Path

import pytest

import agendaparse
from agendaparse import AgendaPack, AgendaParseWarning
from agendaparse.models.older_results import notice_of, release_lacks
from tests.models import example
from tests.versions.archives import STORED
from tests.versions.saved_work import unpack

pytestmark = pytest.mark.filterwarnings("error::agendaparse.AgendaParseWarning")

FIRST_PACK = Path(__file__).parent / "pack-1.0.json"


def test_the_notice_counts_the_older_results_and_names_only_what_they_lack():
    notice = notice_of(map(release_lacks, ["0.14.0.3+ocr", "0.18.0.1", "0.21.0.1", "1.2.0.1", None]))
    assert "stored: 2." in notice
    assert "applications" in notice
    assert "deferred" not in notice
    assert notice_of([release_lacks("0.20.0.1")]) is None


def test_old_json_warns_when_it_is_loaded_and_is_noted_by_check():
    with pytest.warns(AgendaParseWarning, match="applications that agendas list") as raised:
        pack = AgendaPack.from_json(FIRST_PACK.read_bytes())
    assert [warning.filename for warning in raised] == [__file__]
    assert "warning_codes" in pack.to_frame("resolutions", brief=True)
    assert str(raised[0].message) in agendaparse.check(FIRST_PACK).notes
    assert AgendaPack.from_json(example.pack().to_json()) == example.pack()


@pytest.mark.extended
def test_an_old_archive_warns_once_and_is_noted_by_check(tmp_path):
    folder = unpack(STORED / "442f816e.tar.xz", tmp_path) / "archive"
    with warnings.catch_warnings(record=True) as raised:
        warnings.simplefilter("always", AgendaParseWarning)
        with agendaparse.open_archive(folder) as archive:
            assert "warning_codes" in archive.tables.decisions.to_frame()
            archive.sql("from agenda_applications")
            archive.export(tmp_path / "tables")
            list(archive.packs())
    [warning] = [warning for warning in raised if warning.category is AgendaParseWarning]
    assert warning.filename == __file__
    assert "agendaparse batch" in str(warning.message)
    assert str(warning.message) in agendaparse.check(folder).notes
