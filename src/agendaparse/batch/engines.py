"""Engines: this machine, Dask or Ray. Each runs functions and returns futures, and the work is the same on all."""

import os
import sys
import threading
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from importlib import import_module
from typing import Any, Protocol

from agendaparse.batch.supervisor import close_supervisors, interrupt_supervisors
from agendaparse.errors import MissingExtraError, SourceError, UsageError
from agendaparse.utils.extras import how_to_install

_RAY_REMEDY = (
    "To parse on this machine, leave out --engine. Otherwise give --cluster the address of a running cluster, "
    "or auto if this machine is part of it."
)
_RAY_SWITCHES = (
    # Under `uv run`, Ray uploads the current folder.
    ("RAY_ENABLE_UV_RUN_RUNTIME_ENV", "ray._private.ray_constants", "RAY_ENABLE_UV_RUN_RUNTIME_ENV"),
    # A call that is made without a connection starts a new cluster.
    ("RAY_ENABLE_AUTO_CONNECT", "ray._private.auto_init_hook", "enable_auto_connect"),
)
"""The features of Ray that are switched off: the variable of each, and the module and attribute that keep its value."""


class Engine(Protocol):
    """The interface that a run needs from an engine."""

    @property
    def width(self) -> int:
        """Number of files that are parsed at once."""

    @property
    def is_local(self) -> bool:
        """Whether the run started its workers itself, so that they share its temporary files."""

    def submit(self, function: Callable[..., Any], *args: object) -> Future[Any]:
        """Schedule a call."""

    def interrupt(self) -> None:
        """Stop the running calls, if possible."""

    def close(self) -> None:
        """Release all resources."""


class Local:
    """This machine: a thread for each worker, each with a supervised child process."""

    is_local = True

    def __init__(self, workers: int) -> None:
        """Create the thread pool. Processes start on first use."""
        self.width = workers
        self._threads: list[threading.Thread] = []
        self._pool = ThreadPoolExecutor(
            workers, "worker", initializer=lambda: self._threads.append(threading.current_thread())
        )

    def submit(self, function: Callable[..., Any], *args: object) -> Future[Any]:
        """Call a function in the next free worker."""
        return self._pool.submit(function, *args)

    def interrupt(self) -> None:
        """Kill the processes that are parsing a file."""
        interrupt_supervisors(self._threads)

    def close(self) -> None:
        """Wait for the running calls, then stop the processes."""
        self._pool.shutdown(wait=True, cancel_futures=True)
        close_supervisors(self._threads)


class Dask:
    """A Dask cluster. Each thread of a worker keeps a process for parsing, as on one machine."""

    def __init__(self, cluster: str | None, workers: int) -> None:
        """Connect to the scheduler at `cluster`, or start a local cluster with `workers` workers if that is None."""
        try:
            distributed: Any = import_module("distributed")
        except ImportError as error:
            raise MissingExtraError("Dask is not installed.", remedy=how_to_install("dask")) from error
        self.is_local = cluster is None
        self._cluster: Any = None
        try:
            if cluster is None:
                self._cluster = distributed.LocalCluster(
                    n_workers=workers, threads_per_worker=1, dashboard_address=None
                )
            self._client: Any = distributed.Client(cluster or self._cluster, timeout="20s", set_as_default=False)
        except (OSError, ValueError) as error:
            raise UsageError(
                f"There is no Dask scheduler at {cluster!r}: {error}.",
                remedy="Use the address that the scheduler prints at startup, such as tcp://10.0.0.1:8786.",
            ) from error
        self._pool = self._client.get_executor(pure=False, retries=3)

    @property
    def width(self) -> int:
        """Total number of worker threads. It changes as workers join and leave."""
        threads: dict[str, int] = self._client.nthreads()
        return max(1, sum(threads.values()))

    def submit(self, function: Callable[..., Any], *args: object) -> Future[Any]:
        """Schedule a call on the cluster. It is retried elsewhere if its worker dies."""
        future: Future[Any] = self._pool.submit(function, *args)
        return future

    def interrupt(self) -> None:
        """Do nothing. Running calls finish, and the next run finds their results in the staging folder."""

    def close(self) -> None:
        """Disconnect, and stop the cluster if it is local."""
        self._pool.shutdown(wait=False)
        self._client.close()
        if self._cluster is not None:
            self._cluster.close()


class Ray:
    """A running Ray cluster. None is ever started, because a new one contacts cloud providers' metadata addresses."""

    is_local = False

    def __init__(self, cluster: str | None) -> None:
        """Join the cluster at `cluster` or `RAY_ADDRESS`, unless the program is already connected to one."""
        address = (os.environ.get("RAY_ADDRESS") or cluster) if cluster in (None, "auto") else cluster
        if not address or address == "local":  # for these, Ray may start a cluster
            raise UsageError("The engine ray needs a running cluster.", remedy=_RAY_REMEDY)
        ray = _import_ray()
        self._has_connected = True
        try:
            ray.init(address=address, log_to_driver=False)
        except (ConnectionError, RuntimeError, ValueError) as error:
            if not ray.is_initialized():
                raise UsageError(f"There is no Ray cluster at {address!r}: {error}", remedy=_RAY_REMEDY) from error
            self._has_connected = False
        self._ray = ray
        self.width = max(1, int(ray.cluster_resources().get("CPU", 1)))
        self._call = ray.remote(max_retries=3)(_call)

    def submit(self, function: Callable[..., Any], *args: object) -> Future[Any]:
        """Schedule a call on the cluster. It is retried elsewhere if its worker dies."""
        if not self._ray.is_initialized():
            raise SourceError(
                "The connection to the Ray cluster was lost.",
                remedy="Run the batch again when the cluster is back. It goes on where it stopped.",
            )
        future: Future[Any] = self._call.remote(function, *args).future()
        return future

    def interrupt(self) -> None:
        """Do nothing. Running calls finish, and the next run finds their results in the staging folder."""

    def close(self) -> None:
        """Disconnect, unless the connection is the program's own."""
        if self._has_connected:
            self._ray.shutdown()


def _import_ray() -> Any:
    """Import Ray without its telemetry, and without the features in `_RAY_SWITCHES`."""
    os.environ.setdefault("RAY_USAGE_STATS_ENABLED", "0")
    for variable, module_name, attribute in _RAY_SWITCHES:
        os.environ[variable] = "0"
        if (module := sys.modules.get(module_name)) is not None:  # Ray reads the variable only when it is imported
            setattr(module, attribute, False)
    try:
        return import_module("ray")
    except ImportError as error:
        raise MissingExtraError("Ray is not installed.", remedy=how_to_install("ray")) from error


def make_engine(name: str, *, workers: int | None = None, cluster: str | None = None) -> Engine:
    """Create an engine.

    Args:
        name: "local", "dask" or "ray".
        workers: Number of workers on this machine. The default is the number of processors.
        cluster: Address of a running cluster.

    Raises:
        UsageError: The engine is unknown, not installed or unreachable.
    """
    count = workers or processors()
    if count < 0:  # as in joblib, -1 is all processors and -2 all but one
        count = max(1, processors() + 1 + count)
    if name == "local":
        if cluster is not None:
            raise UsageError("A cluster needs an engine.", remedy="Add --engine dask or --engine ray.")
        return Local(count)
    if name == "dask":
        return Dask(cluster, count)
    if name == "ray":
        return Ray(cluster)
    raise UsageError(f"There is no engine {name!r}.", remedy="The engines are local, dask and ray.")


def processors() -> int:
    """Number of processors this process may use."""
    return len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1


def _call(function: Callable[..., Any], *args: object) -> Any:
    return function(*args)
