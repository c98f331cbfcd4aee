"""Find the field of an unfamiliar label by its main word.

Councils add words to the usual labels: "Wards significantly affected", "Date decision reached". The main word is the
noun that the others describe, so "Ward members" and "Reason for key decision" are about something else.
Titles and sentences have these words too, so the caller must know from its position or colon that a text is a label.
"""

from collections.abc import Sequence
from itertools import dropwhile, takewhile

from agendaparse.grammar.meetings.nouns import BODY_NOUNS
from agendaparse.grammar.phrases import words_of
from agendaparse.grammar.reports.label_words import Field

_MAX_PHRASE_WORDS = 5
_ENDS_PHRASE = frozenset("of for to by at in on with from and or ( if where which that is are as under : ? -".split())
_AUXILIARIES = frozenset(words_of("is are will does do has have"))
_OPENING_WORDS = _AUXILIARIES.union(words_of("this it be a an the which what"))
_CONTAINERS = frozenset(("name", "list", "detail"))  # "List of appendices"
_NOT_NOUNS = ("ed", "ing", "ly")  # the endings of "wards directly affected"
_NOUNS_WITH_THOSE = frozenset(("meeting", "heading", "hearing", "assembly"))
_MEETING = frozenset(("meeting", "decision", "considered", "hearing", *words_of(" ".join(BODY_NOUNS))))
_OTHER_EVENTS = frozenset(
    """agreed approved briefed briefing call cleared consultation consulted deadline despatch effect effective expiry
    first implementation implemented issue issued last next notice notified original plan previous publication
    published received review reviewed sent signed submitted target validated""".split()
)
_EXEMPTION = frozenset(("exempt", "confidential", "restricted"))

_MAIN_WORDS: tuple[tuple[Field, str, str], ...] = (
    ("wards", "ward division", "affected concerned covered electoral impacted involved relevant"),
    ("report_author", "author", ""),
    ("contact", "contact", "officer author report"),  # but not "Member contacts"
    ("contact", "officer", "contact"),
    ("title", "title subject", "report paper item"),
    ("committee", "maker taker body", "decision"),
    ("portfolio_holder", "member holder", "cabinet executive portfolio reporting"),
    ("classification", "classification class", "report paper item document decision information security access"),
    ("classification", "access", "information"),
    ("appendices", "appendix appendices attachment enclosure", ""),
    ("background_papers", "paper document", "background"),
)
"""A field, its main words, and the words of which the label must also have one."""
_BY_MAIN_WORD = {word: (field, words_of(also)) for field, words, also in _MAIN_WORDS for word in words_of(words)}


def main_word_field(label: str) -> Field | None:
    """The field that the main word of a label names; None if it names none."""
    words = words_of(label.replace("(s)", "").replace("(S)", ""))
    phrase = _main_phrase(words)
    if not 0 < len(phrase) <= _MAX_PHRASE_WORDS:
        return None
    main = phrase[-1]
    if "key" in phrase and main in ("key", "decision"):
        return None if "urgent" in phrase else "key_decision"  # a key decision need not be an urgent one
    if words[0] in _AUXILIARIES:
        return None  # "Are any wards affected?" has a yes or no, and not the wards
    if "date" in (phrase[0], main) or (main.isdecimal() and "date" in phrase):  # "Panel meeting date 2030/31"
        is_of_meeting = not _MEETING.isdisjoint(words) and _OTHER_EVENTS.isdisjoint(words)
        return "date" if is_of_meeting else None
    if phrase == ("ward",):
        return "wards"  # but "Quay Ward" is a name
    field, needed = _BY_MAIN_WORD.get(main, (None, ()))
    if phrase in (words_of("class"), words_of("classification")) and "of" not in words:
        return field  # but "Use class" is about something else
    if needed and set(words).isdisjoint(needed):
        return None
    return None if field == "appendices" and not _EXEMPTION.isdisjoint(words) else field


def _main_phrase(words: Sequence[str]) -> tuple[str, ...]:
    """The words up to the main one: "cabinet member" in "Name of the cabinet member responsible for this"."""
    words = tuple(dropwhile(_OPENING_WORDS.__contains__, words))
    if len(words) > 2 and words[0] in _CONTAINERS and words[1] == "of":
        return _main_phrase(words[2:])
    phrase = list(takewhile(lambda word: word not in _ENDS_PHRASE, words))
    while phrase and _follows_main_word(phrase[-1]):
        phrase.pop()
    return tuple(phrase)


def _follows_main_word(word: str) -> bool:
    return word in (*_CONTAINERS, "most", "responsible") or (
        word.endswith(_NOT_NOUNS) and word not in _NOUNS_WITH_THOSE
    )
