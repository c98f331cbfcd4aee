"""Attach to each cue for moving or seconding the person who did it, and pair the movers with their seconders.

A cue takes the name after "by", else its subject, else the name after it. Any other word is skipped. The attendance
list is the dictionary for names without a title: surnames, first names, initials and offices. A name that it does not
have needs a partner, as mover or seconder, or a cue that can only be about a member.
"""

from bisect import bisect_right
from collections.abc import Sequence
from dataclasses import dataclass, replace
from itertools import accumulate
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.move_cues import MoveCue, find_move_cues, stand_ins
from agendaparse.grammar.debates.outcome_words import CARRIED_WORDS, DEFEATED_WORDS, REJECTED_WORDS
from agendaparse.grammar.debates.voters import OFFICE, holder_of, is_known
from agendaparse.grammar.names.known import find_known
from agendaparse.grammar.names.parse import PersonText, find_people, same_person
from agendaparse.grammar.names.person import PARTICLE
from agendaparse.grammar.names.titles import ANY_TITLE, CABINET_MEMBER, PRESIDER
from agendaparse.grammar.names.words import JOB_WORDS, NON_NAME_WORDS, SHORT_MEMBER_TITLES
from agendaparse.grammar.sentences import sentences
from agendaparse.grammar.text import fold, folded_words

OFFICE_WINDOW = 120  # characters before a name in which its office is looked for
NAME_WINDOW = 80  # characters before a cue in which a name without a title is looked for
MAX_CHARS_FROM_SUBJECT = 240  # to its cue: "Cllr Ash introduced the report and moved"

_NO_NAMES = frozenset(
    {"it", "he", "she", "we", "both", "when", "after", "as", "then", "otherwise", *SHORT_MEMBER_TITLES}
)
_PRONOUNS = ("He ", "She ")
_KEYWORDS = (
    """Seconded Seconder Second Sec Proposed Proposer Prop Moved Mover Vote Voting Voted For Against Not Carried
    Resolved Withdrawn Unanimous Unanimously Nem""".split()
    + [word.capitalize() for word in (*CARRIED_WORDS, *DEFEATED_WORDS, *REJECTED_WORDS) if " " not in word]
)
_CAPITALISED_KEYWORD = regex.compile(  # would be read as part of the name before it: "Cllr Ash Seconded: Cllr Elm"
    rf"\b(?:{regex.any_of([*_KEYWORDS, *(word.upper() for word in _KEYWORDS if len(word) > 3)])}|ACTION|THAT|S(?=:))\b"
)
_MEMBER_POST = rf"""  # "the Lord Mayor", "the Cabinet Member for Parks and Leisure"
    (?:[Tt]he\s+)? (?:Right\s+\p{{Lu}}\p{{L}}+\s+)? (?:[Tt]he\s+)? (?:\p{{Lu}}[\p{{L}}'’]{{1,30}}+[\s-]{{1,3}}){{0,4}}
    (?:{PRESIDER}|{CABINET_MEMBER})\b
    (?P<remit>\s+(?:of|for)\s+(?:the\s+)?\p{{Lu}}[\p{{L}}'’-]+(?:(?:,|\s+and|\s+&)?\s+\p{{Lu}}[\p{{L}}'’-]+){{0,6}})?"""
_POST = regex.compile(_MEMBER_POST, regex.VERBOSE)
_POST_AT_END = regex.compile(rf"\b{_MEMBER_POST}$", regex.VERBOSE)
_OFFICE_BEFORE_NAME = regex.compile(rf"{_MEMBER_POST}(?:\s*\(|,\s*)$", regex.VERBOSE)
# An office of this meeting: "the Chair", "the Chair of the Council", but not "the Chair of Finance".
_OFFICE = regex.compile(rf"{OFFICE}(?!\s+(?:of|for)\b(?!\sthe\s(?:[Cc]ouncil|[Mm]eeting)\b))")
# "Then the Chair", but not the end of a longer title: "Finance Chair", "ex-Chair".
_OFFICE_AT_END = regex.compile(rf"(?<![\p{{L}}-]|\p{{Lu}}\p{{Ll}}+\s(?<!The\s)){OFFICE}$")
_WORD = r"(?:\p{Lu}\.\s?){0,3}\p{Lu}[\p{L}'’-]{0,30}+"
_CAPITALISED = rf"{_WORD}(?:\s{PARTICLE}{{0,2}}{_WORD}){{0,4}}"
_NAME_AT_START = regex.compile(rf"(?:(?:{ANY_TITLE})\b\.?\s?)*+(?P<name>{_CAPITALISED})")
_NAME_AT_END = regex.compile(rf"(?<![\p{{L}}'’/-])(?:(?:{ANY_TITLE})\b\.?\s?)*+(?P<name>{_CAPITALISED})$")
_INITIAL_BEFORE = regex.compile(r"(?r)\b\p{Lu}\.\s$")
_WORD_NEXT = regex.compile(r"\s(?!and\b|that\b|to\b|who\b|with\b)\p{Ll}")
_NAME_WORD = regex.compile(r"\S+")
_INITIALS = regex.compile(r"(?P<first>\p{Lu})\p{Ll}?\p{Lu}?(?P<last>\p{Lu}\p{Ll}{0,2})")  # "AA", "AJA", "AAs"
_INITIAL_AND_SURNAME = regex.compile(r"(?:\p{Lu}\.\s?)+\p{Lu}\p{Ll}[\p{L}'’-]+")
_BETWEEN_MOVERS = regex.compile(r"[,/&]|\band\b|\s[-–—]\s")

