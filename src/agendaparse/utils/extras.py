"""Install commands for the optional dependencies, as error messages give them.

The commands name the dependencies themselves. agendaparse is not on PyPI, so a command with its name could fetch
someone else's package.
"""

from functools import cache
from importlib import import_module, metadata
from types import ModuleType

from agendaparse.errors import MissingExtraError


@cache
def install_command(extra: str, only: str = "") -> str:
    """Return the shell command that installs an extra's libraries, or `only` one: `pip install "openpyxl>=3.1"`."""
    try:
        declared = metadata.requires("agendaparse") or []
    except metadata.PackageNotFoundError:  # imported from a clone that is not installed
        declared = []
    own = (line for line in declared if line.startswith(only) and line.endswith(f"; extra == '{extra}'"))
    requirements = [line.partition(";")[0] for line in own]
    return "pip install " + " ".join(f'"{requirement}"' for requirement in requirements or [f".[{extra}]"])


def how_to_install(extra: str) -> str:
    """Name an extra, with the command for a clone and the one for anywhere else."""
    in_clone = f'pip install ".[{extra}]"'
    return f"Install the extra `{extra}`: run `{in_clone}` in the clone, or anywhere: {install_command(extra)}"


def import_pandas() -> ModuleType:
    """Import pandas for `to_frame`, or raise a `MissingExtraError` that says how to install it."""
    try:
        return import_module("pandas")
    except ImportError as error:
        # The extra `pandas` also has the libraries of archives, which most frames do not need.
        command = install_command("pandas", only="pandas")
        raise MissingExtraError("to_frame() needs pandas.", remedy=f"Run: {command}") from error
