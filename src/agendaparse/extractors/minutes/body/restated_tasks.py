"""Keep one wording of a task that a minute gives several times: as a request, a promise and a resolution."""

from collections.abc import Sequence
from typing import NamedTuple

from agendaparse.document import Block
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.actions.repeated_tasks import TaskWording
from agendaparse.grammar.actions.task_forms import FormKind
from agendaparse.grammar.actions.task_sentences import SentenceTask
from agendaparse.grammar.actions.task_subjects import Origin
from agendaparse.grammar.actions.task_verbs import SAID, refers_back
from agendaparse.grammar.names.person import post_kind
from agendaparse.runtime.deadline import checkpoint

MAX_COMPARED = 30  # actions that one task is compared with, so that long minutes take linear time
_ANY_OFFICER = "officers"
_ANSWERS = regex.compile(f"(?!added|reported){SAID} ")

PrintedTask = tuple[SentenceTask, list[Block]]


class _Mention(NamedTuple):
    """One wording of a task, prepared for comparison. Its `owner` is in lower case, without "the"."""

    task: SentenceTask
    blocks: list[Block]
    owner: str
    wording: TaskWording

    @classmethod
    def of(cls, task: SentenceTask, blocks: list[Block]) -> _Mention:
        owner = (task.action.owner or "").lower().removeprefix("the ")
        named = None if owner == _ANY_OFFICER else task.action.owner
        return cls(task, blocks, owner, TaskWording.of(task.from_verb, named))


def without_restatements(tasks: Sequence[PrintedTask], title: str) -> list[PrintedTask]:
    """Return the tasks of the minute that has this title, each in the wording that says best what will be done."""
    if all(task.origin is Origin.STATEMENT for task, _ in tasks):
        return list(tasks)
    topic = TaskWording.of(title, None)
    kept: list[_Mention] = []
    for task, blocks in tasks:
        checkpoint()
        new = _Mention.of(task, blocks)
        recent = kept[-MAX_COMPARED:]
        if recent and _only_accepts(new, recent[-1]):
            continue
        standing = [earlier for earlier in recent if not _replaces(new, earlier, topic)]
        if len(standing) < len(recent):
            kept[-MAX_COMPARED:] = [*standing, new]
        elif not any(_only_confirms(new, earlier, topic) for earlier in recent):
            kept.append(new)
    return [(mention.task, mention.blocks) for mention in kept]


def _only_accepts(promise: _Mention, request: _Mention) -> bool:
    """Whether the one who was asked says no more than yes: "The Clerk agreed to do so"."""
    return _is_answer(promise, request) and refers_back(promise.task.from_verb) and promise.task.action.due is None


def _replaces(later: _Mention, earlier: _Mention, topic: TaskWording) -> bool:
    """Whether a promise or a resolution settles a request, or a resolution spells out "agreed to investigate"."""
    if later.task.origin is Origin.REQUEST:
        return False
    is_decided = _may_decide(later, earlier)
    if is_decided and _is_vague(earlier.task) and later.wording.has_verb_of(earlier.wording):
        return True
    if earlier.task.origin is not Origin.REQUEST:
        return False
    if later.wording.grants(earlier.wording):
        return True
    if earlier.task.action.due and not later.task.action.due:
        return False
    return later.wording.confirms(earlier.wording, topic) if is_decided else _is_answer(later, earlier)


def _is_vague(task: SentenceTask) -> bool:
    """Whether a task names no object. The note "Clerk to chase" needs none, because it closes a matter of its own."""
    return refers_back(task.from_verb) and not task.action.text.startswith(f"{task.action.owner} to ")


def _only_confirms(later: _Mention, earlier: _Mention, topic: TaskWording) -> bool:
    """Whether "RESOLVED that the Clerk write" rewords a promise, and sets no deadline."""
    if later.task.action.due is not None:
        return False
    if later.task.form is FormKind.FINITE:
        return False  # "be asked to" after a promise is a further task, unless it has nearly the same words
    return _may_decide(later, earlier) and later.wording.confirms(earlier.wording, topic)


def _may_decide(later: _Mention, earlier: _Mention) -> bool:
    """Whether a decision follows a discussed task of its owner. Two decisions on one subject are two tasks."""
    if not later.task.origin.is_decided or earlier.task.origin.is_decided:
        return False
    return _have_one_owner(later, earlier)


def _is_answer(promise: _Mention, request: _Mention) -> bool:
    """Whether the sentence after a request says what its owner will do about it: "The Clerk will tell Highways"."""
    text = promise.task.action.text
    if request.task.origin is Origin.STATEMENT or not request.task.next_sentence.startswith(text) or " also " in text:
        return False
    is_taken_up = request.owner == _ANY_OFFICER and post_kind(promise.owner) == "paid"
    if not (is_taken_up or _have_one_owner(promise, request)):
        return False
    opening, _, predicate = text.partition(f"{promise.task.action.owner} ")
    if opening:  # any other words bring up a new matter
        return opening.rstrip(", ") in ("In reply", "In response")
    if refers_back(promise.task.from_verb) or predicate.startswith(("replied", "responded")):
        return True
    is_in_same_paragraph = promise.blocks[0] is request.blocks[0]
    if predicate.startswith("will "):
        return is_in_same_paragraph and not is_taken_up
    return is_in_same_paragraph and _ANSWERS.match(predicate) is not None


def _have_one_owner(first: _Mention, second: _Mention) -> bool:
    """Whether the owners are the same, or one only adds a remit: "the Director", "the Director of Parks"."""
    if first.wording.owner == second.wording.owner:
        return True
    shorter, longer = sorted((first.owner, second.owner), key=len)
    return longer.startswith((f"{shorter} of ", f"{shorter} for ", f"{shorter} (", f"{shorter} – "))
