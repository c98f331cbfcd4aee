"""Have releases write a small archive of invented papers, in `released-archives/COMMIT.tar.xz`.

    python -m tests.versions.archives COMMIT[=SOURCE_TREE] ...

Each also records what it reads from its own archive. What is stored is never rewritten.
"""

import json
import os
import shutil
import subprocess
import sys
import tarfile
import tempfile
from pathlib import Path

import agendaparse

STORED = Path(__file__).with_name("released-archives")
PAPERS = (
    "packs/brackenshire-scrutiny/pack.pdf",
    "packs/eastvale-minutes/minutes.pdf",
    "gate/styles/rag-forms/md-governance/paper.txt",
)
QUERIES = (
    "select number, title from agenda_items order by all",
    "select name, status from attendance order by all",
    "select text from recommendations order by all",
    "select text from resolutions order by all",
    "select ref, title, status, page from rag_rows order by all",
)


def contents(archive):
    """The columns of each table and view in their order, its number of rows, and the answers to some queries."""
    tables = [name for (name,) in archive.sql("select distinct table_name from information_schema.tables").fetchall()]
    return {
        "columns": {name: archive.sql(f'select * from "{name}" limit 0').columns for name in tables},
        "rows": {name: archive.sql(f'select count(*) from "{name}"').fetchall()[0][0] for name in tables},
        "answers": {query: list(map(list, archive.sql(query).fetchall())) for query in QUERIES},
    }


def record_contents(folder):
    """This runs with the release's source on the path."""
    with agendaparse.open_archive(Path(folder, "archive")) as archive:
        Path(folder, "contents.json").write_text(json.dumps(contents(archive), indent=1, sort_keys=True), "utf8")


def save_release(target, source, papers):
    environment = os.environ | {"PYTHONPATH": str(source)}
    with tempfile.TemporaryDirectory() as folder:
        copies = [shutil.copy(paper, folder) for paper in papers]  # an archive stores the paths of its papers
        batch = ["-m", "agendaparse", "batch", *copies, "--out", f"{folder}/archive", "--workers", "1"]
        record = ["-c", f"from tests.versions.archives import record_contents; record_contents({folder!r})"]
        for arguments in (batch, record):
            subprocess.run([sys.executable, *arguments], env=environment, check=True)
        with tarfile.open(target, "x:xz") as packed:
            for name in ("archive", "contents.json"):
                packed.add(Path(folder, name), name)


def main():
    from tests.conftest import FIXTURES  # these need today's source
    from tools.benchmark.bench import source_of

    if len(sys.argv) < 2 or sys.argv[1].startswith("-"):
        sys.exit(__doc__)
    for commit, _, tree in (argument.partition("=") for argument in sys.argv[1:]):
        save_release(STORED / f"{commit}.tar.xz", source_of(tree or commit), [FIXTURES / paper for paper in PAPERS])


if __name__ == "__main__":
    main()
