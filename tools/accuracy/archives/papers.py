"""Each paper's printed text, beside what agendaparse returns for it."""

import re
from collections import defaultdict
from typing import NamedTuple

from tools.accuracy.archives.items import digits, printed_series
from tools.accuracy.archives.text import printed_text
from tools.accuracy.common import archive_of, sha256_of

FILE_NAMES = "????-??-??.*"


class Cell(NamedTuple):
    """A number in a table."""

    pence: int
    is_payment: bool
    row_id: str
    row_text: str


class Paper:
    """The printed text and the result of one file. `pack` is None if the file was refused, which the user is told."""

    def __init__(self, path, text, pack, cells):
        self.path = path
        self.lines = [line.rstrip() for line in text.splitlines() if re.search(r"\w", line)]
        self.flat = " ".join(text.split())
        self.series, self.inner_lists = printed_series(self.lines)
        self.needs_review = pack.quality.needs_review if pack else True
        self.minutes = pack.minutes if pack else []
        self.attendance = [entry for minutes in self.minutes for entry in minutes.attendance]
        self.items = [item for minutes in self.minutes for item in minutes.items]
        self.resolutions = [resolution for item in self.items for resolution in item.resolutions]
        self.motions = [motion for item in self.items for motion in item.motions]
        self.cells = cells
        self.payments = [cell for cell in cells if cell.is_payment]


def cells_by_pack(archive):
    """The numbers in each pack's tables, in printed order."""
    query = "select id, pack, number, is_payment, row_text from table_cells where number is not null"
    rows = sorted(archive.sql(query).fetchall(), key=lambda row: digits(row[0].partition("/")[2]))
    cells = defaultdict(list)
    for cell_id, pack, number, is_payment, row_text in rows:
        cells[pack].append(Cell(round(abs(number) * 100), is_payment, cell_id.rpartition("/")[0], row_text))
    return cells


def read_papers(folders, cache):
    """Parse the papers in the bodies' folders, and return them by body."""
    papers = defaultdict(list)
    with archive_of(folders, cache, workers=2) as archive:
        cells = cells_by_pack(archive)
        for path in sorted(path for folder in folders for path in folder.glob(FILE_NAMES)):
            sha256 = sha256_of(path)
            try:
                pack = archive.pack(sha256)
            except KeyError:
                pack = None
            text = printed_text(path, cache / "text" / f"{sha256}.txt")
            papers[path.parent.name].append(Paper(path, text, pack, cells[sha256]))
    return papers
