"""Say whether the passages that agree to a clause adopt it or amend it, by the rules in `RULES`."""

from collections.abc import Callable, Sequence
from functools import cached_property
from itertools import chain, groupby, pairwise, takewhile
from typing import NamedTuple

from agendaparse.grammar.names.words import MEMBER_TITLE_WORDS
from agendaparse.matching.titles import Terms
from agendaparse.matching.verdicts import vocabulary as words
from agendaparse.matching.verdicts.passages import Passage
from agendaparse.matching.verdicts.records import NO_EVIDENCE, UNCLEAR, NoVerdict, VerdictName
from agendaparse.matching.verdicts.requests import Aim, Request
from agendaparse.matching.verdicts.slips import is_same_figure, respelt_terms
from agendaparse.matching.verdicts.vocabulary import CONTENT, FIGURES, QUALIFIERS, Role
from agendaparse.matching.verdicts.wording import Wording

MIN_REPEATED = 0.6  # share of a clause's terms that a shortened decision still has
TERMS_PER_ADDITION = 2  # a clerk may add one term for so many that are repeated
TERMS_PER_REWORDING = 3  # or drop one and add another
MIN_AMENDED_TERMS = 3  # that are put down to an amendment whose own words were not read

_HARMLESS = words.CARRYING_OUT | words.FILLERS


class Amendments(NamedTuple):
    """Whether any amendment was carried, the terms that they bring in, and whether the words of one were not read."""

    is_carried: bool = False
    terms: Terms = frozenset()
    has_unread: bool = False

    def explain(self, added: Terms) -> bool:
        """Return whether they account for some added terms."""
        return bool(added) and (added <= self.terms or (self.has_unread and len(added) >= MIN_AMENDED_TERMS))


class Difference:
    """How the passages that agree to a clause differ from it.

    Attributes:
        old: The words of the clause.
        new: The words of the passages.
        missing: The terms that only the clause has, apart from misprints and abbreviations.
        extra: The same for the passages.
        lost: The missing terms that a minute would not leave out for brevity.
        gained: The extra terms that do not just explain, name the item or answer another clause.
        repeated: How many terms both have.
    """

    def __init__(self, request: Request, passages: Sequence[Passage], explained: Terms, amendments: Amendments) -> None:
        """Compare a clause with some passages. `explained` has the terms of other clauses that they answer."""
        self.request = request
        self.passages = passages
        self.amendments = amendments
        self.old = old = request.wording
        self.new = new = Wording(tuple(chain.from_iterable(passage.wording.words for passage in passages)))
        missing, extra = old.terms - new.terms, new.terms - old.terms - explained
        respelt = respelt_terms(missing, extra, old, new)
        self.missing = missing - respelt
        self.extra = extra - respelt
        self.lost = self.missing & request.essentials
        self.gained = (self.extra & new.inside(None, *QUALIFIERS)) - request.understood
        self.repeated = len(old.terms - self.missing)

    @cached_property
    def verbs(self) -> frozenset[Role]:
        """The main verbs of the passages."""
        return frozenset[Role]().union(*(passage.verbs for passage in self.passages))

    @property
    def added(self) -> Terms:
        """The gained terms, without those that a clerk adds freely, such as "subject to the usual conditions"."""
        return self.gained - _HARMLESS - (words.BOILERPLATE & self.new.inside("condition"))

    def repeats_enough(self, lost: Terms) -> bool:
        """Return whether the passages have most of what the clause says, if they lack some terms."""
        return self.repeated >= MIN_REPEATED * (self.repeated + len(lost))

    def is_minor(self, lost: Terms, gained: Terms) -> bool:
        """Return whether no terms are exchanged for others, or only a few ordinary words of a long clause."""
        if not (lost and gained):
            return True
        return not self.replaces("name") and max(len(lost), len(gained)) * TERMS_PER_REWORDING <= self.repeated

    def adds_terms_in(self, rider: Role) -> bool:
        """Return whether the passages have a further rider of some kind, which says something."""
        return self.adds(rider) and bool((self.gained & self.new.inside(rider)) - words.BOILERPLATE)

    def adds(self, *riders: Role) -> bool:
        """Return whether the passages have more riders of some kind than the clause."""
        return any(self.new.count(rider) > self.old.count(rider) for rider in riders)

    def replaces(self, *roles: Role) -> bool:
        """Return whether both sides have a term with one of some roles that the other lacks."""
        return any(self.missing & self.old.having(role) and self.extra & self.new.having(role) for role in roles)


