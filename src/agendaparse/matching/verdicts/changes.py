"""Compare a clause with the passages that are about it, and say what their differences amount to."""

from collections.abc import Iterator, Sequence
from functools import cached_property
from itertools import chain, groupby, pairwise, product, takewhile

from rapidfuzz.distance import OSA

from agendaparse.grammar.names.words import MEMBER_TITLE_WORDS
from agendaparse.matching.titles import Terms
from agendaparse.matching.verdicts import vocabulary as words
from agendaparse.matching.verdicts.passages import Passage, statements_in, takes_action, verbs_under
from agendaparse.matching.verdicts.records import AskedClause, Verdict, VerdictName
from agendaparse.matching.verdicts.vocabulary import CONTENT, FIGURES, Role
from agendaparse.matching.verdicts.wording import Word, Wording, wording_of
from agendaparse.utils.grouping import group_by

MIN_REPEATED = 0.6  # share of a clause's terms that a shortened decision still has
MIN_PART = 0.6  # share of a further passage's terms that are in the clause, for it to be a part of it
TERMS_PER_REWORDING = 6  # a decision may have one other ordinary word for so many that it repeats
MIN_MISPRINT_CHARS = 6  # of a word in which one wrong letter is a misprint
MIN_INITIALS = 3  # of an abbreviation; fewer letters match by chance
ROUNDING = 0.02  # two large sums that differ by less than this share may be one
MIN_ROUNDED_POUNDS = 100_000
POST_WORDS = 4  # between a post and the "and" in its name: "Director of Adult Care and Health"

_CONDITIONS: tuple[Role, ...] = ("condition", "consultation")
_HARMLESS = words.CARRYING_OUT | words.FILLERS
_STEPS = frozenset(("report", "decision"))
_NO_TERMS: Terms = frozenset()


class Asked:
    """What a clause asks for.

    Attributes:
        clause: The clause.
        wording: Its words.
        verbs: The roles of its verbs of deciding.
        negations: How many of these refuse or deny.
        understood: The terms that a decision may add or leave out, such as those of the item's title.
    """

    def __init__(self, clause: AskedClause, understood: Terms) -> None:
        """Read a clause under its lead-in."""
        self.clause = clause
        self.wording = wording_of(clause.text.removesuffix(" and"))
        lead_in = wording_of(clause.lead_in)
        self.verbs = verbs_under(lead_in, self.wording)
        self.negations = self.wording.negations + lead_in.negations
        self.understood = understood | lead_in.terms

    @cached_property
    def only_notes(self) -> bool:
        """Whether it asks the meeting to take note, and no more."""
        return "notes" in self.verbs and "approves" not in self.verbs and not self.parts_that_act

    @cached_property
    def parts_that_act(self) -> list[Wording]:
        """Its statements that decide something."""
        parts = ((text, wording_of(text)) for text in statements_in(self.clause.text))
        return [part for text, part in parts if takes_action(text) and "notes" not in part.verbs]

    @cached_property
    def asides(self) -> Terms:
        """The terms of its reasons, and of later statements that only note or explain. Minutes often omit them."""
        first, *later = statements_in(self.clause.text) or [""]
        kept = [wording_of(first), *self.parts_that_act] if later else [self.wording]
        return self.wording.terms.difference(*(part.inside(None, *words.RIDERS - {"reason"}) for part in kept))

    def is_sent_on_by(self, passage: Passage) -> bool:
        """Whether a passage recommends to another body what the meeting was asked to decide itself."""
        is_onward = passage.record.kind == "recommended" or "onward" in passage.verbs
        return is_onward and not (self.clause.is_onward or "onward" in self.verbs)


