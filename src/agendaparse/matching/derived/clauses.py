"""Keep a decision or recommendation and its clauses in one wording, when either is corrected.

The review page shows the same while the user types, so `inspection/review/clauses.js` has these rules too.
"""

from collections.abc import Sequence
from typing import NamedTuple

from agendaparse.matching.derived.history import History
from agendaparse.models import Clause, Recommendation, Resolution, ResolutionClause

AnyClause = Clause | ResolutionClause


class _Span(NamedTuple):
    start: int
    end: int


def with_one_wording[Worded: (Resolution, Recommendation)](record: Worded, history: History) -> Worded:
    """Give the clauses the words of a corrected text, or else the text the words of its corrected clauses."""
    earlier = history.earlier(type(record))
    if earlier is None or not earlier.clauses or earlier == record:
        return record
    kind = type(earlier.clauses[0])
    origins = [history.at("clauses", index).earlier(kind) for index in range(len(record.clauses))]
    if record.text == earlier.text:
        return record.model_copy(update={"text": _text_for_clauses(earlier, record.clauses, origins)})
    return record.model_copy(update={"clauses": _clauses_for_text(earlier, record, origins)})


def _text_for_clauses[Worded: (Resolution, Recommendation)](
    earlier: Worded, clauses: Sequence[AnyClause], origins: Sequence[AnyClause | None]
) -> str:
    """The text, with each corrected clause in the place of its earlier words. `origins` has each clause as it was."""
    text = earlier.text
    corrected = {id(origin): clause.text for clause, origin in zip(clauses, origins, strict=True)}
    added = _added(clauses, origins)
    for origin, span in reversed(list(zip(earlier.clauses, _spans(earlier), strict=False))):
        words = corrected.get(id(origin), origin.text)
        was_cut_short = origin.text in words and words in earlier.text
        cut_off = (clause for clause in added if clause.text in origin.text and clause.text not in words)
        is_divided = words in origin.text and any(cut_off)
        if not was_cut_short and not is_divided:
            text = text[: span.start] + words + text[span.end :]
    return text


def _clauses_for_text[Worded: (Resolution, Recommendation)](
    earlier: Worded, record: Worded, origins: Sequence[AnyClause | None]
) -> tuple[AnyClause, ...]:
    """The clauses, cut from the corrected text. One that the user corrected or added keeps its words.

    If the text cannot be cut and lacks the words of a clause, all go, because the others would pass for the whole.
    """
    if texts := _cut_at_labels(earlier, _before_added(record.text, _added(record.clauses, origins))):
        cut = dict(zip(map(id, earlier.clauses), texts, strict=True))
        return tuple(
            clause.model_copy(update={"text": cut[id(origin)]}) if origin and origin.text == clause.text else clause
            for clause, origin in zip(record.clauses, origins, strict=True)
        )
    is_by_user = any(clause != origin for clause, origin in zip(record.clauses, origins, strict=True))
    return record.clauses if is_by_user or all(clause.text in record.text for clause in record.clauses) else ()


def _added(clauses: Sequence[AnyClause], origins: Sequence[AnyClause | None]) -> list[AnyClause]:
    return [clause for clause, origin in zip(clauses, origins, strict=True) if origin is None]


def _before_added(text: str, added: Sequence[AnyClause]) -> str:
    """A text up to the label of the first added clause, so that the clause before does not take its words."""
    end = len(text)
    for clause in added:
        at = text.rfind(clause.text)
        start = _word_before(text, at)
        if at > 0 and clause.label in text[start:at]:
            end = min(end, start)
    return text[:end].rstrip()


def _word_before(text: str, position: int) -> int:
    """Where the word before some position starts. Before a clause, that is its label."""
    return text.rfind(" ", 0, max(position - 1, 0)) + 1


def _spans[Worded: (Resolution, Recommendation)](record: Worded) -> list[_Span]:
    """Where each clause is in the text. There are none if any is not in it."""
    spans = []
    end = 0
    for clause in record.clauses:
        start = record.text.find(clause.text, end)
        if start < 0:
            return []
        end = start + len(clause.text)
        spans.append(_Span(start, end))
    return spans


def _cut_at_labels[Worded: (Resolution, Recommendation)](earlier: Worded, text: str) -> list[str]:
    """The words of each clause in a new text. There are none unless it has the same labels and closing words."""
    spans = _spans(earlier)
    if not spans or not text.endswith(closing := earlier.text[spans[-1].end :]):
        return []
    labels: list[_Span] = []
    start = _word_before(earlier.text, spans[0].start)  # the opening words may be corrected too
    for span in spans:
        label = _find_again(earlier.text, _Span(start, span.start), text)
        if label is None:
            return []
        labels.append(label)
        start = span.end
    stops = [*(label.start for label in labels[1:]), len(text) - len(closing)]
    texts = [text[label.end : stop].strip() for label, stop in zip(labels, stops, strict=True)]
    return texts if all(texts) else []


def _find_again(old: str, span: _Span, new: str) -> _Span | None:
    """Where a new text has what stood before a clause of the old one, such as " and (b) ", if it has it as often."""
    if span.end == 0:  # the first bullet is not in the text
        return span
    label = old[span.start : span.end]
    if not label.strip() or old.count(label) != new.count(label):
        return None
    start = len(label.join(new.split(label)[: old[: span.start].count(label) + 1]))
    return _Span(start, start + len(label))
