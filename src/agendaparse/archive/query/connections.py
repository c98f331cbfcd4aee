"""Connections to databases that belong to one thread each, so that an archive can be asked from several."""

from __future__ import annotations

import threading
from collections.abc import Callable
from typing import Protocol, TypeVar
from weakref import WeakSet


class Closable(Protocol):
    """What can be closed."""

    def close(self) -> None:
        """Let go of it."""


C = TypeVar("C", bound=Closable)


class Connections:
    """The open connections of an archive. Those of a thread go with it."""

    def __init__(self) -> None:
        """Open nothing yet."""
        self._threads = threading.local()
        self._all: WeakSet[Closable] = WeakSet()
        self._lock = threading.Lock()

    def mine(self, name: str, connect: Callable[[], C]) -> C:
        """This thread's connection of a name, opened when it is first wanted."""
        connection: C | None = getattr(self._threads, name, None)
        if connection is None:
            connection = connect()
            setattr(self._threads, name, connection)
            with self._lock:
                self._all.add(connection)
        return connection

    def close(self) -> None:
        """Close those of all threads."""
        with self._lock:
            for connection in list(self._all):
                connection.close()