def compare(asked: Asked, passages: Sequence[Passage], elsewhere: Terms) -> Verdict:
    """Judge a clause by the passages that are about it, the closest first.

    Args:
        asked: The clause.
        passages: At least one passage.
        elsewhere: The terms of the other clauses, and of decisions that are about none. They may explain a difference.
    """
    against = {passage: name for passage in passages if (name := _turns_down(asked, passage))}
    agreeing = _parts(asked, [passage for passage in passages if passage not in against])
    if not against:
        return _verdict(_Difference(asked, agreeing, elsewhere).verdict(), agreeing)
    known = asked.wording.terms | asked.understood
    done = [part for part in agreeing if part.subject <= known and not _only_notes(part) and not part.is_rider]
    if done:
        to_do = asked.understood.union(*(part.terms for part in asked.parts_that_act))
        is_partial = all(part.subject <= to_do and part.subject != other.subject for part in done for other in against)
        # A count of negations does not show which part of "overrule the objections and make the order" is denied.
        return _verdict("amended" if is_partial and not asked.negations else None, [*done, *against])
    first, name = next(iter(against.items()))
    spoken_of = _NO_TERMS.union(*(passage.wording.terms for passage in passages))
    is_whole = not any(_listed(asked.wording, asked.wording.terms - spoken_of - asked.asides))
    return _verdict(name if is_whole else None, [first])


def _verdict(name: VerdictName | None, passages: Sequence[Passage]) -> Verdict:
    """Quote passages of one decision with what is printed between them."""
    if len(passages) == 1:
        return Verdict(name, passages[0].text, passages[0].record.source)
    quotes = []
    for record, own in group_by(passages, lambda passage: passage.record).items():
        spans = [(start := record.text.find(passage.text), start + len(passage.text)) for passage in own]
        quotes.append(record.text[max(min(spans)[0], 0) : max(end for _, end in spans)])
    return Verdict(name, "\n".join(quotes), passages[0].record.source)


def _only_notes(passage: Passage) -> bool:
    return "notes" in passage.verbs and "approves" not in passage.verbs


def _turns_down(asked: Asked, passage: Passage) -> VerdictName | None:
    """Whether a passage puts off, refuses or reverses what a clause asks, and is about nothing else."""
    terms = asked.wording.terms
    extra = passage.subject - terms - asked.understood
    if "defers" in passage.verbs and "defers" not in asked.verbs:
        return "deferred" if not extra and not passage.negations and "approves" not in passage.verbs else None
    if passage.negations != asked.negations:
        is_denied = passage.negations > asked.negations and terms & words.KEEPING <= passage.wording.terms
        is_allowed = terms <= passage.wording.terms or ("refuses" in asked.verbs and "approves" in passage.verbs)
        is_reversed = _is_opposite(terms, passage.wording.terms)  # "not be closed" agrees with "be kept open"
        if is_reversed or _leaves_as_proposed(terms, passage):
            return None
        return "rejected" if not extra and (is_denied or is_allowed) else None
    if _is_opposite(terms, passage.wording.terms) and not _only_notes(passage):
        return None if extra - words.DIRECTIONS - passage.wording.having("sum", "percentage") else "rejected"
    return None


def _leaves_as_proposed(asked: Terms, denial: Passage) -> bool:
    """Whether "that no change be made to the plan" answers a clause that only puts forward the plan."""
    return asked <= denial.subject and words.stem("change") in denial.wording.terms


def _is_opposite(asked: Terms, decided: Terms) -> bool:
    missing, extra = asked - decided, decided - asked
    if not (missing and extra):
        return False
    return any((missing & one and extra & other) or (missing & other and extra & one) for one, other in words.OPPOSITES)


def _parts(asked: Asked, passages: Sequence[Passage]) -> list[Passage]:
    """The closest passage, those that repeat what it leaves out, and their riders."""
    parts = list(passages[:1])
    missing = asked.wording.terms.difference(*(part.wording.terms for part in parts))
    for passage in passages[1:]:
        terms = passage.wording.terms
        is_part = len(terms & asked.wording.terms) >= MIN_PART * len(terms)
        if (terms & missing and is_part) or (passage.is_rider and any(passage.record == part.record for part in parts)):
            parts.append(passage)
            missing -= terms
    return parts


