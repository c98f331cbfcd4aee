"""Read the box in which a report's form gives its revenue and capital costs, and how each is funded."""

from collections.abc import Sequence

from agendaparse.document import Block, Item, Table
from agendaparse.document.texts import blocks_in, sources_of
from agendaparse.extractors.reports.structure import LabelledText
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.sums import sums_in
from agendaparse.grammar.reports.main_words import adviser_of

KIND = "Financial summary"
"""The kind of its implication. The box has no heading."""

_MAX_ROWS = 6  # of a table; a longer one is a budget
_COST = r"(?:(?:revenue|capital)(?:\s(?:costs?|expenditure|spend))?|(?:total|one[\s-]off|ongoing|annual)\scosts?)"
_FUNDING = r"(?:source\sof|funding\ssource|funded\s(?:by|from))\b"
_FIRST_FIELD = regex.compile(rf"{_COST}\s?:?\s?(?:$|£|{_FUNDING}|(?:nil|none|n/a)\b)", regex.IGNORECASE)
_FUNDING_LABEL = regex.compile(rf"\b(?=\p{{Lu}})(?i:{_FUNDING})")
_COST_WITH_SUM = regex.compile(
    rf"""\b (?<!\bof\s) {_COST} \s? :? \s?                       # "Capital Cost", but not "Source of Capital"
         £ \s? \d (?:[\d,.]{{0,15}}\d)? (?: \s? (?:k|m|bn|million) \b )?
    """,
    regex.IGNORECASE | regex.VERBOSE,
)


def starts_cost_box(item: Item, following: Sequence[Item]) -> bool:
    """Whether an item starts with the label of a cost, and that of its funding is in it or beside it."""
    if isinstance(item, Table):
        if len(item.rows) > _MAX_ROWS or not _FIRST_FIELD.match(item.text):
            return False
        return _FUNDING_LABEL.search(item.text) is not None
    if item.label is not None or not _FIRST_FIELD.match(item.text):
        return False
    beside = (later for later in following if isinstance(later, Block) and later.position.row == item.position.row)
    return any(_FUNDING_LABEL.search(block.text) for block in (item, *beside))


def read_cost_box(items: Sequence[Item]) -> list[LabelledText]:
    """The costs that are filled in, as one implication: "Capital Cost £400,000". A £0 beside a sum is left out."""
    blocks = list(blocks_in(items))
    costs = _COST_WITH_SUM.findall(" ".join(block.full_text for block in blocks))
    if not costs:
        return []
    above_zero = [cost for cost in costs if any(sums_in(cost))]
    sources = [source for item in items for source in (item.cells if isinstance(item, Table) else sources_of([item]))]
    return [LabelledText(KIND, "; ".join(above_zero or costs), sources)]


def without_repeated_costs(implications: Sequence[LabelledText]) -> list[LabelledText]:
    """Leave out a box if the finance officer's advice gives each of its sums, and so says more about them."""
    advice = (other.text for other in implications if other.label != KIND and adviser_of(other.label) == "finance")
    advised = {amount for text in advice for amount in sums_in(text)}
    return [found for found in implications if found.label != KIND or not advised.issuperset(sums_in(found.text))]
