"""Give an archive the list of councillors that a run was given."""

from __future__ import annotations

from collections.abc import Callable, Collection

from agendaparse.archive.councillors.listing import CouncillorList
from agendaparse.archive.linking.files import rows_in
from agendaparse.archive.storage.manifest import load_catalogue
from agendaparse.batch.jobs import Setup
from agendaparse.errors import UsageError
from agendaparse.tabular.names import canonical_name, normalise_name
from agendaparse.tabular.people.councillors import Term


def store_list(terms: dict[str, list[Term]], setup: Setup, sources: Collection[str], link: Callable[[], int]) -> None:
    """Store a list. One that names no council is for that of the run's `sources`, and other councils keep theirs."""
    listed = CouncillorList(terms)
    if "" in terms:
        link()  # this decides the councils of the papers
        files = list(rows_in(load_catalogue(setup.store), "files", "source", "pack", "status", "council"))
        packs = {row["pack"] for row in files if row["source"] in sources}
        parsed = [row for row in files if row["pack"] in packs and row["status"] == "parsed"]
        names = {row["council"] for row in parsed if row["council"]}
        names = names & {canonical_name(setup.council)} or names
        if len(names) > 1 or not parsed:
            raise UsageError(
                "The list of councillors was not stored. It names no council, and the papers are of "
                f"{' and '.join(sorted(names)) or 'none'}.",
                remedy='Run again with --council "NAME", or add the column `council`. Nothing is parsed again.',
            )
        stored = CouncillorList.load(setup.store)
        unnamed = tuple(sorted(row["pack"] for row in parsed if not row["council"]))
        keys = [*map(normalise_name, names), *([""] if unnamed else [])]
        listed = CouncillorList(stored.councils | dict.fromkeys(keys, terms[""]), unnamed or stored.packs)
    listed.save(setup.store)