def _is_sent_on(difference: Difference) -> bool:
    """The meeting was to approve it, and "recommended to Council that it be approved"."""
    if not any(passage.is_onward for passage in difference.passages):
        return False
    return difference.request.aim is Aim.DECIDE and not difference.request.is_onward


def _has_other_verb(difference: Difference) -> bool:
    """The meeting was to approve it and "noted" it, or was only to consider it and decided something."""
    asked, done = difference.request.verbs, difference.verbs
    if ("defers" in asked) != ("defers" in done):
        return True
    if difference.request.aim is Aim.CONSIDER:
        return "considers" not in done
    only_hears = "approves" not in done and not done.isdisjoint(("notes", "considers"))
    return only_hears and ("approves" in asked or done.isdisjoint(asked))


def _denies_something_else(difference: Difference) -> bool:
    """The negatives differ in number or in place: "approve A and refuse B" against "refuse A and approve B"."""
    request, passages = difference.request, difference.passages
    if any(passage.negations > request.negations_in(passage.terms) for passage in passages):
        return True
    denied = sum(passage.wording.negations for passage in passages) + passages[0].inherited.negations
    return denied != request.negations_in(request.terms)


def _names_another_paper(difference: Difference) -> bool:
    """Appendix B stands for Appendix A, unless it is the minutes' own, or Site B for Site A."""
    old, new = difference.old.having("appendix"), difference.new.having("appendix")
    if len(old) == len(new) == 1 and old != new:
        return not any("minutes" in passage.text.lower() for passage in difference.passages)
    old_letters, new_letters = _lettered(difference.old), _lettered(difference.new)
    return any(new_letters.get(thing, letters).isdisjoint(letters) for thing, letters in old_letters.items())


def _declines_changes(difference: Difference) -> bool:
    """The clause has "with modifications", and the decision "without modification"."""
    is_asked = difference.old.having("amendment") or difference.missing & words.CHANGES
    return bool(is_asked) and any(words.NO_CHANGE.search(passage.text) for passage in difference.passages)


def _has_condition_on_all(difference: Difference) -> bool:
    """The lead-in of the decision qualifies its clauses: "that, subject to a survey:"."""
    known = difference.request.understood | difference.request.terms | words.BOILERPLATE
    return any(passage.inherited.inside(*QUALIFIERS) - known for passage in difference.passages)


def _awaits_another_step(difference: Difference) -> bool:
    """The decision is on "a report on" or "a decision on" what was asked for."""
    if not difference.verbs.isdisjoint(("approves", "notes", "considers")):
        return False
    opening = {
        word.text for word in takewhile(lambda word: word.text not in difference.old.terms, difference.new.words)
    }
    steps = {"report", "decision"} - {word.text for word in difference.old.words}
    return "on" in opening and not opening.isdisjoint(steps)


def _notes_the_same(difference: Difference) -> bool:
    """The meeting noted what it was asked to note. Further words cannot change that, but other facts can."""
    if difference.request.aim is not Aim.NOTE or "notes" not in difference.verbs:
        return False
    if difference.replaces("name", *FIGURES):
        return False
    return difference.repeats_enough(difference.lost) or not difference.gained


def _swaps_figures(difference: Difference) -> bool:
    """Only the figures have changed places: "£500 to the choir and £900 to the band"."""
    moved = _moved_terms(difference)
    return bool(moved) and set(moved.values()) <= difference.old.having(*FIGURES)


def _swaps_words(difference: Difference) -> bool:
    """Two words have changed places, and not for the passive voice: "from parks to roads"."""
    moved = _moved_terms(difference)
    if len(moved) != 2 or max(moved) - min(moved) == 1:
        return False
    swapped = set(moved.values())
    return swapped.isdisjoint(difference.old.passives()) == swapped.isdisjoint(difference.new.passives())


def _changes_a_figure(difference: Difference) -> bool:
    """A sum, a number or a time takes the place of another, in a decision on the same subject."""
    old, new = difference.old, difference.new
    lost = difference.lost - old.having(*FIGURES)
    gained = (difference.gained & new.inside(None)) - new.having(*FIGURES) - words.COMPARISONS - words.LIMITS
    if not (difference.repeats_enough(lost) and difference.is_minor(lost, gained)):
        return False
    if (lost | gained) & words.RESTATING:
        return False
    for role in FIGURES:
        before, after = difference.missing & old.having(role), difference.extra & new.having(role)
        if before and after and not _may_be_restated(before, after, difference):
            is_in_place = bool(old.neighbours(before) & new.neighbours(after))
            if is_in_place or (role != "number" and not gained):  # a number elsewhere may be that of a page
                return True
    return False


