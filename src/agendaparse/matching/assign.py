"""Assign the papers of a meeting to its items in rounds: each paper that is matched is evidence for the next."""

from collections.abc import Mapping, Sequence
from typing import Final

from agendaparse.matching.candidates import CandidateItems
from agendaparse.matching.evidence import WEIGHTS, Clues, Dossier, Scorer
from agendaparse.matching.items import MIN_REWORDED_SIMILARITY, Item, ItemList, Match
from agendaparse.matching.papers import MeetingName, Paper
from agendaparse.matching.titles import are_other_papers, numbers_of_references
from agendaparse.models.typed_queries import number_key
from agendaparse.runtime.deadline import checkpoint

THRESHOLDS: Final = ((0.9, 0.4), (0.6, 0.25), (0.33, 0.12))
"""The least score, and the least margin over the next item. The surest papers are matched first."""
MIN_OWN_SCORE = 0.6  # of a paper that is matched before any others are
MIN_OWN_MARGIN = 0.15
MIN_BOUND_SCORE = 0.4  # of a paper in a pack, whose position may still show its item
MIN_REPRINT_SCORE, MIN_REPRINT_MARGIN = THRESHOLDS[1]
NAMING_EVIDENCE: Final = frozenset({"link", "item number", "reference", "title", "description", "listed"})
MIN_NUMBERED_FILES = 2  # whose leading numbers are those of their items, to show that this is how files are named


def assign_papers(
    papers: Sequence[Paper], items: ItemList, meeting: MeetingName, known: Mapping[Paper, Item], *, complete: bool
) -> dict[Paper, Match]:
    """Return the item of each paper for which the evidence is clear.

    Args:
        papers: The papers, in an order that does not depend on the caller.
        items: The items of the meeting.
        meeting: Its names and date.
        known: Other papers, whose items are known.
        complete: Whether `items` has all the business. If not, a report that matches no item adds one.
    """
    dossiers = {item: Dossier(item) for item in items.items}
    for paper, item in known.items():
        dossiers[item].papers.append(paper)
    matches: dict[Paper, Match] = {}
    candidates = CandidateItems(dossiers.values(), papers)
    scorer = Scorer(meeting, ())  # a paper's own clues do not depend on the other items
    for paper in (candidate for candidate in papers if candidate.is_main_report and not complete):
        clues = _own_clues(paper, candidates, scorer)
        if not scorer.is_reprint(paper) and not _clear(clues, THRESHOLDS[0][0], 0):
            item = items.add(paper.named_number or paper.number, next(iter(paper.titles), paper.name))
            dossiers[item] = Dossier(item, [paper])
            matches[paper] = Match(item, ("report",))
            candidates.add(dossiers[item])
    unmatched = [paper for paper in papers if paper not in matches]
    if not unmatched:
        return matches
    return matches | _Rounds(unmatched, list(dossiers.values()), meeting).run()


def _own_clues(paper: Paper, candidates: CandidateItems, scorer: Scorer) -> dict[Dossier, Clues]:
    checkpoint()
    clues = {dossier: scorer.own_clues(paper, dossier) for dossier in candidates.for_paper(paper)}
    if not paper.is_main_report:
        return clues
    if any("wording" in found for found in clues.values()):
        return {dossier: found for dossier, found in clues.items() if found.keys() & {"link", "wording"}}
    return {
        dossier: found
        for dossier, found in clues.items()
        if not (paper.numbers and _lists_other_paper(dossier, paper, found))
        and not (
            dossier.item.repeated and not scorer.is_reprint(paper) and _decides_other_report(dossier, paper, found)
        )
    }


def _decides_other_report(dossier: Dossier, paper: Paper, clues: Clues) -> bool:
    """Whether a report's only tie to a minute that repeats another is a like title, or a misprinted number."""
    if dossier.item.entries or "link" in clues or not paper.reports[0].recommendations:
        return False
    if "item number" in clues:
        printed = {number_key(report.agenda_item) for report in dossier.item.repeated if report.agenda_item}
        return bool(printed) and printed.isdisjoint(dossier.item.numbers)
    if "reference" in clues:
        numbers = numbers_of_references(report.reference for report in dossier.item.repeated)
        return are_other_papers(numbers, dossier.paper_numbers)
    return clues.get("title", 0) < MIN_REWORDED_SIMILARITY


def _lists_other_paper(dossier: Dossier, paper: Paper, clues: Clues) -> bool:
    """Whether an item has another paper number than a report, which is neither linked nor filed under it."""
    is_named = bool(clues.keys() & {"link", "item number", "reference"})
    return not is_named and are_other_papers(paper.numbers, dossier.paper_numbers)


