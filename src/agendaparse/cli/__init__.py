"""The `agendaparse` command.

Each command imports what it needs when it runs, so that `--version` and `--help` start quickly.
"""

import sys
from collections.abc import Callable, Iterable
from typing import Annotated

import typer

from agendaparse import __version__
from agendaparse.cli import archive, batch, check, explain, inspect, parse, remove, review, search, timeline
from agendaparse.cli.shell import LiteralGroup, PathCommand
from agendaparse.version import PARSER_VERSION

_COMMANDS: tuple[Callable[..., None], ...] = (
    parse.parse, parse.sections, inspect.inspect, review.review, review.score, batch.batch, remove.remove, check.check,
    archive.query, search.search, timeline.timeline, archive.export, explain.schema, explain.explain,
)  # fmt: skip


def _version(requested: bool) -> None:
    if requested:
        from agendaparse.grammar import precompiled

        typer.echo(f"agendaparse {__version__} (parser {PARSER_VERSION})")
        if not precompiled.is_in_use():
            typer.echo(
                "The cache of compiled patterns is not in use, so a first parse takes twice as long. "
                "To rebuild it, run: python -m agendaparse.grammar.build_patterns"
            )
        raise typer.Exit


def main(
    _: Annotated[
        bool, typer.Option("--version", callback=_version, is_eager=True, help="Print the version and exit.")
    ] = False,
) -> None:
    """Turn UK council agenda packs into typed, cited data."""
    # JSON is UTF-8 whatever the terminal's own encoding is, and CSV has its own line endings.
    for stream in (sys.stdout, sys.stderr):
        if hasattr(stream, "reconfigure"):
            stream.reconfigure(encoding="utf-8", errors="backslashreplace", newline="")


def _app_with(commands: Iterable[Callable[..., None]]) -> typer.Typer:
    program = typer.Typer(
        name="agendaparse",
        cls=LiteralGroup,
        help="Turn UK council agenda packs into typed, cited data.",
        epilog="Start with: agendaparse parse pack.pdf --format summary",
        no_args_is_help=True,
        rich_markup_mode=None,  # plain help starts faster and is easier to copy from
        pretty_exceptions_enable=False,
        context_settings={"help_option_names": ["-h", "--help"], "max_content_width": 100},
    )
    program.callback()(main)
    for command in commands:
        program.command(cls=PathCommand)(command)
    return program


app = _app_with(_COMMANDS)


def run() -> None:
    """Run the command line. Typer builds the options of every command that it has, so it gets only the one named."""
    named = [command for command in _COMMANDS if command.__name__ in sys.argv[1:2]]
    program = _app_with(named) if named else app
    program(prog_name="agendaparse")
