"""Weigh the evidence on each clause that was recommended under one item."""

import re
from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property
from itertools import chain

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.outcome_words import LOST
from agendaparse.grammar.decisions.deferrals import defers_the_item
from agendaparse.grammar.sentences import sentences
from agendaparse.matching.titles import Terms
from agendaparse.matching.verdicts.changes import Asked, compare
from agendaparse.matching.verdicts.passages import Passage, passages_by_clause, passages_in, restates
from agendaparse.matching.verdicts.planning import planning_verdict
from agendaparse.matching.verdicts.records import AskedClause, MinutedItem, MinutedText, Verdict, VerdictName
from agendaparse.matching.verdicts.references import (
    Reference,
    clauses_named,
    recommendations_moved,
    references_in_decision,
    references_in_narrative,
)
from agendaparse.matching.verdicts.wording import wording_of
from agendaparse.utils.grouping import group_by

_OFFERS_A_CHOICE = regex.compile(
    r"""(?ix) \b (?: (?: consider | decide | determine | debate | advise | indicate ) s?
        \ (?:on\ )? (?: whether | which | if | how )
    | one\ of\ the\ following | the\ following\ options | (?: identify | identifies | suggests? )\ any ) \b
    | (?: ^ | \b (?: to | that | should | may | approves? | agrees? ) \  ) either \b | \b either \W*$ | [,;]\ or \W*$"""
)
_ADOPTS_QUESTION = regex.compile(
    r"""(?ix) (?: to\ | that\ )?
    (?: (?: adopt | approve | agree )\ the\ (motion|amendment) | the\ (motion|amendment)\ be\ (?: adopted | approved ) )
    \W*"""
)
_WITHDRAWN_TO_RETURN = regex.compile(
    r"""(?ix) \b (?: item | report | matter ) \ (?:\w+\ ){1,3} withdrawn \b .{0,120}?
    \b (?: would | will | be | to | until ) \b .{0,60}?
    \b (?: brought\ (?:back|to) | resubmitted | re-submitted | return | (?: next | future | later )\ meeting )"""
)
_LOST = regex.compile(rf"\b{LOST}\b")
_BUSINESS = wording_of("item matter issue whole entire application").terms
_UPDATES = wording_of("update information position progress presentation").terms


def verdicts_on(clauses: Sequence[AskedClause], item: MinutedItem) -> list[Verdict | None]:
    """Return the verdict on each clause of an item's recommendations, or None where the minutes do not show one."""
    judge = _Judge(clauses, item)
    verdicts = map(judge.verdict_on, clauses)
    return [_with_result(verdict, item) if verdict and verdict.name else None for verdict in verdicts]


def _with_result(verdict: Verdict, item: MinutedItem) -> Verdict:
    """Add to the words of a lost motion the sentence that says it was lost."""
    if not any(motion.source == verdict.source and motion.outcome == "lost" for motion in item.motions):
        return verdict
    motion = re.compile(r"\s+".join(map(re.escape, verdict.evidence.split())))
    for minute in item.minutes:
        if found := motion.search(minute.text):
            later = (text for line in minute.text[found.end() :].splitlines() for _, text in sentences(line))
            if result := next((text for text in later if _LOST.search(text) and "amendment" not in text), None):
                return verdict._replace(evidence=f"{verdict.evidence}\n{result.lstrip('.,; ')}")
    return verdict


