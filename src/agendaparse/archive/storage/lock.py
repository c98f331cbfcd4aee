"""Allow only one run at a time to write to an archive.

On a local disk, a file lock keeps a second run out, and is released however the process ends. Every filesystem also has
a fencing token: a run writes its token to the file `run`, and a commit with any other token is refused. This stops work
left over from a killed run, for example on a cluster, from committing what the next run is already doing.
"""

import errno
import secrets
import time
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager, suppress
from pathlib import Path

from agendaparse.archive.storage.folder import Store
from agendaparse.errors import SourceError, UsageError

_TOKEN_FILE = "run"
_READ_FILE = "run-read"
_NO_LOCKS = (errno.ENOLCK, errno.ENOSYS, errno.EOPNOTSUPP, errno.EINVAL)  # varies by filesystem
_TAKEOVER_SECONDS = 1.5  # time allowed for a commit that has already passed the token check


class Superseded(Exception):
    """Another run has taken over the archive."""


@contextmanager
def locked(store: Store) -> Iterator[str]:
    """Lock the archive for writing.

    Yields:
        The token of this run, for `check_token`.

    Raises:
        UsageError: Another run on this machine holds the lock.
        SourceError: The archive cannot be written or locked.
    """
    if store.local is None:
        with _fenced(store) as token:
            yield token
        return
    try:
        lock = lock_file(Path(store.local, "lock"))
    except TimeoutError:
        raise UsageError(
            f"Another run is writing to {store.url!r}.", remedy="Wait for it to finish, or use another --out."
        ) from None
    except OSError as error:
        if error.errno not in _NO_LOCKS:
            raise SourceError.for_writing(store.local, error) from error
        raise SourceError(
            f"The filesystem of {store.url!r} does not support locks: {error.strerror or error}.",
            remedy="Build the archive on a local disk, and copy it there afterwards.",
        ) from error
    with lock, _fenced(store) as token:
        yield token


def lock_file(path: Path) -> AbstractContextManager[object]:
    """Lock a file now, until the result's `with` block ends. Raise `TimeoutError` if it is locked already."""
    from filelock import FileLock  # slow to import, and reading an archive does not need it

    return FileLock(path, blocking=False, preserve_lock_file=True).acquire()


def check_token(store: Store, token: str | None) -> None:
    """Raise `Superseded` unless the token is that of the current run. None, for writes outside a run, always passes."""
    if token is not None and (not store.exists(_TOKEN_FILE) or store.read(_TOKEN_FILE) != token.encode()):
        raise Superseded(f"another run is writing to {store.url!r}")


def note_reader(store: Store) -> None:
    """Tell a run in progress that its chunks are being read, so that it keeps those that it replaces."""
    if store.local is not None and store.exists(_TOKEN_FILE):
        with suppress(OSError):
            Path(store.local, _READ_FILE).touch()


def was_read_during_run(store: Store) -> bool:
    """Return whether `note_reader` was called since the run began."""
    return store.exists(_READ_FILE)


@contextmanager
def _fenced(store: Store) -> Iterator[str]:
    token = secrets.token_hex(16)
    taking_over = store.exists(_TOKEN_FILE)
    store.write(_TOKEN_FILE, token.encode())
    if taking_over:
        time.sleep(_TAKEOVER_SECONDS)
    yield token
    check_token(store, token)
    store.remove(_TOKEN_FILE)  # kept after an error, so that the next run waits for commits in progress
    if store.local is not None:
        store.remove(_READ_FILE)
