"""Warn if the corrections that the user gave are for none of the papers."""

import os
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path

from agendaparse.corrections.saved import Corrections, load_corrections
from agendaparse.models import AgendaPack, Diagnostic, Source
from agendaparse.pipeline.checks.quality import reassessed
from agendaparse.utils.advice import warn_caller
from agendaparse.utils.paths import expand_home

_REASON = "Corrections apply only to a file with identical content."


class GivenCorrections:
    """The corrections for a command that parses its papers one at a time. A folder need not have some for each.

    Attributes:
        argument: What to give `parse`. That warns about a path whenever it fits no file, so a folder is loaded.
    """

    def __init__(self, place: Path) -> None:
        """Load a folder, or note a file."""
        self._place = place
        self._papers: set[str] = set()
        self.argument = load_corrections(place) if Path(expand_home(place)).is_dir() else place

    def note_paper(self, pack: AgendaPack) -> None:
        """Note that a paper has been parsed."""
        self._papers.update(_hashes_of(pack.source))

    def warn_if_unused(self) -> None:
        """Warn if a folder has corrections for none of the papers."""
        if isinstance(self.argument, Mapping) and self._papers:
            warn_unless_used(self._place, self.argument, self._papers)


def with_unused_noted(pack: AgendaPack, given: str | os.PathLike[str]) -> AgendaPack:
    """Warn if a file or folder of corrections is for none of the files of a pack.

    Only a file also gives a diagnostic, because one folder may serve many calls.
    """
    by_hash = load_corrections(given)
    if Path(expand_home(given)).is_dir():
        warn_unless_used(given, by_hash, _hashes_of(pack.source))
        return pack
    if not by_hash.keys().isdisjoint(_hashes_of(pack.source)):
        return pack
    names = _names(by_hash)
    paper = repr(pack.source.name) if pack.source.name else "this paper"
    warn_caller(f"No corrections are applied to {paper}: {os.fspath(given)!r} is for another paper, {names}. {_REASON}")
    unplaced = Diagnostic(code="correction-unplaced", message=f"The corrections are for another paper: {names}.")
    return reassessed(pack.model_copy(update={"diagnostics": (*pack.diagnostics, unplaced)}))


def warn_unless_used(given: str | os.PathLike[str], by_hash: Mapping[str, Corrections], papers: Iterable[str]) -> None:
    """Warn if corrections fit none of some hashes. No paper is named, so that Python warns only once in a loop."""
    if by_hash.keys().isdisjoint(papers):
        finding = f"has only corrections for other papers. {_REASON}" if by_hash else "has no files of corrections."
        warn_caller(f"No corrections are applied: {os.fspath(given)!r} {finding}")


def _hashes_of(source: Source) -> Iterator[str]:
    """The hashes of a pack and its files. One of them may be an e-mail, which has files of its own."""
    yield source.sha256
    for file in source.files:
        yield from _hashes_of(file)


def _names(by_hash: Mapping[str, Corrections]) -> str:
    return ", ".join(repr(corrections.name or corrections.sha256[:12]) for corrections in by_hash.values())
