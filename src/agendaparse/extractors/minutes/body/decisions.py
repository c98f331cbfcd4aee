"""Find the decisions of a minute: each cue, and the blocks that its text runs over."""

from collections.abc import Sequence, Set
from dataclasses import dataclass, field, replace
from functools import cached_property
from itertools import takewhile, zip_longest

from agendaparse.document import Block
from agendaparse.document.texts import text_of_blocks
from agendaparse.extractors.minutes.block_roles import DECIDED, DEFEAT_NOTE
from agendaparse.extractors.minutes.blocks import cues_in, opening_cue_of
from agendaparse.extractors.minutes.body.clauses import DecisionClause, find_clauses
from agendaparse.extractors.minutes.body.continuation import Continuation
from agendaparse.extractors.minutes.body.defeated_clauses import passed_clauses
from agendaparse.extractors.minutes.body.false_cues import without_false_cues
from agendaparse.extractors.minutes.body.motion_blocks import MotionBlock
from agendaparse.extractors.minutes.body.paragraphs import ItemParagraph, paragraph_starts
from agendaparse.extractors.minutes.body.quotations import inside_quotations
from agendaparse.extractors.minutes.body.rows import with_rows_separated
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.motion_lines import LinePart, parts_of
from agendaparse.grammar.debates.motions import has_move, mentions_move
from agendaparse.grammar.debates.results import find_results
from agendaparse.grammar.debates.roll_calls import parse_side
from agendaparse.grammar.decisions.cues import (
    INTRODUCTION,
    VERBS,
    VOTE_NOTE,
    Cue,
    Verb,
    decision_end,
    next_event_start,
    opening_cue,
    trailer_start,
)
from agendaparse.grammar.decisions.paragraph_kinds import (
    is_action,
    is_narrative,
    is_operative,
    is_proceedings,
    is_reason,
    is_recital,
    is_vote_line,
    starts_with_deciding_verb,
)
from agendaparse.grammar.decisions.sentences import ItemContext, find_decision_sentences
from agendaparse.grammar.listed import IGNORED_DECISIONS
from agendaparse.grammar.meetings.minutes_words import BODY, BODY_FOR
from agendaparse.grammar.meetings.nouns import BODY_NOUN, PARENT_BODY
from agendaparse.grammar.names.titles import CLLRS
from agendaparse.grammar.sentences import is_finished, is_unfinished, last_sentence
from agendaparse.grammar.tables.links import is_table_link
from agendaparse.models import ResolutionBasis

_LEAD_IN_ONLY = regex.compile(
    rf"""
    (?: (?i: that | to | and | as \s+ follows | the \s+ following ) \W* )*  # "as follows:"
    (?: (?:[Tt]he\s+)? {BODY} \s* [:;–—-]+ )? \W*                           # "That the Planning Committee:-"
    """,
    regex.VERBOSE,
)
_ONE_QUOTATION = regex.compile(r"[“\"](?P<text>[^“”\"]+)[”\"]\.?")
_REFERENCE_ONLY = regex.compile(r"\([\p{Lu}\d /.-]{5,30}\)|\d+/\d+")  # "DECISION: (CAB 31/12)", "RESOLVED 31/12"
_ONLY_THAT = regex.compile(r"that\W*", regex.IGNORECASE)
_BODY_BEFORE_LIST = regex.compile(
    rf"""{INTRODUCTION}(?P<that>that\s+)?(?:the\s+)?(?:{BODY_FOR}|Members)
    (?:\s+(?:unanimously|thereafter|therefore|then))? \s*(?:[:;]\s*[-–—]*|[-–—]+)?""",
    regex.IGNORECASE | regex.VERBOSE,
)
_OWN_SUBJECT = regex.compile(rf"(?:[Tt]he\s)?(?!.{{0,40}}\b(?:District|Borough|County)\sCouncil)(?:{BODY}|Members)\s")
_LINK_TO_NEXT_CUE = regex.compile(  # "... be paid and it was" before another "RESOLVED"
    rf"(?:\s+and)?(?:\s+(?:[Ii]t\s+was|The\s+\p{{Lu}}[\p{{L}}-]+|(?<=\.\s)(?:Members|{CLLRS}))"
    r"(?:\s+(?:also|further|then))?)?\s*$"
)
_STARTS_WITH_MOVER = regex.compile(r"\W*(?:it\s+was\s+)?(?:proposed|moved)\b", regex.IGNORECASE)
_DECISION_CAPTION = regex.compile(
    rf"""
    (?: resolved | agreed | decided | (?P<advice>recommended)               # without emphasis or a colon
      | recommendations?\ to\ (?:the\ |full\ )?{PARENT_BODY}
      | (?P<noted>noted(?=:))                                               # Noted:
      | the\ decision(?:\ (?:was|is)(?:\ made)?\ as\ follows)?
      | (?:(?!council){BODY_NOUN}(?:['’]s)?\ )?decisions?                   # Decisions, Cabinet Decision
      | decision\ (?:no\.?\ )?\d[\d/.]*                                     # Decision No. 31/12
      | (?:decision|resolution)s?\ of\ (?!.*\b(?:district|county|borough)\b).+  # Decision of the Leader
    ) [\s:–-]*""",
    regex.IGNORECASE | regex.VERBOSE,
)
_HAS_OWN_REASONS = regex.compile(r"reason|condition|refus|permission", regex.IGNORECASE)
MAX_CAPTION_CHARS = 100
MAX_POINT_BLOCKS = 12  # from the label of a point to a decision under it


