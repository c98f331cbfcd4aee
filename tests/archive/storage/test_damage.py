"""An empty or damaged file of an archive is named in an error with a remedy."""

import pickle
import re
import shutil

import pytest

from agendaparse import SourceError, open_archive
from agendaparse.batch.removal import unfinished_removals
from tests.archive import small

DAMAGE = {"empty": lambda _: b"", "cut short": lambda data: data[: len(data) // 2], "other JSON": lambda _: b"{}"}
USES = {
    "descriptor": ("archive.json", repr),
    "manifest": ("manifests/*", repr),
    "rows": ("tables/minutes/*", lambda archive: archive.tables.minutes.rows()),
    "count": ("tables/minutes/*", lambda archive: len(archive.tables.minutes.where(number="12"))),
    "batches": ("tables/minutes/*", lambda archive: list(archive.tables.minutes.batches())),
    "sql": ("tables/minutes/*", lambda archive: archive.sql("from minutes").fetchall()),
    "view": ("tables/resolutions/*", lambda archive: archive.sql("from decisions").fetchall()),
    "search": ("tables/paragraphs/*", lambda archive: archive.search("tender")),
    "result": ("packs/*/*", lambda archive: list(archive.packs())),
}


@pytest.fixture(scope="module")
def intact(tmp_path_factory):
    return small.write(tmp_path_factory.mktemp("intact")).local


@pytest.fixture
def folder(intact, tmp_path):
    return shutil.copytree(intact, tmp_path / "archive")


@pytest.mark.parametrize("damage", DAMAGE)
@pytest.mark.parametrize("case", USES)
def test_the_error_names_the_file_and_a_remedy(folder, case, damage):
    pattern, use = USES[case]
    for path in folder.glob(pattern):
        path.write_bytes(DAMAGE[damage](path.read_bytes()))
    message = f"'{pattern.partition('*')[0]}.* is empty or damaged"
    with pytest.raises(SourceError, match=message) as raised, open_archive(folder) as archive:
        use(archive)
    assert "restore that file" in pickle.loads(pickle.dumps(raised.value)).remedy  # as from a batch's worker


def test_the_remedy_for_the_descriptor_repairs_it(folder):
    (folder / "archive.json").write_bytes(b"")
    with pytest.raises(SourceError) as raised:
        open_archive(folder)
    (folder / "archive.json").write_text(re.search("{.*}", raised.value.remedy)[0])
    assert len(open_archive(folder).tables.minutes) > 0


def test_an_empty_list_of_removals_is_reported(folder):
    (folder / "removing.json").touch()
    with pytest.raises(SourceError, match="is empty or damaged"):
        unfinished_removals(open_archive(folder).store)
