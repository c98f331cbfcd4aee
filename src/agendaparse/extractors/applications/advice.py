"""Find the advice on an application where the report's own recommendations state no outcome."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from itertools import zip_longest

from agendaparse.extractors.applications.lines import FieldLine
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.outcomes import decision_sentences, read_decision

_ADVISES = regex.compile(
    r"""^(?:the\ )?(?:(?:it|application)\ is\ recommended|officers\ recommend)\b
      | \bis\ recommended\ for\ (?:approval|refusal)""",
    regex.IX,
)
_NUMBER = regex.compile(r"^\d{1,2}\. ")
_CUE = regex.compile(  # "Recommendation Approve", "RECOMMENDATION A", but not "Recommendation of the Parish Council"
    r"(?:Recommendation|RECOMMENDATION|Recommended(?= (?!Cond)\p{Lu}))\b"
    r"(?i:(?! (?:of|at|from|was)\b|.{0,30}\b(?:parish|town)\b))[\s:–-]*"
)


def join_advice(texts: Iterable[str]) -> str:
    """Join recommendations so that each is a sentence."""
    return ". ".join(_NUMBER.sub("", text).rstrip(".") for text in texts if text)


def advice_in(lines: Sequence[FieldLine]) -> str:
    """The recommendation among some opening details or, failing that, in a sentence of the summary."""
    labelled = [line.text for line in lines if line.field == "recommendation"]
    narrated = (sentence for line in lines for sentence in decision_sentences(line.text) if _ADVISES.search(sentence))
    return join_advice(labelled) or next(narrated, "")


def cued_advice(lines: Iterable[FieldLine]) -> FieldLine | None:
    """The outcome in or below any line that starts with "Recommendation". If several disagree, there is none."""
    lines = list(lines)
    found: dict[str | None, FieldLine] = {}  # by outcome
    for line, below in zip_longest(lines, lines[1:]):
        if cue := _CUE.match(line.text):
            for advice in filter(None, (line._replace(text=line.text[cue.end() :]), below)):
                if stated := read_decision(advice.text, recommending=True) or read_decision(advice.text):
                    found.setdefault(stated.outcome, advice)
                    break
    return found.popitem()[1] if len(found) == 1 else None
