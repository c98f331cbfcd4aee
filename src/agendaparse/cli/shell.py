"""What differs between cmd.exe, PowerShell and a POSIX shell: quoting, and the expansion of paths."""

import glob
import os
import re
import shlex
from pathlib import Path
from typing import Any, Final

from typer import BadParameter
from typer.core import TyperCommand, TyperGroup

from agendaparse.utils.paths import expand_home

ON_WINDOWS: Final = os.name == "nt"
PATH_METAVARS: Final = ("ARCHIVE", "CORRECTIONS", "DIR", "FILE", "FOLDER", "PATH", "SOURCE")
"""A parameter is a path if its placeholder in the help starts with one of these."""

_SINGLE_QUOTED: Final = re.compile(r"(?<![^\s-])'((?:[^']|(?<=\w)')+?)'(?!\S)")  # 'St Mary's hall'


def quote(*paths: str) -> str:
    """Join paths for a command that the user may paste. Only double quotes work in all three shells."""
    return " ".join(map(_quoted, paths))


def _quoted(path: str) -> str:
    if re.fullmatch(r"[\w./:-]+", path):
        return path
    if ON_WINDOWS:
        return '"' + re.sub(r"\\$", "/", path) + '"'  # a final backslash would escape the quote
    return shlex.quote(path) if re.search(r'["$`\\!]', path) else f'"{path}"'


def search_text(words: list[str]) -> str:
    """Join the words of a search. A phrase may have single quotes, because shells escape double ones differently."""
    text = " ".join(words)
    return text if '"' in text else _SINGLE_QUOTED.sub(r'"\1"', text)


class LiteralGroup(TyperGroup):
    """Passes arguments on as typed. On Windows, Typer would expand even a search for `plan*` to file names."""

    def main(self, *arguments: Any, **options: Any) -> Any:
        """Run the program."""
        options["windows_expand_args"] = False
        return super().main(*arguments, **options)


class PathCommand(TyperCommand):
    """Expands `~` in its paths, as no shell does in `--out=~/archive`, and on Windows also variables and wildcards."""

    def invoke(self, ctx: Any) -> Any:
        """Run the command."""
        for parameter in self.params:
            if (value := ctx.params.get(parameter.name)) and (parameter.metavar or "").startswith(PATH_METAVARS):
                ctx.params[parameter.name] = _expanded(value)
        return super().invoke(ctx)


def _expanded(value: str | Path | list[str] | tuple[str, ...]) -> str | Path | list[str]:
    if isinstance(value, list | tuple):
        return [path for pattern in value for path in _matches(str(pattern))]
    path, *others = _matches(str(value))
    if others:
        raise BadParameter(f"{str(value)!r} matches {len(others) + 1} files. Give one.")
    return type(value)(path)


def _matches(pattern: str) -> list[str]:
    pattern = expand_home(pattern)
    if not ON_WINDOWS:
        return [pattern]
    if os.path.lexists(pattern) or "://" in pattern:  # such as "minutes [draft].pdf"
        return [pattern]
    path = os.path.expandvars(pattern)
    return sorted(glob.glob(path, recursive=True)) or [path]
