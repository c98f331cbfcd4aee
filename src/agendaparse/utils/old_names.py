"""Keep the names that these helpers had up to version 0.7, such as `agendaparse.atomic`, for imports and pickles."""

from __future__ import annotations

import sys
from importlib import import_module
from importlib.machinery import ModuleSpec
from types import ModuleType
from typing import TYPE_CHECKING, cast

if TYPE_CHECKING:
    from importlib.abc import Loader

_MOVED = (
    "arguments",
    "atomic",
    "deferred",
    "encoding",
    "extras",
    "grouping",
    "logs",
    "programs",
    "proxies",
    "readings",
)
_NEW_NAMES = {f"agendaparse.{name}": f"agendaparse.utils.{name}" for name in _MOVED}


class _OldNameImporter:
    """An import hook that gives the module itself for its old name, so that its classes exist only once."""

    def find_spec(self, name: str, path: object = None, target: object = None) -> ModuleSpec | None:
        if name not in _NEW_NAMES:
            return None
        return ModuleSpec(name, cast("Loader", self))

    def create_module(self, spec: ModuleSpec) -> None:
        """Let Python create the placeholder that `exec_module` replaces."""

    def exec_module(self, module: ModuleType) -> None:
        sys.modules[module.__name__] = import_module(_NEW_NAMES[module.__name__])


def register_old_names() -> None:
    """Add the hook last, so that Python calls it only for an import that would otherwise fail."""
    sys.meta_path.append(_OldNameImporter())
