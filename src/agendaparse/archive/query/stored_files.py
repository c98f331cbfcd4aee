"""What the table `files` says about each pack."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING, Any, Final, NamedTuple

if TYPE_CHECKING:  # the frames of a pack import this module, and must not need pyarrow
    from agendaparse.archive.query.cited_names import CitedNames

FILE_COLUMNS: Final = ("pack", "source", "name", "status", "url", "version", "needs_review")

_BEFORE_VOTE_LINKS: Final = re.compile(r"0\.[0-3]\.")  # the parsers that wrote JSON 1.0 to 1.3
_BEFORE_BASIS: Final = re.compile(r"0\.[0-4]\.")  # JSON 1.0 to 1.4
_BEFORE_AGENDA_APPLICATIONS: Final = re.compile(r"0\.(?:\d|1[0-4])\.")  # JSON 1.0 to 1.12
_BEFORE_MINUTE_LINKS: Final = re.compile(r"0\.(?:\d|1[0-8])\.")  # JSON 1.0 to 1.13
BEFORE_DERIVED_VALUES: Final = r"^0\.[0-8]\."  # the versions that stored no `due_date` or `actual_value`


class PackFile(NamedTuple):
    """The file that a pack was read from.

    Attributes:
        name: Its name.
        url: Where it, or a duplicate of it, is published.
        has_vote_links: Whether its result says which motion each resolution records.
        needs_review: Whether something may be missing from its result.
        has_all_decisions: Whether its resolutions are known to include narrative decisions and carried motions.
        cited_name: Its name with a folder or a hash, if a different paper has the same name.
    """

    name: str | None = None
    url: str | None = None
    has_vote_links: bool = True
    needs_review: bool | None = None
    has_all_decisions: bool = False
    cited_name: str | None = None

    def name_for(self, row: Mapping[str, Any]) -> str | None:
        """Return the name of the file that has a row's page, which may be one file of an e-mail or a merged pack."""
        return row.get("page_file") or self.name


def files_by_pack(rows: Iterable[Mapping[str, Any]], cited_names: CitedNames) -> dict[str, PackFile]:
    """Combine the `FILE_COLUMNS` of the files that have the same content."""
    found: dict[str, PackFile] = {}
    for row in sorted(rows, key=lambda row: row["status"] != "parsed"):
        version = row["version"]
        own = PackFile(
            name=row["name"],
            has_vote_links=has_vote_links(version),
            needs_review=row["needs_review"],
            has_all_decisions=has_all_decisions(version),
            cited_name=cited_names.get((row["pack"], row["source"])),
        )
        file = found.get(row["pack"], own)
        found[row["pack"]] = file._replace(url=file.url or row["url"])
    return found


def has_vote_links(version: str | None) -> bool:
    """Whether the parser with this `files.version` linked resolutions to their motions."""
    return _BEFORE_VOTE_LINKS.match(version or "") is None


def has_agenda_applications(version: str | None) -> bool:
    """Whether the parser with this `files.version` read the applications that an agenda lists."""
    return _BEFORE_AGENDA_APPLICATIONS.match(version or "") is None


def has_minute_links(version: str | None) -> bool:
    """Whether the parser with this `files.version` linked diagnostics to their minutes."""
    return _BEFORE_MINUTE_LINKS.match(version or "") is None


def has_all_decisions(version: str | None) -> bool:
    """Whether the parser with this `files.version` is known to have returned the decisions that have no cue."""
    return version is not None and _BEFORE_BASIS.match(version) is None
