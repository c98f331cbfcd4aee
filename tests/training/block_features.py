"""Features for predicting the role of a block: its style, position, numbering and vocabulary.

They are not in the library, because no model fitted on them has beaten the rules.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from statistics import fmean, median

from agendaparse.document import Block
from agendaparse.grammar.attendance.labels import attendance_label
from agendaparse.grammar.debates.decisions import find_cues, opening_cue
from agendaparse.grammar.meetings.minutes_words import STANDING_ITEMS
from agendaparse.grammar.meetings.paper_words import cues_in
from agendaparse.grammar.names.parse import starts_with_person
from agendaparse.grammar.numbers.labels import parse_label
from agendaparse.grammar.numbers.pages import find_page_range
from agendaparse.grammar.reports.headings import heading_kind, split_number
from agendaparse.roles.minutes.headings.titles import SENTENCE_WORD
from agendaparse.roles.outlines import EDGE_TOLERANCE, BlockStyle, HeadingCandidate, find_series

Features = dict[str, float]

STYLE_FLAGS = ("bold", "italic", "underlined", "capitals", "centred", "bullet", "lead")
LENGTHS = (3, 8, 16, 40)  # words
SHARED = ("standing", "in the series", "sentence", "numbered")
"""The features whose mean over all blocks in one style is a feature of each of them."""


def block_features(blocks: Sequence[Block]) -> list[Features]:
    """Return the features of each block: its own, its neighbours', and those of blocks with the same style."""
    series = _series(blocks)
    size, left = median(block.size for block in blocks), median(block.left for block in blocks)
    own = [
        _own_features(block, size, left) | {"in the series": float(index in series)}
        for index, block in enumerate(blocks)
    ]
    by_style: dict[object, list[Features]] = defaultdict(list)
    for block, found in zip(blocks, own, strict=True):
        by_style[_style_key(block)].append(found)
    shared = {
        style: {f"same style: {name}": fmean(one.get(name, 0.0) for one in group) for name in SHARED}
        | {"same style: few": float(len(group) < 3), "same style: most": len(group) / len(blocks)}
        for style, group in by_style.items()
    }
    features: list[Features] = []
    under = None
    for index, block in enumerate(blocks):
        found = (
            {"always": 1.0, "position": index / len(blocks), f"under {under}": 1.0}
            | own[index]
            | shared[_style_key(block)]
        )
        for side, other in (("above", index - 1), ("below", index + 1)):
            if 0 <= other < len(blocks):
                found |= {f"{side}: {name}": value for name, value in own[other].items()}
        features.append(found)
        kind = heading_kind(split_number(block.text)[1].partition(":")[0])
        under = kind or (None if block.kind == "heading" else under)
    return features


def _own_features(block: Block, size: float, left: float) -> Features:
    text = block.text
    label = parse_label(block.label or "")
    flags = {name: bool(getattr(block, name)) for name in STYLE_FLAGS} | {
        block.kind: True,
        f"label {label.kind}{label.style}" if label else "no label": True,
        "numbered": block.numeral is not None or text[:1].isdecimal(),
        "larger": block.size > size,
        "smaller": block.size < size,
        "indented": block.left > left + EDGE_TOLERANCE,
        "outdented": block.left < left - EDGE_TOLERANCE,
        f"ends in {text[-1] if text[-1] in '.:;,' else 'a word'}": True,
        "starts in lower case": text[0].islower(),
        "standing": STANDING_ITEMS.search(text[:60]) is not None,
        "sentence": SENTENCE_WORD.search(text[:80]) is not None,
        "person": starts_with_person(text),
        "attendance": attendance_label(text) is not None,
        "pages": find_page_range(text) is not None,
        "starts with a decision cue": opening_cue(text, emphasised=block.emphasised) is not None,
        "has a decision cue": bool(find_cues(text, emphasised=block.emphasised)),
    }
    flags |= {f"up to {most} words": block.word_count <= most for most in LENGTHS} | dict.fromkeys(cues_in(text), True)
    return {name: 1.0 for name, is_set in flags.items() if is_set}


def _style_key(block: Block) -> object:
    return block.emphasis, bool(block.lead), block.numeral is not None, round(block.left / EDGE_TOLERANCE)


def _series(blocks: Sequence[Block]) -> set[int]:
    """The blocks whose numbers are the longest series of the paper."""
    lines: list[HeadingCandidate] = []
    for index, block in enumerate(blocks):
        label = parse_label(block.full_text)
        if label is not None and label.kind != "bullet":
            style = BlockStyle(block.size, bold=bool(block.emphasised or block.lead))
            lines.append(HeadingCandidate(index, label, style=style, left=block.left, weight=0.1 + style.bold))
    return {line.index for line in find_series(lines)[0]}
