"""The view `decisions`: a count belongs only to the decision that the parser linked it to."""

import pyarrow.parquet as pq
import pytest

import agendaparse
from agendaparse import models as m
from agendaparse.archive.storage.folder import open_store, part_name
from agendaparse.archive.writing.writer import write_chunk
from tests.archive import small

PIER, LAMPS, AGREED = "that the pier be let for £1.2m", "that lamps be bought", "that the recommendations be agreed"


def decisions(folder, version, motions, resolutions, columns="text, ayes"):
    item = m.MinuteItem(
        title="Harbour",
        motions=tuple(
            m.Motion(kind="original", text=text, outcome="carried", vote=m.Vote(ayes=m.VoteSide(count=ayes)))
            for text, ayes in motions
        ),
        resolutions=tuple(m.Resolution(kind="resolved", text=text, motion_index=index) for text, index in resolutions),
    )
    return select(folder, version, item, columns)


def select(folder, version, item, columns):
    minutes = m.Minutes(council=small.ELMBURY, committee=small.CABINET, date=small.DAYS[0], items=(item,))
    pack = small.pack("a.pdf", small.CABINET, small.DAYS[1], earlier_minutes=(minutes,))
    store = open_store(folder, create=True)
    row = small.store_pack(store, pack, "/a.pdf") | {"version": version, "url": "https://elmbury.example/a.pdf"}
    write_chunk(store, "c1", [row])
    with agendaparse.open_archive(folder) as archive:
        return archive.sql(f"select {columns} from decisions").fetchall()


@pytest.mark.parametrize(
    ("version", "motions", "resolutions", "expected"),
    [
        ("0.4.0.6", [(None, 6)], [(PIER, 0), (LAMPS, None)], [(PIER, 6), (LAMPS, None)]),
        ("0.4.0.6", [(AGREED, 6)], [(PIER, 0), (LAMPS, 0)], [(PIER, 6), (LAMPS, 6)]),
        ("0.4.0.6", [(LAMPS, 6)], [(PIER, None)], [(PIER, None), (LAMPS, 6)]),
        # Without a link, the count is left out and the decision is still listed once.
        ("0.4.0.6", [(None, 6)], [(PIER, None)], [(PIER, None)]),
        ("0.4.0.6", [(PIER, 6)], [(PIER, None)], [(PIER, None)]),
        ("0.4.0.6", [], [(PIER, 3)], [(PIER, None)]),
        # Since 0.5 the parser has decided which motions are decisions of their own.
        ("0.5.0.9", [(AGREED, 6)], [(PIER, None)], [(PIER, None)]),
        # Earlier versions stored no links.
        ("0.3.0.5+ocr", [(AGREED, 6)], [(PIER, None)], [(PIER, 6)]),
        ("0.3.0.5", [(AGREED, 6)], [(PIER, None), (LAMPS, None)], [(PIER, None), (LAMPS, None)]),
        ("0.1.0", [(PIER, 6), (LAMPS, 4)], [(PIER, None)], [(PIER, None), (LAMPS, 4)]),
    ],
)
def test_counts(tmp_path, version, motions, resolutions, expected):
    assert decisions(tmp_path, version, motions, resolutions) == expected


def test_a_row_has_its_file_and_its_sums(tmp_path):
    assert decisions(tmp_path, "0.4.0.6", [], [(PIER, None), (LAMPS, None)], "file, url, pounds") == [
        ("a.pdf", "https://elmbury.example/a.pdf", [1_200_000]),
        ("a.pdf", "https://elmbury.example/a.pdf", []),
    ]


@pytest.mark.parametrize("version", ["0.5.0.9", None])
def test_each_basis_is_listed_once(tmp_path, version):
    moved = [("original", PIER), ("original", AGREED), ("procedural", "that the question be put")]
    item = m.MinuteItem(
        motions=tuple(
            m.Motion(kind=kind, text=text, outcome="carried", vote=m.Vote(ayes=m.VoteSide(count=ayes)))
            for ayes, (kind, text) in enumerate(moved, 4)
        ),
        resolutions=(
            m.Resolution(text=PIER, basis="motion", motion_index=0),
            m.Resolution(text="The report was noted.", kind="noted", basis="narrative"),
            m.Resolution(text=LAMPS),
        ),
    )
    assert select(tmp_path, version, item, "kind, basis, ayes, resolution is not null") == [
        ("resolved", "motion", 4, True),
        ("noted", "narrative", None, True),
        ("resolved", "cue", None, True),
        ("resolved", "procedural", 6, False),
    ]


def test_resolutions_that_were_stored_without_a_basis_have_a_cue(tmp_path):
    decisions(tmp_path, "0.4.0.6", [(LAMPS, 6)], [(PIER, None)])
    part = tmp_path / part_name("resolutions", "c1")
    pq.write_table(pq.read_table(part).drop_columns(["basis"]), part)
    with agendaparse.open_archive(tmp_path) as archive:
        assert archive.sql("select text from resolutions where basis = 'cue'").fetchall() == [(PIER,)]
        assert archive.sql("select text, basis from decisions").fetchall() == [(PIER, "cue"), (LAMPS, "motion")]
