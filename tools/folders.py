"""Where the tests and tools find the project, its invented papers, and the real papers, which are not in it."""

import os
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
FIXTURES = ROOT / "fixtures"
REAL_PAPERS = Path(os.environ.get("AGENDAPARSE_PAPERS") or ROOT.parent / "shared").resolve()
UNPACKED_ROUNDS = Path(tempfile.gettempdir()) / "unseen"
