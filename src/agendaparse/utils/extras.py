"""Install commands for the optional dependencies, as error messages give them.

The commands name the dependencies themselves. agendaparse is not on PyPI, so a command with its name could fetch
someone else's package.
"""

from functools import cache
from importlib import import_module, metadata
from types import ModuleType

from agendaparse.errors import MissingExtraError


@cache
def install_command(extra: str) -> str:
    """Return the shell command that installs what an extra needs on every platform: `pip install "openpyxl>=3.1"`."""
    try:
        declared = metadata.requires("agendaparse") or []
    except metadata.PackageNotFoundError:  # imported from a clone that is not installed
        declared = []
    requirements = [line.partition(";")[0] for line in declared if line.endswith(f"; extra == '{extra}'")]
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
        raise MissingExtraError(f"to_frame() needs pandas. {how_to_install('pandas')}", remedy="Install it.") from error
