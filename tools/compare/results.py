"""Parse and convert papers in child processes, and keep the results.

A result is stored under the hashes of the package's source and of the paper, so a change to either parses it again.
"""

import gzip
import hashlib
import json
import os
from contextlib import closing
from pathlib import Path
from typing import Any

from agendaparse.batch.jobs import FileLimits
from agendaparse.batch.supervisor import Supervisor
from tools.accuracy.common import sha256_of
from tools.compare.worker import parse_to_json
from tools.converters import pdf_as_markdown, pdf_as_text

CONVERTERS = {"text": (pdf_as_text, ".txt"), "markdown": (pdf_as_markdown, ".md")}
SOURCE_SUFFIXES = (".py", ".json", ".toml", ".txt")


class Parser:
    """One version of the package."""

    def __init__(self, source: Path, cache: Path, limits: FileLimits, *, ocr: bool = False) -> None:
        self._source = source
        self._limits = limits
        self._ocr = ocr
        self._folder = cache / (_source_digest(source) + ("-ocr" if ocr else ""))
        self._supervisor = Supervisor()

    def result(self, paper: Path) -> dict[str, Any] | str:
        """The paper's JSON, or the reason why there is none. A failure is not stored, as it may not happen again."""
        try:
            stored = self._folder / f"{sha256_of(paper)[:20]}-{paper.name[-60:]}.gz"
            if not stored.exists():
                text = self._supervisor.call(parse_to_json, self._source, paper, self._ocr, budget=self._limits)
                _store(stored, gzip.compress(text.encode(), compresslevel=1))
        except Exception as error:  # one file never stops the comparison
            return reason_for(error)
        return json.loads(gzip.decompress(stored.read_bytes()))

    def close(self) -> None:
        self._supervisor.close()


def convert(
    pdfs: dict[str, Path], form: str, cache: Path, limits: FileLimits
) -> tuple[dict[str, Path], dict[str, str]]:
    """Convert PDFs to "text" or "markdown". Return the new files and the reasons for failures, both by name."""
    converter, suffix = CONVERTERS[form]
    files, failures = {}, {}
    with closing(Supervisor()) as supervisor:
        for name, pdf in pdfs.items():
            try:
                stored = cache / form / (sha256_of(pdf)[:20] + suffix)
                if not stored.exists():
                    text = supervisor.call(converter, pdf.read_bytes(), budget=limits)
                    _store(stored, text.encode("utf8", "replace"))
                files[f"{name} as {form} ({stored})"] = stored
            except Exception as error:  # each converter has its own errors
                failures[f"{name} as {form}"] = reason_for(error)
    return files, failures


def reason_for(error: Exception) -> str:
    return " ".join(getattr(error, "message", str(error)).split())


def _source_digest(source: Path) -> str:
    digest = hashlib.sha256()
    for path in sorted((source / "agendaparse").rglob("*")):
        if path.suffix in SOURCE_SUFFIXES:
            digest.update(path.read_bytes())
    return digest.hexdigest()[:12]


def _store(path: Path, content: bytes) -> None:
    """Write a file whole or not at all, so that an interrupted run leaves a usable cache."""
    path.parent.mkdir(parents=True, exist_ok=True)
    partial = path.with_name(f"{path.name}.{os.getpid()}")
    partial.write_bytes(content)
    partial.replace(path)
