"""The process that parses files: `python -m agendaparse.batch.child`, started by a `Supervisor`.

It reads pickled calls from standard input and writes the results to standard output. Modules named on
its command line are imported before the first call.
"""

import contextlib
import ctypes
import faulthandler
import gc
import os
import pickle
import select
import signal
import sys
import threading
import time
import traceback
from functools import partial
from importlib import import_module
from typing import BinaryIO

from agendaparse.batch.heartbeat import SEND_HEARTBEAT, Heartbeat

READY = "ready"
"""The child's first message. The supervisor waits for it, so that startup time does not count against a file."""

_DEATH_SIGNAL = 1  # PR_SET_PDEATHSIG
_GRACE_SECONDS = 30.0  # time past its limit after which an unsupervised call makes the child exit


def send(stream: BinaryIO, message: object) -> None:
    """Write one message."""
    stream.write(pickle.dumps(message, protocol=pickle.HIGHEST_PROTOCOL))
    stream.flush()


def _exit_with_parent() -> None:
    """Make this process exit when its parent does, even if it is stuck in a call that never returns."""
    parent = os.getppid()
    if sys.platform == "linux":
        # The kernel must do this, because a library that hangs may hold the GIL.
        with contextlib.suppress(OSError, AttributeError):
            ctypes.CDLL(None).prctl(_DEATH_SIGNAL, signal.SIGKILL)
        hung_up = select.poll()
        hung_up.register(sys.stdin, select.POLLHUP)
        if hung_up.poll(0):  # the parent exited before the signal was requested
            os._exit(3)
    threading.Thread(target=_watch_parent, args=(parent,), daemon=True).start()


def _watch_parent(parent: int) -> None:
    while os.getppid() == parent:
        time.sleep(1)
    os._exit(3)


def _exit_after(seconds: float) -> None:
    """End a call that hangs, even if the supervisor is gone. This timer does not need the GIL."""
    faulthandler.dump_traceback_later(max(seconds, 0) + _GRACE_SECONDS, exit=True)


def _send_heartbeat(results: BinaryIO, started: float, heartbeat: Heartbeat) -> None:
    _exit_after(started + heartbeat.seconds - time.monotonic())
    send(results, heartbeat)


def main() -> None:
    """Serve calls until the parent is gone."""
    calls = sys.stdin.buffer
    results = os.fdopen(os.dup(1), "wb")
    os.dup2(2, 1)  # keep output from libraries out of the message stream
    with contextlib.suppress(ValueError):
        signal.signal(signal.SIGINT, signal.SIG_IGN)  # the parent handles Ctrl-C
    faulthandler.enable()
    if os.name == "posix":
        _exit_with_parent()
    for module in sys.argv[1:]:
        with contextlib.suppress(ImportError):  # the call that needs the module reports the error
            import_module(module)
    gc.collect()
    gc.freeze()  # scanning the imported modules after every file would take as long as parsing a page
    send(results, READY)
    while True:
        try:
            function, args, seconds = pickle.load(calls)
        except EOFError, pickle.UnpicklingError:  # the parent ended before or during a message
            return
        _exit_after(seconds)
        SEND_HEARTBEAT.set(partial(_send_heartbeat, results, time.monotonic()))
        try:
            reply: tuple[bool, object] = True, function(*args)
        except BaseException as error:
            reply = False, (error if _picklable(error) else RuntimeError(repr(error)), traceback.format_exc())
        faulthandler.cancel_dump_traceback_later()
        try:
            send(results, reply)
        except BrokenPipeError:
            return
        del reply, args
        gc.collect(1)  # only the young generations, which hold this call's garbage


def _picklable(error: BaseException) -> bool:
    try:
        pickle.loads(pickle.dumps(error))
    except Exception:
        return False
    return True


if __name__ == "__main__":
    main()