# The words between a cue and its person.
_ADVERB = r"(?:\w{2,20}ly(?<!\b(?-i:\p{Lu})\w*)|then|also|further|had|has|therefore|thereafter|thereupon|first|now)"
# The words between a cue and its person: "moved formally by Cllr Ash", "motion of Cllr Ash",
# "motion in the name of Cllr Ash" and, with a lost space, "moved byCllr Ash". Not "mover of the plan".
_BY = regex.compile(
    rf"""[\s:,]*+ (?:{_ADVERB}\s|(?:was\s)?made\s|standing\s|for\s(?:adoption|approval)\s)?
    (?:by|from|gan|(?<=(?:motion|amendment|proposal|proposition|nomination)\s)of|in\sthe\snames?\sof)
    (?:\b|(?=(?-i:\p{{Lu}}))) [\s:,.–(-]*+ (?:y\s)?""",
    regex.IX,
)
_LATER_BY = regex.compile(r"(?<!\b(?:be|been|being)\s\w{2,20})\sby\s", regex.IX)
_AFTER_LABEL = regex.compile(r"[\s:.–—(-]*+(?:(?:was|y)\s)?", regex.IX)
_ENDS_ENTRY = regex.compile(
    r"\s?(?:$|[^\p{L}\s'’]|(?-i:\p{Lu})|(?:and|ac|that|with|all|sec\w*|carried|agreed)\b)", regex.IX
)
_BEFORE_CUE = regex.compile(rf"(?r)(?:\s(?:{_ADVERB}|in|was\sthe|as))*\s?$", regex.IX)
_LINK_TO_SUBJECT = regex.compile(r"(?r)(?:[,)&]|\b(?:and|but|s?he|who|was))$", regex.IX)
_OTHER_SUBJECT = regex.compile(  # "... and the Clerk replied and"
    r"(?:;|\b(?:and|but))\s(?:the\s\p{Lu}\w{1,20}|it|they|[Mm]embers)\s(?:\w{2,20}ed|was|were|had|said)\b"
)
_APPOSITION = regex.compile(  # a post may have commas: ", Member for Parks, Piers and Tolls,"
    r"\)|\s?\([^()]{2,80}\),?|,(?:[^,.;]|,(?=\s\p{Lu})){2,120}(?:,|\swho)|,(?:\swho)?"
)
_BEFORE_OBJECT = regex.compile(r"(?r)\b(?:by|of|to|from|with|for|as|\p{Ll}{2,20}ed)\s$")
_POSSESSIVE = regex.compile(r"(?r)['’]s?\s(?:\w{1,12}\s)?$")
_AFTER_QUESTION = regex.compile(r"(?:(?:\s[\w'’]{1,20}){1,4},?|,)\s(?=(?-i:\p{Lu})|the\s(?-i:\p{Lu}))", regex.IX)
_AND = regex.compile(r"\s?[,&/]\s?(?:and\s)?|\sand\s")
_AND_AT_END = regex.compile(r"(?r)(?:\s?[&/]\s?|\sand\s)$")
_AND_NEXT = regex.compile(rf"(?:,?\sand|\s?[,&/])\s?(?:{_ADVERB}\s)?", regex.IX)
_BOTH_BEFORE = regex.compile(rf"(?r)(?:\s(?:was|were|{_ADVERB}))*\s$", regex.IX)
_NO_WORDS = regex.compile(
    rf"(?:[\W\d]|\b(?:and|ac|it|this|which|who|was|were|with|an?|{_ADVERB})\b|\([^()]{{0,80}}\))*+", regex.IX
)
_ONLY_MEMBERS = regex.compile(r"motioned|moved\sthat\b|made\s(?:a|the)\smotion\b")  # do these, so any name is one's
_INSIDE_WORDING = regex.compile(r"(?r)\b(?!and\b|then\b|but\b)\p{Ll}{2,30},?\s$")  # "that the plan proposed by"