def _changes_a_person(difference: Difference) -> bool:
    """The clause chooses somebody, and the decision differs only in whom: "delegated to the Chief Executive"."""
    if not (difference.lost and difference.gained) or difference.repeated < 2:
        return False
    if difference.lost.isdisjoint(words.STAND_INS) != difference.gained.isdisjoint(words.STAND_INS):
        return False
    return difference.lost <= _chosen(difference.old) and difference.gained <= _chosen(difference.new)


def _adds_a_qualifier(difference: Difference) -> bool:
    """The decision repeats the clause with a condition, an exception or a limit: "subject to a survey"."""
    new, gained = difference.new, difference.gained
    expected = words.LIMITS | words.COMPARISONS | words.KEEPING | new.having("name", *FIGURES)
    reworded = (gained & new.inside(None)) - expected
    if not (difference.repeats_enough(difference.lost) and difference.is_minor(difference.lost, reworded)):
        return False
    if difference.adds("exception"):
        return not new.inside(None).isdisjoint(difference.old.terms)  # or else the clause is what is excepted
    if difference.adds("amendment"):
        return True
    if difference.adds_terms_in("condition"):
        return True
    if difference.adds_terms_in("consultation"):  # a further post in the main statement may be the one that consults
        return gained.isdisjoint(new.inside(None) & new.having("name"))
    limits = (gained & words.LIMITS) - new.having("name")  # not "the Temporary Accommodation policy"
    figures = gained & new.having(*FIGURES)
    if not figures:
        limits -= words.BOUNDS
    return bool(limits or figures & new.inside("contrast"))


def _extends_a_list(difference: Difference) -> bool:
    """The decision adds only a name or a figure to a list: "in High Street and Station Road"."""
    is_whole = difference.missing <= difference.request.asides
    gained = difference.gained
    return is_whole and gained <= difference.new.having("name", *FIGURES) and difference.new.lists(gained)


def _follows_an_amendment(difference: Difference) -> bool:
    """An amendment was carried, and the decision has its words or lacks a part of the clause."""
    if not difference.amendments.is_carried:
        return False
    kept = len(difference.old.terms) / 2
    if difference.repeated >= kept and difference.amendments.explain(difference.added):
        return True
    return not difference.gained and _omits_a_part(difference)


def _omits_a_part(difference: Difference) -> bool:
    """An act, a condition or an entry of a list is missing. That alone may be the clerk's doing."""
    request, old = difference.request, difference.old
    for act in request.acts if len(request.statements) > 1 else ():
        own = act.terms - request.understood
        if len(own & difference.missing) > max(1, len(own) / 2):
            return True
    for rider in ("condition", "consultation", "exception"):
        omitted = (old.inside(rider) & difference.missing) - request.asides - words.BOILERPLATE - {"comment"}
        if omitted and old.count(rider) > difference.new.count(rider):
            return True
    return old.lists(difference.missing - request.asides - words.FILLERS)


def _repeats_too_little(difference: Difference) -> bool:
    """Much of the clause is missing, so the passages may be about something else."""
    return not difference.repeats_enough(difference.lost)


def _may_change_a_word(difference: Difference) -> bool:
    """A name or a word such as "before" differs, in a way that no earlier rule explains."""
    if difference.replaces("name") or difference.adds("contrast", "exception", "amendment"):
        return True
    if difference.adds_terms_in("consultation"):
        return True
    extra = difference.extra - difference.request.understood - difference.new.inside("reason")
    if (difference.lost | extra) & words.CONTRASTS or extra & words.PROVISOS:
        return True
    is_narrower = "all" in difference.lost and bool(difference.added)
    return is_narrower or difference.new.lists(difference.added)


def _may_change_a_figure(difference: Difference) -> bool:
    """A figure differs in a way that no earlier rule explains. A clerk may omit one, or say which year is meant."""
    old, new = difference.old, difference.new
    omitted = difference.lost & old.having(*FIGURES)
    if difference.replaces(*FIGURES) or (omitted and difference.added):
        return True
    if old.neighbours(omitted & old.having("number")) & words.PERIODS & new.terms:
        return True  # "every three years" has become "every year"
    if new.neighbours(difference.extra & new.having("number")) & words.PERIODS & new.inside("aside"):
        return True  # "(for five years)"
    added = (difference.gained & new.having(*FIGURES)) - words.PERIODS
    return bool(added) if any(map(_is_year, old.terms)) else not all(map(_is_year, added))


