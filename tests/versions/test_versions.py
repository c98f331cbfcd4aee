"""Data from older versions always opens. Data from later versions is either read correctly or refused clearly.

Version 0.1.0 wrote `pack-1.0.json` and `format-1.tar.xz` from invented records. They are never regenerated.
"""

import json
from pathlib import Path
from typing import Any

import pyarrow as pa
import pyarrow.parquet as pq
import pytest
from pydantic import ValidationError

import agendaparse
from agendaparse import SourceError
from agendaparse.archive.storage import migrations
from agendaparse.archive.storage.folder import open_store
from agendaparse.archive.storage.manifest import read_manifest
from agendaparse.archive.storage.recovery import write_record
from agendaparse.models import AgendaPack
from agendaparse.tabular.definitions.columns import SCHEMA_VERSION
from agendaparse.tabular.definitions.schema import TABLES
from tests.archive import small
from tests.models import example
from tests.versions.saved_work import unpack

HERE = Path(__file__).parent
FIRST_PACK = (HERE / "pack-1.0.json").read_text("utf-8")


def contains(now: Any, before: Any) -> bool:
    """Whether everything in the old value is in the new one, whatever was added."""
    if isinstance(before, dict) and isinstance(now, dict):
        return all(name in now and contains(now[name], value) for name, value in before.items())
    if isinstance(before, list) and isinstance(now, list):
        return len(now) == len(before) and all(map(contains, now, before, strict=False))
    return bool(now == before)


@pytest.fixture
def first(tmp_path: Path) -> Path:
    """An archive of format 1."""
    return unpack(HERE / "format-1.tar.xz", tmp_path / "archive")


@pytest.mark.extended
def test_a_paper_can_be_removed_from_the_first_format(first: Path) -> None:
    with agendaparse.open_archive(first) as archive:
        removed, *others = sorted(archive.tables.json_names)
    agendaparse.remove_papers(first, removed)
    with agendaparse.open_archive(first) as archive:
        assert sorted(archive.tables.json_names) == others
    assert not any(removed in str(pq.ParquetFile(path).read().to_pylist()) for path in first.rglob("*.parquet"))


def test_the_first_json_opens_with_all_its_values() -> None:
    before = json.loads(FIRST_PACK)
    now = AgendaPack.from_json(FIRST_PACK).model_dump(mode="json")
    assert before.pop("schema_version") == "1.0"
    assert contains(now, before)


def test_old_json_that_is_saved_again_keeps_its_version() -> None:
    again = AgendaPack.from_json(AgendaPack.from_json(FIRST_PACK).to_json())
    assert again.schema_version == "1.0"
    assert "decisions in narrative" in str(agendaparse.check(again))


def test_json_of_a_later_version_is_read_without_what_it_added() -> None:
    data = example.pack().model_dump(mode="json")
    later = json.loads(json.dumps(data))
    later["schema_version"] = "1.99"
    later["weather"] = later["agenda"][0]["weather"] = {"rain": True}
    later["diagnostics"][0] |= {"code": "hat-too-large", "severity": "warning"}
    read = AgendaPack.from_json(json.dumps(later))
    assert read == AgendaPack.model_validate(later)
    assert read.agenda == example.pack().agenda
    assert "later version" in read.diagnostics[0].explain()
    with pytest.raises(ValidationError, match="schema_version"):
        AgendaPack.model_validate(data | {"schema_version": "2.0"})


def test_the_first_archive_opens_with_every_current_column(first: Path) -> None:
    with agendaparse.open_archive(first) as archive:
        assert {pack.source.name for pack in archive.packs()} == {"pack.pdf", "elmbury-06.pdf"}
        for name, table in TABLES.items():
            answer = archive.sql(f"select * from {name}")
            assert tuple(answer.columns) == table.names == tuple(archive.tables[name].to_arrow().column_names)
            assert len(answer.fetchall()) == len(archive.tables[name])
        assert len(archive.tables.rag_rows) == 5


def test_columns_of_the_first_archive_that_were_renamed_are_found(first: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def step(table: pa.Table) -> pa.Table:
        return table.drop_columns(["title"]).rename_columns({"ref": "title"})

    monkeypatch.setitem(migrations.STEPS, 1, {"rag_rows": step})
    with agendaparse.open_archive(first) as archive:
        assert archive.sql("select title, ref from rag_rows order by 1").fetchall()[-1] == ("P 3", None)


def test_an_archive_takes_the_new_format_with_its_first_new_chunk(first: Path) -> None:
    store = open_store(first)
    assert json.loads(store.read("archive.json"))["schema_version"] == 1  # reading changes nothing
    small.add(store, "c2", small.packs()[1:2])
    assert json.loads(store.read("archive.json"))["schema_version"] == SCHEMA_VERSION
    with agendaparse.open_archive(first) as archive:
        assert len(list(archive.packs())) == 3


@pytest.mark.extended
def test_a_later_format_is_refused_by_every_entry_point(tmp_path: Path) -> None:
    small.write(tmp_path)
    archive = agendaparse.open_archive(tmp_path)
    (manifest,) = tmp_path.glob("manifests/c3.json")
    manifest.write_text(json.dumps(json.loads(manifest.read_text()) | {"schema_version": SCHEMA_VERSION + 1}))
    for entry_point in (archive.refresh, lambda: agendaparse.open_archive(tmp_path)):
        with pytest.raises(SourceError, match="later version"):
            entry_point()


@pytest.mark.extended
def test_unknown_columns_and_tables_are_ignored_and_kept(tmp_path: Path) -> None:
    store = open_store(tmp_path, create=True)
    small.add(store, "c1", small.packs()[:3], failed=True)
    part = tmp_path / "tables/rag_rows/c1.parquet"
    table = pq.read_table(part)
    pq.write_table(table.append_column("weather", pa.array(["rain"] * len(table))), part)
    (tmp_path / "tables/clouds").mkdir()
    pq.write_table(table.select(["id", "pack"]), tmp_path / "tables/clouds/c1.parquet")
    manifest = tmp_path / "manifests/c1.json"
    about = json.loads(manifest.read_text())
    manifest.write_text(json.dumps(about | {"tables": about["tables"] | {"clouds": len(table)}, "weather": "rain"}))
    write_record(store, read_manifest(store, "c1"))
    with agendaparse.open_archive(tmp_path) as archive:
        before = archive.tables.rag_rows.to_arrow()
        assert "weather" not in archive.sql("select * from rag_rows").columns
        assert "weather" not in before.column_names
    again = small.packs()[0]  # parsed again by this version, beside the later version's rows
    (row,) = [row for row in archive.tables.files.rows() if row["pack"] == again.source.sha256]
    small.write_chunk(store, "c4", [row], replaces=["c1"])
    kept = pq.read_table(tmp_path / "tables/rag_rows/c4.parquet")
    assert sorted(kept["weather"].to_pylist(), key=str) == [None, None, "rain", "rain", "rain", "rain"]
    assert pq.read_table(tmp_path / "tables/clouds/c4.parquet").num_rows == 4


def test_json_versions_are_ordered_by_number_and_not_as_text() -> None:
    data = example.pack().model_dump(mode="json")
    assert AgendaPack.model_validate(data | {"schema_version": "1.9"}).schema_version == "1.9"
    assert "decisions in narrative" not in str(
        agendaparse.check(AgendaPack.model_validate(data | {"schema_version": "1.10"}))
    )
