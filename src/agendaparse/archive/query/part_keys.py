"""Find the parts of a table that have a meeting's rows, so that a loop over meetings does not scan all for each."""

from typing import NamedTuple

import pyarrow.dataset as ds

from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.utils.grouping import group_pairs


class PartKey(NamedTuple):
    """A value that all the wanted rows have in one column."""

    column: str
    value: str


def parts_with(key: PartKey, catalogue: Catalogue, name: str, table: ds.Dataset) -> ds.Dataset:
    """Return the parts of a table in which some row has a value. Its column is read once for each snapshot."""
    if not isinstance(table, ds.FileSystemDataset):  # it was migrated, and is in memory
        return table
    if (cached := ("parts", name, key.column)) not in catalogue.lookup_tables:
        catalogue.lookup_tables[cached] = group_pairs(
            (value, part)
            for part in table.get_fragments()
            for value in part.to_table(table.schema, [key.column])[key.column].unique().to_pylist()
        )
    parts = catalogue.lookup_tables[cached].get(key.value, [])
    return ds.FileSystemDataset(parts, table.schema, table.format, table.filesystem)
