"""Read what a recommended clause asks the meeting to do."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from enum import Enum, auto
from functools import cached_property

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.outcomes import is_about_application
from agendaparse.grammar.decisions.main_verbs import has_act
from agendaparse.matching.titles import Terms
from agendaparse.matching.verdicts.passages import Statement, sends_on, statements_in, without_conjunction
from agendaparse.matching.verdicts.records import AskedClause
from agendaparse.matching.verdicts.vocabulary import QUALIFIERS
from agendaparse.matching.verdicts.wording import Wording, wording_of

_OFFERS_A_CHOICE = regex.compile(
    r"""(?ix) \b (?: (?: consider | decide | determine | debate | advise | indicate ) s?
        \ (?:on\ )? (?: whether | which | if | how )
    | one\ of\ the\ following | the\ following\ options | (?: identify | identifies | suggests? )\ any ) \b
    | (?: ^ | \b (?: to | that | should | may | approves? | agrees? ) \  ) either \b | \b either \W*$
    | [,;]\ or\ \(? [b-z] [.)] \s   # between its own parts"""
)
_ENDS_WITH_OR = regex.compile(r"(?ir)[,;.] or\W*")
_HEARS_A_CASE = regex.compile(
    r"(?i)\b(?:determines?|decides?(?: on)?) (?:an?|the|this) (?:\w+ ){0,3}(?:application|appeal|request)\b"
)
_HEADS_NOTES = regex.compile(r"(?i)\W*notes\s*(?::|$|•|\(?[a1][.)] )")
_IS_RECOMMENDED = regex.compile(r"(?i)\b(is|are) (?:\w+ )?recommended(?! to (?:the )?(?:\w+ )?(?:council|cabinet))")
_REASONS_FOLLOW = regex.compile(r"(?i)\b(?:reasons?|grounds|because) ?:")
_LABEL = regex.compile(r"^\(?\w{1,3}[.)] ")


class Aim(Enum):
    """What the main verb of a clause asks for."""

    DECIDE = auto()
    """A certain outcome: "That the pier be let". Only such a clause can be amended."""
    NOTE = auto()
    CONSIDER = auto()
    CHOOSE = auto()
    """An outcome that it leaves open: "Consider the application", "Decide whether to let the pier"."""
    NOTHING = auto()
    """It is the author's notes on the other clauses."""


@dataclass(eq=False)
class Request(Statement):
    """A clause, read under its lead-in.

    Attributes:
        clause: The clause.
        understood: The terms that a decision may add or leave out, such as those of the item's title.
        is_alternative: Whether "or" joins it to other clauses.
    """

    clause: AskedClause
    understood: Terms
    is_alternative: bool

    @cached_property
    def statements(self) -> list[Wording]:
        """The parts that each say one thing."""
        return [wording_of(text) for text in statements_in(self.text)]

    @cached_property
    def acts(self) -> list[Wording]:
        """The statements that decide something, unlike those that note or explain."""
        return [wording_of(text) for text in statements_in(self.text) if self._is_act(text)]

    def _is_act(self, statement: str) -> bool:
        """After a decision, "and that the Clerk write" or "(b) enlarge it" is another, whatever its verb."""
        is_part = statement.startswith("that ") or _LABEL.match(statement)
        if is_part and not (self._starts_with_hearing or self._lists_reasons):
            return "notes" not in wording_of(statement).verbs
        return has_act(_LABEL.sub("", statement))

    @cached_property
    def _lists_reasons(self) -> bool:
        """Whether its parts follow words such as "for the following reasons:"."""
        return _REASONS_FOLLOW.search(self.text) is not None

    @cached_property
    def _starts_with_hearing(self) -> bool:
        """Whether its first statement only notes or considers."""
        first = Statement("".join(statements_in(self.text)[:1]), self.lead_in)
        return "approves" not in first.verbs and not first.verbs.isdisjoint(("notes", "considers"))

    @cached_property
    def aim(self) -> Aim:
        """What it asks for."""
        if _HEADS_NOTES.match(self.lead_in or self.text):
            return Aim.NOTHING
        if _OFFERS_A_CHOICE.search(self.text) or _OFFERS_A_CHOICE.search(self.lead_in):
            return Aim.CHOOSE
        if self._starts_with_hearing and not self.acts:
            if "notes" in self.verbs:
                return Aim.NOTE
            return Aim.CHOOSE if is_about_application(self.text) else Aim.CONSIDER
        if self.is_alternative or (_HEARS_A_CASE.search(self.text) and len(self.statements) == 1):
            return Aim.CHOOSE
        return Aim.DECIDE

    @cached_property
    def is_onward(self) -> bool:
        """Whether it asks the meeting to recommend something to another body. "Cabinet is recommended to" does not."""
        if self.clause.is_onward:
            return True
        texts = (f"{self.lead_in} {self.text}", *statements_in(self.text))
        return any(sends_on(_IS_RECOMMENDED.sub(r"\1 asked", text)) for text in texts)

    @cached_property
    def asides(self) -> Terms:
        """The terms of its reasons, and of statements that only hear or explain. Minutes often omit them."""
        kept = self.acts if self.acts and self._starts_with_hearing else (*self.statements[:1], *self.acts)
        return self.terms.difference(*(statement.inside(None, *QUALIFIERS) for statement in kept))

    @cached_property
    def essentials(self) -> Terms:
        """The terms that a minute would not leave out for brevity."""
        return self.terms - self.understood - self.asides

    def negations_in(self, terms: Terms) -> int:
        """Return how many times the lead-in, and the statements that some terms mostly repeat, refuse or deny."""
        repeated = [part for part in self.statements if len(part.terms & terms) > len(part.terms) / 2]
        return self.inherited.negations + sum(part.negations for part in repeated or self.statements)


def requests_of(clauses: Sequence[AskedClause], understood: Terms) -> Iterator[Request]:
    """Yield what each clause of an item asks. In a list "(a); (b); or (c)", all three are alternatives."""
    last_alternative = {
        clause.recommendation: index + 1 for index, clause in enumerate(clauses) if _ENDS_WITH_OR.match(clause.text)
    }
    for index, clause in enumerate(clauses):
        is_alternative = index <= last_alternative.get(clause.recommendation, -1)
        known = understood | wording_of(clause.lead_in).terms
        yield Request(without_conjunction(clause.text), clause.lead_in, clause, known, is_alternative)