class _Difference:
    """How the passages that agree to a clause differ from it."""

    def __init__(self, asked: Asked, passages: Sequence[Passage], elsewhere: Terms) -> None:
        self._asked = asked
        self._passages = passages
        self._elsewhere = elsewhere
        self._old = old = asked.wording
        self._new = new = passages[0].wording if len(passages) == 1 else _joined(passages)
        missing, extra = old.terms - new.terms, new.terms - old.terms
        respelt = {*_misprints(missing, extra), *_abbreviations(missing, new), *_abbreviations(extra, old)}
        self._missing = missing - respelt
        self._extra = extra - respelt

    def verdict(self) -> VerdictName | None:
        """The verdict, or None if the passages do something else with the clause, or differ in an unknown way."""
        if not self._does_as_asked():
            return None
        if not self._missing and not self._extra and not self._has_new("exception", "amendment"):
            return self._verdict_on_order()
        is_changed = self._has_other_figure() or self._has_other_person() or self._has_new_rider()
        if self._asked.only_notes:
            is_alike = not (self._lost and self._gained) or self._is_reworded()
            return "adopted" if is_alike and not is_changed else None
        if is_changed:
            return "amended"
        if self._gained and any(_listed(self._new, self._extra)):  # "in High Street and Station Road"
            is_wider = self._missing <= self._asked.asides and self._gained <= self._new.having("name", *FIGURES)
            return "amended" if is_wider and self._gained.isdisjoint(self._elsewhere) else None
        if not self._gained and self._drops_a_part():
            return None if _is_one_of_two_verbs(self._old, self._lost) or self._lost & self._elsewhere else "amended"
        return "adopted" if self._is_reworded() else None

    @cached_property
    def _lost(self) -> Terms:
        """The missing terms that a minute would not leave out for brevity."""
        return self._missing - self._asked.understood - self._asked.asides

    @cached_property
    def _gained(self) -> Terms:
        """The extra terms that do not just explain, or name the item."""
        return self._extra - self._asked.understood - (self._new.inside("reason") - self._new.inside(None))

    @cached_property
    def _repeated(self) -> int:
        return len(self._old.terms - self._missing)

    def _does_as_asked(self) -> bool:
        asked, passages = self._asked, self._passages
        verbs = frozenset[Role]().union(*(passage.verbs for passage in passages))
        if any(map(asked.is_sent_on_by, passages)) or ("defers" in verbs) != ("defers" in asked.verbs):
            return False
        if not self._denies_the_same() or self._cites_other_appendix() or self._has_other_letter():
            return False
        if self._declines_changes():
            return False
        if any(passage.lead_in.terms - asked.understood for passage in passages):
            return False  # a condition on all the clauses
        if "approves" not in verbs and verbs & {"notes", "considers"}:
            return "approves" not in asked.verbs and bool(verbs & asked.verbs & {"notes", "considers"})
        if "approves" not in verbs and self._awaits_another_step():
            return False
        return asked.verbs != {"considers"} or bool(asked.parts_that_act)

    def _declines_changes(self) -> bool:
        """Whether "without modification" answers a clause that has "with modifications", or asks for amendments."""
        is_asked = self._old.having("amendment") or self._missing & words.CHANGES
        return bool(is_asked) and any(words.NO_CHANGE.search(passage.text) for passage in self._passages)

    def _awaits_another_step(self) -> bool:
        """Whether the decision is on "a report on" or "a decision on" what was asked for."""
        opening = {word.text for word in _before_terms(self._new, self._old.terms)}
        return "on" in opening and bool(opening & _STEPS - {word.text for word in self._old.words})

    def _denies_the_same(self) -> bool:
        denials = [passage for passage in self._passages if passage.negations]
        if sum(passage.negations for passage in denials) != self._asked.negations:
            return False
        parts = map(wording_of, statements_in(self._asked.clause.text) if denials else ())
        allowed = [part.terms for part in parts if not part.negations]
        return not any(passage.wording.terms in allowed for passage in denials)

    def _cites_other_appendix(self) -> bool:
        old, new = self._old.having("appendix"), self._new.having("appendix")
        is_other = len(old) == len(new) == 1 and old != new
        return is_other and not any("minutes" in passage.text.lower() for passage in self._passages)

    def _has_other_letter(self) -> bool:
        """Whether "Site A" has become "Site B". The terms do not show it, because "a" is a small word."""
        old, new = _lettered(self._old), _lettered(self._new)
        return not {thing for thing, _ in old - new}.isdisjoint(thing for thing, _ in new - old)

    def _has_new(self, *riders: Role) -> bool:
        return any(self._new.count(rider) > self._old.count(rider) for rider in riders)

    def _verdict_on_order(self) -> VerdictName | None:
        """The verdict on the same terms. Two of them may have changed places: "from parks to roads"."""
        old, new = ([word for word in text.words if word.role in CONTENT] for text in (self._old, self._new))
        moved = [index for index, (one, other) in enumerate(zip(old, new, strict=False)) if one.text != other.text]
        if moved and all(old[index].role == new[index].role in FIGURES for index in moved):
            return "amended"
        if len(moved) != 2 or moved[1] - moved[0] == 1:
            return "adopted"
        swapped = {old[index].text for index in moved}
        is_other_voice = swapped.isdisjoint(_passives(self._old)) != swapped.isdisjoint(_passives(self._new))
        return "adopted" if is_other_voice else None

    def _has_other_figure(self) -> bool:
        """Whether a sum, a number or a time takes the place of another, in a decision on the same subject."""
        lost = self._lost - self._old.having(*FIGURES)
        gained = self._gained - self._new.having(*FIGURES) - words.COMPARISONS - words.LIMITS
        gained -= self._new.inside(*words.RIDERS)
        if (gained and lost and not self._is_minor(lost, gained)) or (gained | lost) & words.SCALES:
            return False
        for role in FIGURES:
            old, new = self._missing & self._old.having(role), self._extra & self._new.having(role)
            if old and new and not (role == "sum" and _may_be_rounded(old, new)):
                is_in_place = not lost and not _places(self._old, old).isdisjoint(_places(self._new, new))
                return (is_in_place or len(gained) <= self._repeated / 2) and self._repeats_enough(lost)
        return False

    def _has_other_person(self) -> bool:
        """Whether the clause chooses somebody, and the decision differs only in whom."""
        if not (self._lost and self._gained) or self._repeated < 2:
            return False
        old, new = (_chosen(text) for text in (self._old, self._new))
        return self._lost <= old and self._gained <= new

    def _has_new_rider(self) -> bool:
        """Whether the decision adds a condition, an exception or a limit to what it repeats."""
        new, gained = self._new, self._gained
        in_main = gained & new.inside(None)
        if self._lost and in_main - words.LIMITS - words.COMPARISONS - words.KEEPING - new.having("name", *FIGURES):
            return False
        if self._has_new("exception") and new.inside(None).isdisjoint(self._old.terms):
            return False  # the clause is what is excepted
        if self._has_new("exception", "amendment"):
            return self._repeats_enough(self._lost)
        if any(self._has_new(rider) and gained & new.inside(rider) - words.BOILERPLATE for rider in _CONDITIONS):
            return self._repeats_enough(self._lost)
        limits = gained & words.LIMITS - new.having("name")  # not "the Temporary Accommodation policy"
        is_narrowed = limits or gained & new.inside("contrast") & new.having(*FIGURES)
        return bool(is_narrowed) and not self._asked.only_notes and self._repeats_enough(self._lost)

    def _drops_a_part(self) -> bool:
        """Whether the decision lacks a statement or a condition of the clause, or an entry of one of its lists."""
        parts = self._asked.parts_that_act
        if len(statements_in(self._asked.clause.text)) > 1 and any(map(self._omits, parts)):
            return True
        for rider in _CONDITIONS:
            terms = self._old.inside(rider) & self._lost - words.BOILERPLATE
            if (
                len(terms) > 1
                and self._old.count(rider) > self._new.count(rider)
                and self._lost <= self._old.inside(rider)
            ):
                return True
        return any(_listed(self._old, self._missing - self._asked.asides))

    def _omits(self, part: Wording) -> bool:
        """Whether most of what only one statement of the clause says is missing."""
        own = part.terms - self._asked.understood
        return len(own & self._missing) > max(1, len(own) / 2)

    def _is_reworded(self) -> bool:
        """Whether the differences are those of a clerk who shortens or explains."""
        lost, gained = self._lost, self._gained - (words.BOILERPLATE if self._has_new("condition") else _NO_TERMS)
        figures = (lost & self._old.having(*FIGURES) | gained & self._new.having(*FIGURES)) - words.PERIODS
        if figures or (lost | gained) & words.CONTRASTS or self._has_new("contrast", "exception", "amendment"):
            return False
        if self._old.count("exception") > self._new.count("exception"):
            return False
        if self._missing & self._old.having("name") and self._extra & self._new.having("name"):
            return False
        if not _places(self._old, self._missing).isdisjoint(_places(self._new, self._extra - _HARMLESS)):
            return False  # one word simply takes the place of another
        if self._does_something_else(gained):
            return False
        if not gained:
            return self._repeats_enough(lost) and not _is_beside_comma(self._old, lost)
        return self._is_minor(lost, gained) if lost else len(gained) <= max(1, self._repeated / 3)

    def _does_something_else(self, gained: Terms) -> bool:
        """Whether a new verb acts on the same thing. "The revised plan" has none, but "the plan be revised" has."""
        opening = gained & _opening(self._new, self._old.terms)
        verbs = self._extra & _passives(self._new) | opening & _before_article(self._new)
        return bool(verbs - words.CARRYING_OUT or opening - _HARMLESS)

    def _is_minor(self, lost: Terms, gained: Terms) -> bool:
        """Whether a few ordinary words of a long clause are reworded."""
        has_names = lost & self._old.having("name") or gained & self._new.having("name")
        return not has_names and max(len(lost), len(gained)) * TERMS_PER_REWORDING <= self._repeated

    def _repeats_enough(self, lost: Terms) -> bool:
        return self._repeated >= MIN_REPEATED * (self._repeated + len(lost))


