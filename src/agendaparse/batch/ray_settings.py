"""Whether Ray will start a cluster of its own, and the setting that keeps such a cluster off the network."""

from __future__ import annotations

import os
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any, Final

_MULTI_NODE: Final = "RAY_ENABLE_WINDOWS_OR_OSX_CLUSTER"  # despite its name, Ray reads it on Linux too
_CONSTANTS_MODULE: Final = "ray._private.ray_constants"


def ray_address(cluster: str | None) -> str | None:
    """The address that `ray.init` will connect to, or None for a new cluster on this machine."""
    address = cluster
    if cluster in (None, "auto"):
        address = os.environ.get("RAY_ADDRESS") or cluster
    return None if address == "local" else address


@contextmanager
def loopback_only() -> Iterator[None]:
    """Make a cluster that is started in the block listen only on the loopback address.

    On Linux it would listen on every interface, and without authentication anyone could run code on it. Passing
    "127.0.0.1" to `ray.init` does not help, because Ray replaces it with the machine's own address. The setting is
    undone afterwards, so that the process can still join a cluster of several machines.
    """
    before = os.environ.get(_MULTI_NODE)
    os.environ[_MULTI_NODE] = "0"
    _update_imported_ray()
    try:
        yield
    finally:
        if before is None:
            del os.environ[_MULTI_NODE]
        else:
            os.environ[_MULTI_NODE] = before
        _update_imported_ray()


def _update_imported_ray() -> None:
    """Ray reads the variable only when it is imported, so give its constant the value that it would get now."""
    constants: Any = sys.modules.get(_CONSTANTS_MODULE)
    if constants is not None:
        default = "0" if sys.platform in ("darwin", "win32") else "1"
        constants.ENABLE_RAY_CLUSTER = os.environ.get(_MULTI_NODE, default).lower() in ("1", "true")
