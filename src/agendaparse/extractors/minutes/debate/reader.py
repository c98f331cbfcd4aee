"""Turn the blocks of a minute into the events of its debate. Nothing here decides which question a vote is on."""

from collections import defaultdict, deque
from collections.abc import Mapping, Sequence
from dataclasses import replace
from itertools import zip_longest

from agendaparse.document import Block
from agendaparse.document.texts import sources_of, text_of_blocks
from agendaparse.extractors.minutes.body.decisions import Decision
from agendaparse.extractors.minutes.body.motion_blocks import IN_HEADING, MotionBlock, motion_above
from agendaparse.extractors.minutes.body.paragraphs import ItemParagraph, paragraph_starts
from agendaparse.extractors.minutes.body.quotations import quotation_end, starts_quotation
from agendaparse.extractors.minutes.body.rows import with_rows_separated
from agendaparse.extractors.minutes.debate.agreement import is_moved_by
from agendaparse.extractors.minutes.debate.election_counts import read_election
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
from agendaparse.extractors.minutes.debate.roll_calls import (
    MAX_SIDES,
    RollCall,
    add_voters,
    mentions_vote,
    read_roll_call,
)
from agendaparse.extractors.minutes.debate.tally import Tally, TallySide
from agendaparse.extractors.minutes.debate.vote_tables import read_vote_table
from agendaparse.extractors.minutes.debate.wording import (
    announced_wording,
    approved_before,
    describes_application,
    follows_statement,
    listed_above,
    statement_before,
    states_resolution,
    until_debate,
    wording_below,
)
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.actions.labels import before_actions
from agendaparse.grammar.debates.announcements import (
    find_announcement,
    names_another_question,
    names_member,
    sets_aside,
)
from agendaparse.grammar.debates.dissent import find_dissent
from agendaparse.grammar.debates.motion_lines import is_outcome_line
from agendaparse.grammar.debates.motions import Move, find_moves, strip_quotes
from agendaparse.grammar.debates.nominations import candidate_elected, candidate_voted_on, is_same_candidate, nominee_in
from agendaparse.grammar.debates.other_votes import introduces_replies, is_vote_of_others
from agendaparse.grammar.debates.pairing import is_conduct_of_debate
from agendaparse.grammar.debates.questions import QuestionReference, aim_of
from agendaparse.grammar.debates.results import (
    VoteResult,
    elected_after,
    find_results,
    outcome_after,
    outcome_in_decision,
    rejects_request,
)
from agendaparse.grammar.debates.roll_calls import parse_division
from agendaparse.grammar.debates.unmoved import UnmovedMotion, has_term_of_voting, motion_in_result
from agendaparse.grammar.debates.voters import is_name_list
from agendaparse.grammar.debates.votes import Outcome, outcome_of, parse_vote
from agendaparse.grammar.decisions.paragraph_kinds import is_operative
from agendaparse.grammar.decisions.sentences import ItemContext
from agendaparse.grammar.names.attendees import surname
from agendaparse.grammar.names.parse import PersonText, starts_with_person
from agendaparse.grammar.sentences import last_sentence, sentences
from agendaparse.grammar.text import folded_words

MAX_PROCEDURAL_BLOCKS = 2  # of the wording of a procedural motion
MAX_BLOCKS_BEFORE_QUOTATION = 8  # under a heading that names the movers

