"""Choose among the actions in the text and tables of minutes, so that each task is listed once."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from agendaparse.document import Block
from agendaparse.extractors.minutes.body.action_tables import TableActions, find_table_actions
from agendaparse.extractors.minutes.body.actions import PrintedAction, find_actions
from agendaparse.grammar.debates.actions import ActionText
from agendaparse.grammar.names.parse import PersonText
from agendaparse.grammar.text import lower_case_words
from agendaparse.runtime.deadline import checkpoint

STEM_CHARS = 5  # words that start alike are the same: "circulate", "circulation"
MIN_TOPIC_WORD_CHARS = 4
REWORDED_SHARE = 0.5  # of the words of the shorter of two wordings of one task, which the other has too
MIN_ROW_SHARE = 0.3  # of the words of a row; a short action may share only the names of places with a long row


class ItemActions(NamedTuple):
    """The actions of one minute, by how they are printed.

    Attributes:
        marked: Those with a label, or with an owner beside them.
        rows: Those in a table of actions.
    """

    marked: list[PrintedAction]
    rows: TableActions


def find_item_actions(title: str | None, body: Sequence[Block], attending: Sequence[PersonText]) -> ItemActions:
    """Find the actions of one minute in every form."""
    return ItemActions(find_actions(body, attending), find_table_actions(title, body, attending))


def choose_actions(items: Sequence[ItemActions]) -> list[list[PrintedAction]]:
    """Return the actions of each minute.

    A table of new actions usually summarises the whole meeting, with what earlier meetings left open. A review of
    earlier actions then adds only the outstanding ones that it omits. A marked action stays, because it is under the
    minute that assigned it.
    """
    if not any(item.rows.new or item.rows.earlier for item in items):
        return [item.marked for item in items]
    has_summary = any(item.rows.new for item in items)
    unmatched = [_topic_words(action) for item in items for action, _ in item.marked]
    current = [[*item.marked, *_without_repeats(item.rows.new, unmatched)] for item in items]
    unmatched = [_topic_words(action) for actions in current for action, _ in actions]
    reviews = (item.rows.outstanding if has_summary else item.rows.earlier for item in items)
    return [[*actions, *_without_repeats(rows, unmatched)] for actions, rows in zip(current, reviews, strict=True)]


def _without_repeats(rows: Sequence[PrintedAction], unmatched: list[set[str]]) -> list[PrintedAction]:
    """Drop each row that rewords another action, and remove the words of that action from `unmatched`."""
    pairs = []
    for row, (action, _) in enumerate(rows):
        checkpoint()
        words = _topic_words(action)
        shares = (_likeness(words, other) for other in unmatched)
        pairs += [(-share, row, other) for other, share in enumerate(shares) if share >= REWORDED_SHARE]
    repeats: set[int] = set()
    matched: set[int] = set()
    for _, row, other in sorted(pairs):  # the closest wordings first
        if row not in repeats and other not in matched:
            repeats.add(row)
            matched.add(other)
    unmatched[:] = [words for other, words in enumerate(unmatched) if other not in matched]
    return [printed for row, printed in enumerate(rows) if row not in repeats]


def _likeness(row: set[str], other: set[str]) -> float:
    """The share of the shorter wording that both have, or 0 if that is only a small part of the row."""
    shared = len(row & other)
    return shared / min(len(row), len(other)) if shared > MIN_ROW_SHARE * len(row) else 0.0


def _topic_words(action: ActionText) -> set[str]:
    words = set(lower_case_words(action.text)).difference(lower_case_words(action.owner or ""))
    return {word[:STEM_CHARS] for word in words if len(word) >= MIN_TOPIC_WORD_CHARS}
