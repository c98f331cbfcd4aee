"""Profiles: the names and wording of one council's papers, as a user writes them in TOML.

This module validates a profile. `grammar.vocabulary` makes its words known to the parser.
"""

import os
import re
import tomllib
import unicodedata
from collections.abc import Iterable, Iterator, Mapping, Sequence
from difflib import get_close_matches
from functools import lru_cache
from hashlib import sha256
from pathlib import Path
from typing import Annotated, Any, NamedTuple, Self, cast

from pydantic import AfterValidator, BaseModel, ConfigDict, Field, ValidationError, model_validator

from agendaparse.errors import SourceError, UsageError
from agendaparse.grammar.listed import MAX_HEADING_CHARS
from agendaparse.grammar.names.words import MEMBER_TITLE_WORDS
from agendaparse.grammar.numbers.examples import example_title
from agendaparse.grammar.text import normalise
from agendaparse.grammar.vocabulary import ListName, PaperKind, Vocabulary, word_or_symbol
from agendaparse.models.common import FrozenMap
from agendaparse.models.displayed import Displayed
from agendaparse.runtime.arguments import checks_types
from agendaparse.utils.encoding import as_saved
from agendaparse.utils.paths import expand_home

MAX_FILE_BYTES = 256 * 1024
MAX_WORD_CHARS = 60
MAX_NAME_CHARS = 150
MAX_WORDS = 100  # in one list
MAX_NAMES = 500  # members, or committees
MAX_EXAMPLES = 10
MAX_PROBLEMS_SHOWN = 10

_REGEX_SYNTAX = ("\\", "|", ".*", ".+", "(?", "^")


def _literal(text: str) -> str:
    text = " ".join(normalise(text).split())
    if not any(map(str.isalnum, text)):
        raise ValueError("must have a letter or a digit")
    if any(syntax in text for syntax in _REGEX_SYNTAX):
        raise ValueError(f"{text!r} looks like a regular expression; write each wording out as it is printed")
    return text


def _word(text: str) -> str:
    return _literal(text).strip(" :;.?–—-")


def _word_or_symbol(text: str) -> str:
    return text.strip() if len(text.strip()) == 1 else _word(text)


def _untitled(text: str) -> str:
    if text.split()[0].rstrip(".").lower() in MEMBER_TITLE_WORDS:
        raise ValueError(f"write {text!r} without its title")
    return text


def _meanings(lists: Mapping[str, Sequence[str]]) -> dict[str, str]:
    """Turn lists of words by meaning into the meaning of each word."""
    seen: dict[str, str] = {}
    for meaning, words in lists.items():
        for word in words:
            if (other := seen.setdefault(word_or_symbol(word), meaning)) != meaning:
                raise ValueError(f"{word!r} is listed under both {other!r} and {meaning!r}")
    return {word: meaning for meaning, words in lists.items() for word in words}


Word = Annotated[str, Field(max_length=MAX_WORD_CHARS), AfterValidator(_word)]
Words = Annotated[tuple[Word, ...], Field(max_length=MAX_WORDS)]
Sign = Annotated[str, Field(max_length=MAX_WORD_CHARS), AfterValidator(_word_or_symbol)]
Signs = Annotated[tuple[Sign, ...], Field(max_length=MAX_WORDS)]
Name = Annotated[str, Field(max_length=MAX_NAME_CHARS), AfterValidator(_literal)]
Names = Annotated[tuple[Name, ...], Field(max_length=MAX_WORDS)]
Heading = Annotated[str, Field(max_length=MAX_HEADING_CHARS), AfterValidator(_literal)]
Headings = Annotated[tuple[Heading, ...], Field(max_length=MAX_WORDS)]


class _TomlTable(BaseModel):
    """A table of a profile. Unknown keys are errors, because a misspelt key would silently do nothing."""

    model_config = ConfigDict(frozen=True, extra="forbid")

    @model_validator(mode="before")
    @classmethod
    def _check_keys(cls, data: Any) -> Any:
        unknown = [str(key) for key in data if key not in cls.model_fields] if isinstance(data, Mapping) else []
        if unknown:
            raise ValueError("; ".join(map(cls._describe_unknown, unknown[:MAX_PROBLEMS_SHOWN])))
        return data

    @classmethod
    def _describe_unknown(cls, key: str) -> str:
        if key in Profile.model_fields:
            return f"{key!r} belongs at the top of the file, above the first [table]"
        close = get_close_matches(key.lower(), cls.model_fields, n=1)
        hint = f"did you mean {close[0]!r}?" if close else f"the keys are {', '.join(cls.model_fields)}"
        return f"unknown key {key[:MAX_WORD_CHARS]!r} ({hint})"


