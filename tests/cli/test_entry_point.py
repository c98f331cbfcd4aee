"""The script builds only the command that is named, which a user must not notice."""

import sys

import pytest

from agendaparse import cli


def outcome(program, capsys):
    with pytest.raises(SystemExit) as stopped:
        program()
    return stopped.value.code, capsys.readouterr()


@pytest.mark.parametrize(
    "line", ["--help", "parse --help", "search", "pars", "explain part-unclaimed", "explain parse"]
)
def test_the_script_answers_as_the_whole_app_does(line, monkeypatch, capsys):
    monkeypatch.setattr(sys, "argv", ["agendaparse", *line.split()])
    code, printed = outcome(cli.run, capsys)
    assert printed.out or printed.err
    assert (code, printed) == outcome(lambda: cli.app(prog_name="agendaparse"), capsys)
