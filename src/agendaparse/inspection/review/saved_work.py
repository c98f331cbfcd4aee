"""The corrections that a review page starts from."""

import os
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path

from agendaparse.corrections import Change, Comparison, Corrections, compare_all, load_corrections
from agendaparse.corrections.conflicts import describe_conflict, without_conflicts
from agendaparse.corrections.find import Json
from agendaparse.corrections.unused import warn_unless_used
from agendaparse.errors import UsageError
from agendaparse.models import AgendaPack
from agendaparse.utils.advice import warn_caller
from agendaparse.utils.paths import expand_home


def saved_work(pack: AgendaPack, given: str | os.PathLike[str] | Mapping[str, Corrections] | None) -> dict[str, object]:
    """Sort saved corrections into those that still change something, at their current paths, and the rest.

    One that another overrules is left out with a warning, so that the page's next file ends the conflict.
    """
    saved = None if given is None else _corrections_for(pack, given)
    if saved is None:
        return {"changes": [], "settled": [], "follows": []}
    changes: list[dict[str, object]] = []
    settled = []
    for comparison in _with_kept(pack.model_dump(mode="json"), saved.changes):
        if comparison.applies:
            changes += _page_changes(comparison)
        elif comparison.state == "overruled":
            warn_caller(f"{comparison.change.path} {describe_conflict(comparison)}. Check it on the page.")
        else:
            settled.append(comparison.change.model_dump(mode="json"))
    return {"changes": changes, "settled": settled, "follows": [*saved.follows, saved.saved]}


def _with_kept(result: Json, changes: Iterable[Change]) -> Iterator[Comparison]:
    """Compare some corrections. Before a deletion come those that its record has again if it is restored."""
    for comparison in without_conflicts(compare_all(result, changes)):
        if comparison.applies and comparison.change.kept:
            yield from _with_kept(result, comparison.change.kept)
        yield comparison


def _corrections_for(pack: AgendaPack, given: str | os.PathLike[str] | Mapping[str, Corrections]) -> Corrections | None:
    """The corrections that were saved for a paper. A folder may have none, but a file must be for it."""
    paper = pack.source.sha256
    if isinstance(given, Mapping):
        return given.get(paper)
    by_hash = load_corrections(given)
    if paper not in by_hash and not Path(expand_home(given)).is_dir():
        raise UsageError(
            f"{os.fspath(given)!r} has corrections for another paper.",
            remedy="Corrections apply only to one file with identical content. Review that file, or leave them out.",
        )
    warn_unless_used(given, by_hash, [paper])
    return by_hash.get(paper)


def _page_changes(comparison: Comparison) -> Iterator[dict[str, object]]:
    yield {"action": comparison.change.action, "steps": comparison.target, "value": comparison.value}
    for replaced in comparison.replaces:
        yield {"action": "strike", "steps": replaced.steps, "value": None}
