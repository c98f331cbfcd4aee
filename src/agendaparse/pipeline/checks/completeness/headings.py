"""Blocks that are printed like the headings of items, but did not become items."""

from collections import Counter
from collections.abc import Iterator, Sequence
from statistics import mode
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.labels import integers_in
from agendaparse.grammar.numbers.references import find_reference
from agendaparse.models import AgendaItem, Diagnostic, MinuteItem, SectionBlock
from agendaparse.pipeline.checks.completeness.findings import quoted
from agendaparse.pipeline.checks.completeness.printed import Blocks, key_of, without_ignored
from agendaparse.pipeline.checks.minute_finder import MinuteFinder

MAX_HEADING_CHARS = 200
MIN_UPPER_CASE_LETTERS = 7
COMPARED_CHARS = 24  # at the start of a title
MIN_UNNUMBERED = 2  # a single unnumbered heading is usually a group heading or a sub-heading
MIN_LETTERED = 2
MAX_MINOR_WORD_CHARS = 4  # "of", "the" and "with" are not capitalised in a title

_LETTER = regex.compile(r"\(?\p{Ll}[.)]")
_DIGITS = regex.compile(r"\d+")
_NOT_AN_ITEM = regex.compile(
    r"""\W*(?:
      (?:it\ was\ )?(?:resolved|recommend|agreed|noted|decision|carried|action)   # RESOLVED
    | (?:\w+\ )?resolution\b                                                     # COUNCIL RESOLUTION
    | reasons?\b|motion\b|amendment                                              # REASONS FOR THE DECISION
    | (?:for|against|abstain|abstentions?)\b                                     # AGAINST (4)
    | present|in\ attendance                                                     # PRESENT
    | chair|convener|mayor|signed|dated?\b                                       # CHAIRMAN
    | part\ \w{1,3}\b|appendix|annex|notes?\b                                    # PART B
    )""",
    regex.IGNORECASE | regex.VERBOSE,
)
_STANDING_TITLE = regex.compile(
    r"""
      (?:declarations?|disclosures?)\ of\ [\w ’']{0,30}interests?[\w ]{0,25}     # Declarations of Interest
    | minutes\ of\ (?:the\ )?(?:previous|last)\ meeting                          # Minutes of the last meeting
    | (?:any\ other|urgent)\ (?:urgent\ )?(?:business|items)                     # Any other urgent business
    | matters\ arising
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_OTHER_BUSINESS = regex.compile(r"(?i)(?:a\.?o\.?(?:c\.?)?b|any other (?:competent )?business)\W{0,2}")


class _HeadingStyle(NamedTuple):
    """How a block is printed. `number` is its label with each run of digits replaced by "0"."""

    heading_level: int | None
    upper_case: bool
    number: str

    @classmethod
    def of(cls, block: SectionBlock) -> _HeadingStyle:
        upper_case = block.text.isupper() and sum(map(str.isalpha, block.text)) >= MIN_UPPER_CASE_LETTERS
        level = block.level if block.kind == "heading" else None
        return cls(level, upper_case, _DIGITS.sub("0", block.label or "").rstrip("."))

    @property
    def is_emphasised(self) -> bool:
        return self.upper_case or self.heading_level is not None


def check_headings(items: Sequence[AgendaItem | MinuteItem], blocks: Blocks, paper: str) -> Iterator[Diagnostic]:
    """Report `heading-unclaimed` for likely item headings that are not the title or group of any item.

    In minutes, a line without a number or upper case is more often a sub-heading, so it is only `info`.
    """
    if missed := _missed_headings(items, without_ignored(blocks)):
        first = quoted(f"{missed[0].label or ''} {missed[0].text}")
        more = f" There are {len(missed)} such lines." if len(missed) > 1 else ""
        is_likely = paper != "minutes" or any(map(_is_likely_item, missed))
        minute_items = [item for item in items if isinstance(item, MinuteItem)]
        yield Diagnostic(
            code="heading-unclaimed",
            severity="warning" if is_likely else "info",
            message=f"In the {paper}, {first} looks like the heading of an item but was not read as one, "
            f"so an item may be missing.{more}",
            item_index=MinuteFinder(minute_items, blocks).index_of(missed[0].full_text, missed[0]),
            where=missed[0].where,
            counts={"headings": len(missed)},
        )


def _is_likely_item(block: SectionBlock) -> bool:
    return bool(block.label or block.text.isupper() or _OTHER_BUSINESS.fullmatch(block.text))


def _missed_headings(items: Sequence[AgendaItem | MinuteItem], blocks: Blocks) -> Blocks:
    """The blocks that look like item headings, by the strongest evidence there is: number, title, or style alone."""
    short = [block for block in blocks if block.text and len(block.text) <= MAX_HEADING_CHARS]
    keys = [key_of(block.text[: 2 * COMPARED_CHARS])[:COMPARED_CHARS] for block in short]
    positions = _item_positions(items, short, keys)
    usual = mode(_HeadingStyle.of(short[index]) for index in positions) if positions else None
    others = _unclaimed_blocks(items, short, keys, positions)
    others = {index: block for index, block in others.items() if not _starts_with_case(block)}
    numbered = _in_sequence([block for block in others.values() if _is_numbered_heading(block, usual)], items)
    if missed := numbered or list(filter(_is_standing_title, others.values())):
        return missed
    first_title = key_of(items[0].title)[:COMPARED_CHARS] if items else ""
    start = next((index for index in positions if keys[index].startswith(first_title)), len(short))
    return _missed_by_style(items, [block for index, block in others.items() if index > start], usual)


def _item_positions(items: Sequence[AgendaItem | MinuteItem], blocks: Blocks, keys: Sequence[str]) -> list[int]:
    """The indexes of the items' own headings. A numbered heading may continue after its title, with a page range."""
    titles = {key_of(item.title)[:COMPARED_CHARS] for item in items} - {""}
    by_number = {key_of(item.number): key_of(item.title)[:COMPARED_CHARS] for item in items if item.number}
    return [
        index
        for index, (block, key) in enumerate(zip(blocks, keys, strict=True))
        if key in titles or key.startswith(by_number.get(key_of(block.label)) or "\n")
    ]


def _unclaimed_blocks(
    items: Sequence[AgendaItem | MinuteItem], blocks: Blocks, keys: Sequence[str], positions: Sequence[int]
) -> dict[int, SectionBlock]:
    """The blocks, by index, that are no part of an item's heading and are not usual sub-headings."""
    claimed = "\n".join(key_of(f"{item.group or ''} {item.number or ''} {item.title or ''}") for item in items)
    return {
        index: blocks[index]
        for index in sorted(set(range(len(blocks))).difference(positions))
        if keys[index] not in claimed and not _NOT_AN_ITEM.match(blocks[index].text)
    }


def _missed_by_style(items: Sequence[AgendaItem | MinuteItem], body: Blocks, usual: _HeadingStyle | None) -> Blocks:
    """The lettered or unnumbered blocks after the first item that are printed like titles."""
    if items and isinstance(items[0], AgendaItem) and (lettered := _lettered_titles(body)):
        return lettered
    unnumbered = [block for block in body if _is_unnumbered_heading(block, usual)]
    repeats = Counter(block.text for block in unnumbered)
    unnumbered = [block for block in unnumbered if repeats[block.text] == 1]  # "DISCUSSION" under each item
    # More such lines than items means that the style is also used for sub-headings.
    return unnumbered if MIN_UNNUMBERED <= len(unnumbered) <= len(items) else []


def _lettered_titles(blocks: Blocks) -> Blocks:
    """Lettered lines in title case, which on an agenda are sub-items. A list in a description is in sentence case."""
    titles = [block for block in blocks if _LETTER.fullmatch(block.label or "") and _is_title_case(block.text)]
    return titles if len(titles) >= MIN_LETTERED else []


def _is_title_case(text: str) -> bool:
    words = [word for word in text.split() if len(word) > MAX_MINOR_WORD_CHARS]
    return len(words) > 1 and all(word[0].isupper() for word in words) and text[-1].isalpha()


def _in_sequence(headings: Blocks, items: Sequence[AgendaItem | MinuteItem]) -> Blocks:
    """The headings whose number is next to that of an item or another heading, unlike a house or page number."""
    labels = (*(heading.label for heading in headings), *(item.number for item in items))
    numbers = {tuple(integers_in(label or "")) for label in labels}
    return [block for block in headings if not numbers.isdisjoint(_neighbours(integers_in(block.label or "")))]


def _neighbours(numbers: Sequence[int]) -> Iterator[tuple[int, ...]]:
    """Yield the numbers with one part a step up or down: (23, 7), (25, 7), (24, 6) and (24, 8) for "24/7"."""
    for index, number in enumerate(numbers):
        for step in (-1, 1):
            yield (*numbers[:index], number + step, *numbers[index + 1 :])


def _is_numbered_heading(block: SectionBlock, usual: _HeadingStyle | None) -> bool:
    """Whether a block is numbered and emphasised like the items, or in upper case where the items have no number."""
    style = _HeadingStyle.of(block)
    if "0" not in style.number or not style.is_emphasised:
        return False
    if usual is None or not usual.number:
        return style.upper_case
    return style == usual or (style.upper_case and usual.upper_case and style.number == usual.number)


def _starts_with_case(block: SectionBlock) -> bool:
    """Whether a block starts with the reference of a planning application, as the entries of a parish's list do."""
    return find_reference(block.label or block.text.partition(" ")[0]) is not None


def _is_standing_title(block: SectionBlock) -> bool:
    if _OTHER_BUSINESS.fullmatch(block.text):  # alone on a line, it is a heading in any style
        return not block.label
    is_heading = block.kind == "heading" or block.text.isupper()
    return is_heading and _STANDING_TITLE.fullmatch(block.text.rstrip(".")) is not None


def _is_unnumbered_heading(block: SectionBlock, usual: _HeadingStyle | None) -> bool:
    """Whether a block has the emphasis of the items' titles and no number. Bold alone may mark a sub-heading."""
    if usual is None or block.label or not (usual.upper_case or (usual.is_emphasised and not usual.number)):
        return False
    return _HeadingStyle.of(block)[:2] == usual[:2] and not block.text.endswith(":")
