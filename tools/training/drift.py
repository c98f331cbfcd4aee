"""Detect that the code no longer computes the features that the stored weights were fitted to.

`features.json` has the total of each feature over the sketches and one invented pack. `make train ARGS=--write` records
it. To keep the stored weights because a refit is no better, run `python -m tools.training.drift kinds` (or `headings`).
"""

import argparse
import json
from collections import defaultdict
from collections.abc import Iterator, Mapping
from functools import cache
from math import isclose
from pathlib import Path
from typing import Any

from agendaparse.document import Block, PageLayout
from agendaparse.extractors.minutes.headings.features import add_word_features, context_features
from agendaparse.pipeline.layout import lay_out_pack
from agendaparse.readers import read
from agendaparse.split.pages.features import features
from tools.folders import FIXTURES
from tools.training import heading_examples, labelled

RECORDED = Path(__file__).with_name("features.json")
PACK = FIXTURES / "packs" / "marlbeck-committee"  # the sketches have no positions, sizes or later pages
LABELS = (  # of each specificity and field, because the sketches have few
    "Action", "Ref", "Description", "Item", "Name", "Status", "Ward", "Location", "Site address", "Wards affected",
    "Subject", "Report to", "Author", "Contact officer", "Key decision", "Purpose", "Applicant", "Recommendation",
)  # fmt: skip
TOLERANCE = 0.002  # the share by which a total may change


@cache
def _pack() -> tuple[list[PageLayout], Any]:
    """The pages of the invented pack, and its expected facts."""
    pages = lay_out_pack(read(PACK / "pack.pdf", ocr=False)).pages
    return pages, json.loads((PACK / "expected.json").read_text("utf8"))


def _papers_in_pack() -> Iterator[tuple[str, list[PageLayout]]]:
    pages, expected = _pack()
    for section in expected["sections"]:
        yield section["kind"], pages[section["first_page"] - 1 : section["last_page"]]


def _kind_features() -> Iterator[Mapping[str, float]]:
    for paper in labelled.sketches():
        yield features(paper.pages, first=paper.first, title=paper.title)
    for _, pages in _papers_in_pack():
        yield features(pages, first=False)
    for label in LABELS:
        for line in (label, f"{label}: Quay", f"2.1 {label}"):
            yield features([PageLayout(1, 595, 842, [Block("paragraph", line)])], first=False)


def _heading_features() -> Iterator[Mapping[str, float]]:
    """The features of both passes. Fixed values stand in for those that come from the weights themselves."""
    papers = (pages for kind, pages in _papers_in_pack() if kind == "minutes")
    minutes = [[item for page in pages for item in page.items] for pages in papers]
    in_pack = heading_examples.examples_of(PACK.name, "fixture", minutes, _pack()[1]["minutes"])
    for example in (*heading_examples.written_sketches(), *in_pack):
        candidates = example.candidates
        add_word_features(candidates, {key: len(key) / 10 for candidate in candidates for key in candidate.words})
        yield from (candidate.features for candidate in candidates)
        yield from context_features(candidates, [0.9 if label else 0.1 for label in example.labels]).values()


MODELS = {"kinds": _kind_features, "headings": _heading_features}


def totals(model: str) -> dict[str, float]:
    """The sum of each feature of a model, as the code computes it now."""
    sums: dict[str, float] = defaultdict(float)
    for row in MODELS[model]():
        for name, value in row.items():
            sums[name] += value
    return {name: round(total, 3) for name, total in sums.items()}


def drifted(model: str) -> dict[str, tuple[float, float]]:
    """The recorded and the present total of each feature that has changed."""
    recorded, present = json.loads(RECORDED.read_text("utf8"))[model], totals(model)
    pairs = {name: (recorded.get(name, 0.0), present.get(name, 0.0)) for name in sorted({*recorded, *present})}
    return {name: pair for name, pair in pairs.items() if not isclose(*pair, rel_tol=TOLERANCE)}


def record(model: str) -> None:
    """Record the present totals as those that the stored weights of a model suit."""
    recorded = json.loads(RECORDED.read_text("utf8")) | {model: totals(model)}
    RECORDED.write_text(json.dumps(recorded, indent=1, sort_keys=True) + "\n", "utf8")


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("model", choices=MODELS)
    record(parser.parse_args().model)
