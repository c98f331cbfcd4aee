"""The `schema` and `explain` commands."""

from typing import Annotated

import typer

from agendaparse.cli.output import exit_codes
from agendaparse.errors import EXIT_CODES, explain_exit


def schema() -> None:
    """Print the JSON Schema of the output of `parse`.

    \b
    Example:
      agendaparse schema > agendapack.schema.json
    """  # noqa: D301 (click needs the \b character itself)
    from agendaparse.schema import schema_text

    typer.echo(schema_text(), nl=False)


def explain(
    code: Annotated[
        str | None, typer.Argument(metavar="CODE", help="A diagnostic code or an exit code.", show_default=False)
    ] = None,
) -> None:
    """Explain a diagnostic code or an exit code. Without CODE, list them all.

    \b
    Examples:
      agendaparse explain page-range-mismatch
      agendaparse explain 5
      agendaparse explain
    """  # noqa: D301 (click needs the \b character itself)
    with exit_codes():
        from agendaparse.diagnostics import CATALOGUE
        from agendaparse.diagnostics import explain as explain_diagnostic

        if code is not None:
            typer.echo(explain_exit(code) or explain_diagnostic(code))
            return
        typer.echo("Exit codes")
        for entry in EXIT_CODES:
            typer.echo(f"  {entry.code:<27} {entry.meaning}")
        typer.echo("\nDiagnostics")
        for name, diagnostic in CATALOGUE.items():
            typer.echo(f"  {name:<27} {diagnostic.severity:<8} {diagnostic.meaning}")
