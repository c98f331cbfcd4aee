"""The state machine that follows a debate.

The state is a stack of pending questions: the main motion at the bottom, amendments and procedural motions above it.
A vote is on the question that the minutes name, or else on the topmost one that fits their words. Minutes omit events,
so no event requires an earlier one.
"""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from functools import reduce
from itertools import takewhile
from operator import add, attrgetter

from agendaparse.document import Block
from agendaparse.extractors.minutes.debate.agreement import (
    carried_in_summary,
    changes_motion,
    contradicts_outcome,
    decides_otherwise,
    follows_defeat,
    is_called_by_another_name,
    is_closure_motion,
    is_consistent,
    is_described_by,
    is_moved_by,
    is_note_on,
    is_printed_with_decision,
    is_same_person,
    lists_votes_on,
    matches_reference,
    may_be_worded,
    may_defeat,
    may_have_own_vote,
    names_none_of,
    only_counts_decision,
    only_names,
    only_tallies_next_resolution,
    outcome_of_decision,
    recalls_another,
    rejects,
    rejects_by_aim,
    restates,
    shows_motion,
    summed_up_by,
    words_of,
)
from agendaparse.extractors.minutes.debate.announced import AnnouncedWordings
from agendaparse.extractors.minutes.debate.consistency import may_record
from agendaparse.extractors.minutes.debate.elections import (
    count_round,
    declare_winner,
    fills_another_office,
    leaders_named,
    nomination_chosen,
    nomination_declared,
    nominations_of,
    since_last_election,
)
from agendaparse.extractors.minutes.debate.events import (
    Accepted,
    Announced,
    Ballot,
    Dissent,
    Division,
    Elected,
    Event,
    Moved,
    Question,
    Resolved,
    Seconded,
    Unseconded,
)
from agendaparse.extractors.minutes.debate.tally import Tally
from agendaparse.grammar.debates.motions import is_deferral, is_procedural
from agendaparse.grammar.debates.nominations import nominee_in
from agendaparse.grammar.debates.pairing import is_conduct_of_debate
from agendaparse.grammar.debates.questions import LATEST, QuestionReference
from agendaparse.grammar.debates.results import outcome_in_decision
from agendaparse.grammar.debates.votes import Outcome
from agendaparse.grammar.text import folded_words

_MAIN = ("original", "substantive")


