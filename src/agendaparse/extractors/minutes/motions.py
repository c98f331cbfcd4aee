"""Motions of a minute: moved, seconded, amended, put to the vote, in the order of the debate."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.document import Block
from agendaparse.document.texts import sources_of
from agendaparse.extractors.minutes.motion_drafts import MotionDraft, amended_since, motion_of
from agendaparse.extractors.minutes.motion_words import (
    ENDS_IN_OUTCOME,
    is_moved,
    movers_alone,
    opens_quote,
    opposes,
    words_below,
)
from agendaparse.extractors.minutes.voters import find_voters
from agendaparse.extractors.minutes.votes import VoteDraft
from agendaparse.extractors.minutes.voting import read_recorded_vote
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.motions import Move, find_moves
from agendaparse.grammar.people import PersonText, same_person
from agendaparse.grammar.results import Result, approved_before, find_results, outcome_behind
from agendaparse.grammar.votes import Outcome, find_supporters, outcome_of, parse_division
from agendaparse.roles.minutes.decisions import Decision
from agendaparse.roles.minutes.paragraphs import Paragraph
from agendaparse.roles.minutes.passages import texts
from agendaparse.roles.minutes.quotations import quotation_end

_MOVER_FIRST = regex.compile(r"[(\[]?\s*(?:proposed|moved|proposer|mover|prop)\b", regex.IGNORECASE)
_HEADED = regex.compile(r"(?:the\s+)?(?:motion|(?P<amendment>amendment))(?:\s+\d)?\s*:?", regex.IGNORECASE)
# "Moved by Alderman Ash, seconded by Councillor Elm and": the decision below completes the sentence.
_RUNS_INTO = regex.compile(r"\bsecond\w+\b.*?\band(?:\s+it\s+was)?(?:\s+(?:\w+ly|then))?\s*[,:–—-]*$", regex.IGNORECASE)
LONGEST_TALLY = 40  # letters of a line that counts the votes for the motion or for the amendment
MOST_SIDES = 6  # passages that tell who voted for the motion and who for the amendment
LONGEST_MOVER = 200  # letters of a sentence that names mover and seconder
MOST_ABOVE = 8  # passages among which the words of a motion begin that its heading says is moved


class MotionReader:
    """Follows the debate of one minute."""

    def __init__(
        self,
        body: Sequence[Block],
        paragraphs: Sequence[Paragraph],
        decisions: Sequence[Decision],
        names: Sequence[PersonText],
        heading: Block | None = None,
    ) -> None:
        """Take the passages of a minute and what was found in them."""
        self._heading = heading
        self._body = body
        self._names = names
        self._decisions = {decision.start: decision for decision in decisions}
        self._labels = {id(p): paragraph.label for paragraph in paragraphs for p in paragraph.passages}
        self._starts = {id(paragraph.passages[0]) for paragraph in paragraphs if paragraph.label is not None}
        self._motions: list[MotionDraft] = []
        self._put: MotionDraft | None = None
        self._headed: MotionDraft | None = None  # moved in the heading

    def read(self) -> list[MotionDraft]:
        """The motions in the order in which they were moved."""
        index = self._read_heading()
        while index < len(self._body):
            passage = self._body[index]
            if passage.is_a("paragraph") or passage.is_a("declaration"):
                index += 1
                continue
            if divided := self._divided(index):
                index += divided
                continue
            recorded = read_recorded_vote(self._body, index, self._names) if self._motions else None
            if recorded is not None:
                self._take_vote(recorded[0])
                for result in find_results(recorded[0].rest):
                    self._resulted(result, passage, moved=False)
                index = recorded[1]
                continue
            if passage.table is None:
                index = self._read_passage(passage, index)
            index += 1
        return [m for m in self._motions if m.formal and (m.proposer or m.kind == "substantive")]

    def _read_heading(self) -> int:
        """A motion moved in the heading itself: "Notice of Motion proposed by Cllr Ash, seconded by Cllr Elm"."""
        if self._heading is None:
            return 0
        if (movers := movers_alone(self._heading.text, self._names)) is not None:
            return self._moved_as_a_whole(self._heading, *movers)
        moves = find_moves(self._heading.text, self._names)
        if len(moves) != 1 or moves[0].proposer is None or moves[0].seconder is None:
            return 0
        self._headed = self._draft(moves[0], self._heading)
        if self._headed.text is not None:
            return 0
        quoted = next((at for at, passage in enumerate(self._body[:MOST_ABOVE]) if opens_quote(passage)), 0)
        return quoted + self._words_below(self._headed, moves[0], quoted - 1)

    def _moved_as_a_whole(self, heading: Block, proposer: PersonText, seconder: PersonText) -> int:
        """A minute that is one motion, headed by its movers ("S. Ash, J. Elm:"): its words run to the outcome."""
        plain = ((at, p) for at, p in enumerate(self._body, 1) if p.table is None)
        ends = ((at, match) for at, p in plain if (match := ENDS_IN_OUTCOME.search(p.whole)) is not None)
        end, told = next(ends, (len(self._body), None))
        draft = MotionDraft("original", proposer, seconder, sources=list(heading.sources))
        draft.say([passage for passage in self._body[:end] if passage.table is None])
        if told is not None:
            draft.text = (draft.text or "").removesuffix(told.group()).strip() or None
            draft.outcome = outcome_of(told["outcome"])
        self._motions.append(draft)
        self._put = draft
        return end

    def _read_passage(self, passage: Block, index: int) -> int:
        """Read one passage, and the words of a motion below it; gives the index of the last passage used."""
        moves = find_moves(passage.text, self._names)
        results = () if passage.bullet else find_results(passage.text)
        events: list[tuple[int, Move | Result]] = [(move.start, move) for move in moves]
        events += [(result.end, result) for result in results if not is_moved(result, moves, passage.text)]
        end = index
        told: list[tuple[MotionDraft, Outcome]] = []
        for _, event in sorted(events, key=lambda event: (event[0], isinstance(event[1], Result))):
            if isinstance(event, Result):
                self._resulted(event, passage, moved=bool(moves))
                continue
            draft = self._moved(event, passage)
            if draft is not None:
                self._words_above(draft, index)
                if (outcome := outcome_behind(passage.text, event.named)) is not None:
                    told.append((draft, outcome))
            if event.proposer is not None or (event.follows and self._motions and self._motions[-1].text is None):
                end = max(end, index + self._words_below(self._motions[-1], event, index))
        for draft, outcome in told:  # "moved that it be deferred, seconded by Cllr Elm, carried"
            draft.outcome, self._put = outcome, draft
        if moves and self._motions and self._motions[-1].outcome is None and self._approved(index, moves[-1]):
            self._motions[-1].outcome = "carried"
        decision = self._decisions.get(index)
        if decision is not None and self._motions:
            above = self._body[index - 1].text[-LONGEST_MOVER:] if index and not moves else ""
            self._decided(decision, moved=bool(moves) or _RUNS_INTO.search(above) is not None)
        return end

    def _approved(self, index: int, move: Move) -> bool:
        """Whether what stands before the movers says that something was approved, or the paragraph above."""
        text, above = self._body[index].text, self._body[index - 1] if index else None
        if approved_before(text, move.start) or text[move.start : move.end].lower().startswith("approved"):
            return True
        if self._decision_above(index) is not None:
            return True
        alone = move.start == 0 and not text[move.named :].strip(" .)")
        if not alone or above is None or above.table is not None:
            return False
        return not self._is_told(above) and approved_before(f"{above.text} ", len(above.text) + 1)

    def _decision_above(self, index: int) -> Decision | None:
        """The decision that its movers are told of below it: "Resolved to pay. / Proposed Cllr Ash ..."."""
        decision = next((d for d in self._decisions.values() if d.end == index and index not in self._decisions), None)
        told = decision is None or self._is_told(decision.first) or not _MOVER_FIRST.match(self._body[index].text)
        return None if told else decision

    def _is_told(self, passage: Block) -> bool:
        """Whether a passage tells of a motion before the last."""
        return any(passage.sources[0] in motion.sources for motion in self._motions[:-1])

    def _moved(self, move: Move, passage: Block) -> MotionDraft | None:
        """The motion that is moved; None where its movers are named again, or it is seconded only now."""
        if move.proposer is not None:
            return None if self._is_told_again(move) else self._draft(move, passage)
        draft = next((m for m in reversed(self._motions) if m.seconder is None and m.outcome is None), None)
        if draft is not None:
            draft.seconder, draft.formal = move.seconder, True
            draft.sources.extend(passage.sources)
        return None

    def _draft(self, move: Move, passage: Block) -> MotionDraft:
        draft = MotionDraft(move.kind, move.proposer, move.seconder, move.text, formal=move.formal)
        draft.label = self._labels.get(id(passage))
        draft.struck.extend(passage.struck if move.text is not None else ())
        draft.sources.extend(passage.sources)
        self._motions.append(draft)
        return draft

    def _is_told_again(self, move: Move) -> bool:
        """Whether the movers of the last motion are named again: below its heading, or behind "on the proposal of"."""
        last = self._motions[-1] if self._motions else None
        if last is None or last.proposer is None or last.seconder is None:
            return False
        if not (last is self._headed or (move.told and last.outcome == "carried")):
            return False
        pairs = ((last.proposer, move.proposer), (last.seconder, move.seconder))
        return all(b is not None and same_person(a, b) is not None for a, b in pairs)

    def _words_above(self, draft: MotionDraft, index: int) -> None:
        """Take the words above its movers: the decision they are told of, or what "Motion" or "Amendment" heads."""
        if draft.text is None and (decision := self._decision_above(index)) is not None:
            draft.say([decision.first, *decision.members], above=True)
            draft.text = decision.text
            return
        for at in range(index - 1, max(-1, index - MOST_ABOVE), -1):
            if (headed := _HEADED.fullmatch(self._body[at].text)) is not None:
                words = self._body[at + 1 : index]
                if draft.text is None or not words:
                    draft.kind = "amendment" if headed["amendment"] else draft.kind
                    draft.say(words, above=True)
                return

    def _words_below(self, draft: MotionDraft, move: Move, index: int) -> int:
        """Take the words of a motion from the passages below; gives how many."""
        if move.text is None:
            taken = words_below(self._body, index, self._starts, self._names, follows=move.follows)
            draft.text = None if taken else draft.text
        else:  # the mover's own passage may begin to quote them
            taken = list(self._body[index + 1 : quotation_end(self._body, index) + 1])
        draft.say(taken)
        return len(taken)

    def _resulted(self, result: Result, passage: Block, *, moved: bool) -> None:
        draft = motion_of(result, self._motions, self._put, moved=moved)
        if draft is None:
            self._put = self._put if result.outcome is not None else None
            return
        draft.outcome = draft.outcome or result.outcome
        if result.outcome is not None and (result.subject is not None or result.vote is not None):
            draft.formal = True
        if result.vote is not None and (result.vote.counts or result.vote.unanimous):
            draft.vote = draft.vote or VoteDraft()
            draft.vote.take(result.vote, passage.sources)
        if draft.kind == "substantive" and draft.label is None:
            draft.label = self._labels.get(id(passage))
        if passage.sources[0] not in draft.sources:
            draft.sources.extend(passage.sources)
        self._put = draft

    def _divided(self, index: int) -> int:
        """A division between motion and amendment, as in Scotland: the one with more votes is carried.

        Gives how many passages tell it: "Motion - 5 votes" has the line for the amendment below it.
        """
        mains = [m for m in self._motions if m.kind != "amendment" and m.outcome is None]
        amendments = [m for m in self._motions if m.kind == "amendment" and m.outcome is None]
        if not mains or not amendments:
            return 0
        told = self._body[index : index + (2 if len(self._body[index].text) < LONGEST_TALLY else 1)]
        votes = parse_division(texts(told))
        people: list[list[PersonText]] = [[], []]
        for end in range(index + 1, index + MOST_SIDES):  # the names may stand below
            named = find_supporters(texts(self._body[index:end]))
            if len(named) > 1:
                people = [find_voters(named[thing], None, self._names) for thing in ("motion", "amendment")]
                told, votes = self._body[index:end], votes or (len(people[0]), len(people[1]))
                break
        if votes is None or votes[0] == votes[1]:
            return 0
        sources = sources_of(told)
        for draft, ayes, noes in ((mains[-1], 0, 1), (amendments[-1], 1, 0)):
            draft.outcome = "carried" if votes[ayes] > votes[noes] else "lost"
            draft.sources.extend(sources)
            if draft.outcome == "carried":
                draft.vote = VoteDraft()
                draft.vote.add("ayes", sources, votes[ayes], people[ayes])
                draft.vote.add("noes", sources, votes[noes], people[noes])
        return len(told)

    def _take_vote(self, vote: VoteDraft) -> None:
        """Give a recorded vote to the motion that was put, or to the last that nobody has voted on."""
        target = self._put
        divided = "noes" in vote.sides and vote.sides["noes"].votes > 0
        if target is None or (target.vote is not None and (target.vote.sides or (target.vote.unanimous and divided))):
            undecided = [m for m in self._motions if m.outcome is None and (m.vote is None or not m.vote.sides)]
            target = undecided[-1] if undecided else None
        if target is not None:
            target.vote, self._put = vote, target

    def _decided(self, decision: Decision, *, moved: bool) -> None:
        """A resolution after a motion says that it was carried; in one sentence it gives its words too."""
        last = self._motions[-1]
        if last.kind == "amendment" and last.outcome == "lost":  # the motion it was moved to stands
            last = next((m for m in reversed(self._motions) if m.kind == "original" and m.outcome is None), last)
        lacks = last.text is None or decision.text.startswith(last.text)
        if moved and lacks and last.kind != "amendment" and not decision.formula.whole:
            last.text = decision.text
        refused = opposes(last.text or "", decision.text) or (last.vote is not None and last.vote.is_lost)
        if last.outcome is None and last.kind != "amendment" and not refused and not amended_since(self._motions, last):
            last.outcome = "carried"
