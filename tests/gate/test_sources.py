"""`sources.tsv` lists each paper of the gate that is not in the repository."""

import csv
import hashlib
import re

import pytest

from tools.accuracy.floors import read_floors
from tools.accuracy.papers import INVENTED_SUITES, papers
from tools.folders import ROOT

SOURCE_LIST = ROOT / "tools/accuracy/sources.tsv"
SOURCES = list(csv.DictReader(SOURCE_LIST.read_text("utf8").splitlines(), delimiter="\t"))


def test_the_list_matches_the_floors():
    external = read_floors().keys() - INVENTED_SUITES.keys()
    with_floor = [(suite, name) for suite in external for name in read_floors()[suite]["papers"]]
    listed = [(row["suite"], row["paper"]) for row in SOURCES if row["gold"] == "facts"]
    assert sorted(listed) == sorted(with_floor)


def test_each_paper_has_a_hash_and_a_source_or_a_note():
    for row in SOURCES:
        assert re.fullmatch(r"[0-9a-f]{64}", row["sha256"]), row["paper"]
        assert row["repository"] or row["note"], row["paper"]


@pytest.mark.real_papers
def test_the_papers_that_are_present_have_their_listed_hash():
    listed = {row["paper"]: row["sha256"] for row in SOURCES}
    for paper in papers():
        if paper.suite not in INVENTED_SUITES:
            assert hashlib.sha256(paper.path.read_bytes()).hexdigest() == listed.get(paper.name), paper.name
