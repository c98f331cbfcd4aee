"""Whether two wordings are of one task."""

from functools import cache
from itertools import pairwise
from typing import NamedTuple

from agendaparse.grammar.names.words import COMMON_HONORIFICS, MEMBER_TITLE_WORDS
from agendaparse.grammar.streets import STREET_WORDS
from agendaparse.grammar.text import lower_case_words, words_in

STEM_CHARS = 5  # words that start alike are the same: "circulate", "circulation"
REPEATED_SHARE = 0.8  # of the terms of the shorter wording, which the other has too
REWORDED_SHARE = 0.5  # the same, for a task in other words
GRANTED_SHARE = 0.6  # the same, for a request and its answer with the same verb
MIN_ROW_SHARE = 0.3  # of the terms of a row; a short action may share only the names of places with a long row
MIN_ROW_WORD_CHARS = 4
MIN_SHARED_TERMS = 2
MAX_INITIALS = 3

_FORMAL_WORDS = frozenset(
    """a about action agreed also an and are as asked at be by for from he in
    instructed is it of offered on promised re regarding requested resolved s said she should that the this to
    undertook volunteered was were will with would""".split()
).union(MEMBER_TITLE_WORDS, COMMON_HONORIFICS)
_IN_ANY_TASK = """back before committee council following further future information it meeting member next parish
    report their them""".split()
_IN_ANY_REMARK = frozenset("all been carried favour had has have no not noted there unanimously".split())
_PRONOUNS = ("it", "this", "they", "these")


class TaskWording(NamedTuple):
    """An action, prepared for comparison.

    Attributes:
        words: Its words in lower case, each between spaces.
        terms: The stems of those that say what is to be done.
        sequence: The same in printed order. The first is usually the verb.
        owner: The words of the owner's name.
        has_initials: Whether the owner is given by initials, which may stand for any name or post.
        matter: The terms of the sentence that says what it is about, if it does not say so itself.
    """

    words: str
    terms: frozenset[str]
    sequence: tuple[str, ...]
    owner: frozenset[str]
    has_initials: bool
    matter: frozenset[str] = frozenset()

    @classmethod
    def of(cls, text: str, owner: str | None) -> TaskWording:
        """Prepare the text and the owner of an action."""
        words = words_in(text.lower())
        names = frozenset(words_in((owner or "").lower())) - _FORMAL_WORDS
        terms = [_stem(word) for word in words if word not in _FORMAL_WORDS and word not in names]
        has_initials = (owner or "").isupper() and all(len(name) <= MAX_INITIALS for name in names)
        stems = frozenset(map(_stem, names))  # "Chair", "Chairman"
        return cls(f" {' '.join(words)} ", frozenset(terms), tuple(terms), stems, has_initials)

    @classmethod
    def of_row(cls, text: str, owner: str | None) -> TaskWording:
        """Prepare a row of a table, or an action that it may reword.

        Only long words are terms. Rows are terse, so a shared "ask" or "HDC" would be enough to merge two tasks.
        """
        words = set(lower_case_words(text)).difference(lower_case_words(owner or ""))
        terms = frozenset(word[:STEM_CHARS] for word in words if len(word) >= MIN_ROW_WORD_CHARS)
        return cls.of(text, owner)._replace(terms=terms)

    def about(self, sentence: str) -> TaskWording:
        """Add the sentence that raises its matter. "It is urgent" and "All agreed" raise none."""
        words = words_in(sentence.lower())
        if not words or words[0] in _PRONOUNS:
            return self
        terms = {_stem(word) for word in words if word not in _FORMAL_WORDS and word not in _IN_ANY_REMARK}
        return self._replace(matter=frozenset(terms - _general_terms() - self.terms - self.owner))

    def is_on_other_matter(self, other: TaskWording) -> bool:
        """Whether one of two tasks follows a sentence that has nothing in common with the subject of the other."""
        if not (self.matter or other.matter):
            return False
        subject = self.matter or self.terms - other.terms
        other_subject = other.matter or other.terms - self.terms
        return bool(subject and other_subject) and subject.isdisjoint(other_subject)

    def is_part_of(self, other: TaskWording) -> bool:
        """Whether its words are consecutive words of another action."""
        return self.words in other.words

    def repeats(self, other: TaskWording) -> bool:
        """Whether this is printed within another action, or has its owner and nearly the same terms."""
        if self.is_part_of(other):
            return True
        return self._may_share_owner(other) and (other.is_part_of(self) or self._share(other) >= REPEATED_SHARE)

    def rewords(self, other: TaskWording) -> bool:
        """A looser test, for where a second wording is expected: in a summary, or after the label "Action".

        Wordings that start alike and then part are two tasks: "get quotes for a bench", "get quotes for a gate".
        """
        if self.repeats(other):
            return True
        if self.has_verb_of(other) or len(self.terms & other.terms) < MIN_SHARED_TERMS:
            return False
        return self._may_share_owner(other) and self._share(other) >= REWORDED_SHARE

    def grants(self, request: TaskWording) -> bool:
        """Whether this promise or resolution is what a request asked for. It often keeps the request's verb."""
        if self.rewords(request):
            return True
        if len(self.terms & request.terms) <= MIN_SHARED_TERMS:
            return False
        return self._may_share_owner(request) and self._share(request) >= GRANTED_SHARE

    def confirms(self, promise: TaskWording, topic: TaskWording) -> bool:
        """Whether this resolution is on the subject of an earlier promise or request.

        They must share more than their first words: "write to County Highways about" may start two tasks.
        The words of `topic`, which is the minute's title, may be in any of its tasks.
        """
        shared = set(self.sequence[1:]).intersection(promise.sequence[1:]) - _general_terms() - topic.terms
        if len(shared) < MIN_SHARED_TERMS or any(shared == set(pair) for pair in pairwise(self.sequence)):
            return False  # two words in a row may only name a place: "the play area"
        for term, other in zip(self.sequence[1:], promise.sequence[1:], strict=False):
            if term != other:
                break
            shared.discard(term)
        return bool(shared)

    def has_verb_of(self, other: TaskWording) -> bool:
        """Whether two tasks start with the same term."""
        return self.sequence[:1] == other.sequence[:1]

    def likeness_to(self, other: TaskWording) -> float:
        """For a row of a table, the share of the shorter wording that both have; 0 if that is little of the row."""
        if len(self.terms & other.terms) <= MIN_ROW_SHARE * len(self.terms):
            return 0.0
        return self._share(other)

    def _may_share_owner(self, other: TaskWording) -> bool:
        if not (self.owner and other.owner) or self.has_initials != other.has_initials:
            return True
        return not self.owner.isdisjoint(other.owner)

    def _share(self, other: TaskWording) -> float:
        shared = len(self.terms & other.terms)
        return shared / min(len(self.terms), len(other.terms)) if shared else 0.0


@cache
def _general_terms() -> frozenset[str]:
    """The terms that name no subject. "Station Road" and "London Road" have nothing in common."""
    return frozenset(map(_stem, [*_IN_ANY_TASK, *STREET_WORDS]))


def _stem(word: str) -> str:
    return word.removesuffix("s")[:STEM_CHARS] if word.isalpha() else word
