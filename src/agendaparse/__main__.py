"""`python -m agendaparse`: the command, for when its script is not on the path."""

import os
import sys

if sys.path[0] == os.getcwd() and not sys.flags.safe_path:
    del sys.path[0]  # a `random.py` among the user's papers must not replace the standard module

from agendaparse.cli import app

app(prog_name="agendaparse")