class Act(NamedTuple):
    """A cue and the person who did what it says.

    Attributes:
        cue: The cue; None if only the seconder after a name shows that it is the mover's.
        person: The person; None if nobody is named.
        start, end: The offsets of the two together.
        certain: Whether it stands without a partner. A doubtful name or position needs the other one of the pair.
    """

    cue: MoveCue | None
    person: PersonText | None
    start: int
    end: int
    certain: bool = False


class Movers(NamedTuple):
    """The moving and the seconding of one motion. One of them may be missing."""

    mover: Act | None
    seconder: Act | None


def find_movers(text: str, attending: Sequence[PersonText]) -> list[Movers]:
    """Return who moved and who seconded each motion of a paragraph, in printed order."""
    return _Paragraph(text, attending).movers()


def subject_at(text: str, start: int, attending: Sequence[PersonText]) -> PersonText | None:
    """Return the person who is the subject of the verb at an offset, if they have a title or attend."""
    return _Paragraph(text, attending).subject_at(start)


def person_at(text: str, start: int, attending: Sequence[PersonText]) -> PersonText | None:
    """Return the person whose name or office starts at an offset, if they have a title or attend."""
    name = _Paragraph(text, attending).name_from(start)
    return name.person if name is not None and name.certain else None


def parse_movers_heading(text: str, attending: Sequence[PersonText]) -> tuple[PersonText, PersonText] | None:
    """Read a heading that is only a mover and a seconder: "S. Ash, J. Elm:". One of the names may be misprinted."""
    if len(text) > 2 * NAME_WINDOW:
        return None
    parts = [part.strip() for part in _BETWEEN_MOVERS.split(text.strip(" :;.")) if part.strip()]
    if len(parts) != 2:
        return None
    unknown = [part for part in parts if not _is_only_name(part, attending)]
    if len(unknown) > 1 or not all(map(_INITIAL_AND_SURNAME.fullmatch, unknown)):
        return None
    return PersonText(name=parts[0], raw=parts[0]), PersonText(name=parts[1], raw=parts[1])


def _is_only_name(text: str, attending: Sequence[PersonText]) -> bool:
    """Return whether a text has nothing but an attendee's names and initials, unlike "Tribute to Cllr Ash"."""
    words = {word for word in folded_words(text) if len(word) > 1 and word.isalpha()}
    return is_known(text, attending) and any(words.issubset(folded_words(person.name)) for person in attending)


@dataclass(frozen=True, slots=True)
class _Name:
    """A person who is `certain` if they have a title or attend, and `whole` unless other capitalised words follow."""

    person: PersonText
    certain: bool
    whole: bool = True


