"""Tasks in ordinary sentences: "Clerk to write to the county", "Cllr Ash offered to inspect the pier".

`task_forms` finds the words that may give a task, `task_subjects` finds its owner, and `task_verbs` judges whether it
is something to be done after the meeting. This module joins them, and cuts out the text of each task.
"""

from bisect import bisect_left
from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.actions.cued_actions import ActionText
from agendaparse.grammar.actions.deadlines import deadline_in
from agendaparse.grammar.actions.participants import Participants
from agendaparse.grammar.actions.task_forms import Form, FormKind, forms_in
from agendaparse.grammar.actions.task_subjects import Origin, Owner, is_plea, owner_of
from agendaparse.grammar.actions.task_verbs import MAX_TASK_CHARS, is_accepted, is_request_over, is_task_after
from agendaparse.grammar.debates.outcome_words import DEFEATED
from agendaparse.grammar.names.titles import CLLRS
from agendaparse.grammar.sentences import sentences

_NEXT_POINT = regex.compile(
    r"""\s [•·▪] \s?
    | (?<=\w\.) \s (?: [-–o] | \(? (?: [a-z] | [ivx]{2,4} ) [.)] | \(? \d\d? \) ) (?:\s|$)  # ". (b) ", ". ii."
    | ^ \d\d? \) \s
    | (?<=\.) \s (?= \( (?i:action) \s?: )
    | (?<=\betc\.) \s (?=\p{Lu})""",
    regex.VERBOSE,
)
_LABEL = r"\((?:[a-z]|[ivx]{2,4}|Q?\d\d?)\)\s"
_OUTER_LABEL = regex.compile(rf"^{_LABEL}|(?<=;\s|\band\s){_LABEL}$")
_POINT_MARK = r"(?: [-–•·▪o] | \(? (?: [a-z] | [ivx]{2,4} | \d\d? ) [.)] )"
_FURTHER_CLAUSE = regex.compile(  # "That officers write", "(b) Officers write"
    rf"(?: (?:and|also) \s )? (?:that|to) \b | {_POINT_MARK} \s | (?<= (?:^|[.;:]\s) {_POINT_MARK} \s | [•·▪]\s? )",
    regex.IX,
)
_DONE = regex.compile(
    r"""(?: \.\s[-–•] | [-–—:.(\[] ) \s? (?: (?:this\s)? (?:has\sbeen|had\sbeen|was|is|now|action) \s )?
    (?: completed? | done | closed | actioned ) \s? (?: [-–—.,;:)\]\d] | on\s | $ )""",
    regex.IX,
)
_DECLINED = regex.compile(r"\bbut (?:this|(?:the|this|his|her) offer) was (?:declined|refused)")
_TURNED_DOWN = regex.compile(  # the sentence after a task
    rf"""(?: however,?\s | but\s | after\s(?:\w+\s){{0,2}}(?:discussion|debate|vote),?\s )?
    (?: (?: (?: this | that | it | th(?:e|is) \s (?:request|suggestion|proposal|idea|offer) ) \s was \s )?
        (?: not \s (?:agreed(?:\sto)?|accepted|approved|supported) | declined | refused | rejected | turned\sdown
          | {DEFEATED} | withdrawn | (?:felt|considered|thought)\s(?:to\sbe\s)?unnecessary )
      | (?: members | {CLLRS} | (?:the\s)? (?:council|committee|meeting|chair\w*|clerk) | it\swas | s?he ) \s
        (?: did\snot\s(?:agree|support) | disagreed | declined | refused | rejected
          | (?:felt|considered|thought) \s (?:that\s)? (?:this|it) \s (?:was\s)?
            (?: unnecessary | not\s(?:necessary|needed) )
          | (?:agreed|decided|resolved|voted) \s
            (?: against | not\sto (?:\s(?:proceed|do\sso|do|go\sahead|\w+\sone))? ) )
        (?: \s (?:to\s|with\s)? (?: this | it | the\s(?:request|suggestion|proposal|idea) ) )? )
    (?: \s by \s (?: (?:the\s)? (?:members|{CLLRS}|council|committee|meeting) | \w+ \s votes \s to \s \w+ ) )?
    (?= \s? (?: [.,;] | $ ) | \s (?: as | because | due\sto | on\s(?:the\s)?grounds ) \b )""",
    regex.IX,
)
_OTHER_CLAUSE = regex.compile(r" (?:that if|but it) ")  # "tell him that if it is not cut by May" sets no deadline
_LAST_JOIN = regex.compile(r"(?r)(?:[,;]|\band)\s")


class SentenceTask(NamedTuple):
    """A task that a sentence gives.

    Attributes:
        action: Its text, owner and deadline.
        origin: Whether it is stated, requested or decided.
        form: How its verb is joined to its owner.
        from_verb: What is to be done, without who asked for it or why.
        next_sentence: What follows it, which may be an answer.
        previous_sentence: What precedes it in its paragraph, which may say what it is about.
    """

    action: ActionText
    origin: Origin
    form: FormKind
    from_verb: str
    next_sentence: str
    previous_sentence: str


class _Task(NamedTuple):
    """The places of a task's owner and form in a sentence."""

    owner: Owner
    form: Form


