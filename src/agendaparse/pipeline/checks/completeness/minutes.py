"""Checks of the heading and the items of minutes."""

from collections import Counter
from collections.abc import Iterator

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.capitals import upper_first
from agendaparse.models import Diagnostic, Minutes
from agendaparse.models.minute_links import in_item
from agendaparse.models.prose import minute_name
from agendaparse.pipeline.checks.completeness.findings import implausible, lost_fields, missing_fields, quoted
from agendaparse.pipeline.checks.completeness.headings import check_headings
from agendaparse.pipeline.checks.completeness.printed import Blocks, committee_line
from agendaparse.pipeline.checks.completeness.values import check_bodies, check_titles

MIN_EMPTY_ITEMS = 3
EMPTY_ITEM_SHARE = 0.5  # a heading over sub-items is empty too, so a few are normal
MAX_TITLE_WORDS = 60
MANY_DECISIONS = 3  # under one heading
MIN_WORDS = 300  # shorter minutes may well have one main item
MIN_POSSIBLE_TITLES = 2

_POSSIBLE_TITLE = regex.compile(
    r"""
    \p{Lu}[\p{L}’'&/]{2,20} (?:\ [\p{L}’'&/]{1,20}){0,4}
    (?= $ | :\ | :$ | \ [-–]\  )                             # "Play Area", "Play area: the swing is mended"
    """,
    regex.VERBOSE,
)


def check_minutes_outline(minutes: Minutes, blocks: Blocks) -> Iterator[Diagnostic]:
    """Report missing fields, empty items, implausible titles and headings that did not become items."""
    yield from missing_fields("minutes", {"date": minutes.date, "items": minutes.items}, minutes.where)
    if not minutes.committee:
        yield from lost_fields("minutes", {"committee": committee_line(blocks)}, minutes.where)
    yield from check_bodies(minutes.committee, minutes.council, minutes.where)
    yield from _check_empty_items(minutes)
    yield from _check_overfull_items(minutes)
    yield from check_titles(minutes.items)
    yield from check_headings(minutes.items, blocks, "minutes")
    yield from _check_number_prefix(minutes, blocks)
    for index, item in enumerate(minutes.items):
        if item.title and len(item.title.split()) > MAX_TITLE_WORDS:
            yield from in_item(index, [implausible("item title", item.title, "is as long as a paragraph", item.where)])


def _check_number_prefix(minutes: Minutes, blocks: Blocks) -> Iterator[Diagnostic]:
    """Report a repeated fragment such as "CAB/", which is left over when a minute number wraps in a narrow column."""
    fragments = Counter(block.text for block in blocks if block.text.endswith("/") and _is_prefix(block.text))
    numbered = [item for item in minutes.items if item.number]
    for prefix, count in fragments.most_common(1):
        is_usual = count > 1 and 2 * count >= len(numbered)  # unlike "AB/" in a column of owners
        if is_usual and numbered and not any(prefix in (item.number or "") for item in numbered):
            first = numbered[0]
            yield implausible("minute number", first.number or "", f"may lack the prefix {prefix}", first.where)


def _is_prefix(text: str) -> bool:
    return " " not in text and not any(map(str.islower, text))


def _check_overfull_items(minutes: Minutes) -> Iterator[Diagnostic]:
    """Report an item that may hold several. Without numbers, no gap in a sequence shows that a heading was missed."""
    if 2 * sum(item.number is None for item in minutes.items) <= len(minutes.items):
        return
    lengths = [sum(paragraph.text.count(" ") + 1 for paragraph in item.paragraphs) for item in minutes.items]
    total = sum(lengths)
    counts = [
        max(len(item.resolutions), sum(motion.kind == "original" for motion in item.motions)) for item in minutes.items
    ]
    for index, (item, words, decisions) in enumerate(zip(minutes.items, lengths, counts, strict=True)):
        has_most = decisions >= MANY_DECISIONS and 2 * decisions > sum(counts)
        if has_most or 2 * words > total > MIN_WORDS:
            holds = f"{decisions} decisions" if has_most else "most of the text"
            titles = [match[0] for paragraph in item.paragraphs if (match := _POSSIBLE_TITLE.match(paragraph.text))]
            example = f", such as {quoted(titles[0])}" if titles else ""
            yield Diagnostic(
                code="heading-unclaimed",
                severity="warning" if has_most or len(titles) >= MIN_POSSIBLE_TITLES else "info",
                message=f"{upper_first(minute_name(item))} holds {holds}, "
                f"so headings in it may have been missed{example}.",
                item_index=index,
                where=item.where[:1],
            )
            return


def _check_empty_items(minutes: Minutes) -> Iterator[Diagnostic]:
    empty = [item for item in minutes.items if not (item.paragraphs or item.resolutions or item.tables)]
    if len(empty) >= max(MIN_EMPTY_ITEMS, EMPTY_ITEM_SHARE * len(minutes.items)):
        yield Diagnostic(
            code="minute-items-empty",
            message=f"{len(empty)} of {len(minutes.items)} items of the minutes have a heading and no text.",
            where=empty[0].where,
            counts={"empty": len(empty), "items": len(minutes.items)},
        )
