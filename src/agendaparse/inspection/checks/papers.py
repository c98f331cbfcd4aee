"""The quality of each paper in an archive: what was stored with it, and what the other papers show."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import TYPE_CHECKING, Any

from agendaparse.archive.storage.folder import LOST_SUFFIX, DamagedArchiveError, StaleArchiveError, Store
from agendaparse.archive.storage.recovery import verify_records
from agendaparse.grammar import lazy_regex as regex
from agendaparse.inspection.check_report import CheckedPaper, with_findings
from agendaparse.inspection.checks.comparisons import compare_meetings
from agendaparse.models.older_results import release_lacks

if TYPE_CHECKING:
    from agendaparse.archive.reader import Archive

_FILE_COLUMNS = (
    "pack", "source", "status", "reason", "form", "message", "council", "needs_review", "review_reasons", "coverage",
    "version", "json",
)  # fmt: skip
_CLOUD_POINTER = regex.compile(
    r"""(?x) (?P<folder> (?:.*[/\\])?+ )
    (?: \. (?P<stem>.+) \.\w+\.icloud | (?P<stem>.+) \.gdoc )  # ".May.pdf.icloud", "May.gdoc"
    """
)


def check_papers(archive: Archive) -> Iterator[CheckedPaper]:
    """Check each paper that was parsed or failed. Files that are not papers are left out."""
    archive.catalogue.verify(archive.catalogue.table_names)
    verify_records(archive.catalogue)
    findings = compare_meetings(archive)
    files = list(archive.tables["files"].rows(*_FILE_COLUMNS))
    read = {row["source"].rpartition(".")[0] for row in files if row["status"] != "failed"}
    for row in files:
        if row["json"] and (loss := _known_loss(archive.store, row["json"], row["source"])):
            yield CheckedPaper(row["source"], needs_review=True, reasons=("unreadable",), error=loss)
        elif row["status"] == "parsed":
            yield with_findings(_from_row(archive, row), findings[row["pack"]])
        elif row["status"] == "failed" and not (row["reason"] == "not-a-pdf" and row["form"]):
            if _pointer_target(row["source"]) in read:
                continue  # it has been downloaded since
            yield CheckedPaper(row["source"], needs_review=True, reasons=(row["reason"],), error=row["message"] or "")


def _known_loss(store: Store, result: str, source: str) -> str | None:
    """Verify a stored result. A loss that a batch could not repair is described, so that the rest can be checked."""
    try:
        store.verify_pack(result)
    except (DamagedArchiveError, StaleArchiveError) as error:
        if not store.exists(result + LOST_SUFFIX):
            raise type(error)(f"{error} It is the result of {source!r}.", remedy=error.remedy) from error
        return f"Its stored result {result!r} is missing or damaged."
    return None


def _pointer_target(source: str) -> str | None:
    """The path, without its extension, of the file that a pointer to the cloud stands for; None for any other file."""
    pointer = _CLOUD_POINTER.fullmatch(source)
    return pointer["folder"] + pointer["stem"] if pointer else None


def _from_row(archive: Archive, row: dict[str, Any]) -> CheckedPaper:
    return CheckedPaper(
        row["source"],
        row["council"],
        row["needs_review"],
        tuple(row["review_reasons"] or ()),
        row["coverage"],
        load=partial(archive.pack, row["pack"]),
        review=partial(archive.review, row["pack"]),
        _lacks=release_lacks(row["version"]),
    )