_STARTS_WITH_MOVER = regex.compile(r"[(\[]?\s*(?:proposed|moved|proposer|mover|prop)\b", regex.IGNORECASE)
_RUNS_INTO_DECISION = regex.compile(  # "Moved by Alderman Ash, seconded by Councillor Elm and"
    r"\bsecond\w+\b.{0,160}?\b(?:and|it\s+was)(?:\s+(?:\w+ly|then))?\s*[,:–—-]*$", regex.IGNORECASE
)
_REFERS_BACK = regex.compile(
    r"""(?: This | That | (?:The|This|That|His|Her)\ (?:proposal|suggestion)
          | It (?!\ was\ (?:\w+\ )?\w+ed\ (?:to|that)\b)  # not "It was agreed to adjourn"
        ) \ (?:was|fell)\b""",
    regex.VERBOSE,
)
_ANSWERS_SUGGESTION = regex.compile(  # only a motion is "carried" or "lost"
    r"(?:This|That|\w+ suggestion) was (?:\w+ ){0,2}(?:supported|agreed|accepted|rejected)\b"
)
_AMENDMENT_TO_MOTION = regex.compile(r"(?i)the amendment to the (?:\w+ )?motion (?:moved|proposed) by\b")
_THE_AMENDMENT = regex.compile(  # but not "the amendment by the Green Group"
    r"(?i)\b(?:the|this) amendment\b(?!,? \(?(?:by|from|of|in|\w+ed by|to(?! (?:the|a) vote))\b)"
)
_SUGGESTS = regex.compile(r"(?<!\b(?:the|as) )\b(?:suggested|proposed|requested|asked (?:that|for))\b")
_NEGATIVE_WORDS = frozenset({"no", "not", "decline", "declined", "object", "objects", "oppose", "opposed"})


