"""Find what a heading is about, whatever other words a council has put around it.

The main word of an English noun phrase is its last before a preposition: "Appendices" in "Supporting Appendices to
this Report". A phrase with "of" may only name a container, as "Particulars of Recommendations" does, so both count.
"""

from functools import lru_cache
from itertools import pairwise, takewhile
from typing import Literal

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.words import STAFF_POSTS
from agendaparse.grammar.phrases import words_of
from agendaparse.grammar.sentences import without_brackets

Subject = Literal["recommendations", "decision", "advice", "appendices", "background_papers", "background"]
"""`decision`, `advice` and `background` head recommendations, implications and papers in only some reports."""

_MAX_CHARS = 200
_PREPOSITIONS = frozenset(
    words_of("about above against as at below by for from in into on regarding to under upon which with")
)
_JOINTS = frozenset(("and", "or", "of", "-", ":"))
_LIKE_AND = regex.compile(r",\s|(?<=\bmatters?)\sfor\s", regex.IGNORECASE)  # "Matters for Decision"
_SUBJECTS: dict[str, Subject] = {
    "recommendation": "recommendations",
    **dict.fromkeys(words_of("decision resolution proposal"), "decision"),
    **dict.fromkeys(words_of("implication comment commentary advice observation consideration impact"), "advice"),
    **dict.fromkeys(words_of("appendix appendices annex annexes annexure attachment enclosure"), "appendices"),
}
_PAPERS = frozenset(("paper", "document", "documentation"))
_FINANCE = frozenset(("finance", "financial", "resource"))
_LAW = frozenset(("legal", "law"))
_EQUALITY = frozenset(("equality", "diversity"))
_STATUTORY = _FINANCE | _LAW | _EQUALITY | {"151", "s151"}
_ADVISERS = STAFF_POSTS.union(words_of("partner service team department directorate"))
_IRREGULAR_PARTICIPLES = frozenset(words_of("made given sought put set out"))  # "set out"
_UNDECIDED = frozenset(("proposed", "recommended", "draft"))
_DECISIONS = frozenset(("decision", "resolution", "action"))


@lru_cache(maxsize=512)
def subjects_of(heading: str) -> frozenset[Subject]:
    """The usual parts of a report that the main words of a heading name."""
    found: set[Subject] = set()
    is_undecided = False
    for *modifiers, main in _noun_phrases(heading):
        is_undecided = is_undecided or not _UNDECIDED.isdisjoint(modifiers)
        if is_undecided and main in _DECISIONS:  # "Proposed Decision", "Recommended Course of Action"
            found.add("recommendations")
        elif main in _SUBJECTS:
            found.add(_SUBJECTS[main])
        elif "background" in modifiers:
            found.add("background_papers" if main in _PAPERS else "background")
    return frozenset(found)


def heads_statutory_advice(heading: str) -> bool:
    """Whether a heading is that of advice on finance, law or equality: "Comments of the Acting Director of Law"."""
    words = words_of(heading)
    if "advice" not in subjects_of(heading) or "on" in words:  # "Impact on the Financial Strategy"
        return False
    modifiers = takewhile(lambda word: _SUBJECTS.get(word) != "advice", words)
    return not _STATUTORY.isdisjoint(modifiers) or _names_adviser(words)


def _names_adviser(words: tuple[str, ...]) -> bool:
    """Whether a word such as "Finance" names an officer or a department, and not a thing: "Finance Settlement"."""
    later = (following for word, following in pairwise((*words, "")) if word in _STATUTORY)
    return any(word in _ADVISERS or word in _JOINTS or not word.isalpha() for word in later)


def adviser_of(heading: str) -> Literal["finance", "law"] | None:
    """Which of the two officers who advise on every report a heading starts with: "Legal Powers and Duties"."""
    first = next(iter(words_of(heading)), None)
    if first in _FINANCE:
        return "finance"
    return "law" if first in _LAW else None


def statutory_subjects(heading: str) -> set[str]:
    """Which of "finance", "law" and "equality" a heading names anywhere."""
    words = words_of(heading)
    named = {"finance": _FINANCE, "law": _LAW, "equality": _EQUALITY}
    return {subject for subject, subject_words in named.items() if not subject_words.isdisjoint(words)}


def is_about_finance(heading: str) -> bool:
    """Whether a heading has finance as a subject, and names no officer: "Financial and Design Considerations"."""
    words = words_of(heading)
    return not _FINANCE.isdisjoint(words) and _ADVISERS.isdisjoint(words)


def _noun_phrases(heading: str) -> list[list[str]]:
    """The words of each phrase before the first preposition, without a participle at its end: "Papers used"."""
    if len(heading) > _MAX_CHARS:
        return []
    words = words_of(_LIKE_AND.sub(" and ", without_brackets(heading)))
    phrases: list[list[str]] = [[]]
    for word in takewhile(lambda word: word not in _PREPOSITIONS, words):
        if word in _JOINTS:
            phrases.append([])
        elif word.isalpha() and word not in ("s", "the") and not (phrases[-1] and _is_participle(word)):
            phrases[-1].append(word)
    return [phrase for phrase in phrases if phrase]


def _is_participle(word: str) -> bool:
    return word.endswith("ed") or word in _IRREGULAR_PARTICIPLES