class _WordTable(_TomlTable):
    """Words, listed under what they mean."""

    def meanings(self) -> dict[str, str]:
        """Return each word with its meaning."""
        return _meanings(dict(self))

    @model_validator(mode="after")
    def _check_meanings(self) -> Self:
        self.meanings()
        return self


class AttendanceLabels(_WordTable):
    """Labels above or before a list of names, by the status of the people listed."""

    present: Words = ()
    apologies: Words = ()
    absent: Words = ()
    also_present: Words = ()
    officer: Words = ()
    virtual: Words = ()
    substitutes: Words = ()


class Posts(_WordTable):
    """Posts and job titles, by what they say of their holder."""

    elected: Words = ()
    paid: Words = ()
    external: Words = ()
    chair: Words = ()

    def meanings(self) -> dict[str, str]:
        """Return each post with its kind. That of the chair is elected, unless it is also listed as another kind."""
        return dict.fromkeys(self.chair, "elected") | _meanings(self.model_dump(exclude={"chair"}))


class DecisionCues(_WordTable):
    """Words that introduce a decision, by the kind of resolution."""

    resolved: Words = ()
    recommended: Words = ()
    noted: Words = ()


class VoteWords(_WordTable):
    """Words for the outcome of a motion and for the sides of a vote."""

    carried: Words = ()
    lost: Words = ()
    withdrawn: Words = ()
    deferred: Words = ()
    in_favour: Words = ()
    against: Words = ()
    abstained: Words = ()


class ReportLabels(_WordTable):
    """Labels in the title block of a report, by what follows them."""

    title: Words = ()
    author: Words = ()
    committee: Words = ()
    date: Words = ()
    reference: Words = ()
    agenda_item: Words = ()
    status: Words = ()
    purpose: Words = ()
    classification: Words = ()
    key_decision: Words = ()
    portfolio_holder: Words = ()
    contact: Words = ()
    wards: Words = ()
    appendices: Words = ()
    background_papers: Words = ()


class RagStatuses(_WordTable):
    """Words in the status column of a RAG table, by the status that they mean."""

    red: Signs = ()
    amber: Signs = ()
    green: Signs = ()
    blue: Signs = ()
    grey: Signs = ()
    complete: Signs = ()
    not_started: Signs = ()
    missing: Signs = ()


class RagDirections(_WordTable):
    """Words in the trend column of a RAG table, by the direction of travel that they mean."""

    improving: Signs = ()
    stable: Signs = ()
    worsening: Signs = ()


class RagColumns(_WordTable):
    """Headers of a RAG table, by what their column holds."""

    ref: Words = ()
    group: Words = ()
    title: Words = ()
    status: Words = ()
    previous_status: Words = ()
    direction: Words = ()
    due: Words = ()
    lead: Words = ()
    target: Words = ()
    actual: Words = ()
    previous: Words = ()
    commentary: Words = ()
    partners: Words = ()
    tolerance: Words = ()


class Ignored(_TomlTable):
    """Printed words, by what they must not be taken for."""

    headings: Headings = ()
    people: Names = ()
    decisions: Headings = ()
    rag_columns: Words = ()


class ProfileEntry(NamedTuple):
    """One word, name or example of a profile, with its key, such as "ignore.headings"."""

    key: str
    text: str

    def __str__(self) -> str:
        """The entry as messages name it."""
        return f'{self.key}: "{self.text}"'


