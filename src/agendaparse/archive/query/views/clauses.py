"""The view `decision_clauses`: each clause of a decision with its own kind and sums."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from agendaparse.archive.query.rows import Readers, Row, by_id, without_flags
from agendaparse.grammar.decisions.kinds import clause_kind, decision_kind
from agendaparse.grammar.decisions.lead_ins import lead_ins_of
from agendaparse.grammar.numbers.sums import sums_in


class _Passage(NamedTuple):
    label: str | None
    text: str | None
    kind: str
    lead_in: str | None = None


def decision_clauses(tables: Readers) -> Iterator[Row]:
    """Yield the rows of the view."""
    resolutions = by_id(tables["resolutions"], "clauses", "clause_kinds")
    for decision in without_flags(tables["decisions"]):
        for index, passage in enumerate(_passages(decision, resolutions.get(decision["resolution"], {}))):
            yield decision | {
                "id": f"{decision['id']}/passages/{index}",
                "decision": decision["id"],
                "clause_label": passage.label,
                "lead_in": passage.lead_in,
                "text": passage.text,
                "kind": passage.kind,
                "pounds": sums_in(passage.text),
            }


def _passages(decision: Row, resolution: Row) -> Iterator[_Passage]:
    """The clauses, and any words around them that have a sum, as in "That £9,000 be divided as follows:"."""
    clauses = resolution.get("clauses")
    if not clauses:
        yield _Passage(None, decision["text"], decision["kind"])
        return
    kinds = clause_kinds(decision, resolution)
    *between, ending = _around(decision["text"], clauses)
    for above, lead_in, clause, kind in zip(between, _lead_ins(decision, clauses), clauses, kinds, strict=True):
        yield from _if_it_has_sums(above, decision)
        yield _Passage(clause["label"], clause["text"], kind, lead_in or None)
    yield from _if_it_has_sums(ending, decision)


def _lead_ins(decision: Row, clauses: Sequence[Row]) -> list[str]:
    return lead_ins_of(decision["text"], (clause["text"] for clause in clauses))


def _if_it_has_sums(text: str, decision: Row) -> Iterator[_Passage]:
    if sums_in(text):
        yield _Passage(None, text, "noted" if decision_kind(text) == "noted" else decision["kind"])


def _around(text: str, clauses: Sequence[Row]) -> list[str]:
    """The words before each clause and its label, and then those after the last."""
    pieces = []
    end = 0
    for clause in clauses:
        start = text.find(clause["text"], end)
        if start < 0:  # a correction changed only one of the two, so a sum would be repeated or out of date
            return [""] * (len(clauses) + 1)
        before = text[end:start].strip()
        words, _, last = before.rpartition(" ")
        pieces.append(words if last.strip("().") == clause["label"] else before)
        end = start + len(clause["text"])
    return [*pieces, text[end:].strip()]


def clause_kinds(decision: Row, resolution: Row) -> list[str]:
    """Return the kind of each clause of a decision. Earlier releases did not store them, so the wording shows those."""
    clauses = resolution.get("clauses")
    if not clauses or resolution["clause_kinds"]:
        return list(resolution.get("clause_kinds") or ())
    if decision["kind"] == "noted":
        return ["noted"] * len(clauses)
    printed = zip(_lead_ins(decision, clauses), clauses, strict=True)
    kinds: list[str] = [clause_kind(lead_in, clause["text"]) for lead_in, clause in printed]
    if decision["kind"] == "recommended" and "recommended" not in kinds:  # then its cue was "RECOMMENDED"
        return ["recommended"] * len(clauses)
    return kinds
