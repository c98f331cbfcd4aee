"""Keep each task of a corrected minute once. A correction may add what the parser now finds in a sentence."""

from collections.abc import Sequence

from agendaparse.corrections.find import Found, Json, Steps, is_nearby
from agendaparse.grammar.actions.repeated_tasks import TaskWording


def is_action(steps: Steps) -> bool:
    """Whether a path is that of an action."""
    return steps[-2:-1] == ("actions",)


def tasks_repeated_by(written: Found, known: Sequence[Found]) -> tuple[Found, ...]:
    """The tasks in sentences of the same minute that an action from a correction records too."""
    tasks = [
        task
        for task in known
        if task.steps[:-1] == written.steps[:-1] and _is_narrative(task.record) and is_nearby(task, written)
    ]
    wording = _wording(written)
    quoted = tuple(task for task in tasks if _wording(task).is_part_of(wording))
    if quoted or "basis" in written.record:  # a user who could see a task, and still added one, meant another
        return quoted
    reworded = tuple(task for task in tasks if wording.rewords(_wording(task)))
    return reworded if len(reworded) == 1 else ()


def put_cued_actions_first(item: Json) -> None:
    """Restore the order of a minute's actions, in place. An added one was inserted by its position on the page."""
    item["actions"] = sorted(item["actions"], key=_is_narrative)


def _is_narrative(action: Json) -> bool:
    return action.get("basis") == "narrative"


def _wording(action: Found) -> TaskWording:
    return TaskWording.of(str(action.record.get("text") or ""), str(action.record.get("owner") or ""))