def _joined(passages: Sequence[Passage]) -> Wording:
    return Wording(tuple(chain.from_iterable(passage.wording.words for passage in passages)))


def _misprints(missing: Terms, extra: Terms) -> Iterator[str]:
    """Both words of each pair that differ by one letter."""
    for word, other in product(missing, extra):
        if len(word) >= MIN_MISPRINT_CHARS and word.isalpha() and OSA.distance(word, other, score_cutoff=1) <= 1:
            yield from (word, other)


def _abbreviations(terms: Terms, other: Wording) -> Iterator[str]:
    """Each term that is made of the initials of a name in another text, and the words of that name."""
    if not terms:
        return
    for own in (other.words, [word for word in other.words if word.role == "name"]):  # "ToR" has its small word
        initials = "".join(word.text[:1] or " " for word in own)
        for term in terms:
            if len(term) >= MIN_INITIALS and (start := initials.find(term)) >= 0 and own[start].role == "name":
                yield from (term, *(word.text for word in own[start : start + len(term)]))


def _may_be_rounded(old: Terms, new: Terms) -> bool:
    pairs = ((float(one[1:]), float(other[1:])) for one in old for other in new)
    return all(one >= MIN_ROUNDED_POUNDS and abs(one - other) < ROUNDING * one for one, other in pairs)


