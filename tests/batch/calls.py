"""Functions for a supervised child to run. This module imports little, so that the child starts quickly."""

import os
import subprocess
import sys
import time

from agendaparse.batch.heartbeat import SEND_HEARTBEAT, Heartbeat
from agendaparse.runtime.ocr_monitor import OcrProgress

_held = []


def double(number):
    return 2 * number


def pid_of(_):
    return os.getpid()


def hang(_):
    while True:
        time.sleep(1)


def hang_in_c(_):
    sum(range(10**12))  # a single C call, which holds the GIL


def exhaust_memory(_):
    held = []
    while True:
        held.append(os.urandom(1 << 20) * 16)


def hold_memory(megabytes):
    _held.append(os.urandom(megabytes << 20))
    return os.getpid()


def arrow_imports_pandas(_):
    import pyarrow as pa

    pa.array(["text"])
    return "pandas" in sys.modules


def abort(_):
    os.abort()


def print_noise(_):
    print("not a message")
    os.write(1, b"\0\0\0\0\0\0\0\1x")
    return "fine"


def fail(_):
    raise KeyError("a reason")


def start_subprocess(_):
    return subprocess.Popen([sys.executable, "-c", "import time; time.sleep(600)"]).pid


def outlast_limit(seconds):
    """Ask for more time as OCR does, and then hang. The child's own timer would end it halfway, unless it is reset."""
    sys.modules["__main__"]._exit_after(seconds / 2 - sys.modules["__main__"]._GRACE_SECONDS)
    SEND_HEARTBEAT.get()(Heartbeat("id", OcrProgress("picture", 1, 2), seconds))
    hang(None)
