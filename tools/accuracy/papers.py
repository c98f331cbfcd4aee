"""The papers of the accuracy gate, each with its gold facts or with only its kind and date."""

import csv
import json
import tarfile
import tempfile
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

from fixtures.render.manifest import load, names
from fixtures.render.stored import stored
from tools.accuracy.common import cases_in
from tools.folders import FIXTURES, REAL_PAPERS, UNPACKED_ROUNDS

FIRST_SCORES = Path(__file__).with_name("first-readings.json")
GATE = FIXTURES / "gate"
QUICK_SUITE = "house-styles"  # the one that `make precommit` scores
INVENTED_SUITES = {
    QUICK_SUITE: FIXTURES / QUICK_SUITE,
    **{folder.relative_to(GATE).as_posix(): folder for folder in sorted(GATE.glob("*/*/"))},
}
INVENTED_ROUNDS = {8, 10}  # their papers are in fixtures/gate
# The suites in the folder of real papers, each with the patterns of its cases there.
EXTERNAL_SUITES = {
    **{name: [f"{name}/*"] for name in ("packs", "councils", "not-papers", "tables", "wider", "bodies", "rag")},
    "rag-forms": ["rag-forms/real-*"],
    "principal": ["principal/bristol/*"],
    "faults": ["faults/88-*", "faults-0.5/tables/133-*"],  # invented, but with wording from real papers
}
CASE_SUITES = (*(suite for suite in INVENTED_SUITES if suite.startswith("cases/")), "faults")
EXACT_SUITES = (*CASE_SUITES, "not-papers")
SECTION = {"minutes": "minutes", "agenda": "front_sheet"}


@dataclass(frozen=True)
class Paper:
    """A file and its expected facts.

    Attributes:
        name: "case/file", unique among all.
        suite: Its suite: "styles/minutes", "packs", "round 1" …
        path: The file.
        gold: Model-labelled facts by part of the result; of a `wide` paper its `kind` and `date`.
        wide: Whether only kind and date are known.
    """

    name: str
    suite: str
    path: Path
    gold: dict[str, object] = field(hash=False)
    wide: bool = False

    @property
    def is_exact(self) -> bool:
        """Whether it may lose no fact at all: a small case of one fault, or the reference pack."""
        return self.suite in EXACT_SUITES or self.name.startswith("sevenoaks-2019-12-10/")

    @property
    def body(self) -> str:
        """The council, which is the first word of its name."""
        return (
            self.name.partition("-")[0]
            if self.suite.startswith(("packs", "councils", "principal", "round"))
            else self.suite
        )


def papers() -> list[Paper]:
    """Return the invented papers, and then the real ones that are present."""
    found = [paper for suite, folder in INVENTED_SUITES.items() for paper in papers_in(folder, suite)]
    for suite, patterns in EXTERNAL_SUITES.items():
        for pattern in patterns:
            found.extend(papers_in(REAL_PAPERS, suite, pattern))
    for number in opened_rounds():
        folder = unpacked(number)
        found.extend(papers_in(folder / "cases", f"round {number}"))
        found.extend(_wide(folder / "wide", f"round {number}"))
    return found


def fixture_papers() -> list[Paper]:
    """The invented packs of this repository with their expected facts."""
    return [
        Paper(f"{pack.name}/{file}", "fixtures", stored(pack, file), json.loads(pack.expected(file).read_text("utf8")))
        for pack in map(load, names())
        for file in pack.files
    ]


def missing_suites() -> list[str]:
    """The suites that the folder of real papers lacks."""
    return [suite for suite in (*EXTERNAL_SUITES, "unseen") if not (REAL_PAPERS / suite).is_dir()]


def missing_papers_notice() -> str | None:
    """What a run says at its end if real papers were absent."""
    if not REAL_PAPERS.is_dir():
        return f"Only invented papers were used: there are no real papers in {REAL_PAPERS} (set AGENDAPARSE_PAPERS)."
    if missing := missing_suites():
        return f"Some real papers were absent: {REAL_PAPERS} lacks {', '.join(missing)}."
    return None


def opened_rounds() -> list[int]:
    """Rounds of real papers whose first score is recorded; none where their folder is absent."""
    if not (REAL_PAPERS / "unseen").is_dir():
        return []
    return sorted({int(number) for number in json.loads(FIRST_SCORES.read_text("utf8"))} - INVENTED_ROUNDS)


def unpacked(number: int) -> Path:
    """The folder of an opened round, unpacked once for all processes."""
    folder = UNPACKED_ROUNDS / str(number)
    if folder.is_dir():
        return folder
    UNPACKED_ROUNDS.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=UNPACKED_ROUNDS) as scratch:
        with tarfile.open(REAL_PAPERS / "unseen" / f"round-{number}.tar.xz") as archive:
            archive.extractall(scratch)
        try:
            Path(scratch, folder.name).rename(folder)
        except OSError:
            if not folder.is_dir():  # otherwise another process was quicker
                raise
    return folder


def papers_in(folder: Path, suite: str, pattern: str = "*") -> Iterator[Paper]:
    """The papers that the `cases.json` files in the matching subfolders list."""
    return (Paper(name, suite, path, gold) for name, path, gold in cases_in(folder, pattern))


def _wide(folder: Path, suite: str) -> Iterator[Paper]:
    with (folder / "facts.tsv").open(encoding="utf8") as facts:
        for row in csv.DictReader(facts, delimiter="\t"):
            gold: dict[str, object] = {"kind": SECTION[row["kind"]], "date": row["date"]}
            yield Paper(row["file"], suite, folder / row["file"], gold, wide=True)