class Profile(Displayed, _TomlTable):
    """The names and wording of one council. Every field is optional, and words are added to the built-in ones."""

    council: Name | None = Field(default=None, description="The council, for papers whose heading names none.")
    kind: PaperKind | None = Field(default=None, description="The kind of the first paper in each file.")
    members: tuple[Annotated[Name, AfterValidator(_untitled)], ...] = Field(
        default=(), max_length=MAX_NAMES, description="Names or surnames, without 'Councillor'."
    )
    item_examples: tuple[Name, ...] = Field(
        default=(), max_length=MAX_EXAMPLES, description="Item numbers or headings, copied from an agenda or minutes."
    )
    committees: Annotated[Mapping[Name, Names], Field(max_length=MAX_NAMES), AfterValidator(FrozenMap)] = Field(
        default_factory=FrozenMap, description="The name of each committee, and the other names it is printed under."
    )
    people: Annotated[Mapping[Name, Names], Field(max_length=MAX_NAMES), AfterValidator(FrozenMap)] = Field(
        default_factory=FrozenMap, description="A person's name, and the other spellings that are the same person."
    )
    attendance: AttendanceLabels = Field(default=AttendanceLabels(), description="More attendance labels.")
    decisions: DecisionCues = Field(default=DecisionCues(), description="More decision cues.")
    votes: VoteWords = Field(default=VoteWords(), description="More words for outcomes and for the sides of a vote.")
    report_labels: ReportLabels = Field(default=ReportLabels(), description="More labels of report title blocks.")
    statuses: RagStatuses = Field(default=RagStatuses(), description="More RAG status words.")
    directions: RagDirections = Field(default=RagDirections(), description="More words for directions of travel.")
    rag_columns: RagColumns = Field(default=RagColumns(), description="More column headers of RAG tables.")
    posts: Posts = Field(default=Posts(), description="More posts of members, officers and visitors.")
    headings: Headings = Field(default=(), description="Titles that start an item of an agenda or minutes.")
    venues: Names = Field(default=(), description="Words that are the venue if a title block prints them.")
    ignore: Ignored = Field(default=Ignored(), description="Words that are no heading, person, decision or status.")

    @classmethod
    @checks_types()
    def load(cls, path: str | os.PathLike[str]) -> Profile:
        """Read a profile from a TOML file.

        Raises:
            SourceError: The file cannot be read.
            UsageError: It is not TOML, or not a valid profile. The message lists the keys at fault.
        """
        name = expand_home(path)
        return _validated(_read_toml(name), repr(name))

    @property
    def digest(self) -> str:
        """A short hash of the content. Comments, layout and the order of tables in the file do not change it.

        `people` is left out, because it changes no parsed result.
        """
        return sha256(self.model_dump_json(exclude={"people"}, exclude_defaults=True).encode()).hexdigest()[:12]

    def committee_names(self) -> dict[str, str]:
        """Return every name and alias of a committee, with the name that it stands for."""
        return _meanings({name: (name, *aliases) for name, aliases in self.committees.items()})

    def entries(self) -> Iterator[tuple[str, str, tuple[str, ...]]]:
        """Yield each word, name and example that is looked for in papers: its key, itself, and its spellings.

        The members come last, because a few papers seldom name them all.
        """
        for table, words in self:
            if isinstance(words, _TomlTable):
                yield from ((f"{table}.{meaning}", word, (word,)) for meaning, listed in words for word in listed)
        for key in ("item_examples", "headings", "venues"):
            yield from ((key, text, (text,)) for text in getattr(self, key))
        for name, aliases in self.committees.items():
            yield "committees", name, (name, *aliases)
            yield from (("committees", alias, (alias,)) for alias in aliases)
        yield from (("members", name, _spellings(name)) for name in self.members)

    def edited(self, add: Iterable[ProfileEntry] = (), remove: Iterable[ProfileEntry] = ()) -> Profile:
        """Return a copy with more or fewer entries. It raises `UsageError` if that is not a valid profile."""
        data = self.model_dump(mode="json")
        for (key, text), new in [*((entry, []) for entry in remove), *((entry, [entry.text]) for entry in add)]:
            table, _, name = key.rpartition(".")
            holder = data[table] if table else data
            if key == "council":
                data[key] = text if new else None
            elif key == "committees":
                others = {
                    committee: [alias for alias in aliases if alias != text]
                    for committee, aliases in data[key].items()
                    if committee != text
                }
                data[key] = others | dict.fromkeys(new, ())
            else:
                holder[name] = [word for word in holder[name] if word != text] + new
        return as_profile(data)

    @model_validator(mode="after")
    def _check_names(self) -> Self:
        for key, table in (("committees", self.committees), ("people", self.people)):
            if misplaced := [name for name in table if name in Profile.model_fields]:
                raise ValueError(f"{key}: {self._describe_unknown(misplaced[0])}")
            _meanings({name: (name, *aliases) for name, aliases in table.items()})
        return self


ProfileLike = Profile | str | os.PathLike[str] | Mapping[str, Any]
"""A profile, the path of a TOML file that holds one, or a mapping with the same keys."""


