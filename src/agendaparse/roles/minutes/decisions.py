"""Which lines of a minute are a decision: the formula that opens it, and the lists and pages it runs over."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field

from agendaparse.document import Block, Role
from agendaparse.document.texts import sources_of
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.actions import ACTION_BY
from agendaparse.grammar.decisions import DECIDES, Formula, decision_end, opening_formula
from agendaparse.grammar.minutes_words import BODY, BODY_FOR
from agendaparse.grammar.motions import find_moves
from agendaparse.grammar.numbering import follows, parse_label
from agendaparse.grammar.results import find_results
from agendaparse.roles.minutes.lines import DECIDED
from agendaparse.roles.minutes.paragraphs import Paragraph
from agendaparse.roles.minutes.passages import formulas_in, opening_of, texts
from agendaparse.roles.minutes.quotations import inside_quotations

_OPEN = regex.compile(r"(?:[:;,]|[-–—]|\b(?:that|to|and|the|as\s+follows|following))\s*$", regex.IGNORECASE)
_LIST_MARKS = tuple(":;-–—")
_BODY_LISTS = regex.compile(
    rf"(?:that\s+)?(?:the\s+)?(?:{BODY_FOR}|Members)\s*(?:[:;]\s*[-–—]*|[-–—]+)", regex.IGNORECASE
)
_CLAUSE = regex.compile(r"that\s", regex.IGNORECASE)  # "RESOLVED:" / "6.1 that rents be raised;" / "6.2 that ..."
_LED = regex.compile(rf"(?:[Tt]he\s+)?{BODY}")
_STOPPED = regex.compile(r"[.!?][\"”’)]*$")
_LINK_LAST = regex.compile(r"(?:\s+and)?(?:\s+it\s+was)?\s*$")
MOST_WORDS_OF_A_CAPTION = 16


@dataclass(slots=True)
class Decision:
    """A decision found in the body of a minute.

    Attributes:
        formula: The words that open it.
        first: The passage it opens in.
        head: Its words in that passage.
        members: The passages that carry it on.
        start, end: Indexes into the body, `end` past the last member.
    """

    formula: Formula
    first: Block
    head: str
    start: int
    end: int
    members: list[Block] = field(default_factory=list)

    @property
    def text(self) -> str:
        """The whole decision."""
        head = "" if self.head == "that" and not self.formula.opens else self.head  # "... and agreed that", words below
        return " ".join(part for part in (head, texts(self.members)) if part).strip()


def find_decisions(body: Sequence[Block], paragraphs: Sequence[Paragraph]) -> list[Decision]:
    """Find the decisions of a minute in printed order."""
    starts = {id(paragraph.passages[0]) for paragraph in paragraphs if paragraph.label is not None}
    cited = inside_quotations(body)
    found: list[Decision] = []
    index = 0
    while index < len(body):
        passage = body[index]
        if passage.table is not None or _is_quoted(passage) or index in cited:
            index += 1
            continue
        end = index + 1
        if passage.role is DECIDED:
            while end < len(body) and body[end].role is DECIDED:
                end += 1
            found.append(
                Decision(Formula("resolved", 0, 0), passage, passage.whole, index, end, list(body[index + 1 : end]))
            )
            index = end
            continue
        listed = _listed_by_body(body, index)
        if listed is not None:
            found.append(listed)
            index = listed.end
            continue
        formulas = formulas_in(passage)
        for at, formula in enumerate(formulas):
            following = formulas[at + 1] if at + 1 < len(formulas) else None
            stop = decision_end(passage.text, formula, following)
            head = passage.text[formula.end : stop].strip()
            head = _LINK_LAST.sub("", head) if following else head
            decision = Decision(formula, passage, head, index, index + 1)
            complete = stop >= len(passage.text.rstrip()) or head.endswith(":")
            if following is None and complete and not formula.whole:
                _carry_on(decision, body, starts)
                end = max(end, decision.end)
            if any(c.isalpha() for c in decision.text):
                found.append(decision)
        index = end
    if any(one.formula.shouted and one.formula.verb == "resolved" for one in found):  # "c) It was agreed ..." is a tale
        found = [one for one in found if one.formula.shouted or one.formula.verb != "agreed" or one.first.label is None]
    # "Cabinet noted the report" opens the story of an item that decides more.
    last = max((one.start for one in found if not one.formula.whole), default=0)
    found = [one for one in found if one.start >= last or not one.formula.whole]
    _note_roles(body, found)
    return found


def _note_roles(body: Sequence[Block], decisions: Sequence[Decision]) -> None:
    """Note on the page which blocks carry a decision on, and which have its words and are none."""
    held = {id(block) for one in decisions for block in sources_of([one.first, *one.members])}
    for block in sources_of(body):
        if id(block) in held and not block.is_a("decision", "item heading"):
            block.role = Role("decision", "leads into a decision, or carries one on", "paragraph")
        elif id(block) not in held and block.is_a("decision"):
            block.role = Role("paragraph", "its words of decision are told or quoted", "decision")


def _is_quoted(passage: Block) -> bool:
    return passage.text[:1] in '“"' and opening_formula(passage.text.lstrip('“"')) is not None


def _carry_on(decision: Decision, body: Sequence[Block], starts: set[int]) -> None:
    """Follow a decision through the passages below: clauses, lists, and what an open sentence announces."""
    weight: bool | None = None
    for index in range(decision.start + 1, len(body)):
        passage = body[index]
        last = decision.members[-1] if decision.members else None
        above = last.text if last is not None else decision.head
        clause = _CLAUSE.match(passage.text) if not above or _OPEN.search(above) else None
        led = _LED.fullmatch(above) is not None and passage.text[:1].islower()  # "The Committee" / "1. note ..."
        own = clause is not None or led or _goes_on_counting(passage, last)
        if passage.table is not None or (id(passage) in starts and not own):
            break
        if ACTION_BY.match(passage.text):
            break
        if last is None and passage.bullet and decision.first.bullet and not _OPEN.search(decision.head):
            break  # the next point of the report that told it
        if not _goes_on_counting(passage, last) and _begins_anew(passage):
            break
        tail = last.text if last is not None else decision.head
        if passage.label is not None or passage.bullet:
            if weight is not None and passage.bold != weight:
                break
            opens = passage.bullet or opens_series(passage) or _counts_on(decision.head, passage)
            if last is None and _STOPPED.search(tail) and not opens:
                break
        elif not (
            not tail
            or (_OPEN.search(tail) and (last is None or not last.bullet))
            or (
                weight is not False
                and decision.first.bold
                and passage.bold
                and not (passage.underlined or passage.capitals)
            )
            or (last is not None and _caption(passage, last, body, index))
        ):
            break
        if weight is None:
            weight = passage.bold
        decision.members.append(passage)
        decision.end = index + 1


def _listed_by_body(body: Sequence[Block], index: int) -> Decision | None:
    """The list under "The Council:-" whose entries open with a word of decision: "i. NOTED ...", "ii. AGREED ..."."""
    passage = body[index]
    if passage.text[-1:] not in _LIST_MARKS or _BODY_LISTS.fullmatch(passage.text) is None:
        return None
    members: list[Block] = []
    for entry in body[index + 1 :]:
        last = members[-1] if members else None
        counted = opens_series(entry) if last is None else _counts_on(last.whole, entry)
        if entry.table is not None or not counted or DECIDES.match(entry.text) is None:
            break
        members.append(entry)
    if not members:
        return None
    return Decision(Formula("resolved", 0, len(passage.text)), passage, "", index, index + 1 + len(members), members)


def _counts_on(head: str, passage: Block) -> bool:
    """Whether a passage is the second clause of a decision whose first one opens it: "RESOLVED: (1) ..."."""
    first = parse_label(head) if head else None
    return first is not None and passage.number is not None and follows(first, passage.number)


def _goes_on_counting(passage: Block, last: Block | None) -> bool:
    """Whether a passage is the next clause of a decision, whatever its first word: "b) recommended that ..."."""
    if last is None or last.number is None or passage.number is None or _STOPPED.search(last.text):
        return False
    return follows(last.number, passage.number)


def _begins_anew(passage: Block) -> bool:
    """Whether a passage is another decision, or tells what was moved or voted."""
    if opening_of(passage) is not None:
        return True
    if passage.label is not None or passage.bullet:
        return False
    return bool(find_moves(passage.text)) or bool(find_results(passage.text))


def _caption(passage: Block, last: Block, body: Sequence[Block], index: int) -> bool:
    """Whether a passage is a caption inside the decision's list: no full stop before or in it, list below it."""
    if (
        _STOPPED.search(last.text)
        or _STOPPED.search(passage.text)
        or len(passage.text.split()) > MOST_WORDS_OF_A_CAPTION
    ):
        return False
    below = body[index + 1] if index + 1 < len(body) else None
    return below is not None and (below.bullet or below.label is not None)


def opens_series(passage: Block) -> bool:
    """Whether a passage is the first of a list."""
    return passage.number is not None and passage.number.value.lower() in ("a", "i", "1")