def _chosen(wording: Wording) -> Terms:
    """The names of the people, posts or firms that a text appoints, authorises or awards something to."""
    if wording.terms.isdisjoint(words.CHOOSING_VERBS):
        return _NO_TERMS
    chosen: set[str] = set()
    before = ["", ""]
    for is_name, group in groupby(wording.words, key=lambda word: word.role == "name"):
        texts = [word.text for word in group]
        if not is_name:
            before = [*before, *texts]
            continue
        is_of_post = before[-1] in ("of", "for", "and") and not chosen.isdisjoint(before[-3:-1])
        is_object = before[-1] in ("to", *MEMBER_TITLE_WORDS, *words.CHOOSING_VERBS)
        if is_of_post or is_object or before[-2:] == ["member", "for"] or not words.POSTS.isdisjoint(texts):
            chosen.update(texts)
        before += texts
    return frozenset(chosen)


def _lettered(wording: Wording) -> set[tuple[str, str]]:
    """Each single letter that follows a term, with that term."""
    pairs = ((before, word.text) for before, word in pairwise(wording.words) if len(word.text) == 1)
    return {(before.text, letter) for before, letter in pairs if before.role in CONTENT and letter.isalpha()}


def _opening(wording: Wording, repeated: Terms) -> Terms:
    """The ordinary words before all the repeated terms, which may say what is done with them."""
    return frozenset(word.text for word in _before_terms(wording, repeated) if word.role == "word")


