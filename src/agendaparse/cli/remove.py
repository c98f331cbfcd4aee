"""The `agendaparse remove` command."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING, Annotated

import typer

from agendaparse.cli.archive import ArchiveArgument
from agendaparse.cli.output import exit_codes
from agendaparse.display.console import escape_controls

if TYPE_CHECKING:
    from agendaparse.batch.locations import ArchivedFile
    from agendaparse.batch.removal import Removal


def remove(
    archive: ArchiveArgument,
    files: Annotated[
        list[str], typer.Argument(metavar="FILE", help="The path, URL, name or hash of each paper to remove.")
    ],
    yes: Annotated[bool, typer.Option("--yes", "-y", help="Delete without asking.")] = False,
) -> None:
    """Delete papers from an archive.

    This deletes their text, with their identical copies, earlier versions, corrections and model answers. It lists
    these and asks first. The source files are not touched. If it is interrupted, run the same command again.

    \b
    Examples:
      agendaparse remove archive packs/june/appendix-b.pdf
      agendaparse remove archive appendix-b.pdf appendix-c.pdf --yes
    """  # noqa: D301 (click needs the \b character itself)
    with exit_codes():
        from agendaparse.archive.open import archive_needed

        with archive_needed():
            from agendaparse.archive.storage.folder import open_store
            from agendaparse.batch.removal import carry_out, plan_removal

        store = open_store(archive)
        removal = plan_removal(store, files)
        for line in _describe(removal):
            typer.echo(escape_controls(line))
        if not yes and not _is_confirmed():
            typer.echo("Nothing was removed. To delete without a question, add --yes.", err=True)
            raise typer.Exit(1)
        carry_out(store, removal)
        if removal.still_in or removal.kept or removal.unidentified or removal.kept_copies:
            typer.echo("Removed, but the text may still be in the files that stay, which are listed above.")
        else:
            typer.echo("Removed.")
        typer.echo("No source file was touched. `batch` adds a removed paper again only with --restore-removed.")


def _is_confirmed() -> bool:
    try:
        return typer.confirm("Delete these? This cannot be undone.")
    except typer.Abort:  # Ctrl-C, or no input
        typer.echo()
        return False


def _describe(removal: Removal) -> Iterator[str]:
    yield "To be deleted from the archive:"
    kinds = {"paper": removal.papers, "identical copy": removal.copies, "earlier version": removal.earlier_versions}
    for kind, files in kinds.items():
        for file in files:
            yield from _describe_file(kind, file, removal)
    for name in removal.corrections:
        yield f"  corrections: {name}"
    if removal.answers:
        yield f"  model requests and answers: {len(removal.answers)}"
    for name in removal.stray_copies:
        yield f"  sync tool's copy: {name}"
    for file in removal.kept:
        yield f"A paper that had this name stays, because it is also {file.source}. Name that too to remove it."
    if removal.namesakes or removal.still_in:
        yield "These stay in the archive. To remove one too, give its hash:"
    for file in removal.namesakes:
        yield from _describe_file("different paper that had this name", file, removal)
    for file in removal.still_in:
        yield from _describe_file("still has some or all of the text", file, removal)
    if removal.unidentified:
        yield "These model requests and answers stay, because their paper is unknown. Delete any that quote the e-mail:"
        yield from (f"  {name}" for name in removal.unidentified)
    if removal.kept_copies:
        yield "These copies of the archive's files stay, since they may be your backup. Delete them to remove the text:"
        yield from (f"  {name}" for name in removal.kept_copies)


def _describe_file(kind: str, file: ArchivedFile, removal: Removal) -> Iterator[str]:
    from agendaparse.batch.removal import MIN_HASH_CHARS

    yield f"  {kind}: {file.source} ({file.content[:MIN_HASH_CHARS]})"
    yield f"    {removal.descriptions[file.content]}"