class EventReader:
    """Reads the events of one minute; see `label_debate` for the arguments."""

    def __init__(
        self,
        body: Sequence[Block],
        paragraphs: Sequence[ItemParagraph],
        decisions: Sequence[Decision],
        attending: Mapping[int, Sequence[PersonText]],
        set_out: Sequence[MotionBlock],
        context: ItemContext,
    ) -> None:
        """Index the paragraphs and decisions by block."""
        self._body = body
        self._context = context
        self._attending_from = attending
        self._attending = attending[0]
        self._starts = paragraph_starts(paragraphs)
        self._labels = {id(block): paragraph.label for paragraph in paragraphs for block in paragraph.blocks}
        self._decision_at = {decision.start: decision for decision in decisions}
        self._unread: dict[int, deque[Decision]] = defaultdict(deque)  # by block, which may hold several
        for decision in decisions:
            self._unread[decision.start].append(decision)
        self._decision_before = {decision.end: decision for decision in decisions}
        self._in_decision = {id(block) for decision in decisions for block in decision.continuation}
        self._set_out_at = {motion.start: motion for motion in set_out}
        self._appointed = [name for decision in decisions if (name := nominee_in(decision.text))]
        if mentions_vote(body):
            self._appointed += [name for block in body if (name := candidate_elected(block.text))]
        self._nominees: list[str] = []  # who were nominated or voted for so far
        self._events: list[Event] = []
        self._last_event = -1  # the index of the last block with a move or a vote
        self._announced: Announced | None = None  # the last wording that was announced
        self._announced_end = 0  # the index after it
        self._last_move: int | None = None
        self._last_narrative = -1  # the index of the last block that has no move or vote
        self._moved_in_heading = False
        self._heading: Block | None = None

    def read(self, heading: Block | None) -> list[Event]:
        """Return the events in printed order."""
        self._heading = heading
        index = self._read_heading(heading) if heading is not None else 0
        while index < len(self._body):
            self._attending = self._attending_from[max(at for at in self._attending_from if at <= index)]
            index = (
                self._read_amendment_result(index)
                or self._read_set_out(index)
                or self._read_recorded_vote(index)
                or self._read_block(index)
            )
        return self._events

    def _read_amendment_result(self, index: int) -> int | None:
        """Read "The amendment to the motion moved by Cllr Ash was lost", if Cllr Ash did move the main motion."""
        text = self._body[index].text
        if not _AMENDMENT_TO_MOTION.match(text) or last_sentence(text) != text:
            return None
        results = find_results(text)
        mover = results[0].reference.mover if results else None
        earlier = (event.question for event in self._events if isinstance(event, Moved))
        if mover is None or not any(old.kind != "amendment" and is_moved_by(old, mover) for old in earlier):
            return None
        self._add_results(results, text, index)
        self._read_decision(index, with_movers=False)
        self._last_event = index
        return index + 1

    def _read_set_out(self, index: int) -> int | None:
        """Read a motion that is set out as a block from this index, and return the index after its wording."""
        motion = self._set_out_at.get(index)
        if motion is None:
            return None
        sources = list(sources_of(motion.head))
        above = None if motion.wording else self._decision_above(index)
        is_approved = above is not None
        if motion.is_moved:
            label = self._labels.get(id(motion.head[-1]))
            question = Question(motion.kind, motion.proposer, motion.seconder, label=label, sources=list(sources))
            _add_wording(question, motion.wording)
            if above is not None:
                self._add_wording_above(question, index)
            self._add_statement(question, "", index)
            is_approved = is_approved or approved_before(question.statement or "")
            question.note_procedure()
            self._events.append(Moved(question, self._moved_in_heading, after_decision=above is not None))
            self._note_nominee(question.nominee)
            self._last_move = motion.end - 1
        self._last_event = motion.end - 1
        stated = motion.stated or (self._body[motion.end].text if motion.end < len(self._body) else "")
        if motion.stated or (is_outcome_line(stated) and not find_results(stated)):
            tally = Tally.from_text(parse_vote(stated), sources)
            self._events.append(Ballot(tally=tally, outcome=outcome_of(stated), with_movers=True, sources=sources))
        elif is_approved and motion.outcome is None:
            self._events.append(Ballot(outcome="carried", with_movers=True))
        if motion.is_moved and motion.cue is not None and (vote := parse_vote(motion.cue.text)):  # "UNANIMOUSLY"
            self._events.append(Ballot(tally=Tally.from_text(vote, sources), with_movers=True))
        if motion.outcome is None or not motion.is_moved:
            for at in range(index, motion.end):
                self._read_decision(at, with_movers=False)
        return motion.end

    def _read_heading(self, heading: Block) -> int:
        """Read a motion whose movers are in the heading, and return the index after its wording."""
        if (end := self._read_set_out(IN_HEADING)) is not None:
            return end
        run_in = heading.text.find(self._body[0].text) if self._body and self._body[0].text else -1
        moves = find_moves(heading.text[:run_in] if run_in >= 0 else heading.text, self._attending)
        if len(moves) != 1 or moves[0].proposer is None or moves[0].seconder is None:
            return 0
        question = self._question(moves[0], heading)
        self._events.append(Moved(question))
        self._moved_in_heading = True
        if question.text is not None:
            return 0
        nearby = self._body[:MAX_BLOCKS_BEFORE_QUOTATION]
        start = next((at for at, block in enumerate(nearby) if starts_quotation(block)), 0)
        wording = wording_below(self._body, start - 1, self._starts, announced=moves[0].follows)
        _add_wording(question, wording)
        return start + len(wording)

    def _read_recorded_vote(self, index: int) -> int | None:
        """Read a recorded vote that starts at a block, and return the index after it."""
        block = self._body[index]
        if block.table is not None and id(block) in self._in_decision:
            return None
        roll = (
            read_election(self._body, index, self._attending, self._nominees + self._appointed)
            or read_vote_table(self._body, index, self._attending)
            or read_roll_call(self._body, index, self._attending)
        )
        if roll is None:
            return None
        if not (index and introduces_replies(self._body[index - 1].text, self._context)):
            self._add_roll(roll, index, roll.end - 1)
            self._last_event = roll.end - 1
        for at in range(index, roll.end):
            self._read_decision(at, with_movers=False)
        return roll.end

    def _add_roll(self, roll: RollCall, first: int, last: int) -> None:
        """Add a vote with the text around it in its first and last block, which may have a further round."""
        self._read_text(roll.before, first)
        self._events.append(roll.event)
        if isinstance(roll.event, Ballot):
            roll.event.decision = self._decision_with(first)
        if isinstance(roll.event, Division):
            for reference, _ in roll.event.supporters:
                self._note_nominee(reference.nominee)
        rest = replace(self._body[last], text=roll.after, label=None, table=None)
        if (next_round := read_election([rest], 0, self._attending, self._nominees)) is not None:
            self._add_roll(next_round, last, last)
        else:
            self._read_text(roll.after, last)

    def _note_nominee(self, name: str | None) -> None:
        if name is not None and not any(is_same_candidate(name, other) for other in self._nominees[-MAX_SIDES:]):
            self._nominees.append(name)

    def _read_block(self, index: int) -> int:
        """Read one block with the wording of a motion below it, and return the index of the next block to read."""
        block = self._body[index]
        if block.table is not None:
            return index + 1
        is_below_wording = self._last_event < self._announced_end <= index
        if self._announced is not None and is_below_wording and sets_aside(block.text):
            self._announced.may_wait = False
        count = len(self._events)
        label_is_count = (block.label or "").isdecimal() and block.text.lower().startswith(("vote", "abst"))
        end = self._read_text(block.full_text if label_is_count else block.text, index)
        moved = any(isinstance(event, Moved) for event in self._events[count:])
        if len(self._events) > count:
            self._last_event = end - 1
        else:
            self._last_narrative = index
        self._last_move = end - 1 if moved else self._last_move
        if end == index + 1:
            self._read_announcement(index)
        self._read_decision(index, with_movers=moved)
        for names, side, reference in find_dissent(block.text):
            if is_name_list(names) and add_voters(named := TallySide(), names, block.sources, self._attending):
                self._events.append(Dissent(reference, Tally({side: named})))
        return end

    def _read_announcement(self, index: int) -> None:
        """Read the wording that a block announces. Its blocks are still read in turn, as they may be a decision."""
        block = self._body[index]
        announcement = find_announcement(block.text) if index >= self._announced_end else None
        if announcement is None:
            return
        question = Question(announcement.kind, text=announcement.wording)
        if announcement.wording is None:
            wording = announced_wording(self._until_set_out(index), index, self._starts, announcement)
        else:
            question.sources += block.sources
            wording = list(self._body[index + 1 : quotation_end(self._body, index) + 1])
        _add_wording(question, wording)
        if question.text is not None:
            self._announced = Announced(question, announcement.refers_back, list(block.sources), announcement.may_wait)
            self._events.append(self._announced)
            self._announced_end = index + 1 + len(wording)

    def _read_decision(self, index: int, *, with_movers: bool) -> None:
        if unread := self._unread[index]:
            decision = unread[-1]
            runs_in = with_movers or (index > 0 and _RUNS_INTO_DECISION.search(self._body[index - 1].text) is not None)
            sources = list(sources_of(self._body[max(0, index - 1) : index + 1]))
            is_joined = runs_in and not decision.cue.in_text
            rest = self._body[index].text[decision.cue.end :] if is_joined else ""
            self._events.append(Resolved(decision.text, is_joined, index, sources, rest))

    def _read_text(self, text: str, index: int) -> int:
        """Read the moves and results in a text from a block, and return the index after any wording below it."""
        block = self._body[index]
        end = index + 1
        moves = find_moves(text, self._attending)
        is_clause = block.bullet or (id(block) in self._in_decision and is_operative(text))
        results = (
            []
            if is_clause and not moves
            else [result for result in find_results(text) if not _is_wording(result, moves, text)]
        )
        before_moves = text[: moves[0].start] if moves else text
        self._add_results([result for result in results if result.end <= len(before_moves)], before_moves, index)
        free = 0  # the offset after the previous movers
        for move, following in zip_longest(moves, moves[1:]):
            before = text[free : move.start]
            free = move.end
            own = [
                result for result in results if move.start < result.end <= (following.start if following else len(text))
            ]
            end = max(end, self._add_move(move, index, before, is_last=following is None, voted=bool(own)))
            self._add_results(own, text, index, move)
            has_outcome = any(result.outcome for result in own)
            if not has_outcome and (outcome := self._implied_outcome(move, text, index, before)):
                self._events.append(Ballot(outcome=outcome, with_movers=True))
            if following is not None and text == block.text:
                self._read_decisions_between(move, following, index)
        self._read_winner(text, block)
        return end

    def _read_winner(self, text: str, block: Block) -> None:
        if len(self._nominees) > 1 and (name := candidate_elected(text)) is not None:
            self._events.append(Elected(name, text, list(block.sources)))

    def _read_decisions_between(self, move: Move, following: Move, index: int) -> None:
        """Read the decisions between two moves in one block, except one that the second movers are appended to."""
        unread = self._unread[index]
        while unread and not following.is_appended and unread[0].cue.end <= following.start:
            if (decision := unread.popleft()).cue.start >= move.start:
                self._events.append(Resolved(decision.text, not decision.cue.in_text, index))

    def _add_move(self, move: Move, index: int, before: str, *, is_last: bool, voted: bool) -> int:
        """Add the event for a move that follows the words `before`, and return the index after its wording."""
        block = self._body[index]
        question = self._question(move, block)
        wording: Sequence[Block] = ()
        if is_last and move.text is not None and not move.follows:  # the mover's own block may start a long quotation
            wording = self._body[index + 1 : quotation_end(self._body, index) + 1]
        elif is_last and not voted:
            wording = wording_below(self._until_set_out(index), index, self._starts, announced=move.follows)
        _add_wording(question, wording)
        if move.is_seconding:
            self._events.append(Seconded(question, move.recalled))
        else:
            after_decision = self._decision_above(index) is not None
            self._add_wording_above(question, index)
            if move.is_appended and (before.strip() or move.start == len(before)):
                self._add_statement(question, before, index)
            if 0 < len(wording) <= MAX_PROCEDURAL_BLOCKS:
                question.note_procedure()
            recalled = move.recalled or self._moved_in_heading or self._is_below_its_movers(move, index)
            self._events.append(Moved(question, recalled, after_decision, self._may_be_announced(move, index, before)))
        self._note_nominee(question.nominee)
        return index + 1 + len(wording)

    def _may_be_announced(self, move: Move, index: int, before: str) -> bool:
        """Return whether a move may be of the wording announced above. Bare movers belong to the text next to them."""
        if self._announced is None or index < self._announced_end:  # they may share its last paragraph
            return True
        if names_another_question(self._body[index].text) or (move.is_appended and follows_statement(before)):
            return False
        announcing = text_of_blocks(self._announced.sources)
        if move.proposer is not None and names_member(announcing) and names_member(self._body[index].text):
            return surname(move.proposer.name) in folded_words(announcing)
        return index == self._announced_end or not move.is_appended

    def _is_below_its_movers(self, move: Move, index: int) -> bool:
        """Return whether "A motion was moved and seconded:" is directly below a line with only movers."""
        if move.proposer or move.seconder or self._last_move != index - 1:
            return False
        above = find_moves(self._body[index - 1].text, self._attending)
        is_bare = len(above) == 1 and above[0].is_appended and above[0].start == 0
        return is_bare and not names_another_question(self._body[index].text)

    def _until_set_out(self, index: int) -> Sequence[Block]:
        """Return the body up to the first motion after an index that is set out as a block."""
        return self._body[: min((start for start in self._set_out_at if start > index), default=len(self._body))]

    def _question(self, move: Move, block: Block) -> Question:
        return Question(
            move.kind,
            move.proposer,
            move.seconder,
            move.text,
            struck=list(block.struck) if move.text is not None else [],
            label=self._labels.get(id(block)),
            sources=list(block.sources),
            stated_aim=move.aim,
            subject=move.subject,
            group=move.group,
            formal=move.formal,
            statement=move.statement,
            moves_advice=move.is_of_advice,
        )

    def _add_wording_above(self, question: Question, index: int) -> None:
        """Take the wording from above the movers: the decision that they moved, or what a caption introduces."""
        if question.text is None and (decision := self._decision_above(index)) is not None:
            question.text = decision.text
            question.sources[:0] = sources_of([decision.first, *decision.continuation])
        elif (motion := motion_above(self._body, self._last_event + 1, index, self._attending)) is not None:
            question.kind = motion.kind if motion.kind == "amendment" else question.kind
            if question.text is None and not describes_application(motion.wording, self._heading):
                _add_wording(question, until_debate(motion.wording))

    def _add_statement(self, question: Question, before: str, index: int) -> None:
        """Note the statement that movers are appended to: in the words before them, or else in the line above."""
        if question.text is not None or question.kind != "original":
            return
        above = self._body[index - 1] if index > 0 else self._heading
        if any(map(str.isalpha, before)):
            question.statement = statement_before(before) or question.statement
        elif listed := listed_above(self._body, index):
            question.statement = text_of_blocks(with_rows_separated(listed))
            question.sources[:0] = sources_of(listed)
        elif above is not None and above.table is None and (statement := statement_before(above.text)):
            question.statement = statement
            question.sources[:0] = above.sources

    def _decision_above(self, index: int) -> Decision | None:
        """Return the decision whose movers a block names: "Resolved to pay." above "Proposed Cllr Ash ..."."""
        decision = self._decision_before.get(index)
        if decision is None or index in self._decision_at or decision.start - 1 == self._last_move:
            return None
        own_movers = find_moves(decision.first.text, self._attending)
        return decision if _STARTS_WITH_MOVER.match(self._body[index].text) and not own_movers else None

    def _implied_outcome(self, move: Move, text: str, index: int, before: str) -> Outcome | None:
        """Return an outcome that is a single word after the movers or the wording, or an approval before them."""
        after_wording = text[move.end :].partition(move.text)[2] if move.text else ""
        if outcome := outcome_after(text, move.end) or outcome_after(after_wording, 0):
            return outcome
        lead_in = before if move.is_appended else last_sentence(before)
        if move.approved or approved_before(lead_in) or elected_after(text, move.start, move.end, move.text or ""):
            return "carried"
        is_voted_below = any(find_results(block.text) for block in self._body[index + 1 : index + 2])
        if self._decision_above(index) is not None or (states_resolution(lead_in) and not is_voted_below):
            return "carried"
        if not is_voted_below and (outcome := self._outcome_below(move, text, index)):
            return outcome
        if text[: move.start].strip("(") or text[move.end :].strip(" .)") or index == 0:
            return None
        above = self._body[index - 1]  # the movers have a line of their own
        about_another = self._last_move is not None and self._last_event == index - 1
        approved = above.table is None and approved_before(above.text)
        return "carried" if approved and not about_another else None

    def _outcome_below(self, move: Move, text: str, index: int) -> Outcome | None:
        """Return the outcome in a line such as "REJECTED". Below a motion to refuse, it may be the application's."""
        below = self._body[index + 1].text if index + 1 < len(self._body) else ""
        if not is_outcome_line(below) or aim_of(move.text or "") == "refuse":
            return None
        if outcome_of(below) == "lost" and not _NEGATIVE_WORDS.isdisjoint(folded_words(move.text or "")):
            return None
        return outcome_of(below) if len(find_moves(text, self._attending)) == 1 and not find_results(text) else None

    def _add_results(self, results: Sequence[VoteResult], text: str, index: int, move: Move | None = None) -> None:
        block = self._body[index]
        sources = list(block.sources)
        stated = text if move is None else " ".join(text[result.start : result.end] for result in results)
        if (results or "vot" in stated.lower()) and (divisions := _divisions(stated, sources)):
            self._events += divisions
            results = [result for result in results if "casting" in text[result.start : result.end] and not result.vote]
        above = self._body[index - 1].text if index else ""
        for result in results:
            if result.body and not (self._events or self._context.is_called(result.body)):
                continue  # news of another body's vote
            sentence = text[result.start : result.end]
            before = text[: result.start].strip() or above
            if move is None and is_vote_of_others(sentence, before, self._context):
                continue
            if result.accepted or result.unseconded:
                self._events.append(Accepted(sources) if result.accepted else Unseconded(sources))
                continue
            with_movers = move is not None and result.start < move.end
            antecedent = last_sentence(before) if _REFERS_BACK.match(sentence) else ""
            follows_move = bool(find_moves(antecedent, self._attending))
            is_informal = not (follows_move or result.vote) and _ANSWERS_SUGGESTION.match(sentence)
            if is_informal and self._is_new_suggestion(antecedent):
                continue  # the answer to a suggestion, which leaves the motion undecided
            self._events.append(
                Ballot(
                    QuestionReference() if with_movers else self._reference(result, sentence),
                    put=result.put,
                    tally=Tally.from_text(result.vote, sources),
                    outcome=result.outcome,
                    decided=result.decided,
                    rejects_request=rejects_request(result, text),
                    with_movers=with_movers,
                    follows_move=follows_move,
                    on_division=result.on_division,
                    label=self._labels.get(id(block)),
                    sources=list(sources),
                    has_term_of_voting=has_term_of_voting(sentence),
                    is_first_mention=self._is_first_mention(result, text, index),
                    follows_narrative=self._last_move is not None and self._last_narrative > self._last_move,
                    decision=self._decision_with(index) if move is None else "",
                    unmoved=None if with_movers else self._unmoved(result, text, index),
                )
            )

    def _decision_with(self, index: int) -> str:
        """Return the decision that a block starts with or is directly below, unless that is on the debate."""
        decision = self._decision_at.get(index) or self._decision_before.get(index)
        if decision is None or (decision.start == index and not decision.cue.starts_paragraph):
            return ""
        return "" if is_conduct_of_debate(decision.text) or outcome_in_decision(decision.text) else decision.text

    def _is_first_mention(self, result: VoteResult, text: str, index: int) -> bool:
        """Return whether a result says only "the amendment", and is the first to do so since a motion was moved."""
        if not _THE_AMENDMENT.search(text, result.start, result.end) or "amendment" in text[: result.start].lower():
            return False
        since_move = range(index if self._last_move is None else self._last_move, index)
        return not any("amendment" in self._body[at].text.lower() for at in reversed(since_move))

    def _reference(self, result: VoteResult, sentence: str) -> QuestionReference:
        """Return what a result calls its question, with the candidate whom it names in a contest."""
        if len(self._nominees) < 2:
            return result.reference
        elected = candidate_elected(sentence)
        if elected and result.outcome == "lost":  # "The motion fell, so Cllr Ash was elected"
            rivals = [nominee for nominee in self._nominees if not is_same_candidate(nominee, elected)]
            return replace(result.reference, nominee=rivals[0] if len(rivals) == 1 else None)
        named = elected or candidate_voted_on(sentence, self._nominees)
        return replace(result.reference, nominee=named or result.reference.nominee)

    def _is_new_suggestion(self, sentence: str) -> bool:
        """Return whether a sentence is a suggestion by a member who did not move or second the latest motion."""
        if not (_SUGGESTS.search(sentence) and starts_with_person(sentence)):
            return False
        latest = next((event.question for event in reversed(self._events) if isinstance(event, Moved)), None)
        if latest is None:
            return False
        movers = {surname(person.name) for person in (latest.proposer, latest.seconder) if person}
        return movers.isdisjoint(folded_words(sentence))

    def _unmoved(self, result: VoteResult, text: str, index: int) -> UnmovedMotion | None:
        """Return the motion that a result shows by itself."""
        if result.outcome not in ("carried", "lost") or self._context.may_be_news(text[: result.end]):
            return None
        before = text[: result.start].strip()
        if not before and index - 1 > self._last_event:
            before = self._body[index - 1].text
        return motion_in_result(text[result.start : result.end], before)