@dataclass
class Decision:
    """A decision in the body of a minute.

    Attributes:
        cue: Its cue.
        first: The block with the cue.
        inline_text: Its text in that block.
        start, end: Its range of indexes in the body.
        continuation: The blocks that continue it.
        clauses: Its lettered or numbered clauses. `all_decisions` adds bulleted ones.
        motion_index: The position among the minute's motions of the one that it records.
        basis: How it is recorded. Without a printed cue, `cue` is empty and marks where the text starts.
        sources: The printed blocks to cite, if they are not those of `first` and `continuation`.
        subject: If its text is only a verb, the words before it that say what it is about, with the cue.
        omitted: The defeated clauses in its blocks, and the notes on them, which are no part of its text.
    """

    cue: Cue
    first: Block
    inline_text: str
    start: int
    end: int
    continuation: list[Block] = field(default_factory=list)
    clauses: list[DecisionClause] = field(default_factory=list)
    motion_index: int | None = None
    basis: ResolutionBasis = "cue"
    sources: Sequence[Block] = ()
    subject: str = ""
    omitted: Sequence[str] = ()

    @property
    def printed_cue(self) -> str:
        """The words of its block before its text."""
        return self.first.text[: self.cue.end]

    @property
    def is_ignored(self) -> bool:
        """Whether its text, or the sentence with its cue, starts with words that the profile ignores."""
        if not IGNORED_DECISIONS.added:
            return False
        lead_in = last_sentence(self.printed_cue.rstrip()) if self.basis == "cue" else ""
        return any(map(IGNORED_DECISIONS.starts, (self.text, f"{lead_in} {self.text}")))

    @cached_property  # first read when its blocks are complete
    def text(self) -> str:
        """The whole decision, without the cue and without a vote or reasons run into its last block."""
        below = text_of_blocks(self.continuation)
        # "It was agreed that;" / "That ..."
        repeats_that = below[:5].lower() == "that " or not self.cue.starts_paragraph
        inline_text = "" if below and repeats_that and _ONLY_THAT.fullmatch(self.inline_text) else self.inline_text
        blocks = with_rows_separated(self.continuation)
        text = text_of_blocks(blocks, inline_text.strip())
        reasons_started = "reason" in text_of_blocks(self.continuation[:-1]).lower()
        if self.continuation and self.continuation[-1].table is None and not reasons_started:
            last_start = len(text) - len(blocks[-1].text)
            text = text[: trailer_start(text, last_start + 1)].rstrip()
            if is_operative(self.continuation[-1].text):
                text = text[: next_event_start(text, last_start)].rstrip()
        for passage in self.omitted:
            before, _, after = text.partition(passage)
            text = f"{before.rstrip()}{after}".strip()
        return quoted["text"] if (quoted := _ONE_QUOTATION.fullmatch(text)) else text


