"""An Excel export that runs out of space ends with a message, whichever file it was writing."""

import subprocess
import sys

import pytest

from tools.folders import FIXTURES

pytest.importorskip("openpyxl")
pytest.importorskip("resource")

EXPORT = """
import resource, sys
from pathlib import Path
import agendaparse
from agendaparse.archive.export.excel import write_excel
from agendaparse.archive.export.rowsets import PackRows

rows = PackRows(agendaparse.parse(sys.argv[1]))
for limit in (100, 3_000, 10_000):  # a write beyond this size fails as on a full disk
    resource.setrlimit(resource.RLIMIT_FSIZE, (limit, resource.RLIM_INFINITY))
    try:
        write_excel(rows, Path("out.xlsx"))
    except agendaparse.SourceError as error:
        print(error)
"""


@pytest.mark.extended
def test_a_full_disk_prints_no_traceback(tmp_path):
    paper = FIXTURES / "packs/wickmere-parish/agenda.pdf"
    done = subprocess.run([sys.executable, "-c", EXPORT, paper], cwd=tmp_path, capture_output=True, text=True)
    assert done.stderr == ""
    assert done.stdout.count("There is no space on the disk") == 3
    assert list(tmp_path.iterdir()) == []
