"""Thread-local database connections, so that several threads can query one archive."""

import threading
from collections.abc import Callable
from typing import Protocol
from weakref import WeakSet


class Closable(Protocol):
    """Anything with a `close` method."""

    def close(self) -> None:
        """Release the resource."""


class Connections:
    """The open connections of an archive. A thread's connections are released when it ends."""

    def __init__(self) -> None:
        """Start without connections."""
        self._threads = threading.local()
        self._all: WeakSet[Closable] = WeakSet()
        self._lock = threading.Lock()

    def for_thread[C: Closable](self, name: str, connect: Callable[[], C]) -> C:
        """Return the current thread's connection with this name, opening it on first use."""
        connection: C | None = getattr(self._threads, name, None)
        if connection is None:
            connection = connect()
            setattr(self._threads, name, connection)
            with self._lock:
                self._all.add(connection)
        return connection

    def close(self) -> None:
        """Close the connections of all threads."""
        with self._lock:
            for connection in list(self._all):
                connection.close()
