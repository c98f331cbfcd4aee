"""Compare whole files in memory, without the cost of an archive."""

import datetime as dt

from agendaparse.archive.linking.files import StoredFile, _add_replacements
from agendaparse.archive.linking.repeated_files import find_repeated_files
from agendaparse.matching.copies.files import text_hash
from agendaparse.tabular.meeting_context import context_of_pack
from agendaparse.tabular.rows import file_columns
from agendaparse.utils.grouping import group_by
from tests.matching.files import file_of


def row_of(pack, source):
    return file_columns(pack, context_of_pack(pack, None, source), source) | {"pack": pack.source.sha256}


class SavedFiles:
    """Files in the order in which they are saved: a path, a text or result, and any columns that linking has set."""

    def __init__(self, files, damaged=()):
        self.packs = [file_of(text, source).pack for source, text, *_ in files]
        self.loaded = []
        self._hashes = [pack.source.sha256 for pack in self.packs]
        self._damaged = damaged
        stored = [self._stored(turn, source, *columns) for turn, (source, _, *columns) in enumerate(files)]
        _add_replacements(group_by(stored, lambda file: file.row["pack"]))
        self.found = find_repeated_files([file.row for file in stored], stored, self._hashes, self._load)

    @property
    def outcome(self):
        """Turns from 0: "0>1" if the first is left out for the second, and "0?1" if they are kept with a warning."""
        turn = self._hashes.index
        hidden = [f"{turn(pack)}>{turn(repeat.kept)}" for pack, repeat in self.found.repeats.items()]
        pairs = (sorted(turn(file.pack.source.sha256) for file in revision[:2]) for revision in self.found.doubtful)
        return " ".join(sorted([*hidden, *(f"{first}?{second}" for first, second in pairs)]))

    def _stored(self, turn, source, columns=()):
        pack = self.packs[turn]
        is_first = self._hashes.index(pack.source.sha256) == turn
        row = row_of(pack, source) | {
            "source": source,
            "name": source.rpartition("/")[2].partition("?")[0],
            "form": source.rpartition(".")[2].replace("md", "markdown"),
            "json": "stored" if is_first else None,
            "text_hash": text_hash(pack) if is_first else None,
            "added": dt.datetime.fromtimestamp(turn, dt.UTC),
        }
        reports = [{"title": report.title, "report_date": report.date} for report in pack.reports]
        return StoredFile(row | dict(columns), "", "", None, None, None, None, reports=reports)

    def _load(self, file):
        turn = self._hashes.index(file.row["pack"])
        self.loaded.append(turn)
        return None if turn in self._damaged else self.packs[turn]
