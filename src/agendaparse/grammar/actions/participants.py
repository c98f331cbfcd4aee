"""Who can be given a task in a sentence: an officer of the body, a named councillor, or somebody in the attendance."""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.actions.own_posts import OPENING_WORD, is_own_post
from agendaparse.grammar.actions.owners import OWN_POST, is_organisation, split_owners
from agendaparse.grammar.meetings.nouns import SERVICE_WORDS
from agendaparse.grammar.names.job_titles import name_after_title
from agendaparse.grammar.names.parse import PersonText
from agendaparse.grammar.names.posts import has_job_word, is_name
from agendaparse.grammar.names.titles import ANY_CLLR, CHAIR, CIVIC_HEAD, CLLRS, RANK, VICE
from agendaparse.grammar.names.words import HONORIFICS, PARTICLES, POST_KINDS, STAFF_POSTS
from agendaparse.grammar.sentences import without_brackets

MAX_SURNAME_LETTERS = 3  # in initials: "AAs", "BMcE"

_NAME_WORD = regex.compile(r"\p{L}[\p{L}'’]*+")
_POST = regex.compile(
    rf"""{OWN_POST}
    | (?:the\s)? (?:{RANK}\s|{VICE})?
      (?: (?:committee\s)?clerk (?:\sto\sthe\scouncil)? | officers | secretariat | (?:town\s|lord\s)?{CIVIC_HEAD}
        | {CHAIR}\sof\sthe\s(?:council|committee) | minutes?\ssecretary
        | chief\sexecutive | (?: monitoring | proper | responsible\sfinanc(?:e|ial) ) \s officer )""",
    regex.IX,
)
_MEMBER_TITLE = regex.compile(
    rf"""(?: (?:the\s)? (?:parish|town|community|ward|district|borough|city|county) \s )?
    (?: (?P<plural>{CLLRS}) | {ANY_CLLR} ) (?:\.\s?|\s)""",
    regex.IX,
)
_NAME = regex.compile(  # "Ash", "Mrs. A.B. de Vere-Ash"
    rf"(?: (?!The\b|BE\b|{ANY_CLLR}\b) (?: \p{{Lu}}[\p{{L}}.'’-]*+ | {regex.any_of(PARTICLES)} ) (?:\s|$) ){{1,4}}",
    regex.VERBOSE,
)
_OPENING_WORD = regex.compile(OPENING_WORD, regex.VERBOSE)
_BESIDE_NAME = regex.compile(rf",\s|\s\(|\s(?={ANY_CLLR}\b)")
_POST_BEFORE_NAME = regex.compile(rf"(?i:{OWN_POST})\s(?=\p{{Lu}})", regex.VERBOSE)  # "The Chair Cllr Ash"