def as_profile(profile: ProfileLike) -> Profile:
    """Load or validate a profile that is given as a path or a mapping.

    Raises:
        SourceError: The file cannot be read.
        UsageError: It is not a valid profile.
    """
    if isinstance(profile, Profile):
        return profile
    if isinstance(profile, Mapping):
        return _validated(profile, "The mapping")
    if isinstance(profile, str | os.PathLike):
        return Profile.load(profile)
    raise UsageError(
        f"A profile cannot be of type {type(profile).__name__}.",
        remedy="Give a Profile, the path of a TOML file or a mapping.",
    )


@lru_cache(maxsize=16)  # equal profiles share one vocabulary, and so its compiled patterns
def vocabulary_of(profile: Profile) -> Vocabulary:
    """Return a profile in the form that the parser uses."""
    values: dict[ListName, Iterable[str]] = {
        "chairs": profile.posts.chair,
        "surnames": (name for name in profile.members if " " not in name),
        "headings": profile.headings,
        "example_titles": map(example_title, profile.item_examples),
        "venues": profile.venues,
        **{cast("ListName", f"ignore.{key}"): texts for key, texts in profile.ignore},
    }
    return Vocabulary(
        {
            "attendance": profile.attendance.meanings(),
            "decisions": profile.decisions.meanings(),
            "votes": profile.votes.meanings(),
            "directions": profile.directions.meanings(),
            "rag_columns": profile.rag_columns.meanings(),
            "report_labels": profile.report_labels.meanings(),
            "statuses": profile.statuses.meanings(),
            "posts": profile.posts.meanings(),
            "committees": profile.committee_names(),
            "members": {spelling: name for name in profile.members if " " in name for spelling in _spellings(name)},
            **{name: {text: text for text in texts if text} for name, texts in values.items()},
        },
        profile.council,
        profile.kind,
        profile.item_examples,
    )


def _spellings(name: str) -> tuple[str, ...]:
    """The ways in which lists print a name: "Ann Ash", "A Ash", "A. Ash"."""
    last = name.split()[-1]
    return (name,) if last == name else (name, f"{name[0]} {last}", f"{name[0]}. {last}")


def _validated(data: Mapping[str, Any], name: str) -> Profile:
    try:
        return Profile.model_validate(dict(data))
    except ValidationError as error:
        problems = "".join(f"\n  {problem}" for problem in _problems(error))
        raise UsageError(
            f"{name} is not a valid profile:{problems}", remedy="docs/profiles.md lists the keys."
        ) from None


def _read_toml(name: str) -> dict[str, Any]:
    try:
        with Path(name).open("rb") as file:
            content = file.read(MAX_FILE_BYTES + 1)
    except OSError as error:
        raise SourceError.for_path(name, error) from error
    if len(content) > MAX_FILE_BYTES:
        raise UsageError(
            f"{name!r} is too large for a profile.", remedy=f"A profile has at most {MAX_FILE_BYTES // 1024} KB."
        )
    text = ""
    try:
        text = as_saved(content)
        return tomllib.loads(text)
    except (tomllib.TOMLDecodeError, UnicodeDecodeError, RecursionError) as error:
        problem = f"{name!r} is not valid TOML: {error}."
        if character := _invisible_character(text, str(error)):
            raise UsageError(
                f"{problem} The character there is invisible: {character}.",
                remedy="Delete it, or type an ordinary space.",
            ) from None
        raise UsageError(problem, remedy='Save it as UTF-8, with text in quotes: council = "...".') from None


def _invisible_character(text: str, message: str) -> str | None:
    """Name the character at a syntax error, if editors do not show it. Text from a web page often has one."""
    position = re.search(r"\(at line (\d+), column (\d+)\)$", message)
    if position is None:
        return None
    line, column = map(int, position.groups())
    character = text.split("\n")[line - 1][column - 1 : column]
    if character.isascii() or unicodedata.category(character) not in ("Zs", "Cf"):  # spaces and format marks
        return None
    return f"{unicodedata.name(character).lower()} (U+{ord(character):04X})"


def _problems(error: ValidationError) -> Iterator[str]:
    """Describe each validation error in the terms of a TOML file."""
    wording = {"tuple_type": 'must be a list, such as ["one", "two"]', "model_type": "must be a [table]"}
    for problem in error.errors()[:MAX_PROBLEMS_SHOWN]:
        key = "".join(f"[{step}]" if isinstance(step, int) else f".{step}" for step in problem["loc"]).lstrip(".")
        message = wording.get(problem["type"], problem["msg"]).removeprefix("Value error, ").replace("Tuple", "List")
        yield f"{key[:MAX_NAME_CHARS]}: {message}" if key else message
