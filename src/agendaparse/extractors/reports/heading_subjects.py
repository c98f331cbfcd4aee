"""Give a kind to a heading in unfamiliar words, from its main word and from what is printed under it.

The word alone is not enough. "Audit Recommendations" and "Updated Appendices" may each head ordinary paragraphs.
"""

from itertools import takewhile

from agendaparse.document import Block, Item, Table
from agendaparse.extractors.reports.flow_blocks import Flow, is_heading, is_numbered, known_heading, number_and_title
from agendaparse.extractors.reports.list_tables import lists_appendices
from agendaparse.grammar.reports.appendices import read_appendix
from agendaparse.grammar.reports.headings import PartKind, cites_access_law, combined_with_recommendations, is_sentence
from agendaparse.grammar.reports.main_words import heads_statutory_advice, subjects_of
from agendaparse.grammar.reports.paper_lists import lists_nothing, starts_entry
from agendaparse.grammar.reports.recommendations import addresses_body, is_request, read_lead_in, starts_with_lead_in
from agendaparse.grammar.sentences import has_finite_verb, is_unfinished

_OPENING_BLOCKS = 2  # a subheading or a remark may come before the first request


def heads_recommendations(heading: Block, following: Flow) -> bool:
    """Whether a heading's main word is "Recommendations" or "Decision", and the text under it asks for one."""
    title = number_and_title(heading)[1]
    subjects = subjects_of(title)
    blocks = [item for item in _items_under(heading, following) if isinstance(item, Block)]
    if "recommendations" not in subjects:
        return "decision" in subjects and any(read_lead_in(block.text) for block in blocks[:1])
    if combined_with_recommendations(title) is not None:  # narrative comes first
        return any(starts_with_lead_in(block.text) for block in blocks)
    first_clause = [block for block in blocks if block.label][:1]
    if any(_asks(block.text) for block in (*blocks[:_OPENING_BLOCKS], *first_clause)):
        return True
    unusual = (block.text for block in blocks if known_heading(block) is None)  # a usual lead-in starts its own section
    return any(starts_with_lead_in(text) and is_unfinished(text) for text in unusual)


def heads_further_recommendations(heading: Block, following: Flow) -> bool:
    """Whether a heading is that of more of a report's own recommendations, and not of those that others have made.

    A list of instructions may be quoted, as under "Recommendations of the Peer Review". Its own text addresses a body.
    """
    first = next((item for item in _items_under(heading, following) if isinstance(item, Block)), None)
    if first is None or not (first.text.startswith("That ") or starts_with_lead_in(first.text)):
        return False
    return heads_recommendations(heading, following)


def _asks(text: str) -> bool:
    return is_request(text) or starts_with_lead_in(text) or (addresses_body(text) and is_unfinished(text))


def kind_by_main_word(heading: Block, following: Flow) -> PartKind | None:
    """The implication or the list that a heading in unfamiliar words starts; None if it starts neither."""
    title = number_and_title(heading)[1]
    subjects = subjects_of(title)
    if not subjects or read_appendix(title) is not None or is_sentence(heading.text):
        return None
    first = next((item for item in _items_under(heading, following) if not _introduces(item)), None)
    if "appendices" in subjects and ("background_papers" in subjects or _is_appendix(first)):
        return "appendices"
    if "background_papers" in subjects or ("background" in subjects and _qualifies_background(title)):
        return "background_papers"
    return "implication" if heads_statutory_advice(title) else None


def _items_under(heading: Block, following: Flow) -> list[Item]:
    """The items before the next heading that is one of the usual ones, or is set like this one."""
    start = 1 if following and _is_first_subheading(following[0]) else 0
    return [*following[:start], *takewhile(lambda item: not _ends_section(item, heading), following[start:])]


def _is_first_subheading(item: Item) -> bool:
    """Whether the line directly below a printed heading is under it. Without numbers, both may only be in bold."""
    if not isinstance(item, Block) or not item.lines:
        return False
    return is_heading(item) and item.label is None and known_heading(item) is None


def _ends_section(item: Item, heading: Block) -> bool:
    if not isinstance(item, Block) or not is_heading(item) or starts_with_lead_in(item.text):
        return False
    is_alike = (item.emphasis, item.level, is_numbered(item)) == (heading.emphasis, heading.level, is_numbered(heading))
    return (is_alike and not starts_entry(item.text)) or known_heading(item) is not None


def _introduces(item: Item) -> bool:
    """Whether an item is a subheading, or a line such as "These are attached:"."""
    if isinstance(item, Table) or starts_entry(item.text):
        return False
    return is_heading(item) or is_unfinished(item.text)


def _is_appendix(item: Item | None) -> bool:
    if isinstance(item, Table):
        return lists_appendices(item)
    if item is None:
        return False
    return lists_nothing(item.text) or (starts_entry(item.text) and not has_finite_verb(item.text))


def _qualifies_background(title: str) -> bool:
    """Whether "Background Information" is what the law requires to be listed: that "used" to write the report."""
    return cites_access_law(title) or not {"used", "relied"}.isdisjoint(title.casefold().split())
