"""Run the `agendaparse` command in the test's own process."""

from unittest import mock

import typer.main
from typer.testing import CliRunner, Result

from agendaparse.cli import app

_COMMAND = typer.main.get_command(app)  # `CliRunner` would build it for every call, which takes longer than most


def run(*arguments: object, **options: object) -> Result:
    """Run a command. The options, such as `input` and `env`, are those of `CliRunner.invoke`."""
    with mock.patch("typer.testing._get_command", return_value=_COMMAND):
        return CliRunner().invoke(app, [str(argument) for argument in arguments], **options)
