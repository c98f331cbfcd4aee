"""The view `interests`: each declaration with the business that it concerns, its decisions and the member's votes."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Final

import pyarrow as pa

from agendaparse.archive.filters import is_in
from agendaparse.archive.query.decisions import DECISION_SOURCES, combine_decisions, is_business
from agendaparse.archive.query.declared_business import declared_questions
from agendaparse.archive.query.parts import read_parts
from agendaparse.archive.query.rows import Readers, Row, grouped
from agendaparse.archive.query.stored_files import PackFile
from agendaparse.tabular.definitions.link_tables import INTERESTS

_WITHDRAWAL: Final = {True: "withdrew", False: "stayed", None: None}


def combine_interests(declarations: Sequence[Row], tables: Readers, files: Mapping[str, PackFile]) -> pa.Table:
    """Build the rows of the view for some rows of `declarations`."""
    business = _Business(tables, {key for row in declarations for key in row["concerns"] or ()}, files)
    rows = []
    for declaration in declarations:
        file = files.get(declaration["pack"], PackFile())
        own = declaration | {"declaration": declaration["id"], "file": file.name_for(declaration), "url": file.url}
        own |= {name: declaration[name] or declaration["who"] for name in ("name", "name_raw")}
        own |= {"minute": None, "item_id": None}
        found = [row for key in declaration["concerns"] or () for row in business.rows(key, declaration)]
        rows += [own | row | {"id": f"{declaration['id']}/{index}"} for index, row in enumerate(found or [{}])]
    return pa.Table.from_pylist(rows, INTERESTS.schema)


def describe_interest(kind: str | None, withdrew: bool | None) -> str | None:
    """Describe what is minuted of a declaration: "non-pecuniary, stayed"."""
    return ", ".join(filter(None, (kind and kind.replace("_", "-"), _WITHDRAWAL[withdrew]))) or None


class _Business:
    """Some minutes, with their decisions, motions and named votes."""

    def __init__(self, tables: Readers, keys: set[str], files: Mapping[str, PackFile]) -> None:
        # Where two editions are kept, a minute of the second may be hidden as a copy.
        self._same_as = {row["id"]: row["same_as"] for row in tables["copies"].filter(is_in("id", keys)).rows()}
        wanted = is_in("id", {*keys, *self._same_as.values()})
        minutes = tables["minutes"].filter(wanted).rows("id", "pack", "number", "title", "text", "item_id", "matter_id")
        in_packs = is_in("pack", {row["pack"] for row in minutes})
        rows = {name: tables[name].filter(in_packs).rows(*columns) for name, columns in DECISION_SOURCES.items()}
        decisions = combine_decisions(rows | {"minutes": minutes}, files).to_pylist()
        voters = tables["people"].filter(in_packs).where(record_table="votes").rows("record", "person_id", "part")
        self._minutes = {row["id"]: row for row in minutes}
        self._decisions = grouped(filter(is_business, decisions), "minute")
        self._motions = grouped(rows["motions"], "minute")
        self._parts = read_parts(tables, minutes, rows["motions"], decisions)
        self._votes = {(row["record"], row["person_id"]): row["part"] for row in voters if row["person_id"]}

    def rows(self, key: str, declaration: Row) -> list[Row]:
        """The columns about a minute, once for each of its decisions and of the member's other named votes."""
        if (minute := self._minutes.get(self._same_as.get(key, key))) is None:
            return []
        about = {"minute": minute["id"], **{name: minute[name] for name in ("number", "title", "item_id", "matter_id")}}
        return [about | row for row in self._questions(minute["id"], declaration)] or [about]

    def _questions(self, minute: str, declaration: Row) -> Iterator[Row]:
        questions = declared_questions(
            declaration,
            self._minutes[minute],
            self._motions[minute],
            self._decisions[minute],
            self._parts[minute],
        )
        if declaration["minute"] == minute:  # it is made when its subject is reached
            later = [
                question
                for question in questions
                if not (question.decisions and _is_above(question.decisions[-1], declaration))
            ]
            questions = later or questions
        motions = {
            row["id"]: {
                "motion": row["id"], "motion_text": row["text"], "motion_outcome": row["outcome"],
                "vote": self._votes.get((f"{row['id']}/vote", declaration["person_id"])),
            }
            for question in questions
            for row in question.motions
        }  # fmt: skip
        decisions = [row for row in self._decisions[minute] if any(row in question.decisions for question in questions)]
        deciding = {row["motion"] for row in decisions}
        yield from (row for key, row in motions.items() if row["vote"] and key not in deciding)
        yield from ({"decision": row["text"], **motions.get(row["motion"], {})} for row in decisions)


def _is_above(row: Row, other: Row) -> bool:
    if row["last_line"] and other["first_line"]:
        return bool(row["last_line"] < other["first_line"])
    return bool(row["bbox"] and other["bbox"]) and (row["page"], row["bbox"][3]) < (other["page"], other["bbox"][1])
