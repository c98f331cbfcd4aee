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
    found = []
    for action, blocks in rows:
        checkpoint()
        words = _topic_words(action)
        shares = [len(words & other) / (min(len(words), len(other)) or 1) for other in unmatched]
        if shares and max(shares) >= REWORDED_SHARE:
            del unmatched[shares.index(max(shares))]
        else:
            found.append((action, blocks))
    return found


def _topic_words(action: ActionText) -> set[str]:
    words = set(lower_case_words(action.text)).difference(lower_case_words(action.owner or ""))
    return {word[:STEM_CHARS] for word in words if len(word) >= MIN_TOPIC_WORD_CHARS}
