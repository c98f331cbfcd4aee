"""List what is flagged in a pack by its paths, so that any row can be tested by its `id`."""

from collections.abc import Container, Iterator
from itertools import accumulate

from agendaparse.exporters.full_text.passages import passages_of
from agendaparse.models import AgendaPack, MinuteItem
from agendaparse.models.context.parents import origin_of


def exempt_paths(pack: AgendaPack) -> list[str]:
    """The paths of the outermost exempt records and texts, such as "minutes/0/items/4"."""
    paths = set(_record_paths(pack))
    if any(block.exempt for section in pack.sections for block in section.blocks):
        paths.update([path for path in _passage_paths(pack) if not is_within(path, paths)])
    return sorted(paths)


def is_within(path: str, paths: Container[str]) -> bool:
    """Whether a path is one of some others, or is below one."""
    return any(outer in paths for outer in accumulate(path.split("/"), "{}/{}".format))


def _record_paths(pack: AgendaPack) -> Iterator[str]:
    for name in ("minutes", "reports", "rag_tables", "work_plans"):
        yield from (f"{name}/{index}" for index, paper in enumerate(getattr(pack, name)) if paper.in_exempt_section)
    yield from (f"sections/{index}" for index, section in enumerate(pack.sections) if section.exempt)
    for index, listed in enumerate(pack.agenda):
        if origin_of(listed).is_exempt:
            yield from (f"agenda/{index}/text", f"agenda/{index}/applications", "meeting/notices")
    for index, report in enumerate(pack.reports):
        if not report.in_exempt_section:
            yield from (f"reports/{index}/tables/{at}" for at, table in enumerate(report.tables) if table.exempt)
    for index, minutes in enumerate(pack.minutes):
        for at, item in enumerate(() if minutes.in_exempt_section else minutes.items):
            yield from _paths_in_minute(item, f"minutes/{index}/items/{at}")


def _paths_in_minute(item: MinuteItem, path: str) -> Iterator[str]:
    if item.exempt:
        yield path
    elif item.has_exempt_text:
        for name in ("paragraphs", "resolutions"):
            yield from (f"{path}/{name}/{at}" for at, part in enumerate(getattr(item, name)) if part.exempt)
        # These have no flag of their own, and may be from either part of the minute.
        yield from (f"{path}/{name}" for name in ("declarations", "motions", "applications", "actions", "tables"))


def _passage_paths(pack: AgendaPack) -> Iterator[str]:
    """The paths that `add_full_text` gives the exempt blocks."""
    for number, passage in enumerate(passages_of(pack)):
        owner = passage.record or f"sections/{passage.section_index}"
        yield from (f"{owner}/passages/{number}/{at}" for at, block in enumerate(passage.blocks) if block.exempt)
