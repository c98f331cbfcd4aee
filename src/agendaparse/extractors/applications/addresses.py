"""Addresses that are printed as on an envelope, with a line for each part."""

from collections.abc import Sequence

from agendaparse.document import Block
from agendaparse.extractors.applications.lines import FieldLine
from agendaparse.grammar.applications.comments import read_comment
from agendaparse.grammar.applications.references import find_references
from agendaparse.grammar.applications.subjects import address_score, is_address_line, split_subject, starts_site
from agendaparse.grammar.text import POSTCODE, join_lines
from agendaparse.layout.margins import next_word_fitted


def with_whole_addresses(lines: Sequence[FieldLine]) -> list[FieldLine]:
    """Join the lines of each address, from its postcode upwards."""
    joined: list[FieldLine] = []
    margin = None
    for line in lines:
        if POSTCODE.search(line.text) and not address_score(POSTCODE.sub("", line.text)) and is_address_line(line.text):
            margin = _right_margin(lines) if margin is None else margin
            while joined and line.field is None and not starts_site(line.text):
                joined[-1:] = _split_below_works(joined[-1], margin)
                if not _is_above_postcode(joined[-1]) or _ends_with_works(joined):
                    break
                above = joined.pop()
                line = above._replace(text=f"{above.text} {line.text}", continued=(line.source, *line.continued))
        joined.append(line)
    return joined


def _right_margin(lines: Sequence[FieldLine]) -> float:
    blocks = (line.source for line in lines if isinstance(line.source, Block))
    return max((printed.box.x1 for block in blocks for printed in block.lines), default=0.0)


def _split_below_works(line: FieldLine, margin: float) -> list[FieldLine]:
    """Split a paragraph in which layout joined works to the start of an address, where a line was ended by hand."""
    printed = line.source.lines if isinstance(line.source, Block) else []
    for start in range(1, len(printed)):
        parts = [printed_line.text for printed_line in printed[start:]]
        address = join_lines(parts)
        works = line.text.removesuffix(f" {address}")
        is_cut = works != line.text and next_word_fitted(printed[start - 1], printed[start], margin)
        if is_cut and split_subject(works).proposal and all(map(is_address_line, parts)):
            return [line._replace(text=works), *(line._replace(text=part, field=None) for part in parts)]
    return [line]


def _ends_with_works(lines: Sequence[FieldLine]) -> bool:
    """Whether the last line is works in capitals, directly below a reference: "Garage and Office"."""
    return len(lines) > 1 and " and " in lines[-1].text and bool(find_references(lines[-2].text.partition(" ")[0]))


def _is_above_postcode(line: FieldLine) -> bool:
    """Whether a line can be an earlier part of the address below it."""
    if line.field not in (None, "site") or line.emphasised or POSTCODE.search(line.text):
        return False
    return is_address_line(line.text) and not (find_references(line.text) or read_comment(line.text))
