"""Notes that say a part of a decision did not pass: "Recommendation 3 was not approved (2 for, 3 against)"."""

from collections.abc import Iterator
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.outcome_words import CARRIED_WORDS, DEFEATED, LOST, LOST_WORDS
from agendaparse.grammar.sentences import last_sentence, sentence_end
from agendaparse.grammar.text import contains_any
from agendaparse.grammar.values import parse_int

MAX_ENDING_CHARS = 600  # after "was lost", so that time is linear in a text without full stops

_LABEL = r"(?: \d{1,2}(?:\.\d{1,2}|[a-z])? | [ivx]{2,4} | [a-z] )"
_NOUN = r"(?: recommendation | resolution | proposal | clause | part | paragraph | point ) s?"
_DEFEAT = regex.compile(
    rf"""
    (?: ^ | (?<=[.;:)]\s|;\sand\s) | (?=[(\[]) | (?<!that\s)(?-i:\m(?=\p{{Lu}}))  # not "to note that"
      | (?<= \b (?: and | but | (?:vote|taken)\son | (?:announced|confirmed|declared|said)\sthat ) \s | ,\s )
        (?={_NOUN}\s\(?{_LABEL}\b) ) [(\[]?                             # "and part (c)"
    (?: (?:on|upon|following|after)\s[\w\s]{{1,20}}\svote,?\s )?        # "On being put to the vote,"
    (?: (?:the|this|these|one|two|a)\s (?P<qualifier>\w+\s){{0,2}} )?   # "the last", "one of the"
    (?: {_NOUN}
      | (?<=^\(?|[.;]\s\(?|;\sand\s\(?) (?P<label>{_LABEL}) \) )         # "(c) was lost"
    (?: (?:,|\sand|\s&)? \s \(? (?P<label>{_LABEL}) \b \)? ){{0,9}}     # "2, 3 and 5"
    (?: (?<=\d\)?) (?:\sto\s|\s?[-–]\s?) \(? (?P<last>[0-9]{{1,2}}) \)? )?   # "3 to 5"
    (?: \s(?:above|below) | ,\sas\samended, | ,\swhich | \sof\sthe\s(?:motion|recommendations?|resolution|proposal) )?
    \s (?: (?:was|were|having\sbeen)\s (?:put\sto\s\w+\svote\sand\s(?:was\s)?)? (?:{LOST}|not\ssupported)
         | fell(?!\s(?:with|out)) )
    \b
    | [(\[] (?:{DEFEATED}|not\s(?:approved|agreed)) (?=[)\],:])         # "(Lost)"
    | [-–]\s (?:{DEFEATED}|not\s(?:approved|agreed)) (?=$|\.|\s[(\d])   # "- not agreed"
    """,
    regex.IX,
)
_PLAIN_ENDING = regex.compile(  # after "was lost": nothing, a count or a second clause, but not "by Cllr Ash"
    r"$|\s?[^\w\s]|\s(?:and|as|because)\b|\s(?:by\s)?\d|[\w\s'’]{1,40}\b(?:votes?|against)\b"
)
_DEFEATED_LIST = regex.compile(
    rf"""(?: (?:on|upon|following|after)\s[\w\s]{{1,20}}\svote,?\s )? (?:the\s|these\s)? (?:\w+\s)? (?:{_NOUN}|motion)\b
    (?P<subject> .{{0,120}}? ) \s (?:was|were)\s (?:put\sto\s\w+\svote\sand\s)? (?:{LOST}) \b [^;]{{0,60}}""",
    regex.IX,
)
_PASSED = regex.compile(r"\b(?:was|were)\b")  # a second verb: "Part 1 was carried and part 2 was lost"
_NAMED_LABEL = regex.compile(r"(?<![\w.£])(?:\d{1,2}(?:\.\d{1,2})?(?!\w)|(?<=\()[a-z]{1,4}(?=\)))")
_LABEL_RANGE = regex.compile(r"(?<![\d.])(\d{1,2})(?:\sto\s|\s?[-–]\s?)(\d{1,2})\b")
_KEY_WORDS = ("not supported", *(f"not {word}" for word in CARRIED_WORDS), *LOST_WORDS)  # a cheap test for `_DEFEAT`
_SINGLES_OUT = regex.compile(r"\b(?:one of|the (?:following|first|second|third|last))\b", regex.IGNORECASE)
_REJECTS = regex.compile(rf"\b(?:{LOST}|fell|withdrawn|w(?:as|ere)\snot)\b", regex.IX)
_VOTE = regex.compile(rf"\b(?:{DEFEATED}|fell|votes?|against)\b", regex.IGNORECASE)


class Defeat(NamedTuple):
    """A note on a defeat.

    Attributes:
        start: Its offset in the text.
        text: Its words, to the end of their sentence.
        labels: The labels that it names, in lower case. "The last recommendation fell" names none.
        is_plain: Whether the clauses themselves fell, at this meeting. "The amendment to clause 2 was lost" and
            "Clause 2 was not supported by Cllr Ash" do not say so.
    """

    start: int
    text: str
    labels: frozenset[str]
    is_plain: bool

    @property
    def is_partial(self) -> bool:
        """Whether it singles out some clauses, unlike "The recommendation was lost"."""
        return bool(self.labels) or _SINGLES_OUT.search(self.text) is not None

    @property
    def mentions_vote(self) -> bool:
        """Whether it reports a vote. "Recommendation 3 was rejected" may instead be the answer to another body."""
        return _VOTE.search(self.text) is not None


def find_defeats(text: str) -> Iterator[Defeat]:
    """Yield each note on a defeat in a text."""
    if contains_any(text.lower(), _KEY_WORDS):
        yield from map(_defeat_of, _DEFEAT.finditer(text))


def find_defeat(text: str) -> Defeat | None:
    """Return the first note on a defeat in a text."""
    return next(find_defeats(text), None)


def defeated_labels(paragraph: str) -> frozenset[str] | None:
    """Return the labels that a paragraph's last sentence says did not pass; None if it says no such thing.

    There are none in "The following recommendations were not approved:", which means all those below it.
    """
    if not contains_any(paragraph.lower(), _KEY_WORDS):
        return None
    sentence = last_sentence(paragraph)
    match = _DEFEATED_LIST.fullmatch(sentence)
    if match is None or _PASSED.search(match["subject"]):
        return None
    labels = {label.lower() for label in _NAMED_LABEL.findall(match["subject"])}
    for first, last in _LABEL_RANGE.findall(match["subject"]):
        labels.update(map(str, range(int(first), int(last))))
    introduces_list = "the following" in sentence.lower() or sentence.endswith((":", ":-"))
    return frozenset(labels) if labels or introduces_list else None


def may_reject_clauses(line: str) -> bool:
    """Return whether a line above some clauses may say that they did not pass: "The following were not agreed:"."""
    return _REJECTS.search(line) is not None


def _defeat_of(match: regex.Match[str]) -> Defeat:
    text = match.string
    labels = frozenset(label.lower() for label in match.captures("label"))
    first, last = parse_int(match["label"]), parse_int(match["last"])
    if first is not None and last is not None:
        labels |= {str(number) for number in range(first, last + 1)}
    is_plain = not match["qualifier"] and _PLAIN_ENDING.match(text, match.end()) is not None
    window = text[match.start() : match.end() + MAX_ENDING_CHARS]
    return Defeat(match.start(), window[: sentence_end(window, len(match[0]))], labels, is_plain)