def _is_reworded(difference: Difference) -> bool:
    """The differences are those of a clerk who shortens or explains."""
    old, new = difference.old, difference.new
    lost = difference.lost - _HARMLESS
    gained = difference.added
    if _has_new_verb(difference):
        return False
    if old.places(difference.missing - _HARMLESS) & new.places(difference.extra - _HARMLESS):
        return False  # a word in the very place of another may be its opposite: "north" and "south"
    if lost and gained:
        return difference.is_minor(lost, gained)
    return len(gained) <= max(1, difference.repeated / TERMS_PER_ADDITION)


RULES: tuple[tuple[Callable[[Difference], bool], VerdictName | NoVerdict], ...] = (
    (_is_sent_on, UNCLEAR),
    (_has_other_verb, UNCLEAR),
    (_denies_something_else, UNCLEAR),
    (_names_another_paper, UNCLEAR),
    (_declines_changes, UNCLEAR),
    (_has_condition_on_all, UNCLEAR),
    (_awaits_another_step, UNCLEAR),
    (_notes_the_same, "adopted"),
    (_swaps_figures, "amended"),
    (_swaps_words, UNCLEAR),
    (_changes_a_figure, "amended"),
    (_changes_a_person, "amended"),
    (_adds_a_qualifier, "amended"),
    (_extends_a_list, "amended"),
    (_follows_an_amendment, "amended"),
    (_omits_a_part, UNCLEAR),
    (_repeats_too_little, NO_EVIDENCE),
    (_may_change_a_word, UNCLEAR),
    (_may_change_a_figure, UNCLEAR),
    (_is_reworded, "adopted"),
)
"""The first rule that holds decides."""


def verdict_on_difference(difference: Difference) -> VerdictName | NoVerdict:
    """Return the result of the first rule that holds. A decision that is reworded too freely is no evidence."""
    return next((result for holds, result in RULES if holds(difference)), NO_EVIDENCE)


def _has_new_verb(difference: Difference) -> bool:
    """Whether another verb acts on the same thing. "The revised plan" has none, but "the plan be revised" has."""
    new = difference.new
    opening = takewhile(lambda word: word.text not in difference.old.terms, new.words)
    first = (difference.gained - words.BOILERPLATE) & {word.text for word in opening if word.role == "word"}
    before_article = {word.text for word, after in pairwise(new.words) if after.text == "the"}
    verbs = (difference.extra & new.passives()) | (first & before_article)
    return bool(verbs - words.CARRYING_OUT or first - _HARMLESS)


def _moved_terms(difference: Difference) -> dict[int, str]:
    """The terms of the clause that have another place, by their places; none unless both have the same terms."""
    if difference.old.terms != difference.new.terms:
        return {}
    pairs = zip(difference.old.sequence(), difference.new.sequence(), strict=False)
    return {place: old for place, (old, new) in enumerate(pairs) if old != new}


def _may_be_restated(before: Terms, after: Terms, difference: Difference) -> bool:
    """Whether some new figures may be the clerk's way of giving the old ones."""
    old, new = difference.old, difference.new
    if difference.missing & words.PERIODS and (difference.extra & new.having("time")) - words.PERIODS:
        return True  # "six weeks" is given by its dates
    if before <= old.having("sum") and len(after) > len(before):
        return True  # a total is broken down
    if all(map(_is_year, before)) and old.neighbours(before).isdisjoint(old.having("time")):
        return True  # "2030/31" for "2031/32" is a common slip, unlike another year in a date
    return all(any(is_same_figure(one, other) for one in before) for other in after)


def _is_year(term: str) -> bool:
    return len(term) == 4 and term.startswith("20") and term.isdecimal()


def _chosen(wording: Wording) -> Terms:
    """The names of the people, posts or firms that a text appoints, authorises or awards something to."""
    if wording.terms.isdisjoint(words.CHOOSING_VERBS):
        return frozenset()
    chosen: set[str] = set()
    before = ["", ""]
    for is_name, group in groupby(wording.words, key=lambda word: word.role == "name"):
        texts = [word.text for word in group]
        is_department = before[-1] in ("of", "for") and before[-2] in {*chosen, "member"}
        is_object = before[-1] in ("to", *MEMBER_TITLE_WORDS, *words.CHOOSING_VERBS)
        if is_name and (is_department or is_object or not words.POSTS.isdisjoint(texts)):
            chosen.update(texts)
        before += texts
    return frozenset(chosen)


def _lettered(wording: Wording) -> dict[str, set[str]]:
    """The single letters that follow each term. The terms do not show them all, because "a" is a small word."""
    letters: dict[str, set[str]] = {}
    for before, word in pairwise(wording.words):
        if before.role in CONTENT and len(word.text) == 1 and word.text.isalpha() and word.text != "s":
            letters.setdefault(before.text, set()).add(word.text)
    return letters