@dataclass(frozen=True)
class Participants:
    """The people of one meeting. What anybody else is to do is news, and not a task.

    Attributes:
        attending: Everybody in the attendance lists.
        has_departments: Whether an unlisted job title is that of the body's own officer. In a parish's minutes, "the
            Highways Manager" works for another council.
        officers: Those who are listed as officers. What is printed beside their names is a post, whatever its words.
    """

    attending: Sequence[PersonText]
    has_departments: bool
    officers: Sequence[PersonText] = ()

    def are_named_by(self, text: str) -> bool:
        """Whether a text only names participants: "The Clerk", "Cllrs Ash and Elm", "AA/BE"."""
        if self._is_post(text):  # a post may have "and" in it
            return True
        if self._is_holder_and_post(text):
            return True
        if self.has_departments and is_own_post(without_brackets(text)):
            return False  # the brackets name another employer
        first, _, last = text.rpartition(" and ")
        if self._is_post(first) and self.are_named_by(last):
            return True  # "The Head of Parks and Piers | and Cllr Ash"
        names = split_owners(text)
        if len(names) > 1 and text.endswith(f", {names[-1]}") and names[-1].startswith("the "):
            return False  # a list ends with "and", so this is "In reply to | the Leader, the Engineer"
        shares_title = False
        for printed in names:
            post = _POST_BEFORE_NAME.match(printed)
            name = printed[post.end() :] if post else printed
            if title := _MEMBER_TITLE.match(name):
                shares_title = title["plural"] is not None
                if not _is_name(name[title.end() :]):
                    return False
            elif not (self._is_post(name) or self._attends(name) or (shares_title and _is_name(name))):
                return False
        return bool(names)

    def _is_post(self, text: str) -> bool:
        post = without_brackets(text)
        if _POST.fullmatch(post) or post.lower().removeprefix("the ") in self._posts:
            return True
        return self.has_departments and is_own_post(text)

    def _is_holder_and_post(self, text: str) -> bool:
        """Whether a text is one person and their post, in either order. The post may have commas and "and" in it."""
        for gap in _BESIDE_NAME.finditer(text):
            parts = (text[: gap.start()], text[gap.end() :].removesuffix(")") if "(" in gap[0] else text[gap.end() :])
            for name, post in (parts, parts[::-1]):
                if self._can_hold_post(name) and self._is_post(post):
                    return True
        name, _, service = text.partition(", ")
        if service and SERVICE_WORDS.intersection(service.lower().split()[-1:]) and self._attends(name):
            return True  # "Jo Fir, Legal Services"
        name_start = name_after_title(text) if self.has_departments and "(" not in text else 0
        return name_start > 0 and self._is_post(text[:name_start].strip())  # "The Borough Engineer Di Yew"

    def _can_hold_post(self, name: str) -> bool:
        if title := _MEMBER_TITLE.match(name):
            return _is_name(name[title.end() :])
        if self._attends(name):
            return True
        return self.has_departments and _is_name(name) and is_name(name) and not _OPENING_WORD.match(name)

    def _attends(self, text: str) -> bool:
        """Whether words name an attendee. A bare surname may be a thing: "Hall to reopen in May"."""
        if text.replace(".", "") in self._initials:
            return True
        words = _name_words(text)
        if not words or not _NAME.fullmatch(text):
            return False
        if " " not in text:
            return text in self._first_names
        namesakes = (name for name in self._names if name[-1] == words[-1])
        return any(len(words) == 1 or len(name) == 1 or name[0][0] == words[0][0] for name in namesakes)

    @cached_property
    def _posts(self) -> set[str]:
        """The attendees' posts. The same field may hold an organisation, which is no participant."""
        posts = {person.position.lower() for person in self.attending if person.position}
        known = {post for post in posts if has_job_word(post) or POST_KINDS.get(post) == "paid"}
        beside_officers = (text for person in self.officers for text in (person.position or "", *person.notes))
        return known.union(text.lower() for text in beside_officers if text.istitle() and not is_organisation(text))

    @cached_property
    def _names(self) -> list[list[str]]:
        return [words for person in self.attending if (words := _name_words(person.name))]

    @cached_property
    def _first_names(self) -> set[str]:
        """Somebody who is listed by one word and no title is known by a first name too."""
        untitled = {person.name for person in self.attending if person.office is None}
        return untitled | {first.title() for first, *rest in self._names if rest and len(first) > 1}

    @cached_property
    def _initials(self) -> set[str]:
        """Those printed beside a name, and those of each name with and without its middle: "ABE", "AE"."""
        found = set()
        for person in self.attending:
            words = [word for word in _NAME_WORD.findall(person.name) if word.lower() not in HONORIFICS]
            if len(words) > 1:
                first, last = words[0], words[-1]
                found.add("".join(word[0] for word in words))
                found.add("".join(filter(str.isupper, "".join(words))))
                found.update(first[0] + last[:length] for length in range(1, MAX_SURNAME_LETTERS + 1))
                found.update(note for note in person.notes if note.isupper() and note.endswith(last[0]))
        return found


def _name_words(name: str) -> list[str]:
    return [word for word in _NAME_WORD.findall(name.lower()) if word not in HONORIFICS]


def _is_name(text: str) -> bool:
    """Whether the words after "Cllr" are a name, and do not run on into a post: "Ash Officers"."""
    later_words = (word.removesuffix("s") for word in _name_words(text)[1:])
    return _NAME.fullmatch(text) is not None and STAFF_POSTS.isdisjoint(later_words)
