"""Label the clauses of a decision whose letters have no stop or bracket: "A The rents rise", "B The fees stay".

Layout leaves such a letter in the text, because by itself it may be an article or an initial.
"""

from collections.abc import Sequence
from dataclasses import replace
from string import ascii_lowercase, ascii_uppercase

from agendaparse.document import Block
from agendaparse.extractors.common.repair import with_number
from agendaparse.extractors.minutes.blocks import cues_in
from agendaparse.extractors.minutes.series import MAX_CLAUSE_BLOCKS, MAX_LINES_ABOVE_CLAUSE
from agendaparse.grammar.numbers.labels import Label, parse_label
from agendaparse.grammar.sentences import is_finished

_SEQUENCES: dict[str, Sequence[str]] = {
    "A": ascii_uppercase,
    "a": ascii_lowercase,
    "i": "i ii iii iv v vi vii viii ix x xi xii xiii xiv xv xvi xvii xviii xix xx".split(),
}


def label_bare_letters(body: Sequence[Block]) -> list[Block]:
    """Return the blocks of a minute, with labels for the letters that count up under a cue."""
    labels: dict[int, Label] = {}
    for index, block in enumerate(body):
        letters = _SEQUENCES.get(block.text[:2].rstrip())
        if letters and index not in labels and _is_under_cue(body, index):
            labels |= _series_at(body, index, letters)
    found = list(body)
    for index, label in sorted(labels.items(), reverse=True):
        text = found[index].text.partition(" ")[2]
        block = found[index] = replace(found[index], text=text, lead="", label=label.value, number=label)
        if not text and index + 1 < len(found) and block.is_left_of(found[index + 1]):
            found[index : index + 2] = [with_number(block, found[index + 1])]
    return found


def _is_under_cue(body: Sequence[Block], index: int) -> bool:
    """Whether only lead-ins and subheadings are between a block and a cue above it."""
    for above in reversed(body[max(0, index - 1 - MAX_LINES_ABOVE_CLAUSE) : index]):
        if is_finished(above.text):
            return False
        if cues_in(above):
            return True
    return False


def _series_at(body: Sequence[Block], start: int, letters: Sequence[str]) -> dict[int, Label]:
    """The labels of the blocks that start with consecutive letters, by position; empty unless there are several."""
    labels: dict[int, Label] = {}
    label: Label | None = None
    for letter in letters:
        nearby = enumerate(body[start : start + MAX_CLAUSE_BLOCKS], start)
        index = next((at for at, block in nearby if _starts_with(block, letter)), None)
        if index is None:
            break
        label = parse_label(f"{letter}.{body[index].text.removeprefix(letter)}", label)
        if label is None:  # an initial: "A Ash"
            break
        labels[index] = label
        start = index + 1
    return labels if len(labels) > 1 else {}


def _starts_with(block: Block, letter: str) -> bool:
    return block.label is None and block.table is None and block.text.partition(" ")[0] == letter