def tasks_in(
    paragraph: str, participants: Participants, *, resolutions: Sequence[int] = (), next_paragraph: str = ""
) -> Iterator[SentenceTask]:
    """Yield the tasks of a paragraph. Each is a whole sentence, which is cut only where another owner's task starts.

    Args:
        paragraph: The text.
        participants: Who can be given a task.
        resolutions: The offsets at which a resolution or one of its clauses starts, in ascending order.
        next_paragraph: The text below it, which may answer a request.
    """
    if not resolutions and not any(forms_in(paragraph)):
        return
    statements = list(_statements(paragraph))
    texts = ["", *(sentence for _, sentence in statements), next_paragraph]
    for previous_sentence, (offset, sentence), next_sentence in zip(texts, statements, texts[2:], strict=False):
        resolved_from = _resolution_start(paragraph, offset, offset + len(sentence), resolutions)
        tasks = _find_tasks(sentence, next_sentence, participants, resolved_from)
        if not tasks or sentence.endswith("?") or _DONE.match(paragraph, offset + len(sentence) - 1):
            continue
        if resolved_from is None and _is_turned_down(tasks, next_sentence):
            continue
        cuts = [_cut_between(sentence, *pair) for pair in pairwise(tasks)]
        for (owner, form), start, end in zip(tasks, [0, *cuts], [*cuts, len(sentence)], strict=True):
            task = sentence[form.verb_start : end]
            if _DONE.search(task) or _DECLINED.search(task):
                continue
            name = sentence[owner.start : owner.end]
            text = _trim(sentence[start:end])
            due = deadline_in(_OTHER_CLAUSE.split(task)[0])
            action = ActionText(text, name, due, text, "narrative")
            yield SentenceTask(action, owner.origin, form.kind, task, next_sentence, previous_sentence)


def _is_turned_down(tasks: Sequence[_Task], answer: str) -> bool:
    """Whether the next sentence refuses tasks. After "The Clerk will appeal", "It was refused" is about their cause."""
    if not _TURNED_DOWN.match(answer):
        return False
    are_settled = all(task.owner.origin is Origin.STATEMENT and task.form.is_commitment for task in tasks)
    return not (are_settled and answer.startswith("It "))


def gives_task(paragraph: str) -> bool:
    """Whether a paragraph gives a task to an officer or a councillor, whoever attends."""
    return any(tasks_in(paragraph, Participants((), has_departments=False)))


def _trim(clause: str) -> str:
    """Remove the labels, words and marks that join a clause to its neighbours."""
    text = _OUTER_LABEL.sub("", clause.removesuffix("that "))
    return text.rstrip().removesuffix(" and").strip(" ,;(•–—-")


def _statements(paragraph: str) -> Iterator[tuple[int, str]]:
    """Yield the offset and text of each sentence, or of each point of a list that runs on within one."""
    for offset, sentence in sentences(paragraph):
        start = 0
        for mark in _NEXT_POINT.finditer(sentence):
            point = sentence[start : mark.start()]
            if any(forms_in(point.rpartition(":")[0])):  # the list is part of the task: "Clerk to report: • a lamp"
                break
            yield offset + start, point
            start = mark.end()
        yield offset + start, sentence[start:]


def _resolution_start(paragraph: str, start: int, end: int, resolutions: Sequence[int]) -> int | None:
    """Return the offset within a sentence from which it is a resolution, so that "Officers write" is an instruction.

    A remark beside one gives None: "It was agreed to dredge it. | Cllr Elm estimates that it will cost £900."
    """
    earlier = bisect_left(resolutions, start)
    if earlier and _FURTHER_CLAUSE.match(paragraph, start):
        return 0
    if earlier < len(resolutions) and resolutions[earlier] < end:
        return resolutions[earlier] - start
    return None


def _find_tasks(
    sentence: str, next_sentence: str, participants: Participants, resolved_from: int | None
) -> list[_Task]:
    """Return the tasks in a sentence. An owner who is named again for a second task is listed once."""
    tasks: list[_Task] = []
    last_name = None
    for form in sorted(forms_in(sentence, is_resolved=resolved_from is not None), key=lambda form: form.start):
        if not is_task_after(form, sentence):
            continue
        is_resolved = resolved_from is not None and resolved_from <= form.start
        owner = owner_of(form, sentence, participants, is_resolved=is_resolved)
        if owner is None or (tasks and _belongs_to(tasks[-1], owner, sentence)):
            continue
        name = sentence[owner.start : owner.end].lower().removeprefix("the ")
        if participants.has_departments and is_plea(owner, sentence) and not is_accepted(sentence, name, next_sentence):
            continue
        task = sentence[form.verb_start : form.verb_start + MAX_TASK_CHARS]
        if owner.is_told and not is_resolved and is_request_over(task, name, next_sentence):
            continue
        if name != last_name:
            tasks.append(_Task(owner, form))
        last_name = name
    return tasks


def _belongs_to(task: _Task, owner: Owner, sentence: str) -> bool:
    """Whether an owner is named before an earlier task's verb, or is its object: "agreed to ask | the Clerk to"."""
    verb_start = task.form.verb_start
    return owner.start < verb_start or (owner.is_told and sentence.count(" ", verb_start, owner.start) == 1)


def _cut_between(sentence: str, first: _Task, second: _Task) -> int:
    """Return where a second task starts: at its owner, or with the request in "and | Members asked the Clerk to"."""
    join = _LAST_JOIN.search(sentence, first.form.verb_start, second.owner.start) if second.owner.is_told else None
    return join.end() if join else second.owner.start