class _Rounds:
    """The papers that are not matched yet, with their own evidence for each item."""

    def __init__(self, papers: Sequence[Paper], dossiers: Sequence[Dossier], meeting: MeetingName) -> None:
        self._scorer = Scorer(meeting, dossiers, papers)
        candidates = CandidateItems(dossiers, papers)
        self._own = {paper: _own_clues(paper, candidates, self._scorer) for paper in papers}
        self._matches: dict[Paper, Match] = {}
        self._reprints = {paper for paper in papers if not paper.is_bound and self._scorer.is_reprint(paper)}
        self._reports = {paper for paper in papers if paper.is_main_report} - self._reprints

    def run(self) -> dict[Paper, Match]:
        """Match the papers that name their item, then the other reports, then the rest."""
        self._accept({paper: clues for paper, clues in self._own.items() if self._names_item(paper, clues)})
        self._use_leading_numbers()
        self._match_rest(reports_only=True)
        self._match_rest(reports_only=False)
        return self._matches

    def _names_item(self, paper: Paper, clues: Mapping[Dossier, Clues]) -> bool:
        """Whether a paper can be matched without the others. A supporting paper needs more than its title."""
        is_supporting = paper not in self._reports and (paper.minutes is None or paper.heading is not None)
        return not is_supporting or any(found.keys() & {"link", "item number", "reference"} for found in clues.values())

    def _match_rest(self, *, reports_only: bool) -> None:
        level = 0
        clues = self._all_clues(reports_only)
        while clues and level < len(THRESHOLDS):
            if self._accept(clues, *THRESHOLDS[level]):
                level = 0
                clues = self._all_clues(reports_only)
            else:
                level += 1

    def _all_clues(self, reports_only: bool) -> dict[Paper, dict[Dossier, Clues]]:
        self._scorer.start_round()
        return {paper: self._clues_of(paper) for paper in self._own if paper in self._reports or not reports_only}

    def _clues_of(self, paper: Paper) -> dict[Dossier, Clues]:
        checkpoint()
        return {dossier: self._scorer.shared_clues(paper, dossier) | own for dossier, own in self._own[paper].items()}

    def _accept(
        self,
        clues: Mapping[Paper, Mapping[Dossier, Clues]],
        score: float = MIN_OWN_SCORE,
        margin: float = MIN_OWN_MARGIN,
    ) -> bool:
        """Match the papers whose best item is clear, and return whether there were any."""
        best = {paper: self._best_item(paper, found, score, margin) for paper, found in clues.items()}
        clear = {paper: dossier for paper, dossier in best.items() if dossier}
        for paper, dossier in clear.items():
            found = clues[paper][dossier]
            evidence = sorted((kind for kind in found if found[kind] > 0), key=lambda kind: -found[kind])
            self._matches[paper] = Match(dossier.item, tuple(evidence))
            dossier.papers.append(paper)
            del self._own[paper]
        return bool(clear)

    def _best_item(self, paper: Paper, clues: Mapping[Dossier, Clues], score: float, margin: float) -> Dossier | None:
        """The item that clearly leads. A report to another meeting needs more than a similar text or a free label."""
        if paper not in self._reprints:
            return _clear(clues, max(score, MIN_BOUND_SCORE) if paper.is_bound else score, margin)
        best = _clear(clues, max(score, MIN_REPRINT_SCORE), max(margin, MIN_REPRINT_MARGIN))
        return best if best and not NAMING_EVIDENCE.isdisjoint(clues[best]) else None

    def _use_leading_numbers(self) -> None:
        """Read "05 Map.pdf" as item 5, if the numbers of the files matched so far are all those of their items."""
        numbered = [
            _is_numbered(paper.leading_number, match.item)
            for paper, match in self._matches.items()
            if paper.leading_number and paper.minutes is None
        ]
        if len(numbered) < MIN_NUMBERED_FILES or not all(numbered):
            return
        for paper, own in self._own.items():
            for dossier, clues in own.items():
                if paper.leading_number and _is_numbered(paper.leading_number, dossier.item):
                    clues["item number"] = WEIGHTS["item number"]


def _is_numbered(number: str, item: Item) -> bool:
    """Whether a file's number is that of an item. "5b" may be the second file of item 5."""
    return number_key(item.number or "") in (number, number.rstrip("abcdefghijklmnopqrstuvwxyz"))


def _clear(clues: Mapping[Dossier, Clues], score: float, margin: float) -> Dossier | None:
    """The item with the highest total, if that reaches a score and leads the next by a margin."""
    totals = {dossier: sum(found.values()) for dossier, found in clues.items()}
    best = max(totals, key=totals.__getitem__, default=None)
    if best is None:
        return None
    second = max((total for dossier, total in totals.items() if dossier is not best), default=0.0)
    return best if totals[best] >= max(score, second + margin) else None