class _Paragraph:
    """The people and the cues of one paragraph. Each name is given to at most one cue, from left to right."""

    def __init__(self, text: str, attending: Sequence[PersonText]) -> None:
        self._printed = text
        self._attending = attending
        self._text = _CAPITALISED_KEYWORD.sub(lambda match: match.group().lower(), text)
        titled = [_without_next_word(_without_full_stop(person), attending) for person in find_people(self._text)]
        self._people = [_with_office(text, person) for person in find_known(text, attending, titled)]
        self._sentence_starts = [start for start, _ in sentences(text)]
        self._acts: list[Act] = []
        self._taken: set[int] = set()  # the offsets of the characters of their names

    def movers(self) -> list[Movers]:
        cues = list(find_move_cues(self._printed))
        while cues:
            cue = cues.pop(0)
            following = cues[0] if cues else None
            both = self._both(cue, following)
            if both is not None and cue.form != "pair":
                del cues[0]
            for act in both or [self._act(cue, following)]:
                self._acts.append(act)
                if act.person:
                    self._taken.update(range(act.person.start, act.person.end))
        return [pair for pair in self._pairs() if _is_enough(pair)]

    def subject_at(self, start: int) -> PersonText | None:
        verb = MoveCue(start, start, "", seconds=False, form="verb", passive=False)
        name = self._subject(verb, adjacent=True) or self._subject(verb, adjacent=False)
        return name.person if name is not None and name.certain else None

    # Who did it

    def _act(self, cue: MoveCue, following: MoveCue | None) -> Act:
        name, certain = self._agent(cue, following)
        if name is None:
            return Act(cue, None, cue.start, cue.end)
        person = name.person
        is_unambiguous = (cue.seconds and cue.form == "verb") or _ONLY_MEMBERS.match(self._text, cue.start) is not None
        is_person = name.certain or (name.whole and is_unambiguous)
        certain = certain and is_person and not (cue.seconds and cue.form == "synonym")
        return Act(cue, person, min(cue.start, person.start), max(cue.end, person.end), certain)

    def _agent(self, cue: MoveCue, following: MoveCue | None) -> tuple[_Name | None, bool]:
        """Return the person of a cue, and whether the position is beyond doubt."""
        text = self._text
        if (by := _BY.match(text, cue.end)) is not None:
            return self.name_from(by.end()), True
        if text.endswith("(", 0, cue.start) and text.startswith(")", cue.end):  # "Cllr Ash (proposer)"
            return self._name_until(len(text[: cue.start - 1].rstrip())), cue.form == "label" or cue.seconds
        if cue.form == "noun":
            owner = _POSSESSIVE.match(text, 0, cue.start)
            return self._name_until(owner.start()) if owner else None, True
        if cue.form == "participle" and (name := self._subject(cue, adjacent=True)) is not None:
            return name, True
        if cue.form == "participle" and (question := _AFTER_QUESTION.match(text, cue.end)) is not None:
            return self._subject(cue, adjacent=False) or self.name_from(question.end()), True
        after = self._labelled(cue)
        if cue.passive and cue.form != "offer":
            return (after, True) if after else (self._later_agent(cue, following), False)
        if after is not None and self._is_label(cue, following):
            return after, True
        if (name := self._subject(cue, adjacent=True) or self._subject(cue, adjacent=False) or after) is not None:
            return name, True
        return self._later_agent(cue, following), False

    def _labelled(self, cue: MoveCue) -> _Name | None:
        """Return the name after a cue, unless it is the subject of the next verb: "proposed Cllr Ash be chair"."""
        gap = _AFTER_LABEL.match(self._text, cue.end)
        if gap is None or ("." in gap.group() and cue.form == "verb" and self._printed[cue.start].islower()):
            return None
        name = self.name_from(gap.end())
        if name is None or self._text.startswith(("'", "’"), name.person.end):
            return None
        is_own = cue.word.startswith("cyn") or ":" in gap.group()  # in Welsh the verb comes first
        return name if cue.seconds or is_own or _ENDS_ENTRY.match(self._text, name.person.end) else None

    def _is_label(self, cue: MoveCue, following: MoveCue | None) -> bool:
        """Return whether a cue labels the name after it, whatever is before it: "Cllr Ash Seconded: Cllr Elm"."""
        if self._printed[cue.start : cue.end].istitle() or self._text.startswith((":", " :"), cue.end):
            return True
        before = self._subject(cue, adjacent=True)
        if before is None:  # the other cue has the same style: "proposed Cllr Ash, seconded Cllr Elm"
            return cue.seconds or (following is not None and following.seconds and bool(self._labelled(following)))
        return cue.seconds and _BEFORE_OBJECT.match(self._text, 0, before.person.start) is not None

    def _later_agent(self, cue: MoveCue, following: MoveCue | None) -> _Name | None:
        """Return the name after a later "by" that ends the clause: "proposed as a true record by Cllr Ash"."""
        limit = min(self._sentence_end(cue.start), following.start if following else len(self._text))
        names = [self.name_from(by.end()) for by in _LATER_BY.finditer(self._text, cue.end, limit)]
        ending = [name for name in names if name is not None and _ENDS_ENTRY.match(self._text, name.person.end)]
        return max(ending, key=lambda name: (name.certain, name.person.start), default=None)

    def _subject(self, cue: MoveCue, *, adjacent: bool) -> _Name | None:
        """Return the name directly before a cue, or else the subject of its clause."""
        first = self._sentence_start(cue.start)
        lead = _BEFORE_CUE.match(self._text, first, cue.start)
        end = lead.start() if lead else cue.start
        if adjacent:
            return self._name_until(end)
        earlier = self._acts[-1] if self._acts and self._acts[-1].end > first else None  # in the same sentence
        if earlier is not None and self._is_inserted_seconder(earlier, cue, end):
            end = len(self._text[: earlier.start].rstrip())
            name = self._name_until(len(self._text[:end].rstrip(" ,(")))
            if name is not None and self._is_subject(name):
                return name
        elif cue.form != "offer" and not _LINK_TO_SUBJECT.match(self._text, first, end):
            return None  # "Cllr Ash said that the club proposed", unlike "Cllr Ash spoke and proposed"
        name = self._distant_subject(first, end)
        if name is not None and cue.seconds and earlier is not None:
            # After a mover, only a description may part a seconder from the verb: "Cllr Elm, the Leader, seconded".
            return name if _APPOSITION.fullmatch(self._text[name.person.end : end]) else None
        return name

    def _is_inserted_seconder(self, act: Act, cue: MoveCue, cue_start: int) -> bool:
        """Return whether an act is between a mover and the verb: "Cllr Ash, seconded by Cllr Elm, moved"."""
        if act.cue is None or not act.cue.seconds or cue.seconds:
            return False
        return _NO_WORDS.fullmatch(self._text, act.end, cue_start) is not None

    def _distant_subject(self, first: int, end: int) -> _Name | None:
        """Return the last subject in a part of a sentence, unless it is too far back or another has taken over."""
        people = [person for person in self._people if first <= person.start < end and self._is_free(person)]
        names = (_Name(person, True) for person in reversed(people))
        name = next(filter(self._is_subject, names), None) or self._sentence_subject(first, end)
        if name is None:
            return None
        gap = self._text[name.person.end : end]
        return None if len(gap) > MAX_CHARS_FROM_SUBJECT or _OTHER_SUBJECT.search(gap) else name

    def _sentence_subject(self, first: int, end: int) -> _Name | None:
        """Return the attendee or the office that a sentence starts with, or whom its "He" or "She" stands for."""
        if self._text.startswith(_PRONOUNS, first) and first:
            start = self._sentence_start(first - 1)
            while start and self._text.startswith(_PRONOUNS, start) and first - start < MAX_CHARS_FROM_SUBJECT:
                start = self._sentence_start(start - 1)
            named = [person for person in self._people if start <= person.start < first]
            return _Name(named[0], True) if len(named) == 1 and named[0].start == start else None
        name = self.name_from(first)
        return name if name is not None and name.certain and name.person.end < end else None

    def _is_subject(self, name: _Name) -> bool:
        return _BEFORE_OBJECT.match(self._text, 0, name.person.start) is None

    def _both(self, cue: MoveCue, following: MoveCue | None) -> tuple[Act, Act] | None:
        """Read two cues that share two names: "moved and seconded by Cllrs Ash and Elm", "Motion (Ash/Elm)"."""
        if cue.form == "pair":
            last = cue
        elif following is not None and self._are_joined(cue, following):
            last = following
        else:
            return None
        mover, seconder = self._two_names_after(last)
        if mover is None:
            mover, seconder = self._two_names_before(cue)
        if mover is None or seconder is None or (last is cue and not (mover.certain or seconder.certain)):
            return None
        start = min(cue.start, mover.person.start)
        end = max(last.end, seconder.person.end)
        moving = Act(cue, mover.person, start, end, certain=True)
        return moving, Act(last._replace(seconds=True), seconder.person, start, end, certain=True)

    def _are_joined(self, cue: MoveCue, following: MoveCue) -> bool:
        """Return whether two cues are one phrase: "moved and seconded"."""
        if cue.seconds or not following.seconds:
            return False
        return _AND_NEXT.fullmatch(self._text, cue.end, following.start) is not None

    def _two_names_after(self, cue: MoveCue) -> tuple[_Name | None, _Name | None]:
        """Return the names in "... seconded by Cllrs Ash and Elm"."""
        text = self._text
        gap = _BY.match(text, cue.end) or _AFTER_LABEL.match(text, cue.end)
        first = self.name_from(gap.end()) if gap is not None and "." not in gap.group() else None
        link = _AND.match(text, first.person.end) if first is not None else None
        second = self.name_from(link.end()) if link is not None else None
        if second is not None and not (_ENDS_ENTRY.match(text, second.person.end) or "respectively" in text):
            return first, None
        return first, second

    def _two_names_before(self, cue: MoveCue) -> tuple[_Name | None, _Name | None]:
        """Return the names in "Cllrs Ash and Elm moved ..."."""
        text = self._text
        lead = _BOTH_BEFORE.match(text, 0, cue.start)
        second = self._name_until(lead.start()) if lead is not None else None
        link = _AND_AT_END.match(text, 0, second.person.start) if second is not None else None
        first = self._name_until(link.start()) if link is not None else None
        if cue.passive and first is not None and not text.endswith(" of ", 0, first.person.start):
            return None, None  # they are the nominees
        return first, second

    # Names

    def name_from(self, start: int) -> _Name | None:
        """Return the free name that starts at an offset."""
        person = next((candidate for candidate in self._people if candidate.start <= start < candidate.end), None)
        if person is None and (post := _POST.match(self._text, start)) and (holder := self._holder(post)):
            person = next(
                (candidate for candidate in self._people if start < candidate.start <= post.end() + len(", ")), holder
            )
        if person is None and (office := _OFFICE.match(self._text, start)) is not None:
            titled = (
                candidate for candidate in self._people if office.end() < candidate.start <= office.end() + len(", ")
            )
            person = next(titled, None) or holder_of(office, self._attending)
        if person is not None:
            return _Name(person, True) if self._is_free(person) else None
        match = _NAME_AT_START.match(self._text, start)
        return self._untitled(match, from_start=True) if match is not None else None

    def _name_until(self, end: int) -> _Name | None:
        """Return the free name that ends at an offset."""
        person = next((candidate for candidate in self._people if candidate.start < end <= candidate.end), None)
        start = max(0, end - NAME_WINDOW)
        if person is None and (post := _POST_AT_END.search(self._text, max(0, end - OFFICE_WINDOW), end)) is not None:
            named = (  # "Cllr Ash, the Leader"
                candidate
                for candidate in self._people
                if candidate.end + len(", ") == post.start() and self._text[candidate.end] == ","
            )
            subjects = (candidate for candidate in named if self._is_subject(_Name(candidate, True)))
            person = next(filter(self._is_free, subjects), None) or self._holder(post)
        if person is None and (office := _OFFICE_AT_END.search(self._text, start, end)) is not None:
            person = holder_of(office, self._attending)
        if person is not None:
            return _Name(person, True) if self._is_free(person) else None
        match = _NAME_AT_END.search(self._text, start, end)
        return self._untitled(match, from_start=False) if match is not None else None

    def _holder(self, post: regex.Match[str]) -> PersonText | None:
        """Return the attendee who has a post, or else the post as a name. A plain office is left to `holder_of`."""
        printed = post.group()
        if not (post["remit"] or printed.endswith(("Member", "Holder"))):
            return None
        title = printed.lower().removeprefix("the ")
        holders = [attendee for attendee in self._attending if (attendee.position or "").lower() == title]
        if not holders and (office := _OFFICE.match(printed)) is not None:  # "the Chair of the Council"
            holders = [person for person in [holder_of(office, self._attending)] if person.name != office.group()]
        holder = holders[0] if len(holders) == 1 else PersonText(name=printed)
        return replace(holder, raw=printed, start=post.start(), end=post.end(), role=None, position=None)

    def _untitled(self, match: regex.Match[str], *, from_start: bool) -> _Name | None:
        """Return the name among capitalised words, without the posts and common words around it."""
        if from_start and (titled := self._titled_after_post(match)) is not None:
            return _Name(titled, True) if self._is_free(titled) else None
        words = self._name_words(match, from_start=from_start)
        if not words:
            return None
        start = min(word.start() for word in words)
        end = max(word.end() for word in words)
        name = self._text[start:end].removesuffix("'s").removesuffix("’s")
        person = PersonText(name=name, raw=name, start=start, end=start + len(name))
        if len(name.rstrip(".")) < 2 or not self._is_free(person):
            return None
        follows_title = match.start() < match.start("name") == start
        if follows_title or any(same_person(name, attendee) for attendee in self._attending):
            return _Name(person, True)
        if (known := _called(name, self._attending)) is not None:
            person = replace(known, role=None, position=None, notes=(), raw=name, start=start, end=person.end)
            return _Name(person, True)
        return _Name(person, False, whole=end == match.end() and not (from_start and _WORD_NEXT.match(self._text, end)))

    def _titled_after_post(self, match: regex.Match[str]) -> PersonText | None:
        """Return the person in "Deputy Mayor Cllr Ash"."""
        titled = next((person for person in self._people if match.start() <= person.start < match.end()), None)
        if titled is None or any(map(self._is_name_word, self._text[match.start() : titled.start].split())):
            return None
        return titled

    def _name_words(self, match: regex.Match[str], *, from_start: bool) -> list[regex.Match[str]]:
        """Return the first or the last run of words that can be a name.

        A surname may be a post or a common word, after a title or an initial: "Councillor Mayor", "A. Close".
        """
        words = list(_NAME_WORD.finditer(self._text, *match.span("name")))
        has_title = match.start("name") > match.start()
        if (has_title and len(words) == 1) or any(match["name"] == attendee.name for attendee in self._attending):
            return words
        kept: list[regex.Match[str]] = []
        for word in words if from_start else reversed(words):
            follows_initial = _INITIAL_BEFORE.match(self._text, match.start(), word.start()) is not None
            if follows_initial or self._is_name_word(word.group()):
                kept.append(word)
            elif kept or not from_start:
                break
        return kept

    def _is_name_word(self, word: str) -> bool:
        folded = fold(word).removeprefix("vice-")
        may_be_initials = word.isupper() and len(word) <= 2 and folded != "pc"
        if may_be_initials or not (folded in NON_NAME_WORDS or folded in _NO_NAMES):
            return True
        return any(folded == fold(attendee.name.split()[-1]) for attendee in self._attending if " " in attendee.name)

    def _is_free(self, person: PersonText) -> bool:
        return self._taken.isdisjoint(range(person.start, person.end))

    def _sentence_start(self, offset: int) -> int:
        return self._sentence_starts[bisect_right(self._sentence_starts, offset) - 1]

    def _sentence_end(self, offset: int) -> int:
        at = bisect_right(self._sentence_starts, offset)
        return self._sentence_starts[at] if at < len(self._sentence_starts) else len(self._text)

    # Pairs

    def _pairs(self) -> list[Movers]:
        """Give each seconder to the mover before it or, in the same sentence, after it."""
        pairs: list[Movers] = []
        for act in self._acts:
            joined = self._joined(pairs[-1], act) if pairs else None
            if joined is not None:
                pairs[-1] = joined
            elif act.cue is not None and act.cue.seconds:
                pairs.append(Movers(None, act))
            else:
                pairs.append(Movers(act, None))
        return self._with_missing_movers(pairs)

    def _joined(self, pair: Movers, act: Act) -> Movers | None:
        """Return a pair with the next act, or None if that belongs to another motion."""
        assert act.cue is not None
        mover, seconder = pair
        if act.cue.seconds:
            if mover is not None and seconder is None and self._seconds(act, mover):
                return Movers(mover, act)
            return None
        sentence_start = self._sentence_start(act.cue.start)
        if not any(earlier and sentence_start < earlier.end for earlier in pair):
            return None
        if mover is None and seconder is not None and seconder.person and act.person:
            return Movers(act, seconder)  # "Seconded by Cllr Elm, Cllr Ash moved"
        if mover is not None and mover.person and (act.person is None or self._is_attribute(act)):
            return pair  # the cue is in the wording: "Cllr Ash moved that the plan proposed by Cllr Oak ..."
        return None

    def _with_missing_movers(self, pairs: Sequence[Movers]) -> list[Movers]:
        """Complete each pair from the text between its neighbours."""
        named = [[act for act in pair if act is not None and act.person] for pair in pairs]
        ends = accumulate((max((act.end for act in acts), default=0) for acts in named), max, initial=0)
        starts = [min(act.start for act in pair if act is not None) for pair in pairs[1:]]
        return list(map(self._with_mover, pairs, ends, [*starts, len(self._text)], strict=False))

    def _seconds(self, act: Act, mover: Act) -> bool:
        """Return whether a seconder is near enough to a mover. A short form or a synonym must be next to it."""
        assert act.cue is not None
        if act.cue.form == "synonym":
            is_entry = act.cue.word != "supported" and self._text[: act.start].rstrip().endswith((",", ";", "."))
            return act.person is not None and (is_entry or bool(_NO_WORDS.fullmatch(self._text, mover.end, act.start)))
        if act.start < self._sentence_end(mover.end - 1) or _NO_WORDS.fullmatch(self._text, mover.end, act.start):
            return True
        is_next = act.start < self._sentence_end(self._sentence_end(mover.end - 1))
        return (mover.certain or is_next) and not (mover.person and self._is_attribute(mover))

    def _is_attribute(self, act: Act) -> bool:
        """Return whether a cue only describes the noun before it: "the plan proposed by Cllr Ash"."""
        if act.cue is None or act.cue.passive or act.start < act.cue.start or not self._printed[act.start].islower():
            return False
        return _INSIDE_WORDING.match(self._text, 0, act.start) is not None

    def _with_mover(self, pair: Movers, free_from: int, free_until: int) -> Movers:
        """Look between the neighbouring pairs for a missing mover: "Approved by Cllr Ash", "Cllr Ash, seconded by"."""
        mover, seconder = pair
        if (mover and mover.person) or not (seconder and seconder.person and seconder.cue):
            return pair
        before = self._text[: seconder.start].rstrip()
        first = max(self._sentence_start(max(0, len(before) - 1)), free_from)
        cues = stand_ins(self._printed, first, min(self._sentence_end(seconder.start), free_until))
        for cue in sorted(cues, key=lambda cue: (cue.start > seconder.start, abs(cue.start - seconder.start))):
            is_weak = cue.start > seconder.start or seconder.cue.form in ("synonym", "participle")
            if (cue.form != "synonym" or not is_weak) and (act := self._act(cue, seconder.cue)).person:
                return Movers(act._replace(certain=False), seconder)
        name = self._name_until(len(before.rstrip(" ,("))) if mover is None and before.endswith((",", "(")) else None
        is_aside = seconder.cue.form == "verb" and not seconder.cue.passive
        if name is not None and name.certain and is_aside and self._is_subject(name):
            return Movers(Act(None, name.person, name.person.start, name.person.end), seconder)
        return pair