def find_decisions(
    body: Sequence[Block], paragraphs: Sequence[ItemParagraph], set_out: Sequence[MotionBlock], context: ItemContext
) -> list[Decision]:
    """Return the decisions of a minute in printed order. `set_out` are its motions that are set out as blocks."""
    starts = paragraph_starts(paragraphs)
    quoted = inside_quotations(body)
    motions = [motion for motion in set_out if motion.wording or motion.cue is None]
    found: list[Decision] = []
    index = 0
    for motion in [*motions, None]:
        before = body[: max(motion.start, 0)] if motion is not None else body
        while index < len(before):
            here = [] if index in quoted else _decisions_at(before, index, starts)
            found += [decision for decision in here if _has_wording(decision.text)]
            index = here[-1].end if here else index + 1
        if motion is not None:
            found += filter(None, [_decision_of(motion)])
            index = motion.end
    return [with_clauses(decision, body) for decision in without_false_cues(found, body, context)]


def with_clauses(decision: Decision, body: Sequence[Block]) -> Decision:
    """Return a decision with its lettered or numbered clauses, but without any that the minute says was defeated."""
    decision.clauses = find_clauses(decision.text, decision.first, decision.continuation)
    if not decision.clauses:
        return decision
    below = body[decision.end].text if decision.end < len(body) else ""
    clauses, omitted = passed_clauses(decision.text, decision.clauses, decision.continuation, below)
    return replace(decision, clauses=clauses, omitted=omitted) if omitted else decision


def _has_wording(text: str) -> bool:
    """Return whether a text can be a decision: it is more than a lead-in, a number, or a motion's movers."""
    is_label = not parts_of(text).isdisjoint((LinePart.MOVER, LinePart.SECONDER, LinePart.SLASH, LinePart.CUE))
    return not is_label and any(map(str.isalpha, text)) and _LEAD_IN_ONLY.fullmatch(text) is None


def _decision_of(motion: MotionBlock) -> Decision | None:
    """Return the resolution in a motion that did not fail. It needs a cue, as a caption or in the wording."""
    if motion.outcome not in (None, "carried") or not motion.wording:
        return None
    if motion.cue is not None:
        first = next(block for block in motion.head if motion.cue.text in block.text)
        verb: Verb = "recommended" if motion.cue.text.lower().endswith("recommendation") else "resolved"
        verb = "resolved" if motion.cue.part is LinePart.ADVICE else verb
        cue = Cue(verb, 0, len(first.text), punctuated=True)
        wording = motion.wording
        if (own := opening_cue_of(wording[0])) is not None and own.verb == "resolved" and not own.present_tense:
            return Decision(own, wording[0], wording[0].text[own.end :], motion.start, motion.end, wording[1:])
        return Decision(cue, first, "", motion.start, motion.end, wording)
    for at, block in enumerate(motion.wording):
        if (own := opening_cue_of(block)) is not None and own.formal and not own.present_tense:
            return Decision(own, block, block.text[own.end :], motion.start, motion.end, motion.wording[at + 1 :])
        if is_operative(block.text) and not is_recital(block.text):  # a cue below it introduces only one clause
            break
    return None


def _decisions_at(body: Sequence[Block], index: int, starts: Set[int]) -> list[Decision]:
    """Return the decisions that start in one block."""
    block = body[index]
    if block.table is not None or _quotes_a_cue(block) or _is_wrapped_noun(body, index):
        return []
    if block.role is DECIDED:
        return [_decision_field(body, index)]
    if (listed := _listed_under_body(body, index, starts)) is not None:
        return [listed]
    cues = [cue for cue in cues_in(block) if not (cue.present_tense and _is_motion_text(body, index))]
    if not cues and _heads_decision(body, index):
        caption = block.text.lower().rstrip(" :–-")
        verb = VERBS.built_in.get(caption, "recommended" if caption.startswith("recommend") else "resolved")
        cues = [Cue(verb, 0, len(block.text), punctuated=True)]
    found = []
    for cue, following in zip_longest(cues, cues[1:]):
        stop = decision_end(block.text, cue, following)
        inline_text = block.text[cue.end : stop].strip()
        inline_text = "" if _REFERENCE_ONLY.fullmatch(inline_text) else inline_text
        decision = Decision(
            cue, block, _LINK_TO_NEXT_CUE.sub("", inline_text) if following else inline_text, index, index + 1
        )
        if following is None and ((not cue.in_text and stop >= len(block.text.rstrip())) or inline_text.endswith(":")):
            continue_below(decision, body, starts)
        found.append(decision)
    return found


