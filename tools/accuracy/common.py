"""What the scorers share: reading labels, comparing quotations and building archives."""

import argparse
import hashlib
import json
import re
import unicodedata
from pathlib import Path

import agendaparse


def command_line(description):
    """An argument parser with the option that every scorer has."""
    parser = argparse.ArgumentParser(description=description, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--show", action="store_true", help="list every error")
    return parser


def read_labels(path):
    """The records of a JSON Lines file."""
    return [json.loads(line) for line in path.read_text("utf8").splitlines()]


def cases_in(suite, pattern="*"):
    """Yield the name, path and gold facts of each file that the `cases.json` files of a suite list."""
    for listing in sorted(suite.glob(f"{pattern}/cases.json")):
        for name, gold_files in json.loads(listing.read_text("utf8")).items():
            gold = {}
            for file in [gold_files] if isinstance(gold_files, str) else gold_files:
                gold |= json.loads((listing.parent / file).read_text("utf8"))
            yield f"{listing.parent.name}/{name}", listing.parent / name, gold


def letters(text):
    """A text without case, spaces and punctuation: "£1,200 be paid." gives "1200bepaid"."""
    return re.sub("[^a-z0-9]", "", unicodedata.normalize("NFKC", text or "").lower())


def share(part, total):
    return part / total if total else 0.0


def sha256_of(path):
    return hashlib.sha256(path.read_bytes()).hexdigest()


def archive_of(papers, cache, workers=1):
    """Parse files or folders into an archive, and open it.

    Its name in `cache` is a hash that covers the package's code, so a changed parser is always run again.
    """
    from agendaparse.batch import run_batch  # needs the archive extra

    package = sorted(Path(agendaparse.__file__).parent.rglob("*"))
    code = [file.read_bytes() for file in package if file.is_file() and file.suffix != ".pyc"]
    folder = cache / hashlib.sha256(b"".join([*code, *map(bytes, papers)])).hexdigest()[:12]
    run_batch(papers, folder, workers=workers, ocr=False, progress=False)
    return agendaparse.open_archive(folder)
