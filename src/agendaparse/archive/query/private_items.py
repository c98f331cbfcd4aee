"""Which items of business are private. An item combines the records of several papers, and has no flag of its own."""

from collections.abc import Sequence

from agendaparse.archive.filters import is_in
from agendaparse.archive.query.exempt_rows import exempt_rows
from agendaparse.archive.query.rows import Row
from agendaparse.archive.query.tables import Tables


def items_with_exempt_text(tables: Tables) -> set[str]:
    """The items of a meeting with an exempt recommendation, or with a minute that is exempt even in part."""
    exempt = exempt_rows(tables.catalogue)
    reports = {row["item_id"] for row in tables["recommendations"].rows("id", "item_id") if exempt.has(row["id"])}
    minutes = [row for row in tables["minutes"].rows("id", "item_id") if exempt.has_part_of(row["id"])]
    items = tables["items"].filter(is_in("minute", [row["id"] for row in minutes]))  # one may record several items
    return reports | {row["item_id"] for row in minutes} | {row["id"] for row in items.rows("id")}


def items_with_private_titles(tables: Tables, items: Sequence[Row]) -> set[str]:
    """Those of some rows of `items` that have their title from an exempt minute or report alone."""
    exempt = exempt_rows(tables.catalogue)
    wanted = is_in("item_id", {item["id"] for item in items})
    private, public = set(), set()
    for name in ("all_agenda_items", "all_minutes", "all_reports"):
        for row in tables[name].filter(wanted).rows("id", "item_id", "title"):
            if exempt.has(row["id"]):
                private.add(row["item_id"])
            else:
                public.add((row["item_id"], row["title"]))
    return {item["id"] for item in items if item["id"] in private and (item["id"], item["title"]) not in public}