def _divisions(text: str, sources: list[Block]) -> list[Division]:
    """Read the counted divisions in a text: one in each of several sentences, or else one in the whole text."""
    if "amendment" not in text.lower():
        return []
    found = [division for _, sentence in sentences(text) if (division := _division(sentence, sources))]
    if len(found) > 1:
        return found
    division = _division(text, sources)
    return [division] if division else []


def _division(text: str, sources: Sequence[Block]) -> Division | None:
    sides = parse_division(text)
    if not sides:
        return None
    vote = parse_vote(text)
    abstained = TallySide(vote.counts["abstentions"]) if vote and "abstentions" in vote.counts else None
    return Division([(side.reference, TallySide(side.count)) for side in sides], abstained, list(sources))


def _add_wording(question: Question, blocks: Sequence[Block]) -> None:
    if blocks:
        *above, last = with_rows_separated(blocks)
        wording = [*above, replace(last, text=before_actions(last.text))]
        question.text = strip_quotes(text_of_blocks(wording, question.text or "")) or None
        question.struck += [text for block in blocks for text in block.struck]
        question.sources += sources_of(blocks)


def _is_wording(result: VoteResult, moves: Sequence[Move], text: str) -> bool:
    """Return whether a result is only part of what is moved: "moved that the plan is adopted"."""
    if result.vote is not None or result.unseconded:
        return False
    clause = text[result.start : result.end]
    rests = (clause.replace(move.text, " ") for move in moves if move.text and move.text in clause)
    return any(outcome_of(rest) is None for rest in rests)
