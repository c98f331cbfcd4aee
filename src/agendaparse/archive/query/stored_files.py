"""What the table `files` says about each pack."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING, Any, Final, NamedTuple

if TYPE_CHECKING:  # a search of one pack imports this module, and must not load pandas
    from agendaparse.archive.query.cited_names import CitedNames

FILE_COLUMNS: Final = ("pack", "source", "name", "status", "url", "version", "needs_review")


class PackFile(NamedTuple):
    """The file that a pack was read from.

    Attributes:
        name: Its name.
        url: Where it, or a duplicate of it, is published.
        version: The parser that read it.
        needs_review: Whether something may be missing from its result.
        cited_name: Its name with a folder or a hash, if a different paper has the same name.
    """

    name: str | None = None
    url: str | None = None
    version: str | None = None
    needs_review: bool | None = None
    cited_name: str | None = None

    def name_for(self, row: Mapping[str, Any]) -> str | None:
        """Return the name of the file that has a row's page, which may be one file of an e-mail or a merged pack."""
        return row.get("page_file") or self.name


def files_by_pack(rows: Iterable[Mapping[str, Any]], cited_names: CitedNames) -> dict[str, PackFile]:
    """Combine the `FILE_COLUMNS` of the files that have the same content."""
    found: dict[str, PackFile] = {}
    for row in sorted(rows, key=lambda row: row["status"] != "parsed"):
        own = PackFile(
            name=row["name"],
            version=row["version"],
            needs_review=row["needs_review"],
            cited_name=cited_names.get((row["pack"], row["source"])),
        )
        file = found.get(row["pack"], own)
        found[row["pack"]] = file._replace(url=file.url or row["url"])
    return found
