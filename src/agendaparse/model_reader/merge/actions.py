"""Keep the tasks that the rules found in sentences. The model is asked only for the actions that have a cue."""

from collections.abc import Sequence

from agendaparse.grammar.actions.repeated_tasks import TaskWording
from agendaparse.model_reader.ground.minutes import ItemDraft, minute_at
from agendaparse.model_reader.merge.placement import PlacedMinute
from agendaparse.models import Action
from agendaparse.utils.grouping import group_pairs


def file_narrative_actions(rules: Sequence[PlacedMinute], drafts: Sequence[ItemDraft]) -> dict[int, list[Action]]:
    """File each of those tasks under the index of the model's minute in which it is printed."""
    tasks = (placed for minute in rules for placed in minute.placed("actions"))
    narrative = (task for task in tasks if task.record.basis == "narrative")
    return group_pairs((minute_at(drafts, task.start), task.record) for task in narrative)


def with_narrative_actions(
    answered: Sequence[Action], cued: Sequence[Action], narrative: Sequence[Action]
) -> tuple[Action, ...]:
    """Return the actions of a minute. If the model quotes a task in a sentence too, the rules' record is kept.

    Args:
        answered: The model's actions, completed from `cued`.
        cued: The rules' actions with a cue.
        narrative: The rules' other actions.
    """
    tasks = [TaskWording.of(task.text, task.owner) for task in narrative]
    kept = [
        action
        for action in answered
        if action in cued or not any(map(TaskWording.of(action.text, action.owner).is_part_of, tasks))
    ]
    added = [TaskWording.of(action.text, action.owner) for action in kept if action not in cued]
    others = (action for action, task in zip(narrative, tasks, strict=True) if not any(map(task.rewords, added)))
    return (*kept, *others)