class _Judge:
    def __init__(self, clauses: Sequence[AskedClause], item: MinutedItem) -> None:
        self._clauses = clauses
        self._item = item
        self._understood = wording_of(item.title).terms | wording_of(item.names).terms
        self._decisions = [_in_full(decision, item.motions) for decision in item.decisions]
        self._passages = [passage for decision in self._decisions for passage in passages_in(decision)]
        specific = [passage for passage in self._passages if not self._defers_everything(passage)]
        self._recommended = frozenset[str]().union(*(wording_of(clause.text).terms for clause in clauses))
        self._about = passages_by_clause(clauses, specific)
        self._named: dict[AskedClause, Verdict] = {}
        self._general: list[Verdict] = []
        self._singled_out: set[AskedClause] = set()
        for reference, record in self._references():
            self._add(reference, record)

    def verdict_on(self, clause: AskedClause) -> Verdict | None:
        """Take the most specific evidence. A clause that only offers a choice can be deferred, but not adopted."""
        asked = Asked(clause, self._understood)
        if _OFFERS_A_CHOICE.search(clause.text) or _OFFERS_A_CHOICE.search(clause.lead_in) or self._follows_or(clause):
            return self._deferral(asked)
        if found := planning_verdict(clause, self._item):
            return None if found.name != "deferred" and self._is_sent_on(asked) else found
        worded = self._other_option(asked) or self._by_wording(asked)
        named = self._named.get(clause)
        if named and named.name and worded and worded.name and named.name != worded.name:
            return worded if (named.name, worded.name) == ("adopted", "amended") else None
        if named and not (worded and named.name == worded.name == "amended"):  # the decision has the new words
            return None if named.name == "adopted" and self._is_sent_on(asked) else named
        if worded and worded.name:
            return worded
        found = self._deferral(asked) or self._defeat(asked)
        return found or self._carried_amendment(clause) or worded or self._in_general(asked)

    def _follows_or(self, clause: AskedClause) -> bool:
        index = self._clauses.index(clause)
        return index > 0 and self._clauses[index - 1].text.rstrip(" .").lower().endswith((", or", "; or"))

    @cached_property
    def _is_single(self) -> bool:
        """Whether only one thing was recommended."""
        return all(restates(clause, self._clauses[0]) for clause in self._clauses[1:])

    @cached_property
    def _unclaimed(self) -> list[Passage]:
        """The passages that are about no clause."""
        claimed = {id(passage) for passages in self._about.values() for passage in passages}
        return [passage for passage in self._passages if id(passage) not in claimed]

    def _references(self) -> Iterator[tuple[Reference, MinutedText]]:
        """The statements on recommendations, those of decisions first. A clause may itself be about another body's."""
        for decision in self._decisions:
            for reference in references_in_decision(decision.text):
                if not self._repeats_a_clause(reference):
                    yield reference, decision
        for motion in self._item.motions:
            if motion.outcome == "lost" and motion.kind in ("original", "substantive"):
                found = (reference for reference in self._moved_in(motion) if reference.verdict == "adopted")
                yield from ((reference._replace(verdict="rejected"), motion) for reference in found)
        for minute in self._item.minutes:
            for reference in references_in_narrative(minute.text, self._item.names):
                if not any(reference.sentence.rstrip(".")[-40:] in decision.text for decision in self._decisions):
                    yield reference, minute

    def _moved_in(self, motion: MinutedText) -> Iterator[Reference]:
        """What a motion says on recommendations. "She moved the recommendation" gives a motion without words."""
        if motion.text:
            yield from references_in_decision(motion.text)
        elif all(other.text for other in self._item.motions if other is not motion):
            for minute in self._item.minutes:
                yield from recommendations_moved(minute.text)

    def _repeats_a_clause(self, reference: Reference) -> bool:
        return any(
            "recommendation" in clause.text.lower()
            and passage.text in reference.sentence
            and "ecommendation" in passage.text
            for clause, passages in self._about.items()
            for passage in passages[:1]
        )

    def _add(self, reference: Reference, record: MinutedText) -> None:
        verdict = Verdict(reference.verdict, reference.sentence, record.source)
        groups = group_by(self._clauses, lambda clause: clause.recommendation).values()
        found = [clauses_named(reference, group) for group in groups]
        if not reference.is_understood:
            self._singled_out.update(clause for named in found for clause in named or ())
            return
        if all(named is None for named in found):
            self._general.append(verdict)
            return
        first, *others = [named for named in found if named] or [[]]
        if not first and reference.verdict != "adopted":  # it sets apart a clause that cannot be found
            self._general.insert(0, Verdict(None))
        is_clear = all(any(restates(clause, own) for own in first) for clause in chain(*others))
        for clause in chain(first, *others):
            if clause not in self._named or self._named[clause].name in ("adopted", None):
                self._named[clause] = verdict if is_clear else Verdict(None)

    def _by_wording(self, asked: Asked) -> Verdict | None:
        passages = self._about[asked.clause]
        if not passages:
            return None
        return compare(asked, passages, _terms_in(self._unclaimed) | (self._recommended - asked.wording.terms))

    def _other_option(self, asked: Asked) -> Verdict | None:
        """The rejection of a numbered option by the choice of another."""
        if not (own := asked.wording.having("option")) or asked.negations or asked.only_notes:
            return None
        if own != frozenset().union(*(wording_of(clause.text).having("option") for clause in self._clauses)):
            return None
        choices = [
            passage
            for passage in self._passages
            if passage.wording.having("option") and not passage.negations and passage.verbs <= {"approves", "onward"}
        ]
        if not choices:
            return None
        chosen = frozenset().union(*(passage.wording.having("option") for passage in choices))
        if chosen.isdisjoint(own):
            is_one_series = len({option[-1].isdecimal() for option in chosen | own}) == 1  # "B" may be "2"
            is_chosen = "approves" in choices[0].verbs or len(self._passages) == 1
            return _quoting("rejected" if is_one_series and is_chosen else None, choices[0])
        return _quoting("adopted", choices[0]) if choices[0].wording.terms == own else None

    def _defers_everything(self, passage: Passage) -> bool:
        if "defers" not in passage.wording.verbs or passage.negations or "ecommendation" in passage.text:
            return False
        is_asked = any("defers" in wording_of(clause.text).verbs for clause in self._clauses)
        is_general = passage.subject <= _BUSINESS | (self._understood if not is_asked else frozenset())
        return is_general and bool(passage.subject or len(passage.text.split()) > 1)

    @cached_property
    def _deferred(self) -> Verdict | None:
        """The words that put off the whole item, unless something else that was recommended was done."""
        found = next(filter(self._defers_everything, self._passages), None)
        if any(
            "notes" not in passages[0].verbs and "defers" not in passages[0].verbs
            for passages in self._about.values()
            if passages
        ):
            return None
        if any(verdict.name in ("adopted", "amended") for verdict in self._general) or self._named:
            return None
        if found:
            return _quoting("deferred", found)
        for record in (*self._decisions, *self._item.minutes):
            if self._item.is_deferred or "withdrawn" in record.text:
                for sentence in (sentence for line in record.text.splitlines() for _, sentence in sentences(line)):
                    if (self._item.is_deferred and defers_the_item(sentence)) or _WITHDRAWN_TO_RETURN.search(sentence):
                        return Verdict("deferred", sentence, record.source)
        return None

    def _deferral(self, asked: Asked) -> Verdict | None:
        found = self._deferred
        if found and "defers" in asked.verbs:
            return found._replace(name="adopted" if asked.wording.inside(None) & _BUSINESS else None)
        return self._noted(asked) or found if found else None

    @cached_property
    def _lost(self) -> dict[AskedClause, list[Passage]]:
        motions = (motion for motion in self._item.motions if motion.outcome == "lost" and motion.kind != "amendment")
        return passages_by_clause(self._clauses, [passage for motion in motions for passage in passages_in(motion)])

    def _defeat(self, asked: Asked) -> Verdict | None:
        """A lost motion that repeats the clause, or the one part of it that was not then agreed."""
        lost = self._lost[asked.clause]
        if not lost:
            return None
        agreed = [own for own in self._about[asked.clause] if "approves" in own.verbs and not own.negations]
        if not agreed:
            found = compare(asked, lost, frozenset())
            return found._replace(name="rejected") if found.name == "adopted" else None
        kept, dropped = _terms_in(agreed), _terms_in(lost)
        is_part = kept <= asked.wording.terms and dropped < asked.wording.terms and not dropped <= kept
        return _quoting("amended", lost[0]) if is_part else None

    @cached_property
    def _amendments(self) -> list[MinutedText]:
        return [motion for motion in self._item.motions if motion.kind == "amendment" and motion.outcome == "carried"]

    def _carried_amendment(self, clause: AskedClause) -> Verdict | None:
        """A decision that adds the words of a carried amendment to the clause, or has them under its label."""
        asked = wording_of(clause.text)
        for motion in self._amendments:
            for passage in self._about[clause][:1]:
                added = passage.wording.terms - asked.terms
                is_kept = asked.terms <= passage.wording.terms and passage.verbs <= asked.verbs | {"approves"}
                if is_kept and added and added <= wording_of(motion.text).terms:
                    return _quoting("amended", passage)
            is_labelled = clause.label and motion.text.startswith((f"{clause.label}. ", f"({clause.label}) "))
            decision = next((own for own in self._decisions if is_labelled and own.text == motion.text), None)
            if decision and len(wording_of(clause.text).terms & wording_of(motion.text).terms) > 1:
                return Verdict("amended", decision.text, decision.source)
        return None

    def _is_sent_on(self, asked: Asked) -> bool:
        return any(map(asked.is_sent_on_by, self._passages))

    def _in_general(self, asked: Asked) -> Verdict | None:
        """What the meeting did with all the recommendations that it did not single out."""
        if found := self._noted(asked):
            return found
        if asked.clause in self._singled_out:
            return None
        if not self._general:
            return self._bare_approval(asked)
        found = self._general_verdict
        if found.name == "rejected":
            return found if self._is_rejected_with_all(asked) else None
        if found.name == "adopted" and self._amendments and not self._named:
            return None
        if found.name == "amended" and not self._is_single:
            return found._replace(name="adopted") if self._is_located(found) else None
        return None if found.name != "deferred" and self._is_sent_on(asked) else found

    @cached_property
    def _general_verdict(self) -> Verdict:
        """The statement on all the recommendations. Votes that went both ways were on single ones."""
        sources = {decision.source for decision in self._decisions}
        decided = [verdict for verdict in self._general if verdict.source in sources or not verdict.name]
        statements = decided or self._general
        is_split = {"adopted", "rejected"} <= {verdict.name for verdict in statements}
        return Verdict(None) if is_split else statements[0]

    def _is_rejected_with_all(self, asked: Asked) -> bool:
        """Whether "the recommendation was lost" covers a clause. It may be about only one of several."""
        if any(self._about.values()):
            return False
        is_replaced = any("approves" in passage.verbs and not passage.negations for passage in self._unclaimed)
        return self._is_single or not (is_replaced or (asked.only_notes and self._passages))

    def _is_located(self, change: Verdict) -> bool:
        """Whether the change that comes with a general approval is said to be to one clause."""
        return any(named.name == "amended" for named in self._named.values()) and "as amended" in change.evidence

    def _noted(self, asked: Asked) -> Verdict | None:
        """The noting of the report, for a clause that asks only for that."""
        if not asked.only_notes:
            return None
        is_general = asked.wording.terms <= self._understood or all(
            Asked(clause, self._understood).only_notes for clause in self._clauses
        )
        for passage in (
            self._unclaimed if is_general and not (asked.wording.terms and any(self._about.values())) else ()
        ):
            if (
                passage.verbs - {"considers", "approves"} == {"notes"}
                and passage.wording.terms <= self._understood | _UPDATES
            ):
                return _quoting("adopted", passage)
        return None

    def _bare_approval(self, asked: Asked) -> Verdict | None:
        """The words "that the report be endorsed", for a clause that asks only for that."""
        if asked.negations or asked.wording.terms or "approves" not in asked.verbs:
            return None
        for passage in self._unclaimed:
            if passage.verbs == {"approves"} and not passage.wording.terms and not asked.is_sent_on_by(passage):
                return _quoting("adopted", passage)
        return None


def _terms_in(passages: Iterable[Passage]) -> Terms:
    return frozenset().union(*(passage.wording.terms for passage in passages))


def _quoting(name: VerdictName | None, passage: Passage) -> Verdict:
    return Verdict(name, passage.text, passage.record.source)


def _in_full(decision: MinutedText, motions: Iterable[MinutedText]) -> MinutedText:
    """The motion that a decision such as "to adopt the amendment" stands for, or else the decision."""
    if found := _ADOPTS_QUESTION.fullmatch(decision.text):
        is_amendment = (found[1] or found[2]).lower() == "amendment"
        carried = [own for own in motions if own.outcome == "carried" and (own.kind == "amendment") == is_amendment]
        if len(carried) == 1:
            return carried[0]._replace(kind=decision.kind)
    return decision
