"""Where the tests and tools find real papers, which are not in the repository."""

import os
import tempfile
from pathlib import Path

REAL_PAPERS = Path(os.environ.get("AGENDAPARSE_PAPERS") or Path(__file__).resolve().parents[3] / "shared").resolve()
UNPACKED_ROUNDS = Path(tempfile.gettempdir()) / "unseen"
