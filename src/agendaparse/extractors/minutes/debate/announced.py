"""Give each wording that is printed apart from its movers to the question that it belongs to."""

from collections import defaultdict
from collections.abc import Iterable, Sequence

from agendaparse.document import Block
from agendaparse.extractors.minutes.debate.events import Announced, Question, Resolved
from agendaparse.grammar.debates.motions import MotionKind


class AnnouncedWordings:
    """The wordings of one debate that wait for a question: "the following motion:" may be far above its movers."""

    def __init__(self) -> None:
        """Start with no wording."""
        self._waiting: dict[MotionKind, list[Question]] = defaultdict(list)

    def add(self, event: Announced, latest: Iterable[Question], under_debate: Question | None) -> None:
        """Give a wording to the question that announces it or is under debate, or else keep it for the next one.

        Args:
            event: The wording.
            latest: The questions that were last put and last moved, one of which may be in the announcing block.
            under_debate: The topmost pending question.
        """
        wording = event.question
        owners = [question for question in latest if _contains(question, event.sources)]
        if event.refers_back and under_debate is not None:
            owners.append(under_debate)
        owner = next((question for question in owners if question.kind == wording.kind), None)
        if owner is None and event.may_wait:
            self._waiting[wording.kind].append(wording)
        elif owner is not None and owner.text is None:
            _copy_wording(wording, owner)

    def give_to(self, question: Question) -> None:
        """Give a question that is moved or decided the wording that waits for its kind, unless there are several."""
        waiting = self._waiting.pop(question.kind, [])
        has_own_words = question.text or question.statement or question.stated_aim or question.moves_advice
        if len(waiting) == 1 and not has_own_words:
            _copy_wording(waiting[0], question)

    def clear(self) -> None:
        """Drop every wording, because the meeting has turned to something else."""
        self._waiting.clear()

    def forget(self, decision: Resolved) -> None:
        """Drop the wordings of business that is decided without a motion. "This Council resolves" is a part of one."""
        for kind, waiting in self._waiting.items():
            self._waiting[kind] = [wording for wording in waiting if _contains(wording, decision.sources[-1:])]


def _contains(question: Question, blocks: Sequence[Block]) -> bool:
    return any(own is block for own in question.sources for block in blocks)


def _copy_wording(wording: Question, question: Question) -> None:
    question.text = wording.text
    question.struck += wording.struck
    question.sources += wording.sources
    question.note_procedure()
