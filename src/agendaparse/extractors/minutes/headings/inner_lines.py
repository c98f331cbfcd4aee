"""Drop the chosen headings that the numbers or the decisions of the items show to be inside a minute."""

from bisect import bisect_left
from collections.abc import Sequence
from functools import partial
from itertools import pairwise, takewhile

from agendaparse.document import Block
from agendaparse.extractors.applications.headings import split_remark
from agendaparse.extractors.common.outlines.candidates import HeadingCandidate
from agendaparse.extractors.common.outlines.series import is_next_heading
from agendaparse.extractors.minutes.blocks import cues_in
from agendaparse.extractors.minutes.series import find_decision_series
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.labels import mentions_permission
from agendaparse.grammar.applications.outcomes import ADVISORY, is_about_application, read_decision, read_narrative
from agendaparse.grammar.applications.references import find_references
from agendaparse.grammar.applications.subjects import is_address
from agendaparse.grammar.decisions.paragraph_kinds import is_narrative
from agendaparse.grammar.meetings.minutes_words import OTHER_BUSINESS_TITLE, has_standing_words
from agendaparse.grammar.text import folded_words

_STAGE = regex.compile(  # of a hearing. "Hall Update" is other business.
    r"""(?: (?:(?:public|officer|member|committee|late|verbal)\S{0,2}\ )?
            (?: speakers? | speaking | objectors? | site\ (?:visit|inspection)s? | debate | discussion
              | presentation | updates? | representations )
          | questions ) :?""",
    regex.IX,
)


def without_clauses(blocks: Sequence[Block], headings: Sequence[HeadingCandidate]) -> list[HeadingCandidate]:
    """Drop the short clauses of a decision that interrupt the items: "2. Materials" between minutes 22 and 23."""
    numbered = [heading for heading in headings if heading.number is not None]
    if all(is_next_heading(*pair) for pair in pairwise(numbered)):
        return list(headings)
    in_series = {index for series in find_decision_series(blocks) for index in series}
    items = [heading for heading in numbered if heading.index not in in_series]
    clauses: set[int] = set()
    for heading in (heading for heading in numbered if heading.index in in_series):
        at = bisect_left(items, heading.index, key=lambda item: item.index)
        if at == 0 or heading.value.startswith(f"{items[at - 1].value}."):  # "22.1" may be a sub-item
            continue
        is_stray = (
            is_next_heading(items[at - 1], items[at]) if at < len(items) else heading.ordinal <= items[-1].ordinal
        )
        if is_stray:
            clauses.add(heading.index)
    return [heading for heading in headings if heading.index not in clauses]


def without_parts_of_titles(headings: Sequence[HeadingCandidate]) -> list[HeadingCandidate]:
    """Drop the subheadings that repeat a part of a title: "Mill Lane" between "9 Quay and Mill Lane" and minute 10."""
    numbered = [at for at, heading in enumerate(headings) if heading.number is not None]
    parts = {
        heading.index
        for start, end in pairwise(numbered)
        for heading in headings[start + 1 : end]
        if is_next_heading(headings[start], headings[end]) and _is_part_of_title(heading.title, headings[start].title)
    }
    return [heading for heading in headings if heading.index not in parts]


def without_parts_of_hearings(blocks: Sequence[Block], headings: Sequence[HeadingCandidate]) -> list[HeadingCandidate]:
    """Drop the stages of a hearing, such as "Updates" or "Speakers", between an application and the decision on it."""
    numbered = [at for at, heading in enumerate(headings) if heading.number is not None]
    parts: set[int] = set()
    for start, end in pairwise([*numbered, len(headings)]):
        is_last = end == len(headings)
        if not (is_last or is_next_heading(headings[start], headings[end])):
            continue  # a heading between them may be a minute that lost its number
        first, stop = headings[start].index, len(blocks) if is_last else headings[end].index
        is_part = partial(_is_part_of_hearing, blocks, first, stop)
        if stages := {heading.index for heading in takewhile(is_part, headings[start + 1 : end])}:
            parts |= stages & _in_hearings(blocks, first, stop)
    return [heading for heading in headings if heading.index not in parts]


def _is_part_of_hearing(blocks: Sequence[Block], start: int, end: int, heading: HeadingCandidate) -> bool:
    """Whether a heading names a stage of a hearing, or the text below it continues the application in the title."""
    title = heading.title
    if _STAGE.fullmatch(title) or (title.lower().startswith("public ") and has_standing_words(title)):
        return True
    if OTHER_BUSINESS_TITLE.match(title) or is_address(title) or is_about_application(title):
        return False
    if not _heads_application(blocks[start].full_text) or any(map(cues_in, blocks[start : heading.index])):
        return False
    below = (block.text for block in blocks[heading.index : end])
    return any("the application" in text.lower() or mentions_permission(text) for text in below)


def _in_hearings(blocks: Sequence[Block], start: int, end: int) -> set[int]:
    """The positions in a minute that are below the heading of an application and above its outcome."""
    heard: set[int] = set()
    opened: int | None = None
    for index in range(start, end):
        if opened is not None and _decides_application(blocks[index], blocks[index - 1]):
            heard.update(range(opened + 1, index))
            opened = None
        elif _heads_application(blocks[index].full_text):
            opened = index
        if ADVISORY.match(split_remark(blocks[index].text)[1]):  # "No objection" ends a consultee's hearing
            opened = None
    return heard


def _decides_application(block: Block, above: Block) -> bool:
    """Whether a block gives the outcome of an application, with a cue or in a sentence."""
    if not is_about_application(block.text):
        return False
    has_cue = bool(cues_in(block) or cues_in(above))
    return (read_decision(block.text) if has_cue else read_narrative(block.text)) is not None


def _heads_application(text: str) -> bool:
    """Whether a line has an application's number or names a licence, and is no sentence."""
    if is_narrative(text):
        return False
    return mentions_permission(text) or any(reference.certain for reference in find_references(text))


def _is_part_of_title(line: str, title: str) -> bool:
    words = set(folded_words(line))
    return len(words) > 1 and words < set(folded_words(title)) and not has_standing_words(line)
