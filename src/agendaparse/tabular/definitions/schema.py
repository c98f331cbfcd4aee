"""All tables of the archive. The Arrow schemas, the reference page and the exporters are generated from them.

The key of each table is `id`. A record's id is the prefix of the pack's hash and the record's path in the pack's JSON
("3f2a…/minutes/0/items/4"), so it is stable as long as the pack is parsed to the same records.
"""

import re
from collections.abc import Container, Mapping
from types import MappingProxyType
from typing import Final

from agendaparse.tabular.definitions.answer_tables import ANSWER_TABLES
from agendaparse.tabular.definitions.columns import ArchiveTable
from agendaparse.tabular.definitions.file_tables import COPIES, FILES, LINKS
from agendaparse.tabular.definitions.link_tables import DECISIONS, INTERESTS, ITEMS, PERSONS
from agendaparse.tabular.definitions.meeting_tables import MEETING_TABLES
from agendaparse.tabular.definitions.minutes_tables import MINUTES_TABLES
from agendaparse.tabular.definitions.report_tables import REPORT_TABLES
from agendaparse.tabular.definitions.text_tables import TEXT_TABLES

_RECORDS = (*MEETING_TABLES, *MINUTES_TABLES, *REPORT_TABLES, *TEXT_TABLES)

TABLES: Final[Mapping[str, ArchiveTable]] = MappingProxyType(
    {
        table.name: table
        for table in (*_RECORDS, ITEMS, DECISIONS, PERSONS, FILES, LINKS, COPIES, INTERESTS, *ANSWER_TABLES)
    }
)
"""Every table of the archive by name."""

RECORD_TABLES: Final = tuple(table.name for table in _RECORDS)
"""The tables of what documents contain. NAME leaves out copies, and `all_NAME` includes them."""

PERSON_NAMES: Final[Mapping[str, Mapping[str, str]]] = {
    "members": {"name": "person_id"},
    "attendance": {"name": "person_id", "substituting_for": "substituting_for_id"},
    "declarations": {"name": "person_id"},
    "motions": {"proposer": "proposer_id", "seconder": "seconder_id"},
    "people": {"name": "person_id"},
}
"""Table → each column with a person's one name → the column with their id. COLUMN_raw has the printed name."""

RECORD_ID: Final = r"^([^/]+/(?:meeting|[^/]+/[^/]+))(?:/.*)?$"
"""Matches an `id`. Group 1 is the id of its top-level record ("3f2a…/minutes/0"), which is the unit of copies."""

PART_ID: Final = r"^([^/]+/minutes/[^/]+/(?:items|attendance)/[^/]+)(?:/.*)?$"
"""Matches the `id` of a minute or an attendee, or of a row in one. If two editions of minutes are kept, these are the
unit of copies."""


def is_copy(row: str, copies: Container[str]) -> bool:
    """Whether the row with an `id` is in a copy, given the ids in `copies`."""
    return any(re.sub(pattern, r"\1", row) in copies for pattern in (RECORD_ID, PART_ID))