def _decision_field(body: Sequence[Block], index: int) -> Decision:
    """Read the "Decision" field of a notice. It needs no cue, but may start with one."""
    block = body[index]
    continuation = list(takewhile(lambda below: below.role in (DECIDED, DEFEAT_NOTE), body[index + 1 :]))
    cue = opening_cue_of(block) if block.label is None else None
    if cue is None or not cue.formal or not (continuation or block.text[cue.end :]):
        cue = Cue("resolved", 0, 0)
    return Decision(cue, block, block.full_text[cue.end :], index, index + 1 + len(continuation), continuation)


def _heads_decision(body: Sequence[Block], index: int) -> bool:
    """Return whether a caption that is not a cue by itself has the wording of a decision under it.

    The caption alone is not enough: in a parish, "Decisions" often heads those of the district council.
    """
    text = body[index].text
    caption = _DECISION_CAPTION.fullmatch(text) if len(text) <= MAX_CAPTION_CHARS else None
    if index + 1 == len(body):
        return False
    below = body[index + 1]
    if caption is None:  # "Council Resolution 31/12"
        is_cue = "resolution" in text.lower() and parts_of(text) - {LinePart.SERIAL} == {LinePart.CUE}
        return is_cue and is_operative(below.text)
    if caption["noted"]:
        return below.number is not None
    if caption["advice"]:  # as a heading it may introduce the officers' advice
        return below.text.startswith(("that ", "to "))
    if text.lower().startswith("resolved") and is_finished(below.text):
        return not is_proceedings(below.text) or is_operative(below.text)
    return is_operative(below.text) or (below.number is not None and starts_with_deciding_verb(below.text))


def continue_below(decision: Decision, body: Sequence[Block], starts: Set[int]) -> None:
    """Extend a decision over the blocks that continue its text."""
    index = decision.start + 1
    if not decision.inline_text and index < len(body) and _is_vote_note(body[index]):
        index += 1
    first = body[index] if index < len(body) and not decision.inline_text else None
    if first is not None and first.label is None and _repeats_cue(first):
        return

    has_star = "*" in decision.first.text[decision.cue.start : decision.cue.end]

    def interrupts(block: Block) -> bool:
        if has_star and block.label == "*" and not is_operative(block.text):  # the footnote, which looks like a bullet
            return True
        return _interrupts(block) and not (block is first and _completes_cue(block, decision))

    earlier = body[max(0, decision.start - MAX_POINT_BLOCKS) : decision.start]
    continuation = Continuation(
        decision.first, decision.inline_text, starts, interrupts, is_aside=_is_aside, earlier=earlier
    )
    blocks = continuation.read(body[index:])
    if blocks:
        decision.continuation = _without_notes(blocks, decision.inline_text)
        decision.end = index + len(blocks)


def _repeats_cue(block: Block) -> bool:
    """Return whether the block under a caption such as "Decision" starts with "Resolved" itself."""
    cue = opening_cue_of(block)
    if cue is None or cue.start > 0 or cue.present_tense:
        return False
    return cue.verb == "resolved" or (cue.verb == "agreed" and cue.capitals)


def _is_aside(text: str) -> bool:
    return is_action(text) or is_vote_line(text)


def _without_notes(blocks: Sequence[Block], inline_text: str) -> list[Block]:
    """Leave out the action, vote or reason after each clause. The reasons for a refusal or a condition are kept."""
    kept: list[Block] = []
    keeps_reasons = _HAS_OWN_REASONS.search(inline_text) is not None
    for block in blocks:
        if is_table_link(block.text, block.links):
            continue
        if not _is_aside(block.text) and (keeps_reasons or not is_reason(block.text)):
            kept.append(block)
            keeps_reasons = keeps_reasons or _HAS_OWN_REASONS.search(block.text) is not None
    return kept


