"""The public names, arguments and options. `python -m tests.versions.interface` records them for a release.

Only the last release's record is kept. It includes every earlier one, because an interface is recorded only if it
breaks nothing in the record that it replaces.
"""

import enum
import importlib
import inspect
import json
import sys
from pathlib import Path

from typer.main import get_command

from agendaparse.cli import app
from agendaparse.version import VERSION
from tools.releases import RELEASES

RECORDS = Path(__file__).with_name("interfaces")
PUBLIC_MODULES = (
    "agendaparse", "agendaparse.archive.manifest", "agendaparse.archive.open", "agendaparse.archive.reader",
    "agendaparse.batch", "agendaparse.batch.progress", "agendaparse.corrections", "agendaparse.diagnostics",
    "agendaparse.display.plots", "agendaparse.errors", "agendaparse.models", "agendaparse.inspection.triage.report",
)  # fmt: skip


def current_interface():
    return {
        "commands": {name: _options(command) for name, command in get_command(app).commands.items()},
        "modules": {name: _public_names(importlib.import_module(name)) for name in PUBLIC_MODULES},
    }


def breaks(released, current, path=""):
    """Describe each change that would break a program written against a release."""
    if isinstance(released, dict):
        for name, value in released.items():
            if isinstance(current, dict) and name in current:
                yield from breaks(value, current[name], f"{path} {name}".strip())
            else:
                yield f"{path} {name} is gone"
    elif path.startswith("commands"):
        yield from (f"{path} {option} is gone" for option in released if option not in current)
    elif isinstance(released, list):
        yield from (f"{path}: {change}" for change in _broken_calls(released, current))


def arguments(function):
    """The name and kind of each parameter, and whether it is optional. None if there is no signature."""
    try:
        parameters = inspect.signature(function).parameters.values()
    except (TypeError, ValueError):
        return None
    return [
        [one.name, one.kind.name, one.default is not one.empty or one.kind.name.startswith("VAR_")]
        for one in parameters
        if one.name != "self"
    ]


def _broken_calls(released, current):
    if not isinstance(current, list):
        yield "it cannot be called"
        return
    names = {name for name, _, _ in current}
    required = {name for name, _, optional in released if not optional}
    yield from (f"{name} is gone" for name, kind, _ in released if name not in names and not kind.startswith("VAR_"))
    yield from (f"{name} is required" for name, _, optional in current if not optional and name not in required)
    before, now = ([name for name, kind, _ in one if kind.startswith("POSITIONAL")] for one in (released, current))
    if now[: len(before)] != before:
        yield f"the order was {', '.join(before)}"


def _options(command):
    return sorted(
        name
        for one in command.params
        for name in ([*one.opts, *one.secondary_opts] if one.param_type_name == "option" else [one.name.upper()])
    )


def _public_names(module):
    own = (name for name, value in vars(module).items() if getattr(value, "__module__", "") == module.__name__)
    names = getattr(module, "__all__", None) or [name for name in own if not name.startswith("_")]
    return {name: _describe(getattr(module, name)) for name in names}


def _describe(value):
    if not inspect.isclass(value):
        return {"arguments": arguments(value)} if callable(value) else {"value": True}
    if issubclass(value, enum.Enum):
        return {"members": dict.fromkeys(value.__members__, "member")}
    members = dict.fromkeys(getattr(value, "model_fields", ()), "field")
    for owner in (one for one in value.__mro__ if one.__module__.startswith("agendaparse")):
        for name, member in vars(owner).items():
            if not name.startswith(("_", "model_")):
                function = member.__func__ if isinstance(member, classmethod | staticmethod) else member
                members.setdefault(name, arguments(function) if inspect.isfunction(function) else "value")
    return {"arguments": None if hasattr(value, "model_fields") else arguments(value), "members": members}


def replace_record(folder, name, interface):
    """Record an interface in place of the last one, or exit with what it breaks."""
    (last,) = folder.glob("*.json")
    if broken := list(breaks(json.loads(last.read_text("utf8")), interface)):
        sys.exit(f"Nothing was recorded. Restore what {last.stem} offered: {'; '.join(broken)}")
    last.unlink()
    (folder / f"{name}.json").write_text(json.dumps(interface, indent=0, sort_keys=True) + "\n", "utf8")


if __name__ == "__main__":
    replace_record(RECORDS, f"{VERSION}-{RELEASES[-1]}", current_interface())
