"""A snapshot opens each table once, since that reads every footer, and all the rows of an older archive."""

import pickle

from tests.archive.papers import archive_of, minutes


def test_filters_share_the_open_table_and_a_pickle_leaves_it_out(tmp_path):
    tables = archive_of(tmp_path, {"a.md": minutes(("Pier", "RESOLVED that the pier be let."))}).tables
    unread = pickle.dumps(tables)
    assert tables.minutes.where(title="Pier").dataset is tables.minutes.where(title="Lido").dataset
    assert len(tables.resolutions.to_frame()) == 1
    assert pickle.dumps(tables) == unread
