"""Build the rows of `copies`, and the rows of `diagnostics` that warn about editions."""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import Final

from agendaparse.archive.filters import is_in
from agendaparse.archive.linking.files import CONFLICT, HIDDEN_CORRECTION, StoredFile
from agendaparse.archive.linking.repeated_files import RepeatedFiles, key_of
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.archive.storage.migrations import read_parts
from agendaparse.matching.copies.files import main_edition
from agendaparse.matching.names import ID_HASH_CHARS
from agendaparse.models import AgendaPack, Where
from agendaparse.models.common import Model, line_columns
from agendaparse.models.texts import texts_in
from agendaparse.tabular.collect import Row
from agendaparse.tabular.definitions.schema import RECORD_ID
from agendaparse.utils.grouping import group_by
from agendaparse.version import CORRECTED

MEETING_COLUMNS: Final = ("council", "committee", "meeting_date", "meeting_key")
EDITIONS: Final = "/editions/"
"""Is in the id of each warning about the records of a meeting."""
FILE_EDITIONS: Final = "/file-editions/"
"""Is in the id of each warning about whole files."""

_TOP_TABLES: Final = ("meetings", "members", "agenda_items", "reports", "rag_rows", "work_plan_entries", "sections")


def copy_row(key: str | None, copy: Row, preferred: Row) -> Row:
    """Return the row of `copies` for two records of a meeting."""
    return {
        "id": copy["id"], "pack": copy["pack"], "to_pack": preferred["pack"], "same_as": preferred["id"],
        "meeting_key": key, "differs": [], "whole_file": False,
    }  # fmt: skip


def warning_row(record: Row, other: str, message: str, evidence: Sequence[Where] = (), mark: str = EDITIONS) -> Row:
    """Return a warning about a record and another pack."""
    where = evidence[0] if evidence else None
    return {
        **{name: record[name] for name in ("pack", *MEETING_COLUMNS)},
        "id": f"{record['id']}{mark}{other[:ID_HASH_CHARS]}",
        "code": CONFLICT, "severity": "warning", "message": message,
        "page": where and where.page, "label": where and where.label, **line_columns(evidence),
        "page_file": where and where.file,
    }  # fmt: skip


def rows_of_repeated_files(catalogue: Catalogue, found: RepeatedFiles) -> Iterator[Row]:
    """Yield a row of `copies` for each record of the files that are copies."""
    records = _top_records(catalogue, {*found.repeats, *(repeat.kept for repeat in found.repeats.values())})
    for record in records.values():
        if repeat := found.repeats.get(record["pack"]):
            prefix = repeat.kept[:ID_HASH_CHARS]
            same = records.get(prefix + record["id"][ID_HASH_CHARS:]) or records[f"{prefix}/sections/0"]
            key = record["meeting_key"] if record["meeting_key"] == same["meeting_key"] else None
            yield copy_row(key, record, same) | {"differs": list(repeat.differs), "whole_file": True}


def doubtful_editions(found: RepeatedFiles) -> Iterator[Row]:
    """Yield a warning for each of two files that may be editions of one paper."""
    for old, new, difference, _ in found.doubtful:
        names = f"Two files named {new.name}" if old.name == new.name else f"{new.name} and {old.name}"
        message = f"{names} may be editions of one paper ({difference}). That is not certain, so both are kept."
        for file, other in ((old, new), (new, old)):
            row = found.rows[file.pack.source.sha256]
            edition = main_edition(file)
            record = row | {"id": f"{row['pack'][:ID_HASH_CHARS]}/{edition.path}", "meeting_key": key_of(row)}
            evidence = edition.section.where if edition.section else ()
            yield warning_row(record, other.pack.source.sha256, message, evidence, FILE_EDITIONS)


def hidden_corrections(
    catalogue: Catalogue,
    copies: Iterable[Row],
    files: Mapping[str, StoredFile],
    load: Callable[[StoredFile], AgendaPack | None],
) -> Iterator[Row]:
    """Yield a warning for each current record that lacks a value which the user corrected in its copy."""
    corrected = [copy for copy in copies if CORRECTED in (files[copy["pack"]].row["version"] or "")]
    records = _top_records(catalogue, {copy["to_pack"] for copy in corrected})
    for (pack, to_pack), rows in group_by(corrected, lambda copy: (copy["pack"], copy["to_pack"])).items():
        hidden, current = load(files[pack]), load(files[to_pack])
        if hidden is None or current is None:
            continue
        for copy in rows:
            record = records.get(re.sub(RECORD_ID, r"\1", copy["same_as"]))
            if record and (path := _lost_correction(copy, hidden, current)):
                message = (
                    f"{HIDDEN_CORRECTION} of {path} in {files[pack].name} is left out, because another edition is "
                    f"current. If it still applies, make it in the current {files[to_pack].name} too."
                )
                mark = FILE_EDITIONS if copy["whole_file"] else EDITIONS
                yield warning_row(record | {"id": copy["same_as"]}, pack, message, mark=mark)
                break


def _lost_correction(copy: Row, hidden: AgendaPack, current: AgendaPack) -> str | None:
    """The path of a correction in a copy, at which the current record has another value."""
    own, other = copy["id"].split("/")[1:], copy["same_as"].split("/")[1:]
    for correction in hidden.corrections:
        steps = re.findall(r"\w+", correction.path)
        if steps[: len(own)] == own and _content_at(hidden, steps) != _content_at(current, other + steps[len(own) :]):
            return correction.path
    return None


def _content_at(value: object, steps: Sequence[str]) -> object:
    """The value at a path. For a record it is the text, because its place on the page may differ."""
    for step in steps:
        if isinstance(value, tuple) and step.isdecimal():
            value = value[int(step)] if int(step) < len(value) else None
        else:
            value = getattr(value, step, None)
    return list(texts_in(value)) if isinstance(value, Model | tuple) else value


def _top_records(catalogue: Catalogue, packs: set[str]) -> dict[str, Row]:
    """The id, pack and meeting of each top-level record of some packs, by id."""
    if not packs:
        return {}
    records: dict[str, Row] = {}
    wanted = is_in("pack", packs)
    for table in _TOP_TABLES:
        for part in read_parts(catalogue, table, ("id", "pack", *MEETING_COLUMNS)):
            for row in part.filter(wanted).to_pylist():
                row["id"] = re.sub(RECORD_ID, r"\1", row["id"])
                records.setdefault(row["id"], row)
    return records