def _before_terms(wording: Wording, terms: Terms) -> Iterator[Word]:
    return takewhile(lambda word: word.text not in terms, wording.words)


def _passives(wording: Wording) -> Terms:
    """The ordinary words that follow "be"."""
    pairs = pairwise(wording.words)
    return frozenset(word.text for before, word in pairs if before.text == "be" and word.role == "word")


def _before_article(wording: Wording) -> Terms:
    """The words that "the" follows."""
    return frozenset(word.text for word, after in pairwise(wording.words) if after.text == "the")


def _places(wording: Wording, terms: Terms) -> set[tuple[str, str]]:
    """The terms on each side of some terms."""
    texts = ["", *(word.text for word in wording.words if word.role in CONTENT), ""]
    return {(texts[index - 1], texts[index + 1]) for index, text in enumerate(texts) if text in terms}


def _runs(wording: Wording, terms: Terms) -> Iterator[tuple[int, int]]:
    """Where each stretch of some terms starts and ends, with the small words inside it."""
    content = [index for index, word in enumerate(wording.words) if word.role in CONTENT]
    for is_inside, group in groupby(content, key=lambda index: wording.words[index].text in terms):
        if is_inside:
            indexes = list(group)
            yield indexes[0], indexes[-1] + 1


def _listed(wording: Wording, terms: Terms) -> Iterator[bool]:
    """For each stretch of some terms, whether it is a whole entry of a list: "carers" in "children and carers"."""
    all_words = wording.words
    for start, end in _runs(wording, terms):
        before, after = all_words[max(start - POST_WORDS - 1, 0) : start], all_words[end : end + 1]
        nearby = all_words[max(start - 2, 0) : end + 2]
        if _names_department(before) or _is_joined_to_verb(nearby):
            continue
        previous = next((word for word in reversed(before) if word.role != "small"), None)
        starts_phrase = not before or before[-1].role not in CONTENT
        ends_phrase = not after or after[0].role not in CONTENT
        has_and = any(map(_is_and, all_words[start:end]))
        follows_joint = previous is not None and (_is_and(previous) or (previous.role == "joint" and has_and))
        yield (follows_joint and ends_phrase) or (starts_phrase and any(map(_is_and, after)))


def _is_joined_to_verb(nearby: Sequence[Word]) -> bool:
    """Whether the "and" beside some words joins them to a verb of deciding: "be approved and signed"."""
    first, last = nearby[:2], nearby[:-3:-1]
    return any(len(pair) == 2 and pair[0].role == "approves" and _is_and(pair[1]) for pair in (first, last))


def _is_one_of_two_verbs(wording: Wording, terms: Terms) -> bool:
    """Whether some terms may be just a verb beside another: "to negotiate and sign the lease"."""
    all_words = wording.words
    return any(
        before.text in ("to", "be") and _is_and(joint) and first.role == "word" and terms <= {first.text, second.text}
        for before, first, joint, second in zip(all_words, all_words[1:], all_words[2:], all_words[3:], strict=False)
        if terms
    )


def _is_and(word: Word) -> bool:
    return word.role == "joint" and word.text != ","


def _names_department(before: Sequence[Word]) -> bool:
    """Whether the next word continues a post, as "Health" does "Director of Care and"."""
    has_post = any(word.text in words.POSTS or word.text == "member" for word in before)
    return has_post and any(word.text in ("of", "for") for word in before) and before[-1].text != "the"


def _is_beside_comma(wording: Wording, terms: Terms) -> bool:
    """Whether one of some terms stands alone before a comma, as an entry of a list may."""
    return any(
        end - start <= 2 and any(word.text == "," for word in wording.words[end : end + 1])
        for start, end in _runs(wording, terms)
    )
