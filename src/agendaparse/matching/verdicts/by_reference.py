"""Find what a meeting did with the recommendations that it names, and with all the others."""

from collections.abc import Iterator, Sequence

from agendaparse.matching.verdicts.records import (
    NO_EVIDENCE,
    UNCLEAR,
    AskedClause,
    Finding,
    MinutedItem,
    MinutedText,
    NoVerdict,
    Verdict,
    name_of,
)
from agendaparse.matching.verdicts.references import (
    Reference,
    mentions_recommendation,
    names_another_body,
    recommendations_moved,
    references_in_decision,
    references_in_motion,
    references_in_narrative,
    sentences_of_lines,
)

_LETTERS = "abcdefgh"  # "(i)" may be a Roman numeral


class ByReference:
    """What the minutes of an item decide without repeating it.

    Attributes:
        named: The finding on each clause that they name: "that recommendation (b) be deferred".
        general: The finding on the others: "that the recommendations be approved".
    """

    def __init__(self, clauses: Sequence[AskedClause], item: MinutedItem, copies: Sequence[str]) -> None:
        """Read an item. `copies` has the passages that only repeat a clause about somebody's recommendations."""
        self._clauses = clauses
        self._item = item
        self._labels = _places_by_label(clauses)
        self._is_exception_unknown = False
        self.named: dict[AskedClause, Finding] = {}
        decided = self._record(self._in_decisions(), copies)
        narrated = self._record(self._in_narrative(), copies)
        self.general = UNCLEAR if self._is_exception_unknown else _agreed(decided or narrated)

    def _record(self, references: Iterator[tuple[Reference, str]], copies: Sequence[str]) -> list[Finding]:
        """Add the findings on named clauses, and return those on all."""
        general = []
        for reference, source in references:
            if any(copy in reference.sentence for copy in copies):
                continue
            name = reference.verdict
            finding = name if isinstance(name, NoVerdict) else Verdict(name, reference.sentence, source)
            places = self._places(reference)
            if places is None:
                general.append(finding)
            elif not places and name != "adopted":
                self._is_exception_unknown = True
            for place in places or ():
                clause = self._clauses[place]
                if name_of(self.named.get(clause, NO_EVIDENCE)) in ("adopted", None):  # "1 to 4, except for 3"
                    self.named[clause] = finding
        return general

    def _in_decisions(self) -> Iterator[tuple[Reference, str]]:
        for decision in self._item.decisions:
            for reference in references_in_decision(decision.text):
                yield reference, decision.source

    def _in_narrative(self) -> Iterator[tuple[Reference, str]]:
        """The references of lost motions, of the minute's own sentences, and of carried motions."""
        item = self._item
        motions = [motion for motion in item.motions if motion.kind in ("original", "substantive")]
        for motion in motions:
            if motion.outcome == "lost":
                for reference in self._moved_by(motion, motions):
                    yield reference._replace(verdict="rejected"), motion.source
        for reference, source in self._in_sentences():
            if reference.verdict is not UNCLEAR or reference.labels or reference.positions:
                yield reference, source
        if not any(decision.has_cue for decision in item.decisions):  # or else that says what was carried
            for motion in motions:
                if motion.outcome == "carried":
                    yield from ((reference, motion.source) for reference in self._moved_by(motion, motions))

    def _in_sentences(self) -> Iterator[tuple[Reference, str]]:
        """A meeting may turn down the recommendations of another body, such as scrutiny, before it decides."""
        is_decided = any(decision.has_cue for decision in self._item.decisions)
        has_others = False
        for sentence, source in self._sentences():
            if self._is_in_decision(sentence):
                continue
            has_others = has_others or names_another_body(sentence, self._item.names)
            for reference in references_in_narrative(sentence, self._item.names):
                is_doubtful = is_decided and has_others and reference.verdict != "adopted"
                yield reference._replace(verdict=UNCLEAR) if is_doubtful else reference, source

    def _moved_by(self, motion: MinutedText, motions: Sequence[MinutedText]) -> list[Reference]:
        """The recommendations that a motion would adopt. "She moved the recommendation" gives one without words."""
        if motion.text:
            return [reference for reference in references_in_motion(motion.text) if reference.verdict == "adopted"]
        if any(not other.text for other in motions if other is not motion):
            return []
        return [reference for sentence, _ in self._sentences() for reference in recommendations_moved(sentence)]

    def _sentences(self) -> Iterator[tuple[str, str]]:
        for minute in self._item.minutes:
            lines = "\n".join(filter(mentions_recommendation, minute.text.splitlines()))
            for sentence in filter(mentions_recommendation, sentences_of_lines(lines)):
                yield sentence, minute.source

    def _is_in_decision(self, sentence: str) -> bool:
        """Whether a sentence of the minute is a part of a decision, or is one with its cue."""
        texts = (decision.text for decision in self._item.decisions if decision.has_cue)
        return any(sentence in text or text in sentence for text in texts)

    def _places(self, reference: Reference) -> list[int] | None:
        """The places of the clauses that a reference names, or None if it is about all of them."""
        count = len(self._clauses)
        if reference.positions:
            return [place for place in reference.positions if place < count]
        if not reference.labels:
            return None
        found = [self._place_of(label) for label in reference.labels]
        places = {place for place in found if place is not None}
        for first, joint, last in zip(found, reference.labels[1:], found[2:], strict=False):
            if joint == "to" and first is not None and last is not None:
                places.update(range(first, last))
        if reference.is_pointer:
            is_section = len(found) == 1 and "." not in reference.labels[0]  # "in section 2" has them all
            if is_section or len(places) in (0, count):
                return None
        return sorted(places)

    def _place_of(self, label: str) -> int | None:
        """The place of the one clause with a label."""
        printed = self._labels.get(label, [])
        return printed[0] if len(printed) == 1 else None


def _places_by_label(clauses: Sequence[AskedClause]) -> dict[str, list[int]]:
    """The places of the clauses with each label. Minutes may call the clause 3.2 "2" or, as the second, "(b)"."""
    places: dict[str, list[int]] = {}
    labels = [(clause.label or "").lower() for clause in clauses]
    for place, label in enumerate(labels):
        for name in {label, label.rpartition(".")[2]} - {""}:
            places.setdefault(name, []).append(place)
    if len({clause.recommendation for clause in clauses}) == 1 and all("." in label for label in labels):
        places |= {letter: [place] for place, letter in enumerate(_LETTERS[: len(labels)])}
    return places


def _agreed(findings: Sequence[Finding]) -> Finding:
    """The first finding on all the recommendations. Votes that went both ways were on single ones."""
    if {"adopted", "rejected"} <= set(map(name_of, findings)):
        return UNCLEAR
    return findings[0] if findings else NO_EVIDENCE