class Debate:
    """Applies the events of one minute in order."""

    def __init__(self, *, simple_majority: bool = True) -> None:
        """Start with no question before the meeting. Without `simple_majority`, more ayes than noes prove nothing."""
        self._simple_majority = simple_majority
        self._questions: list[Question] = []
        self._pending: list[Question] = []
        self._last_moved: Question | None = None
        self._last_named: Question | None = None  # whose movers were named last, also if only to refer to it
        self._last_put: Question | None = None
        self._last_resolved: Question | None = None  # carried by the latest resolution, which its vote may follow
        self._tied: list[Question] = []  # the questions of a division that awaits a casting vote
        self._round: list[Question] = []  # the nominations in the latest counted round of an election
        self._wordings = AnnouncedWordings()

    def finish(self) -> list[Question]:
        """Return the questions, without suggestions that nobody took up and outcomes that the minutes contradict."""
        motions = [question for question in self._questions if question.formal]
        for motion in motions:
            motion.text = motion.text or motion.statement
            if motion.parts and (motion in self._pending or motion.resolved_at is not None):
                _decide_by_parts(motion)
            if motion.tally.sides_in_doubt:
                _assign_sides(motion)
            if motion.conflicts or self._counts_contradict(motion):
                motion.contradicted = motion.outcome
                motion.outcome = None
            elif motion.in_doubt:
                motion.outcome = None
        return motions

    def apply(self, event: Event) -> None:
        """Advance the debate by one event."""
        match event:
            case Moved():
                self._on_moved(event)
            case Seconded():
                self._on_seconded(event)
            case Announced():
                latest = filter(None, (self._last_put, self._last_named))
                self._wordings.add(event, latest, self._pending[-1] if self._pending else None)
            case Unseconded():
                self._on_unseconded(event)
            case Accepted():
                self._on_accepted(event)
            case Ballot() if self._decides_between_rivals(event):
                sides = event.tally.sides
                supporters = [
                    (QuestionReference("motion"), sides["ayes"]),
                    (QuestionReference("amendment"), sides["noes"]),
                ]
                self._on_division(Division(supporters, sides.get("abstentions"), event.sources))
            case Ballot() if event.reference.every and event.outcome is not None:
                for amendment in [question for question in self._pending if question.kind == "amendment"]:
                    amendment.sources += event.sources
                    self._decide(amendment, event.outcome)
            case Ballot():
                self._on_ballot(event)
            case Division() if event.is_election:
                self._on_round(event)
            case Elected():
                self._on_elected(event)
            case Division():
                self._on_division(event)
            case Resolved():
                self._on_resolved(event)
            case Dissent():
                self._on_dissent(event)

    # Transitions

    def _on_moved(self, event: Moved) -> None:
        question = event.question
        if self._last_resolved is not None and is_note_on(question, self._last_resolved):
            self._last_resolved.sources += question.sources
            return
        earlier = self._moved_before(event)
        self._last_named = earlier or question
        if earlier is not None:
            earlier.proposer = earlier.proposer or question.proposer
            earlier.seconder = earlier.seconder or question.seconder
            earlier.text = earlier.text or question.text
            earlier.formal = earlier.formal or question.formal
            earlier.sources += question.sources
            return
        if question.kind == "substantive":
            self._pending.clear()
        if changes_motion(question, self._pending):
            question.kind = "amendment"
        self._push(question)
        if question.formal and event.may_be_announced:
            self._wordings.give_to(question)
        elif question.formal:
            self._wordings.clear()
        self._last_moved = None if event.recalled else question
        self._last_put = self._last_resolved = None
        self._round = []

    def _on_seconded(self, event: Seconded) -> None:
        """Give the seconder to the last motion that has none. If there is none, the minutes left out the moving."""
        new = event.question
        unseconded = [pending for pending in reversed(self._pending) if pending.proposer and pending.seconder is None]
        if not unseconded and self._last_moved is not None and self._last_moved.seconder is None:
            unseconded = [self._last_moved]  # its outcome was printed first
        if unseconded and not is_same_person((question := unseconded[0]).proposer, new.seconder):
            question.seconder = new.seconder
            question.formal = True
            question.text = question.text or new.text
            question.sources += new.sources
        elif not (unseconded or event.recalled or any(is_same_person(q.seconder, new.seconder) for q in self._pending)):
            self._on_moved(Moved(new))

    def _on_unseconded(self, event: Unseconded) -> None:
        if self._pending and (question := self._pending[-1]).seconder is None:
            question.unseconded = question.formal = True
            question.sources += event.sources

    def _on_accepted(self, event: Accepted) -> None:
        amendment = next((question for question in reversed(self._pending) if question.kind == "amendment"), None)
        if amendment is not None:
            amendment.sources += event.sources
            self._amend_main_motion(amendment)
            self._pending.remove(amendment)

    def _on_ballot(self, ballot: Ballot) -> None:
        if self._pending and ballot.result and names_none_of(ballot.reference, self._questions):
            self._pending[-1].unplaced += ballot.sources
        elif self._round and not ballot.tally.is_counted and not ballot.reference.kind:
            if ballot.outcome == "carried" and ballot.reference.nominee:  # a casting vote
                self._on_elected(Elected(ballot.reference.nominee, "", ballot.sources))
        elif (question := self._question_put(ballot)) is not None:
            self._record_ballot(ballot, question)

    def _record_ballot(self, ballot: Ballot, question: Question) -> None:
        self._last_put = question
        self._end_debate_on(question)
        self._wordings.give_to(question)
        question.sources += ballot.sources
        if not is_described_by(question, ballot.description):  # the votes may be for the opposite
            ballot = replace(ballot, tally=Tally())
        if ballot.outcome is None and ballot.result == "carried" and rejects(ballot.resolution, question):
            ballot = replace(ballot, tally=ballot.tally.reversed())
        if ballot.rejects_request and question.aim == "refuse":
            tally = ballot.tally.reversed() if ballot.tally.majority == "lost" else ballot.tally
            ballot = replace(ballot, tally=tally, outcome="carried")
        question.tally.update(ballot.tally)
        question.decision = question.decision or ballot.decision or ballot.resolution
        question.has_vote_of_decision = question.outcome is None and is_printed_with_decision(ballot)
        question.formal = question.formal or shows_motion(ballot, question)
        outcome = ballot.outcome or outcome_of_decision(question, ballot.decided)
        if outcome is not None and question.outcome not in (None, outcome) and not question.inferred:
            question.conflicts += ballot.sources
        elif outcome is not None:
            self._decide(question, outcome)
        elif question.outcome is None:
            self._infer_outcome(ballot, question)

    def _infer_outcome(self, ballot: Ballot, question: Question) -> None:
        """Decide a question by its tally. The count of a decision that was taken cannot be a defeat."""
        is_of_decision = only_counts_decision(ballot, question)
        majority = "carried" if is_of_decision and question.tally.sides_in_doubt else self._majority(question.tally)
        if majority is not None:
            self._decide(question, majority, inferred=True)
        if majority == "lost" and is_of_decision:
            question.conflicts += ballot.sources

    def _majority(self, tally: Tally) -> Outcome | None:
        """Return the outcome that follows from a tally alone."""
        if tally.is_unopposed and self._simple_majority:
            return "carried"
        is_unsure = tally.majority == "carried" and not self._simple_majority and tally.sides["noes"].size > 0
        return None if is_unsure else tally.majority

    def _counts_contradict(self, question: Question) -> bool:
        """Return whether printed counts give the opposite outcome. A list of names alone may have been misread."""
        tally = question.tally
        if question.in_division or not tally.contradicts(question.outcome) or self._majority(tally) is None:
            return False
        return None not in (tally.sides["ayes"].count, tally.sides["noes"].count)

    def _on_division(self, event: Division) -> None:
        """Record a division on each of its questions: the ayes are its own supporters, the noes all the others."""
        rivals: list[Question] = []
        for reference, _ in event.supporters:
            rivals.append(self._question_in_division(reference, rivals))
        self._doubt_amended_motion(rivals, event.sources)
        sides = [side for _, side in event.supporters]
        most = max(side.size for side in sides)
        leaders = [question for question, side in zip(rivals, sides, strict=True) if side.size == most]
        for question, side in zip(rivals, sides, strict=True):
            question.tally = Tally(
                {"ayes": side, "noes": reduce(add, (other_side for other_side in sides if other_side is not side))}
            )
            if event.abstentions is not None:
                question.tally.sides["abstentions"] = event.abstentions
            self._wordings.give_to(question)
            question.sources += event.sources
            question.formal = question.in_division = True
            if question not in leaders:
                question.outcome = "lost"
            elif len(leaders) == 1:
                question.outcome = "carried"
            else:
                question.outcome = None
        self._pending = [pending for pending in self._pending if pending not in rivals or pending.outcome is None]
        self._tied = leaders if len(leaders) > 1 else []
        self._last_put = leaders[0]

    def _doubt_amended_motion(self, rivals: list[Question], sources: list[Block]) -> None:
        """Mark "the motion" of a division if it may mean a procedural one, which was moved before the amendment."""
        for motion, between, amendment in zip(self._pending, self._pending[1:], self._pending[2:], strict=False):
            may_be_amended = between.kind == "procedural" and not is_closure_motion(between)
            if may_be_amended and motion in rivals and amendment in rivals:
                motion.in_doubt += sources

    def _on_round(self, event: Division) -> None:
        """Record the votes for each candidate on their nomination, which the minutes may not have reported."""
        standing = [question for question in self._questions if not question.in_division or question in self._round]
        rivals: list[Question] = []
        for reference, _ in event.supporters:
            found = nominations_of(reference.nominee, [question for question in standing if question not in rivals])
            rivals.append(found[0] if found else self._push(Question("original", text=reference.nominee)))
            rivals[-1].sources += event.sources
        for eliminated in (question for question in self._round if question not in rivals):
            eliminated.outcome = eliminated.outcome or "lost"
        resolved = self._last_resolved
        count_round(rivals, [side for _, side in event.supporters], event.abstentions)
        if resolved is not None and resolved in rivals:  # the votes are printed below the resolution
            declare_winner(rivals, resolved, "", event.sources)
        self._pending = [question for question in self._pending if question not in rivals]
        self._round = rivals
        self._last_put = None

    def _on_elected(self, event: Elected) -> None:
        if fills_another_office(event.statement, event.name, self._questions):
            return
        if counted := nominations_of(event.name, self._round):
            declare_winner(self._round, counted[0], event.statement, event.sources)
            counted[0].sources += event.sources
            self._round = []
        elif pending := nominations_of(event.name, self._resolvable()):
            pending[0].sources += event.sources
            self._decide(pending[0], "carried")

    def _on_resolved(self, event: Resolved) -> None:
        elected = nominee_in(event.text)
        if fills_another_office(event.text, elected, self._round):
            return
        if counted := nominations_of(elected, self._round) or leaders_named(event.text, self._round):
            declare_winner(self._round, counted[0], event.text, event.sources)
            counted[0].resolved_at = event.index
        elif self._last_put is not None and not self._pending and contradicts_outcome(event, self._last_put):
            self._last_put.conflicts += event.sources
        else:
            self._resolve_pending(event)
        self._round = []

    def _resolve_pending(self, event: Resolved) -> None:
        """A resolution shows that the pending motion was carried, unless it decides the opposite."""
        if event.with_movers and self._questions:
            _take_wording(self._questions[-1], event.text)
        question = self._question_resolved(event.text)
        self._last_resolved = None
        if question is None:
            self._wordings.forget(event)
            return
        self._wordings.give_to(question)
        named, outcome = outcome_in_decision(event.text) or (None, None)
        if outcome is not None and named == question.kind == "amendment":
            self._decide(question, outcome)
        if question.kind == "amendment" or question.amended or (named, outcome) == ("amendment", "lost"):
            return
        if self._only_governs_debate(event.text, question):
            return
        is_ended = named != "amendment" and outcome in ("lost", "withdrawn")
        if not (is_ended or rejects_by_aim(event.text, question) or may_record(event.text, question, event.rest)):
            question.unrelated += event.sources  # it stays open, as its own result may follow
            return
        self._end_debate_on(question)
        if is_ended and outcome is not None:
            self._decide(question, outcome)
        elif rejects_by_aim(event.text, question):
            self._decide(question, "lost")
        elif question.tally.sides_in_doubt and words_of(question) != set(folded_words(event.text)):
            return  # it may be what was decided after a defeat
        elif not decides_otherwise(event.text, question):
            self._decide(question, "carried")
            question.formal = question.formal or outcome == "carried"  # "that the proposal be agreed"
            question.resolved_at, question.decision = event.index, event.text
            self._last_resolved = question

    def _only_governs_debate(self, resolution: str, question: Question) -> bool:
        """Return whether a resolution leaves a question undecided: "that the question be now put"."""
        if question.kind == "procedural":
            return False
        if is_conduct_of_debate(resolution) and not is_conduct_of_debate(question.text or resolution):
            return True
        latest = self._questions[-1]
        return self._last_put is latest and latest is not question and is_procedural(resolution)

    def _on_dissent(self, event: Dissent) -> None:
        for question in filter(None, (*self._named(event.reference), self._last_resolved, self._last_put)):
            if matches_reference(question, event.reference) and question.outcome is not None:
                question.tally.add_dissent(event.tally)
                return

    # Changes of state

    def _push(self, question: Question) -> Question:
        self._questions.append(question)
        self._pending.append(question)
        return question

    def _decide(self, question: Question, outcome: Outcome, *, inferred: bool = False) -> None:
        """Give a question its outcome, apply that to the questions below it, and take it off the stack."""
        question.outcome = outcome
        question.inferred = inferred
        if question in self._tied:  # the casting vote decides both sides of the division
            for rival in self._tied:
                rival.outcome = rival.outcome or ("lost" if outcome == "carried" else "carried")
            self._tied = []
            self._pending = []
        if question not in self._pending:
            return
        below = self._pending[: self._pending.index(question)]
        if outcome == "carried" and question.kind == "amendment":
            self._amend_main_motion(question)
        self._pending.remove(question)
        if outcome == "carried" and question.kind in _MAIN and question.formal:  # rival motions are now moot
            self._pending.clear()
        elif outcome == "carried" and below and question.kind == "procedural" and is_deferral(question.text or ""):
            self._decide(below[-1], "deferred")

    def _amend_main_motion(self, amendment: Question) -> None:
        below = self._pending[: self._pending.index(amendment)]
        if (main := next((question for question in reversed(below) if question.kind == "original"), None)) is not None:
            main.amended = True

    def _end_debate_on(self, question: Question) -> None:
        """A vote on a question shows that a closure motion still pending above it was carried."""
        procedural = [pending for pending in self._pending if pending.kind == "procedural" and pending is not question]
        for closure in filter(is_closure_motion, procedural):
            self._decide(closure, "carried")

    def _part(self, name: str, ballot: Ballot) -> Question:
        """Add a part that is voted on separately. Its motion stays pending, as it may still be put as a whole."""
        part = Question("substantive", text=name, label=ballot.label)
        if not self._pending or self._pending[-1].kind not in _MAIN or self._pending[-1].amended:
            return self._push(part)
        self._pending[-1].parts.append(part)
        self._questions.append(part)
        return part

    def _substantive(self, ballot: Ballot) -> Question:
        """Return the substantive motion, which replaces the original one on the stack."""
        main = next((question for question in reversed(self._pending) if question.kind in _MAIN), None)
        if main is not None and main.kind == "substantive":
            return main
        self._pending = [question for question in self._pending if question.kind == "procedural"]
        substantive = Question("substantive", label=ballot.label, parts=main.parts if main else [])
        if main is None and (original := carried_in_summary(self._questions, ballot)) is not None:
            substantive.resolved_at = original.resolved_at
            original.outcome = original.resolved_at = None
        return self._push(substantive)

    # Which question is meant

    def _decides_between_rivals(self, ballot: Ballot) -> bool:
        """Return whether "on a division the motion was carried by 4 votes to 3" also defeats a pending amendment."""
        motion_won = ballot.reference.kind == "motion" and ballot.outcome == ballot.tally.majority == "carried"
        if not (ballot.on_division and motion_won and len(self._pending) == 2):
            return False
        motion, amendment = self._pending
        return motion.kind in ("original", "procedural") and amendment.kind == "amendment"

    def _question_resolved(self, text: str) -> Question | None:
        """Return the topmost pending question or, of rival motions such as nominations, the closest in wording."""
        return self._closest_in_wording(text) or next(iter(self._resolvable()), None)

    def _resolvable(self) -> list[Question]:
        return [
            question for question in reversed(self._pending) if not (is_closure_motion(question) or question.unseconded)
        ]

    def _defeats_amendment(self, ballot: Ballot) -> bool:
        """Return whether "the motion was lost" means the pending amendment, since the main motion is decided next."""
        if ballot.result != "lost" or ballot.reference.kind not in ("motion", "substantive") or ballot.reference.aim:
            return False
        if not self._pending or self._pending[-1].kind != "amendment":
            return False
        return ballot.precedes_main_vote or self._closest_in_wording(ballot.resolution) is not None

    def _closest_in_wording(self, resolution: str) -> Question | None:
        """Return the rival motion that is most like a resolution, or the motion that it repeats unamended."""
        stack = self._resolvable()
        if (elected := nomination_chosen(resolution, stack)) is not None:
            return elected
        words = set(folded_words(resolution))
        if words and stack and stack[0].kind == "amendment":
            return next(
                (question for question in stack if question.kind == "original" and words_of(question) == words), None
            )
        if len(stack) < 2 or not all(question.kind == "original" and words_of(question) for question in stack):
            return None
        return max(stack, key=lambda question: len(words & words_of(question)) / len(words | words_of(question)))

    def _question_put(self, ballot: Ballot) -> Question | None:
        """Return the question that a ballot is about; None if the ballot is not a vote on any.

        In order of preference, it is:

        1. a part of a motion that is voted on separately, which becomes a question of its own;
        2. a question that the ballot names or that is pending, or the substantive motion if that was amended;
        3. the question just resolved or put, if the ballot only adds its counts or outcome;
        4. the one moved question that is waiting, if the ballot only calls it by another name;
        5. a new question without a mover, if a motion is declared carried or lost, or the votes are counted. A vote is
           stored on its motion, so "RESOLVED that ... 10 for, 2 against" gives one although no moving is reported.
        """
        reference = ballot.reference
        last = self._last_put
        if reference.part is not None and (ballot.tally or ballot.outcome):
            return self._part(reference.part, ballot)
        if self._introduces_question(ballot):
            return self._question_without_mover(ballot)
        question = next((candidate for candidate in self._candidates(ballot) if is_consistent(candidate, ballot)), None)
        under_debate = self._pending or (self._questions and (last is None or last.kind != "original"))
        if reference.kind == "substantive" and question is None and under_debate:
            return self._substantive(ballot) if ballot.put or ballot.tally or ballot.outcome else None
        if question is not None:
            amended = question.amended and ballot.outcome not in ("withdrawn", "deferred")
            return self._substantive(ballot) if amended else question
        return self._question_restated(ballot) or self._question_waiting(ballot) or self._question_without_mover(ballot)

    def _question_waiting(self, ballot: Ballot) -> Question | None:
        """Return the only pending question, if a result calls it by another name than its movers did."""
        if len(self._pending) != 1 or not is_called_by_another_name(question := self._pending[0], ballot):
            return None
        if may_have_own_vote(question, ballot):
            question.in_doubt += ballot.sources
            return None
        question.kind = "amendment"
        return question

    def _introduces_question(self, ballot: Ballot) -> bool:
        """Return whether "A motion to defer was lost" is about none of the pending questions."""
        if ballot.unmoved is None or not ballot.unmoved.is_new:
            return False
        fitting = (question for question in self._pending if matches_reference(question, ballot.reference))
        return not any(may_be_worded(question, ballot.unmoved.wording) for question in fitting)

    def _question_restated(self, ballot: Ballot) -> Question | None:
        """Return the question just resolved or put, if a ballot only adds its counts or outcome."""
        for decided in filter(None, (self._last_resolved if ballot.tally or ballot.unmoved else None, self._last_put)):
            if matches_reference(decided, ballot.reference) and restates(decided, ballot):
                return None if recalls_another(ballot, decided, self._questions) else decided
        amendments = [question for question in self._questions if question.kind == "amendment"]
        if ballot.reference.kind == "amendment" and len(amendments) == 1 and lists_votes_on(ballot, amendments[0]):
            return amendments[0]
        return None

    def _question_without_mover(self, ballot: Ballot) -> Question | None:
        """Add a question for a result on something that nobody is reported to have moved."""
        reference = ballot.reference
        may_be_poll = ballot.may_be_survey or ballot.tally.is_too_large
        is_counted = (ballot.tally.is_counted or (ballot.put and ballot.tally.sides)) and not may_be_poll
        if not (is_counted or self._shows_unlisted_motion(ballot)):
            return None
        if self._pending and may_defeat(ballot, self._pending[-1]):
            self._pending[-1].may_be_amendment = True
        wording = ballot.unmoved.wording if ballot.unmoved else None
        kind = reference.kind if reference.kind in ("amendment", "substantive", "procedural") else "original"
        if kind == "original" and is_procedural(wording or ""):
            kind = "procedural"
        return self._push(Question(kind, text=wording, label=ballot.label, stated_aim=reference.aim, called=reference))

    def _shows_unlisted_motion(self, ballot: Ballot) -> bool:
        """Return whether a result is that of a further motion. "The motion was carried" may repeat an earlier one."""
        if ballot.unmoved is None:
            return False
        repeated = (question for question in self._questions if not follows_defeat(ballot, question))
        return ballot.unmoved.is_new or not any(matches_reference(question, ballot.reference) for question in repeated)

    def _candidates(self, ballot: Ballot) -> Iterator[Question]:
        """Yield the questions that a ballot can be about, the most likely first."""
        if ballot.with_movers and self._last_named is not None:  # "Proposed Ash, seconded Elm, all in favour"
            yield self._last_named
        if ballot.follows_move:  # also a proposal that nobody seconded, which otherwise comes after formal motions
            yield from (question for question in self._pending if question is self._last_named)
        yield from self._named(ballot.reference)
        if ballot.result == "carried" and ballot.reference.kind in (None, "motion", "original"):
            yield from self._rivals_resolved(ballot)
        if only_tallies_next_resolution(ballot) and (closest := self._closest_in_wording(ballot.resolution)):
            yield closest
        if ballot.unmoved and ballot.unmoved.wording:  # "the amendment that it be sold"
            yield from summed_up_by(ballot.unmoved.wording, list(self._pending_that_fit(ballot.reference)))
        if self._defeats_amendment(ballot):
            yield self._pending[-1]
        if not ballot.put:  # "was put to the vote" starts a new vote
            yield from self._just_decided(ballot)
        voted_on_next = self._voted_on_next(ballot)
        yield from (question for question in self._pending_that_fit(ballot.reference) if question is not voted_on_next)
        if voted_on_next in self._pending and matches_reference(voted_on_next, ballot.reference):
            yield voted_on_next

    def _voted_on_next(self, ballot: Ballot) -> Question | None:
        """Return the amendment that the next result names, and that "the amendment" therefore does not mean."""
        following = ballot.next_question
        if following is None or ballot.result is None or not ballot.reference.kind == following.kind == "amendment":
            return None
        return next(iter(self._named(following)), None)

    def _rivals_resolved(self, ballot: Ballot) -> list[Question]:
        """Return those of rival motions whose candidate or exact words are in what follows a ballot."""
        stack = self._resolvable()
        if elected := nomination_chosen(ballot.resolution, stack) or nomination_declared(ballot.elected, stack):
            return [elected]
        words = set(folded_words(ballot.resolution))
        if not words or any(question.kind != "original" for question in stack):
            return []
        return [question for question in stack if words_of(question) == words]

    def _just_decided(self, ballot: Ballot) -> Iterator[Question]:
        """Yield the questions just decided whose counts or outcome a ballot may add."""
        kind = ballot.reference.kind
        resolved = self._last_resolved
        is_only_tally = bool(ballot.tally) and not (kind or ballot.resolution)
        if is_only_tally and resolved and not resolved.tally and restates(resolved, ballot):
            yield resolved  # "RESOLVED that it be let." above "For 4, against 1"
        counted = self._last_put
        if counted is not None and counted.inferred and kind in (None, counted.kind):
            yield counted  # "For 4, against 1" above "The motion was carried"

    def _pending_that_fit(self, reference: QuestionReference) -> Iterator[Question]:
        """Yield the pending questions of a reference's kind: by its aim, then the formally moved, then the latest."""
        stack = sorted(self._pending, key=attrgetter("formal"))[::-1]
        by_aim = stack if reference.aim is None else sorted(stack, key=lambda question: question.aim != reference.aim)
        yield from (question for question in by_aim if matches_reference(question, reference))
        rivals = [question for question in stack if question.kind == "original"]
        is_unmatched = reference.kind == "amendment" and not any(matches_reference(other, reference) for other in stack)
        if is_unmatched and len(rivals) > 1:
            rivals[0].kind = "amendment"  # a second motion that only the vote calls an amendment
            yield rivals[0]

    def _named(self, reference: QuestionReference) -> list[Question]:
        """Return the questions that a reference identifies by a name or a number, the latest first."""
        if not reference.is_specific:
            return []
        of_its_kind = [question for question in self._questions if matches_reference(question, reference)]
        # "Councillor Ash's motion" may be an amendment.
        questions = (self._questions if reference.kind == "motion" else of_its_kind)[::-1]
        if reference.paragraph is not None:  # "the motion in paragraph 4"
            return [question for question in questions if question.label == reference.paragraph and question.proposer]
        if reference.mover is not None:  # "Councillor Ash's amendment"
            return self._pending_first(question for question in questions if is_moved_by(question, reference.mover))
        if reference.nominee is not None:  # "the nomination of Councillor Elm"
            name = folded_words(reference.nominee)
            worded = [question for question in questions if words_of(question).issuperset(name)]
            return nominations_of(reference.nominee, questions[::-1]) or worded
        return self._of_group(questions, reference.group) or self._at_ordinal(of_its_kind, reference.ordinal)

    def _of_group(self, questions: list[Question], group: str | None) -> list[Question]:
        """Return the questions that "the Green amendment" may mean."""
        if group is None:
            return []
        return self._pending_first(question for question in questions if question.group == group)

    def _at_ordinal(self, questions: list[Question], ordinal: int | None) -> list[Question]:
        """Return the question that "the second amendment" means, unless the meeting has moved on from it."""
        if ordinal == LATEST:
            return [question for question in questions[-1:] if question in self._pending]
        numbered = [] if ordinal is None else since_last_election(questions, self._last_put)[ordinal - 1 : ordinal]
        return [question for question in numbered if question in self._pending or question is self._last_put]

    def _pending_first(self, questions: Iterable[Question]) -> list[Question]:
        return sorted(questions, key=lambda question: question not in self._pending)

    def _question_in_division(self, reference: QuestionReference, assigned: list[Question]) -> Question:
        """Return one question of a division. The winner of one division takes part in the next."""
        undecided = list(self._pending)
        if self._last_put:
            undecided.append(self._last_put)
        if reference.kind == "amendment":
            fitting = [candidate for candidate in undecided if candidate.kind == "amendment"] or self._pending[:0:-1]
        else:
            fitting = self._motions_in_division(undecided)
        question = next(
            (candidate for candidate in [*self._named(reference), *fitting] if candidate not in assigned), None
        )
        question = question or self._push(Question("original"))
        question.kind = "amendment" if reference.kind == "amendment" else question.kind
        return question

    def _motions_in_division(self, undecided: list[Question]) -> list[Question]:
        """Return what "the motion" of a division may be, the most likely first.

        A motion that was moved after the amendment is not the one amended. An amendment must have won before.
        """
        mains = [question for question in undecided if question.kind in _MAIN]
        others = [other for other in reversed(undecided) if other.kind != "amendment" or other is self._last_put]
        if any(question.kind == "amendment" for question in self._pending):
            moved_later = list(takewhile(lambda question: question.kind != "amendment", reversed(self._pending)))
            mains = [question for question in mains if question not in moved_later]
        if any(question.kind == "amendment" for question in undecided):
            return [*mains[::-1], *others]
        if len(self._pending) == 2:  # only the vote calls the second an amendment
            return [self._pending[0], *others]
        return [*mains[:1], *others]

    def _moved_before(self, event: Moved) -> Question | None:
        """Return the earlier question whose movers are only named again."""
        if self._questions and self._supplies_mover(event, self._questions[-1]):
            return self._questions[-1]
        earlier = self._questions if event.recalled else self._pending[-1:]
        return next((old for old in reversed(earlier) if self._repeats_mover(event, old)), None)

    def _supplies_mover(self, event: Moved, last: Question) -> bool:
        """Return whether an event names the mover of a question that was decided, announced or seconded without one."""
        if last.proposer is not None:
            return False
        if event.after_decision:
            return True
        new = event.question
        was_announced = last.kind == new.kind == "substantive"
        was_seconded = event.recalled and is_same_person(last.seconder, new.seconder)
        return last in self._pending and (was_announced or was_seconded)

    def _repeats_mover(self, event: Moved, old: Question) -> bool:
        """Return whether an event is the same member's moving of an earlier question."""
        new = event.question
        if new.proposer is None and new.seconder is None:  # "The motion, having been moved and seconded, was put"
            adds_words = old.text is not None and not words_of(old).issuperset(folded_words(new.text or ""))
            refers_back = event.recalled or only_names(new, old)
            return refers_back and old in self._pending and old.kind == new.kind and not adds_words
        if not is_same_person(old.proposer, new.proposer):
            return False
        same_wording = not old.text or (new.text or new.statement) in (None, old.text)
        is_under_debate = same_wording and old in self._pending
        if is_under_debate and old.seconder is None and old.kind == new.kind:
            return True
        same_pair = new.seconder is None or is_same_person(old.seconder, new.seconder)
        in_summary = old is self._last_moved and old.outcome == "carried"  # "On the proposal of ..., it was agreed"
        if event.recalled:
            return same_pair and (is_under_debate or in_summary)
        return same_pair and is_under_debate and old.kind == new.kind and only_names(new, old)


def _decide_by_parts(motion: Question) -> None:
    """Give an outcome to a motion that was not put as a whole. It is carried only if all its parts were."""
    if any(part.outcome != "carried" for part in motion.parts):
        motion.outcome = motion.resolved_at = None
    elif len(motion.parts) > 1:
        motion.outcome = "carried"


def _assign_sides(question: Question) -> None:
    """Give the larger count of "5 votes to 2 against" to the side that won. If that is not known, drop the counts."""
    question.tally.sides_in_doubt = False
    if question.outcome == "lost":
        question.tally = question.tally.reversed()
    elif question.outcome != "carried":
        question.tally = Tally()
        question.in_doubt += question.sources


def _take_wording(question: Question, resolution: str) -> None:
    """Give a motion the wording of the resolution that is printed with its movers."""
    if question.kind == "amendment" or not resolution.startswith(question.text or ""):
        return
    question.text = resolution
    question.note_procedure()
