"""Set the flags of records, and find those that the user has corrected."""

from collections.abc import Sequence
from operator import is_
from typing import NamedTuple

from agendaparse.models import AgendaPack, MinuteItem, MinuteParagraph, Report, Resolution, Section, SectionBlock, Table
from agendaparse.models.common import Model

type Flagged = Section | SectionBlock | Table | MinuteItem | MinuteParagraph | Resolution


def with_values[M: Model](record: M, **values: object) -> M:
    """A record with some values. It is copied only if one is new, because few records are exempt."""
    is_unchanged = all(is_same(getattr(record, name), value) for name, value in values.items())
    return record if is_unchanged else record.model_copy(update=values)


def is_same(old: object, new: object) -> bool:
    """Whether two values are one object, or are tuples of the same objects. That is much quicker than `==`."""
    if isinstance(old, tuple) and isinstance(new, tuple):
        return len(old) == len(new) and all(map(is_, old, new, strict=True))
    return old is new


def flagged[R: Flagged](record: R, exempt: bool) -> R:
    """A record in which it and all its parts have one flag."""
    parts: dict[str, object] = {}
    if isinstance(record, Section):
        parts["blocks"] = tuple(flagged(block, exempt) for block in record.blocks)
    elif isinstance(record, SectionBlock) and record.table:
        parts["table"] = flagged(record.table, exempt)
    elif isinstance(record, MinuteItem):
        for name in ("paragraphs", "resolutions", "tables"):
            parts[name] = tuple(flagged(part, exempt) for part in getattr(record, name))
    return with_values(record, exempt=exempt, **parts)


class Corrected(NamedTuple):
    """The indexes of the records whose flag the user has set, or which the user added as exempt.

    `minutes` has those of the items in each set of minutes.
    """

    sections: set[int]
    reports: set[int]
    minutes: list[set[int]]


def corrected_records(pack: AgendaPack) -> Corrected:
    """Find the records whose flag no rule may change."""
    return Corrected(
        sections=_corrected(pack, "sections", pack.sections),
        reports=_corrected(pack, "reports", pack.reports),
        minutes=[_corrected(pack, f"minutes[{index}].items", own.items) for index, own in enumerate(pack.minutes)],
    )


def _corrected(pack: AgendaPack, path: str, records: Sequence[Section | Report | MinuteItem]) -> set[int]:
    found = set()
    for correction in pack.corrections:
        if correction.action == "add" or correction.path.endswith(".exempt"):
            wanted = correction.path.removesuffix(".exempt")
            for index, record in enumerate(records):
                if pack.source.files:  # the path may be that in the record's own file
                    is_named = path.split("[")[0] == wanted.split("[")[0] and record.where[:1] == correction.where[:1]
                else:
                    is_named = f"{path}[{index}]" == wanted
                if is_named and (correction.action == "correct" or record.exempt):
                    found.add(index)
    return found