def _completes_cue(block: Block, decision: Decision) -> bool:
    """Return whether the block under a standalone cue is its text, although it reads like a result or a decision."""
    states_agreement = decision.cue.verb == "agreed" and block.text.startswith("The ")
    is_field_value = block.position.follows_in_row or (block.bold and decision.first.bold) or states_agreement
    if is_field_value and is_finished(block.text) and not _STARTS_WITH_MOVER.match(block.text):
        return opening_cue_of(block) is None
    if block.table is not None or mentions_move(block.text) or parse_side(block.text) is not None:
        return False
    if (cue := opening_cue_of(block)) is not None:
        return not cue.formal and not is_unfinished(block.text)
    caption = decision.first.text.lower()
    is_narrated = caption.startswith("decision") and any(find_decision_sentences(block.text, ItemContext()))
    return "resolved" in caption or (is_narrated and " voted " not in block.text)


def _is_vote_note(block: Block) -> bool:
    return VOTE_NOTE.fullmatch(block.text) is not None and not is_operative(block.text.lstrip("("))


def _interrupts(block: Block) -> bool:
    """Return whether a block starts another decision, or reports a motion or a vote."""
    if block.table is not None:
        return sum(parse_side(cell.text) is not None for cell in block.table.cells) > 1
    if (cue := opening_cue_of(block)) is not None and not cue.present_tense:
        is_clause = block.label is not None and not cue.capitals and starts_with_deciding_verb(block.text)
        return not (is_clause and not cue.punctuated) and not (cue.in_text and block.label is not None)
    if block.label is not None or block.bullet or is_operative(block.text):
        return False
    return bool(has_move(block.text) or find_results(block.text) or parse_side(block.text))


def _listed_under_body(body: Sequence[Block], index: int, starts: Set[int]) -> Decision | None:
    """Read a list of what a body did: "i. NOTED ..." under "The Council:-", "a) Cabinet noted ..." under "Decision"."""
    block = body[index]
    if index + 1 == len(body) or not (body[index + 1].label or body[index + 1].bullet) or is_finished(block.text):
        return None
    entry = body[index + 1].text
    is_captioned = (body[index + 1].number or entry[-1:] != ".") and block.text.lower().rstrip("s:–- ") == "decision"
    subject = _OWN_SUBJECT.match(entry) if is_captioned else None
    decides = starts_with_deciding_verb(entry[subject.end() if subject else 0 :])
    if not decides or not ((lead := _BODY_BEFORE_LIST.fullmatch(block.text)) or subject):
        return None
    reader = Continuation(
        block, block.text if lead else "", starts, lambda below: below.label is None and _interrupts(below)
    )
    continuation = reader.read(body[index + 1 :])
    cue = Cue("resolved", 0, 0 if lead and lead["that"] else len(block.text), punctuated=True)
    return Decision(cue, block, block.text[cue.end :], index, index + 1 + len(continuation), continuation)


def _is_motion_text(body: Sequence[Block], index: int) -> bool:
    """Return whether "Council resolves to" is part of a motion: it follows a mover, or precedes a mover or a vote."""
    for block in reversed(body[:index]):
        if mentions_move(block.text):
            return True
        if find_results(block.text):
            return False
    return any(mentions_move(block.text) or find_results(block.text) for block in body[index + 1 :])


def _quotes_a_cue(block: Block) -> bool:
    return block.text[:1] in '“"' and opening_cue(block.text.lstrip('“"')) is not None


def _is_wrapped_noun(body: Sequence[Block], index: int) -> bool:
    """Return whether "Decision - 24/97" is the rest of a sentence that the line above leaves open."""
    block = body[index]
    if (
        index == 0
        or block.label is not None
        or block.emphasised
        or not block.text.startswith(("Decision", "Resolution"))
    ):
        return False
    above = body[index - 1]
    return above.table is None and not above.emphasised and above.text[-1:].isalpha() and is_narrative(above.text)
