"""Run the `agendaparse` command in the test's own process."""

from typer.testing import CliRunner, Result

from agendaparse.cli import app


def run(*arguments: object, **options: object) -> Result:
    """Run a command. The options, such as `input` and `env`, are those of `CliRunner.invoke`."""
    return CliRunner().invoke(app, [str(argument) for argument in arguments], **options)