def _is_enough(pair: Movers) -> bool:
    """Return whether the acts of a pair make a motion: both are there, or one is beyond doubt."""
    mover, seconder = pair
    if mover is None or seconder is None:
        return any(act is not None and act.certain for act in pair)
    if mover.person is not None and seconder.person is not None:
        return True
    return mover.certain or seconder.certain or (mover.person is None and seconder.person is None)


def _called(name: str, attending: Sequence[PersonText]) -> PersonText | None:
    """Return the one attendee who has a first name, or initials with more or other letters than usual."""
    initials = _INITIALS.fullmatch(name)
    found = []
    for person in attending:
        words = folded_words(person.name.removeprefix(person.honorific or ""))
        if len(words) < 2:
            continue
        if initials is None:
            fits = words[0] == fold(name)
        else:
            fits = words[0][0] == fold(initials["first"]) and words[-1].startswith(fold(initials["last"]))
        if fits:
            found.append(person)
    return found[0] if len({person.name for person in found}) == 1 else None


def _with_office(text: str, person: PersonText) -> PersonText:
    """Widen the span of a person over the office before the name: "the Mayor (Councillor Ash)"."""
    if not text[: person.start].rstrip().endswith(("(", ",")):
        return person
    office = _OFFICE_BEFORE_NAME.search(text, max(0, person.start - OFFICE_WINDOW), person.start)
    if office is None:
        return person
    if office.group().endswith("("):
        closed = text[person.end : person.end + 1] == ")"
        return replace(person, start=office.start(), end=person.end + 1) if closed else person
    return replace(person, start=office.start()) if text[: office.start()].endswith("by ") else person


def _without_next_word(person: PersonText, attending: Sequence[PersonText]) -> PersonText:
    """Drop an abbreviation or a post after the surname of an attendee: "Cllr Ash AIF", "Cllr Ash Clerk to write"."""
    name, _, word = person.name.rpartition(" ")
    may_be_surname = not ((word.isupper() and not name.isupper()) or word.lower() in JOB_WORDS)
    if may_be_surname or not person.raw.endswith(word) or any(same_person(person, attendee) for attendee in attending):
        return person
    if not any(same_person(name, attendee) for attendee in attending):
        return person
    raw = person.raw.removesuffix(word).rstrip()
    return replace(person, name=name, raw=raw, end=person.start + len(raw))


def _without_full_stop(person: PersonText) -> PersonText:
    """Drop the full stop from a surname that ends a sentence."""
    raw = person.raw.rstrip(".")
    if person.raw.endswith(".") and len(raw.split()[-1]) > 2:
        return replace(person, name=person.name.rstrip("."), raw=raw, end=person.start + len(raw))
    return replace(person, end=person.start + len(person.raw))
